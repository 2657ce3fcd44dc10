"""Appends utterances to a transcript and formats them for display. Pure."""

import hashlib
from collections.abc import Iterable
from functools import cache
from typing import Any

from server.base.texts import say
from server.base.times import epoch_ms
from server.base.user_text import shorten
from server.recordings.drops import late_reason
from server.recordings.timeline import speaker
from server.recordings.transcription.models import Likely, SpokenLine, Transcript, Utterance
from server.recordings.transcription.names import Capitaliser, apply_name_corrections
from server.recordings.transcription.protocol import Recognised, TrackText
from server.recordings.transcription.spelling import syllables
from server.session.log.state import State
from server.verify.recording.supplement import TRACK_PREFIX
from voting.signing import canonical_bytes

LOW_CONFIDENCE = 80  # per cent
NOTICE_SEPARATOR = " · "
_KINDS: tuple[Likely, ...] = ("petition", "task", "opinion")  # "đề nghị cấp trên" before "đề nghị"


def append_utterances(text: Transcript, batch: TrackText, state: State) -> Transcript:
    """Appends utterances to a transcript, each with its speaker and agenda item."""
    person, name = speaker(state, batch.participant)
    new_utterances = (
        Utterance(
            **dict(line),
            id=number,
            track=batch.track,
            person=person,
            name=_late_name(name, line, state) if batch.track.startswith(TRACK_PREFIX) else name,
            item=_item_at(state, (line.from_ms + line.to_ms) // 2),
            mended=apply_name_corrections(line.text, text.names),
        )
        for number, line in enumerate(batch.utterances, len(text.every_utterance) + 1)
    )
    changes = {
        "title": state.convened.title,
        "cell_name": state.convened.cell_name,
        "recognisers": sorted({*text.recognisers, batch.recogniser} - {""}),
        "items": {key: f"{item.label}. {item.line.title}" for key, item in state.items.items()},
        "roster": [member.line.name for member in state.members.values()],
        "utterances": sorted((*text.utterances, *new_utterances), key=lambda line: line.from_ms),
        "unread": text.unread + batch.unread,
    }
    return text.model_copy(update=changes)


def _late_name(name: str, line: Recognised, state: State) -> str:
    """Appends a late-upload notice to a speaker's name, where older releases show it too."""
    notice = say("recordings.late.notice", reason=late_reason(state, line.from_ms, line.to_ms))
    return f"{shorten(name, 120)}{NOTICE_SEPARATOR}{notice}"


def _name_and_notice(utterance: Utterance) -> dict[str, Any]:
    if not utterance.track.startswith(TRACK_PREFIX):
        return {"name": utterance.name}
    name, _, notice = utterance.name.rpartition(NOTICE_SEPARATOR)
    return {"name": name, "late": notice}


def transcript_digest(text: Transcript) -> str:
    """Hashes the recogniser's first output, which corrections and remaking do not change."""
    utterances = [
        [line.from_ms, line.to_ms, line.person, line.text] for line in text.first_utterances
    ]
    return hashlib.sha256(canonical_bytes({"utterances": utterances})).hexdigest()


def display_lines(text: Transcript, utterances: Iterable[Utterance]) -> list[SpokenLine]:
    capitals = Capitaliser(text.roster)
    return [
        SpokenLine(
            **line.model_dump(exclude={"track", "text", "sure", "mended", "name"}),
            **_name_and_notice(line),
            text=line.said if line.mended_by else capitals(line.said),
            doubtful=_doubtful(line),
            heard="" if line.mended is None else line.text,
            likely=classify_utterance(line.said),
        )
        for line in utterances
    ]


def _doubtful(utterance: Utterance) -> list[int]:
    if utterance.mended_by or len(utterance.said.split()) != len(utterance.sure):
        return []
    return [n for n, sure in enumerate(utterance.sure) if sure < LOW_CONFIDENCE]


def _item_at(state: State, time: int) -> str | None:
    for key, item in state.items.items():
        for span in item.spans:
            if epoch_ms(span.start) <= time and (span.end is None or time < epoch_ms(span.end)):
                return key
    return None


def classify_utterance(text: str) -> Likely | None:
    spaced_text = _space_syllables(text)
    for calling in _cues("calling"):  # "xin mời các đồng chí cho ý kiến" is no opinion
        spaced_text = spaced_text.replace(calling, " ")
    return next((kind for kind in _KINDS if any(cue in spaced_text for cue in _cues(kind))), None)


@cache
def _cues(kind: str) -> tuple[str, ...]:
    return tuple(map(_space_syllables, say(f"words.cue.{kind}").split(",")))


def _space_syllables(text: str) -> str:
    return f" {' '.join(syllables(text))} "
