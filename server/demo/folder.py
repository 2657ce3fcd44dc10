"""The demo's data folder, locked by one demo at a time, and the log file of all its processes."""

import fcntl
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from server.demo import log_file
from server.ops.launch import CannotStart

MARK = "demo"  # marks a folder whose data is fictional and may be wiped
UNSEEDED = "unseeded"  # exists from the beginning of the first start until its data is complete
INSTALLATIONS = ("cell", "committee")
ONCE = "once"  # the subfolder of `chibo demo --once`
RESULTS = "sample-session"  # the files that it saves


@contextmanager
def claimed(root: Path, *, fresh: bool, stored_here: bool) -> Iterator[None]:
    """Locks the folder, after wiping it if it is to be `fresh` or was left half seeded.

    Without `stored_here`, databases or files lie elsewhere and need the keys in this folder.
    """
    root.mkdir(parents=True, exist_ok=True)
    is_foreign = not (root / MARK).exists() and any(path.name != ONCE for path in root.iterdir())
    if fresh and is_foreign:
        raise CannotStart(f"{root} is not a demo's folder, so it was not wiped.")
    with (root / MARK).open("a") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise CannotStart(f"A demo is already running in {root}; stop it first.") from None
        if fresh or (root / UNSEEDED).exists():
            _wipe(root)
        if stored_here and not any((root / name).exists() for name in INSTALLATIONS):
            (root / UNSEEDED).touch()
        yield


def mark_seeded(root: Path) -> None:
    (root / UNSEEDED).unlink(missing_ok=True)


def _wipe(root: Path) -> None:
    for name in (*INSTALLATIONS, "lan", RESULTS, log_file.NAME, f"{log_file.NAME}.1", UNSEEDED):
        path = root / name
        shutil.rmtree(path) if path.is_dir() else path.unlink(missing_ok=True)
