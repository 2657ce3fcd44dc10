"""Committee handlers for a session's signed documents, chapters, resolutions and tally sheets."""

import base64
from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime

from starlette.responses import Response

from server.accounts.access import audit_log
from server.base.errors import BadInput, Conflict, NotFound, Refused, Unavailable
from server.base.interface_text import InterfaceText
from server.base.model import Done, Model
from server.base.threads import in_thread_pool
from server.documents.issuing import files, listing
from server.documents.issuing.kinds import (
    DISPOSABLE_DOCUMENTS,
    REQUIRED_DOCUMENTS,
    SessionHistory,
    fold_history,
    issuable_names,
    kind_of,
    title_of,
)
from server.documents.issuing.models import IssuedDocuments
from server.documents.issuing.queries import issuing
from server.documents.issuing.record import Record, Sealed
from server.documents.issuing.search_passages import index_issued
from server.documents.issuing.session_documents import DocumentVersion
from server.documents.issuing.writing import within_limits
from server.federation.committee import dossiers
from server.federation.committee.chunks import read_upload
from server.federation.committee.corrections import version_of
from server.federation.committee.document_check import entries_of, verify_received_document
from server.federation.committee.inbox import load_received_package
from server.http.call import Call
from server.oversight.verdict.readers import for_reader
from server.oversight.verdict.stored import current_verdict
from server.recordings.chapters import Chapters, chapters_of
from server.session.log.state import State
from server.session.view.draft_models import DraftShown, DraftTextShown
from server.session.view.drafts import drafts_view, version_view
from server.store.archive import disposals
from server.store.blob_inventory import repair
from server.store.database import Connection
from server.store.federation import peer_keys, peers, verdicts
from server.store.federation.peers import ReceivedReport
from server.store.tables.documents import IssuedDocumentRow
from server.store.tables.oversight import InboxRow
from server.verify.counting.recount import recount_lines
from server.verify.malformed import DATA_ERRORS
from server.verify.source import LOG, Unreadable, lines_of
from voting.signing import PublicKey

MAX_RECORD_BYTES = 512 << 10
MAX_FILES = 300  # of one session, renewed ones included


async def take_issued(call: Call) -> Done:
    """Stores a signed document from a cell, to be verified later. Idempotent.

    The upload is one line with the signed record, then the PDF. A stored PDF may only be extended.
    """
    services = call.services
    peer_id = call.peer_id
    read = services.database.read
    signed_json, _, pdf = (await read_upload(call)).partition(b"\n")
    record = await in_thread_pool(
        _verify_record, signed_json, pdf, await read(peer_keys.keys_of, peer_id), call.now
    )
    report = await _require_report(call, record)
    if record.name in DISPOSABLE_DOCUMENTS:
        disposal = await read(disposals.get_disposal, record.session, "documents")
        if disposal.destroyed:
            return Done()  # its retention period has ended here
    rows = await read(issuing.versions, peer_id, record.session)
    old = _among(rows, record.name, str(record.version))
    if old is not None:
        if await repair(services, record.blob_name(), pdf):
            await services.database.write(verdicts.mark_stale, peer_id, record.session)
        had = await files.read_issued_blob(
            services, Record.from_signed_json(old.sealed).blob_name()
        )
        if had.startswith(pdf):
            return Done()
        if not pdf.startswith(had):
            raise Conflict("issued_differs")
    if sum(row.attempts for row in rows) >= MAX_FILES:
        raise Conflict("issued_too_many")
    await services.blobs.put(record.blob_name(), pdf)
    values = record.columns(peer_id, signed_json.decode()) | {"findings": [], "look_at": call.now}
    if old:
        values["attempts"] = old.attempts + 1
    else:
        values |= {"attempts": 1, "received_at": call.now}
    history = None  # the document is stored even if the log cannot be read
    with suppress(Refused):
        history = await received_history(call, report)

    def keep(conn: Connection) -> None:
        if not issuing.put(conn, old, values):
            raise Unavailable("peer_busy")
        index_issued(conn, peer_id, record.session, history, record.name)

    await services.database.write(keep)
    return Done()


def _verify_record(sealed: bytes, pdf: bytes, keys: Sequence[str], now: datetime) -> Record:
    try:
        signed_record = Sealed.model_validate_json(sealed[:MAX_RECORD_BYTES])
        record = Record.from_signed_json(sealed)
        signed = any(
            PublicKey.from_text(key).verify(signed_record.record, signed_record.signature)
            for key in keys
        )
        record.signature_expectations(now, None)
        known = bool(title_of(record.name)) and abs(record.issued_at.year - now.year) < 200
    except DATA_ERRORS:
        raise BadInput("issued_unusable") from None
    short = len(sealed) <= MAX_RECORD_BYTES and all(
        within_limits(*field) for field in record.texts.items()
    )
    if not (signed and known and short and record.matches_pdf(pdf)) or record.next_signer:
        raise BadInput("issued_unusable")
    return record


async def _require_report(call: Call, record: Record) -> InboxRow:
    """Returns the report that a document is verified against. Raises Conflict until it arrives."""
    services = call.services
    sender = call.peer_id
    report = await services.database.read(peers.inbox_row, sender, record.session)
    if report is None:
        raise Conflict("issued_before_report")
    if record.name == "addendum":
        package = await load_received_package(services, report.blob)
        if version_of(package.manifest) < record.version:
            raise Conflict("issued_before_report")
    return report


async def received_history(call: Call, report: InboxRow | ReceivedReport) -> SessionHistory:
    package = await load_received_package(call.services, report.blob)
    try:
        return await in_thread_pool(lambda: fold_history(entries_of(package)))
    except DATA_ERRORS:
        raise Conflict("issued_no_log") from None


async def list_chapters(call: Call) -> Chapters:
    """Lists the roll call, agenda items, votes and incidents of a reported session."""
    report = await dossiers.access_dossier(call)
    package = await load_received_package(call.services, report.blob)
    verdict = await current_verdict(call.services, report, call.services.web_bundle)
    answers = (await for_reader(call, report.session_id, verdict)).answers
    points = answers.points if answers else ()
    try:
        log = await in_thread_pool(lambda: [entry.logged() for entry in entries_of(package)])
        return Chapters(chapters=await in_thread_pool(chapters_of, report.session_id, log, points))
    except DATA_ERRORS:
        raise Conflict("chapters_unreadable") from None


def _among(rows: Sequence[IssuedDocumentRow], name: str, version: str) -> IssuedDocumentRow | None:
    return next((row for row in rows if (row.name, str(row.version)) == (name, version)), None)


async def _received_versions(call: Call) -> tuple[ReceivedReport, Sequence[IssuedDocumentRow]]:
    report = await dossiers.access_dossier(call)
    return report, await call.services.database.read(
        issuing.versions, report.peer_id, report.session_id
    )


async def list_received(call: Call) -> IssuedDocuments:
    """Lists a session's received documents with their check results, and the missing ones."""
    report, rows = await _received_versions(call)
    base = f"/api/officer/sessions/{report.session_id}"
    received: dict[str, list[DocumentVersion]] = {}
    for row in rows:
        received.setdefault(row.name, []).append(DocumentVersion.from_row(row))
    try:
        history = await received_history(call, report)
    except Conflict:
        if not received:
            raise
        documents = [listing.listing_without_log(*pair, base) for pair in received.items()]
        return IssuedDocuments(title="", due_at=None, overdue=False, documents=documents)
    required = [name for name in issuable_names(history) if name in REQUIRED_DOCUMENTS]
    documents = [
        listing.document_listing(history, name, received.get(name, []), base)
        for name in dict.fromkeys([*required, *received])
    ]
    return listing.session_listing(history, documents, call.now)


async def _requested_version(call: Call) -> IssuedDocumentRow:
    row = _among((await _received_versions(call))[1], call.path["name"], call.path["version"])
    if row is None:
        raise NotFound
    return row


async def check_again(call: Call) -> IssuedDocuments:
    """Verifies a received document again, for example after a root certificate was added."""
    await verify_received_document(call.services, await _requested_version(call))
    return await list_received(call)


async def read_received(call: Call) -> Response:
    record = Record.from_signed_json((await _requested_version(call)).sealed)
    data = await files.read_issued_blob(call.services, record.blob_name())
    if not record.matches_pdf(data):
        raise Unavailable("issued_missing")
    await audit_log.log_access_once(call, "read", about=f"{kind_of(record.name)}.pdf")
    return files.issued_file_response(files.version_file_name(record, "pdf"), data)


class ReceivedResolution(Model):
    draft: DraftShown  # its last version, which is the voted one if it was adopted
    changes: list[DraftTextShown]  # from version 2 on, with only the rows that each changed


class ReceivedResolutions(Model):
    resolutions: list[ReceivedResolution]


async def list_resolutions(call: Call) -> ReceivedResolutions:
    history = await received_history(call, await dossiers.access_dossier(call))
    try:
        return await in_thread_pool(_resolutions, history.state)
    except DATA_ERRORS:
        raise Conflict("issued_no_log") from None


def _resolutions(state: State) -> ReceivedResolutions:
    resolutions = []
    for shown in drafts_view(state):
        draft = state.drafts[shown.id]
        later = range(2, shown.version + 1)
        changes = [_changed_rows(version_view(state, draft, number)) for number in later]
        resolutions.append(ReceivedResolution(draft=shown, changes=changes))
    return ReceivedResolutions(resolutions=resolutions)


def _changed_rows(text: DraftTextShown) -> DraftTextShown:
    parts = [row for row in text.parts if row.change != "kept" or row.moved or row.old_label]
    tasks = [row for row in text.tasks if row.change != "kept" or row.moved]
    return text.model_copy(update={"parts": parts, "tasks": tasks})


class TallySheet(Model):
    seq: int  # of the announcement
    text: str
    figures: list[InterfaceText]  # as counted again
    jpeg: str  # base64


class TallySheets(Model):
    sheets: list[TallySheet]


async def list_sheets(call: Call) -> TallySheets:
    row = await dossiers.access_dossier(call)
    log = (await load_received_package(call.services, row.blob)).files.get(LOG, b"")
    if b"sheet-photographed" not in log:
        return TallySheets(sheets=[])
    try:
        results = await in_thread_pool(recount_lines, lines_of(log))
    except Unreadable as error:
        raise Conflict("tally_sheets_unreadable", why=error.sentence) from None
    await audit_log.log_access_once(call, "read", about="tally-sheets")
    return TallySheets(
        sheets=[
            TallySheet(
                seq=count.seq,
                text=count.text,
                figures=list(count.told),
                jpeg=base64.b64encode(count.photo).decode(),
            )
            for count in results
            if count.photo
        ]
    )
