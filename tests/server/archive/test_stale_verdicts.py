"""Damage that the committee finds in its copies makes it verify the report again."""

from dataclasses import replace
from datetime import timedelta

from server.archive.fixity_job import run_due_fixity_checks
from server.store.federation import peers, verdicts
from tests.support.handover import OFFICER
from tests.support.installations import SESSION, Pair
from tests.support.retention import reported
from tests.support.snapshots import from_snapshot


async def test_damage_found_on_schedule_or_by_export_makes_verdict_stale(pair: Pair) -> None:
    await from_snapshot(pair, reported)
    services, blobs = pair[1].services, pair[1].config.data_dir / "blobs"
    database, now = services.database, services.clock()
    report = await database.read(peers.received, SESSION)

    async def is_stale_after_check() -> bool:
        nonlocal now
        now += timedelta(days=31)
        await database.write(verdicts.schedule, report, None)
        await run_due_fixity_checks(replace(services, clock=lambda: now))
        return await database.read(verdicts.next_due) is not None

    assert not await is_stale_after_check()
    for pattern in ("manifest/*", "statements/*", "inbox/*"):
        file = min(blobs.glob(pattern))
        intact = file.read_bytes()
        for data in (b"damaged", intact):
            file.write_bytes(data)
            assert await is_stale_after_check(), pattern
        assert not await is_stale_after_check()

    first, second, *_ = blobs.glob("recording/*/*")
    first.write_bytes(b"damaged")
    assert await is_stale_after_check()
    async with await pair[1].officer() as officer:
        for file, status in ((second, 200), (blobs / report.blob, 503)):
            file.write_bytes(b"damaged")
            revision = await database.write(verdicts.schedule, report, None)
            assert (await officer.get(f"{OFFICER}/export?recording=1")).status_code == status
            assert (await database.read(verdicts.get, report)).revision > revision
