"""Reads names, styles and text of a flat OpenDocument file, and converts legacy fonts."""

import re
from collections.abc import Iterable, Iterator
from functools import cache
from typing import Any, NamedTuple

from server.base.symbol_fonts import symbols
from server.base.user_text import paragraphs
from server.documents.papers.fonts import legacy_font, unicode_runs, unnamed_font
from server.documents.papers.formatting import Formatted, Position, written_out

type Element = Any  # lxml has no type hints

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
_SYMBOL_FONT_CHARACTERS = re.compile("[\uf020-\uf0ff]+")
_SANS_SERIF_NAME = re.compile("arial|helve|avant|avo", re.IGNORECASE)


@cache
def name(prefixed_name: str) -> str:
    """Converts a name such as "text:p" to the form that lxml uses, "{namespace}p"."""
    prefix, _, local = prefixed_name.partition(":")
    return f"{{{NAMESPACES[prefix]}}}{local}"


def find(element: Element, path: str) -> list[Element]:
    return list(element.xpath(path, namespaces=NAMESPACES))


def centimetres(length: str | None) -> float:
    """Converts a length such as "12pt" to centimetres. A missing or unknown length is 0."""
    match = re.fullmatch(r"(-?[\d.]+)(cm|mm|in|pt)", length or "")
    return float(match[1]) * _CENTIMETRES[match[2]] if match else 0.0


def remove(element: Element) -> None:
    """Removes an XML element but keeps the text that follows it."""
    parent = element.getparent()
    previous_sibling = element.getprevious()
    if parent is None:
        return
    if element.tail and previous_sibling is not None:
        previous_sibling.tail = (previous_sibling.tail or "") + element.tail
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
        self._lists = {
            style.get(name("style:name")): style for style in root.iter(name("text:list-style"))
        }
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
            # Storing None first ends the recursion if a style is its own ancestor.
            self._values[key] = None
            self._values[key] = self._look_up(family, style_name, attribute)
        return self._values[key]

    def _look_up(self, family: str, style_name: str | None, attribute: str) -> str | None:
        style = self.style(family, style_name)
        if style is None:
            return None
        for properties in style:
            own_value: str | None = properties.get(name(attribute))
            if own_value:
                return own_value
        parent_name: str | None = style.get(name("style:parent-style-name"))
        return parent_name and self.value(family, parent_name, attribute)

    def of(self, element: Element, attribute: str) -> str | None:
        """Returns the attribute's value in the element's own style."""
        for family, reference in _STYLE_REFERENCES.get(element.tag, _SHAPE_STYLE_REFERENCES):
            style_name = element.get(name(reference))
            if style_name and (value := self.value(family, style_name, attribute)):
                return value
        return None

    def chain(self, element: Element) -> Iterator[Element]:
        """Yields the styles that apply to an element, the strongest first."""
        for node in (element, *element.iterancestors()):
            for family, reference in _STYLE_REFERENCES.get(node.tag, _SHAPE_STYLE_REFERENCES):
                style_name = node.get(name(reference))
                names = set()
                while style_name and style_name not in names:
                    names.add(style_name)
                    if (style := self.style(family, style_name)) is not None:
                        yield style
                        style_name = style.get(name("style:parent-style-name"))

    def inherited(self, element: Element, attribute: str) -> str | None:
        """Returns a style attribute of the element, or else of its nearest ancestor that has it."""
        for node in (element, *element.iterancestors()):
            if value := self.of(node, attribute):
                return value
        return None


# For each kind of element: its style family, and the attribute that names its style.
_SHAPE_STYLE_REFERENCES = (
    ("graphic", "draw:style-name"),
    ("presentation", "presentation:style-name"),
)
_STYLE_REFERENCES = {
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


class TextSlot(NamedTuple):
    """A place in the XML tree that holds a piece of a paragraph's text."""

    node: Element
    attribute: str  # "text" for the text inside the node, "tail" for the text after it
    styling_element: Element  # the element whose style applies to the text


def pieces(paragraph: Element) -> Iterator[TextSlot]:
    """Yields the places that hold a paragraph's text, in reading order."""
    if paragraph.text:
        yield TextSlot(paragraph, "text", paragraph)
    for child in paragraph:
        if is_inline(child):
            yield from pieces(child)
        if child.tail:
            yield TextSlot(child, "tail", paragraph)


def lines_of(elements: Iterable[Element], styles: Styles) -> str:
    """The paragraphs' text for people to read, one on each line."""
    lines = (written_out(_runs(element, styles)) for element in elements)
    return paragraphs("\n".join("".join(text for text, _ in line) for line in lines))


def _runs(element: Element, styles: Styles) -> Iterator[Formatted]:
    is_struck = styles.inherited(element, "style:text-line-through-style") not in (None, "none")
    position = _position(styles.inherited(element, "style:text-position") or "")

    def run(text: str) -> Formatted:
        text = _SYMBOL_FONT_CHARACTERS.sub(
            lambda signs: symbols(signs[0], styles.font(element)), text
        )
        return Formatted(text, struck=is_struck, position=position)

    if element.text:
        yield run(element.text)
    for child in element:
        if child.tag in _SPACES:
            yield Formatted(_SPACES[child.tag], struck=is_struck)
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
    """Returns a paragraph's plain text, without the text of its frames and footnotes."""
    texts = [paragraph.text or ""]
    for child in paragraph:
        if child.tag in _SPACES:
            texts.append(_SPACES[child.tag])
        elif is_inline(child):
            texts.append(text_of(child))
        texts.append(child.tail or "")
    return "".join(texts)


def _leading_space(slot: TextSlot) -> str:
    """Returns a space for a piece that follows a tab or a line break, where a new word begins."""
    if slot.attribute == "tail":
        return " " if slot.node.tag in _SPACES else ""
    sibling = slot.node.getprevious()
    follows_space = sibling is not None and sibling.tag in _SPACES and not sibling.tail
    return " " if follows_space else ""


def convert_fonts(root: Element) -> None:
    """Converts text typed in the legacy fonts (.VnTime, VNI-Times) to Unicode."""
    _convert_legacy_text(root)
    _replace_legacy_font_names(root)


def _convert_legacy_text(root: Element) -> None:
    styles = Styles(root)
    names_legacy_font = any(map(legacy_font, find(root, "//@svg:font-family | //@fo:font-family")))

    def text_and_font(slot: TextSlot) -> tuple[str, str]:
        font = styles.font(slot.styling_element) if names_legacy_font else ""
        return _leading_space(slot) + getattr(slot.node, slot.attribute), font

    slots_by_paragraph = [
        list(pieces(paragraph))
        for paragraph in root.iter(*PARAGRAPHS)
        if names_legacy_font or not text_of(paragraph).isascii()
    ]
    runs_by_paragraph = [list(map(text_and_font, slots)) for slots in slots_by_paragraph]
    guessed_font = unnamed_font(runs_by_paragraph)
    for slots, runs in zip(slots_by_paragraph, runs_by_paragraph, strict=True):
        for slot, text in zip(slots, unicode_runs(runs, guessed_font), strict=True):
            setattr(slot.node, slot.attribute, text.removeprefix(_leading_space(slot)))


def _replace_legacy_font_names(root: Element) -> None:
    for attribute in ("svg:font-family", "fo:font-family"):
        for element in find(root, f"//*[@{attribute}]"):
            face = element.get(name(attribute))
            if legacy_font(face):
                unicode_face = "Arial" if _SANS_SERIF_NAME.search(face) else "Times New Roman"
                element.set(name(attribute), unicode_face)
                element.attrib.pop(name("style:font-charset"), None)
