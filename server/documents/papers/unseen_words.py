"""Removes from an Office file's text the words that its pages do not show. Pure.

The text and the pages are compared by their letters and digits alone, because lines break
anywhere. A word that stands in several places is told apart by the letters around it.
"""

import re
import unicodedata
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import accumulate, takewhile

from server.documents.papers.text import PaperText, TextBlock

BLOT = "[…]"  # stands for words under a dark box
CONTEXT = 40  # letters on each side
SURE_CONTEXT = 12  # letters
_GONE = "\0"
_BLOTTED = "\1"
# Removed letters, with the signs between them and the accents on them.
_REMOVED = re.compile(r"[\x00\x01](?:[^\w\n]*[\x00\x01])?[\u0300-\u036f]*")


@dataclass(frozen=True, slots=True)
class Printed:
    """Words of one line of a page that are all seen, or all unseen."""

    text: str
    is_unseen: bool = False
    is_blotted: bool = False


def without_unseen(text: PaperText, printed: Sequence[Printed]) -> PaperText:
    """Returns the text without the unseen words, also in what its doubts quote."""
    strings = [string for block in text.blocks for string in _strings(block)]
    matcher = _Matcher("".join(map(_letters, strings)), printed)
    starts = accumulate((len(_letters(string)) for string in strings), initial=0)
    cleaned = map(matcher.cleaned, strings, starts, strict=False)
    unseen = {_letters(word) for part in printed if part.is_unseen for word in part.text.split()}
    blocks = [_rebuilt(block, cleaned, unseen - {""}) for block in text.blocks]
    kept = [
        new
        for old, new in zip(text.blocks, blocks, strict=True)
        if new == old or new.labelled_text or new.doubts
    ]
    return text.model_copy(update={"blocks": kept})


class _Matcher:
    """Finds the unseen letters of the pages among the letters of the text."""

    def __init__(self, letters: str, printed: Sequence[Printed]) -> None:
        self._marks: dict[int, str] = {}  # by position in `letters`
        self._letters = letters
        self._printed = "".join(_letters(part.text) for part in printed)
        self._seen = "".join(" " if part.is_unseen else _letters(part.text) for part in printed)
        start = 0
        for part in printed:
            if part.is_unseen:
                self._mark_part(part, start)
            start += len(_letters(part.text))

    def cleaned(self, string: str, start: int) -> str:
        """Returns a string of the text, whose first letter is at `start`, without unseen words."""
        places = [index for index, char in enumerate(string) for _ in _letters(char)]
        span = range(start, start + len(places))
        marked = [position for position in span if position in self._marks]
        if not marked:
            return string
        self._mark_cut_off(range(span.start, marked[0]), self._marks[marked[0]])
        self._mark_cut_off(range(marked[-1] + 1, span.stop), self._marks[marked[-1]])
        if all(position in self._marks for position in span):
            mark = BLOT if self._marks[marked[0]] == _BLOTTED else ""
            return string.replace(string.strip(), mark)
        characters = list(string)
        for position, place in zip(span, places, strict=True):
            characters[place] = self._marks.get(position, characters[place])
        text = _REMOVED.sub(lambda gap: BLOT if _BLOTTED in gap[0] else "", "".join(characters))
        return re.sub(" {2,}", " ", text)

    def _mark_cut_off(self, rest: range, mark: str) -> None:
        """Marks the rest of an unseen cell if no page has it, because the cell is too narrow."""
        letters = self._letters[rest.start : rest.stop]
        ends = (letters[:SURE_CONTEXT], letters[-SURE_CONTEXT:])
        if not any(end in self._printed for end in ends):
            self._marks |= dict.fromkeys(rest, mark)

    def _mark_part(self, part: Printed, start: int) -> None:
        mark = _BLOTTED if part.is_blotted else _GONE
        if self._mark(_letters(part.text), start, mark):
            return
        for word in map(_letters, part.text.split()):
            self._mark(word, start, mark)
            start += len(word)

    def _mark(self, words: str, start: int, mark: str) -> bool:
        """Marks the likeliest place. The words of a page header have none."""
        found = (match.start() for match in re.finditer(f"(?={words})", self._letters))
        places = [at for at in found if at not in self._marks] if words else []
        if not places:
            return False
        agreement = {at: self._agreement(at, start, len(words)) for at in places}
        best = max(places, key=agreement.__getitem__)
        if agreement[best] < SURE_CONTEXT and len(places) <= self._seen.count(words):
            return False
        self._marks |= dict.fromkeys(range(best, best + len(words)), mark)
        return True

    def _agreement(self, at: int, start: int, length: int) -> int:
        """The number of letters around a place that are the same as on the page."""
        sides = ((self._letters, at), (self._printed, start))
        before = [text[max(0, index - CONTEXT) : index][::-1] for text, index in sides]
        after = [text[index + length : index + length + CONTEXT] for text, index in sides]
        return _common_length(*before) + _common_length(*after)


def _common_length(one: str, other: str) -> int:
    return sum(takewhile(bool, map(str.__eq__, one, other, strict=False)))


def _letters(text: str) -> str:
    """Letters and digits in lower case and without accents, which a PDF may set apart."""
    return "".join(filter(str.isalnum, unicodedata.normalize("NFKD", text).casefold()))


def _strings(block: TextBlock) -> list[str]:
    cells = [cell.text for row in block.rows for cell in row]
    return [block.label, *(run.text for run in block.runs), *cells]


def _rebuilt(block: TextBlock, strings: Iterator[str], unseen: set[str]) -> TextBlock:
    """Returns the block with the next strings in the place of those that `_strings` gave."""
    label = next(strings)
    runs = [run.model_copy(update={"text": next(strings)}) for run in block.runs]
    rows = [[cell.model_copy(update={"text": next(strings)}) for cell in row] for row in block.rows]
    doubts = [
        doubt.model_copy(update={"original": ""})
        if any(word in _letters(doubt.original) for word in unseen)
        else doubt
        for doubt in block.doubts
    ]
    runs = [run for run in runs if run.text]
    return block.model_copy(update={"label": label, "runs": runs, "rows": rows, "doubts": doubts})
