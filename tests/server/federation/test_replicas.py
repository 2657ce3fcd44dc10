"""Whichever side is restored, it gets back every kind of data that the other side holds."""

import pytest

from server.archive.fixity import SessionFixityCheck
from server.store.attachment_blobs import file_blob
from tests.server.federation.replicated import CASES, COPY_NOTHING_DURABLE, TESTED_ELSEWHERE, Case
from tests.support.installations import SESSION, Installation, Pair, outbox_of, pair_committees
from tests.support.replication import settle
from tests.support.restoring import backed_up, restored
from tests.support.snapshots import from_snapshot


def restores(between_committees: bool) -> list[object]:
    return [
        pytest.param(case, side, id=f"{name}-{side}")
        for case, name in {case: name for name, case in reversed(CASES.items())}.items()
        for side in ("below", "above")
        if getattr(case, side) and case.between_committees == between_committees
    ]


async def test_every_outbox_message_kind_has_restore_test_or_is_listed_as_exempt(cell_side):
    async with outbox_of(cell_side.services) as outbox:
        names = sorted(kind.name for kind in outbox.kinds)
    assert names == sorted([*CASES, *TESTED_ELSEWHERE, *COPY_NOTHING_DURABLE])


@pytest.mark.parametrize(("case", "side"), restores(between_committees=False))
async def test_restored_installation_recovers_lost_data_from_peer(
    pair: Pair, case: Case, side: str
):
    await from_snapshot(pair, settled)
    await assert_recovery(pair, case, side)


@pytest.mark.parametrize(("case", "side"), restores(between_committees=True))
async def test_restored_committee_recovers_lost_data_from_another(
    committee: Installation, province: Installation, case: Case, side: str
):
    await pair_committees(committee, province)
    await settle(committee)
    await assert_recovery((committee, province), case, side)


async def settled(pair: Pair) -> None:
    await settle(pair[0])


async def assert_recovery(pair: Pair, case: Case, side: str) -> None:
    site, other = pair if side == "below" else reversed(pair)

    async def held_alone() -> object:
        await other.stop()
        try:
            return await getattr(case, side)(site)
        finally:
            await other.start()

    backup = await backed_up(site)
    await case.create(pair)
    await settle(pair[0])
    before = await held_alone()
    await restored(site, backup)
    assert await held_alone() != before
    await settle(pair[0])
    assert await held_alone() == before


async def test_fixity_check_finds_damaged_attachment_of_recovered_session(pair: Pair):
    cell = pair[0]
    backup = await backed_up(cell)
    await CASES["attachment"].create(pair)
    await settle(cell)
    await restored(cell, backup)
    await settle(cell)
    await cell.services.blobs.put(file_blob("d1"), b"damaged")
    check = SessionFixityCheck(cell.services, SESSION)
    await check.run()
    assert file_blob("d1") in str(check.faults)
