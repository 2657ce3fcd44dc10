"""The text of a DOCX file, as it reads with all tracked changes accepted.

Comments, hidden text, page headers and footers are left out. Footnotes follow the text.
"""

import io
import re
import zipfile
import zlib
from collections.abc import Iterator
from xml.etree.ElementTree import Element, TreeBuilder
from xml.parsers import expat

from server.accounts.people.lists.legacy_fonts import detect_font
from server.base.symbol_fonts import symbol
from server.base.user_text import one_line
from server.documents.papers.docx_numbering import LEVELS, Numbering, Styles, is_on, number, value
from server.documents.papers.formatting import Formatted, Position, written_out
from server.documents.papers.structure import Piece, is_frame, text_block, tidy
from server.documents.papers.text import (
    PaperText,
    TextBlock,
    TextCell,
    UnreadableText,
    within_limits,
)

MAX_PART = 40 * 1024 * 1024  # bytes of one unpacked XML part
MAX_ELEMENTS = 1_000_000  # of one part
MAX_DEPTH = 100
MAX_COLUMNS = 63  # as in Word
_GONE = {"del", "moveFrom", "Fallback", "pPr", "rPr", "sdtPr", "tblPr", "trPr", "tcPr", "rt"}
_SIGNS = {"tab": " ", "ptab": " ", "br": "\n", "cr": "\n", "noBreakHyphen": "-"}
_POSITIONS: dict[str | None, Position] = {"superscript": "raised", "subscript": "lowered"}
_DAMAGED = (zipfile.BadZipFile, zlib.error, expat.ExpatError, EOFError, RuntimeError, OSError,
            ValueError, LookupError)  # fmt: skip


def docx_text(data: bytes) -> PaperText:
    """Extracts a DOCX file's text, with every block on page 1. Raises UnreadableText."""
    try:
        with zipfile.ZipFile(io.BytesIO(data)) as archive:
            targets = {
                link.get("Type", "").rpartition("/")[2]: link.get("Target", "").lstrip("/")
                for link in _part(archive, "_rels/.rels")
            }
            main = _part(archive, targets.get("officeDocument", "word/document.xml"))
            names = ("styles", "numbering", "footnotes", "endnotes")
            others = [_part(archive, f"word/{name}.xml") for name in names]
    except _DAMAGED as error:
        raise UnreadableText from error
    if (body := main.find("body")) is None:
        raise UnreadableText
    return within_limits("document", _Reader(body, *others).blocks())


def _part(archive: zipfile.ZipFile, name: str) -> Element:
    """Parses a DOCX part without namespace prefixes; a missing part gives an empty element."""
    if name not in archive.namelist():
        return Element("missing")
    if archive.getinfo(name).compress_type not in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED):
        raise UnreadableText  # other methods unpack without a bound
    builder, parser = TreeBuilder(), expat.ParserCreate()
    count = depth = size = 0

    def start(tag: str, attributes: dict[str, str]) -> None:
        nonlocal count, depth
        count, depth = count + 1, depth + 1
        if count > MAX_ELEMENTS or depth > MAX_DEPTH:
            raise UnreadableText
        builder.start(_local(tag), {_local(key): text for key, text in attributes.items()})

    def end(tag: str) -> None:
        nonlocal depth
        depth -= 1
        builder.end(_local(tag))

    def refuse(*_: object) -> None:
        raise UnreadableText

    parser.StartElementHandler, parser.EndElementHandler = start, end
    parser.CharacterDataHandler, parser.StartDoctypeDeclHandler = builder.data, refuse
    parser.buffer_text = True
    with archive.open(name) as stream:
        while chunk := stream.read(1 << 20):
            if (size := size + len(chunk)) > MAX_PART:
                raise UnreadableText
            parser.Parse(chunk)
    parser.Parse(b"", True)
    return builder.close()


def _local(name: str) -> str:
    return name.rpartition(":")[2]


def _children(parent: Element, *tags: str) -> Iterator[Element]:
    """Yields children with these tags, also inside content controls, links and insertions."""
    for child in parent:
        if child.tag in tags:
            yield child
        elif child.tag not in _GONE:
            yield from _children(child, *tags)


class _Reader:
    def __init__(self, body: Element, styles: Element, numbering: Element, *notes: Element) -> None:
        self._body = body
        self._styles = Styles(styles)
        self._numbering = Numbering(numbering, self._styles)
        self._notes = {(f"{n.tag}Reference", n.get("id")): n for part in notes for n in part}
        self._cited: list[Element] = []
        self._fields: list[bool] = []  # for each open field, whether its result has begun
        self._font = detect_font(
            "".join(t.text or "" for t in paragraph.iter("t")) for paragraph in body.iter("p")
        )

    def blocks(self) -> Iterator[TextBlock]:
        yield from self._blocks(self._body)
        self._notes = {}
        for count, note in enumerate(self._cited, 1):
            text = " ".join(block.labelled_text for block in self._blocks(note))
            runs = tidy([(text, False)])
            yield TextBlock(kind="paragraph", label=f"[{count}]", runs=runs, footnote=True)

    def _blocks(self, parent: Element, *, aside: bool = False) -> Iterator[TextBlock]:
        carried: list[Piece] = []  # of a paragraph whose end mark was deleted
        children = list(_children(parent, "p", "tbl"))
        for child, following in zip(children, [*children[1:], None], strict=False):
            if child.tag == "tbl":
                yield from self._table(child)
                continue
            boxes: list[Element] = []
            pieces = [*carried, *written_out(self._runs(child, boxes))]
            gone = any(child.find(f"pPr/rPr/{tag}") is not None for tag in ("del", "moveFrom"))
            hidden = not pieces and is_on(value(child, "pPr/rPr/vanish"))
            joined = gone and following is not None and following.tag == "p"
            carried = pieces if joined else []
            if not joined and not hidden and (pieces or not gone):
                yield from self._paragraph(child, pieces, aside)
            for box in boxes:
                yield from self._blocks(box, aside=aside)

    def _property(self, paragraph: Element, path: str) -> str | None:
        own = value(paragraph, path)
        return self._styles.value(self._style(paragraph), path) if own is None else own

    def _style(self, paragraph: Element) -> str | None:
        return value(paragraph, "pPr/pStyle") or self._styles.normal

    def _paragraph(self, source: Element, pieces: list[Piece], aside: bool) -> Iterator[TextBlock]:
        label, depth = "", 0
        if (list_id := self._property(source, "pPr/numPr/numId")) not in (None, "0"):
            assert list_id is not None
            usual = self._numbering.level_of_style(list_id, value(source, "pPr/pStyle"))
            depth = min(number(self._property(source, "pPr/numPr/ilvl"), usual), LEVELS - 1)
            label = one_line(self._numbering.next_label(list_id, depth))
        name = (self._styles.value(self._style(source), "name") or "").casefold()
        outline = number(self._property(source, "pPr/outlineLvl"), LEVELS)
        if named := re.fullmatch(r"heading ([1-9])", name):
            outline = int(named[1]) - 1
        heading = 1 if name == "title" else outline + 1 if outline < LEVELS else 0
        centred = self._property(source, "pPr/jc") == "center"
        for line in [pieces] if heading else _lines(pieces):
            runs = tidy(line, self._font)
            block = text_block(
                runs, label=label, depth=depth + 1, heading=heading, centred=centred, aside=aside
            )
            if block and runs:
                yield block
                label = ""
            elif block and aside:  # a table's cell that holds only its automatic number
                yield block

    def _runs(self, paragraph: Element, boxes: list[Element]) -> Iterator[Formatted]:
        for run in _children(paragraph, "r"):
            hidden, bold = (self._is(paragraph, run, what) for what in ("vanish", "b"))
            struck = any(self._is(paragraph, run, what) for what in ("strike", "dstrike"))
            position = _POSITIONS.get(self._format(paragraph, run, "vertAlign"), "normal")
            for part in run:
                if part.tag == "fldChar":
                    self._follow_field(part.get("fldCharType"))
                elif not hidden and all(self._fields) and part.tag not in _GONE:
                    boxes.extend(_children(part, "txbxContent"))
                    if text := self._text(part):
                        text = text.upper() if self._is(paragraph, run, "caps") else text
                        typed = part.tag == "t"  # a footnote's mark has its brackets
                        yield Formatted(text, bold, struck, position if typed else "normal")

    def _is(self, paragraph: Element, run: Element, what: str) -> bool:
        return is_on(self._format(paragraph, run, what))

    def _format(self, paragraph: Element, run: Element, tag: str) -> str | None:
        path = f"rPr/{tag}"
        settings = (
            value(run, path),
            self._styles.value(value(run, "rPr/rStyle"), path),
            self._styles.value(self._style(paragraph), path),
        )
        return next((setting for setting in settings if setting is not None), None)

    def _follow_field(self, mark: str | None) -> None:
        if mark == "begin" and len(self._fields) < MAX_DEPTH:
            self._fields.append(False)
        elif self._fields:
            self._fields[-1:] = [True] if mark == "separate" else []

    def _text(self, part: Element) -> str:
        if part.tag == "t":
            return (part.text or "").replace("\n", " ")
        if part.tag == "sym" and re.fullmatch(r"[0-9A-Fa-f]{4}", code := part.get("char", "")):
            return symbol(int(code, 16), part.get("font", ""))
        if (note := self._notes.pop((part.tag, part.get("id")), None)) is not None:
            self._cited.append(note)
            return f"[{len(self._cited)}]"
        return _SIGNS.get(part.tag, "")

    def _table(self, table: Element) -> Iterator[TextBlock]:
        rows = [row for row in _children(table, "tr") if row.find("trPr/del") is None]
        read = [
            [(cell, list(self._blocks(cell, aside=True))) for cell in _children(row, "tc")]
            for row in rows
        ]
        texts = [_cell_text(blocks) for row in read for _, blocks in row]
        widest = max(map(len, read), default=0)
        frame = len(read) <= 4 and widest <= 3 and is_frame(texts)
        if frame or len(read) == 1 or widest == 1:  # it only places text on the page
            for column in range(widest):
                for block in (b for row in read for _, bs in row[column : column + 1] for b in bs):
                    if frame or block.kind == "table":
                        yield block
                    elif body := text_block(block.runs, label=block.label):
                        yield body
        elif any(texts):
            yield TextBlock(kind="table", rows=_merged(rows, read))


def _lines(pieces: list[Piece]) -> Iterator[list[Piece]]:
    line: list[Piece] = []
    for piece in pieces:
        if piece[0] == "\n":
            yield line
            line = []
        else:
            line.append(piece)
    yield line


def _cell_text(blocks: list[TextBlock]) -> str:
    return "\n".join(block.labelled_text for block in blocks)


def _merged(
    rows: list[Element], read: list[list[tuple[Element, list[TextBlock]]]]
) -> list[list[TextCell]]:
    table: list[list[TextCell]] = []
    above: dict[int, tuple[int, int]] = {}  # by column: where the cell that covers it stands
    for row, cells in zip(rows, read, strict=True):
        column = min(number(value(row, "trPr/gridBefore"), 0), MAX_COLUMNS)
        table.append([TextCell(text="", columns=column)] if column else [])
        before, above = above, {}
        for cell, blocks in cells:
            span = max(1, min(number(value(cell, "tcPr/gridSpan"), 1), MAX_COLUMNS))
            if value(cell, "tcPr/vMerge") in ("", "continue") and column in before:
                y, x = above[column] = before[column]
                table[y][x] = table[y][x].model_copy(update={"rows": table[y][x].rows + 1})
            else:
                above[column] = (len(table) - 1, len(table[-1]))
                bold = bool(blocks) and all(run.bold for block in blocks for run in block.runs)
                table[-1].append(TextCell(text=_cell_text(blocks), columns=span, bold=bold))
            column += span
    return table
