"""Separates a resolution's text from its letterhead, title, recipients and signatures.

The signed document gets these from the session, so the draft does without them.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass

from server.base.names import fold_for_matching
from server.meeting.convening.resolution.blocks import Block, Line, Table

MAX_LETTERHEAD = 20  # blocks
SHORT = 120  # characters: a line of a letterhead, a title or a list of recipients

# The patterns without capitals are for folded text.
_TITLE = re.compile(r"(?P<draft>\(?dự thảo\)?:?\s+)?nghị quyết\b[\s:]*(?P<subject>.*)", re.I)
_ISSUER = re.compile(r"(dang (cong san|bo|uy)|chi (bo|uy)|cong hoa xa hoi)\b")
_REFERENCE = re.compile(r"so( \d+)? nq\b|so( \d+)?$|du thao( lan \w+)?$|doc lap tu do|mau( so)? \d")
_PLACE_AND_DAY = re.compile(r"[^,]{0,40}, ?ngày[\s\d.…]*tháng[\s\d.…]*năm[\s\d.…]*", re.I)
_OPENING_WORDS = re.compile(
    r"(can cu|kinh gui|kinh goi|hom nay|ngay|vao|sau khi|thuc hien (ke hoach|quy|dieu|huong dan)"
    r"|quyet nghi|thoi gian|dia diem|dieu \d|phan (thu|i))\b"
)
_NUMBERED = re.compile(r"(\d{1,2}|[IVX]{1,5}|[A-E])\s?[.)/:–-]")
_RECIPIENTS_OR_SIGNER = re.compile(
    r"[*\s]*(?i:nơi nhận)\s*(:|$|\|)|(T/M|TM\.?|K/T|KT\.)\s"
    r"|(PHÓ )?(BÍ THƯ|THƯ KÝ|CHỦ T(RÌ|ỌA|OẠ))\b[^a-z]*$"
)
_APPENDIX = re.compile(r"(phu luc|bang|bieu|phan cong|danh sach)\b")


@dataclass(frozen=True, slots=True)
class Frame:
    title: str  # empty if the text has none
    body: list[Block]
    letterhead: list[str]
    closing: list[str]


def split_frame(blocks: Sequence[Block]) -> Frame:
    at = _title_place(blocks)
    if at is None:
        title, draft_mark = "", ""
        at = start = next((n for n, b in enumerate(blocks) if not _is_letterhead(b)), len(blocks))
    else:
        title, draft_mark, start = _title(blocks, at)
    rest = [block for block in blocks[start:] if not _is_ornament(block)]
    closing = _closing(rest)
    return Frame(
        title=title,
        body=[*rest[: closing.start], *rest[closing.stop :]],
        letterhead=_words([*blocks[:at], Line(draft_mark)]),
        closing=_words(rest[closing]),
    )


def _words(blocks: Sequence[Block]) -> list[str]:
    return [block.text for block in blocks if not _is_ornament(block)]


def _is_ornament(block: Block) -> bool:
    """Whether the block is only decoration, such as dashes or stars. Dots are not."""
    return not block.text.replace("o0o", "").strip("-–—_*=~| \n")


def _is_letterhead(block: Block) -> bool:
    if isinstance(block, Table):
        return any(_is_letterhead(Line(cell)) for row in block.rows for cell in row if cell)
    text, folded = block.text, fold_for_matching(block.text)
    issuer = text.split("\n")[0][:15].isupper() and _ISSUER.match(folded)
    dated = _PLACE_AND_DAY.fullmatch(text)
    return bool(issuer or dated or _REFERENCE.match(folded)) or _is_ornament(block)


def _title_place(blocks: Sequence[Block]) -> int | None:
    """Returns the index of the title line ("Nghị quyết"), or None if the main text comes first."""
    for at, block in enumerate(blocks[:MAX_LETTERHEAD]):
        text = block.text
        if isinstance(block, Line) and _TITLE.match(text):
            is_sentence = len(text) > 2 * SHORT or (text[-1] in ".;:" and len(text) > 20)
            return None if is_sentence else at
        if not (_is_letterhead(block) or all(map(_is_caption, text.split("\n")))):
            return None
    return None


def _is_caption(text: str) -> bool:
    """Whether the text is a short line that is neither a sentence nor a list item."""
    is_sentence = text.endswith((".", ";", ":")) and not text.isupper() and ".." not in text
    return len(text) <= SHORT and not (is_sentence or _NUMBERED.match(text) or text[:2] == "- ")


def _title(blocks: Sequence[Block], at: int) -> tuple[str, str, int]:
    """Returns the title, any leading "Dự thảo" (draft), and the index where the text begins."""
    match = _TITLE.match(blocks[at].text)
    assert match is not None
    subject, end = [match["subject"]] if match["subject"] else [], at + 1
    while end < min(len(blocks), at + 4) and _continues_title(blocks[end], subject):
        subject.append(blocks[end].text)
        end += 1
    words = " ".join(subject)
    if re.match(r"(Về|Lãnh đạo|Chi bộ|Sinh hoạt|Chuyên đề|Tháng|Của|Đề nghị)\b", words):
        words = words[0].lower() + words[1:]
    return f"Nghị quyết {words}".strip(), (match["draft"] or "").strip(), end


def _continues_title(block: Block, subject: list[str]) -> bool:
    text = block.text
    if isinstance(block, Table) or _is_ornament(block) or len(" ".join([*subject, text])) > 280:
        return False
    if _NUMBERED.match(text) or text[0] in "-+*•" or _OPENING_WORDS.match(fold_for_matching(text)):
        return False
    if text.startswith("Về ") and not subject:
        return text[-1] != ":"
    if text[-1] in ".;:,":
        return False
    return not subject or text[0].islower() or text.startswith(("Về ", "(", "Tháng ", "THÁNG "))


def _closing(blocks: Sequence[Block]) -> slice:
    """Returns the slice of blocks that holds the recipients and signatures."""
    start = None
    for at, block in enumerate(blocks):
        if _begins_closing(block):
            start = at if start is None else start
        elif start is None:
            continue
        elif _begins_appendix(block):
            return slice(start, at)
        elif len(block.text) > SHORT or _NUMBERED.match(block.text):
            if not blocks[start].text.isupper():  # "Nơi nhận" is sure; an office may be a heading
                return slice(start, at)
            start = None
    return slice(len(blocks) if start is None else start, len(blocks))


def _begins_appendix(block: Block) -> bool:
    if isinstance(block, Table):
        return len(block.rows[0]) > 2
    return block.text[0].isalpha() and bool(_APPENDIX.match(fold_for_matching(block.text)))


def _begins_closing(block: Block) -> bool:
    if isinstance(block, Line):
        return bool(_RECIPIENTS_OR_SIGNER.match(block.text))
    filled = [cell for cell in block.rows[0] if cell]
    return 0 < len(filled) <= 2 and any(
        _RECIPIENTS_OR_SIGNER.match(cell.split("\n")[0]) for cell in filled
    )
