"""HTTP handlers for the replies to a summons: absence requests and reminders."""

from server.accounts.access import queries as access_log
from server.accounts.messages.queue import enqueue_reminder
from server.base.errors import Conflict, NotFound
from server.base.model import Done
from server.base.times import hour_vi
from server.http.call import Call
from server.meeting.convening.queries import summonses
from server.meeting.convening.replies import BEFORE_ROLL, record_reply
from server.notebook.checklist import models, replies
from server.session.log.stages import GATHERING
from server.session.log.state import State
from server.store.accounts import accounts, people
from server.store.database import Connection
from server.store.meeting import convening as store
from server.store.meeting import sessions
from server.store.tables.meeting import CellSession
from voting.electorate import may_vote


async def show_absences(call: Call) -> models.Absences:
    state = await _convened(call)
    rows = await call.services.database.read(store.summonses, state.session)
    forecast = replies.forecast(state, rows)
    voters = {
        person for person, member in state.members.items() if may_vote(member.standing, state.rules)
    }
    return models.Absences(
        title=state.convened.title,
        starts_at=state.starts_at,
        open=state.stage in BEFORE_ROLL,
        requests=[
            models.AbsenceRequest.from_row(row, counts=row.person in voters)
            for row in rows
            if row.reply == "absent"
        ],
        others=[models.Summoned.from_row(row) for row in rows if row.reply != "absent"],
        forecast=forecast,
        effect=replies.effect_sentence(forecast, sum(map(replies.is_waiting, rows))),
    )


async def answer_absences(call: Call[models.AbsenceAnswerBody]) -> models.Absences:
    """Accepts or refuses absence requests. Answers none if any changed since it was read."""
    decision = "accepted" if call.body.accepted else "refused"

    def answer(conn: Connection) -> None:
        session = _lock_session(conn, call)
        if session.stage not in BEFORE_ROLL:
            raise Conflict("absence_too_late")
        absent = {r.member_id: r for r in store.summonses(conn, session.id) if r.reply == "absent"}
        for seen in call.body.requests:
            if seen.member_id not in absent or absent[seen.member_id].reason != seen.reason:
                raise Conflict("absence_changed")
        member_ids = {seen.member_id for seen in call.body.requests}
        if changed := sorted(id_ for id_ in member_ids if absent[id_].answer != decision):
            summonses.answer(conn, session.id, changed, decision)
            _notify(conn, call, session, changed, f"absence_{decision}")
            call.actor.audit(conn, "session.absences", session.title)

    await call.services.database.write(answer)
    return await show_absences(call)


async def enter_reply(call: Call[models.PhonedReplyBody]) -> models.Absences:
    """Records a telephoned reply to a summons. The member is notified and can change it."""
    body = call.body

    def enter(conn: Connection) -> None:
        session = _lock_session(conn, call)
        leader = access_log.name_of(conn, call.account_id)
        record_reply(conn, session.id, body.member_id, body, call.now, leader)
        code = "entered_coming" if body.coming else "entered_absent"
        _notify(conn, call, session, [body.member_id], code)
        call.actor.audit(conn, "session.reply", session.title)

    await _convened(call)
    await call.services.database.write(enter)
    return await show_absences(call)


async def remind(call: Call) -> Done:
    """Reminds members to reply to the summons, skipping those who were reminded recently."""

    def send(conn: Connection) -> None:
        session = _lock_session(conn, call)
        if session.stage not in GATHERING or session.starts_at <= call.now:
            raise Conflict("reminder_not_ahead")
        rows = store.summonses(conn, session.id)
        if due := replies.to_remind(rows, call.principal.member_id, call.now):
            summonses.mark_reminded(conn, session.id, due, call.now)
            enqueue_reminder(conn, call.actor, session.id, session.starts_at, due)
            call.actor.audit(conn, "session.remind", session.title)

    await call.services.database.write(send)
    return Done()


async def _convened(call: Call) -> State:
    session_id = call.path["session_id"]
    if await call.services.database.read(sessions.stage, session_id) == "draft":
        raise Conflict("not_convened")
    return await call.services.session.state(session_id)


def _lock_session(conn: Connection, call: Call) -> CellSession:
    store.lock_session(conn, call.path["session_id"])
    if (session := store.session_by_id(conn, call.path["session_id"])) is None:
        raise NotFound()
    return session


def _notify(
    conn: Connection, call: Call, session: CellSession, member_ids: list[str], code: str
) -> None:
    """Notifies members about their reply to a summons, replacing unread notices about it."""
    owners = [
        row.account_id
        for row in people.current_members(conn, session.cell_id)
        if row.id in member_ids and row.account_id and row.account_id != call.principal.account_id
    ]
    summonses.drop_reply_notices(conn, session.id, owners)
    params = {
        "session": session.id,
        "when": hour_vi(session.starts_at),
        "by": access_log.name_of(conn, call.account_id),
        "link": f"/phien/{session.id}",
    }
    notice = {"code": code, "params": params, "created_at": call.now}
    accounts.notify(conn, [notice | {"id": call.actor.new_id(), "account_id": a} for a in owners])
