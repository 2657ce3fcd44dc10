"""The demo's data folder, locked by one demo at a time, and the log file of all its processes."""

import fcntl
import json
import logging
import os
import shutil
import sys
import threading
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from logging.handlers import RotatingFileHandler
from pathlib import Path
from typing import TextIO

from server.ops.launch import CannotStart
from signaling.shared.files import exists, is_dir

MARK = "demo"  # marks a folder whose data is fictional and may be wiped
UNSEEDED = "unseeded"  # exists from the beginning of the first start until its data is complete
INSTALLATIONS = ("cell", "committee")
ONCE = "once"  # the subfolder of `chibo demo --once`
RESULTS = "sample-session"  # the folder where `--once` saves its results
NAME = "chibo.log"
MAX_BYTES = 10_000_000  # size at which the log is rotated to chibo.log.1
DRAIN_SECONDS = 1.0  # an orphaned subprocess can hold the pipe open for ever


@contextmanager
def claimed(root: Path, *, fresh: bool, stored_here: bool) -> Iterator[None]:
    """Locks the folder, after wiping it if it is to be `fresh` or was left half seeded.

    Without `stored_here`, databases or files lie elsewhere and need the keys in this folder.
    """
    root.mkdir(parents=True, exist_ok=True)
    is_foreign = not exists(root / MARK) and any(path.name != ONCE for path in root.iterdir())
    if fresh and is_foreign:
        raise CannotStart(f"{root} is not a demo's folder, so it was not wiped.")
    with (root / MARK).open("a") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise CannotStart(f"A demo is already running in {root}; stop it first.") from None
        if fresh or exists(root / UNSEEDED):
            _wipe(root)
        if stored_here and not any(exists(root / name) for name in INSTALLATIONS):
            (root / UNSEEDED).touch()
        yield


def mark_seeded(root: Path) -> None:
    (root / UNSEEDED).unlink(missing_ok=True)


def _wipe(root: Path) -> None:
    for name in (*INSTALLATIONS, "lan", RESULTS, NAME, f"{NAME}.1", UNSEEDED):
        path = root / name
        shutil.rmtree(path) if is_dir(path) else path.unlink(missing_ok=True)


@contextmanager
def logging_to(path: Path, max_bytes: int = MAX_BYTES) -> Iterator[TextIO]:
    """Yields a pipe for all processes' logs, which one thread copies to a rotating file."""
    file = RotatingFileHandler(path, maxBytes=max_bytes, backupCount=1, encoding="utf-8")
    read_end, write_end = os.pipe()
    reader = threading.Thread(target=_copy, args=(read_end, file), name="log", daemon=True)
    reader.start()
    try:
        with open(write_end, "w", encoding="utf-8") as pipe:
            yield pipe
    finally:
        reader.join(DRAIN_SECONDS)


def _copy(read_end: int, file: logging.Handler) -> None:
    hidden = {"debug", "info"}
    with closing(file), open(read_end, encoding="utf-8", errors="replace") as pipe:
        for line in pipe:
            file.handle(logging.makeLogRecord({"msg": line.rstrip("\n")}))
            if '"supervisor_stopping"' in line:  # processes now warn of each other's absence
                hidden.add("warning")
            if text := _for_terminal(line, hidden):
                with suppress(OSError):  # with the terminal gone, the pipe must still be read
                    print(text, end="", file=sys.stderr, flush=True)


def _for_terminal(line: str, hidden: set[str]) -> str:
    """Returns a JSON log entry as plain text, or "" for a hidden level. Other lines stay."""
    try:
        fields = dict(json.loads(line))
        level = fields.pop("level")
    except ValueError, KeyError, TypeError:
        return line
    if str(level) in hidden:
        return ""
    event = fields.pop("event", "")
    details = "".join(f" {name}={value}" for name, value in fields.items() if name != "timestamp")
    return f"{level}: {event}{details}\n"
