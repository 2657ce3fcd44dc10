"""API models of dispatches, the signed official messages between a committee and its cells."""

from datetime import date, datetime
from typing import Annotated, Any, Literal, get_args

from pydantic import AwareDatetime, Field

from server.base.model import Model
from server.base.user_text import OneLine, Paragraphs

OnDossier = Literal["finding", "conclusion", "petition_answer"]
ToCells = Literal["reminder", "permit", "paper", "notice"]
OnNotice = Literal["notice_reminder", "notice_withdrawal"]  # about a notice to members
# The kinds sent upwards. An explanation is about a session; a petition is from a lower committee.
Reply = Literal["receipt", "answer", "explanation", "petition"]
DispatchKind = Literal[OnDossier, ToCells, OnNotice, Reply, "visit", "revocation"]
Ident = Annotated[str, Field(max_length=40)]
DispatchId = Annotated[str, Field(pattern=r"^[0-9a-f]{32}$")]
Digest = Annotated[str, Field(pattern=r"^([0-9a-f]{64})?$")]
MAX_DISPATCH_TEXT = 4000
MAX_NOTE = 1000


class PersonalSignature(Model):
    """The author's passkey has signed the hash of `personal_statement`."""

    public_key: str = Field(max_length=2000)  # COSE, in base64url
    key_since: AwareDatetime  # when the passkey was added to the author's account
    origin: str = Field(max_length=300)
    credential: dict[str, Any]  # as `navigator.credentials.get` gave it


class ReferralStep(Model):
    """An officer has passed a petition to the body above theirs."""

    body_id: Ident
    body: OneLine = Field(max_length=600)
    by: OneLine = Field(max_length=600)
    note: Paragraphs = Field(max_length=2 * MAX_NOTE)  # normalising may lengthen a note
    at: AwareDatetime


class Dispatch(Model):
    """The signed content of a message between two installations, `sender` and `receiver`."""

    id: DispatchId
    kind: DispatchKind
    sender: str
    receiver: str
    cell_id: Ident
    issuer: OneLine  # the body, by name
    by: OneLine  # the author's name; empty for a receipt
    at: AwareDatetime
    session_id: Ident = ""
    # The dispatch replied to, the petition, the guest, or the revoked permit. In a notice to
    # members, and in no other notice: its id, which is the same for all cells.
    about: Ident = ""
    title: OneLine = ""
    text: Paragraphs = ""
    moment: AwareDatetime | None = None  # in the session
    number: OneLine = ""
    until: date | None = None  # a permit's last day
    signed_on: date | None = None  # a permit's own date; earlier releases take the day of `at`
    file: Digest = ""  # SHA-256 of the PDF enclosed
    report: Digest = ""  # of the sealed report that was read
    rests_on: dict[str, Digest] = Field(
        default={}
    )  # other dispatches, with the SHA-256 of their bodies
    personal: PersonalSignature | None = None  # earlier releases ignore it
    steps: list[ReferralStep] = Field(default=[])  # of a petition

    def is_for_members(self) -> bool:
        return self.kind in get_args(OnNotice) or (self.kind == "notice" and bool(self.about))


class Envelope(Model):
    body: str  # a Dispatch as JSON
    spki: str
    signature: str


class DispatchesHere(Model):
    """The cells that an installation serves."""

    cells: dict[Ident, Annotated[OneLine, Field(max_length=500)]] = Field(max_length=5000)
    digest: Digest  # unused; release 0.6.0 requires it


class DispatchesThere(Model):
    same: bool  # always true; release 0.6.0 requires it


class DispatchShown(Dispatch):
    key_id: str
    intact: bool  # the signature was checked just now
    personal_key_id: str = ""  # empty unless the personal signature fits, checked just now


class Thread(Model):
    dispatch: DispatchShown
    received_at: datetime | None  # by the cell's server, as it signed
    answers: list[DispatchShown]
    concluded: bool  # a conclusion rests on it and on all its answers


class OpenPetition(Model):
    id: str
    text: str
    above: str = ""  # to whom it can be passed, by name
    waits_at: str = ""  # to whom it was passed


class Threads(Model):
    threads: list[Thread]  # the newest first
    petitions: list[OpenPetition] = Field(default=[])


class Addressee(Model):
    peer_id: str
    cell_id: str  # empty: the lower committee on that installation
    name: str = ""


class AddressedBody(Model):
    id: str
    name: str
    cells: int  # in it and below it, on this installation


class Addressees(Model):
    """The cells that the officer follows, lower committees on other installations (without a
    `cell_id`), and the bodies directly below the officer's that have cells here."""

    cells: list[Addressee]
    bodies: list[AddressedBody] = Field(default=[])


class Enclosure(Model):
    sha256: str


class SendBody(Model):
    """A `revocation` is of the permit with this `number`, and its `text` is the reason."""

    kind: Literal[ToCells, "revocation"]
    cells: list[Addressee] = Field(default=[], max_length=5000)
    bodies: list[Ident] = Field(default=[], max_length=1000)  # with all cells in and below them
    title: OneLine = Field(max_length=600)
    text: Paragraphs = Field(default="", max_length=MAX_DISPATCH_TEXT)
    number: OneLine = Field(default="", max_length=160)
    until: date | None = None
    signed_on: date | None = None
    file: Digest = ""


class RemarkBody(Model):
    kind: OnDossier
    text: Paragraphs = Field(max_length=MAX_DISPATCH_TEXT)
    moment: AwareDatetime | None = None
    petition: Ident = ""
    seen: list[str] = Field(
        default=[]
    )  # for a conclusion: the findings and answers that its author has read
    credential: dict[str, Any] | None = None  # for a conclusion: the answer to `SigningQuestion`


class SigningQuestion(Model):
    """For `navigator.credentials.get`; null if the officer has no passkey at this address."""

    options: dict[str, Any] | None


class DispatchAnswerBody(Model):
    text: Paragraphs = Field(max_length=MAX_DISPATCH_TEXT)


class DeskTask(Model):
    kind: Literal["answered", "petition"]
    session_id: str
    cell_name: str
    starts_at: datetime
    meets_at: datetime
    count: int


class DeskTasks(Model):
    tasks: list[DeskTask]
