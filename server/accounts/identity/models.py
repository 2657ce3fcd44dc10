"""Request and response models of the sign-in screens."""

from datetime import datetime
from typing import Any, Literal

from pydantic import Field

from server.base.interface_text import DeviceName
from server.base.model import Model
from server.store.tables.accounts import FactorKind

CodeKind = Literal["totp", "card", "recovery"]
Role = Literal["secretary", "deputy", "officer", "administrator"]


class KeyRotation(Model):
    """One change of key, signed by the key that goes and the key that comes."""

    installation: str
    former: str  # SPKI in base64url
    spki: str
    time: str
    signature: str
    proof: str


class KeyAcceptance(Model):
    """A change that the key that went did not sign: an administrator typed the new fingerprint as
    the other side read it out. Signed with the sending installation's key (`key_id`)."""

    installation: str
    former: str  # SPKI in base64url
    spki: str
    time: str
    by: str  # the administrator's name
    key_id: str
    signature: str


class SigningKey(Model):
    """A public key whose signatures a device checks; it keeps the first it receives, and follows
    the signed changes from it. A change that was only accepted it shows to its owner first."""

    key_id: str
    spki: str  # base64url SPKI DER, ECDSA P-256
    rotations: list[KeyRotation]  # the rotations that led to this key
    acceptances: list[KeyAcceptance] = Field(default_factory=list)  # the oldest first


class Installation(Model):
    """Who runs this server; shown before anybody signs in."""

    id: str
    name: str
    kind: Literal["cell", "committee"]
    operator: str  # "Văn phòng Đảng ủy xã Mường Tha"
    place: str
    helper_name: str
    helper_phone: str
    demo: bool
    sso_label: str | None = None  # what people call the OpenID provider, if there is one
    passkey_alone: bool = False  # some body here lets a passkey sign in without the password
    # Only before signing in: no body allows that any more, but somebody still has no password.
    passwords_to_choose: bool = False
    compact_audio: bool = False  # true with our media engine, whose data saver uses less
    gateway: bool = False  # the SIP gateway is switched on
    web_bundle: str  # SHA-256 of the web bundle served
    seal: SigningKey  # signs heads and acknowledgements
    witness: SigningKey | None  # the upper committee's, which countersigns heads
    witness_count: int = 0  # with several committees, a device asks with `?session=`
    # Only with `?session=`: the name of its committee, and the key ids of all other committees.
    witness_name: str = ""
    other_witnesses: list[str] = Field(default=[])


class PasswordBody(Model):
    phone: str
    password: str


class FactorChoice(Model):
    kind: FactorKind
    label: str
    next_number: int | None = None  # which code of the printed card comes next


class FactorStep(Model):
    """After the password: which second factor; `enrol` when there is none yet."""

    name: str
    factors: list[FactorChoice]
    enrol: bool
    administrator: bool = False  # so that the page can name the way back in from the host
    officer: bool = False  # so that the page can say whom to ask for a reset
    member: bool = False  # the cell's leaders can let them back in


class CodeBody(Model):
    kind: CodeKind
    code: str


class PasskeyQuestion(Model):
    """For `navigator.credentials`, as the specification writes it in JSON."""

    options: dict[str, Any]


class PasskeyAnswer(Model):
    """What `navigator.credentials` gave, written likewise."""

    credential: dict[str, Any]


class FactorHeld(Model):
    """One of a person's second factors, for themselves."""

    id: str
    kind: FactorKind
    label: str
    created_at: datetime
    recovery_codes_left: int | None = None  # None for the other kinds


class Factors(Model):
    factors: list[FactorHeld]


class FactorLabel(Model):
    label: str


class RoleHeld(Model):
    role: Role | Literal["body_administrator"]
    cell_id: str | None
    cell_name: str | None
    # Of an officer or an administrator. One who serves several bodies has an entry for each.
    body_id: str | None = None
    body_name: str | None = None
    bodies_below: bool = False


class Me(Model):
    account_id: str
    member_id: str | None
    name: str
    short_name: str
    phone: str
    cell_id: str | None
    cell_name: str | None
    roles: list[RoleHeld]
    has_bodies: bool = False  # for staff only: whether there are bodies below the root
    locks_when_idle: bool = False  # the pages are to report activity
    factor_at: datetime | None
    factor_fresh_until: datetime | None
    stepped_up_until: datetime | None
    factors: list[FactorChoice]  # second factors available for a step-up
    recovery_codes_due: bool = False  # for staff only: the pages are to offer recovery codes
    has_password: bool = True
    unlock_alone: bool = False  # the rules in force let this account's passkeys sign in alone
    secretary_phone: str | None = None  # whom to call for help; for the secretary, the deputy
    csrf: str
    installation: Installation


class TotpSecret(Model):
    secret: str
    uri: str
    qr_svg: str


class RecoveryCodes(Model):
    codes: list[str]


class Card(Model):
    """A printed card of one-time codes; shown once, to be handed over in person."""

    member_name: str
    first_number: int
    codes: list[str]


class SignInListed(Model):
    id: str
    created_at: datetime
    last_seen_at: datetime
    device: DeviceName
    current: bool


class SignInAttempt(Model):
    at: datetime
    outcome: Literal[
        "signed_in", "called", "unfinished", "wrong_password", "wrong_factor", "locked"
    ]
    address: str  # empty for a call, or if the attempts came from several
    times: int


class SignIns(Model):
    sign_ins: list[SignInListed]
    history: list[SignInAttempt]  # the newest first


class NewPasswordBody(Model):
    old_password: str  # ignored for an account without one, which needs a recent second factor
    new_password: str


class LinkToken(Model):
    token: str = Field(repr=False)


class LinkPreview(Model):
    """What the page of an unused link shows and asks for."""

    purpose: str
    account_id: str  # this and the next two are empty for the first administrator
    name: str
    phone: str
    cell_name: str | None
    secretary_phone: str | None
    unlock_alone: bool  # a passkey suffices, without a password
    card_number: int | None  # which code of the account's card comes next
    passkey: PasskeyQuestion  # to create a passkey with


class LinkSignInBody(LinkToken):
    new_password: str | None = Field(default=None, repr=False)
    credential: dict[str, Any] | None = None  # the answer to the preview's `passkey`
    card_code: str | None = Field(default=None, repr=False)
    name: str | None = None  # of the first administrator
    phone: str | None = None


class LinkSignIn(Model):
    step: FactorStep | None  # what is still to do; null once signed in


class Invitation(Model):
    """A one-time link by which a new member sets a password; shown once, to be handed over."""

    member_name: str
    link: str
    expires_at: datetime
    awaits_approval: bool = False  # it works once a second person has agreed


class ResetBody(Model):
    reason: str


class Reset(Model):
    id: str
    account_id: str
    name: str
    reason: str
    requested_at: datetime
    requested_by: str | None = None
    agreed_by: str | None = None  # the colleague who agreed to a staff account's reset
    approved_by_secretary: str | None  # whoever vouched: the cell's leader, or that colleague
    approved_by_administrator: str | None
    signed_in_at: datetime | None = None  # the account's latest sign-in after a waiting request
    link: str | None  # once both approved, shown once to the administrator


class Resets(Model):
    resets: list[Reset]
