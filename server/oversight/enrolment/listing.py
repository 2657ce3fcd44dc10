"""A cell's enrolments as its officer sees them."""

from functools import cache

from server.accounts.messages.direct import channels
from server.federation.queries import register
from server.http.call import Call
from server.oversight.enrolment import models as m
from server.oversight.enrolment.devices import is_of_earlier_name
from server.oversight.enrolment.doubts import doubts, sharers
from server.oversight.enrolment.queries import devices, invitations
from server.oversight.enrolment.queries.devices import IssuedDevice
from server.store.accounts import accounts, assignments
from server.store.database import Connection


def cell_enrolments(conn: Connection, call: Call) -> m.CellEnrolments:
    cell = call.path["peer_id"], call.path["cell_id"]
    members = {row.id: row for row in register.members_of(conn, *cell, former=True)}
    of_cell = devices.of_members(conn, list(members))
    same_keys = devices.with_keys(conn, {device.spki for device in of_cell})
    doubted = doubts(of_cell, same_keys)
    invited = invitations.open_for(conn, list(members), call.now)
    contacts = {row.member_id: row for row in devices.contacts(conn, list(members))}

    @cache
    def name_of(account_id: str | None) -> str:
        return accounts.name_of(conn, account_id) if account_id else ""

    def device_view(device: IssuedDevice) -> m.EnrolledDevice:
        others = dict.fromkeys(other.member_id for other in sharers(device, same_keys))
        renamed = not device.revoked_at and is_of_earlier_name(device, members[device.member_id])
        return m.EnrolledDevice.from_row(
            device,
            has_passkey=bool(device.credential_id),
            issued_by=name_of(device.issued_by),
            enrolled_as=device.member_name,
            shared_with=[members[other].name for other in others if other in members],
            shared_elsewhere=len(others.keys() - members.keys()),
            doubt="renamed" if renamed else None if device.disowned else doubted.get(device.id),
            checked_by=name_of(device.checked_by),
        )

    def member_view(member: register.RegisteredMember) -> m.MemberEnrolment:
        contact = contacts.get(member.id)
        return m.MemberEnrolment(
            member_id=member.id,
            name=member.name,
            has_left=member.left_at is not None,
            devices=[device_view(device) for device in of_cell if device.member_id == member.id],
            invitations=[
                m.OpenInvitation.from_row(code)
                for code in invited
                if code.member_id == member.id and code.issued_at >= member.identity_since
            ],
            contact=m.VerifiedContact.from_row(contact, verified_by=name_of(contact.verified_by))
            if contact and contact.verified_at >= member.identity_since
            else None,
        )

    scope = assignments.access_scope(conn, call.principal.account_id or "", call.actor.today)
    return m.CellEnrolments.model_validate(
        {
            "members": [member_view(member) for member in members.values()],
            "may_change": scope.assigned_to(cell),
            "channels": list(channels(call.services.config)),
        }
    )
