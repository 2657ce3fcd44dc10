"""HTTP handlers with which an officer follows confirmations and deals with disputes.

The cell's members read a dossier's access log. So these acts leave no more in it than looking at
the dossier does, and are recorded in the installation's own audit trail.
"""

from collections.abc import Callable
from datetime import datetime, timedelta
from typing import Literal

from server.accounts.messages import direct
from server.base.errors import BadInput, Conflict, Forbidden, NotFound
from server.base.texts import say
from server.base.times import hour_vi
from server.federation.committee.dossiers import access_dossier
from server.http.call import Call
from server.oversight.confirmations import models as m
from server.oversight.confirmations.answering import record_answer, refresh_verdict
from server.oversight.confirmations.links import send_link
from server.oversight.confirmations.statement import MemberStatement
from server.oversight.confirmations.testimony import counted_way, is_current
from server.oversight.confirmations.witnesses import AskedMember, Hearing, load_hearing, obstacles
from server.oversight.dispatches.sending import queue_dispatch
from server.oversight.enrolment.devices import devices_of
from server.store.accounts import assignments, audit_log
from server.store.confirmations.rows import ConfirmationAnswerRow
from server.store.database import Connection
from server.store.federation import peers
from server.store.federation.rows import ReceivedReport
from server.store.oversight import confirmations as store

REMINDER_PAUSE = timedelta(hours=24)
MAX_REMINDERS = 3
NOTE_MIN = 5  # characters


async def list_witnesses(call: Call) -> m.Witnesses:
    await access_dossier(call)
    return await call.services.database.read(_witnesses, call)


async def _change(call: Call, act: Callable[[Connection, ReceivedReport], None]) -> m.Witnesses:
    """For an officer who follows the cell: a grant is only for looking."""
    report = await access_dossier(call)

    def write(conn: Connection) -> None:
        if not _follows_cell(conn, call):
            raise Forbidden("witnesses_of_others")
        store.round_of(conn, report.session_id, lock=True)
        act(conn, report)
        refresh_verdict(conn, report.session_id)

    await call.services.database.write(write)
    return await call.services.database.read(_witnesses, call)


def _follows_cell(conn: Connection, call: Call) -> bool:
    if (cell := assignments.cell_of(conn, call.path["session_id"])) is None:
        return False
    me = call.principal.account_id or ""
    return assignments.access_scope(conn, me, call.actor.today, cell).assigned_to(cell)


def _witnesses(conn: Connection, call: Call) -> m.Witnesses:
    hearing = load_hearing(conn, call.path["session_id"])
    refusal, follows = _reminder_refusal(hearing, call.now), _follows_cell(conn, call)
    members = [_witness(conn, call, one, hearing) for one in hearing.members]
    if not follows:  # the numbers are today's, from a register that this reader may not open
        hidden = {"phone": "", "phone_verified": False, "demo_link": ""}
        members = [one.model_copy(update=hidden) for one in members]
    return m.Witnesses(
        asked_at=hearing.round.asked_at if hearing.round else None,
        obstacles=[one.sentence for one in obstacles(hearing, call.services.config)],
        members=members,
        open_disputes=sum(said.is_open_dispute for one in hearing.members for said in one.answers),
        to_remind=len(_to_remind(conn, call, hearing)) if follows else 0,
        no_reminder=refusal.message if refusal else "",
        read_only=not follows,
    )


def _witness(conn: Connection, call: Call, one: AskedMember, hearing: Hearing) -> m.Witness:
    contact, counted = one.contact, one.counted
    doubted = any(counted_way(said, hearing.independent) != said.way for said in one.answers)
    demo = call.services.config.demo and one.links
    return m.Witness(
        id=one.row.id,
        statement=MemberStatement.model_validate(one.row.statement).for_link(),
        answer=counted.answer if counted else None,
        way=counted.way if counted else None,
        device_doubted=doubted and counted is not None and counted.way == "cell_contact",
        reach=_reach(conn, one),
        problem=one.links[-1].error if one.links else "",
        sampled=one.row.sampled,
        to_call=one.to_call,
        phone=contact.phone,
        phone_verified=contact.way == "verified_contact",
        disputes=[m.DisputeShown.from_row(x) for x in one.answers if x.answer == "disputed"],
        demo_link=direct.link_of(call.services, one.links[-1].id) if demo else "",
    )


def _has_device(conn: Connection, one: AskedMember) -> bool:
    return bool(one.row.member_id and devices_of(conn, one.row.member_id))


def _reach(
    conn: Connection, one: AskedMember
) -> Literal["sent", "waiting", "failed", "device", "none"]:
    states = {link.state for link in one.links}
    if states & {"sent", "unknown"}:
        return "sent"
    if states:
        return "failed" if states == {"failed"} else "waiting"
    return "device" if _has_device(conn, one) else "none"


def _to_remind(conn: Connection, call: Call, hearing: Hearing) -> list[AskedMember]:
    """Those who can be reached and have not answered, or not on the device that they have.

    It depends on how somebody answered and never on what, because the holder of the cell's number
    sees who is reminded.
    """
    channels = direct.channels(call.services.config)

    def owes_answer(one: AskedMember) -> bool:
        ways = {said.way for said in one.answers if is_current(said, one.row)}
        return "device" not in ways and (not ways or _has_device(conn, one))

    return [
        one
        for one in hearing.members
        if call.now < one.row.expires_at and owes_answer(one) and one.contact.addresses(channels)
    ]


def _reminder_refusal(hearing: Hearing, now: datetime) -> Conflict | None:
    asked = hearing.round
    if asked is None or asked.asked_at is None:
        return Conflict("nobody_to_remind")
    if asked.reminders >= MAX_REMINDERS:
        return Conflict("reminded_enough", most=MAX_REMINDERS)
    if asked.reminded_at and now < asked.reminded_at + REMINDER_PAUSE:
        return Conflict("reminded_lately", again=hour_vi(asked.reminded_at + REMINDER_PAUSE))
    return None


async def remind(call: Call) -> m.Witnesses:
    def act(conn: Connection, report: ReceivedReport) -> None:
        hearing = load_hearing(conn, report.session_id)
        if refusal := _reminder_refusal(hearing, call.now):
            raise refusal
        if hearing.round is None or not (silent := _to_remind(conn, call, hearing)):
            raise Conflict("nobody_to_remind")
        for one in silent:
            send_link(conn, call.services, one.row, call.now)
        count = {"reminded_at": call.now, "reminders": hearing.round.reminders + 1}
        store.put_round(conn, report.session_id, count)

    return await _change(call, act)


def _officer(conn: Connection, call: Call) -> str:
    return audit_log.name_of(conn, call.principal.account_id or "")


async def enter_answer(call: Call[m.CallAnswerBody]) -> m.Witnesses:
    """What a member of the sample, or any other, told the officer."""

    def act(conn: Connection, report: ReceivedReport) -> None:
        asked = store.get(conn, call.body.id, lock=True)
        if asked is None or asked.session_id != report.session_id:
            raise NotFound
        shown = MemberStatement.model_validate(asked.statement).for_link()
        record_answer(conn, call, asked, "call", shown, entered_by=_officer(conn, call))

    return await _change(call, act)


def _dispute(conn: Connection, session_id: str, dispute_id: str) -> ConfirmationAnswerRow:
    for one in store.answers_of_session(conn, session_id):
        if (one.id, one.answer) == (dispute_id, "disputed"):
            return one
    raise NotFound


async def settle_dispute(call: Call[m.SettleDisputeBody]) -> m.Witnesses:
    """Takes it off the board. One that is upheld stays in the verdict."""
    body = call.body
    if len(body.note) < NOTE_MIN:
        raise BadInput("dispute_without_note")

    def act(conn: Connection, report: ReceivedReport) -> None:
        dispute = _dispute(conn, report.session_id, body.id)
        if dispute.outcome:
            raise Conflict("dispute_settled", name=dispute.settled_by)
        by = {"settled_by": _officer(conn, call), "settled_at": call.now}
        store.change_answer(
            conn, body.id, {"outcome": body.outcome, "outcome_note": body.note} | by
        )
        call.actor.audit(conn, "dispute.settle", _subject(dispute))

    return await _change(call, act)


async def release_dispute(call: Call[m.ReleaseDisputeBody]) -> m.Witnesses:
    """Sends the officer's text to the cell as a finding. Nothing of the member's goes with it."""
    if not call.body.text:
        raise BadInput("dispatch_empty")

    def act(conn: Connection, report: ReceivedReport) -> None:
        dispute = _dispute(conn, report.session_id, call.body.id)
        session = peers.followed_row(conn, report.peer_id, report.session_id)
        assert session is not None
        about = {"session_id": report.session_id, "title": session.title, "report": report.sha256}
        cell = report.peer_id, session.cell_id
        queue_dispatch(conn, call, cell, kind="finding", text=call.body.text, **about)
        store.change_answer(conn, dispute.id, {"released_at": dispute.released_at or call.now})
        call.actor.audit(conn, "dispute.release", _subject(dispute))

    return await _change(call, act)


def _subject(dispute: ConfirmationAnswerRow) -> str:
    """Without the member's name: administrators read the audit trail."""
    return say("confirmation.audit", cell=dispute.shown["cell_name"], at=hour_vi(dispute.at))


def require_disputes_seen(conn: Connection, session_id: str, seen: int) -> None:
    """Raises Conflict unless the officer who accepts a dossier has named its open disputes."""
    count = sum(one.is_open_dispute for one in store.answers_of_session(conn, session_id))
    if count > seen:
        raise Conflict("dispute_open", count=count)
