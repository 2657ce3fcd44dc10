"""A session with tasks, petitions, steps, corrected notes and a score."""

from server.session.log.events import AnswerLine, TaskLine
from tests.support.meeting import AGENDA, DUE_NOTICE, Meeting, convened

BROUGHT = tuple(
    TaskLine(
        id=f"s0:t{n}",
        member_id="member4",
        name="Đảng viên 04",
        text=text,
        due=due,
        given_on="2026-11-03",
    )
    for n, text, due in (
        (1, "Sửa mương", "2026-11-30"),
        (2, "Lập danh sách hộ nghèo", "2026-12-03"),
        (3, "Trồng cây", "2027-02-01"),
    )
)
ANSWER = AnswerLine(id="s0:k1", text="Cấp xi măng", answer="Cấp 5 tấn trong tháng 12")
TASK = {"person": "p05", "text": "Vận động làm đường", "due": "2026-12-25"}


def at_work() -> Meeting:
    """Returns a session at item 1, with tasks and an answer carried over from the last one."""
    m = Meeting(convened(items=AGENDA[:2], tasks=BROUGHT, answers=(ANSWER,)), notice=DUE_NOTICE)
    return m.gather().open().roll_call().to_items().item("i1")


def concluded() -> Meeting:
    """Returns a concluded session that ran 80 minutes plus a recess of 20.

    Two of six members spoke, and one of two due tasks is done.
    """
    m = at_work().give("p03", "review-task", task="s0:t1", outcome="done", result="Xong 200 m")
    m.give("p03", "review-task", task="s0:t2", outcome="ongoing", due="2026-12-20")
    m.give("p01", "begin-step", item="i1", step="self_criticism")
    m.give("p01", "give-floor", person="p04").wait(80 * 60)
    for text in ("Còn chậm ba ngày", "Ghi nhầm"):
        m.give("p03", "note", item="i1", person="p04", kind="self_criticism", text=text)
    m.give("p03", "correct-note", note="n1", text="Còn chậm hai ngày")
    m.give("p03", "correct-note", note="n2", text="")
    m.give("p01", "recess").wait(20 * 60).give("p01", "resume")
    m.give("p01", "finish-item", item="i1").item("i2")
    m.voted(p01="approve", p02="approve", p03="approve").give("p01", "finish-item", item="i2")
    m.give("p05", "reserve-opinion", item="i2", text="Hạn quá gấp")
    m.give("p03", "give-task", **TASK | {"text": "Ghi nhầm"}).give(
        "p03", "withdraw-task", task="t1"
    )
    m.give("p01", "give-task", **TASK, motion="m1").give("p03", "petition", text="Ghi nhầm")
    m.give("p03", "withdraw-petition", petition="k1")
    m.give("p03", "petition", person="p04", text="Sửa cầu treo")
    return m.give("p01", "conclude", text="")


def full_marks(m: Meeting) -> dict[str, int]:
    return {line.key: line.most for line in m.view("p01").work.sheet if not line.whole}


def worked() -> Meeting:
    m = concluded()
    m.give("p03", "claim-score", points=full_marks(m)).give("p01", "agree-score", total=82)
    m.give("p01", "read-minutes").give("p01", "agree-minutes", minutes_hash=m.state.minutes_hash)
    return m.give("p01", "close")
