"""Which system notices are folded under a heading, and how the command line is named in them."""

from datetime import UTC, datetime

import pytest

from server.base.texts import catalogue, say
from server.notebook.notices.grouping import group_headings
from server.notebook.notices.wording import notice_text
from server.store.tables.messages import NoticeRow
from voting.translatable import translate

NOW = datetime(2026, 11, 2, tzinfo=UTC)


def stored(id_: str, code: str, seen_at: datetime | None = None) -> NoticeRow:
    return NoticeRow(id=id_, account_id="a", code=code, params={}, created_at=NOW, seen_at=seen_at)


def test_only_unread_likes_with_a_heading_are_folded() -> None:
    rows = [
        stored("first", "ruling_received"),
        stored("second", "ruling_received"),
        stored("read", "ruling_received", NOW),
        stored("alone", "rule_changed"),
        stored("warning", "passkey_copied"),
        stored("another warning", "passkey_copied"),
    ]
    heading = "2 quy định bắt buộc của cấp trên"
    assert group_headings(rows) == {"first": heading, "second": heading}


def test_no_notice_that_asks_for_a_check_has_a_heading() -> None:
    texts = catalogue()
    folded = [code.replace("_group", "", 1) for code in texts if code.startswith("notice_group.")]
    assert folded
    assert not [code for code in folded if "Nếu" in texts[code] or "ngay" in texts[code]]


@pytest.mark.parametrize("author", ["", str(say("pair.command_line"))])
@pytest.mark.parametrize("code", ["others_peer_key", "given_invitation"])
def test_the_command_line_is_no_comrade(code: str, author: str) -> None:
    text = notice_text(code, {"by": author, "peer": "Đảng ủy xã", "fingerprint": "1234"})
    assert "người dùng dòng lệnh" in text.lower()
    assert "đồng chí người dùng" not in text.lower()
    assert "A command-line user" in translate(text, "en")
