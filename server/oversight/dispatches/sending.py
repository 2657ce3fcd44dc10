"""HTTP handlers with which officers send cells signed documents, permits and remarks."""

import hashlib
from datetime import date, timedelta

from starlette.requests import Request

from server.base.access_scope import Cell
from server.base.errors import BadInput, Conflict, NotFound, TooLarge
from server.base.model import Done
from server.federation.committee import dossiers
from server.http.authorise import require_step_up
from server.http.call import Call
from server.meeting.convening.attachments import parse_upload, preview_upload, read_paper
from server.meeting.convening.previews import Preview, destroy_confirmed
from server.oversight.dispatches import permits
from server.oversight.dispatches.content import Content
from server.oversight.dispatches.personal_signatures import signing_question, verify_signature
from server.oversight.dispatches.referrals import open_petitions
from server.oversight.dispatches.sender import Sender
from server.store.accounts import assignments
from server.store.blobs import BlobMissing
from server.store.database import Connection
from server.store.federation import dispatch_envelopes, dispatch_models, peers
from server.store.federation import dispatches as store
from server.store.tables.oversight import InboxRow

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
    content = Content(
        kind=body.kind,
        title=body.title,
        text=body.text,
        number=body.number,
        until=body.until,
        file=body.file,
    )
    if body.kind == "permit" and body.signed_on:
        content["signed_on"] = body.signed_on

    def write(conn: Connection) -> None:
        sender = Sender(conn, call)
        concerns_permit = body.kind in ("permit", "revocation")
        if concerns_permit and not all(cell.cell_id for cell in body.cells):
            raise BadInput("dispatch_committee_permit")
        to = sender.address(body.cells, body.bodies, committees=not concerns_permit)
        if body.kind == "permit":
            permits.issue(conn, sender, to, content)
        elif body.kind == "revocation":
            permits.revoke(conn, sender, to, body.number, body.text)
        else:
            sender.send(to, content)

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
        cell, content = _remark(conn, row, body)
        if body.kind == "conclusion" and body.credential is not None:
            content["personal"] = verify_signature(conn, call, cell, content, body.credential)
        queue_dispatch(conn, call, cell, content)
        return _session_threads(conn, row, call.actor.today)

    return await call.services.database.write(write)


async def ask_signature(call: Call[dispatch_models.RemarkBody]) -> dispatch_models.SigningQuestion:
    """Returns the passkey challenge with which an officer signs a conclusion."""
    row = await dossiers.access_dossier(call)

    def read(conn: Connection) -> dispatch_models.SigningQuestion:
        if call.body.kind != "conclusion":
            return dispatch_models.SigningQuestion(options=None)
        cell, content = _remark(conn, row, call.body)
        return signing_question(conn, call, cell, content)

    return await call.services.database.read(read)


def _remark(
    conn: Connection, row: InboxRow, body: dispatch_models.RemarkBody
) -> tuple[Cell, Content]:
    """Validates an officer's remark on a session. Returns the cell and what to send it."""
    if not body.text:
        raise BadInput("dispatch_empty")
    session = peers.followed_row(conn, row.peer_id, row.session_id)
    assert session is not None
    earliest = session.starts_at - MOMENT_MARGIN
    latest = row.received_at + MOMENT_MARGIN
    if body.moment and not earliest <= body.moment <= latest:
        raise BadInput("dispatch_moment")
    content = Content(
        kind=body.kind,
        title=session.title,
        text=body.text,
        moment=body.moment,
        session_id=row.session_id,
        report=row.sha256,
    )
    if body.kind == "conclusion":
        content["rests_on"] = _grounds(conn, row.session_id, body.seen)
    if body.kind == "petition_answer":
        petition = store.petitions(conn, row.session_id).get(body.petition)
        if petition is None:
            raise NotFound
        content["about"] = body.petition
        content["title"] = petition
    return (row.peer_id, session.cell_id), content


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


def queue_dispatch(conn: Connection, call: Call, cell: Cell, content: Content) -> None:
    """Queues a signed dispatch from the caller to one cell, unless it was sent today."""
    sender = Sender(conn, call, cell)
    sender.send({cell: sender.body_for(cell)}, content)
