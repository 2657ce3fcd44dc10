"""Replaces utterances that were recognised from wrongly decoded sound. Pure.

People's corrections stay. What is replaced is kept aside, because the session's log has its hash.
"""

from server.recordings.transcription.models import Remaking, Transcript, Utterance
from server.recordings.transcription.protocol import Recognised, TrackText
from server.recordings.transcription.transcript import append_utterances
from server.session.log.state import State


def remake_utterances(text: Transcript, batch: TrackText, state: State) -> Transcript:
    """Puts the batch's utterances in place of the first ones that they overlap."""
    remaking = text.remaking or Remaking(first_count=len(text.utterances), replaced=[])
    first_lines = [
        line
        for line in text.utterances
        if line.track == batch.track and line.id <= remaking.first_count
    ]
    corrected_lines = [line for line in first_lines if line.mended_by]
    new_lines = [line for line in batch.utterances if not _is_covered(line, corrected_lines)]
    if not new_lines:
        return text
    replaced = {
        old.id: old
        for old in first_lines
        if not old.mended_by and any(_overlap_ms(old, new) for new in new_lines)
    }
    changes = {
        "utterances": [line for line in text.utterances if line.id not in replaced],
        "remaking": Remaking(
            first_count=remaking.first_count, replaced=[*remaking.replaced, *replaced.values()]
        ),
        "advice": [advice.without(set(replaced)) for advice in text.advice],
    }
    additions = batch.model_copy(update={"utterances": new_lines, "unread": 0})
    return append_utterances(text.model_copy(update=changes), additions, state)


def _is_covered(line: Recognised, corrected_lines: list[Utterance]) -> bool:
    """Whether people have written down at least half of this utterance's time."""
    covered_ms = sum(_overlap_ms(line, corrected) for corrected in corrected_lines)
    return 2 * covered_ms >= line.to_ms - line.from_ms


def _overlap_ms(one: Recognised, other: Recognised) -> int:
    return max(0, min(one.to_ms, other.to_ms) - max(one.from_ms, other.from_ms))
