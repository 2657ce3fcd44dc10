"""HTTP handlers by which a member catches up with a session that they missed.

They send only the ids of decisions. The texts come from the session's view, so a member is shown
nothing that they could not read before.
"""

from collections.abc import Sequence
from datetime import datetime, timedelta

from server.base.errors import Conflict
from server.base.model import Done, Model
from server.http.call import Call
from server.meeting.followup import queries as followup_queries
from server.meeting.followup.session_summary import Roll, roll_of
from server.notebook.notices.models import NoticeReader
from server.notebook.tasks.listing import own_open_tasks
from server.notebook.tasks.models import TaskShown
from server.session.log.decided import is_substantive
from server.session.log.stages import ENDED, Stage
from server.session.log.state import State
from server.session.record.people import with_distinct_names
from server.session.record.record import SessionRecord
from server.store.accounts import permissions
from server.store.database import Connection
from server.store.meeting import convening
from server.store.tables.meeting import SessionRow, SummonsRow
from voting.electorate import not_expected

ASKED_FOR = timedelta(days=30)  # after its end, a session leaves the member's home page


class CatchUp(Model):
    is_due: bool  # the caller missed the session, and has not said that they read its results
    decisions: list[str]  # ids of the view's motions
    tasks: list[TaskShown]  # the caller's open tasks from this session


class Absentees(Model):
    readers: list[NoticeReader]


async def show_catch_up(call: Call) -> CatchUp:
    state = await _ended_state(call)
    summons = await _summons_of_absentee(call, state)
    if state is None or summons is None or summons.caught_up_at:
        return CatchUp(is_due=False, decisions=[], tasks=[])
    tasks = await call.services.database.read(own_open_tasks, call.account_id, call.actor.today)
    return CatchUp(
        is_due=True,
        decisions=[key for key, motion in state.motions.items() if is_substantive(state, motion)],
        tasks=[task for task in tasks if task.id.startswith(f"{state.session}:")],
    )


async def mark_caught_up(call: Call) -> Done:
    """Records that an absent member has read the results. It enters no log or document."""
    summons = await _summons_of_absentee(call, await _ended_state(call))
    if summons is None:
        raise Conflict("not_missed")
    await call.services.database.write(
        convening.mark_caught_up, summons.session_id, summons.member_id, call.now
    )
    return Done()


async def list_absentees(call: Call) -> Absentees:
    """Lists who did not attend; the exempt and the barred only if they have caught up."""
    state = await _ended_state(call)
    if state is None or (roll := _roll(state)) is None:
        return Absentees(readers=[])
    named = with_distinct_names(state)
    awaited_ids = {
        member.line.member_id
        for member in state.members.values()
        if member.line.member_id not in roll.came and not not_expected(member.standing)
    }
    summonses = await call.services.database.read(convening.summonses, state.session)
    return Absentees(
        readers=[
            NoticeReader(name=named.name(summons.person), read_at=summons.caught_up_at)
            for summons in summonses
            if summons.member_id in awaited_ids or summons.caught_up_at
        ]
    )


def missed_sessions[Row: SessionRow](
    conn: Connection, account_id: str, sessions: Sequence[Row], now: datetime
) -> list[Row]:
    """Returns the recent ones of `sessions` with which the account has yet to catch up.

    It reads the stored attendance, because folding logs is too slow for a home page.
    """
    recent = {row.id: row for row in sessions if row.closed_at and now - row.closed_at < ASKED_FOR}
    missed_ids = {
        summons.session_id
        for summons in convening.summonses_of(conn, account_id, recent)
        if _is_due(conn, account_id, recent[summons.session_id], summons)
    }
    return [row for row in sessions if row.id in missed_ids]


def _is_due(conn: Connection, account_id: str, session: SessionRow, summons: SummonsRow) -> bool:
    stored_roll = followup_queries.stored_figures(conn, session.id).get("roll")
    if summons.caught_up_at or not stored_roll:
        return False
    roll = Roll.model_validate(stored_roll)
    if summons.member_id in roll.came or not _has_results(session.stage, roll):
        return False
    relation = permissions.session_relation(conn, session.id, account_id)
    return relation is not None and relation.may_read and relation.member_id == summons.member_id


def _has_results(stage: str, roll: Roll) -> bool:
    """Whether a session was closed, or adjourned after it had taken up an item."""
    return stage == Stage.CLOSED or (stage == Stage.ADJOURNED and roll.began_at is not None)


async def _ended_state(call: Call) -> State | None:
    session = await call.services.database.read(convening.session_by_id, call.path["session_id"])
    if session is None or session.opened_at is None or session.stage not in ENDED:
        return None
    return await call.services.session.state(session.id)


def _roll(state: State) -> Roll | None:
    roll = roll_of(SessionRecord(state))
    return roll if _has_results(state.stage, roll) else None


async def _summons_of_absentee(call: Call, state: State | None) -> SummonsRow | None:
    member_id = call.principal.member_id
    if state is None or (roll := _roll(state)) is None or member_id in roll.came:
        return None
    read = call.services.database.read
    summonses = await read(convening.summonses_of, call.account_id, [state.session])
    return next((summons for summons in summonses if summons.member_id == member_id), None)
