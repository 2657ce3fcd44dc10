"""Handlers with which an officer invites members to enrol, and checks or revokes their devices."""

import asyncio
from functools import cache

from server.accounts.messages import mail, sms
from server.accounts.messages.direct import channels
from server.accounts.messages.failures import NotSent, Unconfirmed
from server.accounts.messages.wording import without_diacritics
from server.base.errors import BadInput, Conflict, NotFound
from server.base.names import namesake_labels, normalise_phone, pasted_mail_address, title_order
from server.base.settings.messages import mail_address
from server.base.texts import say
from server.base.threads import in_thread_pool
from server.config import Config
from server.federation.queries import register
from server.http.call import Call
from server.oversight.dispatches.sender import Sender
from server.oversight.enrolment import invitations as codes
from server.oversight.enrolment import models
from server.oversight.enrolment.devices import (
    device_number,
    devices_of,
    enrolled_devices,
    held_devices,
    rechecking_verdicts,
    verified_contact,
)
from server.oversight.enrolment.doubts import MANY, sharers
from server.oversight.enrolment.queries import devices, invitations
from server.oversight.enrolment.queries.devices import IssuedDevice
from server.oversight.enrolment.tables import VerifiedContactRow
from server.store.accounts import accounts, assignments
from server.store.database import Connection
from server.store.rows import Values


async def list_enrolments(call: Call) -> models.CellEnrolments:
    return await call.services.database.read(cell_enrolments, call)


async def list_open_recoveries(call: Call) -> models.OpenRecoveries:
    """Lists the officer's cells in which a recovery holds a device, until that is settled."""

    def read(conn: Connection) -> models.OpenRecoveries:
        counts = devices.count_recovered_members(conn)
        names = Sender(conn, call).followed(counts) if counts else {}
        cells = [
            models.RecoveredInCell(
                peer_id=peer_id, cell_id=cell_id, cell_name=name, members=counts[peer_id, cell_id]
            )
            for (peer_id, cell_id), name in names.items()
        ]
        return models.OpenRecoveries(
            cells=sorted(cells, key=lambda cell: title_order(cell.cell_name))
        )

    return await call.services.database.read(read)


async def invite(call: Call[models.InviteBody]) -> models.EnrolmentCards:
    def write(conn: Connection) -> list[codes.Issued]:
        return [codes.issue(conn, call, _member(conn, call), call.body.way)]

    return await _cards(call, await call.services.database.write(write))


async def print_cards(call: Call) -> models.EnrolmentCards:
    """Issues printable device enrolment codes for members with no device and no unused code."""

    def write(conn: Connection) -> list[codes.Issued]:
        invited_ids = {
            row.member_id for row in cell_enrolments(conn, call).members if row.invitations
        }
        return [
            codes.issue(conn, call, member, "card")
            for member in register.members_of(conn, *_cell(call))
            if member.id not in invited_ids and not devices_of(conn, member.id)
        ]

    if not (new_codes := await call.services.database.write(write)):
        raise Conflict("enrolment_nobody")
    return await _cards(call, new_codes)


async def _cards(call: Call, new_codes: list[codes.Issued]) -> models.EnrolmentCards:
    config = call.services.config
    return models.EnrolmentCards(
        committee=config.name,
        cell_name=await call.services.database.read(codes.cell_name, *_cell(call)),
        address=f"{config.public_url}{codes.PAGE}",
        cards=await in_thread_pool(lambda: [code.card() for code in new_codes]),
    )


async def revoke_cards(call: Call) -> models.CellEnrolments:
    """Revokes all of a cell's unused enrolment cards, for example if the printouts were lost."""

    def write(conn: Connection) -> None:
        members = [member.id for member in register.members_of(conn, *_cell(call))]
        if invitations.revoke_open(conn, members, call.now, "card"):
            call.actor.audit(conn, "enrolment.withdraw", codes.cell_name(conn, *_cell(call)))

    await call.services.database.write(write)
    return await list_enrolments(call)


async def revoke_invitation(call: Call) -> models.CellEnrolments:
    def write(conn: Connection) -> None:
        member = _member(conn, call)
        if invitations.revoke_open(conn, [member.id], call.now):
            call.actor.audit(conn, "enrolment.withdraw", codes.subject_of(conn, member))

    await call.services.database.write(write)
    return await list_enrolments(call)


def store_contact(conn: Connection, call: Call[models.VerifiedContactBody]) -> bool:
    """Sets or clears a verified contact and revokes codes sent to the old one. True if changed."""
    contact_text = call.body.contact.strip()
    email = mail_address(pasted_mail_address(contact_text)) or ""
    phone = normalise_phone(contact_text) or ""
    if contact_text and not email and not phone:
        raise BadInput("enrolment_contact")
    member = _member(conn, call)
    old_contact = verified_contact(conn, member.id)
    if old_contact and (old_contact.email, old_contact.phone) == (email, phone):
        return False
    other_member_ids = [row.id for row in register.members_of(conn, *_cell(call)) if row != member]
    equal_contacts = [
        contact
        for contact in devices.contacts(conn, other_member_ids)
        if (contact.email, contact.phone) == (email, phone)
    ]
    if len(equal_contacts) >= MANY - 1:
        raise Conflict("enrolment_contact_taken", most=len(equal_contacts))
    invitations.revoke_open(conn, [member.id], call.now, "contact")
    if contact_text:
        officer_id = call.account_id
        devices.put_contact(conn, VerifiedContactRow(member.id, email, phone, officer_id, call.now))
    else:
        devices.delete_contact(conn, member.id, call.now)
    call.actor.audit(conn, "enrolment.contact", codes.subject_of(conn, member))
    return True


async def send_link(call: Call) -> models.CellEnrolments:
    """Sends an enrolment link at once, so the officer sees failures and no code is stored."""

    def write(conn: Connection) -> tuple[VerifiedContactRow, codes.Issued]:
        member = _member(conn, call)
        if (contact := verified_contact(conn, member.id)) is None:
            raise Conflict("enrolment_no_contact")
        return contact, codes.issue(conn, call, member, "contact")

    database = call.services.database
    contact, code = await database.write(write)
    try:
        await _send(call.services.config, contact, code.link)
    except NotSent as error:
        refusal = Conflict("enrolment_not_sent", why=str(error))
        if isinstance(error, Unconfirmed):  # it may have arrived, so its link stays valid
            raise refusal.with_message("enrolment_unconfirmed") from None
        await database.write(invitations.revoke, code.id, call.now)
        raise refusal from None
    await database.write(invitations.revoke_earlier, contact.member_id, code.id, call.now)
    return await list_enrolments(call)


async def _send(config: Config, contact: VerifiedContactRow, link: str) -> None:
    words = {"committee": config.name, "link": link, "days": codes.LASTS["contact"].days}
    if contact.phone:
        if config.sms is None:
            raise NotSent("sms_unset")
        await sms.send(
            config.sms, contact.phone, without_diacritics(say("enrolment.short", **words))
        )
        return
    if config.mail is None:
        raise NotSent("email_unset")
    subject = say("enrolment.subject", **words)
    text = say("enrolment.letter", **words)
    if failures := await asyncio.to_thread(mail.send, config.mail, [contact.email], subject, text):
        raise failures[contact.email]


async def check_device(call: Call) -> models.CellEnrolments:
    """Records that the officer has confirmed with the member that the device is theirs."""
    return await _change_device(call, "enrolment.check", _checked_values(call))


async def check_devices(call: Call[models.CheckedDevices]) -> models.CellEnrolments:
    """Records that the officer has compared each of these devices' numbers. All or none."""

    def write(conn: Connection) -> None:
        members = {row.id: row for row in register.members_of(conn, *_cell(call), former=True)}
        by_id = {row.id: row for row in devices.of_members(conn, list(members))}
        for device_id in dict.fromkeys(call.body.device_ids):
            if (device := by_id.get(device_id)) is None:
                raise NotFound
            if device.revoked_at:
                raise Conflict("device_revoked")
            member = members[device.member_id]
            _store_change(conn, call, member, device, "enrolment.check", _checked_values(call))

    await call.services.database.write(write)
    return await list_enrolments(call)


def _checked_values(call: Call) -> Values:
    return {"checked_by": call.principal.account_id, "checked_at": call.now, "recovered_at": None}


async def revoke_device(call: Call[models.RevokeDeviceBody]) -> models.CellEnrolments:
    values = {"revoked_by": call.principal.account_id, "revoked_at": call.now}
    action = "enrolment.disown" if call.body.disowned else "enrolment.revoke"
    return await _change_device(call, action, {**values, "disowned": call.body.disowned})


async def _change_device(call: Call, action: str, values: Values) -> models.CellEnrolments:
    def write(conn: Connection) -> None:
        member = _member(conn, call)
        by_id = {row.id: row for row in devices.of_members(conn, [member.id])}
        if (device := by_id.get(call.path["device_id"])) is None:
            raise NotFound
        if device.disowned:
            raise Conflict("device_revoked")
        _store_change(conn, call, member, device, action, values)

    await call.services.database.write(write)
    return await list_enrolments(call)


def _store_change(
    conn: Connection,
    call: Call,
    member: register.RegisteredMember,
    device: IssuedDevice,
    action: str,
    values: Values,
) -> None:
    with rechecking_verdicts(conn, member):
        devices.change(conn, device.id, values)
    call.actor.audit(conn, action, f"{codes.subject_of(conn, member)}: {device.label}")


def _cell(call: Call) -> tuple[str, str]:
    return call.path["peer_id"], call.path["cell_id"]


def _member(conn: Connection, call: Call) -> register.RegisteredMember:
    member = register.member(conn, call.path["member_id"])
    if member is None or (member.peer_id, member.cell_id) != _cell(call):
        raise NotFound
    return member


def cell_enrolments(conn: Connection, call: Call) -> models.CellEnrolments:
    """Lists a cell's present and former members with their devices, codes and contacts."""
    cell = _cell(call)
    members = {row.id: row for row in register.members_of(conn, *cell, former=True)}
    cell_devices = devices.of_members(conn, list(members))
    devices_with_same_keys = devices.with_keys(conn, {device.spki for device in cell_devices})
    doubts_by_device = held_devices(conn, *cell)
    labels = namesake_labels([member for member in members.values() if member.left_at is None])
    enrolled_members = enrolled_devices(conn, *cell)
    open_invitations = invitations.open_for(conn, list(members), call.now)
    contacts = {row.member_id: row for row in devices.contacts(conn, list(members))}

    @cache
    def name_of(account_id: str | None) -> str:
        return accounts.name_of(conn, account_id) if account_id else ""

    def device_view(device: IssuedDevice) -> models.EnrolledDevice:
        sharer_ids = dict.fromkeys(
            other.member_id for other in sharers(device, devices_with_same_keys)
        )
        return models.EnrolledDevice.from_row(
            device,
            number=device_number(call.services.keys, device.id),
            has_passkey=bool(device.credential_id),
            issued_by=name_of(device.issued_by),
            enrolled_as=device.member_name,
            shared_with=[members[other].name for other in sharer_ids if other in members],
            shared_elsewhere=len(sharer_ids.keys() - members.keys()),
            doubt=doubts_by_device.get(device.id),
            checked_by=name_of(device.checked_by),
        )

    def contact_view(member: register.RegisteredMember) -> models.VerifiedContact | None:
        contact = contacts.get(member.id)
        if contact is None or contact.verified_at < member.identity_since:
            return None
        return models.VerifiedContact.from_row(contact, verified_by=name_of(contact.verified_by))

    def member_view(member: register.RegisteredMember) -> models.MemberEnrolment:
        return models.MemberEnrolment(
            member_id=member.id,
            name=labels.get(member.id, member.name),
            has_left=member.left_at is not None,
            is_enrolled=member.id in enrolled_members,
            devices=[
                device_view(device) for device in cell_devices if device.member_id == member.id
            ],
            invitations=[
                models.OpenInvitation.from_row(code)
                for code in open_invitations
                if code.member_id == member.id and code.issued_at >= member.identity_since
            ],
            contact=contact_view(member),
        )

    scope = assignments.access_scope(conn, call.account_id, call.actor.today)
    return models.CellEnrolments.model_validate(
        {
            "cell_name": codes.cell_name(conn, *cell),
            "members": [member_view(member) for member in members.values()],
            "may_change": scope.assigned_to(cell),
            "channels": list(channels(call.services.config)),
        }
    )
