"""Handlers with which an administrator manages the tree of bodies and their staff."""

from collections import Counter
from collections.abc import Iterator

from server.accounts.bodies import editing, queries, reorganising, rules
from server.accounts.bodies import models as m
from server.accounts.bodies.queries import placed_cells
from server.base.errors import BadInput
from server.base.model import Done
from server.base.names import title_order
from server.base.tree import ALWAYS, Cell, Tree
from server.http.call import Call
from server.store.bodies import administration
from server.store.caller import Actor
from server.store.database import Connection


async def list_bodies(call: Call) -> m.ManagedBodies:
    return await call.services.database.read(_bodies, call.actor)


def _bodies(conn: Connection, actor: Actor) -> m.ManagedBodies:
    managed = administration.managed_by(conn, actor.account_id, actor.today)
    tree = managed.tree
    parents = administration.last_parents(conn) | dict(tree.parents)
    counts = Counter(cell.body_id for cell in placed_cells(conn, actor.today).values())
    renamings = queries.renamings(conn)
    ended = sorted(managed.ended, key=lambda body_id: title_order(tree.bodies[body_id].name))
    listed = [
        m.ManagedBody.from_row(
            body,
            parent_id=parent if (parent := parents.get(body.id, "")) in managed else "",
            former_names=[change.former_name for change in renamings if change.body_id == body.id],
            since=None if body.since == ALWAYS else body.since,
            cells=counts[body.id],
            revision=editing.body_revision(body),
        )
        for body in map(tree.bodies.__getitem__, [*_in_order(tree, managed.tops), *ended])
    ]
    return m.ManagedBodies(root=tree.root, bodies=listed)


def _in_order(tree: Tree, bodies: list[str]) -> Iterator[str]:
    for body_id in sorted(bodies, key=lambda body_id: title_order(tree.bodies[body_id].name)):
        yield body_id
        yield from _in_order(tree, tree.children(body_id))


async def show_body(call: Call) -> m.BodyDetail:
    return await call.services.database.read(_detail, call.actor, call.path["body_id"])


def _detail(conn: Connection, actor: Actor, body_id: str) -> m.BodyDetail:
    placed = placed_cells(conn, actor.today)
    here = sorted(
        (key for key, cell in placed.items() if cell.body_id == body_id),
        key=lambda key: title_order(placed[key].name),
    )
    changes, moves = queries.changes_of_body(conn, body_id), queries.cell_moves(conn)
    names = queries.authors(conn)

    def shown(change: queries.TreeChange) -> m.TreeChangeShown:
        day = change.day if change.document else None
        return m.TreeChangeShown.from_row(
            change, day=day, entered_by=names.get(change.entered_by, "")
        )

    def cell(key: Cell) -> m.CellOfBody:
        own = [shown(move) for move in moves.get(key, ())]
        return m.CellOfBody(peer_id=key[0], cell_id=key[1], name=placed[key].name, history=own)

    return m.BodyDetail(
        cells=[cell(key) for key in here], history=[shown(entry) for entry in changes]
    )


async def create_body(call: Call[m.NewBodyBody]) -> m.BodyCreated:
    new = call.body
    values = call.path["body_id"], new.level, new.name, new.code, _decision(call)
    body_id = await call.services.database.write(editing.create_body, call.actor, *values)
    return m.BodyCreated(id=body_id)


async def rename_body(call: Call[m.RenameBodyBody]) -> Done:
    new = call.body
    values = call.path["body_id"], new.level, new.name, new.code, _decision(call), new.revision
    await call.services.database.write(editing.rename_body, call.actor, *values)
    return Done()


def _decision(call: Call[m.NewBodyBody]) -> rules.Decision:
    if call.body.day is not None:
        return rules.valid_decision(call.body.day, call.body.document, call.actor.today)
    if call.body.document.strip():
        raise BadInput("tree_day_unfit")
    return rules.NO_DECISION


async def delete_body(call: Call) -> Done:
    await call.services.database.write(editing.delete_body, call.actor, call.path["body_id"])
    return Done()


async def reorganise(call: Call[reorganising.Change]) -> m.TreeChanged:
    write = call.services.database.write
    waits = await write(reorganising.request_change, call.actor, call.path["body_id"], call.body)
    return m.TreeChanged(awaits_approval=waits)
