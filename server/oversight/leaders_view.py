"""A cell's leaders read the verdict's first two answers, and explain a session to the officer.

The third answer never reaches the cell: it would reveal what members told the committee.
"""

import asyncio
from contextlib import suppress
from datetime import date

from server.base.errors import BadInput, Conflict, NotFound
from server.base.model import Model
from server.federation.outbox import address
from server.federation.peers.formats import announced_formats
from server.federation.protocol.client import PeerClient, PeerRefused, PeerUnavailable
from server.federation.protocol.formats import EXPLANATIONS
from server.federation.protocol.replies import require_reply_quota
from server.http.call import Call
from server.recordings.cell.integrity import verify_stored_session
from server.session.log.stages import ENDED
from server.store.accounts import audit_log, people
from server.store.database import Connection
from server.store.federation import dispatch_envelopes, dispatches, routing
from server.store.federation.dispatch_models import DispatchAnswerBody, Threads
from server.store.meeting import convening
from server.store.oversight import verdicts
from server.verify.answers import Answer

COMMITTEE_TIMEOUT = 4.0  # seconds that a leader waits for the committee's server


class FirstAnswers(Model):
    lawful: Answer
    intact: Answer


class LeadersAnswers(FirstAnswers):
    from_committee: bool  # or computed here, without what only the committee knows


async def answer_peer(call: Call) -> FirstAnswers:
    """At the committee. Raises NotFound until the caller's newest report has been checked."""
    session = (call.principal.peer_id or "", call.path["session_id"])
    found = await call.services.database.read(verdicts.cell_answers, *session)
    if found is None:
        raise NotFound
    return FirstAnswers(lawful=found.lawful, intact=found.intact)


async def show_answers(call: Call) -> LeadersAnswers:
    """The committee's own answers, or this installation's if the committee gives none."""
    if theirs := await _ask_committee(call):
        return LeadersAnswers(lawful=theirs.lawful, intact=theirs.intact, from_committee=True)
    ours = (await verify_stored_session(call.services, call.path["session_id"], call.now)).answers
    if ours is None:
        raise NotFound
    return LeadersAnswers(lawful=ours.lawful, intact=ours.intact, from_committee=False)


async def _ask_committee(call: Call) -> FirstAnswers | None:
    services, path = call.services, f"/api/peer/sessions/{call.path['session_id']}/answers"
    asked = call.path["session_id"], call.actor.today
    if committee := await services.database.read(routing.committee_of_session, *asked):
        with suppress(PeerUnavailable, PeerRefused, TimeoutError):
            async with PeerClient(services.keys, services.clock) as client:
                asking = client.get(address(committee), path, FirstAnswers)
                return await asyncio.wait_for(asking, COMMITTEE_TIMEOUT)
    return None


async def list_explanations(call: Call) -> Threads:
    return await call.services.database.read(_explanations, call.path["session_id"])


def _explanations(conn: Connection, session_id: str) -> Threads:
    found = dispatches.find(conn, session_id=session_id, kind="explanation")
    return Threads(threads=dispatch_envelopes.build_threads(found))


async def explain(call: Call[DispatchAnswerBody]) -> Threads:
    """Signs and stores an explanation; the worker sends it once the committee is reachable."""
    session_id = call.path["session_id"]
    if not call.body.text:
        raise BadInput("dispatch_empty")

    def write(conn: Connection) -> Threads:
        session = convening.session_by_id(conn, session_id)
        cell = people.cell_by_id(conn, session.cell_id) if session else None
        if session is None or cell is None:
            raise NotFound
        if session.stage not in ENDED:
            raise Conflict("explanation_early")
        committee = _receiver(conn, session_id, call.actor.today)
        require_reply_quota(conn, session_id, "explanation")
        envelope = dispatch_envelopes.sign_dispatch(
            call.services.keys,
            call.now,
            kind="explanation",
            receiver=committee,
            cell_id=cell.id,
            session_id=session_id,
            about=session_id,
            issuer=cell.name,
            by=audit_log.name_of(conn, call.principal.account_id or ""),
            title=session.title,
            text=call.body.text,
        )
        dispatches.put(conn, committee, envelope, call.now)
        return _explanations(conn, session_id)

    return await call.services.database.write(write)


def _receiver(conn: Connection, session_id: str, today: date) -> str:
    committee = routing.bind_session(conn, session_id, today)
    if committee is None:
        raise Conflict("explanation_unpaired")
    theirs = announced_formats(conn, committee.id)
    if theirs and theirs.lacks(EXPLANATIONS):
        raise Conflict("explanation_older", release=theirs.release)
    return committee.id
