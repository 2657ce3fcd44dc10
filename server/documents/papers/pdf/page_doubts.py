"""Attaches the unread areas of pages to the blocks that they follow in reading order. Pure."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import takewhile

from server.base.user_text import one_line
from server.documents.papers.comparison import SeenWord
from server.documents.papers.pdf.page_words import Box, Page, lines_of, merged, wrapped_addresses
from server.documents.papers.text import Doubt, TextBlock

MAX_AREAS_ON_PAGE = 12  # a page with more unread areas shows them as one
# A scanned page is doubted as a whole. With more areas than this, it shows only those at numbers.
MAX_AREAS_ON_SCAN = 3
MERGING_GAP = 10  # points: areas that are closer together become one
CONTEXT_REACH = 30  # points: how far to the side a line may stand to be shown with an area
PADDING = 4  # points that are shown around an area
_NUMBER = re.compile(r"\d|^[IVX]+\.$")
_UNPLACED = Doubt(kind="unread")


def letters(text: str) -> str:
    return "".join(filter(str.isalnum, one_line(text).casefold()))


def seen_lines(page: Page) -> Iterator[list[SeenWord]]:
    """The page's second reading, without hidden words, headers, footers and wrapped addresses."""
    lines = list(lines_of(page.seen))
    address_boxes = [word.box for parts in wrapped_addresses(lines).items() for word in parts]
    for line in lines:
        omitted_boxes = [box for box in page.omitted + address_boxes if box.meets(line.box)]
        words = (w for w in line.words if not any(box.meets(w.box, -1) for box in omitted_boxes))
        yield [SeenWord(word.text, page.number, page.shares(word.box)) for word in words]


def with_unread_areas(blocks: Sequence[TextBlock], pages: Sequence[Page]) -> list[TextBlock]:
    """Adds a doubt for each area. An area that no text precedes on its page gets an empty block."""
    result = list(blocks)
    page_counts = Counter(area for page in pages for area in page.areas.items())
    for page in pages:
        # The same ink at the same place on most pages is a logo, a frame or a watermark.
        areas = [
            box
            for box, checksum in page.areas.items()
            if not checksum or page_counts[box, checksum] <= max(1, len(pages) / 2)
        ]
        for box in sorted(_boxes_to_show(areas, page), key=lambda box: -box.top):
            _add_doubt(result, box, page)
    return [block for block in result if block.runs or block.rows or block.label or block.doubts]


def _boxes_to_show(areas: list[Box], page: Page) -> list[Box]:
    boxes = merged([_with_its_lines(area, page) for area in areas], MERGING_GAP)
    if page.recognised and len(boxes) > MAX_AREAS_ON_SCAN:
        number_boxes = [word.box for word in page.words if _NUMBER.search(word.text)]
        areas_at_numbers = [
            area for area in areas if any(area.meets(number, gap=-2) for number in number_boxes)
        ]
        boxes = [box for box in boxes if any(map(box.holds, areas_at_numbers))]
    return [Box.around(boxes)] if len(boxes) > MAX_AREAS_ON_PAGE else boxes


def _add_doubt(blocks: list[TextBlock], box: Box, page: Page) -> None:
    """Adds a doubt about the box to the block that precedes it, changing `blocks` in place."""
    index = _block_before(box, page, blocks)
    if index is None:
        index = sum(1 for _ in takewhile(lambda block: block.page < page.number, blocks))
        blocks.insert(index, TextBlock(kind="paragraph", page=page.number))
    has_guessed_words = page.recognised and any(box.holds(word.box) for word in page.words)
    doubt = Doubt(
        kind="lost" if has_guessed_words else "unread",
        page=page.number,
        box=page.shares(box.grown(PADDING)),
    )
    # The reader of an Office file may have marked the picture in this block or the next, without
    # knowing its place. The new doubt then replaces that mark.
    nearby_indices = range(index, min(index + 2, len(blocks)))
    index = next((n for n in nearby_indices if _UNPLACED in blocks[n].doubts), index)
    other_doubts = [other for other in blocks[index].doubts if other != _UNPLACED]
    doubts = sorted([doubt, *other_doubts], key=lambda doubt: doubt.page or 0)
    blocks[index] = blocks[index].model_copy(update={"doubts": doubts})


def with_scanned_pages(blocks: Sequence[TextBlock], pages: Sequence[Page]) -> list[TextBlock]:
    """Doubts each page that OCR read as a whole, after its last block.

    Most of OCR's errors are valid words, such as "thuê" for "thuế", which no check finds.
    """
    result = list(blocks)
    for page in pages:
        if page.recognised and result:
            last_index = max(
                (n for n, block in enumerate(result) if block.page <= page.number), default=0
            )
            doubts = [*result[last_index].doubts, Doubt(kind="scanned", page=page.number)]
            result[last_index] = result[last_index].model_copy(update={"doubts": doubts})
    return result


def _with_its_lines(box: Box, page: Page) -> Box:
    """Widens an area by the words beside it, without which a number or a chart says nothing."""
    reach = Box(box.left - CONTEXT_REACH, box.top + 2, box.right + CONTEXT_REACH, box.bottom - 2)
    return Box.around([box, *(line.box for line in lines_of(page.words) if line.box.meets(reach))])


def _block_before(box: Box, page: Page, blocks: Sequence[TextBlock]) -> int | None:
    """The index of the block that contains the last line in or above the box.

    Blocks have no coordinates, so a line is looked up by its letters: in the blocks of its page,
    or else in the last block of the earlier pages, which may continue on this one.
    """
    earlier_indices = [
        index
        for index, block in enumerate(blocks)
        if block.page < page.number and not block.footnote
    ]
    page_indices = [index for index, block in enumerate(blocks) if block.page == page.number]
    block_texts = {
        index: letters(blocks[index].labelled_text) for index in earlier_indices[-1:] + page_indices
    }
    line_texts = _line_texts_down_to(box, page)
    for line_text in reversed(line_texts):
        matches = [index for index, text in block_texts.items() if line_text in text]
        if matches:
            matches = [index for index in matches if index in page_indices] or matches
            # If the line's text occurs n times down to the box, take the nth block that has it.
            occurrences = "".join(line_texts).count(line_text)
            return matches[:occurrences][-1]
    return None


def _line_texts_down_to(box: Box, page: Page) -> list[str]:
    """The letters of each line above the box and then of each line in it, except bare numbers."""
    lines = [line for line in lines_of(page.words) if line.baseline < box.bottom]
    lines.sort(key=lambda line: (line.box.meets(box), line.baseline, line.left))
    texts = [letters(line.text) for line in lines]
    return [text for text in texts if text and not text.isdigit()]
