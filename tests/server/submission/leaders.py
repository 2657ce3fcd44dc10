"""Somebody who leads the cell of a test's installation."""

import httpx
from sqlalchemy import select

from server.store.database import Connection
from server.store.tables import account, cell, member, role
from tests.server.submission.installations import Installation


async def leader(cell_side: Installation) -> httpx.AsyncClient:
    """A client signed in as the secretary of the one cell that is there."""
    client = await cell_side.officer("secretary")

    def write(conn: Connection) -> None:
        cell_id = conn.execute(select(cell.c.id)).scalar_one()
        new = role.update().where(role.c.role == "secretary", role.c.cell_id.is_(None))
        who = conn.execute(new.values(cell_id=cell_id).returning(role.c.account_id)).scalar_one()
        known = conn.execute(select(account).where(account.c.id == who)).mappings().one()
        same = {name: known[name] for name in ("id", "name", "phone", "created_at")}
        conn.execute(
            member.insert().values(**same, cell_id=cell_id, account_id=who, kind="official")
        )

    await cell_side.services.database.write(write)
    return client
