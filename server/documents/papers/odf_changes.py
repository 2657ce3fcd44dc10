"""Accepts the tracked changes of a flat OpenDocument text."""

from server.documents.papers.odf import PARAGRAPHS, Element, find, name, remove, text_of

_START, _END = name("text:change-start"), name("text:change-end")
_GRID = tuple(name(f"table:{tag}") for tag in ("table-column", "table-cell", "covered-table-cell"))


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
    following, parent = paragraph.getnext(), paragraph.getparent()
    if not text_of(paragraph) and not find(paragraph, ".//draw:*"):
        remove(paragraph)
        if parent.tag == name("text:list-item") and len(parent) == 0:
            remove(parent)
    elif following is not None and following.tag in PARAGRAPHS:
        following.tag, following.tail = name("text:span"), None
        following.attrib.clear()
        paragraph.append(following)
