"""Lays out a monthly summary as a Party report, and drafts its default text. Pure."""

import re
from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import get_args

from server.base.months import month_vi
from server.base.texts import say
from server.oversight.monthly_summaries.figures import (
    ROUND,
    CountedSession,
    Judged,
    LowerBody,
    MonthCell,
    MonthCounts,
    MonthFigures,
    MonthTrend,
    last_day,
    midnight,
    shifted,
)
from server.oversight.monthly_summaries.record import SummaryContent
from server.session.minutes.document import (
    Block,
    Document,
    Heading,
    Paragraph,
    Signature,
    Table,
    date_vi,
    paragraph,
    percent_vi,
    place_date,
    superior_of,
)
from voting.kinds import SessionKind

_PROVINCE = re.compile(r"(?:tỉnh ủy|thành ủy|đảng bộ tỉnh|đảng bộ thành phố) (.+)", re.I)


def _text(key: str, **params: object) -> str:
    return say(f"monthly.{key}", **params)


def proposed_assessment(counts: MonthCounts) -> str:
    """Drafts the summary's assessment, without numbers that could go stale once it is edited."""
    complete = counts.cells and counts.met == counts.cells and not counts.bodies_missing
    cases = {
        "nothing": not counts.cells and not counts.bodies_missing,
        "all_met": complete,
        "not_met": counts.met < counts.cells,
        "missing": counts.bodies_missing,
        "faults": counts.bad or counts.doubtful,
        "unchecked": counts.unchecked,
        "disputes": counts.disputes_open,
        "tasks": counts.tasks_done < counts.tasks_due,
    }
    return " ".join(_text(f"assessment.{key}") for key, holds in cases.items() if holds)


def proposed_proposals(counts: MonthCounts) -> str:
    cases = {
        "remind": counts.met < counts.cells or counts.bodies_missing,
        "examine": counts.bad or counts.doubtful or counts.disputes_open,
        "answer": counts.petitions_open,
        "go_on": True,
    }
    return "\n".join(_text(f"proposal.{key}") for key, holds in cases.items() if holds)


def signature_lines(content: SummaryContent) -> tuple[str, ...]:
    if content.text.position == "officer":
        return (_text("position.officer"),)
    behalf = "province" if content.level == "province" else "committee"
    return _text(f"behalf.{behalf}"), _text(f"position.{content.text.position}")


def summary_document(content: SummaryContent) -> Document:
    upper = content.upper_name
    text = content.text
    blocks = (
        *_opening(content),
        Heading(_text("part.results")),
        *_results(content.figures, content.month),
        Heading(_text("part.assessment")),
        *_typed(text.assessment),
        Heading(_text("part.proposals")),
        *_typed(text.proposals),
    )
    copies = [_text("to_upper", name=upper)] if upper else []
    return Document(
        kind="monthly_summary",
        superior=superior_of(upper),
        issuer=content.body_name.upper(),
        number=_text("number", number=text.number),
        place_date=_place_date(content, midnight(content.day)),
        title=_text("title"),
        subject=_text("subject", month=month_vi(content.month)),
        addressee=_text("addressee", name=upper) if upper else "",
        blocks=blocks,
        left=None,
        recipients=(_text("recipients"), *copies, _text("to_file")),
        right=Signature(signature_lines(content), content.signer),
        footer=_text("footer", version=content.version, code=content.sha256[:12].upper()),
    )


def _place_date(content: SummaryContent, day: datetime) -> str:
    if province := _PROVINCE.fullmatch(content.body_name):
        return say("reports.place_date", place=province[1], date=date_vi(day))
    return place_date(content.upper_name if content.level == "base" else content.body_name, day)


def _opening(content: SummaryContent) -> Iterator[Paragraph]:
    day = date_vi(midnight(content.day))
    words = [_text("opening", name=content.body_name, month=month_vi(content.month), day=day)]
    if content.day <= last_day(content.month):
        words.append(_text("month_running"))
    if content.version > 1:
        words.append(_text("replaces", version=content.version, before=content.version - 1))
    yield paragraph(" ".join(words))


def _typed(text: str) -> list[Paragraph]:
    return [paragraph(line) for line in text.split("\n") if line] or [paragraph(_text("empty"))]


def _results(figures: MonthFigures, month: str) -> Iterator[Block]:
    counts = figures.counts
    before = next((row for row in figures.earlier if row.month == shifted(month, -1)), None)
    parts = {
        "meetings": _meetings(counts),
        "attendance": _attendance(counts, before),
        "verdicts": _verdicts(counts),
        "tasks": _tasks(counts),
        "petitions": _petitions(counts),
    }
    for key, words in parts.items():
        yield paragraph(" ".join(words), _text(f"lead.{key}"))
    if figures.earlier:
        yield Heading(_text("lead.earlier"))
        rows = [MonthTrend.from_row(counts, month=month), *figures.earlier]
        yield _table("earlier", (3, 4, 5, 4), [_trend_row(trend) for trend in rows])
    if figures.bodies:
        yield Heading(_text("lead.bodies"))
        yield _table("bodies", (7, 3, 3, 3, 3, 4), [_body_row(body) for body in figures.bodies])
    if figures.own_cells:
        yield Heading(_text("lead.cells"))
        rows_of_cells = [row for cell in figures.own_cells for row in _cell_rows(cell)]
        yield _table("cells", (7, 6, 3, 2, 5), rows_of_cells)


def _meetings(counts: MonthCounts) -> Iterator[str]:
    if counts.cells:
        yield _text("met", met=counts.met, cells=counts.cells, sessions=counts.sessions)
    else:
        yield _text("no_cells")
    if counts.met < counts.cells:
        yield _text("not_met", n=counts.cells - counts.met)
    if counts.unreported:
        yield _text("unreported", n=counts.unreported)
    if counts.bodies_missing:
        yield _text("bodies_missing", n=counts.bodies_missing)


def _attendance(counts: MonthCounts, before: MonthTrend | None) -> Iterator[str]:
    if counts.expected:
        share = percent_vi(counts.attended, counts.expected)
        yield _text("attendance", attended=counts.attended, expected=counts.expected, share=share)
        if before and before.expected:
            yield _text("attendance_before", share=percent_vi(before.attended, before.expected))
    else:
        yield _text("no_attendance")
    if counts.scored:
        yield _text("score", score=_score(counts), n=counts.scored)
    else:
        yield _text("no_score")
    if counts.unmeasured:
        yield _text("unmeasured", n=counts.unmeasured)


def _verdicts(counts: MonthCounts) -> Iterator[str]:
    if not counts.sessions:
        yield _text("no_reports")
        return
    tally = ((getattr(counts, key), _text(f"verdict.{key}").lower()) for key in get_args(Judged))
    parts = ", ".join(f"{n} {words}" for n, words in tally if n)
    yield _text("verdicts", sessions=counts.sessions, parts=parts)
    if counts.disputes:
        key = "disputes_waiting" if counts.disputes_open else "disputes"
        yield _text(key, n=counts.disputes, open=counts.disputes_open)
    else:
        yield _text("no_disputes")


def _tasks(counts: MonthCounts) -> Iterator[str]:
    if counts.tasks_due:
        left = counts.tasks_due - counts.tasks_done
        yield _text("tasks", due=counts.tasks_due, done=counts.tasks_done, left=left)
    else:
        yield _text("no_tasks" if counts.sessions > counts.unmeasured else "unknown_sentence")


def _petitions(counts: MonthCounts) -> Iterator[str]:
    if not counts.petitions:
        yield _text("no_petitions" if counts.sessions > counts.unmeasured else "unknown_sentence")
        return
    most_first = sorted(counts.petitions.items(), key=lambda pair: -pair[1])
    topics = "; ".join(f"{_text(f'topic.{topic}').lower()}: {n}" for topic, n in most_first)
    whole = sum(counts.petitions.values())
    yield _text("petitions", n=whole, open=counts.petitions_open, topics=topics)


def _table(name: str, weights: tuple[int, ...], rows: Sequence[tuple[str, ...]]) -> Table:
    return Table(weights, tuple(_text(f"head.{name}").split("|")), tuple(rows))


def _met(row: MonthCounts | MonthTrend) -> str:
    if not row.cells:
        return _text("unknown")
    return _text("met_partly" if row.bodies_missing else "met_of", met=row.met, cells=row.cells)


def _share(row: MonthCounts | MonthTrend) -> str:
    return percent_vi(row.attended, row.expected) if row.expected else _text("unknown")


def _score(row: MonthCounts | MonthTrend) -> str:
    return f"{row.score_sum / row.scored:.1f}".replace(".", ",") if row.scored else _text("unknown")


def _trend_row(trend: MonthTrend) -> tuple[str, ...]:
    return month_vi(trend.month), _met(trend), _share(trend), _score(trend)


def _body_row(body: LowerBody) -> tuple[str, ...]:
    counts = body.counts
    checked = counts.sessions > counts.unchecked
    flagged = str(counts.bad + counts.doubtful) if checked else _text("unknown")
    signed = body.summary_number or _text("no_summary")
    return body.name, _met(counts), _share(counts), _score(counts), flagged, signed


def _cell_rows(cell: MonthCell) -> Iterator[tuple[str, ...]]:
    if not cell.sessions:
        yield cell.name, _text(f"cell.{cell.progress}"), "", "", ""
    for row in cell.sessions:
        when = " ".join(filter(None, (f"{row.day:%d/%m}", session_note(row))))
        if not row.is_reported:
            yield cell.name, when, "", "", ""
            continue
        came = _text("unknown") if row.expected is None else f"{row.attended}/{row.expected}"
        score = "" if row.score is None else str(row.score)
        yield cell.name, when, came, score, verdict_label(row)


def verdict_label(session: CountedSession) -> str:
    verdict = _text(f"verdict.{session.verdict}")
    return _text("awaiting_review", verdict=verdict) if session.disputes_open else verdict


def session_note(session: CountedSession) -> str:
    """Returns a label for a session's status or kind; empty for a reported regular session."""
    if session.kind == ROUND:
        return _text("kind.group")
    if session.is_regular:
        return ""
    if session.progress != "reported":
        return _text(f"session.{session.progress}")
    return _text(f"kind.{session.kind if session.kind in get_args(SessionKind) else 'unknown'}")
