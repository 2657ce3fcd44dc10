"""HTTP handlers of the page on which a member confirms or disputes. Nobody is signed in."""

import hmac
from datetime import datetime

from server.base.errors import BadInput, Conflict, Forbidden, NotFound
from server.base.keys import token_hash
from server.base.model import Done
from server.federation.queries import register
from server.http.call import Call
from server.http.security_events import log_visit
from server.oversight.confirmations import models, queries
from server.oversight.confirmations.answering import record_answer
from server.oversight.confirmations.links import is_of_earlier_holder
from server.oversight.confirmations.statement import MemberStatement
from server.oversight.confirmations.tables import ConfirmationAnswerRow, ConfirmationRow, LinkWay
from server.oversight.confirmations.testimony import is_abridged, is_current
from server.oversight.enrolment.devices import doubted_devices, passkeys_of, verify_proof
from server.oversight.enrolment.queries.devices import IssuedDevice
from server.store.database import Connection
from server.store.federation import peers

CHALLENGE_PERIOD = 900  # seconds; a challenge is good in its own period and in the next


def _challenge(call: Call, periods_ago: int = 0) -> str:
    period = int(call.now.timestamp()) // CHALLENGE_PERIOD - periods_ago
    return call.services.keys.mac("witness-challenge", str(period).encode())


def require_challenge(call: Call, challenge: str) -> None:
    challenge_bytes = challenge.encode(errors="replace")
    if not any(
        hmac.compare_digest(challenge_bytes, _challenge(call, age).encode()) for age in (0, 1)
    ):
        raise Forbidden("confirmation_page_old")


async def show_challenge(call: Call) -> models.DeviceChallenge:
    return models.DeviceChallenge(committee=call.services.config.name, challenge=_challenge(call))


def _confirmation_of_link(
    conn: Connection, token: str, now: datetime, lock: bool = False
) -> tuple[ConfirmationRow, LinkWay]:
    link = queries.link_by_token(conn, token_hash(token))
    confirmation = queries.get(conn, link.confirmation_id, lock) if link else None
    if link is None or confirmation is None:
        raise NotFound("confirmation_link_unknown")
    if now >= link.expires_at:
        raise NotFound("confirmation_link_expired")
    return confirmation, link.way


async def open_link(call: Call[models.ConfirmationToken]) -> models.LinkedStatement:
    """Returns the attendance to confirm through a link.

    It records no answer, because mail scanners open links too.
    """

    def read(conn: Connection) -> models.LinkedStatement:
        confirmation, _ = _confirmation_of_link(conn, call.body.token, call.now)
        return models.LinkedStatement(
            committee=call.services.config.name,
            challenge=_challenge(call),
            id=confirmation.id,
            statement=MemberStatement.model_validate(confirmation.statement).for_link(),
            member_id=confirmation.member_id,
            passkeys=passkeys_of(conn, confirmation.member_id) if confirmation.member_id else [],
        )

    statement = await call.services.database.read(read)
    await log_visit(call, "sign_in.link", statement.id)
    return statement


async def answer_by_link(call: Call[models.LinkAnswerBody]) -> Done:
    def write(conn: Connection) -> None:
        confirmation, way = _confirmation_of_link(conn, call.body.token, call.now, lock=True)
        statement = MemberStatement.model_validate(confirmation.statement).for_link()
        _require_unchanged(statement, call.body.shown)
        record_answer(conn, call, confirmation, way, statement)

    await call.services.database.write(write)
    return Done()


async def list_own(call: Call[models.OwnStatementsBody]) -> models.OwnStatements:
    """Lists the records of their attendance and votes that a member's device can still confirm."""
    body = call.body
    require_challenge(call, body.challenge)
    device = await verify_proof(call, body.member_id, "read", body.challenge, body.proof)
    await log_visit(call, "sign_in.device", device.id)

    def read(conn: Connection) -> models.OwnStatements:
        open_requests = queries.of_member(conn, body.member_id, call.now)
        rows = [row for row in open_requests if _belongs_to_addressee(conn, device, row)]
        member = register.member(conn, body.member_id)
        assert member is not None
        peer = peers.peer_by_id(conn, member.peer_id)
        doubted_ids = doubted_devices(conn, member.peer_id, member.cell_id)
        return models.OwnStatements(
            statements=[
                models.OwnStatement.from_row(
                    row,
                    statement=_statement_for_device(device, row),
                    abridged=device.recovered_at is not None,
                    answer=_own_answer(conn, device, row, doubted_ids),
                    cell_url=peer.url if peer else "",
                )
                for row in rows
            ]
        )

    return await call.services.database.read(read)


def _belongs_to_addressee(conn: Connection, device: IssuedDevice, request: ConfirmationRow) -> bool:
    """Checks that a device's owner is the person asked to confirm, as member ids can be reused.

    A device enrolled before a change of name works only once an officer has checked it.
    """
    member = register.member(conn, device.member_id)
    assert member is not None
    return device.enrolled_at < member.identity_since or not is_of_earlier_holder(request, member)


def _statement_for_device(device: IssuedDevice, request: ConfirmationRow) -> MemberStatement:
    """Returns what a device may show.

    After an account recovery the device may be a lost one, so it shows no more than a link does.
    """
    statement = MemberStatement.model_validate(request.statement)
    return statement.for_link() if device.recovered_at else statement


def _own_answer(
    conn: Connection, device: IssuedDevice, request: ConfirmationRow, doubted_ids: set[str]
) -> models.Reply | None:
    """Returns the answer that this device shows as given, or None if it should ask for one.

    Another device's answer counts only if neither of the two may be in other hands.
    """

    def counts_for_device(reply: ConfirmationAnswerRow) -> bool:
        if reply.device_id == device.id:
            return True
        return (
            reply.way == "device" and not device.recovered_at and reply.device_id not in doubted_ids
        )

    replies = [reply for reply in queries.answers_to(conn, request.id) if counts_for_device(reply)]
    if any(reply.answer == "disputed" and reply.outcome != "unfounded" for reply in replies):
        return "disputed"
    if not replies or replies[-1].answer != "confirmed" or not is_current(replies[-1], request):
        return None
    shows_more_now = is_abridged(replies[-1], request) and not device.recovered_at
    return None if shows_more_now else "confirmed"


async def answer_on_device(call: Call[models.DeviceAnswerBody]) -> Done:
    body = call.body
    database = call.services.database
    request = await database.read(queries.get, body.id)
    if request is None or request.member_id is None:
        raise Forbidden("device_unknown")
    signed_fields = body.model_dump(exclude={"proof"}, exclude_none=True)
    device = await verify_proof(call, request.member_id, "answer", signed_fields, body.proof)

    def write(conn: Connection) -> None:
        confirmation = queries.get(conn, body.id, lock=True)
        if confirmation is None or call.now >= confirmation.expires_at:
            raise Conflict("confirmation_over")
        if not _belongs_to_addressee(conn, device, confirmation):
            raise Forbidden("device_unknown")
        statement = _statement_for_device(device, confirmation)
        _require_unchanged(statement, body.shown)
        if not statement.questions.issuperset(body.unable or ()):
            raise BadInput("confirmation_page_old")
        proof = {"device": device.id, "signed": signed_fields, **body.proof.model_dump()}
        record_answer(conn, call, confirmation, "device", statement, proof)

    await database.write(write)
    return Done()


def _require_unchanged(statement: MemberStatement, shown_digest: str) -> None:
    if statement.digest != shown_digest:
        raise Conflict("statement_changed")
