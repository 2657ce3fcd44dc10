"""HTTP handlers that show an officer who confirmed or disputed a session, and settle disputes.

The cell's members read a dossier's access log. So these acts leave no more in it than looking at
the dossier does, and are recorded in the installation's own audit trail.
"""

from collections.abc import Callable
from datetime import datetime, timedelta

from server.accounts.access import queries as access_log
from server.accounts.messages import direct
from server.base.errors import BadInput, Conflict, Forbidden, NotFound
from server.base.texts import say
from server.base.times import hour_vi
from server.federation.committee.dossiers import access_dossier
from server.http.call import Call
from server.oversight.confirmations import models, queries
from server.oversight.confirmations.answering import record_answer, refresh_verdict
from server.oversight.confirmations.links import send_link
from server.oversight.confirmations.statement import MemberStatement
from server.oversight.confirmations.tables import ConfirmationAnswerRow
from server.oversight.confirmations.testimony import hold_of, is_abridged, is_current
from server.oversight.confirmations.witnesses import AskedMember, Hearing, load_hearing, obstacles
from server.oversight.dispatches.content import Content
from server.oversight.dispatches.sending import queue_dispatch
from server.oversight.enrolment.devices import devices_of
from server.oversight.enrolment.models import CellEnrolments, VerifiedContactBody
from server.oversight.enrolment.officer_api import list_enrolments, store_contact
from server.store.accounts import assignments
from server.store.database import Connection
from server.store.federation import peers
from server.store.federation.peers import ReceivedReport

REMINDER_PAUSE = timedelta(hours=24)
MAX_REMINDERS = 3
NOTE_MIN = 5  # characters


async def list_witnesses(call: Call) -> models.Witnesses:
    await access_dossier(call)
    return await call.services.database.read(_witnesses, call)


async def _change(
    call: Call, act: Callable[[Connection, ReceivedReport], None]
) -> models.Witnesses:
    """Changes members' confirmations of a session. Only the cell's assigned officer may do so."""
    report = await access_dossier(call)

    def write(conn: Connection) -> None:
        if not _follows_cell(conn, call):
            raise Forbidden("witnesses_of_others")
        queries.round_of(conn, report.session_id, lock=True)
        act(conn, report)
        refresh_verdict(conn, report.session_id)

    await call.services.database.write(write)
    return await call.services.database.read(_witnesses, call)


def _follows_cell(conn: Connection, call: Call) -> bool:
    if (cell := assignments.cell_of(conn, call.path["session_id"])) is None:
        return False
    me = call.account_id
    return assignments.access_scope(conn, me, call.actor.today, cell).assigned_to(cell)


def _witnesses(conn: Connection, call: Call) -> models.Witnesses:
    hearing = load_hearing(conn, call.path["session_id"])
    refusal = _reminder_refusal(hearing, call.now)
    follows = _follows_cell(conn, call)
    members = [_witness(conn, call, member, hearing) for member in hearing.members]
    if not follows:  # the numbers are today's, from a register that this reader may not open
        hidden = {"phone": "", "phone_verified": False, "demo_link": ""}
        members = [member.model_copy(update=hidden) for member in members]
    cell = assignments.cell_of(conn, call.path["session_id"])
    return models.Witnesses(
        cell_id=cell[1] if cell else "",
        asked_at=hearing.round.asked_at if hearing.round else None,
        obstacles=[ground.sentence for ground in obstacles(hearing, call.services.config)],
        members=members,
        open_disputes=sum(
            reply.is_open_dispute for row in hearing.members for reply in row.answers
        ),
        to_remind=len(_to_remind(conn, call, hearing)) if follows else 0,
        no_reminder=refusal.message if refusal else "",
        read_only=not follows,
    )


def _witness(conn: Connection, call: Call, member: AskedMember, hearing: Hearing) -> models.Witness:
    contact = member.contact
    counted = member.counted
    doubted = any(hold_of(reply, hearing.holds) for reply in member.answers)
    demo = call.services.config.demo and member.links
    return models.Witness(
        id=member.row.id,
        statement=MemberStatement.model_validate(member.row.statement).for_link(),
        answer=counted.answer if counted else None,
        way=counted.way if counted else None,
        device_doubted=doubted and counted is not None and counted.way == "cell_contact",
        sender_doubted=_is_sender_doubted(member, hearing),
        not_counted=counted.held if counted else member.outdated,
        reach=_reach(conn, member),
        problem=member.links[-1].error if member.links else "",
        sampled=member.row.sampled,
        to_call=member.to_call,
        is_call_required=member.is_call_required,
        phone=contact.phone,
        phone_verified=contact.way == "verified_contact",
        disputes=[
            models.DisputeShown.from_row(row, sender_doubted=row.device_id in hearing.doubted)
            for row in member.answers
            if row.answer == "disputed"
        ],
        demo_link=direct.link_of(call.services, member.links[-1].id) if demo else "",
    )


def _is_sender_doubted(member: AskedMember, hearing: Hearing) -> bool:
    counted = member.counted
    if counted is None or counted.way != "device":
        return False
    return all(
        reply.device_id in hearing.doubted
        for reply in member.answers
        if (reply.way, reply.answer) == ("device", counted.answer)
    )


def _has_device(conn: Connection, member: AskedMember) -> bool:
    return bool(member.row.member_id and devices_of(conn, member.row.member_id))


def _reach(conn: Connection, member: AskedMember) -> models.Reach:
    states = {link.state for link in member.links}
    if "sent" in states:
        return "sent"
    if "unknown" in states:
        return "unknown"
    if states:
        return "failed" if states == {"failed"} else "waiting"
    return "device" if _has_device(conn, member) else "none"


def _to_remind(conn: Connection, call: Call, hearing: Hearing) -> list[AskedMember]:
    """Returns the reachable members who have not answered, or not yet on their enrolled device.

    It depends on how somebody answered and never on what, because the holder of the cell's number
    sees who is reminded.
    """
    channels = direct.channels(call.services.config)

    def owes_answer(member: AskedMember) -> bool:
        current = [answer for answer in member.answers if is_current(answer, member.row)]
        ways = {answer.way for answer in current if not is_abridged(answer, member.row)}
        return "device" not in ways and (not ways or _has_device(conn, member))

    return [
        member
        for member in hearing.members
        if call.now < member.row.expires_at
        and owes_answer(member)
        and member.contact.addresses(channels)
    ]


def _reminder_refusal(hearing: Hearing, now: datetime) -> Conflict | None:
    round_ = hearing.round
    if round_ is None or round_.asked_at is None:
        return Conflict("nobody_to_remind")
    if round_.reminders >= MAX_REMINDERS:
        return Conflict("reminded_enough", most=MAX_REMINDERS)
    if round_.reminded_at and now < round_.reminded_at + REMINDER_PAUSE:
        return Conflict("reminded_lately", again=hour_vi(round_.reminded_at + REMINDER_PAUSE))
    return None


async def remind(call: Call) -> models.Witnesses:
    def act(conn: Connection, report: ReceivedReport) -> None:
        hearing = load_hearing(conn, report.session_id)
        if refusal := _reminder_refusal(hearing, call.now):
            raise refusal
        if hearing.round is None or not (silent := _to_remind(conn, call, hearing)):
            raise Conflict("nobody_to_remind")
        for member in silent:
            send_link(conn, call.services, member.row, call.now)
        count = {"reminded_at": call.now, "reminders": hearing.round.reminders + 1}
        queries.put_round(conn, report.session_id, count)

    return await _change(call, act)


def _officer(conn: Connection, call: Call) -> str:
    return access_log.name_of(conn, call.account_id)


async def enter_answer(call: Call[models.CallAnswerBody]) -> models.Witnesses:
    """Records the confirmation or dispute that a member gave the officer by telephone."""

    def act(conn: Connection, report: ReceivedReport) -> None:
        request = queries.get(conn, call.body.id, lock=True)
        if request is None or request.session_id != report.session_id:
            raise NotFound
        shown = MemberStatement.model_validate(request.statement).for_link()
        record_answer(conn, call, request, "call", shown, entered_by=_officer(conn, call))

    return await _change(call, act)


def _dispute(conn: Connection, session_id: str, dispute_id: str) -> ConfirmationAnswerRow:
    for answer in queries.answers_of_session(conn, session_id):
        if (answer.id, answer.answer) == (dispute_id, "disputed"):
            return answer
    raise NotFound


async def settle_dispute(call: Call[models.SettleDisputeBody]) -> models.Witnesses:
    """Closes a member's dispute as upheld or unfounded. Only an upheld one is a fault."""
    body = call.body
    if len(body.note) < NOTE_MIN:
        raise BadInput("dispute_without_note", least=NOTE_MIN)

    def act(conn: Connection, report: ReceivedReport) -> None:
        dispute = _dispute(conn, report.session_id, body.id)
        if dispute.outcome:
            raise Conflict("dispute_settled", name=dispute.settled_by)
        by = {"settled_by": _officer(conn, call), "settled_at": call.now}
        queries.change_answer(
            conn, body.id, {"outcome": body.outcome, "outcome_note": body.note} | by
        )
        subject = say(f"confirmation.outcome.{body.outcome}", dispute=_subject(dispute))
        call.actor.audit(conn, "dispute.settle", subject)

    return await _change(call, act)


async def release_dispute(call: Call[models.ReleaseDisputeBody]) -> models.Witnesses:
    """Raises a dispute with the cell in the officer's words, revealing nothing of the member."""
    if not call.body.text:
        raise BadInput("dispatch_empty")

    def act(conn: Connection, report: ReceivedReport) -> None:
        dispute = _dispute(conn, report.session_id, call.body.id)
        session = peers.followed_row(conn, report.peer_id, report.session_id)
        assert session is not None
        content = Content(
            kind="finding",
            title=session.title,
            text=call.body.text,
            session_id=report.session_id,
            report=report.sha256,
        )
        queue_dispatch(conn, call, (report.peer_id, session.cell_id), content)
        queries.change_answer(conn, dispute.id, {"released_at": dispute.released_at or call.now})
        call.actor.audit(conn, "dispute.release", _subject(dispute))

    return await _change(call, act)


def _subject(dispute: ConfirmationAnswerRow) -> str:
    """Describes a dispute for the security log. Its time would identify the member's sign-in."""
    return str(dispute.shown["cell_name"])


def require_disputes_seen(conn: Connection, session_id: str, seen: int) -> None:
    """Raises Conflict if the session has more open disputes than the officer has acknowledged."""
    count = sum(row.is_open_dispute for row in queries.answers_of_session(conn, session_id))
    if count > seen:
        raise Conflict("dispute_open", count=count)


async def set_contact(call: Call[VerifiedContactBody]) -> CellEnrolments:
    """Sets a member's verified contact and asks again, as the old one may be a stranger's."""

    def write(conn: Connection) -> None:
        if store_contact(conn, call):
            for row in queries.of_member(conn, call.path["member_id"], call.now):
                linked = queries.end_links(conn, row.id, "verified_contact", call.now)
                if answered := queries.note_contact_changed(conn, row.id, call.now):
                    refresh_verdict(conn, row.session_id)
                if linked or answered:
                    send_link(conn, call.services, row, call.now)

    await call.services.database.write(write)
    return await list_enrolments(call)
