"""HTTP handlers with which officers pass petitions up, answer them, and pass dispatches on."""

from collections.abc import Collection
from dataclasses import replace
from datetime import timedelta

from starlette.responses import Response

from server.accounts.access import queries as access_log
from server.base.errors import BadInput, Conflict, Forbidden, NotFound
from server.base.model import Done
from server.base.texts import say
from server.base.tree import Tree
from server.federation.committee import dossiers
from server.federation.committee.dispatches import serve_dispatch
from server.http.call import Call
from server.oversight.dispatches import queries as dispatches_queries
from server.oversight.dispatches import referrals
from server.oversight.dispatches.content import Content
from server.oversight.dispatches.sender import Sender
from server.oversight.exchange import models, queries
from server.store.accounts import scopes
from server.store.bodies.tree import own_body, tree_on
from server.store.database import Connection
from server.store.federation import dispatches, peers
from server.store.federation.dispatch_envelopes import (
    build_threads,
    digest,
    has_valid_signature,
    parse_dispatch,
)
from server.store.federation.dispatch_models import Envelope, ReferralStep
from server.store.tables.federation import ReferralRow

ANSWERS_SHOWN = timedelta(days=90)
DISPATCHES_SHOWN = timedelta(days=365)
# Forwarding a dispatch is shown as a task only this long, as not every one is meant for the cells.
TASK_LASTS = timedelta(days=14)


async def show_exchange(call: Call) -> models.Exchange:
    """Lists petitions referred to the officer's Party bodies, and dispatches from above."""
    return await call.services.database.read(_load_exchange, call)


def _load_exchange(conn: Connection, call: Call) -> models.Exchange:
    tree = tree_on(conn, call.actor.today)
    own_body_ids, _ = scopes.bodies_overseen(conn, tree, call.account_id)
    visible_referrals = _visible_referrals(conn, call, tree, own_body_ids)
    committees = Sender(conn, call).committees()
    names_by_peer = {peer_id: name for (peer_id, _), name in committees.items()}
    undelivered_counts = (
        queries.count_undelivered(conn, names_by_peer.keys()) if names_by_peer else {}
    )
    return models.Exchange(
        root=tree.root,
        referrals=visible_referrals,
        received=_received_dispatches(conn, call) if tree.root in own_body_ids else [],
        undelivered=[
            models.Undelivered(name=names_by_peer[peer_id], count=undelivered_counts[peer_id])
            for peer_id in sorted(undelivered_counts)
        ],
    )


def _visible_referrals(
    conn: Connection, call: Call, tree: Tree, own_body_ids: Collection[str]
) -> list[models.Referral]:
    """Returns the referrals that are at one of the officer's Party bodies, or went through one."""
    results = []
    for row in dispatches_queries.open_or_answered_since(conn, call.now - ANSWERS_SHOWN):
        is_at_own_body = row.body_id in own_body_ids
        # The first step is the cell's own body. It follows the referral in the dossier instead,
        # which not all of its officers may read.
        went_through = any(step["body_id"] in own_body_ids for step in row.steps[1:])
        if not (is_at_own_body or went_through):
            continue
        body_id = tree.heir(row.body_id) if is_at_own_body and not row.answered_at else ""
        upper_name = referrals.name_above(conn, tree, body_id) if body_id else ""
        holder = referrals.name_of_holder(conn, tree, row)
        results.append(
            models.Referral.from_row(row, body_id=body_id, waits_at=holder, above=upper_name)
        )
    return results


def _received_dispatches(conn: Connection, call: Call) -> list[models.ReceivedDispatch]:
    threads = build_threads(queries.received(conn, call.now - DISPATCHES_SHOWN))
    if not threads:
        return []
    addressees = set(Sender(conn, call).everybody())
    recipients = queries.forwarded_to(conn, [thread.dispatch.id for thread in threads])
    results = []
    for thread in threads:
        dispatch = thread.dispatch
        forwarded_count = len(addressees & recipients[dispatch.id])
        is_recent = call.now - dispatch.at < TASK_LASTS
        results.append(
            models.ReceivedDispatch(
                dispatch=dispatch,
                forwarded=forwarded_count,
                remaining=len(addressees) - forwarded_count,
                is_task=bool(addressees) and not forwarded_count and is_recent,
            )
        )
    return results


async def refer_petition(call: Call[models.ReferralBody]) -> Done:
    """Refers a session's petition to the Party body above the cell's own committee."""
    report = await dossiers.access_dossier(call)
    session_id = report.session_id
    petition_id = call.body.id

    def write(conn: Connection) -> None:
        session = peers.followed_row(conn, report.peer_id, session_id)
        text = dispatches.petitions(conn, session_id).get(petition_id)
        if session is None or text is None:
            raise NotFound
        cell = (report.peer_id, session.cell_id)
        today = call.actor.today
        scope = scopes.access_scope(conn, call.account_id, today, only=cell)
        if not scope.assigned_to(cell):
            raise Forbidden("referral_of_others")
        if dispatches.find(conn, session_id=session_id, kind="petition_answer", about=petition_id):
            raise Conflict("referral_gone")
        referral_id = referrals.referral_id(session_id, petition_id)
        body_id = scope.placements.body_of(cell)
        peer_id, cell_id = cell
        row = ReferralRow(
            id=referral_id,
            peer_id=peer_id,
            cell_id=cell_id,
            session_id=session_id,
            about=petition_id,
            cell_name=session.cell_name,
            text=text,
            steps=[],
            body_id=body_id,
            passed_at=call.now,
        )
        if not dispatches_queries.create(conn, row):
            raise Conflict("referral_gone")
        tree = tree_on(conn, today)
        referrals.pass_up(conn, call.services.keys, tree, row, _step(conn, call, tree, body_id))

    await call.services.database.write(write)
    return Done()


async def pass_referral(call: Call[models.ReferralBody]) -> Done:
    """Refers a petition that is pending at this Party body to the one above."""

    def write(conn: Connection) -> None:
        tree = tree_on(conn, call.actor.today)
        row = _pending_referral(conn, tree, call.path["body_id"], call.body.id)
        step = _step(conn, call, tree, tree.heir(row.body_id))
        referrals.pass_up(conn, call.services.keys, tree, row, step)

    await call.services.database.write(write)
    return Done()


async def answer_referral(call: Call[models.ReferralAnswerBody]) -> Done:
    """Answers a referred petition. The answer is forwarded to the cell automatically."""
    if not call.body.text:
        raise BadInput("dispatch_empty")

    def write(conn: Connection) -> None:
        tree = tree_on(conn, call.actor.today)
        row = _pending_referral(conn, tree, call.path["body_id"], call.body.id)
        author = _author(conn, call)
        body_name = tree.bodies[tree.heir(row.body_id)].name
        answered_row = replace(
            row, answer=call.body.text, answered_by=author, answered_in=body_name
        )
        referrals.send_answer(conn, call.services.keys, answered_row, call.now)

    await call.services.database.write(write)
    return Done()


def _pending_referral(conn: Connection, tree: Tree, body_id: str, referral_id: str) -> ReferralRow:
    """Locks and returns a referral pending at this Party body. Raises NotFound or Conflict."""
    row = dispatches_queries.lock(conn, referral_id)
    body_id = tree.heir(body_id)
    if row is None:
        raise NotFound
    is_holder = tree.heir(row.body_id) == body_id
    if not is_holder and all(tree.heir(step["body_id"]) != body_id for step in row.steps[1:]):
        raise NotFound
    if not is_holder or row.answered_at:
        raise Conflict("referral_gone")
    return row


def _author(conn: Connection, call: Call) -> str:
    return access_log.name_of(conn, call.account_id)


def _step(
    conn: Connection, call: Call[models.ReferralBody], tree: Tree, body_id: str
) -> ReferralStep:
    name = tree.bodies[body_id].name
    author = _author(conn, call)
    return ReferralStep(body_id=body_id, body=name, by=author, note=call.body.note, at=call.now)


def _received_envelope(conn: Connection, call: Call) -> Envelope:
    envelopes = queries.received(conn, None, id=call.path["dispatch_id"])
    if not envelopes or call.path["body_id"] != own_body(conn):
        raise NotFound
    return envelopes[0]


async def download_received(call: Call) -> Response:
    """Downloads a higher committee's dispatch as JSON, or its attachment as PDF."""
    return await serve_dispatch(call, await call.services.database.read(_received_envelope, call))


async def forward_received(call: Call) -> Done:
    """Forwards a higher committee's message to the officer's cells and committees that lack it."""

    def write(conn: Connection) -> None:
        envelope = _received_envelope(conn, call)
        if not has_valid_signature(envelope):
            raise Conflict("forward_altered")
        source = parse_dispatch(envelope)
        text = say("referral.forwarded", body=source.issuer, by=source.by, text=source.text)
        content = Content(
            kind=source.kind,
            title=source.title,
            text=text.strip(),
            number=source.number,
            file=source.file,
            rests_on={source.id: digest([envelope.body])},
        )
        sender = Sender(conn, call)
        addressees = sender.everybody()
        cells = queries.claim_forwarding(conn, source.id, set(addressees))
        sender.send({cell: addressees[cell] for cell in cells}, content)

    await call.services.database.write(write)
    return Done()
