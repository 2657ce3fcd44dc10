"""The month and the summary of a round, from logs that a cell's server could also forge."""

from dataclasses import asdict, replace
from datetime import timedelta

import pytest

from server.documents.reports.bundle import log_as_jsonl
from server.federation.protocol.formats import formats_of_log, own_formats
from server.meeting.followup.calendar import CalendarSession, calendar_duties
from server.meeting.rounds.summary import GroupSession, summarise_round
from server.oversight.verdict.other_sessions import RelatedSessions, check_against_other_sessions
from server.session.law.convened import require_convenable
from server.session.law.drafts import circulate
from server.session.log.events_convened import LAW, Convened, GroupLine, RoundLine
from server.verify.chain import read_log
from server.verify.findings import Findings
from tests.support import drafting
from tests.support.desk import Desk
from tests.support.drafting import LABOUR, LEVY, TEXT, adopt, amend, decide, proposed, seen, taken
from tests.support.meeting import AGENDA, START, Meeting, convened, refusal_code
from tests.support.rounds import grouped_cell
from tests.support.sealed import sealed_texts
from voting.rules import rules_at

A, B = (GroupLine(name, name, tuple(f"{name}{n}" for n in range(25))) for name in "AB")


def first(group: str, people: str = "", groups=(A, B), ruled=True, size=8) -> Convened:
    items = tuple(replace(item, decision="ordinary") for item in AGENDA)
    rules = {"kind.group.votes_added": True} if ruled else {}
    event = convened(4, 0, items=items, rules=rules, kind="group", cell_members=size)
    roster = (replace(row, member_id=f"{people or group}{n}") for n, row in enumerate(event.roster))
    return replace(event, roster=tuple(roster), round=RoundLine("r", group, groups))


def held(session: str, group: str, adds: str = "Trồng cây.", **more) -> Meeting:
    """Three of four approve the draft, after adding a point."""
    m = Meeting(first(group, **more), session)
    m.append(circulate(m.state, "p01", "i2", replace(TEXT, tasks=())), "p01")
    m.gather().open().roll_call().to_items().to_vote()
    return adopt(taken(m, "add", "canal", text=adds)).to_close()


@pytest.mark.parametrize(
    ("second", "met", "attended", "sentence", "finding"),
    [
        ({}, True, 8, "6/8 tán thành, cần 5: đủ", ""),
        ({"ruled": False}, True, 8, "chưa có văn bản", ""),
        ({"adds": "Trồng tre."}, True, 8, "đúng văn bản này", ""),
        ({"people": "A"}, True, 4, "trùng hoặc thiếu", "4 đảng viên còn có tên"),
        ({"group": "A"}, False, 4, "còn tổ chưa báo cáo", "4 đảng viên còn có tên"),
        ({"groups": (replace(A, members=()), B)}, False, 8, "còn tổ chưa báo cáo", "chia tổ khác"),
    ],
)
def test_votes_are_added_only_when_all_is_in_order(second, met, attended, sentence, finding):
    both = held("s1", "A"), held("s2", **{"group": "B"} | second)
    summary = summarise_round([GroupSession(m.state, True) for m in both])
    assert (summary.met, summary.attendance.attended) == (met, attended)
    assert sentence in summary.votes[0].sentence
    own, other = (read_log(log_as_jsonl(m.entries).splitlines(), Findings()) for m in both)
    found = list(check_against_other_sessions(own, RelatedSessions(same_round=[other])))
    assert [finding in row.sentence for row in found] == [True] * bool(finding)


def test_summary_gives_each_groups_outcome_on_the_draft():
    m = Meeting(first("B"), "s2")
    m.append(circulate(m.state, "p01", "i2", replace(TEXT, tasks=())), "p01")
    m.gather().open().roll_call().to_items().to_vote()
    decide(m.give("p01", "put-draft", **seen(m)), passes=False).to_close()
    summary = summarise_round([GroupSession(one.state, True) for one in (held("s1", "A"), m)])
    assert [(own.group, own.outcome) for vote in summary.votes for own in vote.groups] == [
        ("A", "Tổ biểu quyết và tán thành."),
        ("B", "Tổ biểu quyết và không tán thành."),
    ]


@pytest.mark.parametrize(
    ("adds", "endings"),
    [
        ("Trồng tre.", ["bản số 2 (văn bản của A)", "bản số 2 (văn bản của B)"]),
        ("Trồng cây.", ["bản số 2"]),
    ],
)
def test_different_texts_with_one_version_number_name_their_groups(adds, endings):
    both = held("s1", "A"), held("s2", "B", adds)
    summary = summarise_round([GroupSession(m.state, True) for m in both])
    assert [vote.text.rpartition("”, ")[2] for vote in summary.votes] == endings


def test_votes_of_groups_that_leave_members_out_are_not_added():
    summary = summarise_round([GroupSession(held(n, n, size=9).state, True) for n in "AB"])
    assert "8 trong 9" in summary.warnings[0]
    assert summary.votes[0].approve is None


@pytest.mark.parametrize(
    "change",
    [
        {},
        {"people": "B"},
        {"group": "C"},
        {"groups": (replace(A, members=A.members + B.members),)},
        {"groups": (A, replace(B, members=(*B.members, "A9")))},
        {"groups": (A, replace(B, members=B.members[1:]))},
    ],
)
def test_law_refuses_a_round_that_does_not_divide_the_cell(change):
    event = first(**{"group": "A", "size": 50} | change)
    assert refusal_code(require_convenable, event, START) == ("roster_invalid" if change else None)


def test_session_of_a_group_outside_a_round_does_not_meet_the_month():
    lone = CalendarSession("Họp tổ", "group", START, "closed", True, None)
    _, month, *_ = calendar_duties([lone], rules_at(START.date()), START + timedelta(days=9))
    assert month.urgency == "missed"
    assert "buổi họp riêng của tổ đảng ngày 03/12" in month.sentence


def test_report_of_a_round_waits_for_an_older_committee():
    older = own_formats().model_copy(update={"versions": {"law": 3, "wording": 3}})
    assert f"law {LAW}" in older.lacks(formats_of_log(log_as_jsonl(Meeting(first("A")).entries)))


def at_draft() -> Meeting:
    m = Meeting(first("A"))
    m.append(circulate(m.state, "p01", "i2", replace(TEXT, tasks=TEXT.tasks[:1])), "p01")
    return m.gather().open().roll_call().to_items().to_vote()


def edit(m: Meeting, words: str = LABOUR, **more) -> Meeting:
    return m.give("p01", "edit-draft", **drafting.edited(m, "levy", words), **more)


def on_amendment(m: Meeting, command: str) -> Meeting:
    return amend(m).give("p01", f"{command}-amendment", amendment="a1")


def object_to_the_vote(m: Meeting) -> Meeting:
    motion = m.give("p01", "put-draft", **seen(m)).state.pending.id
    m.give("p01", "close-vote", motion=motion)
    return m.give("p04", "object", motion=motion, text="Chưa bàn kỹ")


PROPOSAL = ("Đảng viên 04, đề nghị sửa điểm 2", LABOUR, LEVY)
KEPT = "Khi dừng họp, bản của tổ có thay đổi này."
BY_HEAD = "Đảng viên 01, đã sửa điểm 2"
ON_REQUEST = f"{BY_HEAD} theo ý kiến của đồng chí Đảng viên 04"
SAID_AND_CHANGED = {
    "open": (amend, [(*PROPOSAL, "Tổ chưa xem xét.")]),
    "taken": (
        lambda m: on_amendment(m, "take"),
        [(*PROPOSAL, "Đã tiếp thu, không biểu quyết riêng.")],
    ),
    "set aside": (
        lambda m: on_amendment(m, "set-aside"),
        [(*PROPOSAL, "Không tiếp thu, không biểu quyết riêng.")],
    ),
    "withdrawn": (
        lambda m: amend(m).give("p04", "withdraw-amendment", amendment="a1"),
        [(*PROPOSAL, "Đề nghị đã được rút.")],
    ),
    "adopted": (
        lambda m: decide(on_amendment(m, "put"), passes=True),
        [(*PROPOSAL, "Tổ biểu quyết và tán thành. Tán thành: 3/4.")],
    ),
    "rejected": (
        lambda m: decide(on_amendment(m, "put"), passes=False),
        [(*PROPOSAL, "Tổ biểu quyết và không tán thành. Tán thành: 0/4.")],
    ),
    "reworded": (
        lambda m: edit(amend(m), "Góp 3 ngày.", amendment="a1"),
        [(*PROPOSAL, "Đã tiếp thu, có chỉnh lý."), (ON_REQUEST, "Góp 3 ngày.", LEVY, KEPT)],
    ),
    "edited on request": (
        lambda m: edit(m, asked_by="p04", reason="Thiếu tiền"),
        [(ON_REQUEST, LABOUR, LEVY, KEPT), ("Đảng viên 01, lý do sửa", "Thiếu tiền", "", "")],
    ),
    "edited and restored": (
        lambda m: edit(m).give("p01", "restore-part", **seen(m), part="levy"),
        [(BY_HEAD, LABOUR, LEVY, "Chỗ này sau đó lại được sửa."), (BY_HEAD, LEVY, LABOUR, KEPT)],
    ),
    "point voted out": (
        lambda m: decide(m.give("p01", "put-point", **seen(m), part="levy"), passes=False),
        [
            (
                "biểu quyết riêng điểm 2",
                LEVY,
                "",
                "Tổ biểu quyết và không tán thành. Tán thành: 0/4.",
            ),
            ("đã bỏ điểm 2", LEVY, "", KEPT),
        ],
    ),
    "task changed": (
        lambda m: m.give("p01", "edit-draft", **drafting.with_task(m, due="2026-12-25")),
        [
            (
                "Đảng viên 01, đã sửa một việc trong bảng phân công",
                "Mua ống nước · Đảng viên 04 · 25/12/2026",
                "Mua ống nước · Đảng viên 04 · 20/12/2026",
                KEPT,
            )
        ],
    ),
    "objection": (
        object_to_the_vote,
        [("Đảng viên 04, ý kiến khác về lần biểu quyết", "Chưa bàn kỹ", "", "")],
    ),
}


@pytest.mark.parametrize("kind", SAID_AND_CHANGED)
def test_summary_has_what_a_group_said_or_changed_with_author_and_outcome(kind):
    act, expected = SAID_AND_CHANGED[kind]
    m = act(at_draft()).give("p01", "abandon", reason="Mất điện")
    opinions = summarise_round([GroupSession(m.state, True)]).opinions
    assert [(o.source, o.text, o.replaced, o.outcome) for o in opinions] == expected


def reverse_points(m: Meeting) -> Meeting:
    text = drafting.current(m)
    return m.give(
        "p01", "edit-draft", **seen(m), text=asdict(replace(text, parts=text.parts[::-1]))
    )


AS_SENT = "điểm 2 (theo bản số 1)"


@pytest.mark.parametrize(
    ("act", "names"),
    [
        (amend, [f"đề nghị sửa {AS_SENT}"]),
        (edit, [f"đã sửa {AS_SENT}"]),
        (lambda m: proposed(m, "delete", "canal"), ["đề nghị bỏ điểm 3 (theo bản số 1)"]),
        (
            lambda m: decide(m.give("p01", "put-point", **seen(m), part="levy"), passes=False),
            ["biểu quyết riêng điểm 2", "đã bỏ điểm 2"],
        ),
        (
            lambda m: proposed(m, "add", "levy", text=LABOUR),
            ["đề nghị thêm điểm 2 (theo bản số 2)"],
        ),
        (reverse_points, ["đã chuyển điểm 3 (theo bản số 1) thành điểm 2 (theo bản số 3)"]),
    ],
)
def test_summary_numbers_points_as_the_draft_that_was_sent(act, names):
    m = act(taken(at_draft(), "delete", "pipe")).give("p01", "abandon", reason="Mất điện")
    opinions = summarise_round([GroupSession(m.state, True)]).opinions
    assert [o.source.split(", ")[-1] for o in opinions] == ["đề nghị bỏ điểm 1", *names]


def test_group_adopts_no_resolution_and_assigns_no_task():
    m = adopt(at_draft()).to_close()
    minutes, report = sealed_texts(m)
    assert m.state.work.tasks == {}
    assert LEVY in minutes
    for claim in ("nghị quyết đã thông qua", "việc được phân công", "Toàn văn đã thông qua"):
        assert claim not in minutes + report
    assert "theo danh sách ngày 03/12/2026, chi bộ có 8 đảng viên" in minutes


def test_committee_learns_of_a_newcomer_from_the_latest_summons():
    early, late = held("s1", "A"), held("s2", "B", size=9)
    late_state = replace(late.state, convened_at=START + timedelta(days=2))
    summary = summarise_round([GroupSession(early.state, True), GroupSession(late_state, True)])
    assert summary.cell_size == "Theo danh sách ngày 05/12/2026, chi bộ có 9 đảng viên."
    assert summary.warnings == ["Danh sách của các tổ chỉ có 8 trong 9 đảng viên của chi bộ."]


async def test_cell_sees_whom_the_round_misses(desk: Desk):
    cell = await grouped_cell(desk, 51)
    one, *_ = await cell.convene((await cell.round_draft()).id)
    assert (await cell.summary(one)).warnings == []
    await cell.add_member()
    (warning,) = (await cell.summary(one)).warnings
    assert warning.endswith("chi bộ có 52 đảng viên. Không tổ nào triệu tập: Lò G B.")


def test_summary_sets_apart_a_member_who_was_never_let_in():
    m = Meeting(first("B"), "s2").gather("p01", "p02", "p03").wait(600)
    m.open().roll_call().to_items().connect("p04").wait(600).to_vote()
    m.voted(p01="approve", p02="approve", p03="approve").to_close()
    summary = summarise_round([GroupSession(one.state, True) for one in (held("s1", "A"), m)])
    assert (summary.attendance.attended, summary.attendance.kept_out) == (7, 1)
    assert [group.attendance.kept_out for group in summary.groups] == [0, 1]
