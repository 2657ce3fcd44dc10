"""Notifications about changes to a convened session.

They go to the summoned members and, through the outbox, to its upper committee.
"""

import hashlib
from dataclasses import dataclass
from typing import Any

from server.accounts.messages.queue import enqueue_notifications
from server.base.months import month_of
from server.base.times import clock_vi, date_vi, from_text
from server.federation.protocol.models import ScheduleBody
from server.meeting.convening.queries.summonses import REPLY_NOTICES
from server.session.log.stages import ENDED, Stage
from server.session.log.state import State
from server.store.accounts import accounts, people
from server.store.caller import Actor
from server.store.database import Connection
from server.store.federation import outbox, routing
from server.store.meeting import convening as store
from server.store.tables.meeting import CellSession

# Each says when or whether a session is held; it supersedes the earlier notices.
SCHEDULE_NOTICE_CODES = (
    "session_moved",
    "session_moved_rules",
    "session_cancelled",
    "session_adjourned",
    "session_leaderless",
    "session_left_open",
)
# These notices do not replace an unread one about the time, which still needs a reply.
PLACE_NOTICE_CODES = ("session_relocated", "session_relocated_rules")
# These notices need no push of their own, because the accompanying message is pushed.
_ALSO_IN_MESSAGES = (
    "session_moved",
    "session_moved_rules",
    "session_cancelled",
    *PLACE_NOTICE_CODES,
)


@dataclass(frozen=True, slots=True)
class SessionNotice:
    """An in-app notice about a session: the key of its text, and that text's parameters."""

    code: str
    words: dict[str, Any]


def notify_summoned(conn: Connection, actor: Actor, session_id: str, notice: SessionNotice) -> None:
    """Notifies everybody summoned, except the person who made the change.

    A notice about the session's time or place replaces earlier unread ones about it. A new
    time or a cancellation also replaces those about the member's reply.
    """
    if notice.code in SCHEDULE_NOTICE_CODES:
        accounts.drop_unseen_notices(conn, session_id, (*SCHEDULE_NOTICE_CODES, *REPLY_NOTICES))
    if notice.code in (*SCHEDULE_NOTICE_CODES, *PLACE_NOTICE_CODES):
        accounts.drop_unseen_notices(conn, session_id, PLACE_NOTICE_CODES)
    accounts.notify(
        conn,
        [
            {
                "id": actor.new_id(),
                "account_id": account_id,
                "code": notice.code,
                "params": {**notice.words, "session": session_id},
                "created_at": actor.now,
            }
            for account_id in store.summoned_accounts(conn, session_id)
            if account_id != actor.account_id
        ],
        push=notice.code not in _ALSO_IN_MESSAGES,
    )


def notify_head(conn: Connection, actor: Actor, session: CellSession) -> None:
    """Tells the head of a party group that they chair its session and may choose its time."""
    head = people.member_by_id(conn, session.chair_id or "")
    if head and head.account_id not in (None, actor.account_id):
        row = {"id": actor.new_id(), "account_id": head.account_id, "created_at": actor.now}
        params = {"title": session.title, "session": session.id}
        accounts.notify(conn, [{**row, "code": "round_head", "params": params}], push=False)


def notify_session_ending(conn: Connection, actor: Actor, state: State) -> None:
    """Tells the summoned members that a session was cancelled, adjourned or lost its leaders."""
    if state.convened.rehearsal:
        return
    words = {"title": state.convened.title, "reason": state.end_reason}
    if state.stage is Stage.ADJOURNED:
        until = from_text(state.adjourned_until)
        words |= {"time": clock_vi(until), "day": date_vi(until)}
        notify_summoned(conn, actor, state.session, SessionNotice("session_adjourned", words))
    elif state.stage is Stage.ABANDONED and state.opened_at is None:
        words |= {"time": clock_vi(state.starts_at), "day": date_vi(state.starts_at)}
        notify_summoned(conn, actor, state.session, SessionNotice("session_cancelled", words))
    elif state.leaderless_since and state.ended_at is not None:
        words |= {"time": clock_vi(state.ended_at), "day": date_vi(state.ended_at)}
        code = "session_left_open" if state.stage is Stage.CLOSED else "session_leaderless"
        notify_summoned(conn, actor, state.session, SessionNotice(code, words))
    if state.opened_at is None:
        enqueue_notifications(conn, actor, state.session, state.starts_at, "cancelled")
        notify_committee(conn, actor, state)


def notify_committee(conn: Connection, actor: Actor, state: State) -> None:
    """Queues a message to the upper committee with the session's start time or cancellation."""
    convening_event = state.convened
    message = ScheduleBody(
        session_id=state.session,
        cell_id=convening_event.cell_id,
        cell_name=convening_event.cell_name,
        title=convening_event.title,
        starts_at=state.starts_at,
        stage=state.stage.value if state.stage in ENDED else "convened",
        seq=state.seq,
        month=state.month,
    )
    queue_schedule(conn, actor, message)


def queue_schedule(conn: Connection, actor: Actor, message: ScheduleBody) -> None:
    implied = message.month == month_of(message.starts_at)
    body = message.model_dump_json(exclude={"month"} if implied else None)
    digest = hashlib.sha256(body.encode()).hexdigest()
    if to := routing.bind_session(conn, message.session_id, actor.today):
        about = actor.new_id(), to.id, "schedule", message.session_id
        outbox.queue(conn, *about, actor.now, sha256=digest, body=body)
