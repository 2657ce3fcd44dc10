"""HTTP handlers that reschedule, amend or cancel a convened session.

They also withdraw its attachments and resend its notifications.
"""

from collections.abc import Callable
from dataclasses import replace
from datetime import datetime

from server.accounts.messages.queries import messages
from server.accounts.messages.queue import News, enqueue_notifications
from server.base.errors import BadInput, Conflict, NotFound
from server.base.model import Done, Model
from server.base.months import fitting_month, month_of, month_vi
from server.base.revisions import require_revision
from server.base.texts import say
from server.base.times import clock_vi, date_vi, to_text
from server.base.user_text import one_line
from server.http.call import Call
from server.meeting.convening import amendments, attachments, round_papers
from server.meeting.convening.agenda import validate_month, validate_place_and_start, validate_title
from server.meeting.convening.first_entry import authorisation_line, eligibility_sum
from server.meeting.convening.models import ReasonBody, RescheduleBody, SessionDetail
from server.meeting.convening.notifications import (
    SessionNotice,
    notify_committee,
    notify_session_ending,
    notify_summoned,
)
from server.meeting.convening.preparation import (
    Preparation,
    capacity_obstacles,
    load_preparation,
    members_changed_since,
    reserve_capacity,
    rule_violations,
    with_noted_standings,
)
from server.meeting.convening.queries import summonses
from server.meeting.convening.views import require_session_revision, session_detail
from server.session.law import convened as law
from server.session.law.context import Events
from server.session.log.events import Rescheduled
from server.session.log.stages import Stage
from server.session.log.state import ScheduleChange, State
from server.store.database import Connection
from server.store.meeting import convening as store
from server.store.meeting import sessions
from voting.electorate import barred_from_attending
from voting.translatable import join


async def reschedule(call: Call[RescheduleBody]) -> SessionDetail:
    """Changes a session's time or place. Members reply again only if the time changes."""
    return await move_session(call, call.body)


async def move_session(call: Call, body: RescheduleBody) -> SessionDetail:
    reason = validate_reason(body.reason)
    place = validate_place_and_start(body.place, body.starts_at)
    session_id = call.path["session_id"]
    before = await _state(call)
    await call.services.database.write(require_session_revision, session_id, body.revision)
    # A session that was convened without a month counts for the month in which it starts.
    implied_month = before.convened.month or month_of(body.starts_at)
    month = _month_after_move(before, body, implied_month)
    title = None if body.title is None else validate_title(body.title)
    roster = await call.services.database.read(_preparation_at, session_id, body.starts_at, month)
    preparation = with_noted_standings(roster, before)
    # At any other stage the session's law refuses the move with a reason of its own.
    is_upcoming = before.stage is Stage.CONVENED
    keeps_hour = body.starts_at == before.starts_at  # its capacity is already reserved
    at_once = 0 if keeps_hour else call.services.config.sessions_at_once
    capacity_problems = await call.services.database.read(
        capacity_obstacles, preparation, call.now, at_once
    )
    if is_upcoming and (
        obstacles := [*capacity_problems, *reschedule_obstacles(preparation, before)]
    ):
        raise Conflict("cannot_reschedule", why=join(obstacles))

    def event_of(state: State) -> Rescheduled:
        if body.revision is not None:  # nor may another move have come since the check above
            require_revision(len(before.moves), len(state.moves))
        rules = preparation.rules if preparation.rules.version != state.rules.version else None
        return Rescheduled(
            starts_at=to_text(body.starts_at),
            place=place,
            reason=reason,
            authorisation=authorisation_line(preparation.authorisation),
            eligibility=eligibility_sum(preparation),
            rule_version=rules.version if rules else "",
            rules=rules.to_data() if rules else None,
            month=None if month == implied_month else month,
            title=None if title == state.convened.title else title,
        )

    def beside(conn: Connection, state: State) -> None:
        reserve_capacity(conn, preparation, call.now, at_once, "cannot_reschedule")
        move = state.moves[-1]
        heading = {"title": state.convened.title, "for_month": state.convened.month}
        store.change_session(conn, session_id, heading)
        summonses.renew(conn, session_id, call.now, keep_replies=not move.time_changed)
        notify_summoned(conn, call.actor, session_id, _move_notice(before, state, reason))
        enqueue_notifications(conn, call.actor, session_id, state.starts_at, _news(move))
        notify_committee(conn, call.actor, state)
        action = "session.reschedule" if move.time_changed else "session.relocate"
        call.actor.audit(conn, action, state.convened.title)

    return await _change(
        call, lambda state, actor: law.reschedule(state, actor, event_of(state), call.now), beside
    )


def _month_after_move(state: State, body: RescheduleBody, implied_month: str) -> str:
    """Returns the month for which the moved session counts. A round's session keeps its month."""
    requested_month = body.month
    if requested_month is None:
        requested_month = fitting_month(implied_month, body.starts_at)
    month = validate_month(requested_month, body.starts_at)
    if state.convened.round and month != implied_month:
        raise BadInput("round_month", month=month_vi(implied_month))
    return month


def _move_notice(before: State, after: State, reason: str) -> SessionNotice:
    """Builds the notice that tells the summoned members of the new time or place."""
    move = after.moves[-1]
    code = "session_moved" if move.time_changed else "session_relocated"
    return SessionNotice(
        f"{code}_rules" if move.rule_version else code,
        {
            "version": after.rules.version,
            "title": after.convened.title,
            "from_time": clock_vi(before.starts_at),
            "from_day": date_vi(before.starts_at),
            "time": clock_vi(after.starts_at),
            "day": date_vi(after.starts_at),
            "from_place": move.place,
            "place": after.place,
            "reason": reason,
        },
    )


def _news(move: ScheduleChange) -> News:
    if not move.place_changed:
        return "moved"
    return "moved_both" if move.time_changed else "relocated"


def reschedule_obstacles(prepared: Preparation, state: State) -> list[str]:
    """Lists obstacles to rescheduling: the new day's rules, roster changes, late attachments."""
    obstacles = rule_violations(prepared)
    if names := sorted(
        {*members_changed_since(prepared, state), *_called_otherwise(prepared, state)}
    ):
        obstacles.append(say("convening.roster_changed", names=", ".join(names)))
    for document in prepared.documents:
        if prepared.is_late(document) and not document.late_reason:
            obstacles.append(say("convening.document_would_be_late", name=document.name))
    return obstacles


def _called_otherwise(prepared: Preparation, state: State) -> list[str]:
    """Returns the names of members whose right to attend differs under the new day's rules."""
    now = {row.id: prepared.barred(row) is not None for row in prepared.members}
    return [
        member.line.name
        for member in state.members.values()
        if (barred_from_attending(member.standing, state.rules) is not None)
        != now.get(member.line.member_id)
    ]


async def amend(call: Call[ReasonBody]) -> SessionDetail:
    """Updates the summons to match the cell's roster. Remaining members keep their replies."""
    reason = validate_reason(call.body.reason)
    services = call.services
    session_id = (await _state(call)).session
    member_id = call.member_id
    state = await amendments.amend(
        services.session, services.database, call.actor, session_id, member_id, reason
    )
    return await session_detail(call, session_id, state)


async def cancel(call: Call[ReasonBody]) -> SessionDetail:
    """Cancels a convened session and tells everybody summoned the reason."""
    reason = validate_reason(call.body.reason)

    def beside(conn: Connection, state: State) -> None:
        notify_session_ending(conn, call.actor, state)
        call.actor.audit(conn, "session.cancel", state.convened.title)

    return await _change(call, lambda state, actor: law.cancel(state, actor, reason), beside)


async def withdraw_document(call: Call[ReasonBody]) -> SessionDetail:
    """Destroys a mistaken attachment; its name, hash and the reason stay in the log."""
    reason = validate_reason(call.body.reason)
    document = await attachments.find_attachment(call)
    await _state(call)
    state = await round_papers.withdraw(call, document, reason)
    await round_papers.withdraw_from_other_groups(call, document, reason)
    return await session_detail(call, state.session, state)


def validate_reason(text: str) -> str:
    reason = one_line(text)
    if not attachments.is_valid_reason(reason):
        raise BadInput("bad_reason")
    return reason


async def _state(call: Call) -> State:
    """Returns the convened session's state. Raises Conflict for a draft."""
    session_id = call.path["session_id"]
    stage = await call.services.database.read(sessions.stage, session_id)
    if stage is None:
        raise NotFound()
    if stage == "draft":
        raise Conflict("not_convened")
    return await call.services.session.state(session_id)


def _preparation_at(
    conn: Connection, session_id: str, starts_at: datetime, month: str
) -> Preparation:
    session = store.session_by_id(conn, session_id)
    if session is None:
        raise NotFound()
    return load_preparation(conn, replace(session, starts_at=starts_at, for_month=month))


async def _change(
    call: Call,
    decided: Callable[[State, str], Events],
    beside: Callable[[Connection, State], None],
) -> SessionDetail:
    await _state(call)
    services = call.services
    session_id = call.path["session_id"]
    member_id = call.principal.member_id
    state = await services.session.change_convened(session_id, member_id, call.now, decided, beside)
    return await session_detail(call, session_id, state)


class ResendBody(Model):
    member_ids: list[str]


async def resend(call: Call[ResendBody]) -> Done:
    """Requeues the members' e-mails and SMS whose delivery is unknown. Safe to repeat."""
    await call.services.database.write(
        messages.requeue_unknown, call.path["session_id"], set(call.body.member_ids), call.now
    )
    return Done()
