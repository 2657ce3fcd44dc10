"""The text of a DOCX file, as it reads with all tracked changes accepted.

Comments, hidden text, page headers and footers are left out. Footnotes follow the text.
"""

import io
import posixpath
import re
import zipfile
import zlib
from collections.abc import Iterator
from functools import lru_cache
from xml.etree.ElementTree import Element, TreeBuilder
from xml.parsers import expat

from server.base.user_text import one_line
from server.documents.papers.formatting import unread, with_doubts, written_out
from server.documents.papers.structure import Paragraph, Piece, classified, is_stamp, tidy
from server.documents.papers.text import PaperText, TextBlock, UnreadableText, within_limits
from server.documents.papers.word.docx_colours import hide_unseen_runs
from server.documents.papers.word.docx_numbering import (
    LEVELS,
    Numbering,
    Styles,
    children,
    is_on,
    number,
    value,
)
from server.documents.papers.word.docx_runs import RunReader
from server.documents.papers.word.docx_tables import (
    Content,
    as_aside,
    is_frame_box,
    plain_text,
    table_content,
)

MAX_PART = 40 * 1024 * 1024  # bytes of one unpacked XML part
MAX_ELEMENTS = 1_000_000  # of one part
MAX_DEPTH = 100
_DAMAGED = (zipfile.BadZipFile, zlib.error, expat.ExpatError, EOFError, RuntimeError, OSError,
            ValueError, LookupError)  # fmt: skip


def docx_text(data: bytes, by_colours: bool = False) -> PaperText:
    """Extracts a DOCX file's text, with every block on page 1. Raises UnreadableText."""
    return within_limits("document", with_doubts(_Reader(*docx_parts(data, by_colours)).blocks()))


def docx_parts(data: bytes, by_colours: bool) -> list[Element]:
    """Parses the body, styles, numbering, footnotes and endnotes. Raises UnreadableText.

    With `by_colours`, runs in the colour of their background become hidden text.
    """
    try:
        with zipfile.ZipFile(io.BytesIO(data)) as archive:
            path = _targets(archive, "").get("officeDocument", "word/document.xml")
            main = _part(archive, path)
            targets = _targets(archive, path)
            names = ("styles", "numbering", "footnotes", "endnotes")
            others = [_part(archive, targets.get(name, f"word/{name}.xml")) for name in names]
    except _DAMAGED as error:
        raise UnreadableText from error
    if (body := main.find("body")) is None:
        raise UnreadableText
    if by_colours:
        styles, _, *notes = others
        for part in (body, *notes):
            hide_unseen_runs(part, Styles(styles))
    return [body, *others]


def _targets(archive: zipfile.ZipFile, part: str) -> dict[str, str]:
    """Returns the paths of the parts that a part refers to, by their type."""
    folder, name = posixpath.split(part)
    return {
        posixpath.basename(link.get("Type", "")): posixpath.normpath(
            posixpath.join(folder, link.get("Target", ""))
        ).lstrip("/")
        for link in _part(archive, posixpath.join(folder, f"_rels/{name}.rels"))
    }


def _part(archive: zipfile.ZipFile, name: str) -> Element:
    """Parses a DOCX part without namespace prefixes; a missing part gives an empty element."""
    if name not in archive.namelist():
        return Element("missing")
    if archive.getinfo(name).compress_type not in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED):
        raise UnreadableText  # other methods unpack without a bound
    builder = TreeBuilder()
    parser = expat.ParserCreate()
    count = depth = size = 0

    def start(tag: str, attributes: dict[str, str]) -> None:
        nonlocal count, depth
        count = count + 1
        depth = depth + 1
        if count > MAX_ELEMENTS or depth > MAX_DEPTH:
            raise UnreadableText
        builder.start(_local(tag), {_local(key): text for key, text in attributes.items()})

    def end(tag: str) -> None:
        nonlocal depth
        depth -= 1
        builder.end(_local(tag))

    def refuse(*_: object) -> None:
        raise UnreadableText

    parser.StartElementHandler = start
    parser.EndElementHandler = end
    parser.CharacterDataHandler = builder.data
    parser.StartDoctypeDeclHandler = refuse
    parser.buffer_text = True
    with archive.open(name) as stream:
        while chunk := stream.read(1 << 20):
            if (size := size + len(chunk)) > MAX_PART:
                raise UnreadableText
            parser.Parse(chunk)
    parser.Parse(b"", True)
    return builder.close()


@lru_cache(4096)
def _local(name: str) -> str:
    return name.rpartition(":")[2]


class _Reader:
    def __init__(self, body: Element, styles: Element, numbering: Element, *notes: Element) -> None:
        self._body = body
        self._styles = Styles(styles)
        self._numbering = Numbering(numbering, self._styles)
        self._runs = RunReader(body, self._styles, notes)

    def blocks(self) -> Iterator[TextBlock]:
        yield from classified(self._content(self._body))
        if self._runs.in_field_code:  # a field without an end has hidden the rest
            yield TextBlock(kind="paragraph", runs=tidy([(unread("object"), False)]))
        yield from self._footnotes()

    def _footnotes(self) -> Iterator[TextBlock]:
        for note, count in list(self._runs.cited.items()):
            runs = tidy([(plain_text(self._content(note)), False)])
            yield TextBlock(kind="paragraph", label=f"[{count}]", runs=runs, footnote=True)

    def _content(self, parent: Element) -> Iterator[Content]:
        carried: list[Piece] = []  # of a paragraph whose end mark was deleted
        parts = list(children(parent, "p", "tbl", "altChunk", "oMath", "r"))
        for part, following in zip(parts, [*parts[1:], None], strict=False):
            if part.tag == "tbl":
                yield from self._table(part)
                continue
            runs, anchored = self._runs.read(_as_paragraph(part))
            pieces = [*carried, *written_out(runs)]
            gone = any(part.find(f"pPr/rPr/{tag}") is not None for tag in ("del", "moveFrom"))
            hidden = not pieces and is_on(value(part, "pPr/rPr/vanish"))
            joined = gone and following is not None and following.tag == "p"
            carried = pieces if joined else []
            shown = not joined and not hidden and (pieces or not gone)
            yield from self._with_boxes(
                list(self._paragraph(part, pieces)) if shown else [], anchored
            )

    def _with_boxes(self, anchor: list[Paragraph], boxes: list[Element]) -> Iterator[Content]:
        """Puts stamps before the paragraph in which they are anchored, and other boxes after it."""
        after: list[Content] = []
        for box in boxes:
            content = list(self._content(box))
            if is_stamp(plain_text(content)):
                yield from as_aside(content)
            else:
                after += as_aside(content) if is_frame_box(content) else content
        yield from (*anchor, *after)

    def _table(self, table: Element) -> list[Content]:
        outer = self._styles.table
        self._styles.table = value(table, "tblPr/tblStyle")
        content = list(table_content(table, self._content))
        self._styles.table = outer
        return as_aside(content) if is_stamp(" ".join(part.text for part in content)) else content

    def _property(self, paragraph: Element, path: str) -> str | None:
        own = value(paragraph, path)
        return self._styles.value(self._styles.of(paragraph), path) if own is None else own

    def _paragraph(self, source: Element, pieces: list[Piece]) -> Iterator[Paragraph]:
        label = ""
        depth = 0
        if (list_id := self._property(source, "pPr/numPr/numId")) not in (None, "0"):
            assert list_id is not None
            usual = self._numbering.level_of_style(list_id, value(source, "pPr/pStyle"))
            depth = min(number(self._property(source, "pPr/numPr/ilvl"), usual), LEVELS - 1)
            label = self._numbering.next_label(list_id, depth)
            label = one_line(self._runs.label(label, self._numbering.font(list_id, depth), source))
        name = (self._styles.value(self._styles.of(source), "name") or "").casefold()
        outline = number(self._property(source, "pPr/outlineLvl"), LEVELS)
        if named := re.fullmatch(r"heading ([1-9])", name):
            outline = int(named[1]) - 1
        outline_heading = outline + 1 if outline < LEVELS else 0
        heading = 1 if name == "title" else outline_heading
        centred = self._property(source, "pPr/jc") == "center"
        framed = source.find("pPr/framePr") is not None
        aside = framed and is_stamp("".join(text for text, _ in pieces))
        lines = [pieces] if heading else _lines(pieces)
        for runs in filter(None, map(tidy, lines)):
            yield Paragraph(
                runs=runs,
                label=label,
                depth=depth + 1,
                heading=heading,
                centred=centred,
                aside=aside,
            )
            label = ""
        if any(map(str.isalnum, label)):  # such as a cell that holds only its automatic number
            yield Paragraph([], label, depth + 1)


def _as_paragraph(part: Element) -> Element:
    if part.tag == "p":
        return part
    (paragraph := Element("p")).append(part)
    return paragraph


def _lines(pieces: list[Piece]) -> Iterator[list[Piece]]:
    line: list[Piece] = []
    for piece in pieces:
        if piece[0] == "\n":
            yield line
            line = []
        else:
            line.append(piece)
    yield line
