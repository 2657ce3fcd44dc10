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
from server.meeting.convening.queries import item_texts
from server.ops.recovery import queries
from server.session.log import events as log_events
from server.session.log.chain import Entry
from server.session.log.received import parse_log_entries
from server.session.log.state import State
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
    services: CoreServices, committee_id: str, held_session: HeldSession, fetch: Fetch
) -> bool:
    """Restores a session's log and reports from the committee; False if not needed.

    Raises NotOurs. The worker then continues as after any close: it logs the seal, sends the
    report, gets the same receipt and asks for the decision.
    """
    session_id = held_session.session_id
    database = services.database
    local_entries = await database.read(events.entries_after, session_id, 0)
    sealed_hashes = {
        event.sha256
        for event in _events(local_entries)
        if isinstance(event, log_events.ReportSealed)
    }
    if held_session.reports[-1] in sealed_hashes:
        return False
    if sealed_hashes - set(held_session.reports):
        raise NotOurs
    versions = [
        await in_thread_pool(_verify_report, services, session_id, sha256, await fetch(sha256))
        for sha256 in held_session.reports
    ]
    entries = await in_thread_pool(parse_log_entries, versions[-1].package.files[LOG])
    state = (await in_thread_pool(fold_history, entries)).state
    common_count = sum(
        own.hash == other.hash for own, other in zip(local_entries, entries, strict=False)
    )
    if common_count < min(len(local_entries), len(entries)):
        # The restored server has appended entries of its own meanwhile.
        blob_name = f"set-aside/{session_id}-{local_entries[-1].hash}.jsonl"
        await services.blobs.put(blob_name, log_as_jsonl(local_entries[common_count:]))
    for version in versions:
        number = version.package.manifest.get("version", 1)
        await services.blobs.put(package_blob(session_id, number), version.data)
    files = await store_report_files(services, session_id, number, versions[-1].package)
    await _delete_withdrawn_attachments(services, session_id, state)

    def write(conn: Connection) -> None:
        queries.put_session(conn, state, services.clock())
        convening.change_session(conn, session_id, {"committee_id": committee_id})
        if common_count < len(entries):
            queries.replace_log(conn, state, entries, common_count)
        item_texts.delete_unlogged_texts(conn, state)
        reports.put_files(conn, session_id, files)
        _put_earlier_deliveries(conn, services, committee_id, entries)
        _register_logged_numbers(conn, state, entries)
        restores.mark_recovered(conn, session_id, services.clock())

    await database.write(write)
    return True


async def _delete_withdrawn_attachments(
    services: CoreServices, session_id: str, state: State
) -> None:
    """Deletes the attachments that the log lacks: they were withdrawn after the backup."""
    logged_ids = {document.id for document in state.documents}
    for document in await services.database.read(convening.documents, session_id, None):
        if document.id not in logged_ids:
            await services.blobs.clear(attachment_folder(document.id))
            await services.database.write(convening.delete_document, document.id)


def _register_logged_numbers(conn: Connection, state: State, entries: Sequence[Entry]) -> None:
    for event in _events(entries):
        if isinstance(event, log_events.DocumentsNumbered):
            for kind, number in event.numbers:
                register.keep(conn, state.session, state.convened.cell_id, event.year, kind, number)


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
    except PackageUnusable, VotingError:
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
    logged_events = _events(entries)
    receipts = {
        event.sha256: event
        for event in logged_events
        if isinstance(event, log_events.ReportReceived)
    }
    reviews = {
        event.sha256: event
        for event in logged_events
        if isinstance(event, log_events.ReportReviewed)
    }
    queries.forget_reports(conn, session_id)
    for version, (sha256, logged_receipt) in enumerate(receipts.items(), 1):
        message_id = services.new_id()
        review = reviews.get(sha256)
        ids = {"session_id": session_id, "sha256": sha256}
        receipt = ReportReceipt.model_validate(log_events.to_data(logged_receipt) | ids)
        queued_at = min(
            from_text(logged_receipt.received_at), services.clock() - timedelta(seconds=1)
        )
        outbox.queue(
            conn,
            message_id,
            committee_id,
            "report",
            session_id,
            queued_at,
            sha256=sha256,
            blob=package_blob(session_id, version),
        )
        outbox.acknowledge(conn, message_id, receipt.model_dump_json())
        outbox.finish(conn, message_id)
        if review:
            status = ReportStatus.model_validate(log_events.to_data(review) | ids)
            reports.put_review(conn, message_id, status.model_dump_json())


async def recover_documents(services: CoreServices, held_session: HeldSession, fetch: Fetch) -> int:
    """Restores a session's missing signed documents and returns their count. Raises NotOurs."""
    session_id = held_session.session_id
    database = services.database
    local_hashes = {
        row.sha256 for row in await database.read(issuing.versions, issuing.OURS, session_id)
    }
    if not (
        missing_hashes := [
            sha256 for sha256 in held_session.documents if sha256 not in local_hashes
        ]
    ):
        return 0
    history = await in_thread_pool(
        fold_history, await database.read(events.entries_after, session_id, 0)
    )
    count = 0
    for sha256 in missing_hashes:
        signed_json, _, pdf = (await fetch(sha256)).partition(b"\n")
        record = await in_thread_pool(_verify_document, services, session_id, signed_json, pdf)
        if await database.read(_is_wanted, services, history, record):
            for form, data in (await _other_forms(services, history, record)).items():
                await services.blobs.put(record.blob_name(form), data)
            await services.blobs.put(record.blob_name(), pdf)
            row = record.columns(issuing.OURS, signed_json.decode())
            row = row | await _status_columns(services, record, pdf)
            await database.write(_put_document, history, record, row)
            count += 1
        await database.write(_keep_number, history, record)
    return count


def _verify_document(
    services: CoreServices, session_id: str, signed_json: bytes, pdf: bytes
) -> Record:
    try:
        envelope = Sealed.model_validate_json(signed_json)
        record = Record.from_signed_json(signed_json)
        is_signed_by_us = any(
            key.verify(envelope.record, envelope.signature) for key in services.keys.public_keys
        )
    except ValueError, VotingError:
        raise NotOurs from None
    if not (is_signed_by_us and record.session == session_id and record.matches_pdf(pdf)):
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
    has_expired = any(
        term.kind == "documents" and term.until and term.until < today for term in terms
    )
    return not has_expired and not disposals.destroyed(conn, record.session, "documents")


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


async def _status_columns(services: CoreServices, record: Record, pdf: bytes) -> dict[str, object]:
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
    existing_row = next(
        (r for r in rows if (r.name, r.version) == (record.name, record.version)), None
    )
    issuing.put(conn, existing_row, values)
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
