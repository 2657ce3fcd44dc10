"""Finds what a Word drawing or embedded object holds: text boxes, or something that has no text."""

import re
from collections.abc import Iterator
from xml.etree.ElementTree import Element, SubElement

from server.documents.papers.formatting import SMALL_PICTURE, Unread, unread
from server.documents.papers.word.docx_numbering import children, is_on

LARGE_PICTURE = 50  # cm²; a signature with its seal has about 30
THICKEST_RULE = 0.3  # cm
_CENTIMETRES = {"cm": 1, "mm": 0.1, "in": 2.54, "pt": 2.54 / 72, "px": 2.54 / 96}
_EMU_PER_CENTIMETRE = 360_000  # Word measures drawings in English Metric Units
# A drawing with more text boxes counts as a diagram, because their arrangement carries meaning.
_MAX_PLAIN_TEXT_BOXES = 2
_STYLE_SIDE = re.compile(r"(?<![\w-])(?:width|height): *(\d{0,6}\.?\d{1,20})(cm|mm|in|pt|px)")
_PLAIN_GRAPHIC_KINDS = {
    "picture",
    "wordprocessingShape",
    "wordprocessingGroup",
    "wordprocessingCanvas",
    "wordprocessingInk",
}
_GRAPHICS: dict[str, Unread] = {"chart": "chart", "chartex": "chart", "diagram": "diagram"}
_PAINT_PROGRAMS = ("PBrush", "Paint", "MSPhotoEd", "Photoshop", "CorelD", "StaticMetafile")


def text_boxes(drawing: Element) -> Iterator[Element]:
    """Yields the content of each visible text box. WordArt counts as a box with one paragraph."""
    for node in _visible_nodes(drawing):
        if node.tag == "txbxContent":
            yield node
        elif node.tag == "textpath" and node.get("string"):
            box = Element("txbxContent")
            paragraph = SubElement(box, "p")
            run = SubElement(paragraph, "r")
            SubElement(run, "t").text = node.get("string")
            yield box


def drawing_text(drawing: Element) -> str:
    """Returns the placeholder for a drawing; empty for a rule, a shape or a floating seal."""
    nodes = list(_visible_nodes(drawing))
    for node in nodes:
        program = node.get("ProgID", "")
        kind = node.get("uri", "").rpartition("/")[2]
        if node.tag in ("OLEObject", "objectEmbed", "control") and not program.startswith(
            _PAINT_PROGRAMS
        ):
            return unread("equation" if re.search("Equation|Math", program) else "object")
        if node.tag == "graphicData" and kind not in _PLAIN_GRAPHIC_KINDS:
            return unread(_GRAPHICS.get(kind, "object"))
    if sum(node.tag == "txbxContent" for node in nodes) > _MAX_PLAIN_TEXT_BOXES:
        return unread("diagram")
    picture_nodes = (node for node in nodes if node.tag in ("blip", "imagedata", "contentPart"))
    if not any(map(_has_file, picture_nodes)):
        return ""
    return _picture_placeholder(nodes)


def _picture_placeholder(nodes: list[Element]) -> str:
    width, height = _size(nodes)
    if width * height >= LARGE_PICTURE:
        return unread("picture")
    is_floating = any(node.tag == "anchor" or "absolute" in node.get("style", "") for node in nodes)
    return "" if is_floating or min(width, height) < THICKEST_RULE else SMALL_PICTURE


def _has_file(picture: Element) -> bool:
    """Whether the element refers to an image. WPS Office puts an empty one into every shape."""
    return any(map(picture.get, ("embed", "link", "id", "src")))


def _visible_nodes(parent: Element) -> Iterator[Element]:
    for node in children(parent):
        properties = (*node.findall("docPr"), *node.findall("cNvPr"))
        is_hidden = any(is_on(part.get("hidden")) for part in properties)
        if not is_hidden and not re.search(r"visibility: *hidden", node.get("style", "")):
            yield node
            if node.tag != "txbxContent":
                yield from _visible_nodes(node)


def _size(nodes: list[Element]) -> tuple[float, float]:
    """Returns the two sides in centimetres. A picture of unknown size counts as large."""
    for node in nodes:
        sides = [
            float(length) * _CENTIMETRES[unit]
            for length, unit in _STYLE_SIDE.findall(node.get("style", ""))
        ]
        if node.tag == "extent":
            sides = [
                float(side) / _EMU_PER_CENTIMETRE
                for side in node.attrib.values()
                if side.isdecimal()
            ]
        if len(sides) == 2:
            return sides[0], sides[1]
    return LARGE_PICTURE, LARGE_PICTURE
