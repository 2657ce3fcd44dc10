"""A side that is restored from a damaged backup gets the damaged files from its peer."""

import tarfile
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from server.archive import queries
from server.archive.fixity import SessionFixityCheck
from server.archive.fixity_job import run_due_fixity_checks
from server.ops.backup.unrestored_list import update_list
from server.ops.recovery import review
from server.recordings.committee import received
from server.recordings.storage import packing
from server.store.archive import stored_files
from tests.server.federation.destroying import created
from tests.server.federation.replicated import attachment, sound
from tests.support import retention
from tests.support.installations import SESSION, Installation, Pair
from tests.support.replication import settle
from tests.support.restoring import backed_up, restored
from tests.support.snapshots import from_snapshot

BOTH_SIDES = pytest.mark.parametrize("side", [0, 1], ids=["cell", "committee"])


async def restore_damaged(site: Installation, *parts: str) -> dict[Path, bytes]:
    """Flips a bit in each backed-up file with one of `parts` in its name; returns the originals."""
    backup = await backed_up(site, timedelta(0))
    data, originals = bytearray(backup.read_bytes()), {}
    with tarfile.open(backup) as archive:
        for entry in archive:
            if entry.size and any(part in entry.name for part in parts):
                path = site.config.data_dir / entry.name
                originals[path] = path.read_bytes()
                data[entry.offset_data + min(150, entry.size - 1)] ^= 1
    backup.write_bytes(data)
    await restored(site, backup)
    received._index_cache.clear()  # as in a new process
    assert await site.services.database.read(queries.count_damaged)
    return originals


async def review_text(site: Installation) -> str:
    kind, now = site.config.installation_kind, datetime.now(UTC)
    return review.as_text(await site.services.database.read(review.load, kind, now))


async def is_alarmed(site: Installation) -> bool:
    """Lets the background jobs run for a minute, without anybody asking for a check."""
    for seconds in (0, 60):
        now = datetime.now(UTC) + timedelta(seconds=seconds)
        services = replace(site.services, clock=lambda now=now: now)
        await run_due_fixity_checks(services)
        await update_list(services)
    alarmed = bool(await site.services.database.read(queries.count_damaged))
    assert (site.config.data_dir / "not-restored.txt").exists() == alarmed
    return alarmed


async def faults(site: Installation) -> list[str]:
    check = SessionFixityCheck(site.services, SESSION)
    await check.run()
    return check.faults


@BOTH_SIDES
@pytest.mark.parametrize(
    "kind", ["papers", pytest.param("documents", marks=pytest.mark.slow(slice=11))]
)
async def test_reports_attachments_and_signed_documents_come_back(pair: Pair, side: int, kind: str):
    await from_snapshot(pair, created, kind)
    signed = [path.name for path in pair[1].config.data_dir.glob("blobs/issued/*")]
    assert signed or kind == "papers"
    originals = await restore_damaged(
        pair[side], "report/", "inbox/", "paper/", "file.pdf", *signed
    )
    assert len(originals) >= 2
    assert not any(path.exists() for path in originals)
    await settle(pair[0])
    assert {path: path.read_bytes() for path in originals} == originals
    assert await pair[side].services.database.read(stored_files.faults) == {}
    assert not await is_alarmed(pair[side])


async def test_backup_from_between_repair_and_recheck_raises_no_alarm(pair: Pair):
    cell = pair[0]
    await attachment(pair)
    for path, data in (await restore_damaged(cell, "file.pdf")).items():
        path.write_bytes(data)
    await restored(cell, await backed_up(cell, timedelta(0)))
    assert not await is_alarmed(cell)


async def test_file_that_the_operator_copies_back_leaves_the_list(pair: Pair):
    cell = pair[0]
    await from_snapshot(pair, created, "papers")
    originals = await restore_damaged(cell, "report/", "file.pdf")
    (path, data), *others = originals.items()
    path.write_bytes(data)
    assert await is_alarmed(cell)
    listed = (cell.config.data_dir / "not-restored.txt").read_text()
    assert [path.name in listed for path in originals] == [False] + [True] * len(others)
    for path, data in others:
        path.write_bytes(data)
    assert not await is_alarmed(cell)


@BOTH_SIDES
async def test_recording_comes_back_with_manifest_and_key_and_alarm_ends(pair: Pair, side: int):
    site = pair[side]
    await from_snapshot(pair, created, None)
    heard = await sound(site)
    parts = "TR_mic", "blobs/recording/", "manifest", "key.age", "handed.age", "statements/"
    assert len(await restore_damaged(site, *parts)) >= 4
    assert "tệp hỏng" in await review_text(site)
    await settle(pair[0])
    await pair[1 - side].stop()
    assert await sound(site) == heard != []
    await pair[1 - side].start()
    assert not await is_alarmed(site)
    assert "tệp hỏng" not in await review_text(site)


@BOTH_SIDES
@pytest.mark.slow(slice=11)
async def test_flipped_bit_in_pack_costs_one_segment_which_comes_back(
    pair: Pair, side: int, monkeypatch: pytest.MonkeyPatch
):
    site, later = pair[side], datetime.now(UTC) + timedelta(hours=1)
    await from_snapshot(pair, retention.reported)
    monkeypatch.setattr(packing, "MIN_FILES", 1)
    await packing.SegmentPacker(replace(site.services, clock=lambda: later)).run()
    (pack,) = await restore_damaged(site, "/packs/")
    await settle(pair[0])
    assert sum(path.is_file() for path in pack.parents[1].iterdir()) == 1
    assert await faults(site) == []


@pytest.mark.slow(slice=11)
async def test_segment_that_committee_never_had_stays_a_fault(pair: Pair):
    await from_snapshot(pair, retention.reported)
    await restore_damaged(pair[0], "/segments/")
    await settle(pair[0])
    (fault,) = await faults(pair[0])
    assert "TR_cam5" in fault
    assert await is_alarmed(pair[0])
