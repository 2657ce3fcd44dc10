"""Separates letterheads and signature blocks from the body text of a PDF page. Pure.

Both are printed in two narrow columns, and both are called a frame here, as in `is_frame`:

    ĐẢNG BỘ XÃ ...        ĐẢNG CỘNG SẢN VIỆT NAM        Nơi nhận:        T/M CHI BỘ
    Số 01-NQ/CB           ..., ngày 5 tháng 1 năm ...   - ...            BÍ THƯ

A frame is found by its anchor, which is a line with a fixed wording such as "Nơi nhận". The
off-centre lines beside and below the anchor belong to the frame too.
"""

import re
from collections.abc import Iterator
from typing import NamedTuple

from server.base.search_terms import strip_diacritics
from server.documents.papers.pdf.page_words import Line, Page
from server.documents.papers.structure import is_frame

MAX_LETTERHEAD_LINES = 12
# These three are shares of the page's width.
MAX_FRAME_LINE_WIDTH = 0.56
TEXT_CENTRE = 0.52
MIN_OFFSET_FROM_CENTRE = 0.08
# How far above its anchor a line of a frame may stand, in multiples of the anchor's font size.
# The signer's titles may begin higher than the list of recipients beside them.
MAX_RISE = 1.5
MAX_RISE_OF_TITLE = 4

_MOTTOS = ("cong hoa xa hoi chu nghia", "dang cong san viet nam")  # OCR loses tone marks
_NUMBER_OR_DATE = re.compile(r"^Số\b|ngày.*tháng.*năm")
_SUBJECT = re.compile(r"V/v|Về\b")


class LineGroup(NamedTuple):
    lines: list[Line]
    is_frame: bool


def is_motto(line: Line) -> bool:
    """Whether the line begins with the name of the State or the Party, as a letterhead does."""
    return strip_diacritics(line.text).startswith(_MOTTOS)


def split_at_frames(lines: list[Line], page: Page) -> Iterator[LineGroup]:
    """Yields body text and frames in turn. A frame is read left column first."""
    while anchor := next((line for line in lines if _is_anchor(line, page)), None):
        frame = _lines_around(anchor, lines, page)
        frame = _trim_letterhead(frame, anchor, page)
        frame_start = min(map(lines.index, frame))
        yield LineGroup(lines[:frame_start], is_frame=False)
        frame.sort(key=lambda line: (_is_in_right_half(line, page), line.baseline))
        yield LineGroup(frame, is_frame=True)
        lines = [line for line in lines[frame_start:] if line not in frame]
    yield LineGroup(lines, is_frame=False)


def _is_anchor(line: Line, page: Page) -> bool:
    if not (line.text.isupper() or line.text.startswith("Nơi nhận")):
        return False
    has_frame_wording = is_frame([line.text]) or is_motto(line)
    return has_frame_wording and _is_off_centre(line, page)


def _lines_around(anchor: Line, lines: list[Line], page: Page) -> list[Line]:
    """The anchor and the off-centre lines from its height down to the next line of body text."""
    candidates = [line for line in lines if not _is_far_above(line, anchor, page)]
    frame = [anchor]
    for line in sorted(candidates, key=lambda line: line.baseline):
        if line is anchor:
            continue
        if _is_off_centre(line, page):
            frame.append(line)
        elif line.baseline > anchor.baseline:
            break
    return frame


def _is_far_above(line: Line, anchor: Line, page: Page) -> bool:
    is_signer_title = line.text.isupper() and line.left > max(anchor.right, page.width / 2)
    max_rise = MAX_RISE_OF_TITLE if is_signer_title else MAX_RISE
    return anchor.baseline - line.baseline >= max_rise * anchor.size


def _trim_letterhead(frame: list[Line], anchor: Line, page: Page) -> list[Line]:
    """Ends a letterhead at its number or date, and leaves the subject ("V/v ...") to the body.

    A frame is returned whole if it has no such line or begins below the page's top quarter.
    """
    closing_lines = [
        line for line in frame[:MAX_LETTERHEAD_LINES] if _NUMBER_OR_DATE.search(line.text)
    ]
    if not closing_lines or anchor.baseline >= page.height / 4:
        return frame
    closing_baseline = closing_lines[-1].baseline
    subject_baselines = (line.baseline for line in frame if _SUBJECT.match(line.text))
    subject_baseline = next(subject_baselines, page.height)

    letterhead = []
    for line in frame:
        is_below_end = line.baseline >= closing_baseline + line.size
        is_subject = line.baseline >= subject_baseline and not _is_in_right_half(line, page)
        if line is anchor or not (is_below_end or is_subject):
            letterhead.append(line)
    return letterhead


def _is_in_right_half(line: Line, page: Page) -> bool:
    return line.middle > page.width / 2


def _is_off_centre(line: Line, page: Page) -> bool:
    is_narrow = line.right - line.left < MAX_FRAME_LINE_WIDTH * page.width
    offset = abs(line.middle / page.width - TEXT_CENTRE)
    return is_narrow and offset > MIN_OFFSET_FROM_CENTRE
