"""Backup and restore (`chibo backup`, `chibo restore`).

A backup is one archive, consistent even while a session runs. Order matters: the
database is copied first, in one transaction. Files are written before the rows that
name them, so every file that the copy names can still be copied afterwards.

Each file is encrypted by itself, so that damage costs only that file. So is each hash, so that
nobody can test for a file that they know. The list of names is clear, so that pruning never depends
on a key. An installation that has no passphrase yet gets a clear backup without the keys, which
does not count as good.
"""

import gzip
import hashlib
import io
import json
import shutil
import tarfile
from collections.abc import Callable, Container, Iterator, Mapping
from contextlib import closing, suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

from recording import packs
from server.base.command_errors import explain_error
from server.base.error_causes import error_text
from server.base.machine import format_file_size, start_command
from server.base.scratch import scratch_folder
from server.base.texts import say
from server.base.times import hour_vi
from server.base.user_text import shorten_list
from server.config import Config
from server.documents.signatures.trust_files import FILE_SUFFIXES
from server.federation.queries import receipts
from server.ops.backup.contents import describe_contents, read_contents
from server.ops.backup.copy_marker import explain_wrong_kind, mark_copy
from server.ops.backup.dumps import check_database_copy, copy_database, restore_database
from server.ops.backup.encryption import BackupKey
from server.ops.backup.keys import (
    BACKUP_KEY,
    WrongPassphrase,
    backup_key,
    decrypt_keys,
    encrypt_keys,
    read_passphrase,
)
from server.ops.backup.neighbours import describe_neighbours
from server.ops.backup.pool import BackupPool, write_copy
from server.ops.backup.reader import (
    CLEAR_FORMAT,
    ENCRYPTED_FORMAT,
    KEYS,
    LIST,
    LIST_COPY,
    SHORT_ID,
    BackupArchive,
    BackupFailed,
    PoolDamaged,
    RestoreWriter,
    is_empty,
    new_file,
    open_archive,
    require_digest,
)
from server.ops.backup.schedule import record_outcome
from server.ops.backup.unrestored_files import record_damage
from server.ops.backup.unrestored_list import TRUST, write_list
from server.store.archive import stored_files
from server.store.blobs import local_folder
from server.store.database import Database
from server.store.federation import restores
from server.store.installation_keys import registered_id
from server.store.schema import head
from signaling.shared import durable
from signaling.shared.files import children, exists, is_dir, is_file, is_symlink
from voting.translatable import join

CLEAR_MEDIA = ("recordings/*/open/*.journal", "recordings/*/open/*.bad")


def make_backup(
    config: Config,
    target: Path,
    passphrase_file: Path | None,
    pool: BackupPool | None = None,
    check: Callable[[Path], None] | None = None,
) -> str:
    """Writes a backup archive and returns a summary sentence. Never overwrites a file.

    With a pool (a folder beside the archive), only the database and keys go into the archive.
    The archive gets its name only after `check` has passed, so a crash leaves no unchecked backup.
    """
    if exists(target):
        raise BackupFailed(say("backup_command.exists", file=target))
    key = backup_key(config) if passphrase_file else None
    part = target.with_name(f".{target.name}.part")
    digests: dict[str, str] = {}
    try:
        with scratch_folder(config.data_dir) as work:
            database = copy_database(config, work)
            with tarfile.open(part, "w") as archive:
                name = f"database/{database.name}"
                digests[name] = _add(archive, name, database, key, work)
                for name, path in files(config):
                    digest = (
                        pool.store(name, path) if pool else _add(archive, name, path, key, work)
                    )
                    if digest:
                        digests[name] = digest
                if passphrase_file and key:
                    digests[KEYS] = _add_keys(archive, config, key, passphrase_file)
                pool_name = pool.folder.relative_to(target.parent).as_posix() if pool else ""
                _add_list(archive, digests, pool_name, config)
        durable.sync(part)
        if check:
            check(part)
        durable.replace(part, target)
    finally:
        part.unlink(missing_ok=True)
    code = "with_keys" if passphrase_file else "without_keys"
    summary = say(f"backup_command.{code}", count=len(digests), file=target)
    warnings = (sentence for _, sentence in stores_left_out(config))
    return join([summary, *warnings, "" if passphrase_file else say("backup.needs_setup")])


def stores_left_out(config: Config) -> Iterator[tuple[str, str]]:
    """Yields the URL of each store that no backup covers, with a sentence that says so."""
    if local_folder(config.blob_url) is None:
        yield config.blob_url, say(f"left_out.{config.installation_kind}", url=config.blob_url)
    if config.recording_url:
        yield config.recording_url, say("left_out.recordings", url=config.recording_url)


@dataclass(frozen=True, slots=True)
class Restored:
    message: str
    damaged: list[str]  # the files that were damaged or missing, by their names in the backup


def restore_backup(
    config: Config,
    source: Path,
    passphrase_file: Path | None,
    ask_passphrase: Callable[[], str] | None = None,
) -> Restored:
    """Restores all that is intact in a backup into an empty installation.

    Raises BackupFailed, and cleans up, if the database or the keys cannot be restored.
    """
    if not is_empty(config.data_dir):
        raise BackupFailed(_explain_not_empty(config))
    # Trust files are never restored into a folder that the operator maintains, because a root
    # certificate that was removed there must not come back.
    trust = (config.data_dir / TRUST).resolve()
    work = config.data_dir / ".restoring"
    try:
        with RestoreWriter(config.data_dir) as writer, open_archive(source) as archive:
            digests = archive.listed
            archive.require_pool()
            # The database and keys are unpacked first, so that a refusal does not come only
            # after hours of copying.
            keys = _open_keys(config, archive, passphrase_file, ask_passphrase)
            copy = _unpack_database(archive, source, work, writer)
            for name, data in keys.items():
                with writer.create(config.keys_dir / name) as file:
                    file.write(data)
            folders = {"blobs": config.data_dir / "blobs", TRUST: trust}
            folders.update(copied_folders(config))
            damaged_files = _unpack_files(archive, folders, writer)
            # The database comes last, because a failure does not empty PostgreSQL again.
            restore_database(config, copy)
            _record_restore(config, archive)
            contents = read_contents(config)
            size = format_file_size(writer.written_bytes())
            lines = [
                say("restore.backup", file=source.name, at=hour_vi(archive.made_at), size=size),
                describe_contents(contents),
                *_report(config, len(digests), damaged_files),
            ]
        shutil.rmtree(work)
    except (OSError, tarfile.TarError, BackupFailed) as error:
        reason = say(
            "backup_command.not_restored", reason=explain_error(error) or error_text(error)
        )
        lines = [reason, *describe_neighbours(source), say("backup_command.do_not_start")]
        raise BackupFailed(join(lines, "\n")) from error
    lines += _next_steps(config, archive, trust, bool(keys))
    installation = contents.installation_id[:SHORT_ID] if contents else ""
    # The warning that this may be the wrong backup comes last, where the operator reads it.
    if neighbours := describe_neighbours(source, installation, archive.made_at):
        lines += [*neighbours, _explain_starting_again(config)]
    return Restored(join(lines, "\n"), list(damaged_files))


def _next_steps(config: Config, archive: BackupArchive, trust: Path, has_keys: bool) -> list[str]:
    """Says what the operator still has to do after a restore."""
    lines = []
    has_blobs = any(name.startswith("blobs/") for name in archive.listed)
    if has_blobs and not local_folder(config.blob_url):
        lines.append(say("restore.to_bucket", url=(config.data_dir / "blobs").resolve().as_uri()))
    if not has_keys:
        lines.append(say("backup_command.copy_keys", folder=config.keys_dir))
    if own_passphrase_file := config.upkeep.backup_passphrase_file:
        lines.append(say("restore.later_passphrase", file=own_passphrase_file))
    if exists(trust) and trust != config.signing.trust_dir:
        lines.append(say("backup.trust", here=trust, used=config.signing.trust_dir))
    if wrong_kind := explain_wrong_kind(config, archive.kind):
        lines.append(wrong_kind)
    elif not config.demo:
        lines.append(say("copy.next", command=start_command()))
    return lines


def _explain_not_empty(config: Config) -> str:
    lines = [say("backup_command.not_empty", folder=config.data_dir)]
    with suppress(Exception):  # the folder may hold anything, and the refusal stands without this
        if contents := read_contents(config):
            lines.append(describe_contents(contents))
    return join([*lines, _explain_starting_again(config)], "\n")


def _explain_starting_again(config: Config) -> str:
    """Says what to set aside before another backup can be restored."""
    candidates = {config.data_dir, config.keys_dir, *dict(copied_folders(config)).values()}
    folders = [
        str(folder)
        for folder in sorted(candidates)
        if folder == config.data_dir or not folder.is_relative_to(config.data_dir)
    ]
    sqlite = config.database_url.startswith("sqlite:")
    return say("restore.again" if sqlite else "restore.again_postgres", folders=", ".join(folders))


def _is_essential(name: str) -> bool:
    return name.startswith("database/") or name == KEYS


def _open_keys(
    config: Config,
    archive: BackupArchive,
    passphrase_file: Path | None,
    ask_passphrase: Callable[[], str] | None,
) -> dict[str, bytes]:
    """Unlocks the archive and returns its key files; none if a clear backup is opened without.

    Unless a file is named, the passphrase is this server's own, or else the one that is typed.
    """
    if passphrase_file and KEYS in archive.listed:
        return _unlock(archive, read_passphrase(passphrase_file))
    if not archive.is_encrypted:
        return {}
    own_file = config.upkeep.backup_passphrase_file
    if own_file and exists(own_file):
        with suppress(WrongPassphrase):
            return _unlock(archive, read_passphrase(own_file))
    if ask_passphrase is None:
        raise BackupFailed(say("restore.needs_passphrase"))
    return _unlock(archive, ask_passphrase())


def _unlock(archive: BackupArchive, passphrase: str) -> dict[str, bytes]:
    """Gives the archive its key, and returns the files of the key folder. Raises BackupFailed."""
    ciphertext = io.BytesIO()
    require_digest(KEYS, archive.extract(KEYS, ciphertext), archive.listed[KEYS])
    keys = decrypt_keys(ciphertext.getvalue(), passphrase)
    if archive.is_encrypted:
        archive.key = BackupKey(keys.pop(BACKUP_KEY).decode().strip())
    return keys


def _unpack_database(
    archive: BackupArchive, source: Path, work: Path, writer: RestoreWriter
) -> Path:
    """Writes the database into `work`, and returns its file. Raises BackupFailed."""
    for name, digest in archive.listed.items():
        if name.startswith("database/"):
            path = work / Path(name).name
            with writer.create(path) as file:
                require_digest(name, archive.extract_readable_part(name, file), digest)
            return path
    raise BackupFailed(say("backup.cut_short", file=source))


def _unpack_files(
    archive: BackupArchive, folders: Mapping[str, Path], writer: RestoreWriter
) -> dict[str, str]:
    """Writes the intact files, and returns the hashes that the others should have, by name.

    What can be read of a damaged pack is written too: its readers check each segment's own hash.
    """
    damaged_files = {}
    for name, digest in archive.listed.items():
        if _is_essential(name):
            continue
        kind, _, relative_path = name.partition("/")
        if kind not in folders:  # the name itself is damaged
            damaged_files[name] = archive.sha256(name)
            continue
        path = folders[kind] / relative_path
        with writer.create(path) as file:
            actual_digest = archive.extract_readable_part(name, file)
        if actual_digest != digest:
            damaged_files[name] = archive.sha256(name)
            if path.parent.name != packs.FOLDER or not path.stat().st_size:
                path.unlink()
    return damaged_files


def _report(config: Config, count: int, damaged_files: Mapping[str, str]) -> list[str]:
    """Records any damage in the restored installation, and words the restore's result."""
    if not damaged_files:
        with closing(Database(config.database_url)) as database:
            # The backup may record damage that was repaired before its files were copied.
            database.write_blocking(stored_files.note_repair, datetime.now(UTC))
        return [say("restore.done", count=count, folder=config.data_dir)]
    lines = [say("restore.partly", count=count, damaged=len(damaged_files), folder=config.data_dir)]
    with closing(Database(config.database_url)) as database:
        lines += database.write_blocking(record_damage, config, damaged_files, datetime.now(UTC))
    if any(Path(name).parent.name == packs.FOLDER for name in damaged_files):
        lines.append(say("restore.packs"))
    return [*lines, say("restore.asks_peer", file=write_list(config, damaged_files))]


def _record_restore(config: Config, archive: BackupArchive) -> None:
    made_at = archive.made_at
    restore = restores.Restore(archive.begun_at, datetime.now(UTC))
    with closing(Database(config.database_url)) as database:
        database.write_blocking(mark_copy, made_at, archive.kind)
        # The restored database knows only of the backup before this one.
        database.write_blocking(record_outcome, "", made_at, archive.is_encrypted)
        database.write_blocking(receipts.begin_series, made_at, restore.restored_at)
        database.write_blocking(restores.record_own, restore, config.installation_kind == "cell")


def check_backup(
    config: Config,
    source: Path,
    passphrase_file: Path | None,
    skipped: Container[str],
    test_restore: bool,
) -> None:
    """Verifies a backup's hashes, except the `skipped` ones. Raises BackupFailed.

    A test restore also opens it with the passphrase alone, and checks its database.
    """
    damaged_names = []
    with open_archive(source) as archive, scratch_folder(config.data_dir) as work:
        if passphrase_file and test_restore:
            _unlock(archive, read_passphrase(passphrase_file))
        elif passphrase_file:
            archive.key = backup_key(config)
        for name, digest in archive.listed.items():
            if test_restore and name.startswith("database/"):
                copy = work / Path(name).name
                with new_file(copy) as file:
                    require_digest(name, archive.extract(name, file), digest)
                check_database_copy(config, copy)
            elif _is_essential(name):
                require_digest(name, archive.extract(name), digest)
            elif digest not in skipped and archive.extract(name) != digest:
                damaged_names.append(name)
        for name in damaged_names:
            archive.forget(name)
    if damaged_names:
        raise PoolDamaged(say("backup.changed", names=shorten_list(damaged_names, 3)))


def copied_folders(config: Config) -> Iterator[tuple[str, Path]]:
    """Yields the folders that are backed up file by file."""
    if blobs := local_folder(config.blob_url):
        yield "blobs", blobs
    yield "recordings", config.recording_dir


def files(config: Config) -> Iterator[tuple[str, Path]]:
    """Yields the archive name and path of every file to back up, except database and keys.

    The recorder's journals are left out, because they hold media that no session key encrypts.
    """
    backups = config.upkeep.backup_dir
    for kind, folder in copied_folders(config):
        nested = backups and folder in backups.parents
        for path in _files(folder, config.keys_dir):
            name = kind / path.relative_to(folder)
            is_backup = nested and backups and path.is_relative_to(backups)
            if not is_backup and not any(map(name.full_match, CLEAR_MEDIA)):
                yield name.as_posix(), path
    for path in children(config.signing.trust_dir, "[!.]*"):  # including symlinks
        if path.suffix.lower() in FILE_SUFFIXES and is_file(path):
            yield f"{TRUST}/{path.name}", path


def _files(folder: Path, keys: Path | None = None, above: tuple[Path, ...] = ()) -> Iterator[Path]:
    """Walks a folder, following symlinks as the server does, but never into `keys`.

    Raises OSError for an unreadable folder or a dangling link, so nothing is skipped silently.
    """
    if (real := folder.resolve()) in above:
        return
    # Segments after the lists that name them, because both may be growing.
    entries = sorted(children(folder), key=lambda path: path.name == "segments")
    for path in entries:
        if _leads_to(path, keys):
            continue
        if is_file(path):
            yield path
        elif is_dir(path) and path.name != packs.FOLDER:
            yield from _files(path, keys, (*above, real))
    # Listed last: a segment that has gone since the listing above is in a pack by now.
    if is_dir(packed := folder / packs.FOLDER) and not _leads_to(packed, keys):
        yield from (p for p in _files(packed, keys, (*above, real)) if p.suffix != ".partial")


def _leads_to(path: Path, keys: Path | None) -> bool:
    """Checks if the path is a link into or above the key folder. Raises OSError if it dangles."""
    if not is_symlink(path):
        return False
    path.stat()
    target = path.resolve()
    return keys is not None and (target.is_relative_to(keys) or keys.is_relative_to(target))


def _add(archive: tarfile.TarFile, name: str, path: Path, key: BackupKey | None, work: Path) -> str:
    """Adds a file, which may be growing. Returns its digest, or '' if it has just been renamed."""
    try:
        source = path.open("rb")
    except FileNotFoundError:
        return ""
    with source, (work / "member").open("w+b") as copy:  # a tar header needs the size first
        digest = write_copy(source, copy, key)
        entry = _entry(name, copy.tell())
        copy.seek(0)
        archive.addfile(entry, copy)
    return digest


def _add_bytes(archive: tarfile.TarFile, name: str, data: bytes) -> None:
    archive.addfile(_entry(name, len(data)), io.BytesIO(data))


def _entry(name: str, size: int) -> tarfile.TarInfo:
    entry = tarfile.TarInfo(name)
    entry.size = size
    entry.mode = 0o600
    entry.mtime = int(datetime.now(UTC).timestamp())
    return entry


def _installation_id(config: Config) -> str:
    with closing(Database(config.database_url)) as database, database.engine.connect() as conn:
        return registered_id(conn) or ""


def _add_list(
    archive: tarfile.TarFile, digests: dict[str, str], pool_name: str, config: Config
) -> None:
    made_at = datetime.now(UTC).isoformat()
    version = ENCRYPTED_FORMAT if KEYS in digests else CLEAR_FORMAT
    facts = {"format": version, "schema": head(), "made_at": made_at, "files": digests}
    facts["installation"] = _installation_id(config)
    facts["kind"] = config.installation_kind
    if pool_name:
        facts["pool"] = pool_name
    text = json.dumps(facts, indent=1).encode()
    _add_bytes(archive, LIST_COPY, gzip.compress(text, compresslevel=1))
    _add_bytes(archive, LIST, text)


def _add_keys(
    archive: tarfile.TarFile, config: Config, key: BackupKey, passphrase_file: Path
) -> str:
    """Adds the key folder and the backup key, and returns the member's digest."""
    # Keys are restored into one folder. If two share a name, keep the one the server reads.
    deepest_first = sorted(_files(config.keys_dir), key=lambda path: -len(path.parts))
    keys = {path.name: path.read_bytes() for path in deepest_first}
    keys[BACKUP_KEY] = f"{key.identity}\n".encode()
    ciphertext = encrypt_keys(keys, read_passphrase(passphrase_file))
    _add_bytes(archive, KEYS, ciphertext)
    return hashlib.sha256(ciphertext).hexdigest()
