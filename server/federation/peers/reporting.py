"""HTTP handlers with which the administrator says which committee each body's cells report to."""

from collections import Counter, defaultdict

from pydantic import Field

from server.accounts.bodies import rules
from server.accounts.identity import access_grants
from server.base.errors import BadInput, Conflict
from server.base.model import Model
from server.base.revisions import Edit, require_revision, revision_of
from server.base.texts import say
from server.http.call import Call
from server.store.accounts import accounts
from server.store.bodies.tree import change_body
from server.store.caller import Actor
from server.store.database import Connection
from server.store.federation import peers, routing


class PairedCommittee(Model):
    id: str
    name: str


class ReportingBody(Model):
    id: str
    parent_id: str | None
    name: str
    code: str
    chosen: str  # the committee that was chosen for this very body; empty if none was
    committee_id: str | None  # the one that its cells report to; null while that is unclear
    cells: int  # in it and in the bodies below it
    unclear: int  # how many of those report to nobody
    revision: str


class Reporting(Model):
    """Both lists are empty while no committee witnesses this installation."""

    committees: list[PairedCommittee]
    bodies: list[ReportingBody]  # the root first


class CommitteeChoice(Edit):
    committee_id: str = Field(max_length=40)  # empty: the same as the body above


async def show_reporting(call: Call) -> Reporting:
    return await call.services.database.read(_reporting, call.actor)


def _reporting(conn: Connection, actor: Actor) -> Reporting:
    committees = [PairedCommittee.from_row(row) for row in peers.committees(conn)]
    if not committees:
        return Reporting(committees=[], bodies=[])
    routes = routing.routing_on(conn, actor.today)
    tree = routes.tree
    cell_counts = Counter[str]()
    unclear_counts = Counter[str]()
    direct_counts = Counter(routing.bodies_of_cells(conn, actor.today, tree.root).values())
    for body_id, count in direct_counts.items():
        counts_up_the_chain = dict.fromkeys(tree.chain(tree.heir(body_id)), count)
        cell_counts.update(counts_up_the_chain)
        if not routes.committee_of(body_id):
            unclear_counts.update(counts_up_the_chain)
    bodies = []
    for body_id in (tree.root, *tree.parents):
        body = tree.bodies[body_id]
        bodies.append(
            ReportingBody.from_row(
                body,
                parent_id=tree.parents.get(body_id),
                chosen=body.peer_id,
                committee_id=routes.committee_of(body_id),
                cells=cell_counts[body_id],
                unclear=unclear_counts[body_id],
                revision=revision_of(body.peer_id),
            )
        )
    return Reporting(committees=committees, bodies=bodies)


async def choose_committee(call: Call[CommitteeChoice]) -> Reporting:
    def write(conn: Connection) -> Reporting:
        set_committee(conn, call.actor, call.path["body_id"], call.body)
        return _reporting(conn, call.actor)

    return await call.services.database.write(write)


def set_committee(conn: Connection, actor: Actor, body_id: str, choice: CommitteeChoice) -> None:
    """Sets the committee that a body's cells report to, and notifies those affected.

    Raises NotFound, BadInput or Conflict. Clearing the choice must leave no cell without a
    committee, because a cell may not opt out of countersigning.
    """
    body = rules.existing_body(rules.locked_tree(conn, actor), body_id)
    names = {peer.id: peer.name for peer in peers.committees(conn)}
    if not names or choice.committee_id not in ("", *names):
        raise BadInput("committee_not_paired")
    require_revision(choice.revision, revision_of(body.peer_id))
    if choice.committee_id == body.peer_id:
        return
    moved_cells = _change_committee(conn, actor, body_id, choice.committee_id)
    if None in moved_cells and not choice.committee_id:
        raise Conflict("committee_needed", name=body.name, count=len(moved_cells[None]))
    for committee_id, cell_ids in moved_cells.items():
        _notify_leaders(conn, actor, cell_ids, names[committee_id] if committee_id else None)
    old_name = names.get(body.peer_id) or say("reporting.inherited")
    new_name = names.get(choice.committee_id) or say("reporting.inherited")
    access_grants.notify_administrators(
        conn, access_grants.PEER_BODY, actor, name=body.name, peer=new_name
    )
    actor.audit(conn, "peer.choose", f"{body.name}: {old_name} → {new_name}")


def _change_committee(
    conn: Connection, actor: Actor, body_id: str, committee_id: str
) -> dict[str | None, list[str]]:
    """Stores the choice, and returns the ids of the cells that it moves, by their new committee.

    The key None has the cells that are left without a committee.
    """
    old_committees = routing.committees_of_cells(conn, actor.today)
    change_body(conn, body_id, {"peer_id": committee_id})
    moved_cells = defaultdict[str | None, list[str]](list)
    for cell_id, new_committee in routing.committees_of_cells(conn, actor.today).items():
        if new_committee != old_committees.get(cell_id):
            moved_cells[new_committee].append(cell_id)
    return moved_cells


def _notify_leaders(
    conn: Connection, actor: Actor, cell_ids: list[str], committee_name: str | None
) -> None:
    leaders = {leader for cell_id in cell_ids for leader in accounts.leaders_of(conn, cell_id)}
    if committee_name is None:
        access_grants.notify_accounts(conn, "committee_unclear", leaders, {}, actor.now)
    else:
        params = {"peer": committee_name}
        access_grants.notify_accounts(conn, "committee_chosen", leaders, params, actor.now)
