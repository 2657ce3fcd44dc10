"""Computes which cells and sessions an officer may see, and turns that into SQL conditions."""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime, time
from typing import NamedTuple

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

# For each pair of cell and Party body, the names of the assigned officers by account id.
Assignments = dict[tuple[Cell, str], dict[str, str]]
INDEXED_CELLS = 500  # more cells than this are found faster by reading the whole table


class Period(NamedTuple):
    """A past period in which a cell was under a Party body."""

    since: date
    until: date
    body_id: str


def access_scope(
    conn: Connection, account_id: str, today: date, only: Cell | None = None, role: str = "officer"
) -> AccessScope:
    """Returns the cells and sessions that an officer may see, including active grants.

    With `only` it is quick to build, and valid for that cell alone.
    """
    tree = tree_on(conn, today)
    own_bodies, lower_bodies = bodies_overseen(conn, tree, account_id, role)
    bodies_to_read = None if tree.root in own_bodies else own_bodies | lower_bodies
    placements, past_periods = placement_history(conn, tree, today, only, bodies_to_read)
    assignments = assignments_by_body(conn, tree, only, bodies_to_read)

    def stay(cell: Cell, period: Period) -> Stay:
        body = period.body_id
        officers = assignments.get((cell, body))
        # A cell without assigned officers is open to every officer of its body.
        is_readable = body in own_bodies and (officers is None or account_id in officers)
        shows_figures = is_readable or body in lower_bodies
        return Stay(
            _midnight(period.since), _midnight(period.until), shows_figures, is_readable, body
        )

    overseen_bodies = own_bodies | lower_bodies
    former_stays = {}
    for cell, periods in past_periods.items():
        stays = [stay(cell, period) for period in periods if period.body_id in overseen_bodies]
        if stays:
            former_stays[cell] = stays
    officers_by_cell = present_assignments(assignments, placements)
    scope = AccessScope(
        account_id, officers_by_cell, own=own_bodies, below=lower_bodies, placements=placements
    )
    return _with_grants(conn, replace(scope, former=former_stays), today)


def body_scope(conn: Connection, body_id: str, today: date) -> AccessScope:
    """Returns an access scope for exactly the cells directly under this Party body."""
    tree = tree_on(conn, today)
    own_bodies = frozenset(
        id_ for id_ in {*tree.bodies, tree.root} if tree.heir(id_) == tree.heir(body_id)
    )
    placements, _ = placement_history(
        conn, tree, today, None, None if tree.root in own_bodies else own_bodies
    )
    return AccessScope("", {}, own=own_bodies, placements=placements)


def bodies_overseen(
    conn: Connection, tree: Tree, account_id: str, role: str = "officer"
) -> tuple[frozenset[str], frozenset[str]]:
    """Returns the Party bodies where the account has `role`, and those below; merged ones too."""
    role_bodies = {tree.heir(body_id) for body_id in bodies_of_role(conn, account_id, role)}
    chains = {body_id: tree.chain(tree.heir(body_id)) for body_id in {*tree.bodies, tree.root}}
    return (
        frozenset(body_id for body_id, chain in chains.items() if chain[0] in role_bodies),
        frozenset(
            body_id for body_id, chain in chains.items() if role_bodies.intersection(chain[1:])
        ),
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
    peer_query = select(*peer.c["id", "body_id"]).where(peer.c.body_id != "")
    placement_query = select(*cell_body.c["peer_id", "cell_id", "since", "until", "body_id"])
    if only:
        only_peer_id, only_cell_id = only
        peer_query = peer_query.filter_by(id=only_peer_id)
        placement_query = placement_query.filter_by(peer_id=only_peer_id, cell_id=only_cell_id)
    body_by_peer = {peer_id: tree.heir(body) for peer_id, body in conn.execute(peer_query)}
    if bodies is not None and not only:
        any_placement = cell_body.alias()
        cells_of_bodies = select(any_placement.c.cell_id).where(
            one_of(any_placement.c.body_id, bodies)
        )
        peer_ids = [peer_id for peer_id, body in body_by_peer.items() if body in bodies]
        is_peer_of_bodies = one_of(cell_body.c.peer_id, peer_ids)
        placement_query = placement_query.where(
            cell_body.c.cell_id.in_(cells_of_bodies) | is_peer_of_bodies
        )
    body_by_cell: dict[Cell, str] = {}
    past_periods: dict[Cell, list[Period]] = {}
    history_query = placement_query.where(cell_body.c.since <= today).order_by(cell_body.c.since)
    for peer_id, cell_id, since, until, body in conn.execute(history_query):
        cell = peer_id, cell_id
        # Before its first placement, a cell was under the body of its installation.
        if since > ALWAYS and cell not in past_periods:
            past_periods[cell] = [Period(ALWAYS, since, body_by_peer.get(peer_id, tree.root))]
        if until is None or today < until:
            body_by_cell[cell] = tree.heir(body)
        else:
            past_periods.setdefault(cell, []).append(Period(since, until, tree.heir(body)))
    return Placements(tree.root, body_by_cell, body_by_peer), past_periods


def assignments_by_body(
    conn: Connection, tree: Tree, only: Cell | None = None, bodies: Collection[str] | None = None
) -> Assignments:
    query = select(cell_officer, account.c.name).join(
        account, account.c.id == cell_officer.c.account_id
    )
    if only:
        peer_id, cell_id = only
        query = query.where(cell_officer.c.peer_id == peer_id, cell_officer.c.cell_id == cell_id)
    if bodies is not None:
        query = query.where(one_of(cell_officer.c.body_id, bodies))
    assignments: Assignments = {}
    for row in conn.execute(query):
        key = (row.peer_id, row.cell_id), tree.heir(row.body_id or tree.root)
        assignments.setdefault(key, {})[row.account_id] = row.name
    return assignments


def present_assignments(named: Assignments, placements: Placements) -> dict[Cell, dict[str, str]]:
    """Returns each cell's assigned officers, ignoring assignments by its former Party bodies."""
    return {
        cell: officers
        for (cell, body), officers in named.items()
        if body == placements.body_of(cell)
    }


def _with_grants(conn: Connection, scope: AccessScope, today: date) -> AccessScope:
    """Adds an officer's temporary read grants to the scope, unless a cell's move voided them."""
    is_same_session = (followed.c.peer_id == reading_grant.c.peer_id) & (
        followed.c.session_id == reading_grant.c.session_id
    )
    query = (
        select(*reading_grant.c["peer_id", "cell_id", "session_id"], followed.c.starts_at)
        .outerjoin(followed, is_same_session)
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
    in_whole_cell = cell_filter(scope, table, scope.covers_cell)
    return or_(in_whole_cell, *_single_sessions(scope, table, lambda stay: stay.readable))


def work_filter(scope: AccessScope, table: FromClause) -> ColumnElement[bool]:
    """Returns an SQL condition for the readable sessions in the officer's own Party bodies."""
    return scope_filter(scope, table) & cell_filter(scope, table, scope.in_own_body)


def figures_filter(scope: AccessScope, table: FromClause) -> ColumnElement[bool]:
    """Returns an SQL condition for the sessions whose statistics the officer may see."""
    in_whole_cell = cell_filter(scope, table, scope.sees_cell_figures)
    return or_(in_whole_cell, *_single_sessions(scope, table, lambda stay: stay.figures))


def cell_filter(
    scope: AccessScope, table: FromClause, wanted: Callable[[Cell], bool]
) -> ColumnElement[bool]:
    """Converts a per-cell access check into an SQL condition on `peer_id` and `cell_id`.

    The condition lists only exceptions. The check is asked about an unknown installation, which
    gives the default answer, then about an unknown cell of each installation, and last about
    each cell that the scope names. An empty id stands for the unknown installation or cell.
    """
    body_by_peer = scope.placements.of_peers
    answer_by_peer = {peer_id: wanted((peer_id, "")) for peer_id in body_by_peer}
    default_answer = wanted(("", ""))
    differing_peer_ids = [
        peer_id for peer_id in body_by_peer if answer_by_peer[peer_id] != default_answer
    ]
    is_differing_peer = one_of(table.c.peer_id, differing_peer_ids)
    added_cells: list[Cell] = []
    removed_cells: list[Cell] = []
    for cell in {*scope.placements.placed, *scope.assigned, *scope.cells, *scope.former}:
        peer_id, _ = cell
        answer = wanted(cell)
        if answer == answer_by_peer.get(peer_id, default_answer):
            continue
        if answer:
            added_cells.append(cell)
        else:
            removed_cells.append(cell)
    is_not_removed = (
        ~one_of(_cell_key(table), ["/".join(cell) for cell in removed_cells])
        if removed_cells
        else true()
    )
    is_allowed_by_peer = ~is_differing_peer if default_answer else is_differing_peer
    return or_(is_allowed_by_peer & is_not_removed, among_cells(table, added_cells))


def among_cells(table: FromClause, cells: Collection[Cell]) -> ColumnElement[bool]:
    """Returns an SQL condition for these cells, which can use an index if they are few."""
    exact_condition = one_of(_cell_key(table), ["/".join(cell) for cell in cells])
    if len(cells) > INDEXED_CELLS:
        return exact_condition
    peer_ids = {peer_id for peer_id, _ in cells}
    cell_ids = {cell_id for _, cell_id in cells}
    indexed_condition = one_of(table.c.peer_id, peer_ids) & one_of(table.c.cell_id, cell_ids)
    return indexed_condition & exact_condition if len(peer_ids) > 1 else indexed_condition


def _single_sessions(
    scope: AccessScope, table: FromClause, wanted: Callable[[Stay], bool]
) -> Iterator[ColumnElement[bool]]:
    """Yields conditions for granted sessions, and for those from a cell's former stays in scope."""
    yield one_of(table.c.session_id, scope.sessions)
    for (since, until), cells in _cells_by_period(scope, wanted).items():
        yield among_cells(table, cells) & (table.c.starts_at >= since) & (table.c.starts_at < until)


def _cells_by_period(
    scope: AccessScope, wanted: Callable[[Stay], bool]
) -> Mapping[tuple[datetime, datetime], Sequence[Cell]]:
    cells: dict[tuple[datetime, datetime], list[Cell]] = {}
    for cell, stays in scope.former.items():
        if not scope.covers_cell(cell):
            for stay in filter(wanted, stays):
                cells.setdefault((stay.since, stay.until), []).append(cell)
    return cells


def _cell_key(table: FromClause) -> ColumnElement[str]:
    return table.c.peer_id.concat("/").concat(table.c.cell_id)
