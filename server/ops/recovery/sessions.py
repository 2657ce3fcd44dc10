"""Recovers a session from the sealed reports and signed documents that the committee returns.

Accepts only data signed by this installation. Every step is idempotent.
"""

from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import timedelta

from server.archive.metadata import retention_schedule
from server.base.texts import in_wording
from server.base.threads import in_thread_pool
from server.base.times import VIETNAM, from_text
from server.documents.issuing.drafting import document_of
from server.documents.issuing.kinds import (
    DISPOSABLE_DOCUMENTS,
    IN_SEALED_REPORT,
    SessionHistory,
    fold_history,
    kind_of,
)
from server.documents.issuing.offline_check import verify_signatures
from server.documents.issuing.queries import issuing, register
from server.documents.issuing.record import Record, Sealed
from server.documents.issuing.search_passages import index_issued
from server.documents.render.html import render_html
from server.documents.reports import queries as reports
from server.documents.reports.bundle import (
    LOG,
    PackageUnusable,
    ReportPackage,
    log_as_jsonl,
    unpack_report,
    verify_report_package,
)
from server.documents.signatures.isolation import signing_queue
from server.federation.cell.reports import package_blob, store_report_files
from server.federation.protocol.models import ReportReceipt, ReportStatus
from server.federation.protocol.recovery_models import HeldSession
from server.ops.recovery import queries
from server.session.log import events as log_events
from server.session.log.chain import Entry
from server.session.log.received import parse_log_entries
from server.session.minutes.numbers import register_years
from server.store.accounts.rulings import rules_of_cell
from server.store.archive import disposals
from server.store.attachment_blobs import attachment_folder
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import outbox, restores
from server.store.meeting import convening, events
from server.verify.malformed import DATA_ERRORS
from voting.errors import VotingError

Fetch = Callable[[str], Awaitable[bytes]]  # a file of the session, by its SHA-256


class NotOurs(Exception):
    """Recovered data was not signed by this installation, or contradicts a local report."""


@dataclass(frozen=True, slots=True)
class _Version:
    data: bytes
    package: ReportPackage


async def recover_report(
    services: CoreServices, committee_id: str, held: HeldSession, fetch: Fetch
) -> bool:
    """Restores a session's log and reports from the committee; False if not needed.

    Raises NotOurs. The worker then continues as after any close: it logs the seal, sends the
    report, gets the same receipt and asks for the decision.
    """
    session_id = held.session_id
    read = services.database.read
    local = await read(events.entries_after, session_id, 0)
    sealed = {
        event.sha256 for event in _events(local) if isinstance(event, log_events.ReportSealed)
    }
    if held.reports[-1] in sealed:
        return False
    if sealed - set(held.reports):
        raise NotOurs
    versions = [
        await in_thread_pool(_verify_report, services, session_id, sha256, await fetch(sha256))
        for sha256 in held.reports
    ]
    entries = await in_thread_pool(parse_log_entries, versions[-1].package.files[LOG])
    state = (await in_thread_pool(fold_history, entries)).state
    common = sum(own.hash == other.hash for own, other in zip(local, entries, strict=False))
    if common < min(len(local), len(entries)):  # the restored server has written on meanwhile
        aside = f"set-aside/{session_id}-{local[-1].hash}.jsonl"
        await services.blobs.put(aside, log_as_jsonl(local[common:]))
    for version in versions:
        number = version.package.manifest.get("version", 1)
        await services.blobs.put(package_blob(session_id, number), version.data)
    files = await store_report_files(services, session_id, number, versions[-1].package)
    logged = {document.id for document in state.documents}
    for document in await read(convening.documents, session_id, None):
        if document.id not in logged:  # it was withdrawn, and so destroyed, after the backup
            await services.blobs.clear(attachment_folder(document.id))
            await services.database.write(convening.delete_document, document.id)

    def write(conn: Connection) -> None:
        queries.put_session(conn, state, services.clock())
        convening.change_session(conn, session_id, {"committee_id": committee_id})
        if common < len(entries):
            queries.replace_log(conn, state, entries, common)
        reports.put_files(conn, session_id, files)
        _put_earlier_deliveries(conn, services, committee_id, entries)
        for event in _events(entries):
            if isinstance(event, log_events.DocumentsNumbered):
                for kind, taken in event.numbers:
                    register.keep(conn, session_id, state.convened.cell_id, event.year, kind, taken)
        restores.mark_recovered(conn, session_id, services.clock())

    await services.database.write(write)
    return True


def _events(entries: Sequence[Entry]) -> list[log_events.Event]:
    """Returns the log's events about the numbering and delivery of reports."""
    types = (
        log_events.DocumentsNumbered,
        log_events.ReportSealed,
        log_events.ReportReceived,
        log_events.ReportReviewed,
    )
    names = {cls.TYPE for cls in types}
    return [entry.logged().event for entry in entries if entry.type in names and entry.body]


def _verify_report(services: CoreServices, session_id: str, sha256: str, data: bytes) -> _Version:
    try:
        package = unpack_report(data)
        verify_report_package(package, services.keys.public_keys)
    except (PackageUnusable, VotingError):
        raise NotOurs from None
    if (package.sha256, package.manifest["session"]) != (sha256, session_id):
        raise NotOurs
    return _Version(data, package)


def _put_earlier_deliveries(
    conn: Connection,
    services: CoreServices,
    committee_id: str,
    entries: Sequence[Entry],
) -> None:
    """Rebuilds the outbox rows of earlier report versions from logged receipts and reviews."""
    session_id = entries[0].session
    logged = _events(entries)
    receipts = {
        event.sha256: event for event in logged if isinstance(event, log_events.ReportReceived)
    }
    reviews = {
        event.sha256: event for event in logged if isinstance(event, log_events.ReportReviewed)
    }
    queries.forget_reports(conn, session_id)
    for version, (sha256, logged_receipt) in enumerate(receipts.items(), 1):
        message_id = services.new_id()
        review = reviews.get(sha256)
        ids = {"session_id": session_id, "sha256": sha256}
        receipt = ReportReceipt.model_validate(log_events.to_data(logged_receipt) | ids)
        queued = min(from_text(logged_receipt.received_at), services.clock() - timedelta(seconds=1))
        about = message_id, committee_id, "report", session_id, queued
        outbox.queue(conn, *about, sha256=sha256, blob=package_blob(session_id, version))
        outbox.acknowledge(conn, message_id, receipt.model_dump_json())
        outbox.finish(conn, message_id)
        if review:
            status = ReportStatus.model_validate(log_events.to_data(review) | ids)
            reports.put_review(conn, message_id, status.model_dump_json())


async def recover_documents(services: CoreServices, held: HeldSession, fetch: Fetch) -> int:
    """Restores a session's missing signed documents and returns their count. Raises NotOurs."""
    session_id = held.session_id
    read = services.database.read
    known = {row.sha256 for row in await read(issuing.versions, issuing.OURS, session_id)}
    if not (missing := [sha256 for sha256 in held.documents if sha256 not in known]):
        return 0
    history = await in_thread_pool(fold_history, await read(events.entries_after, session_id, 0))
    count = 0
    for sha256 in missing:
        sealed, _, pdf = (await fetch(sha256)).partition(b"\n")
        record = await in_thread_pool(_verify_document, services, session_id, sealed, pdf)
        if await read(_is_wanted, services, history, record):
            for form, data in (await _other_forms(services, history, record)).items():
                await services.blobs.put(record.blob_name(form), data)
            await services.blobs.put(record.blob_name(), pdf)
            row = record.columns(issuing.OURS, sealed.decode()) | await _state(
                services, record, pdf
            )
            await services.database.write(_put_document, history, record, row)
            count += 1
        await services.database.write(_keep_number, history, record)
    return count


def _verify_document(services: CoreServices, session_id: str, sealed: bytes, pdf: bytes) -> Record:
    try:
        signed = Sealed.model_validate_json(sealed)
        record = Record.from_signed_json(sealed)
        own = any(key.verify(signed.record, signed.signature) for key in services.keys.public_keys)
    except (ValueError, VotingError):
        raise NotOurs from None
    if not (own and record.session == session_id and record.matches_pdf(pdf)):
        raise NotOurs
    return record


def _is_wanted(
    conn: Connection, services: CoreServices, history: SessionHistory, record: Record
) -> bool:
    """Returns whether a signed document that the committee sent back should be restored.

    It should not if it is already fully signed here, was destroyed or has expired.
    """
    for row in issuing.versions(conn, issuing.OURS, record.session):
        if (row.name, row.version) == (record.name, record.version):
            return Record.from_signed_json(row.sealed).next_signer is not None
    if record.name not in DISPOSABLE_DOCUMENTS:
        return True
    today = services.clock().astimezone(VIETNAM).date()
    rules = rules_of_cell(conn, history.state.convened.cell_id, today)
    terms = retention_schedule(rules, history.state.starts_at)
    expired = any(term.kind == "documents" and term.until and term.until < today for term in terms)
    return not expired and not disposals.destroyed(conn, record.session, "documents")


async def _other_forms(
    services: CoreServices, history: SessionHistory, record: Record
) -> dict[str, bytes]:
    """Rebuilds a document's HTML and DOCX versions, which the committee does not store."""
    if record.name not in IN_SEALED_REPORT:
        return await in_thread_pool(_render, history, record)
    data = await services.blobs.get(package_blob(record.session, record.version))
    return {"html": (await in_thread_pool(unpack_report, data)).files[f"{record.name}.html"]}


def _render(history: SessionHistory, record: Record) -> dict[str, bytes]:
    from server.documents.render.docx import render_docx

    with suppress(*DATA_ERRORS), in_wording(history.state.convened.wording):
        document = document_of(record, history)
        return {"html": render_html(document), "docx": render_docx(document, record.issued_at)}
    return {}


async def _state(services: CoreServices, record: Record, pdf: bytes) -> dict[str, object]:
    """Returns a recovered document's status columns, scheduling a time stamp renewal."""
    now = services.clock()
    settings = services.config.signing
    checks = await signing_queue(
        verify_signatures, record, pdf, now, settings.trust_dir, True, settings.revocation_cache
    )
    renew_at = now if settings.stamp_url else now + timedelta(days=365)
    findings = [{"level": check.level, "sentence": check.sentence} for check in checks]
    return {"findings": findings, "look_at": renew_at, "send_at": None, "received_at": now}


def _put_document(
    conn: Connection, history: SessionHistory, record: Record, values: dict[str, object]
) -> None:
    rows = issuing.versions(conn, issuing.OURS, record.session)
    old = next((r for r in rows if (r.name, r.version) == (record.name, record.version)), None)
    issuing.put(conn, old, values)
    if record.name not in IN_SEALED_REPORT:
        draft = issuing.drafts(conn, record.session).get(record.name)
        revision = draft.revision if draft else 0
        issuing.put_draft(conn, record.session, record.name, revision, record.texts)
        queries.number_draft(conn, record.session, record.name, record.number)
    index_issued(conn, issuing.OURS, record.session, history, record.name)


def _keep_number(conn: Connection, history: SessionHistory, record: Record) -> None:
    """Registers a recovered document's number, unless the session's log already has it."""
    kind = "notice" if record.name == "summons" else kind_of(record.name)
    if record.number and kind not in dict(history.state.numbers):
        cell_id = history.state.convened.cell_id
        rules = rules_of_cell(conn, cell_id, record.issued_at.astimezone(VIETNAM).date())
        year = register_years(rules, record.issued_at)[0]
        register.keep(conn, record.session, cell_id, year, kind, record.number)
