"""Stores a member's reply to the summons, whoever enters it."""

from datetime import datetime

from server.base.errors import BadInput, Conflict, NotFound
from server.base.user_text import one_line
from server.meeting.convening.models import ReplyBody
from server.meeting.convening.queries import summonses
from server.session.log.stages import GATHERING, Stage
from server.store.database import Connection
from server.store.meeting import convening as store

BEFORE_ROLL = (*GATHERING, Stage.OPEN, Stage.ROLL_CALL)  # whose end marks absence by the replies


def record_reply(
    conn: Connection,
    session_id: str,
    member_id: str,
    body: ReplyBody,
    now: datetime,
    entered_by: str = "",
) -> None:
    reason = one_line(body.reason)
    if len(reason) > 500 or not (body.coming or reason):
        raise BadInput("absence_reason")
    if store.lock_session(conn, session_id) not in BEFORE_ROLL:
        raise Conflict("too_late_to_reply")
    reply: summonses.ReplyCode = "coming" if body.coming else "absent"
    if not summonses.reply(conn, session_id, member_id, reply, reason, entered_by):
        raise NotFound()
    store.mark_summons_seen(conn, session_id, member_id, now)
