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
    positions = _matched_positions(syllables(text), [normalise_syllable(part) for part in parts])
    if len(positions) < MIN_SYLLABLES or not _vital_positions(parts) <= positions:
        return None
    runs = groupby(range(len(parts)), positions.__contains__)
    pieces = (" ".join(parts[n] for n in run) if is_quoted else OMITTED for is_quoted, run in runs)
    return Suggestion(text=" ".join(pieces), cites=[lines[cited].id], topic="")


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
    first_day, first_counts = months[first]
    last_day, last_counts = months[last]
    old_count = first_counts[measure]
    new_count = last_counts[measure]
    if trend != _trend(old_count, new_count):
        return None
    figures = {"before": old_count, "after": new_count, "first": first_day, "last": last_day}
    text = say(f"words.trend.{trend}", measure=say(f"words.measure.{measure}"), **figures)
    return Suggestion(text=text, cites=[], topic="")


def _trend(old_count: int, new_count: int) -> str:
    if old_count == new_count:
        return "same"
    return "up" if old_count < new_count else "down"


def _matched_positions(quote: Sequence[str], spoken: Sequence[str]) -> set[int]:
    """Returns the positions of `quote` in `spoken`, as ordered runs; empty if one is missing."""
    positions = set[int]()
    start = 0
    while quote:
        lengths = [
            _common_prefix_length(quote, spoken[run_start:])
            for run_start in range(start, len(spoken))
        ]
        length = max(lengths, default=0)
        if length < MIN_RUN_SYLLABLES:
            return set()
        run_start = start + lengths.index(length)
        positions.update(range(run_start, run_start + length))
        quote = quote[length:]
        start = run_start + length
    return positions


def _common_prefix_length(left: Iterable[str], right: Iterable[str]) -> int:
    length = 0
    for a, b in zip(left, right, strict=False):
        if a != b:
            break
        length += 1
    return length


def _vital_positions(parts: Sequence[str]) -> set[int]:
    """Returns the positions that an excerpt must keep, or its meaning could change.

    These are names, numbers, negations and conditions, each with the next two syllables.
    """
    positions = set[int]()
    for n, part in enumerate(parts):
        is_name = (
            part[0].isupper() and n > 0 and not parts[n - 1].endswith((".", "?", "!", OMITTED))
        )
        if is_name or normalise_syllable(part) in _vital_syllables() or any(map(str.isdigit, part)):
            positions.update(range(n - is_name, min(n + 3, len(parts))))
    return {n for n in positions if normalise_syllable(parts[n])}


@cache
def _vital_syllables() -> frozenset[str]:
    return frozenset(syllables(say("words.cue.vital")))
