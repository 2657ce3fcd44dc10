"""Questions about files that never take a disk error for "no such file".

`Path.exists`, `is_file`, `is_dir`, `glob` and `walk` hide every `OSError`. A passing fault of a
disk or network share would then make the caller overwrite, skip or forget a file.
"""

import os
import stat
from collections.abc import Iterator
from fnmatch import fnmatchcase
from pathlib import Path

type AnyPath = str | os.PathLike[str]

_ABSENT = (FileNotFoundError, NotADirectoryError)
_OF_THE_FILE_SYSTEM = "lost+found"  # at the top of a mounted disk; only root may enter it


def _mode(path: AnyPath, *, follow_symlinks: bool = True, dir_fd: int | None = None) -> int:
    """Returns the type and permissions of what is at `path`, or 0 if nothing is."""
    try:
        return os.stat(path, follow_symlinks=follow_symlinks, dir_fd=dir_fd).st_mode
    except _ABSENT:
        return 0


def exists(path: AnyPath, *, dir_fd: int | None = None) -> bool:
    return _mode(path, dir_fd=dir_fd) != 0


def is_file(path: AnyPath) -> bool:
    return stat.S_ISREG(_mode(path))


def is_dir(path: AnyPath) -> bool:
    return stat.S_ISDIR(_mode(path))


def is_symlink(path: AnyPath) -> bool:
    return stat.S_ISLNK(_mode(path, follow_symlinks=False))


def children(folder: Path, pattern: str = "*") -> list[Path]:
    """Returns the entries whose names match, sorted. A folder that does not exist has none."""
    try:
        names = set(os.listdir(folder)) - {_OF_THE_FILE_SYSTEM}
    except _ABSENT:
        return []
    return [folder / name for name in sorted(names) if fnmatchcase(name, pattern)]


def files_below(folder: Path) -> Iterator[Path]:
    """Yields the files at any depth, and links to files. Links to folders are not followed."""
    for path in children(folder):
        mode = _mode(path, follow_symlinks=False)
        if stat.S_ISDIR(mode):
            yield from files_below(path)
        elif stat.S_ISREG(mode) or is_file(path):
            yield path
