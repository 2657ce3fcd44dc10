"""Signs the draft of a monthly summary, and stores it with all its files."""

from server.base.threads import in_thread_pool
from server.documents.issuing.record import signature_findings
from server.documents.issuing.signing import as_http_refusal
from server.documents.signatures import isolation
from server.documents.signatures.authority import CertificateAuthority
from server.documents.signatures.messages import Pkcs11Token, SignatureFault, SoftwareKey
from server.oversight.monthly_summaries import files, queries
from server.oversight.monthly_summaries.calendar import month_vi
from server.oversight.monthly_summaries.drafting import Draft, require_signable
from server.oversight.monthly_summaries.record import SummaryRecord, seal, sha256_of
from server.store.caller import Actor
from server.store.core import CoreServices
from server.store.database import Connection
from voting.signing import to_base64url


async def sign_draft(
    services: CoreServices, actor: Actor, draft: Draft, by: SoftwareKey | Pkcs11Token | bytes
) -> None:
    """Signs and stores a monthly summary, or accepts a PDF signed elsewhere. Raises Refused."""
    content, authority = draft.content, CertificateAuthority(services.keys)
    pdf = await in_thread_pool(files.render, content, "pdf")
    expected = files.expectations(services, content, len(pdf), authority.certificate, actor.now)
    stamping = authority.timestamp_source(services.config.signing.stamp_url, actor.now)
    try:
        if not isinstance(by, bytes):
            done = await isolation.signing_queue(isolation.sign_pdf, pdf, expected, stamping, 0, by)
        elif by.startswith(pdf):
            done = await isolation.signing_queue(isolation.timestamp_pdf, by, expected, stamping, 0)
        else:
            raise SignatureFault("other_file")
    except SignatureFault as fault:
        raise as_http_refusal(fault) from None
    record = SummaryRecord(
        content=content,
        signed_at=max(actor.now, draft.last.signed_at) if draft.last else actor.now,
        pdf_sha256=sha256_of(done.pdf),
        unsigned_size=len(pdf),
        authority=to_base64url(authority.certificate),
    )
    envelope = seal(record, services.keys.seal)
    await files.store_files(services, envelope, content, done.pdf)
    row = files.row_of(envelope, record, signature_findings(done.signatures, by_body=True))

    def keep(conn: Connection) -> None:
        queries.lock(conn, content.body_id)
        require_signable(conn, draft)
        queries.add(conn, row | {"peer_id": "", "received_by": ""})
        actor.audit(conn, "summary.sign", f"{content.body_name}: {month_vi(content.month)}")

    await services.database.write(keep)
