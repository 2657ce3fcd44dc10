"""Decides which cells an officer may send signed messages to, and in which body's name."""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence

from server.accounts.access import queries as access_log
from server.base.errors import BadInput, Forbidden
from server.base.names import title_order
from server.base.tree import Cell
from server.http.call import Call
from server.oversight.dispatches.content import Content, Reference
from server.store.accounts import assignments
from server.store.bodies.tree import tree_on
from server.store.database import Connection
from server.store.federation import dispatches as store
from server.store.federation import peers
from server.store.federation.dispatch_envelopes import sign_dispatch
from server.store.federation.dispatch_models import AddressedBody, Addressee, Addressees

Addressed = Mapping[Cell, str]  # each cell, with the body in whose name it is addressed


class Sender:
    """Sends an officer's signed messages to cells in one transaction. `only` limits it to one."""

    def __init__(self, conn: Connection, call: Call, only: Cell | None = None) -> None:
        self._conn = conn
        self.call = call
        today = call.actor.today
        self.scope = assignments.access_scope(conn, call.account_id, today, only)
        self.tree = tree_on(conn, today)

    def followed(self, cells: Collection[Cell]) -> dict[Cell, str]:
        """Returns the names of those cells the officer supervises, ignoring temporary access."""
        own_cells = [cell for cell in cells if self.scope.assigned_to(cell)]
        return self._only_paired(assignments.cell_names(self._conn, own_cells))

    def addressees(self) -> Addressees:
        """Lists the officer's own cells and lower committees, and other cells by Party body."""
        reachable_cells = self._reachable_cells()
        direct_names = {
            cell: name for cell, name in reachable_cells.items() if self.scope.assigned_to(cell)
        }
        cells_per_body = Counter(
            self.branch_of(cell) for cell in reachable_cells if cell not in direct_names
        )
        direct_names |= self.committees()
        cells = [
            Addressee(peer_id=peer_id, cell_id=cell_id, name=name)
            for (peer_id, cell_id), name in direct_names.items()
        ]
        bodies = [
            AddressedBody(id=id_, name=self.name_of(id_), cells=cells_per_body[id_])
            for id_ in cells_per_body
        ]
        return Addressees(
            cells=sorted(cells, key=lambda cell: title_order(cell.name)),
            bodies=sorted(bodies, key=lambda body: title_order(body.name)),
        )

    def everybody(self) -> Addressed:
        return {cell: self.body_for(cell) for cell in self._reachable_cells() | self.committees()}

    def address(
        self, cells: Sequence[Addressee], bodies: Sequence[str], committees: bool = False
    ) -> Addressed:
        """Resolves chosen cells and Party bodies to recipients. Raises Forbidden or BadInput."""
        reachable_cells = self._reachable_cells() | (self.committees() if committees else {})
        recipients = {(cell.peer_id, cell.cell_id) for cell in cells}
        if recipients - reachable_cells.keys() or not all(map(self.scope.oversees_body, bodies)):
            raise Forbidden("dispatch_cell")
        chosen_body_ids = self.tree.subtree(map(self.tree.heir, bodies))
        recipients |= {
            cell
            for cell in reachable_cells
            if self.scope.placements.body_of(cell) in chosen_body_ids
        }
        if not recipients:
            raise BadInput("dispatch_nobody")
        return {cell: self.body_for(cell) for cell in sorted(recipients)}

    def body_for(self, cell: Cell) -> str:
        """Returns the highest of the officer's Party bodies that contains the cell."""
        chain = self.tree.chain(self.scope.placements.body_of(cell))
        return next((body_id for body_id in reversed(chain) if body_id in self.scope.own), chain[0])

    def branch_of(self, cell: Cell) -> str:
        """Returns the child of the officer's Party body whose subtree contains the cell."""
        chain = self.tree.chain(self.scope.placements.body_of(cell))
        return chain[max(0, chain.index(self.body_for(cell)) - 1)]

    def is_above(self, upper: str, body_id: str) -> bool:
        return self.tree.heir(upper) in self.tree.chain(body_id)[1:]

    def name_of(self, body_id: str) -> str:
        is_root = body_id == self.tree.root
        return self.call.services.config.name if is_root else self.tree.bodies[body_id].name

    def send(
        self, to: Addressed, content: Content, per_cell: Mapping[Cell, Reference] | None = None
    ) -> list[Cell]:
        """Signs a dispatch for each cell to fetch, and returns the cells for which it is new."""
        call = self.call
        author = access_log.name_of(self._conn, call.account_id)
        envelopes = {}
        for cell, body_id in to.items():
            peer_id, cell_id = cell
            cell_content = dict(content)
            if per_cell:
                cell_content.update(per_cell[cell])
            envelope = sign_dispatch(
                call.services.keys,
                call.now,
                receiver=peer_id,
                cell_id=cell_id,
                issuer=self.name_of(body_id),
                by=author,
                **cell_content,
            )
            envelopes[cell] = body_id, envelope
        return store.put_sent(self._conn, envelopes, call.now)

    def _reachable_cells(self) -> dict[Cell, str]:
        scope = self.scope

        def is_reached(cell: Cell) -> bool:
            return scope.assigned_to(cell) or scope.is_below(cell)

        return self._only_paired(assignments.cells_where(self._conn, scope, is_reached))

    def committees(self) -> dict[Cell, str]:
        """Returns the names of lower committees on other installations, keyed by (peer id, "")."""
        return {
            (row.id, ""): self.tree.bodies[row.body_id].name
            for row in peers.peers(self._conn)
            if row.kind == "lower_committee" and row.confirmed_at
            if row.body_id in self.scope.below
        }

    def _only_paired(self, cells: Mapping[Cell, str]) -> dict[Cell, str]:
        paired_ids = {row.id for row in peers.peers(self._conn) if row.confirmed_at}
        return {
            (peer_id, cell_id): name
            for (peer_id, cell_id), name in cells.items()
            if peer_id in paired_ids
        }
