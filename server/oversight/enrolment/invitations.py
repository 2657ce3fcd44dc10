"""The codes with which a member enrols: shown on an officer's screen, printed, or sent."""

import secrets
from dataclasses import dataclass
from datetime import datetime, timedelta

from server.accounts.identity.codes import ALPHABET, normalise_code
from server.accounts.messages import direct
from server.base.errors import Conflict
from server.base.keys import Keyring
from server.base.names import is_generated_number, namesake_labels
from server.base.qr_codes import qr_svg
from server.base.texts import say
from server.federation.queries import register
from server.http.call import Call
from server.oversight.enrolment.devices import verified_contact
from server.oversight.enrolment.models import EnrolmentCard
from server.oversight.enrolment.queries import invitations
from server.oversight.enrolment.tables import EnrolmentInvitationRow, EnrolmentWay
from server.store.database import Connection

PAGE = "/dang-ky"
LASTS: dict[EnrolmentWay, timedelta] = {
    "officer": timedelta(minutes=10),
    "card": timedelta(days=45),  # until after the next monthly session
    "contact": timedelta(days=3),
}


@dataclass(frozen=True, slots=True)
class Issued:
    id: str
    member_name: str
    code: str
    link: str
    expires_at: datetime

    def card(self) -> EnrolmentCard:
        return EnrolmentCard.from_row(self, qr_svg=qr_svg(self.link))


def code_hash(keys: Keyring, code: str) -> str:
    """Returns the MAC of an enrolment code. Keyed, because a typed code has only 74 bits."""
    return keys.mac("enrolment", normalise_code(code).encode())


def subject_of(conn: Connection, member: register.RegisteredMember) -> str:
    """Formats the member's name and cell for the audit log."""
    return f"{member.name} ({cell_name(conn, member.peer_id, member.cell_id)})"


def cell_name(conn: Connection, peer_id: str, cell_id: str) -> str:
    cell = register.cell(conn, peer_id, cell_id)
    return cell.name if cell else ""


def issue(
    conn: Connection, call: Call, member: register.RegisteredMember, way: EnrolmentWay
) -> Issued:
    """Issues a code to enrol a member's device, tells them, and revokes their earlier codes.

    If the code goes by e-mail or SMS, the caller revokes them after sending.
    """
    if member.left_at is not None:
        raise Conflict("enrolment_left", name=member.name)
    code = "-".join("".join(secrets.choice(ALPHABET) for _ in range(4)) for _ in range(4))
    row = EnrolmentInvitationRow(
        id=call.services.new_id(),
        member_id=member.id,
        way=way,
        code_hash=code_hash(call.services.keys, code),
        issued_by=call.account_id,
        issued_at=call.now,
        expires_at=call.now + LASTS[way],
    )
    if way != "contact":
        invitations.revoke_open(conn, [member.id], call.now)
    invitations.create(conn, row)
    _tell(conn, call, member, way)
    subject = f"{subject_of(conn, member)}: {say(f'enrolment.way.{way}')}"
    call.actor.audit(conn, "enrolment.invite", subject)
    # A browser sends what follows the # to no server, so it is in no request log.
    link = f"{call.services.config.public_url}{PAGE}#{code}"
    labels = namesake_labels(register.members_of(conn, member.peer_id, member.cell_id))
    return Issued(row.id, labels.get(member.id, member.name), code, link, row.expires_at)


def _tell(
    conn: Connection, call: Call, member: register.RegisteredMember, way: EnrolmentWay
) -> None:
    """Queues a notice to each known address that does not get the code itself.

    The cell's addresses are included, because the issuing officer can replace the verified one.
    """
    phone = "" if is_generated_number(member.phone) else member.phone
    addresses = {("email", member.email), ("sms", phone)}
    if contact := verified_contact(conn, member.id):
        verified = {("email", contact.email), ("sms", contact.phone)}
        addresses = addresses - verified if way == "contact" else addresses | verified
    for channel, to in sorted(addresses):
        if to and channel in direct.channels(call.services.config):
            direct.enqueue(conn, call.services.new_id(), channel, to, call.now, call.now, "code")
