"""Removes comments, tracked changes and hidden content from a flat OpenDocument file."""

from collections.abc import Iterator
from itertools import chain

from server.documents.papers.omissions import Omission
from server.documents.papers.opendocument.odf import (
    PARAGRAPHS,
    Element,
    Styles,
    centimetres,
    find,
    name,
    pieces,
    remove,
    text_of,
)

_XPATH_BY_OMISSION: dict[Omission, str] = {
    "comments": "//office:annotation | //officeooo:annotation",
    "deletions": "//text:deletion | //table:tracked-changes[*]",
    "hidden_text": "//text:section[@text:display='none' or @text:is-hidden='true']"
    " | //text:hidden-text[not(@text:is-hidden='false')]"
    " | //text:hidden-paragraph[@text:is-hidden='true']/ancestor::text:p[1]"
    " | //*[@draw:display='none' or @draw:display='printer']",
    "notes": "//draw:page/presentation:notes[.//draw:frame[@presentation:class='notes']"
    "[normalize-space()]]",
    "links": "//draw:image[@xlink:href != ''] | //draw:object[@xlink:href != '']"
    " | //draw:plugin | //draw:floating-frame | //draw:applet | //text:section-source",
}
# These are removed without being reported: records of who changed what, scripts, sources of data
# that is also in the file, and descriptions of pictures, which are often paths on the author's
# computer.
_SILENTLY_REMOVED_TAGS = """
    office:meta office:scripts office:event-listeners text:script office:annotation-end
    text:tracked-changes text:change text:change-start text:change-end table:tracked-changes
    presentation:notes office:dde-source text:dde-connection-decls table:dde-links
    table:table-source table:cell-range-source svg:title svg:desc
"""
# Fields that show metadata keep the words that the author saw.
_METADATA_FIELDS = """
    text:title text:subject text:description text:keywords text:user-defined text:initial-creator
    text:creator text:author-name text:creation-date text:modification-date text:dde-connection
"""
_CHANGE_START = name("text:change-start")
_CHANGE_END = name("text:change-end")
_TABLE_GRID_TAGS = tuple(
    name(f"table:{tag}") for tag in ("table-column", "table-cell", "covered-table-cell")
)


def clean(root: Element) -> set[Omission]:
    """Removes comments and hidden content in place, and returns the kinds removed.

    Hidden spreadsheet cells are left to `odf_sheets`.
    """
    styles = Styles(root)
    matches = {omission: find(root, path) for omission, path in _XPATH_BY_OMISSION.items()}
    omissions = {omission for omission, elements in matches.items() if elements}
    remove_deleted_text(root)
    for element in chain(*matches.values()):
        remove(element)
    for element in list(root.iter(*map(name, _SILENTLY_REMOVED_TAGS.split()))):
        remove(element)
    local_links = find(root, "//text:a[not(starts-with(@xlink:href, 'http'))]")
    for element in (*root.iter(*map(name, _METADATA_FIELDS.split())), *local_links):
        element.tag = name("text:span")
        element.attrib.clear()
    for omission, element in list(_hidden_by_style(root, styles)):
        omissions.add(omission)
        remove(element)
    for paragraph in list(root.iter(*PARAGRAPHS)):
        if _remove_hidden_text(paragraph, styles):
            omissions.add("hidden_text")
    return omissions


def _hidden_by_style(root: Element, styles: Styles) -> Iterator[tuple[Omission, Element]]:
    for row in find(root, "office:body/office:text//table:table-row"):
        is_tracked = styles.of(row, "loext:text-changes-only") == "false"
        if is_tracked and not find(row, "self::*[normalize-space()]"):
            yield "deletions", row
    for frame in root.iter(name("draw:frame")):
        if styles.of(frame, "style:print-content") == "false":
            yield "hidden_text", frame
    for slide in root.iter(name("draw:page")):
        if styles.of(slide, "presentation:visibility") == "hidden":
            yield "hidden_slides", slide
        else:
            yield from (("hidden_text", shape) for shape in _shapes_outside_slide(root, slide))


def _shapes_outside_slide(root: Element, slide: Element) -> Iterator[Element]:
    layouts = "*/style:page-layout[@style:name=//style:master-page/@style:page-layout-name]/*"
    sizes = find(root, layouts)
    for shape in slide:
        for start, length, extent in (
            ("svg:x", "svg:width", "fo:page-width"),
            ("svg:y", "svg:height", "fo:page-height"),
        ):
            position = centimetres(shape.get(name(start)))
            slide_edge = max((centimetres(size.get(name(extent))) for size in sizes), default=0)
            starts_after_slide = 0 < slide_edge < position
            if starts_after_slide or position + centimetres(shape.get(name(length))) < 0:
                yield shape
                break


def _remove_hidden_text(paragraph: Element, styles: Styles) -> bool:
    """Removes a paragraph's hidden content, and returns whether any was more than white space."""

    def is_hidden(element: Element) -> bool:
        return styles.inherited(element, "text:display") == "none"

    has_removed_content = False
    for slot in pieces(paragraph):
        if is_hidden(slot.styling_element):
            if getattr(slot.node, slot.attribute).strip():
                has_removed_content = True
            setattr(slot.node, slot.attribute, "")
    for element in find(paragraph, ".//text:note | .//draw:*[@text:anchor-type='as-char']"):
        if is_hidden(element):
            has_removed_content = True
            remove(element)
    return has_removed_content


def remove_deleted_text(root: Element) -> None:
    """Accepts tracked deletions, which LibreOffice leaves in place between two marks.

    The marks may be in different paragraphs or cells. So the tree is walked in document order,
    and content is dropped while a deletion has started and not yet ended. The cells and columns
    of a partly deleted table are only emptied. A paragraph whose end is deleted is joined to
    the next one.
    """
    deletions = set(find(root, "//text:changed-region[text:deletion]/@text:id"))
    if not deletions:
        return
    open_deletions: set[str] = set()
    paragraphs_to_join: list[Element] = []  # paragraphs whose end is deleted

    def walk(element: Element) -> None:
        if open_deletions:
            element.text = None
        for child in list(element):
            change = child.get(name("text:change-id"))
            contains_mark = next(child.iter(_CHANGE_START, _CHANGE_END), None) is not None
            if change in deletions:
                if child.tag == _CHANGE_START:
                    open_deletions.add(change)
                else:
                    open_deletions.discard(change)
            elif open_deletions and not contains_mark and child.tag not in _TABLE_GRID_TAGS:
                element.remove(child)
            elif open_deletions or contains_mark:
                walk(child)
            if open_deletions:
                child.tail = None
        if open_deletions and element.tag in PARAGRAPHS:
            paragraphs_to_join.append(element)

    walk(root)
    for paragraph in reversed(paragraphs_to_join):
        _join_next(paragraph)


def _join_next(paragraph: Element) -> None:
    next_element = paragraph.getnext()
    parent = paragraph.getparent()
    if not text_of(paragraph) and not find(paragraph, ".//draw:*"):
        remove(paragraph)
        if parent.tag == name("text:list-item") and len(parent) == 0:
            remove(parent)
    elif next_element is not None and next_element.tag in PARAGRAPHS:
        next_element.tag = name("text:span")
        next_element.tail = None
        next_element.attrib.clear()
        paragraph.append(next_element)
