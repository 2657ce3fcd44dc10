"""A failed `stat` makes a rotation or a destruction fail, or changes nothing of its result."""

import hashlib
import json
from contextlib import suppress

from recording import packs
from server.base.errors import Unavailable
from server.recordings.keys import age_key, session_keys
from server.recordings.retention.destruction import RecordingDestroyer
from server.recordings.storage import derived
from server.recordings.storage.segments import read_raw
from server.store.archive import retention
from server.store.blobs import local_folder
from tests.server.recordings.retention.destruction import (
    SEALED,
    accepted,
    do,
    seconded,
    without_term,
    worked,
)
from tests.support.disk_errors import each_disk_error
from tests.support.handover import handed_over
from tests.support.installations import SESSION, Installation, Pair
from tests.support.retention import LEADER, SAID, holding, leader, peer_client, reported
from tests.support.snapshots import from_snapshot


def pack_one_segment(cell: Installation) -> str:
    folder = cell.config.recording_dir / SESSION / "segments"
    segment = min(folder.iterdir())
    packs.pack(folder, {segment.name: hashlib.sha256(segment.read_bytes()).hexdigest()})
    return segment.name


async def test_rotation_keeps_the_former_keys_and_the_recording(pair: Pair) -> None:
    cell = pair[0]
    await from_snapshot(pair, reported)
    await session_keys.rotate(cell.services)
    former = set(age_key.identities(cell.services))
    session_key = await session_keys.segment_key(cell.services, SESSION)
    assert session_key
    config = cell.config
    for error in each_disk_error(config.data_dir, config.keys_dir, config.recording_dir):
        with error.planted(), suppress(OSError, Unavailable):
            await session_keys.rotate(cell.services)
        assert former <= set(age_key.identities(cell.services)), error.place
        assert await session_keys.segment_key(cell.services, SESSION) == session_key, error.place


async def test_segment_is_never_called_lost(pair: Pair) -> None:
    cell = pair[0]
    await from_snapshot(pair, reported)
    name = pack_one_segment(cell)
    for error in each_disk_error(cell.config.recording_dir):
        with error.planted(), suppress(Unavailable):
            assert (await read_raw(cell.services, SESSION, name)).startswith(SEALED)


async def test_destruction_counts_every_file_and_leaves_none(pair: Pair) -> None:
    cell = pair[0]
    await from_snapshot(pair, reported)
    database = cell.services.database
    await accepted(pair)
    await derived.put(cell.services, SESSION, "film", SAID)
    for side in pair:
        await without_term(side)
    async with await leader(cell) as secretary:
        assert await do(secretary, LEADER, "ask") == "asked"
        await seconded(cell)
        await worked(cell, secretary, LEADER)  # the committee first asks for its files
    await handed_over(pair)
    pack_one_segment(cell)
    config = cell.config
    folders = config.recording_dir, local_folder(config.blob_url)
    async with peer_client(cell) as client:
        for error in each_disk_error(config.data_dir, *folders):
            await database.write(retention.change, SESSION, {"certificate": "", "wiped_at": None})
            with error.planted(), suppress(OSError):
                await RecordingDestroyer(cell.services, client).step()
            row = await database.read(retention.get_row, SESSION)
            if row.certificate:
                statement = json.loads(row.certificate)["statement"]
                assert (statement["files"], statement["lost"]) == (4, []), error.place
            if row.wiped_at:
                assert holding(cell, SEALED) == [], error.place
    assert row.wiped_at
