"""Verifies a session's dossier: its signature, its BagIt bag and all its contents.

The result is one of five verdicts. docs/specifications/dossier-format.md specifies the checks.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any, Literal, NamedTuple

from server.verify.answers import Answers
from server.verify.catalogue import phrase
from server.verify.files.bag import PAYLOAD, SEAL, TAG_LIST, SubfolderSource, bag_faults, find_bags
from server.verify.files.box_proofs import BallotDestruction
from server.verify.files.enclosed import (
    CLOCKS_DIFFER,
    EVIDENCE,
    RECEIPTS,
    EnclosureChecker,
    SignatureVerifier,
    metadata_from_log,
    upper_key_ids,
)
from server.verify.files.export import (
    EXPORT,
    KEYS,
    Evidence,
    Judge,
    answers_of,
    check_export,
)
from server.verify.files.fingerprints import (
    KEY_OWNERS,
    compare_fingerprints,
    fingerprint_digits,
    with_successors,
)
from server.verify.findings import Finding, Findings, finding, fingerprint
from server.verify.guard import attempting, checking
from server.verify.log.session import VIETNAM
from server.verify.schema import Shape, one_of, shape_mismatch
from server.verify.source import LOG, Source, Unreadable, read_json
from server.verify.values import ISO_TIME
from server.verify.verdict.answering import own_failures
from voting.signing import PublicKey
from voting.succession import Rotation, successors

FORMAT = "chibo-dossier/1"
_RECORD: Shape = {
    **dict.fromkeys(("purpose", "session", "keeper", "installation"), str),
    "made_at": ISO_TIME,
    "absent": list,
}
BALLOTS = f"{EVIDENCE}ballots/"
_DESTROYED_BALLOTS: Shape = {
    "part": one_of(BALLOTS),
    "reason": one_of("destroyed"),
    "cause": one_of("approved", "expired"),
    "at": ISO_TIME,
}
VerdictCode = Literal["complete", "gaps", "destroyed", "altered", "unknown"]
VERDICT_HEADLINES: Mapping[VerdictCode, str] = {
    "complete": phrase("dossier.complete"),
    "gaps": phrase("dossier.gaps"),
    "destroyed": phrase("dossier.destroyed"),
    "altered": phrase("dossier.altered"),
    "unknown": phrase("dossier.unknown"),
}
_PARTIAL_HEADLINES: Mapping[VerdictCode, str] = {
    "complete": phrase("dossier.complete_in_part"),
    "gaps": phrase("dossier.gaps_in_part"),
}
_ALTERED_BY = {
    "": phrase("dossier.by_anybody"),
    "cell": phrase("dossier.by_cell"),
    "committee": phrase("dossier.by_committee"),
}
_MAX_FAULTS_SHOWN = 3  # among the reasons for the verdict "altered"
_NO_LAW = phrase("dossier.no_law")
_NO_WORDING = phrase("dossier.no_wording")
_NO_SIGNATURES = phrase("dossier.no_signatures")


@dataclass(frozen=True, slots=True)
class Means:
    """Optional inputs for verifying a dossier: extra checkers and trusted key fingerprints."""

    judge: Judge | None = None
    signatures: SignatureVerifier | None = None
    known: Sequence[str] = ()  # fingerprints and hashes that the reader has from elsewhere
    now: datetime = field(default_factory=lambda: datetime.now(UTC))


class _Outcome(NamedTuple):
    code: VerdictCode
    reasons: list[str]


@dataclass(slots=True)
class DossierVerdict:
    findings: Findings = field(default_factory=Findings)
    sealed_by: str = ""  # cell or committee, if the files are those that it sealed
    about: str = ""  # names the session, since an intact dossier may be the wrong one
    skipped: list[str] = field(default_factory=list)
    evidence: Evidence | None = None

    @property
    def answers(self) -> Answers:
        skipped_findings = (finding("dossier.skipped", what=part) for part in self.skipped)
        return answers_of(self.evidence, [*self.findings.found, *skipped_findings])

    @property
    def word(self) -> VerdictCode:
        return self._weigh_findings().code

    @property
    def headline(self) -> str:
        """The verdict's headline, which never says "complete" if a check was skipped."""
        return (_PARTIAL_HEADLINES if self.skipped else VERDICT_HEADLINES).get(
            self.word, VERDICT_HEADLINES[self.word]
        )

    @property
    def reasons(self) -> list[str]:
        word, reasons = self._weigh_findings()
        return (
            [*reasons[:_MAX_FAULTS_SHOWN], _ALTERED_BY[self.sealed_by]]
            if word == "altered"
            else reasons
        )

    @property
    def caveats(self) -> list[str]:
        """Warnings shown beside the headline, as few readers open the list of checks."""
        return [] if self.word == "altered" else list(dict.fromkeys(self.findings.caveats))

    def _weigh_findings(self) -> _Outcome:
        def sentences_at(level: str) -> list[str]:
            return [check.sentence for check in self.findings.found if check.level == level]

        gaps = self.findings.gaps
        if faults := sentences_at("broken"):
            return _Outcome("altered", faults)
        if open_checks := [
            sentence for sentence in sentences_at("unchecked") if sentence not in gaps
        ]:
            return _Outcome("unknown", open_checks)
        if erasures := sentences_at("erased"):
            return _Outcome("destroyed", erasures + gaps)
        return _Outcome("gaps" if gaps else "complete", gaps)


def unknown_verdict(why: str) -> DossierVerdict:
    return DossierVerdict(Findings([finding("dossier.not_verified", why=why)]))


def check_dossier(source: Source, means: Means) -> DossierVerdict:
    folders = find_bags(source)
    if len(folders) > 1:
        return unknown_verdict(phrase("dossier.several", count=len(folders)))
    bag = SubfolderSource(source, folders[0])
    verdict = DossierVerdict()
    findings = verdict.findings
    seal = None
    with checking("files", findings):
        findings.add_result(bag_faults(bag), finding("dossier.files_match", count=len(bag.names())))
        seal = _verified_seal(bag, findings)
    if seal and seal["record"]["format"] != FORMAT:
        format_name = seal["record"]["format"]
        return unknown_verdict(phrase("dossier.other_format", format=format_name, known=FORMAT))
    with checking("files", findings):
        if seal and shape_mismatch(seal["record"], _RECORD) is not None:
            findings.add("dossier.malformed")
        _check_contents(SubfolderSource(bag, PAYLOAD), seal, means, verdict)
    findings.found += own_failures(verdict.answers)
    return verdict


def export_in(source: Source) -> Source:
    """Returns the session export inside a dossier, or else the source. Raises Unreadable."""
    folders = find_bags(source)
    if len(folders) > 1:
        raise Unreadable(phrase("dossier.choose_one", count=len(folders)))
    return SubfolderSource(source, folders[0] + PAYLOAD + EVIDENCE) if folders else source


def _verified_seal(bag: Source, findings: Findings) -> Mapping[str, Any] | None:
    seal: Mapping[str, Any] | None = read_json(bag, SEAL)
    if seal is None:
        findings.add("dossier.no_seal", file=SEAL)
    elif not PublicKey.from_text(seal["spki"]).verify(seal["record"], seal["signature"]):
        findings.add("dossier.wrong_signature")
    elif TAG_LIST not in bag.names() or bag.sha256(TAG_LIST) != seal["record"]["tagmanifest"]:
        findings.add("dossier.other_manifest")
    else:
        return seal
    return None


def _check_contents(
    data: Source, seal: Mapping[str, Any] | None, means: Means, verdict: DossierVerdict
) -> None:
    """Verifies a dossier's payload.

    The log is checked even if the seal is broken, because that can show what was changed.
    """

    def skip_signatures(*_: bytes) -> list[Finding]:
        verdict.skipped = list(dict.fromkeys([*verdict.skipped, _NO_SIGNATURES]))
        return []

    findings = verdict.findings
    export = SubfolderSource(data, EVIDENCE)
    is_intact = findings.first_break is None
    destructions = _ballot_destructions(seal["record"], means.now) if seal else []
    evidence = verdict.evidence = check_export(export, findings, destructions)
    if evidence is None or seal is None or not is_intact:
        return
    known_codes = ["".join(code.split()).lower() for code in means.known]
    key = PublicKey.from_text(seal["spki"])
    cell = list(evidence.cell_keys)
    if _was_key_replaced(export, key, findings):
        cell.append(key)
    elif _check_signing_key(seal, evidence, EXPORT in export.names(), known_codes, findings):
        verdict.sealed_by = seal["record"]["keeper"]
    if findings.first_break or not evidence.cell_keys:
        return
    verdict.about = _session_description(evidence)
    _check_seal_record(seal["record"], evidence, findings)
    absent_parts = {row["part"]: row for row in seal["record"]["absent"]}
    made_at = min(datetime.fromisoformat(seal["record"]["made_at"]), means.now)
    enclosure_checker = EnclosureChecker(
        data=data, evidence=evidence, absent=absent_parts, made=made_at, findings=findings
    )
    with checking("documents", findings):
        enclosure_checker.check(means.signatures or skip_signatures)
    has_erased_entries = any(entry.data is None for entry in evidence.log)
    if not enclosure_checker.whole_log:
        verdict.skipped.append(_NO_WORDING)
    if means.judge is None or has_erased_entries:
        verdict.skipped.append(_NO_LAW)
    else:
        with attempting("law", findings):
            findings.found += means.judge(export.read(LOG))
    committee_chains = _committee_key_chains(data, export, seal, evidence)
    compare_fingerprints(
        known_codes, cell, committee_chains, [entry.hash for entry in evidence.log], findings
    )


def _committee_key_chains(
    data: Source, export: Source, seal: Mapping[str, Any], evidence: Evidence
) -> list[tuple[PublicKey, ...]]:
    """Returns each key that signed as the committee, followed by the keys that replaced it."""
    rows = (*seal["rotations"], *(read_json(export, KEYS) or {}).get("committee_rotations", ()))
    rotations = [Rotation(**row) for row in rows]
    return [
        with_successors(signer, rotations) for signer in _committee_signers(data, seal, evidence)
    ]


def _ballot_destructions(record: Mapping[str, Any], now: datetime) -> list[BallotDestruction]:
    """Returns the destructions of ballots that a seal declares, unless they lie in its future."""
    if shape_mismatch(record, _RECORD) is not None:
        return []
    made_at = min(datetime.fromisoformat(record["made_at"]), now)
    destructions = (
        BallotDestruction(datetime.fromisoformat(row["at"]), row["cause"] == "expired")
        for row in record["absent"]
        if shape_mismatch(row, _DESTROYED_BALLOTS) is None
    )
    return [destruction for destruction in destructions if destruction.at <= made_at]


def _session_description(evidence: Evidence) -> str:
    from_log = metadata_from_log(evidence.log)
    opened_at = datetime.fromisoformat(from_log["date"].partition("/")[0]).astimezone(VIETNAM)
    return phrase(
        "dossier.about",
        cell=from_log["creator"],
        day=f"{opened_at:%d/%m/%Y}",
        title=from_log["title"],
    )


def _countersigners(evidence: Evidence) -> list[PublicKey]:
    """The committee's keys that signed in the log. Anybody can add another to the list of keys."""
    used_key_ids = upper_key_ids(evidence.log)
    return [key for key in evidence.committee_keys if key.key_id in used_key_ids]


def _committee_signers(
    data: Source, seal: Mapping[str, Any], evidence: Evidence
) -> list[PublicKey]:
    """Returns every key that signed a part of the dossier in the upper committee's name."""
    keys = _countersigners(evidence)
    for receipt in read_json(data, RECEIPTS) or ():
        keys += [
            key
            for key in evidence.committee_keys
            if key.verify(receipt["record"], receipt["signature"])
        ]
    if seal["record"]["keeper"] == "committee":
        keys.append(PublicKey.from_text(seal["spki"]))
    return list({key.spki: key for key in keys}.values())


def _was_key_replaced(export: Source, key: PublicKey, findings: Findings) -> bool:
    """Whether the cell may have replaced a lost key. Its export then has the dossier's key."""
    doubt = finding("export.key_replaced")
    if doubt not in findings.found:
        return False
    is_same_key = PublicKey.from_text(read_json(export, KEYS)["installation"]["spki"]) == key
    result = finding("dossier.key_replaced" if is_same_key else "export.other_key")
    findings.found[findings.found.index(doubt)] = result
    return is_same_key


def _check_signing_key(
    seal: Mapping[str, Any],
    evidence: Evidence,
    is_cell_dossier: bool,
    known_codes: Sequence[str],
    findings: Findings,
) -> bool:
    """Checks that the dossier was signed by a key named in the log, or by its successor."""
    record = seal["record"]
    key = PublicKey.from_text(seal["spki"])
    side = "cell" if is_cell_dossier else "committee"
    logged_keys = list(evidence.cell_keys) if is_cell_dossier else _countersigners(evidence)
    changes = [Rotation(**row) for row in seal["rotations"]]
    logged_keys += [
        new for old in logged_keys for new in successors(old, record["installation"], changes)
    ]
    owner = KEY_OWNERS[side]
    if record["keeper"] == side and (
        key in logged_keys or (not is_cell_dossier and fingerprint_digits(key) in known_codes)
    ):
        findings.add("dossier.sealed", keeper=owner, fingerprint=fingerprint(key))
        return True
    if record["keeper"] != side or (is_cell_dossier and logged_keys):
        findings.add("dossier.other_key", keeper=owner)
    else:  # the committee may have been unreachable during the session, or have lost its key since
        findings.add("dossier.unknown_key", keeper=owner)
    return False


def _check_seal_record(record: Mapping[str, Any], evidence: Evidence, findings: Findings) -> None:
    last = evidence.log[-1]
    if (record["purpose"], record["session"]) != ("dossier", last.session):
        findings.add("dossier.other_session")
    made_at = datetime.fromisoformat(record["made_at"])
    if made_at < last.time - CLOCKS_DIFFER:
        findings.add("dossier.backdated")
    made_at = made_at.astimezone(VIETNAM)
    findings.add("dossier.made", time=f"{made_at:%H:%M}", day=f"{made_at:%d/%m/%Y}")
