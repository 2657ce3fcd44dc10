"""Receives who leads a cell, and keeps each change for the register."""

from datetime import timedelta

from server.accounts.people import queries as people_queries
from server.accounts.people.tables import RegisteredOfficesRow
from server.base.errors import Conflict
from server.base.model import Done
from server.federation.committee.register import MAX_DAILY_ENTRIES
from server.federation.protocol.offices import CellOffices, OfficesHeld
from server.federation.queries import register
from server.http.call import Call
from server.store.database import Connection


async def list_offices(call: Call) -> OfficesHeld:
    peer_id = call.principal.peer_id or ""
    rows = await call.services.database.read(people_queries.reported_offices, peer_id=peer_id)
    latest = {row.cell_id: row.body for row in rows}
    return OfficesHeld(
        cells={cell: CellOffices.model_validate_json(body).digest for cell, body in latest.items()}
    )


async def receive_offices(call: Call[CellOffices]) -> Done:
    """Records a cell's leaders if they changed. Its roster must have arrived first."""
    where = {"peer_id": call.principal.peer_id or "", "cell_id": call.body.cell_id}
    body = call.body.model_dump_json()

    def write(conn: Connection) -> None:
        if register.cell(conn, **where) is None:
            raise Conflict("offices_before_roster")
        rows = people_queries.reported_offices(conn, **where)
        if rows and rows[-1].body == body:
            return
        if sum(call.now - row.received_at < timedelta(days=1) for row in rows) >= MAX_DAILY_ENTRIES:
            raise Conflict("register_busy", most=MAX_DAILY_ENTRIES)
        row = RegisteredOfficesRow(**where, n=len(rows) + 1, body=body, received_at=call.now)
        people_queries.add_reported_offices(conn, row)

    await call.services.database.write(write)
    return Done()
