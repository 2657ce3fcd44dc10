"""Finds a Word document's floating shapes that could hide text.

Only drawn pages tell which words lie under a shape, so a server that cannot draw them refuses.
"""

import re
from collections.abc import Iterator
from xml.etree.ElementTree import Element

from server.documents.papers.word.docx_numbering import children

THICKEST_LINE = 3  # points; a thicker one could black out small letters
_EMU_PER_POINT = 12_700
_LINES = re.compile(r"line|\w+Connector\d")
_VML_SHAPES = {"shape", "rect", "roundrect", "oval", "line", "polyline", "curve", "arc", "image"}
_VML_CONNECTORS = ("#_x0000_t32", "#_x0000_t33", "#_x0000_t34")
_VML_POINTS = {"pt": 1, "px": 0.75, "in": 72, "cm": 72 / 2.54, "mm": 72 / 25.4}
_VML_OFF = ("f", "false")


def has_cover(parent: Element) -> bool:
    """Whether anything floats that is more than a thin line or an unfilled outline."""
    return any(map(_may_cover, _floating_nodes(parent, is_floating=False)))


def _floating_nodes(parent: Element, *, is_floating: bool) -> Iterator[Element]:
    for node in children(parent):
        floats = is_floating or node.tag == "anchor" or "absolute" in node.get("style", "")
        if floats:
            yield node
        yield from _floating_nodes(node, is_floating=floats and node.tag != "txbxContent")


def _may_cover(node: Element) -> bool:
    if node.tag == "graphicData":  # a chart or a diagram, whose shapes are in another part
        return node.find(".//spPr") is None
    if node.tag in ("pic", "contentPart"):
        return True
    if node.tag == "imagedata":
        return bool(node.get("id") or node.get("src"))
    if node.tag == "spPr":
        return _drawing_covers(node)
    return node.tag in _VML_SHAPES and _vml_covers(node)


def _drawing_covers(properties: Element) -> bool:
    width = _attribute(properties, "ln", "w")
    if width.isdecimal() and float(width) > THICKEST_LINE * _EMU_PER_POINT:
        return True
    is_line = _LINES.fullmatch(_attribute(properties, "prstGeom", "prst"))
    return not is_line and properties.find("noFill") is None


def _vml_covers(shape: Element) -> bool:
    weight = re.fullmatch(r"(\d*\.?\d+)(pt|px|in|cm|mm)", shape.get("strokeweight", ""))
    if weight and float(weight[1]) * _VML_POINTS[weight[2]] > THICKEST_LINE:
        return True
    is_line = shape.tag == "line" or shape.get("type") in _VML_CONNECTORS
    return not is_line and shape.get("filled") not in _VML_OFF


def _attribute(parent: Element, tag: str, name: str) -> str:
    child = parent.find(tag)
    return "" if child is None else child.get(name, "")
