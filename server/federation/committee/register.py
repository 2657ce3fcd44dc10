"""Receives cells' member lists and leaders, and records the changes at the committee."""

import hashlib
from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from server.accounts.people import queries as roster_queries
from server.accounts.people.tables import RegisteredOfficesRow
from server.base.errors import Conflict
from server.base.model import Done
from server.base.times import vietnam_day
from server.federation.committee import register_history as history
from server.federation.committee.register_history import RegisterEntry, Step
from server.federation.protocol.register import (
    MAX_CELLS,
    CellOffices,
    OfficesHeld,
    RosterBody,
    RosterHeld,
    RostersHeld,
)
from server.federation.protocol.revocations import Departures
from server.federation.queries import register
from server.federation.tables import RegisteredCell, RegisteredMember
from server.http.call import Call
from server.store import key_values
from server.store.bodies.tree import body_of_cell
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import verdicts

MAX_DAILY_ENTRIES = 500  # of one cell; further changes wait at the cell and then come together


async def list_rosters(call: Call) -> RostersHeld:
    peer_id = call.peer_id
    cells = await call.services.database.read(register.cells, peer_id=peer_id)
    return RostersHeld(cells={cell.cell_id: RosterHeld.from_row(cell) for cell in cells})


async def list_departures(call: Call) -> Departures:
    peer_id = call.peer_id
    return await call.services.database.read(_departures, peer_id, call.path["cell_id"])


def _departures(conn: Connection, peer_id: str, cell_id: str) -> Departures:
    """Lists the former members, except those whom a restored cell had only forgotten.

    A cell ends the membership of everybody in this list, also when it restores a later backup.
    """
    forgotten = _forgotten_members(conn, peer_id, cell_id)
    return Departures(
        members={
            member.person_id: vietnam_day(member.left_at)
            for member in register.members_of(conn, peer_id, cell_id, former=True)
            if member.left_at and member.person_id not in forgotten
        }
    )


def _forgotten_key(peer_id: str, cell_id: str) -> str:
    """Hashes the two ids, which together can be longer than a key may be."""
    digest = hashlib.sha256(f"{peer_id}/{cell_id}".encode()).hexdigest()
    return f"forgotten_members/{digest[:40]}"


def _forgotten_members(conn: Connection, peer_id: str, cell_id: str) -> set[str]:
    stored = key_values.get(conn, _forgotten_key(peer_id, cell_id))
    return set(stored[0]) if stored else set()


def _note_forgotten(
    conn: Connection, entry: RegisterEntry, steps: Sequence[Step], remembered: int
) -> None:
    """Notes who is missing from a roster because its sender remembers only the first entries."""
    known = {
        member_id for step in steps if step.entry.n <= remembered for member_id in step.members
    }
    before = _forgotten_members(conn, entry.peer_id, entry.cell_id)
    returned = {member.id for member in entry.members}
    forgotten = (before - returned) | (set(entry.left) - known)
    if forgotten != before:
        key = _forgotten_key(entry.peer_id, entry.cell_id)
        key_values.put(conn, key, sorted(forgotten), entry.at)


async def receive_roster(call: Call[RosterBody]) -> RosterHeld:
    """Records a cell's member list in the committee's membership register. Idempotent."""
    services = call.services
    peer_id = call.peer_id
    cell = await services.database.write(enter_roster, services, peer_id, call.body, call.now)
    return RosterHeld.from_row(cell)


def enter_roster(
    conn: Connection, services: CoreServices, peer_id: str, sent: RosterBody, now: datetime
) -> RegisteredCell:
    roster = sent.roster
    cell = register.cell(conn, peer_id, roster.cell_id)
    if cell and cell.digest == roster.digest:
        return cell
    if cell is None and register.count_cells(conn, peer_id) >= MAX_CELLS:
        raise Conflict("register_full", most=MAX_CELLS)
    rows = register.entries(conn, peer_id, roster.cell_id)
    steps = history.read_steps(rows)
    if sum(now - step.entry.at < timedelta(days=1) for step in steps) >= MAX_DAILY_ENTRIES:
        raise Conflict("register_busy", most=MAX_DAILY_ENTRIES)
    before = steps[-1].members if steps else {}
    last = rows[-1].n if rows else 0
    entry = RegisterEntry(
        body_id=body_of_cell(conn, (peer_id, roster.cell_id), vietnam_day(now)),
        peer_id=peer_id,
        cell_id=roster.cell_id,
        n=last + 1,
        prev=history.head_of(rows),
        at=now,
        name=roster.name,
        digest=roster.digest,
        restored=sent.after < last and roster.digest in {step.entry.digest for step in steps},
        members=[member for member in roster.members if before.get(member.id) != member],
        left=sorted(before.keys() - {member.id for member in roster.members}),
    )
    row = history.sign_entry(services.keys.seal, entry)
    register.append_entry(conn, row)
    _note_forgotten(conn, entry, steps, sent.after)
    since = cell.registered_at if cell else now
    cell = RegisteredCell(
        peer_id=peer_id,
        cell_id=roster.cell_id,
        body_id=entry.body_id,
        name=roster.name,
        digest=roster.digest,
        entries=entry.n,
        registered_at=since,
        changed_at=now,
    )
    register.put_cell(conn, cell)
    _update_members(conn, services, cell, history.read_steps([*rows, row]))
    verdicts.mark_undecided_stale(conn, peer_id=peer_id, cell_id=roster.cell_id)
    return cell


def _update_members(
    conn: Connection, services: CoreServices, cell: RegisteredCell, steps: Sequence[Step]
) -> None:
    """Updates the committee's rows of a cell's members to match the latest recorded roster."""
    where = cell.peer_id, cell.cell_id
    rows = {row.person_id: row for row in register.members_of(conn, *where, former=True)}
    members = steps[-1].members
    since = history.identities_since(steps)
    for member in members.values():
        old = rows.get(member.id)
        row = RegisteredMember(
            old.id if old else services.new_id(),
            cell.body_id,
            *where,
            person_id=member.id,
            **member.model_dump(exclude={"id"}),
            identity_since=since[member.id],
            left_at=None,
        )
        if row != old:
            register.put_member(conn, row)
    for row in rows.values():
        if row.left_at is None and row.person_id not in members:
            register.put_member(conn, replace(row, left_at=cell.changed_at))


async def list_offices(call: Call) -> OfficesHeld:
    peer_id = call.peer_id
    rows = await call.services.database.read(roster_queries.reported_offices, peer_id=peer_id)
    latest = {row.cell_id: row.body for row in rows}
    return OfficesHeld(
        cells={cell: CellOffices.model_validate_json(body).digest for cell, body in latest.items()}
    )


async def receive_offices(call: Call[CellOffices]) -> Done:
    """Records a cell's leaders if they changed. Its roster must have arrived first."""
    where = {"peer_id": call.peer_id, "cell_id": call.body.cell_id}
    body = call.body.model_dump_json()

    def write(conn: Connection) -> None:
        if register.cell(conn, **where) is None:
            raise Conflict("offices_before_roster")
        rows = roster_queries.reported_offices(conn, **where)
        if rows and rows[-1].body == body:
            return
        if sum(call.now - row.received_at < timedelta(days=1) for row in rows) >= MAX_DAILY_ENTRIES:
            raise Conflict("register_busy", most=MAX_DAILY_ENTRIES)
        row = RegisteredOfficesRow(**where, n=len(rows) + 1, body=body, received_at=call.now)
        roster_queries.add_reported_offices(conn, row)

    await call.services.database.write(write)
    return Done()
