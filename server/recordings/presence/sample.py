"""Chooses the segments to decode, and sums up for each person what they held. Pure."""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Literal

from server.recordings.committee.assessment import Record
from server.recordings.committee.selection import SpeakerInterval, in_view
from server.verify.recording.manifest import person_of

# Of a person's sound or picture. `shared`: several devices took the same at the same moment.
Result = Literal[
    "real", "repeated", "shared", "silence", "tone", "noise", "blank", "dark", "still", "unread"
]
Results = dict[str, dict[str, Result]]  # by source, then by person

PER_PERSON = {"microphone": 8, "camera": 3}  # segments
PEOPLE = 60  # with more, each gets a smaller share
MAX_BYTES = 4 * 1024 * 1024  # of a segment: three times a camera's at its largest
TOTAL_BYTES = 256 * 1024 * 1024
SHORTEST_MS = 2000
SAME_MOMENT = 3.0  # seconds by which two devices' times of one event may differ
_REAL = ("voice", "moving")
# If no segment of a person has real content, the least conclusive result applies.
_MOST_OPEN: tuple[Result, ...] = ("noise", "dark", "tone", "still", "silence", "blank", "unread")


@dataclass(frozen=True, slots=True)
class Measured:
    """The content class of each sampled segment, by number, and the repeats between segments."""

    contents: Mapping[int, str]
    repeats: Sequence[tuple[int, int, float]]


def choose_sample(
    stored: Iterable[Record], turns: Sequence[SpeakerInterval], draw: Callable[[Record], str]
) -> list[Record]:
    """Samples a bounded number of each person's segments. `draw` orders them unpredictably.

    Half are the likeliest to hold something: from the person's turns, and with the most bytes a
    second. The others are drawn, so that a few planted segments do not make up the sample.
    """
    groups = defaultdict[tuple[str, str], list[Record]](list)
    for record in stored:
        usable = record["duration_ms"] >= SHORTEST_MS and record["bytes"] <= MAX_BYTES
        if usable and record["source"] in PER_PERSON:
            groups[record["source"], person_of(record)].append(record)
    people = Counter(source for source, _ in groups)
    ranked = list[tuple[int, Record]]()
    for (source, _), segments in groups.items():
        share = max(1, PER_PERSON[source] * PEOPLE // max(PEOPLE, people[source]))
        segments.sort(key=lambda seg: (not in_view(seg, turns), -seg["bytes"] / seg["duration_ms"]))
        likeliest = (share + 1) // 2
        ranked += enumerate(
            [*segments[:likeliest], *sorted(segments[likeliest:], key=draw)][:share]
        )
    chosen, size = list[Record](), 0
    for _, record in sorted(ranked, key=lambda pair: pair[0])[: PEOPLE * sum(PER_PERSON.values())]:
        if (size := size + record["bytes"]) <= TOTAL_BYTES:
            chosen.append(record)
    return chosen


def sum_up(sample: Sequence[Record], measured: Measured) -> Results:
    repeated, shared = set[int](), set[int]()
    for first, second, lag in measured.repeats:
        segment, other = sample[first], sample[second]
        apart = (segment["start_utc_ms"] - other["start_utc_ms"]) / 1000 + lag
        if first == second or abs(apart) > SAME_MOMENT:
            repeated |= {first, second}
        elif person_of(segment) != person_of(other):  # not a person's own second device
            shared |= {first, second}
    numbers = defaultdict[tuple[str, str], list[int]](list)
    for number, segment in enumerate(sample):
        numbers[segment["source"], person_of(segment)].append(number)
    results: Results = {source: {} for source in PER_PERSON}
    for (source, person), own in numbers.items():
        contents = {number: measured.contents.get(number, "unread") for number in own}
        real = {number for number, content in contents.items() if content in _REAL}
        result: Result
        if not real:
            result = next((kind for kind in _MOST_OPEN if kind in contents.values()), "unread")
        elif 2 * len(real & repeated) > len(real):
            result = "repeated"
        else:
            result = "real" if real - repeated - shared else "shared"
        results[source][person] = result
    return results
