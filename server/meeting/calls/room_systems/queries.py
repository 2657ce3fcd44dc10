"""Queries for room systems and their calls."""

from dataclasses import asdict
from datetime import date, datetime, timedelta

from sqlalchemy import Connection, delete, insert, select, update

from server.base.gateway_protocol import STATUS_INTERVAL
from server.meeting.calls.room_systems.status import System
from server.session.log.stages import ENDED
from server.store import key_values
from server.store.bodies.tree import body_of_cell, tree_on
from server.store.meeting import sessions
from server.store.rows import Values, fetch_all, fetch_first
from server.store.tables.meeting import RoomDeviceRow, room_device
from server.store.tables.room_systems import DialFailure, RoomSystemRow, room_system

HEARTBEAT_LASTS = timedelta(seconds=4 * STATUS_INTERVAL)


def is_gateway_up(conn: Connection, now: datetime) -> bool:
    heartbeat = key_values.get(conn, "gateway")
    return heartbeat is not None and abs(now - heartbeat[1]) < HEARTBEAT_LASTS


def with_sip_registration(conn: Connection, now: datetime) -> list[str]:
    """Returns the ids of the systems that the gateway can call over their own connection."""
    heartbeat = key_values.get(conn, "gateway")
    return heartbeat[0].get("registered", []) if heartbeat and is_gateway_up(conn, now) else []


def add(conn: Connection, row: RoomSystemRow) -> None:
    conn.execute(insert(room_system).values(**asdict(row)))


def remove(conn: Connection, system_id: str, now: datetime) -> RoomSystemRow | None:
    if (system := lock(conn, system_id)) is None:
        return None
    unpair(conn, system.row, now)
    conn.execute(delete(room_system).filter_by(id=system_id))
    return system.row


def all_rows(conn: Connection) -> list[RoomSystemRow]:
    query = select(room_system).order_by(*room_system.c["name", "id"])
    return fetch_all(conn, RoomSystemRow, query)


def usable_by(conn: Connection, cell_id: str, session_id: str, day: date) -> list[System]:
    """Returns the systems of the cell's body and those above it, and any in this session."""
    tree = tree_on(conn, day)
    bodies = tree.chain(body_of_cell(conn, ("", cell_id), day))
    paired_ids = {device.id for device in sessions.paired_rooms(conn, session_id)}
    return [
        _with_device(conn, row)
        for row in all_rows(conn)
        if tree.heir(row.body_id) in bodies or row.device_id in paired_ids
    ]


def by_id(conn: Connection, system_id: str) -> System | None:
    row = fetch_first(conn, RoomSystemRow, select(room_system).filter_by(id=system_id))
    return _with_device(conn, row) if row else None


def lock(conn: Connection, system_id: str) -> System | None:
    """Returns the system, which no other transaction can change until this one ends."""
    conn.execute(select(room_system.c.id).filter_by(id=system_id).with_for_update()).all()
    return by_id(conn, system_id)


def _with_device(conn: Connection, row: RoomSystemRow) -> System:
    device = sessions.paired_room(conn, row.device_id) if row.device_id else None
    ended = device is not None and sessions.stages(conn, [device.session_id])[0] in ENDED
    return System(row, None if ended else device)


def change(conn: Connection, system_id: str, values: Values) -> None:
    conn.execute(update(room_system).filter_by(id=system_id).values(**values))


def change_call(conn: Connection, system_id: str, call_id: str, values: Values) -> None:
    """Changes the row unless another call has replaced this one."""
    conn.execute(update(room_system).filter_by(id=system_id, call_id=call_id).values(**values))


def record_failure(conn: Connection, call_id: str, reason: DialFailure) -> None:
    ringing = update(room_system).filter_by(call_id=call_id, call_state="ringing")
    conn.execute(ringing.values(call_state=reason))


def pair(conn: Connection, row: RoomSystemRow, device: RoomDeviceRow, now: datetime) -> None:
    unpair(conn, row, now)
    conn.execute(insert(room_device).values(**asdict(device)))
    change(conn, row.id, {"device_id": device.id})


def unpair(conn: Connection, row: RoomSystemRow, now: datetime) -> None:
    device_update = update(room_device).filter_by(id=row.device_id, ended_at=None)
    conn.execute(device_update.values(ended_at=now))
