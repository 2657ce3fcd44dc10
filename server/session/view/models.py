"""Request and response models of a running session, including the member's view."""

from datetime import datetime
from typing import Any, Literal

from pydantic import Field

from server.base.interface_text import InterfaceText, OutboxError
from server.base.model import Model
from server.session.log.events import Choice, DraftQuestion, Medium, NoteKind, SessionMode
from server.session.view.agenda_models import Document, LabelledItem, Recess, ShownPlace, Stage
from server.session.view.box_models import BoxVote
from server.session.view.closing_check import ClosingCheck
from server.session.view.draft_models import DraftShown
from server.session.view.evidence_models import CorrectionShown, DeviceKeyShown, Review, Witnessed
from server.session.view.hearing import MissedSound
from server.session.view.item_texts import ItemTextState, ShownItemText
from server.session.view.paper_models import PaperVote
from server.session.view.sites import SiteShown
from server.session.view.tasks import WorkShown
from server.session.view.telephone_models import Telephones
from voting.kinds import LoggedKind

Attendance = Literal["expected", "present", "dropped", "left", "absent_reason", "absent", "removed"]
Place = Literal["remote", "in_room"]
ViewerRole = Literal["chair", "deputy", "secretary", "official", "probationary", "guest"]
DeliveryStage = Literal["none", "drafting", "sealed", "sending", "acknowledged"]


class Head(Model):
    """The signed end of the log: whoever holds it can prove a later change of history."""

    seq: int
    hash: str  # hex SHA-256
    time: datetime
    key_id: str
    signature: str  # base64url raw r||s over the canonical JSON of {session, seq, hash, time}


class EventHeader(Model):
    """What the chain covers; clients check `prev` and `hash` of each against the one before."""

    seq: int
    prev: str
    type: str
    time: str  # ISO 8601, UTC, as hashed
    actor: str  # pseudonym
    payload_hash: str
    hash: str


class MuteOrder(Model):
    """The chair's last `mute-all`. Devices obey it too: the media engine cannot mute a microphone
    that is still opening."""

    seq: int
    spared: tuple[str, ...]


class Person(Model):
    """One roster row. `id` is the pseudonym of this session, the same in events."""

    id: str
    name: str
    short_name: str  # what they are called, which fits nobody else in the session
    title: InterfaceText  # "Bí thư", "Thư ký", ""
    honour: str  # An honour that the member holds, such as "Huy hiệu 50 năm tuổi Đảng".
    official: bool
    votes: bool  # The member belongs to the voting base.
    attendance: Attendance
    place: Place | None
    connected: bool
    devices: int
    since: datetime | None  # When the member became present or dropped out.
    checked_in: bool
    # The member was noted as suspended, prosecuted or detained after the convening.
    barred: bool = False
    # The member is not expected to attend, so the roll call records an absence with a reason.
    excused_by_standing: bool = False
    # The roll call is still to come to the member, and their site has no link: no absence.
    site_cut_off: bool = False
    # The chair or secretary checked the member in to the meeting room. The command
    # `strike-check-in` undoes that.
    entered: bool = False
    # The room in which the member may sit had no link at the roll call, so they are not absent.
    unreached: bool = False
    # The minutes stand approved and the member has not attended, so nobody can check them in.
    too_late: bool = False
    vouched_by: list[str]  # The ids of those who vouched. Both chair and secretary must do so.
    reason: InterfaceText
    line: Literal["good", "fair", "poor", "none"]  # The quality of the member's connection.
    key_id: str | None  # device key certified for this session
    microphone: bool
    camera: bool
    asked_floor_at: datetime | None


class Quorum(Model):
    present: int  # voters present
    base: int
    needed_half: int
    needed_two_thirds: int
    half_met: bool
    two_thirds_met: bool
    attendance_floor: int | None
    floor_met: bool
    needed_now: int  # The number needed for the decision of the current item.


class ItemState(Model):
    item: LabelledItem
    state: Literal["waiting", "current", "done", "postponed"]
    started_at: datetime | None
    seconds: int  # The time spent on the item, counted up to `current_since` if that is set.
    current_since: datetime | None = None
    expected_at: datetime
    conclusion: str
    postponed_why: str
    text: ItemTextState | None = None


class BallotShown(Model):
    person: str
    choice: Choice
    at: datetime
    by_hand: bool
    by_telephone: bool = False
    changed: bool
    seq: int


class ShortOfTime(Model):
    """A voter without a ballot who has not had the fair time with a link."""

    person: str
    until: datetime | None  # when they will have had it; None while they have no link
    waits: bool = False  # to be checked in or let in, which is no lost link


class Motion(Model):
    id: str
    item_id: str
    text: str
    hash: str  # hex SHA-256 of the text (then "\n" and `draft.hash`), signed in each ballot
    decision: str
    rule: InterfaceText  # "Quá nửa tổng số đảng viên chính thức"
    rule_version: str
    base: int
    needed: int
    state: Literal["proposed", "open", "closed", "announced", "void"]
    opened_at: datetime | None
    closes_at: datetime | None  # the time shown; the chair closes
    announced_at: datetime | None = None
    attempt: int  # Starts at 1, and goes up each time a void vote is repeated.
    approve: int | None  # None while the viewer may not know
    disapprove: int | None
    abstain: int | None
    not_voted: int  # all voters without a ballot
    # Of these, who have no link; after the close also who had too little time.
    hindered: int = 0
    waiting: int = 0  # of the hindered, who wait to be checked in or let in while it is open
    barred_callers: int = 0  # of the hindered, who may not hear the matter by telephone
    absent: int = 0  # of these, who are not attending
    short_of_time: tuple[ShortOfTime, ...] = ()  # for those who see the ballots by name
    cast: int
    passed: bool | None
    arithmetic: InterfaceText  # "12/20, cần 11: thông qua"
    # The ballots by name. Chair and secretary see them while the vote is open, and everybody once
    # it is closed.
    ballots: list[BallotShown]
    disconnected: list[str]  # persons in the base who have not voted and are not connected
    objections: list[str]
    void_reason: str
    my_choice: Choice | None
    my_ballot_hash: str | None
    my_ballot_seq: int | None
    my_ballot_at: datetime | None
    my_by_telephone: bool = False
    # Set for a secret ballot. The four counts above then have no meaning.
    paper: PaperVote | None = None
    box: BoxVote | None = None  # Set if the secret ballot is cast on devices.
    draft: DraftQuestion | None = None  # Set if the motion is about a version of its item's draft.


class Speaking(Model):
    person: str
    since: datetime
    counted_from: datetime  # `since` plus the time for which the server was down in this turn
    limit_seconds: int


class Contribution(Model):
    """One turn at the floor; the secretary writes beside it."""

    person: str
    item_id: str | None
    began_at: datetime
    ended_at: datetime | None  # None: still speaking


class Gap(Model):
    from_: datetime = Field(alias="from")
    to: datetime | None
    reason: InterfaceText


class RecorderState(Model):
    state: Literal["off", "waiting", "recording", "stopped"]
    since: datetime | None
    reason: InterfaceText
    gaps: list[Gap]
    tracks: int
    disk_free: int  # bytes
    media: tuple[Medium, ...] = ()  # what the recorder last confirmed
    silent_step: Literal["roll_call", "vote"] | None = None  # it is under way, with no sound yet
    lacks_picture: bool = False  # the running session has had none yet
    pause_seconds: int = 0  # a longer silence in a discussion is a gap
    hall_cut_off: bool = False  # members sit in the hall, and no device there is connected


class Message(Model):
    person: str
    text: str
    at: datetime


class Note(Model):
    id: str
    item_id: str | None
    person: str | None
    text: str
    at: datetime
    kind: NoteKind
    revision: str
    own: bool = False  # The note is the member's own words, which nobody else corrects.
    said_at: datetime | None = None  # The start of the speaking turn that the note is about.
    said_until: datetime | None = None


class Act(Model):
    """Something the viewer may press. `code` names title and sentence in the web's catalogue."""

    code: str  # e.g. "open", "start_roll_call", "open_vote", "close_vote"
    command: str  # name of the command's route, e.g. "open-vote"
    body: dict[str, Any]
    params: dict[str, InterfaceText | int | None]
    # Further commands that the same press sends, in order.
    then: list[Act] = Field(default_factory=list)


class Refusal(Model):
    """Why not: reason, the sum, and what unblocks it. All in the reader's language."""

    code: str
    reason: InterfaceText
    arithmetic: InterfaceText
    remedy: InterfaceText


class NextStep(Model):
    """The chair's next lawful step; for other viewers, what they are waiting for."""

    act: Act | None
    blocked: Refusal | None
    others: list[Act]  # lawful alternatives, drawn as second buttons
    # A step that is due before `act`: the viewer's own ballot, the next speaker or the score.
    first: Act | None = None


class Receipt(Model):
    """The upper committee's acknowledgement of a report."""

    committee: str
    number: str
    received_at: datetime
    sha256: str
    key_id: str


class Delivery(Model):
    state: DeliveryStage
    attempts: int
    next_try_at: datetime | None
    error: OutboxError
    receipt: Receipt | None
    documents: list[str]  # The kinds of document that are ready: minutes, report.
    minutes_due_at: datetime | None
    review: Review | None
    corrections: list[CorrectionShown]  # oldest first
    numbers: dict[str, int]  # The documents' numbers, by kind of document.


class GuestShown(Model):
    """A guest who attends, waits, or is expected in the meeting room."""

    id: str
    name: str
    committee: str
    admitted: bool
    in_room: bool = False
    bar: InterfaceText = ""  # why the present part is closed to them


class SessionView(Model):
    """All that one viewer's screen draws. The live socket sends it whole, then what changed."""

    id: str
    cell_name: str
    committee: str
    title: str
    mode: SessionMode
    kind: LoggedKind = "monthly"
    stage: Stage
    starts_at: datetime
    opened_at: datetime | None
    closed_at: datetime | None
    end_reason: str = ""  # why it was adjourned or abandoned
    adjourned_until: datetime | None = None
    recess: Recess | None = None
    was_server_down: bool = False  # so nobody is absent without a reason
    now: datetime
    me: str | None  # my person id; None for an officer
    my_roles: list[ViewerRole]
    chair: str | None
    secretary: str | None
    planned_secretary: str | None = None
    chair_away_since: datetime | None
    # Set while the chair has been asked whether they are still here and has not answered.
    chair_asked_until: datetime | None = None
    # Says how and when the session will end while nobody entitled to the chair is present.
    leaderless: InterfaceText = ""
    # Set in the last minutes before the application ends the session; `keep-open` answers it.
    ends_itself_at: datetime | None = None
    people: list[Person]
    sites: list[SiteShown] = Field(default_factory=list)  # empty with one meeting room
    quorum: Quorum
    items: list[ItemState]
    current_item: str | None
    floor: Speaking | None
    queue: list[str]  # persons who asked for the floor, in order
    spoke_on_item: int  # How many different people have had the floor on the current item.
    contributions: list[Contribution] = Field(default_factory=list)  # oldest first
    motion: Motion | None  # The motion under vote, or else the current item's latest motion.
    motions: list[Motion]
    item_text: ShownItemText | None = None
    drafts: list[DraftShown] = Field(default_factory=list)
    recorder: RecorderState
    chat_allowed: bool
    guests: tuple[GuestShown, ...] = ()
    guest_people: tuple[Person, ...] = ()  # guests who have come, for the floor, stage and notes
    telephones: Telephones | None = None  # None: nobody may attend by telephone
    chat: list[Message]
    notes: list[Note]
    work: WorkShown
    documents: list[Document]
    shown: ShownPlace | None = None
    shown_at: datetime | None = None  # when the chair last chose that place
    all_muted: MuteOrder | None = None
    # For each media source, the log entry in which the chair last muted the viewer. The device
    # needs it because the media engine cannot mute a paused track.
    my_mutes: dict[str, int] = Field(default_factory=dict)
    room_code: str | None  # rotating check-in code, only to the room's screen, chair and secretary
    minutes_draft: str  # plain text shown and read out
    wording: int = 0  # The version of the wording in which `minutes_draft` is written.
    minutes_hash: str
    minutes_agreed: bool
    check: ClosingCheck | None = None  # Chair and secretary get this check from the last item on.
    # Who would be absent without a reason if the session ended now; only to chair and secretary.
    unexcused: list[str] = Field(default_factory=list)
    missed_sound: tuple[MissedSound, ...] = ()  # Only the chair gets it.
    conclusion: str = ""  # The chair's conclusion, once it is given.
    final: list[str] = Field(default_factory=list)  # commands that cannot be corrected
    next: NextStep
    may: list[str]  # commands that this viewer may give now
    # The counter of the viewer's last accepted statement in this session, on any device.
    my_counter: int = 0
    # The hash of the viewer's last ballot, which their next ballot names as `previous`.
    my_last_ballot: str | None = None
    # When the chair or secretary reminded the viewer to vote. None once the viewer has voted.
    reminded_at: datetime | None = None
    delivery: Delivery
    head: Head
    witnessed_seq: int  # last head countersigned by the upper committee
    witnessed: Witnessed | None = None  # that countersignature, for the device to check
    upper_committee_connected: bool
    needs_pairing: bool = False  # no committee is paired, so nothing can be sent to one
    media_down: bool = False  # the media engine does not answer; the session itself goes on
    trouble: InterfaceText = ""  # why nothing can be written into the log just now, as a sentence
    factor_fresh_until: datetime | None
    device_certified: bool
    my_keys: list[DeviceKeyShown]


class Ack(Model):
    """Signed by the installation only once the event is durable."""

    seq: int
    hash: str
    time: datetime
    key_id: str
    signature: str  # over canonical JSON {purpose:"ack", session, seq, hash, time, subject}
    subject: str  # ballot hash, or command id


class DeviceKeyBody(Model):
    spki: str  # base64url SPKI DER of an ECDSA P-256 public key
    label: str = Field(default="", max_length=80)


class DeviceCertificate(Model):
    key_id: str
    session: str
    member: str
    certified_at: datetime
    seq: int
    signature: str


class MediaToken(Model):
    """How to reach the media engine; the token lives 60 s."""

    url: str
    token: str
    ice_servers: list[dict[str, Any]]


class ReminderBody(Model):
    person: str


class RoomPairing(Model):
    """A code that turns a device into the meeting room's camera and microphone."""

    code: str
    expires_at: datetime
    device: str  # the id that the device will have, by which `name-site` gives it to a site


class PairedRoom(Model):
    """A device in the meeting room that sees and hears the session."""

    id: str
    at: datetime
    by: str  # the name of who paired it; empty for pairings made before that was stored


class PairedRooms(Model):
    devices: list[PairedRoom]


class PairBody(Model):
    code: str


class RoomKeyBody(Model):
    key: str = Field(max_length=200)


class RoomDevice(Model):
    """The meeting room's screen: its way to the media engine, and the check-in code it shows."""

    key: str  # the paired device asks again with it, for as long as the session is held
    media: MediaToken
    session: str
    cell_name: str
    title: str
    site: InterfaceText = ""  # its name, if the session has several
    stage: Stage
    code: str | None  # The check-in code of this half minute; None before the roll call.
    code_seconds_left: int
    qr_svg: str  # leads a phone to the check-in with the code filled in
    names: dict[str, str]  # The members' names, by their pseudonym in the media room.
    media_down: bool = False  # the media engine does not answer


class ChainView(Model):
    """Event headers for whoever wants to recompute the chain."""

    installation: str
    session: str
    headers: list[EventHeader]
    head: Head
