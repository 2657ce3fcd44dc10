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
    stated = shown.model_dump(mode="json")
    disputes = body.answer == "disputed"
    about, words = (body.about or "other", paragraphs(body.words)) if disputes else ("", "")
    device_id = (proof or {}).get("device", "")
    answers = queries.answers_to(conn, confirmation.id)
    earlier = [old for old in answers if (old.way, old.device_id) == (way, device_id)]
    if disputes:
        waiting = [(old.about, old.words) for old in earlier if old.is_open_dispute]
        if (about, words) in waiting or len(waiting) >= MAX_OPEN_DISPUTES:
            return
    else:
        same = [old for old in earlier if not old.contact_changed_at]
        repeated = same and (same[-1].answer, same[-1].shown) == ("confirmed", stated)
        unable = body.unable if isinstance(body, DeviceAnswerBody) else None
        if repeated and not _says_more(unable, [old for old in same if old.shown == stated]):
            return
    reply = {"answer": body.answer, "about": about, "words": words, "shown": stated, "outcome": ""}
    origin = {"way": way, "proof": proof, "entered_by": entered_by, "at": call.now}
    ids = {"id": call.services.new_id(), "confirmation_id": confirmation.id}
    queries.add_answer(conn, {**ids, **reply, **origin})
    refresh_verdict(conn, confirmation.session_id)


def _says_more(unable: Sequence[str] | None, before: Sequence[ConfirmationAnswerRow]) -> bool:
    """Whether a repeated confirmation is the first to answer on missed votes, or names another."""
    lists = [old.unable for old in before if old.answer == "confirmed" and old.unable is not None]
    return unable is not None and (not lists or bool(set(unable).difference(*lists)))


def refresh_verdict(conn: Connection, session_id: str) -> None:
    if report := peers.received(conn, session_id):
        verdicts.mark_answers_changed(conn, report.peer_id, session_id)
