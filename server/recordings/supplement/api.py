"""HTTP handlers with which a member's device finds and uploads speech that was not recorded."""

from collections.abc import Iterable, Iterator, Sequence

from server.base.model import Done
from server.base.threads import in_thread_pool
from server.http.call import Call
from server.recordings.drops import recorder_gaps, until_muted
from server.recordings.supplement.intake import (
    SHORTEST_DROP_MS,
    Coverage,
    accept_piece,
    load_coverage,
)
from server.recordings.supplement.models import LatePiece, LateSpeech, SpeechSpan, UnheardSpeech
from server.session.log.state import State
from server.verify.log.session_times import Span, clip_spans, subtract_spans
from server.verify.recording.supplement import supplied_times


async def show_late_speech(call: Call) -> LateSpeech:
    """Returns which of the caller's speech the recording lacks, and whose audio dropped out."""
    state = await call.services.session.state(call.path["session_id"])
    person = await call.services.session.person(state.session, call.principal)
    coverage = await load_coverage(call.services, state, call.now)
    return await in_thread_pool(_late_speech, coverage, state, person)


async def receive_late_piece(call: Call[LatePiece]) -> Done:
    """Stores signed audio of the caller's that the recording missed in a dropout. Idempotent."""
    state = await call.services.session.state(call.path["session_id"])
    person = await call.services.session.person(state.session, call.principal)
    await accept_piece(call.services, state, person, call.body, call.now)
    return Done()


def _late_speech(coverage: Coverage, state: State, person: str) -> LateSpeech:
    gaps = clip_spans(recorder_gaps(state), 0, coverage.now_ms)
    speakers = coverage.rule.allowed if person in (state.chair, state.secretary) else [person]
    unheard = (drop for speaker in speakers for drop in _unheard(coverage, state, speaker, gaps))
    return LateSpeech(
        now_ms=coverage.now_ms,
        missing=_listed(coverage.missing(person)),
        received=_listed(supplied_times(coverage.pieces, person)),
        settled_ms=coverage.settled_ms(person),
        deadline_ms=coverage.rule.deadline_ms,
        recorder_gaps=_listed(gaps),
        unheard=sorted(unheard, key=lambda drop: drop.from_ms),
    )


def _unheard(
    coverage: Coverage, state: State, person: str, gaps: Sequence[Span]
) -> Iterator[UnheardSpeech]:
    supplied = supplied_times(coverage.pieces, person)
    for begin, end in subtract_spans(until_muted(coverage.drops(person), state, person), gaps):
        if end - begin >= SHORTEST_DROP_MS:
            yield UnheardSpeech(
                person=person,
                from_ms=round(begin),
                to_ms=round(end),
                sent_ms=round(sum(b - a for a, b in clip_spans(supplied, begin, end))),
                sendable=bool(clip_spans(coverage.rule.allowed.get(person, ()), begin, end)),
                ongoing=end >= coverage.settled_ms(person),
            )


def _listed(spans: Iterable[Span]) -> list[SpeechSpan]:
    return [SpeechSpan(from_ms=round(begin), to_ms=round(end)) for begin, end in spans]
