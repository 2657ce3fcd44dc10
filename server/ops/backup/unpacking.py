"""File writing for a restore, with rollback of only what a failed restore wrote."""

from contextlib import suppress
from pathlib import Path
from typing import IO, Self

from server.base.settings.transcription import MODELS_FOLDER
from server.base.settings.voice import VOICES_FOLDER
from server.ops.backup.reader import write_file

OF_THE_DISK = "lost+found"  # at the top of every ext4 file system, and root's alone


def is_empty(folder: Path) -> bool:
    """Checks that a folder tree has no files, ignoring downloaded models and `lost+found`."""
    return not folder.exists() or all(
        path.name in (OF_THE_DISK, MODELS_FOLDER, VOICES_FOLDER)
        or (path.is_dir() and is_empty(path))
        for path in folder.iterdir()
    )


class RestoreWriter:
    """Writes the restored files, and removes them if the block fails.

    `data` is empty at the start. Attachments, recordings and keys may have folders outside
    it.
    """

    def __init__(self, data: Path) -> None:
        self._data = data
        self._folders: list[Path] = []  # that were not there
        self._files: list[Path] = []

    def __enter__(self) -> Self:
        self._make(self._data)
        return self

    def __exit__(self, failure: type[BaseException] | None, *_: object) -> None:
        if failure is None:
            return
        for file in (*self._files, *self._data.iterdir()):  # with SQLite's own
            with suppress(OSError):
                if not file.is_symlink():
                    file.unlink()
        for folder in reversed(self._folders):
            with suppress(OSError):
                folder.rmdir()

    def write_file(self, path: Path, data: IO[bytes]) -> str:
        """Writes a new file, remembers it for rollback and returns its SHA-256."""
        self._make(path.parent)
        if not path.exists():  # an existing file is refused, and must not be rolled back
            self._files.append(path)
        return write_file(path, data)

    def _make(self, folder: Path) -> None:
        if not folder.exists():
            self._make(folder.parent)
            folder.mkdir(mode=0o700)
            self._folders.append(folder)
