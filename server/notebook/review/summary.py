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


def text(key: str, **params: object) -> str:
    return say(f"review.summary.{key}", **params)


def drafted_sections(figures: YearFigures) -> dict[SectionKey, str]:
    """Drafts the yearly summary's sections. The cell must write the last two itself."""
    return {
        "sessions": "\n".join([*_sessions(figures), *_attendance(figures), _scores(figures)]),
        "decisions": "\n".join(_decisions(figures)),
        "roster": "\n".join(_roster(figures)),
        "dues": "\n".join(_dues(figures)),
        "assessment": "",
        "direction": "",
    }


def _listed(months: Iterable[int]) -> str:
    return ", ".join(map(str, months))


def _sessions(figures: YearFigures) -> Iterator[str]:
    kinds = Counter(session.kind for session in figures.sessions)
    parts = (text("of_kind", count=n, kind=text(f"kind.{kind}")) for kind, n in kinds.items())
    if kinds:
        yield text("held", year=figures.year, count=kinds.total(), kinds=", ".join(parts))
    held = {session.month for session in figures.monthly}
    if missing := [month for month in figures.months if month not in held]:
        yield text("months_missing", months=_listed(missing))
    elif len(held) == 12:
        yield text("every_month")
    if ahead := [month for month in range(1, 13) if month not in figures.months]:
        yield text("months_ahead", months=_listed(ahead))


def _attendance(figures: YearFigures) -> Iterator[str]:
    whole = [session for session in figures.sessions if session.kind not in PARTIAL]
    whole += [session for session in figures.monthly if session.part]
    members = sum(row.expected for row in whole)
    attended = sum(row.attended for row in whole)
    if members:
        excused = sum(row.excused for row in whole)
        share = percent_vi(attended, members)
        absent = {"excused": excused, "unexcused": members - attended - excused}
        yield text("attendance", attended=attended, members=members, share=share, **absent)


def _scores(figures: YearFigures) -> str:
    scores = [session.score for session in figures.sessions if session.score]
    if not scores:
        return text("no_scores")
    mean = f"{sum(score.total for score in scores) * 10 // len(scores) / 10:g}".replace(".", ",")
    grades = Counter(say(f"course.minutes.grade.{score.grade}") for score in scores)
    listed = ", ".join(text("graded", count=n, grade=grade) for grade, n in grades.most_common())
    return text("scores", count=len(scores), mean=mean, grades=listed)


def _decisions(figures: YearFigures) -> Iterator[str]:
    tasks = figures.tasks
    yield text("resolutions", count=figures.resolutions)
    occurring = (outcome for outcome in ("done", "dropped", "ongoing") if tasks[outcome])
    outcomes = ", ".join(text(f"outcome.{outcome}", count=tasks[outcome]) for outcome in occurring)
    yield text("tasks", count=tasks.total(), outcomes=outcomes) if tasks else text("no_tasks")
    if figures.petitions:
        yield text("petitions", count=figures.petitions, answered=figures.answered)
    else:
        yield text("no_petitions")


def _roster(figures: YearFigures) -> Iterator[str]:
    day = review_day(figures.year, figures.today)
    own = [row.kind for row in roster_on(figures.members, day).values() if row.is_own]
    kinds = {kind: own.count(kind) for kind in ("official", "probationary")}
    yield text("members", day=f"{day:%d/%m/%Y}", count=len(own), **kinds)
    if all(vietnam_day(history.member.created_at) > day for history in figures.members):
        yield text("entered_later")
    changes = count_changes(figures.members, figures.year)
    listed = "; ".join(text(f"change.{key}", count=changes[key]) for key in CHANGES if changes[key])
    yield text("changes", changes=listed) if listed else text("no_changes")


def _dues(figures: YearFigures) -> Iterator[str]:
    if counts := figures.dues.values():
        paid = sum(month.paid for month in counts)
        owing = sum(month.owing for month in counts)
        yield text("dues", months=len(counts), paid=paid, owing=owing)
    if missing := [month for month in figures.months if month not in figures.dues]:
        yield text("dues_missing", months=_listed(missing))


def summary_document(
    figures: YearFigures, sections: Mapping[SectionKey, str], cell: str, above: str, now: datetime
) -> Document:
    """Builds the yearly summary as an unnumbered, unsigned draft, omitting empty sections."""
    blocks: list[Block] = []
    written = [(key, words) for key, words in sections.items() if words]
    for number, (key, words) in enumerate(written, 1):
        blocks.append(Heading(f"{number}. {text(f'heading.{key}')}"))
        blocks += [paragraph(line) for line in words.splitlines() if line]
    if figures.sessions:
        head = tuple(text(f"column.{key}") for key in ("day", "kind", "attended", "score"))
        rows = tuple(map(_row, figures.sessions))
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


def _row(row: HeldSession) -> tuple[str, ...]:
    kind = text(f"kind.{row.kind}").capitalize()
    score = str(row.score.total) if row.score else ""
    return f"{row.day:%d/%m/%Y}", kind, f"{row.attended}/{row.expected}", score
