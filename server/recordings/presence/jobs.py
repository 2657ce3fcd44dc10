"""Worker job that decodes a sample of each recording held here, one recording at a time."""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path
from typing import Literal, NamedTuple

import structlog
from pydantic import TypeAdapter, ValidationError

from server.base.confined import runner
from server.base.errors import Conflict
from server.base.scratch import scratch_folder
from server.base.sizes import MB
from server.base.threads import in_thread_pool
from server.jobs.scheduler import Job
from server.recordings.committee.evidence_types import Record, segment_basename
from server.recordings.committee.received import load_recording_index
from server.recordings.committee.selection import SpeakerInterval, in_view
from server.recordings.keys import session_keys
from server.recordings.queries import received_files, samples
from server.recordings.storage import committee_copies
from server.store.core import CoreServices
from server.store.federation import peers
from server.store.federation.peers import ReceivedReport
from server.verify.malformed import DATA_ERRORS
from server.verify.recording.manifest import person_of
from server.verify.recording.supplement import is_late

LIMITS = runner.Limits(seconds=300, waiting=2400, memory=2048 * MB, output=400 * MB)
# While more files may come, a recording is sampled only this long after its latest file.
SETTLED = timedelta(minutes=5)
RETRY_DELAY = timedelta(minutes=10)  # the wait for the key, which arrives after the files
FAILED_DELAY = timedelta(days=1)
_CHILD = "server.recordings.presence.child"
log = structlog.get_logger()
# The result for a person's audio or video. `shared`: several devices captured it simultaneously.
Result = Literal[
    "real", "repeated", "shared", "silence", "tone", "noise", "blank", "dark", "still", "unread"
]
Results = dict[str, dict[str, Result]]  # by source, then by person

PER_PERSON = {"microphone": 8, "camera": 3}  # segments
PEOPLE = 60  # with more people than this, each person gets a smaller share of the sample
MAX_BYTES = 4 * 1024 * 1024  # per segment; three times the size of the largest camera segment
TOTAL_BYTES = 256 * 1024 * 1024
SHORTEST_MS = 2000
SAME_MOMENT = 3.0  # seconds by which two devices' times of one event may differ
_REAL_CONTENTS = ("voice", "moving")
# If no segment of a person has real content, the least conclusive result applies.
_LEAST_CONCLUSIVE_FIRST: tuple[Result, ...] = (
    "noise",
    "dark",
    "tone",
    "still",
    "silence",
    "blank",
    "unread",
)


@dataclass(frozen=True, slots=True)
class Measured:
    """The analysis of sampled media: each segment's kind of content, and duplicated stretches."""

    contents: Mapping[int, str]
    # Each duplicate is the numbers of its two segments, and the lag between them in seconds.
    repeats: Sequence[tuple[int, int, float]]


_MEASURED = TypeAdapter(Measured)


class NoKey(Exception):
    """No segment of the sample can be decrypted here."""


async def sample_next_recording(services: CoreServices) -> datetime | None:
    now = services.clock()
    recording = await services.database.read(samples.next_due, now, now - SETTLED)
    if recording is None:
        return None
    row = await services.database.read(peers.received, recording.session_id)
    results: Results = {}
    retry_at = None
    try:
        results = await _examine(services, row) if row else {}
    except NoKey:
        retry_at = now + RETRY_DELAY
    except (
        runner.NoIsolation,
        runner.LimitExceeded,
        runner.MachineFault,
        OSError,
        ValidationError,  # of the decoder's answer
    ) as error:
        log.warning("recording_not_sampled", session=recording.session_id, reason=repr(error))
        retry_at = now + FAILED_DELAY
    except DATA_ERRORS as error:  # the same data would raise it again
        log.warning("recording_not_sampled", session=recording.session_id, reason=repr(error))
    await services.database.write(samples.put, recording, results, retry_at)
    return services.clock()


async def _examine(services: CoreServices, row: ReceivedReport) -> Results:
    index = await load_recording_index(services, row)
    if index is None:
        return {}
    files = await services.database.read(received_files.list_files, row.peer_id, row.session_id)
    stored_names = {file.name for file in files if file.kept_at}
    live_records = (record for record in index.records.values() if not is_late(record))
    sample = await in_thread_pool(
        choose_sample,
        [record for record in live_records if segment_basename(record) in stored_names],
        index.shown,
        lambda record: services.keys.mac("presence", record["sha256"].encode()),
    )
    with scratch_folder(services.config.data_dir) as folder:
        await _write_sample(services, row, sample, folder)
        return sum_up(sample, await measure_confined(folder) if sample else Measured({}, ()))


async def _write_sample(
    services: CoreServices, row: ReceivedReport, sample: Sequence[Record], folder: Path
) -> None:
    """Writes the sampled segments, decrypted, into the folder. Skipped ones count as unread."""
    identities = await session_keys.decryption_identities(services, row.session_id)
    written_count = 0
    undecryptable_count = 0
    for number, record in enumerate(sample):
        name = segment_basename(record)
        data = await committee_copies.read_replica(services, row, name, record["sha256"])
        if data is None:
            continue
        if name.endswith(".age"):
            try:
                data = await in_thread_pool(session_keys.decrypt_with, data, identities)
            except Conflict:
                undecryptable_count += 1
                continue
        kind = "video" if record["source"] == "camera" else "audio"
        await in_thread_pool((folder / f"{number}.{kind}").write_bytes, data)
        written_count += 1
    if undecryptable_count and not written_count:
        raise NoKey


async def measure_confined(folder: Path) -> Measured:
    """Analyses the media in a sandbox. Raises NoIsolation, LimitExceeded or ValidationError."""
    job = runner.Job([_CHILD], LIMITS, folder=folder, isolation="required")
    return _MEASURED.validate_json((await runner.run(job)).output)


def choose_sample(
    stored: Iterable[Record], turns: Sequence[SpeakerInterval], draw: Callable[[Record], str]
) -> list[Record]:
    """Samples a bounded number of each person's segments. `draw` orders them unpredictably.

    Half are the likeliest to hold something: from the person's turns, and with the most bytes a
    second. The others are drawn, so that a few planted segments do not make up the sample.
    """
    groups = defaultdict[tuple[str, str], list[Record]](list)
    for record in stored:
        is_usable = record["duration_ms"] >= SHORTEST_MS and record["bytes"] <= MAX_BYTES
        if is_usable and record["source"] in PER_PERSON:
            groups[record["source"], person_of(record)].append(record)
    people_per_source = Counter(source for source, _ in groups)
    ranked_segments = list[tuple[int, Record]]()
    for (source, _), segments in groups.items():
        share = max(1, PER_PERSON[source] * PEOPLE // max(PEOPLE, people_per_source[source]))
        segments.sort(key=lambda seg: (not in_view(seg, turns), -seg["bytes"] / seg["duration_ms"]))
        likeliest_count = (share + 1) // 2
        candidates = segments[:likeliest_count] + sorted(segments[likeliest_count:], key=draw)
        ranked_segments += enumerate(candidates[:share])
    # Everyone's first segment precedes anyone's second, so the limits affect all people evenly.
    ranked_segments.sort(key=lambda pair: pair[0])
    max_segments = PEOPLE * sum(PER_PERSON.values())
    sample = list[Record]()
    total_bytes = 0
    for _, record in ranked_segments[:max_segments]:
        total_bytes += record["bytes"]
        if total_bytes <= TOTAL_BYTES:
            sample.append(record)
    return sample


def sum_up(sample: Sequence[Record], measured: Measured) -> Results:
    """Reduces the measurements of single segments to one result per source and person."""
    duplicates = _classify_duplicates(sample, measured.repeats)
    numbers_by_owner = defaultdict[tuple[str, str], list[int]](list)
    for number, segment in enumerate(sample):
        numbers_by_owner[segment["source"], person_of(segment)].append(number)
    results: Results = {source: {} for source in PER_PERSON}
    for (source, person), numbers in numbers_by_owner.items():
        contents = {number: measured.contents.get(number, "unread") for number in numbers}
        results[source][person] = _person_result(contents, duplicates)
    return results


class _Duplicates(NamedTuple):
    """The numbers of the sampled segments whose content occurs twice."""

    replays: set[int]  # the content occurs at two different times
    shared_captures: set[int]  # two people's devices captured it at the same time


def _classify_duplicates(
    sample: Sequence[Record], repeats: Iterable[tuple[int, int, float]]
) -> _Duplicates:
    duplicates = _Duplicates(replays=set(), shared_captures=set())
    for first, second, lag in repeats:
        first_segment = sample[first]
        second_segment = sample[second]
        start_offset = (first_segment["start_utc_ms"] - second_segment["start_utc_ms"]) / 1000
        if first == second or abs(start_offset + lag) > SAME_MOMENT:
            duplicates.replays.update((first, second))
        elif person_of(first_segment) != person_of(second_segment):  # not one person's two devices
            duplicates.shared_captures.update((first, second))
    return duplicates


def _person_result(contents: Mapping[int, str], duplicates: _Duplicates) -> Result:
    """Judges one person's audio or video from the kind of content in each sampled segment."""
    real_segments = {number for number, content in contents.items() if content in _REAL_CONTENTS}
    if not real_segments:
        return next(
            (kind for kind in _LEAST_CONCLUSIVE_FIRST if kind in contents.values()), "unread"
        )
    is_mostly_replayed = 2 * len(real_segments & duplicates.replays) > len(real_segments)
    if is_mostly_replayed:
        return "repeated"
    unique_segments = real_segments - duplicates.replays - duplicates.shared_captures
    return "real" if unique_segments else "shared"


def jobs(services: CoreServices) -> list[Job]:
    return [
        Job("recording_samples", partial(sample_next_recording, services), ["handed_file"], 300, 5)
    ]
