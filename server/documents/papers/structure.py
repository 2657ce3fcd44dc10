"""Classifies a run of text as a heading, a list item or a paragraph.

Party documents seldom use styles or lists: a heading is a bold line, and its number is typed.
"""

import re
import unicodedata
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from itertools import groupby

from server.base.user_text import one_line
from server.documents.papers.formatting import SMALL_PICTURE, unread
from server.documents.papers.text import TextBlock, TextRun

LONGEST_HEADING = 200  # characters
_LONGEST_STYLED_HEADING = 2 * LONGEST_HEADING  # if the file itself marks it as a heading
_DEEPEST_HEADING_LEVEL = 4
_STAMP_LENGTH_LIMIT = 80  # a stamp has fewer characters than this
Piece = tuple[str, bool]  # text, and whether it is bold
SALUTATION = re.compile("kính g[ửở]i", re.I)

_ROMAN = r"(?=[IVX])X{0,2}(?:IX|IV|V?I{0,3})"
# The patterns of list labels, each with its usual level. In order, they match "II." or "A)",
# "1.2.", "1.", "a)" or "(1)", a dash or bullet, and "+". They avoid matching an amount, a date,
# a range, a negative number or the initial of a name.
_LABELS = (
    (re.compile(rf"(?:{_ROMAN}|[A-EĐ])(?:[.)/]| ?[-–])(?= (?!\w\.))"), 1),
    (re.compile(r"\d{1,2}(?:\.\d{1,2})+(?:[.)/]|-)(?= )"), 2),
    (re.compile(r"\d{1,2}(?:\.?[)/]|\.-?|-)(?= \D)|\d{1,2}\.(?= |[^\W\d]{2})"), 1),
    (re.compile(r"[a-zđ][).](?= )|[a-zđ]/(?= )|\((?:\d{1,2}|[a-zđ])\)(?= )"), 2),
    (re.compile(r"[-–—−•*·▪■●◆❖►➢➤](?= |[^\W\d])"), 1),
    (re.compile(r"[+○◦](?= |[^\W\d])"), 2),
)
_SECTION = re.compile(rf"(?:{_ROMAN}|[A-EĐ]) ?\W")
# The lines of a letterhead or a signature block. The first two names count only in capitals,
# because in small letters they also begin sentences and fill the cells of ordinary tables.
_LETTERHEAD = re.compile(
    r"ĐẢNG CỘNG SẢN VIỆT NAM|ĐOÀN TNCS HỒ CHÍ MINH|(?i:đảng cộng sản việt nam\W*$"
    r"|cộng h(?:òa|oà) xã hội chủ nghĩa việt nam|nơi nhận ?:?$|t/m |tm\. )",
)
_STAMP = re.compile(
    r"(?:\W*(?:(?:bản )?dự thảo|lần(?: thứ)? \w+|ngày [\d/.-]+|\d[\d/.-]*|(?:hỏa|hoả) tốc"
    r"|(?:thượng )?khẩn|bản (?:sao|chính)|(?:biểu mẫu|mẫu|biểu)(?: số)?:? \S*\d\S*(?: ?[-–] \S+)?"
    r")(?!\w))++\W*"
)
# The office of a signer, such as "BÍ THƯ" (secretary), or a prefix such as "K/T" (signing for).
_SIGNER = re.compile(
    r"(?:K/?T|T/?L|Q)\b|(?:PHÓ )?(?:BÍ THƯ|CHỦ T|THƯ KÝ|NGƯỜI |TRƯỞNG |GIÁM ĐỐC|HIỆU TRƯỞNG)"
)


@dataclass(frozen=True, slots=True)
class Paragraph:
    """A paragraph as its file describes it. See `text_block`."""

    runs: list[TextRun]
    label: str = ""
    depth: int = 0
    heading: int = 0
    centred: bool = False
    aside: bool = False

    @property
    def text(self) -> str:
        return "".join(run.text for run in self.runs)


def classified(content: Iterable[Paragraph | TextBlock]) -> Iterator[TextBlock]:
    """Turns paragraphs into blocks.

    A small picture is a logo before the first sentence and a signature after the signer's office.
    Between them it is content.
    """
    in_body = False
    for part in content:
        if isinstance(part, TextBlock):
            yield part
            continue
        runs = part.runs
        text = part.text.strip(f" {SMALL_PICTURE}")
        is_sentence = text.endswith((".", ";", ":")) or len(text) > LONGEST_HEADING
        if is_sentence and not part.aside and not text.startswith("-"):
            in_body = True
        if in_body and (is_frame([text]) or _SIGNER.match(text)):
            in_body = False
        if SMALL_PICTURE in part.text:
            picture = unread("picture") if in_body and not part.aside else ""
            runs = tidy((run.text.replace(SMALL_PICTURE, picture), run.bold) for run in runs)
        block = text_block(
            runs,
            label=part.label,
            depth=part.depth,
            heading=part.heading,
            centred=part.centred,
            aside=part.aside,
        )
        if block:
            yield block


def is_stamp(text: str) -> bool:
    """Whether a box holds only a stamp such as DỰ THẢO, or a form's number."""
    words = " ".join(text.casefold().split())
    return (
        len(words) < _STAMP_LENGTH_LIMIT
        and any(map(str.isalpha, words))
        and bool(_STAMP.fullmatch(words))
    )


def is_frame(cells: Iterable[str]) -> bool:
    """Whether these texts side by side are a letterhead or the signatures, not a table."""
    return any(_LETTERHEAD.match(line) for cell in cells for line in cell.split("\n"))


def label_of(text: str) -> tuple[str, int]:
    """The list mark that the text begins with, and its usual level; empty if it has none."""
    for pattern, level in _LABELS:
        if (match := pattern.match(text)) and text[match.end() :].strip():
            return match[0], level
    return "", 0


def tidy(pieces: Iterable[Piece]) -> list[TextRun]:
    """Merges pieces of equal boldness into runs, normalising Unicode and spaces."""
    runs: list[TextRun] = []
    space_is_pending = False
    for is_bold, group in groupby(_whole_letters(pieces), lambda piece: piece[1]):
        raw_text = "".join(text for text, _ in group)
        text = one_line(raw_text.replace("\t", " "))
        if text:
            # A space between two runs is stored at the start of the second.
            if runs and (space_is_pending or raw_text[0].isspace()):
                text = " " + text
            if runs and runs[-1].bold == is_bold:
                text = runs.pop().text + text
            runs.append(TextRun(text=text, bold=is_bold))
            space_is_pending = False
        if raw_text[-1].isspace():
            space_is_pending = True
    return runs


def _whole_letters(pieces: Iterable[Piece]) -> Iterable[Piece]:
    """Gives a lone combining tone mark the boldness of the preceding letter."""
    letter_is_bold = False
    for text, is_bold in pieces:
        if not text:
            continue
        is_lone_mark = len(text) == 1 and unicodedata.combining(text) != 0
        if not is_lone_mark:
            letter_is_bold = is_bold
        yield text, letter_is_bold


def text_block(
    runs: list[TextRun],
    *,
    label: str = "",
    depth: int = 0,
    heading: int = 0,
    centred: bool = False,
    aside: bool = False,
    page: int = 1,
) -> TextBlock | None:
    """Builds a heading, list item or paragraph; None for an empty line or a divider.

    `label`, `depth` and `heading` come from the file, and are otherwise inferred from the text.
    """
    text = "".join(run.text for run in runs)
    if not text.strip(" *_-–—.…=") and not any(map(str.isalnum, label)):
        return None
    if aside:
        return TextBlock(kind="paragraph", label=label, runs=runs, page=page, aside=True)
    if not label:
        label, depth = label_of(text)
        text_after_label = text[len(label) :].lstrip()
        runs = _drop_leading_characters(runs, len(text) - len(text_after_label))
        text = "".join(run.text for run in runs)
    level = heading or _heading_level(label, text, runs, centred)
    if level and len(text) <= _LONGEST_STYLED_HEADING:
        level = min(level, _DEEPEST_HEADING_LEVEL)
        return TextBlock(kind="heading", level=level, label=label, runs=runs, page=page)
    if label:
        return TextBlock(kind="item", level=max(depth, 1), label=label, runs=runs, page=page)
    return TextBlock(kind="paragraph", runs=runs, page=page)


def _heading_level(label: str, text: str, runs: list[TextRun], is_centred: bool) -> int:
    """Infers the heading level of a line from its appearance; body text has level 0.

    A centred line in capitals has level 1, and a section such as "II." has level 2. A bold line
    numbered "1." has level 3, and one numbered "1.2." has level 4.
    """
    is_bold = all(run.bold for run in runs if any(map(str.isalnum, run.text)))
    if len(text) > LONGEST_HEADING or not any(map(str.isalpha, text)):
        return 0
    if _SECTION.fullmatch(label):
        return 2 if is_bold or text.isupper() else 0
    if not label:
        return 1 if is_centred and text.isupper() else 0
    is_numbered_heading = label[0].isdigit() and is_bold and not text.endswith((".", ";", ","))
    if not is_numbered_heading:
        return 0
    _, label_level = label_of(f"{label} a")  # a label is recognised only if text follows it
    return 2 + label_level


def _drop_leading_characters(runs: list[TextRun], count: int) -> list[TextRun]:
    remaining_runs = []
    for run in runs:
        if len(run.text) > count:
            remaining_runs.append(TextRun(text=run.text[count:], bold=run.bold))
        count = max(0, count - len(run.text))
    return remaining_runs
