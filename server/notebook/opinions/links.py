"""Links to the committee's page for opinions. They go only to a verified contact."""

from datetime import datetime

from server.accounts.messages import direct
from server.accounts.messages.timing import LINK_LIFETIME
from server.base.errors import NotFound
from server.base.keys import token_hash
from server.notebook.opinions import queries
from server.notebook.opinions.tables import OpinionLinkRow
from server.oversight.confirmations.links import Contact
from server.oversight.enrolment.devices import verified_contact
from server.store.core import CoreServices
from server.store.database import Connection


def send_link(
    conn: Connection, services: CoreServices, member_id: str, kind: direct.Kind, now: datetime
) -> None:
    if (verified := verified_contact(conn, member_id)) is None:
        return
    contact = Contact("verified_contact", verified.email, verified.phone)
    for channel, to in contact.addresses(direct.channels(services.config)).items():
        link_id = services.new_id()
        hashed = token_hash(direct.token_of(services.keys, link_id))
        queries.put_link(conn, OpinionLinkRow(link_id, member_id, hashed, now))
        direct.enqueue(conn, link_id, channel, to, now, now, kind)


def linked_member(conn: Connection, token: str, now: datetime) -> str:
    """Returns the member id of a link token, which is void once the member's contact changes."""
    link = queries.link_by_token(conn, token_hash(token))
    contact = verified_contact(conn, link.member_id) if link else None
    if not (link and contact and contact.verified_at <= link.sent_at > now - LINK_LIFETIME):
        raise NotFound("opinion_link_unknown")
    return link.member_id
