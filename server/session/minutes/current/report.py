"""Builds the report (báo cáo) to the upper committee; it has no official form."""

from collections.abc import Iterable, Iterator

from server.base.texts import say
from server.session.log import events
from server.session.log.history import BRIEF
from server.session.log.stages import Stage
from server.session.minutes.corrections import correction_sentence
from server.session.minutes.current import annex, attendance, summons, votes, work
from server.session.minutes.current.proceedings import conclusion_sentence, unfinished_sentence
from server.session.minutes.current.sentences import (
    item_title,
    joined,
    length_text,
    text,
    time_and_day,
    time_in,
)
from server.session.minutes.document import (
    Block,
    Document,
    Heading,
    Signature,
    paragraph,
    place_date,
    superior_of,
)
from server.session.minutes.facts import SessionFacts
from server.session.minutes.numbers import cited_number, format_document_number
from server.session.minutes.phrases import footer, on_behalf, within_sentence
from server.session.minutes.telephone import call_sentences
from server.session.record.periods import duration, whole_minutes
from server.session.record.record import SessionRecord


def report_document(facts: SessionFacts) -> Document:
    signs = (on_behalf(facts.course.kind), facts.chair_title.upper())
    return Document(
        kind="report",
        superior=superior_of(facts.committee),
        issuer=facts.cell_name.upper(),
        number=format_document_number("report", facts.numbers),
        place_date=place_date(facts.committee, facts.ended_at),
        title=say("reports.report.title"),
        subject=say("reports.report.subject", title=within_sentence(facts.title)),
        addressee=say("reports.report.to", committee=facts.committee),
        blocks=tuple(_blocks(facts)),
        left=None,
        recipients=(
            say("reports.report.recipients"),
            text("as_above"),
            say("reports.report.recipient_keep"),
        ),
        right=Signature(tuple(filter(None, signs)), facts.chair),
        footer=footer(facts.record.state),
    )


def _blocks(facts: SessionFacts) -> Iterator[Block]:
    record = facts.record
    state = facts.record.state
    score = facts.course.score
    titles = "; ".join(f"({i.label}) {item_title(record, key)}" for key, i in state.items.items())
    count = sum(vote.motion.result is not None for vote in record.votes.values())
    results = text("votes", count=count) if count else text("no_votes")
    points = [paragraph(f"- {point}") for point in _points(facts)]
    points += map(paragraph, attendance.delay_sentences(record) if points else ())
    # Each part has the sentences that follow its title, and further blocks.
    parts: dict[str, tuple[str, Iterable[Block]]] = {
        "session": (_session(record), map(paragraph, summons.kind_sentences(state))),
        "agenda": (titles and f"{titles}.", ()),
        "results": (
            joined(work.score_sentence(score) if score else "", results),
            votes.result_blocks(facts),
        ),
        "points": ("" if points else text("nothing"), points),
        "recording": (annex.recorded_sentence(facts), ()),
        "petitions": ("", map(paragraph, map(work.petition_sentence, facts.course.petitions))),
        "opinions": ("", map(paragraph, _opinions(record))),
        "tasks": ("", _tasks(facts)),
        "score": ("", work.score_blocks(facts)),
        "grounds": (joined(*summons.summons_sentences(record), *_quorum(record)), ()),
    }
    number = 0
    for key, (words, more) in parts.items():
        if (blocks := list(more)) or words:
            number += 1
            title = f"{number}. {text(f'report.{key}')}"
            yield from (paragraph(words, f"{title}.") if words else Heading(title), *blocks)
    numbers = {kind: cited_number(kind, facts.numbers) for kind in ("minutes", "resolution")}
    yield paragraph(text("sent_with_resolution" if facts.resolved else "sent", **numbers))


def introduction(facts: SessionFacts) -> Iterator[Block]:
    record = facts.record
    yield paragraph(_session(record))
    yield from map(paragraph, summons.kind_sentences(record.state))
    if record.state.stage is not Stage.CLOSED:
        yield paragraph(text("broken_off"))


def session_blocks(facts: SessionFacts) -> Iterator[Block]:
    yield from introduction(facts)
    yield from map(paragraph, attendance.uncounted_sentences(facts.record))
    yield from map(paragraph, attendance.standing_sentences(facts.record.state))


def _session(record: SessionRecord) -> str:
    state = record.state
    recess = round(duration(record.recesses).total_seconds()) // 60
    held = text(
        "held",
        cell=summons.body_that_met(state),
        manner=attendance.manner_held(record),
        begin=time_and_day(record.opened_at),
        end=time_in(record, record.ended_at),
        minutes=record.minutes,
        recess=text("recess_minutes", n=recess) if recess else "",
    )
    partly = len(record.partly_present)
    meaning = text("partly_means", length=length_text(BRIEF))
    came = text(
        "came",
        count=len(record.attendees),
        expected=len(record.expected),
        partly=f", {text('partly', count=partly)} {meaning}" if partly else "",
        excused=sum(person.excused for person in record.expected),
        unexcused=sum(person.unexcused for person in record.expected),
    )
    own = sum(member.line.temporary != "here" for member in state.members.values())
    others = own - len(record.expected)
    not_counted = text("not_counted", count=others) if others and state.roll_seq else ""
    offices = attendance.office_sentences(record)
    guests = attendance.guest_sentences(state)
    too_few = whole_minutes(record.without_quorum)
    return joined(
        held,
        text("minutes_without_quorum", n=too_few) if too_few else "",
        *offices,
        came if state.roll_seq else "",
        not_counted,
        *guests,
        *attendance.guest_departures(record),
    )


def _points(facts: SessionFacts) -> Iterator[str]:
    """Yields what an officer should know, the most serious first."""
    record = facts.record
    state = facts.record.state
    if state.stage is not Stage.CLOSED or state.ended_at != record.ended_at:
        yield joined(*summons.ending_sentences(record))
    if record.approval is None or not record.count_at(record.approval).quorate:
        yield summons.approval_sentence(record)
    yield from attendance.interruption_sentences(record)
    for vote, counted in votes.held_votes(record):
        yield from votes.remarks_on(record, vote, counted)
    heard = duration(record.recorded("sound"))
    if 2 * heard < duration(record.working) and not state.convened.one_room:
        yield text("little_sound" if heard else "no_sound")
    yield from annex.recording_faults(facts)
    if unfinished := joined(*(unfinished_sentence(record, item) for item in state.items.values())):
        yield unfinished
    yield from attendance.absence_sentences(record, record.before_approval)
    yield from attendance.uncounted_sentences(record)
    yield from attendance.standing_sentences(state)
    yield from attendance.recovery_sentences(state)
    yield from (words for words, matters in attendance.roll_mistakes(record) if matters)
    lowered = (s for s in state.corrected_steps if isinstance(s.event, events.HandLowered))
    yield from (correction_sentence(state, step) for step in lowered)
    yield from call_sentences(state)


def _opinions(record: SessionRecord) -> Iterator[str]:
    state = record.state
    opinions = [(n.item, work.note_sentence(state, n)) for n in state.notes if n.kind == "reserved"]
    for vote, counted in votes.held_votes(record):
        opinions += ((vote.motion.item, words) for words in votes.objections_to(counted))
    for item, words in opinions:
        yield joined(text("at_item", label=state.items[item].label) if item else "", words)


def _tasks(facts: SessionFacts) -> Iterator[Block]:
    state = facts.record.state
    for item in (item for item in state.items.values() if item.conclusion):
        yield paragraph(
            joined(text("at_item", label=item.label), conclusion_sentence(item.conclusion))
        )
    for note in (note for note in state.notes if note.kind == "conclusion"):
        yield paragraph(work.note_sentence(state, note))
    if state.conclusion:
        yield paragraph(joined(text("overall"), conclusion_sentence(state.conclusion)))
    if adopted := sum(len(draft.tasks) for draft in facts.drafts):
        yield paragraph(text("adopted_tasks", count=adopted))
    yield from work.review_table(facts)
    yield from work.task_blocks(facts, with_adopted=False)


def _quorum(record: SessionRecord) -> Iterator[str]:
    yield from attendance.roll_sentences(record)
    if record.approval:
        yield summons.approval_sentence(record)
