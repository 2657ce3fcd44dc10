"""Finds the label and the role of each paragraph of an imported text, before it is nested."""

import re
from collections.abc import Iterator, Sequence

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


def nodes_of(blocks: Sequence[TextBlock], *, appendix: bool) -> list[Node]:
    """Returns a node for each block. The lines of one heading share one."""
    nodes: list[Node] = []
    quoted = set(_quoted(blocks))
    labelled = _with_loose_labels(blocks)
    enacting = next((at for at, b in enumerate(blocks) if _enacts(b) and not appendix), -1)
    enumerates = any(block.text.startswith("Thứ nhất") for block in blocks)
    for at, block in enumerate(blocks):
        node = Node("", block.labelled_text, table=bool(block.rows))
        is_weekday = node.text.lower().startswith("thứ ") and not enumerates  # or "secondly"
        if not (block.rows or at in quoted or is_weekday):
            node = _node(block, *labelled[at])
        if node.label[:1].isalnum():
            enacting = -1
        is_preamble = at <= enacting or _enacts(block) or SALUTATION.match(node.text)
        if not node.label and (is_preamble or (nodes and _is_lead_in(nodes[-1], node))):
            node.heading = 0
            node.prominent = False
        is_title = not (node.label or node.table) and _may_be_title(node)
        if is_title and nodes and _continues_heading(nodes[-1], node, blocks[at + 1 : at + 2]):
            nodes[-1].text = f"{nodes[-1].text} {node.text}".strip()
            node = nodes[-1]
        elif is_title:
            opens = appendix and not nodes and (node.prominent or node.heading > 0)
            if nodes and nodes[0].appendix:  # the next of several forms
                opens = all(n.text.upper().startswith("MẪU SỐ") for n in (nodes[0], node))
            node.appendix = opens or node.text.startswith("PHỤ LỤC") or node.text == "Phụ lục"
        nodes.append(node)
    return nodes


def _is_lead_in(above: Node, line: Node) -> bool:
    """Whether a line opens the text of a numbered heading, and only kept that heading's style."""
    return bool(above.label) and above.heading == line.heading > 0 and line.text.endswith(":")


def _may_be_title(line: Node) -> bool:
    return line.unfinished or (line.text.isupper() and line.text.endswith(","))


def _continues_heading(heading: Node, line: Node, following: Sequence[TextBlock]) -> bool:
    """Whether a line is the title of a bare label, or the next line of a title."""
    wraps = heading.prominent and not heading.label and line.text[:1].islower()
    if wraps or not heading.text:
        return True
    capitals = all(
        n.text.isupper() and ":" not in n.text and _may_be_title(n) for n in (heading, line)
    )
    heads_list = any(0 < len(_labelled(block)[0]) <= 2 for block in following)
    if not capitals or heads_list or heading.appendix or line.text.startswith("PHỤ LỤC"):
        return False
    if heading.label:
        return bool(_WORD_LABEL.fullmatch(heading.label))
    return heading.heading == line.heading > 0


def _enacts(block: TextBlock) -> bool:
    return bool(_ENACTS.fullmatch(fold_for_matching(block.text[-40:])))


def _node(block: TextBlock, label: str, text: str) -> Node:
    node = Node(label, text)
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
    if bullet := _LOOSE_BULLET.fullmatch(block.labelled_text):
        return bullet[1], bullet[2]
    label, text = split_label(block.labelled_text)
    match = None if label else _WORD_LABEL.fullmatch(text)
    if match and text[0].isupper() and parse_label(match["label"]):
        words = match["text"] or ""
        if not words or words.isupper() or match["label"][-1] in ".,:" or block.kind == "heading":
            return match["label"], words
    return label, text


def _with_loose_labels(blocks: Sequence[TextBlock]) -> list[tuple[str, str]]:
    """Divides each block into label and words. A loose label counts within a sequence."""
    plain = [("", "") if block.rows else _labelled(block) for block in blocks]
    loose = [(label, text) if label else _loosely_labelled(text) for label, text in plain]
    last: dict[object, int] = {}  # by style
    for at, (label, _) in enumerate(loose):
        if parsed := parse_label(label):
            before = last.get(family(parsed.style))
            last[family(parsed.style)] = at
            if before is not None and follows(label, loose[before][0]):
                plain[before] = loose[before]
                plain[at] = loose[at]
    return plain


def _loosely_labelled(text: str) -> tuple[str, str]:
    match = _LOOSE_LABEL.fullmatch(text)
    if match is None or re.match("Điều lệ|Quy (chế|định số)|Luật|Nghị (quyết|định)", match["text"]):
        return "", text  # it cites another document's article
    initial = match["text"][0]
    marked = initial.isupper() or (initial.isalpha() and (match["stop"] or "." in match["label"]))
    return (match["label"], match["text"]) if marked else ("", text)


def _quoted(blocks: Sequence[TextBlock]) -> Iterator[int]:
    """Yields the places within quotations of several paragraphs, whose numbers are not ours."""
    start = None
    for at, block in enumerate(blocks):
        text = re.sub(r'(?<![^\s(])["”](?=[\w(])', "“", block.text).replace('"', "”")
        opened = text.count("“") - text.count("”")
        if opened > 0:
            start = at if text.startswith("“") else None
        elif opened < 0 and start is not None:
            yield from range(start + 1, at + 1)
            start = None
