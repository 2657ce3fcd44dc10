"""Reads the runs of Word paragraphs with their effective formatting.

An element is read, or is listed as harmless, or leaves a placeholder.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from xml.etree.ElementTree import Element

from server.base.symbol_fonts import UNREADABLE, symbol, symbols
from server.documents.papers.equations import equation_text
from server.documents.papers.fonts import FontRun, unicode_runs, unnamed_font
from server.documents.papers.formatting import Formatted, Position, unread
from server.documents.papers.word.docx_drawings import drawing_text, text_boxes
from server.documents.papers.word.docx_fields import Field, field_text
from server.documents.papers.word.docx_numbering import Styles, children, is_on, value

MAX_FIELD_DEPTH = 100
LEAST_SHIFT = 4  # half-points from the preceding text, from which a figure is raised or lowered
# TCVN3 has ư where Word expects the optional hyphen.
_SIGNS = {"tab": " ", "ptab": " ", "br": "\n", "cr": "\n", "noBreakHyphen": "-",
          "softHyphen": "\xad"}  # fmt: skip
_HARMLESS = {"lastRenderedPageBreak", "commentReference", "annotationRef", "footnoteRef",
             "endnoteRef", "separator", "continuationSeparator", "delText", "delInstrText",
             "instrText", "pgNum", "bookmarkStart", "bookmarkEnd", "proofErr"}  # fmt: skip
_POSITIONS: dict[str | None, Position] = {"superscript": "raised", "subscript": "lowered"}


class RunReader:
    """Reads paragraphs, which must be given in order: fields and footnotes span them."""

    def __init__(self, body: Element, styles: Styles, notes: Sequence[Element]) -> None:
        self.cited: dict[Element, int] = {}  # the notes that the text has cited, and their numbers
        self._styles = styles
        self._notes = {(f"{n.tag}Reference", n.get("id")): n for part in notes for n in part}
        self._fields: list[Field] = []
        self._boxes: list[Element] = []
        self._style: str | None = None
        self._shift: int | None = None
        self._document_font = unnamed_font(map(self._font_runs, body.iter("p")))

    def read(self, paragraph: Element) -> tuple[list[Formatted], list[Element]]:
        """Returns a paragraph's runs in Unicode, and the text boxes that are anchored in it."""
        self._style = self._styles.of(paragraph)
        self._boxes = []
        self._shift = None
        contents = [(run, text) for run, text in self._content(paragraph) if text.text]
        fonts = [(text.text, "" if text.apart else self._font(run)) for run, text in contents]
        converted_runs = []
        for (run, text), words in zip(
            contents, unicode_runs(fonts, self._document_font), strict=True
        ):
            in_capitals = not text.apart and self._has_format(run, "caps")
            converted_runs.append(replace(text, text=words.upper() if in_capitals else words))
        return converted_runs, self._boxes

    def label(self, text: str, font: str, paragraph: Element) -> str:
        """Converts an automatic label. Without a font of its own, it has the paragraph mark's."""
        self._style = self._styles.of(paragraph)
        font = font or self._font(next(paragraph.iterfind("pPr"), paragraph))
        return unicode_runs([(text, font)], self._document_font)[0]

    def _font_runs(self, paragraph: Element) -> list[FontRun]:
        self._style = self._styles.of(paragraph)
        return [(run.findtext("t", ""), self._font(run)) for run in paragraph.findall("r")]

    def _content(self, parent: Element) -> Iterator[tuple[Element, Formatted]]:
        for child in children(parent):
            if child.tag == "r":
                yield from ((child, text) for text in self._run(child))
            elif child.tag == "fldSimple" and child.find(".//t") is None:
                yield child, self._standalone(field_text(Field(child, child.get("instr", ""))))
            elif child.tag == "oMath":
                yield child, self._standalone(equation_text(child))
            elif child.tag in ("subDoc", "altChunk", "contentPart") or (child.text or "").strip():
                yield child, self._standalone(unread("object"))
            else:
                yield from self._content(child)

    def _standalone(self, text: str) -> Formatted:
        return Formatted(self._outside_field_code(text), apart=True)

    def _outside_field_code(self, text: str) -> str:
        """Returns the text to show. Within a field's code, adds it to that code and returns ""."""
        for field in reversed(self._fields):
            if not field.in_result:
                field.code += text
                return ""
            field.has_result |= bool(text)
        return text

    def _run(self, run: Element) -> Iterator[Formatted]:
        is_hidden = self._has_format(run, "vanish")
        is_bold = self._has_format(run, "b")
        is_struck = self._has_format(run, "strike") or self._has_format(run, "dstrike")
        for part in children(run):
            if part.tag == "fldChar":
                if (text := self._follow_field(part)) and not is_hidden:
                    yield Formatted(
                        self._outside_field_code(text), is_bold, is_struck, apart=len(text) > 1
                    )
            elif is_hidden:
                continue
            elif part.tag == "instrText":
                self._outside_field_code(part.text or "")
            elif part.tag == "t":
                text = symbols((part.text or "").replace("\n", " "), self._font(run))
                yield Formatted(
                    self._outside_field_code(text), is_bold, is_struck, self._position(run, text)
                )
            elif part.tag in ("ruby", "r"):
                inner_runs = [part] if part.tag == "r" else children(part, "r")
                yield from (text for base in inner_runs for text in self._run(base))
            elif (sign := self._sign(part)) is not None:
                yield Formatted(self._outside_field_code(sign), is_bold, is_struck)
                if is_on(part.get("customMarkFollows")):
                    return
            else:
                yield from self._embedded_object(part)

    def _embedded_object(self, part: Element) -> Iterator[Formatted]:
        """Yields the text of a drawing or an equation, or a placeholder for an unknown element."""
        if part.tag in ("drawing", "pict", "object"):
            if not self.in_field_code:
                self._boxes += text_boxes(part)
                yield self._standalone(drawing_text(part))
        elif part.tag == "oMath":
            yield self._standalone(equation_text(part))
        elif part.tag not in _HARMLESS:
            yield self._standalone(unread("object"))

    def _sign(self, part: Element) -> str | None:
        if part.tag in ("sym", "symEx"):
            code = re.fullmatch(r"0*[0-9A-Fa-f]{1,5}", part.get("char", ""))
            return symbol(int(code[0], 16), part.get("font", "")) if code else UNREADABLE
        if (note := self._notes.get((part.tag, part.get("id")))) is not None:
            return f"[{self.cited.setdefault(note, len(self.cited) + 1)}]"
        return _SIGNS.get(part.tag)

    def _follow_field(self, mark: Element) -> str:
        """Tracks the open fields. Returns the text of one that ends without a stored result."""
        kind = mark.get("fldCharType")
        if kind == "begin" and len(self._fields) < MAX_FIELD_DEPTH:
            self._fields.append(Field(mark))
        elif kind == "separate" and self._fields:
            self._fields[-1].in_result = True
        elif self._fields and not (field := self._fields.pop()).has_result:
            return field_text(field)
        return ""

    @property
    def in_field_code(self) -> bool:
        return not all(field.in_result for field in self._fields)

    def _position(self, run: Element, text: str) -> Position:
        if position := _POSITIONS.get(self._format(run, "vertAlign")):
            return position
        setting = self._format(run, "position") or ""
        shift = int(setting) if re.fullmatch(r"-?[0-9]{1,4}", setting) else 0
        is_index = shift and self._shift is not None and abs(shift - self._shift) >= LEAST_SHIFT
        if is_index and re.fullmatch(r"[\d()o]{1,4} ?", text):
            return "raised" if shift > 0 else "lowered"
        self._shift = shift
        return "normal"

    def _has_format(self, run: Element, tag: str) -> bool:
        return is_on(self._format(run, tag))

    def _font(self, run: Element) -> str:
        return self._format(run, "rFonts") or ""

    def _format(self, run: Element, tag: str) -> str | None:
        properties = run.find("rPr")
        if (setting := value(properties, tag)) is not None:
            return setting
        return self._styles.of_run(value(properties, "rStyle"), self._style, tag)
