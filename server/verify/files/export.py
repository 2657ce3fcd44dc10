"""Verifies an export: its log, keys, signed head, recording and report.

docs/security/evidence.md lists the checks.
"""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from posixpath import normpath
from typing import Any

from server.verify.answers import Answers
from server.verify.catalogue import phrase
from server.verify.chain import VerifiedEntry, read_log
from server.verify.files.box_proofs import BallotDestruction, BoxEvidence, check_boxes
from server.verify.files.reports import PACKAGE, SIGNATURE, check_report, sealed_seq
from server.verify.findings import Finding, Findings, fingerprint
from server.verify.guard import checking
from server.verify.log.box_reader import ballot_files, ballots_in
from server.verify.log.session import RecomputedSession, check_witness, read_session
from server.verify.recording.manifest import (
    FOLDER,
    STATEMENTS,
    Manifest,
    check_recording,
    check_unlisted,
)
from server.verify.schema import FORMAT
from server.verify.source import LOG, Source, Unreadable, read_json, read_lines
from server.verify.values import ISO_TIME
from server.verify.verdict.answering import answer
from voting.errors import BrokenSuccession, VotingError
from voting.signing import PublicKey
from voting.succession import Rotation, successors

EXPORT = "export.json"
KEYS = "keys.json"
COVERED = (EXPORT, KEYS, LOG, STATEMENTS, PACKAGE)


# Replays the bytes of a log under the rules of procedure.
Judge = Callable[[bytes], Iterable[Finding]]


@dataclass(frozen=True, slots=True)
class Evidence:
    """An export's parsed log, keys and manifest, for checking the rest of a dossier."""

    log: Sequence[VerifiedEntry]
    session: RecomputedSession | None
    cell_keys: Sequence[PublicKey]  # the key that the first entry names, and its successors
    committee_keys: Sequence[PublicKey]  # as the export lists them
    manifest: Sequence[Mapping[str, Any]] = ()  # the recorder's records


def check_export(
    source: Source, findings: Findings, destructions: Sequence[BallotDestruction] = ()
) -> Evidence | None:
    """Runs every check on an export. Returns None if its log is invalid. Raises Unreadable."""
    log = _read_whole_log(source, findings)
    if not log:
        return None
    session = read_session(log, findings)
    with checking("files", findings):
        _check_names(source, ballot_files(log), findings)
    keys = read_json(source, KEYS) or {}
    later_keys = _later_keys(log, _rotations(source, keys), findings)
    committee_keys = [_key(row["spki"]) for row in keys.get("committees", ())]
    with checking("signatures", findings):
        _check_head(source, log, keys, later_keys, findings)
    manifest = None
    if keys:
        with checking("signatures", findings):
            check_witness(log, committee_keys, findings, unknown="unchecked")
        with checking("recording", findings):
            manifest = _check_listed_recording(source, log, keys, findings)
            check_unlisted(source, manifest, findings)
    elif _is_server_export(source):
        findings.add("export.no_keys", file=KEYS)
    with checking("report", findings):
        later_key_ids = {key.key_id for key in later_keys}
        check_report(source, log, session, findings, later_key_ids, words=True)
    first = log[0].data
    cell_keys = (_key(first["seal_spki"]), *later_keys) if first else ()
    with checking("secret_votes", findings):
        box_evidence = BoxEvidence(ballots_in(source), cell_keys, committee_keys, destructions)
        check_boxes(log, box_evidence, findings)
    return Evidence(
        log=log,
        session=session,
        cell_keys=cell_keys,
        committee_keys=committee_keys,
        manifest=manifest.records if manifest else (),
    )


def _read_whole_log(source: Source, findings: Findings) -> Sequence[VerifiedEntry] | None:
    """Returns the export's log, or None if it is missing, cut off or invalid."""
    data = source.read(LOG) if LOG in source.names() else b""
    if not data:
        findings.add("export.no_log")
        return None
    if not data.endswith(b"\n"):
        findings.add("export.cut_off")
        return None
    return read_log(read_lines(source, LOG), findings) or None


def _check_listed_recording(
    source: Source, log: Sequence[VerifiedEntry], keys: dict[str, Any], findings: Findings
) -> Manifest | None:
    """Checks the recording against the log, and returns its manifest."""
    recorder = keys["recorder"]
    recorder_key = _key(recorder["spki"]) if recorder else None
    # The upper committee's copy has no export.json, and lacks files that the cell kept.
    is_partial = EXPORT not in source.names()
    return check_recording(source, log, recorder_key, findings, is_partial)


def answers_of(evidence: Evidence | None, findings: Iterable[Finding]) -> Answers:
    """Judges from an export alone whether its session was lawful, unaltered and confirmed."""
    if evidence is None:
        return answer((), findings)
    return answer(evidence.log, findings, manifest=evidence.manifest)


def _is_server_export(source: Source) -> bool:
    """Whether the source is a server's export, not a bare log or sealed report."""
    return bool({EXPORT, PACKAGE} & set(source.names()))


def _check_names(source: Source, ballots: Collection[str], findings: Findings) -> None:
    """Reports extra files in an export; as faults if unpacking would overwrite checked ones."""
    if not _is_server_export(source):
        return
    for name in source.names():
        if name in COVERED or name in ballots or name.startswith(FOLDER):
            continue
        unpacked_name = normpath(name.replace("\\", "/")).lstrip("/").casefold()
        if unpacked_name in COVERED or unpacked_name in ballots or unpacked_name.startswith(FOLDER):
            findings.add("export.overwrites", file=name)
        else:
            findings.add("export.extra_file", file=name)


def _has_covering_signature(source: Source, log: Sequence[VerifiedEntry]) -> bool:
    """Whether the evidence has a signature, checked later, that covers the log to its end."""
    names = source.names()
    if EXPORT in names:
        return True
    if PACKAGE in names:
        return sealed_seq(source) == len(log)
    return SIGNATURE in names


def _key(spki: str) -> PublicKey:
    try:
        return PublicKey.from_text(spki)
    except VotingError:
        raise Unreadable(phrase("export.unusable_key")) from None


def _rotations(source: Source, keys: dict[str, Any]) -> Sequence[dict[str, str]]:
    """Returns the installation's key rotations, from keys.json or a report's signature file."""
    key_record = keys["installation"] if keys else read_json(source, SIGNATURE) or {}
    return tuple(key_record.get("rotations", ()))


def _later_keys(
    log: Sequence[VerifiedEntry], rotations: Sequence[dict[str, str]], findings: Findings
) -> tuple[PublicKey, ...]:
    """Returns the server's rotated signing keys, checking that each was signed by the last."""
    first = log[0].data
    if first is None:
        return ()
    changes = [Rotation(**row) for row in rotations]
    try:
        later_keys = successors(_key(first["seal_spki"]), first["installation"], changes)
    except BrokenSuccession:
        findings.add("export.rotation_unsigned")
        return ()
    if later_keys:
        findings.add("export.rotated", count=len(later_keys))
    return later_keys


def _report_unsigned(source: Source, findings: Findings) -> None:
    if source.names() == [LOG]:
        findings.add("export.bare_log")
        findings.unsigned = True
    else:
        findings.add("export.unsigned")


def _check_format(export: Mapping[str, Any], findings: Findings) -> None:
    if export["format"] != FORMAT:
        findings.add("export.other_format", format=export["format"], known=FORMAT)
    elif "made_at" in export and not ISO_TIME.fits(export["made_at"]):
        findings.add("export.malformed_time", file=EXPORT)


def _check_head(
    source: Source,
    log: Sequence[VerifiedEntry],
    keys: dict[str, Any],
    later_keys: Sequence[PublicKey],
    findings: Findings,
) -> None:
    """Verifies the log head's signature by the first entry's key or a successor of it.

    Any other key is a doubt, because the cell may have lost its own.
    """
    export = read_json(source, EXPORT)
    first = log[0].data
    if not _has_covering_signature(source, log):
        _report_unsigned(source, findings)
    if export is None:
        return
    _check_format(export, findings)
    if export["session"] != log[0].session:
        findings.add("export.other_session", file=EXPORT)
        return
    spki = keys["installation"]["spki"] if keys else (first or {}).get("seal_spki")
    if spki is None:
        return  # other checks report the missing keys and the destroyed first entry
    key = _key(spki)
    convening_key = _key(first["seal_spki"]) if first else key
    if first and convening_key.key_id != first["seal_key"]:
        findings.add("export.other_key")
        return
    is_linked = key in (convening_key, *later_keys)
    if not is_linked:
        findings.add("export.key_replaced")
    head = export["head"]
    if (head["seq"], head["hash"]) != (log[-1].seq, log[-1].hash):
        findings.add("export.other_head", count=len(log), signed=head["seq"])
        return
    signed_fields = {"session": log[0].session} | {
        name: head[name] for name in ("seq", "hash", "time")
    }
    if not key.verify(signed_fields, head["signature"]):
        findings.add("export.wrong_signature")
    elif is_linked:
        findings.add("export.signed", fingerprint=fingerprint(key))
