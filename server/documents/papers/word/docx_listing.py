"""Lists all visible text of a DOCX file, to check its reader. Sandbox only.

It shares no handling of structure with the reader, and descends into every element that is not
known to be invisible. Doubts quote it, so text that any of its styles hides is left out.
"""

import re
import unicodedata
from dataclasses import replace
from itertools import count
from xml.etree.ElementTree import Element

from server.base.symbol_fonts import symbol, symbols
from server.documents.papers.fonts import unicode_runs, unnamed_font
from server.documents.papers.formatting import Formatted, Position, written_out
from server.documents.papers.office_check import CellPlace, Listed
from server.documents.papers.word.docx import docx_parts

_INVISIBLE = {"del", "moveFrom", "Fallback", "rt", "phant"}
_DELETED = {"tr": "trPr/del", "tc": "tcPr/cellDel"}
_BREAKS = {"tab", "ptab", "br", "cr", "noBreakHyphen", "footnoteReference", "endnoteReference",
           "object", "oMath", "f", "e", "sub", "sup", "deg", "lim"}  # fmt: skip
_POSITIONS: dict[str, Position] = {"superscript": "raised", "subscript": "lowered"}
_SCRIPTS = {"sup": "superscript", "deg": "superscript", "sub": "subscript"}
_SIGNS = {"den": "/", "softHyphen": "\xad"}
_MATH_LETTER = re.compile("[\U0001d400-\U0001d7ff]")
_OFF = ("0", "false", "off")
_MAX_SPAN = 63  # columns, as in Word
_MAX_FIELD_DEPTH = 100
_MIN_SHIFT = 4  # half-points by which a figure must differ from the preceding text to be shifted

_Format = dict[str, str]
_Runs = list[tuple[Formatted, str]]  # each with its font


def docx_listing(data: bytes, by_colours: bool = False) -> list[Listed]:
    """Lists the paragraphs. A note or a text box follows the paragraph that it belongs to."""
    body, styles, _, *notes = docx_parts(data, by_colours)
    walk = _Walk(styles, notes)
    walk.visit(body, walk.default, None, [])
    font_runs_by_line = [[(run.text, font) for run, font in runs] for runs, _ in walk.lines]
    document_font = unnamed_font(font_runs_by_line)
    listing = []
    for (runs, cell), font_runs in zip(walk.lines, font_runs_by_line, strict=True):
        runs_and_texts = zip(runs, unicode_runs(font_runs, document_font), strict=True)
        pieces = written_out(replace(run, text=text) for (run, _), text in runs_and_texts)
        listing.append(Listed("".join(text for text, _ in pieces), cell))
    return listing


def _value(element: Element, path: str) -> str | None:
    child = element.find(path)
    return None if child is None else child.get("val", "")


def _span(element: Element, path: str) -> int:
    value = (_value(element, path) or "")[:4]
    return min(int(value), _MAX_SPAN) if value.isdecimal() else 0


def _format(element: Element, path: str = "rPr/*") -> _Format:
    return {
        setting.tag: value or ""
        for setting in element.iterfind(path)
        if (value := setting.get("val") or setting.get("hAnsi") or setting.get("ascii"))
        or setting.tag != "rFonts"
    }


def _position_by_shift(text: str, shift: str, previous_shift: str) -> Position:
    """The position of a short figure that is moved off the line without being a superscript."""
    match = re.fullmatch(
        r"(?P<shift>-?[1-9]\d?) (?P<previous>-?\d\d?) [\d()o]{1,4} ?",
        f"{shift} {previous_shift} {text}",
    )
    if not match or abs(int(match["shift"]) - int(match["previous"])) < _MIN_SHIFT:
        return "normal"
    return "raised" if int(match["shift"]) > 0 else "lowered"


def _is_compound(node: Element) -> bool:
    """Whether it is a side of a fraction that needs brackets."""
    return node.tag in ("num", "den") and not (
        all(child.tag in ("r", "ctrlPr") for child in node)
        and re.fullmatch(r"[\d.,]+", "".join(node.itertext()).strip())
    )


def _is_invisible(element: Element) -> bool:
    return (
        element.tag in _INVISIBLE
        or element.tag.endswith("Pr")
        or (element.tag in _DELETED and element.find(_DELETED[element.tag]) is not None)
        or (element.tag == "tr" and _value(element, "trPr/hidden") not in (None, *_OFF))
        or "visibility:hidden" in element.get("style", "").replace(" ", "")
        or any(child.get("hidden", "0") not in _OFF for child in element)
    )


class _Walk:
    def __init__(self, styles: Element, notes: list[Element]) -> None:
        self.lines: list[tuple[_Runs, CellPlace | None]] = []
        self.default = _format(styles, "docDefaults/rPrDefault/rPr/*")
        self._styles = {style.get("styleId", ""): style for style in styles.iter("style")}
        self._formats: dict[str | None, _Format] = {}
        normal = styles.find("style[@type='paragraph'][@default='1']")
        self._normal = None if normal is None else normal.get("styleId")
        self._notes = {(f"{n.tag}Reference", n.get("id")): n for part in notes for n in part}
        self._fields: list[str] = []  # the last mark of each open field
        self._open_paragraph: _Runs | None = None  # a paragraph whose end is deleted
        self._shift = "0"  # of the preceding text, in half-points
        self._numbers = count()
        self._tables: list[_Grid] = []

    def _style(self, name: str | None, depth: int = 20) -> _Format:
        if name not in self._formats and name in self._styles and depth:
            style = self._styles[name]
            self._formats[name] = self._style(_value(style, "basedOn"), depth - 1) | _format(style)
        return self._formats.get(name, {})

    def visit(
        self, node: Element, formatting: _Format, cell: CellPlace | None, runs: _Runs
    ) -> None:
        if node.tag == "fldChar":
            self._follow_field(node.get("fldCharType", ""))
        if node.tag == "tc" and self._tables and (cell := self._tables[-1].place(node)) is None:
            return
        if _is_invisible(node) or node.tag == "m":  # a matrix is always marked as unread
            return
        formatting = self._inner_format(node, formatting)
        if node.tag == "p":
            runs = self._paragraph(node, cell)
        elif node.tag == "tbl":
            self._tables.append(_Grid(next(self._numbers)))
        elif node.tag == "tr" and self._tables:
            self._tables[-1].next_row(node)
        self._write(node, formatting, runs)
        self._visit_children(node, formatting, cell, runs)
        self._close(node, runs)

    def _follow_field(self, mark: str) -> None:
        outer_fields = self._fields[:_MAX_FIELD_DEPTH] if mark == "begin" else self._fields[:-1]
        self._fields = outer_fields if mark == "end" else [*outer_fields, mark]

    def _visit_children(
        self, node: Element, formatting: _Format, cell: CellPlace | None, runs: _Runs
    ) -> None:
        """Visits what is displayed. Field marks are followed even in hidden text and field code."""
        is_shown = node.tag != "r" or formatting.get("vanish", "0") in _OFF
        for child in node:
            in_code = node.tag == "r" and "begin" in self._fields
            if (is_shown and not in_code) or child.tag == "fldChar":
                self.visit(child, formatting, cell, runs)
            # Notes are renumbered, so the custom mark that follows a reference is left out.
            is_shown = is_shown and child.get("customMarkFollows", "0") in _OFF

    def _close(self, node: Element, runs: _Runs) -> None:
        if node.tag in _BREAKS or _is_compound(node):
            runs.append((Formatted(" " if node.tag in _BREAKS else ")"), ""))
        elif node.tag in ("tc", "txbxContent"):
            self._open_paragraph = None
        elif node.tag == "tbl":
            self._tables.pop()

    def _inner_format(self, node: Element, formatting: _Format) -> _Format:
        if node.tag == "p":
            return formatting | self._style(_value(node, "pPr/pStyle") or self._normal)
        if node.tag == "r":
            return formatting | self._style(_value(node, "rPr/rStyle")) | _format(node)
        if node.tag == "tbl":
            self._open_paragraph = None
            return formatting | self._style(_value(node, "tblPr/tblStyle"))
        if node.tag in _SCRIPTS and "".join(node.itertext()).strip().lstrip("-−").isdecimal():
            return formatting | {"vertAlign": _SCRIPTS[node.tag]}
        return self.default if node.tag == "txbxContent" else formatting

    def _paragraph(self, node: Element, cell: CellPlace | None) -> _Runs:
        if (runs := self._open_paragraph) is None:
            runs = []
            self.lines.append((runs, cell))
        self._open_paragraph = (
            runs if {"del", "moveFrom"} & set(_format(node, "pPr/rPr/*")) else None
        )
        return runs

    def _write(self, node: Element, formatting: _Format, runs: _Runs) -> None:
        text = " " if node.tag in _BREAKS else _SIGNS.get(node.tag, "")
        if _is_compound(node):
            text += "("
        if node.tag == "t":
            text = symbols(node.text or "", formatting.get("rFonts", ""))
            text = re.sub(_MATH_LETTER, lambda m: unicodedata.normalize("NFKC", m[0]), text)
        elif node.tag == "sym" and re.fullmatch("[0-9A-Fa-f]{4}", code := node.get("char", "")):
            text = symbol(int(code, 16), node.get("font", ""))
        if text:
            is_struck = any(formatting.get(line, "0") not in _OFF for line in ("strike", "dstrike"))
            position = _POSITIONS.get(formatting.get("vertAlign", ""), "normal")
            if position == "normal" and runs:
                position = _position_by_shift(text, formatting.get("position", "0"), self._shift)
            self._shift = formatting.get("position", "0") if position == "normal" else self._shift
            runs.append(
                (Formatted(text, struck=is_struck, position=position), formatting.get("rFonts", ""))
            )
        if (note := self._notes.pop((node.tag, node.get("id")), None)) is not None:
            notes = self._notes
            self._notes = {}  # a note cites no other
            self.visit(note, self.default, None, [])
            self._notes = notes


class _Grid:
    """Counts the rows and columns of one table."""

    def __init__(self, number: int) -> None:
        self._number = number
        self._row = -1
        self._column = 0
        self._above: dict[int, CellPlace] = {}

    def next_row(self, row: Element) -> None:
        self._row = self._row + 1
        self._column = _span(row, "trPr/gridBefore")

    def place(self, cell: Element) -> CellPlace | None:
        """Returns the next cell's place; None if a merged cell covers it."""
        column = self._column
        width = _span(cell, "tcPr/gridSpan") or 1
        self._column += width
        if _value(cell, "tcPr/vMerge") in ("", "continue"):
            cell_above = self._above.get(column)
            if cell_above and (cell_above.row + cell_above.rows, cell_above.columns) == (
                self._row,
                width,
            ):
                cell_above.rows += 1
            return None
        if _value(cell, "tcPr/hMerge") in ("", "continue"):
            return None
        self._above[column] = CellPlace(self._number, self._row, column, columns=width)
        return self._above[column]
