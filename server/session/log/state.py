"""The state of a session: the immutable result of folding its log.

The classes have only query methods. The fold's `apply` is the only place that derives a
new State from an event.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from enum import StrEnum
from typing import Literal

from server.base.months import month_of
from server.base.texts import say
from server.session.log.ballot_ledger import LogLedger
from server.session.log.box_state import Box, PaperCountProgress
from server.session.log.call_state import CallStage, CallStep, TelephoneCall
from server.session.log.drafts import Draft
from server.session.log.events import (
    AbsenceExplained,
    AccountRecovered,
    AgendaLine,
    AllMuted,
    Authorisation,
    Convened,
    DocumentLine,
    DraftQuestion,
    EligibilitySum,
    GuestInvited,
    HandLowered,
    HeadWitnessed,
    ItemAdded,
    ItemReopened,
    NoteKind,
    PaperShown,
    Readmitted,
    RecoveryAwaited,
    ReportReceived,
    ReportReviewed,
    RosterLine,
    SiteNamed,
    StandingNoted,
    SummonsAmended,
)
from server.session.log.history import BRIEF, History
from server.session.log.item_texts import ItemText, Presentation
from server.session.log.site_state import SiteOutage
from server.session.log.stages import Stage
from server.session.log.typists import TextKey, Typist
from server.session.log.usage import Usage
from server.session.log.work import Work
from voting.attendance import Attendee
from voting.ballot import Choice
from voting.decision import DecisionKind, DecisionRule
from voting.electorate import Base, Category, Exclusion, MemberStanding
from voting.matter import Matter
from voting.paper import PaperResult, Slip
from voting.ruleset import RuleSet
from voting.tally import Tally

GuestStage = Literal["out", "asking", "in"]


class Attendance(StrEnum):
    EXPECTED = "expected"  # not heard of yet
    PRESENT = "present"
    DROPPED = "dropped"  # checked in, connection lost
    LEFT = "left"
    ABSENT_REASON = "absent_reason"
    ABSENT = "absent"
    REMOVED = "removed"


class Place(StrEnum):
    REMOTE = "remote"
    IN_ROOM = "in_room"


@dataclass(frozen=True, slots=True)
class Interval:
    start: datetime
    end: datetime | None


@dataclass(frozen=True, slots=True)
class Status:
    """A member's attendance from this moment on."""

    at: datetime
    attendance: Attendance
    reason: str
    on_hold: bool  # their telephone call
    barred: bool


@dataclass(frozen=True, slots=True)
class Link:
    """Whether a browser of a member is connected, and how their call stands, from `at` on."""

    at: datetime
    connected: bool = False
    call: CallStage | None = None


@dataclass(frozen=True, slots=True)
class Arrival:
    """One check-in of a member: the first, a return, or a move between room and remote."""

    place: Place
    how: str
    at: datetime
    seq: int


@dataclass(frozen=True, slots=True)
class Correction:
    """An addendum, logged at `seq`, to a report that the committee sent back for `reason`."""

    version: int
    corrects: str
    reason: str
    text: str
    person: str
    at: datetime
    seq: int
    head: str  # hash of that entry


@dataclass(frozen=True, slots=True)
class Certificate:
    """A device key of one member, for this session only."""

    key_id: str
    spki: bytes
    at: datetime
    seq: int
    label: str = ""
    revoked_at: datetime | None = None


@dataclass(frozen=True)  # without slots, for `copying.replace`
class Member:
    line: RosterLine
    connected: bool = False
    came_at: datetime | None = None  # when they first connected and stayed
    cut_off_at: datetime | None = None  # when the last connection was lost
    attendance: Attendance = Attendance.EXPECTED
    place: Place | None = None
    since: datetime | None = None  # of the present attendance
    intervals: tuple[Interval, ...] = ()  # when present
    returns: tuple[Interval, ...] = ()  # from leaving to coming back
    how: str = ""  # how the last check-in was made
    arrivals: tuple[Arrival, ...] = ()
    unmarked: Member | None = None  # before the secretary entered them in the meeting room
    before_removal: Member | None = None
    vouched_by: tuple[str, ...] = ()
    reason: str = ""  # of absence, leaving or removal
    certificates: tuple[Certificate, ...] = ()
    counters: Mapping[str, int] = field(default_factory=dict)  # last check-in, by key id
    asked_at: datetime | None = None
    barred: Exclusion | None = None  # why they take no part: convened so, or noted since
    noted: StandingNoted | None = None  # since the convening; `line` has it
    call: TelephoneCall | None = None  # `connected` is about browsers only
    statuses: tuple[Status, ...] = ()
    links: tuple[Link, ...] = ()
    # From a roll call at which their site had no link, until the roll was called there.
    unreached: Interval | None = None
    was_unreached_in_vote: bool = False
    explanations: Mapping[str, AbsenceExplained] = field(default_factory=dict)  # by `since`

    @property
    def was_missed_by_roll(self) -> bool:
        """Whether a correction of the roll says that the member was in the room all along."""
        return (
            bool(self.arrivals and self.intervals) and self.intervals[0].start < self.arrivals[0].at
        )

    @property
    def is_unreached(self) -> bool:
        return self.unreached is not None and self.unreached.end is None

    @property
    def on_telephone(self) -> bool:
        return self.call is not None and self.call.counts

    @property
    def checked_in_by_telephone(self) -> bool:
        """If so, a browser of theirs does not make them present until it checks in too."""
        return self.how == "telephone"

    @property
    def only_on_telephone(self) -> bool:
        """Whether the member is present, and would not be without their call."""
        in_browser = self.connected and not self.checked_in_by_telephone
        return self.on_telephone and self.present and self.place is Place.REMOTE and not in_browser

    @property
    def is_excluded(self) -> bool:
        """Whether the member is barred from the session or was removed by the chair."""
        return self.barred is not None or self.attendance is Attendance.REMOVED

    @property
    def checked_in(self) -> bool:
        return self.attendance in (Attendance.PRESENT, Attendance.DROPPED)

    @property
    def attended(self) -> bool:
        return bool(self.intervals)

    @property
    def present(self) -> bool:
        return self.attendance is Attendance.PRESENT

    @property
    def moves(self) -> tuple[Arrival, ...]:
        """The check-ins at which the member moved between the meeting room and remote."""
        pairs = zip(self.arrivals, self.arrivals[1:], strict=False)
        return tuple(new for old, new in pairs if new.place is not old.place)

    @property
    def moves_from_telephone(self) -> tuple[Arrival, ...]:
        """The check-ins at which a caller went on remotely, on a device of their own."""
        pairs = zip(self.arrivals, self.arrivals[1:], strict=False)
        after_calls = (new for old, new in pairs if old.how == "telephone" != new.how)
        return tuple(arrival for arrival in after_calls if arrival.place is Place.REMOTE)

    @property
    def vouched(self) -> bool:
        """Whether the member was ever checked in by chair and secretary vouching for them."""
        return any(arrival.how == "vouch" for arrival in self.arrivals)

    @property
    def standing(self) -> MemberStanding:
        return standing(self.line)

    @property
    def attendee(self) -> Attendee:
        return Attendee(self.standing, self.attended, self.barred is not None)

    def certificate(self, key_id: str) -> Certificate | None:
        """Returns the member's certificate for this device key, even if revoked, or None."""
        return next((c for c in self.certificates if c.key_id == key_id), None)


def standing(line: RosterLine) -> MemberStanding:
    """Converts a roster line to the member status that the voting rules use."""
    return MemberStanding(
        line.id,
        Category.OFFICIAL if line.official else Category.PROBATIONARY,
        exempt=line.exempt,
        suspended=line.suspended,
        prosecuted=line.prosecuted,
        temporary_elsewhere=line.temporary == "elsewhere",
        temporary_here=line.temporary == "here",
    )


class ItemStage(StrEnum):
    WAITING = "waiting"
    CURRENT = "current"
    DONE = "done"
    POSTPONED = "postponed"


@dataclass(frozen=True, slots=True)
class Item:
    line: AgendaLine
    stage: ItemStage = ItemStage.WAITING
    started_at: datetime | None = None
    ended_at: datetime | None = None
    spans: tuple[Interval, ...] = ()  # when it was the current item; several if taken up again
    conclusion: str = ""
    postponed_why: str = ""
    inserted_as: str = ""  # such as 3a, from law 4 on

    @property
    def label(self) -> int | str:
        """The number by which people know the item."""
        return self.inserted_as or self.line.number


class MotionStage(StrEnum):
    PROPOSED = "proposed"
    OPEN = "open"
    CLOSED = "closed"  # closed, result not announced
    ANNOUNCED = "announced"
    VOID = "void"


@dataclass(frozen=True, slots=True)
class CastChoice:
    """A member's current vote: cast on their device or by telephone, or a hand entered for them."""

    choice: Choice
    at: datetime
    seq: int
    ballot_hash: str | None  # None: a hand, or by telephone
    changed: bool
    by_chair: bool = False  # a hand that the chair entered, and not the session secretary
    by_telephone: bool = False
    teller: str | None = None  # who entered the hand, if neither chair nor session secretary


@dataclass(frozen=True)  # without slots, for `copying.replace`
class Motion:
    id: str
    item: str
    text: str
    hash: str
    rule: DecisionRule
    attempt: int
    stage: MotionStage = MotionStage.PROPOSED
    base: Base | None = None
    opened_at: datetime | None = None
    opened_seq: int = 0
    closes_at: datetime | None = None
    closed_at: datetime | None = None
    announced_at: datetime | None = None
    ballots: Mapping[str, CastChoice] = field(default_factory=dict)  # by person
    hands: Mapping[str, CastChoice] = field(default_factory=dict)
    objections: tuple[tuple[str, str], ...] = ()  # person, text
    void_reason: str = ""
    result: Tally | PaperResult | None = None  # once announced
    repeated_by: str | None = None
    matter: Matter | None = None
    slip: Slip | None = None  # set for a secret vote
    box: Box | None = None  # set for a secret vote on devices
    boxes_requested: int = 0
    counting: PaperCountProgress = field(default_factory=PaperCountProgress)
    why_ordinary: str = ""
    unheard: tuple[str, ...] = ()  # waited for the floor when it opened
    why_unheard: str = ""
    draft: DraftQuestion | None = None

    @property
    def kind(self) -> DecisionKind:
        return self.rule.kind

    def cast_of(self, person: str) -> CastChoice | None:
        """Returns the person's vote; their own ballot overrides a hand entered for them."""
        return self.ballots.get(person) or self.hands.get(person)

    def has_voted(self, person: str) -> bool:
        """Whether the person has voted on this motion; always False for a paper ballot."""
        return person in self.box.ballots if self.box else self.cast_of(person) is not None

    @property
    def on_paper(self) -> bool:
        return self.slip is not None and self.box is None

    @property
    def pending(self) -> bool:
        """Whether the vote is open, or closed and not yet announced."""
        return self.stage in (MotionStage.OPEN, MotionStage.CLOSED)


@dataclass(frozen=True, slots=True)
class Turn:
    """One member's turn to speak."""

    person: str
    item: str | None
    began_at: datetime
    ended_at: datetime | None


@dataclass(frozen=True, slots=True)
class Note:
    id: str
    item: str | None
    person: str | None
    text: str
    at: datetime
    kind: NoteKind
    own: bool = False  # an opinion reserved in the member's own words


@dataclass(frozen=True, slots=True)
class Message:
    person: str
    text: str
    at: datetime


@dataclass(frozen=True, slots=True)
class Guest:
    """Somebody outside the roster: invited, or an officer whom the committee announced."""

    name: str
    committee: str  # or a speaker's organisation
    invitation: GuestInvited | None = None
    stage: GuestStage = "out"
    withdrawn: bool = False  # the invitation
    asked: int = 0  # times
    asked_at: datetime | None = None  # the last time
    stays: tuple[Interval, ...] = ()
    waits: tuple[Interval, ...] = ()  # to be let in
    admission: str = ""  # from the hash of the entry that last let them in
    attended: tuple[str, ...] = ()  # items
    barred: tuple[tuple[int, str], ...] = ()  # (index of a stay, the `Bar` that ended it)

    @property
    def came_at(self) -> datetime | None:
        return self.stays[0].start if self.stays else None

    @property
    def is_inside(self) -> bool:
        """Whether the guest attends now. One who is admitted may not have entered yet."""
        return bool(self.stays) and self.stays[-1].end is None

    @property
    def is_speaker(self) -> bool:
        return self.invitation is not None and self.invitation.kind == "speaker"

    @property
    def in_room(self) -> bool:
        return self.invitation is not None and self.invitation.place == "in_room"


class RecorderStage(StrEnum):
    OFF = "off"
    WAITING = "waiting"
    RECORDING = "recording"
    STOPPED = "stopped"


@dataclass(frozen=True, slots=True)
class Gap:
    start: datetime
    end: datetime | None
    reason: str


@dataclass(frozen=True, slots=True)
class Recorder:
    stage: RecorderStage = RecorderStage.OFF
    since: datetime | None = None
    reason: str = ""
    gaps: tuple[Gap, ...] = ()
    gaps_told: int = 0  # number of the last gap that the recorder itself reported
    checkpoint_at: datetime | None = None
    nonce: str = ""  # a challenge for the recorder, renewed when a vote opens or closes
    nonce_answered: bool = True


@dataclass(frozen=True, slots=True)
class ScheduleChange:
    """The session was moved: from when and where, by whom and why."""

    starts_at: datetime
    place: str
    by: str
    reason: str
    at: datetime
    rule_version: str  # of the rules that came with the new day; empty when they stayed
    time_changed: bool
    place_changed: bool


@dataclass(frozen=True, slots=True)
class Amendment:
    """A change of a convened session's roster: the previous roster and chair, author and time."""

    event: SummonsAmended
    roster_before: tuple[RosterLine, ...]
    chair_before: str
    by: str
    at: datetime


@dataclass(frozen=True, slots=True)
class AttachmentWithdrawal:
    """An attachment withdrawn before the opening."""

    document: DocumentLine
    by: str
    reason: str
    replaced_by: str | None
    at: datetime


@dataclass(frozen=True, slots=True)
class Showing:
    """A period in which one page or passage of an attachment was shown to everybody."""

    place: PaperShown
    start: datetime
    end: datetime | None


@dataclass(frozen=True, slots=True)
class CorrectedStep:
    """A correction by the chair. A readmission keeps the time and reason of the removal."""

    event: Readmitted | ItemReopened | ItemAdded | HandLowered
    at: datetime
    removed_at: datetime | None = None
    removed_for: str = ""


@dataclass(frozen=True, slots=True)
class ChairQuestion:
    """A pending check on whether the chair is there: when asked, and who has acted since."""

    at: datetime
    heard: frozenset[str] = frozenset()


@dataclass(frozen=True)  # without slots, for `copying.replace`
class State:
    """A session's complete state, computed by applying its log's events in order.

    `convened` is the first event, with the people of the last amendment of the summons.
    """

    session: str
    convened: Convened
    rules: RuleSet
    stage: Stage
    seq: int
    head: str
    time: datetime  # of the last event
    convened_at: datetime
    member_acted_at: datetime  # the last entry of any member
    chair: str
    deputy: str | None
    starts_at: datetime
    place: str
    authorisation: Authorisation
    eligibility: EligibilitySum  # as last calculated
    members: Mapping[str, Member]
    items: Mapping[str, Item]  # in the order of the agenda
    ledger: LogLedger
    added: tuple[DocumentLine, ...] = ()  # documents that came after the convening
    withdrawn: tuple[AttachmentWithdrawal, ...] = ()
    moves: tuple[ScheduleChange, ...] = ()
    amendments: tuple[Amendment, ...] = ()
    former: Mapping[str, Member] = field(default_factory=dict)  # whom an amendment took off
    secretary: str | None = None
    chairs: tuple[str, ...] = ()  # who presided before, in order
    secretaries: tuple[str, ...] = ()  # who wrote the minutes before
    waiting_at: datetime | None = None
    opened_at: datetime | None = None
    roll_seq: int = 0
    roll: tuple[int, int] | None = None  # voters present of the base, when the roll was finished
    roll_at: datetime | None = None  # when it was finished
    standings: tuple[tuple[datetime, StandingNoted], ...] = ()  # noted since the convening
    recoveries: tuple[AccountRecovered, ...] = ()
    recovery_waits: tuple[RecoveryAwaited, ...] = ()
    struck: tuple[tuple[str, Interval], ...] = ()  # entries taken back after the roll was finished
    corrected_steps: tuple[CorrectedStep, ...] = ()
    agenda_approved_at: datetime | None = None
    recesses: tuple[Interval, ...] = ()
    recess_seq: int = 0  # of the last entry that began or ended a recess
    ended_at: datetime | None = None
    resume_to: Stage | None = None
    chair_away_since: datetime | None = None
    chair_acted_at: datetime | None = None
    question: ChairQuestion | None = None  # until the chair does anything
    current: str | None = None
    floor: Turn | None = None
    turns: tuple[Turn, ...] = ()
    queue: tuple[str, ...] = ()
    showings: tuple[Showing, ...] = ()
    all_muted: tuple[int, AllMuted] | None = None  # the last such order, with its entry's number
    # By person and source: the number of the last entry that muted it.
    muted: Mapping[tuple[str, str], int] = field(default_factory=dict)
    microphone_mutes: tuple[tuple[str, datetime], ...] = ()  # whom the chair muted, and when
    motions: Mapping[str, Motion] = field(default_factory=dict)
    drafts: Mapping[str, Draft] = field(default_factory=dict)  # by item; withdrawn ones too
    texts: Mapping[str, ItemText] = field(default_factory=dict)  # by item
    presentations: Mapping[str, Presentation] = field(default_factory=dict)  # by item
    recorder: Recorder = field(default_factory=Recorder)
    guests: Mapping[str, Guest] = field(default_factory=dict)
    sites: Mapping[str, SiteNamed] = field(default_factory=dict)  # without the main one
    room_devices: tuple[str, ...] | None = None  # connected, as the recorder last reported
    site_outages: tuple[SiteOutage, ...] = ()
    call_ids: frozenset[str] = frozenset()  # of all telephone calls so far
    call_steps: tuple[CallStep, ...] = ()
    telephones_held: bool = False  # by the chair
    chat_allowed: bool = False
    chat: tuple[Message, ...] = ()
    notes: tuple[Note, ...] = ()
    work: Work = field(default_factory=Work)
    conclusion: str = ""
    minutes_text: str = ""  # as last read out
    minutes_hash: str = ""
    minutes_stale: bool = False  # up to law 3; see `must_read_again`
    at_reading: State | None = field(default=None, compare=False, repr=False)  # the last one
    minutes_agreed: bool = False
    end_reason: str = ""
    typists: Mapping[TextKey, Typist] = field(default_factory=dict)
    leaderless_since: str = ""  # it ended because nobody entitled to the chair was there
    ended_by: str = ""  # the actor of the ending
    adjourned_until: str = ""
    witnessed_seq: int = 0
    witnessed: HeadWitnessed | None = None
    witnessed_at: datetime | None = None
    unwitnessed: bool = True  # the last log entry is not a countersignature
    recording_finished: bool = False
    transcript: str = ""  # SHA-256
    report_sealed: str = ""  # SHA-256
    report_received: ReportReceived | None = None
    review: ReportReviewed | None = None  # the last one
    corrections: tuple[Correction, ...] = ()
    numbers: tuple[tuple[str, int], ...] = ()  # of the documents, by kind
    numbered: tuple[int, str] | None = None  # that entry's seq and hash
    commands: Mapping[tuple[str, str], int] = field(default_factory=dict)  # (actor, id) → seq
    history: History = field(default_factory=History)
    usage: Usage = field(default_factory=Usage, compare=False)

    @property
    def month(self) -> str:
        """The month that the session is for; without one in the summons, the month it meets in."""
        return self.convened.month or month_of(self.opened_at or self.starts_at)

    @property
    def minutes_early(self) -> int:
        """By how many whole minutes the session opened before the time in its summons."""
        opened_at = self.opened_at or self.starts_at
        if self.starts_at - opened_at < timedelta(minutes=1):
            return 0
        # The figure stands beside the two clock times, which have no seconds.
        return (self.starts_at - opened_at.replace(second=0, microsecond=0)) // timedelta(minutes=1)

    @property
    def opened_well_ahead(self) -> bool:
        """Whether a member who connects at the summoned time is recorded as late."""
        return self.opened_at is not None and self.starts_at - self.opened_at >= BRIEF

    @property
    def documents(self) -> tuple[DocumentLine, ...]:
        """The current attachments, in the order in which they were added."""
        gone = {withdrawal.document.id for withdrawal in self.withdrawn}
        return tuple(d for d in (*self.convened.documents, *self.added) if d.id not in gone)

    @property
    def calls(self) -> dict[str, TelephoneCall]:
        """The telephone calls that are connected now, by person."""
        members = self.members.items() if self.call_ids else ()
        return {person: member.call for person, member in members if member.call}

    def outage_of(self, site: str) -> SiteOutage | None:
        """The site's outage that has not ended, if any."""
        return next((o for o in self.site_outages if o.site == site and o.end is None), None)

    def attended_by_telephone(self, person: str) -> bool:
        return any((step.kind, step.person) == ("identified", person) for step in self.call_steps)

    def document(self, document_id: str) -> DocumentLine | None:
        return next((doc for doc in self.documents if doc.id == document_id), None)

    @property
    def shown(self) -> PaperShown | None:
        """The attachment and page that everybody is being shown now, if any."""
        last = self.showings[-1] if self.showings else None
        return last.place if last and last.end is None else None

    def came_late(self, member: Member) -> bool:
        """Whether the member was first present only after the roll call had finished."""
        return (
            member.attended
            and self.roll_at is not None
            and member.intervals[0].start > self.roll_at
        )

    def absence_corrected_at(self, member: Member) -> datetime | None:
        """When the roll was corrected for somebody who was present but marked absent."""
        late = self.roll_at is not None and member.arrivals and member.arrivals[0].at > self.roll_at
        return member.arrivals[0].at if late and not self.came_late(member) else None

    def member(self, person: str) -> Member | None:
        return self.members.get(person)

    def person_of(self, member_id: str) -> str | None:
        """The pseudonym of a member on the roster."""
        return next((p for p, m in self.members.items() if m.line.member_id == member_id), None)

    def planned(self, member_id: str | None) -> str | None:
        """The pseudonym of a member planned for a role, while the plan can still be followed."""
        person = self.person_of(member_id) if member_id and not self.ended_at else None
        return person if person and not self.members[person].is_excluded else None

    @property
    def planned_secretary(self) -> str | None:
        person = self.planned(self.convened.minute_taker_id)
        return None if person == self.chair else person

    def can_speak(self, person: str) -> bool:
        """Whether this member or guest is there to take the floor."""
        guest = self.guests.get(person)
        return guest.is_inside if guest else self.members[person].present

    def sits_in_room(self, person: str) -> bool:
        guest = self.guests.get(person)
        return guest.in_room if guest else self.members[person].place is Place.IN_ROOM

    def as_read_at(self, now: datetime) -> State:
        """Returns the state that minutes read out now describe: what is open has lasted until now.

        Before law 5, they were read as of the last entry.
        """
        return replace(self, time=now) if self.convened.under_law(5) else self

    def name(self, person: str | None) -> str:
        if guest := self.guests.get(person or ""):
            return say("reports.record.guest.name", name=guest.name)
        member = self.members.get(person or "") or self.former.get(person or "")
        return member.line.name if member else ""

    @property
    def pending(self) -> Motion | None:
        """The motion that is open or waits for its announcement."""
        return next((m for m in self.motions.values() if m.pending), None)

    def draft_of(self, item: str | None) -> Draft | None:
        """The item's draft resolution, unless it was withdrawn."""
        draft = self.drafts.get(item or "")
        return None if draft is None or draft.withdrawn else draft

    def motions_on(self, item: str) -> tuple[Motion, ...]:
        return tuple(m for m in self.motions.values() if m.item == item)
