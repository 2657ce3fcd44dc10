"""Computes a session's stored statistics: counts, timestamps and absences. Pure."""

from datetime import datetime, timedelta
from typing import Self

from pydantic import Field

from server.base.model import Model
from server.base.months import fitting_month, month_of
from server.meeting.followup.session_summary import Roll, roll_of
from server.meeting.followup.task_counting import CountedTask, fingerprint
from server.oversight.desk.models import SessionFigures
from server.session.law.scoring import measured_tasks, score_sheet
from server.session.log.state import State
from server.session.record.opinions import opinions
from server.session.record.record import SessionRecord
from server.session.record.sittings import WholeSession, earlier_score, paper_leads
from voting.errors import RuleMissing
from voting.kinds import PARTIAL, least_minutes
from voting.rules import RuleSet

_DEPARTURES = ("left", "permitted", "unpermitted", "disconnected")


class StoredFigures(Model):
    """A session's stored statistics, with the data from which anomalies are detected."""

    figures: SessionFigures
    opened_at: datetime
    roll_at: datetime | None
    ended_at: datetime
    # The two minimums come from the session's own rules.
    least_minutes: int
    least_lead_hours: int
    # In an old row, `month` and `excused` are None until it is indexed again.
    month: str | None = None
    excused: int | None = None
    kept_out: int = 0  # waited to be let in, and were never counted
    # Did not attend, but are no absentees: never called, sent away, or not yet due.
    uncounted: int = 0
    outage_minutes: int = 0  # that are not held against its length
    roll: Roll | None = None  # for the calendar
    whole_cell: bool = True  # only sessions of the whole cell are compared
    recorded: bool = True
    unexcused: list[str] = Field(default=[])  # members, by their id at the cell
    left: list[datetime] = Field(default=[])  # when members left or lost their connection for good
    # The next two are stored as JSON arrays, so their items are tuples.
    # Each gap in the recording has its start and its length in seconds.
    gaps: list[tuple[datetime, int]] = Field(default=[])
    # Each vote without discussion has its opening time, its agenda item's label, and the seconds
    # since that item began.
    undiscussed: list[tuple[datetime, int | str, int]] = Field(default=[])
    tasks: list[CountedTask] = Field(default=[])
    sittings: list[str] = Field(default=[])  # the ids of the earlier ones that the figures include

    def measured_by(self, rules: RuleSet) -> Self:
        """Returns a copy with the minimum duration and attachment lead time of these rules."""
        try:
            minutes = least_minutes(self.roll.kind, rules) if self.roll else self.least_minutes
            lead_hours = rules.number("materials.lead_days") * 24
        except RuleMissing:  # the session is older than these rules
            return self
        return self.model_copy(update={"least_minutes": minutes, "least_lead_hours": lead_hours})


def compute_figures(state: State) -> StoredFigures:
    """Computes the statistics of a session that was opened and has ended."""
    record = SessionRecord(state)
    opened_at = record.opened_at
    ended_at = record.ended_at
    session = WholeSession(record)
    least_lead = min(paper_leads(state), default=None)
    figures = SessionFigures(
        expected=len(session.expected),
        attended=len(session.attendees),
        partly_present=len(session.partly_present),
        minutes=session.minutes,
        speakers=len(session.speakers),
        lead_hours=None if least_lead is None else least_lead // timedelta(hours=1),
        **_score_and_task_figures(state, ended_at),
    )
    return StoredFigures(
        figures=figures,
        opened_at=opened_at,
        roll_at=state.roll_at,
        ended_at=ended_at,
        month=fitting_month(state.month, state.starts_at) or month_of(opened_at),
        excused=sum(member.excused for member in session.expected),
        kept_out=sum(member.kept_out for member in session.expected),
        uncounted=sum(member.uncounted for member in session.expected),
        outage_minutes=session.outage_minutes,
        roll=roll_of(record),
        least_minutes=least_minutes(state.convened.kind, state.rules),
        whole_cell=state.convened.kind not in PARTIAL,
        recorded=not state.convened.one_room,
        least_lead_hours=state.rules.number("materials.lead_days") * 24,
        unexcused=[member.member_id for member in session.expected if member.unexcused],
        left=_departures(record),
        gaps=[
            (gap.start, _seconds(gap.start, min(gap.end or ended_at, ended_at)))
            for gap in state.recorder.gaps
            if gap.start <= ended_at
        ],
        undiscussed=_undiscussed_votes(state),
        tasks=_tasks(state),
        sittings=[sitting.session for sitting in session.earlier],
    )


def _departures(record: SessionRecord) -> list[datetime]:
    """Returns when members went for good, unless our outage cut them off."""
    end = record.business_ended_at
    return sorted(
        absence.period.start
        for person in record.partly_present
        for absence in person.absences
        if absence.lasting and absence.cause in _DEPARTURES and absence.period.start <= end
        if not absence.by_outage
    )


def _tasks(state: State) -> list[CountedTask]:
    return [
        CountedTask(line.id, fingerprint(line.member_id, line.text, line.due), is_done)
        for line, is_done in measured_tasks(state).items()
    ]


def _score_and_task_figures(state: State, ended_at: datetime) -> dict[str, int]:
    """Returns a session's claimed and recomputed quality score, and its task counts.

    Points awarded by human judgement stay as claimed.
    """
    claim = state.work.score
    figures = dict[str, int]()
    lines = (
        score_sheet(state, ended_at, claim.points if claim else {})
        if claim or measured_tasks(state)
        else ()
    )
    if claim:
        computed_score = sum(min(line.points, line.most) for line in lines)
        figures |= {"score_claimed": claim.total, "score_reckoned": computed_score}
    if (agreed_score := earlier_score(state)) is not None:  # that sitting's verdict recalculates it
        figures |= {"score_claimed": agreed_score, "score_reckoned": agreed_score}
    for line in lines:
        if line.key == "tasks" and line.whole:
            figures |= {"tasks_due": line.whole, "tasks_done": line.part}
    return figures


def _first_contribution_time(state: State) -> datetime | None:
    """Returns the time of the first opinion on record that is not a guest's."""
    times = (opinion.at for opinion in opinions(state) if opinion.person not in state.guests)
    return min(times, default=None)


def _undiscussed_votes(state: State) -> list[tuple[datetime, int | str, int]]:
    """Lists the votes that were opened before anybody had spoken, on any agenda item."""
    if any(sitting.discussed for sitting in state.convened.sittings):
        return []
    first_spoken_at = _first_contribution_time(state)
    votes = []
    for motion in state.motions.values():
        item = state.items.get(motion.item)
        opened_at = motion.opened_at
        if not (item and opened_at and motion.result):
            continue
        if first_spoken_at is None or opened_at < first_spoken_at:
            votes.append((opened_at, item.label, _seconds(item.started_at or opened_at, opened_at)))
    return votes


def _seconds(begin: datetime, end: datetime) -> int:
    return round((end - begin).total_seconds())
