"""Makes each `stat` and each listing of a folder fail in turn, as a network share does."""

import errno
import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import count
from pathlib import Path

import pytest


class DiskError:
    """Fails the call with this number among those that ask about a path below `root`."""

    def __init__(self, root: Path, number: int) -> None:
        self._root = str(root)
        self._number = number
        self._calls = count(1)
        self.place = ""  # the call that failed

    def _failing(self, real):
        def call(path=".", **options):
            if str(path).startswith(self._root) and next(self._calls) == self._number:
                self.place = f"{real.__name__} {path}"
                raise OSError(errno.EIO, os.strerror(errno.EIO), str(path))
            return real(path, **options)

        return call

    @contextmanager
    def planted(self) -> Iterator[None]:
        with pytest.MonkeyPatch.context() as patch:
            for name in ("stat", "lstat", "listdir", "scandir"):
                patch.setattr(os, name, self._failing(getattr(os, name)))
            yield


def each_disk_error(root: Path, *restored: Path) -> Iterator[DiskError]:
    """Yields one error after another, until the work asks no more questions.

    Before each, the `restored` folders get back the files that they had at first.
    """
    copies = {folder: root.with_name(f"first-{folder.name}") for folder in restored}
    for folder, copy in copies.items():
        shutil.copytree(folder, copy)
    for number in count(1):
        error = DiskError(root, number)
        yield error
        if not error.place:
            assert number > 1, "the work never asked about a file"
            return
        for folder, copy in copies.items():
            shutil.rmtree(folder)
            shutil.copytree(copy, folder)
