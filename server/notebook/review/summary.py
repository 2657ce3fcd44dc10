"""Drafts a cell's yearly summary from the year's statistics. Pure."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime

from server.base.texts import say
from server.base.times import vietnam_day
from server.notebook.review.figures import HeldSession, YearFigures
from server.notebook.review.membership import CHANGES, count_changes, review_day
from server.notebook.review.models import SectionKey
from server.session.minutes.document import (
    Block,
    Document,
    Heading,
    Signature,
    Table,
    paragraph,
    percent_vi,
    place_date,
    superior_of,
)
from server.store.accounts.member_history import roster_on
from voting.kinds import PARTIAL

MONTHS_OF_YEAR = range(1, 13)


def text(key: str, **params: object) -> str:
    return say(f"review.summary.{key}", **params)


def drafted_sections(figures: YearFigures) -> dict[SectionKey, str]:
    """Drafts the yearly summary's sections. The cell must write the last two itself."""
    return {
        "sessions": "\n".join(
            [
                *_session_sentences(figures),
                *_attendance_sentences(figures),
                _score_sentence(figures),
            ]
        ),
        "decisions": "\n".join(_decision_sentences(figures)),
        "roster": "\n".join(_roster_sentences(figures)),
        "dues": "\n".join(_dues_sentences(figures)),
        "assessment": "",
        "direction": "",
    }


def _join_months(months: Iterable[int]) -> str:
    return ", ".join(map(str, months))


def _session_sentences(figures: YearFigures) -> Iterator[str]:
    kinds = Counter(session.kind for session in figures.sessions)
    parts = (text("of_kind", count=n, kind=text(f"kind.{kind}")) for kind, n in kinds.items())
    if kinds:
        yield text("held", year=figures.year, count=kinds.total(), kinds=", ".join(parts))
    months_with_session = {session.month for session in figures.monthly}
    if missing_months := [month for month in figures.months if month not in months_with_session]:
        yield text("months_missing", months=_join_months(missing_months))
    elif len(months_with_session) == len(MONTHS_OF_YEAR):
        yield text("every_month")
    if months_ahead := [month for month in MONTHS_OF_YEAR if month not in figures.months]:
        yield text("months_ahead", months=_join_months(months_ahead))


def _attendance_sentences(figures: YearFigures) -> Iterator[str]:
    counted_sessions = [session for session in figures.sessions if session.kind not in PARTIAL]
    counted_sessions += [session for session in figures.monthly if session.part]
    expected_count = sum(row.expected for row in counted_sessions)
    attended_count = sum(row.attended for row in counted_sessions)
    if expected_count:
        excused_count = sum(row.excused for row in counted_sessions)
        kept_out_count = sum(row.kept_out for row in counted_sessions)
        uncounted_count = sum(row.uncounted for row in counted_sessions)
        absent_count = expected_count - attended_count - kept_out_count - uncounted_count
        share = percent_vi(attended_count, expected_count)
        yield text(
            "attendance",
            attended=attended_count,
            members=expected_count,
            share=share,
            excused=excused_count,
            unexcused=absent_count - excused_count,
        )
        if kept_out_count:
            yield text("kept_out", count=kept_out_count)


def _score_sentence(figures: YearFigures) -> str:
    scores = [session.score for session in figures.sessions if session.score]
    if not scores:
        return text("no_scores")
    # The mean is rounded down to one decimal, and written with a decimal comma.
    mean_in_tenths = sum(score.total for score in scores) * 10 // len(scores)
    mean = f"{mean_in_tenths / 10:g}".replace(".", ",")
    grades = Counter(say(f"course.minutes.grade.{score.grade}") for score in scores)
    grade_list = ", ".join(
        text("graded", count=n, grade=grade) for grade, n in grades.most_common()
    )
    return text("scores", count=len(scores), mean=mean, grades=grade_list)


def _decision_sentences(figures: YearFigures) -> Iterator[str]:
    tasks = figures.tasks
    yield text("resolutions", count=figures.resolutions)
    used_outcomes = (outcome for outcome in ("done", "dropped", "ongoing") if tasks[outcome])
    outcomes = ", ".join(
        text(f"outcome.{outcome}", count=tasks[outcome]) for outcome in used_outcomes
    )
    yield text("tasks", count=tasks.total(), outcomes=outcomes) if tasks else text("no_tasks")
    if figures.petitions:
        yield text("petitions", count=figures.petitions, answered=figures.answered)
    else:
        yield text("no_petitions")


def _roster_sentences(figures: YearFigures) -> Iterator[str]:
    day = review_day(figures.year, figures.today)
    member_kinds = [row.kind for row in roster_on(figures.members, day).values() if row.is_own]
    kind_counts = {kind: member_kinds.count(kind) for kind in ("official", "probationary")}
    yield text("members", day=f"{day:%d/%m/%Y}", count=len(member_kinds), **kind_counts)
    if all(vietnam_day(history.member.created_at) > day for history in figures.members):
        yield text("entered_later")
    changes = count_changes(figures.members, figures.year)
    change_list = "; ".join(
        text(f"change.{key}", count=changes[key]) for key in CHANGES if changes[key]
    )
    yield text("changes", changes=change_list) if change_list else text("no_changes")


def _dues_sentences(figures: YearFigures) -> Iterator[str]:
    if counts := figures.dues.values():
        paid_count = sum(month.paid for month in counts)
        owing_count = sum(month.owing for month in counts)
        yield text("dues", months=len(counts), paid=paid_count, owing=owing_count)
    if missing_months := [month for month in figures.months if month not in figures.dues]:
        yield text("dues_missing", months=_join_months(missing_months))


def summary_document(
    figures: YearFigures, sections: Mapping[SectionKey, str], cell: str, above: str, now: datetime
) -> Document:
    """Builds the yearly summary as an unnumbered, unsigned draft, omitting empty sections."""
    blocks: list[Block] = []
    filled_sections = [(key, words) for key, words in sections.items() if words]
    for number, (key, words) in enumerate(filled_sections, 1):
        blocks.append(Heading(f"{number}. {text(f'heading.{key}')}"))
        blocks += [paragraph(line) for line in words.splitlines() if line]
    if figures.sessions:
        head = tuple(text(f"column.{key}") for key in ("day", "kind", "attended", "score"))
        rows = tuple(map(_table_row, figures.sessions))
        blocks += [Heading(text("table")), Table((2, 4, 2, 1), head, rows)]
    return Document(
        kind="summary",
        superior=superior_of(above),
        issuer=cell.upper(),
        number=text("draft"),
        place_date=place_date(above, now),
        title=text("title"),
        subject=text("subject", year=figures.year),
        addressee="",
        blocks=tuple(blocks),
        left=None,
        recipients=(),
        right=Signature((text("on_behalf"),), ""),
        footer=text("footer"),
    )


def _table_row(row: HeldSession) -> tuple[str, ...]:
    kind = text(f"kind.{row.kind}").capitalize()
    score = str(row.score.total) if row.score else ""
    return f"{row.day:%d/%m/%Y}", kind, f"{row.attended}/{row.expected}", score
