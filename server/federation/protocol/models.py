"""API models for messages between installations and for the officer's pages."""

from datetime import datetime
from typing import Annotated, Any, Literal

from pydantic import Field

from server.accounts.access.audit_models import ReadingRecord
from server.accounts.identity.models import KeyRotation
from server.base.interface_text import InterfaceText, OutboxError, VoteResult
from server.base.model import Model
from server.base.revisions import Edit
from server.session.log.resolution import OMITTED_IF_NONE
from server.session.view.agenda_models import LoggedStage
from server.verify.answers import Tone

Identifier = Annotated[str, Field(max_length=40)]  # the maximum length of our own ids

KEY_EVENTS = ("device-certified", "device-key-revoked")
FINISHED = "recording-finished"
EVENTS_WITH_PAYLOAD = (*KEY_EVENTS, FINISHED)  # whose payload is sent with their header


class EnrolmentCode(Model):
    code: str
    fingerprint: str  # ours, groups of four, to be read out
    expires_at: datetime


class EnrolBody(Model):
    """Our administrator types the other side's address and one-time code."""

    url: str
    code: str


class AddressBody(Edit):
    """Where an installation that we know is reached from now on."""

    url: str = Field(max_length=500)


class OwnAddress(Model):
    """Where an installation says that it can be reached."""

    url: str = Field(max_length=500)


class RemovalBody(Model):
    reason: str = Field(max_length=500)


class ContactBody(Edit):
    """Whom to phone about an installation; both empty for nobody."""

    name: str = Field(max_length=200)
    phone: str = Field(max_length=40)


class PeerHello(Model):
    """Sent to the other installation with its one-time code."""

    code: str
    id: str
    name: str
    kind: Literal["cell", "committee"]
    url: str
    spki: str
    signature: str


class CommitteeHello(Model):
    """From a committee that asks to report to the committee that made the code."""

    hello: PeerHello
    has_lower: bool  # whether other committees report to the sender


class PeerCard(Model):
    """The answer to a hello: who took the code, signed over it."""

    id: str
    name: str
    kind: Literal["cell", "committee"]
    url: str
    spki: str
    signature: str


class KeyRotations(Model):
    """How an installation came to its key of now, the oldest change first."""

    installation: str
    rotations: list[KeyRotation] = Field(max_length=20)


class ProposedKey(Model):
    """A new key that the old one has not signed for."""

    key_id: str
    fingerprint: str
    proposed_at: datetime


class SeenKeyBody(Model):
    fingerprint: str = Field(max_length=200)  # as the administrator sees it, and has compared it
    body_id: Identifier | None = None  # instead of the code's; empty for the root, or a new body
    level: Literal["commune", "base"] = "commune"  # of a new body


class NewKeyBody(Model):
    fingerprint: str = Field(max_length=200)  # as the other side reads it out


class RecordingsWaiting(Model):
    """Finished recordings that have not gone to that committee yet; why, if it is known."""

    sessions: int
    why: OutboxError


class WaitingMessage(Model):
    """A message in the outbox whose last attempt failed."""

    id: str
    kind: str
    name: InterfaceText  # of its kind, as people read it
    session: str  # the title; empty if it is about none
    why: OutboxError
    fault: bool  # the cause is on this side, and the administrator has to fix it
    attempts: int
    next_try_at: datetime


class Peer(Model):
    id: str
    name: str
    kind: Literal["cell", "committee", "lower_committee"]
    body_id: str = ""  # the body that the peer is paired for; empty for the root
    url: str
    key_id: str
    fingerprint: str
    confirmed: bool
    enrolled_at: datetime
    removed_at: datetime | None = None
    proposed: ProposedKey | None = None
    proposed_url: str | None = None  # a new address that the peer has named
    contact: str = ""
    phone: str = ""
    revision: str  # of the address and the contact
    recordings: RecordingsWaiting | None = None  # set for the committee that gets our recordings
    unreachable_since: datetime | None = None
    outbox: tuple[WaitingMessage, ...] = ()


class PairableBody(Model):
    id: str
    name: str


class Peers(Model):
    ours: str  # our fingerprint
    peers: list[Peer]
    bodies: tuple[PairableBody, ...] = ()  # below the root, at a committee


class KeyPayload(Model):
    """What stands beside the header of a device key's event, or of the recording's end."""

    seq: int
    salt: str
    body: str


class RunningBody(Model):
    """Every 10 s while a session runs: head and counts, no names."""

    session_id: Identifier
    cell_id: Identifier
    cell_name: str
    title: str
    starts_at: datetime
    opened_at: datetime | None
    stage: LoggedStage
    item: str
    present: int
    base: int
    needed: int
    results: list[dict[str, Any]]  # {title, arithmetic, passed}
    recorder: str
    seq: int
    head: str
    prev_seq: int
    headers: list[dict[str, Any]]  # headers after prev_seq, so that the receiver checks the links
    keys: list[KeyPayload]  # of each header sent that certifies or revokes a device key


class Countersignature(Model):
    session_id: str
    seq: int
    head: str
    received_at: datetime
    key_id: str
    signature: str


class ScheduleBody(Model):
    """A session due, sent when convened, rescheduled or cancelled."""

    session_id: Identifier
    cell_id: Identifier
    cell_name: str
    title: str
    starts_at: datetime
    stage: LoggedStage
    seq: int = 1  # the log entry that states it: a later one wins
    # The month that it is for, if not that of `starts_at`.
    month: Annotated[str | None, OMITTED_IF_NONE] = None


class ReportStatus(Model):
    """What became of a report, as its sender may ask."""

    session_id: str
    sha256: str
    state: Literal["received", "accepted", "returned"]
    note: str
    reviewed_at: datetime | None
    key_id: str = ""  # of the signature over `report-review`; empty until it is reviewed
    signature: str = ""


class WorkerNote(Model):
    """An event that the worker asks the application to append."""

    session_id: str
    type: str
    data: dict[str, Any]


class ReportReceipt(Model):
    number: str
    session_id: str
    sha256: str
    received_at: datetime
    committee: str
    key_id: str
    signature: str


class PiecesHeld(Model):
    places: list[int]  # indexes of the received chunks, from 0


class Holdings(Model):
    """What the committee forbids the caller to destroy."""

    # These two are always empty. Release 0.6.0 requires them.
    reports: dict[str, str] = Field(default_factory=dict)
    documents: tuple[str, ...] = ()
    on_hold: tuple[str, ...] = ()  # sessions of which nothing is to be destroyed
    restore_unreviewed: bool = False  # it consents to no destruction now, as after a restore
    # By rule, its periods for the ballots of the session that the caller named
    ballot_periods: dict[str, Annotated[int, Field(ge=0)]] = Field(default_factory=dict)


class OwnWords(Model):
    """The receipt and review that the committee signed for a report, sent back to it."""

    receipt: ReportReceipt
    review: ReportStatus | None


class RecordingsWanted(Model):
    """Of these sessions the upper committee wants files that it does not have."""

    sessions: list[str]


class WantedFiles(Model):
    """The next files to hand over, by the last part of their names in the manifest, and what is
    left with them; none: it is done."""

    files: list[str]
    files_left: int
    bytes_left: int


class RecordingCopy(Model):
    """How much of a recording lies at this committee; of a cell that gave no manifest, nothing is
    known."""

    files: int
    files_here: int
    bytes: int
    bytes_here: int
    coming: int  # files that are wanted and not here yet
    last_at: datetime | None  # when the last one came
    destroyed: bool = False  # here or at the cell: no more will come


class DossierListed(Model):
    """A report that was received, by the session it is of."""

    session_id: str
    title: str
    starts_at: datetime
    meets_at: datetime
    received_at: datetime
    number: str
    state: Literal["received", "accepted", "returned"]


class AnswerHeadline(Model):
    tone: Tone
    headline: InterfaceText
    pending: bool = False  # something is under way that may settle it


class VerdictSummary(Model):
    """The stored result of the last check."""

    answers: list[AnswerHeadline]  # lawful, intact, witnesses
    checked_at: datetime


class DisputeTask(Model):
    """Members have disputed this session, and no officer has dealt with it yet."""

    session_id: str
    cell_name: str
    starts_at: datetime
    meets_at: datetime
    count: int
    peer_id: str = ""
    cell_id: str = ""


class CellTile(Model):
    cell_id: str
    peer_id: str
    name: str
    state: Literal["late", "returned", "in_session", "due", "reported", "idle"]
    session_id: str | None
    title: str
    starts_at: datetime | None
    meets_at: datetime | None = None  # when its report says it was opened, or else `starts_at`
    month: str | None = None  # that the session is for
    present: int | None
    base: int | None
    needed: int | None
    item: str
    stage: LoggedStage | None
    recorder: str
    arithmetic: VoteResult
    hours_late: int
    received_at: datetime | None
    number: str = ""  # of the report that was received, as it bears it: Số 05-BC/CB
    results: tuple[
        tuple[str, VoteResult], ...
    ] = ()  # announced while it runs: motion and arithmetic
    secret_vote: Literal["", "ready", "running"] = ""  # on devices; running from its first ballot
    to_review: bool = False  # a dossier is here that no officer has accepted or returned
    corrected: bool = False  # the pending dossier corrects a returned report
    signatures: Literal["", "missing", "unchecked", "broken"] = ""  # missing: past the deadline
    overdue: bool = False  # the start time has passed, and the session has not begun
    has_reported: bool = False  # on some session of this month, whatever the tile shows
    groups_awaited: bool | None = None  # this month, only some of its party groups have reported
    contact: str = ""  # whom to phone about it, as this committee wrote it down
    phone: str = ""
    followed: bool = True  # by this officer; of others' cells only the status is shown
    followers: tuple[str, ...] = ()  # the officers to ask if this one does not follow the cell
    broken_off: bool = False  # the session was opened, and ended before its close
    verdict: VerdictSummary | None = None  # None until its report has been checked
    installation: str = ""  # its name and key, if another cell has the same name
    # Of this cell's other sessions within a year, the newest first.
    dossiers: list[DossierListed]


class CellBoard(Model):
    committee: str
    month: str
    tiles: list[CellTile]  # one for each cell
    # Each session that waits for the officer, whatever else its cell has: dossiers to review, then
    # reports that are late, then what was returned.
    waiting: list[CellTile]
    unsigned: tuple[CellTile, ...] = ()  # accepted lately, with something amiss in `signatures`
    disputes: tuple[DisputeTask, ...] = ()
    updated_at: datetime


class DossierDocument(Model):
    kind: str
    name: str
    url: str
    pages: int
    sha256: str
    signed_by: list[InterfaceText]
    number: str  # as the document bears it: Số 05-BB/CB; empty if it bears none


class Correction(Model):
    """An addendum of the cell to a report that was returned."""

    version: int
    reason: str
    text: str
    by: str
    at: datetime


class FormerReport(Model):
    """A report that was returned, as it was received; the next version differs by `differences`."""

    version: int
    sha256: str
    receipt_number: str
    received_at: datetime
    returned_at: datetime | None
    review_note: str
    documents: list[DossierDocument]
    differences: list[InterfaceText]


class SittingLink(Model):
    """One sitting of a session that has several."""

    session_id: str
    number: int  # from 1
    meets_at: datetime


class Dossier(Model):
    session_id: str
    peer_id: str
    cell_name: str
    title: str
    started_at: datetime | None
    closed_at: datetime | None
    received_at: datetime
    receipt_number: str
    sha256: str
    documents: list[DossierDocument]
    report: dict[str, Any]
    recording_url: str | None  # proxied from the cell's installation
    state: Literal["received", "accepted", "returned"]
    review_note: str
    version: int
    corrections: list[Correction]
    former: list[FormerReport]  # the oldest first
    reviewed_by: str = ""  # name of the officer who accepted or returned it
    reviewed_at: datetime | None = None
    access: ReadingRecord | None = None
    read_only: bool = False  # the cell is in another body than the officer's
    in_round: bool | None = None  # a group's session in a round of party groups
    round_withheld: bool | None = None  # the reader may not open the other groups' reports
    sittings: list[SittingLink] | None = None  # all of its session, if there are several


class ReviewBody(Model):
    sha256: str  # of the report that the officer has read
    accept: bool
    note: str = ""
    open_disputes: int = 0  # unresolved disputes that the officer knowingly accepts
