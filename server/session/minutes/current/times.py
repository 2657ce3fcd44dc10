"""The annex's part on clock times, which the body of the minutes leaves out from wording 6 on."""

from collections.abc import Iterator, Sequence

from server.base.texts import without_clock
from server.session.log import events
from server.session.minutes.current import attendance, summons
from server.session.minutes.current.guests import guest_sentences
from server.session.minutes.current.proceedings import Proceedings
from server.session.minutes.current.quotations import Quotation
from server.session.minutes.current.sentences import joined, text, time_in
from server.session.minutes.document import Block, Heading, Paragraph, plain
from server.session.record.record import SessionRecord


def time_sentences(record: SessionRecord, body: Sequence[Block]) -> Iterator[str]:
    """Yields each sentence that the body states without its time, with the time."""
    with without_clock():
        untimed = set(_framing_sentences(record))
    yield from (words for words in _framing_sentences(record) if words not in untimed)
    yield from _proceedings_sentences(record, set(body))
    yield from _late_note_sentences(record)


def _framing_sentences(record: SessionRecord) -> Iterator[str]:
    state = record.state
    yield from summons.summons_sentences(record)
    yield from attendance.standing_sentences(state)
    yield from attendance.office_sentences(record)
    yield from guest_sentences(state)
    yield from attendance.uncounted_sentences(record)
    yield from attendance.circumstance_sentences(record)


def _proceedings_sentences(record: SessionRecord, stated: set[Block]) -> Iterator[str]:
    """Yields a paragraph for each item, and for the steps before and between the items."""
    proceedings = Proceedings(record)
    labels = (item.label for item in record.state.items.values())
    paragraphs: list[list[str]] = [[]]
    for block in proceedings.blocks():
        if isinstance(block, Heading):
            start = text("annex.item_begun", label=next(labels), time=block.note.strip("()"))
            paragraphs.append([start] if block.note else [])
        elif block == proceedings.between_items:
            paragraphs.append([])
        elif isinstance(block, Paragraph) and _is_timed_step(block, stated):
            paragraphs[-1].append(plain(block))
    return (joined(*sentences) for sentences in paragraphs if sentences)


def _is_timed_step(block: Paragraph, stated: set[Block]) -> bool:
    return block not in stated and not isinstance(block, Quotation)


def _late_note_sentences(record: SessionRecord) -> Iterator[str]:
    notes = {note.id: note for note in record.state.notes}
    for step in record.steps(events.NoteAdded):
        note = notes.get(step.event.id) if isinstance(step.event, events.NoteAdded) else None
        if note and note.item and note.item != step.item:
            label = record.state.items[note.item].label
            yield text("annex.late_note", label=label, time=time_in(record, note.at))
