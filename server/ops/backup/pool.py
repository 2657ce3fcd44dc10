"""Content-addressed file pool that deduplicates an installation's backups.

Each content is stored once, named by its SHA-256. Recordings and signed reports never
change, so years of them are copied once and not every night.
"""

import os
import secrets
from collections.abc import Collection, Mapping
from pathlib import Path

from server.ops.backup.hashing import CHUNK, HashingReader


class BackupPool:
    """The pool in one folder. `known` maps the last backup's file names to digests."""

    def __init__(self, folder: Path, known: Mapping[str, str] | None = None) -> None:
        self.folder, self._known = folder, known or {}

    def path(self, digest: str) -> Path:
        return self.folder / digest[:2] / digest

    def unchanged_digest(self, name: str, path: Path) -> str:
        """The digest if the last backup had this file as it is now, by size and time; else ''."""
        if digest := self._known.get(name, ""):
            try:
                pooled, now = self.path(digest).stat(), path.stat()
            except FileNotFoundError:
                return ""
            if (pooled.st_size, int(pooled.st_mtime)) == (now.st_size, int(now.st_mtime)):
                return digest
        return ""

    def store(self, name: str, path: Path) -> str:
        """Makes sure that the file is here; its digest. Raises FileNotFoundError if it is gone."""
        if digest := self.unchanged_digest(name, path):
            return digest
        with path.open("rb") as source:
            seen = os.fstat(source.fileno())
            self.folder.mkdir(parents=True, exist_ok=True, mode=0o700)
            part = self.folder / f"{secrets.token_hex(8)}.part"
            try:
                reader = HashingReader(source)
                with part.open("wb") as copy:
                    while data := reader.read(CHUNK):
                        copy.write(data)
                    copy.flush()
                    os.fsync(copy.fileno())
                os.utime(part, ns=(seen.st_atime_ns, seen.st_mtime_ns))
                digest = reader.hash.hexdigest()
                self.path(digest).parent.mkdir(exist_ok=True, mode=0o700)
                part.replace(self.path(digest))
            finally:
                part.unlink(missing_ok=True)
        return digest

    def prune(self, used: Collection[str]) -> None:
        """Removes what no backup names any more, and what an interrupted one left."""
        for path in self.folder.rglob("*"):
            if path.is_file() and path.name not in used:
                path.unlink()
