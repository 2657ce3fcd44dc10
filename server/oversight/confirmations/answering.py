"""Records a member's confirmation or dispute of a session, from any channel."""

from collections.abc import Mapping, Sequence

from server.base.user_text import paragraphs
from server.http.call import Call
from server.oversight.confirmations import queries
from server.oversight.confirmations.models import DeviceAnswerBody, Testimony
from server.oversight.confirmations.statement import MemberStatement
from server.oversight.confirmations.tables import ConfirmationAnswerRow, ConfirmationRow, Way
from server.store.database import Connection
from server.store.federation import peers, verdicts

MAX_OPEN_DISPUTES = 10  # per member, channel and device, so that a finder cannot use them up


def record_answer(
    conn: Connection,
    call: Call[Testimony],
    confirmation: ConfirmationRow,
    way: Way,
    shown: MemberStatement,
    proof: Mapping[str, object] | None = None,
    entered_by: str = "",
) -> None:
    """Appends a member's confirmation or dispute. The caller must lock `confirmation` first.

    A repeat, and a dispute beyond the limit, are dropped without a refusal, which would tell the
    holder of a link that there are disputes.
    """
    body = call.body
    shown_json = shown.model_dump(mode="json")
    device_id = (proof or {}).get("device", "")
    earlier_answers = [
        answer
        for answer in queries.answers_to(conn, confirmation.id)
        if answer.way == way and answer.device_id == device_id
    ]
    subject = ""
    words = ""
    if body.answer == "disputed":
        subject = body.about or "other"
        words = paragraphs(body.words)
        if _is_surplus_dispute(subject, words, earlier_answers):
            return
    elif _is_repeated_confirmation(body, shown_json, earlier_answers):
        return
    reply = {
        "answer": body.answer,
        "about": subject,
        "words": words,
        "shown": shown_json,
        "outcome": "",
    }
    origin = {"way": way, "proof": proof, "entered_by": entered_by, "at": call.now}
    ids = {"id": call.services.new_id(), "confirmation_id": confirmation.id}
    queries.add_answer(conn, {**ids, **reply, **origin})
    refresh_verdict(conn, confirmation.session_id)


def _is_surplus_dispute(
    subject: str, words: str, earlier_answers: Sequence[ConfirmationAnswerRow]
) -> bool:
    """Checks if the same dispute is open already, or the limit of open disputes is reached."""
    open_disputes = [(row.about, row.words) for row in earlier_answers if row.is_open_dispute]
    return (subject, words) in open_disputes or len(open_disputes) >= MAX_OPEN_DISPUTES


def _is_repeated_confirmation(
    body: Testimony,
    shown_json: Mapping[str, object],
    earlier_answers: Sequence[ConfirmationAnswerRow],
) -> bool:
    """Checks if the last answer confirmed the same statement, and this one adds nothing."""
    valid_answers = [row for row in earlier_answers if not row.contact_changed_at]
    if not valid_answers:
        return False
    last_answer = valid_answers[-1]
    if last_answer.answer != "confirmed" or last_answer.shown != shown_json:
        return False
    if not isinstance(body, DeviceAnswerBody) or body.unable is None:
        return True
    # A device also lists the missed votes that its member cannot confirm. The first such list is
    # new information, and so is a list that names another vote.
    earlier_lists = [
        row.unable
        for row in valid_answers
        if row.shown == shown_json and row.answer == "confirmed" and row.unable is not None
    ]
    return bool(earlier_lists) and not set(body.unable).difference(*earlier_lists)


def refresh_verdict(conn: Connection, session_id: str) -> None:
    if report := peers.received(conn, session_id):
        verdicts.mark_answers_changed(conn, report.peer_id, session_id)
