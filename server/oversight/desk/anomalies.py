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


def find_anomalies(
    stats: Kept, earlier: Sequence[Kept], limits: AnomalyThresholds
) -> list[Anomaly]:
    """Returns a session's anomalies, given the cell's `earlier` sessions, oldest first."""
    recent = [old for old in earlier if stats.opened_at - old.opened_at <= BASELINE_PERIOD]
    alike = [old for old in recent if old.whole_cell and stats.whole_cell]
    flags = [*_attendance(stats, alike, limits), *_course(stats, limits), *_outcome(stats)]
    return flags if stats.recorded else [flag.model_copy(update={"at": None}) for flag in flags]


def _anomaly(kind: str, at: datetime | None, **params: object) -> Anomaly:
    return Anomaly(kind=kind, sentence=say(f"desk.anomaly.{kind}", **params), at=at)


def _share(part: int, whole: int) -> str:
    return f"{part}/{whole} = {percent_vi(part, whole)}"


def _attendance(
    stats: Kept, recent: Sequence[Kept], limits: AnomalyThresholds
) -> Iterator[Anomaly]:
    came, expected, at = (
        stats.figures.attended,
        stats.figures.expected,
        stats.roll_at or stats.opened_at,
    )
    if came * 100 < limits.attendance * expected:
        yield _anomaly("attendance", at, share=_share(came, expected), limit=limits.attendance)
    came_then = sum(old.figures.attended for old in recent)
    of_then = sum(old.figures.expected for old in recent)
    comparable = len(recent) >= MIN_BASELINE_SESSIONS and expected and of_then
    if comparable and (Fraction(came_then, of_then) - Fraction(came, expected)) * 100 > limits.fall:
        shares = {"share": _share(came, expected), "before": _share(came_then, of_then)}
        yield _anomaly("fall", at, **shares, count=len(recent), limit=limits.fall)
    run = [*recent, stats][-limits.absences :]
    always = set(stats.unexcused).intersection(*(old.unexcused for old in run))
    if always and len(run) == limits.absences:
        yield _anomaly("absences", at, count=len(always), sessions=len(run))
    if stats.left and len(stats.left) * 100 > limits.left * came:
        yield _anomaly(
            "left", stats.left[0], share=_share(len(stats.left), came), limit=limits.left
        )


def _course(stats: Kept, limits: AnomalyThresholds) -> Iterator[Anomaly]:
    figures = stats.figures
    if (short := stats.least_minutes - figures.minutes) > 0:
        params = {"minutes": figures.minutes, "least": stats.least_minutes}
        yield _anomaly("short", stats.ended_at, **params, short=short)
    if figures.speakers * 100 < limits.speakers * figures.attended:
        share = _share(figures.speakers, figures.attended)
        yield _anomaly(
            "silent", stats.roll_at or stats.opened_at, share=share, limit=limits.speakers
        )
    if (hours := figures.lead_hours) is not None and hours < stats.least_lead_hours:
        kind = "papers" if hours >= 0 else "papers_after"
        yield _anomaly(kind, stats.opened_at, hours=hours, least=stats.least_lead_hours)
    for at, item, seconds in stats.undiscussed:
        yield _anomaly("undiscussed", at, item=item, seconds=seconds)
    if stats.gaps:
        at, longest = max(stats.gaps, key=lambda gap: gap[1])
        whole = sum(seconds for _, seconds in stats.gaps)
        yield _anomaly("gaps", at, count=len(stats.gaps), seconds=whole, longest=longest)


def _outcome(stats: Kept) -> Iterator[Anomaly]:
    claimed, reckoned = stats.figures.score_claimed, stats.figures.score_reckoned
    if claimed is not None and reckoned is not None and claimed > reckoned:
        over = claimed - reckoned
        yield _anomaly("score", stats.ended_at, claimed=claimed, reckoned=reckoned, over=over)
    done, due = stats.figures.tasks_done or 0, stats.figures.tasks_due or 0
    if done < due:
        yield _anomaly("tasks", stats.roll_at, share=_share(done, due), left=due - done)
