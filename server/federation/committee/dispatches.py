"""HTTP handlers with which cells fetch and reply to the committee's signed messages."""

import hashlib
from contextlib import suppress
from dataclasses import replace

from pydantic import ValidationError
from starlette.responses import Response

from server.accounts.access import audit_log
from server.base.errors import BadInput, NotFound, Unavailable
from server.base.model import Done
from server.base.times import vietnam_day
from server.federation.committee.chunks import read_upload
from server.federation.peers.reply_quota import require_reply_quota
from server.http.call import Call
from server.http.files import file_response
from server.store.blobs import BlobMissing
from server.store.bodies.tree import body_of_cell, tree_on
from server.store.database import Connection
from server.store.federation import dispatch_envelopes, peer_keys, peers, verdicts
from server.store.federation import dispatches as store
from server.store.federation.dispatch_envelopes import REPLIES
from server.store.federation.dispatch_models import (
    Dispatch,
    DispatchesHere,
    DispatchesThere,
    Envelope,
)
from server.store.federation.peer_releases import UpgradeRequired

CELLS_REPLIES = ("receipt", "answer", "explanation")


async def receive_cell_names(call: Call[DispatchesHere]) -> DispatchesThere:
    """Stores the names of the caller's cells."""
    if call.request.query_params.get("list") != "0":
        raise UpgradeRequired  # it would take the answer for an empty list of dispatches
    database = call.services.database
    peer_id = call.peer_id
    cells = call.body.cells if call.principal.peer_kind == "cell" else {}
    if await database.read(store.reported_cells, peer_id) != cells:
        await database.write(store.put_cells, peer_id, cells)
    return DispatchesThere(same=True)


async def download(call: Call) -> Response:
    """Serves a signed committee message or its PDF, for the path's cell or the calling peer."""
    owner = {key: call.path[key] for key in ("peer_id", "cell_id") if key in call.path}
    owner = owner or {"peer_id": call.peer_id}
    rows = await call.services.database.read(store.find, id=call.path["dispatch_id"], **owner)
    if not rows:
        raise NotFound
    dispatch = dispatch_envelopes.parse_dispatch(rows[0])
    if dispatch.session_id and "peer_id" in call.path:  # an officer, at a part of that dossier
        await audit_log.log_access_once(
            replace(call, path={"session_id": dispatch.session_id}), "looked"
        )
    return await serve_dispatch(call, rows[0])


async def serve_dispatch(call: Call, envelope: Envelope) -> Response:
    """Responds with a committee message's signed JSON or attached PDF, by the path's `form`."""
    dispatch = dispatch_envelopes.parse_dispatch(envelope)
    name = dispatch.id
    form = call.path["form"]
    if form == "json":
        return file_response(f"{name}.json", envelope.model_dump_json().encode())
    if form != "pdf" or not dispatch.file:
        raise NotFound
    with suppress(BlobMissing):
        data = await call.services.blobs.get(dispatch_envelopes.enclosure_blob(dispatch.file))
        if hashlib.sha256(data).hexdigest() == dispatch.file:
            return file_response(f"{name}.pdf", data)
    raise Unavailable("dispatch_file_damaged")


async def receive_reply(call: Call[Envelope]) -> Done:
    """Stores a cell's signed reply to a committee message, or about one of its sessions."""
    peer_id = call.peer_id
    allowed = CELLS_REPLIES if call.principal.peer_kind == "cell" else ("receipt",)

    def write(conn: Connection) -> None:
        reply = verify_reply(conn, call)
        if reply.kind not in allowed or reply.file or not _has_subject(conn, peer_id, reply):
            raise NotFound
        require_reply_quota(conn, reply.about, reply.kind)
        store.put(conn, peer_id, call.body, call.now)
        if store.find(conn, id=reply.about, kind="revocation"):
            verdicts.mark_undecided_stale(conn, peer_id=peer_id, cell_id=reply.cell_id)

    await call.services.database.write(write)
    return Done()


async def restore_dispatch(call: Call) -> Done:
    """Stores a message that we once signed and lost in a restore, when a cell uploads it back.

    The upload is one line of signed JSON, followed by any attached PDF.
    """
    services = call.services
    peer_id = call.peer_id
    line, _, enclosure = (await read_upload(call)).partition(b"\n")
    try:
        envelope = Envelope.model_validate_json(line)
        dispatch = dispatch_envelopes.verify_own(envelope, services.keys, peer_id)
    except ValidationError, dispatch_envelopes.InvalidDispatch:
        raise BadInput("not_our_words") from None
    if dispatch.file:
        if hashlib.sha256(enclosure).hexdigest() != dispatch.file:
            raise BadInput("not_our_words")
        await services.blobs.put(dispatch_envelopes.enclosure_blob(dispatch.file), enclosure)

    def write(conn: Connection) -> None:
        cell = (peer_id, dispatch.cell_id)
        day = vietnam_day(dispatch.at)
        tree = tree_on(conn, day)
        own = body_of_cell(conn, cell, day)
        # The dispatch names the body that issued it, but does not have its id.
        bodies = {tree.bodies[body_id].name: body_id for body_id in tree.chain(own)}
        issuer = ({services.config.name: tree.root} | bodies).get(dispatch.issuer, own)
        store.put_sent(conn, {cell: (issuer, envelope)}, dispatch.at)
        verdicts.mark_undecided_stale(conn, peer_id=peer_id, cell_id=dispatch.cell_id)

    await services.database.write(write)
    return Done()


def verify_reply(conn: Connection, call: Call[Envelope]) -> Dispatch:
    """Verifies that the calling peer signed the reply for us, and returns it. Raises BadInput."""
    peer_id = call.peer_id
    own_id = call.services.keys.installation_id
    try:
        keys = peer_keys.keys_of(conn, peer_id)
        return dispatch_envelopes.verify_dispatch(call.body, peer_id, keys, own_id)
    except dispatch_envelopes.InvalidDispatch:
        raise BadInput("dispatch_unsigned") from None


def _has_subject(conn: Connection, peer_id: str, reply: Dispatch) -> bool:
    if reply.kind == "explanation":
        session = peers.followed_row(conn, peer_id, reply.session_id)
        return bool(session and (session.cell_id, reply.session_id) == (reply.cell_id, reply.about))
    sent = store.find(
        conn, id=reply.about, peer_id=peer_id, cell_id=reply.cell_id, session_id=reply.session_id
    )
    return bool(sent) and dispatch_envelopes.parse_dispatch(sent[0]).kind not in REPLIES
