"""Queries for which members' devices are online, and for reminders to vote.

A device's WebSocket renews its lease, and its voice a second one. Leases expire by the
database's clock.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from operator import itemgetter
from typing import Any, NamedTuple

from sqlalchemy import Connection, bindparam, delete, select, text
from sqlalchemy.dialects import postgresql, sqlite

from server.session.log.history import LEASE as LEASE
from server.store.meeting import rehearsals
from server.store.rows import KEYS, fetch_grouped
from server.store.tables.meeting import presence, reminder

_EXTENDED = "extended"  # the `instance` of a lease that `resume` has made twice as long
_KEY = ("session_id", "person", "device")
_REPORTED = ("line", "microphone", "camera", "hearing")
_UPDATED_COLUMNS = ("instance", *_REPORTED, "expires_at")
_UPSERT = {
    dialect: new.on_conflict_do_update(
        index_elements=_KEY, set_={name: new.excluded[name] for name in _UPDATED_COLUMNS}
    )
    for dialect, new in (
        ("sqlite", sqlite.insert(presence)),
        ("postgresql", postgresql.insert(presence)),
    )
}
# Prebuilt: it runs every second, and costs more to build than to run.
_DEVICES = select(*(presence.c[name] for name in (*_KEY, *_REPORTED))).where(
    presence.c.session_id.in_(bindparam("sessions", expanding=True)),
    presence.c.expires_at > bindparam("now"),
)
_REMINDED = select(*reminder.c["session_id", "person", "reminded_at"]).where(
    reminder.c.session_id.in_(KEYS)
)


@dataclass(frozen=True, slots=True)
class Lease:
    """A device whose last heartbeat was `age` ago.

    `line` is the connection quality: good, fair, poor or none. `microphone`, `camera` and
    `hearing` are as the device reports them.
    """

    session: str
    person: str
    device: str
    line: str
    microphone: bool
    camera: bool
    age: timedelta
    hearing: dict[str, Any] | None = None


class Device(NamedTuple):
    session: str
    person: str
    device: str
    line: str
    microphone: bool
    camera: bool
    hearing: dict[str, Any] | None


def database_now(conn: Connection) -> datetime:
    """Returns the database's current time, the clock that all instances share."""
    if conn.dialect.name == "sqlite":
        db_time = conn.exec_driver_sql("SELECT strftime('%Y-%m-%dT%H:%M:%f', 'now')").scalar_one()
        return datetime.fromisoformat(db_time).replace(tzinfo=UTC)
    db_time = conn.execute(text("SELECT clock_timestamp()")).scalar_one()
    assert isinstance(db_time, datetime)
    return db_time.astimezone(UTC)


def renew(conn: Connection, instance: str, leases: Iterable[Lease]) -> None:
    """Renews these devices' leases; the instance that holds a device's socket owns its lease."""
    now = database_now(conn)
    rows = [
        {
            "session_id": lease.session,
            "person": lease.person,
            "device": lease.device,
            "instance": instance,
            "line": lease.line,
            "microphone": lease.microphone,
            "camera": lease.camera,
            "hearing": lease.hearing,
            "expires_at": now - lease.age + LEASE,
        }
        for lease in _note_rehearsals(conn, list(leases))
    ]
    if rows:  # in a fixed order, so that concurrent writers cannot deadlock
        conn.execute(_UPSERT[conn.dialect.name], sorted(rows, key=itemgetter(*_KEY)))


def _note_rehearsals(conn: Connection, leases: list[Lease]) -> list[Lease]:
    """Records device activity in rehearsals. Returns the leases except deleted rehearsals'.

    Writing those would fail the whole batch.
    """
    ids = {lease.session for lease in leases if rehearsals.is_rehearsal(lease.session)}
    existing = rehearsals.existing(conn, ids) if ids else set()
    sending = {
        (lease.session, lease.person, source)
        for lease in leases
        if lease.session in existing
        for source in ("connection", "camera", "microphone")
        if source == "connection" or getattr(lease, source)
    }
    rehearsals.note_sending(conn, sending)
    return [lease for lease in leases if lease.session not in ids - existing]


def resume(conn: Connection) -> dict[str, timedelta]:
    """Returns, at a start, how long ago each session last heard a device.

    Where that is less than a lease, it extends the leases, so that a quick restart disconnects
    nobody. It does so only once after a heartbeat, or repeated crashes would hide an outage.
    """
    now = database_now(conn)
    rows = conn.execute(select(presence)).all()
    ages = [now - r.expires_at + (2 if r.instance == _EXTENDED else 1) * LEASE for r in rows]
    unheard: dict[str, timedelta] = {}
    for row, age in zip(rows, ages, strict=True):
        unheard[row.session_id] = min(age, unheard.get(row.session_id, age))
    extended = (
        Lease(
            session=r.session_id,
            person=r.person,
            device=r.device,
            line=r.line,
            microphone=r.microphone,
            camera=r.camera,
            age=age - LEASE,
            hearing=r.hearing,
        )
        for r, age in zip(rows, ages, strict=True)
        if unheard[r.session_id] < LEASE
    )
    renew(conn, _EXTENDED, extended)
    return unheard


def drop_person(conn: Connection, session_id: str, person: str) -> None:
    conn.execute(
        delete(presence).where(presence.c.session_id == session_id, presence.c.person == person)
    )


def reap(conn: Connection) -> None:
    """Deletes the expired presence leases of all instances."""
    conn.execute(delete(presence).where(presence.c.expires_at <= database_now(conn)))


def devices(conn: Connection, session_ids: Iterable[str]) -> list[Device]:
    """Returns the devices with a running lease in these sessions."""
    rows = conn.execute(_DEVICES, {"sessions": list(session_ids), "now": database_now(conn)})
    return [Device(*row) for row in rows.all()]


def sessions_with_leases(conn: Connection) -> set[str]:
    return set(conn.execute(select(presence.c.session_id).distinct()).scalars())


def remind(conn: Connection, session_id: str, person: str, at: datetime) -> None:
    key = (reminder.c.session_id == session_id, reminder.c.person == person)
    conn.execute(delete(reminder).where(*key))
    conn.execute(reminder.insert().values(session_id=session_id, person=person, reminded_at=at))


def last_reminders(conn: Connection, session_ids: list[str]) -> dict[str, dict[str, datetime]]:
    rows = fetch_grouped(conn, _REMINDED, session_ids)
    return {session_id: dict(rows[session_id]) for session_id in session_ids}
