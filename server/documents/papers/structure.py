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
Piece = tuple[str, bool]  # text, and whether it is bold
SALUTATION = re.compile("kính g[ửở]i", re.I)

_ROMAN = r"(?=[IVX])X{0,2}(?:IX|IV|V?I{0,3})"
# A label and its level. A sum, a date, a range, a negative number or an initial is none.
_LABELS = (
    (re.compile(rf"(?:{_ROMAN}|[A-EĐ])(?:[.)/]| ?[-–])(?= (?!\w\.))"), 1),
    (re.compile(r"\d{1,2}(?:\.\d{1,2})+(?:[.)/]|-)(?= )"), 2),
    (re.compile(r"\d{1,2}(?:\.?[)/]|\.-?|-)(?= \D)|\d{1,2}\.(?= |[^\W\d]{2})"), 1),
    (re.compile(r"[a-zđ][).](?= )|[a-zđ]/(?= )|\((?:\d{1,2}|[a-zđ])\)(?= )"), 2),
    (re.compile(r"[-–—−•*·▪■●◆❖►➢➤](?= |[^\W\d])"), 1),
    (re.compile(r"[+○◦](?= |[^\W\d])"), 2),
)
_SECTION = re.compile(rf"(?:{_ROMAN}|[A-EĐ]) ?\W")
# In small letters, these names also begin sentences and fill the cells of ordinary tables.
_LETTERHEAD = re.compile(
    r"ĐẢNG CỘNG SẢN VIỆT NAM|ĐOÀN TNCS HỒ CHÍ MINH|(?i:đảng cộng sản việt nam\W*$"
    r"|cộng h(?:òa|oà) xã hội chủ nghĩa việt nam|nơi nhận ?:?$|t/m |tm\. )",
)
_STAMP = re.compile(
    r"(?:\W*(?:(?:bản )?dự thảo|lần(?: thứ)? \w+|ngày [\d/.-]+|\d[\d/.-]*|(?:hỏa|hoả) tốc"
    r"|(?:thượng )?khẩn|bản (?:sao|chính)|(?:biểu mẫu|mẫu|biểu)(?: số)?:? \S*\d\S*(?: ?[-–] \S+)?"
    r")(?!\w))++\W*"
)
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
        if text.endswith((".", ";", ":")) or len(text) > LONGEST_HEADING:
            in_body = in_body or not (part.aside or text.startswith("-"))
        in_body = in_body and not (is_frame([text]) or _SIGNER.match(text))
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
    return len(words) < 80 and any(map(str.isalpha, words)) and bool(_STAMP.fullmatch(words))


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
    space = False
    for bold, group in groupby(_whole_letters(pieces), lambda piece: piece[1]):
        raw = "".join(text for text, _ in group)
        text = one_line(raw.replace("\t", " "))
        if text:
            text = " " + text if runs and (space or raw[0].isspace()) else text
            if runs and runs[-1].bold == bold:
                text = runs.pop().text + text
            runs.append(TextRun(text=text, bold=bold))
            space = False
        space = space or raw[-1].isspace()
    return runs


def _whole_letters(pieces: Iterable[Piece]) -> Iterable[Piece]:
    """Gives a lone combining tone mark the boldness of the preceding letter."""
    last = False
    for text, bold in pieces:
        if text:
            last = last if unicodedata.combining(text[0]) and len(text) == 1 else bold
            yield text, last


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
        runs = _after(runs, len(text) - len(text[len(label) :].lstrip()))
        text = "".join(run.text for run in runs)
    level = heading or _heading_level(label, text, runs, centred)
    if level and len(text) <= 2 * LONGEST_HEADING:
        return TextBlock(kind="heading", level=min(level, 4), label=label, runs=runs, page=page)
    if label:
        return TextBlock(kind="item", level=max(depth, 1), label=label, runs=runs, page=page)
    return TextBlock(kind="paragraph", runs=runs, page=page)


def _heading_level(label: str, text: str, runs: list[TextRun], centred: bool) -> int:
    bold = all(run.bold for run in runs if any(map(str.isalnum, run.text)))
    if len(text) > LONGEST_HEADING or not any(map(str.isalpha, text)):
        return 0
    if _SECTION.fullmatch(label):
        return 2 if bold or text.isupper() else 0
    if label:
        numbered = label[0].isdigit() and bold and not text.endswith((".", ";", ","))
        return 2 + label_of(f"{label} a")[1] if numbered else 0
    return 1 if centred and text.isupper() else 0


def _after(runs: list[TextRun], count: int) -> list[TextRun]:
    rest = []
    for run in runs:
        if len(run.text) > count:
            rest.append(TextRun(text=run.text[count:], bold=run.bold))
        count = max(0, count - len(run.text))
    return rest
