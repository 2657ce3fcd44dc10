"""Compares extracted text with an independent reading of the same file. Pure.

Every word and number of the reading must occur in the text, as often as in the reading but in any
order. Case and punctuation are ignored. Long sequences are matched first, so that a missing
word is reported where it is missing and not at another occurrence.
"""

import re
import unicodedata
from bisect import bisect, bisect_left, insort
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby
from typing import NamedTuple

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

Box = tuple[float, float, float, float]  # left, top, right and bottom, as shares of the page


class _Pass(NamedTuple):
    length: int  # of the token sequences to match
    unique_only: bool  # whether a sequence must occur only once on each side


_PASSES = (
    _Pass(6, unique_only=True),
    _Pass(3, unique_only=True),
    _Pass(6, unique_only=False),
    _Pass(3, unique_only=False),
    _Pass(2, unique_only=False),
    _Pass(1, unique_only=False),
)


class _NumberedWord(NamedTuple):
    line: int
    word: SeenWord


@dataclass(frozen=True, slots=True)
class SeenWord:
    """A word of the independent reading, without spaces in it."""

    text: str
    page: int | None = None
    box: Box | None = None  # as in `Doubt`


def tokens(text: str) -> list[str]:
    """Splits text into the words, numbers and signs to compare. "[1]" equals "¹"."""
    raw_tokens = _TOKEN.findall(unicodedata.normalize("NFC", text).casefold())
    return [token.translate(_RAISE) if token[0] == "[" else token for token in raw_tokens]


def compared(text: PaperText, reading: Iterable[Sequence[SeenWord]]) -> PaperText:
    """Adds a doubt wherever the text lacks words of the reading's paragraphs, lines or cells."""
    return text if text.cut else with_doubts(text, Comparison(text.blocks, reading).doubts())


def with_doubts(text: PaperText, doubts: Iterable[tuple[int, Doubt]]) -> PaperText:
    """Adds each doubt to the block with that index. An empty text gets a block for them."""
    blocks = list(text.blocks)
    for index, doubt in doubts:
        blocks = blocks or [TextBlock(kind="paragraph", page=doubt.page or 1)]
        if doubt not in (block_doubts := blocks[index].doubts) and len(block_doubts) < MAX_DOUBTS:
            blocks[index] = blocks[index].model_copy(update={"doubts": [*block_doubts, doubt]})
    return text.model_copy(update={"blocks": blocks})


class Comparison:
    """Pairs the tokens of a reading with those of the blocks.

    Throughout this class, `at` is the index of a token of the reading, and `place` is the index
    of a token of the blocks' text.
    """

    def __init__(self, blocks: Sequence[TextBlock], reading: Iterable[Sequence[SeenWord]]) -> None:
        self.words = [
            _NumberedWord(line, word) for line, words in enumerate(reading) for word in words
        ]
        reading_tokens = [
            (index, token)
            for index, (_, word) in enumerate(self.words)
            for token in tokens(word.text)
        ]
        text_tokens = [
            (index, token)
            for index, block in enumerate(blocks)
            for token in tokens(block.labelled_text)
        ]
        self.word_of = [index for index, _ in reading_tokens]  # by token of the reading
        self.block_of = [index for index, _ in text_tokens]  # by token of the text
        self._reading_tokens = tuple(token for _, token in reading_tokens)
        self._text_tokens = tuple(token for _, token in text_tokens)
        self.pairs: dict[int, int] = {}  # from a token of the reading to one of the text
        self._paired_places: set[int] = set()
        for length, unique_only in _PASSES:
            self._match(length, unique_only=unique_only)

    def _match(self, length: int, *, unique_only: bool) -> None:
        """Pairs equal sequences of `length` unpaired tokens, and extends each pair both ways.

        Of several equal sequences in the text, the first after the previous pair is tried first.
        """
        free_places: dict[tuple[str, ...], list[int]] = defaultdict(list)
        for place in _free_starts(len(self._text_tokens), self._paired_places, length):
            free_places[self._text_tokens[place : place + length]].append(place)
        starts = set(_free_starts(len(self._reading_tokens), set(self.pairs), length))
        counts = Counter(self._reading_tokens[at : at + length] for at in starts)
        last_place = -1  # just before the text's first token
        for at in range(len(self._reading_tokens)):
            if at in starts and at not in self.pairs:
                sequence = self._reading_tokens[at : at + length]
                candidates = free_places.get(sequence, [])
                is_ambiguous = counts[sequence] > 1 or len(candidates) > 1
                if not (unique_only and is_ambiguous):
                    self._pair_with_candidate(at, candidates, last_place, length)
            last_place = self.pairs.get(at, last_place)

    def _pair_with_candidate(
        self, at: int, candidates: list[int], last_place: int, length: int
    ) -> None:
        """Tries the candidate places until one fits, and removes the tried ones from the list."""
        while candidates and at not in self.pairs:
            place = candidates.pop(min(bisect(candidates, last_place), len(candidates) - 1))
            if self._is_plausible(at, place, last_place, length):
                self._extend(at, place, step=1)
                self._extend(at - 1, place - 1, step=-1)
            elif place not in self._paired_places and length == 1:
                insort(candidates, place)  # a list number stays available for a later token
                break

    def _is_plausible(self, at: int, place: int, last_place: int, length: int) -> bool:
        """Whether the tokens are free, and not a distant list number for a figure in a sentence."""
        if not self._paired_places.isdisjoint(range(place, place + length)):
            return False
        opens_block = place == 0 or self.block_of[place - 1] != self.block_of[place]
        opens_line = at == 0 or self.line_of(at - 1) != self.line_of(at)
        is_number = self._reading_tokens[at].isdecimal()
        return (
            length > 1 or not is_number or opens_line or not opens_block or place == last_place + 1
        )

    def _extend(self, at: int, place: int, step: int) -> None:
        while (
            0 <= at < len(self._reading_tokens)
            and 0 <= place < len(self._text_tokens)
            and at not in self.pairs
            and place not in self._paired_places
            and self._reading_tokens[at] == self._text_tokens[place]
        ):
            self.pairs[at] = place
            self._paired_places.add(place)
            at = at + step
            place = place + step

    def line_of(self, token: int) -> int:
        return self.words[self.word_of[token]].line

    def tokens_of(self, block: int) -> range:
        return range(bisect_left(self.block_of, block), bisect(self.block_of, block))

    def in_order(self) -> dict[int, int]:
        """The longest selection of pairs that has the same order in the reading and the text."""
        # This is the usual search for a longest increasing subsequence. `ends[n]` is the least
        # place at which a sequence of n + 1 pairs can end, and a pair's rank is that n.
        ends: list[int] = []
        ranked_pairs = []
        for at, place in sorted(self.pairs.items()):
            rank = bisect(ends, place)
            ends[rank : rank + 1] = [place]
            ranked_pairs.append((rank, at, place))
        chosen_pairs: list[tuple[int, int]] = []
        for rank, at, place in reversed(ranked_pairs):
            if rank == len(ends) - len(chosen_pairs) - 1:
                chosen_pairs.append((at, place))
        return dict(reversed(chosen_pairs))

    def doubts(self) -> Iterator[tuple[int, Doubt]]:
        """Yields each difference with the index of the block that it is in or follows."""
        for first, last in self._gaps():
            previous_place = self.pairs.get(first - 1, -1)
            next_place = self.pairs.get(last + 1, -1)
            missing_text = "".join(self._reading_tokens[first : last + 1])
            joined_places = [
                at
                for at in (previous_place + 1, next_place - 1)
                if self._is_spare_part(at, missing_text)
            ]
            continues_line = previous_place >= 0 and self.line_of(first - 1) == self.line_of(first)
            opens_line = (
                next_place >= 0
                and not continues_line
                and self.line_of(last + 1) == self.line_of(last)
            )
            if joined_places:
                place = joined_places[0]
            elif opens_line:
                place = next_place
            else:
                place = self._last_place_before(first)
            start, end = self.word_of[first], self.word_of[last] + 1
            doubt = Doubt(
                kind="joined" if joined_places else "lost",
                original=self._quote(start, end),
                page=self.words[start].word.page,
                box=enclosing(word.box for _, word in self.words[start:end]),
            )
            yield self.block_of[place] if self.block_of else 0, doubt

    def _last_place_before(self, token: int) -> int:
        return next((self.pairs[at] for at in range(token, -1, -1) if at in self.pairs), 0)

    def _gaps(self) -> list[tuple[int, int]]:
        """The first and last token of each difference. Those close together count as one."""
        gaps: list[tuple[int, int]] = []
        unpaired_tokens = (at for at in range(len(self._reading_tokens)) if at not in self.pairs)
        for _, page_tokens in groupby(
            unpaired_tokens, lambda at: self.words[self.word_of[at]].word.page
        ):
            last = None
            for at in page_tokens:
                is_near = last is not None and at - last <= (
                    CONTEXT if self.line_of(at) == self.line_of(last) else 1
                )
                gaps.append((gaps.pop()[0] if is_near else at, at))
                last = at
        return gaps

    def _is_spare_part(self, place: int, missing_text: str) -> bool:
        """Whether the text has an unpaired token here that is all or part of the missing text."""
        if not 0 <= place < len(self._text_tokens) or place in self._paired_places:
            return False
        spare_letters = bare(self._text_tokens[place])
        missing_letters = bare(missing_text)
        return spare_letters == missing_letters or (
            len(spare_letters) > 1 and spare_letters in missing_letters
        )

    def _quote(self, start: int, end: int) -> str:
        lines = range(self.words[start].line, self.words[end - 1].line + 1)
        context = self.words[max(0, start - CONTEXT) : end + CONTEXT]
        return shorten(" ".join(word.text for line, word in context if line in lines), MAX_QUOTE)


def enclosing(boxes: Iterable[Box | None]) -> Box | None:
    if not (known_boxes := [box for box in boxes if box]):
        return None
    left, top, right, bottom = zip(*known_boxes, strict=True)
    return min(left), min(top), max(right), max(bottom)


def bare(text: str) -> str:
    """Returns only the letters and digits, in lower case and on the baseline."""
    return "".join(filter(str.isalnum, unicodedata.normalize("NFKC", text).casefold()))


def _free_starts(count: int, used_indices: set[int], length: int) -> Iterator[int]:
    """Yields each position at which `length` unused tokens begin."""
    free_count = 0
    for at in range(count):
        free_count = 0 if at in used_indices else free_count + 1
        if free_count >= length:
            yield at - length + 1
