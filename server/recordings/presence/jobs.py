"""Worker job that decodes a sample of each recording held here, one recording at a time."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from functools import partial
from pathlib import Path

import structlog
from pydantic import TypeAdapter, ValidationError

from server.base.confined import runner
from server.base.errors import Conflict
from server.base.scratch import scratch_folder
from server.base.threads import in_thread_pool
from server.jobs.scheduler import Job
from server.recordings.committee.assessment import Record, segment_basename
from server.recordings.committee.evidence import MALFORMED_DATA_ERRORS
from server.recordings.committee.received import load_recording_index
from server.recordings.keys import session_keys
from server.recordings.presence.sample import Measured, Results, choose_sample, sum_up
from server.recordings.queries import received_files, samples
from server.recordings.storage import committee_copies
from server.store.core import CoreServices
from server.store.federation import peers
from server.store.federation.peers import ReceivedReport
from server.verify.recording.supplement import is_late

LIMITS = runner.Limits(seconds=300, waiting=2400, memory=2048 * runner.MB, output=400 * runner.MB)
SETTLED = timedelta(minutes=5)  # since the last file, while more may come
RETRY_DELAY = timedelta(minutes=10)  # the key follows the files
FAILED_DELAY = timedelta(days=1)
_CHILD = "server.recordings.presence.child"
_MEASURED = TypeAdapter(Measured)
log = structlog.get_logger()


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
        ValidationError,
        IndexError,
        ZeroDivisionError,
        *MALFORMED_DATA_ERRORS,
    ) as error:
        log.warning("recording_not_sampled", session=due.session_id, reason=repr(error))
        retry_at = now + FAILED_DELAY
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


def jobs(services: CoreServices) -> list[Job]:
    return [
        Job("recording_samples", partial(sample_next_recording, services), ["handed_file"], 300, 5)
    ]
