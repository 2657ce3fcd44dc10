"""Attaches the unread areas of pages to the blocks that they follow in reading order. Pure."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence

from server.base.user_text import one_line
from server.documents.papers.comparison import SeenWord
from server.documents.papers.pdf.page_words import Box, Page, lines_of, merged, wrapped_addresses
from server.documents.papers.text import Doubt, TextBlock

MOST = 12  # areas on a page; more are shown as one
MOST_ON_SCAN = 3  # with more, only those at numbers are shown apart from the whole page
_NUMBER = re.compile(r"\d|^[IVX]+\.$")
_UNPLACED = Doubt(kind="unread")


def letters(text: str) -> str:
    return "".join(filter(str.isalnum, one_line(text).casefold()))


def seen_lines(page: Page) -> Iterator[list[SeenWord]]:
    """The page's second reading, without hidden words, headers, footers and wrapped addresses."""
    lines = list(lines_of(page.seen))
    rejoined = [word.box for parts in wrapped_addresses(lines).items() for word in parts]
    for line in lines:
        omitted = [box for box in page.omitted + rejoined if box.meets(line.box)]
        words = (w for w in line.words if not any(box.meets(w.box, -1) for box in omitted))
        yield [SeenWord(word.text, page.number, page.shares(word.box)) for word in words]


def with_unread_areas(blocks: Sequence[TextBlock], pages: Sequence[Page]) -> list[TextBlock]:
    """Adds a doubt for each area. One that no text precedes on its page gets an empty block."""
    marked = list(blocks)
    seen = Counter(area for page in pages for area in page.areas.items())
    for page in pages:
        # The same ink at the same place on most pages is a logo, a frame or a watermark.
        own = [
            b for b, ink in page.areas.items() if not ink or seen[b, ink] <= max(1, len(pages) / 2)
        ]
        boxes = merged([_with_its_lines(box, page) for box in own], 10)
        if page.recognised and len(boxes) > MOST_ON_SCAN:
            numbers = [word.box for word in page.words if _NUMBER.search(word.text)]
            at_numbers = [area for area in own if any(area.meets(n, -2) for n in numbers)]
            boxes = [box for box in boxes if any(map(box.holds, at_numbers))]
        boxes = [Box.around(boxes)] if len(boxes) > MOST else boxes
        for box in sorted(boxes, key=lambda box: -box.top):
            at = _block_before(box, page, marked)
            if at is None:
                at = next((n for n, b in enumerate(marked) if b.page >= page.number), len(marked))
                marked.insert(at, TextBlock(kind="paragraph", page=page.number))
            guessed = page.recognised and any(box.holds(word.box) for word in page.words)
            doubt = Doubt(
                kind="lost" if guessed else "unread",
                page=page.number,
                box=page.shares(box.grown(4)),
            )
            # The reader of an Office file may have marked the picture, without knowing its place.
            near = range(at, min(at + 2, len(marked)))
            at = next((n for n in near if _UNPLACED in marked[n].doubts), at)
            others = [other for other in marked[at].doubts if other != _UNPLACED]
            doubts = sorted([doubt, *others], key=lambda doubt: doubt.page or 0)
            marked[at] = marked[at].model_copy(update={"doubts": doubts})
    return [block for block in marked if block.runs or block.rows or block.label or block.doubts]


def with_scanned_pages(blocks: Sequence[TextBlock], pages: Sequence[Page]) -> list[TextBlock]:
    """Doubts each page that OCR read as a whole, after its last block.

    Most of OCR's errors are valid words, such as "thuê" for "thuế", which no check finds.
    """
    marked = list(blocks)
    for page in pages:
        if page.recognised and marked:
            at = max((n for n, block in enumerate(marked) if block.page <= page.number), default=0)
            doubts = [*marked[at].doubts, Doubt(kind="scanned", page=page.number)]
            marked[at] = marked[at].model_copy(update={"doubts": doubts})
    return marked


def _with_its_lines(box: Box, page: Page) -> Box:
    """Widens an area by the words beside it, without which a number or a chart says nothing."""
    reach = Box(box.left - 30, box.top + 2, box.right + 30, box.bottom - 2)
    return Box.around([box, *(line.box for line in lines_of(page.words) if line.box.meets(reach))])


def _block_before(box: Box, page: Page, blocks: Sequence[TextBlock]) -> int | None:
    """The index of the block with the last line in or above the box."""
    earlier = [n for n, b in enumerate(blocks) if b.page < page.number and not b.footnote]
    own = [n for n, block in enumerate(blocks) if block.page == page.number]
    texts = {n: letters(blocks[n].labelled_text) for n in [*earlier[-1:], *own]}
    above = [line for line in lines_of(page.words) if line.baseline < box.bottom]
    above.sort(key=lambda line: (line.box.meets(box), line.baseline, line.left))
    keys = [key for line in above if (key := letters(line.text)) and not key.isdigit()]
    for key in reversed(keys):
        if found := [n for n, text in texts.items() if key in text]:
            found = [n for n in found if n in own] or found
            return found[: "".join(keys).count(key)][-1]
    return None
