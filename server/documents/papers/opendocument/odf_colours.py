"""Keeps LibreOffice from revealing blacked-out text.

LibreOffice turns text of the automatic colour white on any dark background. Word does not under a
highlight, and Excel does not in a cell.
"""

import re
from collections.abc import Iterator

from server.documents.papers.contrast import shows_on
from server.documents.papers.opendocument.odf import (
    PARAGRAPHS,
    Element,
    Styles,
    find,
    name,
    pieces,
)

_RGB = re.compile("#[0-9a-f]{6}", re.IGNORECASE)
_AUTOMATIC = name("style:use-window-font-color")
_COLOUR = name("fo:color")
_BACKGROUND = name("fo:background-color")
_TEXT_PROPERTIES = name("style:text-properties")


def keep_black_on_black(root: Element, *, in_cells: bool) -> None:
    """Gives automatic text the colour of its black highlight or, `in_cells`, of its black cell."""
    if not any(map(_hides_black, find(root, "*/style:style/*/@fo:background-color"))):
        return
    styles = Styles(root)
    holders = "style:text-properties" + (" | style:table-cell-properties" if in_cells else "")
    for paragraph in root.iter(*PARAGRAPHS):
        for slot in pieces(paragraph):
            chain = list(styles.chain(slot.styling_element))
            fills = (part.get(_BACKGROUND) for style in chain for part in find(style, holders))
            fill = next(filter(None, fills), "")
            if _hides_black(fill) and next(_colours(chain), None) is None:
                _set_colour(chain[0], fill)


def _hides_black(fill: str) -> bool:
    return bool(_RGB.fullmatch(fill)) and not shows_on("000000", fill[1:])


def _colours(chain: list[Element]) -> Iterator[str | None]:
    """Yields the styles' text colours; None for the automatic one."""
    for properties in (part for style in chain for part in style.iterchildren(_TEXT_PROPERTIES)):
        if properties.get(_AUTOMATIC) == "true":
            yield None
        elif colour := properties.get(_COLOUR):
            yield colour


def _set_colour(style: Element, colour: str) -> None:
    if (properties := style.find(_TEXT_PROPERTIES)) is None:
        style.append(properties := style.makeelement(_TEXT_PROPERTIES))
    properties.attrib.pop(_AUTOMATIC, None)
    properties.set(_COLOUR, colour)
