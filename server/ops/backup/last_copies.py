"""Finds the files that an installation has lost and that an old backup still has intact."""

import hashlib
import re
import zipfile
from collections.abc import Mapping
from contextlib import suppress
from functools import cache
from pathlib import Path

from recording import packs
from recording.manifest import NAME as MANIFEST
from server.base.errors import NotFound
from server.config import Config
from server.ops.backup.pool import BackupPool
from server.recordings.keys.session_keys import OWN_KEY_FILE
from server.recordings.queries import received_files
from server.recordings.storage import committee_copies
from server.recordings.storage.disk import load_manifest_index
from server.store.archive import retention, stored_files
from server.store.blobs import local_folder
from server.store.database import Database
from server.store.federation import peers

_RECORDING = re.compile(r"(?:recordings|blobs/recording)/([^/]+)/(.+)")
_EMPTY = hashlib.sha256().hexdigest()


class LostFiles:
    """Compares old backups with the newest. What was destroyed, packed or moved is not lost."""

    def __init__(
        self, config: Config, database: Database, pool: BackupPool, newest: Mapping[str, str]
    ) -> None:
        self._config, self._query, self._newest = config, database.write_blocking, newest
        self._pool = pool
        self._blobs = local_folder(config.blob_url)
        self._inventory = self._query(stored_files.hashes) if self._blobs else {}
        self._is_destroyed = cache(lambda id_: self._query(retention.destroyed, id_))
        self._segments = cache(self._load_segments)
        self._packed = cache(packs.members)

    def among(self, listing: Mapping[str, str]) -> set[tuple[str, str]]:
        """Returns the names and hashes of a backup's files that the installation needs back."""
        return {file for file in listing.items() - self._newest.items() if self._is_lost(*file)}

    def _is_lost(self, name: str, digest: str) -> bool:
        if not (match := _RECORDING.fullmatch(name)):
            return self._inventory.get(name.removeprefix("blobs/")) == digest
        session_id, file = match[1], Path(match[2])
        if self._is_destroyed(session_id):
            return False
        if file.name == OWN_KEY_FILE:  # a rotation changes it
            return self._newest.get(name, _EMPTY) == _EMPTY != digest
        folder, hashes = self._segments(session_id)
        if file.suffix == ".jsonl":  # these lists only grow
            growth = self._size(self._newest.get(name, _EMPTY)) - self._size(digest)
            return growth < 0 or (growth == 0 and hashes is None)
        if hashes is None:
            return file.parts[0] == "segments" and not file.name.startswith(".")
        if file.parent.name == packs.FOLDER:
            names = hashes.keys() & _names_in_pack(self._pool.path(digest))
            return not all(has_hash(folder / each, hashes[each]) for each in names)
        return hashes.get(file.name) == digest and file.name not in self._packed(folder)

    def _size(self, digest: str) -> int:
        path = self._pool.path(digest)
        return path.stat().st_size if path.exists() else 0

    def _load_segments(self, session_id: str) -> tuple[Path, dict[str, str] | None]:
        """Returns a recording's folder and the hashes that it should hold; None if unknown."""
        if self._blobs and (report := self._query(peers.received, session_id)):
            rows = self._query(received_files.list_files, report.peer_id, session_id)
            held = [row for row in rows if row.kept_at or row.damaged_at]
            kept = {row.sha256: row.sha256 for row in held if row.name != MANIFEST}
            return self._blobs / committee_copies.folder(session_id), kept
        folder = self._config.recording_dir / session_id
        if self._config.recording_url or self._config.installation_kind != "cell":
            return folder, {}
        try:
            files = load_manifest_index(folder).files
        except NotFound:
            return folder, None
        return folder / "segments", {name: record["sha256"] for name, record in files.items()}


def _names_in_pack(pack: Path) -> list[str]:
    with suppress(FileNotFoundError, zipfile.BadZipFile), zipfile.ZipFile(pack) as archive:
        return archive.namelist()
    return []


def has_hash(segment: Path, sha256: str) -> bool:
    with suppress(OSError):
        return hashlib.sha256(packs.read_file(segment)).hexdigest() == sha256
    return False
