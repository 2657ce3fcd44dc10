"""Expiry of a classification's ballots, legal holds, and cleanup after unfinished votes."""

from contextlib import AsyncExitStack
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

from server.archive.jobs import destroy_old_ballots
from server.federation.protocol.client import PeerClient
from server.secret_ballots.queries import ballots, secrets
from server.store.archive import disposals
from server.store.database import Connection
from server.store.federation import restore_waits
from server.store.meeting import cell_boxes
from server.store.tables.oversight import inbox
from tests.support.installations import Installation, introduce, meeting_of
from tests.support.voting_cell import rule

CAST = datetime(2027, 1, 5, 3, tzinfo=UTC)
HOLD = {"hold": {"name": "Cán bộ", "reason": "Có khiếu nại"}}


async def stocked(site: Installation) -> None:
    def write(conn: Connection) -> None:
        for box in ("counted", "forgotten", "under way"):
            ballots.add(conn, "s1", box, "hash", "ballot", CAST)
        ballots.keep_counted(conn, "counted", ["hash"], "classes")
        cell_boxes.add(conn, "s1", "under way")
        secrets.put(conn, site.services.keys, "s1", "forgotten", "part", "1", CAST)

    await site.services.database.write(write)


async def left(site: Installation, days: int) -> set[str]:
    """Runs the ballot cleanup `days` after the vote; returns the boxes and secrets left."""
    services = replace(site.services, clock=lambda: CAST + timedelta(days=days))
    async with PeerClient(services.keys, site.services.clock) as client:
        await destroy_old_ballots(services, client)

    def read(conn: Connection) -> set[str]:
        boxes = {box for box in ("counted", "forgotten", "under way") if ballots.hashes(conn, box)}
        return boxes | set(secrets.of_box(conn, services.keys, "forgotten"))

    return await services.database.read(read)


async def test_classification_ballots_are_kept_for_retention_period_and_legal_hold(tmp_path: Path):
    cell = Installation.prepare(tmp_path / "cell", "cell", "Chi bộ bản Thử", "installation1")
    committee = Installation.prepare(tmp_path / "committee", "committee", "Đảng ủy xã Thử")
    async with AsyncExitStack() as leaving:
        for site in (cell, committee):
            await site.start()
            leaving.push_async_callback(site.stop)
            await stocked(site)
        await introduce(cell, committee)
        await cell.hold(meeting_of(cell))
        above = committee.services.database
        for site in (cell, committee):
            assert await left(site, 1) == {"counted", "forgotten", "under way", "part"}
            assert await left(site, 3) == {"counted", "under way"}
            assert "counted" in await left(site, 365)

        for site in (cell, committee):  # the committee does not know the session yet
            await site.services.database.write(restore_waits.set_review_pending, True, CAST)
            assert "counted" in await left(site, 366) & await left(cell, 366)
            await site.services.database.write(restore_waits.set_review_pending, False, CAST)

        await above.write(_receive_report)
        await above.write(disposals.change, "s1", "documents", HOLD)
        assert "counted" in await left(committee, 366) & await left(cell, 366)
        await above.write(disposals.change, "s1", "documents", {"hold": None})
        await above.write(rule, {"archive.ballots_months": 24})
        assert "counted" in await left(committee, 366) & await left(cell, 366)
        assert await left(committee, 800) == set()

        await committee.stop()
        assert "counted" in await left(cell, 800)
        await committee.start()
        assert await left(cell, 800) == set()


def _receive_report(conn: Connection) -> None:
    report = {"number": 1, "sha256": "0" * 64, "blob": "none", "receipt": "{}", "received_at": CAST}
    conn.execute(inbox.insert().values(peer_id="installation1", session_id="s1", **report))
