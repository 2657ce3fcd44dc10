"""Which sessions an officer's scope selects, in a known tree and in random ones."""

import random
from datetime import UTC, date, datetime, timedelta

import pytest
from sqlalchemy import Connection, insert, select

from server.base.times import VIETNAM
from server.base.tree import ALWAYS, Body
from server.store.accounts import assignments, scopes
from server.store.bodies import tree
from server.store.database import Database
from server.store.tables.access import cell_officer, reading_grant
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


def seed_bodies(conn: Connection, parents: list[str]) -> None:
    """Creates the bodies, each with an officer of its name. b6 has merged into b5."""
    conn.execute(insert(installation).values(id="root", created_at=NOW))
    tree.create_root(conn, "root", "")
    for name, parent in zip(BODIES[1:], parents, strict=True):
        body = Body(name, "commune", name, "", ALWAYS, None, "", "")
        tree.create_body(conn, body, parent)
    tree.change_body(conn, "b6", {"until": TODAY - timedelta(days=5), "successor_id": "b5"})
    for name, body_id in PEERS.items():
        paired = {"kind": "cell", "key_id": name, "enrolled_at": NOW}
        conn.execute(insert(peer).values(id=name, body_id=body_id, **paired))
    for name in BODIES:
        conn.execute(insert(account).values(id=name, phone=name, created_at=NOW))
        office = {"role": "officer", "body_id": name, "granted_at": NOW}
        conn.execute(insert(role).values(id=name, account_id=name, **office))


def seed(conn: Connection, rng: random.Random) -> None:
    seed_bodies(conn, [rng.choice(BODIES[: min(n, 4)]) for n in range(1, len(BODIES))])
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
            row_cells = [(row.peer_id, row.cell_id) for row in rows]
            allowed = {
                row.session_id
                for row, cell in zip(rows, row_cells, strict=True)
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


def seed_moves(conn: Connection) -> None:
    """A cell of b1, which is below b0, moved to b2 on 1 May and moves to b3 today."""
    seed_bodies(conn, ["root", "b0", *["root"] * 5])
    moved, merged, stays = ("p1", "moved"), ("p3", "merged"), ("p1", "stays")
    tree.place_cell(conn, moved, "b2", date(2027, 5, 1))
    tree.place_cell(conn, moved, "b3", TODAY)
    assignments.assign(conn, moved, ["b4"], NOW - timedelta(days=9))  # not the officer b2
    sessions = {"april": moved, "may": moved, "june": moved, "merged": merged, "stays": stays}
    for month, (name, cell) in enumerate(sessions.items(), 4):
        of = {"peer_id": cell[0], "cell_id": cell[1], "session_id": name}
        times = {"starts_at": datetime(2027, month, 1, tzinfo=VIETNAM), "heard_at": NOW}
        conn.execute(insert(followed).values(**of, **times, stage="closed", status={}))


def selected(conn: Connection, scope, condition=scopes.scope_filter) -> str:
    query = select(followed.c.session_id).where(condition(scope, followed))
    return " ".join(conn.scalars(query.order_by(followed.c.starts_at)))


async def test_officer_keeps_only_the_sessions_held_under_their_body(database: Database) -> None:
    def rights(conn: Connection, name: str) -> list[str]:
        conditions = scopes.figures_filter, scopes.scope_filter, scopes.work_filter
        return [selected(conn, scopes.access_scope(conn, name, TODAY), c) for c in conditions]

    await database.write(seed_moves)
    assert {name: await database.read(rights, name) for name in BODIES} == {
        "root": ["april may june merged stays", "", ""],
        "b0": ["april stays", "", ""],
        "b1": ["april stays", "april stays", "stays"],
        "b2": ["", "", ""],
        "b3": ["april may june"] * 3,
        "b4": ["", "", ""],
        "b5": ["merged"] * 3,
        "b6": ["merged"] * 3,
    }


async def test_scope_of_a_body_has_only_the_cells_directly_under_it(database: Database) -> None:
    def sessions(conn: Connection) -> list[str]:
        return [selected(conn, scopes.body_scope(conn, name, TODAY)) for name in BODIES[:7]]

    await database.write(seed_moves)
    assert await database.read(sessions) == ["", "", "stays", "", "april may june", "", "merged"]


async def test_grant_counts_through_its_last_day_unless_the_cell_has_moved(database: Database):
    def readable(conn: Connection, cell_id: str, session_id: str, until: date = TODAY) -> str:
        of = {"peer_id": "p1", "cell_id": cell_id, "session_id": session_id, "until": until}
        conn.execute(reading_grant.delete())
        conn.execute(insert(reading_grant).values(id="1", account_id="b0", asked_at=NOW, **of))
        return selected(conn, scopes.access_scope(conn, "b0", TODAY))

    await database.write(seed_moves)
    assert await database.write(readable, "stays", "") == "stays"
    assert await database.write(readable, "stays", "", TODAY - timedelta(days=1)) == ""
    assert await database.write(readable, "stays", "unknown") == ""
    assert await database.write(readable, "moved", "") == ""
    assert await database.write(readable, "moved", "april") == "april"
    assert await database.write(readable, "moved", "may") == ""


async def test_assignment_without_a_body_is_one_of_the_root(database: Database) -> None:
    def assigned(conn: Connection) -> dict:
        of = {"peer_id": "p0", "cell_id": "old", "body_id": ""}
        conn.execute(insert(cell_officer).values(**of, account_id="b0", assigned_at=NOW))
        return scopes.access_scope(conn, "root", TODAY).assigned

    await database.write(seed_moves)
    assert await database.write(assigned) == {("p0", "old"): {"b0": ""}}
