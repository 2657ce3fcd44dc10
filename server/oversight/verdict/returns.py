"""Checks a corrected report against what this committee wrote when returning it. Pure."""

from collections.abc import Iterator, Mapping, Sequence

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
    by_id = {key.key_id: key for key in own_keys}
    for correction in payloads_of(log, "report-corrected")[-1:]:
        for name in unanswered_parts(notes.get(correction["corrects"], ""), correction["text"]):
            yield finding("committee_report.unanswered", section=name)
    for entry in log:
        if entry.type != "report-reviewed" or entry.data is None:
            continue
        data = entry.data
        review_fields = (data["sha256"], data["state"], data["note"])
        key = by_id.get(data["key_id"])
        if key is not None:
            statement = review(entry.session, *review_fields, from_text(data["reviewed_at"]))
            if key.verify(statement, data["signature"]):
                continue
        stored = notes.get(data["sha256"])
        if stored is None:
            yield finding("committee_report.return_unknown", line=entry.seq)
        elif stored != data["note"]:
            yield finding("committee_report.return_misquoted", line=entry.seq, true=stored)
