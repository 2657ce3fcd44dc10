"""A cell that starts in mid-term continues its paper numbering."""

import pytest
from sqlalchemy import text

from server.base.errors import BadInput, Conflict
from server.documents.issuing.queries import register
from tests.support.convening import Cell


async def test_numbers_continue_after_the_last_on_paper_and_never_repeat(cell: Cell) -> None:
    database = cell.desk.services.database

    async def enter(**last: int) -> list[str]:
        path = "/api/cells/{cell_id}/numbers"
        numbers = await cell.desk("POST", path, {"last": last}, cell_id=cell.id)
        return [series.next for series in numbers.series[:2]]

    async def take(years: range) -> int:
        return await database.write(register.take, "s1", cell.id, years, "minutes")

    assert await enter(minutes=230, resolution=7) == ["Số 231-BB/CB", "Số 08-NQ/CB"]
    assert await enter(minutes=23, resolution=0) == ["Số 24-BB/CB", "Số 01-NQ/CB"]
    assert await take(range(2025, 2028)) == 24
    with pytest.raises(Conflict, match="last_number_used"):
        await enter(resolution=5, minutes=23)
    for number in (-1, 10_000):
        with pytest.raises(BadInput, match="last_number_unfit"):
            await enter(minutes=number)
    assert await enter(minutes=24) == ["Số 25-BB/CB", "Số 01-NQ/CB"]
    assert await take(range(2030, 2031)) == 1
    query = text("select * from audit where action = 'cell.numbers'")
    lines = await database.read(lambda conn: conn.execute(query).all())
    assert len(lines) == 4
    assert "BB/CB: 230 → 23" in str(lines)
