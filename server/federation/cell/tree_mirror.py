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

MAX_NOTICE_SUBJECT = 600  # characters
MAX_BODY_NAME = 300  # characters
HASHED_ID_LENGTH = 40  # hexadecimal digits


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
        self,
        conn: Connection,
        actor: Actor,
        committee: Peer,
        own_claim: OwnClaim,
        answer: TreeAbove,
    ) -> None:
        self.conn = conn
        self.actor = actor
        self.committee = committee
        self.own_claim = own_claim
        self.answer = answer
        self.tree = store.tree_on(conn, actor.today)
        self.remote_bodies = {body.id: body for body in answer.bodies}
        self.remote_parents = {body.id: body.parent for body in answer.bodies}
        self.old_links = received.links(conn, committee.id)
        self.top_ids = [body.id for body in own_claim.claim.bodies if not body.parent]
        claimed_ids = [body.id for body in own_claim.claim.bodies]
        # `remote_ids` maps our ids to the committee's, and `local_ids` maps the other way.
        self.remote_ids = {id_: answer.joined[id_] for id_ in claimed_ids if id_ in answer.joined}
        self.local_ids = {answer.paired: answer.stand_in} if answer.stand_in in self.top_ids else {}
        self.local_ids |= {remote_id: body_id for body_id, remote_id in self.remote_ids.items()}
        self.changes: list[str] = []

    def apply(self) -> bool:
        """Applies the committee's renames, moves and mergers of Party bodies.

        Returns whether anything changed.
        """
        matched_bodies = [
            (id_, self.remote_bodies[key])
            for id_, key in self.remote_ids.items()
            if id_ != self.tree.root
        ]
        for body_id, remote in matched_bodies:
            if not remote.successor:
                self._rename(self.tree.bodies[body_id], remote)
                self._move_body(self.tree.bodies[body_id], remote)
        for body_id, remote in matched_bodies:
            if remote.successor:
                self._merge(self.tree.bodies[body_id], remote)
        self._move_cells()
        self._name_committees()
        self._store_links()
        if self.changes:
            words = {
                "committee": self.committee.name,
                "subject": shorten("; ".join(self.changes), MAX_NOTICE_SUBJECT),
            }
            administrator_ids = accounts.administrator_ids(self.conn)
            notify_accounts(self.conn, "tree_received", administrator_ids, words, self.actor.now)
        return bool(self.changes)

    def _should_adopt(self, body_id: str, field: str, value: str) -> bool:
        """Checks if we adopt a value: a lower committee does only if it changed above."""
        link = self.old_links.get(body_id)
        return self.committee.witness or (
            link is not None and link.described.get(field, value) != value
        )

    def _rename(self, body: Body, remote: BodyAbove) -> None:
        if body.name != remote.name and self._should_adopt(body.id, "name", remote.name):
            store.change_body(self.conn, body.id, {"name": remote.name})
            bodies_queries.set_committee(self.conn, self._cells_in(body.id), remote.name)
            subject = say("tree_sync.renamed", former=body.name, name=remote.name)
            self._record("renamed", self.actor.today, body.id, subject, former_name=body.name)
        if self._is_code_free(remote.code) and self._should_adopt(body.id, "code", remote.code):
            store.change_body(self.conn, body.id, {"code": remote.code})
            self._reload()

    def _move_body(self, body: Body, remote: BodyAbove) -> None:
        if not self._is_mirrored(remote.parent) or not self._should_adopt(
            body.id, "parent", remote.parent
        ):
            return
        if self._remote_of(self.tree.parents[body.id]) not in (remote.parent, remote.id):
            self._set_parent(body, self._counterpart(remote.parent), remote.moved_on)

    def _set_parent(self, body: Body, parent_id: str, day: date) -> None:
        if self.tree.within(parent_id, body.id) or self.tree.parents[body.id] == parent_id:
            return
        period = TreeHistory(self.conn).parent_period(body.id, self.actor.today)
        day = self._effective_day(day, period.since if period else day)
        old_parent = self.tree.bodies[self.tree.parents[body.id]]
        new_parent = self.tree.bodies[parent_id]
        subject = say("tree.moved", name=body.name, source=old_parent.name, target=new_parent.name)
        store.set_parent(self.conn, body.id, parent_id, day)
        self._record("moved", day, body.id, subject, other_id=parent_id)

    def _merge(self, body: Body, remote: BodyAbove) -> None:
        """Merges a Party body into its successor.

        Users' roles are not transferred, because a peer may not grant rights.
        """
        successor = self._counterpart(remote.successor)
        if self.tree.within(successor, body.id):
            return
        last_change_day = bodies_queries.last_change_of_body(self.conn, body.id)
        day = self._effective_day(remote.until or self.actor.today, last_change_day)
        for child in self.tree.children(body.id):
            if body.peer_id and not self.tree.bodies[child].peer_id and self.committee.witness:
                store.change_body(self.conn, child, {"peer_id": body.peer_id})
            self._set_parent(self.tree.bodies[child], successor, day)
        self._transfer(dict.fromkeys(self._cells_in(body.id), day), remote.successor)
        administration.pass_peers_on(self.conn, body.id, successor)
        store.change_body(self.conn, body.id, {"until": day, "successor_id": successor})
        subject = say(
            "tree.merged", name=body.name, target=self.remote_bodies[remote.successor].name
        )
        self._record("merged", day, body.id, subject, other_id=successor)

    def _move_cells(self) -> None:
        placements = store.placements_on(self.conn, self.actor.today)
        previous_answers = received.placements(self.conn, self.committee.id)
        moves = defaultdict[str, dict[Cell, date]](dict)
        for claimed_id, placement in self.answer.cells.items():
            if (cell := self.own_claim.cells.get(claimed_id)) is None:
                continue
            current_id = self._remote_of(self.tree.heir(placements.body_of(cell)))
            # A lower committee keeps a cell that it has moved itself, and gives none away.
            should_follow = (
                previous_answers.get(claimed_id, current_id) in (current_id, "")
                and previous_answers.get(claimed_id) != placement.body
            )
            should_follow = should_follow and self.answer.paired in self.answer.chain(
                placement.body, self.remote_parents
            )
            if current_id != placement.body and (self.committee.witness or should_follow):
                moves[placement.body][cell] = placement.since
        for remote_id, cells in moves.items():
            self._transfer(cells, remote_id)

    def _name_committees(self) -> None:
        """Gives each cell that lacks its committee's name the name of the body that it is in."""
        for cell_id in self.own_claim.cells.keys() & bodies_queries.cells_without_committee(
            self.conn
        ):
            placement = self.answer.cells.get(cell_id)
            upper_body = self.remote_bodies[placement.body if placement else self.answer.paired]
            if upper_body.level != "province" and names_a_committee(upper_body.name):
                bodies_queries.set_committee(self.conn, [("", cell_id)], upper_body.name)

    def _transfer(self, cells: Mapping[Cell, date], remote_id: str) -> None:
        conn = self.conn
        target = self.remote_bodies[remote_id].name
        body_id = self._counterpart(remote_id)
        placements = bodies_queries.placed_cells(conn, self.actor.today)
        for cell, since in cells.items():
            day = self._effective_day(since, bodies_queries.last_move_of_cell(conn, cell))
            source = self.tree.bodies[placements[cell].body_id]
            store.place_cell(conn, cell, body_id, day)
            subject = say(
                "tree.cell_moved", cells=placements[cell].name, source=source.name, target=target
            )
            peer_id, cell_id = cell
            rules.record(
                conn,
                self.actor,
                "cell_moved",
                self._decision(day),
                body_id,
                subject,
                other_id=source.id,
                peer_id=peer_id,
                cell_id=cell_id,
            )
            self.changes.append(subject)
            if not peer_id:  # a cell of this installation
                words = {"committee": self.committee.name, "subject": subject}
                leaders = accounts.leaders_of(conn, cell_id)
                notify_accounts(conn, "tree_received", leaders, words, self.actor.now)
        bodies_queries.set_committee(conn, cells, target)

    def _counterpart(self, remote_id: str) -> str:
        """Returns the id of our copy of a committee's Party body, creating it if needed."""
        if remote_id not in self.local_ids:
            remote = self.remote_bodies[remote_id]
            is_parent_mirrored = self._is_mirrored(remote.parent)
            parent_id = self._counterpart(remote.parent) if is_parent_mirrored else self.tree.root
            level, peer_id = self._choose_level_and_peer(remote, parent_id)
            code = remote.code if self._is_code_free(remote.code) else ""
            since = self._effective_day(remote.since)
            body = Body(
                id=self.actor.new_id(),
                level=level,
                name=remote.name,
                code=code,
                since=since,
                until=None,
                successor_id="",
                peer_id=peer_id,
            )
            store.create_body(self.conn, body, parent_id)
            self.local_ids[remote_id] = body.id
            self.remote_ids[body.id] = remote_id
            self._record("created", since, body.id, say("tree_sync.created", name=body.name))
        return self.local_ids[remote_id]

    def _choose_level_and_peer(self, remote: BodyAbove, parent_id: str) -> tuple[Level, str]:
        """Chooses a level and `peer_id` that make a new body's cells report to this committee.

        Other cells keep their committee. May record this committee on the root body.
        """
        level = next((name for name in LEVELS if name == remote.level), LEVELS[-1])
        if not self.committee.witness:
            return level, ""
        routing = routing_on(self.conn, self.actor.today)
        if routing.committee_of(parent_id) != self.committee.id:
            return level, self.committee.id
        if level == "base" or any(
            self.tree.bodies[upper].peer_id for upper in self.tree.chain(parent_id)
        ):
            return level, ""
        # The root reports to this committee only by default, which a commune does not inherit.
        if any(routing.committee_of(body_id) is None for body_id in self.tree.parents):
            return "base", ""
        store.change_body(self.conn, self.tree.root, {"peer_id": self.committee.id})
        return level, ""

    def _is_mirrored(self, remote_id: str) -> bool:
        """Whether one of the committee's Party bodies has, or should get, a local copy.

        The body that we were paired for and its ancestors get no new copy.
        """
        upper_ids = self.answer.chain(self.answer.paired, self.remote_parents)
        return remote_id in self.local_ids or remote_id not in ("", *upper_ids)

    def _remote_of(self, body_id: str) -> str:
        """Returns the committee's id for our Party body or its nearest matched ancestor, or ""."""
        for upper in self.tree.chain(body_id):
            if upper in self.remote_ids:
                return self.remote_ids[upper]
            if upper in self.top_ids:
                return self.answer.paired if upper == self.answer.stand_in else ""
        return ""

    def _store_links(self) -> None:
        """Stores which of the committee's Party bodies each of our bodies and cells maps to.

        An unmatched top-level body follows the same rulings as the body that we were paired for.
        """
        bound_by = self.remote_bodies[self.answer.paired].bound_by
        links = {top: BodyLinkRow(top, self.committee.id, "", {}, bound_by) for top in self.top_ids}
        for body_id, remote in (
            (id_, self.remote_bodies[key]) for id_, key in self.remote_ids.items()
        ):
            description = remote.model_dump(include={"name", "code", "parent"})
            links[body_id] = BodyLinkRow(
                body_id, self.committee.id, remote.id, description, remote.bound_by
            )
        received.replace_links(self.conn, self.committee.id, links.values())
        remote_homes = {name: placement.body for name, placement in self.answer.cells.items()}
        answers = {name: remote_homes.get(name, "") for name in self.own_claim.cells}
        received.replace_placements(self.conn, self.committee.id, answers)

    def _cells_in(self, body_id: str) -> list[Cell]:
        placements = bodies_queries.placed_cells(self.conn, self.actor.today)
        return [cell for cell, row in placements.items() if row.body_id == body_id]

    def _is_code_free(self, code: str) -> bool:
        return bool(code) and all(
            body.code != code or body.until for body in self.tree.bodies.values()
        )

    def _effective_day(self, *days: date) -> date:
        """Returns a change's effective date: the latest of `days`, but no later than today.

        Taking the latest keeps our earlier history intact.
        """
        return min(max(days), self.actor.today)

    def _decision(self, day: date) -> Decision:
        document = say("tree_sync.document", committee=self.committee.name)
        return rules.NO_DECISION if day == rules.NO_DECISION.day else Decision(day, document)

    def _record(
        self, kind: bodies_queries.ChangeKind, day: date, body_id: str, subject: str, **details: str
    ) -> None:
        rules.record(self.conn, self.actor, kind, self._decision(day), body_id, subject, **details)
        self.changes.append(subject)
        self._reload()

    def _reload(self) -> None:
        self.tree = store.tree_on(self.conn, self.actor.today)


def build_claim(conn: Connection, committee: Peer, today: date) -> OwnClaim:
    """Builds the list of our Party bodies and cells to send to a committee.

    A lower committee lists all of them; a cells' installation only those that report to it.
    """
    routing = routing_on(conn, today)
    links = received.links(conn, committee.id)
    tree = routing.tree
    body_ids = [
        id_
        for id_ in _breadth_first_ids(tree)
        if not committee.witness or routing.committee_of(id_) == committee.id
    ]
    del body_ids[MAX_BODIES:]
    claimed_ids = set(body_ids)
    bodies = [
        ClaimedBody.from_row(
            tree.bodies[body_id],
            name=shorten(tree.bodies[body_id].name, MAX_BODY_NAME),
            parent=tree.parents[body_id] if tree.parents.get(body_id) in claimed_ids else "",
            known_as=links[body_id].remote_id if body_id in links else "",
        )
        for body_id in body_ids
    ]
    cells = dict[str, Cell]()
    homes = dict[str, str]()
    for cell, placement in sorted(placed_cells(conn, today).items()):
        if len(cells) == MAX_CELLS:
            break
        body_id = tree.heir(placement.body_id)
        peer_id, _ = cell
        if body_id not in claimed_ids or (committee.witness and peer_id):
            continue
        claimed_id = _id_in_claim(cell)
        cells[claimed_id] = cell
        homes[claimed_id] = body_id
    return OwnClaim(Claim(bodies=bodies, cells=homes), cells)


def _breadth_first_ids(tree: Tree) -> list[str]:
    body_ids = [tree.root]
    for body_id in body_ids:  # the loop also visits the ids that it appends
        body_ids += sorted(tree.children(body_id))
    return body_ids


def _id_in_claim(cell: Cell) -> str:
    """Returns the id under which a cell is listed to the committee above.

    A local cell keeps its id. Another installation's is hashed with that installation's id, so that
    ids cannot collide.
    """
    peer_id, cell_id = cell
    if not peer_id:
        return cell_id
    return hashlib.sha256(f"{peer_id}/{cell_id}".encode()).hexdigest()[:HASHED_ID_LENGTH]
