"""The SQL conditions of an access scope select what its predicates allow, in random trees."""

import random
from datetime import UTC, date, datetime, timedelta

import pytest
from sqlalchemy import Connection, insert, select

from server.base.tree import ALWAYS, Body
from server.store.accounts import assignments, scopes
from server.store.bodies import tree
from server.store.database import Database
from server.store.tables.access import reading_grant
from server.store.tables.accounts import account, installation
from server.store.tables.federation import peer
from server.store.tables.oversight import followed
from server.store.tables.people import role

pytestmark = pytest.mark.core

NOW, TODAY = datetime(2027, 6, 1, 5, tzinfo=UTC), date(2027, 6, 1)
BODIES = ["root", *(f"b{n}" for n in range(7))]
PEERS = {"p0": "", "p1": "b1", "p2": "b2", "p3": "b6"}
CELLS = [
    (peer_id, name) for peer_id in PEERS for name in ("o'%s:x\\", *(f"c{n}" for n in range(9)))
]


def seed(conn: Connection, rng: random.Random) -> None:
    conn.execute(insert(installation).values(id="root", created_at=NOW))
    tree.create_root(conn, "root", "")
    for n, name in enumerate(BODIES[1:], 1):
        body = Body(name, "commune", name, "", ALWAYS, None, "", "")
        tree.create_body(conn, body, rng.choice(BODIES[: min(n, 4)]))
    tree.change_body(conn, "b6", {"until": TODAY - timedelta(days=5), "successor_id": "b5"})
    for name, body_id in PEERS.items():
        paired = {"kind": "cell", "key_id": name, "enrolled_at": NOW}
        conn.execute(insert(peer).values(id=name, body_id=body_id, **paired))
    for name in BODIES:
        conn.execute(insert(account).values(id=name, phone=name, created_at=NOW))
        office = {"role": "officer", "body_id": name, "granted_at": NOW}
        conn.execute(insert(role).values(id=name, account_id=name, **office))
    for n, cell in enumerate(CELLS):
        of = {"peer_id": cell[0], "cell_id": cell[1]}
        for days in sorted(rng.sample(range(-10, 90), rng.randrange(3)), reverse=True):
            tree.place_cell(conn, cell, rng.choice(BODIES), TODAY - timedelta(days=days))
        if rng.random() < 0.4:
            when = NOW - timedelta(days=rng.choice((0, 60)))
            assignments.assign(conn, cell, rng.sample(BODIES, 2), when)
        common = {**of, "stage": "closed", "status": {}, "heard_at": NOW}
        times = {f"s{n}-{days}": NOW - timedelta(days=days) for days in (1, 30, 60, 100)}
        rows = [{**common, "session_id": key, "starts_at": at} for key, at in times.items()]
        conn.execute(insert(followed), rows)
        granted = {"account_id": rng.choice(BODIES), "asked_at": NOW, "until": TODAY}
        session_id = rng.choice(["", *times])
        conn.execute(
            insert(reading_grant).values(id=str(n), session_id=session_id, **of, **granted)
        )


def compare(conn: Connection) -> None:
    rows = conn.execute(select(followed)).all()
    for name in BODIES:
        scope = scopes.access_scope(conn, name, TODAY)
        single = {cell: scopes.access_scope(conn, name, TODAY, cell) for cell in CELLS[::3]}
        for condition, predicate in (
            (scopes.scope_filter, "covers_session"),
            (scopes.figures_filter, "sees_figures"),
        ):
            allowed = {
                row.session_id
                for row in rows
                for cell in [(row.peer_id, row.cell_id)]
                if getattr(single.get(cell, scope), predicate)(cell, row.session_id, row.starts_at)
            }
            query = select(followed.c.session_id).where(condition(scope, followed))
            assert set(conn.scalars(query)) == allowed, (name, predicate)
            assert allowed or name != "root"


async def test_sql_scope_filters_match_python_predicates(database: Database) -> None:
    await database.write(seed, random.Random(33))
    await database.read(compare)


async def test_query_handles_more_cells_than_sql_parameter_limit(database: Database) -> None:
    await database.write(seed, random.Random(33))
    many = [CELLS[0], *(("p0", f"other{n}") for n in range(33_000))]
    assert (await database.read(assignments.cell_names, many)).keys() == {CELLS[0]}
