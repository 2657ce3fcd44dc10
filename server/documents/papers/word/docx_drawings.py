"""Finds what a Word drawing or embedded object holds: text boxes, or something that has no text."""

import re
from collections.abc import Iterator
from xml.etree.ElementTree import Element, SubElement

from server.documents.papers.formatting import SMALL_PICTURE, Unread, unread
from server.documents.papers.word.docx_numbering import children, is_on

LARGE_PICTURE = 50  # cm²; a signature with its seal has about 30
THICKEST_RULE = 0.3  # cm
_CENTIMETRES = {"cm": 1, "mm": 0.1, "in": 2.54, "pt": 2.54 / 72, "px": 2.54 / 96}
_EMU = 360_000  # in a centimetre
_PLAIN = {"picture", "wordprocessingShape", "wordprocessingGroup", "wordprocessingCanvas",
          "wordprocessingInk"}  # fmt: skip
_GRAPHICS: dict[str, Unread] = {"chart": "chart", "chartex": "chart", "diagram": "diagram"}
_PAINT = ("PBrush", "Paint", "MSPhotoEd", "Photoshop", "CorelD", "StaticMetafile")


def text_boxes(drawing: Element) -> Iterator[Element]:
    """Yields the content of each visible text box. WordArt counts as a box with one paragraph."""
    for node in _visible(drawing):
        if node.tag == "txbxContent":
            yield node
        elif node.tag == "textpath" and node.get("string"):
            box = Element("txbxContent")
            SubElement(SubElement(SubElement(box, "p"), "r"), "t").text = node.get("string")
            yield box


def drawing_text(drawing: Element) -> str:
    """Returns the placeholder for a drawing; empty for a rule, a shape or a floating seal."""
    nodes = list(_visible(drawing))
    for node in nodes:
        program = node.get("ProgID", "")
        kind = node.get("uri", "").rpartition("/")[2]
        if node.tag in ("OLEObject", "objectEmbed", "control") and not program.startswith(_PAINT):
            return unread("equation" if re.search("Equation|Math", program) else "object")
        if node.tag == "graphicData" and kind not in _PLAIN:
            return unread(_GRAPHICS.get(kind, "object"))
    if sum(node.tag == "txbxContent" for node in nodes) > 2:  # their arrangement says something
        return unread("diagram")
    if not any(
        node.tag in ("blip", "imagedata", "contentPart") and _has_file(node) for node in nodes
    ):
        return ""
    width, height = _size(nodes)
    if width * height >= LARGE_PICTURE:
        return unread("picture")
    floats = any(node.tag == "anchor" or "absolute" in node.get("style", "") for node in nodes)
    return "" if floats or min(width, height) < THICKEST_RULE else SMALL_PICTURE


def _has_file(picture: Element) -> bool:
    """WPS Office writes an empty `imagedata` into every shape."""
    return any(map(picture.get, ("embed", "link", "id", "src")))


def _visible(parent: Element) -> Iterator[Element]:
    for node in children(parent):
        about = (*node.findall("docPr"), *node.findall("cNvPr"))
        hidden = any(is_on(part.get("hidden")) for part in about)
        if not hidden and not re.search(r"visibility: *hidden", node.get("style", "")):
            yield node
            if node.tag != "txbxContent":
                yield from _visible(node)


def _size(nodes: list[Element]) -> tuple[float, float]:
    """Returns the two sides in centimetres. A picture of unknown size counts as large."""
    for node in nodes:
        sides = [
            float(length) * _CENTIMETRES[unit]
            for length, unit in re.findall(
                r"(?<![\w-])(?:width|height): *(\d{0,6}\.?\d{1,20})(cm|mm|in|pt|px)",
                node.get("style", ""),
            )
        ]
        if node.tag == "extent":
            sides = [float(side) / _EMU for side in node.attrib.values() if side.isdecimal()]
        if len(sides) == 2:
            return sides[0], sides[1]
    return LARGE_PICTURE, LARGE_PICTURE
