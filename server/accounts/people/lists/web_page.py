"""The confined process that reads the tables of an untrusted HTML page or Excel 2003 XML file.

Many programs save such a file as .xls. Arguments and answer are those of `workbook`; the input
is UTF-8.
"""

import json
import re
import sys
from itertools import islice

import lxml.html
from lxml import etree
from lxml.html import HtmlElement

from server.accounts.people.lists.workbook import MAX_WIDTH


def sheets(data: bytes, max_sheets: int, max_rows: int) -> list[dict[str, object]] | str:
    """Returns one sheet for each table that has rows, or the code of a refusal."""
    parser = lxml.html.HTMLParser(encoding="utf-8", huge_tree=True)
    # Of several pages that were joined into one file, lxml would read only the first.
    page = etree.fromstring(re.sub(rb"(?i)</(html|body)\s*>", b"", data), parser)
    if page is None or parser.error_log.filter_from_fatals():  # not all of it was read
        return "not_a_table"
    for line_break in page.iter("br"):
        line_break.text = "\n"
    for element in page.iter(etree.Element):
        if ":" in element.tag:  # as in ss:Row
            element.tag = "".join(re.findall(r"[a-z]+$", element.tag)) or "span"
    tables: dict[HtmlElement, list[list[str]]] = {}
    for row in page.iter("tr", "row"):
        if (table := next(row.iterancestors("table"), None)) is not None:
            tables.setdefault(table, []).append(_values(row))
    return [
        {"rows": list(enumerate(rows[:max_rows], 1))}
        for rows in islice(tables.values(), max_sheets)
    ]


def _values(row: HtmlElement) -> list[str]:
    """Returns a row's texts, with an empty one for each column that is skipped or spanned."""
    values: list[str] = []
    for cell in row.iter("td", "th", "cell"):
        if next(cell.iterancestors("tr", "row")) is not row:
            continue
        numbers = {name.rpartition(":")[2]: _number(value) for name, value in cell.items()}
        values += [""] * (numbers.get("index", 0) - 1 - len(values))
        values.append(cell.text_content().strip())
        values += [""] * max(numbers.get("colspan", 0) - 1, numbers.get("mergeacross", 0))
    return values[:MAX_WIDTH]


def _number(value: str) -> int:
    return min(int(value), MAX_WIDTH) if re.fullmatch(r"[0-9]{1,5}", value) else 0


def main() -> None:
    max_sheets, max_rows, _ = map(int, sys.argv[1:])
    sys.stdout.write(json.dumps(sheets(sys.stdin.buffer.read(), max_sheets, max_rows)))
