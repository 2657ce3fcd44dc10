"""Members' enrolled devices and verified contacts."""

from collections.abc import Collection
from dataclasses import asdict, dataclass
from datetime import datetime

from sqlalchemy import ColumnElement, Connection, delete, func, insert, select, update

from server.base.tree import Cell
from server.federation.tables import registered_member
from server.oversight.enrolment.tables import (
    EnrolmentWay,
    MemberDeviceRow,
    VerifiedContactRow,
    enrolment_invitation,
    member_device,
    verified_contact,
)
from server.store import revocations
from server.store.rows import Values, fetch_all
from server.store.tables.oversight import followed


@dataclass(frozen=True, slots=True)
class IssuedDevice(MemberDeviceRow):
    """An enrolled device with the delivery method and issuer of its invitation."""

    way: EnrolmentWay = "card"
    issued_by: str = ""


def _devices(conn: Connection, where: ColumnElement[bool]) -> list[IssuedDevice]:
    query = (
        select(member_device, enrolment_invitation.c.way, enrolment_invitation.c.issued_by)
        .join(enrolment_invitation, enrolment_invitation.c.id == member_device.c.invitation_id)
        .where(where)
        .order_by(member_device.c.enrolled_at, member_device.c.id)
    )
    return fetch_all(conn, IssuedDevice, query)


def of_members(conn: Connection, member_ids: Collection[str]) -> list[IssuedDevice]:
    """Returns these members' enrolled devices, including revoked ones, oldest first."""
    return _devices(conn, member_device.c.member_id.in_(member_ids))


def with_keys(conn: Connection, keys: Collection[str]) -> list[IssuedDevice]:
    """Returns the devices of any member that have these public keys, including revoked ones."""
    return _devices(conn, member_device.c.spki.in_(keys))


def count_recovered_members(conn: Connection) -> dict[Cell, int]:
    """Counts, by cell, today's members with a device that is held after a recovery."""
    cell = registered_member.c["peer_id", "cell_id"]
    query = (
        select(*cell, func.count(registered_member.c.id.distinct()).label("members"))
        .join(member_device, member_device.c.member_id == registered_member.c.id)
        .where(
            member_device.c.recovered_at.is_not(None),
            member_device.c.revoked_at.is_(None),
            registered_member.c.left_at.is_(None),
        )
        .group_by(*cell)
    )
    return {(row.peer_id, row.cell_id): row.members for row in conn.execute(query)}


def create(conn: Connection, row: MemberDeviceRow) -> None:
    conn.execute(insert(member_device).values(**asdict(row)))


def change(conn: Connection, device_id: str, values: Values) -> None:
    conn.execute(update(member_device).where(member_device.c.id == device_id).values(**values))
    if isinstance(revoked_at := values.get("revoked_at"), datetime):
        detail = {"disowned": "yes"} if values.get("disowned") else {}
        revocations.record(conn, "member_device", device_id, revoked_at, **detail)


def advance_counter(conn: Connection, device_id: str, counter: int) -> bool:
    """Advances a passkey's counter. Returns False if it did not grow, which suggests a clone."""
    moved = member_device.c.counter < counter if counter else member_device.c.counter == 0
    query = update(member_device).where(member_device.c.id == device_id, moved)
    return conn.execute(query.values(counter=counter)).rowcount == 1


def contacts(conn: Connection, member_ids: Collection[str]) -> list[VerifiedContactRow]:
    query = select(verified_contact).where(verified_contact.c.member_id.in_(member_ids))
    return fetch_all(conn, VerifiedContactRow, query)


def put_contact(conn: Connection, row: VerifiedContactRow) -> None:
    delete_contact(conn, row.member_id, row.verified_at)
    conn.execute(insert(verified_contact).values(**asdict(row)))


def delete_contact(conn: Connection, member_id: str, now: datetime) -> None:
    if conn.execute(delete(verified_contact).filter_by(member_id=member_id)).rowcount:
        revocations.record(conn, "verified_contact", member_id, now)


def sessions_of_cell(conn: Connection, peer_id: str, cell_id: str) -> list[str]:
    query = select(followed.c.session_id).filter_by(peer_id=peer_id, cell_id=cell_id)
    return list(conn.execute(query).scalars())
