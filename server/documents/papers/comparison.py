"""Compares extracted text with an independent reading of the same file. Pure.

Every word and number of the reading must occur in the text, as often as in the reading but in any
order. Case and punctuation are ignored. Long sequences are matched first, so that a missing
word is reported where it is missing and not at another occurrence.
"""

import re
import unicodedata
from bisect import bisect, bisect_left
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby

from server.base.user_text import shorten
from server.documents.papers.text import Doubt, PaperText, TextBlock

CONTEXT = 4  # words quoted on each side of a difference
MAX_QUOTE = 600  # characters
MAX_DOUBTS = 20  # of one block
_RAISED = "⁰¹²³⁴⁵⁶⁷⁸⁹"
_LOWERED = "₀₁₂₃₄₅₆₇₈₉"
_RAISE = str.maketrans("0123456789", _RAISED, "[]")
_TOKEN = re.compile(
    rf"\[\d+\]|[{_RAISED}]+|[{_LOWERED}]+|\d+(?:[.,]\d+)*|[^\W\d_{_RAISED}{_LOWERED}]+"
    r"|(?<=\d)/(?=\d)|[%‰<>≤≥±√]"
)
# The length of the sequences to match, and whether they must be unique on both sides.
_PASSES = ((6, True), (3, True), (6, False), (3, False), (2, False), (1, False))

Box = tuple[float, float, float, float]


@dataclass(frozen=True, slots=True)
class SeenWord:
    """A word of the independent reading, without spaces in it."""

    text: str
    page: int | None = None
    box: Box | None = None  # as in `Doubt`


def tokens(text: str) -> list[str]:
    """Splits text into the words, numbers and signs to compare. "[1]" equals "¹"."""
    found = _TOKEN.findall(unicodedata.normalize("NFC", text).casefold())
    return [token.translate(_RAISE) if token[0] == "[" else token for token in found]


def compared(text: PaperText, reading: Iterable[Sequence[SeenWord]]) -> PaperText:
    """Adds a doubt wherever the text lacks words of the reading's paragraphs, lines or cells."""
    return text if text.cut else with_doubts(text, Comparison(text.blocks, reading).doubts())


def with_doubts(text: PaperText, doubts: Iterable[tuple[int, Doubt]]) -> PaperText:
    """Adds each doubt to the block with that index. An empty text gets a block for them."""
    blocks = list(text.blocks)
    for index, doubt in doubts:
        blocks = blocks or [TextBlock(kind="paragraph", page=doubt.page or 1)]
        if doubt not in (own := blocks[index].doubts) and len(own) < MAX_DOUBTS:
            blocks[index] = blocks[index].model_copy(update={"doubts": [*own, doubt]})
    return text.model_copy(update={"blocks": blocks})


class Comparison:
    """Pairs the tokens of a reading with those of the blocks."""

    def __init__(self, blocks: Sequence[TextBlock], reading: Iterable[Sequence[SeenWord]]) -> None:
        self.words = [(line, word) for line, words in enumerate(reading) for word in words]
        seen = [(at, t) for at, (_, word) in enumerate(self.words) for t in tokens(word.text)]
        read = [(at, t) for at, block in enumerate(blocks) for t in tokens(block.labelled_text)]
        self.word_of = [at for at, _ in seen]  # by token of the reading
        self.block_of = [at for at, _ in read]  # by token of the text
        self._seen = tuple(t for _, t in seen)
        self._read = tuple(t for _, t in read)
        self.pairs: dict[int, int] = {}  # from a token of the reading to one of the text
        self._taken: set[int] = set()
        for length, unique in _PASSES:
            self._match(length, unique)

    def _match(self, length: int, unique: bool) -> None:
        places: dict[tuple[str, ...], list[int]] = defaultdict(list)
        for at in _free_starts(len(self._read), self._taken, length):
            places[self._read[at : at + length]].append(at)
        starts = set(_free_starts(len(self._seen), set(self.pairs), length))
        counts = Counter(self._seen[at : at + length] for at in starts)
        last = -1
        for at in range(len(self._seen)):
            if at in starts and at not in self.pairs:
                free = places.get(key := self._seen[at : at + length], [])
                while (
                    free and at not in self.pairs and not (unique and counts[key] + len(free) > 2)
                ):
                    place = free.pop(min(bisect(free, last), len(free) - 1))
                    if self._is_plausible(at, place, last, length):
                        self._extend(at, place, 1)
                        self._extend(at - 1, place - 1, -1)
                    elif place not in self._taken and length == 1:
                        free.insert(bisect(free, place), place)
                        break
            last = self.pairs.get(at, last)

    def _is_plausible(self, at: int, place: int, last: int, length: int) -> bool:
        """Whether the tokens are free, and not a distant list number for a figure in a sentence."""
        if not self._taken.isdisjoint(range(place, place + length)):
            return False
        opens_block = place == 0 or self.block_of[place - 1] != self.block_of[place]
        opens_line = at == 0 or self.line_of(at - 1) != self.line_of(at)
        is_number = self._seen[at].isdecimal()
        return length > 1 or not is_number or opens_line or not opens_block or place == last + 1

    def _extend(self, at: int, place: int, step: int) -> None:
        while (
            0 <= at < len(self._seen)
            and 0 <= place < len(self._read)
            and at not in self.pairs
            and place not in self._taken
            and self._seen[at] == self._read[place]
        ):
            self.pairs[at] = place
            self._taken.add(place)
            at = at + step
            place = place + step

    def line_of(self, token: int) -> int:
        return self.words[self.word_of[token]][0]

    def tokens_of(self, block: int) -> range:
        return range(bisect_left(self.block_of, block), bisect(self.block_of, block))

    def in_order(self) -> dict[int, int]:
        """The longest selection of pairs that has the same order in the reading and the text."""
        ends: list[int] = []
        ranked = []
        for seen, read in sorted(self.pairs.items()):
            rank = bisect(ends, read)
            ends[rank : rank + 1] = [read]
            ranked.append((rank, seen, read))
        chosen: list[tuple[int, int]] = []
        for rank, seen, read in reversed(ranked):
            if rank == len(ends) - len(chosen) - 1:
                chosen.append((seen, read))
        return dict(reversed(chosen))

    def doubts(self) -> Iterator[tuple[int, Doubt]]:
        """Yields each difference with the index of the block that it is in or follows."""
        for first, last in self._gaps():
            before = self.pairs.get(first - 1, -1)
            after = self.pairs.get(last + 1, -1)
            missing = "".join(self._seen[first : last + 1])
            merged = [at for at in (before + 1, after - 1) if self._is_spare_part(at, missing)]
            continues = before >= 0 and self.line_of(first - 1) == self.line_of(first)
            opens = after >= 0 and not continues and self.line_of(last + 1) == self.line_of(last)
            place = merged[0] if merged else after if opens else self._before(first)
            start, end = self.word_of[first], self.word_of[last] + 1
            doubt = Doubt(
                kind="joined" if merged else "lost",
                original=self._quote(start, end),
                page=self.words[start][1].page,
                box=enclosing(word.box for _, word in self.words[start:end]),
            )
            yield self.block_of[place] if self.block_of else 0, doubt

    def _before(self, token: int) -> int:
        return next((self.pairs[at] for at in range(token, -1, -1) if at in self.pairs), 0)

    def _gaps(self) -> list[tuple[int, int]]:
        """The first and last token of each difference. Those close together count as one."""
        gaps: list[tuple[int, int]] = []
        missing = (at for at in range(len(self._seen)) if at not in self.pairs)
        for _, on_page in groupby(missing, lambda at: self.words[self.word_of[at]][1].page):
            last = None
            for at in on_page:
                near = last is not None and at - last <= (
                    CONTEXT if self.line_of(at) == self.line_of(last) else 1
                )
                gaps.append((gaps.pop()[0] if near else at, at))
                last = at
        return gaps

    def _is_spare_part(self, place: int, missing: str) -> bool:
        if not 0 <= place < len(self._read) or place in self._taken:
            return False
        spare = bare(self._read[place])
        whole = bare(missing)
        return spare == whole or (len(spare) > 1 and spare in whole)

    def _quote(self, start: int, end: int) -> str:
        lines = range(self.words[start][0], self.words[end - 1][0] + 1)
        around = self.words[max(0, start - CONTEXT) : end + CONTEXT]
        return shorten(" ".join(word.text for line, word in around if line in lines), MAX_QUOTE)


def enclosing(boxes: Iterable[Box | None]) -> Box | None:
    if not (known := [box for box in boxes if box]):
        return None
    left, top, right, bottom = zip(*known, strict=True)
    return min(left), min(top), max(right), max(bottom)


def bare(text: str) -> str:
    """Returns only the letters and digits, in lower case and on the baseline."""
    return "".join(filter(str.isalnum, unicodedata.normalize("NFKC", text).casefold()))


def _free_starts(count: int, used: set[int], length: int) -> Iterator[int]:
    """Yields each position at which `length` unused tokens begin."""
    free = 0
    for at in range(count):
        free = 0 if at in used else free + 1
        if free >= length:
            yield at - length + 1
