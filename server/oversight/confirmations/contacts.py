"""Handler with which an officer sets a member's verified contact, which their links follow."""

from server.http.call import Call
from server.oversight.confirmations import queries
from server.oversight.confirmations.answering import refresh_verdict
from server.oversight.confirmations.links import send_link
from server.oversight.enrolment.models import CellEnrolments, VerifiedContactBody
from server.oversight.enrolment.officer_api import list_enrolments, store_contact
from server.store.database import Connection


async def set_contact(call: Call[VerifiedContactBody]) -> CellEnrolments:
    """Sets a member's verified contact and asks again, as the old one may be a stranger's."""

    def write(conn: Connection) -> None:
        if store_contact(conn, call):
            for row in queries.of_member(conn, call.path["member_id"], call.now):
                linked = queries.end_links(conn, row.id, "verified_contact", call.now)
                if answered := queries.note_contact_changed(conn, row.id, call.now):
                    refresh_verdict(conn, row.session_id)
                if linked or answered:
                    send_link(conn, call.services, row, call.now)

    await call.services.database.write(write)
    return await list_enrolments(call)
