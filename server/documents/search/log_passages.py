"""Extracts the searchable passages from an ended session's log. Pure."""

from collections.abc import Iterator, Sequence
from datetime import date

from server.base.search_terms import Kind, Passage
from server.base.texts import say
from server.base.user_text import one_line
from server.session.log.decided import adopted_texts
from server.session.log.events import LoggedEvent, PetitionMade, TaskGiven
from server.session.log.state import State
from voting.decision import DecisionKind

_NOTES: dict[str, Kind] = {"task": "task", "conclusion": "conclusion"}
DISTINCT = 12  # characters; a shorter text may occur in the minutes by chance


def passages_of(state: State, log: Sequence[LoggedEvent]) -> list[Passage]:
    """Returns a session's passages for the search index, without duplicates from the minutes."""
    passages = [
        passage
        for passage in (*_minutes_passages(state), *_drafts(state), *_work(state, log))
        if passage.text
    ]
    texts = [
        *(passage.text for passage in passages),
        *(task.text for task in state.work.tasks.values()),
    ]
    entered_lines = {line.rstrip(".") for text in texts for line in text.splitlines()}
    repeated = [line for line in entered_lines if len(line) >= DISTINCT]
    return passages + [
        Passage("minutes", line, state.opened_at or state.time)
        for line in state.minutes_text.splitlines()
        if line.strip() and not any(text in line for text in repeated)
    ]


def _minutes_passages(state: State) -> Iterator[Passage]:
    end = state.ended_at or state.time
    read = one_line(state.minutes_text).casefold()
    for item in state.items.values():
        yield Passage("minutes", item.line.title, item.started_at or end)
        yield Passage("conclusion", item.conclusion, item.ended_at or end)
    for key, presentation in state.presentations.items():
        at = state.items[key].started_at or end
        presenter = state.name(presentation.person)
        yield from (Passage("minutes", part.text, at, presenter) for part in presentation.parts)
    for note in state.notes:
        kind = _NOTES.get(note.kind, "opinion")
        was_read_out = one_line(note.text).rstrip(".").casefold() in read
        yield Passage(kind, note.text, note.at, state.name(note.person), was_read_out)
    for motion in state.motions.values():
        if motion.opened_at is None:
            continue
        resolved = motion.kind is DecisionKind.RESOLUTION and motion.result and motion.result.passed
        yield Passage("resolution" if resolved else "motion", motion.text, motion.opened_at)
        for person, text in motion.objections:
            yield Passage("opinion", text, motion.closed_at or end, state.name(person))
    yield Passage("conclusion", state.conclusion, end)
    for correction in state.corrections:
        yield Passage("addendum", correction.text, end, state.name(correction.person), told=False)


def _drafts(state: State) -> Iterator[Passage]:
    """Yields search passages for adopted resolution texts and proposed amendments."""
    for adopted in adopted_texts(state):
        at = state.motions[adopted.motion].opened_at or state.time
        yield from (
            Passage("motion" if state.convened.round else "resolution", part.text, at)
            for part in adopted.text.parts
        )
    for draft in state.drafts.values():
        for change in draft.amendments:
            if change.new is not None:
                yield Passage("opinion", change.new.text, change.at, state.name(change.person))


def _work(state: State, log: Sequence[LoggedEvent]) -> Iterator[Passage]:
    """Yields search passages for tasks and petitions that were not withdrawn."""
    for entry in log:
        match entry.event:
            case TaskGiven(task, person, text, due) if task in state.work.tasks:
                text_with_deadline = say(
                    "desk.task_passage", text=text, due=f"{date.fromisoformat(due):%d/%m/%Y}"
                )
                yield Passage("task", text_with_deadline, entry.time, state.name(person))
            case PetitionMade(petition, by, text) if petition in state.work.petitions:
                yield Passage("petition", text, entry.time, state.name(by))
            case _:
                pass
