"""Removes comments, tracked changes and hidden content from a flat OpenDocument file."""

from collections.abc import Iterator
from itertools import chain
from typing import Literal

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

Omission = Literal[
    "comments",
    "deletions",
    "hidden_text",
    "hidden_sheets",
    "hidden_cells",
    "unprinted_cells",
    "hidden_slides",
    "notes",
    "links",
]
_REPORTED: dict[Omission, str] = {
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
# Records of who changed what, code, sources of data that is also in the file, and the descriptions
# of pictures, which are often paths on the author's computer.
_UNREPORTED = """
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
_START = name("text:change-start")
_END = name("text:change-end")
_GRID = tuple(name(f"table:{tag}") for tag in ("table-column", "table-cell", "covered-table-cell"))


def clean(root: Element) -> set[Omission]:
    """Removes comments and hidden content in place, and returns the kinds removed.

    Hidden spreadsheet cells are left to `odf_sheets`.
    """
    styles = Styles(root)
    matches = {omission: find(root, path) for omission, path in _REPORTED.items()}
    omitted = {omission for omission, elements in matches.items() if elements}
    remove_deleted_text(root)
    for element in chain(*matches.values()):
        remove(element)
    for element in list(root.iter(*map(name, _UNREPORTED.split()))):
        remove(element)
    local_links = find(root, "//text:a[not(starts-with(@xlink:href, 'http'))]")
    for element in (*root.iter(*map(name, _METADATA_FIELDS.split())), *local_links):
        element.tag = name("text:span")
        element.attrib.clear()
    for omission, element in list(_hidden_by_style(root, styles)):
        omitted.add(omission)
        remove(element)
    for paragraph in list(root.iter(*PARAGRAPHS)):
        if _remove_hidden_text(paragraph, styles):
            omitted.add("hidden_text")
    return omitted


def _hidden_by_style(root: Element, styles: Styles) -> Iterator[tuple[Omission, Element]]:
    for row in find(root, "office:body/office:text//table:table-row"):
        tracked = styles.of(row, "loext:text-changes-only") == "false"
        if tracked and not find(row, "self::*[normalize-space()]"):
            yield "deletions", row
    for frame in root.iter(name("draw:frame")):
        if styles.of(frame, "style:print-content") == "false":
            yield "hidden_text", frame
    for slide in root.iter(name("draw:page")):
        if styles.of(slide, "presentation:visibility") == "hidden":
            yield "hidden_slides", slide
        else:
            yield from (("hidden_text", shape) for shape in _beside_slide(root, slide))


def _beside_slide(root: Element, slide: Element) -> Iterator[Element]:
    layouts = "*/style:page-layout[@style:name=//style:master-page/@style:page-layout-name]/*"
    sizes = find(root, layouts)
    for shape in slide:
        for start, length, extent in (
            ("svg:x", "svg:width", "fo:page-width"),
            ("svg:y", "svg:height", "fo:page-height"),
        ):
            at = centimetres(shape.get(name(start)))
            edge = max((centimetres(size.get(name(extent))) for size in sizes), default=0)
            if 0 < edge < at or at + centimetres(shape.get(name(length))) < 0:
                yield shape
                break


def _remove_hidden_text(paragraph: Element, styles: Styles) -> bool:
    def hidden(element: Element) -> bool:
        return styles.inherited(element, "text:display") == "none"

    removed = False
    for node, place, owner in pieces(paragraph):
        if hidden(owner):
            removed = removed or bool(getattr(node, place).strip())
            setattr(node, place, "")
    for element in find(paragraph, ".//text:note | .//draw:*[@text:anchor-type='as-char']"):
        if hidden(element):
            removed = True
            remove(element)
    return removed


def remove_deleted_text(root: Element) -> None:
    """Accepts tracked deletions, which LibreOffice leaves in place between two marks."""
    deletions = set(find(root, "//text:changed-region[text:deletion]/@text:id"))
    if not deletions:
        return
    inside: set[str] = set()
    unended: list[Element] = []  # paragraphs whose end is deleted

    def walk(element: Element) -> None:
        if inside:
            element.text = None
        for child in list(element):
            change = child.get(name("text:change-id"))
            marked = next(child.iter(_START, _END), None) is not None
            if change in deletions:
                (inside.add if child.tag == _START else inside.discard)(change)
            elif inside and not marked and child.tag not in _GRID:
                element.remove(child)
            elif inside or marked:
                walk(child)
            if inside:
                child.tail = None
        if inside and element.tag in PARAGRAPHS:
            unended.append(element)

    walk(root)
    for paragraph in reversed(unended):
        _join_next(paragraph)


def _join_next(paragraph: Element) -> None:
    following = paragraph.getnext()
    parent = paragraph.getparent()
    if not text_of(paragraph) and not find(paragraph, ".//draw:*"):
        remove(paragraph)
        if parent.tag == name("text:list-item") and len(parent) == 0:
            remove(parent)
    elif following is not None and following.tag in PARAGRAPHS:
        following.tag = name("text:span")
        following.tail = None
        following.attrib.clear()
        paragraph.append(following)
