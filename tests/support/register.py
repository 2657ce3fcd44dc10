"""A cell with the session tests' members, and the committee's register of them."""

from datetime import UTC, datetime
from typing import Any

import httpx

from server.base.times import vietnam_day
from server.store.accounts import people
from server.store.database import Connection
from tests.support.installations import SESSION, Installation, ok, send_once

CELL = "/api/officer/cells/installation1/cell1"


async def with_members(side: Installation) -> None:
    """Creates a cell of six members; the sixth is probationary and has no real phone number."""

    def write(conn: Connection) -> None:
        now = datetime.now(UTC)
        people.create_cell(conn, {"id": "cell1", "name": "Chi bộ bản Thử", "created_at": now})
        for n in range(1, 7):
            kind, phone = ("official", f"091200000{n}") if n < 6 else ("probationary", "483920")
            values = {"id": f"member{n}", "name": f"Đảng viên {n:02}", "kind": kind, "phone": phone}
            people.create_member(conn, {**values, "cell_id": "cell1", "created_at": now})

    await side.services.database.write(write)


async def change(side: Installation, member_id: str, **values: object) -> None:
    today = vietnam_day(side.services.clock())
    await side.services.database.write(people.change_member, member_id, values, today)


async def synchronise(side: Installation) -> None:
    await send_once(side.services, "roster_list", "roster", "cell_names", "dispatch")


async def page(officer: httpx.AsyncClient) -> Any:
    return ok(await officer.get(f"{CELL}/register"))


async def first_answer(officer: httpx.AsyncClient) -> Any:
    return ok(await officer.get(f"/api/officer/sessions/{SESSION}/verdict"))["answers"]["lawful"]
