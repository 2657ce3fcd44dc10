import asyncio
import tarfile
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest

from server.config import Config
from server.federation.queries import receipts
from server.ops.backup.backup import make_backup, restore_backup
from server.ops.backup.reader import BackupFailed
from server.ops.backup.restored_copy import take_over
from server.secret_ballots.queries import ballots, secrets
from server.store.database import Database
from server.store.tables.accounts import account
from tests.support.passphrases import cheap_passphrases
from tests.support.postgres import Cluster
from tests.support.postgres import program as postgres_program
from tests.support.settings import SECRETS
from tests.support.site import Site

__all__ = ["cheap_passphrases"]
pytestmark = pytest.mark.usefixtures("cheap_passphrases")
Pair = tuple[str, str]
PASSPHRASE = "một câu thật dài để giữ khóa"


def names(url: str) -> list[str]:
    database = Database(url)
    with database.engine.connect() as conn:
        rows = conn.execute(account.select().order_by(account.c.phone)).all()
    database.close()
    return [row.name for row in rows]


@pytest.fixture
def passphrase(tmp_path: Path) -> Path:
    file = tmp_path / "passphrase"
    file.write_text(PASSPHRASE)
    return file


async def fill(site: Site) -> None:
    await site.person("0900000101", "Lò Văn Chung")
    await site.services.blobs.put("documents/one", b"%PDF-1.7 ...")
    segment = site.config.recording_dir / "s1" / "0001.mka"
    segment.parent.mkdir(parents=True)
    segment.write_bytes(b"sound" * 1000)


@pytest.fixture(params=["sqlite", pytest.param("postgres", marks=pytest.mark.postgres)])
def addresses(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> Iterator[Pair]:
    """The URLs of a database to back up and of an empty one; both empty strings for SQLite."""
    if request.param == "sqlite":
        yield "", ""
        return
    cluster: Cluster = request.getfixturevalue("postgres_cluster")
    monkeypatch.setenv("PATH", str(Path(postgres_program("pg_dump")).parent), prepend=":")
    yield cluster.create_with_schema("backed_up"), cluster.create("restored")
    cluster.drop("backed_up")
    cluster.drop("restored")


async def test_backup_of_running_installation_restores_data_and_keys(
    tmp_path: Path, passphrase: Path, addresses: Pair
) -> None:
    site, archive = Site(tmp_path / "old", addresses[0]), tmp_path / "backup.tar"
    async with site.running():
        await fill(site)
        write, now = site.services.database.write, site.clock()
        await write(secrets.put, site.services.keys, "s1", "box", "part", "123", now)
        await write(ballots.add, "s1", "box", "hash", "ballot", now)
        site.config.signing.trust_dir.mkdir()
        (tmp_path / "root").write_bytes(b"root")
        (site.config.signing.trust_dir / "Gốc.CER").symlink_to(tmp_path / "root")
        writing = asyncio.create_task(keep_writing(site))
        output = await asyncio.to_thread(make_backup, site.config, archive, passphrase)
        writing.cancel()
    assert "đã mã hóa" in output
    new = fresh_config(tmp_path / "new")
    restore_backup(
        replace(new, database_url=addresses[1]) if addresses[1] else new, archive, passphrase
    )
    restored = Site(tmp_path / "new", addresses[1])
    take_over(restored.config, restored.clock())
    assert (restored.config.signing.trust_dir / "Gốc.CER").read_bytes() == b"root"
    async with restored.running():
        assert (
            await restored.services.database.read(receipts.format_receipt_number, 1)
        ).startswith("BN 0001/")
        assert "Lò Văn Chung" in names(restored.config.database_url)
        assert await restored.services.blobs.get("documents/one") == b"%PDF-1.7 ..."
        assert await restored.services.database.read(ballots.of_box, "box") == {"hash": "ballot"}
        assert not await restored.services.database.read(secrets.has, "box", "part")
        # The keys came back too: second factors open, and the seal is the same.
        restored.secrets = site.secrets
        await restored.signed_in("0900000101")
        assert restored.services.keys.seal.key_id == site.services.keys.seal.key_id
    segment = restored.config.recording_dir / "s1" / "0001.mka"
    assert segment.read_bytes() == b"sound" * 1000


async def keep_writing(site: Site) -> None:
    for n in range(10_000):
        await site.person(f"09000{n:05d}", f"Người {n}")


def fresh_config(folder: Path) -> Config:
    return Config.load(
        {
            "CHIBO_DATA": str(folder),
            **SECRETS,
        }
    )


async def test_backup_contains_no_plaintext_keys(tmp_path: Path, passphrase: Path) -> None:
    site = Site(tmp_path / "old")
    async with site.running():
        await fill(site)
        await asyncio.to_thread(make_backup, site.config, tmp_path / "without.tar", None)
        await asyncio.to_thread(make_backup, site.config, tmp_path / "with.tar", passphrase)
    secrets = [path.read_bytes() for path in site.config.keys_dir.iterdir()]
    for name in ("without.tar", "with.tar"):
        data = (tmp_path / name).read_bytes()
        assert not any(secret in data for secret in secrets if len(secret) > 30)


@pytest.mark.parametrize("harm", ["database/chibo.db", "keys.age"])
async def test_corrupted_backup_is_refused_and_restores_nothing(
    tmp_path: Path, passphrase: Path, harm: str
) -> None:
    site, archive = Site(tmp_path / "old"), tmp_path / "backup.tar"
    async with site.running():
        await fill(site)
        await asyncio.to_thread(make_backup, site.config, archive, passphrase)
    with tarfile.open(archive) as opened:
        offset = opened.getmember(harm).offset_data
    data = bytearray(archive.read_bytes())
    data[offset] ^= 1
    archive.write_bytes(data)
    new = fresh_config(tmp_path / "new")
    with pytest.raises(BackupFailed, match=harm):
        restore_backup(new, archive, passphrase)
    assert not new.data_dir.exists()


async def test_backup_follows_symlinks(tmp_path: Path, passphrase: Path) -> None:
    site, archive = Site(tmp_path / "old"), tmp_path / "backup.tar"
    async with site.running():
        await fill(site)
    old, disk = site.config, tmp_path / "disk"
    disk.mkdir()
    for path in (old.recording_dir / "s1", old.keys_dir / "master.key"):
        path.symlink_to(path.rename(disk / path.name))
    (disk / "s1/round").symlink_to(old.recording_dir)
    (disk / "s1/keys").symlink_to(old.keys_dir)
    make_backup(old, archive, passphrase)
    new = fresh_config(tmp_path / "new")
    restore_backup(new, archive, passphrase)
    assert [path.name for path in (new.recording_dir / "s1").iterdir()] == ["0001.mka"]
    assert (new.keys_dir / "master.key").read_bytes() == (disk / "master.key").read_bytes()
    disk.rename(tmp_path / "unplugged")
    with pytest.raises(FileNotFoundError, match="s1"):
        make_backup(old, tmp_path / "without.tar", None)


async def test_backup_with_passphrase_fails_if_keys_are_missing(tmp_path: Path, passphrase: Path):
    site = Site(tmp_path / "old")
    async with site.running():
        elsewhere = replace(site.config, keys_dir=tmp_path / "no keys")
    with pytest.raises(BackupFailed, match=r"master\.key"):
        make_backup(elsewhere, tmp_path / "backup.tar", passphrase)


async def test_restore_accepts_fresh_disk_with_lost_and_found(tmp_path: Path) -> None:
    site, archive = Site(tmp_path / "old"), tmp_path / "backup.tar"
    async with site.running():
        await fill(site)
        await asyncio.to_thread(make_backup, site.config, archive, None)
    new = fresh_config(tmp_path / "new")
    for disk in (new.data_dir, new.recording_dir):
        (disk / "lost+found").mkdir(parents=True)
    (tmp_path / "cut.tar").write_bytes(archive.read_bytes()[:5000])
    with pytest.raises(BackupFailed, match="Chưa khôi phục được"):
        restore_backup(new, tmp_path / "cut.tar", None)
    restore_backup(new, archive, None)
    assert names(new.database_url) == ["Lò Văn Chung"]
    assert (new.recording_dir / "lost+found").is_dir()


@pytest.mark.parametrize("fault", ["passphrase", "a file is there"])
async def test_failed_restore_cleans_up_and_can_be_retried(
    tmp_path: Path, passphrase: Path, addresses: Pair, fault: str
) -> None:
    site, archive = Site(tmp_path / "old", addresses[0]), tmp_path / "backup.tar"
    async with site.running():
        await fill(site)
        await site.services.blobs.put("documents/two", b"%PDF-1.7 ...")
        await asyncio.to_thread(make_backup, site.config, archive, passphrase)
    new, disk = fresh_config(tmp_path / "new"), tmp_path / "disk"
    new = replace(new, database_url=addresses[1] or new.database_url, keys_dir=disk / "keys")
    new = replace(new, blob_url=(disk / "blobs").as_uri(), recording_dir=disk / "recordings")
    existing = disk / ("wrong" if fault == "passphrase" else "recordings/s1/0001.mka")
    existing.parent.mkdir(parents=True)
    existing.write_text("not the passphrase")
    with pytest.raises(BackupFailed):
        restore_backup(new, archive, existing if fault == "passphrase" else passphrase)
    assert [path for path in disk.rglob("*") if path.is_file()] == [existing]
    existing.unlink()
    restore_backup(new, archive, passphrase)
    assert names(new.database_url) == ["Lò Văn Chung"]


async def test_backup_and_restore_never_overwrite_existing_files(tmp_path: Path) -> None:
    site, archive = Site(tmp_path / "old"), tmp_path / "backup.tar"
    async with site.running():
        await asyncio.to_thread(make_backup, site.config, archive, None)
        with pytest.raises(BackupFailed, match="đã có"):
            make_backup(site.config, archive, None)
    with pytest.raises(BackupFailed, match="không trống"):
        restore_backup(site.config, archive, None)
    assert (site.config.data_dir / "chibo.db").exists()


async def test_backup_reports_missing_pg_dump(
    tmp_path: Path, postgres_url: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    site, archive = Site(tmp_path / "old", postgres_url), tmp_path / "backup.tar"
    monkeypatch.setenv("PATH", str(tmp_path))
    with pytest.raises(BackupFailed, match="pg_dump"):
        make_backup(site.config, archive, None)
    assert not archive.exists()


async def test_backup_warns_that_s3_bucket_is_not_included(tmp_path: Path) -> None:
    site, archive = Site(tmp_path / "old", CHIBO_BLOB_URL="s3://chibo/cell"), tmp_path / "b.tar"
    assert "s3://chibo/cell" in make_backup(site.config, archive, None)
    with tarfile.open(archive) as tar:
        assert not [name for name in tar.getnames() if name.startswith("blobs/")]


@pytest.mark.parametrize("folder", ["chi-bo #1", "50%25", "what?"])
async def test_backup_restores_from_data_folder_with_special_characters_in_name(
    tmp_path: Path, folder: str
) -> None:
    site, archive = Site(tmp_path / folder), tmp_path / "backup.tar"
    async with site.running():
        await site.person("0900000101", "Lò Văn Chung")
        await asyncio.to_thread(make_backup, site.config, archive, None)
    restore_backup(fresh_config(tmp_path / "new"), archive, None)
    assert names(f"sqlite:///{tmp_path}/new/chibo.db") == ["Lò Văn Chung"]
