"""Scheduled and interim backups, their retention, and restoring backups of old releases."""

import datetime as dt
import fcntl
import hashlib
import os
import shutil
import sqlite3
from contextlib import closing, suppress
from dataclasses import replace
from pathlib import Path

import pytest
from sqlalchemy import select, text

from recording import packs
from recording.encryption import encryptor
from server.archive.queries import record_fixity_check
from server.base.keys import Keyring, KeysUnusable, create_key_files, new_id
from server.base.times import VIETNAM
from server.config import Config
from server.documents.reports.bundle import LOG, unpack_report
from server.federation.cell.attachments import may_forward
from server.federation.queries import attachments
from server.ops.backup import scheduled
from server.ops.backup.backup import files, restore_backup
from server.ops.backup.copy_marker import StillACopy
from server.ops.backup.pool import BackupPool
from server.ops.backup.queries import check_integrity
from server.ops.backup.reader import BackupArchive, BackupFailed
from server.ops.backup.restored_copy import confirm_review, take_over
from server.ops.backup.schedule import (
    CHANGED,
    back_up_when_due,
    backup_status,
    backups_to_keep,
    due,
    due_backup,
    note_change,
    record_interim,
    record_outcome,
)
from server.ops.backup.scheduled import back_up
from server.ops.condition import BackupStatus
from server.ops.launch import with_secrets
from server.oversight.verdict.documents import check_documents_against_log
from server.recordings.keys.age_key import identities_of, recipient_of_identity
from server.store import key_values, schema
from server.store.archive import stored_files
from server.store.composition import build_core
from server.store.database import Connection, Database
from server.store.federation import peers, restores, subjects
from server.store.meeting.sessions import GOING_ON
from server.store.tables.meeting import session
from server.verify.chain import read_log
from server.verify.findings import Findings
from tests.server.ops.installed import (
    HELD,
    NIGHT,
    PASSPHRASE,
    RELEASED,
    RESTORED_AT,
    installation,
    restore_at,
    restore_released_backup,
)
from tests.support.site import Site

DAY = dt.timedelta(days=1)


def test_backup_is_due_daily_or_immediately_after_missed_time() -> None:
    at, hour = dt.time(2, 30), dt.timedelta(hours=1)
    good = BackupStatus(NIGHT, "", NIGHT)
    assert due(NIGHT, at, BackupStatus())
    assert not due(NIGHT + DAY - hour, at, good)
    assert due(NIGHT + DAY, at, good)
    assert due(NIGHT + 9 * hour, at, BackupStatus(NIGHT - DAY, "", NIGHT - DAY))
    failed = BackupStatus(NIGHT - DAY, "Ổ đầy", NIGHT)
    assert [due(NIGHT + n * hour / 2, at, failed) for n in (1, 2)] == [False, True]


def test_backup_retention_thins_old_backups_and_keeps_recent() -> None:
    dates = [NIGHT + n * DAY for n in range(800)]
    retained = backups_to_keep(dates, 7)
    assert set(dates[-7:]) <= retained
    assert len(retained) <= 7 + 5 + 12
    assert min(retained) < dates[-1] - 300 * DAY
    assert backups_to_keep(dates[:5], 7) == set(dates[:5])


@pytest.fixture(scope="module")
def passphrase(tmp_path_factory: pytest.TempPathFactory) -> Path:
    file = tmp_path_factory.mktemp("passphrase") / "passphrase"
    file.write_text(PASSPHRASE)
    return file


@pytest.fixture(scope="module")
def restored(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return restore_released_backup(tmp_path_factory.mktemp("restored"))


@pytest.fixture
def config(restored: Path, tmp_path: Path) -> Config:
    """The settings of an installation restored from a released version's backup."""
    shutil.copytree(restored, tmp_path / "one")
    return installation(tmp_path / "one")


def test_backup_from_earlier_release_restores_intact(config: Config) -> None:
    database = Database(config.database_url)
    database.write_blocking(schema.require_current)
    assert database.write_blocking(check_integrity) == ""
    titles = database.write_blocking(
        lambda conn: list(conn.execute(text("SELECT title FROM session")))
    )
    database.close()
    assert ("Sinh hoạt thường kỳ tháng 12/2026",) in titles
    assert (config.data_dir / "blobs/report" / f"{HELD}-minutes.pdf").read_bytes()[:4] == b"%PDF"


def test_attachments_from_before_upgrade_are_not_sent_to_committee(config: Config) -> None:
    database = Database(config.database_url)
    (committee,) = database.write_blocking(peers.committees)
    query = subjects.REPORTED_SESSIONS.below(committee.id)
    sessions = database.write_blocking(lambda conn: conn.scalars(query).all())
    reported = database.write_blocking(attachments.reported, sessions)
    database.close()
    assert reported
    assert not any(map(may_forward, reported))


def test_report_from_earlier_release_regenerates_byte_for_byte(config: Config) -> None:
    """The old wording is kept, so that later rewording makes no old report look altered."""
    package = unpack_report((config.data_dir / "blobs/report" / f"{HELD}.zip").read_bytes())
    log = read_log(package.files[LOG].splitlines(), Findings())
    assert [row.level for row in check_documents_against_log(package, log)] == ["ok"]


async def test_restored_copy_refuses_to_start_before_take_over(config: Config) -> None:
    site = Site(config.data_dir)
    with pytest.raises(StillACopy, match="chibo take-over"):
        async with site.running():
            pass
    take_over(config, site.clock())
    async with Site(config.data_dir).running() as again:
        assert (await again.browser()("GET", "/healthz")).status_code == 200


def test_restored_copy_without_its_keys_refuses_take_over(config: Config, tmp_path: Path) -> None:
    saved = config.keys_dir.rename(tmp_path / "kept")
    for start in (take_over, lambda config, _: build_core(config)):
        with pytest.raises(KeysUnusable, match=r"chưa có khóa.*chibo replace-lost-keys"):
            start(config, NIGHT)
    with pytest.raises(KeysUnusable, match="chưa có khóa"):
        with_secrets({"CHIBO_DATA": str(config.data_dir)})
    assert not config.keys_dir.exists()
    create_key_files(config.keys_dir, new_id())
    with pytest.raises(KeysUnusable, match="của máy chủ khác"):
        take_over(config, NIGHT)
    shutil.rmtree(config.keys_dir)
    saved.rename(config.keys_dir)
    assert "thay máy gốc" in take_over(config, NIGHT)


def outcome(config: Config) -> BackupStatus:
    database = Database(config.database_url)
    status = database.write_blocking(backup_status)
    database.close()
    return status


def test_nightly_backups_are_restorable_and_deduplicate_recordings(
    config: Config, tmp_path: Path
) -> None:
    assert "khôi phục thử" in back_up(config, NIGHT)
    back_up(config, NIGHT + DAY)
    folder = tmp_path / "one/backups"
    archives = sorted(folder.glob("*.tar"))
    assert len(archives) == 2
    segment = next(config.recording_dir.rglob("*.webm"))
    copies = [path for path in folder.rglob("*") if path.is_file() and path not in archives]
    assert [path.read_bytes() for path in copies].count(segment.read_bytes()) == 1
    assert outcome(config) == BackupStatus(None, "", NIGHT + DAY)

    new = installation(tmp_path / "two")
    restore_backup(new, archives[1], None)
    assert next(new.recording_dir.rglob("*.webm")).read_bytes() == segment.read_bytes()


def test_backup_during_packing_has_every_segment(
    config: Config, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    folder, store = config.recording_dir / HELD / "segments", BackupPool.store
    contents = {path.name: path.read_bytes() for path in folder.iterdir()}
    digests = {name: hashlib.sha256(data).hexdigest() for name, data in contents.items()}

    def pack_first(pool: BackupPool, name: str, path: Path) -> str:
        if path.parent == folder:
            packs.pack(folder, digests)
        return store(pool, name, path)

    monkeypatch.setattr(BackupPool, "store", pack_first)
    back_up(config, NIGHT)
    new = installation(tmp_path / "two")
    restore_backup(new, next(tmp_path.glob("one/backups/*.tar")), None)
    members = packs.members(new.recording_dir / HELD / "segments")
    assert {name: member.read() for name, member in members.items()} == contents != {}


def test_large_backup_rereads_new_files_at_once_and_old_files_in_turn(
    config: Config, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("server.ops.backup.pool.REREAD_BYTES", 1)
    monkeypatch.setattr("server.ops.backup.pool.MAX_NIGHTS", 4)
    read, open_file = list[str](), BackupArchive.file

    def noting(archive: BackupArchive, name: str):
        if not name.startswith("database/"):
            read.append(name)
        return open_file(archive, name)

    monkeypatch.setattr(BackupArchive, "file", noting)
    names = [name for name, _ in files(config)]
    for _, path in files(config):  # equal files of different times are copied every night
        os.utime(path, (0, 0))
    back_up(config, NIGHT)
    assert read == names
    for night in range(1, 5):
        back_up(config, NIGHT + night * DAY)
    assert sorted(read) == sorted(2 * names)


def test_backup_gets_its_name_only_after_it_is_read_back(
    config: Config, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """After a crash, the next backup trusts the files of every archive that it finds."""
    counts, open_file = set[int](), BackupArchive.file

    def counting(archive: BackupArchive, name: str):
        counts.add(len(list(tmp_path.glob("one/backups/*.tar"))))
        return open_file(archive, name)

    monkeypatch.setattr(BackupArchive, "file", counting)
    back_up(config, NIGHT)
    assert counts == {0}
    assert len(list(tmp_path.glob("one/backups/*.tar"))) == 1


async def test_worker_backs_up_once_when_due(
    config: Config, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("CHIBO_DATA", str(config.data_dir))
    monkeypatch.setenv("CHIBO_BACKUP_DIR", str(tmp_path / "one/backups"))
    services = build_core(config)
    for _ in range(2):
        await back_up_when_due(services)
    services.database.close()
    assert len(list((tmp_path / "one/backups").glob("*.tar"))) == 1
    assert outcome(config).problem == ""


async def test_worker_makes_interim_backup_only_after_changes(
    config: Config, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    folder, now = tmp_path / "one/backups", dt.datetime.now(dt.UTC)
    monkeypatch.setenv("CHIBO_DATA", str(config.data_dir))
    monkeypatch.setenv("CHIBO_BACKUP_DIR", str(folder))
    upkeep = replace(config.upkeep, backup_at=(now + DAY / 2).astimezone(VIETNAM).time())
    services = build_core(replace(config, upkeep=upkeep))
    with closing(services.database):
        await services.database.write(record_outcome, "", now - DAY / 12)
        await back_up_when_due(services)
        assert not folder.exists()
        for _ in range(2):
            await note_change(services)
            await back_up_when_due(services)
    assert ["interim" in path.name for path in folder.glob("*.tar")] == [True]


@pytest.mark.parametrize(
    ("overlapping", "minutes"), [(True, [0, 58, 73]), (False, [0, 15, 30, 45, 60])]
)
def test_many_closing_sessions_trigger_few_interim_backups(
    config: Config, overlapping: bool, minutes: list[int]
) -> None:
    closes = {round(n * 2.5) for n in range(24)}

    def evening(conn: Connection) -> dict[int, str]:
        backups = {}
        record_outcome(conn, "", NIGHT)
        conn.execute(session.update().values(stage="closed", closed_at=None))
        change = session.update().filter_by(id=HELD)
        for minute in range(300):
            now = NIGHT + DAY / 2 + dt.timedelta(minutes=minute)
            if minute in closes:
                stage = GOING_ON[0] if overlapping and minute < max(closes) else "closed"
                conn.execute(change.values(stage=stage))
                closed = {"cell_id": conn.scalar(select(session.c.cell_id)), "stage": "closed"}
                times = dict.fromkeys(("starts_at", "created_at", "closed_at"), now)
                conn.execute(session.insert().values(id=new_id(), mode="online", **closed, **times))
                key_values.put(conn, CHANGED, {}, now)
            if kind := due_backup(conn, now, NIGHT.time()):
                backups[minute] = kind
                record_interim(conn, "", now)
        return backups

    with closing(Database(config.database_url)) as database:
        assert database.write_blocking(evening) == dict.fromkeys(minutes, "interim")


def test_interim_backups_restore_fully_and_are_deleted_by_nightly_backup(
    config: Config, tmp_path: Path
) -> None:
    folder, new = tmp_path / "one/backups", installation(tmp_path / "two")
    back_up(config, NIGHT)
    for hour in range(1, 6):
        (config.recording_dir / "later").write_text("x" * hour)
        back_up(config, NIGHT + hour * DAY / 24, interim=True)
    archives = sorted(folder.glob("*.tar"))
    assert [path.stem[-4:] for path in archives] == ["0230", "0530", "0630", "0730"]
    restore_backup(new, archives[-1], None)
    before, after = ({name: path.read_bytes() for name, path in files(at)} for at in (config, new))
    assert before == after
    back_up(config, NIGHT + DAY)
    assert [path.stem[-4:] for path in folder.glob("*.tar")] == ["0230", "0230"]


def test_interim_backup_neither_verifies_old_files_nor_clears_alarm(config: Config, tmp_path: Path):
    back_up(config, NIGHT)
    pooled = max((tmp_path / "one/backups").glob("*-files/*/*"), key=os.path.getsize)
    stats = pooled.stat()
    pooled.write_bytes(bytes(stats.st_size))
    os.utime(pooled, ns=(stats.st_atime_ns, stats.st_mtime_ns))
    (config.recording_dir / "link").symlink_to(tmp_path / "unmounted")
    with pytest.raises(BackupFailed):
        back_up(config, NIGHT + DAY / 4, interim=True)
    (config.recording_dir / "link").unlink()
    back_up(config, NIGHT + DAY / 2, interim=True)
    assert outcome(config).problem
    with pytest.raises(BackupFailed, match="đã bị thay đổi"):
        back_up(config, NIGHT + DAY)


def test_later_backup_in_same_minute_replaces_earlier(config: Config, tmp_path: Path) -> None:
    for seconds in (0, 10, 20):
        back_up(config, NIGHT + dt.timedelta(seconds=seconds), interim=not seconds)
    (left,) = (tmp_path / "one/backups").glob("*.tar")
    assert left.stem.endswith("023020")


def test_restore_forgets_the_failure_of_an_earlier_backup(config: Config, tmp_path: Path) -> None:
    with closing(Database(config.database_url)) as database:
        database.write_blocking(record_outcome, "Ổ đầy", NIGHT - DAY)
    back_up(config, NIGHT)
    (tar,), new = (tmp_path / "one/backups").glob("*.tar"), installation(tmp_path / "two")
    restore_backup(new, tar, None)
    assert outcome(new).problem == ""


def test_restore_of_truncated_backup_fails_naming_the_file(tmp_path: Path) -> None:
    whole = RELEASED.read_bytes()
    (tmp_path / "half.tar").write_bytes(whole[: len(whole) // 2])
    with pytest.raises(BackupFailed, match=r"half\.tar bị cụt"):
        restore_backup(installation(tmp_path), tmp_path / "half.tar", None)


def test_take_over_lists_sessions_possibly_held_since_backup(config: Config) -> None:
    with closing(Database(config.database_url)) as database:
        summoned = "UPDATE session SET stage = 'convened' WHERE id = :id"
        database.write_blocking(lambda conn: conn.execute(text(summoned), {"id": HELD}))
    output = take_over(config, NIGHT + 400 * DAY)
    assert "mà máy này không biết: Sinh hoạt thường kỳ" in output


def test_corrupt_file_in_backup_raises_alarm_and_is_repaired_in_same_run(
    config: Config, tmp_path: Path
) -> None:
    back_up(config, NIGHT)
    segment = next(config.recording_dir.rglob("*.webm")).read_bytes()
    folder = tmp_path / "one/backups"
    copy = next(p for p in folder.rglob("*") if p.is_file() and p.read_bytes() == segment)
    changed, times = bytes([segment[0] ^ 1]) + segment[1:], copy.stat()
    copy.write_bytes(changed)
    os.utime(copy, ns=(times.st_atime_ns, times.st_mtime_ns))
    with pytest.raises(BackupFailed, match="bị thay đổi"):
        back_up(config, NIGHT + DAY)
    assert "bị thay đổi" in outcome(config).problem
    assert copy.read_bytes() == segment
    assert len(list(folder.glob("*.tar"))) == 2
    back_up(config, NIGHT + 2 * DAY)
    assert outcome(config).problem == ""


def test_backup_fails_if_session_event_log_was_altered_in_database(config: Config) -> None:
    file = config.data_dir / "chibo.db"
    with sqlite3.connect(file) as conn:
        conn.execute("UPDATE event SET actor = 'p99' WHERE seq = 7")
    conn.close()
    with pytest.raises(BackupFailed, match=f"{HELD}, line 7"):
        back_up(config, NIGHT)


def test_future_dated_backups_do_not_block_or_displace_new_ones(config: Config, tmp_path: Path):
    config = replace(config, upkeep=replace(config.upkeep, backup_keep=2))
    for days in (365, 366):
        back_up(config, NIGHT + days * DAY)
    for night in (NIGHT, NIGHT + DAY):
        assert due(night, dt.time(2, 30), outcome(config))
        back_up(config, night)
        assert not due(night - dt.timedelta(seconds=20), dt.time(2, 29), outcome(config))
    assert len(list((tmp_path / "one/backups").glob("*-2027*.tar"))) == 2


def test_renamed_backup_is_kept_and_restorable(config: Config, tmp_path: Path) -> None:
    config = replace(config, upkeep=replace(config.upkeep, backup_keep=1))
    back_up(config, NIGHT)
    (archive,) = (tmp_path / "one/backups").glob("*.tar")
    renamed = archive.rename(archive.with_stem(f"{archive.stem}-truoc-nang-cap"))
    next(config.recording_dir.rglob("*.webm")).unlink()
    back_up(config, NIGHT + DAY)
    new = installation(tmp_path / "two")
    restore_backup(new, renamed, None)
    assert list(new.recording_dir.rglob("*.webm"))


@pytest.mark.parametrize("which", [0, 1], ids=["an older one", "the last"])
def test_truncated_old_backup_fails_one_run_and_is_renamed_damaged(
    config: Config, tmp_path: Path, which: int
) -> None:
    folder = tmp_path / "one/backups"
    for days in (0, 1):
        back_up(config, NIGHT + days * DAY)
    cut = sorted(folder.glob("*.tar"))[which]
    os.truncate(cut, 100_000)
    with pytest.raises(BackupFailed, match=cut.stem):
        back_up(config, NIGHT + 2 * DAY)
    (only_in_cut := next(folder.glob("*-files")) / ("0" * 64)).touch()
    assert "đang giữ 3 bản" in back_up(config, NIGHT + 3 * DAY)
    assert only_in_cut.exists()
    cut.with_suffix(".damaged").unlink()
    back_up(config, NIGHT + 4 * DAY)
    assert not only_in_cut.exists()


def test_backups_from_before_a_restore_stay_while_files_are_damaged(config: Config) -> None:
    hour = dt.timedelta(hours=1)
    back_up(config, NIGHT)
    [first] = config.upkeep.backup_dir.glob("*.tar")
    with closing(Database(config.database_url)) as database:
        restore = restores.Restore(NIGHT + hour, NIGHT + 2 * hour)
        database.write_blocking(restores.append, restores.TAKEOVERS, restore)
        for hours, faults in ((3, ["Thiếu tệp"]), (4, [])):
            database.write_blocking(record_fixity_check, HELD, 1, faults, NIGHT)
            back_up(config, NIGHT + hours * hour)
            assert first.exists() == bool(faults)


def test_backup_is_refused_while_another_host_writes_to_the_folder(config: Config) -> None:
    config.upkeep.backup_dir.mkdir()
    back_up(config, NIGHT)
    with next(config.upkeep.backup_dir.glob(".*.lock")).open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        with pytest.raises(BackupFailed, match="lần sao lưu khác"):
            back_up(config, NIGHT + DAY)


def test_backup_succeeds_beside_archive_made_by_newer_release(
    config: Config, monkeypatch: pytest.MonkeyPatch
) -> None:
    with monkeypatch.context() as later:
        for module in ("backup", "reader"):
            later.setattr(f"server.ops.backup.{module}.head", lambda: "9999")
        back_up(config, NIGHT)
    assert "đang giữ 2 bản" in back_up(config, NIGHT + DAY)


@pytest.mark.parametrize("kind", ["recordings", "blobs"])
def test_unmounted_data_disk_fails_backup_and_keeps_last_good_one(
    config: Config, tmp_path: Path, kind: str
) -> None:
    config = replace(config, upkeep=replace(config.upkeep, backup_keep=1))
    database = Database(config.database_url)
    database.write_blocking(stored_files.put, f"report/{HELD}.zip", "0" * 64)
    database.close()
    back_up(config, NIGHT)
    folder = config.data_dir / kind
    disk = folder.rename(tmp_path / "disk")
    (folder / "meanwhile").mkdir(parents=True)
    (folder / "meanwhile/manifest.jsonl").write_text("{}")
    for hours in (1, 2, 3, 24):  # the good one stays, and one of each day beside it
        with pytest.raises(BackupFailed, match=str(folder)):
            back_up(config, NIGHT + dt.timedelta(hours=hours))
    assert len(list((tmp_path / "one/backups").glob("*.tar"))) == 3
    shutil.copytree(disk, folder, dirs_exist_ok=True)
    assert "đang giữ 1 bản" in back_up(config, NIGHT + 3 * DAY)


def test_deliberately_deleted_files_do_not_fail_backup(config: Config) -> None:
    back_up(config, NIGHT)
    shutil.rmtree(config.recording_dir / HELD / "segments")
    shutil.rmtree(config.data_dir / "blobs")  # none of which the database lists
    assert "khôi phục thử" in back_up(config, NIGHT + DAY)


def test_deleting_old_backup_frees_space_for_next(
    config: Config, small_disk: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    config, size = replace(config, upkeep=replace(config.upkeep, backup_dir=small_disk)), 2**23
    for day, name in enumerate(("old", "kept")):
        (config.recording_dir / name).write_bytes(name.encode().ljust(size))
        monkeypatch.setattr(scheduled, "SPARE", 0)
        back_up(config, NIGHT + day * DAY, interim=name == "kept")
        (config.recording_dir / name).unlink()
    old, kept = sorted(small_disk.glob("*.tar"))
    kept = kept.rename(small_disk / "kept.tar")
    monkeypatch.setattr(scheduled, "SPARE", shutil.disk_usage(small_disk).free + size // 2)
    with pytest.raises(BackupFailed, match="không đủ chỗ"):
        back_up(config, NIGHT + 2 * DAY)
    old.unlink()
    back_up(config, NIGHT + 2 * DAY)
    restore_backup(new := installation(tmp_path / "two"), kept, None)
    assert (new.recording_dir / "kept").stat().st_size == size


def test_newest_backup_sorts_last_after_clock_is_set_back(config: Config, tmp_path: Path) -> None:
    for hour in (8, 9, 3):
        (config.recording_dir / "hour").write_text("x" * hour)
        back_up(config, NIGHT + hour * DAY / 24, interim=True)
    latest = max((tmp_path / "one/backups").glob("*.tar"))
    restore_backup(new := installation(tmp_path / "two"), latest, None)
    assert (new.recording_dir / "hour").read_text() == "xxx"


def test_rotation_keeps_last_interim_backup_containing_since_lost_recordings(
    config: Config, tmp_path: Path
) -> None:
    shutil.rmtree(config.recording_dir)
    back_up(config, NIGHT)
    (config.recording_dir / "today").mkdir(parents=True)
    (config.recording_dir / "today/manifest.jsonl").write_text("recorded")
    back_up(config, NIGHT + DAY / 24, interim=True)
    shutil.rmtree(config.recording_dir)
    for hour in (2, 3, 4, 5, 24):
        with suppress(BackupFailed):
            back_up(config, NIGHT + hour * DAY / 24, interim=hour < 24)
        assert str(config.recording_dir) in outcome(config).problem
    archives = sorted((tmp_path / "one/backups").glob("*-interim-*.tar"))
    assert [path.stem[-4:] for path in archives] == ["0330", "0530", "0630", "0730"]
    restore_backup(new := installation(tmp_path / "two"), archives[0], None)
    assert (new.recording_dir / "today/manifest.jsonl").read_text() == "recorded"


def test_no_backup_is_pruned_until_the_restore_is_reviewed(tmp_path: Path, passphrase: Path):
    restore_at(RESTORED_AT, config := installation(tmp_path / "one"), RELEASED, passphrase)
    with pytest.raises(StillACopy):
        confirm_review(config, NIGHT)
    assert "take-over --reviewed" in take_over(config, NIGHT)
    for hours in range(4):
        back_up(config, NIGHT + dt.timedelta(hours=hours), interim=True)
    back_up(config, NIGHT + DAY)
    assert len(list(config.upkeep.backup_dir.glob("*.tar"))) == 5

    confirm_review(config, NIGHT, without_peers=True)
    back_up(config, NIGHT + 2 * DAY)
    assert len(list(config.upkeep.backup_dir.glob("*.tar"))) == 2


def test_backups_newer_than_the_restored_one_are_never_pruned(config: Config):
    later_work = config.recording_dir / HELD / "later"
    later_work.write_bytes(b"recorded after the backup")
    back_up(config, NIGHT)
    back_up(config, NIGHT + dt.timedelta(hours=1), interim=True)
    nightly, interim = sorted(config.upkeep.backup_dir.glob("*.tar"))
    later_work.unlink()

    # The restored server makes its first backups in the minute of the old server's last one.
    now = NIGHT + dt.timedelta(hours=1, seconds=20)
    take_over(config, now)
    confirm_review(config, now, without_peers=True)
    for seconds in range(1, 5):
        back_up(config, now + dt.timedelta(seconds=seconds), interim=True)
    summary = back_up(config, now + dt.timedelta(seconds=5))

    assert f": {nightly.name}, {interim.name}." in summary
    assert len(list(config.upkeep.backup_dir.glob("*.tar"))) == 3
    again = installation(config.data_dir.with_name("again"))
    restore_backup(again, interim, None)
    assert (again.recording_dir / HELD / "later").read_bytes() == b"recorded after the backup"


def test_name_shows_which_of_two_backups_in_one_minute_is_later(config: Config):
    back_up(config, NIGHT)
    back_up(config, NIGHT + dt.timedelta(seconds=30), interim=True)
    assert any(config.upkeep.backup_dir.glob("*-interim-20270301-023030.tar"))


def test_backups_newer_than_one_that_an_earlier_release_restored_are_kept(config: Config):
    take_over(config, NIGHT - 2 * DAY)
    confirm_review(config, NIGHT - 2 * DAY, without_peers=True)
    back_up(config, NIGHT, interim=True)
    (newer,) = config.upkeep.backup_dir.glob("*.tar")
    with closing(Database(config.database_url)) as database:
        restore = restores.Restore(NIGHT - DAY, NIGHT + DAY)
        database.write_blocking(restores.append, restores.RESTORES, restore)

    assert newer.name in back_up(config, NIGHT + 2 * DAY)
    assert newer.exists()


def pack_segments(config: Config) -> None:
    folder = config.recording_dir / HELD / "segments"
    packs.pack(
        folder, {p.name: hashlib.sha256(p.read_bytes()).hexdigest() for p in folder.iterdir()}
    )


@pytest.mark.parametrize(
    "pattern", ["*.webm", "packs/*", "manifest.jsonl", "key.age", f"{HELD}.zip"]
)
def test_backup_with_last_copy_of_a_file_stays_until_repair(config: Config, pattern: str):
    if pattern == "packs/*":
        pack_segments(config)
    [identity] = identities_of(config, Keyring.open(config.keys_dir))
    wrapped = encryptor(recipient_of_identity(identity))(b"session key")
    (config.recording_dir / HELD / "key.age").write_bytes(wrapped)
    file = next(config.data_dir.rglob(pattern))
    data, hour = file.read_bytes(), DAY / 24
    with closing(Database(config.database_url)) as database:
        digest = hashlib.sha256(data).hexdigest()
        database.write_blocking(stored_files.put, f"report/{file.name}", digest)
    back_up(config, NIGHT)
    [first] = config.upkeep.backup_dir.glob("*.tar")
    file.write_bytes(b"" if pattern == "packs/*" else data[: len(data) // 2])
    assert f"Giữ lại {first.name}" in back_up(config, NIGHT + hour)
    assert next(config.upkeep.backup_dir.rglob(digest)).read_bytes() == data
    file.write_bytes(data)
    if pattern == "*.webm":
        pack_segments(config)
    assert "đang giữ 1 bản" in back_up(config, NIGHT + 2 * hour)


def test_backup_that_could_not_be_compared_is_kept(config: Config, monkeypatch):
    back_up(config, NIGHT)
    [first] = config.upkeep.backup_dir.glob("*.tar")
    compare = scheduled._Series._last_copies

    def compare_while_it_is_away(series, old):
        away = first.replace(first.with_suffix(".away"))
        kept = compare(series, old)
        away.replace(first)
        return kept

    with monkeypatch.context() as patch:
        patch.setattr(scheduled._Series, "_last_copies", compare_while_it_is_away)
        back_up(config, NIGHT + DAY / 24)
    assert first.exists()
    back_up(config, NIGHT + DAY / 12)
    assert not first.exists()


def test_backup_folder_that_lost_all_backups_raises_alarm(config: Config):
    back_up(config, NIGHT)
    shutil.rmtree(config.upkeep.backup_dir)
    with pytest.raises(BackupFailed, match="đã gắn chưa"):
        back_up(config, NIGHT + DAY)
    assert any(config.upkeep.backup_dir.glob("*.tar"))


def test_backup_folder_inside_recordings_is_not_backed_up(config: Config):
    config = replace(config, upkeep=replace(config.upkeep, backup_dir=config.recording_dir / "b"))
    before = list(files(config))
    back_up(config, NIGHT)
    assert list(files(config)) == before
