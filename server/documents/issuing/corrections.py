"""Compares a spelling correction with the text that a session voted on or concluded, and refuses
larger changes.

Pure.

No program can tell spelling from meaning. So every correction is shown with its difference, and
only what is surely more than form is refused. The committee applies the same rules to documents
that are already signed: they may be relaxed, never tightened.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from difflib import SequenceMatcher
from typing import Literal

from server.base.names import fold_for_matching
from server.documents.issuing.decided import Passage

MAX_OTHER_WORDS = 8  # words removed and inserted per passage: enough to replace a name
SIMILAR = 0.7  # the least share of common letters in two spellings of the same words
_NUMBER = re.compile(r"\d+(?:[.,/:-]\d+)*%?")
_UNIT = re.compile(_NUMBER.pattern + r"((?:[ /]*[^\W\d]+){0,2})")  # two words, or up to a stop
_NEGATIONS = frozenset({"không", "chưa", "chẳng", "đừng", "cấm", "trừ", "miễn", "ngừng", "dừng"})
_NUMERALS = frozenset(
    {"một", "hai", "ba", "bốn", "năm", "sáu", "bảy", "tám", "chín", "mười", "mươi"}
    | {"nửa", "rưỡi", "chục", "trăm", "nghìn", "ngàn", "vạn", "triệu", "tỷ", "tỉ"}
)
Excess = Literal["number", "unit", "negation", "point", "length"]


@dataclass(frozen=True, slots=True)
class Correction:
    passage: Passage
    words: str
    changes: tuple[tuple[str, str], ...]  # at each place, the words taken out and those put in

    @property
    def weighty(self) -> bool:
        """Whether the correction may alter meaning: it changes a letter, negation or numeral."""
        return any(
            not _same_letters(old, new) or _among(f"{old} {new}".lower(), _NEGATIONS | _NUMERALS)
            for old, new in self.changes
        )

    @property
    def excess(self) -> Excess | None:
        """The reason why this change exceeds a spelling correction, or None."""
        before = self.passage.words
        changes = self.changes
        if not self.words.strip() or self.words.count("\n") != before.count("\n"):
            return "point"
        if _NUMBER.findall(before) != _NUMBER.findall(self.words):
            return "number"
        if any(_alters(old.lower(), new.lower(), _NEGATIONS) for old, new in changes):
            return "negation"
        if any(_alters(old, new, _NUMERALS) for old, new in changes):  # Ba and Sáu are names
            return "number"
        other = [f"{old} {new}" for old, new in changes if not _respelled(old, new)]
        old_units = _UNIT.findall(before)
        new_units = _UNIT.findall(self.words)
        if other and not all(map(_respelled, old_units, new_units, strict=False)):
            return "unit"
        return "length" if len(" ".join(other).split()) > MAX_OTHER_WORDS else None


def corrections_of(passages: Iterable[Passage], texts: Mapping[str, str]) -> Iterator[Correction]:
    for passage in passages:
        if (words := passage.corrected(texts)) is not None:
            yield Correction(passage, words, tuple(_changes(passage.words, words)))


def _changes(old: str, new: str) -> Iterator[tuple[str, str]]:
    """Yields each change as (removed, inserted) words, for printing in signed documents."""
    before = old.split()
    after = new.split()
    for tag, old_from, old_to, new_from, new_to in SequenceMatcher(
        None, before, after
    ).get_opcodes():
        if tag != "equal":
            yield " ".join(before[old_from:old_to]), " ".join(after[new_from:new_to])


def _among(words: str, vocabulary: frozenset[str]) -> list[str]:
    return [word for word in re.findall(r"\w+", words) if word in vocabulary]


def _alters(old: str, new: str, vocabulary: frozenset[str]) -> bool:
    """Whether the change adds, drops or swaps a vocabulary word, typos (khôgn) aside."""
    before = _among(old, vocabulary)
    after = _among(new, vocabulary)
    exchanged = len(before) == len(after)
    return before != after and (exchanged or not _respelled(old, new))


def _same_letters(old: str, new: str) -> bool:
    return "".join(fold_for_matching(old).split()) == "".join(fold_for_matching(new).split())


def _respelled(old: str, new: str) -> bool:
    if _same_letters(old, new):
        return True
    before = fold_for_matching(old).split()
    after = fold_for_matching(new).split()
    return len(before) == len(after) and all(
        SequenceMatcher(None, *pair).ratio() >= SIMILAR for pair in zip(before, after, strict=True)
    )
