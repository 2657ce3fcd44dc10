"""Chooses the address for a member's confirmation link, and queues the message."""

from dataclasses import dataclass, replace
from datetime import datetime

from server.accounts.messages import direct
from server.accounts.messages.timing import LINK_LIFETIME
from server.base.keys import token_hash
from server.base.names import is_generated_number, is_respelling
from server.base.times import from_text
from server.federation.queries import register
from server.oversight.confirmations import queries
from server.oversight.confirmations.tables import ConfirmationLinkRow, ConfirmationRow, LinkWay
from server.oversight.enrolment.devices import verified_contact
from server.store.core import CoreServices
from server.store.database import Connection


@dataclass(frozen=True, slots=True)
class Contact:
    way: LinkWay
    email: str
    phone: str

    def addresses(self, channels: list[str]) -> dict[str, str]:
        """Returns the contact's address for each of these channels that has one."""
        known = {"email": self.email, "sms": self.phone}
        return {channel: known[channel] for channel in channels if known[channel]}


def is_of_earlier_holder(request: ConfirmationRow, member: register.RegisteredMember) -> bool:
    """Checks if the cell reused this member id for a differently named person after the session."""
    since_then = member.identity_since > from_text(request.statement["opened_at"])
    return since_then and not is_respelling(request.statement["name"], member.name)


def contact_of(conn: Connection, asked: ConfirmationRow) -> Contact:
    """Returns a member's officer-verified contact, or else the one that the cell supplied."""
    member = register.member(conn, asked.member_id) if asked.member_id else None
    if member is None:
        return Contact("cell_contact", email="", phone="")
    if (verified := verified_contact(conn, member.id)) and not is_of_earlier_holder(asked, member):
        return Contact("verified_contact", verified.email, verified.phone)
    phone = "" if is_generated_number(member.phone) else member.phone
    return Contact("cell_contact", member.email, phone)


def send_link(
    conn: Connection, services: CoreServices, request: ConfirmationRow, now: datetime
) -> None:
    """Queues a member's link to confirm a session by e-mail and SMS, replacing unsent ones."""
    contact = contact_of(conn, request)
    expires_at = now + LINK_LIFETIME
    queries.drop_waiting_messages(conn, request.id)
    if expires_at > request.expires_at:
        queries.put(conn, replace(request, expires_at=expires_at))
    for channel, to in contact.addresses(direct.channels(services.config)).items():
        link_id = services.new_id()
        hashed = token_hash(direct.token_of(services.keys, link_id))
        queries.put_link(
            conn, ConfirmationLinkRow(link_id, request.id, hashed, contact.way, expires_at)
        )
        direct.enqueue(conn, link_id, channel, to, from_text(request.statement["opened_at"]), now)
