"""Backups of an installation with a passphrase, and its change from clear ones."""

import datetime as dt
import errno
import hashlib
import io
import shutil
import tarfile
from contextlib import closing
from pathlib import Path

import pyrage
import pytest

from recording import packs
from server.config import Config
from server.ops.backup.backup import files, restore_backup
from server.ops.backup.encryption import BackupKey, decrypted_size
from server.ops.backup.reader import BackupFailed, read_listing
from server.ops.backup.schedule import backup_status, due_backup, folder_on_data_disk
from server.ops.backup.scheduled import back_up, back_up_to_file
from server.ops.condition import HealthStatus, evaluate_alarms
from server.store import key_values
from server.store.archive import stored_files
from server.store.database import Database
from tests.server.ops.installed import (
    HELD,
    NIGHT,
    PASSPHRASE,
    installation,
    restore_released_backup,
    with_passphrase,
)
from tests.support.passphrases import cheap_passphrases

__all__ = ["cheap_passphrases"]
pytestmark = pytest.mark.usefixtures("cheap_passphrases")
DAY = dt.timedelta(days=1)


@pytest.fixture(scope="module")
def released(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return restore_released_backup(tmp_path_factory.mktemp("released"))


@pytest.fixture
def clear(released: Path, tmp_path: Path) -> Config:
    """An upgraded installation with a backup folder and no passphrase."""
    return installation(shutil.copytree(released, tmp_path / "one"))


@pytest.fixture
def config(clear: Config) -> Config:
    return with_passphrase(clear)


def query(config: Config, function, *arguments):
    with closing(Database(config.database_url)) as database:
        return database.write_blocking(function, *arguments)


def alarms(config: Config, now: dt.datetime) -> list[str]:
    health = HealthStatus(backups=query(config, backup_status))
    return [alarm.code for alarm in evaluate_alarms(health, now)]


def archives(config: Config) -> list[Path]:
    return sorted(config.upkeep.backup_dir.glob("*.tar"))


def contents(config: Config) -> dict[str, bytes]:
    return {name: path.read_bytes() for name, path in files(config)}


def pooled_file(config: Config, name: str) -> Path:
    digest = read_listing(archives(config)[0]).digests[name]
    return next(config.upkeep.backup_dir.rglob(digest))


def readable(config: Config) -> list[str]:
    """Returns what can be read in the backup folder: the database, and files by their names."""
    paths = config.upkeep.backup_dir.rglob("*")
    stored = b"".join(path.read_bytes() for path in paths if path.is_file())
    samples = {name: data[-60:] for name, data in contents(config).items() if data}
    samples["database"] = "Sinh hoạt thường kỳ".encode()
    return [name for name, sample in samples.items() if sample in stored]


@pytest.mark.parametrize("kind", ["nightly", "interim", "by command"])
def test_every_kind_of_backup_is_unreadable_and_restores_with_its_keys(config, tmp_path, kind):
    if kind == "by command":
        config.upkeep.backup_dir.mkdir()
        back_up_to_file(config, config.upkeep.backup_dir / "by-hand.tar", None, NIGHT)
    else:
        back_up(config, NIGHT, interim=kind == "interim")
    assert readable(config) == []
    assert alarms(config, NIGHT) == (["backup_none"] if kind == "interim" else [])
    new = installation(tmp_path / "two")
    restore_backup(new, *archives(config), None, lambda: PASSPHRASE)
    assert contents(new) == contents(config)
    old_keys, new_keys = (
        {path.name: path.read_bytes() for path in side.keys_dir.iterdir()} for side in (config, new)
    )
    assert new_keys == old_keys


def test_restore_takes_the_servers_own_passphrase_and_refuses_without_the_right_one(
    config: Config, tmp_path: Path
) -> None:
    back_up(config, NIGHT)
    new = with_passphrase(installation(tmp_path / "two"), "the new machine's own")
    with pytest.raises(BackupFailed, match="--with-keys"):
        restore_backup(new, *archives(config), None)
    with pytest.raises(BackupFailed, match="không đúng"):
        restore_backup(new, *archives(config), None, lambda: "mistyped")
    assert not new.data_dir.exists()
    assert restore_backup(with_passphrase(new), *archives(config), None).damaged == []
    assert query(new, backup_status).good_at


def test_backup_opens_with_tar_and_age_alone(config: Config) -> None:
    back_up(config, NIGHT)
    with tarfile.open(*archives(config)) as archive:
        keys = pyrage.passphrase.decrypt(archive.extractfile("keys.age").read(), PASSPHRASE)
        database = archive.extractfile("database/chibo.db").read()
    with tarfile.open(fileobj=io.BytesIO(keys)) as archive:
        identity = archive.extractfile("backup.key").read().decode().strip()
    assert pyrage.decrypt(database, [pyrage.x25519.Identity.from_str(identity)])[:6] == b"SQLite"


def test_journals_stay_out_of_a_backup_unless_encrypted(config: Config, tmp_path: Path) -> None:
    (folder := config.recording_dir / HELD / "open").mkdir(exist_ok=True)
    for name in ("TR_1-00007.journal", "TR_1-00003.bad", "TR_1-00004.bad.age"):
        (folder / name).write_text("media")
    back_up(config, NIGHT, interim=True)
    restore_backup(
        new := installation(tmp_path / "two"), *archives(config), None, lambda: PASSPHRASE
    )
    assert [path.name for path in new.recording_dir.glob("*/open/*")] == ["TR_1-00004.bad.age"]


def test_backup_records_that_it_shares_the_disk_of_the_data(config: Config) -> None:
    back_up(config, NIGHT)
    assert query(config, folder_on_data_disk) == str(config.upkeep.backup_dir)


def test_backup_folder_does_not_show_the_hash_of_any_file(config: Config) -> None:
    back_up(config, NIGHT)
    back_up_to_file(config, config.upkeep.backup_dir / "by-hand.tar", None, NIGHT)
    shown = " ".join(map(str, config.upkeep.backup_dir.rglob("*"))).encode()
    shown += b"".join(archive.read_bytes() for archive in archives(config))
    for name, data in contents(config).items():
        assert hashlib.sha256(data).hexdigest().encode() not in shown, name


def test_encrypted_backup_with_the_last_copy_of_a_report_is_kept(config: Config) -> None:
    report = config.data_dir / f"blobs/report/{HELD}.zip"
    sha256 = hashlib.sha256(report.read_bytes()).hexdigest()
    query(config, stored_files.put, f"report/{HELD}.zip", sha256)
    back_up(config, NIGHT)
    [first] = archives(config)
    report.write_bytes(b"")
    assert f"Giữ lại {first.name}" in back_up(config, NIGHT + DAY / 24)


def test_new_passphrase_copies_no_file_again_and_old_backups_keep_theirs(config, tmp_path):
    back_up(config, NIGHT)
    pooled = pooled_file(config, f"blobs/report/{HELD}.zip")
    ciphertext = pooled.read_bytes()
    back_up(with_passphrase(config, "another long passphrase"), NIGHT + DAY)
    assert pooled.read_bytes() == ciphertext
    for archive, words in zip(
        archives(config), (PASSPHRASE, "another long passphrase"), strict=True
    ):
        new = installation(tmp_path / archive.stem)
        assert restore_backup(new, archive, None, words.strip).damaged == []


@pytest.mark.parametrize("offset", [30, -1], ids=["header", "payload"])
def test_damaged_pool_file_costs_only_itself_and_is_copied_again(config, tmp_path, offset):
    name = f"blobs/report/{HELD}.zip"
    back_up(config, NIGHT)
    pooled = pooled_file(config, name)
    data = bytearray(pooled.read_bytes())
    data[offset] ^= 1
    pooled.write_bytes(data)
    shutil.copystat(config.data_dir / name, pooled)
    [first] = archives(config)
    assert restore_backup(installation(tmp_path / "a"), first, None, PASSPHRASE.strip).damaged == [
        name
    ]
    sha256 = hashlib.sha256(contents(config)[name]).hexdigest()
    assert (tmp_path / "a/data/not-restored.txt").read_text() == f"{sha256}  {name}\n"
    with pytest.raises(BackupFailed, match="Đã chép lại"):
        back_up(config, NIGHT + DAY)
    assert query(config, backup_status).good_at == NIGHT
    assert not restore_backup(installation(tmp_path / "b"), first, None, PASSPHRASE.strip).damaged


def test_encrypted_backup_with_the_last_copy_of_a_pack_is_kept(config: Config) -> None:
    folder = config.recording_dir / HELD / "segments"
    digests = {p.name: hashlib.sha256(p.read_bytes()).hexdigest() for p in folder.iterdir()}
    packs.pack(folder, digests)
    back_up(config, NIGHT)
    [first] = archives(config)
    next(folder.glob("packs/*")).write_bytes(b"")
    assert f"Giữ lại {first.name}" in back_up(config, NIGHT + DAY / 24)


def test_installation_has_an_alarm_until_its_first_encrypted_backup(clear: Config) -> None:
    of_release_6 = {"good_at": NIGHT.isoformat(), "problem": "", "tried_at": NIGHT.isoformat()}
    query(clear, key_values.put, "backup", of_release_6, NIGHT)
    assert alarms(clear, NIGHT) == ["backup_none"]
    assert "sudo chibo setup" in back_up(clear, NIGHT)
    back_up_to_file(clear, clear.upkeep.backup_dir / "by-hand.tar", None, NIGHT)
    assert alarms(clear, NIGHT) == ["backup_none"]
    noon = NIGHT + DAY / 2
    assert query(clear, due_backup, noon, NIGHT.time(), False) == ""
    assert query(clear, due_backup, noon, NIGHT.time(), True) == "scheduled"
    back_up(with_passphrase(clear), noon)
    assert alarms(clear, noon) == []
    assert query(clear, due_backup, noon, NIGHT.time(), True) == ""


def test_clear_backups_and_their_files_go_thirty_days_after_the_first_encrypted_one(
    clear: Config, tmp_path: Path
) -> None:
    back_up(clear, NIGHT - DAY)
    [monthly] = archives(clear)
    config = with_passphrase(clear)
    for days in (0, 29):
        back_up(config, NIGHT + days * DAY)
    assert restore_backup(installation(tmp_path / "two"), monthly, None).damaged == []
    assert {"database", f"blobs/report/{HELD}.zip"} <= set(readable(config))
    back_up(config, NIGHT + 30 * DAY)
    assert readable(config) == []


def test_backups_before_and_after_a_new_master_key_both_restore(config, tmp_path: Path) -> None:
    back_up(config, NIGHT)
    (config.keys_dir / "master.key").write_text("A" * 43 + "=")
    with pytest.raises(BackupFailed, match="old-keys"):
        back_up(config, NIGHT + DAY)
    back_up(config, NIGHT + DAY)
    assert len(archives(config)) == 2
    for archive in archives(config):
        new = installation(tmp_path / archive.stem)
        assert restore_backup(new, archive, None, PASSPHRASE.strip).damaged == []


@pytest.mark.parametrize("size", [0, 1, 65535, 65536, 65537, 131072, 200_000])
def test_size_of_the_content_is_known_without_the_key(tmp_path: Path, size: int) -> None:
    recipient = pyrage.x25519.Identity.generate().to_public()
    (file := tmp_path / "file").write_bytes(pyrage.encrypt(bytes(size), [recipient]))
    assert decrypted_size(file) == size


def test_full_disk_is_reported_as_such_while_encrypting_and_decrypting() -> None:
    key = BackupKey(str(pyrage.x25519.Identity.generate()))
    key.encrypt(io.BytesIO(b"sound"), ciphertext := io.BytesIO())
    for operation in (key.encrypt, key.decrypt):
        with (
            Path("/dev/full").open("wb", buffering=0) as full,
            pytest.raises(OSError, match="No space") as error,
        ):
            operation(io.BytesIO(ciphertext.getvalue()), full)
        assert error.value.errno == errno.ENOSPC
