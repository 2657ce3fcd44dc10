"""Checks the cryptography of every secret vote on devices: key, ballots, sum, shares, result.

A box is the encrypted ballot box of one vote. The module `box_votes` checks what the log alone
can show. Here each counted box gets a finding that says what was checked and what could not be.
"""

import hashlib
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from typing import Any, NamedTuple

from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding, Findings, box_code, finding
from server.verify.log.amendments import names_of
from server.verify.log.box_reader import CELL, COMMITTEE, LoggedBox, logged_boxes
from server.verify.log.held_vote import short_title
from server.verify.log.paper_ballots import sheet_of
from server.verify.log.session import VIETNAM
from server.verify.malformed import REFUSALS
from server.verify.recording.destruction import months_after
from voting import belenios
from voting.errors import BoxInvalid
from voting.rules import rules_of_log
from voting.signing import PublicKey

MAX_CACHED_SUMS = 10_000
# Only ballots of this form (the classification of members) are destroyed without approval.
# Other ballots do not expire, because any question may concern discipline or confidence.
EXPIRING_FORM = "classes"
_SERVER_NAMES = {CELL: phrase("box_proofs.cell"), COMMITTEE: phrase("box_proofs.committee")}
_WITHOUT_BALLOTS = phrase("box_proofs.without_ballots")
# A cache of the boxes whose ballots passed `_sum_faults`, by `_cache_key`. The verdict is computed
# each time that somebody views it, and the cache avoids verifying the same proofs again.
_VERIFIED_SUMS: set[str] = set()


@dataclass(frozen=True, slots=True)
class BallotDestruction:
    """The record that a server which stored a session's ballots has destroyed them."""

    at: datetime
    automatic: bool  # True if the ballots expired; False if two people approved destroying all


@dataclass(frozen=True, slots=True)
class BoxEvidence:
    """The ballots and server keys, from outside the log, for verifying encrypted votes.

    `proved_on_arrival` is true if the ballots come from this server's own store. That store refuses
    a ballot whose proofs fail, so the proofs need no second check.
    """

    ballots: Mapping[str, str] = field(default_factory=dict)  # by hash
    cell: Sequence[PublicKey] = ()
    committee: Sequence[PublicKey] = ()
    destructions: Sequence[BallotDestruction] = ()
    proved_on_arrival: bool = False


class _SignedStatement(NamedTuple):
    """A statement about a box, and the log's record of the server that signed it."""

    statement: Mapping[str, Any]
    signer: Mapping[str, Any]  # has the keys "trustee", "device" and "signature"

    def is_valid(self, keys_by_id: Mapping[str, PublicKey]) -> bool:
        key = keys_by_id[self.signer["device"]]
        return key.verify(self.statement, self.signer["signature"])


def check_boxes(log: Sequence[VerifiedEntry], evidence: BoxEvidence, findings: Findings) -> None:
    """Adds the findings on every box in the log that was given an encryption key."""
    box_entries = [entry for entry in log if entry.type.startswith("box-")]
    if not box_entries or any(entry.data is None for entry in (log[0], *box_entries)):
        return  # the recount of the log already reports entries whose content was destroyed
    try:
        for box in logged_boxes(log):
            if box.keyed:
                findings.found += _box_findings(log, box, evidence)
    except REFUSALS:
        findings.add("box_proofs.malformed")


def _box_findings(
    log: Sequence[VerifiedEntry], box: LoggedBox, evidence: BoxEvidence
) -> list[Finding]:
    checks = _faults_or_all(
        [*_signature_faults(box, evidence), *proof_findings(log, box, evidence)]
    )
    title = short_title(box.title)
    titled_checks = (
        finding(f"box_proofs.{check.level}", box.seq, title=title, what=check.sentence)
        for check in checks
    )
    return [replace(check, code=box_code(box.motion)) for check in titled_checks]


def proof_findings(
    log: Sequence[VerifiedEntry], box: LoggedBox, evidence: BoxEvidence
) -> list[Finding]:
    """Verifies an encrypted vote's proofs and count, but not the servers' signatures."""
    try:
        election = box.read()
    except BoxInvalid:
        return [finding("box_proofs.wrong_key")]
    if not box.count:
        return []
    return _faults_or_all(
        [*_count_faults(box, election), *_ballot_findings(log, box, election, evidence)]
    )


def _faults_or_all(findings: list[Finding]) -> list[Finding]:
    """Returns only the broken findings if there are any, else all of them."""
    return [check for check in findings if check.level == "broken"] or findings


def _signature_faults(box: LoggedBox, evidence: BoxEvidence) -> Iterator[Finding]:
    """Verifies both servers' signatures on the box's key and on their decryption shares."""
    statements = [
        _SignedStatement(box.key_statement(box.keyed, signer), signer)
        for signer in box.keyed["signatures"]
    ]
    statements += [
        _SignedStatement(box.share_statement(signer), signer) for signer in box.opened_by
    ]
    cell_key_ids = {key.key_id for key in evidence.cell}
    for trustee, keys in ((CELL, evidence.cell), (COMMITTEE, evidence.committee)):
        trustee_statements = [row for row in statements if row.signer["trustee"] == trustee]
        used_key_ids = {row.signer["device"] for row in trustee_statements}
        keys_by_id = {key.key_id: key for key in keys}
        if trustee == COMMITTEE and used_key_ids & cell_key_ids:
            yield finding("box_proofs.cell_has_both")
        elif used_key_ids - keys_by_id.keys():
            yield finding("box_proofs.unknown_key", server=_SERVER_NAMES[trustee])
        elif not all(row.is_valid(keys_by_id) for row in trustee_statements):
            yield finding("box_proofs.wrong_signature", server=_SERVER_NAMES[trustee])


def _count_faults(box: LoggedBox, election: belenios.Box) -> Iterator[Finding]:
    """Yields faults in decrypting the encrypted sum to the logged result and tally sheet."""
    count = box.count
    ballot_count = len(box.counted)
    try:
        result = belenios.result(election, count["tally"], box.shares, ballot_count)
    except BoxInvalid:
        yield finding("box_proofs.wrong_share")
        return
    sheet = sheet_of(count["sheet"])
    if result != count["result"]:
        yield finding("box_proofs.wrong_result")
    elif sheet != belenios.sheet(box.slip, result, sheet.issued, ballot_count):
        yield finding("box_proofs.wrong_count")


def _ballot_findings(
    log: Sequence[VerifiedEntry], box: LoggedBox, election: belenios.Box, evidence: BoxEvidence
) -> Iterator[Finding]:
    """Verifies that the counted ballots are present, valid, and add up to the encrypted sum."""
    if not any(digest in evidence.ballots for _, digest in box.counted):
        yield _missing_ballots_finding(log, box, evidence.destructions)
        return
    names = names_of(log)
    texts = dict[str, str]()
    for person, digest in box.counted:
        text = evidence.ballots.get(digest)
        if text is None:
            yield finding("box_proofs.ballot_missing", person=names[person])
        elif belenios.digest(text) != digest:
            yield finding("box_proofs.ballot_altered", person=names[person])
        else:
            texts[person] = text
    if len(texts) < len(box.counted):
        return
    if faults := _sum_faults(box, election, texts, names, evidence.proved_on_arrival):
        yield from faults
        return
    arrival_note = phrase("box_proofs.on_arrival") if evidence.proved_on_arrival else ""
    yield finding("box_proofs.adds_up", count=len(texts), when=arrival_note)


def _sum_faults(
    box: LoggedBox,
    election: belenios.Box,
    texts: Mapping[str, str],
    names: Mapping[str, str],
    proved_on_arrival: bool,
) -> list[Finding]:
    """Returns faults in the ballots' proofs and sum.

    `texts` maps each voter to a ballot whose hash the caller has already compared with the log.
    """
    cache_key = _cache_key(box, election, proved_on_arrival)
    if cache_key in _VERIFIED_SUMS:
        return []
    if faults := list(_ballot_faults(box, election, texts, names, proved_on_arrival)):
        return faults
    try:
        if belenios.add_up(election, texts.values()) != box.count["tally"]:
            return [finding("box_proofs.wrong_sum")]
    except BoxInvalid:
        return [finding("box_proofs.copied")]
    if len(_VERIFIED_SUMS) >= MAX_CACHED_SUMS:
        _VERIFIED_SUMS.clear()
    _VERIFIED_SUMS.add(cache_key)
    return []


def _cache_key(box: LoggedBox, election: belenios.Box, proved_on_arrival: bool) -> str:
    """Returns a digest of everything that decides whether `_sum_faults` finds a fault."""
    logged_credentials = [(digest, box.credentials.get(digest)) for _, digest in box.counted]
    inputs = (proved_on_arrival, election.election, box.count["tally"], logged_credentials)
    return hashlib.sha256(repr(inputs).encode()).hexdigest()


def _ballot_faults(
    box: LoggedBox,
    election: belenios.Box,
    texts: Mapping[str, str],
    names: Mapping[str, str],
    proved_on_arrival: bool,
) -> Iterator[Finding]:
    """Yields a fault for each ballot that is invalid or does not use its logged credential."""
    for person, digest in box.counted:
        text = texts[person]
        name = names[person]
        try:
            if proved_on_arrival:
                credential = belenios.credential_of(text)
            else:
                credential = belenios.check_ballot(election, text)
        except BoxInvalid:
            yield finding("box_proofs.ballot_invalid", person=name)
            continue
        if credential != box.credentials.get(digest):
            yield finding("box_proofs.wrong_credential", person=name)


def _missing_ballots_finding(
    log: Sequence[VerifiedEntry], box: LoggedBox, destructions: Sequence[BallotDestruction]
) -> Finding:
    """Returns the finding for a box of which no ballot is available.

    The ballots are reported as destroyed only if a destruction is on record. That they are old
    enough to have expired is no evidence that they were destroyed.
    """
    times = [record.at for record in destructions if not record.automatic or _may_expire(log, box)]
    if not times:
        return finding("box_proofs.absent", limit=_WITHOUT_BALLOTS)
    day = min(times).astimezone(VIETNAM).date()
    last_day = _last_retention_day(log, box)
    key = "box_proofs.destroyed" if day > last_day else "box_proofs.destroyed_early"
    return finding(key, day=f"{day:%d/%m/%Y}", last=f"{last_day:%d/%m/%Y}", limit=_WITHOUT_BALLOTS)


def _may_expire(log: Sequence[VerifiedEntry], box: LoggedBox) -> bool:
    """Whether a record of an automatic destruction applies to this box.

    Normally it applies only to a classification of members. If the session has no classification,
    the record comes from a release up to 0.5.0, in which all ballots expired.
    """
    forms = {other.slip.form for other in logged_boxes(log) if other.count}
    return box.slip.form == EXPIRING_FORM or EXPIRING_FORM not in forms


def _last_retention_day(log: Sequence[VerifiedEntry], box: LoggedBox) -> date:
    """Returns the last day on which the ballots must be retained, by the log's rules."""
    logged_rules = [
        entry.data["rules"]
        for entry in log
        if entry.type in ("convened", "rescheduled") and entry.data and entry.data.get("rules")
    ]
    months = rules_of_log(logged_rules[-1]).number("archive.ballots_months")
    return months_after(log[box.seq - 1].time, months)
