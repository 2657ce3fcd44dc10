"""Guesses the kind of decision from the wording of a motion.

It guards against mistakes and proves nothing: someone who wants to hide a sanction can use other
words, which then stand in the minutes.
"""

import re
import unicodedata
from collections.abc import Iterable
from dataclasses import dataclass

from voting.decision import DecisionKind

# The gravest first: "kỷ luật khai trừ" is an expulsion.
_WORDS: tuple[tuple[DecisionKind, str], ...] = (
    (DecisionKind.EXPULSION, "khai trừ|đưa .{0,60}ra khỏi đảng"),
    (DecisionKind.STRIKE_PROBATIONARY, "xóa tên|xoá tên"),
    (
        DecisionKind.DISCIPLINE,
        "khiển trách|cảnh cáo|cách chức|(?:thi hành|xem xét|xử lý|đề nghị) k[ỷỉ] luật"
        "|k[ỷỉ] luật (?:đối với|đồng chí|đ/c|đảng viên)",
    ),
    (DecisionKind.RECOGNISE_PROGRESS, "công nhận .{0,60}tiến bộ"),
    (DecisionKind.CLASSIFY_MEMBER, "(?:xếp|phân) loại (?:chất lượng )?(?:đảng viên|đồng chí|đ/c)"),
    (DecisionKind.ELECT_PRESIDIUM, "bầu .{0,60}(?:đoàn chủ tịch|thư ký|kiểm phiếu)"),
    (DecisionKind.ELECT_COMMITTEE, "bầu .{0,60}(?:(?:chi|cấp) (?:ủy|uỷ)|bí thư|đại biểu dự)"),
    (DecisionKind.RECOGNISE_OFFICIAL, "(?:công nhận|chuyển đảng) .{0,60}chính thức"),
    (DecisionKind.ADMIT_MEMBER, "(?:đề nghị|xét) kết nạp|kết nạp (?:quần chúng|anh|chị|đồng chí)"),
)
_FORM_OF_ADDRESS = re.compile(r"(?i:\b(?:đồng chí|dong chi|đ/c|quần chúng)) (\w+(?:['\u2019]\w+)?)")


@dataclass(frozen=True, slots=True)
class Reading:
    """What a motion's text suggests: a decision kind, its trigger words, and a named person."""

    kind: DecisionKind | None
    words: str
    person: str


def read(text: str, names: Iterable[str] = ()) -> Reading:
    """Guesses a motion's decision kind and named person from its text, accented or not."""
    text = " ".join(unicodedata.normalize("NFKC", text).split())
    text = "".join(letter for letter in text if unicodedata.category(letter) != "Cf")
    plain_text = _without_diacritics(text).casefold()
    person = next(
        (name for name in names if _without_diacritics(name).casefold() in plain_text), ""
    )
    addressed_names = (
        match[0] for match in _FORM_OF_ADDRESS.finditer(text) if match[1][0].isupper()
    )
    person = person or next(addressed_names, "")
    for kind, pattern in _WORDS:
        if words := _search(pattern, text):
            return Reading(kind, words, person)
    return Reading(None, "", person)


def _search(pattern: str, text: str) -> str:
    # Keep the diacritics: "cành cao" (high branch) is not "cảnh cáo" (warning).
    match = re.search(rf"\b(?:{pattern}|{_without_diacritics(pattern)})\b", text, re.IGNORECASE)
    return match[0] if match else ""


def _without_diacritics(words: str) -> str:
    letters = unicodedata.normalize("NFD", words.replace("đ", "d").replace("Đ", "D"))
    return "".join(letter for letter in letters if not unicodedata.combining(letter))
