"""Verifies a signed PDF against its metadata record, without a server or network."""

from collections.abc import Sequence
from datetime import datetime
from pathlib import Path

from server.base.times import stamp_vi
from server.documents.issuing.record import (
    Record,
    fault_finding,
    of_document,
    passing_findings,
    signature_findings,
)
from server.documents.signatures import isolation
from server.documents.signatures.messages import SignatureFault, ValidSignature
from server.verify.files.enclosed import CLOCKS_DIFFER
from server.verify.findings import Finding, finding
from voting.errors import VotingError


def verify_signatures(
    record: Record,
    pdf: bytes,
    now: datetime,
    trust_dir: Path | None,
    server_key: bool = True,
    revocation_cache: Path | None = None,
) -> list[Finding]:
    """Verifies the signatures against the record. Blocks about a second on a subprocess.

    It uses the network only with a `revocation_cache`, which `chibo verify` never gives.
    """
    if not record.matches_pdf(pdf):
        return [finding("issuing.other_file")]
    try:
        expected = record.signature_expectations(now, trust_dir, revocation_cache)
        valid = isolation.verify_pdf(pdf, expected).signatures if record.signed else ()
    except SignatureFault as fault:
        return [fault_finding(fault)]
    missing = [
        finding(
            "issuing.signature_missing" if turn < record.signed else "issuing.waits",
            name=signer.name,
        )
        for turn, signer in enumerate(record.signers)
        if turn >= len(valid)
    ]
    findings = _back_dated(record, valid) or signature_findings(valid, server_key)
    return [*findings, *passing_findings(record), *record.name_findings(), *missing]


def _back_dated(record: Record, valid: Sequence[ValidSignature]) -> list[Finding]:
    """Returns a finding if a signature's timestamp predates the document or an earlier signature.

    Backdating would make a revoked certificate good again. Against an outside authority's timestamp
    the cell's clock may be wrong, so that finding is only "unchecked".
    """
    before = record.issued_at
    one_clock = not any(signature.stamp_independent for signature in valid)
    for signature in valid:
        at = datetime.fromisoformat(signature.at)
        if at < before - CLOCKS_DIFFER:
            key = "issuing.back_dated" if one_clock else "issuing.stamp_early"
            return [finding(key, name=signature.name, at=stamp_vi(at))]
        before = max(before, at)
    return []


def verify_signed_document(
    sealed: bytes, pdf: bytes, now: datetime, trust_dir: Path | None = None
) -> list[Finding]:
    """Verifies a PDF's signatures against its metadata, whose signature the caller must check."""
    try:
        record = Record.from_signed_json(sealed)
        findings = verify_signatures(record, pdf, now, trust_dir)
    except ValueError, VotingError:
        return [finding("issuing.broken", sentence=SignatureFault("unreadable").sentence)]
    return [of_document(record.title, record.version, check) for check in findings]
