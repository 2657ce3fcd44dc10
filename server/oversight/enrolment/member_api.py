"""Handlers of the page on which a member enrols. The code or the key is the credential."""

from datetime import datetime, timedelta
from typing import Any

from server.accounts.identity import throttling
from server.accounts.identity.me import describe_device
from server.accounts.identity.passkeys import page_origin
from server.base import passkey_checks
from server.base.errors import BadInput, Conflict, NotFound
from server.base.model import Done
from server.base.texts import say
from server.base.times import VIETNAM
from server.federation.queries import register
from server.http.call import Call
from server.http.client_addresses import client_address
from server.oversight.enrolment.devices import (
    device_number,
    held_devices,
    rechecking_verdicts,
    signed_statement,
)
from server.oversight.enrolment.invitations import cell_name, code_hash, subject_of
from server.oversight.enrolment.models import (
    BrowserProof,
    EnrolDeviceBody,
    EnrolmentOffer,
    MemberCode,
    OwnEnrolment,
    OwnEnrolments,
)
from server.oversight.enrolment.queries import devices, invitations
from server.oversight.enrolment.tables import EnrolmentInvitationRow, MemberDeviceRow
from server.store.caller import Actor
from server.store.database import Connection
from voting.errors import VotingError
from voting.signing import PublicKey, to_base64url

SECOND_PRESS = timedelta(minutes=15)


async def show_offer(call: Call[MemberCode]) -> EnrolmentOffer:
    """Shows whom an enrolment code is for without using it up, as mail scanners open links."""
    invitation, member = await _invitation(call)
    _require_open(invitation, member, call.now)
    committee = call.services.config.name
    cell = await call.services.database.read(cell_name, member.peer_id, member.cell_id)
    options = passkey_checks.creation_options(
        page_origin(call),
        _challenge(call, invitation),
        site=committee,
        user_id=invitation.id,  # not the member's, or a failed attempt would replace their passkey
        user_name=member.name,
        display_name=member.name,
    )
    return EnrolmentOffer(
        committee=committee,
        cell_name=cell,
        member_id=member.id,
        member_name=member.name,
        passkey_options=options,
    )


async def enrol(call: Call[EnrolDeviceBody]) -> Done:
    """Enrols a member's device with a code. The same browser may safely repeat the request."""
    invitation, member = await _invitation(call)
    device = _new_device(call, invitation, member)
    await call.services.database.write(_store, call.acting_as(None), invitation, member, device)
    return Done()


async def list_own_enrolments(call: Call[BrowserProof]) -> OwnEnrolments:
    """Tells a browser whether its enrolments count, wait for an officer, or were revoked."""
    body = call.body
    key = _proven_key(body.spki, body.signature, signed_statement("", "enrolments", body.spki))

    def describe(conn: Connection, device: MemberDeviceRow) -> OwnEnrolment:
        member = register.member(conn, device.member_id)
        assert member is not None
        is_held = device.id in held_devices(conn, member.peer_id, member.cell_id)
        return OwnEnrolment(
            member_id=device.member_id,
            member_name=device.member_name,
            state="revoked" if device.revoked_at else "held" if is_held else "enrolled",
            number=device_number(call.services.keys, device.id),
        )

    def read(conn: Connection) -> OwnEnrolments:
        rows = devices.with_keys(conn, [to_base64url(key.spki)])
        rows.sort(key=lambda row: row.revoked_at is None)  # one in force replaces a revoked one
        latest = {row.member_id: row for row in rows}
        in_order = sorted(latest.values(), key=lambda row: row.enrolled_at, reverse=True)
        return OwnEnrolments(members=[describe(conn, device) for device in in_order])

    return await call.services.database.read(read)


def _proven_key(spki: str, signature: str, signed: dict[str, Any]) -> PublicKey:
    """Returns a browser's key. Raises BadInput unless it made this signature."""
    try:
        key = PublicKey.from_text(spki)
    except VotingError:
        raise BadInput("enrolment_key") from None
    if not key.verify(signed, signature):
        raise BadInput("enrolment_key")
    return key


async def _invitation(
    call: Call[MemberCode],
) -> tuple[EnrolmentInvitationRow, register.RegisteredMember]:
    database = call.services.database
    keys = call.services.keys
    tries = [throttling.key(keys, throttling.SOURCE, client_address(call.request))]
    await database.write(throttling.count_attempt, tries, call.now)
    invitation = await database.read(invitations.by_code, code_hash(keys, call.body.code))
    member = await database.read(register.member, invitation.member_id) if invitation else None
    if invitation is None or member is None:
        raise NotFound("enrolment_unknown")
    await database.write(throttling.record_success, tries, call.now)
    return invitation, member


def _require_open(
    invitation: EnrolmentInvitationRow, member: register.RegisteredMember, now: datetime
) -> None:
    if invitation.used_at:
        when = f"{invitation.used_at.astimezone(VIETNAM):%H:%M %d/%m/%Y}"
        raise Conflict("enrolment_used", when=when)
    of_another = invitation.issued_at < member.identity_since or member.left_at is not None
    if invitation.revoked_at or invitation.expires_at <= now or of_another:
        raise Conflict("enrolment_ended")


def _challenge(call: Call, invitation: EnrolmentInvitationRow) -> bytes:
    return bytes.fromhex(call.services.keys.mac("enrolment/passkey", invitation.id.encode()))


def _new_device(
    call: Call[EnrolDeviceBody],
    invitation: EnrolmentInvitationRow,
    member: register.RegisteredMember,
) -> MemberDeviceRow:
    """Builds a device row. Raises BadInput unless the caller proves its key and any passkey."""
    body = call.body
    passkey = None
    key = _proven_key(body.spki, body.signature, signed_statement(member.id, "enrol", body.code))
    if body.credential is not None:
        challenge = _challenge(call, invitation)
        passkey = passkey_checks.check_creation(body.credential, challenge, page_origin(call))
        if passkey is None:
            raise BadInput("enrolment_key")
    return MemberDeviceRow(
        id=call.services.new_id(),
        member_id=member.id,
        member_name=member.name,
        invitation_id=invitation.id,
        label=describe_device(call.request),
        spki=to_base64url(key.spki),
        network=call.services.keys.mac("enrolment/network", client_address(call.request).encode()),
        enrolled_at=call.now,
        credential_id=passkey.credential_id if passkey else "",
        passkey=passkey.public_key if passkey else b"",
        host=passkey.host if passkey else "",
        counter=passkey.counter if passkey else 0,
    )


def _store(
    conn: Connection,
    actor: Actor,
    invitation: EnrolmentInvitationRow,
    member: register.RegisteredMember,
    device: MemberDeviceRow,
) -> None:
    now = device.enrolled_at
    same = [
        row
        for row in devices.of_members(conn, [member.id])
        if row.spki == device.spki and row.revoked_at is None
    ]
    if first := next((row for row in same if row.invitation_id == invitation.id), None):
        # The phone has overwritten the first passkey, which had the same user id.
        if device.credential_id and now - first.enrolled_at <= SECOND_PRESS:
            passkey = ("credential_id", "passkey", "host", "counter")
            devices.change(conn, first.id, {name: getattr(device, name) for name in passkey})
        return
    _require_open(invitation, member, now)
    if not invitations.use(conn, invitation.id, now):
        raise Conflict("enrolment_ended")
    for replaced in same:
        devices.change(conn, replaced.id, {"revoked_at": now})
    with rechecking_verdicts(conn, member, device.id):
        devices.create(conn, device)
    subject = (
        f"{subject_of(conn, member)}: {device.label}, {say(f'enrolment.way.{invitation.way}')}"
    )
    actor.audit(conn, "enrolment.device", subject)
