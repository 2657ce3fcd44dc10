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
# A reading of a label as this number or a higher one is unlikely, such as "L" as Roman 50.
_UNUSUAL_ITEM_NUMBER = 50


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
    appendix: bool = False  # whether the line is the heading of an appendix
    table: bool = False
    # Set by `nest`:
    parent: Node | None = None
    rank: Rank = Rank.PARAGRAPH
    style: Style | None = None
    has_paragraphs: bool = False  # whether this item or an earlier one of its list has any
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
    """Sets the parent and the rank of each node.

    The stack holds the open nodes, outermost first: those that can still get children. For "I.",
    "1.", "a)", "2.", the stack is [I., 1., a)] when "2." arrives. That label continues "1.", so the
    stack is cut to [I.], and "I." becomes its parent.
    """
    stack: list[Node] = []
    for index, node in enumerate(nodes):
        later_nodes = nodes[index + 1 :]
        if node.label:
            depth = _place_item(stack, node, later_nodes)
        elif node.appendix:
            depth = 0
            node.rank = Rank.APPENDIX
        elif _is_heading(stack, node, later_nodes):
            depth = _place_heading(stack, node)
            node.rank = Rank.SECTION
        else:
            precedes_first_item = any(
                item.label and _parse(item.label).number <= 1 for item in later_nodes[:1]
            )
            node.above_list = precedes_first_item and node.unfinished and node.text[0].isupper()
            depth = _place_paragraph(stack, nodes[index - 1], node, later_nodes)
        del stack[min(depth, MAX_DEPTH - 1) :]
        node.parent = stack[-1] if stack else None
        if node.rank != Rank.PARAGRAPH or node.introduces:
            stack.append(node)
        if node.rank == Rank.PARAGRAPH and node.parent:
            node.parent.has_paragraphs = True


def out_of_sequence(nodes: Sequence[Node]) -> Iterator[Node]:
    """Yields the nodes whose number skips or repeats: a slip, or a label that was not found."""
    last_labels: dict[object, str] = {}  # by style, since numbers may run through all sections
    for node in nodes:
        if node.style is None or not (number := _parse(node.label).number):
            continue
        style = family(node.style)
        previous_labels = (last_labels.get(style, ""), last_labels.get((style, node.parent), ""))
        begins_list = number == 1 and (node.style.depth or not previous_labels[1])
        if not (begins_list or any(follows(node.label, label) for label in previous_labels)):
            yield node
        last_labels[style] = last_labels[style, node.parent] = node.label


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
            *earlier_endings, last_ending = (
                _added_paragraphs(item, children.get(item, [])) for item in items
            )
            if last_ending and not any(earlier_endings):
                yield last_ending[0]
            elif nodes[-1] in last_ending:
                yield nodes[-1]


def _added_paragraphs(item: Node, children: list[Node]) -> list[Node]:
    """The paragraphs at the end of an item that would be complete without them."""
    if children and children[0].text.startswith(("“", '"')):  # a quotation
        return []
    candidates = children[1:] if item.unfinished else children
    trailing_paragraphs = takewhile(
        lambda node: not (node.label or node.table or node.introduces), candidates[::-1]
    )
    return list(trailing_paragraphs)[::-1]


def _parse(label: str, previous_label: str = "") -> Label:
    """Parses a label. All dashes are alike, and an unknown label counts as a bullet."""
    label = re.sub(r"^[–—−_]$", "-", re.sub(r"^([-+*])[).]$", r"\1", label))
    return parse_label(label, previous_label) or Label(
        Style("bullet", re.sub(r"\d+", "", label)), 0
    )


def _rank(style: Style) -> Rank:
    if fixed_rank := _RANKS.get(style.noun or style.before):
        return fixed_rank
    if style.system == "bullet":
        return Rank.LETTER if style.before[:1].isalpha() else Rank.OTHER_BULLET
    if style.depth:
        return Rank.DECIMAL
    if style.before == "(":
        return Rank.LETTER
    if style.system in ("arabic", "padded"):
        return Rank.NUMBER
    return Rank.SECTION if style.case == "upper" else Rank.LETTER


def _place_item(stack: list[Node], node: Node, later_nodes: Sequence[Node]) -> int:
    """Returns how many of the open nodes contain a labelled node."""
    position = _sibling_position(stack, node)
    node.style = _parse(node.label, "" if position is None else stack[position].label).style
    if position is not None:
        node.rank = stack[position].rank
        node.has_paragraphs = stack[position].has_paragraphs
        rivals = [
            rival
            for rival in _continued_positions(stack[:position], node)
            if _are_alike(stack[rival], node)
        ]
        node.ambiguous = (
            bool(rivals) and _are_alike(stack[position], node) and not _recurs(node, later_nodes)
        )
        return position
    node.rank = _rank(node.style)
    depth = len(stack)
    while depth and not _contains(stack[depth - 1], node):
        depth -= 1
    return depth


def _recurs(node: Node, later_nodes: Sequence[Node]) -> bool:
    """Whether the number comes again before its list restarts, and so continues the outer list."""
    number = _parse(node.label).number
    numbers = (_parse(other.label).number for other in later_nodes if _is_same_list(node, other))
    return next((later_number for later_number in numbers if later_number <= number), 0) == number


def _contains(outer: Node, first: Node) -> bool:
    """Whether a new list, which begins with `first`, lies within an open node."""
    if outer.rank <= first.rank:
        return True
    is_preamble = outer.parent is None and first.rank <= Rank.NUMBER
    has_own_list = outer.rank == Rank.PARAGRAPH and first.rank == Rank.STAR
    return outer.introduces and first.rank > Rank.SECTION and not (is_preamble or has_own_list)


def _continued_positions(stack: list[Node], node: Node) -> list[int]:
    """Returns the stack positions of the items whose number the node's number directly follows."""
    label = _parse(node.label)
    return [
        position
        for position, open_node in enumerate(stack)
        if label.number
        and follows(node.label, open_node.label)
        and _parse(open_node.label).outer == label.outer
    ]


def _is_same_list(open_node: Node, node: Node) -> bool:
    if open_node.style is None or not node.label:
        return False
    usual_reading = [
        label for label in readings(node.label) if label.number < _UNUSUAL_ITEM_NUMBER
    ][:1]
    families = {
        family(label.style) for label in (*usual_reading, _parse(node.label, open_node.label))
    }
    return family(open_node.style) in families


def family(style: Style) -> tuple[object, ...]:
    """Like `Style.level`, but equal for all alphabets, and for all labels with the same noun."""
    system, *other_traits = style.level
    is_alphabetic = system in ("vietnamese", "latin", "common_letters")
    return (style.noun,) if style.noun else ("letters" if is_alphabetic else system, *other_traits)


def _likeness(open_node: Node, node: Node) -> tuple[bool, ...]:
    """Compares punctuation, heading level and indent, in order of their weight as evidence."""
    same_punctuation = _parse(open_node.label).style.after == _parse(node.label).style.after
    return same_punctuation, open_node.heading == node.heading, open_node.indent == node.indent


def _are_alike(open_node: Node, node: Node) -> bool:
    return all(_likeness(open_node, node))


def _sibling_position(stack: list[Node], node: Node) -> int | None:
    """Returns the place in the stack of the previous item of a node's list, if it has one."""
    continued_positions = _continued_positions(stack, node)
    places = continued_positions or [
        position for position, open_node in enumerate(stack) if _is_same_list(open_node, node)
    ]
    if not places:
        return None
    position = max(places, key=lambda place: (_likeness(stack[place], node), place))
    open_node = stack[position]
    label = _parse(node.label)
    if continued_positions or label.number > 1 or label.outer or open_node.rank <= Rank.SECTION:
        return position
    if label.number:
        opens_list = stack[-1].introduces or not _are_alike(open_node, node)
    else:
        opens_list = node.indent > open_node.indent and open_node.unfinished
    return None if opens_list else position


def _is_heading(stack: list[Node], node: Node, later_nodes: Sequence[Node]) -> bool:
    """Whether a line is a heading by its style, or stands out above a list of points."""
    if node.heading:
        return True
    in_section = any(open_node.label and open_node.rank == Rank.SECTION for open_node in stack)
    before_points = bool(later_nodes) and bool(re.fullmatch(r"1\W*", later_nodes[0].label))
    return node.prominent and before_points and not in_section


def _place_heading(stack: list[Node], node: Node) -> int:
    enclosing_depths = (
        depth
        for depth, open_node in enumerate(stack, 1)
        if open_node.rank < Rank.SECTION or 0 < open_node.heading < (node.heading or MAX_DEPTH)
        if open_node.rank <= Rank.SECTION or node.heading
    )
    return max(enclosing_depths, default=0)


def _concludes(stack: list[Node], node: Node) -> bool:
    in_article = any(open_node.style and open_node.style.noun == "điều" for open_node in stack)
    return bool(
        _CONCLUSION.match(node.text) or (not in_article and _FINAL_PROVISION.match(node.text))
    )


def _place_paragraph(
    stack: list[Node], previous: Node, node: Node, later_nodes: Sequence[Node]
) -> int:
    """Returns how many of the open nodes contain a paragraph that has no label.

    A paragraph continues the last item, unless it follows the end of a list of sub-items.
    """
    next_item = next((other for other in later_nodes if other.label), None)
    follows_title = stack and stack[-1].titles_point and stack[-1] is previous
    if next_item is None and _concludes(stack, node) and not follows_title:
        return 0
    if _introduces_new_list(node, later_nodes):
        return _paragraph_depth(_close_previous_list(stack, later_nodes[0]), node, None)
    if next_item is None or _restarts_bullets(node, next_item, later_nodes):
        return _paragraph_depth(stack, node, None)
    return _paragraph_depth(stack, node, _sibling_position(stack, next_item))


def _introduces_new_list(node: Node, later_nodes: Sequence[Node]) -> bool:
    """Whether the paragraph is a lead-in, directly followed by a bullet or an item numbered 1."""
    if not (node.introduces and later_nodes and later_nodes[0].label):
        return False
    return _parse(later_nodes[0].label).number <= 1


def _close_previous_list(stack: list[Node], first_item: Node) -> list[Node]:
    """Returns the stack without the open list that a new list of the same style replaces."""
    positions = (index for index, item in enumerate(stack) if _is_same_list(item, first_item))
    position = max(positions, default=None)
    if position is None or not _are_alike(stack[position], first_item):
        return stack
    has_lead_in = position > 0 and stack[position - 1].rank == Rank.PARAGRAPH
    if has_lead_in or not stack[position].titles_point:
        return stack[:position]
    return stack


def _restarts_bullets(node: Node, next_item: Node, later_nodes: Sequence[Node]) -> bool:
    """Whether the next item is a bullet that begins a new list under a heading or a lead-in."""
    if _parse(next_item.label).number:
        return False
    line_before_item = [node, *later_nodes][later_nodes.index(next_item)]
    return node.prominent or line_before_item.introduces


def _paragraph_depth(stack: list[Node], node: Node, continued_position: int | None) -> int:
    """Returns the depth of the innermost open node that takes the paragraph, or 0 if none does.

    `continued_position` is the stack position of an item whose list goes on after the paragraph.
    Such an item always takes it.
    """
    for depth in range(len(stack), 0, -1):
        if _takes_paragraph(stack[depth - 1], node) or continued_position == depth - 1:
            return depth
    return 0


def _takes_paragraph(open_node: Node, paragraph: Node) -> bool:
    if open_node.rank == Rank.PARAGRAPH:
        return paragraph.table or (open_node.prominent and not paragraph.prominent)
    is_title = open_node.introduces or (open_node.rank <= Rank.STAR and open_node.unfinished)
    return open_node.rank <= Rank.DECIMAL or is_title or open_node.has_paragraphs
