"""Builds the minutes (biên bản) with the fields of 42-HD/BTCTW and 05-HD/VPTW.

Approved minutes have exactly the text that was read out. Whatever differs from it at the end is
found by comparison and appended.
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace

from server.base.texts import in_wording, say, without_clock, wording_before
from server.session.log.state import State
from server.session.minutes.course_facts import CourseFacts
from server.session.minutes.current import sittings, summons, work
from server.session.minutes.current.annex import annex_blocks
from server.session.minutes.current.attendance import attendance_paragraphs, manner_held
from server.session.minutes.current.proceedings import Proceedings, conclusion_paragraph
from server.session.minutes.current.quotations import Continuation
from server.session.minutes.current.sentences import (
    Circumstance,
    circumstance,
    day_text,
    in_quotes,
    joined,
    text,
    vote_names,
)
from server.session.minutes.document import (
    Block,
    Document,
    Heading,
    Paragraph,
    Run,
    Signature,
    Table,
    date_vi,
    paragraph,
    plain,
    superior_of,
    time_vi,
)
from server.session.minutes.facts import SessionFacts
from server.session.minutes.numbers import cited_number, format_document_number
from server.session.minutes.phrases import footer, quoted, within_sentence
from server.session.record.record import SessionRecord
from server.session.record.whereabouts import outages_before_approval

_FIRST_WORDING = 5  # of those that this folder writes


def minutes_document(facts: SessionFacts) -> Document:
    record = facts.record
    blocks = _body(record)
    if record.approval and record.state.at_reading:
        read = _to_read(record.state.at_reading)
        blocks = [*read, *_appended(read, blocks)]
    end = joined(
        summons.approval_sentence(record),
        *summons.ending_sentences(record),
        *sittings.length_sentences(record),
    )
    resolution = cited_number("resolution", facts.numbers)
    key = "attached_with_resolution" if facts.resolved else "attached"
    return Document(
        kind="minutes",
        superior=superior_of(facts.committee),
        issuer=facts.cell_name.upper(),
        number=format_document_number("minutes", facts.numbers),
        place_date="",
        title=say("reports.minutes.title"),
        subject=within_sentence(facts.title),
        addressee="",
        blocks=(*blocks, paragraph(joined(end, text(key, resolution=resolution)))),
        left=Signature((say("reports.minutes.scribe"),), facts.secretary),
        recipients=(),
        right=Signature((say("reports.minutes.presiding"),), facts.chair),
        footer=footer(record.state),
        annex=tuple(annex_blocks(facts, blocks)),
    )


def read_out(state: State) -> str:
    """Returns the minutes as text. Blank lines separate blocks, and tabs a table's cells."""
    parts = [f"{say('reports.minutes.title')}\n{within_sentence(state.convened.title)}"]
    for block in _to_read(state):
        if isinstance(block, Table):
            rows = ((" ".join(cell.split()) for cell in row) for row in (block.head, *block.rows))
            parts.append("\n".join(map("\t".join, rows)))
        elif isinstance(block, Paragraph | Heading):
            words = re.sub(r"\n\s*\n", "\n", plain(block)).replace("\t", " ").strip()
            # A quoted text is one block, so that no reader takes its numbered lines for headings.
            if isinstance(block, Continuation) and "\t" not in parts[-1]:
                words = f"{parts.pop()}\n{words}"
            parts.append(words)
    return "\n\n".join(parts) + "\n"


def substance(state: State) -> list[Block]:
    """Returns the part of the minutes that only the cell can approve."""
    # An outage or an absent member's wait after the approval needs no second reading.
    read_at = state.at_reading.time if state.minutes_agreed and state.at_reading else None
    history = replace(state.history, outages=outages_before_approval(state))
    unapproved = replace(state, minutes_agreed=False, history=history)
    record = SessionRecord(unapproved, attempts_until=read_at)
    return [block for block in _body(record) if not isinstance(block, Circumstance)]


def is_changed_after_approval(record: SessionRecord) -> bool:
    """Whether the minutes have an addition or a withdrawal that only the cell could approve."""
    read = record.state.at_reading
    if record.approval is None or read is None:
        return False
    with in_wording(max(read.convened.wording, _FIRST_WORDING)):
        is_appended = bool(_appended(_to_read(read), _body(record)))
        return is_appended and substance(read) != substance(record.logged)


def _to_read(state: State) -> list[Block]:
    return _body(SessionRecord(replace(state, minutes_agreed=False)))


def _appended(read: Sequence[Block], final: Sequence[Block]) -> list[Block]:
    before = Counter(read)
    after = Counter(final)
    changes = list(map(_without_dash, (after - before).elements()))
    for gone in before - after:
        if isinstance(gone, Paragraph) and not isinstance(gone, Circumstance):
            changes.append(paragraph(plain(gone).removeprefix("- "), text("no_longer")))
    return [Heading(text("part.appended"), text("not_read")), *changes] if changes else []


def _without_dash(block: Block) -> Block:
    """Returns an entry of a list as a paragraph that can stand alone."""
    if isinstance(block, Circumstance):
        return circumstance(plain(block).removeprefix("- "))
    return block


def _body(record: SessionRecord) -> list[Block]:
    """From wording 6 on, only the opening and the votes have their times. See times.py."""
    if wording_before(6):
        return list(_body_blocks(record))
    with without_clock():
        return list(_body_blocks(record))


def _body_blocks(record: SessionRecord) -> Iterator[Block]:
    state = record.state
    proceedings = Proceedings(record)
    opening = text(
        "opening",
        time=time_vi(record.opened_at),
        date=date_vi(record.opened_at),
        cell=summons.body_that_met(state),
        manner=manner_held(record),
    )
    yield paragraph(joined(opening, *summons.summons_sentences(record)))
    yield from map(paragraph, summons.kind_sentences(state))
    yield from map(paragraph, sittings.earlier_work_sentences(record))
    yield Heading(text("part.attendance"))
    yield from attendance_paragraphs(record)
    yield from map(circumstance, sittings.attendance_sentences(record))
    yield Heading(text("part.proceedings"))
    yield Paragraph((Run(text("legend"), italic=True),))
    yield from proceedings.blocks()
    yield Heading(text("part.conclusion"))
    yield from _conclusions(record, proceedings.course)


def _conclusions(record: SessionRecord, course: CourseFacts) -> Iterator[Paragraph]:
    yield from map(paragraph, _decision_sentences(record))
    if record.state.conclusion:
        yield conclusion_paragraph(record.state.conclusion)
    yield from map(paragraph, _work_sentences(record, course))


def _decision_sentences(record: SessionRecord) -> Iterator[str]:
    results = {key: vote.motion.result for key, vote in record.votes.items()}
    passed = [key for key, result in results.items() if result and result.passed]
    reserved = sum(note.kind == "reserved" for note in record.state.notes)
    key = "passed" if passed else "none_passed"
    if record.state.convened.sittings:
        key = f"sittings.{key}"
    decided = text(key, count=len(passed), votes=vote_names(record, passed))
    yield joined(decided, text("reserved", count=reserved) if reserved else "")
    yield from sittings.earlier_decision_sentences(record.state)
    yield from sittings.lost_change_sentences(record.state)


def _work_sentences(record: SessionRecord, course: CourseFacts) -> Iterator[str]:
    for task in (task for task in course.reviewed if not task.outcome):
        yield text("unreviewed", text=quoted(task.text), name=task.name, due=day_text(task.due))
    for answer in course.answers:
        yield text("answer", text=quoted(answer.text), answer=in_quotes(answer.answer))
    if course.score:
        yield work.score_sentence(course.score)
    yield from sittings.score_sentences(record.state)
