"""Content-addressed file pool that deduplicates an installation's backups.

Each content is stored once, named by its SHA-256. Recordings and signed reports never
change, so years of them are copied once and not every night.
"""

import hashlib
import os
import secrets
from collections.abc import Collection, Mapping
from datetime import date
from pathlib import Path
from typing import IO

from signaling.shared.files import files_below

CHUNK = 1 << 20  # bytes
REREAD_BYTES = 2 * 1024**3  # of old files in one night, while that takes at most MAX_NIGHTS
MAX_NIGHTS = 32


class BackupPool:
    """A folder of backed-up files named by SHA-256. `known` has the last backup's digests."""

    def __init__(self, folder: Path, known: Mapping[str, str] | None = None) -> None:
        self.folder = folder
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
                now = path.stat()
            except FileNotFoundError:
                return ""
            if (pooled.st_size, int(pooled.st_mtime)) == (now.st_size, int(now.st_mtime)):
                return digest
        return ""

    def store(self, name: str, path: Path) -> str:
        """Adds a file to the pool if new and returns its digest. Raises FileNotFoundError."""
        if digest := self.unchanged_digest(name, path):
            self._reused[digest] = self.path(digest).stat().st_size
            return digest
        with path.open("rb") as source:
            stat = os.fstat(source.fileno())
            self.folder.mkdir(parents=True, exist_ok=True, mode=0o700)
            part = self.folder / f"{secrets.token_hex(8)}.part"
            try:
                reader = HashingReader(source)
                with part.open("wb") as copy:
                    while data := reader.read(CHUNK):
                        copy.write(data)
                    copy.flush()
                    os.fsync(copy.fileno())
                os.utime(part, ns=(stat.st_atime_ns, stat.st_mtime_ns))
                digest = reader.hash.hexdigest()
                self.path(digest).parent.mkdir(exist_ok=True, mode=0o700)
                part.replace(self.path(digest))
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

    def prune(self, used: Collection[str]) -> None:
        """Deletes pool files that no backup uses, including those of interrupted backups."""
        for path in files_below(self.folder):
            if path.name not in used:
                path.unlink()


class HashingReader:
    def __init__(self, file: IO[bytes]) -> None:
        self._file = file
        self.hash = hashlib.sha256()

    def read(self, size: int = -1) -> bytes:
        data = self._file.read(size)
        self.hash.update(data)
        return data


def file_sha256(file: IO[bytes]) -> str:
    reader = HashingReader(file)
    while reader.read(CHUNK):
        pass
    return reader.hash.hexdigest()
