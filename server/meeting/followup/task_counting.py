"""Identifies a task across sessions, so that sums count it once. Pure."""

from collections import Counter
from collections.abc import Iterable, Sequence
from hashlib import sha256
from typing import NamedTuple


class CountedTask(NamedTuple):
    """A task that was due or done in a session. Holds no text and nobody's name."""

    id: str
    fingerprint: str
    done: bool


def fingerprint(assignee: str, text: str, due: str) -> str:
    """Returns a key that is equal when a repeated session gives the same task again."""
    words = text.casefold().rstrip(". ").split()
    return sha256(ascii((assignee, words, due)).encode()).hexdigest()[:16]


def count_once(sessions: Sequence[Iterable[CountedTask]]) -> list[tuple[int, int]]:
    """Returns (due, done) for each of a cell's sessions, given oldest first.

    A task counts in the session that first found it done, or else in the last that had it due.
    """
    keys: dict[str, str] = {}  # by id, because a new deadline changes the fingerprint
    counted: dict[str, tuple[int, bool]] = {}
    for index, tasks in enumerate(sessions):
        for task_id, key, done in tasks:
            first_key = keys.setdefault(task_id, key)
            if first_key not in counted or not counted[first_key][1]:
                counted[first_key] = index, done
    sums = Counter(counted.values())
    return [(sums[n, False] + sums[n, True], sums[n, True]) for n in range(len(sessions))]
