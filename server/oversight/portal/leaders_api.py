"""Shows a cell's leaders the verdict on a session, and sends their explanation to the officer.

They see whether it is lawful and intact. The witness part would reveal what members reported.
"""

import asyncio
from contextlib import suppress
from datetime import date

from server.accounts.access import queries as access_log
from server.base.errors import BadInput, Conflict, NotFound
from server.base.interface_text import Interface
from server.base.model import Model
from server.federation.outbox import address
from server.federation.peers.reply_quota import require_reply_quota
from server.federation.protocol.client import PeerClient, PeerRefused, PeerUnavailable
from server.http.call import Call
from server.oversight.portal.received_answers import translatable_answer
from server.recordings.cell.integrity import verify_stored_session
from server.session.log.stages import ENDED
from server.store.accounts import people
from server.store.database import Connection
from server.store.federation import dispatch_envelopes, dispatches, routing, verdicts
from server.store.federation.dispatch_models import DispatchAnswerBody, Threads
from server.store.meeting import convening
from server.verify.answers import Answer

COMMITTEE_TIMEOUT = 4.0  # seconds that a leader waits for the committee's server


class FirstAnswers(Model):
    lawful: Interface[Answer]
    intact: Interface[Answer]


class LeadersAnswers(FirstAnswers):
    from_committee: bool  # or computed here, without what only the committee knows


async def answer_peer(call: Call) -> FirstAnswers:
    """Tells a cell if its session was found lawful and unaltered. Raises NotFound until checked."""
    answers = await call.services.database.read(
        verdicts.cell_answers, call.peer_id, call.path["session_id"]
    )
    if answers is None:
        raise NotFound
    return FirstAnswers(lawful=answers.lawful, intact=answers.intact)


async def show_answers(call: Call) -> LeadersAnswers:
    """Returns the committee's verdict on a session, or else one computed locally."""
    if remote := await _ask_committee(call):
        lawful, intact = map(translatable_answer, (remote.lawful, remote.intact))
        return LeadersAnswers(lawful=lawful, intact=intact, from_committee=True)
    own = (await verify_stored_session(call.services, call.path["session_id"], call.now)).answers
    if own is None:
        raise NotFound
    return LeadersAnswers(lawful=own.lawful, intact=own.intact, from_committee=False)


async def _ask_committee(call: Call) -> FirstAnswers | None:
    services = call.services
    path = f"/api/peer/sessions/{call.path['session_id']}/answers"
    args = call.path["session_id"], call.actor.today
    if committee := await services.database.read(routing.committee_of_session, *args):
        with suppress(PeerUnavailable, PeerRefused, TimeoutError):
            async with PeerClient(services.keys, services.clock) as client:
                asking = client.get(address(committee), path, FirstAnswers)
                return await asyncio.wait_for(asking, COMMITTEE_TIMEOUT)
    return None


async def list_explanations(call: Call) -> Threads:
    return await call.services.database.read(_explanations, call.path["session_id"])


def _explanations(conn: Connection, session_id: str) -> Threads:
    envelopes = dispatches.find(conn, session_id=session_id, kind="explanation")
    return Threads(threads=dispatch_envelopes.build_threads(envelopes))


async def explain(call: Call[DispatchAnswerBody]) -> Threads:
    """Signs and queues a cell leader's explanation of an ended session for the committee."""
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
            by=access_log.name_of(conn, call.account_id),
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
    return committee.id
