"""Finds the files that an installation has lost and that an old backup still has intact."""

import hashlib
import io
import re
import zipfile
from contextlib import suppress
from functools import cache
from pathlib import Path

from recording import packs
from recording.manifest import NAME as MANIFEST
from server.base.errors import Conflict, NotFound
from server.base.keys import SIGNING_KEY_FILE, Keyring, KeysUnusable
from server.config import Config
from server.ops.backup.encryption import BackupKey, Undecryptable, decrypted_size
from server.ops.backup.keys import backup_key
from server.ops.backup.reader import BackupFailed, Listing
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

    def __init__(self, config: Config, database: Database, newest: Listing) -> None:
        self._config = config
        self._query = database.write_blocking
        self._newest = newest
        self._key: BackupKey | None = None
        with suppress(BackupFailed):  # also without a passphrase: there may have been one
            self._key = backup_key(config)
        self._blobs = local_folder(config.blob_url)
        self._inventory = self._query(stored_files.hashes) if self._blobs else {}
        self._is_destroyed = cache(lambda id_: self._query(retention.destroyed, id_))
        self._segments = cache(self._load_segments)
        self._has_hash = cache(has_hash)

    def among(self, old: Listing) -> set[tuple[str, str]]:
        """Returns the names and hashes of a backup's files that the installation needs back."""
        # Equal files have different digests if only one of the two backups is encrypted.
        names = {name for name, _ in old.digests.items() - self._newest.digests.items()}
        differing_files = self._hashes(old, names) - self._hashes(self._newest, names)
        return {file for file in differing_files if self._is_lost(old, *file)}

    def _hashes(self, backup: Listing, names: set[str]) -> set[tuple[str, str]]:
        """Returns the name and SHA-256 of each of these files that the backup has."""
        listed_names = names & backup.digests.keys()
        return {(name, self._sha256(backup, backup.digests[name])) for name in listed_names}

    def _sha256(self, backup: Listing, digest: str) -> str:
        if not re.fullmatch("[0-9a-f]{64}", digest):  # the index is damaged
            return ""
        return self._key.decrypt_digest(digest) if backup.is_encrypted and self._key else digest

    def _is_lost(self, old: Listing, name: str, sha256: str) -> bool:
        digest = old.digests[name]
        if not (match := _RECORDING.fullmatch(name)):
            return self._inventory.get(name.removeprefix("blobs/")) == sha256
        session_id, relative_path = match.groups()
        file = Path(relative_path)
        if self._is_destroyed(session_id):
            return False
        if file.name == OWN_KEY_FILE:  # a key rotation rewrites this file, so hashes cannot tell
            live_key_file = self._config.recording_dir / session_id / file
            live_key = live_key_file.read_bytes() if exists(live_key_file) else b""
            return self._decrypts(self._read(old, digest)) and not self._decrypts(live_key)
        folder, hashes = self._segments(session_id)
        if file.suffix == ".jsonl":  # these lists only grow
            newest_digest = self._newest.digests.get(name)
            return not newest_digest or _size(self._newest, newest_digest) <= _size(old, digest)
        if hashes is None:  # without the manifest, any segment may be needed
            return file.parts[0] == "segments" and not file.name.startswith(".")
        if file.parent.name == packs.FOLDER:
            lost = {name for name in hashes if not self._has_hash(folder / name, hashes[name])}
            return bool(lost and _size(old, digest) and _in_pack(self._read(old, digest), lost))
        return hashes.get(file.name) == sha256 and not self._has_hash(folder / file.name, sha256)

    def _decrypts(self, key_file: bytes) -> bool:
        if keys := _keyring(self._config):
            with suppress(Conflict):
                return bool(decrypt_with(key_file, age_key.identities_of(self._config, keys)))
        return False

    def _read(self, backup: Listing, digest: str) -> bytes:
        """Returns a pooled file's content; empty if it is missing or cannot be decrypted."""
        if backup.pool is None or not exists(path := backup.pool.path(digest)):
            return b""
        if not backup.is_encrypted:
            return path.read_bytes()
        content = io.BytesIO()
        if self._key:
            with path.open("rb") as file, suppress(Undecryptable):
                self._key.decrypt(file, content)
        return content.getvalue()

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


def _size(backup: Listing, digest: str) -> int:
    if backup.pool is None or not exists(path := backup.pool.path(digest)):
        return 0
    return decrypted_size(path) if backup.is_encrypted else path.stat().st_size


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


def _in_pack(pack: bytes, names: set[str]) -> set[str]:
    """Selects the names that a pack may hold: all, if its index is damaged."""
    with suppress(zipfile.BadZipFile), zipfile.ZipFile(io.BytesIO(pack)) as archive:
        return names.intersection(archive.namelist())
    return names


def has_hash(segment: Path, sha256: str) -> bool:
    with suppress(OSError):
        return hashlib.sha256(packs.read_file(segment)).hexdigest() == sha256
    return False
