"""Members' enrolled devices and verified contacts: which are valid, and what they signed.

Neither carries over a change of the member's name that only the cell asserts.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime
from typing import Any

from server.accounts.identity.passkeys import page_origin
from server.base import passkey_checks
from server.base.errors import Forbidden
from server.base.keys import Keyring
from server.federation.queries import register
from server.http.call import Call
from server.oversight.enrolment.doubts import DeviceDoubt, Hold, doubts
from server.oversight.enrolment.models import DeviceProof
from server.oversight.enrolment.queries import devices as queries
from server.oversight.enrolment.queries.devices import IssuedDevice
from server.oversight.enrolment.tables import VerifiedContactRow
from server.store.database import Connection
from server.store.federation import restore_waits, verdicts
from server.verify.answers import DeviceHold
from voting.signing import PublicKey, statement_hash


def devices_of(conn: Connection, member_id: str) -> list[IssuedDevice]:
    """Returns a member's enrolled devices, unless revoked or unchecked since a change of name."""
    member = register.member(conn, member_id)
    return [
        device
        for device in queries.of_members(conn, [member_id])
        if member and device.revoked_at is None and not is_of_earlier_name(device, member)
    ]


def is_of_earlier_name(device: IssuedDevice, member: register.RegisteredMember) -> bool:
    """Checks if the member was renamed after the device was enrolled or last checked."""
    return known_own_at(device) < member.identity_since


def known_own_at(device: IssuedDevice) -> datetime:
    """Returns when the device was last known to be in its member's hands."""
    return device.checked_at or device.enrolled_at


def passkeys_of(conn: Connection, member_id: str) -> list[str]:
    """Returns the member's passkey credential ids, for a browser without the device key."""
    return [row.credential_id for row in devices_of(conn, member_id) if row.credential_id]


def verified_contact(conn: Connection, member_id: str) -> VerifiedContactRow | None:
    member = register.member(conn, member_id)
    rows = queries.contacts(conn, [member_id])
    return rows[0] if member and rows and rows[0].verified_at >= member.identity_since else None


def held_devices(conn: Connection, peer_id: str, cell_id: str) -> dict[str, DeviceDoubt]:
    """Returns why an officer must check each of the cell's devices that needs it, by id."""
    members = {row.id: row for row in register.members_of(conn, peer_id, cell_id, former=True)}
    devices = queries.of_members(conn, list(members))
    same_keys = queries.with_keys(conn, {device.spki for device in devices})
    held: dict[str, DeviceDoubt] = {**doubts(devices, same_keys)}
    for device in devices:
        if device.disowned:
            held.pop(device.id, None)
        elif not device.revoked_at and is_of_earlier_name(device, members[device.member_id]):
            held[device.id] = "renamed"
        elif device.recovered_at:
            held[device.id] = "recovered"
    return held


def device_number(keys: Keyring, device_id: str) -> str:
    """Returns the four digits that a held phone and the officer's screen both show."""
    digest = keys.mac("enrolment/number", device_id.encode())
    return f"{int(digest, 16) % 10_000:04}"


def device_holds(conn: Connection, peer_id: str, cell_id: str) -> dict[str, Hold]:
    """Returns why the answers that a device gave do not count as direct, by its id.

    A trusted phone that was lost, or whose member was renamed, could answer only until then.
    """
    devices = _of_cell(conn, peer_id, cell_id)
    doubted = doubts(devices, queries.with_keys(conn, {device.spki for device in devices}))
    holds: dict[str, Hold] = {}
    for device in devices:
        if device.disowned:
            holds[device.id] = Hold("disowned")
        elif device.id in doubted:
            holds[device.id] = Hold("revoked" if device.revoked_at else doubted[device.id])
        elif device.recovered_at:
            reason: DeviceHold = "revoked" if device.revoked_at else "recovered"
            holds[device.id] = Hold(reason, since=device.recovered_at)
    return holds


def hold_after_recovery(conn: Connection, member_id: str, recovered_at: datetime) -> None:
    """Holds the member's devices that nobody has seen since their account was recovered."""
    member = register.member(conn, member_id)
    assert member is not None
    with rechecking_verdicts(conn, member):
        for device in queries.of_members(conn, [member_id]):
            if known_own_at(device) < recovered_at:
                earliest = min(recovered_at, device.recovered_at or recovered_at)
                queries.change(conn, device.id, {"recovered_at": earliest})


def _of_cell(conn: Connection, peer_id: str, cell_id: str) -> list[IssuedDevice]:
    members = register.members_of(conn, peer_id, cell_id, former=True)
    return queries.of_members(conn, [member.id for member in members])


def independent_devices(conn: Connection, peer_id: str, cell_id: str) -> set[str]:
    """Returns the ids of the cell's devices that are trusted to be their members' own."""
    holds = device_holds(conn, peer_id, cell_id)
    return {device.id for device in _of_cell(conn, peer_id, cell_id) if device.id not in holds}


def doubted_devices(conn: Connection, peer_id: str, cell_id: str) -> set[str]:
    """Returns the ids of the cell's devices from which somebody else may have written.

    Nobody knows when a held or revoked phone left its member's hands. So nothing that it sent is
    shown as certainly the member's, even where it still counts.
    """
    revoked = {device.id for device in _of_cell(conn, peer_id, cell_id) if device.revoked_at}
    return revoked.union(device_holds(conn, peer_id, cell_id))


def enrolled_devices(conn: Connection, peer_id: str, cell_id: str) -> dict[str, list[IssuedDevice]]:
    """Returns the trusted devices of today's members, by member id.

    A member with an entry is enrolled, whatever other devices of theirs are held.
    """
    members = register.members_of(conn, peer_id, cell_id)
    held = held_devices(conn, peer_id, cell_id)
    enrolled: dict[str, list[IssuedDevice]] = {}
    for device in queries.of_members(conn, [member.id for member in members]):
        if device.revoked_at is None and device.id not in held:
            enrolled.setdefault(device.member_id, []).append(device)
    return enrolled


@contextmanager
def rechecking_verdicts(
    conn: Connection, member: register.RegisteredMember, new_device: str = ""
) -> Iterator[None]:
    """Renews the cell's verdicts; those of decided reports at once only if trust changes."""
    cell = member.peer_id, member.cell_id
    before = independent_devices(conn, *cell)
    yield
    if independent_devices(conn, *cell) - {new_device} != before:
        for session_id in queries.sessions_of_cell(conn, *cell):
            verdicts.mark_stale(conn, member.peer_id, session_id)
    else:  # the third answer also says whether anybody is enrolled
        verdicts.mark_undecided_stale_in(conn, [cell])


def signed_statement(member_id: str, purpose: str, statement: Any) -> dict[str, Any]:
    """Builds the payload that a member's device signs. Its hash is the passkey challenge."""
    return {"purpose": f"witness/{purpose}", "member": member_id, "statement": statement}


async def verify_proof(
    call: Call, member_id: str, purpose: str, statement: Any, proof: DeviceProof
) -> IssuedDevice:
    """Returns the member's device that signed the statement. Raises Forbidden if none did."""
    database = call.services.database
    signed = signed_statement(member_id, purpose, statement)
    await database.read(restore_waits.require_sign_in_allowed, call.now)
    for device in await database.read(devices_of, member_id):
        if proof.credential is None:
            if PublicKey.from_text(device.spki).verify(signed, proof.signature):
                return device
        elif device.credential_id and device.credential_id == proof.credential.get("id"):
            challenge = bytes.fromhex(statement_hash(signed))
            counter = passkey_checks.check_assertion(
                proof.credential, challenge, page_origin(call), device.host, device.passkey
            )
            if counter is not None and await database.write(
                queries.advance_counter, device.id, counter
            ):
                return device
    raise Forbidden("device_unknown")
