"""Guardrails that validate a language model's untrusted output. Pure."""

from collections.abc import Iterable, Mapping, Sequence
from functools import cache
from itertools import groupby

from server.base.texts import say
from server.recordings.transcription.models import SpokenLine, Suggestion
from server.recordings.transcription.spelling import normalise_syllable, syllables

TOPICS = ("roads", "farming", "land", "welfare", "order", "party", "other")
MEASURES = ("speakers", "minutes", "opinion", "task", "petition")
MIN_SYLLABLES = 4  # per excerpt
MIN_RUN_SYLLABLES = 3  # per quoted run, as single syllables could spell anything
OMITTED = "…"
SessionCounts = tuple[str, Mapping[str, int]]  # a session's day, and its figures by measure


def validate_excerpt(answer: object, lines: Mapping[int, SpokenLine]) -> Suggestion | None:
    """Accepts a model's excerpt only if it quotes the cited utterance, and marks omissions."""
    match answer:
        case {"text": str(text), "id": int(cited)} if cited in lines:
            parts = lines[cited].text.split()
        case _:
            return None
    matched = _matched_positions(syllables(text), [normalise_syllable(part) for part in parts])
    if len(matched) < MIN_SYLLABLES or not _vital(parts) <= matched:
        return None
    runs = groupby(range(len(parts)), matched.__contains__)
    shown = (" ".join(parts[n] for n in run) if stays else OMITTED for stays, run in runs)
    return Suggestion(text=" ".join(shown), cites=[lines[cited].id], topic="")


def validate_topic(answer: object, lines: Mapping[int, SpokenLine]) -> Suggestion | None:
    """Accepts a model's topic for a petition if it is a known one, quoting the petition whole."""
    match answer:
        case {"id": int(line), "topic": str(name)} if line in lines and name in TOPICS:
            heading = say(f"words.topic.{name}")
            return Suggestion(text=lines[line].text, cites=[lines[line].id], topic=heading)
    return None


def validate_comparison(answer: object, months: Sequence[SessionCounts]) -> Suggestion | None:
    """Accepts a model's trend between two sessions only if the counted figures confirm it."""
    match answer:
        case {"measure": str(measure), "from": int(first), "to": int(last), "trend": str(trend)}:
            if measure not in MEASURES or not 0 <= first < last < len(months):
                return None
        case _:
            return None
    before = months[first][1][measure]
    after = months[last][1][measure]
    if trend != ("same" if before == after else "up" if before < after else "down"):
        return None
    figures = {"before": before, "after": after, "first": months[first][0], "last": months[last][0]}
    text = say(f"words.trend.{trend}", measure=say(f"words.measure.{measure}"), **figures)
    return Suggestion(text=text, cites=[], topic="")


def _matched_positions(wanted: Sequence[str], spoken: Sequence[str]) -> set[int]:
    """Returns the positions of `wanted` in `spoken`, as ordered runs; empty if one is missing."""
    matched = set[int]()
    start = 0
    while wanted:
        lengths = [_common(wanted, spoken[at:]) for at in range(start, len(spoken))]
        length = max(lengths, default=0)
        if length < MIN_RUN_SYLLABLES:
            return set()
        at = start + lengths.index(length)
        matched.update(range(at, at + length))
        wanted = wanted[length:]
        start = at + length
    return matched


def _common(left: Iterable[str], right: Iterable[str]) -> int:
    length = 0
    for a, b in zip(left, right, strict=False):
        if a != b:
            break
        length += 1
    return length


def _vital(parts: Sequence[str]) -> set[int]:
    """Returns the positions that an excerpt must keep, or its meaning could change.

    These are names, numbers, negations and conditions, each with the next two syllables.
    """
    vital = set[int]()
    for n, part in enumerate(parts):
        named = part[0].isupper() and n > 0 and not parts[n - 1].endswith((".", "?", "!", OMITTED))
        if named or normalise_syllable(part) in _vital_syllables() or any(map(str.isdigit, part)):
            vital.update(range(n - named, min(n + 3, len(parts))))
    return {n for n in vital if normalise_syllable(parts[n])}


@cache
def _vital_syllables() -> frozenset[str]:
    return frozenset(syllables(say("words.cue.vital")))
