"""Finds what stands out in a session's figures, for its verdict and for tables. Pure."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import timedelta
from fractions import Fraction
from typing import Self

from server.oversight.desk.figures import StoredFigures
from server.oversight.desk.models import Anomaly
from server.session.minutes.document import percent_vi
from server.verify.answers import Ground, ground
from voting.ruleset import RuleSet
from voting.translatable import with_english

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
    stats: StoredFigures, earlier: Sequence[StoredFigures], limits: AnomalyThresholds
) -> list[Anomaly]:
    return [
        Anomaly(kind=row.code, sentence=row.sentence, at=row.at if stats.recorded else None)
        for row in figure_grounds(stats, earlier, limits)
    ]


def figure_grounds(
    stats: StoredFigures, earlier: Sequence[StoredFigures], limits: AnomalyThresholds
) -> list[Ground]:
    """`earlier` are the cell's sessions before this one, oldest first."""
    recent = [old for old in earlier if stats.opened_at - old.opened_at <= BASELINE_PERIOD]
    alike = [old for old in recent if old.whole_cell and stats.whole_cell]
    return [*_attendance(stats, alike, limits), *_course(stats, limits), *_outcome(stats)]


def _share(part: int, whole: int) -> str:
    share = f"{part}/{whole} = {percent_vi(part, whole)}"
    return with_english(share, share.replace(",", "."))


def _attendance(
    stats: StoredFigures, recent: Sequence[StoredFigures], limits: AnomalyThresholds
) -> Iterator[Ground]:
    came = stats.figures.attended
    expected = stats.figures.expected
    at = stats.roll_at or stats.opened_at
    if came * 100 < limits.attendance * expected:
        yield ground(
            "figures.attendance", at, share=_share(came, expected), limit=limits.attendance
        )
    came_then = sum(old.figures.attended for old in recent)
    of_then = sum(old.figures.expected for old in recent)
    comparable = len(recent) >= MIN_BASELINE_SESSIONS and expected and of_then
    if comparable and (Fraction(came_then, of_then) - Fraction(came, expected)) * 100 > limits.fall:
        shares = {"share": _share(came, expected), "before": _share(came_then, of_then)}
        yield ground("figures.fall", at, **shares, count=len(recent), limit=limits.fall)
    run = [*recent, stats][-limits.absences :]
    always = set(stats.unexcused).intersection(*(old.unexcused for old in run))
    if always and len(run) == limits.absences:
        yield ground("figures.absences", at, count=len(always), sessions=len(run))
    if stats.left and len(stats.left) * 100 > limits.left * came:
        yield ground(
            "figures.left", stats.left[0], share=_share(len(stats.left), came), limit=limits.left
        )


def _course(stats: StoredFigures, limits: AnomalyThresholds) -> Iterator[Ground]:
    figures = stats.figures
    if (short := stats.least_minutes - figures.minutes) > 0:
        params = {"minutes": figures.minutes, "least": stats.least_minutes}
        yield ground("figures.short", stats.ended_at, **params, short=short)
    if figures.speakers * 100 < limits.speakers * figures.attended:
        share = _share(figures.speakers, figures.attended)
        yield ground(
            "figures.silent", stats.roll_at or stats.opened_at, share=share, limit=limits.speakers
        )
    if (hours := figures.lead_hours) is not None and hours < stats.least_lead_hours:
        kind = "papers" if hours > 0 else "papers_after" if hours < 0 else "papers_last_hour"
        yield ground(f"figures.{kind}", stats.opened_at, hours=hours, least=stats.least_lead_hours)
    for at, item, seconds in stats.undiscussed:
        yield ground("figures.undiscussed", at, item=item, seconds=seconds)
    if stats.gaps:
        at, longest = max(stats.gaps, key=lambda gap: gap[1])
        whole = sum(seconds for _, seconds in stats.gaps)
        yield ground("figures.gaps", at, count=len(stats.gaps), seconds=whole, longest=longest)


def _outcome(stats: StoredFigures) -> Iterator[Ground]:
    claimed = stats.figures.score_claimed
    reckoned = stats.figures.score_reckoned
    if claimed is not None and reckoned is not None and claimed > reckoned:
        over = claimed - reckoned
        yield ground("figures.score", stats.ended_at, claimed=claimed, reckoned=reckoned, over=over)
    done = stats.figures.tasks_done or 0
    due = stats.figures.tasks_due or 0
    if done < due:
        yield ground("figures.tasks", stats.roll_at, share=_share(done, due), left=due - done)
