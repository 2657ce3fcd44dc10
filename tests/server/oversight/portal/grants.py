"""The grants that decide which officer may see a dossier."""

import itertools
from datetime import UTC, datetime, timedelta

from server.base.times import VIETNAM
from server.store.database import Connection
from server.store.tables.access import cell_officer, reading_grant
from server.store.tables.people import role
from tests.support.installations import SESSION, Installation, ok

GRANTS = ("none", "asked", "refused", "cell", "session", "another session", "ended", "cut short")
CASES = [
    *itertools.product(("nobody", "me"), ("none", "asked", "cell", "ended")),
    *itertools.product(("another",), GRANTS),
]


def ids(conn: Connection) -> dict[str, str]:
    rows = conn.execute(role.select().order_by(role.c.granted_at)).mappings()
    return {row["role"]: row["account_id"] for row in rows}


async def standing(committee: Installation, assigned: str, grant: str) -> None:
    """Sets which officer is assigned to the cell, and the newest officer's access grant."""
    today, now = datetime.now(VIETNAM).date(), datetime.now(UTC)
    async with await committee.officer("administrator") as administrator:
        first = ok(await administrator.get("/api/admin/followers"))["cells"][0]
    cell = {"peer_id": first["peer_id"], "cell_id": first["cell_id"]}

    def write(conn: Connection) -> None:
        me = ids(conn)["officer"]
        conn.execute(cell_officer.delete())
        conn.execute(reading_grant.delete())
        if assigned != "nobody":
            who = me if assigned == "me" else ids(conn)["administrator"]
            conn.execute(cell_officer.insert().values(**cell, account_id=who, assigned_at=now))
        if grant == "none":
            return
        until = {"asked": None, "refused": None, "ended": today - timedelta(days=1)}
        session = {"session": SESSION, "another session": "s0"}.get(grant, "")
        values = {**cell, "id": "g1", "session_id": session, "account_id": me, "asked_at": now}
        decided = {"decided_at": now, "until": until.get(grant, today)}
        decided["ended_at"] = now if grant == "cut short" else None
        conn.execute(
            reading_grant.insert().values(**values, **({} if grant == "asked" else decided))
        )

    await committee.services.database.write(write)
