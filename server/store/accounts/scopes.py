"""Computes which cells and sessions an officer may see, and turns that into SQL conditions."""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime, time

from sqlalchemy import ColumnElement, Connection, FromClause, or_, select, true

from server.base.access_scope import AccessScope, Stay
from server.base.times import VIETNAM
from server.base.tree import ALWAYS, Cell, Placements, Tree
from server.store.bodies.tree import bodies_of_role, tree_on
from server.store.rows import one_of
from server.store.tables.access import cell_officer, reading_grant
from server.store.tables.accounts import account
from server.store.tables.bodies import cell_body
from server.store.tables.federation import peer
from server.store.tables.oversight import followed

Assignments = dict[tuple[Cell, str], dict[str, str]]  # by cell and body: account and name
Period = tuple[date, date, str]  # since, until, body
INDEXED_CELLS = 500  # more cells than this are found faster by reading the whole table


def access_scope(
    conn: Connection, account_id: str, today: date, only: Cell | None = None, role: str = "officer"
) -> AccessScope:
    """Returns the cells and sessions that an officer may see, including active grants.

    With `only` it is quick to build, and valid for that cell alone.
    """
    tree = tree_on(conn, today)
    own, below = bodies_overseen(conn, tree, account_id, role)
    near = None if tree.root in own else own | below
    placements, past = placement_history(conn, tree, today, only, near)
    by_body = assignments_by_body(conn, tree, only, near)

    def stay(cell: Cell, since: date, until: date, body: str) -> Stay:
        readable = body in own and account_id in by_body.get((cell, body), (account_id,))
        return Stay(_midnight(since), _midnight(until), readable or body in below, readable, body)

    former = {
        cell: stays
        for cell, periods in past.items()
        if (stays := [stay(cell, *span) for span in periods if span[2] in own or span[2] in below])
    }
    assigned = present_assignments(by_body, placements)
    scope = AccessScope(account_id, assigned, own=own, below=below, placements=placements)
    return _with_grants(conn, replace(scope, former=former), today)


def body_scope(conn: Connection, body_id: str, today: date) -> AccessScope:
    """Returns an access scope for exactly the cells directly under this Party body."""
    tree = tree_on(conn, today)
    own = frozenset(
        id_ for id_ in {*tree.bodies, tree.root} if tree.heir(id_) == tree.heir(body_id)
    )
    placements, _ = placement_history(conn, tree, today, None, None if tree.root in own else own)
    return AccessScope("", {}, own=own, placements=placements)


def bodies_overseen(
    conn: Connection, tree: Tree, account_id: str, role: str = "officer"
) -> tuple[frozenset[str], frozenset[str]]:
    """Returns the Party bodies where the account has `role`, and those below; merged ones too."""
    tops = {tree.heir(body_id) for body_id in bodies_of_role(conn, account_id, role)}
    chains = {body_id: tree.chain(tree.heir(body_id)) for body_id in {*tree.bodies, tree.root}}
    return (
        frozenset(body_id for body_id, chain in chains.items() if chain[0] in tops),
        frozenset(body_id for body_id, chain in chains.items() if tops.intersection(chain[1:])),
    )


def placement_history(
    conn: Connection,
    tree: Tree,
    today: date,
    only: Cell | None = None,
    bodies: Collection[str] | None = None,
) -> tuple[Placements, dict[Cell, list[Period]]]:
    """Returns each cell's current and past Party bodies; a merged one appears as its successor.

    With `bodies`, which must lack the root, only cells that were ever in one of them are read.
    """
    paired = select(*peer.c["id", "body_id"]).where(peer.c.body_id != "")
    rows = select(*cell_body.c["peer_id", "cell_id", "since", "until", "body_id"])
    if only:
        paired = paired.filter_by(id=only[0])
        rows = rows.filter_by(peer_id=only[0], cell_id=only[1])
    of_peers = {peer_id: tree.heir(body) for peer_id, body in conn.execute(paired)}
    if bodies is not None and not only:
        ever = cell_body.alias()
        placed_there = select(ever.c.cell_id).where(one_of(ever.c.body_id, bodies))
        paired_there = one_of(cell_body.c.peer_id, [p for p in of_peers if of_peers[p] in bodies])
        rows = rows.where(cell_body.c.cell_id.in_(placed_there) | paired_there)
    placed: dict[Cell, str] = {}
    past: dict[Cell, list[Period]] = {}
    begun = rows.where(cell_body.c.since <= today).order_by(cell_body.c.since)
    for peer_id, cell_id, since, until, body in conn.execute(begun):
        cell = peer_id, cell_id
        if since > ALWAYS and cell not in past:
            past[cell] = [(ALWAYS, since, of_peers.get(peer_id, tree.root))]
        if until is None or today < until:
            placed[cell] = tree.heir(body)
        else:
            past.setdefault(cell, []).append((since, until, tree.heir(body)))
    return Placements(tree.root, placed, of_peers), past


def assignments_by_body(
    conn: Connection, tree: Tree, only: Cell | None = None, bodies: Collection[str] | None = None
) -> Assignments:
    query = select(cell_officer, account.c.name).join(
        account, account.c.id == cell_officer.c.account_id
    )
    if only:
        query = query.where(cell_officer.c.peer_id == only[0], cell_officer.c.cell_id == only[1])
    if bodies is not None:
        query = query.where(one_of(cell_officer.c.body_id, bodies))
    assignments: Assignments = {}
    for row in conn.execute(query):
        key = (row.peer_id, row.cell_id), tree.heir(row.body_id or tree.root)
        assignments.setdefault(key, {})[row.account_id] = row.name
    return assignments


def present_assignments(named: Assignments, placements: Placements) -> dict[Cell, dict[str, str]]:
    """Returns each cell's assigned officers, ignoring assignments by its former Party bodies."""
    return {cell: who for (cell, body), who in named.items() if body == placements.body_of(cell)}


def _with_grants(conn: Connection, scope: AccessScope, today: date) -> AccessScope:
    """Adds an officer's temporary read grants to the scope, unless a cell's move voided them."""
    same = (followed.c.peer_id == reading_grant.c.peer_id) & (
        followed.c.session_id == reading_grant.c.session_id
    )
    query = (
        select(*reading_grant.c["peer_id", "cell_id", "session_id"], followed.c.starts_at)
        .outerjoin(followed, same)
        .where(reading_grant.c.account_id == scope.account_id, reading_grant.c.until >= today)
        .where(reading_grant.c.ended_at.is_(None))
    )
    cells = set()
    sessions = set()
    for row in conn.execute(query):
        cell = row.peer_id, row.cell_id
        if not row.session_id and scope.oversees(cell):
            cells.add(cell)
        elif row.starts_at and scope.knows_session(cell, row.starts_at):
            sessions.add(row.session_id)
    return replace(scope, cells=frozenset(cells), sessions=frozenset(sessions))


def _midnight(day: date) -> datetime:
    return datetime.combine(day, time(), VIETNAM)


def scope_filter(scope: AccessScope, table: FromClause) -> ColumnElement[bool]:
    """Returns an SQL condition for the sessions that the officer may read (`covers_session`).

    The table must have the columns `peer_id`, `cell_id`, `session_id` and `starts_at`.
    """
    whole = cell_filter(scope, table, scope.covers_cell)
    return or_(whole, *_single_sessions(scope, table, lambda stay: stay.readable))


def work_filter(scope: AccessScope, table: FromClause) -> ColumnElement[bool]:
    """Returns an SQL condition for the readable sessions in the officer's own Party bodies."""
    return scope_filter(scope, table) & cell_filter(scope, table, scope.in_own_body)


def figures_filter(scope: AccessScope, table: FromClause) -> ColumnElement[bool]:
    """Returns an SQL condition for the sessions whose statistics the officer may see."""
    whole = cell_filter(scope, table, scope.sees_cell_figures)
    return or_(whole, *_single_sessions(scope, table, lambda stay: stay.figures))


def cell_filter(
    scope: AccessScope, table: FromClause, wanted: Callable[[Cell], bool]
) -> ColumnElement[bool]:
    """Converts a per-cell access check into an SQL condition on `peer_id` and `cell_id`.

    All cells of an installation get the same answer, except those that the scope names.
    """
    of_peers = scope.placements.of_peers
    by_default = {peer_id: wanted((peer_id, "")) for peer_id in of_peers}
    unpaired = wanted(("", ""))
    differing = [peer_id for peer_id in of_peers if by_default[peer_id] != unpaired]
    of_peer = one_of(table.c.peer_id, differing)
    added: list[Cell] = []
    removed: list[Cell] = []
    for cell in {*scope.placements.placed, *scope.assigned, *scope.cells, *scope.former}:
        if (answer := wanted(cell)) != by_default.get(cell[0], unpaired):
            (added if answer else removed).append(cell)
    kept = ~one_of(_key(table), ["/".join(cell) for cell in removed]) if removed else true()
    return or_((~of_peer if unpaired else of_peer) & kept, among_cells(table, added))


def among_cells(table: FromClause, cells: Collection[Cell]) -> ColumnElement[bool]:
    """Returns an SQL condition for these cells, which can use an index if they are few."""
    exact = one_of(_key(table), ["/".join(cell) for cell in cells])
    if len(cells) > INDEXED_CELLS:
        return exact
    peers = {cell[0] for cell in cells}
    ids = {cell[1] for cell in cells}
    indexed = one_of(table.c.peer_id, peers) & one_of(table.c.cell_id, ids)
    return indexed & exact if len(peers) > 1 else indexed


def _single_sessions(
    scope: AccessScope, table: FromClause, wanted: Callable[[Stay], bool]
) -> Iterator[ColumnElement[bool]]:
    yield one_of(table.c.session_id, scope.sessions)
    for (since, until), cells in _by_period(scope, wanted).items():
        yield among_cells(table, cells) & (table.c.starts_at >= since) & (table.c.starts_at < until)


def _by_period(
    scope: AccessScope, wanted: Callable[[Stay], bool]
) -> Mapping[tuple[datetime, datetime], Sequence[Cell]]:
    cells: dict[tuple[datetime, datetime], list[Cell]] = {}
    for cell, stays in scope.former.items():
        if not scope.covers_cell(cell):
            for stay in filter(wanted, stays):
                cells.setdefault((stay.since, stay.until), []).append(cell)
    return cells


def _key(table: FromClause) -> ColumnElement[str]:
    return table.c.peer_id.concat("/").concat(table.c.cell_id)
