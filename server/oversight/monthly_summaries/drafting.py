"""Drafts and signs a Party body's monthly summary: current statistics and edited text."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from server.base.errors import Conflict
from server.base.months import month_vi
from server.base.revisions import require_revision, revision_of
from server.base.texts import say
from server.base.threads import in_thread_pool
from server.base.tree import Body, Tree
from server.base.user_text import shorten
from server.documents.issuing.record import signature_findings
from server.documents.issuing.signing import as_http_refusal
from server.documents.signatures import isolation
from server.documents.signatures.authority import CertificateAuthority
from server.documents.signatures.messages import Pkcs11Token, SignatureFault, SoftwareKey
from server.oversight.monthly_summaries import files, queries
from server.oversight.monthly_summaries.document import proposed_assessment, proposed_proposals
from server.oversight.monthly_summaries.figures import MAX_NAME, MonthCounts
from server.oversight.monthly_summaries.loading import load_figures, load_months
from server.oversight.monthly_summaries.queries import StoredSummary
from server.oversight.monthly_summaries.record import (
    MAX_VERSIONS,
    SummaryContent,
    SummaryRecord,
    SummaryText,
    seal,
    sha256_of,
)
from server.store.bodies.tree import tree_on
from server.store.caller import Actor
from server.store.core import CoreServices
from server.store.database import Connection
from server.store.federation import peers
from voting.signing import to_base64url

DOCUMENT_NUMBER = re.compile(r"(?P<serial>[0-9]{1,6})(?P<suffix>\D.{0,20})")


@dataclass(frozen=True, slots=True)
class Draft:
    """An unsigned monthly summary. `content` is what would be signed now."""

    content: SummaryContent
    proposed: SummaryText
    revision: str
    last: StoredSummary | None  # the version that it would replace

    @property
    def is_unchanged(self) -> bool:
        return self.last is not None and self.last.digest == self.content.digest


def upper_name(conn: Connection, tree: Tree, body_id: str) -> str:
    """Returns the name of the Party body that receives this one's summaries, or ''."""
    if body_id == tree.root:
        return next((peer.name for peer in peers.higher_committees(conn)), "")
    return tree.bodies[tree.chain(body_id)[1]].name


def load_draft(conn: Connection, body_id: str, month: str, today: date, signer: str) -> Draft:
    """Builds a month's draft summary. Raises Conflict for a nonexistent or remote Party body."""
    months = load_months(conn, body_id, month, today)
    report_month = months[0]
    if not report_month.exists(body_id):
        raise Conflict("summary_no_body")
    if body_id in report_month.remote:
        raise Conflict("summary_elsewhere")
    body = report_month.tree.bodies[body_id]
    last_summary = report_month.newest_summary(body_id)
    figures = load_figures(conn, months, body_id)
    edited_fields = queries.written(conn, body_id, month)
    proposed_text = _propose_text(conn, body, last_summary, figures.counts)
    tree = tree_on(conn, today)
    content = SummaryContent(
        body_id=body_id,
        body_name=shorten(body.name, MAX_NAME),
        level=body.level,
        upper_name=shorten(upper_name(conn, tree, tree.heir(body_id)), MAX_NAME),
        month=month,
        day=today,
        version=min(last_summary.version + 1, MAX_VERSIONS) if last_summary else 1,
        signer=shorten(signer, MAX_NAME),
        text=SummaryText.model_validate(proposed_text.model_dump() | edited_fields),
        figures=figures,
    )
    return Draft(content, proposed_text, revision_of(edited_fields), last_summary)


def _propose_text(
    conn: Connection, body: Body, last_summary: StoredSummary | None, counts: MonthCounts
) -> SummaryText:
    """Proposes a summary's text and document number. A correction keeps its earlier number."""
    earlier_summaries = queries.find(conn, body_id=body.id)
    return SummaryText.model_validate(
        {
            "number": last_summary.number
            if last_summary
            else _next_number(body, earlier_summaries),
            "position": earlier_summaries[-1].position if earlier_summaries else "officer",
            "assessment": proposed_assessment(counts),
            "proposals": proposed_proposals(counts),
        }
    )


def _next_number(body: Body, earlier_summaries: Sequence[StoredSummary]) -> str:
    """Continues the Party body's numbering: "07-BC/ĐU" is followed by "08-BC/ĐU".

    If the last number has no such form, the summaries are counted instead.
    """
    numbers = [summary.number for summary in earlier_summaries if summary.version == 1]
    if numbers and (match := DOCUMENT_NUMBER.fullmatch(numbers[-1])):
        return f"{int(match['serial']) + 1:02d}{match['suffix']}"
    suffix = say(f"monthly.suffix.{'province' if body.level == 'province' else 'committee'}")
    return f"{len(numbers) + 1:02d}{suffix}"


def save_text(conn: Connection, draft: Draft, text: SummaryText, revision: str | None) -> None:
    """Saves the summary's edited fields. Unedited ones stay generated from the statistics."""
    body_id = draft.content.body_id
    month = draft.content.month
    queries.lock(conn, body_id)
    require_revision(revision, revision_of(queries.written(conn, body_id, month)))
    edited_fields = {name: value for name, value in text if value != getattr(draft.proposed, name)}
    queries.write(conn, body_id, month, edited_fields)


def require_signable(conn: Connection, draft: Draft) -> None:
    """Raises Conflict if the draft cannot be signed. Call again when storing the summary."""
    content = draft.content
    if draft.is_unchanged:
        raise Conflict("summary_unchanged")
    if draft.last and draft.last.version >= MAX_VERSIONS:
        raise Conflict("summary_too_many", most=MAX_VERSIONS)
    if not content.text.number:
        raise Conflict("summary_no_number")
    summaries = queries.find(conn, body_id=content.body_id)
    last_id = next((row.id for row in reversed(summaries) if row.month == content.month), None)
    if last_id != (draft.last.id if draft.last else None):
        raise Conflict("summary_changed")
    year = content.month[:4]
    taken_numbers = {
        row.number for row in summaries if row.month != content.month and row.month[:4] == year
    }
    if content.text.number in taken_numbers:
        raise Conflict("summary_number_taken", number=content.text.number)


async def sign_draft(
    services: CoreServices,
    actor: Actor,
    draft: Draft,
    key_or_pdf: SoftwareKey | Pkcs11Token | bytes,
) -> None:
    """Signs and stores a monthly summary, or accepts a PDF signed elsewhere. Raises Refused."""
    content = draft.content
    authority = CertificateAuthority(services.keys)
    pdf = await in_thread_pool(files.render, content, "pdf")
    expectations = files.expectations(services, content, len(pdf), authority.certificate, actor.now)
    stamp_source = authority.timestamp_source(services.config.signing.stamp_url, actor.now)
    try:
        if not isinstance(key_or_pdf, bytes):
            result = await isolation.signing_queue(
                isolation.sign_pdf, pdf, expectations, stamp_source, 0, key_or_pdf
            )
        elif key_or_pdf.startswith(pdf):
            result = await isolation.signing_queue(
                isolation.timestamp_pdf, key_or_pdf, expectations, stamp_source, 0
            )
        else:
            raise SignatureFault("other_file")
    except SignatureFault as fault:
        raise as_http_refusal(fault) from None
    record = SummaryRecord(
        content=content,
        signed_at=max(actor.now, draft.last.signed_at) if draft.last else actor.now,
        pdf_sha256=sha256_of(result.pdf),
        unsigned_size=len(pdf),
        authority=to_base64url(authority.certificate),
    )
    envelope = seal(record, services.keys.seal)
    await files.store_files(services, envelope, content, result.pdf)
    row = files.row_of(envelope, record, signature_findings(result.signatures, by_body=True))

    def keep(conn: Connection) -> None:
        queries.lock(conn, content.body_id)
        require_signable(conn, draft)
        queries.add(conn, row | {"peer_id": "", "received_by": ""})
        actor.audit(conn, "summary.sign", f"{content.body_name}: {month_vi(content.month)}")

    await services.database.write(keep)
