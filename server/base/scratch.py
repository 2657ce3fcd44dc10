"""Scratch space in the data folder, for all temporary files.

The system's temporary folder is often held in memory, so nothing may be written there.
"""

import fcntl
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import BinaryIO

import structlog

FOLDER = "scratch"
_LOCK = ".lock"
_OLD_FILM_FOLDER = "film-work"  # release 0.2.0 left it behind if it was killed
log = structlog.get_logger()


@contextmanager
def scratch_file(data_dir: Path) -> Iterator[BinaryIO]:
    """Opens an unnamed temporary file, which is freed when closed or when the process dies.

    It is closed if the block fails. Otherwise it stays open, and its reader must close it.
    """
    with ExitStack() as on_failure:
        yield on_failure.enter_context(tempfile.TemporaryFile(dir=_root(data_dir)))
        on_failure.pop_all()


@contextmanager
def scratch_folder(data_dir: Path) -> Iterator[Path]:
    """Creates a temporary folder for the block, first removing any that a crash left.

    Its owner holds a lock on it, which the system releases when the owner dies.
    """
    root = _root(data_dir)
    with ExitStack() as stack:
        with _locked(root):  # so that nobody sees the new folder before it is locked
            _remove_abandoned(root)
            folder = Path(tempfile.mkdtemp(dir=root))
            stack.callback(shutil.rmtree, folder, ignore_errors=True)
            stack.enter_context(_locked(folder))
        (folder / "files").mkdir()
        yield folder / "files"


@contextmanager
def redirect_temporary_files(data_dir: Path) -> Iterator[None]:
    """Redirects `tempfile`, and so the libraries that use it, into the data folder.

    A full disk does not keep the process from starting.
    """
    previous_tempdir = tempfile.tempdir
    with ExitStack() as stack:
        try:
            tempfile.tempdir = str(stack.enter_context(scratch_folder(data_dir)))
        except OSError as error:
            log.warning("no_scratch_space", error=error.strerror)
        stack.callback(setattr, tempfile, "tempdir", previous_tempdir)
        yield


def _root(data_dir: Path) -> Path:
    root = data_dir / FOLDER
    root.mkdir(mode=0o700, parents=True, exist_ok=True)
    return root


@contextmanager
def _locked(folder: Path, flags: int = 0) -> Iterator[None]:
    with (folder / _LOCK).open("a") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX | flags)
        yield


def _remove_abandoned(root: Path) -> None:
    for folder in (*root.iterdir(), root.with_name(_OLD_FILM_FOLDER)):
        # Locking fails, and the entry is skipped, if it is in use, gone or not a folder.
        with suppress(OSError), _locked(folder, fcntl.LOCK_NB):
            shutil.rmtree(folder)
