"""Reads a backup archive and its pool, and writes the restored files."""

import gzip
import json
import re
import shutil
import tarfile
import zlib
from collections.abc import Iterator, Mapping
from contextlib import AbstractContextManager, contextmanager, suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from typing import IO, Any, Self

from server.base.error_causes import error_text
from server.base.settings.transcription import MODELS_FOLDER, VOICES_FOLDER
from server.base.texts import say
from server.gateway.sip.proxy_config import PROXY_FOLDER
from server.ops.backup.encryption import BackupKey, Undecryptable
from server.ops.backup.pool import CHUNK, BackupPool, HashingWriter
from server.store.schema import head
from signaling.shared import durable
from signaling.shared.files import children, exists, is_dir, is_symlink
from voting.translatable import join

CLEAR_FORMAT = 1
ENCRYPTED_FORMAT = 2
LIST = "backup.json"
LIST_COPY = "backup.json.gz"  # has a checksum; since release 0.5.0
KEYS = "keys.age"
SHORT_ID = 6  # characters of an installation's id in the names of its backups
_SERIES = re.compile(r"chibo-(.{6})-(?:files$|(?:interim-)?\d{8}-\d+)")


class BackupFailed(Exception):
    """A backup or restore failed and changed nothing. The message is for the operator."""


class BackupUnreadable(BackupFailed):
    """The file is a truncated backup, or not a backup at all."""


class PoolDamaged(BackupFailed):
    """Shared files were damaged. They have been removed, so another attempt copies them again."""


class BackupArchive:
    def __init__(self, tar: tarfile.TarFile, source: Path) -> None:
        self.tar = tar
        self._entries = _read_entries(tar)  # tarfile searches a list each time
        facts = _read_list(tar, self._entries)
        is_known_format = facts.get("format") in (CLEAR_FORMAT, ENCRYPTED_FORMAT)
        if not is_known_format or not "0" <= str(facts.get("schema")) <= head():
            raise BackupFailed(say("backup_command.newer"))
        self.is_encrypted = facts["format"] == ENCRYPTED_FORMAT
        self.key: BackupKey | None = None  # needed to extract from an encrypted backup
        self.listed: dict[str, str] = facts["files"]
        self.made_at = datetime.fromisoformat(facts["made_at"])
        # The database is copied first and the files after it, which can take hours.
        copied = (tar.getmember(name).mtime for name in tar.getnames()[:1])
        self.begun_at = min(self.made_at, *(datetime.fromtimestamp(at, UTC) for at in copied))
        for name in (*self.listed, facts.get("pool", "")):
            if name.startswith("/") or ".." in Path(name).parts:
                raise BackupFailed(say("backup_command.bad_name", name=name))
        if wrong := [d for d in self.listed.values() if not re.fullmatch("[0-9a-f]{64}", d)]:
            raise BackupFailed(say("backup_command.bad_hash", hash=wrong[0]))
        self._pool = BackupPool(source.parent / facts["pool"]) if "pool" in facts else None
        self.schema = str(facts["schema"])
        self.kind = str(facts.get("kind", ""))  # cell or committee; empty up to release 0.5.0
        # Releases up to 0.5.0 recorded the id only in the names of backups and their pool.
        self.installation = (
            str(facts.get("installation", ""))[:SHORT_ID]
            or installation_in_name(facts.get("pool", ""))
            or installation_in_name(source.name)
        )

    def file(self, name: str) -> IO[bytes]:
        """Opens a file as it is stored, which may be encrypted."""
        if self._pool is None or name.startswith("database/") or name == KEYS:
            return member(self.tar, self._entries.get(name, name))
        try:
            return self._pool.path(self.listed[name]).open("rb")
        except FileNotFoundError:
            raise BackupFailed(say("backup.pool", name=name, folder=self._pool.folder)) from None

    def require_pool(self) -> None:
        """Raises BackupFailed if the archive was copied without its folder of files."""
        if self._pool is not None and not is_dir(self._pool.folder):
            raise BackupFailed(say("restore.no_pool", folder=self._pool.folder))

    def extract(self, name: str, target: IO[bytes] | None = None) -> str:
        """Returns the digest of a file's content, and writes it to `target` if there is one."""
        with self.file(name) as file:
            return self._decode(name, file, target)

    def extract_readable_part(self, name: str, target: IO[bytes]) -> str:
        """Like `extract`, but ends at a read error, so that the hash shows it as damage."""
        try:
            file = self.file(name)
        except PermissionError:  # no damage: the operator can change that
            raise
        except BackupFailed, OSError:
            return ""
        with file:
            return self._decode(name, _UpToReadError(file), target)

    def _decode(self, name: str, source: Any, target: IO[bytes] | None) -> str:
        writer = HashingWriter(target)
        if self.is_encrypted and name != KEYS:
            assert self.key is not None
            try:
                self.key.decrypt(source, writer)
            except Undecryptable:
                return ""
            return self.key.encrypt_digest(writer.hash.hexdigest())
        shutil.copyfileobj(source, writer, CHUNK)
        return writer.hash.hexdigest()

    def sha256(self, name: str) -> str:
        """Returns the SHA-256 that a restored file should have."""
        digest = self.listed[name]
        return self.key.decrypt_digest(digest) if self.is_encrypted and self.key else digest

    def forget(self, name: str) -> None:
        if self._pool is not None:
            self._pool.path(self.listed[name]).unlink(missing_ok=True)


class _UpToReadError:
    def __init__(self, file: IO[bytes]) -> None:
        self._file = file

    def read(self, size: int = -1) -> bytes:
        try:
            return self._file.read(size)
        except PermissionError:
            raise
        except OSError:
            return b""


@dataclass(frozen=True, slots=True)
class Listing:
    digests: dict[str, str]  # by file name
    pool: BackupPool | None
    is_encrypted: bool


def installation_in_name(name: str) -> str:
    """Returns the start of the installation's id from a scheduled backup's name, or ""."""
    found = _SERIES.match(name)
    return found[1] if found else ""


def _read_list(tar: tarfile.TarFile, entries: Mapping[str, tarfile.TarInfo]) -> Any:
    try:
        return json.loads(gzip.decompress(member(tar, entries[LIST_COPY]).read()))
    except KeyError, EOFError, gzip.BadGzipFile, zlib.error:
        return json.load(member(tar, entries[LIST]))


def _read_entries(tar: tarfile.TarFile) -> dict[str, tarfile.TarInfo]:
    """Lists an archive's members, also those behind a damaged header."""
    tar.ignore_zeros = True
    while True:
        try:
            return {entry.name: entry for entry in tar}
        except tarfile.ReadError as error:
            # A long name has two headers, and tarfile gives up if the second is damaged.
            if not isinstance(error.__context__, tarfile.HeaderError):
                raise
            tar.offset += tarfile.BLOCKSIZE


@contextmanager
def open_archive(source: Path) -> Iterator[BackupArchive]:
    """Opens a backup. Raises BackupUnreadable, also for later reads in the block."""
    try:
        with tarfile.open(source) as tar:
            try:
                archive = BackupArchive(tar, source)
            except (ValueError, KeyError, TypeError, AttributeError) as error:  # in its list
                raise tarfile.ReadError from error
            yield archive
    except (tarfile.ReadError, EOFError) as error:
        raise BackupUnreadable(say("backup.cut_short", file=source)) from error


def read_listing(source: Path) -> Listing:
    """Returns the file names and digests in a backup. Raises BackupUnreadable or OSError.

    It also reads backups of a later version, which exist after an upgrade was rolled back.
    """
    try:
        with tarfile.open(source) as tar:
            facts = _read_list(tar, {entry.name: entry for entry in tar})
        pool = BackupPool(source.parent / facts["pool"]) if "pool" in facts else None
        return Listing(dict(facts["files"]), pool, facts["format"] != CLEAR_FORMAT)
    except (tarfile.TarError, BackupFailed, EOFError, ValueError, KeyError, TypeError) as error:
        raise BackupUnreadable(join([f"{source}: ", error_text(error)], "")) from error


def require_digest(name: str, actual: str, digest: str) -> None:
    if actual != digest:
        raise BackupFailed(say("backup.changed", names=name))


def member(archive: tarfile.TarFile, name: str | tarfile.TarInfo) -> IO[bytes]:
    try:
        file = archive.extractfile(name)
    except KeyError:
        file = None
    if file is None:
        raise BackupFailed(say("backup_command.missing", name=getattr(name, "name", name)))
    return file


@contextmanager
def new_file(path: Path) -> Iterator[IO[bytes]]:
    """Creates a private file, and syncs it to disk after the block."""
    path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
    with durable.synced_file(path) as file:
        yield file


def is_empty(folder: Path) -> bool:
    """Checks that a folder tree has no files, ignoring those of `chibo setup`."""
    return all(
        path.name in (MODELS_FOLDER, VOICES_FOLDER, PROXY_FOLDER)
        or (is_dir(path) and is_empty(path))
        for path in children(folder)
    )


class RestoreWriter:
    """Writes the restored files, and removes them if the block fails.

    `data` is empty at the start. Attachments, recordings and keys may have folders outside
    it.
    """

    def __init__(self, data: Path) -> None:
        self._data = data
        self._folders: list[Path] = []  # created by this restore
        self._files: list[Path] = []

    def __enter__(self) -> Self:
        self._make(self._data)
        return self

    def __exit__(self, failure: type[BaseException] | None, *_: object) -> None:
        if failure is None:
            return
        for file in (*self._files, *self._data.iterdir()):  # including SQLite's side files
            with suppress(OSError):
                if not is_symlink(file):
                    file.unlink()
        for folder in reversed(self._folders):
            with suppress(OSError):
                folder.rmdir()

    def create(self, path: Path) -> AbstractContextManager[IO[bytes]]:
        """Creates a file, and remembers it for rollback."""
        self._make(path.parent)
        if not exists(path):  # an existing file is refused, and must not be rolled back
            self._files.append(path)
        return new_file(path)

    def written_bytes(self) -> int:
        return sum(file.stat().st_size for file in self._files if exists(file))

    def _make(self, folder: Path) -> None:
        if not exists(folder):
            self._make(folder.parent)
            folder.mkdir(mode=0o700)
            self._folders.append(folder)
