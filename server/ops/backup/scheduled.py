"""Scheduled backups: creates one, verifies it by a test restore, prunes old ones.

Interim backups, between the nightly ones, share their pool and read back only what is new.
"""

import fcntl
import fnmatch
import shutil
import tarfile
from collections.abc import Collection, Iterator
from contextlib import ExitStack, closing, contextmanager, suppress
from datetime import datetime, timedelta
from pathlib import Path

from server.archive.queries import count_damaged
from server.base.command_errors import explain_error
from server.base.error_causes import error_text
from server.base.machine import format_size
from server.base.texts import say
from server.base.times import VIETNAM
from server.base.user_text import shorten_list
from server.config import Config
from server.ops.alarm_texts import describe_gate
from server.ops.backup.backup import check_backup, copied_folders, files, make_backup
from server.ops.backup.encryption import BackupKey
from server.ops.backup.keys import backup_key
from server.ops.backup.last_copies import LostFiles, public_keys
from server.ops.backup.pool import BackupPool
from server.ops.backup.reader import (
    SHORT_ID,
    BackupFailed,
    BackupUnreadable,
    Listing,
    PoolDamaged,
    read_listing,
)
from server.ops.backup.schedule import backups_to_keep, record_disk, record_interim, record_outcome
from server.store import key_values
from server.store.accounts import accounts
from server.store.archive import gate, stored_files
from server.store.database import Connection, Database
from server.store.federation import restores
from server.store.schema import current, head
from signaling.shared.files import children, files_below
from voting.translatable import join

MINUTE_STAMP = "%Y%m%d-%H%M"
SECOND_STAMP = "%Y%m%d-%H%M%S"  # for a further backup in the same minute
INTERIM_KEPT = 3
KEYS = "backup_keys"  # names the stored entry that has the public keys of the last backup
ENCRYPTED_SINCE = "backups_encrypted"  # names the entry stored by the first encrypted backup
CLEAR_BACKUPS_KEPT = timedelta(days=30)  # after that
SPARE = 1024**3  # bytes that a backup leaves free on its disk


def back_up(config: Config, now: datetime, interim: bool = False) -> str:
    """Makes a nightly or interim backup and returns a summary.

    On failure it records the reason, which triggers an alarm, and raises BackupFailed.
    """
    if config.upkeep.backup_dir is None:
        raise BackupFailed(say("backup.no_folder"))
    with closing(Database(config.database_url)) as database, ExitStack() as locks:
        locks.enter_context(_backup_lock(config.data_dir / ".backup"))
        row = database.write_blocking(accounts.installation_row)
        if row is None:
            raise BackupFailed(say("backup.empty"))
        database.write_blocking(gate.record_clock)
        series = _Series(config, database, config.upkeep.backup_dir, str(row.id))
        with suppress(OSError):  # for other hosts; not every backup disk has locks
            locks.enter_context(_backup_lock(series.folder / f".{series.name}.lock"))
        record = record_interim if interim else record_outcome
        try:
            message = series.add_interim(now) if interim else series.add(now)
        except (BackupFailed, OSError, tarfile.TarError) as error:
            reason = explain_error(error) or error_text(error)
            database.write_blocking(record, reason, now)
            raise BackupFailed(reason) from error
        database.write_blocking(record_disk, series.folder, config.data_dir, now)
        if interim:
            database.write_blocking(record_interim, "", now)
        else:
            database.write_blocking(record_outcome, "", now, config.upkeep.has_backups)
        return message


def back_up_to_file(
    config: Config, target: Path, passphrase_file: Path | None, now: datetime
) -> str:
    """Writes and verifies a backup in one file, and returns a summary. Raises BackupFailed.

    A good one is recorded, so that an operator's own schedule raises no alarm.
    """
    passphrase_file = passphrase_file or config.upkeep.backup_passphrase_file
    message = make_backup(config, target, passphrase_file)
    with closing(Database(config.database_url)) as database:
        # Before an upgrade, this release can neither check the database nor write to it.
        is_current = database.write_blocking(current) == head()
        check_backup(config, target, passphrase_file, (), test_restore=is_current)
        if passphrase_file and is_current:
            if config.upkeep.backup_dir is None:
                database.write_blocking(record_disk, target.parent, config.data_dir, now)
            database.write_blocking(record_outcome, "", now)
    return message


@contextmanager
def _backup_lock(path: Path) -> Iterator[None]:
    with path.open("w") as file:
        try:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise BackupFailed(say("backup.at_it")) from None
        yield


def _encrypted_since(conn: Connection, now: datetime) -> datetime:
    """Returns when the first encrypted nightly backup was made, which is `now` if none was."""
    if stored_entry := key_values.get(conn, ENCRYPTED_SINCE):
        return stored_entry[1]
    key_values.put(conn, ENCRYPTED_SINCE, {}, now)
    return now


def _is_clear(backup: Path) -> bool:
    try:
        return not read_listing(backup).is_encrypted
    except BackupUnreadable, OSError:  # pruning reports it, and deletes nothing
        return False


class _Series:
    """The backups of one installation; another may keep its own in the same folder."""

    def __init__(self, config: Config, database: Database, folder: Path, installation: str) -> None:
        self.config = config
        self.database = database
        self.folder = folder
        self.name = f"chibo-{installation[:SHORT_ID]}"
        self.interim_name = f"{self.name}-interim"
        self._pools = folder / f"{self.name}-files"
        self._new_listing = Listing({}, None, False)  # of the backup that was just made
        self.takeovers = database.write_blocking(restores.own, restores.TAKEOVERS)
        self.takeovers += database.write_blocking(restores.own)  # all that 0.3.0 recorded

    def add(self, now: datetime) -> str:
        intact_backups, damaged_backups = self._classify_nightly_backups()
        target, message = self._write(self.name, now)
        if damaged_backups:  # reported once, last: a bad old backup must not prevent a new one
            new_names = [
                path.replace(path.with_suffix(".damaged")).name for path in damaged_backups
            ]
            raise BackupFailed(say("backup.old_damaged", files=", ".join(new_names)))
        interim_backups = list(self.made(self.interim_name).values())
        if lost_folders := self._lost_folders([*intact_backups, *interim_backups]):
            if intact_backups:
                self._drop_repeat(target, intact_backups[-1])
            raise BackupFailed(say("backup.folder_away", folder=min(lost_folders.values())))
        pruning_note = self._prune([*interim_backups, *self._expired_backups(now)], with_files=True)
        message = join([message, say("backup.checked", left=len(self.made()))])
        if kept_names := ", ".join(path.name for path in self._backups_of_original_server()):
            message = join([message, say("recovery.newer_backups_kept", files=kept_names)])
        return join([message, pruning_note], "\n")

    def add_interim(self, now: datetime) -> str:
        """Makes a backup between the nightly ones, and deletes old backups of that kind.

        Only the nightly run prunes the files that the backups share.
        """
        previous_backups = self.made(self.interim_name)
        target, message = self._write(self.interim_name, now)
        last_nightly_backup = sorted(self.made().values())[-1:]
        lost_folders = self._lost_folders([*last_nightly_backup, *previous_backups.values()])
        # Drop backups dated in the future: a restore would mistake them for the newest.
        times_to_keep = sorted(time for time in previous_backups if time <= now)[1 - INTERIM_KEPT :]
        old_backups = {path for time, path in previous_backups.items() if time not in times_to_keep}
        message = join([message, self._prune(old_backups - {target, *lost_folders})], "\n")
        if lost_folders:
            raise BackupFailed(say("backup.folder_away", folder=min(lost_folders.values())))
        return message

    def _key(self) -> BackupKey | None:
        return backup_key(self.config) if self.config.upkeep.has_backups else None

    def _pool(self) -> BackupPool:
        key = self._key()
        self.folder.mkdir(parents=True, exist_ok=True, mode=0o700)
        self._pools.mkdir(exist_ok=True, mode=0o700)
        folder = self._pools / key.fingerprint if key else self._pools
        folder.mkdir(exist_ok=True, mode=0o700)
        return BackupPool(folder, self._newest_digests(), key)

    def _newest_digests(self) -> dict[str, str]:
        for _, path in sorted((self.made() | self.made(self.interim_name)).items(), reverse=True):
            with suppress(BackupUnreadable, OSError):  # at worst, more files are copied again
                return read_listing(path).digests
        return {}

    def _write(self, name: str, now: datetime) -> tuple[Path, str]:
        config = self.config
        pool = self._pool()
        passphrase = self.config.upkeep.backup_passphrase_file
        for partial in children(self.folder, f".{self.name}-*.part"):
            partial.unlink()
        self._require_room(pool)
        minute = now.replace(second=0, microsecond=0)
        # The name must show that this backup is later than any other, and than a takeover.
        previous_backups = self.made() | self.made(self.interim_name)
        needs_seconds = minute in {
            time.replace(second=0) for time in previous_backups
        } or self._is_in_lost_period(minute)
        stamp_format = SECOND_STAMP if needs_seconds else MINUTE_STAMP
        target = self.folder / f"{name}-{now.astimezone(VIETNAM):{stamp_format}}.tar"

        def check(archive: Path) -> None:
            is_nightly = name == self.name
            skipped_digests = pool.reused()
            if is_nightly:
                skipped_digests -= pool.due_for_rereading(now.astimezone(VIETNAM).date())
            check_backup(config, archive, passphrase, skipped_digests, test_restore=is_nightly)

        folder_was_empty = not children(self.folder, "*.tar") and not any(files_below(self._pools))
        if passphrase and previous_backups:
            self._keep_if_keys_are_lost(previous_backups[max(previous_backups)])
        try:
            message = make_backup(config, target, passphrase, pool, check)
        except PoolDamaged as damage:
            make_backup(config, target, passphrase, pool, check)
            raise BackupFailed(say("backup.copied_again", damage=damage)) from None
        if self.database.write_blocking(self._record_folder, now) and folder_was_empty:
            raise BackupFailed(say("backup.earlier_gone", folder=self.folder))
        if passphrase:
            self.database.write_blocking(key_values.put, KEYS, sorted(public_keys(config)), now)
        self._new_listing = read_listing(target)
        return target, message

    def _keep_if_keys_are_lost(self, last_backup: Path) -> None:
        """Renames the last backup, so that it is never pruned, and raises BackupFailed once."""
        stored_entry = self.database.write_blocking(key_values.get, KEYS)
        if stored_entry and not public_keys(self.config).issuperset(stored_entry[0]):
            renamed_backup = last_backup.replace(
                last_backup.with_stem(f"{last_backup.stem}-old-keys")
            )
            self.database.write_blocking(key_values.forget, KEYS)
            raise BackupFailed(
                say("backup.keys_lost", folder=self.config.keys_dir, file=renamed_backup.name)
            )

    def _record_folder(self, conn: Connection, now: datetime) -> bool:
        """Returns whether the previous backup since any restore went to the same folder."""
        place = {"folder": str(self.folder), "restores": len(self.takeovers)}
        stored_entry = key_values.get(conn, "backup_folder")
        key_values.put(conn, "backup_folder", place, now)
        return stored_entry is not None and stored_entry[0] == place

    def made(self, name: str = "") -> dict[datetime, Path]:
        """Returns the backups of this database's history by time; the nightly ones by default."""
        archives = self._archives(name or self.name)
        return {time: path for time, path in archives.items() if not self._is_in_lost_period(time)}

    def _backups_of_original_server(self) -> list[Path]:
        """Returns the backups made after a restored one. Only the operator may delete them."""
        archives = [*self._archives(self.name).items(), *self._archives(self.interim_name).items()]
        return [path for time, path in sorted(archives) if self._is_in_lost_period(time)]

    def _is_in_lost_period(self, time: datetime) -> bool:
        """Checks if the time lies between a restored backup and its restore."""
        return any(period.backup_at < time < period.restored_at for period in self.takeovers)

    def _archives(self, name: str) -> dict[datetime, Path]:
        archives = {}
        for path in children(self.folder, f"{name}-*-*.tar"):
            stamp = path.stem.removeprefix(f"{name}-")
            form = SECOND_STAMP if len(stamp) > len("20261203-0230") else MINUTE_STAMP
            with suppress(ValueError):
                archives[datetime.strptime(stamp, form).replace(tzinfo=VIETNAM)] = path
        return archives

    def _classify_nightly_backups(self) -> tuple[list[Path], list[Path]]:
        """Returns the intact nightly backups, oldest first, and the damaged ones.

        Skips a file that cannot be opened: that stops the pruning, but not the backup.
        """
        intact = []
        unreadable = []
        for _, path in sorted(self.made().items()):
            try:
                read_listing(path)
            except BackupUnreadable:
                unreadable.append(path)
            except OSError:
                continue
            else:
                intact.append(path)
        return intact, unreadable

    def _lost_folders(self, backups: list[Path]) -> dict[Path, Path]:
        """Finds data folders whose files are in an earlier backup but all missing now.

        Returns {backup: folder}. The folder's disk is lost or not mounted, so that backup may hold
        the only copies.
        """
        blob_names = {f"blobs/{name}" for name in self.database.write_blocking(stored_files.hashes)}
        current_listing = self._new_listing.digests
        lost_folders = {}
        for path in backups:  # one at a time: years of segments make long lists
            try:
                names = read_listing(path).digests
            except BackupUnreadable, PermissionError:
                continue
            lasting_names = {
                "blobs": blob_names.intersection(names),
                # Manifests outlast the moving and the destruction of a recording.
                "recordings": set(fnmatch.filter(names, "recordings/*/manifest.jsonl")),
            }
            for kind, folder in copied_folders(self.config):
                if lasting_names[kind] and not any(
                    name in current_listing for name in lasting_names[kind]
                ):
                    lost_folders[path] = folder
        return lost_folders

    def _drop_repeat(self, new: Path, last: Path) -> None:
        """Deletes the same day's previous backup if this hourly retry contains all its files."""
        days = {time.date() for time, path in self.made().items() if path in (new, last)}
        if len(days) == 1 and read_listing(last).digests.keys() <= read_listing(new).digests.keys():
            self._prune([last])

    def _require_room(self, pool: BackupPool) -> None:
        """Raises BackupFailed if the disk is too full, even after pruning unused pool files."""
        needed_bytes = SPARE
        for name, path in files(self.config):
            with suppress(FileNotFoundError):  # a running recorder renames its parts
                needed_bytes += 0 if pool.unchanged_digest(name, path) else path.stat().st_size
        if shutil.disk_usage(self.folder).free < needed_bytes:
            self._prune((), with_files=True)
        if (free_bytes := shutil.disk_usage(self.folder).free) < needed_bytes:
            raise BackupFailed(
                say(
                    "backup.no_room", needed=format_size(needed_bytes), free=format_size(free_bytes)
                )
            )

    def _expired_backups(self, now: datetime) -> list[Path]:
        """Backups dated in the future are kept, and do not count towards the retention limits."""
        backups = {time: path for time, path in self.made().items() if time <= now}
        keep = backups_to_keep(backups, self.config.upkeep.backup_keep)
        expired = [path for time, path in backups.items() if time not in keep]
        if self._new_listing.is_encrypted:
            since = self.database.write_blocking(_encrypted_since, now)
            if now - since >= CLEAR_BACKUPS_KEPT:
                expired += filter(_is_clear, backups.values())
        return expired

    def _prune(self, old_backups: Collection[Path], with_files: bool = False) -> str:
        """Deletes these backups, and optionally the files that no other needs, if the gate allows.

        Otherwise returns the reasons, to append to the summary. Nothing else deletes a backup.
        """
        last_copies = self._last_copies(old_backups)
        old_backups = set(old_backups) - self._needed_for_repair() - last_copies.keys()
        used_files = set[Path]()
        unreadable_names = []
        for path in self._sharing_pool():
            try:
                listing = read_listing(path)
            except BackupUnreadable, OSError:
                unreadable_names.append(path.name)
            else:
                if with_files and listing.pool and path not in old_backups:
                    used_files.update(map(listing.pool.path, listing.digests.values()))
        self.database.write_blocking(gate.record_unreadable_backups, unreadable_names)
        if reasons := self.database.write_blocking(gate.reasons, pruning=True):
            return say("gate.not_pruned", reasons=join(describe_gate(reasons), "\n"))
        for path in old_backups:
            path.unlink()
        if with_files:  # also those of interrupted backups
            for path in set(files_below(self._pools)) - used_files:
                path.unlink()
        notes = (
            say("backup.last_copy", file=path.name, names=shorten_list(names, 3))
            for path, names in last_copies.items()
            if names
        )
        return join(notes, "\n")

    def _last_copies(self, old_backups: Collection[Path]) -> dict[Path, list[str]]:
        """Selects a backup for each file that the installation has lost, with the files' names."""
        if not old_backups:
            return {}
        lost_files = LostFiles(self.config, self.database, self._new_listing)
        names_by_backup = dict[Path, list[str]]()
        covered_files = set[tuple[str, str]]()
        for path in sorted(old_backups, reverse=True):
            try:
                listing = read_listing(path)
            except BackupUnreadable, OSError:
                names_by_backup[path] = []  # not compared, even if the next read succeeds
                continue
            if uncovered_files := lost_files.among(listing) - covered_files:
                names_by_backup[path] = sorted(name for name, _ in uncovered_files)
                covered_files |= uncovered_files
        return names_by_backup

    def _needed_for_repair(self) -> set[Path]:
        """While files are damaged, a backup from before the last restore may have the only copy."""
        if not self.takeovers or not self.database.write_blocking(count_damaged):
            return set()
        restored_at = max(period.restored_at for period in self.takeovers)
        archives = [*self.made().items(), *self.made(self.interim_name).items()]
        return {path for time, path in archives if time < restored_at}

    def _sharing_pool(self) -> list[Path]:
        """Returns the folder's archives, except those named after another installation's pool."""
        pools = {
            path.name.removesuffix("files") for path in children(self.folder, "chibo-??????-files")
        }
        other_prefixes = tuple(pools - {f"{self.name}-"})
        return [
            path
            for path in children(self.folder)
            if path.suffix in (".tar", ".damaged") and not path.name.startswith(other_prefixes)
        ]
