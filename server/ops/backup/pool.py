"""Content-addressed file pool that deduplicates an installation's backups.

Each content is stored once, named by its digest: its SHA-256, encrypted if the file is.
Recordings and signed reports never change, so years of them are copied once and not every
night. The files that one key encrypts have a subfolder of their own.
"""

import hashlib
import os
import secrets
import shutil
from collections.abc import Mapping
from datetime import date
from pathlib import Path
from typing import IO

from server.base.sizes import MB
from server.ops.backup.encryption import BackupKey, decrypted_size
from signaling.shared import durable

CHUNK = MB
REREAD_BYTES = 2 * 1024**3  # of old files in one night, while that takes at most MAX_NIGHTS
MAX_NIGHTS = 32


class BackupPool:
    """A folder of backed-up files named by digest. `known` has the last backup's digests."""

    def __init__(
        self, folder: Path, known: Mapping[str, str] | None = None, key: BackupKey | None = None
    ) -> None:
        self.folder = folder
        self._key = key
        self._known = known or {}
        self._reused: dict[str, int] = {}  # the size of each file that `store` did not write
        self._written: set[str] = set()

    def path(self, digest: str) -> Path:
        return self.folder / digest[:2] / digest

    def unchanged_digest(self, name: str, path: Path) -> str:
        """Returns the file's digest in the last backup if size and mtime still match, else ''."""
        if digest := self._known.get(name, ""):
            try:
                pooled = self.path(digest).stat()
                size = decrypted_size(self.path(digest)) if self._key else pooled.st_size
                now = path.stat()
            except FileNotFoundError:
                return ""
            if (size, int(pooled.st_mtime)) == (now.st_size, int(now.st_mtime)):
                return digest
        return ""

    def store(self, name: str, path: Path) -> str:
        """Adds a file to the pool if new. Returns its digest, or '' if the file has gone."""
        if digest := self.unchanged_digest(name, path):
            self._reused[digest] = self.path(digest).stat().st_size
            return digest
        try:
            source = path.open("rb")
        except FileNotFoundError:  # it has just been renamed
            return ""
        with source:
            stat = os.fstat(source.fileno())
            self.folder.mkdir(parents=True, exist_ok=True, mode=0o700)
            part = self.folder / f"{secrets.token_hex(8)}.part"
            try:
                with durable.synced_file(part) as copy:
                    digest = write_copy(source, copy, self._key)
                os.utime(part, ns=(stat.st_atime_ns, stat.st_mtime_ns))
                self.path(digest).parent.mkdir(exist_ok=True, mode=0o700)
                durable.replace(part, self.path(digest))
            finally:
                part.unlink(missing_ok=True)
        self._written.add(digest)
        return digest

    def reused(self) -> set[str]:
        """Returns the digests of the stored files that an earlier backup wrote and read back."""
        return self._reused.keys() - self._written

    def due_for_rereading(self, day: date) -> set[str]:
        """Returns that day's share of the reused files: all of them in a small pool.

        The cycle is a power of two, so a file has its turn within MAX_NIGHTS as the pool grows.
        """
        nights = 1
        size = sum(self._reused.values())
        while nights < MAX_NIGHTS and size > nights * REREAD_BYTES:
            nights *= 2
        turn = day.toordinal() % nights
        return {digest for digest in self._reused if int(digest, 16) % nights == turn}


def write_copy(source: IO[bytes], target: IO[bytes], key: BackupKey | None) -> str:
    """Copies a file, encrypted if there is a key, and returns the digest of its content."""
    reader = HashingReader(source)
    if key:
        key.encrypt(reader, target)
        return key.encrypt_digest(reader.hash.hexdigest())
    shutil.copyfileobj(reader, target, CHUNK)
    return reader.hash.hexdigest()


class HashingReader:
    def __init__(self, file: IO[bytes]) -> None:
        self._file = file
        self.hash = hashlib.sha256()

    def read(self, size: int = -1) -> bytes:
        data = self._file.read(size)
        self.hash.update(data)
        return data


class HashingWriter:
    """Hashes what is written, and passes it on if there is a file."""

    def __init__(self, file: IO[bytes] | None = None) -> None:
        self._file = file
        self.hash = hashlib.sha256()

    def write(self, data: bytes) -> int:
        self.hash.update(data)
        return self._file.write(data) if self._file else len(data)


def file_sha256(file: IO[bytes]) -> str:
    reader = HashingReader(file)
    while reader.read(CHUNK):
        pass
    return reader.hash.hexdigest()
