"""Classifies an utterance as a petition, task or opinion by keywords. Pure."""

from functools import cache

from server.base.texts import say
from server.recordings.transcription.models import Likely
from server.recordings.transcription.spelling import syllables

_KINDS: tuple[Likely, ...] = ("petition", "task", "opinion")  # "đề nghị cấp trên" before "đề nghị"


def classify_utterance(text: str) -> Likely | None:
    spaced = _spaced(text)
    for calling in _cues("calling"):  # "xin mời các đồng chí cho ý kiến" is no opinion
        spaced = spaced.replace(calling, " ")
    return next((kind for kind in _KINDS if any(cue in spaced for cue in _cues(kind))), None)


@cache
def _cues(kind: str) -> tuple[str, ...]:
    return tuple(map(_spaced, say(f"words.cue.{kind}").split(",")))


def _spaced(text: str) -> str:
    return f" {' '.join(syllables(text))} "
