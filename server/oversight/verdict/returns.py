"""Checks a corrected report against what this committee wrote when returning it. Pure."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from server.base.times import from_text
from server.federation.protocol.statements import review
from server.session.law.report import unanswered_parts
from server.verify.chain import VerifiedEntry
from server.verify.files.enclosed import payloads_of
from server.verify.findings import Finding, finding
from voting.signing import PublicKey


def check_returned_reports(
    log: Sequence[VerifiedEntry], notes: Mapping[str, str], own_keys: Sequence[PublicKey]
) -> Iterator[Finding]:
    """Checks that a corrected report answers and truly quotes the committee's objections.

    `notes` are keyed by report SHA-256. An earlier note signed by `own_keys` is valid too.
    """
    keys_by_id = {key.key_id: key for key in own_keys}
    if corrections := payloads_of(log, "report-corrected"):
        last_correction = corrections[-1]
        objections = notes.get(last_correction["corrects"], "")
        for section in unanswered_parts(objections, last_correction["text"]):
            yield finding("committee_report.unanswered", section=section)
    for entry in log:
        if entry.type != "report-reviewed" or entry.data is None:
            continue
        if _is_signed_by_us(entry.session, entry.data, keys_by_id):
            continue
        our_note = notes.get(entry.data["sha256"])
        if our_note is None:
            yield finding("committee_report.return_unknown", line=entry.seq)
        elif our_note != entry.data["note"]:
            yield finding("committee_report.return_misquoted", line=entry.seq, true=our_note)


def _is_signed_by_us(
    session_id: str, data: Mapping[str, Any], keys_by_id: Mapping[str, PublicKey]
) -> bool:
    """Checks if a logged review has a valid signature by one of this committee's keys."""
    review_fields = (data["sha256"], data["state"], data["note"])
    key = keys_by_id.get(data["key_id"])
    if key is None:
        return False
    statement = review(session_id, *review_fields, from_text(data["reviewed_at"]))
    return key.verify(statement, data["signature"])
