"""Submits, answers and erases members' opinions, both at the cell and at the committee."""

from collections.abc import Sequence
from datetime import date, datetime, timedelta

from server.accounts.access import queries as access_log
from server.accounts.messages import direct
from server.accounts.messages.timing import LINK_LIFETIME
from server.base.errors import BadInput, Conflict, NotFound
from server.base.keys import token_hash
from server.base.texts import say
from server.base.times import VIETNAM, date_vi
from server.http.call import Call
from server.notebook.attention import Attention
from server.notebook.opinions import queries
from server.notebook.opinions.models import OpinionAnswerBody
from server.notebook.opinions.tables import CellOpinionRow, OpinionLinkRow
from server.oversight.confirmations.links import Contact
from server.oversight.enrolment.devices import verified_contact
from server.store.core import CoreServices
from server.store.database import Connection

MAX_UNANSWERED = 5
RETENTION = timedelta(days=365)  # after the answer
URGENT_AFTER_DAYS = 7


def submit(conn: Connection, row: CellOpinionRow, earlier: Sequence[CellOpinionRow]) -> bool:
    """Stores an opinion. Returns False if the same text already awaits an answer."""
    if not row.text:
        raise BadInput("opinion_empty")
    waiting = [opinion.text for opinion in earlier if opinion.answered_at is None]
    if row.text in waiting:
        return False
    if len(waiting) >= MAX_UNANSWERED:
        raise Conflict("opinions_too_many", most=MAX_UNANSWERED)
    queries.create(conn, row)
    return True


def record_answer(conn: Connection, call: Call[OpinionAnswerBody], row: CellOpinionRow) -> bool:
    """Stores the answer to an opinion. False if repeated; raises Conflict if another exists."""
    if not call.body.text:
        raise BadInput("opinion_empty")
    if row.answer == call.body.text:
        return False
    by = access_log.name_of(conn, call.account_id)
    if not queries.put_answer(conn, row, call.body.text, by, call.now):
        raise Conflict("opinion_answered")
    return True


async def erase_old_opinions(services: CoreServices) -> None:
    now = services.clock()
    await services.database.write(queries.erase, now - RETENTION, now - LINK_LIFETIME)


def unanswered_opinions(conn: Connection, cell_id: str, today: date) -> list[Attention]:
    if not (waiting := queries.at_cell(conn, cell_id, answered_at=None)):
        return []
    since = waiting[-1].sent_at
    urgent = (today - since.astimezone(VIETNAM).date()).days >= URGENT_AFTER_DAYS
    title = say("opinion.waiting", n=len(waiting))
    detail = say("opinion.since", day=date_vi(since))
    return [Attention(title, detail, "/y-kien", urgent)]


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
    """Returns the id of the member who was sent this link for writing to the upper committee.

    Raises NotFound if the link has expired or the member's verified contact has changed since.
    """
    link = queries.link_by_token(conn, token_hash(token))
    contact = verified_contact(conn, link.member_id) if link else None
    if not (link and contact and contact.verified_at <= link.sent_at > now - LINK_LIFETIME):
        raise NotFound("opinion_link_unknown")
    return link.member_id
