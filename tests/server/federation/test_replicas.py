"""Whichever side is restored, it gets back every kind of data that the other side holds."""

from collections import defaultdict

import pytest

from server.archive.fixity import SessionFixityCheck
from server.store.attachment_blobs import file_blob
from tests.server.federation.replicated import (
    CASES,
    COPY_NOTHING_DURABLE,
    TESTED_ELSEWHERE,
    Create,
    Observe,
    attachment,
)
from tests.support.installations import SESSION, Installation, Pair, outbox_of, pair_committees
from tests.support.replication import settle
from tests.support.restoring import backed_up, restored
from tests.support.snapshots import from_snapshot

Readers = dict[str, Observe]


def restores(between_committees: bool) -> list[object]:
    """Returns each set-up and side, with the functions that read its data there, by kind."""
    readers = defaultdict[tuple[Create, str], Readers](dict)
    for name, case in CASES.items():
        for side in ("below", "above"):
            if (read := getattr(case, side)) and case.between_committees == between_committees:
                readers[case.create, side][name] = read
    return [
        pytest.param(create, side, by_kind, id=f"{create.__name__}-{side}")
        for (create, side), by_kind in readers.items()
    ]


async def test_every_outbox_message_kind_has_restore_test_or_is_listed_as_exempt(cell_side):
    async with outbox_of(cell_side.services) as outbox:
        names = sorted(kind.name for kind in outbox.kinds)
    assert names == sorted([*CASES, *TESTED_ELSEWHERE, *COPY_NOTHING_DURABLE])


@pytest.mark.parametrize(("create", "side", "readers"), restores(between_committees=False))
async def test_restored_installation_recovers_lost_data_from_peer(
    pair: Pair, create: Create, side: str, readers: Readers
):
    await from_snapshot(pair, settled)
    await assert_recovery(pair, create, side, readers)


@pytest.mark.parametrize(("create", "side", "readers"), restores(between_committees=True))
async def test_restored_committee_recovers_lost_data_from_another(
    committee: Installation, province: Installation, create: Create, side: str, readers: Readers
):
    await pair_committees(committee, province)
    await settle(committee)
    await assert_recovery((committee, province), create, side, readers)


async def settled(pair: Pair) -> None:
    await settle(pair[0])


async def assert_recovery(pair: Pair, create: Create, side: str, readers: Readers) -> None:
    site, other = pair if side == "below" else reversed(pair)

    async def held_alone() -> dict[str, object]:
        await other.stop()
        try:
            return {name: await read(site) for name, read in readers.items()}
        finally:
            await other.start()

    backup = await backed_up(site)
    await create(pair)
    await settle(pair[0])
    before = await held_alone()
    await restored(site, backup)
    not_lost = [name for name, held in (await held_alone()).items() if held == before[name]]
    assert not_lost == []
    await settle(pair[0])
    assert await held_alone() == before


async def test_fixity_check_finds_damaged_attachment_of_recovered_session(pair: Pair):
    cell = pair[0]
    backup = await backed_up(cell)
    await attachment(pair)
    await settle(cell)
    await restored(cell, backup)
    await settle(cell)
    await cell.services.blobs.put(file_blob("d1"), b"damaged")
    check = SessionFixityCheck(cell.services, SESSION)
    await check.run()
    assert file_blob("d1") in str(check.faults)
