"""Lists a session's chapters: roll call, agenda items, votes and incidents. Pure.

The incidents that are key points come from the verdict.
"""

from collections.abc import Iterator, Sequence
from datetime import datetime
from operator import not_
from typing import Literal

from pydantic import Field

from server.base.interface_text import InterfaceText
from server.base.model import Model
from server.base.texts import say
from server.recordings.timeline import section_title, sections
from server.session.log import events
from server.session.log.events import LoggedEvent
from server.session.log.fold import fold
from server.session.log.state import Motion, State
from server.session.minutes.corrections import correction_title
from server.session.record.people import with_distinct_names
from server.session.record.record import SessionRecord
from server.verify.answers import Ground
from server.verify.log.held_vote import short_title
from voting.paper import PaperResult, Verdict
from voting.tally import Tally

# Points that have a time, but nothing to hear at it.
_INAUDIBLE = (
    *("record.absence", "record.other_absences"),
    *("record.unexcused", "record.always_unexcused"),
)


class Chapter(Model):
    kind: Literal["roll", "item", "vote", "incident"]
    at: datetime
    until: datetime  # of a vote: its announcement
    title: InterfaceText
    outcome: Literal["", "passed", "rejected"] = ""  # of a vote on a question
    figures: InterfaceText = ""
    note: InterfaceText = ""  # who was elected
    motion: str = ""
    # An incident that is no key point: an absence, a harmless correction or a reserved opinion.
    routine: bool | None = Field(default=None, exclude_if=not_)


class Chapters(Model):
    chapters: list[Chapter]


def chapters_of(
    session: str, log: Sequence[LoggedEvent], points: Sequence[Ground]
) -> list[Chapter]:
    """Returns the chapters in order of time."""
    folded = fold(session, log)
    state = folded and with_distinct_names(folded)
    if state is None or state.opened_at is None:
        return []
    end = state.ended_at or state.time
    logged = (_event_chapter(state, entry) for entry in log if entry.time >= state.opened_at)
    chapters = [*_items(state, end), *filter(None, logged), *_incidents(points)]
    chapters += (row for row in _routine(state) if row.at >= state.opened_at)
    return sorted(chapters, key=lambda chapter: (chapter.at, chapter.kind != "roll"))


def _items(state: State, end: datetime) -> Iterator[Chapter]:
    for span, item in sections(state):
        title = short_title(section_title(item))
        yield Chapter(kind="item", at=span.start, until=span.end or end, title=title)


def _event_chapter(state: State, entry: LoggedEvent) -> Chapter | None:
    match entry.event:
        case events.RollCallStarted():
            return _roll_call(state, entry.time)
        case events.VoteAnnounced(motion=motion) | events.CountAnnounced(motion=motion):
            return _vote(state, state.motions[motion], entry.time)
        case _:
            return None


def _roll_call(state: State, at: datetime) -> Chapter:
    record = SessionRecord(state)
    figures = ""
    for count in map(record.count_at, record.steps(events.RollCallFinished)):
        figures = say("chapters.attendance", present=count.present, base=count.base)
    until = state.roll_at or at
    return Chapter(kind="roll", at=at, until=until, title=say("chapters.roll"), figures=figures)


def _vote(state: State, motion: Motion, announced_at: datetime) -> Chapter | None:
    if (result := motion.result) is None or motion.opened_at is None:
        return None
    title = short_title(motion.text)
    vote = Chapter(
        kind="vote", at=motion.opened_at, until=announced_at, title=title, motion=motion.id
    )
    outcome, figures = result_summary(result)
    if outcome or isinstance(result, Tally):
        return vote.model_copy(update={"outcome": outcome, "figures": figures})
    elected = ", ".join(map(state.name, result.those(Verdict.ELECTED)))
    note = say("chapters.elected", names=elected) if elected else figures
    return vote.model_copy(update={"note": note})


def result_summary(result: Tally | PaperResult) -> tuple[Literal["", "passed", "rejected"], str]:
    """Returns a vote's outcome and figures. A vote on names has no single outcome."""
    if not isinstance(result, Tally) and result.slip.form != "question":
        return "", result.sentence_vi
    in_favour = result.approve if isinstance(result, Tally) else result.sheet.marks[0][0]
    figures = say("chapters.count", in_favour=in_favour, base=result.base, needed=result.needed)
    return "passed" if result.passed else "rejected", figures


def _incidents(points: Sequence[Ground]) -> Iterator[Chapter]:
    for point in points:
        if point.at and not point.key.startswith("figures."):  # a figure is no event
            yield Chapter(
                kind="incident",
                at=point.at,
                until=point.at,
                title=point.sentence,
                routine=point.key.startswith(_INAUDIBLE),
            )


def _routine(state: State) -> Iterator[Chapter]:
    steps = (s for s in state.corrected_steps if not isinstance(s.event, events.HandLowered))
    rows = [(step.at, correction_title(state, step), "") for step in steps]
    for note in (note for note in state.notes if note.kind == "reserved"):
        title = say("chapters.reserved", name=state.name(note.person))
        rows.append((note.at, title, f"“{short_title(note.text)}”"))
    for at, title, words in rows:
        yield Chapter(kind="incident", at=at, until=at, title=title, note=words, routine=True)
