"""Separates a resolution's text from its letterhead, title, recipients and signatures.

The signed document gets these from the session, so the draft does without them.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass, field
from itertools import zip_longest

from server.base.names import fold_for_matching
from server.documents.papers.text import TextBlock
from server.session.log.resolution import MAX_TITLE

MAX_LETTERHEAD = 20  # blocks
SHORT = 120  # characters: a line of a letterhead, a title or a list of recipients
MAX_PUNCTUATED_TITLE = 20  # characters; a longer line that ends in ".", ";" or ":" is a sentence
MAX_NAME_WORDS = 8

# The patterns without capitals are for folded text.
_TITLE = re.compile(
    r"(?P<stamp>(?i:\(?dự thảo\)?):?\s+)?(?P<type>(?i:nghị quyết)|QUYẾT ĐỊNH|KẾ HOẠCH|KẾT LUẬN"
    r"|CHƯƠNG TRÌNH|QUY CHẾ|QUY ĐỊNH|BÁO CÁO|THÔNG BÁO|CHỈ THỊ|HƯỚNG DẪN|NGHỊ ĐỊNH"
    r"|THÔNG TƯ(?: LIÊN TỊCH)?)\b[\s:]*(?P<subject>.*)"
)
_ISSUER = re.compile(
    r"(dang (cong san|bo|uy)|chi (bo|uy)|cong hoa xa hoi|(uy ban|hoi dong) nhan dan|ubnd)\b"
)
_AUTHORITY = re.compile(r"(CHỦ TỊCH )?((ỦY|UỶ) BAN|HỘI ĐỒNG) NHÂN DÂN|BỘ TRƯỞNG|THỦ TƯỚNG")
_STAMP = re.compile(r"(ban )?du thao( lan( thu)? \w+| \d+)?$")
_FORM_NUMBER = re.compile(r"mau( so)? \d")
_REFERENCE = re.compile(rf"so( \d+)* nq\b|so( \d+)?$|doc lap tu do|{_FORM_NUMBER.pattern}")
_PLACE_AND_DAY = re.compile(r"[^,]{0,40}, ?ngày[\s\d.…]*tháng[\s\d.…]*năm[\s\d.…]*", re.I)
_OPENING_WORDS = re.compile(
    r"(can cu|kinh gui|kinh goi|hom nay|ngay|vao|sau khi|thuc hien (ke hoach|quy|dieu|huong dan)"
    r"|thoi gian|dia diem)\b"
)
_DIVISION = re.compile(r"(dieu \d+|(phan|chuong) (thu|i|1|mot)|(.* )?quyet nghi)\b")
_NUMBERED = re.compile(r"(?!V/[vV]\b)(\d{1,2}|[IVX]{1,5}|[A-E])\s?[.)/:–-]")
_RECIPIENTS = re.compile(r"[*\s]*nơi nhận\s*(:|$)", re.I)
_ON_BEHALF = re.compile(r"(?i:t/m|k/t|t/l)\b|(TM|KT|TL)\.|TM |(?i:thay mặt chi (bộ|ủy|uỷ))$")
_OFFICES = r"(PHÓ |Q\. ?)?(BÍ THƯ|THƯ KÝ|CHỦ T(RÌ|ỌA|OẠ|ỊCH)|XÁC NHẬN CỦA)\b"
_OFFICE = re.compile(rf"{_OFFICES}[^a-z]*$|(?i:{_OFFICES}( chi bộ| hội nghị)? ?)+$")
_SIGNED = re.compile(r"(da ky|ky (ten|va|ghi)|chu ky)\b")
_APPENDIX = re.compile(r"(phu (luc|bieu)|bang|bieu|phan cong|danh (sach|muc))\b")


@dataclass(slots=True)
class Frame:
    """Each block is in exactly one of the lists."""

    title: str = ""
    stamp: str = ""  # "Dự thảo" (draft), if the title began with it
    letterhead: list[TextBlock] = field(default_factory=list)  # with stamps
    heading: list[TextBlock] = field(default_factory=list)  # the lines of the title
    bodies: list[list[TextBlock]] = field(default_factory=list)  # the text, then its appendices
    closing: list[TextBlock] = field(default_factory=list)


@dataclass(slots=True)
class _ClosingProgress:
    """What is known about the recipients and signatures from the blocks read so far."""

    is_certain: bool  # the blocks are a closing, and not a heading that looks like one
    in_recipients: bool = False
    after_name: bool = False  # the latest signature already has the signer's name

    def advance(self, block: TextBlock) -> None:
        lines = _lines(block)
        opens_recipients = any(map(_RECIPIENTS.match, lines))
        opens_signature = any(_ON_BEHALF.match(line) or _OFFICE.match(line) for line in lines)
        if opens_recipients:
            self.is_certain = True
            self.in_recipients = True
        elif opens_signature and not block.rows:
            self.in_recipients = False
        if any(map(_is_name, lines)):
            self.after_name = True
        elif opens_signature:
            self.after_name = False


def split_frame(blocks: Sequence[TextBlock]) -> Frame:
    frame = Frame(bodies=[[]])
    index = _take_opening(frame, blocks)
    while index < len(blocks):
        if (end := _closing_end(blocks, index)) > index:
            frame.closing += blocks[index:end]
            frame.bodies.append([])
        elif blocks[index].aside or _is_stamp(blocks[index]):
            frame.letterhead.append(blocks[index])
        else:
            frame.bodies[-1].append(blocks[index])
        index = max(end, index + 1)
    return frame


def is_ornament(block: TextBlock) -> bool:
    """Whether the block is empty or only decoration, such as dashes or stars."""
    return not re.sub("o[0O]o", "", block.labelled_text).strip("-–—_*=~; \n")


def _lines(block: TextBlock) -> list[str]:
    cells = [line for row in block.rows for cell in row for line in cell.text.split("\n") if line]
    return cells or [block.labelled_text]


def _is_stamp(block: TextBlock) -> bool:
    return not block.label and bool(_STAMP.match(fold_for_matching(block.text)))


def _is_letterhead(block: TextBlock) -> bool:
    if block.aside or is_ornament(block) or _is_stamp(block):
        return True
    return not _is_wide_table(block) and any(map(_is_letterhead_line, _lines(block)))


def _is_letterhead_line(text: str) -> bool:
    folded_text = fold_for_matching(text)
    issuer = text[:15].isupper() and _ISSUER.match(folded_text) and "quyet nghi" not in folded_text
    motto = text.isupper() and folded_text.endswith(("chu nghia viet nam", "cong san viet nam"))
    return bool(issuer or motto or _PLACE_AND_DAY.fullmatch(text) or _REFERENCE.match(folded_text))


def _take_opening(frame: Frame, blocks: Sequence[TextBlock]) -> int:
    """Moves letterhead and title into the frame, and returns the index where the text begins."""
    if (found := _find_title(blocks)) is None:
        index = next(
            (n for n, block in enumerate(blocks) if not _is_letterhead(block)), len(blocks)
        )
        frame.letterhead += blocks[:index]
        return index
    index, match = found
    frame.letterhead += blocks[:index]
    frame.heading.append(blocks[index])
    subject = match["subject"]
    for block, next_block in zip_longest(blocks[index + 1 :], blocks[index + 2 :]):
        if _is_stamp(block) or (block.aside and not frame.heading[0].aside and not subject):
            frame.letterhead.append(block)
        elif _continues_title(block, subject, next_block):
            frame.heading.append(block)
            subject = f"{subject} {block.text}".strip()
        else:
            break
    if re.match(r"(Về|Lãnh đạo|Chi bộ|Sinh hoạt|Chuyên đề|Tháng|Của|Đề nghị)\b", subject):
        subject = subject[0].lower() + subject[1:]
    frame.title = f"{match['type'].capitalize()} {subject}".strip()
    frame.stamp = (match["stamp"] or "").strip()
    return len(frame.letterhead) + len(frame.heading)


def _find_title(blocks: Sequence[TextBlock]) -> tuple[int, re.Match[str]] | None:
    """Finds the title's first line ("Nghị quyết"), unless the main text comes first."""
    for index, block in enumerate(blocks[:MAX_LETTERHEAD]):
        text = block.labelled_text
        if not block.rows and (match := _TITLE.match(text)):
            is_sentence = len(text) > MAX_TITLE or (
                text[-1] in ".;:" and len(text) > MAX_PUNCTUATED_TITLE
            )
            return None if is_sentence else (index, match)
        if not (_is_letterhead(block) or all(map(_is_caption, _lines(block)))):
            return None
    return None


def _is_caption(text: str) -> bool:
    """Whether the text is a short line that is neither a sentence nor a list item."""
    is_sentence = text.endswith((".", ";", ":")) and not text.isupper() and ".." not in text
    return len(text) <= SHORT and not (is_sentence or _NUMBERED.match(text) or text[:2] == "- ")


def _continues_title(block: TextBlock, subject: str, next_block: TextBlock | None) -> bool:
    text = block.text
    folded_text = fold_for_matching(block.text)
    if block.rows or block.label or is_ornament(block) or len(subject + text) > MAX_TITLE - 15:
        return False
    if text[0].islower():
        return text[-1] != ":"
    if _NUMBERED.match(text) or _DIVISION.match(folded_text) or text[0] == "[":  # or a picture
        return False
    if _is_bold_subject(block, subject, next_block):
        return True
    if _OPENING_WORDS.match(folded_text):
        return False
    if text.startswith(("Về ", "V/v")) and not subject:
        return text[-1] != ":"
    if text[-1] in ".;:":
        return False
    if not subject:
        return text[-1] != ","
    return subject[-1] == "," or text.lower().startswith(("về ", "(", "tháng ", "nhiệm kỳ "))


def _is_bold_subject(block: TextBlock, subject: str, next_block: TextBlock | None) -> bool:
    """Whether a line is set like the title's subject, and is not the heading of a list."""
    if not all(run.bold for run in block.runs) or ":" in block.text:
        return False
    is_above_grounds = next_block is not None and next_block.text.startswith("Căn cứ")
    if (
        subject
        and is_above_grounds
        and _AUTHORITY.match(block.text)
        and not subject.endswith("CỦA")
    ):
        return False
    heads_list = next_block is not None and next_block.label[:1] not in ("", "I", "A", "Đ")
    is_styled_heading = block.kind == "heading" and not block.text.isupper()
    return not subject or (
        block.text.isupper() == subject.isupper() and not (heads_list or is_styled_heading)
    )


def _closing_end(blocks: Sequence[TextBlock], start: int) -> int:
    """Returns the index after the recipients and signatures that begin at `start`, if any do.

    Only lines that look like their parts are taken, so that an appendix or a postscript stays.
    """
    first_block = blocks[start]
    opening_lines = _opening_lines(first_block)
    is_certain = any(_RECIPIENTS.match(line) or _ON_BEHALF.match(line) for line in opening_lines)
    names_office = _is_unlisted_office(blocks, start) or any(map(_OFFICE.match, opening_lines))
    if len(opening_lines) > 2 or not (is_certain or names_office):
        return start
    closing = _ClosingProgress(is_certain)
    for index in range(start, len(blocks)):
        if index > start and not _continues_closing(blocks[index], closing):
            if closing.is_certain or first_block.aside:
                return index
            # An office such as "BÍ THƯ" may also be a heading. It counts as a signature only if
            # a name follows it and the numbered text has ended.
            is_signature = closing.after_name and not _has_more_numbered_text(blocks[index:])
            return index if is_signature else start
        closing.advance(blocks[index])
        if index - start > MAX_LETTERHEAD:
            closing.is_certain = True
    return len(blocks)


def _opening_lines(block: TextBlock) -> list[str]:
    """Returns the first line of each cell in a table's top row, or else the block's text."""
    top_row = block.rows[0] if block.rows else ()
    cell_lines = [cell.text.split("\n")[0] for cell in top_row if cell.text]
    return cell_lines or [block.labelled_text]


def _is_unlisted_office(blocks: Sequence[TextBlock], index: int) -> bool:
    """Whether a block is a line in capitals between the end mark "./." and a person's name."""
    block = blocks[index]
    follows_end_mark = index > 0 and blocks[index - 1].text.endswith("./.")
    if not follows_end_mark or _begins_appendix(block):
        return False
    is_above_name = index + 1 < len(blocks) and _is_name(blocks[index + 1].labelled_text)
    return is_above_name and block.text.isupper() and not block.label


def _has_more_numbered_text(blocks: Sequence[TextBlock]) -> bool:
    """Whether any of these blocks has a label, unless they begin with an appendix's title."""
    if not blocks[0].label and _begins_appendix(blocks[0]):
        return False
    return any(block.label for block in blocks)


def _continues_closing(block: TextBlock, closing: _ClosingProgress) -> bool:
    """Whether a block still belongs to the list of recipients or to the signatures."""
    text = block.labelled_text
    folded_text = fold_for_matching(block.labelled_text)
    if _FORM_NUMBER.match(folded_text) and not block.aside:
        return False
    opens_part = any(pattern.match(text) for pattern in (_RECIPIENTS, _ON_BEHALF, _OFFICE))
    if _is_letterhead(block) or opens_part:
        return True
    if _is_wide_table(block):
        return False
    if closing.in_recipients and text[0] in "-–+•":
        return True
    if _begins_appendix(block) or _NUMBERED.match(text) or len(text) > SHORT:
        return False
    # "Lưu" (file copy) is a recipient, whereas "Lưu ý" (note) begins a postscript.
    looks_like_recipient = text[-1] in ",;" or re.match(r"luu\b(?! y)", folded_text)
    if closing.in_recipients and looks_like_recipient:
        return True
    is_picture = text[0] == "["  # of the signature or the seal
    if (text.isupper() or is_picture) and not closing.after_name:
        return True
    return all(map(_is_name, _lines(block))) or bool(_SIGNED.match(folded_text))


def _is_wide_table(block: TextBlock) -> bool:
    """Whether a row has more filled cells than the two columns of a letterhead or a closing."""
    return any(sum(bool(cell.text) for cell in row) > 2 for row in block.rows)


def _begins_appendix(block: TextBlock) -> bool:
    folded_text = fold_for_matching(block.text)
    return bool(
        _APPENDIX.match(folded_text) or _FORM_NUMBER.match(folded_text) or _TITLE.match(block.text)
    )


def _is_name(text: str) -> bool:
    return text.istitle() and text[0].isalpha() and 2 <= len(text.split()) <= MAX_NAME_WORDS
