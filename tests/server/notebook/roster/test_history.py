"""Dues and the yearly review use the roster of their own time, whatever changes it later."""

from datetime import UTC, date, datetime, time, timedelta
from pathlib import Path
from random import Random
from typing import Any

import pytest

from server.accounts.people.listed_changes import ListedChange, apply_listed_change
from server.base.errors import BadInput, Conflict, Forbidden
from server.base.times import VIETNAM
from server.ops.backup.dumps import copy_database
from server.store.accounts import people
from server.store.accounts.member_history import DatedStanding, roster_on
from server.store.accounts.member_periods import cell_histories
from server.store.caller import Actor
from server.store.database import Database
from server.store.tables.people import member_period
from tests.server.notebook.roster.cell import Cell
from tests.support.member_lists import load
from tests.support.security_log import audit_lines

MEMBER = "/api/members/{member_id}"
NEW = {"name": "Cà Văn Bình", "phone": "0912000077", "kind": "probationary"}


async def go_to(cell: Cell, day: str | date) -> None:
    """Sets the clock to 00:30 in Vietnam, which is the day before in UTC."""
    cell.desk.now = datetime.combine(date.fromisoformat(str(day)), time(0, 30), VIETNAM).astimezone(
        UTC
    )
    await cell.sign_in(1)


async def owed(cell: Cell, member_id: str, year: str = "2027") -> str:
    lines = (await cell("GET", "dues/{year}", year=year)).members
    return "".join("-x"[owes] for line in lines if line.id == member_id for owes in line.owed)


async def pay(cell: Cell, year: int, month: int) -> None:
    change = {"member_id": "member1", "month": month, "before": "unpaid", "state": "paid"}
    await cell("POST", "dues/{year}", {"changes": [change]}, year=str(year))


async def review(cell: Cell, year: int) -> dict[str, Any]:
    summary = await cell("GET", "reviews/{year}/summary", year=str(year))
    assessed = (await cell("GET", "reviews/{year}", year=str(year))).people
    sections = {section.key: section.text for section in summary.sections}
    return sections | {"assessed": {row.member_id for row in assessed}}


async def correct(cell: Cell, n: int, field: str, before: str | None, day: str | None) -> None:
    body = {"field": field, "before": before, "day": day}
    await cell.desk("POST", f"{MEMBER}/record/history", body, member_id=f"member{n}")


async def last_audit(cell: Cell) -> str:
    return (await cell.desk.services.database.read(audit_lines, 1))[0].subject


@pytest.mark.parametrize("away", [{"temporary": "elsewhere"}, {"left_at": "2027-04-01"}])
async def test_only_months_away_are_free_of_dues(cell: Cell, away: dict[str, str]) -> None:
    await go_to(cell, "2027-04-01")
    await cell.save(5, **away)
    assert await owed(cell, "member5") == "xxx---------"
    await go_to(cell, "2027-09-10")
    with pytest.raises(BadInput, match="effective_day_early"):
        await cell.save(5, effective_on="2027-03-31")
    with pytest.raises(BadInput, match="effective_day_unfit"):
        await cell.save(5, effective_on="2027-09-11")
    await cell.save(5, effective_on="2027-07-31")
    assert (await last_audit(cell)).endswith("; tính từ 31/07/2027")
    assert await owed(cell, "member5") == "xxx---xxxxxx"
    assert await owed(cell, "member5", "2026") == "x" * 12


async def test_leader_corrects_and_cancels_a_period(cell: Cell) -> None:
    await go_to(cell, "2027-09-10")
    await cell.save(5, temporary="elsewhere", effective_on="2027-04-01")
    await cell.save(5)
    for before, day, months in (
        ("2027-04-01", None, "--------xxxx"),
        (None, "2027-02-01", "x-------xxxx"),
        ("2027-09-10", "2027-06-01", "x----xxxxxxx"),
    ):
        await correct(cell, 5, "temporary", before, day)
        assert await owed(cell, "member5") == months
    assert (await last_audit(cell)).endswith("“Hết sinh hoạt tạm thời” 10/09/2027 → 01/06/2027")
    for before, day, code in (
        ("2027-09-10", "2027-07-01", "changed"),
        ("2027-02-01", "2027-06-02", "unfit"),
        ("2027-02-01", "0001-01-01", "unfit"),
        ("2027-06-01", "2027-01-31", "early"),
        ("2027-06-01", None, "early"),
    ):
        with pytest.raises((BadInput, Conflict), match=f"effective_day_{code}"):
            await correct(cell, 5, "temporary", before, day)
    with pytest.raises(Forbidden, match="record_own"):
        await correct(cell, 1, "membership", None, "2027-02-01")
    await correct(cell, 5, "temporary", "2027-06-01", "2027-02-01")
    assert await owed(cell, "member5") == "x" * 12
    record = await cell.desk("GET", f"{MEMBER}/record", member_id="member5")
    assert [(row.field, row.day) for row in record.history] == [("membership", None)]


async def test_transfer_in_is_no_admission_even_in_month_of_first_roster(cell: Cell) -> None:
    await pay(cell, 2026, 9)
    arrived = await cell("POST", "members", NEW | {"admitted_on": "2026-05-19"})
    here = {"phone": "", "admitted_on": "2026-10-05", "effective_on": "2026-10-05"}
    admitted = await cell("POST", "members", NEW | here)
    assert "2026" not in await last_audit(cell)  # administrators must not learn a Party date
    assert await owed(cell, arrived.id, "2026") == "-----------x"
    assert await owed(cell, admitted.id, "2026") == "---------xxx"
    assert "1 đồng chí được kết nạp; 1 đồng chí chuyển đến" in (await review(cell, 2026))["roster"]


async def test_ended_year_is_reviewed_as_of_31_december(cell: Cell) -> None:
    await go_to(cell, "2027-01-01")
    await cell.save(5, left_at="2027-01-01")
    await cell.save(6, left_at="2026-12-31")
    await cell.save(7, exempt=True)
    await cell.save(10, kind="official", official_on="2027-01-01")
    await cell("POST", "members", NEW)
    ended = await review(cell, 2026)
    assert ended["roster"].splitlines() == [
        "Đến ngày 31/12/2026, chi bộ có 9 đảng viên: 8 chính thức, 1 dự bị.",
        "Theo danh sách, trong năm có 1 đồng chí chuyển sinh hoạt đi.",
    ]
    assert ended["assessed"] == {f"member{n}" for n in range(1, 11) if n != 6}
    assert "1 đồng chí được công nhận chính thức" in (await review(cell, 2027))["roster"]
    assert "được nhập sau ngày này" in (await review(cell, 2025))["roster"]


async def test_history_is_backed_up_and_deleted_with_member(cell: Cell, tmp_path: Path) -> None:
    services = cell.desk.services
    added = await cell("POST", "members", NEW | {"effective_on": "2026-10-05"})
    (work := tmp_path / "backup").mkdir()
    copy = Database(f"sqlite:///{copy_database(services.config, work)}")
    saved = await copy.read(cell_histories, "cell1")
    copy.close()
    assert saved[-1].stored("membership").days == [date(2026, 10, 5)]
    await cell.desk("DELETE", MEMBER, member_id=added.id)
    assert not await services.database.read(lambda conn: conn.execute(member_period.select()).all())


async def test_store_refuses_change_of_standing_without_day(cell: Cell) -> None:
    with pytest.raises(ValueError, match="needs its day"):
        await cell.desk.services.database.write(people.change_member, "member5", {"exempt": True})


async def random_change(cell: Cell, random: Random, today: date) -> None:
    """Changes the roster by the form, a cell's list or an approved line of a province's list."""
    services = cell.desk.services
    members = await services.database.read(people.members, "cell1")
    row = random.choice([row for row in members if row.id not in ("member1", "member2")][-5:])
    way = random.choice(("form", "form", "form", "list", "leave", "new"))
    if way == "new":
        admitted = today - timedelta(days=random.choice((0, 200)))
        phone = f"09130000{len(members)}"
        await cell("POST", "members", NEW | {"phone": phone, "admitted_on": admitted})
    elif way == "list":
        text = f"Họ và tên;Số điện thoại;Loại\n{row.name};{row.phone};Chính thức"
        await load(cell.desk, "cell1", text)
        assert (await services.database.read(people.member_by_id, row.id)).kind == "official"
    elif way == "leave" and not row.left_at:
        actor = Actor("account1", cell.desk.now, services.new_id)
        leave = ListedChange(what="leave", member_id=row.id)
        await services.database.write(apply_listed_change, actor, leave)
    else:
        body = {flag: random.random() < 0.3 for flag in ("exempt", "suspended", "detained")} | {
            "name": row.name,
            "phone": row.phone,
            "kind": random.choice(("official", "probationary")),
            "temporary": random.choice(("none", "elsewhere", "here")),
        }
        if row.kind == "probationary":
            body["official_on"] = random.choice((None, today))
        await cell.desk("PUT", MEMBER, body, member_id=row.id)


@pytest.mark.parametrize("seed", range(3))
async def test_later_changes_never_change_past_figures(cell: Cell, seed: int) -> None:
    async def owing(day: date) -> set[str]:
        lines = (await cell("GET", "dues/{year}", year=str(day.year))).members
        return {line.id for line in lines if line.owed[day.month - 1]}

    random, read, today = Random(seed), cell.desk.services.database.read, date(2027, 7, 1)
    rosters, dues, reviews = {}, {}, {}
    await pay(cell, 2027, 7)
    while today < date(2028, 5, 1):
        await go_to(cell, today)
        await random_change(cell, random, today)
        rosters[today] = {
            row.id: DatedStanding(row.kind, row.temporary, row.exempt, row.suspended, row.detained)
            for row in await read(people.current_members, "cell1")
        }
        following = today + timedelta(days=random.choice((0, 1, 9, 20)))
        if following.month != today.month:
            dues[today] = await owing(today)
        if following.year != today.year:
            await go_to(cell, date(today.year, 12, 31))
            reviews[today.year] = await review(cell, today.year)
        today = following
    histories = await read(cell_histories, "cell1")
    assert {day: roster_on(histories, day) for day in rosters} == rosters
    assert {day: await owing(day) for day in dues} == dues
    assert {2027: await review(cell, 2027)} == reviews
