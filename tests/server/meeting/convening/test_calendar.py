"""A cell's calendar of duties, and the tasks carried from one session to the next."""

from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest

from server.meeting.followup.calendar import CalendarSession, calendar_duties
from server.meeting.followup.days_off import day_off
from server.meeting.followup.session_summary import Absent, Roll
from server.oversight.desk.indexing import Indexer
from tests.server.meeting.convening.sessions import TALK, hold
from tests.support.convening import Cell
from voting.errors import RuleNotAdjustable
from voting.rules import RuleSet, rules_at


def at(month: int, day: int = 3) -> datetime:
    return datetime(2026, month, day, 12, tzinfo=UTC)


def held(
    month: int, day: int = 3, kind: str = "monthly", came: str = "", **away: bool
) -> CalendarSession:
    absent = {name: Absent(name=name, excused=excused) for name, excused in away.items()}
    roll = Roll(kind=kind, ended_at=at(month, day), came=came.split(), absent=absent)
    return CalendarSession("Họp", kind, at(month, day), "closed", True, roll)


def told(topic: str, now: datetime, *sittings: CalendarSession) -> list[tuple[str, str]]:
    duties = calendar_duties(sittings, rules_at(now.date()), now)
    return [(duty.urgency, duty.sentence) for duty in duties if duty.topic == topic]


def test_calendar_marks_monthly_sessions_due_met_or_missed() -> None:
    duties = told("month", at(9, 20), held(6), held(7, 8), held(8, kind="thematic"), held(9, 7))
    assert [(urgency, sentence[6:13]) for urgency, sentence in duties] == [
        ("due", "10/2026"),
        ("met", "09/2026"),
        ("missed", "08/2026"),
        ("missed", "07/2026"),
    ]
    assert "cuối tuần" in duties[0][1]


def test_calendar_distinguishes_abandoned_session_from_no_session() -> None:
    begun = replace(held(9), stage="abandoned")
    assert told("month", at(9, 20), begun)[1] == (
        "missed",
        "Tháng 09/2026: buổi họp ngày 03/09 dừng giữa chừng, chưa họp lại.",
    )
    assert told("month", at(9, 20), begun, held(9, 5))[1][0] == "met"
    assert "chưa có sinh hoạt" in told("month", at(9, 20), replace(begun, roll=None))[1][1]


@pytest.mark.parametrize(("day", "urgency"), [(7, "due"), (8, "missed")])
def test_monthly_session_counts_as_missed_after_first_week(day: int, urgency: str) -> None:
    assert [level for level, _ in told("month", at(12, day))] == ["due", urgency]


def test_quarterly_thematic_session_is_due_until_quarter_ends_then_missed() -> None:
    duties = told("theme", at(10), held(2), held(5, kind="monthly_thematic"))
    assert [(urgency, text[:5]) for urgency, text in duties] == [
        ("due", "Quý 4"),
        ("missed", "Quý 3"),
    ]


def test_calendar_flags_three_absences_in_a_row_or_three_unexcused_in_a_year() -> None:
    sittings = (
        held(1, An=False, Chi=True),
        held(2, An=False, Bình=True, Chi=True),
        held(3, kind="group", came="An", Bình=True),
        held(3, 4, kind="group", came="Chi"),
        held(4, An=False, Bình=False, Chi=True),
        held(4, 9, kind="committee", Chi=False),
    )
    (_, an), (_, binh) = told("absence", at(5), *sittings)
    assert "An vắng không lý do các tháng 1, 2, 4" in an
    assert "Bình vắng 3 lần liên tiếp" in binh
    january, july = (at(month).replace(year=2027) for month in (1, 7))
    assert "các tháng 1, 2, 4 năm 2026" in told("absence", january, *sittings)[0][1]
    assert len(told("absence", january, *sittings, held(12, kind="review"))) == 1
    assert len(told("absence", july, *sittings)) == 1


async def test_open_tasks_carry_over_to_later_sessions(cell: Cell) -> None:
    tasks = [("give-task", {"person": "p01", "text": x, "due": "2027-01-31"}) for x in "ABCD"]
    first = await hold(cell, 1, *tasks, ("withdraw-task", {"task": "t4"}))
    assert [task.text for task in (await cell.draft()).tasks] == ["A", "B", "C"]
    assert (await cell.draft(kind="committee", items=[TALK])).tasks == []
    reviews = [
        {"task": f"{first.session}:t1", "outcome": "done"},
        {"task": f"{first.session}:t2", "outcome": "done"},
        {"task": f"{first.session}:t2", "outcome": "ongoing", "due": "2027-02-28"},
    ]
    await hold(cell, 2, *(("review-task", review) for review in reviews))
    third = await hold(cell, 3, ("petition", {"text": "Sửa cầu"}))
    left = [("C", "2027-01-31"), ("B", "2027-02-28")]
    assert [(task.text, task.due) for task in third.convened.tasks] == left
    assert len((await cell.desk("GET", "/api/me/tasks")).tasks) == 2

    await Indexer(cell.desk.services).index()
    cell.desk.now += timedelta(days=1)
    shown = await cell.desk("GET", "/api/cells/{cell_id}/calendar", cell_id=cell.id)
    assert sum(third.name("p07") in duty.sentence for duty in shown.duties) == 2
    reports = [duty.urgency for duty in shown.duties if duty.topic == "report"]
    assert reports == ["missed", "missed", "due"]
    assert next(duty.session_id for duty in shown.duties if duty.topic == "report") == first.session
    assert [(row.text, row.answer) for row in shown.petitions] == [("Sửa cầu", "")]
    cell.become(3)
    assert (await cell.desk("GET", "/api/me/tasks")).tasks == []


@pytest.mark.parametrize(
    ("now", "text"),
    [
        (datetime(2027, 8, 20, tzinfo=UTC), "ngày nghỉ lễ (Quốc khánh)"),  # a Friday
        (datetime(2028, 1, 2, tzinfo=UTC), "Tết Dương lịch (nghỉ bù)"),  # a Monday
        (datetime(2030, 1, 20, tzinfo=UTC), "Mùng hai Tết"),  # in China it is the first day
    ],
)
def test_calendar_names_public_holiday_on_regular_session_day(now: datetime, text: str) -> None:
    assert any(text in sentence for _, sentence in told("month", now))


def test_session_delayed_by_committee_declared_day_off_needs_no_reason() -> None:
    def november(rules: RuleSet) -> str:
        return calendar_duties([held(11, 4)], rules, at(11, 20))[1].sentence

    rules, key = rules_at(at(11).date()), "session.added_days_off"
    assert "lý do đặc biệt" in november(rules)
    added = rules.adjusted({key: "02/11/2026; 3/11/2026"}, "12-QĐ/ĐU")
    assert november(added).endswith("Ngày 03 là ngày nghỉ theo văn bản của cấp ủy.")
    with pytest.raises(RuleNotAdjustable):
        rules.adjusted({key: "31/11/2026"}, "12-QĐ/ĐU")


@pytest.mark.parametrize("saturday", [date(2026, 1, 10), date(2026, 8, 22)])
def test_saturday_exchanged_for_a_day_off_is_a_working_day(saturday: date) -> None:
    rules = rules_at(at(11).date())
    assert day_off(saturday, rules) is None
    assert day_off(saturday.replace(day=saturday.day + 7), rules)
