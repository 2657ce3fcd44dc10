"""Lists all text of a cleaned flat OpenDocument file, to check its readers. Sandbox only."""

from collections.abc import Iterator

from server.base.symbol_fonts import symbols
from server.documents.papers.formatting import Formatted, Position, written_out
from server.documents.papers.office_check import CellPlace, Listed
from server.documents.papers.opendocument.odf import PARAGRAPHS, Element, Styles, find, name
from server.documents.papers.opendocument.odf_sheets import Sheet

_TABLE, _ROW, _CELL = (name(f"table:{tag}") for tag in ("table", "table-row", "table-cell"))
# A chart holds its data, which may come from hidden cells. Page numbers change in a conversion.
_UNLISTED = {
    name(tag)
    for tag in ("draw:object", "table:covered-table-cell", "text:page-number", "text:page-count")
}
_ON_EVERY_SLIDE = ("page-number", "footer", "header", "date-time")
_SPACES = {name(f"text:{tag}") for tag in ("s", "tab", "line-break", "note", "ruby-text", "number")}


def odf_listing(root: Element, only: list[Sheet] | None = None) -> list[Listed]:
    """Lists the paragraphs. If a workbook hides cells, `only` names those that may be quoted."""
    styles = Styles(root)
    listing = []
    places = dict(_places(root))
    parts = find(root, "office:body/office:text | office:body/*/draw:page") or find(
        root, "office:body/*/table:table"
    )
    allowed = {(s.name, c.rows.start, c.columns.start) for s in only or () for c in s.cells}
    for number, part in enumerate(parts, 1):
        if styles.of(part, "table:display") == "false":
            continue
        page = number if part.tag == name("draw:page") else None
        for paragraph in _paragraphs(part):
            cell = places.get(paragraph.getparent())
            key = cell and (part.get(name("table:name")), cell.row, cell.column)
            # A shape on a sheet may lie outside the print area.
            if part.tag != _TABLE or (cell and (only is None or key in allowed)):
                text = "".join(text for text, _ in written_out(_runs(paragraph, styles)))
                listing.append(Listed(text, cell, page))
    return listing


def _paragraphs(parent: Element) -> Iterator[Element]:
    for child in parent:
        if child.tag in PARAGRAPHS:
            yield child
        role = child.get(name("presentation:class"))
        if child.tag not in _UNLISTED and role not in _ON_EVERY_SLIDE:
            yield from _paragraphs(child)


def _runs(element: Element, styles: Styles) -> Iterator[Formatted]:
    struck = styles.inherited(element, "style:text-line-through-style") not in (None, "none")
    shift = styles.inherited(element, "style:text-position") or "0"
    moved: Position = "lowered" if shift.startswith(("sub", "-")) else "raised"
    position: Position = "normal" if shift.startswith("0") else moved
    font = styles.font(element)
    yield Formatted(symbols(element.text or "", font), False, struck, position)
    for child in element:
        if child.tag in _SPACES or child.tag in _UNLISTED:
            yield Formatted(" ", struck=struck)
        elif not child.tag.startswith(name("draw:")):
            yield from _runs(child, styles)
        yield Formatted(symbols(child.tail or "", font), False, struck, position)


def _places(root: Element) -> Iterator[tuple[Element, CellPlace]]:
    def times(element: Element, what: str) -> int:
        return int(element.get(name(f"table:number-{what}"), 1))

    for number, table in enumerate(root.iter(_TABLE)):
        y = 0
        for row in (r for r in table.iter(_ROW) if next(r.iterancestors(_TABLE)) is table):
            x = 0
            for cell in row:
                if cell.tag == _CELL and len(cell):
                    spans = times(cell, "rows-spanned"), times(cell, "columns-spanned")
                    yield cell, CellPlace(number, y, x, *spans)
                x += times(cell, "columns-repeated")
            y += times(row, "rows-repeated")
