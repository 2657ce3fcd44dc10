"""The checklist's current session, the next session's date, and each task's state."""

from dataclasses import replace
from datetime import datetime, timedelta
from typing import Any

import pytest

from server.base.times import VIETNAM
from server.notebook.checklist import schedule
from server.notebook.checklist.tasks import Progress, Signatures, Upcoming, month_tasks, next_step
from server.notebook.dues.ledger import DuesCount
from server.store.tables.meeting import SessionRow
from voting.rules import rules_at

PAID = DuesCount(paid=30, exempt=0, unpaid=0)


def at(month: int, day: int = 3, hour: int = 19) -> datetime:
    """Returns a time in 2026 in Vietnam; month 13 is January 2027."""
    return datetime(2026 + (month - 1) // 12, (month - 1) % 12 + 1, day, hour, tzinfo=VIETNAM)


def session(stage: str, month: int, day: int = 3, kind: Any = "monthly") -> SessionRow:
    when = at(month, day)
    opened = None if stage in ("draft", "convened", "waiting", "cancelled") else when
    stored = "abandoned" if stage == "cancelled" else stage
    return SessionRow(
        f"{stage} {day}/{month}", "c", "Họp", when, "Nhà văn hóa", "hybrid", kind, [], stored,
        when, when, opened, opened, 0, "", 0, 0, "", None, None, None, None, None,
    )  # fmt: skip


JANUARY = at(13, 4)  # the 3rd is a Sunday
HALF_HOUR = timedelta(minutes=30)
NOVEMBER, DECEMBER = session("closed", 11), session("closed", 12)


@pytest.mark.parametrize(
    ("now", "sessions", "at_hand", "next_start"),
    [
        pytest.param(
            at(13, 5), [], None, at(13, 7) + HALF_HOUR, id="new cell, after the usual day"
        ),
        pytest.param(at(12, 30), [], None, JANUARY + HALF_HOUR, id="new cell, at the month's end"),
        pytest.param(
            at(13, 5),
            [session("convened", 13, 4), session("draft", 14)],
            "convened 4/13",
            at(15),
            id="still to hold",
        ),
        pytest.param(at(11, 20), [NOVEMBER], "closed 3/11", at(12), id="month done"),
        pytest.param(at(11, 30, 23), [NOVEMBER], "closed 3/11", at(12, 3), id="last evening"),
        pytest.param(at(12, 1, 0), [NOVEMBER], None, at(12), id="month's turn in Vietnam"),
        pytest.param(at(12, 14), [NOVEMBER], None, at(12, 16), id="late"),
        pytest.param(at(12, 30), [NOVEMBER], None, JANUARY, id="too late for this month"),
        pytest.param(
            at(12, 20), [DECEMBER, session("convened", 13)], "convened 3/13", at(14), id="next"
        ),
        pytest.param(
            at(12, 20), [DECEMBER, session("draft", 13)], "draft 3/13", at(14), id="next drafted"
        ),
        pytest.param(
            at(12, 4), [NOVEMBER, session("cancelled", 12)], None, at(12, 7), id="cancelled"
        ),
        pytest.param(
            at(12, 4), [NOVEMBER, session("adjourned", 12)], None, at(12, 7), id="adjourned"
        ),
        pytest.param(
            at(12, 4),
            [session("cancelled", 12), session("convened", 12, 9)],
            "convened 9/12",
            JANUARY,
            id="convened again",
        ),
        pytest.param(
            at(12, 9),
            [DECEMBER, session("convened", 12, 20, "extraordinary")],
            "convened 20/12",
            JANUARY,
            id="two in a month",
        ),
        pytest.param(
            at(12, 9),
            [NOVEMBER, session("closed", 12, 5, "thematic")],
            None,
            at(12, 11),
            id="a theme is not the month's session",
        ),
        pytest.param(
            at(12, 9),
            [DECEMBER, session("draft", 12, 10)],
            "closed 3/12",
            JANUARY,
            id="spare draft",
        ),
        pytest.param(
            at(12, 9), [NOVEMBER, session("draft", 11, 20)], None, at(12, 11), id="stale draft"
        ),
        pytest.param(
            at(12, 9),
            [NOVEMBER, session("convened", 14, 5, "congress")],
            None,
            at(12, 11),
            id="a far session hides nothing",
        ),
        pytest.param(
            at(12, 9), [session("convened", 11)], "convened 3/11", at(12, 11), id="never opened"
        ),
        pytest.param(
            at(12),
            [session("convened", 12, 2, "committee"), session("items", 12)],
            "items 3/12",
            JANUARY,
            id="running",
        ),
    ],
)
def test_checklist_picks_current_session_and_next_date(
    now: datetime, sessions: list[SessionRow], at_hand: str | None, next_start: datetime
) -> None:
    current = schedule.session_at_hand(sessions, None, now)
    assert (current and current.id) == at_hand
    assert schedule.next_start(sessions, rules_at(now.date()), now) == next_start


@pytest.mark.parametrize(
    ("today", "proposed"),
    [
        pytest.param(at(12, 10), at(12, 14), id="Saturday and Sunday"),
        pytest.param(at(14, 4), at(14, 11), id="Tết 2027"),
        pytest.param(at(4, 28), at(5, 4), id="30 April, into the next month"),
        pytest.param(at(13, 28), at(14, 3), id="weekend at the month's end"),
    ],
)
def test_proposed_day_is_no_day_off(today: datetime, proposed: datetime) -> None:
    assert schedule.next_start([], rules_at(today.date()), today) == proposed + HALF_HOUR


def test_checklist_shows_session_awaiting_signatures_unless_next_is_imminent() -> None:
    late = session("closed", 11, 30)
    for day, expected in ((9, "closed 30/11"), (2, "convened 2/12")):
        sessions = [late, session("convened", 12, day)]
        current = schedule.session_at_hand(sessions, late.id, at(12, 1, 20))
        assert current is not None
        assert current.id == expected


def offered(stage: str, now: datetime, dues: DuesCount = PAID, **facts: Any) -> tuple[Any, ...]:
    """Returns the key, status and link of the suggested next task; `~` is the session URL."""
    facts = {"papers": ["Báo cáo"], "score_prepared": True} | facts
    progress = Progress(replace(session(stage, 12), id="s"), **facts)
    tasks = month_tasks(progress, Upcoming(at(13), has_model=True), dues, now)
    step = next_step(tasks, progress)
    matching = (task for task in tasks if step and task.key == step.task)
    return next(((t.key, t.status, t.link.replace("/phien/s", "~")) for t in matching), ())


OWED = Signatures(["Biên bản"], mine=True, due_at=at(12, 5))
BEFORE, AFTER = at(12, 1), at(12, 4)


@pytest.mark.parametrize(
    ("stage", "now", "facts", "expected"),
    [
        ("draft", BEFORE, {"papers": []}, ("summons", "Chưa gửi", "~")),
        ("draft", BEFORE, {"obstacles": ["Hết hạn."]}, ("summons", "Còn vướng", "~")),
        (
            "draft",
            BEFORE,
            {"resolution": "carried"},
            ("papers", "Cần sửa", "~/chuan-bi/nghi-quyet"),
        ),
        ("convened", BEFORE, {}, ()),
        ("convened", BEFORE, {"dues": DuesCount(26, 0, 4)}, ("dues", "Đang thu", "/dang-phi")),
        ("convened", BEFORE, {"score_prepared": False}, ("score", "Chưa ghi", "~/cham-diem")),
        (
            "convened",
            BEFORE,
            {"waiting": ["An"], "papers": []},
            ("absences", "1 chờ trả lời", "~/xin-vang"),
        ),
        (
            "convened",
            at(12),
            {"to_amend": ["An"], "waiting": ["Bình"]},
            ("summons", "Cần sửa", "~"),
        ),
        ("waiting", at(12), {"waiting": ["An"]}, ("meet", "Đến giờ", "~/vao")),
        ("convened", AFTER, {}, ("meet", "Quá giờ", "~")),
        ("roll_call", at(12), {"waiting": ["An"]}, ("meet", "Đang họp", "~/vao")),
        ("roll_call", at(12), {"chairs": True}, ("meet", "Đang họp", "~/chu-tri")),
        ("closed", AFTER, {"signatures": OWED, "waiting": ["An"]}, ("sign", "Chờ ký", "~/ky")),
        ("adjourned", AFTER, {"signatures": OWED}, ("sign", "Chờ ký", "~/ky")),
        ("closed", at(12, 6), {"signatures": OWED}, ("sign", "Quá hạn", "~/ky")),
        (
            "closed",
            AFTER,
            {"signatures": replace(OWED, impeded="An")},
            ("sign", "Còn vướng", "~/van-ban"),
        ),
        ("closed", AFTER, {"signatures": replace(OWED, mine=False)}, ("next", "Chưa làm", "")),
        ("closed", AFTER, {"returned": True}, ("sign", "Bị trả lại", "~")),
        ("closed", AFTER, {}, ("next", "Chưa làm", "")),
    ],
)
def test_checklist_suggests_first_open_task(
    stage: str, now: datetime, facts: dict[str, Any], expected: tuple[str, ...]
) -> None:
    assert offered(stage, now, **facts) == expected


@pytest.mark.parametrize(
    ("upcoming", "act", "link"),
    [
        (Upcoming(at(12), has_model=False), None, "/buoi-hop/moi"),
        (Upcoming(at(12), has_model=True), "prepare", ""),
        (Upcoming(at(12, 7), True, session("cancelled", 12)), "copy", ""),
        (Upcoming(at(12, 7), True, session("adjourned", 12)), "copy", ""),
    ],
)
def test_checklist_without_session_locks_tasks_except_preparation_and_dues(
    upcoming: Upcoming, act: str | None, link: str
) -> None:
    first, *others = month_tasks(None, upcoming, PAID, BEFORE)
    assert (first.state, first.act, first.link) == ("open", act, link)
    assert {task.state for task in others if task.key != "dues"} == {"locked"}


def test_days_until_session_use_vietnam_time_zone() -> None:
    progress, upcoming = Progress(session("convened", 12)), Upcoming(at(13), has_model=True)
    statuses = [
        next(t.status for t in month_tasks(progress, upcoming, PAID, now) if t.key == "meet")
        for now in (at(11, 30), at(12, 2, 23), at(12, 3, 0))
    ]
    assert statuses == ["Còn 3 ngày", "Ngày mai", "Hôm nay"]
