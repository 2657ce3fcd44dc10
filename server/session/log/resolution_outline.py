"""Infers the tree of an imported or flat text from its labels, with a stack of the open lists.

A label that continues an open list closes everything inside that list's last item. Any other label
opens a list, inside the nearest item that ranks at least as high or that ends in a colon.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from enum import IntEnum, auto
from itertools import takewhile

from server.session.log.resolution import MAX_DEPTH, PartKind
from server.session.log.resolution_labels import Label, Style, follows, parse_label, readings

_CONCLUSION = re.compile(r"(Trên đây là|Trân trọng|Nghị quyết (này|(đã )?được|có hiệu lực))\b")
# These conclude the whole text too, unless it has articles: then they belong to the last one.
_FINAL_PROVISION = re.compile(
    r"Trong quá trình (\w+ ){0,4}thực hiện.*vướng mắc|(Báo cáo|Kế hoạch|Thông báo) (\w+ ){0,2}này "
)


class Rank(IntEnum):
    """The usual order of nesting, outermost first. Styles of one rank nest in either order."""

    APPENDIX = auto()
    PART = auto()
    CHAPTER = auto()
    DIVISION = auto()
    SECTION = auto()  # A., I., Điều 1., or a heading without a label
    NUMBER = auto()
    DECIMAL = auto()
    LETTER = auto()
    STAR = auto()
    PARAGRAPH = auto()
    DASH = auto()
    OTHER_BULLET = auto()


_RANKS = {
    "phụ lục": Rank.APPENDIX,
    "phần": Rank.PART,
    "chương": Rank.CHAPTER,
    "mục": Rank.DIVISION,
    "tiểu mục": Rank.DIVISION,
    "điều": Rank.SECTION,
    "*": Rank.STAR,
    "-": Rank.DASH,
}


@dataclass(slots=True, eq=False)
class Node:
    label: str
    text: str
    heading: int = 0  # its level, if the source marks it as a heading
    indent: int = 0  # its level in a list of the source
    prominent: bool = False  # a short line in bold or in capitals
    appendix: bool = False  # the heading of one
    table: bool = False
    # Set by `nest`:
    parent: "Node | None" = None
    rank: Rank = Rank.PARAGRAPH
    style: Style | None = None
    has_paragraphs: bool = False  # it, or an earlier item of its list
    above_list: bool = False  # a line without a final stop, before the first item of a list
    ambiguous: bool = False  # its number continues two lists

    @property
    def kind(self) -> PartKind:
        if self.rank > Rank.DECIMAL:
            return "paragraph"
        is_article = self.style is not None and self.style.noun == "điều"
        return "point" if is_article or self.rank > Rank.SECTION else "section"

    @property
    def introduces(self) -> bool:
        return not self.table and (self.text.endswith(":") or self.prominent or self.above_list)

    @property
    def unfinished(self) -> bool:
        return not re.search(r"[.;,!?…][”\")]?(\[\d+\])?$", self.text)

    @property
    def titles_point(self) -> bool:
        return self.rank <= Rank.DECIMAL and self.unfinished


def nest(nodes: Sequence[Node]) -> None:
    """Sets the parent and the rank of each node."""
    stack: list[Node] = []
    for at, node in enumerate(nodes):
        later = nodes[at + 1 :]
        if node.label:
            depth = _place_item(stack, node, later)
        elif node.appendix:
            depth = 0
            node.rank = Rank.APPENDIX
        elif _is_heading(stack, node, later):
            depth = _place_heading(stack, node)
            node.rank = Rank.SECTION
        else:
            opens = any(item.label and _read(item.label).number <= 1 for item in later[:1])
            node.above_list = opens and node.unfinished and node.text[0].isupper()
            depth = _place_paragraph(stack, nodes[at - 1], node, later)
        del stack[min(depth, MAX_DEPTH - 1) :]
        node.parent = stack[-1] if stack else None
        if node.rank != Rank.PARAGRAPH or node.introduces:
            stack.append(node)
        if node.rank == Rank.PARAGRAPH and node.parent:
            node.parent.has_paragraphs = True


def out_of_sequence(nodes: Sequence[Node]) -> Iterator[Node]:
    """Yields the nodes whose number skips or repeats: a slip, or a label that was not found."""
    last: dict[object, str] = {}  # by style, since numbers may run through all sections
    for node in nodes:
        if node.style is None or not (number := _read(node.label).number):
            continue
        style = family(node.style)
        before = (last.get(style, ""), last.get((style, node.parent), ""))
        begins = number == 1 and (node.style.depth or not before[1])
        if not (begins or any(follows(node.label, label) for label in before)):
            yield node
        last[style] = last[style, node.parent] = node.label


def uncertain_paragraphs(nodes: Sequence[Node]) -> Iterator[Node]:
    """Yields the paragraphs that end a list's last item, but may be about the whole list.

    They are taken as the item's own if an earlier item ends likewise, unless they end the text.
    """
    children: dict[Node | None, list[Node]] = {}
    for node in nodes:
        children.setdefault(node.parent, []).append(node)
    for siblings in children.values():
        items = [node for node in siblings if node.label and node.rank > Rank.SECTION]
        if len(items) > 1 and items[-1] is siblings[-1]:
            *earlier, last = (_added_paragraphs(item, children.get(item, [])) for item in items)
            if last and not any(earlier):
                yield last[0]
            elif nodes[-1] in last:
                yield nodes[-1]


def _added_paragraphs(item: Node, children: list[Node]) -> list[Node]:
    """The paragraphs at the end of an item that would be complete without them."""
    if children and children[0].text.startswith(("“", '"')):  # a quotation
        return []
    rest = children[1:] if item.unfinished else children
    plain = takewhile(lambda node: not (node.label or node.table or node.introduces), rest[::-1])
    return list(plain)[::-1]


def _read(label: str, after: str = "") -> Label:
    """Parses a label. All dashes are alike, and an unknown label counts as a bullet."""
    label = re.sub(r"^[–—−_]$", "-", re.sub(r"^([-+*])[).]$", r"\1", label))
    return parse_label(label, after) or Label(Style("bullet", re.sub(r"\d+", "", label)), 0)


def _rank(style: Style) -> Rank:
    if known := _RANKS.get(style.noun or style.before):
        return known
    if style.system == "bullet":
        return Rank.LETTER if style.before[:1].isalpha() else Rank.OTHER_BULLET
    if style.depth:
        return Rank.DECIMAL
    if style.before == "(":
        return Rank.LETTER
    if style.system in ("arabic", "padded"):
        return Rank.NUMBER
    return Rank.SECTION if style.case == "upper" else Rank.LETTER


def _place_item(stack: list[Node], node: Node, later: Sequence[Node]) -> int:
    """Returns how many of the open nodes contain a labelled node."""
    at = _sibling(stack, node)
    node.style = _read(node.label, "" if at is None else stack[at].label).style
    if at is not None:
        node.rank = stack[at].rank
        node.has_paragraphs = stack[at].has_paragraphs
        rivals = [other for other in _continued(stack[:at], node) if _alike(stack[other], node)]
        node.ambiguous = bool(rivals) and _alike(stack[at], node) and not _recurs(node, later)
        return at
    node.rank = _rank(node.style)
    depth = len(stack)
    while depth and not _contains(stack[depth - 1], node):
        depth -= 1
    return depth


def _recurs(node: Node, later: Sequence[Node]) -> bool:
    """Whether the number comes again before its list restarts, and so continues the outer list."""
    number = _read(node.label).number
    numbers = (_read(other.label).number for other in later if _same_list(node, other))
    return next((found for found in numbers if found <= number), 0) == number


def _contains(outer: Node, first: Node) -> bool:
    """Whether a new list, which begins with `first`, lies within an open node."""
    if outer.rank <= first.rank:
        return True
    is_preamble = outer.parent is None and first.rank <= Rank.NUMBER
    has_own_list = outer.rank == Rank.PARAGRAPH and first.rank == Rank.STAR
    return outer.introduces and first.rank > Rank.SECTION and not (is_preamble or has_own_list)


def _continued(stack: list[Node], node: Node) -> list[int]:
    label = _read(node.label)
    return [
        at
        for at, old in enumerate(stack)
        if label.number and follows(node.label, old.label) and _read(old.label).outer == label.outer
    ]


def _same_list(old: Node, new: Node) -> bool:
    if old.style is None or not new.label:
        return False
    usual = [label for label in readings(new.label) if label.number < 50][:1]
    options = {family(label.style) for label in (*usual, _read(new.label, old.label))}
    return family(old.style) in options


def family(style: Style) -> tuple[object, ...]:
    """Like `Style.level`, but equal for all alphabets, and for all labels with the same noun."""
    system, *rest = style.level
    letters = system in ("vietnamese", "latin", "common_letters")
    return (style.noun,) if style.noun else ("letters" if letters else system, *rest)


def _likeness(old: Node, new: Node) -> tuple[bool, ...]:
    same_punctuation = _read(old.label).style.after == _read(new.label).style.after
    return same_punctuation, old.heading == new.heading, old.indent == new.indent


def _alike(old: Node, new: Node) -> bool:
    return all(_likeness(old, new))


def _sibling(stack: list[Node], node: Node) -> int | None:
    """Returns the place in the stack of the previous item of a node's list, if it has one."""
    continued = _continued(stack, node)
    places = continued or [at for at, old in enumerate(stack) if _same_list(old, node)]
    if not places:
        return None
    at = max(places, key=lambda place: (_likeness(stack[place], node), place))
    old = stack[at]
    label = _read(node.label)
    if continued or label.number > 1 or label.outer or old.rank <= Rank.SECTION:
        return at
    if label.number:
        opens_list = stack[-1].introduces or not _alike(old, node)
    else:
        opens_list = node.indent > old.indent and old.unfinished
    return None if opens_list else at


def _is_heading(stack: list[Node], node: Node, later: Sequence[Node]) -> bool:
    """Whether a line is a heading by its style, or stands out above a list of points."""
    if node.heading:
        return True
    in_section = any(old.label and old.rank == Rank.SECTION for old in stack)
    before_points = bool(later) and bool(re.fullmatch(r"1\W*", later[0].label))
    return node.prominent and before_points and not in_section


def _place_heading(stack: list[Node], node: Node) -> int:
    above = (
        depth
        for depth, old in enumerate(stack, 1)
        if old.rank < Rank.SECTION or 0 < old.heading < (node.heading or MAX_DEPTH)
        if old.rank <= Rank.SECTION or node.heading
    )
    return max(above, default=0)


def _concludes(stack: list[Node], node: Node) -> bool:
    in_article = any(old.style and old.style.noun == "điều" for old in stack)
    return bool(
        _CONCLUSION.match(node.text) or (not in_article and _FINAL_PROVISION.match(node.text))
    )


def _place_paragraph(stack: list[Node], previous: Node, node: Node, later: Sequence[Node]) -> int:
    """A paragraph continues the last item, unless it follows the end of a list of sub-items."""
    item = next((other for other in later if other.label), None)
    is_first = stack and stack[-1].titles_point and stack[-1] is previous
    if item is None and _concludes(stack, node) and not is_first:
        return 0
    introduced = later[0] if node.introduces and later and later[0].label else None
    if introduced and _read(introduced.label).number <= 1:  # it stands above a list that restarts
        same = (at for at, old in enumerate(stack) if _same_list(old, introduced))
        at = max(same, default=None)
        if at is not None and _alike(stack[at], introduced):
            has_lead_in = at > 0 and stack[at - 1].rank == Rank.PARAGRAPH
            stack = stack[:at] if has_lead_in or not stack[at].titles_point else stack
        item = None
    if item and not _read(item.label).number:  # bullets restart under a heading or a lead-in
        lead_in = [node, *later][later.index(item)]
        item = None if node.prominent or lead_in.introduces else item
    goes_on = _sibling(stack, item) if item else None
    for depth in range(len(stack), 0, -1):
        old = stack[depth - 1]
        if old.rank == Rank.PARAGRAPH:
            holds = node.table or (old.prominent and not node.prominent)
        else:
            is_title = old.introduces or (old.rank <= Rank.STAR and old.unfinished)
            holds = old.rank <= Rank.DECIMAL or is_title or old.has_paragraphs
        if holds or goes_on == depth - 1:
            return depth
    return 0
