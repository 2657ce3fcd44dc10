"""Receives signed monthly summaries from lower committees."""

from collections.abc import Collection
from datetime import datetime, timedelta

from server.base.errors import BadInput, Conflict, Forbidden, NotFound, Unavailable
from server.base.months import month_number
from server.base.threads import in_thread_pool
from server.base.times import to_millisecond, vietnam_day
from server.documents.issuing.record import fault_finding, signature_findings
from server.documents.issuing.signature_status import SERVER_KEY
from server.documents.signatures import isolation
from server.documents.signatures.messages import INCONCLUSIVE_CODES, SignatureFault
from server.federation.committee.chunks import read_upload
from server.http.call import Call
from server.oversight.monthly_summaries import files, queries
from server.oversight.monthly_summaries.figures import count, first_day, midnight
from server.oversight.monthly_summaries.record import (
    MAX_VERSIONS,
    SummaryReceipt,
    SummaryRecord,
    id_of,
    is_signed_by,
    receipt_statement,
    sha256_of,
    summary_statement,
)
from server.store.accounts.rulings import rules_on
from server.store.federation import peer_keys, peers
from server.store.federation.dispatch_models import Envelope
from server.verify.findings import Finding, finding
from voting.errors import VotingError
from voting.signing import from_base64url

MAX_SUMMARY_BYTES = 32 << 20
MAX_SESSIONS = 40_000
CLOCK_TOLERANCE = timedelta(days=1)


async def receive_summary(call: Call) -> SummaryReceipt:
    """Stores a lower committee's monthly summary and returns a signed receipt. Idempotent.

    The upload is one line with the signed record, followed by the PDF.
    """
    services = call.services
    sender = call.peer_id
    read = services.database.read
    record_line, _, pdf = (await read_upload(call)).partition(b"\n")
    keys = await read(peer_keys.keys_of, sender)
    peer = await read(peers.peer_by_id, sender)
    envelope, record = await in_thread_pool(_parse_and_verify, record_line, pdf, keys, call.now)
    content = record.content
    summary_id = id_of(envelope)
    if peer is None or not peer.body_id or content.body_id != sender:
        raise Forbidden("summary_of_another")
    month_summaries = await read(
        lambda conn: queries.find(conn, peer_id=sender, month=content.month)
    )
    if summary_id not in {summary.id for summary in month_summaries}:
        if len(month_summaries) >= MAX_VERSIONS:
            raise Conflict("summary_too_many", most=MAX_VERSIONS)
        row = files.row_of(envelope, record, await _findings(call, record, pdf, peer.body_id))
        await files.store_files(services, envelope, content, pdf)
        row |= {"body_id": peer.body_id, "peer_id": sender, "received_by": ""}
        await services.database.write(queries.add, row | {"received_at": to_millisecond(call.now)})
    stored_summary = await read(queries.get, summary_id)
    if stored_summary is None or stored_summary.received_at is None:
        raise NotFound
    signature = services.keys.seal.sign(receipt_statement(summary_id, stored_summary.received_at))
    return SummaryReceipt(
        id=summary_id, received_at=stored_summary.received_at, signature=signature
    )


def _parse_and_verify(
    record_line: bytes, pdf: bytes, keys: Collection[str], now: datetime
) -> tuple[Envelope, SummaryRecord]:
    """Parses a received summary. Raises BadInput if its signature, PDF hash or sums are wrong."""
    try:
        envelope = Envelope.model_validate_json(record_line)
        trusted_keys = {envelope.spki}.intersection(keys)
        if not is_signed_by(trusted_keys, summary_statement(id_of(envelope)), envelope.signature):
            raise BadInput("summary_unusable")
        record = SummaryRecord.model_validate_json(envelope.body)
        from_base64url(record.authority)
    except ValueError, VotingError:
        raise BadInput("summary_unusable") from None
    month = record.content.month
    figures = record.content.figures
    days = [session.day for cell in figures.cells for session in cell.sessions]
    is_consistent = (
        record.pdf_sha256 == sha256_of(pdf)
        and record.unsigned_size < len(pdf)
        and midnight(first_day(month)) <= record.signed_at <= now + CLOCK_TOLERANCE
        and len(days) <= MAX_SESSIONS
        and all(abs(month_number(day) - month_number(month)) <= 1 for day in days)
        and figures.counts == count(figures.cells, figures.counts.bodies_missing)
    )
    if not is_consistent:
        raise BadInput("summary_unusable")
    return envelope, record


async def _findings(call: Call, record: SummaryRecord, pdf: bytes, body_id: str) -> list[Finding]:
    """Checks a received summary PDF's signature, and that its pages match the signed data.

    Raises BadInput for a false signature. Inconclusive checks are returned as findings.
    """
    services = call.services
    size = record.unsigned_size
    authority = from_base64url(record.authority)
    expectations = files.expectations(services, record.content, size, authority, call.now)
    rules = await services.database.read(rules_on, vietnam_day(call.now), body_id)
    try:
        signatures = (
            await isolation.signing_queue(isolation.verify_pdf, pdf, expectations)
        ).signatures
    except SignatureFault as fault:
        if fault.code == "failed":
            raise Unavailable("peer_busy") from None
        if fault.code not in INCONCLUSIVE_CODES:
            raise BadInput("summary_unusable") from None
        findings = [fault_finding(fault)]
    else:
        if not signatures:
            raise BadInput("summary_unusable")
        findings = signature_findings(signatures, rules.flag(SERVER_KEY), by_body=True)
    if await in_thread_pool(files.render, record.content, "pdf") != pdf[:size]:
        findings.append(finding("issuing.pages_differ"))
    return findings
