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
from server.base.errors import Conflict, NotFound
from server.base.keys import SIGNING_KEY_FILE, Keyring, KeysUnusable
from server.config import Config
from server.ops.backup.pool import BackupPool
from server.recordings.keys import age_key
from server.recordings.keys.session_keys import OWN_KEY_FILE, decrypt_with
from server.recordings.queries import received_files
from server.recordings.storage import committee_copies
from server.recordings.storage.disk import load_manifest_index
from server.store.archive import retention, stored_files
from server.store.blobs import local_folder
from server.store.database import Database
from server.store.federation import peers
from signaling.shared.files import exists

_RECORDING = re.compile(r"(?:recordings|blobs/recording)/([^/]+)/(.+)")


class LostFiles:
    """Compares old backups with the newest. What was destroyed, packed or moved is not lost."""

    def __init__(
        self, config: Config, database: Database, pool: BackupPool, newest: Mapping[str, str]
    ) -> None:
        self._config = config
        self._query = database.write_blocking
        self._newest = newest
        self._pool = pool
        self._blobs = local_folder(config.blob_url)
        self._inventory = self._query(stored_files.hashes) if self._blobs else {}
        self._is_destroyed = cache(lambda id_: self._query(retention.destroyed, id_))
        self._segments = cache(self._load_segments)
        self._has_hash = cache(has_hash)

    def among(self, listing: Mapping[str, str]) -> set[tuple[str, str]]:
        """Returns the names and hashes of a backup's files that the installation needs back."""
        return {file for file in listing.items() - self._newest.items() if self._is_lost(*file)}

    def _is_lost(self, name: str, digest: str) -> bool:
        if not (match := _RECORDING.fullmatch(name)):
            return self._inventory.get(name.removeprefix("blobs/")) == digest
        session_id, relative_path = match.groups()
        file = Path(relative_path)
        if self._is_destroyed(session_id):
            return False
        if file.name == OWN_KEY_FILE:  # a key rotation rewrites this file, so hashes cannot tell
            live_key_file = self._config.recording_dir / session_id / file
            return self._decrypts(self._pool.path(digest)) and not self._decrypts(live_key_file)
        folder, hashes = self._segments(session_id)
        if file.suffix == ".jsonl":  # these lists only grow
            return name not in self._newest or self._size(self._newest[name]) <= self._size(digest)
        if hashes is None:  # without the manifest, any segment may be needed
            return file.parts[0] == "segments" and not file.name.startswith(".")
        if file.parent.name == packs.FOLDER:
            names = _in_pack(self._pool.path(digest), set(hashes)) if self._size(digest) else ()
            return not all(self._has_hash(folder / segment, hashes[segment]) for segment in names)
        return hashes.get(file.name) == digest and not self._has_hash(folder / file.name, digest)

    def _decrypts(self, file: Path) -> bool:
        if keys := _keyring(self._config):
            with suppress(OSError, Conflict):
                return bool(
                    decrypt_with(file.read_bytes(), age_key.identities_of(self._config, keys))
                )
        return False

    def _size(self, digest: str) -> int:
        path = self._pool.path(digest)
        return path.stat().st_size if exists(path) else 0

    def _load_segments(self, session_id: str) -> tuple[Path, dict[str, str] | None]:
        """Returns a recording's folder and the hashes that it should hold; None if unknown."""
        if self._blobs and (report := self._query(peers.received, session_id)):
            rows = self._query(received_files.list_files, report.peer_id, session_id)
            stored_rows = [row for row in rows if row.kept_at or row.damaged_at]
            hashes = {row.sha256: row.sha256 for row in stored_rows if row.name != MANIFEST}
            return self._blobs / committee_copies.folder(session_id), hashes
        folder = self._config.recording_dir / session_id
        if self._config.recording_url or self._config.installation_kind != "cell":
            return folder, {}
        try:
            files = load_manifest_index(folder).files
        except NotFound:
            return folder, None
        return folder / "segments", {name: record["sha256"] for name, record in files.items()}


def public_keys(config: Config) -> set[str]:
    """Identifies the readable keys of the key folder. A rotation only adds to them."""
    if not (keys := _keyring(config)):
        return set()
    return keys.spkis | set(map(age_key.recipient_of_identity, age_key.identities_of(config, keys)))


def _keyring(config: Config) -> Keyring | None:
    if exists(config.keys_dir / SIGNING_KEY_FILE):  # otherwise opening would create keys
        with suppress(KeysUnusable):
            return Keyring.open(config.keys_dir)
    return None


def _in_pack(pack: Path, names: set[str]) -> set[str]:
    """Selects the names that a pack may hold: all, if its index is damaged."""
    with suppress(zipfile.BadZipFile), zipfile.ZipFile(pack) as archive:
        return names.intersection(archive.namelist())
    return names


def has_hash(segment: Path, sha256: str) -> bool:
    with suppress(OSError):
        return hashlib.sha256(packs.read_file(segment)).hexdigest() == sha256
    return False
