"""Worker job that decodes a sample of each recording held here, one recording at a time."""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path
from typing import Literal

import structlog
from pydantic import TypeAdapter, ValidationError

from server.base.confined import runner
from server.base.errors import Conflict
from server.base.scratch import scratch_folder
from server.base.threads import in_thread_pool
from server.jobs.scheduler import Job
from server.recordings.committee.assessment import Record, segment_basename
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

LIMITS = runner.Limits(seconds=300, waiting=2400, memory=2048 * runner.MB, output=400 * runner.MB)
SETTLED = timedelta(minutes=5)  # since the last file, while more may come
RETRY_DELAY = timedelta(minutes=10)  # the key follows the files
FAILED_DELAY = timedelta(days=1)
_CHILD = "server.recordings.presence.child"
log = structlog.get_logger()
# The result for a person's audio or video. `shared`: several devices captured it simultaneously.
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
    """The analysis of sampled media: each segment's kind of content, and duplicated stretches."""

    contents: Mapping[int, str]
    repeats: Sequence[tuple[int, int, float]]


_MEASURED = TypeAdapter(Measured)


class NoKey(Exception):
    """No segment of the sample can be decrypted here."""


async def sample_next_recording(services: CoreServices) -> datetime | None:
    now = services.clock()
    due = await services.database.read(samples.next_due, now, now - SETTLED)
    if due is None:
        return None
    row = await services.database.read(peers.received, due.session_id)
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
        log.warning("recording_not_sampled", session=due.session_id, reason=repr(error))
        retry_at = now + FAILED_DELAY
    except DATA_ERRORS as error:  # the same data would raise it again
        log.warning("recording_not_sampled", session=due.session_id, reason=repr(error))
    await services.database.write(samples.put, due, results, retry_at)
    return services.clock()


async def _examine(services: CoreServices, row: ReceivedReport) -> Results:
    index = await load_recording_index(services, row)
    if index is None:
        return {}
    files = await services.database.read(received_files.list_files, row.peer_id, row.session_id)
    here = {file.name for file in files if file.kept_at}
    live = (record for record in index.records.values() if not is_late(record))
    sample = await in_thread_pool(
        choose_sample,
        [record for record in live if segment_basename(record) in here],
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
    written = locked = 0
    for number, record in enumerate(sample):
        name = segment_basename(record)
        data = await committee_copies.read_replica(services, row, name, record["sha256"])
        if data is None:
            continue
        if name.endswith(".age"):
            try:
                data = await in_thread_pool(session_keys.decrypt_with, data, identities)
            except Conflict:
                locked += 1
                continue
        kind = "video" if record["source"] == "camera" else "audio"
        await in_thread_pool((folder / f"{number}.{kind}").write_bytes, data)
        written += 1
    if locked and not written:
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
    chosen = list[Record]()
    size = 0
    for _, record in sorted(ranked, key=lambda pair: pair[0])[: PEOPLE * sum(PER_PERSON.values())]:
        if (size := size + record["bytes"]) <= TOTAL_BYTES:
            chosen.append(record)
    return chosen


def sum_up(sample: Sequence[Record], measured: Measured) -> Results:
    repeated = set[int]()
    shared = set[int]()
    for first, second, lag in measured.repeats:
        segment = sample[first]
        other = sample[second]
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


def jobs(services: CoreServices) -> list[Job]:
    return [
        Job("recording_samples", partial(sample_next_recording, services), ["handed_file"], 300, 5)
    ]
