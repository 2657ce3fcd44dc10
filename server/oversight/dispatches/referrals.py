"""Refers petitions up the tree of committees, and routes the answers back to the cell.

Within an installation a referral only moves to another Party body. Between installations it is sent
as a dispatch of the kind `petition`, and its answer as a `petition_answer`.
"""

from collections.abc import Collection
from dataclasses import replace
from datetime import date, datetime

from server.base.errors import BadInput, Conflict
from server.base.keys import Keyring
from server.base.texts import say
from server.base.times import vietnam_day
from server.base.tree import Tree
from server.oversight.dispatches import queries
from server.store.bodies.tree import body_of_cell, tree_on
from server.store.database import Connection
from server.store.federation import dispatches, peers
from server.store.federation.dispatch_envelopes import digest, parse_dispatch, sign_dispatch
from server.store.federation.dispatch_models import (
    MAX_DISPATCH_TEXT,
    Dispatch,
    OpenPetition,
    ReferralStep,
)
from server.store.tables.federation import ReferralRow
from server.store.tables.oversight import InboxRow

MAX_OPEN = 1000  # unanswered referrals from one lower committee
MAX_STEPS = 10  # three levels need two; a body may be moved meanwhile


def referral_id(*origin: str) -> str:
    """Derives a referral's id from its origin, so that a petition is referred only once."""
    return digest(["/".join(origin)])[:32]


def name_above(conn: Connection, tree: Tree, body_id: str) -> str:
    """Returns the name of the parent Party body, local or remote, or '' at the top."""
    if body_id != tree.root:
        return tree.bodies[tree.chain(body_id)[1]].name
    return next((row.name for row in peers.higher_committees(conn)), "")


def name_of_holder(conn: Connection, tree: Tree, row: ReferralRow) -> str:
    if row.body_id:
        return tree.bodies[tree.heir(row.body_id)].name
    return name_above(conn, tree, tree.root) or say("referral.former_committee")


def open_petitions(
    conn: Connection, report: InboxRow, answered: Collection[str], today: date
) -> list[OpenPetition]:
    """Lists a session's unanswered petitions, and where each is pending or can be referred."""
    texts = dispatches.petitions(conn, report.session_id)
    session = peers.followed_row(conn, report.peer_id, report.session_id)
    if session is None or not texts.keys() - answered:
        return []
    tree = tree_on(conn, today)
    passed = queries.of_session(conn, report.session_id)
    body_id = tree.heir(body_of_cell(conn, (report.peer_id, session.cell_id), today))
    above = name_above(conn, tree, body_id)
    return [
        OpenPetition(id=id_, text=text, waits_at=name_of_holder(conn, tree, passed[id_]))
        if id_ in passed
        else OpenPetition(id=id_, text=text, above=above)
        for id_, text in texts.items()
        if id_ not in answered
    ]


def pass_up(
    conn: Connection, keys: Keyring, tree: Tree, row: ReferralRow, step: ReferralStep
) -> None:
    """Passes a referred petition to the next higher Party body. Raises BadInput or Conflict."""
    if not step.note:
        raise BadInput("referral_note")
    if not name_above(conn, tree, step.body_id) or len(row.steps) >= MAX_STEPS:
        raise Conflict("referral_top")
    steps = [*row.steps, step.model_dump(mode="json")]
    next_body = "" if step.body_id == tree.root else tree.chain(step.body_id)[1]
    queries.change(conn, row.id, {"steps": steps, "body_id": next_body, "passed_at": step.at})
    if not next_body:
        to = peers.higher_committees(conn)[0].id
        fields = {"kind": "petition", "about": row.id, "title": row.cell_name, "text": row.text}
        fields |= {"receiver": to, "cell_id": "", "issuer": step.body, "by": step.by}
        dispatches.put(conn, to, sign_dispatch(keys, step.at, **fields, steps=steps), step.at)


def receive_petition(conn: Connection, sent: Dispatch, now: datetime) -> None:
    """Stores a petition referred by a lower committee. Raises if invalid, or too many are open."""
    sender = peers.peer_by_id(conn, sent.sender)
    assert sender is not None
    fits = 0 < len(sent.text) <= MAX_DISPATCH_TEXT and len(sent.title) <= 600
    if not fits or not 0 < len(sent.steps) <= MAX_STEPS or not sent.about:
        raise BadInput("bad_fields", fields="body")
    if queries.count_open(conn, sender.id) >= MAX_OPEN:
        raise Conflict("referrals_full", most=MAX_OPEN)
    tree = tree_on(conn, vietnam_day(now))
    above = [*tree.chain(tree.heir(sender.body_id)), tree.root][1]
    # The sender's ids mean nothing here, and must not name our bodies.
    steps = [step.model_dump(mode="json") | {"body_id": ""} for step in sent.steps]
    id_ = referral_id(sender.id, sent.id)
    queries.create(
        conn,
        ReferralRow(
            id=id_,
            peer_id=sender.id,
            cell_id="",
            session_id="",
            about=sent.id,
            cell_name=sent.title,
            text=sent.text,
            steps=steps,
            body_id=above,
            passed_at=now,
        ),
    )


def receive_answer(conn: Connection, keys: Keyring, reply: Dispatch, now: datetime) -> None:
    """Stores a higher committee's answer to a petition we referred, and forwards it downwards."""
    for sent in dispatches.find(conn, id=reply.about, peer_id=reply.sender, kind="petition"):
        row = queries.lock(conn, parse_dispatch(sent).about)
        if row and row.answered_at is None:
            text = reply.text[:MAX_DISPATCH_TEXT]
            answered = replace(row, answer=text, answered_by=reply.by, answered_in=reply.issuer)
            send_answer(conn, keys, answered, now)


def send_answer(conn: Connection, keys: Keyring, row: ReferralRow, now: datetime) -> None:
    """Stores the answer in `row`, and sends it to where the petition came from."""
    reply = {"answer": row.answer, "answered_by": row.answered_by, "answered_in": row.answered_in}
    queries.change(conn, row.id, reply | {"answered_at": now})
    fields = {"kind": "petition_answer", "receiver": row.peer_id, "about": row.about}
    fields |= {"cell_id": row.cell_id, "session_id": row.session_id, "title": row.text}
    fields |= {"issuer": row.answered_in, "by": row.answered_by, "text": row.answer}
    if row.cell_id:
        # A cell shows `issuer` as the one whose server signed. Its next session's minutes quote
        # only the text, so that names who answered.
        text = say("referral.answer", body=row.answered_in, by=row.answered_by, text=row.answer)
        by = f"{row.answered_by} ({row.answered_in})"
        fields |= {"issuer": row.steps[0]["body"], "by": by, "text": text}
    dispatches.put(conn, row.peer_id, sign_dispatch(keys, now, **fields), now)
