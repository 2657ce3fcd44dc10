"""Actions that grant credentials or privileges: one row each in `PRIVILEGE_GRANTS`.

`prepare_grant` does what they share. The grantor must have stepped up recently, so that
an unlocked phone alone grants nothing. Credentials that the new one replaces are
revoked, and those concerned are notified of who did it. The grantor must have the row's
`power` over the account, by the rule in `server.base.account_control`.
"""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Protocol, get_args

from server.accounts.identity import back_in
from server.accounts.identity.queries import control, factors, outside_identities
from server.base.account_control import Power
from server.base.errors import Forbidden
from server.base.keys import new_id
from server.base.texts import say
from server.base.times import vietnam_day
from server.http.authenticate import step_up_lifetime
from server.store.accounts import accounts, sign_ins
from server.store.database import Connection
from server.store.tables.accounts import FactorKind

End = Callable[[Connection, str, datetime], object]
MEMBER = "a member"
SELF = "oneself"
ROOM = "the meeting room"
PEER = "another installation"


class Grantor(Protocol):
    """The person who grants a credential or privilege, and the time of the action."""

    @property
    def account_id(self) -> str | None: ...
    @property
    def stepped_up_at(self) -> datetime | None: ...
    @property
    def now(self) -> datetime: ...


@dataclass(frozen=True, slots=True)
class PrivilegeGrant:
    """One kind of action that grants a credential or privilege.

    The recipient gets the text `notice.given_<name>`, and others responsible for them get
    `notice.others_<name>`.
    """

    name: str
    route: str
    to: str
    gives: str
    ends: tuple[End, ...] = ()
    power: Power | None = None  # None if it opens no account, or if its route checks more


def _cards(conn: Connection, account_id: str, now: datetime) -> None:
    factors.revoke(conn, account_id, now, "card")


def _factors_but_cards(conn: Connection, account_id: str, now: datetime) -> None:
    for kind in get_args(FactorKind):
        if kind != "card":
            factors.revoke(conn, account_id, now, kind)


LINKS: tuple[End, ...] = (accounts.end_links,)
ALL = (
    *LINKS,
    accounts.clear_password,
    factors.revoke,
    outside_identities.unlink,
    sign_ins.revoke_all,
)
ALL_BUT_CARDS = tuple(_factors_but_cards if end is factors.revoke else end for end in ALL)
INVITING = "POST /api/members/{member_id}/invitation"
ENROLLING = "POST /api/sign-in/totp/confirm"
PAIRING_ROOM = "POST /api/sessions/{session_id}/room-pairing"

INVITATION = PrivilegeGrant(
    name="invitation",
    route=INVITING,
    to=MEMBER,
    gives="a link for the first password",
    ends=LINKS,
    power="link",
)
CARD = PrivilegeGrant(
    name="card",
    route="POST /api/members/{member_id}/card",
    to=MEMBER,
    gives="a second factor",
    ends=(_cards,),
    power="card",
)
ASKED = PrivilegeGrant(
    "asked", "POST /api/members/{member_id}/reset", MEMBER, "half of a reset", power="vouch"
)
RESET = PrivilegeGrant(
    name="reset",
    route="POST /api/admin/resets/{reset_id}/approve",
    to=MEMBER,
    gives="a new link",
    ends=ALL,
    power="administer",
)
RECOVERY_ASKED = PrivilegeGrant(
    "recovery_asked",
    "POST /api/members/{member_id}/recovery",
    MEMBER,
    "half of a recovery",
    power="recover",
)
# Its power is that of whoever started it. Who may approve depends on that person.
RECOVERY = PrivilegeGrant(
    "recovery", "POST /api/me/recoveries/{recovery_id}", MEMBER, "a new link", ALL_BUT_CARDS
)
NUMBER = PrivilegeGrant(
    name="number",
    route="PUT /api/members/{member_id}",
    to=MEMBER,
    gives="a number to sign in with",
    ends=(back_in.end_misdirected_links,),
    power="contact",
)
RETURN = PrivilegeGrant(
    "return", "PUT /api/members/{member_id}", MEMBER, "their former cell's sessions"
)
ENTRY = PrivilegeGrant(
    "entry", "POST /api/cells/{cell_id}/members", MEMBER, "one more cell's sessions"
)
ROLE = PrivilegeGrant("role", "PUT /api/members/{member_id}/roles", MEMBER, "a role")
TELEPHONE_CODE = PrivilegeGrant(
    "telephone_code",
    "POST /api/sessions/{session_id}/telephone/codes",
    MEMBER,
    "a call to one session in their name",
)
STAFF = "/api/admin/staff/{account_id}"
STAFF_ROLE = replace(ROLE, route="POST /api/admin/bodies/{body_id}/staff")
STAFF_INVITATION = replace(INVITATION, route=f"POST {STAFF}/invitation")
STAFF_ASKED = replace(ASKED, route=f"POST {STAFF}/reset", power="administer")
STAFF_RESET = replace(RESET, name="staff_reset")  # its notices also name the colleague who agreed
STAFF_NUMBER = replace(NUMBER, route=f"PUT {STAFF}")
LIST_INVITATIONS = replace(INVITATION, route="GET /api/admin/invitation-cards")
CELL_INVITATIONS = replace(INVITATION, route="POST /api/cells/{cell_id}/invitations")
STAFF_GRANTS = (STAFF_ROLE, STAFF_INVITATION, STAFF_ASKED, STAFF_NUMBER)
AUTHENTICATOR = PrivilegeGrant("authenticator", ENROLLING, SELF, "a second factor", power="own")
PASSKEY = PrivilegeGrant(
    "passkey", "POST /api/sign-in/new-passkey", SELF, "a second factor", power="own"
)
RECOVERY_CODES = PrivilegeGrant(
    "recovery_codes", "POST /api/me/recovery-codes", SELF, "a second factor", power="own"
)
OUTSIDE_IDENTITY = PrivilegeGrant(
    name="outside_identity",
    route="POST /api/me/sso/callback",
    to=SELF,
    gives="single sign-on instead of the password",
    ends=(outside_identities.unlink,),  # a link to a former provider
    power="own",
)
PAIRING = PrivilegeGrant("pairing", PAIRING_ROOM, ROOM, "picture and sound of a session")
PEER_KEY = PrivilegeGrant("peer_key", "POST /api/admin/peers/{peer_id}/confirm", PEER, "trust")
PEER_NEXT_KEY = PrivilegeGrant(
    "peer_key", "POST /api/admin/peers/{peer_id}/key", PEER, "trust in a new key"
)
PEER_ADDRESS = PrivilegeGrant(
    "peer_address", "POST /api/admin/peers/{peer_id}/address", PEER, "reports"
)
PEER_BODY = PrivilegeGrant(
    "peer_body", "PUT /api/admin/bodies/{body_id}/committee", PEER, "a body's rosters and reports"
)
PRIVILEGE_GRANTS = (
    LIST_INVITATIONS,
    CELL_INVITATIONS,
    TELEPHONE_CODE,
    RECOVERY_CODES,
    *(INVITATION, CARD, ASKED, RESET, NUMBER, RETURN, ENTRY, ROLE, AUTHENTICATOR),
    *(RECOVERY_ASKED, RECOVERY),
    *STAFF_GRANTS,
    *(PASSKEY, OUTSIDE_IDENTITY, PAIRING, PEER_KEY, PEER_NEXT_KEY, PEER_ADDRESS, PEER_BODY),
)


def prepare_grant(
    conn: Connection,
    /,
    grant: PrivilegeGrant,
    grantor: Grantor,
    account_id: str,
    others: Iterable[str] = (),
    **words: str,
) -> None:
    """Prepares granting a credential or privilege: requires a recent second factor, revokes the
    credentials it replaces, and notifies the account and `others`.

    Call it before writing the grant. Raises Refused.
    """
    if grant.power:
        control.require(conn, grantor.account_id, grant.power, account_id, vietnam_day(grantor.now))
    require_recent_factor(conn, grantor)
    for end in grant.ends:
        end(conn, account_id, grantor.now)
    params = {"by": accounts.name_of(conn, grantor.account_id), **words}
    notify_accounts(conn, f"given_{grant.name}", [account_id], params, grantor.now)
    also = set(others) - {account_id, grantor.account_id}
    params["name"] = accounts.name_of(conn, account_id)
    notify_accounts(conn, f"others_{grant.name}", also, params, grantor.now)


def notify_administrators(
    conn: Connection, grant: PrivilegeGrant, giver: Grantor, **words: str
) -> None:
    """Notifies the other administrators of access granted to a system rather than a person."""
    params = {"by": accounts.name_of(conn, giver.account_id) or say("pair.command_line"), **words}
    other_administrators = set(accounts.administrator_ids(conn)) - {giver.account_id}
    notify_accounts(conn, f"others_{grant.name}", other_administrators, params, giver.now)


def require_recent_factor(conn: Connection, giver: Grantor) -> None:
    """Raises Forbidden unless the grantor proved a second factor within the step-up lifetime."""
    proven = giver.stepped_up_at
    if proven is None or giver.now - proven > step_up_lifetime(conn, giver.now):
        raise Forbidden("step_up_needed")


def notify_accounts(
    conn: Connection, code: str, to: Iterable[str], words: Mapping[str, object], now: datetime
) -> None:
    notices = [
        {"id": new_id(), "account_id": id_, "code": code, "params": dict(words), "created_at": now}
        for id_ in sorted(to)
    ]
    accounts.notify(conn, notices)
