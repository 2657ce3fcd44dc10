"""Reads an OpenDocument spreadsheet's visible cells and fits its sheets to the page.

Hidden sheets, rows and columns stay in the document, because charts may draw on them. LibreOffice
does not print them, and they are not read here.
"""

import re
from collections.abc import Iterator
from copy import deepcopy
from dataclasses import dataclass, field

from server.documents.papers.office_formats import MAX_CELLS, RejectedOffice
from server.documents.papers.omissions import Omission
from server.documents.papers.opendocument.odf import (
    Element,
    Styles,
    centimetres,
    find,
    lines_of,
    name,
)
from server.documents.papers.opendocument.odf_shapes import shape_blocks, shapes_in
from server.documents.papers.text import TextBlock

MAX_ROWS = 20_000  # visible ones with a value; more never fit on the pages of an attachment
A4_WIDTH = 21.0  # cm
A4_HEIGHT = 29.7  # cm
MARGIN = 1.5  # cm
SMALLEST_UPRIGHT = 0.8  # a sheet that would shrink below this scale gets a landscape page
SMALLEST = 0.7  # a sheet that would still shrink below this scale gets a larger page
WIDEST = 300.0  # cm
_RANGE = re.compile(r"\.\$?([A-Z]+)\$?(\d+)(?::(?:'[^']*'|[^. ]*)\.\$?([A-Z]+)\$?(\d+))?(?: |$)")
_COLUMN = name("table:table-column")
_ROW = name("table:table-row")
_STYLE = name("table:style-name")
_CELL_STYLE = "style:table-cell-properties"


@dataclass(frozen=True, slots=True)
class Cell:
    text: str
    bold: bool
    rows: range  # the rows that the cell spans
    columns: range


@dataclass(slots=True)
class Sheet:
    name: str
    cells: list[Cell] = field(default_factory=list)  # with text, in reading order
    drawn: list[TextBlock] = field(default_factory=list)  # text boxes, charts and pictures


@dataclass(frozen=True, slots=True)
class _PrintArea:
    rows: range
    columns: range


def style_cells(root: Element) -> None:
    """Gives unstyled spreadsheet cells their column's style, and replaces formulas by values."""
    for table in _tables(root):
        styles = [column.get(name("table:default-cell-style-name")) for column in _columns(table)]
        for row in table.iter(_ROW):
            for span, cell in _with_spans(row, "columns"):
                cell.attrib.pop(name("table:formula"), None)
                if len(cell) and span.start < len(styles) and not cell.get(_STYLE):
                    cell.set(_STYLE, styles[span.start] or "Default")


def shrink_numbers(root: Element) -> None:
    """Makes numeric cells shrink to fit their column instead of showing ###."""
    styles = Styles(root)
    (automatic_styles,) = find(root, "office:automatic-styles")
    new_names: dict[str, str] = {}
    values = "[@office:value or @office:date-value or @office:time-value]"
    for cell in find(root, f"office:body/office:spreadsheet//table:table-cell{values}"):
        if (old_name := cell.get(_STYLE, "Default")) not in new_names:
            new_names[old_name] = f"number{len(new_names)}"
            style = styles.style("table-cell", old_name)
            if style is not None and style.getparent() is automatic_styles:
                style = _copy(style, new_names[old_name])
            else:
                attributes = {
                    "name": new_names[old_name],
                    "family": "table-cell",
                    "parent-style-name": old_name,
                }
                style = _add(automatic_styles, "style:style", attributes)
            for properties in find(style, _CELL_STYLE) or [_add(style, _CELL_STYLE, {})]:
                properties.set(name("style:shrink-to-fit"), "true")
                properties.set(name("fo:wrap-option"), "no-wrap")
        cell.set(_STYLE, new_names[old_name])


def _add(parent: Element, tag: str, attributes: dict[str, str]) -> Element:
    parent.insert(
        0, parent.makeelement(name(tag), {name(f"style:{k}"): attributes[k] for k in attributes})
    )
    return parent[0]


def prepare_sheets(root: Element) -> tuple[list[Sheet], set[Omission]]:
    """Fits each visible sheet to the width of its page. Raises RejectedOffice if too large."""
    styles = Styles(root)
    sheets: list[Sheet] = []
    omissions: set[Omission] = set()
    for number, table in enumerate(_tables(root)):
        if styles.of(table, "table:display") == "false":
            omissions.add("hidden_sheets")
            table.set(name("table:print"), "false")
            table.attrib.pop(name("table:print-ranges"), None)
            continue
        table.attrib.pop(name("table:print"), None)
        sheet = _read_sheet(table, styles, omissions)
        sheets.append(sheet)
        width = _printed_width(table, sheet, styles)
        _fit_page(root, table, styles, f"sheet{number}", width)
    if sum(len({cell.rows.start for cell in sheet.cells}) for sheet in sheets) > MAX_ROWS:
        raise RejectedOffice("office_too_large")
    for column in find(root, "*/style:style/style:table-column-properties"):
        column.attrib.pop(name("fo:break-before"), None)
    return sheets, omissions


def _read_sheet(table: Element, styles: Styles, omissions: set[Omission]) -> Sheet:
    sheet = Sheet(table.get(name("table:name"), ""))
    visible_cells = list(_visible_cells(table, styles, omissions))
    sheet.cells = [cell for cell, _ in visible_cells if cell.text]
    sheet_anchors = [] if _print_areas(table) else find(table, "table:shapes")
    cell_anchors = [element for _, element in visible_cells]
    for anchor in (*sheet_anchors, *cell_anchors):
        for shape in shapes_in(anchor):
            sheet.drawn += shape_blocks(shape, styles)
    return sheet


def _printed_width(table: Element, sheet: Sheet, styles: Styles) -> float:
    """The width in cm of the visible columns, up to the last one that has text."""
    column_count = max((cell.columns.stop for cell in sheet.cells), default=0)
    columns = filter(_is_visible, _columns(table)[:column_count])
    return sum(centimetres(styles.of(column, "style:column-width")) for column in columns)


def _tables(root: Element) -> list[Element]:
    return find(root, "office:body/office:spreadsheet/table:table")


def _own_elements(table: Element, tag: str) -> Iterator[Element]:
    """Yields the table's elements with this tag, excluding those of nested chart tables."""
    return (node for node in table.iter(tag) if next(node.iterancestors(table.tag)) is table)


def _columns(table: Element) -> list[Element]:
    return [
        column
        for span, column in _with_spans(_own_elements(table, _COLUMN), "columns")
        for _ in span
    ]


def _with_spans(elements: Element, axis: str) -> Iterator[tuple[range, Element]]:
    """Yields each row or column element with the range of indices that it repeats over."""
    start = 0
    for element in elements:
        end = start + int(element.get(name(f"table:number-{axis}-repeated"), 1))
        yield range(start, end), element
        start = end


def _is_visible(element: Element) -> bool:
    return bool(element.get(name("table:visibility"), "visible") == "visible")


def _visible_cells(
    table: Element, styles: Styles, omissions: set[Omission]
) -> Iterator[tuple[Cell, Element]]:
    rows = list(_with_spans(_own_elements(table, _ROW), "rows"))
    hidden_rows = {index for span, row in rows if not _is_visible(row) for index in span}
    hidden_columns = {
        index for index, column in enumerate(_columns(table)) if not _is_visible(column)
    }
    areas = _print_areas(table)
    for count, (cell, element) in enumerate(_cells(rows, styles)):
        if count > MAX_CELLS:
            raise RejectedOffice("office_too_large")
        is_hidden = (
            hidden_rows.issuperset(cell.rows)
            or hidden_columns.issuperset(cell.columns)
            or element.tag == name("table:covered-table-cell")
            or styles.of(element, "style:cell-protect") == "hidden-and-protected"
        )
        if is_hidden:
            omissions.add("hidden_cells")
        elif styles.of(element, "style:print-content") == "false" or not _in_print_area(
            cell, areas
        ):
            omissions.add("unprinted_cells")
        else:
            yield cell, element


def _cells(rows: list[tuple[range, Element]], styles: Styles) -> Iterator[tuple[Cell, Element]]:
    for row_span, row in rows:
        filled_cells = [
            (span, cell, text)
            for span, cell in _with_spans(row, "columns")
            if (text := lines_of(cell.iterchildren(name("text:p")), styles))
            or list(shapes_in(cell))
        ]
        if not filled_cells:
            continue
        for top in row_span:
            for span, cell, text in filled_cells:
                bold = styles.of(cell, "fo:font-weight") == "bold"
                height = int(cell.get(name("table:number-rows-spanned"), 1))
                width = int(cell.get(name("table:number-columns-spanned"), 1))
                for left in span:
                    yield (
                        Cell(text, bold, range(top, top + height), range(left, left + width)),
                        cell,
                    )


def _in_print_area(cell: Cell, areas: list[_PrintArea]) -> bool:
    """Whether the cell begins in a print area. A sheet without any is printed whole."""
    return not areas or any(
        cell.rows[0] in area.rows and cell.columns[0] in area.columns for area in areas
    )


def _print_areas(table: Element) -> list[_PrintArea]:
    areas = []
    for left, top, right, bottom in _RANGE.findall(table.get(name("table:print-ranges"), "")):
        rows = range(int(top) - 1, int(bottom or top))
        columns = range(_column_number(left) - 1, _column_number(right or left))
        areas.append(_PrintArea(rows, columns))
    return areas


def _column_number(letters: str) -> int:
    """Column A is 1, Z is 26 and AA is 27."""
    number = 0
    for letter in letters:
        number = 26 * number + ord(letter) - ord("A") + 1
    return number


def _fit_page(root: Element, table: Element, styles: Styles, new_name: str, width: float) -> None:
    """Gives a sheet its own page style, so that all its columns fit across one page."""
    style = styles.style("table", table.get(_STYLE))
    masters = {node.get(name("style:name")): node for node in find(root, "*/style:master-page")}
    layouts = {node.get(name("style:name")): node for node in find(root, "*/style:page-layout")}
    if style is None:
        return
    master = masters.get(style.get(name("style:master-page-name")), next(iter(masters.values())))
    layout = _copy(layouts[master.get(name("style:page-layout-name"))], new_name)
    _copy(master, new_name).set(name("style:page-layout-name"), new_name)
    _copy(style, new_name).set(name("style:master-page-name"), new_name)
    table.set(_STYLE, new_name)

    page = layout.find(name("style:page-layout-properties"))
    page_width, page_height = A4_WIDTH, A4_HEIGHT
    is_landscape = page.get(name("style:print-orientation")) == "landscape"
    if is_landscape or width * SMALLEST_UPRIGHT > page_width - 2 * MARGIN:
        page_width = min(max(A4_HEIGHT, width * SMALLEST + 2 * MARGIN), WIDEST)
        page_height = page_width * A4_WIDTH / A4_HEIGHT
    for attribute in ("style:scale-to", "style:scale-to-pages", "loext:scale-to-Y"):
        page.attrib.pop(name(attribute), None)
    page_settings = {
        "fo:page-width": f"{page_width:.2f}cm",
        "fo:page-height": f"{page_height:.2f}cm",
        "fo:margin-left": f"{MARGIN}cm",
        "fo:margin-right": f"{MARGIN}cm",
        "style:print-orientation": "landscape" if page_width > page_height else "portrait",
        "style:scale-to-X": "1",
        "style:scale-to-Y": "0",
        "style:print": "charts drawings objects zero-values",
    }
    for attribute, value in page_settings.items():
        page.set(name(attribute), value)


def _copy(style: Element, new_name: str) -> Element:
    copy = deepcopy(style)
    copy.set(name("style:name"), new_name)
    copy.attrib.pop(name("style:display-name"), None)
    style.addnext(copy)
    return copy
