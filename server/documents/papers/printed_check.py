"""Checks an Office file's list numbers against its PDF, and finds its doubts. Sandbox only."""

import re
from bisect import bisect, bisect_left
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import accumulate
from typing import NamedTuple

import pypdfium2

from server.documents.papers.comparison import (
    Box,
    Comparison,
    SeenWord,
    bare,
    enclosing,
    tokens,
    with_doubts,
)
from server.documents.papers.text import Doubt, PaperText, TextBlock

OPENING = 6  # tokens by which a block is recognised
LEAST_PICTURE = 0.04  # of the page's height; a smaller gap between lines holds no picture
MIN_QUOTE_LETTERS = 9  # a shorter quote is not searched for
QUOTE_SEARCH_REACH = 20_000  # letters after the beginning of its block
MIN_PICTURE_AT_TOP = 0.15  # of the page's height: the gap that a picture leaves above the text
_NUMBER = re.compile(r"(?:[^\W\d]+ )?\(?(?:\d+(?:\.\d+)*|[IVX]+|[^\W\d])[.)/:-]")


class _Surroundings(NamedTuple):
    """Indices of printed words: at most one before a block, its own, and at most one after it."""

    preceding_words: list[int]
    block_words: list[int]
    following_words: list[int]


def checked_in_print(text: PaperText, pdf: bytes) -> PaperText:
    """Adds doubts for wrong list numbers, and gives each doubt its page and box."""
    printout = _Printout(text.blocks, list(_lines(pdf)))
    text = with_doubts(text, printout.wrong_numbers())
    blocks = []
    for index, block in enumerate(text.blocks):
        next_doubts = [
            doubt
            for next_block in text.blocks[index + 1 : index + 2]
            for doubt in next_block.doubts
        ]
        doubts = []
        for doubt in block.doubts:
            placed_doubt = printout.place_doubt(index, doubt)
            if doubt.box or not any(_shows(placed_doubt, other) for other in next_doubts):
                doubts.append(placed_doubt)
        blocks.append(block.model_copy(update={"doubts": doubts}))
    return text.model_copy(update={"blocks": blocks})


def _shows(strip: Doubt, area: Doubt) -> bool:
    """Whether the reader's doubt is about an area that the ink check has marked as well."""
    if not (strip.box and area.box and strip.kind == area.kind == "unread"):
        return False
    _, strip_top, _, strip_bottom = strip.box
    _, area_top, _, _ = area.box
    return strip.page == area.page and strip_top < area_top + 0.01 < strip_bottom


def _lines(pdf: bytes) -> Iterator[list[SeenWord]]:
    for number, page in enumerate(pypdfium2.PdfDocument(pdf), 1):
        letters = page.get_textpage()
        width, height = page.get_size()
        last = letters.count_chars() - 1
        for line in re.finditer(r"[^\r\n]+", letters.get_text_range()):
            words = []
            for word in re.finditer(r"\S+", line[0]):
                ends = (min(line.start() + at, last) for at in (word.start(), word.end() - 1))
                boxes = (letters.get_charbox(at, loose=True) for at in ends)
                box = enclosing(
                    (left / width, 1 - top / height, right / width, 1 - bottom / height)
                    for left, bottom, right, top in boxes
                )
                words.append(SeenWord(word[0], number, box))
            yield words


class _Printout:
    """The words of the PDF, matched with the blocks that were read from the Office file."""

    def __init__(self, blocks: Sequence[TextBlock], lines: list[list[SeenWord]]) -> None:
        self._blocks = blocks
        self._lines = lines
        self._comparison = comparison = Comparison(blocks, lines)
        self._words = [word for _, word in comparison.words]
        pairs = comparison.pairs
        # A match counts only beside another match, because a lone one may be chance.
        self._word_by_token = {
            text_token: comparison.word_of[printed_token]
            for printed_token, text_token in pairs.items()
            if pairs.get(printed_token + 1) == text_token + 1
            or pairs.get(printed_token - 1) == text_token - 1
        }
        self._matched_tokens = sorted(self._word_by_token)
        letters = [bare(word.text) for word in self._words]
        self._letters = "".join(letters)
        self._starts = list(accumulate(map(len, letters), initial=0))

    def wrong_numbers(self) -> Iterator[tuple[int, Doubt]]:
        """Yields a doubt for each block that is printed after another number than its label."""
        lines_by_opening: dict[tuple[str, ...], list[tuple[str, list[SeenWord]]]] = {}
        for line in self._lines:
            words = " ".join(word.text for word in line)
            number = match[0] if (match := _NUMBER.match(words)) else ""
            opening = tuple(tokens(words[len(number) :])[:OPENING])
            lines_by_opening.setdefault(opening, []).append((number, line))
        openings = [tuple(tokens(block.text[:200])[:OPENING]) for block in self._blocks]
        counts = Counter(openings)
        for index, (block, opening) in enumerate(zip(self._blocks, openings, strict=True)):
            if block.rows or block.footnote or block.aside or not opening:
                continue
            if counts[opening] == 1 == len(lines_by_opening.get(opening, ())):
                ((number, line),) = lines_by_opening[opening]
                if (
                    number
                    and tokens(number) != tokens(block.label)
                    and line[0] in self._words_near_start(index)
                ):
                    yield index, Doubt(kind="lost", original=" ".join(w.text for w in line[:8]))

    def _words_near_start(self, index: int) -> list[SeenWord]:
        """The printed words around the beginning of a block."""
        block_words = self._surroundings(index).block_words
        return [word for at in block_words[:3] for word in self._words[max(0, at - 3) : at + 1]]

    def _surroundings(self, index: int) -> _Surroundings:
        span = self._comparison.tokens_of(index)
        start = bisect_left(self._matched_tokens, span.start)
        end = bisect_left(self._matched_tokens, span.stop)
        preceding_words, block_words, following_words = (
            [self._word_by_token[token] for token in self._matched_tokens[max(0, low) : high]]
            for low, high in ((start - 1, start), (start, end), (end, end + 1))
        )
        return _Surroundings(preceding_words, block_words, following_words)

    def place_doubt(self, index: int, doubt: Doubt) -> Doubt:
        """Gives a doubt the box of its words, else of its block, else the block's whole page."""
        if doubt.box:
            return doubt
        block = self._blocks[index]
        preceding_words, block_words, following_words = self._surroundings(index)
        quoted_words = self._find_quote(doubt.original, (block_words or preceding_words or [0])[0])
        if block.rows and doubt.kind == "joined" and quoted_words:  # with the rows around it
            quoted_words = [
                at
                for at in block_words
                if self._words[at].page == self._words[quoted_words[0]].page
            ]
        page: int | None
        if quoted_words or (block_words and doubt.kind != "unread"):
            words = [self._words[at] for at in quoted_words or block_words]
            page = words[0].page
            box = enclosing(word.box for word in words if word.page == page)
        else:
            page, box = self._strip_between(preceding_words, block_words, following_words)
        if doubt.page not in (None, page):
            return doubt
        return doubt.model_copy(update={"page": page or block.page, "box": box})

    def _find_quote(self, quote: str, first_word: int) -> list[int]:
        letters = bare(quote)
        start = self._starts[first_word]
        at = self._letters.find(letters, start, start + QUOTE_SEARCH_REACH)
        if len(letters) < MIN_QUOTE_LETTERS or at < 0:
            return []
        return list(
            range(bisect(self._starts, at) - 1, bisect_left(self._starts, at + len(letters)))
        )

    def _strip_between(
        self, preceding_words: list[int], block_words: list[int], following_words: list[int]
    ) -> tuple[int | None, Box | None]:
        """The strip of a page between a block's neighbours. At a page break, the likelier side."""
        strips: dict[int | None, tuple[float, float]] = {}  # each page's top and bottom
        for word in (self._words[at] for at in preceding_words):
            _, _, _, word_bottom = word.box or (0, 0, 0, 0)
            strips[word.page] = (word_bottom, 1)
        for word in (self._words[at] for at in following_words):
            _, word_top, _, _ = word.box or (1, 1, 1, 1)
            top, _ = strips.get(word.page, (0, 1))
            strips[word.page] = (top, word_top)
        if block_words:
            page = self._words[block_words[0]].page
        else:  # a picture that does not fit moves to the top of the next page
            page = next(
                (n for n, (top, end) in strips.items() if top == 0 and end > MIN_PICTURE_AT_TOP),
                None,
            )
            page = page or next(iter(strips), None)
        top, bottom = strips.get(page, (0, 1))
        min_height = 0 if block_words else LEAST_PICTURE
        box = (0.05, top, 0.95, bottom) if bottom - top > min_height else None
        return page, box
