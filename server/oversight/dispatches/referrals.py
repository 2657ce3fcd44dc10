"""A petition's way up the tree, and its answer's way back to the cell.

Within an installation a referral only changes its body. Between two installations it travels as
a dispatch of the kind `petition`, and its answer as a `petition_answer`.
"""

from collections.abc import Collection
from dataclasses import replace
from datetime import date, datetime

from server.base.errors import BadInput, Conflict
from server.base.keys import Keyring
from server.base.texts import say
from server.base.times import vietnam_day
from server.base.tree import Tree
from server.store.bodies.tree import body_of_cell, tree_on
from server.store.database import Connection
from server.store.federation import dispatches, peers
from server.store.federation import referrals as store
from server.store.federation.dispatch_envelopes import digest, parse_dispatch, sign_dispatch
from server.store.federation.dispatch_models import (
    MAX_DISPATCH_TEXT,
    Dispatch,
    OpenPetition,
    ReferralStep,
)
from server.store.federation.referrals import ReferralRow
from server.store.federation.rows import InboxRow

MAX_OPEN = 1000  # unanswered referrals from one lower committee
MAX_STEPS = 10  # three levels need two; a body may be moved meanwhile


def referral_id(*origin: str) -> str:
    """The same petition always gets the same id, so it is passed up once."""
    return digest(["/".join(origin)])[:32]


def name_above(conn: Connection, tree: Tree, body_id: str) -> str:
    """Of the body that this one reports to, here or on another installation; empty for none."""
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
    """The session's other petitions, each with where it waits or can be passed to."""
    asked = dispatches.petitions(conn, report.session_id)
    session = peers.followed_row(conn, report.peer_id, report.session_id)
    if session is None or not asked.keys() - answered:
        return []
    tree, passed = tree_on(conn, today), store.of_session(conn, report.session_id)
    body_id = tree.heir(body_of_cell(conn, (report.peer_id, session.cell_id), today))
    above = name_above(conn, tree, body_id)
    return [
        OpenPetition(id=one, text=text, waits_at=name_of_holder(conn, tree, passed[one]))
        if one in passed
        else OpenPetition(id=one, text=text, above=above)
        for one, text in asked.items()
        if one not in answered
    ]


def pass_up(
    conn: Connection, keys: Keyring, tree: Tree, row: ReferralRow, step: ReferralStep
) -> None:
    """Passes a stored referral from its body to the one above. Raises BadInput or Conflict."""
    if not step.note:
        raise BadInput("referral_note")
    if not name_above(conn, tree, step.body_id) or len(row.steps) >= MAX_STEPS:
        raise Conflict("referral_top")
    steps = [*row.steps, step.model_dump(mode="json")]
    next_body = "" if step.body_id == tree.root else tree.chain(step.body_id)[1]
    store.change(conn, row.id, {"steps": steps, "body_id": next_body, "passed_at": step.at})
    if not next_body:
        to = peers.higher_committees(conn)[0].id
        said = {"kind": "petition", "about": row.id, "title": row.cell_name, "text": row.text}
        said |= {"receiver": to, "cell_id": "", "issuer": step.body, "by": step.by}
        dispatches.put(conn, to, sign_dispatch(keys, step.at, **said, steps=steps), step.at)


def receive_petition(conn: Connection, one: Dispatch, now: datetime) -> None:
    """Hands a lower committee's petition to the body above it. Raises BadInput or Conflict."""
    sender = peers.peer_by_id(conn, one.sender)
    assert sender is not None
    fits = 0 < len(one.text) <= MAX_DISPATCH_TEXT and len(one.title) <= 600
    if not fits or not 0 < len(one.steps) <= MAX_STEPS or not one.about:
        raise BadInput("bad_fields", fields="body")
    if store.count_open(conn, sender.id) >= MAX_OPEN:
        raise Conflict("referrals_full", most=MAX_OPEN)
    tree = tree_on(conn, vietnam_day(now))
    above = [*tree.chain(tree.heir(sender.body_id)), tree.root][1]
    # The sender's ids mean nothing here, and must not name our bodies.
    steps = [step.model_dump(mode="json") | {"body_id": ""} for step in one.steps]
    name = referral_id(sender.id, one.id)
    store.create(
        conn, ReferralRow(name, sender.id, "", "", one.id, one.title, one.text, steps, above, now)
    )


def receive_answer(conn: Connection, keys: Keyring, one: Dispatch, now: datetime) -> None:
    """Takes the higher committee's answer to a petition that we sent it, and sends it on."""
    for sent in dispatches.find(conn, id=one.about, peer_id=one.sender, kind="petition"):
        row = store.lock(conn, parse_dispatch(sent).about)
        if row and row.answered_at is None:
            text = one.text[:MAX_DISPATCH_TEXT]
            answered = replace(row, answer=text, answered_by=one.by, answered_in=one.issuer)
            send_answer(conn, keys, answered, now)


def send_answer(conn: Connection, keys: Keyring, row: ReferralRow, now: datetime) -> None:
    """Stores the answer in `row`, and sends it to where the petition came from."""
    given = {"answer": row.answer, "answered_by": row.answered_by, "answered_in": row.answered_in}
    store.change(conn, row.id, given | {"answered_at": now})
    said = {"kind": "petition_answer", "receiver": row.peer_id, "about": row.about}
    said |= {"cell_id": row.cell_id, "session_id": row.session_id, "title": row.text}
    said |= {"issuer": row.answered_in, "by": row.answered_by, "text": row.answer}
    if row.cell_id:
        # A cell shows `issuer` as the one whose server signed. Its next session's minutes quote
        # only the text, so that names who answered.
        text = say("referral.answer", body=row.answered_in, by=row.answered_by, text=row.answer)
        by = f"{row.answered_by} ({row.answered_in})"
        said |= {"issuer": row.steps[0]["body"], "by": by, "text": text}
    dispatches.put(conn, row.peer_id, sign_dispatch(keys, now, **said), now)
