"""Amends the summons of a convened session so that it matches the roster and attachments again."""

from dataclasses import dataclass, replace
from functools import partial
from itertools import count

from server.accounts.messages.queries import messages
from server.accounts.messages.queue import enqueue_summons
from server.base.errors import Conflict, NotFound
from server.base.texts import say
from server.http.services import Sessions
from server.meeting.convening.first_entry import eligibility_sum
from server.meeting.convening.planned_roles import drop_lapsed_chair
from server.meeting.convening.preparation import (
    Preparation,
    Roster,
    load_preparation,
    roster_line,
    with_noted_standings,
)
from server.meeting.convening.queries import summonses
from server.session.law.context import Events
from server.session.law.convened import amend_summons, withdraw_document
from server.session.law.refusal import Unlawful
from server.session.log import events
from server.session.log.state import State, standing
from server.session.minutes.amendments import amendment_changes
from server.store.caller import Actor
from server.store.database import Connection, Database
from server.store.meeting import convening as store
from voting.electorate import barred_from_attending


@dataclass(frozen=True, slots=True)
class PendingAmendment:
    """Roster changes since the summons was sent, and the reason, if any, that bars updating it."""

    changes: list[str]
    obstacle: str = ""


def preparation_of(conn: Connection, state: State, roster: Roster | None = None) -> Preparation:
    """Loads a convened session's agenda and current (or given) roster, with its logged rules."""
    session = store.session_by_id(conn, state.session)
    if session is None:
        raise NotFound()
    return replace(load_preparation(conn, session, roster), rules=state.rules)


def pending_amendment(prepared: Preparation, state: State) -> PendingAmendment:
    event = _amendment(prepared, state, "?")
    convening_event = state.convened
    changes = amendment_changes(convening_event.roster, convening_event.chair, event)
    if not changes:
        return PendingAmendment([])
    try:
        _decide(prepared, state, event.chair, "?")
    except Unlawful as refused:
        return PendingAmendment(changes, refused.message)
    return PendingAmendment(changes)


async def amend(
    sessions: Sessions, database: Database, actor: Actor, session_id: str, by: str, reason: str
) -> State:
    """Updates a session's summons to the current roster, on behalf of member `by`. Idempotent."""
    before = await sessions.state(session_id)
    preparation = await database.read(preparation_of, before)
    author = _pseudonyms(preparation, before).get(by, events.CONVENER)

    def decided(state: State, _person: str) -> Events:
        if state.amendments != before.amendments:  # `preparation` may be older than that one
            raise Conflict("amended_meanwhile")
        return _decide(preparation, state, author, reason)

    def beside(conn: Connection, state: State) -> None:
        _update_summonses(conn, actor, state)
        drop_lapsed_chair(conn, state)
        actor.audit(conn, "session.amend", state.convened.title)

    return await sessions.change_convened(session_id, by, actor.now, decided, beside, author)


async def carry_over_corrections(
    sessions: Sessions, database: Database, actor: Actor, state: State
) -> None:
    """Copies harmless roster corrections, such as spelling, into the summons at the opening.

    It acts in the chair's name. Changes that affect a head count block the opening until a leader
    amends the summons with a reason.
    """
    if state.convened.rehearsal:  # whoever started it stays its chair
        return
    # Before law 2, a summons is never amended automatically.
    if not state.convened.under_law(2) or await sessions.roster_changes(state.session):
        return
    pending = pending_amendment(await database.read(preparation_of, state), state)
    if pending.changes and not pending.obstacle:
        chair = state.members[state.chair].line.member_id
        await amend(sessions, database, actor, state.session, chair, say("convening.carried_over"))


async def log_lost_withdrawals(
    sessions: Sessions, database: Database, actor: Actor, state: State
) -> None:
    """Logs, in the chair's name, the withdrawals of attachments whose entries a restore lost."""
    logged_ids = [line.id for line in state.documents]
    chair = state.members[state.chair].line.member_id
    for id_ in await database.read(store.withdrawn_documents, state.session, logged_ids):
        decide_withdrawal = partial(
            withdraw_document, document_id=id_, reason=say("convening.lost_withdrawal")
        )
        await sessions.change_convened(
            state.session, chair, actor.now, decide_withdrawal, lambda *_: None
        )


def _decide(prepared: Preparation, state: State, author: str, reason: str) -> Events:
    event = _amendment(prepared, state, reason)
    if not event.chair:
        raise Unlawful("nobody_presides")
    return amend_summons(state, author, event)


def _amendment(prepared: Preparation, state: State, reason: str) -> events.SummonsAmended:
    """Builds the SummonsAmended event; its `chair` is empty if nobody can preside."""
    people = _pseudonyms(prepared, state)
    current_preparation = with_noted_standings(prepared, state)
    roster_lines = {line.id: line for line in state.convened.roster}
    lines = []
    for row in prepared.members:
        line = roster_line(prepared, row, people[row.id])
        if line.id in roster_lines and state.members[line.id].noted:  # the log has it already
            was = roster_lines[line.id]
            line = replace(line, suspended=was.suspended, prosecuted=was.prosecuted)
        lines.append(line)
    chair, *others = [people[row.id] for row in current_preparation.presiding] or [""]
    return events.SummonsAmended(
        reason=reason,
        roster=tuple(lines),
        chair=chair,
        deputy=others[0] if others else None,
        eligibility=eligibility_sum(current_preparation),
        cell_members=prepared.cell_members,
    )


def _pseudonyms(prepared: Preparation, state: State) -> dict[str, str]:
    """Maps member ids to pseudonyms: the existing one, or the next unused for a new member."""
    person_ids = {
        member.line.member_id: p for p, member in {**state.former, **state.members}.items()
    }
    width = len(state.convened.chair) - 1
    unused_ids = (
        p for n in count(len(person_ids) + 1) if (p := f"p{n:0{width}d}") not in person_ids.values()
    )
    return {row.id: person_ids.get(row.id) or next(unused_ids) for row in prepared.members}


def _update_summonses(conn: Connection, actor: Actor, state: State) -> None:
    """Adds and removes summonses to match the roster; the others keep their replies."""
    wanted_people = {
        line.member_id: line.id
        for line in state.convened.roster
        if barred_from_attending(standing(line), state.rules) is None
    }
    had = {row.member_id for row in store.summonses(conn, state.session)}
    added_people = {
        member_id: person for member_id, person in wanted_people.items() if member_id not in had
    }
    messages.drop_for_members(conn, state.session, had - wanted_people.keys())
    summonses.remove(conn, state.session, had - wanted_people.keys())
    summonses.add(conn, state.session, added_people, actor.now)
    enqueue_summons(conn, actor, state.session, state.starts_at, list(added_people))
