"""Keeps the data folders and objects of a costly set-up, so that each test can get a copy."""

import atexit
import shutil
import time
from collections.abc import Hashable, Iterable, Sequence
from copy import deepcopy
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

MAX_AGE = 180  # seconds; in an older state, a sign-in would soon need its second factor again
PIPES = shutil.ignore_patterns("*-changes")


class SavedState:
    """Copies of stopped installations' data folders, and the result of their set-up.

    `parts` are the objects inside the result that a test has of its own, such as its services.
    """

    def __init__(self, folders: Iterable[Path], result: Any, parts: Sequence[Any]) -> None:
        self.store = TemporaryDirectory(prefix="chibo-saved-", delete=False)
        atexit.register(self.store.cleanup)
        self.saved_at = time.monotonic()
        self.result = result
        self.parts = parts
        for number, folder in enumerate(folders):
            shutil.copytree(folder, Path(self.store.name, str(number)), ignore=PIPES)

    def copy_folders(self, folders: Iterable[Path]) -> None:
        for number, folder in enumerate(folders):
            shutil.copytree(Path(self.store.name, str(number)), folder, dirs_exist_ok=True)

    def copy_result(self, own_parts: Sequence[Any]) -> Any:
        return deepcopy(self.result, dict(zip(map(id, self.parts), own_parts, strict=True)))


_states: dict[Hashable, SavedState] = {}


def saved_state(key: Hashable) -> SavedState | None:
    """Returns the state that was saved under this key, unless it is too old."""
    if key in _states and time.monotonic() - _states[key].saved_at > MAX_AGE:
        _states.pop(key).store.cleanup()
    return _states.get(key)


def save_state(
    key: Hashable, folders: Iterable[Path], result: Any, parts: Sequence[Any]
) -> SavedState:
    _states[key] = SavedState(folders, result, parts)
    return _states[key]
