"""A monthly summary as the sheets of a workbook. An unknown figure is an empty cell. Pure."""

from collections.abc import Iterator

from server.base.texts import say
from server.base.user_text import one_line
from server.oversight.desk.sheets import Sheet, Value
from server.oversight.monthly_summaries.calendar import month_vi
from server.oversight.monthly_summaries.document import session_note
from server.oversight.monthly_summaries.figures import (
    CountedSession,
    MonthCell,
    MonthCounts,
    MonthTrend,
)
from server.oversight.monthly_summaries.record import SummaryContent


def summary_sheets(content: SummaryContent) -> list[Sheet]:
    figures, text, month = content.figures, content.text, content.month
    bodies = [
        [content.body_name, text.number, *_counts(figures.counts)],
        *(
            [one_line(body.name), one_line(body.summary_number) or None, *_counts(body.counts)]
            for body in figures.bodies
        ),
    ]
    months = [MonthTrend.from_row(figures.counts, month=month), *figures.earlier]
    topics = figures.counts.petitions.items()
    about: list[Value] = [content.body_name, month_vi(month), text.number, content.version]
    about += [content.day, content.signer, text.assessment, text.proposals]
    return [
        _sheet("bodies", bodies, 36, 16),
        _sheet("sessions", [row for cell in figures.cells for row in _rows(cell)], 30, 30, 26),
        _sheet("months", [[month_vi(trend.month), *_trend(trend)] for trend in months]),
        _sheet("topics", [[say(f"monthly.topic.{topic}"), n] for topic, n in topics], 36),
        _sheet("about", [about], 36, 13, 16, 8, 13, 26, 80, 80),
    ]


def _sheet(name: str, rows: list[list[Value]], *widths: int) -> Sheet:
    title, *head = say(f"monthly.sheet.{name}").split("|")
    return Sheet(title, [head, *rows], [*widths, *[14] * (len(head) - len(widths))])


def _trend(sums: MonthCounts | MonthTrend) -> list[Value]:
    cells = [sums.cells, sums.met] if sums.cells else [None, None]
    came = [sums.expected, sums.attended] if sums.expected else [None, None]
    score = round(sums.score_sum / sums.scored, 1) if sums.scored else None
    return [*cells, sums.bodies_missing, *came, score]


def _counts(row: MonthCounts) -> list[Value]:
    checks = [row.sound, row.unchecked, row.doubtful, row.bad, row.disputes, row.disputes_open]
    work = [row.tasks_due, row.tasks_done, sum(row.petitions.values()), row.petitions_open]
    return [
        *_trend(row),
        row.sessions if row.cells else None,
        *(value if row.sessions else None for value in checks),
        *(value if row.sessions > row.unmeasured else None for value in work),
    ]


def _rows(cell: MonthCell) -> Iterator[list[Value]]:
    head = [one_line(cell.body_name), one_line(cell.name), say(f"monthly.cell.{cell.progress}")]
    for row in cell.sessions:
        yield [*head, row.day, session_note(row), *(_figures(row) if row.is_reported else ())]
    if not cell.sessions:
        yield [*head]


def _figures(row: CountedSession) -> list[Value]:
    topics = "; ".join(say(f"monthly.topic.{topic}") for topic in row.petitions[:100])
    checked: list[Value] = [say(f"monthly.verdict.{row.verdict}"), row.disputes]
    return [row.expected, row.attended, row.score, *checked, row.tasks_due, row.tasks_done, topics]
