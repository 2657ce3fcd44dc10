"""The minutes say of an item without content only what the log knows."""

from tests.support.meeting import meeting
from tests.support.sealed import sealed_texts

DONE = "Chủ trì ghi nhận đã xong mục này; không có ý kiến hay kết luận nào được ghi."


def test_item_that_was_finished_without_notes_is_stated_as_done() -> None:
    m = meeting().gather().open().roll_call().to_items()
    m.give("p01", "start-item", item="i1").wait(300).give("p01", "finish-item", item="i1")
    minutes, _ = sealed_texts(m.give("p01", "abandon", reason="Mất điện"))
    assert minutes.count(DONE) == 1
    assert "Không có ghi chép" not in minutes
