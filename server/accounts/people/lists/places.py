"""Determines the commune, base committee and cell of each row in an imported member list.

A list gives them in columns, written in every row or only where they change, in heading rows, in
the titles above the table, or as the names of its sheets.
"""

import re
from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from functools import lru_cache
from itertools import pairwise

from server.accounts.people.lists import cells, party_cells
from server.accounts.people.lists.table import MAX_TEXT_LENGTH, Row, Table
from server.base.names import canonical_spelling, fold_for_matching, normalized
from server.base.user_text import one_line

_NUMBERING = r"(?:(?:[IVX]+|\d+(?:\.\d+)*|[A-H])\s*[.)/-]?\s+)?"
_TITLE = r"(?:danh s[áa]ch(?: (?:đảng viên|chi bộ|tổ chức đảng))?[ :]+(?:của |thuộc )?)?"
_COMMITTEE = r"(?:[đd][ảa]ng (?:b[ộo]|ủy|uỷ|uy)|đb|đu)\b[ .:]*"
_AREA = r"(?:xã|xa|phường|phuong|đặc khu|thị trấn)\b"
_COMMUNE = re.compile(rf"{_NUMBERING}{_TITLE}((?:{_COMMITTEE})?{_AREA}[ :]+(?!hội\b).+)", re.I)
_BASE = re.compile(rf"{_NUMBERING}{_TITLE}({_COMMITTEE}(?!tỉnh\b|thành phố\b|xác nhận)\w.+)", re.I)
_DIRECT = re.compile(r"(\w{1,4} )?(cac |khoi )?(chi bo (co so )?)?truc thuoc( (dang|xa|phuong).*)?")
_TAIL = re.compile(r"\s*(?:\(|[,;]|[:-]\s*\d+ \w|\b(?:(?:năm|tháng|quý) \d|tính đến)).*", re.I)
_PREFIX = re.compile(rf"^(?:{_COMMITTEE})?(?:(?:cơ sở|bộ phận) )?(?:{_AREA} ?)?", re.I)
_KIND = re.compile(r"\b(xã|phường|đặc khu|thị trấn|bản|thôn|xóm|ấp)\b")
# “Cộng Hòa” is a commune.
_SUM_OR_SIGNATURE = re.compile(
    r"tổng (?:cộng|số)\b|(?:tổng|cộng)\s*(?:$|[:\d]|(?:xã|phường|đảng|chi bộ|toàn)\b)"
    r"|toàn (?:tỉnh|thành phố|xã|phường|đảng bộ)\b"
    r"|(?:ghi chú|nơi nhận|người lập|t/m)\b|tm\.|.*\bngày\b.*\btháng\b.*\bnăm\b",
    re.I,
)
_DITTO = frozenset(["nt", "nt.", "-nt-", "như trên", '"', "''", "//", "〃"])
_OWN_CODE = re.compile(r"[\w./-]{1,40}")
_LEVELS = ("commune", "base", "party_cell")


@dataclass(frozen=True, slots=True)
class Unit:
    """A Party body or cell named in an imported list. Units are compared by key."""

    key: str
    name: str = field(compare=False)


@dataclass(frozen=True, slots=True)
class Place:
    commune: Unit | None = None
    base: Unit | None = None
    cell: Unit | None = None

    def __str__(self) -> str:
        return ", ".join(unit.name for unit in (self.cell, self.base, self.commune) if unit)


@lru_cache(4096)
def body_key(name: str) -> str:
    """Returns a key to compare body names, equal for “ĐẢNG ỦY XÃ MƯỜNG THA” and “Mường Tha”."""
    words = " ".join(re.sub(r"[-–.:_]", " ", normalized("NFC", name)).split())
    return canonical_spelling(_PREFIX.sub("", words) or words)


def are_namesakes(first: Unit | None, other: Unit | None) -> bool:
    """Returns whether two matching place names differ in kind, like “thôn 1” and “xóm 1”."""
    if first is None or other is None or first.name == other.name:
        return False
    kinds = [_KIND.search(unit.name.casefold()) for unit in (first, other)]
    return len({kind[0] for kind in kinds if kind}) > 1


def normalise_code(text: str) -> str | None:
    """Normalises an organisation code, 14 digits to `NN.NNN.NNN.NNN.NNN`. None if invalid.

    A spreadsheet that takes the digits for a number drops a leading zero, or rounds them.
    """
    code = "".join(text.strip("'’ ").split())
    if cells.is_rounded(code):
        return None
    digits = re.sub(r"[.,-]", "", re.sub(r"^(\d{13,})\.0$", r"\1", code))
    if re.fullmatch(r"[0-9]{13,14}", digits):
        return re.sub(r"(?<=\d)(?=(\d{3})+$)", ".", digits.zfill(14))
    return code.upper() if _OWN_CODE.fullmatch(code) else None


class PlaceTracker:
    """Tracks the commune, base committee and cell to which the current row belongs."""

    def __init__(self, table: Table, *, sheets_are_units: bool) -> None:
        self.place = Place()
        self._in_every_row = {level for level in _LEVELS if _is_in_every_row(table, level)}
        self._columns = {level for level in _LEVELS if level in table.fields}
        self._follow_heading_lines(table.titles_above)
        title_place = self.place
        name = table.sheet
        self.place = Place()
        if (
            not self._follow_heading_text(name)
            and sheets_are_units
            and party_cells.may_name_a_cell(name)
        ):
            has_cells = (
                "party_cell" in table.fields or title_place.cell or _has_cell_headings(table)
            )
            self.place = Place(commune=_body(name)) if has_cells else Place(cell=_cell(name))
        commune = title_place.commune or self.place.commune
        # Without a commune, the committee in the titles is whoever made the list.
        base = (title_place.base if commune else None) or self.place.base
        self.place = Place(commune, base, title_place.cell or self.place.cell)

    def follow_heading(self, row: Row) -> bool:
        """Updates the current commune, committee and cell from a heading; False if it has none."""
        level_values = [value for level in _LEVELS if (value := row.cells.get(level))]
        if not level_values:
            return self._follow_heading_lines((*row.cells.values(), *row.others))
        if len(level_values) == 1 and self._follow_heading_text(level_values[0]):
            return True
        if any(map(_is_sum_or_signature, level_values)):
            return False
        self._follow_columns(row, literal=False)
        return True

    def _follow_heading_lines(self, texts: Iterable[str]) -> bool:
        """Follows every line of the texts in turn. Returns whether any of them names a place."""
        names_place = False
        for text in texts:
            for line in text.splitlines():
                names_place |= self._follow_heading_text(line)
        return names_place

    def follow_person(self, row: Row) -> Place:
        self._follow_columns(row, literal=True)
        return self.place

    def _follow_columns(self, row: Row, *, literal: bool) -> None:
        """Updates the current commune, committee and cell from a row's columns.

        If `literal`, a blank in a normally filled column means "none" rather than "as above".
        """
        previous_place = self.place
        texts = self._level_texts(row)
        ditto_levels = {level for level, text in texts.items() if text.casefold() in _DITTO}
        filled_levels = {level for level, text in texts.items() if text} - ditto_levels
        blank_levels = {level for level in self._columns if not texts[level]}
        cleared_levels = blank_levels & self._in_every_row if literal else set()
        cell = _cell(texts["party_cell"]) if "party_cell" in filled_levels else None
        is_new_cell = cell is not None and cell != previous_place.cell

        commune = _body(texts["commune"]) if "commune" in filled_levels else previous_place.commune
        if "commune" in cleared_levels and (is_new_cell or "party_cell" in cleared_levels):
            commune = None
        base = previous_place.base if commune == previous_place.commune else None
        # A row that names its commune and a new cell would also name a base committee, if any.
        omits_base = "base" in blank_levels and "commune" in filled_levels and is_new_cell
        if "base" in filled_levels:
            base = _body(texts["base"])
        elif "base" in cleared_levels or omits_base:
            base = None
        if base == commune:
            base = None

        has_same_bodies = commune == previous_place.commune and base == previous_place.base
        if has_same_bodies and "party_cell" not in filled_levels | cleared_levels:
            cell = previous_place.cell
        new_place = Place(commune, base, cell)
        # Rows of the same place share one object.
        if str(new_place) != str(previous_place):
            self.place = new_place

    def _level_texts(self, row: Row) -> dict[str, str]:
        """Returns a row's text for each level.

        A list without a commune column may name the commune in the base committee's column.
        """
        texts = {level: row.cells.get(level, "")[:MAX_TEXT_LENGTH] for level in _LEVELS}
        if "commune" not in self._columns and _COMMUNE.fullmatch(texts["base"]):
            texts["commune"] = texts["base"]
            texts["base"] = ""
        return texts

    def _follow_heading_text(self, text: str) -> bool:
        """Moves to the commune, committee or cell that a text names; False if it names none."""
        text = " ".join(normalized("NFC", text[:MAX_TEXT_LENGTH]).split())
        if match := _COMMUNE.fullmatch(text):
            self.place = Place(_body(_TAIL.sub("", match[1])))
        elif _DIRECT.fullmatch(fold_for_matching(text)):
            self.place = Place(self.place.commune)
        elif match := _BASE.fullmatch(text):
            self.place = Place(self.place.commune, _body(_TAIL.sub("", match[1])))
        elif name := party_cells.named_in(text):
            self.place = replace(self.place, cell=_cell(name))
        else:
            return False
        return True


def _is_sum_or_signature(text: str) -> bool:
    return bool(_SUM_OR_SIGNATURE.match(normalized("NFC", text[:MAX_TEXT_LENGTH])))


def _is_in_every_row(table: Table, column: str) -> bool:
    """Returns whether a column repeats its value in every row, not only where it changes."""
    if column in table.merged:
        return True
    values = [row.cells.get(column, "") for row in table.rows]
    filled_pairs = [
        (upper, lower)
        for upper, lower in pairwise(values)
        if upper and upper.casefold() not in _DITTO
    ]
    repeat_count = sum(upper == lower for upper, lower in filled_pairs)
    return bool(filled_pairs) and 2 * repeat_count >= len(filled_pairs)


def _has_cell_headings(table: Table) -> bool:
    return any(party_cells.last_named_in((*row.cells.values(), *row.others)) for row in table.rows)


@lru_cache(4096)
def _body(text: str) -> Unit | None:
    name = one_line(normalized("NFC", text)).strip(" :.-–")
    if cells.has_no_phone(name) or _DIRECT.fullmatch(fold_for_matching(name)):
        return None
    return Unit(body_key(name), name)


@lru_cache(4096)
def _cell(text: str) -> Unit | None:
    name = one_line(normalized("NFC", text))
    return None if cells.has_no_phone(name) else Unit(party_cells.key_of(name), name)
