"""A packed recording works as before, at the cell and at the committee."""

import os
import shutil
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from types import SimpleNamespace

import pytest

from recording import packs
from recording.verify import verify
from server.archive.fixity import SessionFixityCheck
from server.ops.copy_blobs import copy_blobs
from server.recordings.storage import packing, upload
from tests.server.recordings.retention.destruction import (
    SEALED,
    accepted,
    do,
    seconded,
    without_term,
    worked,
)
from tests.support.handover import OFFICER, handed_over, segments, stored
from tests.support.installations import SESSION, Installation, Pair, ok
from tests.support.retention import LEADER, SAID, Taping, checked_export, holding, leader, reported
from tests.support.snapshots import from_snapshot


@pytest.fixture(autouse=True)
def small_packs(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(packing, "MIN_FILES", 1)
    monkeypatch.setattr(packing, "PACK_BYTES", 600)


def folder_of(side: Installation) -> Path:
    if side.config.installation_kind == "cell":
        return side.config.recording_dir / SESSION / "segments"
    return side.config.data_dir / "blobs/recording" / SESSION


async def is_packed_after(side: Installation, hours: int) -> bool:
    later = side.services.clock() + timedelta(hours=hours)
    await packing.SegmentPacker(replace(side.services, clock=lambda: later)).run()
    return [path.name for path in folder_of(side).iterdir()] == [packs.FOLDER]


async def faults(side: Installation) -> list[str]:
    check = SessionFixityCheck(side.services, SESSION)
    await check.run()
    return check.faults


def flip_byte(member: packs.Member) -> None:
    data = bytearray(member.pack.read_bytes())
    data[member.offset] ^= 1
    member.pack.write_bytes(data)


async def test_packed_recording_is_played_exported_checked_repaired_and_destroyed(
    pair: Pair, tmp_path: Path
) -> None:
    cell, committee = pair
    await from_snapshot(pair, reported)
    copies = stored(committee)
    async with await leader(cell) as secretary, await committee.officer() as officer:
        sides = (cell, secretary, LEADER), (committee, officer, OFFICER)
        checks = ok(await secretary.get(f"{LEADER}/verdict"))["checks"]
        for side, who, base in sides:
            before = await checked_export(who, base, tmp_path)
            assert await is_packed_after(side, 1)
            assert (await checked_export(who, base, tmp_path)).found == before.found
            assert (await who.get(f"{base}/recording/TR_mic1-0.webm")).content.startswith(SAID)
            assert await faults(side) == []
        assert ok(await secretary.get(f"{LEADER}/verdict"))["checks"] == checks
        assert verify(folder_of(cell).parent) is None
        moved = Installation.prepare(tmp_path / "moved", "committee", "Đảng ủy xã Thử")
        await copy_blobs(moved.config, committee.config.blob_url)
        assert stored(moved) == copies

        for side in pair:
            name, member = min(packs.members(folder_of(side)).items())
            flip_byte(member)
            [fault] = await faults(side)
            assert name in fault
            if side is cell:
                flip_byte(member)
            await without_term(side)
        await accepted(pair)
        await do(secretary, LEADER, "ask")
        await seconded(cell)
        await worked(cell, secretary, LEADER)  # the committee first wants its damaged copy again
        await handed_over(pair)
        assert await is_packed_after(committee, 1)
        assert packs.read_file(folder_of(committee) / name) in copies
        assert "4 tệp" in await worked(cell, secretary, LEADER)
        await do(officer, OFFICER, "ask")
        await seconded(committee)
        await worked(committee, officer, OFFICER)
    assert [holding(side, SEALED) for side in pair] == [[], []]


async def test_packing_waits_for_the_end_and_for_disk_space(
    cell_side: Installation, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    taping = await Taping.begun(cell_side)
    assert not await is_packed_after(cell_side, 1)
    await taping.end()
    os.utime(folder_of(cell_side), (cell_side.services.clock().timestamp(),) * 2)
    assert not await is_packed_after(cell_side, 0)
    usage = SimpleNamespace(free=1000, used=10**12)
    monkeypatch.setattr(shutil, "disk_usage", lambda _: usage)
    assert not await is_packed_after(cell_side, 1)
    usage.free = 10**11
    object.__setattr__(cell_side.config.upkeep, "backup_dir", tmp_path)
    assert not await is_packed_after(cell_side, 48)
    usage.used = 10**10
    assert await is_packed_after(cell_side, 48)


@pytest.mark.parametrize("store_is_same_folder", [False, True])
async def test_packed_segments_move_to_a_store_one_by_one(
    cell_side: Installation, tmp_path: Path, store_is_same_folder: bool
) -> None:
    await (await Taping.begun(cell_side)).end()
    recorded, store = segments(cell_side), tmp_path / "store"
    assert await is_packed_after(cell_side, 1)
    if store_is_same_folder:
        store.symlink_to(cell_side.config.recording_dir)
    object.__setattr__(cell_side.config, "recording_url", store.as_uri())
    await upload.SegmentUploader(cell_side.services).step()
    assert await faults(cell_side) == []
    if not store_is_same_folder:
        assert not packs.members(folder_of(cell_side))
        assert {path.read_bytes() for path in store.glob("*/segments/*")} == set(recorded)
