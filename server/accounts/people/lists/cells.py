"""Parsers for the spreadsheet cells of a member list: phones, names, dates, keywords."""

import re
from collections.abc import Mapping
from datetime import date, timedelta

from server.accounts.people.models import MemberKind
from server.accounts.people.party_dates import PARTY_FOUNDED
from server.base.names import fold_for_matching, normalise_phone, same_name
from server.store.tables.people import Temporary
from voting.eligibility import Circumstance

KINDS: Mapping[str, MemberKind] = {
    "chinh thuc": "official",
    "ct": "official",
    "c thuc": "official",
    "dang vien chinh thuc": "official",
    "dv chinh thuc": "official",
    "dvct": "official",
    "du bi": "probationary",
    "db": "probationary",
    "d bi": "probationary",
    "dang vien du bi": "probationary",
    "dv du bi": "probationary",
    "dvdb": "probationary",
}
FLAGS = {"x": True, "co": True, "1": True, "": False, "khong": False, "0": False}
TEMPORARY: Mapping[str, Temporary] = {
    "": "none",
    "tai chi bo": "none",
    "noi khac": "elsewhere",
    "tam thoi noi khac": "elsewhere",
    "noi khac den": "here",
    "tam thoi den": "here",
}
_SHORT = {
    "": Circumstance.NONE,
    "khong": Circumstance.NONE,
    "nuoc ngoai": Circumstance.ABROAD,
    "nhieu tinh": Circumstance.OFFICES_IN_SEVERAL_PROVINCES,
    "tinh khac": Circumstance.OFFICES_IN_SEVERAL_PROVINCES,
    "lam xa": Circumstance.WORK_FAR_FROM_HOME,
    "lam viec xa": Circumstance.WORK_FAR_FROM_HOME,
    "sinh vien": Circumstance.STUDENT_SUMMER_BREAK,
    "luc luong vu trang": Circumstance.ARMED_FORCES_DUTY,
    "y te": Circumstance.HEALTH_DUTY,
    "kiem lam": Circumstance.FOREST_RANGER_DUTY,
    "tau bien": Circumstance.SHIP_SEA_OR_ISLAND,
    "hai dao": Circumstance.SHIP_SEA_OR_ISLAND,
    "thien tai": Circumstance.DISASTER,
    "khan cap": Circumstance.EMERGENCY,
}
CIRCUMSTANCES = {
    **{fold_for_matching(c.text_vi): c for c in Circumstance},
    **{fold_for_matching(c.value): c for c in Circumstance},
    **_SHORT,
}
# Keywords under “Chức vụ” or “Ghi chú” that decide whether a member is counted.
STANDINGS = {
    "exempt": re.compile(r"(duoc )?mien (cong tac( va)? )?sinh hoat( dang)?"),
    "suspended": re.compile(r"(bi |dang )*dinh chi sinh hoat( dang)?"),
}
# Free-form remarks on a member's standing, which a person must review.
REMARK = re.compile(
    r"\b(mien\b.*\b(sinh hoat|shd|cong tac)|dinh chi|(da |moi )chuyen|chuyen (sinh hoat|di)|tu tran"
    r"|da mat|xoa ten|khai tru|tam giam)\b"
)
MARKS = frozenset(["x", "v", "✓", "✔", "√", "+", "1", "có"])
_NOTHING = (
    "",
    "khong",
    "khong co",
    "chua co",
    "chua",
    "ko",
    "k",
    "0",
    "khong dung",
    "khong su dung",
)
_ROUNDED = re.compile(r"\d([.,]\d+)?E\+?\d+", re.I)  # 9,00E+08: the column was too narrow
_BETWEEN = re.compile(r"[/;,\n]|\s[-–]\s|\s(?:và|hoặc)\s|\s{2,}")
_DAY = re.compile(
    r"\b(\d{1,2})(?:[/.\-]| tháng )(\d{1,2})(?:[/.\-]| năm )(\d{4})\b"
    r"|\b(\d{4})[/.\-](\d{1,2})[/.\-](\d{1,2})(?:\b|T)"
)
_SERIAL = re.compile(r"\s*([1-5]\d{4})(?:[.,]\d+)?\s*")  # a date cell that lost its format
_SERIAL_ZERO = date(1899, 12, 30)
_YEAR = re.compile(r"\b(?:(0?[1-9]|1[0-2])(?:[/.\-]| năm ))?(19\d\d|20\d\d)\b")
_ANY_DATE = re.compile(r"\d+(?:[/.\-]\d+){1,2}|\d{4,}")
_COMRADE = re.compile(r"^(?:đ/c|đc\.|đồng chí)\s*", re.I)


def has_no_phone(text: str) -> bool:
    return fold_for_matching(text) in _NOTHING


def is_rounded(text: str) -> bool:
    return _ROUNDED.fullmatch(text.strip()) is not None


def phones(text: str) -> list[str]:
    """Returns the phone numbers in a spreadsheet cell, in order."""
    if (whole := normalise_phone(text)) is not None:
        return [whole]
    return [phone for part in _BETWEEN.split(text) if (phone := normalise_phone(part)) is not None]


def name_in(text: str) -> str:
    """Extracts a person's name from a spreadsheet cell, joining its lines.

    The Party's register gives the name in use in capitals, above the birth name, which is dropped.
    """
    lines = [line for line in (part.strip() for part in text.splitlines()) if line]
    if len(lines) > 1:
        alike = [line for line in lines if same_name(line, lines[0])]
        if len(alike) == len(lines):
            lines = [next((line for line in alike if not line.isupper()), lines[0])]
        elif lines[0].isupper() and not lines[1].isupper():
            lines = lines[:1]
    return _COMRADE.sub("", " ".join(lines))


def is_mark(text: str) -> bool:
    return text.strip().casefold() in MARKS


def days(text: str) -> list[date]:
    """Returns the dates in a spreadsheet cell. A month or year alone gives its first day.

    Omits those before the Party existed: Excel shows an empty date as 00/01/1900.
    """
    partial = [date(int(year), int(month or 1), 1) for month, year in _YEAR.findall(text)]
    return [day for day in exact_days(text) or partial if day >= PARTY_FOUNDED]


def written_dates(text: str) -> int:
    """Counts the complete and partial dates in a spreadsheet cell."""
    return len(_ANY_DATE.findall(text))


def month_first(text: str) -> str:
    """Returns the first date that can only be month-first, such as 5/19/2001, or ""."""
    matches = (
        day for day in _DAY.finditer(text) if day[1] and int(day[1]) <= 12 < int(day[2]) <= 31
    )
    return next((day[0] for day in matches), "")


def serial_day(text: str) -> date | None:
    """Returns the day that a spreadsheet stores as this number: 38386 is 3 February 2005."""
    serial = _SERIAL.fullmatch(text)
    return _SERIAL_ZERO + timedelta(int(serial[1])) if serial else None


def exact_days(text: str) -> list[date]:
    if serial := serial_day(text):
        return [serial]
    dates = []
    for match in _DAY.finditer(text):
        d, m, y, year, month, day = (int(part or 0) for part in match.groups())
        try:
            dates.append(date(y or year, m or month, d or day))
        except ValueError:
            continue
    return dates
