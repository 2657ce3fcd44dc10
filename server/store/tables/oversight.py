"""Tables of the sessions, reports and rosters that a committee has received."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated, Any, Literal

from sqlalchemy import JSON, BigInteger, Index, UniqueConstraint

from server.store.columns import Id, Key, Sql, ref, table

ReviewState = Literal["received", "accepted", "returned"]
LinkWay = Literal["verified_contact", "cell_contact"]
Way = Literal["device", "call", LinkWay]
Disputed = Literal["", "attendance", "ballot", "result", "other"]
DisputeOutcome = Literal["", "upheld", "unfounded"]
EnrolmentWay = Literal["officer", "card", "contact"]


# Upper committee: each session of each cell installation, as last reported.
@dataclass(frozen=True, slots=True)
class FollowedRow:
    peer_id: Annotated[str, ref("peer", index=False, primary_key=True)]
    session_id: Key
    cell_id: Id
    cell_name: str
    title: str
    starts_at: dt.datetime
    stage: Annotated[str, Sql(20)]
    status: dict[str, Any]
    seq: Annotated[int, Sql(default="0")]
    head: Annotated[str, Sql(64, default="")]
    heard_at: dt.datetime


followed = table(
    "followed",
    FollowedRow,
    Index("ix_followed_session_id", "session_id"),
    Index("ix_followed_cell", "peer_id", "cell_id", "starts_at"),
    Index("ix_followed_starts_at", "starts_at"),
)


# The log headers that the committee countersigned.
@dataclass(frozen=True, slots=True)
class FollowedHeaderRow:
    peer_id: Key
    session_id: Key
    seq: Annotated[int, Sql(primary_key=True)]
    hash: Annotated[str, Sql(64)]
    header: Annotated[str, Sql(default=None)]
    told_at: dt.datetime | None  # null for entries that arrived before this column existed


followed_header = table("followed_header", FollowedHeaderRow)


# Device keys as each cell sent them while its session ran; never changed.
@dataclass(frozen=True, slots=True)
class KeyDirectoryRow:
    peer_id: Key
    session_id: Key
    seq: Annotated[int, Sql(primary_key=True)]
    type: Annotated[str, Sql(30)]  # of the event: device-certified, …-revoked
    person: Annotated[str, Sql(12)]
    key_id: Annotated[str, Sql(40, index=True)]
    spki: Annotated[str, Sql(default=None)]
    told_at: dt.datetime


key_directory = table("key_directory", KeyDirectoryRow)


@dataclass(frozen=True, slots=True)
class InboxRow:
    peer_id: Annotated[str, ref("peer", index=False, primary_key=True)]
    session_id: Key
    number: Annotated[int, Sql(unique=True)]
    sha256: Annotated[str, Sql(64)]
    blob: Annotated[str, Sql(120)]
    received_at: dt.datetime
    receipt: Annotated[str, Sql(default=None)]
    state: Annotated[ReviewState, Sql(20, default="received")]
    review_note: str
    reviewed_by: Id | None
    reviewed_at: dt.datetime | None


inbox = table("inbox", InboxRow, Index("ix_inbox_session_id", "session_id"))


# Reports that were returned and have been corrected since; never changed.
@dataclass(frozen=True, slots=True)
class InboxFormerRow:
    peer_id: Key
    session_id: Key
    sha256: Annotated[str, Sql(64, primary_key=True)]
    blob: str
    received_at: dt.datetime
    receipt: str
    review_note: str
    reviewed_at: dt.datetime | None


inbox_former = table("inbox_former", InboxFormerRow)


# Upper committee; the row stays when the attachment is destroyed.
@dataclass(frozen=True, slots=True)
class ReceivedPaperRow:
    peer_id: Key
    session_id: Key
    sha256: Annotated[str, Sql(64, primary_key=True)]
    blob: Annotated[str, Sql(300)]


received_paper = table("received_paper", ReceivedPaperRow)


# Upper committee: the last decision about each version of a report.
@dataclass(frozen=True, slots=True)
class SignedDecision:
    session_id: Key
    sha256: Annotated[str, Sql(64, primary_key=True)]
    body: str  # JSON, exactly as signed; all three are empty for a decision before 0.3.0
    key_id: str
    signature: str


signed_decision = table("signed_decision", SignedDecision)


# Upper committee: where its database differed from the signed records.
@dataclass(frozen=True, slots=True)
class DatabaseFaultRow:
    session_id: Key
    part: Annotated[str, Sql(20, primary_key=True)]
    found_at: dt.datetime


database_fault = table("database_fault", DatabaseFaultRow)


# One for each ended session, held here or reported to us. Derived from the logs; can be rebuilt.
@dataclass(frozen=True, slots=True)
class SummaryRow:
    session_id: Key
    peer_id: Id  # empty: held here
    cell_id: Id
    cell_name: str
    title: str
    starts_at: dt.datetime
    version: int  # the report's receipt, or our own corrections
    reckoning: int  # of the program that made it
    # Null: its log cannot be read.
    figures: Annotated[dict[str, Any] | None, Sql(type=JSON(none_as_null=True))]


summary = table(
    "summary",
    SummaryRow,
    Index("ix_summary_cell", "peer_id", "cell_id", "starts_at"),
    Index("ix_summary_starts_at", "starts_at"),
)


# Upper committee: what cells ask of it in their reports.
@dataclass(frozen=True, slots=True)
class PetitionRow:
    session_id: Key
    id: Key
    text: str


petition = table("petition", PetitionRow)


# Upper committee: the last verdict on each report, for lists.
@dataclass(frozen=True, slots=True)
class VerdictSummaryRow:
    peer_id: Key
    session_id: Key
    version: int  # the receipt of the report that it is about
    checked_at: dt.datetime | None  # null, like the next two, until the first check has ended
    # Tone, headline and sentence of the three answers.
    marks: Annotated[Any | None, Sql(type=JSON(none_as_null=True))]
    # The first two answers, with their grounds.
    for_cell: Annotated[Any | None, Sql(type=JSON(none_as_null=True))]
    due_at: dt.datetime | None  # of the next check


verdict_summary = table(
    "verdict_summary", VerdictSummaryRow, Index("ix_verdict_summary_due_at", "due_at")
)


@dataclass(frozen=True, slots=True)
class RegisteredCell:
    peer_id: Key
    cell_id: Key
    body_id: Annotated[str, Sql(40, index=True)]  # at its last entry
    name: str
    digest: Annotated[str, Sql(64)]  # of the roster that the cell sent last
    entries: int  # how many its history has
    registered_at: dt.datetime
    changed_at: dt.datetime


registered_cell = table("registered_cell", RegisteredCell)


# Never deleted.
@dataclass(frozen=True, slots=True)
class RegisteredMember:
    """A member in the committee's register, with any e-mail and phone that the cell supplied."""

    id: Key
    body_id: Id
    peer_id: Id
    cell_id: Id
    person_id: Id  # `member_id` in a session's roster
    name: str
    standing: dict[str, Any]  # the fields of a roster line that decide who counts and votes
    email: str
    phone: str
    identity_since: dt.datetime  # when the id was entered, entered again, or given another name
    left_at: dt.datetime | None


registered_member = table(
    "registered_member", RegisteredMember, UniqueConstraint("peer_id", "cell_id", "person_id")
)


# One hash chain for each cell; never changed. The signed history, from which the two tables above
# follow.
@dataclass(frozen=True, slots=True)
class RegisterEntryRow:
    peer_id: Key
    cell_id: Key
    n: Annotated[int, Sql(primary_key=True, autoincrement=False)]
    body: str  # JSON, exactly as signed
    signature: str


register_entry = table("register_entry", RegisterEntryRow)


# One for each received report.
@dataclass(frozen=True, slots=True)
class ConfirmationRoundRow:
    session_id: Key
    receipt_number: int  # of the version that was read
    with_register: bool  # the cell's members were known by then
    asked_at: dt.datetime | None  # null: older than this table, or its log cannot be read
    reminded_at: dt.datetime | None
    reminders: Annotated[int, Sql(default="0")]


confirmation_round = table("confirmation_round", ConfirmationRoundRow)


# One for each member who is asked.
@dataclass(frozen=True, slots=True)
class ConfirmationRow:
    id: Key
    session_id: Id
    person_id: Id  # the cell's id of the member
    person: Annotated[str, Sql(12)]  # in the log; empty if not summoned
    member_id: Annotated[str | None, Sql(40, index=True)]  # in the register, if they are in it
    statement: dict[str, Any]
    sampled: bool  # the officer is to call them
    expires_at: dt.datetime


confirmation = table("confirmation", ConfirmationRow, UniqueConstraint("session_id", "person_id"))


# Has the id of the message that carries it.
@dataclass(frozen=True, slots=True)
class ConfirmationLinkRow:
    id: Key
    confirmation_id: Annotated[str, ref("confirmation")]
    token_hash: Annotated[str, Sql(64, unique=True)]
    way: Annotated[LinkWay, Sql(20)]  # verified_contact, cell_contact
    expires_at: dt.datetime


confirmation_link = table("confirmation_link", ConfirmationLinkRow)


# Never deleted; only the officer's handling is added later.
@dataclass(frozen=True, slots=True)
class ConfirmationAnswerRow:
    id: Key
    confirmation_id: Annotated[str, ref("confirmation")]
    answer: Annotated[Literal["confirmed", "disputed"], Sql(10)]  # confirmed, disputed
    way: Annotated[Way, Sql(20)]  # as a link's, or device, call
    shown: dict[str, Any]  # the statement that was answered
    about: Annotated[Disputed, Sql(20)]  # what a dispute says is wrong
    words: str
    # The device's signature.
    proof: Annotated[dict[str, Any] | None, Sql(type=JSON(none_as_null=True))]
    entered_by: str  # the officer who called
    at: dt.datetime
    released_at: dt.datetime | None
    outcome: Annotated[DisputeOutcome, Sql(10)]  # upheld, unfounded; empty while open
    outcome_note: str
    settled_by: str
    settled_at: dt.datetime | None
    # The officer replaced the contact that it came by.
    contact_changed_at: dt.datetime | None = None

    @property
    def is_open_dispute(self) -> bool:
        return self.answer == "disputed" and not self.outcome


confirmation_answer = table(
    "confirmation_answer",
    ConfirmationAnswerRow,
    Index("ix_confirmation_answer_open", "answer", "outcome"),
)


# A QR code, a card or a link; never removed.
@dataclass(frozen=True, slots=True)
class EnrolmentInvitationRow:
    id: Key
    member_id: Annotated[str, ref("registered_member")]
    way: Annotated[EnrolmentWay, Sql(20)]
    code_hash: Annotated[str, Sql(64, unique=True)]
    issued_by: Annotated[str, ref("account")]
    issued_at: dt.datetime
    expires_at: dt.datetime
    used_at: dt.datetime | None = None
    revoked_at: dt.datetime | None = None


enrolment_invitation = table("enrolment_invitation", EnrolmentInvitationRow)


# Never removed.
@dataclass(frozen=True, slots=True)
class MemberDeviceRow:
    id: Key
    member_id: Annotated[str, ref("registered_member")]
    member_name: str  # at that time
    invitation_id: Annotated[str, ref("enrolment_invitation")]
    label: str
    spki: str  # a browser has one key for all members who enrol it
    network: Annotated[str, Sql(64)]  # a keyed hash of the client's address
    enrolled_at: dt.datetime
    credential_id: str = ""  # of the passkey; empty: it has none
    passkey: bytes = b""  # COSE
    host: str = ""
    counter: Annotated[int, Sql(type=BigInteger())] = 0
    checked_by: Annotated[str | None, ref("account")] = None
    checked_at: dt.datetime | None = None
    revoked_by: Annotated[str | None, ref("account")] = None
    revoked_at: dt.datetime | None = None
    disowned: bool = False  # revoked because it never was the member's


member_device = table("member_device", MemberDeviceRow, Index("ix_member_device_spki", "spki"))


# Typed in by an officer, never taken from the cell.
@dataclass(frozen=True, slots=True)
class VerifiedContactRow:
    member_id: Annotated[str, ref("registered_member", primary_key=True)]
    email: str
    phone: str
    verified_by: Annotated[str, ref("account")]
    verified_at: dt.datetime


verified_contact = table("verified_contact", VerifiedContactRow)


# What is added up of `summary.figures`; no row if those are unknown.
@dataclass(frozen=True, slots=True)
class SessionFiguresRow:
    session_id: Key
    peer_id: Id
    kind: Annotated[str, Sql(20)]  # empty: not known
    expected: int
    attended: int
    score: int | None
    tasks_due: int | None
    tasks_done: int | None


session_figures = table("session_figures", SessionFiguresRow)


# An officer's choice, in place of the keywords'.
@dataclass(frozen=True, slots=True)
class PetitionTopicRow:
    session_id: Key
    petition_id: Key
    topic: Annotated[str, Sql(20)]


petition_topic = table("petition_topic", PetitionTopicRow)


# The fields that officers changed from what was proposed.
@dataclass(frozen=True, slots=True)
class MonthlyDraftRow:
    body_id: Key
    month: Annotated[str, Sql(7, primary_key=True)]
    written: Any


monthly_draft = table("monthly_draft", MonthlyDraftRow)


# Signed here or received; all but the receipt is derived from its record.
@dataclass(frozen=True, slots=True)
class MonthlySummaryRow:
    id: Annotated[str, Sql(64, primary_key=True)]  # SHA-256 of the record
    body_id: Id
    month: Annotated[str, Sql(7)]
    version: int
    peer_id: Id  # the sender; empty: signed here
    number: str
    signer: str
    position: Annotated[str, Sql(20)]
    signed_at: dt.datetime
    digest: Annotated[str, Sql(64)]  # of what a correction would change
    counts: Any
    cells: Any
    findings: Any
    received_at: dt.datetime | None  # here, or by the committee above
    received_by: Id  # that committee
    receipt: str  # JSON, as it signed it


monthly_summary = table(
    "monthly_summary", MonthlySummaryRow, Index("ix_monthly_summary_month", "month", "body_id")
)
