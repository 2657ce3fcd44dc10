"""Verifies a session's dossier: its signature, its BagIt bag and all its contents.

The result is one of five verdicts. docs/specifications/dossier-format.md specifies the checks.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any, Literal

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
_IN_PART: Mapping[VerdictCode, str] = {
    "complete": phrase("dossier.complete_in_part"),
    "gaps": phrase("dossier.gaps_in_part"),
}
_WHO = {
    "": phrase("dossier.by_anybody"),
    "cell": phrase("dossier.by_cell"),
    "committee": phrase("dossier.by_committee"),
}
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


@dataclass(slots=True)
class DossierVerdict:
    findings: Findings = field(default_factory=Findings)
    sealed_by: str = ""  # cell or committee, if the files are those that it sealed
    about: str = ""  # by its log: a sound dossier may be another month's
    skipped: list[str] = field(default_factory=list)
    evidence: Evidence | None = None

    @property
    def answers(self) -> Answers:
        skipped = (finding("dossier.skipped", what=part) for part in self.skipped)
        return answers_of(self.evidence, [*self.findings.found, *skipped])

    @property
    def word(self) -> VerdictCode:
        return self._weighed()[0]

    @property
    def headline(self) -> str:
        """The verdict's headline, which never says "complete" if a check was skipped."""
        return (_IN_PART if self.skipped else VERDICT_HEADLINES).get(
            self.word, VERDICT_HEADLINES[self.word]
        )

    @property
    def reasons(self) -> list[str]:
        word, reasons = self._weighed()
        return [*reasons[:3], _WHO[self.sealed_by]] if word == "altered" else reasons

    @property
    def caveats(self) -> list[str]:
        """Warnings shown beside the headline, as few readers open the list of checks."""
        return [] if self.word == "altered" else list(dict.fromkeys(self.findings.caveats))

    def _weighed(self) -> tuple[VerdictCode, list[str]]:
        def of(level: str) -> list[str]:
            return [check.sentence for check in self.findings.found if check.level == level]

        gaps = self.findings.gaps
        if broken := of("broken"):
            return "altered", broken
        if unchecked := [sentence for sentence in of("unchecked") if sentence not in gaps]:
            return "unknown", unchecked
        if erased := of("erased"):
            return "destroyed", erased + gaps
        return "gaps" if gaps else "complete", gaps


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
        seal = _seal(bag, findings)
    if seal and seal["record"]["format"] != FORMAT:
        other = seal["record"]["format"]
        return unknown_verdict(phrase("dossier.other_format", format=other, known=FORMAT))
    with checking("files", findings):
        if seal and shape_mismatch(seal["record"], _RECORD) is not None:
            findings.add("dossier.malformed")
        _contents(SubfolderSource(bag, PAYLOAD), seal, means, verdict)
    findings.found += own_failures(verdict.answers)
    return verdict


def export_in(source: Source) -> Source:
    """Returns the session export inside a dossier, or else the source. Raises Unreadable."""
    folders = find_bags(source)
    if len(folders) > 1:
        raise Unreadable(phrase("dossier.choose_one", count=len(folders)))
    return SubfolderSource(source, folders[0] + PAYLOAD + EVIDENCE) if folders else source


def _seal(bag: Source, findings: Findings) -> Mapping[str, Any] | None:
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


def _contents(
    data: Source, seal: Mapping[str, Any] | None, means: Means, verdict: DossierVerdict
) -> None:
    """Verifies a dossier's payload; its log even under a broken seal, to locate the change."""

    def skip_signatures(*_: bytes) -> list[Finding]:
        verdict.skipped = list(dict.fromkeys([*verdict.skipped, _NO_SIGNATURES]))
        return []

    findings = verdict.findings
    export = SubfolderSource(data, EVIDENCE)
    intact = findings.first_break is None
    destructions = _ballot_destructions(seal["record"], means.now) if seal else []
    evidence = verdict.evidence = check_export(export, findings, destructions)
    if evidence is None or seal is None or not intact:
        return
    known = ["".join(code.split()).lower() for code in means.known]
    key = PublicKey.from_text(seal["spki"])
    cell = list(evidence.cell)
    if _key_replaced(export, key, findings):
        cell.append(key)
    elif _check_signing_key(seal, evidence, EXPORT in export.names(), known, findings):
        verdict.sealed_by = seal["record"]["keeper"]
    if findings.first_break or not evidence.cell:
        return
    verdict.about = _about(evidence)
    _made_for(seal["record"], evidence, findings)
    absent = {row["part"]: row for row in seal["record"]["absent"]}
    made_at = min(datetime.fromisoformat(seal["record"]["made_at"]), means.now)
    enclosed = EnclosureChecker(
        data=data, evidence=evidence, absent=absent, made=made_at, findings=findings
    )
    with checking("documents", findings):
        enclosed.check(means.signatures or skip_signatures)
    emptied = any(entry.data is None for entry in evidence.log)
    if not enclosed.whole_log:
        verdict.skipped.append(_NO_WORDING)
    if means.judge is None or emptied:
        verdict.skipped.append(_NO_LAW)
    else:
        with attempting("law", findings):
            findings.found += means.judge(export.read(LOG))
    rotations = (
        *seal["rotations"],
        *(read_json(export, KEYS) or {}).get("committee_rotations", ()),
    )
    changes = [Rotation(**row) for row in rotations]
    upper = [with_successors(signer, changes) for signer in _as_the_committee(data, seal, evidence)]
    compare_fingerprints(known, cell, upper, [entry.hash for entry in evidence.log], findings)


def _ballot_destructions(record: Mapping[str, Any], now: datetime) -> list[BallotDestruction]:
    """Returns the destructions of ballots that a seal declares, unless they lie in its future."""
    if shape_mismatch(record, _RECORD) is not None:
        return []
    made_at = min(datetime.fromisoformat(record["made_at"]), now)
    declared = (
        BallotDestruction(datetime.fromisoformat(row["at"]), row["cause"] == "expired")
        for row in record["absent"]
        if shape_mismatch(row, _DESTROYED_BALLOTS) is None
    )
    return [destruction for destruction in declared if destruction.at <= made_at]


def _about(evidence: Evidence) -> str:
    from_log = metadata_from_log(evidence.log)
    began = datetime.fromisoformat(from_log["date"].partition("/")[0]).astimezone(VIETNAM)
    return phrase(
        "dossier.about", cell=from_log["creator"], day=f"{began:%d/%m/%Y}", title=from_log["title"]
    )


def _countersigners(evidence: Evidence) -> list[PublicKey]:
    """The committee's keys that signed in the log. Anybody can add another to the list of keys."""
    used = upper_key_ids(evidence.log)
    return [key for key in evidence.committee if key.key_id in used]


def _as_the_committee(data: Source, seal: Mapping[str, Any], evidence: Evidence) -> list[PublicKey]:
    """Returns every key that signed a part of the dossier in the upper committee's name."""
    keys = _countersigners(evidence)
    for receipt in read_json(data, RECEIPTS) or ():
        keys += [
            key for key in evidence.committee if key.verify(receipt["record"], receipt["signature"])
        ]
    if seal["record"]["keeper"] == "committee":
        keys.append(PublicKey.from_text(seal["spki"]))
    return list({key.spki: key for key in keys}.values())


def _key_replaced(export: Source, key: PublicKey, findings: Findings) -> bool:
    """Downgrades a key mismatch to "unchecked" if the cell may have replaced a lost key."""
    other = finding("export.other_key")
    if other not in findings.found:
        return False
    installation = (read_json(export, KEYS) or {}).get("installation")
    if installation is None or PublicKey.from_text(installation["spki"]) != key:
        return False
    findings.found[findings.found.index(other)] = finding("dossier.key_replaced")
    return True


def _check_signing_key(
    seal: Mapping[str, Any],
    evidence: Evidence,
    of_cell: bool,
    known: Sequence[str],
    findings: Findings,
) -> bool:
    """Checks that the dossier was signed by a key named in the log, or by its successor."""
    record = seal["record"]
    key = PublicKey.from_text(seal["spki"])
    side = "cell" if of_cell else "committee"
    logged = list(evidence.cell) if of_cell else _countersigners(evidence)
    changes = [Rotation(**row) for row in seal["rotations"]]
    logged += [new for old in logged for new in successors(old, record["installation"], changes)]
    whose = KEY_OWNERS[side]
    if record["keeper"] == side and (
        key in logged or (not of_cell and fingerprint_digits(key) in known)
    ):
        findings.add("dossier.sealed", keeper=whose, fingerprint=fingerprint(key))
        return True
    if record["keeper"] != side or (of_cell and logged):
        findings.add("dossier.other_key", keeper=whose)
    else:  # the committee may have been unreachable during the session, or have lost its key since
        findings.add("dossier.unknown_key", keeper=whose)
    return False


def _made_for(record: Mapping[str, Any], evidence: Evidence, findings: Findings) -> None:
    last = evidence.log[-1]
    if (record["purpose"], record["session"]) != ("dossier", last.session):
        findings.add("dossier.other_session")
    when = datetime.fromisoformat(record["made_at"])
    if when < last.time - CLOCKS_DIFFER:
        findings.add("dossier.backdated")
    when = when.astimezone(VIETNAM)
    findings.add("dossier.made", time=f"{when:%H:%M}", day=f"{when:%d/%m/%Y}")
