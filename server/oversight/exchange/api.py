"""HTTP handlers with which officers pass petitions up, answer them, and pass dispatches on."""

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
TASK_LASTS = timedelta(days=14)  # not every paper is meant for the cells


async def show_exchange(call: Call) -> models.Exchange:
    """Lists petitions referred to the officer's Party bodies, and dispatches from above."""
    return await call.services.database.read(_exchange, call)


def _exchange(conn: Connection, call: Call) -> models.Exchange:
    tree = tree_on(conn, call.actor.today)
    own, _ = scopes.bodies_overseen(conn, tree, call.account_id)
    shown = []
    for row in dispatches_queries.open_or_answered_since(conn, call.now - ANSWERS_SHOWN):
        # The cell's own body follows it in the dossier, which not all its officers may read.
        if row.body_id in own or any(step["body_id"] in own for step in row.steps[1:]):
            own_id = tree.heir(row.body_id) if row.body_id in own and not row.answered_at else ""
            above = own_id and referrals.name_above(conn, tree, own_id)
            holder = referrals.name_of_holder(conn, tree, row)
            shown.append(
                models.Referral.from_row(row, body_id=own_id, waits_at=holder, above=above)
            )
    paired = Sender(conn, call).committees()
    lower = {peer_id: name for (peer_id, _), name in paired.items()}
    waiting = queries.count_undelivered(conn, lower.keys()) if lower else {}
    return models.Exchange(
        root=tree.root,
        referrals=shown,
        received=_received(conn, call) if tree.root in own else [],
        undelivered=[
            models.Undelivered(name=lower[id_], count=waiting[id_]) for id_ in sorted(waiting)
        ],
    )


def _received(conn: Connection, call: Call) -> list[models.ReceivedDispatch]:
    threads = build_threads(queries.received(conn, call.now - DISPATCHES_SHOWN))
    if not threads:
        return []
    addressees = set(Sender(conn, call).everybody())
    sent = queries.forwarded_to(conn, [thread.dispatch.id for thread in threads])
    return [
        models.ReceivedDispatch(
            dispatch=thread.dispatch,
            forwarded=len(addressees & sent[thread.dispatch.id]),
            remaining=len(addressees - sent[thread.dispatch.id]),
            is_task=bool(addressees)
            and not addressees & sent[thread.dispatch.id]
            and call.now - thread.dispatch.at < TASK_LASTS,
        )
        for thread in threads
    ]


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
        name = referrals.referral_id(session_id, petition_id)
        body_id = scope.placements.body_of(cell)
        peer_id, cell_id = cell
        row = ReferralRow(
            id=name,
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
        by = _author(conn, call)
        body = tree.bodies[tree.heir(row.body_id)].name
        answered = replace(row, answer=call.body.text, answered_by=by, answered_in=body)
        referrals.send_answer(conn, call.services.keys, answered, call.now)

    await call.services.database.write(write)
    return Done()


def _pending_referral(conn: Connection, tree: Tree, body_id: str, referral_id: str) -> ReferralRow:
    """Locks and returns a referral pending at this Party body. Raises NotFound or Conflict."""
    row = dispatches_queries.lock(conn, referral_id)
    body_id = tree.heir(body_id)
    if row is None:
        raise NotFound
    holds = tree.heir(row.body_id) == body_id
    if not holds and all(tree.heir(step["body_id"]) != body_id for step in row.steps[1:]):
        raise NotFound
    if not holds or row.answered_at:
        raise Conflict("referral_gone")
    return row


def _author(conn: Connection, call: Call) -> str:
    return access_log.name_of(conn, call.account_id)


def _step(
    conn: Connection, call: Call[models.ReferralBody], tree: Tree, body_id: str
) -> ReferralStep:
    name = tree.bodies[body_id].name
    by = _author(conn, call)
    return ReferralStep(body_id=body_id, body=name, by=by, note=call.body.note, at=call.now)


def _from_above(conn: Connection, call: Call) -> Envelope:
    envelopes = queries.received(conn, None, id=call.path["dispatch_id"])
    if not envelopes or call.path["body_id"] != own_body(conn):
        raise NotFound
    return envelopes[0]


async def download_received(call: Call) -> Response:
    """Downloads a higher committee's dispatch as JSON, or its attachment as PDF."""
    return await serve_dispatch(call, await call.services.database.read(_from_above, call))


async def forward_received(call: Call) -> Done:
    """Forwards a higher committee's message to the officer's cells and committees that lack it."""

    def write(conn: Connection) -> None:
        envelope = _from_above(conn, call)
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
        to = sender.everybody()
        cells = queries.claim_forwarding(conn, source.id, set(to))
        sender.send({cell: to[cell] for cell in cells}, content)

    await call.services.database.write(write)
    return Done()
