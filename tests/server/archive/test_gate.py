"""Every irreversible act under every reason for pausing it."""

import shutil
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path
from unittest.mock import patch

import pytest

from server.archive.jobs import destroy_old_ballots, dispose_due
from server.archive.replicas import ITEMS
from server.base.probe_state import ProbeState
from server.config import Config
from server.ops.backup import scheduled
from server.ops.backup.backup import restore_backup
from server.ops.backup.reader import BackupFailed
from server.ops.backup.restored_copy import confirm_review
from server.ops.condition import evaluate_alarms
from server.ops.monitoring.health_checks import check_health
from server.ops.monitoring.monitor import Monitor
from server.ops.setup.stored_state import read_stored_status
from server.recordings.retention.destruction import RecordingDestroyer
from server.secret_ballots.queries import ballots
from server.store.archive import disposals, gate, retention
from server.store.composition import build_core
from server.store.database import Database
from server.store.federation import restore_waits
from tests.server.federation.destroying import approved, created, files
from tests.server.ops.installed import installation
from tests.support.installations import SESSION, Installation, Pair
from tests.support.replication import settle
from tests.support.retention import peer_client
from tests.support.snapshots import from_snapshot
from tests.support.voting_cell import rule

DAY = timedelta(days=1)
NIGHT = datetime(2027, 3, 1, tzinfo=UTC)


def clock_moved(days: int):
    return patch.object(gate, "_machine_time", lambda: datetime.now(UTC) + days * DAY)


@contextmanager
def restore(site: Installation) -> Iterator[None]:
    site.services.database.write_blocking(restore_waits.set_review_pending, True, NIGHT)
    yield
    confirm_review(site.config, NIGHT)


@contextmanager
def jump(days: int, site: Installation) -> Iterator[None]:
    """The clock is that many days from its last reading, and no monitor has run since."""
    with clock_moved(-days):
        confirm_review(site.config, NIGHT)
    yield
    assert "giờ của máy là đúng" in confirm_review(site.config, NIGHT)


@contextmanager
def damage(table: str, text: str, site: Installation) -> Iterator[None]:
    """Overwrites a ruling, or the hold of another session."""
    write, change = site.services.database.write_blocking, "hold = ? WHERE session_id = 'other'"
    write(retention.lock_row, "other")
    write(disposals.change, "other", "papers", {"hold": None})
    if table == "ruling":
        write(rule, {"archive.ballots_months": 12})
        change = "value = ? WHERE key = 'archive.ballots_months'"
    statement = f"UPDATE {table} SET {change}"  # noqa: S608
    write(lambda conn: conn.exec_driver_sql(statement, (text,)))
    assert "Không đọc được" in confirm_review(site.config, NIGHT)
    yield
    write(lambda conn: conn.exec_driver_sql(statement, ("12" if table == "ruling" else None,)))


CAUSES = [
    ("restore_unreviewed", restore),
    ("clock_unreviewed", partial(jump, 8)),
    ("clock_unreviewed", partial(jump, -8)),
    ("retention_unreadable", partial(damage, "ruling", '"120 months"')),
    ("retention_unreadable", partial(damage, "ruling", "1x0")),
    ("retention_unreadable", partial(damage, "kept_recording", '{"na')),
    ("retention_unreadable", partial(damage, "disposal", "null")),
]


def paused_sides(pair: Pair, side: str) -> list[Installation]:
    """A cell also needs its committee's consent."""
    return list(pair) if side == "cell" else [pair[1]]


@pytest.mark.parametrize("item", ITEMS)
async def test_no_cause_lets_recordings_documents_or_ballots_be_destroyed(pair: Pair, item: str):
    side, kind = ITEMS[item]
    site = paused_sides(pair, side)[0]
    await from_snapshot(pair, approved, item)
    async with peer_client(site) as client:
        if item == "cell-recording":  # the committee first asks for a sample of the files
            await RecordingDestroyer(site.services, client).step()
            await settle(site)
        before = sorted(await files(site, kind))
        for paused in paused_sides(pair, side):
            for _, cause in CAUSES:
                with cause(paused):
                    await RecordingDestroyer(site.services, client).step()
                    await dispose_due(site.services, client)
                assert sorted(await files(site, kind)) == before != [], cause
        await RecordingDestroyer(site.services, client).step()
        await dispose_due(site.services, client)
    assert await files(site, kind) == []


async def test_no_cause_lets_classification_ballots_be_destroyed(pair: Pair):
    await from_snapshot(pair, created, None)
    for site in pair:
        write, cast = site.services.database.write_blocking, site.services.clock() - 400 * DAY
        write(ballots.add, SESSION, "box", "counted", "ballot", cast)
        write(ballots.keep_counted, "box", ["counted"], "classes")
        write(ballots.add, SESSION, "box", "uncounted", "ballot", cast)
        async with peer_client(site) as client:
            for paused in paused_sides(pair, site.config.installation_kind):
                kept = {"counted", "uncounted"} if paused is site else {"counted"}
                for _, cause in CAUSES:
                    with cause(paused):
                        await destroy_old_ballots(site.services, client)
                    assert write(ballots.hashes, "box") == kept, cause
            await destroy_old_ballots(site.services, client)
        assert write(ballots.hashes, "box") == set()


def with_backups(site: Installation) -> tuple[Config, Path]:
    folder = site.config.data_dir.with_name("backups")
    return replace(site.config, upkeep=replace(site.config.upkeep, backup_dir=folder)), folder


@contextmanager
def unreadable_backup(site: Installation) -> Iterator[None]:
    (file := with_backups(site)[1] / "keep.tar").write_bytes(b"cut short")
    yield
    file.unlink()


@pytest.mark.parametrize("act", ["nightly", "interim", "full disk"])
async def test_no_cause_lets_backups_be_pruned(
    cell_side: Installation, act: str, monkeypatch: pytest.MonkeyPatch
):
    config, folder = with_backups(cell_side)
    times = (NIGHT + timedelta(minutes=n) for n in range(99))
    for _ in range(3):
        scheduled.back_up(config, next(times), interim=True)
    (next(folder.glob("*-files")) / "unused").touch()

    def deletes() -> bool:
        before = set(folder.rglob("*"))
        if act == "full disk":
            monkeypatch.setattr(scheduled, "SPARE", 2**60)
            with pytest.raises(BackupFailed, match="không đủ chỗ"):
                scheduled.back_up(config, next(times))
        else:
            scheduled.back_up(config, next(times), interim=act == "interim")
        return not before <= set(folder.rglob("*"))

    for cause in (*(cause for _, cause in CAUSES), unreadable_backup):
        with cause(cell_side):
            assert not deletes(), cause
            [shown_by_check] = read_stored_status(config).gate_alarms
            assert "Máy tạm dừng" in shown_by_check
    assert deletes()
    assert not read_stored_status(config).gate_alarms


async def test_kept_backup_that_was_unreadable_for_a_night_still_restores(
    cell_side: Installation, tmp_path: Path
):
    config, folder = with_backups(cell_side)
    config.recording_dir.mkdir(exist_ok=True)
    (segment := config.recording_dir / "segment").write_text("sound")
    scheduled.back_up(config, NIGHT)
    shutil.copy(next(folder.glob("*.tar")), away := tmp_path / "away")
    (kept := folder / "keep-2026.tar").symlink_to(tmp_path / "mounted")  # root reads any mode
    (folder / "chibo-others-files").mkdir()
    (folder / "chibo-others-20270101-0230.tar").touch()
    segment.unlink()
    assert "không đọc được: keep-2026.tar." in scheduled.back_up(config, NIGHT + DAY / 24)
    away.rename(tmp_path / "mounted")
    assert "đang giữ 1 bản" in scheduled.back_up(config, NIGHT + DAY / 12)
    restore_backup(new := installation(tmp_path / "new"), kept, None)
    assert (new.recording_dir / "segment").read_text() == "sound"


async def test_every_cause_raises_its_alarm_until_it_ends(committee: Installation):
    async def alarms() -> set[str]:
        health = await check_health(committee.services, ProbeState(), NIGHT)
        return {alarm.code for alarm in evaluate_alarms(health, NIGHT)} & set(gate.REASONS)

    with patch("server.ops.monitoring.health_checks.TIMEOUT", 60):
        for code, cause in CAUSES:
            with cause(committee):
                assert await alarms() == {code}
            assert await alarms() == set()


async def test_monitor_keeps_gate_open_as_time_passes(committee: Installation):
    await committee.stop()
    services = build_core(committee.config)
    with closing(services.database):
        monitor = Monitor(services, ProbeState(), in_application=False)
        for days, expected in ((0, []), (6, []), (12, []), (20, ["clock_unreviewed"])):
            with clock_moved(days):
                await monitor.run_once(NIGHT)
                assert list(await services.database.read(gate.reasons)) == expected
    await committee.start()


def test_jump_needs_review_even_after_clock_returns(database: Database):
    for days, shut in ((0, False), (1, False), (400, True), (1, True), (2, True)):
        with clock_moved(days):
            assert bool(database.write_blocking(gate.reasons)) == shut
            database.write_blocking(gate.record_clock)
    database.write_blocking(gate.record_review)
    assert not database.write_blocking(gate.reasons)
