"""Describes our hierarchy of Party bodies to a committee above, and applies its reply."""

import hashlib
from collections import defaultdict
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date

from server.accounts.bodies import queries as bodies_queries
from server.accounts.bodies import rules
from server.accounts.bodies.queries import placed_cells
from server.accounts.bodies.rules import Decision
from server.accounts.identity.access_grants import notify_accounts
from server.base.names import names_a_committee
from server.base.texts import say
from server.base.tree import LEVELS, Body, Cell, Level, Tree
from server.base.user_text import shorten
from server.federation.outbox import Peer
from server.federation.protocol.register import MAX_CELLS
from server.federation.protocol.tree import MAX_BODIES, BodyAbove, Claim, ClaimedBody, TreeAbove
from server.store.accounts import accounts
from server.store.bodies import administration, received
from server.store.bodies import tree as store
from server.store.bodies.history import TreeHistory
from server.store.caller import Actor
from server.store.database import Connection
from server.store.federation.routing import routing_on
from server.store.tables.bodies import BodyLinkRow


@dataclass(frozen=True, slots=True)
class OwnClaim:
    claim: Claim
    cells: Mapping[str, Cell]  # by their ids in the claim


class TreeMirror:
    """Updates the local tree of bodies from the tree that a committee above has signed.

    A cells' installation adopts everything in the answer. A lower committee keeps its own tree and
    adopts only what changed since the last answer. `remote` ids are the committee's.
    """

    def __init__(
        self, conn: Connection, actor: Actor, to: Peer, own: OwnClaim, answer: TreeAbove
    ) -> None:
        self.conn = conn
        self.actor = actor
        self.to = to
        self.own = own
        self.answer = answer
        self.tree = store.tree_on(conn, actor.today)
        self.remote = {body.id: body for body in answer.bodies}
        self.parents = {body.id: body.parent for body in answer.bodies}
        self.before = received.links(conn, to.id)
        self.tops = [body.id for body in own.claim.bodies if not body.parent]
        claimed = [body.id for body in own.claim.bodies]
        self.joined = {id_: answer.joined[id_] for id_ in claimed if id_ in answer.joined}
        self.ours = {answer.paired: answer.stand_in} if answer.stand_in in self.tops else {}
        self.ours |= {remote_id: body_id for body_id, remote_id in self.joined.items()}
        self.changes: list[str] = []

    def apply(self) -> bool:
        """Applies the committee's renames, moves and mergers of Party bodies.

        True if any changed.
        """
        below_root = [
            (id_, self.remote[key]) for id_, key in self.joined.items() if id_ != self.tree.root
        ]
        for body_id, remote in below_root:
            if not remote.successor:
                self._rename(self.tree.bodies[body_id], remote)
                self._move_body(self.tree.bodies[body_id], remote)
        for body_id, remote in below_root:
            if remote.successor:
                self._merge(self.tree.bodies[body_id], remote)
        self._move_cells()
        self._name_committees()
        self._remember()
        if self.changes:
            words = {"committee": self.to.name, "subject": shorten("; ".join(self.changes), 600)}
            to = accounts.administrator_ids(self.conn)
            notify_accounts(self.conn, "tree_received", to, words, self.actor.now)
        return bool(self.changes)

    def _is_new(self, body_id: str, field: str, value: str) -> bool:
        link = self.before.get(body_id)
        return self.to.witness or (link is not None and link.described.get(field, value) != value)

    def _rename(self, body: Body, remote: BodyAbove) -> None:
        if body.name != remote.name and self._is_new(body.id, "name", remote.name):
            store.change_body(self.conn, body.id, {"name": remote.name})
            bodies_queries.set_committee(self.conn, self._cells_in(body.id), remote.name)
            subject = say("tree_sync.renamed", former=body.name, name=remote.name)
            self._record("renamed", self.actor.today, body.id, subject, former_name=body.name)
        if self._is_free(remote.code) and self._is_new(body.id, "code", remote.code):
            store.change_body(self.conn, body.id, {"code": remote.code})
            self._reload()

    def _move_body(self, body: Body, remote: BodyAbove) -> None:
        if not self._is_mirrored(remote.parent) or not self._is_new(
            body.id, "parent", remote.parent
        ):
            return
        if self._remote_of(self.tree.parents[body.id]) not in (remote.parent, remote.id):
            self._set_parent(body, self._counterpart(remote.parent), remote.moved_on)

    def _set_parent(self, body: Body, parent_id: str, day: date) -> None:
        if self.tree.within(parent_id, body.id) or self.tree.parents[body.id] == parent_id:
            return
        period = TreeHistory(self.conn).parent_period(body.id, self.actor.today)
        day = self._day(day, period.since if period else day)
        names = (self.tree.bodies[id_].name for id_ in (self.tree.parents[body.id], parent_id))
        subject = say("tree.moved", name=body.name, source=next(names), target=next(names))
        store.set_parent(self.conn, body.id, parent_id, day)
        self._record("moved", day, body.id, subject, other_id=parent_id)

    def _merge(self, body: Body, remote: BodyAbove) -> None:
        """Merges a Party body into its successor.

        Users' roles are not transferred, because a peer may not grant rights.
        """
        successor = self._counterpart(remote.successor)
        if self.tree.within(successor, body.id):
            return
        last = bodies_queries.last_change_of_body(self.conn, body.id)
        day = self._day(remote.until or self.actor.today, last)
        for child in self.tree.children(body.id):
            if body.peer_id and not self.tree.bodies[child].peer_id and self.to.witness:
                store.change_body(self.conn, child, {"peer_id": body.peer_id})
            self._set_parent(self.tree.bodies[child], successor, day)
        self._transfer(dict.fromkeys(self._cells_in(body.id), day), remote.successor)
        administration.pass_peers_on(self.conn, body.id, successor)
        store.change_body(self.conn, body.id, {"until": day, "successor_id": successor})
        subject = say("tree.merged", name=body.name, target=self.remote[remote.successor].name)
        self._record("merged", day, body.id, subject, other_id=successor)

    def _move_cells(self) -> None:
        placements = store.placements_on(self.conn, self.actor.today)
        before = received.placements(self.conn, self.to.id)
        moving = defaultdict[str, dict[Cell, date]](dict)
        for name, at in self.answer.cells.items():
            if (cell := self.own.cells.get(name)) is None:
                continue
            now = self._remote_of(self.tree.heir(placements.body_of(cell)))
            # A lower committee keeps a cell that it has moved itself, and gives none away.
            follows = before.get(name, now) in (now, "") and before.get(name) != at.body
            follows = follows and self.answer.paired in self.answer.chain(at.body, self.parents)
            if now != at.body and (self.to.witness or follows):
                moving[at.body][cell] = at.since
        for remote_id, cells in moving.items():
            self._transfer(cells, remote_id)

    def _name_committees(self) -> None:
        """Gives each cell that lacks its committee's name the name of the body that it is in."""
        for cell_id in self.own.cells.keys() & bodies_queries.cells_without_committee(self.conn):
            placement = self.answer.cells.get(cell_id)
            above = self.remote[placement.body if placement else self.answer.paired]
            if above.level != "province" and names_a_committee(above.name):
                bodies_queries.set_committee(self.conn, [("", cell_id)], above.name)

    def _transfer(self, cells: Mapping[Cell, date], remote_id: str) -> None:
        conn = self.conn
        target = self.remote[remote_id].name
        body_id = self._counterpart(remote_id)
        placed = bodies_queries.placed_cells(conn, self.actor.today)
        for cell, since in cells.items():
            day = self._day(since, bodies_queries.last_move_of_cell(conn, cell))
            source = self.tree.bodies[placed[cell].body_id]
            store.place_cell(conn, cell, body_id, day)
            subject = say(
                "tree.cell_moved", cells=placed[cell].name, source=source.name, target=target
            )
            ids = {"other_id": source.id, "peer_id": cell[0], "cell_id": cell[1]}
            rules.record(
                conn, self.actor, "cell_moved", self._decision(day), body_id, subject, **ids
            )
            self.changes.append(subject)
            if not cell[0]:
                words = {"committee": self.to.name, "subject": subject}
                leaders = accounts.leaders_of(conn, cell[1])
                notify_accounts(conn, "tree_received", leaders, words, self.actor.now)
        bodies_queries.set_committee(conn, cells, target)

    def _counterpart(self, remote_id: str) -> str:
        """Returns the id of our copy of a committee's Party body, creating it if needed."""
        if remote_id not in self.ours:
            remote = self.remote[remote_id]
            mirrored = self._is_mirrored(remote.parent)
            parent_id = self._counterpart(remote.parent) if mirrored else self.tree.root
            level, peer_id = self._routed(remote, parent_id)
            code = remote.code if self._is_free(remote.code) else ""
            since = self._day(remote.since)
            new = Body(
                id=self.actor.new_id(),
                level=level,
                name=remote.name,
                code=code,
                since=since,
                until=None,
                successor_id="",
                peer_id=peer_id,
            )
            store.create_body(self.conn, new, parent_id)
            self.ours[remote_id] = new.id
            self.joined[new.id] = remote_id
            self._record("created", since, new.id, say("tree_sync.created", name=new.name))
        return self.ours[remote_id]

    def _routed(self, remote: BodyAbove, parent_id: str) -> tuple[Level, str]:
        """Chooses a new Party body's level and `peer_id` so that its cells report to this
        committee.

        Other cells keep their committee. May record this committee on the root body.
        """
        level = next((name for name in LEVELS if name == remote.level), LEVELS[-1])
        if not self.to.witness:
            return level, ""
        routing = routing_on(self.conn, self.actor.today)
        if routing.committee_of(parent_id) != self.to.id:
            return level, self.to.id
        if level == "base" or any(
            self.tree.bodies[upper].peer_id for upper in self.tree.chain(parent_id)
        ):
            return level, ""
        # The root reports to this committee only by default, which a commune does not inherit.
        if any(routing.committee_of(body_id) is None for body_id in self.tree.parents):
            return "base", ""
        store.change_body(self.conn, self.tree.root, {"peer_id": self.to.id})
        return level, ""

    def _is_mirrored(self, remote_id: str) -> bool:
        """Whether one of the committee's Party bodies has, or should get, a local copy.

        The body that we were paired for and its ancestors get no new copy.
        """
        above = self.answer.chain(self.answer.paired, self.parents)
        return remote_id in self.ours or remote_id not in ("", *above)

    def _remote_of(self, body_id: str) -> str:
        """Returns the committee's id for our Party body or its nearest matched ancestor, or ""."""
        for upper in self.tree.chain(body_id):
            if upper in self.joined:
                return self.joined[upper]
            if upper in self.tops:
                return self.answer.paired if upper == self.answer.stand_in else ""
        return ""

    def _remember(self) -> None:
        """Stores which of the committee's Party bodies each of our bodies and cells maps to.

        An unmatched top-level body follows the same rulings as the body that we were paired for.
        """
        bound_by = self.remote[self.answer.paired].bound_by
        links = {top: BodyLinkRow(top, self.to.id, "", {}, bound_by) for top in self.tops}
        for body_id, remote in ((id_, self.remote[key]) for id_, key in self.joined.items()):
            described = remote.model_dump(include={"name", "code", "parent"})
            links[body_id] = BodyLinkRow(body_id, self.to.id, remote.id, described, remote.bound_by)
        received.replace_links(self.conn, self.to.id, links.values())
        placed = {name: at.body for name, at in self.answer.cells.items()}
        answered = {name: placed.get(name, "") for name in self.own.cells}
        received.replace_placements(self.conn, self.to.id, answered)

    def _cells_in(self, body_id: str) -> list[Cell]:
        placed = bodies_queries.placed_cells(self.conn, self.actor.today)
        return [cell for cell, row in placed.items() if row.body_id == body_id]

    def _is_free(self, code: str) -> bool:
        return bool(code) and all(
            body.code != code or body.until for body in self.tree.bodies.values()
        )

    def _day(self, *days: date) -> date:
        """Returns a change's effective date: the latest of `days`, but no later than today.

        Taking the latest keeps our earlier history intact.
        """
        return min(max(days), self.actor.today)

    def _decision(self, day: date) -> Decision:
        document = say("tree_sync.document", committee=self.to.name)
        return rules.NO_DECISION if day == rules.NO_DECISION.day else Decision(day, document)

    def _record(
        self, kind: bodies_queries.ChangeKind, day: date, body_id: str, subject: str, **more: str
    ) -> None:
        rules.record(self.conn, self.actor, kind, self._decision(day), body_id, subject, **more)
        self.changes.append(subject)
        self._reload()

    def _reload(self) -> None:
        self.tree = store.tree_on(self.conn, self.actor.today)


def build_claim(conn: Connection, to: Peer, today: date) -> OwnClaim:
    """Builds the list of our Party bodies and cells to send to the committee `to`.

    A lower committee lists all of them; a cells' installation only those that report to `to`.
    """
    routing = routing_on(conn, today)
    links = received.links(conn, to.id)
    tree = routing.tree
    ours = [id_ for id_ in _from_top(tree) if not to.witness or routing.committee_of(id_) == to.id]
    del ours[MAX_BODIES:]
    claimed = set(ours)
    bodies = [
        ClaimedBody.from_row(
            tree.bodies[body_id],
            name=shorten(tree.bodies[body_id].name, 300),
            parent=tree.parents[body_id] if tree.parents.get(body_id) in claimed else "",
            known_as=links[body_id].remote_id if body_id in links else "",
        )
        for body_id in ours
    ]
    cells = dict[str, Cell]()
    homes = dict[str, str]()
    for cell, placed in sorted(placed_cells(conn, today).items()):
        if len(cells) == MAX_CELLS:
            break
        if (body_id := tree.heir(placed.body_id)) in claimed and not (to.witness and cell[0]):
            cells[name := _id_in_claim(cell)] = cell
            homes[name] = body_id
    return OwnClaim(Claim(bodies=bodies, cells=homes), cells)


def _from_top(tree: Tree) -> list[str]:
    ordered = [tree.root]
    for body_id in ordered:
        ordered += sorted(tree.children(body_id))
    return ordered


def _id_in_claim(cell: Cell) -> str:
    """Returns the id under which a cell is listed to the committee above.

    A local cell keeps its id. Another installation's is hashed with that installation's id, so that
    ids cannot collide.
    """
    return hashlib.sha256("/".join(cell).encode()).hexdigest()[:40] if cell[0] else cell[1]
