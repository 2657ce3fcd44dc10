"""Hides the runs of a Word document that have nearly the colour of their background.

This serves a server that cannot draw the pages.
"""

import re
from xml.etree.ElementTree import Element, SubElement

from server.documents.papers.contrast import shows_on
from server.documents.papers.word.docx_numbering import Styles, value

_WHITE = "FFFFFF"
_BLACK = "000000"
_HIGHLIGHTS = {"black": _BLACK, "white": _WHITE, "red": "FF0000", "green": "00FF00",
               "blue": "0000FF", "yellow": "FFFF00", "cyan": "00FFFF", "magenta": "FF00FF",
               "darkRed": "800000", "darkGreen": "008000", "darkBlue": "000080",
               "darkYellow": "808000", "darkCyan": "008080", "darkMagenta": "800080",
               "darkGray": "808080", "lightGray": "C0C0C0"}  # fmt: skip


def hide_unseen_runs(parent: Element, styles: Styles, background: str | None = _WHITE) -> None:
    """Marks them as hidden text. `background` is None where it is not known."""
    for child in parent:
        if child.tag == "p":
            style = styles.of(child)
            fill = _fill(child, "pPr") or _style_fill(styles, style, "pPr") or background
            _hide_in_paragraph(child, styles, style, fill)
        elif child.tag == "tbl":
            table_style = styles.chain(value(child, "tblPr/tblStyle"))
            is_shaded = any(style.find(".//shd") is not None for style in table_style)
            fill = None if is_shaded else _fill(child, "tblPr") or background
            hide_unseen_runs(child, styles, fill)
        else:
            hide_unseen_runs(child, styles, _fill(child, "tcPr") or background)


def _hide_in_paragraph(
    parent: Element, styles: Styles, style: str | None, background: str | None
) -> None:
    for child in parent:
        if child.tag == "txbxContent":
            hide_unseen_runs(child, styles, None)
            continue
        has_text = child.tag == "r" and child.findtext("t", "").strip()
        if has_text and _is_unseen(child, styles, style, background):
            if (properties := child.find("rPr")) is None:
                properties = SubElement(child, "rPr")
            properties[:] = [Element("vanish")]
        _hide_in_paragraph(child, styles, style, background)


def _is_unseen(run: Element, styles: Styles, style: str | None, background: str | None) -> bool:
    run_style = value(run, "rPr/rStyle")

    def setting(tag: str) -> str:
        return value(run, f"rPr/{tag}") or styles.of_run(run_style, style, tag) or ""

    mark = (
        _HIGHLIGHTS.get(setting("highlight"))
        or _fill(run, "rPr")
        or _style_fill(styles, run_style, "rPr")
        or _style_fill(styles, style, "rPr")
    )
    # The automatic colour turns white on a dark paragraph or cell.
    colour = _colour(setting("color")) or (_BLACK if mark else None)
    fill = mark or background
    if not (colour and fill):
        return False
    return not shows_on(colour, fill)


def _fill(element: Element, properties: str) -> str | None:
    if (shading := element.find(f"{properties}/shd")) is None:
        return None
    if shading.get("val") == "solid":
        return _colour(shading.get("color", "")) or _BLACK
    return _colour(shading.get("fill", ""))


def _style_fill(styles: Styles, name: str | None, properties: str) -> str | None:
    return next(filter(None, (_fill(style, properties) for style in styles.chain(name))), None)


def _colour(text: str) -> str | None:
    return text if re.fullmatch("[0-9A-Fa-f]{6}", text) else None
