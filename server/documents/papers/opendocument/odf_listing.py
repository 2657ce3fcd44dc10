"""Lists all text of a cleaned flat OpenDocument file, to check its readers. Sandbox only."""

from collections.abc import Iterator

from server.base.symbol_fonts import symbols
from server.documents.papers.formatting import Formatted, Position, written_out
from server.documents.papers.office_check import CellPlace, Listed
from server.documents.papers.opendocument.odf import PARAGRAPHS, Element, Styles, find, name
from server.documents.papers.opendocument.odf_sheets import Sheet

_TABLE = name("table:table")
_ROW = name("table:table-row")
_CELL = name("table:table-cell")
# Charts are not listed because they hold their data, which may come from hidden cells. Page
# numbers are not listed because they change in a conversion.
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
    parts = find(root, "office:body/office:text | office:body/*/draw:page")
    if not parts:
        parts = find(root, "office:body/*/table:table")
    quotable_cells = {
        (sheet.name, sheet_cell.rows.start, sheet_cell.columns.start)
        for sheet in only or ()
        for sheet_cell in sheet.cells
    }
    for number, part in enumerate(parts, 1):
        if styles.of(part, "table:display") == "false":
            continue
        page = number if part.tag == name("draw:page") else None
        for paragraph in _paragraphs(part):
            cell = places.get(paragraph.getparent())
            if part.tag == _TABLE:
                if not cell:
                    continue  # a shape on a sheet may lie outside the print area
                cell_key = (part.get(name("table:name")), cell.row, cell.column)
                if only is not None and cell_key not in quotable_cells:
                    continue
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
    is_struck = styles.inherited(element, "style:text-line-through-style") not in (None, "none")
    shift = styles.inherited(element, "style:text-position") or "0"
    shift_direction: Position = "lowered" if shift.startswith(("sub", "-")) else "raised"
    position: Position = "normal" if shift.startswith("0") else shift_direction
    font = styles.font(element)
    yield Formatted(symbols(element.text or "", font), struck=is_struck, position=position)
    for child in element:
        if child.tag in _SPACES or child.tag in _UNLISTED:
            yield Formatted(" ", struck=is_struck)
        elif not child.tag.startswith(name("draw:")):
            yield from _runs(child, styles)
        yield Formatted(symbols(child.tail or "", font), struck=is_struck, position=position)


def _places(root: Element) -> Iterator[tuple[Element, CellPlace]]:
    """Yields each table cell that has content, with its place in its table."""
    for table_index, table in enumerate(root.iter(_TABLE)):
        row_index = 0
        for row in table.iter(_ROW):
            if next(row.iterancestors(_TABLE)) is not table:
                continue  # the row belongs to a nested table
            column_index = 0
            for cell in row:
                if cell.tag == _CELL and len(cell):
                    row_span = _count(cell, "rows-spanned")
                    column_span = _count(cell, "columns-spanned")
                    place = CellPlace(table_index, row_index, column_index, row_span, column_span)
                    yield cell, place
                column_index += _count(cell, "columns-repeated")
            row_index += _count(row, "rows-repeated")


def _count(element: Element, attribute_suffix: str) -> int:
    """Reads an attribute such as `table:number-rows-spanned`, whose default is 1."""
    return int(element.get(name(f"table:number-{attribute_suffix}"), 1))
