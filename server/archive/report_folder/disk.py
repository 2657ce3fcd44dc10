"""Publishes an entry in the report folder atomically, and at most once.

An entry passes through three places, each time by one rename:

1. `.chibo/partial-<random>/entry` while it is written, beside its `marker`.
2. `.chibo/<name>/entry` once it is complete. Only one writer can take that name.
3. `<name>`, where the other system finds it.

`.chibo/<name>/marker` stays. It shows that the entry was published, even after the other system has
taken the entry away and our database has been restored.

The other system can write in the folder, so `.chibo` is opened once and never through a link.
"""

import errno
import os
import secrets
import shutil
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from signaling.shared.files import exists

WORK_FOLDER = ".chibo"
PARTIAL = "partial-"  # prefix of an entry that is being written
DISCARDED = "discarded-"  # prefix of a folder that is being deleted
ENTRY = "entry"
MARKER = "marker"
MAX_MARKER_BYTES = 4096
# The other system reads and removes entries as a member of the folder's group.
ENTRY_MODE = 0o770
FILE_MODE = 0o640
_NAME_TAKEN = (errno.ENOTEMPTY, errno.EEXIST)


@dataclass(frozen=True, slots=True)
class ReportFolder:
    """An open report folder. Every method may raise OSError."""

    _root: int  # file descriptors
    _work: int

    def check_writable(self) -> None:
        name = _random_name(PARTIAL)
        os.mkdir(name, 0o700, dir_fd=self._work)
        self._discard(name)

    def discard_unfinished(self) -> None:
        """Deletes what interrupted writers left. A writer that is still at work then fails."""
        for name in os.listdir(self._work):
            if name.startswith((PARTIAL, DISCARDED)):
                self._discard(name)

    def claimed_names(self) -> set[str]:
        """Returns the names of all entries that were ever completed here."""
        names = os.listdir(self._work)
        return {name for name in names if not name.startswith((PARTIAL, DISCARDED))}

    def read_marker(self, name: str) -> bytes:
        flags = os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK
        with open(os.open(f"{name}/{MARKER}", flags, dir_fd=self._work), "rb") as file:
            return file.read(MAX_MARKER_BYTES)

    def publish(self, name: str, files: Mapping[str, bytes], marker: bytes) -> None:
        """Makes the files appear together under `name`, unless that has happened before."""
        if not exists(name, dir_fd=self._work):
            self._claim(name, files, marker)
        self.release(name)

    def release(self, name: str) -> None:
        """Moves a completed entry to where the other system finds it, if it is still here."""
        staged = f"{name}/{ENTRY}"
        try:
            os.rename(staged, name, src_dir_fd=self._work, dst_dir_fd=self._root)
        except FileNotFoundError:
            pass  # it was moved before; if its marker is gone too, opening the claim raises
        except OSError as error:
            if error.errno not in _NAME_TAKEN:
                raise
            self._discard(staged)  # its marker was deleted, but the entry is still there
        os.fsync(self._root)
        with _opened_folder(name, self._work) as claim:
            os.fsync(claim)

    def _claim(self, name: str, files: Mapping[str, bytes], marker: bytes) -> None:
        partial_name = _random_name(PARTIAL)
        os.mkdir(partial_name, 0o700, dir_fd=self._work)
        try:
            with _opened_folder(partial_name, self._work) as folder:
                _write_file(MARKER, marker, folder)
                _write_entry(files, folder)
                os.fsync(folder)
            os.rename(partial_name, name, src_dir_fd=self._work, dst_dir_fd=self._work)
        except OSError as error:
            self._discard(partial_name)
            if error.errno not in _NAME_TAKEN:  # otherwise another worker was faster
                raise
        os.fsync(self._work)

    def _discard(self, name: str) -> None:
        """Renames the folder before deleting it, so that nobody can publish a part of it."""
        discarded_name = _random_name(DISCARDED)
        with suppress(FileNotFoundError):
            os.rename(name, discarded_name, src_dir_fd=self._work, dst_dir_fd=self._work)
        shutil.rmtree(discarded_name, ignore_errors=True, dir_fd=self._work)


@contextmanager
def open_report_folder(path: Path) -> Iterator[ReportFolder]:
    """Opens the folder. Raises OSError if it is missing, as it is when its disk is not mounted."""
    with _opened_folder(path, None) as root:
        with suppress(FileExistsError):
            os.mkdir(WORK_FOLDER, 0o700, dir_fd=root)
        with _opened_folder(WORK_FOLDER, root) as work:
            yield ReportFolder(root, work)


@contextmanager
def _opened_folder(name: Path | str, parent: int | None) -> Iterator[int]:
    descriptor = os.open(name, os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW, dir_fd=parent)
    try:
        yield descriptor
    finally:
        os.close(descriptor)


def _write_entry(files: Mapping[str, bytes], parent: int) -> None:
    os.mkdir(ENTRY, 0o700, dir_fd=parent)
    with _opened_folder(ENTRY, parent) as entry:
        for name, data in files.items():
            _write_file(name, data, entry)
        # Last, because it clears the set-group-ID bit by which the files got the folder's group.
        _set_mode(entry, ENTRY_MODE)
        os.fsync(entry)


def _write_file(name: str, data: bytes, folder: int) -> None:
    with open(name, "xb", opener=partial(os.open, mode=0o600, dir_fd=folder)) as file:
        file.write(data)
        file.flush()
        _set_mode(file.fileno(), FILE_MODE)
        os.fsync(file.fileno())


def _set_mode(descriptor: int, mode: int) -> None:
    with suppress(PermissionError):  # a network share may fix the modes itself
        os.fchmod(descriptor, mode)


def _random_name(prefix: str) -> str:
    return prefix + secrets.token_hex(8)
