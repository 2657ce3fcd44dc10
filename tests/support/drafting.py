"""A session whose second item has a draft resolution."""

from dataclasses import asdict, replace
from typing import Any

from server.session.law.context import CommentFact
from server.session.law.drafts import circulate
from server.session.log.resolution import DraftTask, Part, ResolutionText, with_part
from server.session.log.resolution_tree import with_addition
from tests.support.hall import Hall
from tests.support.meeting import Meeting, convened, meeting

LEVY = "Mỗi đảng viên góp 500.000 đồng làm đường ống."
LABOUR = "Mỗi đảng viên góp 2 ngày công làm đường ống."
TEXT = ResolutionText(
    "Nghị quyết tháng 12",
    (
        Part("pipe", "point", "Lắp xong 400 m ống nước cho khu Nà Lúa."),
        Part("levy", "point", LEVY),
        Part("canal", "point", "Sửa xong mương đầu bản. Giao đồng chí Đảng viên 05 phụ trách."),
    ),
    (
        DraftTask("t-pipe", "p04", "Mua ống nước", "2026-12-20"),
        DraftTask("t-youth", None, "Chi đoàn dọn vệ sinh hằng tuần", None),
    ),
)


def circulated(text: ResolutionText = TEXT, **settings: Any) -> Meeting:
    m = meeting(**settings)
    m.append(circulate(m.state, "p01", "i2", text), "p01")
    return m


def at_draft(text: ResolutionText = TEXT, **settings: Any) -> Meeting:
    """Returns a session with everybody present, at item 2 and version 1 of its draft."""
    return circulated(text, **settings).gather().open().roll_call().to_items().to_vote()


def at_flat_draft(text: ResolutionText) -> Meeting:
    """Like `at_draft`, in a session convened under law 2."""
    m = Meeting(replace(convened(), law=2))
    m.append(circulate(m.state, "p01", "i2", text), "p01")
    return m.gather().open().roll_call().to_items().to_vote()


def current(m: Meeting) -> ResolutionText:
    return m.state.drafts["i2"].current.text


def words(m: Meeting, part: str) -> str | None:
    point = current(m).part(part)
    return point and point.text


def holds(m: Meeting) -> None:
    """Asserts that the verifier, a replay and the independent count all accept the log."""
    Hall.holds(m)


def seen(m: Meeting) -> dict[str, Any]:
    """Returns the command fields that name the draft's item and current version."""
    return {"item": "i2", "version": m.state.drafts["i2"].current.number}


def edited(m: Meeting, part: str, words: str) -> dict[str, Any]:
    """Returns the arguments of an `edit-draft` command that sets one point's text."""
    text = current(m)
    if old_part := text.part(part):
        text = with_part(text, replace(old_part, text=words))
    else:
        text = with_addition(text, Part(part, "point", words), None)
    return {**seen(m), "text": asdict(text)}


def with_task(m: Meeting, **change: Any) -> dict[str, Any]:
    task = replace(TEXT.tasks[0], **change)
    return {**seen(m), "text": asdict(replace(current(m), tasks=(task,)))}


def amend(m: Meeting, person: str = "p04", part: str = "levy", text: str = LABOUR) -> Meeting:
    return m.give(person, "propose-amendment", **seen(m), action="change", part=part, text=text)


def proposed(m: Meeting, action: str, part: str | None, by: str = "p04", **body: Any) -> Meeting:
    return m.give(by, "propose-amendment", **seen(m), action=action, part=part, **body)


def taken(m: Meeting, action: str, part: str | None, **body: Any) -> Meeting:
    """Proposes an amendment, which the chair accepts."""
    name = proposed(m, action, part, **body).state.drafts["i2"].amendments[-1].id
    return m.give("p01", "take-amendment", amendment=name)


def decide(m: Meeting, passes: bool) -> Meeting:
    """Casts three ballots for or against the open motion, closes the vote and announces it."""
    assert m.state.pending
    motion = m.state.pending.id
    for person in ("p01", "p02", "p03"):
        m.cast(person, "approve" if passes else "disapprove", motion)
    return m.give("p01", "close-vote", motion=motion).give("p01", "announce", motion=motion)


def adopt(m: Meeting) -> Meeting:
    return decide(m.give("p01", "put-draft", **seen(m)), passes=True)


def debated() -> Meeting:
    """Returns a session whose log has every kind of draft event, up to adopting version 6."""
    m = circulated()
    m.append(circulate(m.state, "p01", "i1", replace(TEXT, title="Gửi nhầm")), "p01")
    m.append(circulate(m.state, "p01", "i1", None), "p01")
    m.comments = {"c1": CommentFact("i2", "p05")}
    m.gather().open().roll_call().to_items().to_vote()
    m.give("p03", "answer-comment", item="i2", comment="c1", answer="answered")
    amend(m, "p05", "pipe", "Lắp xong 300 m ống nước.").give(
        "p03", "take-amendment", amendment="a1"
    )
    m.give("p01", "restore-part", **seen(m), part="pipe")
    m.give("p06", "propose-amendment", **seen(m), action="add", part="canal", text="Trồng cây.")
    m.give("p06", "withdraw-amendment", amendment="a2")
    decide(amend(m).give("p01", "put-amendment", amendment="a3"), passes=True)
    decide(m.give("p01", "put-point", **seen(m), part="canal"), passes=False)
    m.give(
        "p03",
        "edit-draft",
        **edited(m, "visit", "Thăm hộ nghèo:\n- Bản trên;\n- Bản dưới."),
        asked_by="p02",
    )
    return adopt(m)
