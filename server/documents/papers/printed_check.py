"""Checks an Office file's list numbers against its PDF, and finds its doubts. Sandbox only."""

import re
from bisect import bisect, bisect_left
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import accumulate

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
_NUMBER = re.compile(r"(?:[^\W\d]+ )?\(?(?:\d+(?:\.\d+)*|[IVX]+|[^\W\d])[.)/:-]")


def checked_in_print(text: PaperText, pdf: bytes) -> PaperText:
    """Adds doubts for wrong list numbers, and gives each doubt its page and box."""
    printed = _Printed(text.blocks, list(_lines(pdf)))
    text = with_doubts(text, printed.wrong_numbers())
    blocks = []
    for at, block in enumerate(text.blocks):
        following = [doubt for later in text.blocks[at + 1 : at + 2] for doubt in later.doubts]
        placed = ((doubt, printed.placed(at, doubt)) for doubt in block.doubts)
        kept = [new for old, new in placed if old.box or not any(_shows(new, d) for d in following)]
        blocks.append(block.model_copy(update={"doubts": kept}))
    return text.model_copy(update={"blocks": blocks})


def _shows(strip: Doubt, area: Doubt) -> bool:
    """Whether the reader's doubt is about an area that the ink check has marked as well."""
    if not (strip.box and area.box and strip.kind == area.kind == "unread"):
        return False
    return strip.page == area.page and strip.box[1] < area.box[1] + 0.01 < strip.box[3]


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


class _Printed:
    def __init__(self, blocks: Sequence[TextBlock], lines: list[list[SeenWord]]) -> None:
        self._blocks = blocks
        self._lines = lines
        self._comparison = comparison = Comparison(blocks, lines)
        self._words = [word for _, word in comparison.words]
        pairs = comparison.pairs
        self._printed = {  # from a token of the text to its word; lone matches may be chance
            read: comparison.word_of[seen]
            for seen, read in pairs.items()
            if pairs.get(seen + 1) == read + 1 or pairs.get(seen - 1) == read - 1
        }
        self._found = sorted(self._printed)
        letters = [bare(word.text) for word in self._words]
        self._letters = "".join(letters)
        self._starts = list(accumulate(map(len, letters), initial=0))

    def wrong_numbers(self) -> Iterator[tuple[int, Doubt]]:
        """Yields a doubt for each block that is printed after another number than its label."""
        printed: dict[tuple[str, ...], list[tuple[str, list[SeenWord]]]] = {}
        for line in self._lines:
            words = " ".join(word.text for word in line)
            number = found[0] if (found := _NUMBER.match(words)) else ""
            opening = tuple(tokens(words[len(number) :])[:OPENING])
            printed.setdefault(opening, []).append((number, line))
        openings = [tuple(tokens(block.text[:200])[:OPENING]) for block in self._blocks]
        counts = Counter(openings)
        for index, (block, opening) in enumerate(zip(self._blocks, openings, strict=True)):
            if block.rows or block.footnote or block.aside or not opening:
                continue
            if counts[opening] == 1 == len(printed.get(opening, ())):
                ((number, line),) = printed[opening]
                if (
                    number
                    and tokens(number) != tokens(block.label)
                    and line[0] in self._near(index)
                ):
                    yield index, Doubt(kind="lost", original=" ".join(w.text for w in line[:8]))

    def _near(self, index: int) -> list[SeenWord]:
        """The printed words around the beginning of a block."""
        _, own, _ = self._surroundings(index)
        return [word for at in own[:3] for word in self._words[max(0, at - 3) : at + 1]]

    def _surroundings(self, index: int) -> tuple[list[int], list[int], list[int]]:
        """The printed word before a block, its own words, and the word after it."""
        span = self._comparison.tokens_of(index)
        start, end = bisect_left(self._found, span.start), bisect_left(self._found, span.stop)
        before, own, after = (
            [self._printed[token] for token in self._found[max(0, low) : high]]
            for low, high in ((start - 1, start), (start, end), (end, end + 1))
        )
        return before, own, after

    def placed(self, index: int, doubt: Doubt) -> Doubt:
        """Gives a doubt the box of its words, else of its block, else the block's whole page."""
        if doubt.box:
            return doubt
        block = self._blocks[index]
        before, own, after = self._surroundings(index)
        quoted = self._quoted(doubt.original, (own or before or [0])[0])
        if block.rows and doubt.kind == "joined" and quoted:  # with the rows around it
            quoted = [at for at in own if self._words[at].page == self._words[quoted[0]].page]
        page: int | None
        if quoted or (own and doubt.kind != "unread"):
            words = [self._words[at] for at in quoted or own]
            page = words[0].page
            box = enclosing(word.box for word in words if word.page == page)
        else:
            page, box = self._between(before, own, after)
        if doubt.page not in (None, page):
            return doubt
        return doubt.model_copy(update={"page": page or block.page, "box": box})

    def _quoted(self, quote: str, near: int) -> list[int]:
        letters = bare(quote)
        start = self._starts[near]
        at = self._letters.find(letters, start, start + 20_000) if len(letters) > 8 else -1
        if at < 0:
            return []
        return list(
            range(bisect(self._starts, at) - 1, bisect_left(self._starts, at + len(letters)))
        )

    def _between(
        self, before: list[int], own: list[int], after: list[int]
    ) -> tuple[int | None, Box | None]:
        """The strip of a page between a block's neighbours. At a page break, the likelier side."""
        strips: dict[int | None, list[float]] = {}
        for side, edge, neighbour in ((0, 3, before), (1, 1, after)):
            for word in (self._words[at] for at in neighbour):
                strips.setdefault(word.page, [0, 1])[side] = word.box[edge] if word.box else side
        if own:
            page = self._words[own[0]].page
        else:  # a picture that does not fit moves to the top of the next page
            page = next((n for n, (top, end) in strips.items() if top == 0 and end > 0.15), None)
            page = page or next(iter(strips), None)
        top, bottom = strips.get(page, (0, 1))
        return page, (0.05, top, 0.95, bottom) if bottom - top > LEAST_PICTURE * (not own) else None
