"""Members' comments on a draft, from the opening to the minutes."""

from typing import Any

import pytest

from server.session.law.context import CommentFact
from server.session.log import events
from tests.support.drafting import LABOUR, adopt, circulated, holds, seen, words
from tests.support.meeting import Meeting

QUESTION = "Ai giữ tiền?"


def commented() -> Meeting:
    """Returns a session at its draft, with three comments. The author of c1 is absent."""
    m = circulated()
    m.comments = {
        "c1": CommentFact("i2", "p06", "Đảng viên 06", LABOUR),
        "c2": CommentFact("i2", "p04", "Đảng viên 04", QUESTION),
        "c3": CommentFact("i2", "p05", "Đảng viên 05", "Nên hoãn."),
        "without-draft": CommentFact("i1", "p05"),
    }
    return m.gather("p02", "p03", "p04", "p05").open().roll_call().to_items().to_vote()


def proposal(m: Meeting, comment: str, person: str | None = None) -> dict[str, Any]:
    change = {"action": "change", "part": "levy", "text": LABOUR}
    return {**seen(m), **change, "comment": comment, "person": person}


def test_absent_members_comment_is_accepted_and_the_minutes_count_every_comment() -> None:
    m = commented()
    m.give("p01", "propose-amendment", **proposal(m, "c1", "p06"))
    assert words(m.give("p01", "take-amendment", amendment="a1"), "levy") == LABOUR
    for answer in ("answered", "declined"):
        m.give("p03", "answer-comment", item="i2", comment="c3", answer=answer)
    minutes = adopt(m).to_close().state.minutes_text
    assert "1 được chuyển thành đề nghị sửa, 1 không tiếp thu, 1 chưa trả lời." in minutes
    assert "dựa trên góp ý gửi trước hội nghị. Đồng chí Đảng viên 01 ghi giúp." in minutes
    assert not any(QUESTION in entry.body for entry in m.entries)
    holds(m)


def test_chair_is_warned_before_the_vote_until_every_comment_is_answered() -> None:
    m = commented()
    for comment in ("c1", "c3"):
        m.give("p01", "answer-comment", item="i2", comment=comment, answer="declined")
    warning = m.refused("p01", "put-draft", **seen(m), warn=True).reason
    assert "Còn 1 góp ý" in warning
    assert QUESTION in warning
    assert "Đảng viên 06" not in warning
    m.give("p01", "answer-comment", item="i2", comment="c2", answer="answered")
    assert m.give("p01", "put-draft", **seen(m), warn=True).state.pending


@pytest.mark.parametrize(
    ("actor", "comment", "person", "code"),
    [
        ("p04", "c2", None, "comment_is_amendment"),
        ("p04", "c3", None, "comment_of_another"),
        ("p04", "c3", "p05", "not_chair_or_secretary"),
        ("p01", "c3", "p06", "comment_of_another"),
        ("p01", "without-draft", "p05", "comment_unknown"),
    ],
)
def test_comment_becomes_one_amendment_in_its_authors_name(
    actor: str, comment: str, person: str | None, code: str
) -> None:
    m = commented()
    m.give("p04", "propose-amendment", **proposal(m, "c2"))
    assert m.refused(actor, "propose-amendment", **proposal(m, comment, person)).code == code


def test_session_of_law_2_logs_no_comments(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(events, "LAW", 2)
    assert "comments-received" not in {entry.type for entry in commented().entries}
