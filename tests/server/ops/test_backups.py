"""That a record outlives disks, upgrades and years: scheduled backups, copies, the way back."""

import datetime as dt
import os
import shutil
import sqlite3
from contextlib import closing, suppress
from dataclasses import replace
from pathlib import Path

import pytest
from sqlalchemy import select, text

from server.base.keys import KeysUnusable, create_key_files, new_id
from server.base.times import VIETNAM
from server.cli import main
from server.config import Config
from server.documents.reports.bundle import LOG, unpack_report
from server.federation.cell.attachments import may_forward
from server.ops.backup import scheduled
from server.ops.backup.backup import files, restore_backup
from server.ops.backup.reader import BackupFailed
from server.ops.backup.restored_copy import StillACopy, take_over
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
from server.store import key_values, schema
from server.store.archive import stored_files
from server.store.composition import build_core
from server.store.database import Connection, Database
from server.store.federation import attachments, peers, subjects
from server.store.meeting.sessions import GOING_ON
from server.store.ops.integrity import check_integrity
from server.store.tables.main import session
from server.verify.chain import read_log
from server.verify.findings import Findings
from tests.server.ops.installed import installation
from tests.support.site import Site

RELEASED = Path(__file__).parent / "released-b18afb3.tar.xz"  # made by that commit's `chibo backup`
PASSPHRASE = "chibo release check, everybody here is fictional"
HELD = "dxwsrc73jt6bjyonlpku"  # a session in it
NIGHT = dt.datetime(2027, 3, 1, 2, 30, tzinfo=VIETNAM)
DAY = dt.timedelta(days=1)


def test_one_a_day_at_its_hour_or_as_soon_as_the_server_is_back() -> None:
    at, hour = dt.time(2, 30), dt.timedelta(hours=1)
    good = BackupStatus(NIGHT, "", NIGHT)
    assert due(NIGHT, at, BackupStatus())
    assert not due(NIGHT + DAY - hour, at, good)
    assert due(NIGHT + DAY, at, good)
    assert due(NIGHT + 9 * hour, at, BackupStatus(NIGHT - DAY, "", NIGHT - DAY))
    failed = BackupStatus(NIGHT - DAY, "Ổ đầy", NIGHT)
    assert [due(NIGHT + n * hour / 2, at, failed) for n in (1, 2)] == [False, True]


def test_old_ones_become_fewer_and_a_pause_loses_nothing() -> None:
    made = [NIGHT + n * DAY for n in range(800)]
    stay = backups_to_keep(made, 7)
    assert set(made[-7:]) <= stay
    assert len(stay) <= 7 + 5 + 12
    assert min(stay) < made[-1] - 300 * DAY
    assert backups_to_keep(made[:5], 7) == set(made[:5])


@pytest.fixture(scope="module")
def passphrase(tmp_path_factory: pytest.TempPathFactory) -> Path:
    file = tmp_path_factory.mktemp("passphrase") / "passphrase"
    file.write_text(PASSPHRASE)
    return file


@pytest.fixture(scope="module")
def restored(tmp_path_factory: pytest.TempPathFactory, passphrase: Path) -> Path:
    folder = tmp_path_factory.mktemp("restored")
    restore_backup(installation(folder), RELEASED, passphrase)
    return folder


@pytest.fixture
def config(restored: Path, tmp_path: Path) -> Config:
    """An installation as the released version left it."""
    shutil.copytree(restored, tmp_path / "one")
    return installation(tmp_path / "one")


def test_a_backup_of_the_released_version_opens_whole(config: Config) -> None:
    database = Database(config.database_url)
    database.write_blocking(schema.require_current)
    assert database.write_blocking(check_integrity) == ""
    titles = database.write_blocking(
        lambda conn: list(conn.execute(text("SELECT title FROM session")))
    )
    database.close()
    assert ("Sinh hoạt thường kỳ tháng 12/2026",) in titles
    assert (config.data_dir / "blobs/report" / f"{HELD}-minutes.pdf").read_bytes()[:4] == b"%PDF"


def test_an_upgrade_sends_up_no_paper_that_was_attached_before_it(config: Config) -> None:
    database = Database(config.database_url)
    (committee,) = database.write_blocking(peers.committees)
    sessions = database.write_blocking(subjects.reported_sessions, committee.id)
    reported = database.write_blocking(attachments.reported, sessions)
    database.close()
    assert reported
    assert not any(map(may_forward, reported))


def test_what_the_released_version_sealed_is_made_anew_to_the_byte(config: Config) -> None:
    """Reworded since: the sentences of then are kept, so that no old report looks altered."""
    package = unpack_report((config.data_dir / "blobs/report" / f"{HELD}.zip").read_bytes())
    log = read_log(package.files[LOG].splitlines(), Findings())
    assert [one.level for one in check_documents_against_log(package, log)] == ["ok"]


async def test_a_restored_copy_asks_before_it_acts(config: Config) -> None:
    site = Site(config.data_dir)
    with pytest.raises(StillACopy, match="chibo take-over"):
        async with site.running():
            pass
    take_over(config, site.clock())
    async with Site(config.data_dir).running() as again:
        assert (await again.browser()("GET", "/healthz")).status_code == 200


def test_a_copy_without_its_keys_neither_takes_over_nor_makes_new_ones(
    config: Config, tmp_path: Path
) -> None:
    kept = config.keys_dir.rename(tmp_path / "kept")
    for begins in (take_over, lambda config, _: build_core(config)):
        with pytest.raises(KeysUnusable, match=r"chưa có khóa.*chibo replace-lost-keys"):
            begins(config, NIGHT)
    with pytest.raises(KeysUnusable, match="chưa có khóa"):
        with_secrets({"CHIBO_DATA": str(config.data_dir)})
    assert not config.keys_dir.exists()
    create_key_files(config.keys_dir, new_id())
    with pytest.raises(KeysUnusable, match="của máy chủ khác"):
        take_over(config, NIGHT)
    shutil.rmtree(config.keys_dir)
    kept.rename(config.keys_dir)
    assert "thay máy gốc" in take_over(config, NIGHT)


def outcome(config: Config) -> BackupStatus:
    database = Database(config.database_url)
    found = database.write_blocking(backup_status)
    database.close()
    return found


def test_every_night_a_backup_that_restores_and_recordings_only_once(
    config: Config, tmp_path: Path, passphrase: Path
) -> None:
    assert "khôi phục thử" in back_up(config, NIGHT)
    with_keys = replace(config.upkeep, backup_passphrase_file=passphrase)
    back_up(replace(config, upkeep=with_keys), NIGHT + DAY)
    folder = tmp_path / "one/backups"
    archives = sorted(folder.glob("*.tar"))
    assert len(archives) == 2
    segment = next(config.recording_dir.rglob("*.webm"))
    copies = [path for path in folder.rglob("*") if path.is_file() and path not in archives]
    assert [path.read_bytes() for path in copies].count(segment.read_bytes()) == 1
    assert outcome(config) == BackupStatus(NIGHT + DAY, "", NIGHT + DAY)

    new = installation(tmp_path / "two")
    restore_backup(new, archives[1], passphrase)
    assert next(new.recording_dir.rglob("*.webm")).read_bytes() == segment.read_bytes()
    assert (new.keys_dir / "seal.pem").read_bytes() == (config.keys_dir / "seal.pem").read_bytes()


async def test_the_worker_backs_up_when_it_is_due_and_then_rests(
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


async def test_the_worker_copies_a_changed_database_after_an_hour_and_an_idle_one_never(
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
def test_24_closes_in_an_hour_share_a_few_interim_backups(
    config: Config, overlapping: bool, minutes: list[int]
) -> None:
    closes = {round(n * 2.5) for n in range(24)}

    def evening(conn: Connection) -> dict[int, str]:
        made = {}
        record_outcome(conn, "", NIGHT)
        conn.execute(session.update().values(stage="closed", closed_at=None))
        held = session.update().filter_by(id=HELD)
        for minute in range(300):
            now = NIGHT + DAY / 2 + dt.timedelta(minutes=minute)
            if minute in closes:
                stage = GOING_ON[0] if overlapping and minute < max(closes) else "closed"
                conn.execute(held.values(stage=stage))
                closed = {"cell_id": conn.scalar(select(session.c.cell_id)), "stage": "closed"}
                times = dict.fromkeys(("starts_at", "created_at", "closed_at"), now)
                conn.execute(session.insert().values(id=new_id(), mode="online", **closed, **times))
                key_values.put(conn, CHANGED, {}, now)
            if kind := due_backup(conn, now, NIGHT.time()):
                made[minute] = kind
                record_interim(conn, "", now)
        return made

    with closing(Database(config.database_url)) as database:
        assert database.write_blocking(evening) == dict.fromkeys(minutes, "interim")


def test_interim_backups_restore_whole_and_give_way_to_the_next_night(
    config: Config, tmp_path: Path
) -> None:
    folder, new = tmp_path / "one/backups", installation(tmp_path / "two")
    back_up(config, NIGHT)
    for hour in range(1, 6):
        (config.recording_dir / "later").write_text("x" * hour)
        back_up(config, NIGHT + hour * DAY / 24, interim=True)
    made = sorted(folder.glob("*.tar"))
    assert [path.stem[-4:] for path in made] == ["0230", "0530", "0630", "0730"]
    restore_backup(new, made[-1], None)
    before, after = ({name: path.read_bytes() for name, path in files(at)} for at in (config, new))
    assert before == after
    back_up(config, NIGHT + DAY)
    assert [path.stem[-4:] for path in folder.glob("*.tar")] == ["0230", "0230"]


def test_an_interim_backup_leaves_old_files_and_the_end_of_an_alarm_to_the_night(
    config: Config, tmp_path: Path
) -> None:
    back_up(config, NIGHT)
    pooled = max((tmp_path / "one/backups").glob("*-files/*/*"), key=os.path.getsize)
    seen = pooled.stat()
    pooled.write_bytes(bytes(seen.st_size))
    os.utime(pooled, ns=(seen.st_atime_ns, seen.st_mtime_ns))
    (config.recording_dir / "link").symlink_to(tmp_path / "unmounted")
    with pytest.raises(BackupFailed):
        back_up(config, NIGHT + DAY / 4, interim=True)
    (config.recording_dir / "link").unlink()
    back_up(config, NIGHT + DAY / 2, interim=True)
    assert outcome(config).problem
    with pytest.raises(BackupFailed, match="đã bị thay đổi"):
        back_up(config, NIGHT + DAY)


def test_two_in_one_minute_are_no_fault_and_the_later_one_stays(
    config: Config, tmp_path: Path
) -> None:
    for seconds in (0, 20):
        back_up(config, NIGHT + dt.timedelta(seconds=seconds))
    (left,) = (tmp_path / "one/backups").glob("*.tar")
    assert left.stem.endswith("023020")


def test_a_restored_machine_knows_the_backup_it_came_from_and_no_older_trouble(
    config: Config, tmp_path: Path
) -> None:
    with closing(Database(config.database_url)) as database:
        database.write_blocking(record_outcome, "Ổ đầy", NIGHT - DAY)
    back_up(config, NIGHT)
    (made,), new = (tmp_path / "one/backups").glob("*.tar"), installation(tmp_path / "two")
    restore_backup(new, made, None)
    assert outcome(new).good_at
    assert outcome(new).problem == ""


def test_a_backup_that_was_copied_by_half_is_called_so(tmp_path: Path) -> None:
    whole = RELEASED.read_bytes()
    (tmp_path / "half.tar").write_bytes(whole[: len(whole) // 2])
    with pytest.raises(BackupFailed, match=r"half\.tar bị cụt"):
        restore_backup(installation(tmp_path), tmp_path / "half.tar", None)


def test_who_takes_over_is_told_which_sessions_may_have_been_held_since(config: Config) -> None:
    with closing(Database(config.database_url)) as database:
        summoned = "UPDATE session SET stage = 'convened' WHERE id = :id"
        database.write_blocking(lambda conn: conn.execute(text(summoned), {"id": HELD}))
    said = take_over(config, NIGHT + 400 * DAY)
    assert "mà máy này không biết: Sinh hoạt thường kỳ" in said


def test_a_backup_by_hand_counts(
    config: Config, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("CHIBO_DATA", str(config.data_dir))
    assert main(["backup", str(tmp_path / "by-hand.tar")]) == 0
    assert outcome(config).good_at


def test_a_rotten_backup_is_told_of_and_mended_by_the_next(config: Config, tmp_path: Path) -> None:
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
    assert outcome(config).good_at == NIGHT
    back_up(config, NIGHT + 2 * DAY)
    assert outcome(config).problem == ""
    assert copy.read_bytes() == segment


def test_a_database_that_is_damaged_makes_no_good_backup(config: Config) -> None:
    file = config.data_dir / "chibo.db"
    with sqlite3.connect(file) as conn:
        conn.execute("UPDATE event SET actor = 'p99' WHERE seq = 7")
    conn.close()
    with pytest.raises(BackupFailed, match=f"{HELD}, line 7"):
        back_up(config, NIGHT)


def test_a_clock_that_was_ahead_neither_stops_backups_nor_thins_them(
    config: Config, tmp_path: Path
) -> None:
    config = replace(config, upkeep=replace(config.upkeep, backup_keep=2))
    for days in (365, 366):
        back_up(config, NIGHT + days * DAY)
    for night in (NIGHT, NIGHT + DAY):
        assert due(night, dt.time(2, 30), outcome(config))
        back_up(config, night)
        assert not due(night - dt.timedelta(seconds=20), dt.time(2, 29), outcome(config))
    assert len(list((tmp_path / "one/backups").glob("*-2027*.tar"))) == 2


def test_a_backup_that_the_operator_renamed_stays_and_restores(
    config: Config, tmp_path: Path
) -> None:
    config = replace(config, upkeep=replace(config.upkeep, backup_keep=1))
    back_up(config, NIGHT)
    (made,) = (tmp_path / "one/backups").glob("*.tar")
    kept = made.rename(made.with_stem(f"{made.stem}-truoc-nang-cap"))
    next(config.recording_dir.rglob("*.webm")).unlink()
    back_up(config, NIGHT + DAY)
    new = installation(tmp_path / "two")
    restore_backup(new, kept, None)
    assert list(new.recording_dir.rglob("*.webm"))


@pytest.mark.parametrize("which", [0, 1], ids=["an older one", "the last"])
def test_a_backup_that_is_cut_short_is_told_of_once_and_stops_no_other(
    config: Config, tmp_path: Path, which: int
) -> None:
    folder = tmp_path / "one/backups"
    for days in (0, 1):
        back_up(config, NIGHT + days * DAY)
    cut = sorted(folder.glob("*.tar"))[which]
    os.truncate(cut, 100_000)
    with pytest.raises(BackupFailed, match=cut.stem):
        back_up(config, NIGHT + 2 * DAY)
    assert "đang giữ 3 bản" in back_up(config, NIGHT + 3 * DAY)
    assert cut.with_suffix(".damaged").exists()


def test_backups_go_on_after_the_way_back_from_an_upgrade(
    config: Config, monkeypatch: pytest.MonkeyPatch
) -> None:
    with monkeypatch.context() as later:
        for module in ("backup", "reader"):
            later.setattr(f"server.ops.backup.{module}.head", lambda: "9999")
        back_up(config, NIGHT)
    assert "đang giữ 2 bản" in back_up(config, NIGHT + DAY)


@pytest.mark.parametrize("kind", ["recordings", "blobs"])
def test_a_disk_that_is_not_mounted_makes_no_good_backup_and_costs_no_old_one(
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


def test_what_was_removed_on_purpose_is_not_missed(config: Config) -> None:
    back_up(config, NIGHT)
    shutil.rmtree(config.recording_dir / HELD / "segments")
    shutil.rmtree(config.data_dir / "blobs")  # none of which the database lists
    assert "khôi phục thử" in back_up(config, NIGHT + DAY)


def test_deleting_an_old_backup_makes_room_on_a_full_disk(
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


def test_after_the_clock_is_set_back_the_latest_name_has_the_latest_data(
    config: Config, tmp_path: Path
) -> None:
    for hour in (8, 9, 3):
        (config.recording_dir / "hour").write_text("x" * hour)
        back_up(config, NIGHT + hour * DAY / 24, interim=True)
    latest = max((tmp_path / "one/backups").glob("*.tar"))
    restore_backup(new := installation(tmp_path / "two"), latest, None)
    assert (new.recording_dir / "hour").read_text() == "xxx"


def test_a_lost_recordings_disk_does_not_displace_the_interim_backup_that_has_its_files(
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
    made = sorted((tmp_path / "one/backups").glob("*-interim-*.tar"))
    assert [path.stem[-4:] for path in made] == ["0330", "0530", "0630", "0730"]
    restore_backup(new := installation(tmp_path / "two"), made[0], None)
    assert (new.recording_dir / "today/manifest.jsonl").read_text() == "recorded"
