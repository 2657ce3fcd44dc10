"""Appends utterances to a transcript and formats them for display. Pure."""

import hashlib
from collections.abc import Iterable
from typing import Any

from server.base.shortening import shorten
from server.base.texts import say
from server.base.times import epoch_ms
from server.meeting.live.context import person_of
from server.recordings.drops import late_reason
from server.recordings.transcription.cues import classify_utterance
from server.recordings.transcription.models import SpokenLine, Transcript, Utterance
from server.recordings.transcription.names import Capitaliser, apply_name_corrections
from server.recordings.transcription.protocol import Recognised, TrackText
from server.session.log.state import State
from server.verify.supplement import TRACK_PREFIX
from voting.signing import canonical_bytes

LOW_CONFIDENCE = 80  # per cent
NOTICE_SEPARATOR = " · "


def append_utterances(text: Transcript, told: TrackText, state: State) -> Transcript:
    """Append new utterances. The microphone gives the speaker, and the log the item."""
    person, name = speaker(state, told.participant)
    new = (
        Utterance(
            **dict(one),
            id=number,
            track=told.track,
            person=person,
            name=_late_name(name, one, state) if told.track.startswith(TRACK_PREFIX) else name,
            item=_item_at(state, (one.from_ms + one.to_ms) // 2),
            mended=apply_name_corrections(one.text, text.names),
        )
        for number, one in enumerate(told.utterances, len(text.utterances) + 1)
    )
    changes = {
        "title": state.convened.title,
        "cell_name": state.convened.cell_name,
        "recognisers": sorted({*text.recognisers, told.recogniser} - {""}),
        "items": {key: f"{one.line.number}. {one.line.title}" for key, one in state.items.items()},
        "roster": [member.line.name for member in state.members.values()],
        "utterances": sorted((*text.utterances, *new), key=lambda one: one.from_ms),
        "unread": text.unread + told.unread,
    }
    return text.model_copy(update=changes)


def _late_name(name: str, one: Recognised, state: State) -> str:
    """The notice is stored in the name, so that a committee on an earlier release shows it too."""
    notice = say("recordings.late.notice", reason=late_reason(state, one.from_ms, one.to_ms))
    return f"{shorten(name, 120)}{NOTICE_SEPARATOR}{notice}"


def _name_and_notice(one: Utterance) -> dict[str, Any]:
    if not one.track.startswith(TRACK_PREFIX):
        return {"name": one.name}
    name, _, notice = one.name.rpartition(NOTICE_SEPARATOR)
    return {"name": name, "late": notice}


def speaker(state: State, participant: str) -> tuple[str | None, str]:
    member = state.member(person_of(participant))
    return (member.line.id, member.line.name) if member else (None, say("recordings.room"))


def transcript_digest(text: Transcript) -> str:
    """Hash the recogniser's original output, which later corrections do not change."""
    utterances = [[one.from_ms, one.to_ms, one.person, one.text] for one in text.utterances]
    return hashlib.sha256(canonical_bytes({"utterances": utterances})).hexdigest()


def display_lines(text: Transcript, utterances: Iterable[Utterance]) -> list[SpokenLine]:
    capitals = Capitaliser(text.roster)
    return [
        SpokenLine(
            **one.model_dump(exclude={"track", "text", "sure", "mended", "name"}),
            **_name_and_notice(one),
            text=one.said if one.mended_by else capitals(one.said),
            doubtful=_doubtful(one),
            heard="" if one.mended is None else one.text,
            likely=classify_utterance(one.said),
        )
        for one in utterances
    ]


def _doubtful(one: Utterance) -> list[int]:
    if one.mended_by or len(one.said.split()) != len(one.sure):
        return []
    return [n for n, sure in enumerate(one.sure) if sure < LOW_CONFIDENCE]


def _item_at(state: State, time: int) -> str | None:
    for key, item in state.items.items():
        for span in item.spans:
            if epoch_ms(span.start) <= time and (span.end is None or time < epoch_ms(span.end)):
                return key
    return None
