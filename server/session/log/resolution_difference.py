"""The difference between two versions of a draft resolution, word by word.

It is only shown. Nothing that is logged or hashed depends on it.
"""

import re
from bisect import bisect_left
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from difflib import SequenceMatcher
from functools import lru_cache
from itertools import groupby, takewhile
from typing import Literal

from server.session.log.resolution import DraftTask, Part, ResolutionText

RunKind = Literal["kept", "inserted", "deleted"]
ChangeKind = Literal["kept", "changed", "inserted", "deleted"]

# An amount, a date or a document's number is one word: 500.000, 31/01/2027, 12-NQ/CB, 95%.
_WORD = re.compile(r"\w+(?:[./-]\w+|[,:]\d+)*%?|\S")


@dataclass(frozen=True, slots=True)
class WordRun:
    """Kept and deleted runs together are the old text; kept and inserted runs, the new."""

    kind: RunKind
    text: str


@dataclass(frozen=True, slots=True)
class RowChange[Row: (Part, DraftTask)]:
    """How a part or task changed between versions. `row` is the old one only if deleted."""

    row: Row
    old: Row | None
    change: ChangeKind
    moved: bool
    runs: tuple[WordRun, ...]


@dataclass(frozen=True, slots=True)
class Difference:
    """The diff of two draft versions, in the new order with deleted rows in their old place."""

    title: tuple[WordRun, ...]
    parts: tuple[RowChange[Part], ...]
    tasks: tuple[RowChange[DraftTask], ...]


def difference(old: ResolutionText, new: ResolutionText) -> Difference:
    return Difference(
        word_runs(old.title, new.title),
        tuple(_rows(old.parts, new.parts)),
        tuple(_rows(old.tasks, new.tasks)),
    )


def task_changes(old: ResolutionText, new: ResolutionText) -> list[RowChange[DraftTask]]:
    """Returns the changes to tasks that no change to their part accounts for, with their words."""

    def worded(text: ResolutionText) -> list[DraftTask]:
        return [
            replace(task, text=text.words_of(task), unsettled=None)
            for task in text.tasks
            if task.part is None or old.wording(task.part) == new.wording(task.part)
        ]

    return [row for row in _rows(worded(old), worded(new)) if row.change != "kept"]


def _rows[Row: (Part, DraftTask)](
    old_rows: Sequence[Row], new_rows: Sequence[Row]
) -> Iterator[RowChange[Row]]:
    places = {row.id: place for place, row in enumerate(old_rows)}
    ids = {row.id for row in new_rows}
    unmoved_places = _longest_ascending([places[row.id] for row in new_rows if row.id in places])

    def deleted_after(place: int) -> Iterator[RowChange[Row]]:
        for later_place in takewhile(
            lambda n: n not in unmoved_places, range(place + 1, len(old_rows))
        ):
            if (row := old_rows[later_place]).id not in ids:
                yield RowChange(
                    row=row, old=row, change="deleted", moved=False, runs=word_runs(row.text, "")
                )

    yield from deleted_after(-1)
    for row in new_rows:
        if (place := places.get(row.id)) is None:
            yield RowChange(
                row=row, old=None, change="inserted", moved=False, runs=word_runs("", row.text)
            )
            continue
        old_row = old_rows[place]
        is_unchanged = old_row == row
        has_moved = place not in unmoved_places
        if isinstance(row, Part):
            is_unchanged = old_row.wording == row.wording
            has_moved = has_moved or old_row.parent != row.parent
        yield RowChange(
            row=row,
            old=old_row,
            change="kept" if is_unchanged else "changed",
            moved=has_moved,
            runs=word_runs(old_row.text, row.text),
        )
        if place in unmoved_places:
            yield from deleted_after(place)


def _longest_ascending(numbers: Sequence[int]) -> set[int]:
    """A longest increasing subsequence, so that as few rows as possible count as moved."""
    best_runs: list[tuple[int, ...]] = []  # of each length, the one that ends lowest
    for number in numbers:
        length = bisect_left(best_runs, number, key=lambda run: run[-1])
        best_runs[length : length + 1] = [(*(best_runs[length - 1] if length else ()), number)]
    return set(best_runs[-1]) if best_runs else set()


def word_runs(old: str, new: str) -> tuple[WordRun, ...]:
    if old == new:
        return (WordRun("kept", new),) if new else ()
    return _word_runs(old, new)


@lru_cache(maxsize=1024)  # a new version changes few parts, so most were compared before
def _word_runs(old: str, new: str) -> tuple[WordRun, ...]:
    pieces: list[tuple[RunKind, str]] = []
    old_at = new_at = 0
    for old_word, new_word in _common_words(old, new):
        pieces += _replacement(old[old_at : old_word.start()], new[new_at : new_word.start()])
        pieces.append(("kept", new_word[0]))
        old_at = old_word.end()
        new_at = new_word.end()
    pieces += _replacement(old[old_at:], new[new_at:])
    runs = groupby((piece for piece in pieces if piece[1]), lambda piece: piece[0])
    return tuple(WordRun(kind, "".join(text for _, text in run)) for kind, run in runs)


def _common_words(old: str, new: str) -> Iterator[tuple[re.Match[str], re.Match[str]]]:
    """Yields the pairs of words that both texts share, skipping a lone match between changes.

    Vietnamese writes each syllable apart, and unrelated words share syllables.
    """
    old_words = list(_WORD.finditer(old))
    new_words = list(_WORD.finditer(new))
    matcher = SequenceMatcher(
        None, [word[0] for word in old_words], [word[0] for word in new_words]
    )
    for old_at, new_at, size in matcher.get_matching_blocks():
        at_an_end = (old_at, new_at) in ((0, 0), (len(old_words) - 1, len(new_words) - 1))
        if size > 1 or at_an_end:
            yield from zip(old_words[old_at:], new_words[new_at : new_at + size], strict=False)


def _replacement(old: str, new: str) -> list[tuple[RunKind, str]]:
    """Returns the diff runs that replace `old` by `new`, keeping shared outer whitespace."""
    lead = old[:1] if old[:1].isspace() and old[:1] == new[:1] else ""
    old = old.removeprefix(lead)
    new = new.removeprefix(lead)
    trail = old[-1:] if old[-1:].isspace() and old[-1:] == new[-1:] else ""
    old = old.removesuffix(trail)
    new = new.removesuffix(trail)
    return [("kept", lead), ("deleted", old), ("inserted", new), ("kept", trail)]
