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
from server.verify.catalogue import phrase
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
    """Returns a point for each figure that stands out.

    `earlier` has the cell's sessions before this one, oldest first.
    """
    return [
        *_attendance_grounds(stats, _baseline(stats, earlier), limits),
        *_proceedings_grounds(stats, limits),
        *_outcome_grounds(stats),
    ]


def always_unexcused(
    stats: StoredFigures, earlier: Sequence[StoredFigures], sessions: int
) -> set[str]:
    """Returns the members absent without a reason from so many sessions, up to this one."""
    last_sessions = [*_baseline(stats, earlier), stats][-sessions:]
    if len(last_sessions) != sessions:
        return set()
    return set(stats.unexcused).intersection(*(session.unexcused for session in last_sessions))


def _baseline(stats: StoredFigures, earlier: Sequence[StoredFigures]) -> list[StoredFigures]:
    recent_sessions = (
        session for session in earlier if stats.opened_at - session.opened_at <= BASELINE_PERIOD
    )
    return [session for session in recent_sessions if session.whole_cell and stats.whole_cell]


def _share(part: int, whole: int) -> str:
    share = f"{part}/{whole} = {percent_vi(part, whole)}"
    return with_english(share, share.replace(",", "."))


def _attendance_grounds(
    stats: StoredFigures, baseline: Sequence[StoredFigures], limits: AnomalyThresholds
) -> Iterator[Ground]:
    attendees = stats.figures.attended
    expected_count = stats.figures.expected
    roll_at = stats.roll_at or stats.opened_at
    waived_count = stats.kept_out + stats.uncounted
    if attendees * 100 < limits.attendance * expected_count:
        yield ground(
            "figures.attendance",
            roll_at,
            share=_share(attendees, expected_count),
            limit=limits.attendance,
            waived=phrase("figures.waived", count=waived_count) if waived_count else "",
        )
    baseline_attendees = sum(session.figures.attended for session in baseline)
    baseline_expected = sum(session.figures.expected for session in baseline)
    is_comparable = len(baseline) >= MIN_BASELINE_SESSIONS and expected_count and baseline_expected
    if is_comparable:
        fall = Fraction(baseline_attendees, baseline_expected) - Fraction(attendees, expected_count)
        if fall * 100 > limits.fall:
            yield ground(
                "figures.fall",
                roll_at,
                share=_share(attendees, expected_count),
                before=_share(baseline_attendees, baseline_expected),
                count=len(baseline),
                limit=limits.fall,
            )
    if members := always_unexcused(stats, baseline, limits.absences):
        yield ground("figures.absences", roll_at, count=len(members), sessions=limits.absences)
    if stats.left and len(stats.left) * 100 > limits.left * attendees:
        yield ground(
            "figures.left",
            stats.left[0],
            share=_share(len(stats.left), attendees),
            limit=limits.left,
        )


def _proceedings_grounds(stats: StoredFigures, limits: AnomalyThresholds) -> Iterator[Ground]:
    figures = stats.figures
    if (missing_minutes := stats.least_minutes - figures.minutes) > stats.outage_minutes:
        yield ground(
            "figures.short",
            stats.ended_at,
            minutes=figures.minutes,
            least=stats.least_minutes,
            short=missing_minutes,
        )
    if figures.speakers * 100 < limits.speakers * figures.attended:
        share = _share(figures.speakers, figures.attended)
        yield ground(
            "figures.silent", stats.roll_at or stats.opened_at, share=share, limit=limits.speakers
        )
    if (hours := figures.lead_hours) is not None and hours < stats.least_lead_hours:
        kind = _late_papers_kind(hours)
        yield ground(f"figures.{kind}", stats.opened_at, hours=hours, least=stats.least_lead_hours)
    for moment, item, seconds in stats.undiscussed:
        yield ground("figures.undiscussed", moment, item=item, seconds=seconds)
    if stats.gaps:
        moment, longest_seconds = max(stats.gaps, key=lambda gap: gap[1])
        total_seconds = sum(seconds for _, seconds in stats.gaps)
        yield ground(
            "figures.gaps",
            moment,
            count=len(stats.gaps),
            seconds=total_seconds,
            longest=longest_seconds,
        )


def _late_papers_kind(lead_hours: float) -> str:
    if lead_hours > 0:
        return "papers"
    return "papers_after" if lead_hours < 0 else "papers_last_hour"


def _outcome_grounds(stats: StoredFigures) -> Iterator[Ground]:
    claimed_score = stats.figures.score_claimed
    computed_score = stats.figures.score_reckoned
    if claimed_score is not None and computed_score is not None and claimed_score > computed_score:
        excess = claimed_score - computed_score
        yield ground(
            "figures.score",
            stats.ended_at,
            claimed=claimed_score,
            reckoned=computed_score,
            over=excess,
        )
    done_count = stats.figures.tasks_done or 0
    due_count = stats.figures.tasks_due or 0
    if done_count < due_count:
        yield ground(
            "figures.tasks",
            stats.roll_at,
            share=_share(done_count, due_count),
            left=due_count - done_count,
        )
