"""The hierarchy of Party bodies as of a given date, on both databases."""

from datetime import UTC, date, datetime, timedelta

from server.base.tree import ALWAYS, Body
from server.store.accounts.accounts import create_installation
from server.store.bodies import tree as store
from server.store.database import Connection, Database

MERGER = date(2027, 7, 1)
BEFORE = MERGER - timedelta(days=1)
CELL = ("peer", "cell")


def plant(conn: Connection) -> None:
    create_installation(conn, {"id": "root", "created_at": datetime(2027, 1, 1, tzinfo=UTC)})
    store.create_root(conn, "root", "Tỉnh ủy")
    for name, parent in (("east", "root"), ("west", "root"), ("school", "west")):
        store.create_body(conn, Body(name, "commune", name, "", ALWAYS, None, "", ""), parent)
    store.place_cell(conn, CELL, "west", ALWAYS)


def merge_west_into_east(conn: Connection) -> None:
    store.change_body(conn, "west", {"until": MERGER, "successor_id": "east"})
    store.set_parent(conn, "school", "east", MERGER)
    store.place_cell(conn, CELL, "east", MERGER)


async def test_merger_of_party_bodies_moves_their_cells_from_effective_date(database: Database):
    await database.write(plant)
    await database.write(merge_west_into_east)
    for day, commune in ((BEFORE, "west"), (MERGER, "east")):
        tree = await database.read(store.tree_on, day)
        assert tree.chain("school") == ["school", commune, "root"]
        assert tree.subtree([commune]) == {commune, "school"}
        assert tree.heir("west") == commune
        assert await database.read(store.body_of_cell, CELL, day) == commune
        assert (await database.read(store.placements_on, day)).body_of(CELL) == commune


async def test_unplaced_cell_belongs_to_root_body(database: Database) -> None:
    await database.write(plant)
    assert await database.read(store.body_of_cell, ("peer", "new"), MERGER) == "root"
    assert (await database.read(store.placements_on, MERGER)).body_of(("peer", "new")) == "root"
