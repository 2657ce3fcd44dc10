"""Fixture: an empty cell whose secretary sits at the desk."""

import pytest

from server.store.accounts import people
from server.store.caller import Principal
from server.store.database import Connection
from tests.support.desk import Desk


@pytest.fixture
async def own_cell(desk: Desk, cell_id: str) -> str:
    def appoint(conn: Connection) -> None:
        people.create_account(conn, "secretary", "0900000998", "Lò Văn Chung", desk.now)
        role = {"id": "office", "account_id": "secretary", "role": "secretary", "cell_id": cell_id}
        people.grant_role(conn, {**role, "granted_at": desk.now})

    await desk.services.database.write(appoint)
    roles = frozenset({("secretary", cell_id)})
    desk.principal = Principal("account", "secretary", roles=roles, stepped_up_at=desk.now)
    return cell_id
