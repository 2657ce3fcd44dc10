"""Sessions whose first item has a prepared text."""

from typing import Any

from server.session.law.item_texts import as_tree, prepare_text
from server.session.log.item_texts import parts_hash
from server.session.log.resolution import Part
from tests.support.meeting import Meeting, meeting

REPORT = (
    Part("a", "paragraph", "Bản đã cày ải 18 ha ruộng.", label=""),
    Part("b", "paragraph", "Còn hai việc chưa xong:", label=""),
    Part("c", "point", "Sửa mương đầu bản.", parent="b", label="-"),
    Part("d", "point", "Lắp ống nước khu trên.", parent="b", label="-"),
)


def prepare(m: Meeting, parts: tuple[Part, ...] = REPORT, item: str = "i1") -> Meeting:
    tree = as_tree(parts)
    m.append(prepare_text(m.state, "p01", item, parts_hash(tree)), "p01")
    m.texts[item] = tree
    return m


def at_text(**settings: Any) -> Meeting:
    """The first item has started, and its text has not been entered."""
    return prepare(meeting(**settings)).gather().open().roll_call().to_items().item("i1")
