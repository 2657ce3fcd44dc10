"""Restoring a backup that contains a recording destroyed since."""

from datetime import timedelta

from server.recordings.retention.destruction import RecordingDestroyer
from tests.server.recordings.retention.destruction import (
    SEALED,
    accepted,
    do,
    seconded,
    without_term,
    worked,
)
from tests.support.handover import handed_over
from tests.support.installations import Pair, send_once
from tests.support.restoring import backed_up, restored, reviewed, signed_in_again
from tests.support.retention import LEADER, holding, leader, peer_client, reported
from tests.support.snapshots import from_snapshot


async def test_destroyed_recording_is_destroyed_again_after_restore(pair: Pair):
    cell = pair[0]
    await from_snapshot(pair, reported)
    await accepted(pair)
    for side in pair:
        await without_term(side)
    async with await leader(cell) as secretary:
        backup = await backed_up(cell, timedelta(0))
        await do(secretary, LEADER, "ask")
        await seconded(cell)
        await worked(cell, secretary, LEADER)
        await handed_over(pair)
        await worked(cell, secretary, LEADER)
        assert holding(cell, SEALED) == []

        await restored(cell, backup)
        await signed_in_again(cell)
        assert holding(cell, SEALED) != []
        await send_once(cell.services, "restore")
        reviewed(cell)
        async with peer_client(cell) as client:
            await RecordingDestroyer(cell.services, client).step()
        assert holding(cell, SEALED) == []
        assert (await secretary.get(f"{LEADER}/recording")).json()["code"] == "recording_destroyed"
