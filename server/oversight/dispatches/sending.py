"""HTTP handlers with which officers send cells signed documents, permits and remarks."""

import hashlib
from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from starlette.requests import Request

from server.accounts.access import queries as access_log
from server.accounts.identity.passkeys import page_origin
from server.accounts.identity.queries import factors
from server.accounts.identity.queries.factors import AccountPasskey
from server.base import passkey_checks
from server.base.access_scope import Cell
from server.base.errors import BadInput, Conflict, Forbidden, NotFound, TooLarge
from server.base.model import Done
from server.federation.committee import dossiers
from server.http.authorise import require_step_up
from server.http.call import Call
from server.meeting.convening.attachments import parse_upload, preview_upload, read_paper
from server.meeting.convening.previews import Preview, destroy_confirmed
from server.oversight.dispatches import permits
from server.oversight.dispatches.referrals import open_petitions
from server.oversight.dispatches.sender import Sender
from server.store.accounts import assignments
from server.store.blobs import BlobMissing
from server.store.database import Connection
from server.store.federation import dispatch_envelopes, dispatch_models, peers
from server.store.federation import dispatches as store
from server.store.federation.dispatch_envelopes import challenge_of
from server.store.federation.dispatch_models import PersonalSignature, SigningQuestion
from server.store.tables.oversight import InboxRow
from voting.signing import to_base64url

MAX_ENCLOSURE_BYTES = 10 * 1024 * 1024  # bytes: a cell has two minutes to fetch it
MOMENT_MARGIN = timedelta(days=1)  # a recording begins in the waiting room, and by another clock


async def list_tasks(call: Call) -> dispatch_models.DeskTasks:
    def read(conn: Connection) -> dispatch_models.DeskTasks:
        scope = assignments.access_scope(conn, call.account_id, call.actor.today)
        return dispatch_models.DeskTasks(
            tasks=[
                dispatch_models.DeskTask.from_row(row) for row in store.awaiting_answer(conn, scope)
            ]
        )

    return await call.services.database.read(read)


async def list_cells(call: Call) -> dispatch_models.Addressees:
    return await call.services.database.read(lambda conn: Sender(conn, call).addressees())


async def list_of_cell(call: Call) -> dispatch_models.Threads:
    def read(conn: Connection) -> dispatch_models.Threads:
        # Dispatches about a session are read in its dossier, where each access is logged.
        return dispatch_models.Threads(
            threads=dispatch_envelopes.build_threads(store.find(conn, **call.path, session_id=""))
        )

    return await call.services.database.read(read)


async def list_of_session(call: Call) -> dispatch_models.Threads:
    row = await dossiers.access_dossier(call)
    return await call.services.database.read(_session_threads, row, call.actor.today)


def _session_threads(conn: Connection, row: InboxRow, today: date) -> dispatch_models.Threads:
    threads = dispatch_envelopes.build_threads(store.find(conn, session_id=row.session_id))
    answered = {thread.dispatch.about for thread in threads}
    return dispatch_models.Threads(
        threads=threads, petitions=open_petitions(conn, row, answered, today)
    )


async def preview_enclosure(call: Call) -> Preview:
    assert isinstance(call.request, Request)
    async with parse_upload(call.request) as upload:
        return await preview_upload(call, upload)


async def upload_enclosure(call: Call) -> dispatch_models.Enclosure:
    """Validates and stores a dispatch's attachment: a PDF, photographs or a confirmed preview."""
    assert isinstance(call.request, Request)
    async with parse_upload(call.request) as upload:
        pdf = (await read_paper(call, upload)).pdf
    if upload.preview and len(pdf) > MAX_ENCLOSURE_BYTES:
        raise TooLarge(limit=f"{MAX_ENCLOSURE_BYTES >> 20} MB")
    sha256 = hashlib.sha256(pdf).hexdigest()
    await call.services.blobs.put(dispatch_envelopes.enclosure_blob(sha256), pdf)
    if upload.preview:
        await destroy_confirmed(call, upload.preview)
    return dispatch_models.Enclosure(sha256=sha256)


async def send(call: Call[dispatch_models.SendBody]) -> Done:
    """Sends a dispatch, permit or revocation to all the chosen cells, atomically."""
    body = call.body
    await _require_complete(call, body)
    fields = body.model_dump(exclude={"cells", "bodies", "signed_on"})
    if body.kind == "permit" and body.signed_on:
        fields["signed_on"] = body.signed_on

    def write(conn: Connection) -> None:
        sender = Sender(conn, call)
        on_permit = body.kind in ("permit", "revocation")
        if on_permit and not all(cell.cell_id for cell in body.cells):
            raise BadInput("dispatch_committee_permit")
        to = sender.address(body.cells, body.bodies, committees=not on_permit)
        if body.kind == "permit":
            permits.issue(conn, sender, to, fields)
        elif body.kind == "revocation":
            permits.revoke(conn, sender, to, body.number, body.text)
        else:
            sender.send(to, **fields)

    await call.services.database.write(write)
    return Done()


async def _require_complete(call: Call, body: dispatch_models.SendBody) -> None:
    if not body.title:
        raise BadInput("dispatch_empty")
    if body.kind == "permit":
        if len(body.number) < 2 or body.until is None or body.until < call.actor.today:
            raise BadInput("dispatch_permit")
        if body.signed_on and body.signed_on > call.actor.today:
            raise BadInput("document_in_future")
        await require_step_up(call.services, call.principal, call.now)
    if body.kind == "revocation":
        await require_step_up(call.services, call.principal, call.now)
    if body.kind == "paper" and not body.file:
        raise BadInput("dispatch_file")
    await require_uploaded(call, body.file)


async def require_uploaded(call: Call, sha256: str) -> None:
    """Raises BadInput if an enclosure is named that is not stored."""
    if sha256:
        try:
            await call.services.blobs.get(dispatch_envelopes.enclosure_blob(sha256))
        except BlobMissing:
            raise BadInput("dispatch_file") from None


async def send_remark(call: Call[dispatch_models.RemarkBody]) -> dispatch_models.Threads:
    """Sends a cell a finding, petition answer or conclusion about a session's report."""
    body = call.body
    row = await dossiers.access_dossier(call)
    if body.kind == "conclusion" and body.credential is None:  # a passkey is a second factor
        await require_step_up(call.services, call.principal, call.now)

    def write(conn: Connection) -> dispatch_models.Threads:
        fields = _remark(conn, row, body)
        if body.kind == "conclusion" and body.credential is not None:
            fields["personal"] = signature(conn, call, fields, body.credential)
        queue_dispatch(conn, call, (row.peer_id, fields["cell_id"]), **fields)
        return _session_threads(conn, row, call.actor.today)

    return await call.services.database.write(write)


async def ask_signature(call: Call[dispatch_models.RemarkBody]) -> dispatch_models.SigningQuestion:
    """Returns the passkey challenge with which an officer signs a conclusion."""
    row = await dossiers.access_dossier(call)

    def read(conn: Connection) -> dispatch_models.SigningQuestion:
        if call.body.kind != "conclusion":
            return dispatch_models.SigningQuestion(options=None)
        return signing_question(conn, call, _remark(conn, row, call.body))

    return await call.services.database.read(read)


def _remark(conn: Connection, row: InboxRow, body: dispatch_models.RemarkBody) -> dict[str, Any]:
    """Validates an officer's remark on a session and returns the fields of its dispatch."""
    if not body.text:
        raise BadInput("dispatch_empty")
    session_id = row.session_id
    session = peers.followed_row(conn, row.peer_id, session_id)
    assert session is not None
    first, last = session.starts_at - MOMENT_MARGIN, row.received_at + MOMENT_MARGIN
    if body.moment and not first <= body.moment <= last:
        raise BadInput("dispatch_moment")
    fields = body.model_dump(include={"kind", "text", "moment"}) | {"cell_id": session.cell_id}
    fields |= {"session_id": session_id, "title": session.title, "report": row.sha256}
    if body.kind == "conclusion":
        fields["rests_on"] = _grounds(conn, session_id, body.seen)
    if body.kind == "petition_answer":
        if (petition := store.petitions(conn, session_id).get(body.petition)) is None:
            raise NotFound
        fields |= {"about": body.petition, "title": petition}
    return fields


def _grounds(conn: Connection, session_id: str, seen: list[str]) -> dict[str, str]:
    """Returns the hashes of the officer's findings and cell's replies behind a conclusion.

    Raises Conflict if the author has not seen one, such as an answer that has just arrived.
    """
    digests = {
        dispatch_envelopes.parse_dispatch(row).id: dispatch_envelopes.digest([row.body])
        for kind in ("finding", "answer", "explanation")
        for row in store.find(conn, session_id=session_id, kind=kind)
    }
    if digests.keys() - set(seen):
        raise Conflict("dispatch_unseen")
    return digests


def queue_dispatch(conn: Connection, call: Call, cell: Cell, **fields: Any) -> bool:
    """Queues a signed dispatch from the caller to one cell. Returns False if already sent."""
    sender = Sender(conn, call, cell)
    return bool(sender.send({cell: sender.body_for(cell)}, **fields))


def _passkeys(conn: Connection, call: Call) -> list[AccountPasskey]:
    host = passkey_checks.host_of(page_origin(call))
    passkeys = factors.passkeys(conn, call.account_id)
    return [passkey for passkey in passkeys if passkey.host == host]


def _challenge(conn: Connection, call: Call, text: Mapping[str, Any]) -> bytes:
    by = access_log.name_of(conn, call.account_id)
    return challenge_of({**text, "by": by, "sender": call.services.keys.installation_id}, call.now)


def signing_question(conn: Connection, call: Call, fields: Mapping[str, Any]) -> SigningQuestion:
    if not (ids := [passkey.credential_id for passkey in _passkeys(conn, call)]):
        return SigningQuestion(options=None)
    challenge = _challenge(conn, call, fields)
    return SigningQuestion(
        options=passkey_checks.request_options(page_origin(call), challenge, ids)
    )


def signature(
    conn: Connection, call: Call, fields: Mapping[str, Any], credential: dict[str, Any]
) -> PersonalSignature:
    """Verifies an officer's passkey signature over these fields, made today. Raises Forbidden."""
    origin = page_origin(call)
    challenge = _challenge(conn, call, fields)
    for row in _passkeys(conn, call):
        if row.credential_id != credential.get("id"):
            continue
        used = passkey_checks.check_assertion(
            credential, challenge, origin, row.host, row.public_key
        )
        if used is not None and factors.advance_passkey_counter(conn, row.id, used):
            own = factors.confirmed(conn, row.account_id)
            return PersonalSignature(
                public_key=to_base64url(row.public_key),
                key_since=next(factor.created_at for factor in own if factor.id == row.id),
                origin=origin,
                credential=credential,
            )
    raise Forbidden("personal_signature")
