"""Tables of sessions: their preparation, their log, and who is connected."""

import datetime as dt
from dataclasses import dataclass
from typing import Annotated, Any

from sqlalchemy import Index, Label, Table, func

from server.base.months import month_of
from server.session.log.events_convened import Declared, SessionMode
from server.session.view.agenda_models import ItemKind
from server.store.columns import Flag, Id, Key, Sql, ref, table
from voting.kinds import SessionKind

NO_CODE = ""  # the `code_hash` of a room device that is a room system, and not a browser


@dataclass(frozen=True, slots=True)
class SessionRow:
    id: Key
    cell_id: Annotated[str, ref("cell")]
    title: str
    starts_at: dt.datetime
    place: str
    mode: Annotated[SessionMode, Sql(20)]
    kind: Annotated[SessionKind, Sql(20, default="monthly")]
    participants: Annotated[list[str], Sql(default="[]")]  # of a committee or group
    stage: Annotated[str, Sql(20)]  # copy of the fold, for lists
    created_at: dt.datetime
    convened_at: dt.datetime | None
    opened_at: dt.datetime | None
    closed_at: dt.datetime | None
    head_seq: Annotated[int, Sql(default="0")]
    head_hash: Annotated[str, Sql(64, default="")]
    witnessed_seq: Annotated[int, Sql(default="0")]
    corrections: Annotated[int, Sql(default="0")]  # copy of the fold
    # The peer that it reports to; empty until one has heard of it.
    committee_id: Annotated[str, Sql(40, default="")]
    for_month: Annotated[str | None, Sql(7)]  # null: the month in which it meets
    chair_id: Id | None  # the member chosen to preside; null: by office
    minute_taker_id: Id | None  # as planned
    round: dict[str, Any] | None  # a `RoundLine`
    first_sitting_id: Id | None  # of the session that this copy continues

    @property
    def meets_at(self) -> dt.datetime:
        return self.opened_at or self.starts_at

    @property
    def month(self) -> str:
        """The month that the session is for, like `State.month`."""
        return self.for_month or month_of(self.meets_at)

    @property
    def is_round_draft(self) -> bool:
        """Whether convening this draft summons every party group, because it names none."""
        return (self.kind, self.stage) == ("group", "draft") and not (
            self.participants or self.round
        )


session = table(
    "session",
    SessionRow,
    Index("ix_session_committee_id", "committee_id", "cell_id"),
    Index("ix_session_stage", "stage", "starts_at"),
)


def meets_at(sessions: Table) -> Label[dt.datetime]:
    """Selects when a local or followed session was opened, or else when it is summoned for."""
    return func.coalesce(sessions.c.opened_at, sessions.c.starts_at).label("meets_at")


@dataclass(frozen=True, slots=True)
class AgendaItemRow:
    id: Key
    session_id: Annotated[str, ref("session")]
    number: int
    kind: Annotated[ItemKind, Sql(20)]
    title: str
    minutes: int
    motion: str | None
    decision: Annotated[str, Sql(40, default="ordinary")]
    contents: Annotated[list[Declared], Sql(default="[]")]
    presenter_id: Id | None  # as planned


agenda_item = table("agenda_item", AgendaItemRow)


@dataclass(frozen=True, slots=True)
class DocumentRow:
    id: Key
    session_id: Annotated[str, ref("session")]
    item_id: Id | None
    name: str
    pages: int
    size: int
    sha256: Annotated[str, Sql(64)]
    uploaded_at: dt.datetime
    uploaded_by: Id
    late_reason: str | None
    contents: Annotated[list[Declared], Sql(default="[]")]
    stays: Flag  # kept at the cell: added before attachments were sent to the committee


document = table("document", DocumentRow)


@dataclass(frozen=True, slots=True)
class ReadMarkRow:
    document_id: Annotated[str, ref("document", index=False, primary_key=True)]
    member_id: Annotated[str, ref("member", index=False, primary_key=True)]
    last_page: int
    at: dt.datetime


read_mark = table("read_mark", ReadMarkRow)


# A draft resolution before the convening. Later versions are in the log.
@dataclass(frozen=True, slots=True)
class ResolutionDraftRow:
    session_id: Annotated[str, ref("session", index=False, primary_key=True)]
    item_id: Key
    text: Any


resolution_draft = table("resolution_draft", ResolutionDraftRow)


# The current version of an agenda item's text. After the convening, the log has its hash.
@dataclass(frozen=True, slots=True)
class ItemTextRow:
    session_id: Annotated[str, ref("session", index=False, primary_key=True)]
    item_id: Key
    parts: Any


item_text = table("item_text", ItemTextRow)


# A member's comment on one part of a draft resolution.
@dataclass(frozen=True, slots=True)
class DraftCommentRow:
    session_id: Annotated[str, ref("session", index=False, primary_key=True)]
    item_id: Key
    part_id: Key
    member_id: Annotated[str, ref("member", index=False, primary_key=True)]
    quote: str  # the part as the member read it
    text: str
    at: dt.datetime


draft_comment = table("draft_comment", DraftCommentRow)


@dataclass(frozen=True, slots=True)
class SummonsRow:
    session_id: Annotated[str, ref("session", index=False, primary_key=True)]
    member_id: Annotated[str, ref("member", index=False, primary_key=True)]
    person: Annotated[str, Sql(12)]  # pseudonym in this session
    sent_at: dt.datetime
    seen_at: dt.datetime | None
    reply: Annotated[str, Sql(10, default="none")]
    reason: str
    # A leader's answer to an absence request: none, accepted, refused.
    answer: Annotated[str, Sql(10, default="none")]
    entered_by: str  # the name of the leader who entered the reply for the member
    reminded_at: dt.datetime | None
    caught_up_at: dt.datetime | None  # when an absent member said that they had read the results


summons = table("summons", SummonsRow)


# A score prepared in advance. The score that counts is in the session's log.
@dataclass(frozen=True, slots=True)
class PreparedScoreRow:
    session_id: Annotated[str, ref("session", primary_key=True)]
    points: Any  # by the key of the criterion


prepared_score = table("prepared_score", PreparedScoreRow)


@dataclass(frozen=True, slots=True)
class EventRow:
    session_id: Annotated[str, ref("session", index=False, primary_key=True)]
    seq: Annotated[int, Sql(primary_key=True)]
    prev: Annotated[str, Sql(64)]
    type: Id
    time: Annotated[str, Sql(32)]  # ISO 8601 UTC, exactly as hashed
    actor: Id
    payload_hash: Annotated[str, Sql(64)]
    hash: Annotated[str, Sql(64)]


event = table("event", EventRow, Index("ix_event_type", "session_id", "type"))


@dataclass(frozen=True, slots=True)
class EventPayloadRow:
    session_id: Key
    seq: Annotated[int, Sql(primary_key=True)]
    salt: Annotated[str, Sql(64)]
    body: Annotated[str, Sql(default=None)]  # canonical JSON, exactly as hashed


event_payload = table("event_payload", EventPayloadRow)


# A connected device's lease, which expires by the database's clock.
@dataclass(frozen=True, slots=True)
class PresenceRow:
    session_id: Annotated[str, ref("session", index=False, primary_key=True)]
    person: Annotated[str, Sql(12, primary_key=True)]
    device: Key
    instance: Id
    line: Annotated[str, Sql(8, default="none")]
    microphone: Flag
    camera: Flag
    expires_at: dt.datetime
    hearing: dict[str, Any] | None  # when the device lately received no sound


presence = table("presence", PresenceRow)


# A reminder to vote, shown until the member has voted.
@dataclass(frozen=True, slots=True)
class ReminderRow:
    session_id: Annotated[str, ref("session", index=False, primary_key=True)]
    person: Annotated[str, Sql(12, primary_key=True)]
    reminded_at: dt.datetime


reminder = table("reminder", ReminderRow)


@dataclass(frozen=True, slots=True)
class DeviceKeyRow:
    key_id: Key
    session_id: Annotated[str, ref("session", index=False, primary_key=True)]
    member_id: Annotated[str, ref("member")]
    sign_in_id: Annotated[str, ref("sign_in")]
    spki: str
    label: str
    certified_at: dt.datetime
    revoked_at: dt.datetime | None


device_key = table("device_key", DeviceKeyRow)


@dataclass(frozen=True, slots=True)
class RoomDeviceRow:
    id: Key
    session_id: Annotated[str, ref("session")]
    code_hash: Annotated[str, Sql(64)]
    expires_at: dt.datetime
    paired_at: dt.datetime | None
    person: Annotated[str | None, Sql(12)]  # who made the code; null in rows older than this column
    ended_at: dt.datetime | None


room_device = table("room_device", RoomDeviceRow)


# A member's code for attending one session by telephone, and the last call that used it.
@dataclass(frozen=True, slots=True)
class TelephoneCodeRow:
    session_id: Annotated[str, ref("session", index=False, primary_key=True)]
    member_id: Annotated[str, ref("member", index=False, primary_key=True)]
    code_hash: Annotated[str, Sql(64, unique=True)]
    device: Id | None  # the call, as its presence lease names it
    socket_id: Id | None  # of the call's newest WebSocket
    unmuted_seq: int  # the log's length when the caller unmuted; 0 while muted


telephone_code = table("telephone_code", TelephoneCodeRow)


@dataclass(frozen=True, slots=True)
class GuestLinkRow:
    session_id: Annotated[str, ref("session", index=False, primary_key=True)]
    guest: Annotated[str, Sql(40, primary_key=True)]
    key_hash: Annotated[str, Sql(64, unique=True)]
    moves: int  # how often the session's time had changed when the link was made
    asked_from: Annotated[str | None, Sql(64)] = None  # hash of the last request and its browser


guest_link = table("guest_link", GuestLinkRow)


# A person's device has reported that it sends from this source.
@dataclass(frozen=True, slots=True)
class RehearsalDeviceRow:
    session_id: Annotated[str, ref("session", primary_key=True)]
    person: Annotated[str, Sql(12, primary_key=True)]
    # connection, camera, microphone, or the outcome of the device test
    source: Annotated[str, Sql(12, primary_key=True)]


rehearsal_device = table("rehearsal_device", RehearsalDeviceRow)


# Cell: a box whose work is unfinished.
@dataclass(frozen=True, slots=True)
class CellBoxRow:
    id: Key
    session_id: Annotated[str, Sql(40, index=True)]
    problem: str  # what holds it up, as a sentence for the chair
    without_part: str  # board members whose device lacks their key part, separated by spaces


cell_box = table("cell_box", CellBoxRow)


@dataclass(frozen=True, slots=True)
class CellSession(SessionRow):
    cell_name: str
    committee: str
