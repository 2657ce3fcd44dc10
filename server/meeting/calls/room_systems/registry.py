"""The administrator's handlers: list, register and remove room systems."""

import hashlib
import re
import secrets
from ipaddress import ip_address

from pydantic import Field

from server.base.errors import BadInput, Conflict, NotFound
from server.base.gateway_protocol import REALM
from server.base.model import Done, Model
from server.base.user_text import OneLine
from server.http.call import Call
from server.meeting.calls.room_systems import queries, refusals
from server.store import revocations
from server.store.bodies.tree import tree_on
from server.store.database import Connection
from server.store.tables.room_systems import RoomSystemRow

ALPHABET = "abcdefghjkmnpqrstuvwxyz23456789"  # typed with a remote control: no look-alikes
PASSWORD_LENGTH = 20  # 99 bits, because SIP's digest is fast to compute
_LABEL = r"[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?"
_ADDRESS = re.compile(
    r"(?:sips?:)?(?P<target>(?:[\w.+-]{1,64}@)?"
    rf"(?:(?P<ip>[\d.]+)|(?:{_LABEL}\.)*(?=[a-z]){_LABEL})(?::(?P<port>[1-9]\d{{0,4}}))?)"
    r"(?:;transport=tls)?",
    re.ASCII | re.IGNORECASE,
)


class NewRoomSystem(Model):
    name: OneLine = Field(max_length=80)
    body_id: str = Field(default="", max_length=40)  # empty: all cells of the installation
    address: str = Field(default="", max_length=200)  # empty: it registers or dials in
    fingerprint: str = Field(default="", max_length=200)  # SHA-256 of its certificate


class RegisteredRoomSystem(Model):
    id: str
    name: str
    body_name: str
    address: str
    fingerprint: str
    user: str
    has_sip_registration: bool


class RegisteredRoomSystems(Model):
    systems: list[RegisteredRoomSystem]
    dial_in_address: str
    refused: list[refusals.RefusedCallCount]  # telephones included
    refused_days: int = refusals.DAYS  # the period that `refused` covers


class RoomSystemCredentials(Model):
    id: str
    user: str
    password: str = Field(repr=False)


def sip_address(typed: str) -> str:
    """Returns `sip:[user@]host[:port]`. Raises BadInput for anything but that and TLS."""
    match = _ADDRESS.fullmatch(typed)
    if not match or int(match["port"] or 0) > 65535 or (match["ip"] and not _is_host(match["ip"])):
        raise BadInput("room_system_address")
    return f"sip:{match['target']}"


def sha256_fingerprint(typed: str) -> str:
    """Returns 64 hex digits, also from a line that OpenSSL printed. Raises BadInput."""
    digits = re.sub(r"[\s:-]", "", typed.rpartition("=")[2]).lower()
    if not re.fullmatch("[0-9a-f]{64}", digits):
        raise BadInput("room_system_fingerprint")
    return digits


def _is_host(text: str) -> bool:
    try:
        ip = ip_address(text)
    except ValueError:
        return False
    return not (ip.is_unspecified or ip.is_multicast or ip.is_link_local or ip.is_reserved)


async def list_registered(call: Call) -> RegisteredRoomSystems:
    """Lists the registered room systems, the address that they dial, and refused calls."""
    tree = await call.services.database.read(tree_on, call.actor.today)
    registered_rooms = await call.services.database.read(queries.with_sip_registration, call.now)
    systems = [
        RegisteredRoomSystem.from_row(
            row,
            user=row.sip_user,
            body_name=tree.bodies[tree.heir(row.body_id)].name,
            has_sip_registration=row.id in registered_rooms,
        )
        for row in await call.services.database.read(queries.all_rows)
    ]
    address = call.services.config.gateway.dial_in_address
    recent_refusals = await call.services.database.read(refusals.recent, call.now)
    return RegisteredRoomSystems(systems=systems, dial_in_address=address, refused=recent_refusals)


async def register_system(call: Call[NewRoomSystem]) -> RoomSystemCredentials:
    """Registers a room system. Only this response contains its password."""
    name = call.body.name
    typed_address = call.body.address.strip()
    actor = call.actor
    if not call.services.config.gateway.enabled:
        raise Conflict("room_system_gateway_away")
    if not name:
        raise BadInput("room_system_name")
    address = sip_address(typed_address) if typed_address else ""
    fingerprint = sha256_fingerprint(call.body.fingerprint) if call.body.fingerprint.strip() else ""
    if fingerprint and not address:
        raise BadInput("room_system_fingerprint_alone")
    system_id = actor.new_id()
    user = f"phong{_random(8)}"
    password = _random(PASSWORD_LENGTH)
    digest = hashlib.md5(f"{user}:{REALM}:{password}".encode()).hexdigest()

    def add(conn: Connection) -> None:
        tree = tree_on(conn, actor.today)
        body_id = call.body.body_id or tree.root
        if body_id not in tree.subtree([tree.root]):
            raise BadInput("room_system_body")
        for other in queries.all_rows(conn):
            same_name = (other.body_id, other.name.casefold()) == (body_id, name.casefold())
            if same_name or (address and other.address.lower() == address.lower()):
                raise Conflict("room_system_exists", name=other.name)
        row = RoomSystemRow(
            id=system_id,
            name=name,
            body_id=body_id,
            address=address,
            sip_user=user,
            password_digest=digest,
            call_at=call.now,
            fingerprint=fingerprint,
        )
        queries.add(conn, row)
        subject = filter(None, (name, tree.bodies[body_id].name, address, fingerprint))
        actor.audit(conn, "room_system.register", ", ".join(subject))

    await call.services.database.write(add)
    return RoomSystemCredentials(id=system_id, user=user, password=password)


async def remove_system(call: Call) -> Done:
    """Removes a room system, which ends its call and invalidates its password."""

    def remove(conn: Connection) -> None:
        if (row := queries.remove(conn, call.path["system_id"], call.now)) is None:
            raise NotFound
        revocations.record(conn, "room_system", row.id, call.now)
        call.actor.audit(conn, "room_system.remove", row.name)

    await call.services.database.write(remove)
    return Done()


def _random(length: int) -> str:
    return "".join(secrets.choice(ALPHABET) for _ in range(length))
