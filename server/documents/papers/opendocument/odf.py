"""Reads names, styles and text of a flat OpenDocument file, and converts legacy fonts."""

import re
from collections.abc import Iterable, Iterator
from functools import cache
from typing import Any, TypeAlias

from server.base.symbol_fonts import symbols
from server.base.user_text import paragraphs
from server.documents.papers.fonts import legacy_font, unicode_runs, unnamed_font
from server.documents.papers.formatting import Formatted, Position, written_out

Element: TypeAlias = Any  # lxml has no type hints

_OASIS = "urn:oasis:names:tc:opendocument:xmlns"
NAMESPACES = {
    **{name: f"{_OASIS}:{name}:1.0" for name in ("office", "style", "text", "table")},
    "presentation": f"{_OASIS}:presentation:1.0",
    "draw": f"{_OASIS}:drawing:1.0",
    "fo": f"{_OASIS}:xsl-fo-compatible:1.0",
    "svg": f"{_OASIS}:svg-compatible:1.0",
    "xlink": "http://www.w3.org/1999/xlink",
    "officeooo": "http://openoffice.org/2009/office",
    "loext": "urn:org:documentfoundation:names:experimental:office:xmlns:loext:1.0",
}
_CENTIMETRES = {"cm": 1.0, "mm": 0.1, "in": 2.54, "pt": 2.54 / 72}
_PRIVATE = re.compile("[\uf020-\uf0ff]+")
_SANS = re.compile("arial|helve|avant|avo", re.IGNORECASE)


@cache
def name(prefixed: str) -> str:
    prefix, _, local = prefixed.partition(":")
    return f"{{{NAMESPACES[prefix]}}}{local}"


def find(element: Element, path: str) -> list[Element]:
    return list(element.xpath(path, namespaces=NAMESPACES))


def centimetres(length: str | None) -> float:
    match = re.fullmatch(r"(-?[\d.]+)(cm|mm|in|pt)", length or "")
    return float(match[1]) * _CENTIMETRES[match[2]] if match else 0.0


def remove(element: Element) -> None:
    """Removes an XML element but keeps the text that follows it."""
    parent = element.getparent()
    before = element.getprevious()
    if parent is None:
        return
    if element.tail and before is not None:
        before.tail = (before.tail or "") + element.tail
    elif element.tail:
        parent.text = (parent.text or "") + element.tail
    parent.remove(element)


class Styles:
    """Looks up the properties of OpenDocument styles, including inherited ones."""

    def __init__(self, root: Element) -> None:
        self._styles = {
            (style.get(name("style:family")), style.get(name("style:name"))): style
            for style in find(root, "*/style:style | */style:default-style")
        }
        self._values: dict[tuple[str, str | None, str], str | None] = {}
        self._lists = {s.get(name("style:name")): s for s in root.iter(name("text:list-style"))}
        self._faces = {
            face.get(name("style:name")): face.get(name("svg:font-family"), "")
            for face in find(root, "office:font-face-decls/style:font-face")
        }

    def font(self, element: Element) -> str:
        """Returns the family name of the element's effective font."""
        for node in (element, *element.iterancestors()):
            face = self._faces.get(self.of(node, "style:font-name"))
            if face := face or self.of(node, "fo:font-family"):
                break
        else:
            face = self._faces.get(self.value("paragraph", None, "style:font-name"), "")
        return str(face).strip("'\"")

    def list_level(self, paragraph: Element, level: int) -> Element | None:
        for style_name in reversed(find(paragraph, "ancestor::text:list/@text:style-name")):
            if (style := self._lists.get(style_name)) is not None:
                return next(iter(find(style, f"*[@text:level={level}]")), None)
        return None

    def style(self, family: str, style_name: str | None) -> Element | None:
        return self._styles.get((family, style_name))

    def value(self, family: str, style_name: str | None, attribute: str) -> str | None:
        """Returns a style's own or inherited attribute; without a name, the default style's."""
        key = (family, style_name, attribute)
        if key not in self._values:
            self._values[key] = None  # a style may be its own ancestor
            if (style := self.style(family, style_name)) is not None:
                own = next((v for part in style if (v := part.get(name(attribute)))), None)
                parent = style.get(name("style:parent-style-name"))
                self._values[key] = own or (parent and self.value(family, parent, attribute))
        return self._values[key]

    def of(self, element: Element, attribute: str) -> str | None:
        """Returns the attribute's value in the element's own style."""
        for family, reference in _REFERENCES.get(element.tag, _SHAPE):
            style_name = element.get(name(reference))
            if style_name and (value := self.value(family, style_name, attribute)):
                return value
        return None

    def inherited(self, element: Element, attribute: str) -> str | None:
        """Returns a style attribute of the element, or else of its nearest ancestor that has it."""
        for node in (element, *element.iterancestors()):
            if value := self.of(node, attribute):
                return value
        return None


_SHAPE = (("graphic", "draw:style-name"), ("presentation", "presentation:style-name"))
_REFERENCES = {
    name(tag): ((family, reference),)
    for tag, family, reference in (
        ("text:p", "paragraph", "text:style-name"),
        ("text:h", "paragraph", "text:style-name"),
        ("text:span", "text", "text:style-name"),
        ("table:table", "table", "table:style-name"),
        ("table:table-row", "table-row", "table:style-name"),
        ("table:table-column", "table-column", "table:style-name"),
        ("table:table-cell", "table-cell", "table:style-name"),
        ("draw:page", "drawing-page", "draw:style-name"),
    )
}
PARAGRAPHS = (name("text:p"), name("text:h"))
_SPACES = {name("text:s"): " ", name("text:tab"): " ", name("text:line-break"): "\n"}


def is_inline(element: Element) -> bool:
    """Whether an element's text is part of its paragraph, unlike a frame's or a footnote's."""
    tag: str = element.tag
    return tag.startswith(name("text:")) and tag != name("text:note")


def pieces(paragraph: Element) -> Iterator[tuple[Element, str, Element]]:
    """Yields a paragraph's text pieces as (node, "text" or "tail", styling element)."""
    if paragraph.text:
        yield paragraph, "text", paragraph
    for child in paragraph:
        if is_inline(child):
            yield from pieces(child)
        if child.tail:
            yield child, "tail", paragraph


def lines_of(elements: Iterable[Element], styles: Styles) -> str:
    """The paragraphs' text for people to read, one on each line."""
    lines = (written_out(_runs(element, styles)) for element in elements)
    return paragraphs("\n".join("".join(text for text, _ in line) for line in lines))


def _runs(element: Element, styles: Styles) -> Iterator[Formatted]:
    struck = styles.inherited(element, "style:text-line-through-style") not in (None, "none")
    position = _position(styles.inherited(element, "style:text-position") or "")

    def run(text: str) -> Formatted:
        text = _PRIVATE.sub(lambda signs: symbols(signs[0], styles.font(element)), text)
        return Formatted(text, struck=struck, position=position)

    if element.text:
        yield run(element.text)
    for child in element:
        if child.tag in _SPACES:
            yield Formatted(_SPACES[child.tag], struck=struck)
        elif is_inline(child):
            yield from _runs(child, styles)
        if child.tail:
            yield run(child.tail)


def _position(value: str) -> Position:
    """Parses a text position such as "super 58%" into raised, lowered or normal."""
    if value.startswith(("sub", "-")):
        return "lowered"
    return "raised" if re.match("super|[1-9]", value) else "normal"


def text_of(paragraph: Element) -> str:
    inner = (
        (_SPACES.get(child.tag) or (text_of(child) if is_inline(child) else ""), child.tail or "")
        for child in paragraph
    )
    return (paragraph.text or "") + "".join(text + tail for text, tail in inner)


def _gap(node: Element, place: str) -> str:
    """Returns a space for a piece that follows a tab or a line break, where a new word begins."""
    before = node if place == "tail" else node.getprevious()
    follows = before is not None and before.tag in _SPACES and (before is node or not before.tail)
    return " " if follows else ""


def convert_fonts(root: Element) -> None:
    """Converts text typed in the legacy fonts (.VnTime, VNI-Times) to Unicode."""
    styles = Styles(root)
    named = any(map(legacy_font, find(root, "//@svg:font-family | //@fo:font-family")))
    found = [
        [(node, place, styles.font(owner) if named else "") for node, place, owner in pieces(p)]
        for p in root.iter(*PARAGRAPHS)
        if named or not text_of(p).isascii()
    ]
    old = [[(_gap(n, place) + getattr(n, place), font) for n, place, font in p] for p in found]
    unnamed = unnamed_font(old)
    for places, runs in zip(found, old, strict=True):
        for (node, place, _), text in zip(places, unicode_runs(runs, unnamed), strict=True):
            setattr(node, place, text.removeprefix(_gap(node, place)))
    for attribute in ("svg:font-family", "fo:font-family"):
        for element in find(root, f"//*[@{attribute}]"):
            if legacy_font(face := element.get(name(attribute))):
                element.set(name(attribute), "Arial" if _SANS.search(face) else "Times New Roman")
                element.attrib.pop(name("style:font-charset"), None)
