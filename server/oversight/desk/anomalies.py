"""Anomaly detection for a session, alone and against the cell's earlier ones. Pure."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from fractions import Fraction
from typing import Self

from server.base.texts import say
from server.oversight.desk.figures import Kept
from server.oversight.desk.models import Anomaly
from server.session.minutes.document import percent_vi
from voting.ruleset import RuleSet

BASELINE_PERIOD = timedelta(days=190)  # the half year that a session is compared with
MIN_BASELINE_SESSIONS = 3  # earlier sessions; fewer say nothing about what is usual


@dataclass(frozen=True, slots=True)
class AnomalyThresholds:
    """The committee's current thresholds: percentages, except for the count `absences`."""

    attendance: int
    fall: int
    speakers: int
    left: int
    absences: int

    @classmethod
    def from_rules(cls, rules: RuleSet) -> Self:
        return cls(
            rules.number("desk.attendance_percent"),
            rules.number("desk.fall_percent"),
            rules.number("desk.speakers_percent"),
            rules.number("desk.left_percent"),
            rules.number("absence.unbroken_limit"),
        )


def find_anomalies(one: Kept, earlier: Sequence[Kept], limits: AnomalyThresholds) -> list[Anomaly]:
    """`earlier` are the same cell's sessions, the oldest first."""
    recent = [old for old in earlier if one.opened_at - old.opened_at <= BASELINE_PERIOD]
    alike = [old for old in recent if old.whole_cell and one.whole_cell]
    found = [*_attendance(one, alike, limits), *_course(one, limits), *_outcome(one)]
    return found if one.recorded else [each.model_copy(update={"at": None}) for each in found]


def _anomaly(kind: str, at: datetime | None, **params: object) -> Anomaly:
    return Anomaly(kind=kind, sentence=say(f"desk.anomaly.{kind}", **params), at=at)


def _share(part: int, whole: int) -> str:
    return f"{part}/{whole} = {percent_vi(part, whole)}"


def _attendance(one: Kept, lately: Sequence[Kept], limits: AnomalyThresholds) -> Iterator[Anomaly]:
    came, of, at = one.figures.attended, one.figures.expected, one.roll_at or one.opened_at
    if came * 100 < limits.attendance * of:
        yield _anomaly("attendance", at, share=_share(came, of), limit=limits.attendance)
    came_then = sum(old.figures.attended for old in lately)
    of_then = sum(old.figures.expected for old in lately)
    comparable = len(lately) >= MIN_BASELINE_SESSIONS and of and of_then
    if comparable and (Fraction(came_then, of_then) - Fraction(came, of)) * 100 > limits.fall:
        shares = {"share": _share(came, of), "before": _share(came_then, of_then)}
        yield _anomaly("fall", at, **shares, count=len(lately), limit=limits.fall)
    run = [*lately, one][-limits.absences :]
    always = set(one.unexcused).intersection(*(old.unexcused for old in run))
    if always and len(run) == limits.absences:
        yield _anomaly("absences", at, count=len(always), sessions=len(run))
    if one.left and len(one.left) * 100 > limits.left * came:
        yield _anomaly("left", one.left[0], share=_share(len(one.left), came), limit=limits.left)


def _course(one: Kept, limits: AnomalyThresholds) -> Iterator[Anomaly]:
    figures = one.figures
    if (short := one.least_minutes - figures.minutes) > 0:
        params = {"minutes": figures.minutes, "least": one.least_minutes}
        yield _anomaly("short", one.ended_at, **params, short=short)
    if figures.speakers * 100 < limits.speakers * figures.attended:
        share = _share(figures.speakers, figures.attended)
        yield _anomaly("silent", one.roll_at or one.opened_at, share=share, limit=limits.speakers)
    if (hours := figures.lead_hours) is not None and hours < one.least_lead_hours:
        kind = "papers" if hours >= 0 else "papers_after"
        yield _anomaly(kind, one.opened_at, hours=hours, least=one.least_lead_hours)
    for at, item, seconds in one.undiscussed:
        yield _anomaly("undiscussed", at, item=item, seconds=seconds)
    if one.gaps:
        at, longest = max(one.gaps, key=lambda gap: gap[1])
        whole = sum(seconds for _, seconds in one.gaps)
        yield _anomaly("gaps", at, count=len(one.gaps), seconds=whole, longest=longest)


def _outcome(one: Kept) -> Iterator[Anomaly]:
    claimed, reckoned = one.figures.score_claimed, one.figures.score_reckoned
    if claimed is not None and reckoned is not None and claimed > reckoned:
        over = claimed - reckoned
        yield _anomaly("score", one.ended_at, claimed=claimed, reckoned=reckoned, over=over)
    done, due = one.figures.tasks_done or 0, one.figures.tasks_due or 0
    if done < due:
        yield _anomaly("tasks", one.roll_at, share=_share(done, due), left=due - done)
