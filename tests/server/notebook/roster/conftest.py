"""Fixture: a cell of ten members in a database, matching the session tests' roster."""

import pytest

from server.store.accounts import accounts, people
from server.store.database import Connection
from tests.server.notebook.roster.cell import TODAY, Cell
from tests.support.desk import Desk
from tests.support.meeting import START

NAMES = ["Chung", "Mến", "Quý", "Hoan", "Sen", "Inh", "Pản", "Xôm", "Thịnh", "Ban"]


@pytest.fixture
async def cell(desk: Desk) -> Cell:
    def write(conn: Connection) -> None:
        people.create_cell(conn, {"id": "cell1", "name": "Chi bộ bản Thử", "created_at": START})
        for n, name in enumerate(NAMES, 1):
            who = {"name": f"Lò Văn {name}", "phone": f"09120000{n:02}"}
            people.create_account(conn, f"account{n}", who["phone"], who["name"], START)
            if n != 9:
                accounts.set_password(conn, f"account{n}", "a hash")
            ids = {"id": f"member{n}", "cell_id": "cell1", "account_id": f"account{n}"}
            kind = "official" if n < 10 else "probationary"
            people.create_member(conn, {**who, **ids, "kind": kind, "created_at": START})
        for n, role in ((1, "secretary"), (2, "deputy")):
            grant = {"id": role, "account_id": f"account{n}", "role": role, "cell_id": "cell1"}
            people.grant_role(conn, {**grant, "granted_at": START})

    await desk.services.database.write(write)
    desk.now = TODAY
    created = Cell(desk)
    await created.sign_in(1)
    return created
