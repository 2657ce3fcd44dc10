"""What chair and minute-taker check before the minutes are read. None of it blocks a step."""

from collections.abc import Iterator, Sequence
from datetime import datetime

from server.base.interface_text import InterfaceText
from server.base.model import Model
from server.session.law.absences import STATED_CAUSES
from server.session.law.draft_tasks import reader_of, untracked_points
from server.session.law.item_texts import shown_texts
from server.session.log.decided import adopted_texts
from server.session.log.events import Medium, StatedCause, TaskReviewed
from server.session.log.resolution import MAX_TASK, DraftTask
from server.session.log.sites import site_name
from server.session.log.stages import Stage
from server.session.log.state import Attendance, ItemStage, State
from server.session.minutes.current.sentences import vote_names
from server.session.record.opinions import unnoted_speakers
from server.session.record.passing_links import is_joined
from server.session.record.people import Absence, Cause, Person, all_absences
from server.session.record.periods import Period, duration
from server.session.record.record import SessionRecord
from server.session.record.sites import LostLink, lost_links
from server.session.record.unseen_hall import is_hall_unseen
from server.session.record.whereabouts import outages_before_approval
from server.session.view.closing_items import (
    is_only_minutes,
    is_time_to_score,
    score_item,
)


class AbsenceShown(Model):
    person: str
    name: str
    since: datetime
    until: datetime | None  # None: still away
    cause: Cause
    reason: str
    explained: bool
    choices: tuple[StatedCause, ...]  # that `explain-absence` accepts
    missed: list[InterfaceText]  # the votes that the member missed, named as in the minutes


class CutSite(Model):
    """A site's lost link. It stands for the absences that it caused, which need no reason."""

    name: InterfaceText
    since: datetime
    until: datetime | None  # None: still without a link
    names: list[str]


class LostQuorum(Model):
    since: datetime
    until: datetime | None  # None: still without the quorum
    votes: list[InterfaceText]  # that were open then, named as in the minutes


class OutageShown(Model):
    since: datetime
    until: datetime


class UnnotedTurn(Model):
    item: str
    person: str
    name: str


class NeverCounted(Model):
    """A member whom the minutes will name as absent without a reason, or as kept waiting."""

    person: str
    name: str
    waited: bool
    connected: bool  # their page was connected, and they did not check in
    unreached: bool  # the room in which they may have sat had no link at the roll call


class UntrackedPoint(Model):
    """An adopted point that assigns work which is no task of the session."""

    text: str
    person: str | None
    due: str | None  # ISO date


class RecordedSeconds(Model):
    working: int
    sound: int
    picture: int


class ClosingCheck(Model):
    absences: list[AbsenceShown]
    cut_sites: list[CutSite]
    quorum_lost: list[LostQuorum]
    never_counted: list[NeverCounted]
    # The names of those who never came, and whom the minutes will list apart from the absent.
    excused_by_outage: list[str]
    not_yet_due: list[str]
    outages: list[OutageShown]  # of the server, since the summoned time
    hall_unseen: bool  # the only hall had neither a device nor a check-in
    without_notes: list[str]  # ids of items
    unpresented: list[str]  # ids of items whose text was shown, and not entered as presented
    unnoted_turns: list[UnnotedTurn]
    untracked: list[UntrackedPoint]
    recorded: RecordedSeconds | None  # None: not recorded, or not measured


def closing_check(record: SessionRecord) -> ClosingCheck | None:
    state = record.logged
    if not _is_due(state):
        return None
    people = record.people.values()
    absences = [shown for person in people for shown in _absences(record, person)]
    links = lost_links(record) if state.sites else []
    return ClosingCheck(
        absences=[away for away in absences if not any(_is_due_to(away, link) for link in links)],
        cut_sites=list(_cut_sites(state, links, absences)),
        quorum_lost=[_lost_quorum(record, period) for period in record.quorum_lost],
        never_counted=[
            NeverCounted(
                person=person.id,
                name=person.name,
                waited=person.kept_out,
                connected=any(wait.cause == "awaiting_check_in" for wait in person.waits),
                unreached=person.unreached,
            )
            for person in record.expected
            if person.unexcused or person.kept_out
        ],
        excused_by_outage=[person.name for person in record.expected if person.excused_by_outage],
        not_yet_due=[person.name for person in record.expected if person.not_yet_due],
        outages=[
            OutageShown(since=start, until=end)
            for start, end in outages_before_approval(state)
            if end > state.starts_at
        ],
        hall_unseen=is_hall_unseen(record),
        without_notes=_without_notes(state),
        unpresented=[item for item in shown_texts(state) if item not in state.presentations],
        unnoted_turns=_unnoted_turns(record.state),
        untracked=_untracked(state),
        recorded=_recorded_seconds(record),
    )


def _untracked(state: State) -> list[UntrackedPoint]:
    parts = [part for adopted in adopted_texts(state) for part in adopted.text.parts]
    tasks = [DraftTask(row.id, row.person, row.text, row.due) for row in state.work.tasks.values()]
    return [
        UntrackedPoint(text=point.text[:MAX_TASK], person=terms.person, due=terms.due)
        for point, terms in untracked_points(parts, tasks, reader_of(state))
    ]


def unexcused_names(record: SessionRecord) -> list[str]:
    """Returns who would be absent without a reason if the session ended now."""
    if not record.running:
        return []
    absentees = (m for m in record.state.members.values() if m.attendance is Attendance.ABSENT)
    people = map(record.person, absentees)
    return [person.name for person in people if person.expected and person.unexcused]


def _is_due(state: State) -> bool:
    if state.stage is not Stage.ITEMS:
        return state.stage in (Stage.CONCLUDING, Stage.MINUTES) and not state.minutes_agreed
    waiting_lines = (item.line for item in state.items.values() if item.stage is ItemStage.WAITING)
    return state.pending is None and (
        is_time_to_score(state) or all(map(is_only_minutes, waiting_lines))
    )


def _lost_quorum(record: SessionRecord, period: Period) -> LostQuorum:
    is_lasting = record.lacks_quorum_now and period.end == record.ended_at
    return LostQuorum(
        since=period.start,
        until=None if is_lasting else period.end,
        votes=[vote_names(record, [vote.motion.id]) for vote in record.votes_during(period)],
    )


def _is_due_to(absence: AbsenceShown, link: LostLink) -> bool:
    """Whether the site's lost link accounts for the whole absence."""
    if absence.explained or absence.cause != "disconnected" or absence.person not in link.people:
        return False
    ends_in_time = link.lasting if absence.until is None else absence.until <= link.period.end
    return link.period.start <= absence.since and ends_in_time


def _cut_sites(
    state: State, links: Sequence[LostLink], absences: Sequence[AbsenceShown]
) -> Iterator[CutSite]:
    for link in links:
        name_by_person = {away.person: away.name for away in absences if _is_due_to(away, link)}
        if name_by_person:
            yield CutSite(
                name=site_name(state, link.site),
                since=link.period.start,
                until=None if link.lasting else link.period.end,
                names=list(name_by_person.values()),
            )


def _absences(record: SessionRecord, person: Person) -> Iterator[AbsenceShown]:
    """Yields each absence up to the wait that ended it. Its logged start identifies it."""
    for absence in person.absences:
        period = absence.period
        parts = [
            part
            for part in person.stated_absences
            if period.start <= part.period.start and part.period.end <= period.end
            if part.cause == absence.cause
        ]
        if not parts and is_joined(absence, person.stated_absences):
            parts = [absence]
        if parts and not record.came_in_time(absence):
            yield _absence(record, person, absence, parts)


def _absence(
    record: SessionRecord, person: Person, absence: Absence, parts: Sequence[Absence]
) -> AbsenceShown:
    state = record.state
    logged_absences = all_absences(state, person.member, record.ended_at)
    logged_cause = next(
        candidate.cause for candidate in logged_absences if candidate.period == absence.period
    )
    missed_motions = dict.fromkeys(motion for part in parts for motion in part.missed)
    return AbsenceShown(
        person=person.id,
        name=person.name,
        since=absence.period.start,
        until=None if parts[-1].lasting else parts[-1].period.end,
        cause=absence.cause,
        reason=absence.reason,
        explained=absence.explained,
        choices=STATED_CAUSES.get(logged_cause, ()) if state.convened.under_law(4) else (),
        missed=[vote_names(record, [motion]) for motion in missed_motions],
    )


def _without_notes(state: State) -> list[str]:
    """Returns the items held so far without a text, note, conclusion, vote, review or score."""
    documented_items = {note.item for note in state.notes} | state.presentations.keys()
    documented_items |= {motion.item for motion in state.motions.values() if motion.result}
    documented_items |= {
        step.item for step in state.history.steps if isinstance(step.event, TaskReviewed)
    }
    return [
        key
        for key, item in state.items.items()
        if item.stage in (ItemStage.CURRENT, ItemStage.DONE)
        and not (key in documented_items or item.conclusion or item.line.secret)
        and not (item.line == score_item(state) or is_only_minutes(item.line))
    ]


def _unnoted_turns(state: State) -> list[UnnotedTurn]:
    return [
        UnnotedTurn(item=item, person=person, name=state.name(person))
        for item, person in unnoted_speakers(state)
        if item and not state.items[item].line.secret
    ]


def _recorded_seconds(record: SessionRecord) -> RecordedSeconds | None:
    convening = record.state.convened
    if convening.one_room or convening.rehearsal or not convening.under_law(4):
        return None

    def seconds(medium: Medium) -> int:
        return int(duration(record.recorded(medium)).total_seconds())

    working_seconds = int(duration(record.working).total_seconds())
    return RecordedSeconds(
        working=working_seconds, sound=seconds("sound"), picture=seconds("picture")
    )
