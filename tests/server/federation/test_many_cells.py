"""Polling the committee stays cheap for an installation with thousands of cells."""

from collections.abc import AsyncIterator, Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from typing import Any

import pytest
from sqlalchemy import Engine, event

from server.federation.cell.dispatches import cell_names_kind
from server.federation.cell.register import register_kinds
from server.federation.outbox import Outbox
from server.federation.protocol.client import PeerClient
from server.federation.queries import register
from server.store.accounts import people
from server.store.database import Connection
from server.store.federation import dispatches
from server.store.tables.people import cell, member
from tests.support.installations import Installation, Pair


def add_cells(conn: Connection, count: int, members: int) -> None:
    now = datetime.now(UTC)
    names = [{"id": f"{n:032}", "name": f"Chi bộ thôn Đông Hải số {n}"} for n in range(count)]
    conn.execute(cell.insert().values(created_at=now), names)
    rows = [
        {"id": f"{n}-{i}", "cell_id": f"{n:032}", "name": f"Đảng viên {i}", "phone": f"091{i:07}"}
        for n in range(count)
        for i in range(members)
    ]
    conn.execute(member.insert().values(kind="official", created_at=now), rows)


@pytest.fixture
async def client(cell_side: Installation) -> AsyncIterator[PeerClient]:
    async with PeerClient(cell_side.services.keys, cell_side.services.clock) as opened:
        yield opened


@contextmanager
def statements_of(side: Installation) -> Iterator[list[str]]:
    statements, engine = list[str](), side.services.database.engine

    def note(*arguments: Any) -> None:
        statements.append(arguments[2])

    event.listen(engine, "before_cursor_execute", note)
    yield statements
    event.remove(engine, "before_cursor_execute", note)


async def test_worker_skips_unchanged_rosters_and_sends_each_member_change(
    pair: Pair, client: PeerClient
) -> None:
    below, above = (side.services for side in pair)
    await below.database.write(add_cells, 20, 2)
    outbox = Outbox(below, client, lambda: 0.0, register_kinds(below, client))
    await outbox.send_due()
    with statements_of(pair[0]) as statements:
        await outbox.send_due()
    assert sum("FROM member" in sql for sql in statements) == 0

    changes = [{"name": "Lò Văn Mới"}, {"phone": "0912345678"}, {"email": "moi@example.vn"}]
    changes += [{"kind": "probationary"}, {"temporary": "elsewhere"}]
    flags = [{name: True} for name in ("exempt", "suspended", "detained")]
    for entries, values in enumerate([*changes, *flags, {"left_at": below.clock().date()}], 2):
        await below.database.write(people.change_member, "7-1", values, below.clock().date())
        await outbox.send_due()
        stored = await above.database.read(register.cell, "installation1", f"{7:032}")
        assert stored.entries == entries, values


@pytest.mark.slow(slice=11)
@pytest.mark.timeout(900)
async def test_repeat_sync_check_of_3000_cells_runs_no_query_per_cell(
    pair: Pair, client: PeerClient
) -> None:
    below, above = (side.services for side in pair)
    await below.database.write(add_cells, 3000, 30)
    roster_list, roster, office_list, offices = register_kinds(below, client)
    cell_names = cell_names_kind(below, client)
    (to,) = await below.database.read(roster.receivers)
    for poll in (roster_list, office_list):
        await poll.send(to, None)
    steps = {
        "rosters": lambda: below.database.read(roster.pending, to),
        "offices": lambda: below.database.read(offices.pending, to),
        "names": lambda: Outbox(below, client, lambda: 0.0, [cell_names]).send_due(),
    }
    statements = []

    def note(_conn, _cursor, statement, *_):
        statements.append(statement)

    for name, step in steps.items():
        await step()
        statements.clear()
        event.listen(Engine, "before_cursor_execute", note)
        try:
            await step()
        finally:
            event.remove(Engine, "before_cursor_execute", note)
        assert 0 < len(statements) < 300, name
    assert len(await above.database.read(dispatches.reported_cells, "installation1")) == 3000
