"""A monthly summary as the sheets of a workbook. An unknown figure is an empty cell. Pure."""

from collections.abc import Iterator

from server.base.texts import say
from server.base.user_text import one_line
from server.oversight.desk.sheets import Sheet, Value
from server.oversight.monthly.calendar import month_vi
from server.oversight.monthly.document import session_note
from server.oversight.monthly.figures import CountedSession, MonthCell, MonthCounts, MonthTrend
from server.oversight.monthly.record import SummaryContent


def summary_sheets(content: SummaryContent) -> list[Sheet]:
    figures, text, month = content.figures, content.text, content.month
    bodies = [
        [content.body_name, text.number, *_counts(figures.counts)],
        *(
            [one_line(one.name), one_line(one.summary_number) or None, *_counts(one.counts)]
            for one in figures.bodies
        ),
    ]
    months = [MonthTrend.from_row(figures.counts, month=month), *figures.earlier]
    topics = figures.counts.petitions.items()
    about: list[Value] = [content.body_name, month_vi(month), text.number, content.version]
    about += [content.day, content.signer, text.assessment, text.proposals]
    return [
        _sheet("bodies", bodies, 36, 16),
        _sheet("sessions", [row for cell in figures.cells for row in _rows(cell)], 30, 30, 26),
        _sheet("months", [[month_vi(one.month), *_trend(one)] for one in months]),
        _sheet("topics", [[say(f"monthly.topic.{topic}"), n] for topic, n in topics], 36),
        _sheet("about", [about], 36, 13, 16, 8, 13, 26, 80, 80),
    ]


def _sheet(name: str, rows: list[list[Value]], *widths: int) -> Sheet:
    title, *head = say(f"monthly.sheet.{name}").split("|")
    return Sheet(title, [head, *rows], [*widths, *[14] * (len(head) - len(widths))])


def _trend(of: MonthCounts | MonthTrend) -> list[Value]:
    cells = [of.cells, of.met] if of.cells else [None, None]
    came = [of.expected, of.attended] if of.expected else [None, None]
    score = round(of.score_sum / of.scored, 1) if of.scored else None
    return [*cells, of.bodies_missing, *came, score]


def _counts(of: MonthCounts) -> list[Value]:
    checks = [of.sound, of.unchecked, of.doubtful, of.bad, of.disputes, of.disputes_open]
    work = [of.tasks_due, of.tasks_done, sum(of.petitions.values()), of.petitions_open]
    return [
        *_trend(of),
        of.sessions if of.cells else None,
        *(one if of.sessions else None for one in checks),
        *(one if of.sessions > of.unmeasured else None for one in work),
    ]


def _rows(cell: MonthCell) -> Iterator[list[Value]]:
    named = [one_line(cell.body_name), one_line(cell.name), say(f"monthly.cell.{cell.progress}")]
    for one in cell.sessions:
        yield [*named, one.day, session_note(one), *(_figures(one) if one.is_reported else ())]
    if not cell.sessions:
        yield [*named]


def _figures(one: CountedSession) -> list[Value]:
    topics = "; ".join(say(f"monthly.topic.{topic}") for topic in one.petitions[:100])
    checked: list[Value] = [say(f"monthly.verdict.{one.verdict}"), one.disputes]
    return [one.expected, one.attended, one.score, *checked, one.tasks_due, one.tasks_done, topics]
