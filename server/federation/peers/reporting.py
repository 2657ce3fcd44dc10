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
    cells = Counter[str]()
    unclear = Counter[str]()
    placed = Counter(routing.bodies_of_cells(conn, actor.today, tree.root).values())
    for body_id, count in placed.items():
        within = dict.fromkeys(tree.chain(tree.heir(body_id)), count)
        cells.update(within)
        unclear.update({} if routes.committee_of(body_id) else within)
    bodies = [
        ReportingBody.from_row(
            body := tree.bodies[body_id],
            parent_id=tree.parents.get(body_id),
            chosen=body.peer_id,
            committee_id=routes.committee_of(body_id),
            cells=cells[body_id],
            unclear=unclear[body_id],
            revision=revision_of(body.peer_id),
        )
        for body_id in (tree.root, *tree.parents)
    ]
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
    before = routing.committees_of_cells(conn, actor.today)
    change_body(conn, body_id, {"peer_id": choice.committee_id})
    moved = defaultdict[str | None, list[str]](list)
    for cell_id, to in routing.committees_of_cells(conn, actor.today).items():
        if to != before.get(cell_id):
            moved[to].append(cell_id)
    if None in moved and not choice.committee_id:
        raise Conflict("committee_needed", name=body.name, count=len(moved[None]))
    for to, cells in moved.items():
        leaders = {leader for cell_id in cells for leader in accounts.leaders_of(conn, cell_id)}
        code, words = ("committee_chosen", {"peer": names[to]}) if to else ("committee_unclear", {})
        access_grants.notify_accounts(conn, code, leaders, words, actor.now)
    old, new = (
        names.get(id_) or say("reporting.inherited") for id_ in (body.peer_id, choice.committee_id)
    )
    access_grants.notify_administrators(
        conn, access_grants.PEER_BODY, actor, name=body.name, peer=new
    )
    actor.audit(conn, "peer.choose", f"{body.name}: {old} → {new}")
