"""Drafts and signs a Party body's monthly summary: current statistics and edited text."""

import re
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
    loaded = load_months(conn, body_id, month, today)
    if not loaded[0].exists(body_id):
        raise Conflict("summary_no_body")
    if body_id in loaded[0].remote:
        raise Conflict("summary_elsewhere")
    body = loaded[0].tree.bodies[body_id]
    last = loaded[0].newest_summary(body_id)
    figures = load_figures(conn, loaded, body_id)
    written = queries.written(conn, body_id, month)
    proposed = _proposed(conn, body, last, figures.counts)
    tree = tree_on(conn, today)
    content = SummaryContent(
        body_id=body_id,
        body_name=shorten(body.name, MAX_NAME),
        level=body.level,
        upper_name=shorten(upper_name(conn, tree, tree.heir(body_id)), MAX_NAME),
        month=month,
        day=today,
        version=min(last.version + 1, MAX_VERSIONS) if last else 1,
        signer=shorten(signer, MAX_NAME),
        text=SummaryText.model_validate(proposed.model_dump() | written),
        figures=figures,
    )
    return Draft(content, proposed, revision_of(written), last)


def _proposed(
    conn: Connection, body: Body, last: StoredSummary | None, counts: MonthCounts
) -> SummaryText:
    """Proposes a summary's text and document number. A correction keeps its earlier number."""
    before = queries.find(conn, body_id=body.id)
    firsts = [summary.number for summary in before if summary.version == 1]
    suffix = say(f"monthly.suffix.{'province' if body.level == 'province' else 'committee'}")
    parts = re.fullmatch(r"([0-9]{1,6})(\D.{0,20})", firsts[-1] if firsts else "")
    following = f"{int(parts[1]) + 1:02d}{parts[2]}" if parts else f"{len(firsts) + 1:02d}{suffix}"
    return SummaryText.model_validate(
        {
            "number": last.number if last else following,
            "position": before[-1].position if before else "officer",
            "assessment": proposed_assessment(counts),
            "proposals": proposed_proposals(counts),
        }
    )


def save_text(conn: Connection, draft: Draft, text: SummaryText, revision: str | None) -> None:
    """Saves the summary's edited fields. Unedited ones stay generated from the statistics."""
    body_id = draft.content.body_id
    month = draft.content.month
    queries.lock(conn, body_id)
    require_revision(revision, revision_of(queries.written(conn, body_id, month)))
    changed = {name: value for name, value in text if value != getattr(draft.proposed, name)}
    queries.write(conn, body_id, month, changed)


def require_signable(conn: Connection, draft: Draft) -> None:
    """Raises Conflict if the draft cannot be signed. Call again when storing the summary."""
    content = draft.content
    if draft.is_unchanged:
        raise Conflict("summary_unchanged")
    if draft.last and draft.last.version >= MAX_VERSIONS:
        raise Conflict("summary_too_many", most=MAX_VERSIONS)
    if not content.text.number:
        raise Conflict("summary_no_number")
    signed = queries.find(conn, body_id=content.body_id)
    last = next((row.id for row in reversed(signed) if row.month == content.month), None)
    if last != (draft.last.id if draft.last else None):
        raise Conflict("summary_changed")
    others = (row for row in signed if row.month != content.month)
    if any(
        (row.number, row.month[:4]) == (content.text.number, content.month[:4]) for row in others
    ):
        raise Conflict("summary_number_taken", number=content.text.number)


async def sign_draft(
    services: CoreServices, actor: Actor, draft: Draft, by: SoftwareKey | Pkcs11Token | bytes
) -> None:
    """Signs and stores a monthly summary, or accepts a PDF signed elsewhere. Raises Refused."""
    content = draft.content
    authority = CertificateAuthority(services.keys)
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
