"""Finds the label and the role of each paragraph of an imported text, before it is nested."""

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from server.base.names import fold_for_matching
from server.documents.papers.structure import LONGEST_HEADING, SALUTATION
from server.documents.papers.text import TextBlock
from server.session.log.resolution import MAX_LABEL
from server.session.log.resolution_labels import follows, parse_label, split_label
from server.session.log.resolution_outline import Node, family

# "Chương I", alone or before its title, and "Một là,".
_WORD_LABEL = re.compile(
    r"(?P<label>(?:phần|chương|(?:tiểu )?mục|[đð]iều|phụ lục) (?:thứ |số )?\w+[.:]?"
    r"|\w+ là[,:]|thứ \w+[,:])(?: (?P<text>.+))?",
    re.I,
)
# A label only if its number fits those around it: "2 . Lúa", "b, Ngô", "IV NHIỆM VỤ".
_LOOSE_LABEL = re.compile(
    r"(?P<label>(?:(?i:phần|chương|mục|[đð]iều) (?:thứ )?\w+|\d\d?(?:\.\d\d?)*|[IVX]+|[a-zđA-E])"
    r"(?P<stop> ?[.,:)/–-])?)(?: |(?<=\W)(?=[^\W\d]{2}))(?P<text>.+)"
)
_LOOSE_BULLET = re.compile(r"([-+*][).]|_|[=-]>|[→⇒✓✔➢]) (.+)")
_ENACTS = re.compile(r"(.* )?quyet (nghi|dinh)( nhu sau)?")
_FORMULA_SEARCH_LENGTH = 40  # characters at the end of a block


class _LabelledText(NamedTuple):
    label: str  # empty if the paragraph has none
    text: str


def nodes_of(blocks: Sequence[TextBlock], *, appendix: bool) -> list[Node]:
    """Returns a node for each block. The lines of one heading share the same node."""
    nodes: list[Node] = []
    quoted_indexes = set(_quoted_indexes(blocks))
    labelled_texts = _with_loose_labels(blocks)
    # The preamble runs up to the enacting formula, unless a numbered paragraph comes first.
    preamble_end = None if appendix else _enacting_index(blocks)
    # "Thứ hai" means both "Monday" and "secondly". It is a label only if "firstly" occurs too.
    has_ordinal_words = any(block.text.startswith("Thứ nhất") for block in blocks)
    for index, block in enumerate(blocks):
        node = Node("", block.labelled_text, table=bool(block.rows))
        is_weekday = node.text.lower().startswith("thứ ") and not has_ordinal_words
        if not (block.rows or index in quoted_indexes or is_weekday):
            node = _node(block, *labelled_texts[index])
        if node.label[:1].isalnum():
            preamble_end = None
        is_before_formula = preamble_end is not None and index <= preamble_end
        is_preamble = is_before_formula or _enacts(block) or SALUTATION.match(node.text)
        if not node.label and (is_preamble or (nodes and _is_lead_in(nodes[-1], node))):
            node.heading = 0
            node.prominent = False
        next_blocks = blocks[index + 1 : index + 2]
        nodes.append(_place_title(node, nodes, next_blocks, appendix))
    return nodes


def _place_title(
    node: Node, earlier_nodes: Sequence[Node], next_blocks: Sequence[TextBlock], appendix: bool
) -> Node:
    """Returns the node that stands for a line: its own, or that of the heading that it continues.

    A title that continues no heading is marked if it opens an appendix.
    """
    if node.label or node.table or not _may_be_title(node):
        return node
    if earlier_nodes and _continues_heading(earlier_nodes[-1], node, next_blocks):
        heading = earlier_nodes[-1]
        heading.text = f"{heading.text} {node.text}".strip()
        return heading
    node.appendix = _opens_appendix(node, earlier_nodes, appendix)
    return node


def _enacting_index(blocks: Sequence[TextBlock]) -> int | None:
    """Returns the index of the first block that ends in a formula such as "quyết nghị"."""
    return next((index for index, block in enumerate(blocks) if _enacts(block)), None)


def _opens_appendix(title: Node, earlier_nodes: Sequence[Node], is_appendix_text: bool) -> bool:
    """Whether a title is the first line of an appendix."""
    if title.text.startswith("PHỤ LỤC") or title.text == "Phụ lục":
        return True
    if not earlier_nodes:
        return is_appendix_text and (title.prominent or title.heading > 0)
    # In a text that consists of several forms ("Mẫu số 1", ...), each form is an appendix.
    first_node = earlier_nodes[0]
    are_both_forms = all(node.text.upper().startswith("MẪU SỐ") for node in (first_node, title))
    return first_node.appendix and are_both_forms


def _is_lead_in(previous_node: Node, line: Node) -> bool:
    """Whether a line opens the text of a numbered heading, and only kept that heading's style."""
    return (
        bool(previous_node.label)
        and previous_node.heading == line.heading > 0
        and line.text.endswith(":")
    )


def _may_be_title(line: Node) -> bool:
    return line.unfinished or (line.text.isupper() and line.text.endswith(","))


def _continues_heading(heading: Node, line: Node, next_blocks: Sequence[TextBlock]) -> bool:
    """Whether a line is the title of a bare label, or the next line of a title."""
    is_wrapped_line = heading.prominent and not heading.label and line.text[:1].islower()
    if is_wrapped_line or not heading.text:
        return True
    are_both_capitals = all(
        n.text.isupper() and ":" not in n.text and _may_be_title(n) for n in (heading, line)
    )
    heads_list = any(0 < len(_split_block(block).label) <= 2 for block in next_blocks)
    if not are_both_capitals or heads_list or heading.appendix or line.text.startswith("PHỤ LỤC"):
        return False
    if heading.label:
        return bool(_WORD_LABEL.fullmatch(heading.label))
    return heading.heading == line.heading > 0


def _enacts(block: TextBlock) -> bool:
    return bool(_ENACTS.fullmatch(fold_for_matching(block.text[-_FORMULA_SEARCH_LENGTH:])))


def _node(block: TextBlock, label: str, text: str) -> Node:
    node = Node(label, text)
    stands_out = node.text.isupper() or all(run.bold for run in block.runs)
    is_title = node.unfinished and len(node.text) <= LONGEST_HEADING and node.text[:1].isupper()
    node.prominent = is_title and stands_out
    if block.kind == "heading" and (node.label or is_title):
        node.heading = block.level
    node.indent = block.level if block.kind == "item" else 1
    return node


def _split_block(block: TextBlock) -> _LabelledText:
    if 0 < len(block.label) <= MAX_LABEL:
        return _LabelledText(block.label, block.text)
    if bullet := _LOOSE_BULLET.fullmatch(block.labelled_text):
        return _LabelledText(bullet[1], bullet[2])
    label, text = split_label(block.labelled_text)
    match = None if label else _WORD_LABEL.fullmatch(text)
    if match and text[0].isupper() and parse_label(match["label"]):
        words = match["text"] or ""
        if not words or words.isupper() or match["label"][-1] in ".,:" or block.kind == "heading":
            return _LabelledText(match["label"], words)
    return _LabelledText(label, text)


def _with_loose_labels(blocks: Sequence[TextBlock]) -> list[_LabelledText]:
    """Divides each block into its label and its text.

    An irregular label such as "2 ." or "b," is accepted only if it continues the previous label
    of its style, or the next one continues it. Otherwise it stays part of the text.
    """
    accepted_splits = [
        _LabelledText("", "") if block.rows else _split_block(block) for block in blocks
    ]
    loose_splits = [
        line if line.label else _split_loose_label(line.text) for line in accepted_splits
    ]
    last_index_by_style: dict[object, int] = {}
    for index, (label, _) in enumerate(loose_splits):
        if parsed_label := parse_label(label):
            previous_index = last_index_by_style.get(family(parsed_label.style))
            last_index_by_style[family(parsed_label.style)] = index
            if previous_index is not None and follows(label, loose_splits[previous_index].label):
                accepted_splits[previous_index] = loose_splits[previous_index]
                accepted_splits[index] = loose_splits[index]
    return accepted_splits


def _split_loose_label(text: str) -> _LabelledText:
    match = _LOOSE_LABEL.fullmatch(text)
    if match is None or re.match("Điều lệ|Quy (chế|định số)|Luật|Nghị (quyết|định)", match["text"]):
        return _LabelledText("", text)  # it cites another document's article
    initial = match["text"][0]
    is_label = initial.isupper() or (initial.isalpha() and (match["stop"] or "." in match["label"]))
    return _LabelledText(match["label"], match["text"]) if is_label else _LabelledText("", text)


def _quoted_indexes(blocks: Sequence[TextBlock]) -> Iterator[int]:
    """Yields the indexes of the blocks that continue a quotation of several paragraphs.

    Their numbers belong to the quoted document, so they are not read as labels.
    """
    start = None
    for index, block in enumerate(blocks):
        text = re.sub(r'(?<![^\s(])["”](?=[\w(])', "“", block.text).replace('"', "”")
        unclosed_quotes = text.count("“") - text.count("”")
        if unclosed_quotes > 0:
            start = index if text.startswith("“") else None
        elif unclosed_quotes < 0 and start is not None:
            yield from range(start + 1, index + 1)
            start = None
