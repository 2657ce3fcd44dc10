"""Checks the cryptography of every secret vote on devices: key, ballots, sum, shares, result.

`box_votes` checks what the log alone can show. Each counted box gets one finding that says what
was checked, and what could not be.
"""

import hashlib
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime

from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding, Findings, box_code, finding
from server.verify.log.amendments import names_of
from server.verify.log.box_reader import CELL, COMMITTEE, LoggedBox, logged_boxes
from server.verify.log.paper_ballots import sheet_of
from server.verify.log.session import VIETNAM
from server.verify.log.vote_history import short_title
from server.verify.malformed import REFUSALS
from server.verify.recording.destruction import months_after
from voting import belenios
from voting.errors import BoxInvalid
from voting.rules import rules_of_log
from voting.signing import PublicKey

MAX_REMEMBERED = 10_000
# Only ballots of this form, a classification of members, are destroyed without approval. Any
# question may be one of discipline or confidence.
EXPIRING_FORM = "classes"
_WHOSE = {CELL: phrase("box_proofs.cell"), COMMITTEE: phrase("box_proofs.committee")}
_WITHOUT_BALLOTS = phrase("box_proofs.without_ballots")
# Digests of the ballots that were found to give their sum. A verdict is computed at every view.
_ADDED_UP: set[str] = set()


@dataclass(frozen=True, slots=True)
class BallotDestruction:
    """A keeper's record that it destroyed ballots of a session."""

    at: datetime
    automatic: bool  # they expired; otherwise two people approved the destruction of all


@dataclass(frozen=True, slots=True)
class BoxEvidence:
    """The ballots and server keys, from outside the log, for verifying encrypted votes.

    `proved_on_arrival`: the ballots are from this server's own store, which takes none whose
    proofs fail.
    """

    ballots: Mapping[str, str] = field(default_factory=dict)  # by hash
    cell: Sequence[PublicKey] = ()
    committee: Sequence[PublicKey] = ()
    destructions: Sequence[BallotDestruction] = ()
    proved_on_arrival: bool = False


def check_boxes(log: Sequence[VerifiedEntry], evidence: BoxEvidence, findings: Findings) -> None:
    of_boxes = [entry for entry in log if entry.type.startswith("box-")]
    if not of_boxes or any(entry.data is None for entry in (log[0], *of_boxes)):
        return  # destroyed entries are named with the recount
    try:
        for box in logged_boxes(log):
            if box.keyed:
                findings.found += _findings(log, box, evidence)
    except REFUSALS:
        findings.add("box_proofs.malformed")


def _findings(log: Sequence[VerifiedEntry], box: LoggedBox, evidence: BoxEvidence) -> list[Finding]:
    checks = _all_or_faults([*_signatures(box, evidence), *proof_findings(log, box, evidence)])
    title = short_title(box.title)
    titled = (
        finding(f"box_proofs.{check.level}", box.seq, title=title, what=check.sentence)
        for check in checks
    )
    return [replace(check, code=box_code(box.motion)) for check in titled]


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
    return _all_or_faults([*_count_faults(box, election), *_ballots(log, box, election, evidence)])


def _all_or_faults(findings: list[Finding]) -> list[Finding]:
    """Returns only the broken findings if there are any, else all of them."""
    return [check for check in findings if check.level == "broken"] or findings


def _signatures(box: LoggedBox, evidence: BoxEvidence) -> Iterator[Finding]:
    """Verifies both servers' signatures on the box's key and on their decryption shares."""
    signed = [(box.key_statement(box.keyed, sig), sig) for sig in box.keyed["signatures"]]
    signed += [(box.share_statement(sig), sig) for sig in box.opened_by]
    own = {key.key_id for key in evidence.cell}
    for trustee, keys in ((CELL, evidence.cell), (COMMITTEE, evidence.committee)):
        theirs = [(statement, sig) for statement, sig in signed if sig["trustee"] == trustee]
        known = {key.key_id: key for key in keys}
        whose = _WHOSE[trustee]
        if trustee == COMMITTEE and any(sig["device"] in own for _, sig in theirs):
            yield finding("box_proofs.cell_has_both")
        elif any(sig["device"] not in known for _, sig in theirs):
            yield finding("box_proofs.unknown_key", server=whose)
        elif not all(known[sig["device"]].verify(it, sig["signature"]) for it, sig in theirs):
            yield finding("box_proofs.wrong_signature", server=whose)


def _count_faults(box: LoggedBox, election: belenios.Box) -> Iterator[Finding]:
    """Yields faults in decrypting the encrypted sum to the logged result and tally sheet."""
    count = box.count
    returned = len(box.counted)
    try:
        result = belenios.result(election, count["tally"], box.shares, returned)
    except BoxInvalid:
        yield finding("box_proofs.wrong_share")
        return
    sheet = sheet_of(count["sheet"])
    if result != count["result"]:
        yield finding("box_proofs.wrong_result")
    elif sheet != belenios.sheet(box.slip, result, sheet.issued, returned):
        yield finding("box_proofs.wrong_count")


def _ballots(
    log: Sequence[VerifiedEntry], box: LoggedBox, election: belenios.Box, evidence: BoxEvidence
) -> Iterator[Finding]:
    """Verifies that the counted ballots are present, valid, and add up to the encrypted sum."""
    if not any(digest in evidence.ballots for _, digest in box.counted):
        yield _absent(log, box, evidence.destructions)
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
    when = phrase("box_proofs.on_arrival") if evidence.proved_on_arrival else ""
    yield finding("box_proofs.adds_up", count=len(texts), when=when)


def _sum_faults(
    box: LoggedBox,
    election: belenios.Box,
    texts: Mapping[str, str],
    names: Mapping[str, str],
    proved: bool,
) -> list[Finding]:
    """Returns faults in the ballots' proofs and sum. `texts` are hash-checked, by voter."""
    claimed = [(digest, box.credentials.get(digest)) for _, digest in box.counted]
    whole = repr((proved, election.election, box.count["tally"], claimed))
    if (memo := hashlib.sha256(whole.encode()).hexdigest()) in _ADDED_UP:
        return []
    faults = []
    for person, digest in box.counted:
        text = texts[person]
        name = names[person]
        try:
            used = belenios.credential_of(text) if proved else belenios.check_ballot(election, text)
        except BoxInvalid:
            faults.append(finding("box_proofs.ballot_invalid", person=name))
            continue
        if used != box.credentials.get(digest):
            faults.append(finding("box_proofs.wrong_credential", person=name))
    if faults:
        return faults
    try:
        if belenios.add_up(election, texts.values()) != box.count["tally"]:
            return [finding("box_proofs.wrong_sum")]
    except BoxInvalid:
        return [finding("box_proofs.copied")]
    if len(_ADDED_UP) >= MAX_REMEMBERED:
        _ADDED_UP.clear()
    _ADDED_UP.add(memo)
    return []


def _absent(
    log: Sequence[VerifiedEntry], box: LoggedBox, destructions: Sequence[BallotDestruction]
) -> Finding:
    """Calls missing ballots destroyed only if that is on record. Their age shows nothing."""
    times = [record.at for record in destructions if not record.automatic or _may_expire(log, box)]
    if not times:
        return finding("box_proofs.absent", limit=_WITHOUT_BALLOTS)
    day = min(times).astimezone(VIETNAM).date()
    last = _last_day(log, box)
    key = "box_proofs.destroyed" if day > last else "box_proofs.destroyed_early"
    return finding(key, day=f"{day:%d/%m/%Y}", last=f"{last:%d/%m/%Y}", limit=_WITHOUT_BALLOTS)


def _may_expire(log: Sequence[VerifiedEntry], box: LoggedBox) -> bool:
    """Whether the record of an automatic destruction is about this box.

    In a session without a classification, it is from a release up to 0.5.0, which destroyed all.
    """
    forms = {other.slip.form for other in logged_boxes(log) if other.count}
    return box.slip.form == EXPIRING_FORM or EXPIRING_FORM not in forms


def _last_day(log: Sequence[VerifiedEntry], box: LoggedBox) -> date:
    """Returns the last day on which the ballots must be retained, by the log's rules."""
    stated = [
        entry.data["rules"]
        for entry in log
        if entry.type in ("convened", "rescheduled") and entry.data and entry.data.get("rules")
    ]
    months = rules_of_log(stated[-1]).number("archive.ballots_months")
    return months_after(log[box.seq - 1].time, months)
