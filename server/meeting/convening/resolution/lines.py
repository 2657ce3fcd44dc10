"""Finds the label and the role of each paragraph of an imported text, before it is nested."""

import re
from collections.abc import Iterator, Sequence

from server.base.names import fold_for_matching
from server.documents.papers.structure import LONGEST_HEADING
from server.documents.papers.text import TextBlock
from server.meeting.convening.resolution.nesting import Node
from server.session.log.resolution import MAX_LABEL
from server.session.log.resolution_labels import parse_label, split_label

# "Chương I", alone or before its title, and "Một là,".
_WORD_LABEL = re.compile(
    r"(?P<label>(?:phần|chương|(?:tiểu )?mục|điều|phụ lục) (?:thứ |số )?\w+[.:]?"
    r"|\w+ là[,:]|thứ \w+[,:])(?: (?P<text>.+))?",
    re.I,
)
_ENACTS = re.compile(r"(.* )?quyet (nghi|dinh)( nhu sau)?")


def nodes_of(blocks: Sequence[TextBlock], *, appendix: bool) -> list[Node]:
    """Returns a node for each block. A label's line and its title's line share one."""
    nodes: list[Node] = []
    quoted = set(_quoted(blocks))
    enacting = next((at for at, b in enumerate(blocks) if _enacts(b) and not appendix), -1)
    enumerates = any(block.text.startswith("Thứ nhất") for block in blocks)
    for at, block in enumerate(blocks):
        node = Node("", block.labelled_text, table=bool(block.rows))
        is_weekday = node.text.lower().startswith("thứ ") and not enumerates  # or "secondly"
        if not (block.rows or at in quoted or is_weekday):
            node = _node(block)
        if node.label[:1].isalnum():
            enacting = -1
        if not node.label and (at <= enacting or _enacts(block)):  # the preamble has no headings
            node.heading, node.prominent = 0, False
        is_title = not (node.label or node.table) and node.unfinished
        if is_title and nodes and not nodes[-1].text:
            nodes[-1].text, node = node.text, nodes[-1]
        elif is_title:
            opens = appendix and not nodes and (node.prominent or node.heading > 0)
            node.appendix = opens or node.text.startswith("PHỤ LỤC") or node.text == "Phụ lục"
        nodes.append(node)
    return nodes


def _enacts(block: TextBlock) -> bool:
    return bool(_ENACTS.fullmatch(fold_for_matching(block.text[-40:])))


def _node(block: TextBlock) -> Node:
    node = Node(*_labelled(block))
    stands_out = node.text.isupper() or all(run.bold for run in block.runs)
    is_title = node.unfinished and len(node.text) <= LONGEST_HEADING and node.text[:1].isupper()
    node.prominent = is_title and stands_out
    if block.kind == "heading" and (node.label or is_title):
        node.heading = block.level
    node.indent = block.level if block.kind == "item" else 1
    return node


def _labelled(block: TextBlock) -> tuple[str, str]:
    if 0 < len(block.label) <= MAX_LABEL:
        return block.label, block.text
    label, text = split_label(block.labelled_text)
    match = None if label else _WORD_LABEL.fullmatch(text)
    if match and text[0].isupper() and parse_label(match["label"]):
        words = match["text"] or ""
        if not words or words.isupper() or match["label"][-1] in ".,:" or block.kind == "heading":
            return match["label"], words
    return label, text


def _quoted(blocks: Sequence[TextBlock]) -> Iterator[int]:
    """Yields the places within quotations of several paragraphs, whose numbers are not ours."""
    start = None
    for at, block in enumerate(blocks):
        opened = block.text.count("“") - block.text.count("”")
        if opened > 0:
            start = at if block.text.startswith("“") else None
        elif opened < 0 and start is not None:
            yield from range(start + 1, at + 1)
            start = None
