"""HTTP handlers of an encrypted ballot box. The worker acts as the cell's trustee."""

from collections.abc import Callable
from datetime import datetime
from typing import Any

from server.base.errors import BadInput, Conflict, NotFound
from server.base.model import Done
from server.base.threads import BoundedThreadPool
from server.http.call import Call
from server.meeting.live.service import session_service
from server.secret_ballots.cell import entries, models
from server.secret_ballots.cell.current_box import CurrentBox
from server.secret_ballots.cell.rounds import (
    ELECTION,
    PART,
    TRUSTEES,
    KeyRounds,
    is_same_phone,
    message_name,
)
from server.secret_ballots.queries import ballots, secrets
from server.session.law.box_entries import ballot_events, share_events
from server.session.law.context import Events
from server.session.log.box_state import Box, BoxStage
from server.session.log.events import BoxBallot, BoxShare
from server.session.log.events_box import CELL_TRUSTEE, COMMITTEE_TRUSTEE
from server.session.log.state import State
from server.session.view.models import Ack
from server.session.view.signed import sign_ack
from server.store.database import Connection
from server.store.meeting import cell_boxes
from voting import belenios
from voting.errors import BoxInvalid
from voting.signing import statement_hash

_in_proof_pool = BoundedThreadPool("proofs")  # a wave of ballots must not delay other work
_BEFORE_CLOSE = (BoxStage.KEYING, BoxStage.READY, BoxStage.OPEN)


async def _find(call: Call) -> tuple[CurrentBox, str]:
    """Returns the ballot box named in the URL, and the caller's pseudonym."""
    session = call.services.session
    session_id = call.path["session_id"]
    me = await session.person(session_id, call.principal)
    current = CurrentBox.find(await session.state(session_id), call.path["box"])
    if current is None:
        raise NotFound("box_unknown")
    return current, me


async def _rounds(call: Call, current: CurrentBox) -> KeyRounds:
    services = call.services
    stored_secrets = await services.database.read(secrets.of_box, services.keys, current.box.id)
    return KeyRounds(current, stored_secrets)


async def show_box(call: Call) -> models.BoxStatus:
    current, me = await _find(call)
    box = current.box
    log = await session_service(call.services).log.entries(current.state.session)
    status = models.BoxStatus(
        entries=entries.for_key(log[: current.state.seq], current),
        round="done",
        waiting=_owing_shares(box),
        problem=await call.services.database.read(cell_boxes.problem, box.id),
        certs=[],
        polynomials=[],
        election=box.election or None,
        trustees=box.trustees or None,
    )
    if box.stage is not BoxStage.KEYING:
        return status
    rounds = await _rounds(call, current)
    shown = {
        "round": rounds.round,
        "waiting": rounds.waiting,
        "election": rounds.stored.get(ELECTION),
        "trustees": rounds.stored.get(TRUSTEES),
    }
    if me in box.board:
        shown |= {"certs": rounds.messages("cert"), "polynomials": rounds.messages("polynomial")}
    return status.model_copy(update=shown)


def _owing_shares(box: Box) -> list[str]:
    if box.stage is BoxStage.CLOSED:
        return [trustee for trustee in (CELL_TRUSTEE, *box.board) if trustee not in box.shares]
    return [COMMITTEE_TRUSTEE] if box.stage is BoxStage.COUNTING else []


async def send_key_round(call: Call[models.KeyRoundBody]) -> models.BoxStatus:
    """Stores a vote counter's key-generation message for a ballot box. Idempotent."""
    current, me = await _find(call)
    services = call.services
    body = call.body
    box = current.box
    if box.stage is not BoxStage.KEYING:
        return await show_box(call)
    if not current.is_live:
        raise Conflict("box_stopped")
    text = await _in_proof_pool((await _rounds(call, current)).accept, me, body)
    place = current.state.session, box.id, message_name(body.round, me)
    kept = await services.database.write(secrets.put, services.keys, *place, text, call.now)
    if body.round == "cert" and not is_same_phone(kept, text):
        raise Conflict("box_other_phone")
    return await show_box(call)


async def report_part(call: Call[models.KeyPartBody]) -> Done:
    """Records for the chair, outside the log, whether a vote counter's device has its key part."""
    current, me = await _find(call)
    await call.services.database.write(cell_boxes.note_part, current.box.id, me, call.body.held)
    await session_service(call.services).hub.gather_now(current.state.session)
    return Done()


async def cast_ballot(call: Call[models.BoxBallotBody]) -> Ack:
    """Verifies an encrypted ballot and stores it in one transaction with its log entry."""
    current, me = await _find(call)
    services = call.services
    body = call.body
    box = current.box
    session_id = current.state.session
    statement = body.statement.model_dump()
    digest = belenios.digest(body.ballot)
    if (body.statement.motion, body.statement.choice) != (current.motion.id, digest):
        raise BadInput("box_ballot_wrong")
    try:
        credential = await _in_proof_pool(belenios.credential_of, body.ballot)
    except BoxInvalid:
        raise BadInput("box_ballot_wrong") from None

    def decided(state: State, time: datetime) -> Events:
        if CurrentBox.find(state, box.id) is None:  # replaced while the proofs were checked
            raise NotFound("box_unknown")
        return ballot_events(state, me, statement, body.signature, credential, time)

    def store(conn: Connection, _state: State) -> None:
        ballots.add(conn, session_id, box.id, digest, body.ballot, call.now)

    if decided(current.state, call.now):  # run the cheap checks before the proofs
        if not await services.database.read(secrets.has, box.id, PART):
            raise Conflict("box_key_lost")
        try:
            await _in_proof_pool(lambda: belenios.check_ballot(current.read(), body.ballot))
        except BoxInvalid:
            raise BadInput("box_ballot_wrong") from None
        await session_service(services).log.append(session_id, me, None, call.now, decided, store)
    subject = statement_hash(statement)
    return await _acknowledge(call, subject, BoxBallot.TYPE, lambda event: event.hash == subject)


async def list_ballots(call: Call) -> models.BoxBallots:
    current, _ = await _find(call)
    if current.box.stage in _BEFORE_CLOSE:
        raise Conflict("box_still_open")
    if not current.is_live and current.box.stage is not BoxStage.COUNTED:
        raise Conflict("box_stopped")
    log = await session_service(call.services).log.entries(current.state.session)
    stored = await call.services.database.read(ballots.of_box, current.box.id)
    counted_ballots = await _in_proof_pool(current.counted_ballots, stored)
    return models.BoxBallots(entries=entries.for_count(log), ballots=counted_ballots)


async def send_share(call: Call[models.BoxShareBody]) -> Ack:
    """Verifies and logs a vote counter's decryption share; an unneeded one is not logged."""
    current, me = await _find(call)
    services = call.services
    body = call.body
    box = current.box
    share_fields = body.device, body.tally, body.share, body.signature
    share = BoxShare(current.motion.id, box.id, me, *share_fields)

    def check(stored: dict[str, str]) -> None:
        belenios.check_share(current.read(), current.add_up(stored), current.owner(me), body.share)

    if share_events(current.state, share):
        try:
            await _in_proof_pool(check, await services.database.read(ballots.of_box, box.id))
        except BoxInvalid:
            raise BadInput("box_share_wrong") from None
        await session_service(services).log.append(
            current.state.session, me, None, call.now, lambda state, _: share_events(state, share)
        )
    subject = belenios.digest(body.share)
    return await _acknowledge(call, subject, BoxShare.TYPE, lambda event: event.box == box.id)


async def _acknowledge(call: Call, subject: str, kind: str, fits: Callable[[Any], bool]) -> Ack:
    """Returns a signed acknowledgement of the latest log entry of `kind` that matches."""
    log = await session_service(call.services).log.entries(call.path["session_id"])
    entry = next(row for row in reversed(log) if row.type == kind and fits(row.logged().event))
    return sign_ack(call.services.keys, entry, subject)
