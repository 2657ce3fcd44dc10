"""Speech recognition by the organisation's own server, which usually runs a Whisper model."""

import asyncio
import math
import re
from collections.abc import Iterator, Sequence

import numpy as np

from recording.audio import RATE, wav
from server.base.settings.transcription import ModelServer, ModelUnavailable
from server.base.texts import say
from server.base.user_text import one_line
from server.recordings.recogniser.interface import Samples, Syllable, normalise_gain, rms_level
from server.recordings.transcription import private_http
from server.recordings.transcription.spelling import find_phrase, syllables

REQUEST_TIMEOUT = 120.0  # seconds
MAX_PROMPT_TOKENS = 223  # Whisper drops the beginning of a longer prompt
MAX_PHRASE_SYLLABLES = 8
# Whisper's own thresholds, except the first: it is often confident of what it invents.
SURELY_SILENT = 0.8
PROBABLY_SILENT = 0.6
LOW_LOG_PROBABILITY = -1.0
REPETITIVE = 2.4
MAX_SYLLABLES_PER_SECOND = 10  # fast speech has seven


class RemoteRecogniser:
    """Client for a `/v1/audio/transcriptions` server. It gives no confidence scores."""

    def __init__(self, server: ModelServer) -> None:
        self._server = server
        self.name = server.model

    def recognise(self, sound: Samples, phrases: Sequence[str]) -> list[Syllable]:
        file = wav(normalise_gain(sound, rms_level(sound)).astype(np.int16).tobytes())
        data = {"model": self.name, "language": "vi", "prompt": build_prompt(phrases)}
        requests = [
            {"data": data | options, "files": {"file": ("speech.wav", file, "audio/wav")}}
            for options in ({"response_format": "verbose_json"}, {})
        ]
        answer = asyncio.run(
            private_http.post_first_accepted(
                self._server, "audio/transcriptions", REQUEST_TIMEOUT, requests
            )
        )
        return [Syllable(word, None) for word in spoken_words(answer, len(sound) / RATE)]


def build_prompt(phrases: Sequence[str]) -> str:
    """Builds a Whisper prompt from as many phrases as fit, given the most important first."""
    comrade = say("words.comrade")
    chosen = list[str]()
    room = MAX_PROMPT_TOKENS
    for phrase in phrases:
        short = " ".join(phrase.split()[:MAX_PHRASE_SYLLABLES])
        if any(earlier.startswith(comrade) for earlier in chosen):
            short = short.removeprefix(f"{comrade} ")
        if short and short not in chosen and estimate_tokens(short) + 1 <= room:
            chosen.append(short)
            room -= estimate_tokens(short) + 1
    return ", ".join(reversed(chosen))  # if the estimate is too low, the least important is dropped


def estimate_tokens(text: str) -> int:
    """Estimates Whisper's token count, at one token per two bytes of Vietnamese text."""
    return sum(math.ceil(len(word.encode()) / 2) for word in text.split())


def spoken_words(answer: object, seconds: float) -> list[str]:
    """Returns a Whisper response's words without hallucinations. Raises ModelUnavailable."""
    invented = [syllables(phrase) for phrase in say("words.invented").split(",")]
    words = [
        word
        for text in _spoken_segments(answer)
        for sentence in re.split(r"(?<=[.!?…])\s", one_line(text))
        if (parts := syllables(sentence)) and not any(find_phrase(fake, parts) for fake in invented)
        for word in sentence.split()
    ]
    return words if len(words) <= MAX_SYLLABLES_PER_SECOND * seconds else []


def _spoken_segments(answer: object) -> Iterator[str]:
    match answer:
        case {"segments": [_, *_] as segments}:
            for segment in segments:
                yield from _spoken_segments(segment)
        case {"text": str(text)} if isinstance(answer, dict):
            scores = {key: value for key, value in answer.items() if isinstance(value, int | float)}
            unsure = scores.get("avg_logprob", 0) < LOW_LOG_PROBABILITY
            silent = scores.get("no_speech_prob", 0) > (
                PROBABLY_SILENT if unsure else SURELY_SILENT
            )
            if not silent and scores.get("compression_ratio", 0) <= REPETITIVE:
                yield text
        case _:
            raise ModelUnavailable("the answer has no text")
