"""HTTP handlers with which officers read cells' member lists and revoke online permits."""

from collections.abc import Sequence
from datetime import date

from server.accounts.people.queries import reported_offices
from server.base.access_scope import Cell
from server.base.errors import Conflict, NotFound
from server.base.names import title_order
from server.base.texts import say
from server.federation.committee import register_history as history
from server.federation.committee.register_history import Step
from server.federation.protocol.register import CellOffices, RosterMember
from server.federation.queries import register
from server.federation.tables import RegisteredCell, RegisteredMember
from server.http.call import Call
from server.oversight.dispatches.permits import require_reason, revoke
from server.oversight.dispatches.sender import Sender
from server.oversight.register import models
from server.oversight.register.grounds import has_namesake, namesakes, origin
from server.oversight.register.roster_grounds import describe_change, sharing_members
from server.store.accounts import assignments
from server.store.database import Connection
from server.store.federation import permits


async def list_cells(call: Call) -> models.RegisterCells:
    """Lists the cells whose membership records the officer may read."""

    def read(conn: Connection) -> models.RegisterCells:
        scope = assignments.access_scope(conn, call.account_id, call.actor.today)
        names = assignments.cells_where(
            conn, scope, lambda cell: scope.in_own_body(cell) or scope.covers_cell(cell)
        )
        rows = {(row.peer_id, row.cell_id): row for row in register.cells_among(conn, names)}
        alike = namesakes(names, scope.placements.body_of)
        cells = [
            _cell(conn, cell, name, rows.get(cell), cell in alike)
            for cell, name in names.items()
            if scope.covers_cell(cell)
        ]
        return models.RegisterCells(cells=sorted(cells, key=lambda cell: title_order(cell.name)))

    return await call.services.database.read(read)


async def show_cell(call: Call) -> models.CellRegister:
    return await call.services.database.read(_cell_register, call)


async def revoke_permit(call: Call[models.RevocationBody]) -> models.CellRegister:
    """Revokes a cell's permit to meet online, and queues a signed notice to the cell."""
    cell = call.path["peer_id"], call.path["cell_id"]
    reason = call.body.reason
    require_reason(reason)

    def write(conn: Connection) -> models.CellRegister:
        issued = permits.permits_of(conn, *cell)
        permit = next((row for row in issued if row.issued.id == call.path["dispatch_id"]), None)
        if permit is None:
            raise NotFound
        if permit.revoked:
            raise Conflict("permit_revoked_already", number=permit.issued.number)
        sender = Sender(conn, call, cell)
        revoke(conn, sender, {cell: sender.body_for(cell)}, permit.issued.number, reason)
        return _cell_register(conn, call)

    return await call.services.database.write(write)


def _cell_register(conn: Connection, call: Call) -> models.CellRegister:
    cell = call.path["peer_id"], call.path["cell_id"]
    if (name := assignments.cell_name(conn, cell)) is None:
        raise NotFound
    registered = register.cell(conn, *cell)
    entries = register.entries(conn, *cell)
    steps = history.read_steps(entries)
    rows = register.members_of(conn, *cell)
    members = {row.person_id: RosterMember.from_row(row, id=row.person_id) for row in rows}
    issued = permits.permits_of(conn, *cell)
    sender = Sender(conn, call, cell)
    own = sender.body_for(cell)
    today = call.actor.today
    return models.CellRegister(
        cell=_cell(conn, cell, name, registered, has_namesake(conn, cell, name, today)),
        intact=history.is_intact(entries, call.services.keys.public_keys)
        and members == (steps[-1].members if steps else {}),
        head=history.head_of(entries),
        members=_members(rows, list(members.values()), steps),
        history=[_line(step, first=step is steps[0]) for step in reversed(steps)],
        permits=[
            _permit(row, today, sender.is_above(row.issued_by, own)) for row in reversed(issued)
        ],
        offices=_offices(conn, cell),
        can_revoke=sender.scope.assigned_to(cell),
    )


def _offices(conn: Connection, cell: Cell) -> list[models.RegisterOffices]:
    return [
        models.RegisterOffices.from_row(
            CellOffices.model_validate_json(row.body), at=row.received_at
        )
        for row in reversed(reported_offices(conn, peer_id=cell[0], cell_id=cell[1]))
    ]


def _cell(
    conn: Connection, cell: Cell, name: str, registered: RegisteredCell | None, alike: bool
) -> models.RegisterCell:
    return models.RegisterCell(
        peer_id=cell[0],
        cell_id=cell[1],
        name=name,
        changed_at=registered.changed_at if registered else None,
        **(origin(conn, cell[0]) if alike else {"server": "", "key": ""}),
    )


def _members(
    rows: Sequence[RegisteredMember], members: Sequence[RosterMember], steps: Sequence[Step]
) -> list[models.RegisterMember]:
    others: dict[str, dict[str, str]] = {member.id: {} for member in members}
    for group in sharing_members(members):
        for own in group:
            others[own.id] |= {other.id: other.name for other in group if other is not own}
    changed = {
        change.member.id: step.entry.at
        for step in steps
        for change in step.changes
        if change.kind == "contact"
    }
    return [
        models.RegisterMember.from_row(
            row,
            shares_with=list(others[row.person_id].values()),
            contact_changed_at=changed.get(row.person_id),
        )
        for row in rows
    ]


def _line(step: Step, first: bool) -> models.RegisterLine:
    changes = [] if first else [describe_change(change) for change in step.changes]
    if not first and not changes:
        changes = [say("register.cell_renamed", name=step.entry.name)]
    return models.RegisterLine.from_row(step.entry, members=len(step.members), changes=changes)


def _permit(permit: permits.Permit, today: date, from_above: bool) -> models.RegisterPermit:
    issued = permit.issued
    revoked = permit.revoked
    return models.RegisterPermit.from_row(
        issued,
        issued_at=issued.at,
        expired=issued.until is None or issued.until < today,
        revoked_at=revoked.at if revoked else None,
        revoked_by=revoked.by if revoked else "",
        reason=revoked.text if revoked else "",
        told_at=permit.told_at,
        from_above=from_above,
    )
