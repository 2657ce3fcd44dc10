"""Files in memory, by which a confined server gets what it may not read from the disk."""

import ctypes
import fcntl
import os
from collections.abc import Sequence
from pathlib import Path

_FIRST_DESCRIPTOR = 64  # Kamailio closes those below 32 at its start


def memory_file(content: bytes = b"") -> int:
    """Returns the descriptor of a new file without a name, which is not inherited."""
    # Pythons built for old systems lack `os.memfd_create`.
    descriptor: int = ctypes.CDLL(None, use_errno=True).memfd_create(b"chibo", 1)  # MFD_CLOEXEC
    if descriptor < 0:
        raise OSError(ctypes.get_errno(), "memfd_create")
    try:
        os.pwrite(descriptor, content, 0)
        return fcntl.fcntl(descriptor, fcntl.F_DUPFD_CLOEXEC, _FIRST_DESCRIPTOR)
    finally:
        os.close(descriptor)


class Copies:
    """Copies of a certificate and its key, which an unconfined process keeps current.

    A Landlock rule for a file ends when the file is replaced, and one for its folder would also
    allow the secrets beside it.
    """

    def __init__(self, files: Sequence[Path | str]) -> None:
        self._files = files
        self._contents = [b"" for _ in files]
        self._unreadable = False
        self.descriptors = [memory_file() for _ in files]
        self.paths = [f"/proc/self/fd/{descriptor}" for descriptor in self.descriptors]

    def refresh(self) -> bool:
        """Copies the files if one has changed, and returns whether it has.

        Raises OSError once when a file becomes unreadable. The earlier copies then stay.
        """
        try:
            contents = [Path(file).read_bytes() for file in self._files]
        except OSError:
            if self._unreadable:
                return False
            self._unreadable = True
            raise
        self._unreadable = False
        if contents == self._contents:
            return False
        for descriptor, content in zip(self.descriptors, contents, strict=True):
            os.pwrite(descriptor, content, 0)
            os.ftruncate(descriptor, len(content))
        self._contents = contents
        return True

    def close(self) -> None:
        for descriptor in self.descriptors:
            os.close(descriptor)
