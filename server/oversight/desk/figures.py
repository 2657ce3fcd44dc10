"""Computes a session's stored statistics: counts, timestamps and absences. Pure."""

from datetime import datetime, timedelta
from typing import Self

from pydantic import Field

from server.base.model import Model
from server.base.months import fitting_month, month_of
from server.meeting.followup.session_summary import Roll, roll_of
from server.meeting.followup.task_counting import CountedTask, fingerprint
from server.oversight.desk.models import SessionFigures
from server.session.law.scoring import measured_tasks, papers_sent_at, score_sheet
from server.session.log.state import State
from server.session.record.record import SessionRecord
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
    least_minutes: int  # this and the next come from the session's own rules
    least_lead_hours: int
    month: str | None = None  # this and the next are None until an old row is indexed again
    excused: int | None = None
    roll: Roll | None = None  # for the calendar
    whole_cell: bool = True  # only sessions of the whole cell are compared
    recorded: bool = True
    unexcused: list[str] = Field(default=[])  # members, by their id at the cell
    left: list[datetime] = Field(default=[])  # when members left or lost their connection for good
    gaps: list[tuple[datetime, int]] = Field(default=[])  # of the recording, with their seconds
    undiscussed: list[tuple[datetime, int | str, int]] = Field(default=[])  # vote, item, seconds
    tasks: list[CountedTask] = Field(default=[])

    def measured_by(self, rules: RuleSet) -> Self:
        """Returns a copy with the minimum duration and attachment lead time of these rules."""
        try:
            minutes = least_minutes(self.roll.kind, rules) if self.roll else self.least_minutes
            lead = rules.number("materials.lead_days") * 24
        except RuleMissing:  # the session is older than these rules
            return self
        return self.model_copy(update={"least_minutes": minutes, "least_lead_hours": lead})


def compute_figures(state: State) -> StoredFigures:
    """Computes the statistics of a session that was opened and has ended."""
    record = SessionRecord(state)
    opened = record.opened_at
    ended = record.ended_at
    last_upload = max(papers_sent_at(state), default=None)
    figures = SessionFigures(
        expected=len(record.expected),
        attended=len(record.attendees),
        partly_present=len(record.partly_present),
        minutes=record.minutes,
        speakers=sum(person.id in record.speakers for person in record.attendees),
        lead_hours=(state.starts_at - last_upload) // timedelta(hours=1) if last_upload else None,
        **_outcome(state, ended),
    )
    return StoredFigures(
        figures=figures,
        opened_at=opened,
        roll_at=state.roll_at,
        ended_at=ended,
        month=fitting_month(state.month, state.starts_at) or month_of(opened),
        excused=sum(person.excused for person in record.expected),
        roll=roll_of(record),
        least_minutes=least_minutes(state.convened.kind, state.rules),
        whole_cell=state.convened.kind not in PARTIAL,
        recorded=not state.convened.one_room,
        least_lead_hours=state.rules.number("materials.lead_days") * 24,
        unexcused=[person.member.line.member_id for person in record.expected if person.unexcused],
        left=_departures(record),
        gaps=[
            (gap.start, _seconds(gap.start, min(gap.end or ended, ended)))
            for gap in state.recorder.gaps
            if gap.start <= ended
        ],
        undiscussed=_undiscussed(state),
        tasks=_tasks(state),
    )


def _departures(record: SessionRecord) -> list[datetime]:
    end = record.business_ended_at
    return sorted(
        absence.period.start
        for person in record.partly_present
        for absence in person.absences
        if absence.lasting and absence.cause in _DEPARTURES and absence.period.start <= end
    )


def _tasks(state: State) -> list[CountedTask]:
    done = measured_tasks(state)
    return [
        CountedTask(line.id, fingerprint(line.member_id, line.text, line.due), done[line.id])
        for line in state.convened.tasks
        if line.id in done
    ]


def _outcome(state: State, ended: datetime) -> dict[str, int]:
    """Returns a session's claimed and recomputed quality score, and its task counts.

    Points awarded by human judgement stay as claimed.
    """
    claim = state.work.score
    figures = dict[str, int]()
    lines = (
        score_sheet(state, ended, claim.points if claim else {})
        if claim or state.convened.tasks
        else ()
    )
    if claim:
        computed = sum(min(line.points, line.most) for line in lines)
        figures |= {"score_claimed": claim.total, "score_reckoned": computed}
    for line in lines:
        if line.key == "tasks" and line.whole:
            figures |= {"tasks_due": line.whole, "tasks_done": line.part}
    return figures


def _contributions(state: State) -> list[tuple[str | None, datetime]]:
    """Lists who spoke and when, from speaking turns and the secretary's notes of the room."""
    noted = [(row.person, row.at) for row in state.notes if row.kind not in ("task", "conclusion")]
    spoken = [*noted, *((turn.person, turn.began_at) for turn in state.turns)]
    return [(person, at) for person, at in spoken if person not in state.guests]


def _undiscussed(state: State) -> list[tuple[datetime, int | str, int]]:
    """Lists the votes that were opened before anybody had spoken, on any agenda item."""
    first = min((at for _, at in _contributions(state)), default=None)
    votes = []
    for motion in state.motions.values():
        item = state.items.get(motion.item)
        at = motion.opened_at
        if item and at and motion.result and (first is None or at < first):
            votes.append((at, item.label, _seconds(item.started_at or at, at)))
    return votes


def _seconds(begin: datetime, end: datetime) -> int:
    return round((end - begin).total_seconds())
