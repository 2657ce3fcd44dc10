"""Members' admission dates and transfer destination: visibility, import and reminders."""

from datetime import date

import pytest

from server.base.errors import BadInput
from server.notebook.checklist.api import needs_attention
from server.notebook.roster.reminders import remind_of_probations
from server.store.tables.messages import notice
from tests.server.notebook.roster.cell import Cell
from tests.support.member_lists import load

DATES = {"admitted_on": date(1996, 2, 29), "official_on": date(1997, 2, 28)}


async def test_administrator_can_neither_see_nor_change_party_membership_dates(cell: Cell):
    left = {"left_at": "2026-11-01"}
    await cell.save(3, **DATES, **left, transferred_to=" Chi bộ  bản Mới ")
    await cell.save(3, **left, honour="Huy hiệu 30 năm")
    await cell.desk.administer()
    seen = await cell.member(3)
    assert (seen.admitted_on, seen.official_on, seen.transferred_to) == (None, None, "")
    await cell.save(3, **left, admitted_on=None, official_on=None, transferred_to="")
    # A refusal would tell on which side of the stored day a guess lies.
    await cell.save(3, **left, official_on="1995-01-01")
    await cell.save(3, **left, admitted_on="1998-01-01")
    logged = str(await cell.desk("POST", "/api/admin/security-log/search", {}))
    assert not any(word in logged for word in ("1996", "1997", "bản Mới"))
    await cell.sign_in(2)
    stored = await cell.member(3)
    assert stored.model_dump(include=set(DATES)) == DATES
    assert stored.transferred_to == "Chi bộ bản Mới"
    back = await cell.save(3, official_on=None)
    assert (back.admitted_on.year, back.official_on, back.transferred_to) == (1996, None, "")

    for wrong in ({"admitted_on": "2999-01-01"}, {"official_on": "1995-01-01"}):
        with pytest.raises(BadInput):
            await cell.save(3, **wrong)
    assert await cell.member(3) == back


async def test_csv_import_takes_only_complete_past_dates_and_erases_none(cell: Cell) -> None:
    await cell.save(4, **DATES)
    text = (
        "Họ và tên;Điện thoại;Ngày vào Đảng;Ngày chính thức\n"
        "Lò Văn Quý;0912000003;19/05/1998;19/05/1999\n"
        "Lò Văn Hoan;0912000004;1996;1997\n"
        "Lò Văn Sen;0912000005;19/05/98;19/05/1999\n"
        "Lò Văn Ban;0912000010;03/02/2026;03/02/2027\n"
    )
    done = await load(cell.desk, "cell1", text)
    assert done.counts["corrected"] == 2
    assert any("Chưa lấy ngày" in note and "Hoan, Lò Văn Sen" in note for note in done.notes)
    assert (await cell.member(3)).official_on == date(1999, 5, 19)
    assert (await cell.member(4)).admitted_on == DATES["admitted_on"]
    newcomer = await cell.member(10)
    assert (newcomer.official_on, newcomer.probation_ends) == (None, date(2027, 2, 3))


async def test_import_skips_month_first_dates_with_note(cell: Cell) -> None:
    text = (
        "Họ và tên;Điện thoại;Ngày vào Đảng;Ngày chính thức\n"
        "Lò Văn Quý;0912000003;2/3/1995;2/3/1996\n"
        "Lò Văn Hoan;0912000004;5/19/2001;5/19/2002\n"
    )
    done = await load(cell.desk, "cell1", text)
    assert (await cell.member(3)).admitted_on is None
    assert any("tháng trước ngày: 5/19/2001" in note for note in done.notes)


async def test_leaders_are_reminded_of_probation_end_and_anniversaries(cell: Cell) -> None:
    read = cell.desk.services.database.read
    await cell.save(3, **DATES)
    await cell.save(10, admitted_on="2025-11-20")

    async def lines(*day: int) -> list[tuple[str, bool]]:
        return [(a.detail, a.urgent) for a in await read(needs_attention, "cell1", date(*day))]

    assert await lines(2026, 10, 5) == []
    assert await lines(2026, 10, 6) == [("Hết dự bị ngày 20/11/2026", False)]
    assert await lines(2027, 2, 28) == [
        ("Đã hết dự bị ngày 20/11/2026, chưa ghi chính thức", True),
        ("Tròn 31 năm tuổi Đảng ngày 28/02", False),
    ]
    assert len(await lines(2027, 3, 1)) == 1
    for _ in range(2):
        await remind_of_probations(cell.desk.services)
    notices = await read(lambda conn: conn.execute(notice.select()).all())
    assert sorted(row.account_id for row in notices) == ["account1", "account2"]
    (shown,) = (await cell.desk("GET", "/api/me/notices")).notices
    assert "Lò Văn Ban hết ngày 20/11/2026" in shown.text
