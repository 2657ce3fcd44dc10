"""Writes that survive a power failure."""

import errno
import os
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import BinaryIO, Literal

_CANNOT_SYNC = (errno.EINVAL, errno.ENOTSUP)  # as some network shares answer for a folder


@contextmanager
def synced_file(path: Path, mode: Literal["xb", "wb", "ab"] = "xb") -> Iterator[BinaryIO]:
    """Opens a file that only its owner may read, and syncs it after the block."""
    with open(path, mode, opener=partial(os.open, mode=0o600)) as file:
        yield file
        file.flush()
        os.fsync(file.fileno())


def replace(written: Path, target: Path) -> None:
    """Gives a synced file its final name in one step."""
    written.replace(target)
    sync(target.parent)


def sync(path: Path) -> None:
    """Syncs a file that something else has written, or the names in a folder."""
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    except OSError as error:
        if error.errno not in _CANNOT_SYNC:
            raise
    finally:
        os.close(descriptor)
