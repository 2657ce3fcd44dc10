"""HTTP handlers that start, show and end a cell's rehearsal."""

from dataclasses import replace
from typing import get_args

from server.base.errors import Conflict
from server.base.texts import say
from server.http.authorise import leads
from server.http.call import Call
from server.meeting.convening.first_entry import convened_event
from server.meeting.convening.preparation import Preparation, load_preparation
from server.meeting.live.service import session_service
from server.notebook.rehearsal import lifetime
from server.notebook.rehearsal.models import LatestRehearsal, Outcome, Rehearsal, Tried
from server.session.law.leaderless import rehearsal_end_at
from server.session.log.state import Member, State
from server.store.database import Connection
from server.store.meeting import convening
from server.store.meeting import rehearsals as store
from voting.electorate import may_vote
from voting.kinds import REHEARSAL


async def start_rehearsal(call: Call) -> LatestRehearsal:
    """Starts a rehearsal chaired by the caller. Changes nothing if one is already running."""
    services = call.services
    if prepared := await services.database.write(_prepare, call):
        first = convened_event(prepared, services.keys, services.web_bundle)
        me = prepared.pseudonyms[call.member_id]
        if me != first.chair:
            first = replace(first, chair=me, deputy=first.chair)
        try:
            await session_service(services).log.begin(prepared.session.id, first, me, call.now)
        except Conflict as refusal:
            if refusal.code != "already_convened":
                raise
    return await show_rehearsal(call)


def _prepare(conn: Connection, call: Call) -> Preparation | None:
    """Writes the rows of a new rehearsal. None if the cell's rehearsal has begun already."""
    cell_id = call.path["cell_id"]
    max_sessions = call.services.config.sessions_at_once
    convening.lock_schedule(conn)
    running_rehearsals = lifetime.running(store.listed(conn))
    cell_rehearsal = next(
        (rehearsal for rehearsal in running_rehearsals if rehearsal.cell_id == cell_id), None
    )
    if cell_rehearsal and cell_rehearsal.head_seq:
        return None
    if not cell_rehearsal and (
        code := lifetime.obstacle(conn, cell_id, len(running_rehearsals), call.now, max_sessions)
    ):
        raise Conflict(code)
    session = convening.session_by_id(
        conn, cell_rehearsal.id if cell_rehearsal else _create(conn, call)
    )
    assert session is not None
    preparation = replace(load_preparation(conn, session), authorisation=None)
    if all(row.id != call.principal.member_id for row in preparation.presiding):
        raise Conflict("rehearsal_no_chair")
    names = preparation.pseudonyms
    summonses = [
        {"member_id": row.id, "person": names[row.id], "sent_at": call.now}
        for row in preparation.summoned
    ]
    convening.put_summonses(conn, session.id, summonses)
    return preparation


def _create(conn: Connection, call: Call) -> str:
    new_id = call.services.new_id
    session_id = store.ID_PREFIX + new_id()
    words = {"title": say("rehearsal.title"), "place": say("rehearsal.place")}
    values = {"id": session_id, "cell_id": call.path["cell_id"], "mode": "online", **words}
    times = {"starts_at": call.now, "created_at": call.now}
    convening.create_session(conn, {**values, **times, "kind": REHEARSAL, "stage": REHEARSAL})
    agenda: list[dict[str, str | None]] = [
        {"kind": "discussion", "title": say("rehearsal.speaking"), "motion": None},
        {"kind": "vote", "title": say("rehearsal.voting"), "motion": say("rehearsal.motion")},
    ]
    items = [{**row, "id": new_id(), "number": n, "minutes": 10} for n, row in enumerate(agenda, 1)]
    convening.put_agenda(conn, session_id, items)
    return session_id


async def end_rehearsal(call: Call) -> LatestRehearsal:
    if session_id := await _latest(call):
        session = session_service(call.services)
        entries = await lifetime.end(session.log, session_id, "leader", call.now)
        session.media.apply_entries(session_id, entries)
    return await show_rehearsal(call)


async def show_rehearsal(call: Call) -> LatestRehearsal:
    """Returns the cell's latest rehearsal, or none if the caller does not take part in it."""
    session_id = await _latest(call)
    if session_id is None:
        return LatestRehearsal(rehearsal=None)
    state = await call.services.session.state(session_id)
    me = state.person_of(call.member_id)
    sees_everybody = leads(call.principal, call.path["cell_id"])
    visible_members = [
        member
        for person, member in state.members.items()
        if not member.is_excluded and (sees_everybody or person == me)
    ]
    if not visible_members:
        return LatestRehearsal(rehearsal=None)
    sent_sources = await call.services.database.read(store.sources_sent, session_id)
    rehearsal = Rehearsal(
        id=session_id,
        ends_at=state.ended_at or rehearsal_end_at(state),
        over=state.ended_at is not None,
        end_reason=state.end_reason,
        i_chair=me == state.chair,
        people=[_member_results(state, member, sent_sources) for member in visible_members],
    )
    return LatestRehearsal(rehearsal=rehearsal)


async def _latest(call: Call) -> str | None:
    rehearsals = await call.services.database.read(store.listed)
    own = [row for row in rehearsals if row.cell_id == call.path["cell_id"] and row.head_seq]
    return (lifetime.running(own) or own)[-1].id if own else None


def _member_results(state: State, member: Member, sent_sources: set[tuple[str, str]]) -> Tried:
    person = member.line.id
    return Tried(
        name=member.line.name,
        joined=(person, "connection") in sent_sources,
        camera=(person, "camera") in sent_sources,
        microphone=(person, "microphone") in sent_sources,
        may_vote=may_vote(member.standing, state.rules),
        voted=any(person in motion.ballots for motion in state.motions.values()),
        device_test=next(
            (name for name in get_args(Outcome) if (person, name) in sent_sources), None
        ),
    )
