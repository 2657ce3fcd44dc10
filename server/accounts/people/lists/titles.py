"""Maps column titles, as Party cells and offices write them, to member fields."""

import re
from typing import Literal

from server.base.names import fold_for_matching

Field = Literal[
    "number",
    "name",
    "family",  # with the middle name, where the given name has a column of its own
    "given",
    "phone",
    "email",
    "kind",
    "official",  # the day, or a mark, from which one is an official member
    "probationary",  # the day of admission, or a mark
    "dates",  # both days in one cell, as in the Party's register
    "left",  # moved away, died, left the Party
    "exempt",
    "suspended",
    "temporary",
    "circumstance",
    "party_cell",
    # Only in the list of a whole organisation:
    "commune",
    "base",
    "commune_code",
    "base_code",
    "code",  # of the lowest body or cell that the row names
    "office",
]
PLACE_FIELDS: tuple[Field, ...] = (
    *("commune", "base", "party_cell"),
    *("commune_code", "base_code", "code"),
)
STANDING_TITLES = {"official": "Chính thức", "probationary": "Dự bị"}

_RELATIVE = re.compile(r"\b(cha|me|(?<!can )bo|vo|chong|con|than nhan|nguoi)\b")
_ADMITTED = r"\b(vao dang|ket nap|du bi)\b"
_ATTENDS = r"(noi |dang )?sinh hoat( dang)?( tai| o)?"
_PARTY_CELL = rf"(ten |thuoc |{_ATTENDS} )?(chi bo|cb)( {_ATTENDS}| truc thuoc)?( hien (nay|tai))?"
# The first match wins. Titles are compared in lower case, without diacritics.
_PATTERNS: tuple[tuple[Field, re.Pattern[str]], ...] = (
    ("number", re.compile(r"s?tt|so tt|so thu tu|no")),
    ("family", re.compile(r"ho|ho( va)?( ten)?( chu)? (dem|lot)")),
    ("name", re.compile(r"(ho( va)? ten|hoten|ten dang vien|full name)( .*)?|dang vien|name")),
    ("given", re.compile(r"ten")),
    ("phone", re.compile(r".*\b(dien thoai|sdt|so dt|dtdd|di dong|zalo|mobile|phone)\b.*")),
    ("email", re.compile(r".*\b(e ?mail|gmail|thu dien tu)\b.*")),
    (
        "party_cell",
        re.compile(_PARTY_CELL),
    ),
    ("left", re.compile(r".*\b(chuyen (sinh hoat )?di|tu tran|ra (khoi )?dang|xoa ten)\b.*")),
    ("kind", re.compile(r"(loai|dien|tinh trang|tu cach)( dang vien| dv)?")),
    ("kind", re.compile(r"(?!.*\bngay\b)(?=.*\b(chinh thuc|ct)\b).*\b(du bi|db)\b.*")),
    ("official", re.compile(r".*\bchinh thuc\b.*")),
    ("probationary", re.compile(rf".*{_ADMITTED}.*")),
    ("exempt", re.compile(r"mien( sinh hoat| cong tac va sinh hoat)?")),
    ("suspended", re.compile(r"dinh chi( sinh hoat)?")),
    ("temporary", re.compile(r"noi( sinh hoat)?")),
    ("circumstance", re.compile(r"hoan canh")),
)
_COMMUNE = r"((dang bo|dang uy) )?(cap )?(xa|phuong)( (xa|phuong|dac khu|thi tran))*"
_ABOVE = r"(dang bo|dang uy|cap uy)( cap tren| truc thuoc)( truc tiep)?( co so)?"
_BASE = r"(dang bo|dang uy)( co so)?( bo phan)?|to chuc co so dang|tccsd|dbcs|co so"
_ORGANISATION_PATTERNS: tuple[tuple[Field, re.Pattern[str]], ...] = (
    ("commune", re.compile(rf"(ten |thuoc )?({_COMMUNE}|commune)")),
    ("base", re.compile(rf"(ten |thuoc )?({_BASE}|{_ABOVE})")),
    ("commune_code", re.compile(rf"ma (so )?({_COMMUNE})")),
    ("base_code", re.compile(rf"ma (so )?({_BASE})")),
    ("code", re.compile(r"ma (so )?(chi bo|cb|to chuc( dang)?|tcd|don vi)")),
    (
        "office",
        re.compile(r"(chuc vu|chuc danh)( (trong )?(dang|cap uy|chi bo))?( hien (nay|tai))?"),
    ),
)


def organisation_field_of(title: str) -> Field | None:
    words = fold_for_matching(title[:300])
    return next((field for field, regex in _ORGANISATION_PATTERNS if regex.fullmatch(words)), None)


def field_of(title: str) -> Field | None:
    title = title[:300]
    words = fold_for_matching(title)
    if words == "dt":  # điện thoại, or dân tộc
        return "phone" if "đ" in title.casefold() else None
    if _names_both_days(title):
        return "dates"
    field = next((field for field, pattern in _PATTERNS if pattern.fullmatch(words)), None)
    return None if field in ("name", "phone", "email") and _RELATIVE.search(words) else field


def _names_both_days(title: str) -> bool:
    """Returns whether a title names two dates, as “Ngày vào Đảng, ngày chính thức” does."""
    for separator, day in ((r"[,;/&+]", ""), (r"\n", "ngay")):
        parts = [fold_for_matching(part) for part in re.split(separator, title)]
        admission_indexes = [
            n for n, part in enumerate(parts) if re.search(_ADMITTED, part) and day in part
        ]
        official = [n for n, part in enumerate(parts) if "chinh thuc" in part and day in part]
        if (
            admission_indexes
            and official
            and admission_indexes != official
            and "ngay" in fold_for_matching(title)
        ):
            return True
    return False
