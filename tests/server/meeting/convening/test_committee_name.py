"""A session is never convened under a name that is not a committee's."""

import pytest

from server.store.tables.people import cell as cell_table
from tests.support.convening import SESSION, Cell


@pytest.mark.parametrize(
    ("stored", "logged"),
    [
        ("Sinh hoạt chi bộ trực tuyến", "Cấp ủy cấp trên"),
        ("Chi bộ bản Nà Lúa", "Cấp ủy cấp trên"),
        ("Đảng ủy xã Mường Tha", "Đảng ủy xã Mường Tha"),
    ],
)
async def test_log_names_the_committee_or_nobody(cell: Cell, stored: str, logged: str) -> None:
    services = cell.desk.services
    rename = cell_table.update().values(committee=stored)
    await services.database.write(lambda conn: conn.execute(rename))
    draft = await cell.draft(mode="in_room")
    await cell.desk("POST", f"{SESSION}/convene", session_id=draft.id)
    assert (await services.session.state(draft.id)).convened.committee == logged
