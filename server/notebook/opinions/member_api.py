"""HTTP handlers with which a member, without signing in, writes to the upper committee.

The member's cell is told nothing, and no message goes to a contact that the cell supplied.
"""

from dataclasses import dataclass
from datetime import datetime, timedelta

from server.accounts.messages import direct
from server.base.errors import BadInput, Conflict
from server.base.model import Done
from server.base.names import normalise_phone, pasted_mail_address
from server.base.settings.messages import mail_address
from server.base.user_text import paragraphs
from server.federation.queries import register
from server.http.call import Call
from server.http.security_events import log_visit
from server.notebook.opinions import exchange, models, queries
from server.notebook.opinions.tables import CommitteeOpinionRow
from server.oversight.confirmations.member_api import require_challenge
from server.oversight.enrolment.devices import doubted_devices, independent_devices, verify_proof
from server.store.database import Connection

MAX_LINKS_PER_DAY = 3


@dataclass(frozen=True, slots=True)
class Writer:
    member: register.RegisteredMember
    device_id: str | None  # None: came by a link
    held_since: datetime | None = None  # the device may be lost: the account was recovered then


async def _writer(call: Call[models.OpinionCaller], purpose: str, **signed: str) -> Writer:
    body = call.body
    database = call.services.database
    device_id = None
    held_since = None
    if body.token:
        member_id = await database.read(exchange.linked_member, body.token, call.now)
    else:
        require_challenge(call, body.challenge)
        statement = {"challenge": body.challenge, **signed}
        device = await verify_proof(call, body.member_id, purpose, statement, body.proof)
        member_id = device.member_id
        device_id = device.id
        held_since = device.recovered_at
    member = await database.read(register.member, member_id)
    assert member is not None
    return Writer(member, device_id, held_since)


def _visible(conn: Connection, writer: Writer) -> list[CommitteeOpinionRow]:
    """Returns the member's opinions sent to the committee that this device or link may read.

    A device reads those that it sent. A link or trusted device also reads all sent since the member
    id got its current holder, so a cell cannot read older ones by reassigning the id.
    A device that is held after a recovery reads nothing from before it.
    """
    member = writer.member
    device_id = writer.device_id
    trusted = not device_id or device_id in independent_devices(
        conn, member.peer_id, member.cell_id
    )
    opinions = queries.at_committee(conn, member_id=member.id)
    if writer.held_since:
        opinions = [row for row in opinions if row.sent_at >= writer.held_since]
    return [
        row
        for row in opinions
        if (device_id and row.device_id == device_id)
        or (trusted and row.sent_at >= member.identity_since)
    ]


def _opinions_towards_limit(conn: Connection, writer: Writer) -> list[CommitteeOpinionRow]:
    """Returns the opinions that count towards the writer's limit. A finder's must not use it up."""
    doubted_ids = doubted_devices(conn, writer.member.peer_id, writer.member.cell_id)
    other_doubted_ids = doubted_ids - {writer.device_id}
    return [row for row in _visible(conn, writer) if row.device_id not in other_doubted_ids]


def _own_opinions(conn: Connection, writer: Writer) -> models.CommitteeOpinions:
    doubted_ids = doubted_devices(conn, writer.member.peer_id, writer.member.cell_id)
    opinions = [
        models.Opinion.from_row(row, device_doubted=row.device_id in doubted_ids)
        for row in _visible(conn, writer)
    ]
    return models.CommitteeOpinions(member_name=writer.member.name, opinions=opinions)


async def list_own(call: Call[models.OpinionCaller]) -> models.CommitteeOpinions:
    writer = await _writer(call, "opinions")
    action = "sign_in.device" if writer.device_id else "sign_in.link"
    await log_visit(call, action, writer.device_id or writer.member.id)
    return await call.services.database.read(_own_opinions, writer)


async def send(call: Call[models.CommitteeOpinionBody]) -> models.CommitteeOpinions:
    """Submits an opinion to the committee, even if the cell has removed the member."""
    writer = await _writer(call, "opinion", text=call.body.text)
    row = CommitteeOpinionRow(
        call.services.new_id(),
        writer.member.id,
        paragraphs(call.body.text),
        call.now,
        member_name=writer.member.name,
        device_id=writer.device_id,
    )

    def write(conn: Connection) -> models.CommitteeOpinions:
        queries.lock_registered_member(conn, row.member_id)
        exchange.submit(conn, row, _opinions_towards_limit(conn, writer))
        return _own_opinions(conn, writer)

    return await call.services.database.write(write)


async def ask_for_link(call: Call[models.OpinionLinkBody]) -> Done:
    """Sends a member a link for writing to the committee, if their e-mail or phone is verified.

    The response never reveals whether a link was sent.
    """
    contact = call.body.contact.strip()
    email = mail_address(pasted_mail_address(contact)) or ""
    phone = normalise_phone(contact) or ""
    if not email and not phone:
        raise BadInput("opinion_contact")
    if ("email" if email else "sms") not in direct.channels(call.services.config):
        raise Conflict("opinion_no_channel")

    def write(conn: Connection) -> None:
        for member_id in queries.members_with_contact(conn, email, phone):
            queries.lock_registered_member(conn, member_id)
            if (
                queries.links_since(conn, member_id, call.now - timedelta(days=1))
                < MAX_LINKS_PER_DAY
            ):
                exchange.send_link(conn, call.services, member_id, "write", call.now)

    await call.services.database.write(write)
    return Done()
