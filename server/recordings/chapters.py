"""Lists a session's chapters: roll call, agenda items, votes and incidents. Pure.

They come from the log alone, so a dossier shows them before its recording is opened.
"""

from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import Literal

from server.base.model import Model
from server.base.texts import say
from server.recordings.timeline import gap_reason, section_title, sections
from server.session.log import events
from server.session.log.attendance import tally_of
from server.session.log.events import LoggedEvent
from server.session.log.fold import fold
from server.session.log.state import Motion, State
from server.session.minutes.corrections import correction_title
from server.session.record.people import with_distinct_names
from server.session.record.record import SessionRecord
from server.verify.log.vote_history import short_title
from voting.paper import Verdict
from voting.tally import Tally


class Chapter(Model):
    kind: Literal["roll", "item", "vote", "incident"]
    at: datetime
    until: datetime  # of a vote: its announcement
    title: str
    outcome: Literal["", "passed", "rejected"] = ""  # of a vote on a question
    figures: str = ""
    note: str = ""  # the reason given for an incident, or who was elected
    motion: str = ""


class Chapters(Model):
    chapters: list[Chapter]


def chapters_of(session: str, log: Sequence[LoggedEvent]) -> list[Chapter]:
    """Returns the chapters in order of time."""
    folded = fold(session, log)
    state = folded and with_distinct_names(folded)
    if state is None or state.opened_at is None:
        return []
    end = state.ended_at or state.time
    logged = (_event_chapter(state, entry) for entry in log if entry.time >= state.opened_at)
    chapters = [*_items(state, end), *filter(None, logged), *_gaps_and_opinions(state, end)]
    recorded = (step for step in state.corrected_steps if step.at >= state.opened_at)
    chapters += (_incident(step.at, correction_title(state, step), "") for step in recorded)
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
        case events.VoteVoided(motion):
            return _voided(state.motions[motion], entry.time)
        case events.Removed(person, reason):
            return _incident(entry.time, say("chapters.removed", name=state.name(person)), reason)
        case events.StandingNoted(person, standing, _, document) if standing != "as_convened":
            return _incident(entry.time, say("chapters.barred", name=state.name(person)), document)
        case _:
            return None


def _roll_call(state: State, at: datetime) -> Chapter:
    record, figures = SessionRecord(state), ""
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
    if not isinstance(result, Tally) and result.slip.form != "question":
        elected = ", ".join(map(state.name, result.those(Verdict.ELECTED)))
        note = say("chapters.elected", names=elected) if elected else result.sentence_vi
        return vote.model_copy(update={"note": note})
    in_favour = result.approve if isinstance(result, Tally) else result.sheet.marks[0][0]
    figures = say("chapters.count", in_favour=in_favour, base=result.base, needed=result.needed)
    outcome = "passed" if result.passed else "rejected"
    return vote.model_copy(update={"outcome": outcome, "figures": figures})


def _voided(motion: Motion, at: datetime) -> Chapter:
    title = say("chapters.voided", title=short_title(motion.text))
    incident = _incident(at, title, motion.void_reason)
    if motion.slip or motion.base is None:
        return incident
    tally = tally_of(motion)
    figures = say("chapters.count_when_voided", in_favour=tally.approve, base=tally.base)
    return incident.model_copy(update={"figures": figures})


def _gaps_and_opinions(state: State, end: datetime) -> Iterator[Chapter]:
    for gap in state.recorder.gaps:
        title, why = say("recordings.recorder_stopped"), gap_reason(gap.reason)
        yield Chapter(kind="incident", at=gap.start, until=gap.end or end, title=title, note=why)
    for note in state.notes:
        if note.kind == "reserved":
            title = say("chapters.reserved", name=state.name(note.person))
            yield _incident(note.at, title, short_title(note.text))


def _incident(at: datetime, title: str, words: str) -> Chapter:
    return Chapter(kind="incident", at=at, until=at, title=title, note=words and f"“{words}”")
