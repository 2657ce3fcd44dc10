"""The demo's log: every process writes to one rotating file, and problems also to the terminal."""

import json
import logging
import os
import sys
import threading
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from logging.handlers import RotatingFileHandler
from pathlib import Path
from typing import TextIO

NAME = "chibo.log"
MAX_BYTES = 10_000_000  # then it becomes chibo.log.1, which replaces the one before
DRAIN_SECONDS = 1.0  # an orphaned subprocess can hold the pipe open for ever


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
    with closing(file), open(read_end, encoding="utf-8", errors="replace") as pipe:
        for line in pipe:
            file.handle(logging.makeLogRecord({"msg": line.rstrip("\n")}))
            if not _is_routine(line):
                with suppress(OSError):  # with the terminal gone, the pipe must still be read
                    print(line, end="", file=sys.stderr, flush=True)


def _is_routine(line: str) -> bool:
    """Returns whether a line is a JSON log entry of level debug or info."""
    try:
        return json.loads(line)["level"] in ("debug", "info")
    except (ValueError, KeyError, TypeError):
        return False
