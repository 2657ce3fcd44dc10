"""Verifies an export: its log, keys, signed head, recording and report.

docs/security/evidence.md lists the checks.
"""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from posixpath import normpath
from typing import Any

from server.verify.answers import Answers
from server.verify.chain import VerifiedEntry, read_log
from server.verify.files.box_proofs import BoxEvidence, check_boxes
from server.verify.files.reports import PACKAGE, SIGNATURE, check_report, sealed_seq
from server.verify.findings import Finding, Findings, fingerprint
from server.verify.log.box_reader import ballot_files, ballots_in
from server.verify.log.session import RecomputedSession, check_witness, read_session
from server.verify.recording.manifest import FOLDER, STATEMENTS, check_recording, check_unlisted
from server.verify.schema import FORMAT
from server.verify.source import LOG, Source, Unreadable, read_json, read_lines
from server.verify.verdict.answering import answer
from voting.errors import BrokenSuccession, VotingError
from voting.signing import PublicKey
from voting.succession import Rotation, successors

EXPORT, KEYS = "export.json", "keys.json"
COVERED = (EXPORT, KEYS, LOG, STATEMENTS, PACKAGE)
OTHER_KEY = "Khóa của máy chủ trong bản xuất khác với khóa ghi khi triệu tập."


Judge = Callable[[bytes], Iterable[Finding]]  # of a log's entries


@dataclass(frozen=True, slots=True)
class Evidence:
    """An export's parsed log, keys and manifest, for checking the rest of a dossier."""

    log: Sequence[VerifiedEntry]
    account: RecomputedSession | None
    cell: Sequence[PublicKey]  # the key that the first entry names, and those that followed it
    committee: Sequence[PublicKey]  # as the export lists them
    manifest: Sequence[Mapping[str, Any]] = ()  # the recorder's records


def check_export(
    source: Source, findings: Findings, now: datetime | None = None
) -> Evidence | None:
    """Runs every check on an export. Returns None if no log entry is valid. Raises Unreadable."""
    data = source.read(LOG) if LOG in source.names() else b""
    if not data:
        findings.broken("Không có nhật ký (log.jsonl) trong bản xuất.")
        return None
    if not data.endswith(b"\n"):
        findings.broken("Dòng cuối của nhật ký bị cắt dở.")
        return None
    log = read_log(read_lines(source, LOG), findings)
    if not log:
        return None
    account = read_session(log, findings)
    _check_names(source, ballot_files(log), findings)
    keys = read_json(source, KEYS) or {}
    later = _later_keys(log, _rotations(source, keys), findings)
    _check_head(source, log, keys, later, findings)
    committees = [_key(row["spki"]) for row in keys.get("committees", ())]
    manifest = None
    if keys:
        check_witness(log, committees, findings, unknown="unchecked")
        recorder = keys["recorder"]
        key = _key(recorder["spki"]) if recorder else None
        part = EXPORT not in source.names()  # the upper committee's: the cell kept some files
        manifest = check_recording(source, log, key, findings, part)
        check_unlisted(source, manifest, findings)
    elif _exported(source):
        findings.broken(f"Bản xuất thiếu khóa ({KEYS}) nên không kiểm được chữ ký trong nhật ký.")
    check_report(source, log, account, findings, {key.key_id for key in later}, words=True)
    first = log[0].data
    cell = (_key(first["seal_spki"]), *later) if first else ()
    beside = BoxEvidence(ballots_in(source), cell, committees, now or datetime.now(UTC))
    check_boxes(log, beside, findings)
    return Evidence(log, account, cell, committees, manifest.records if manifest else ())


def answers_of(evidence: Evidence | None, findings: Iterable[Finding]) -> Answers:
    """Judges from an export alone whether its session was lawful, unaltered and confirmed."""
    if evidence is None:
        return answer((), findings)
    return answer(evidence.log, findings, manifest=evidence.manifest)


def _exported(source: Source) -> bool:
    """Whether the source is a server's export, not a bare log or sealed report."""
    return bool({EXPORT, PACKAGE} & set(source.names()))


def _check_names(source: Source, ballots: Collection[str], findings: Findings) -> None:
    """Reports extra files in an export; as faults if unpacking would overwrite checked ones."""
    if not _exported(source):
        return
    for name in source.names():
        if name in COVERED or name in ballots or name.startswith(FOLDER):
            continue
        unpacked = normpath(name.replace("\\", "/")).lstrip("/").casefold()
        if unpacked in COVERED or unpacked in ballots or unpacked.startswith(FOLDER):
            findings.broken(f"Tệp {name} sẽ đè lên tệp đã kiểm khi giải nén.")
        else:
            findings.note(f"Tệp {name} không thuộc bản xuất nên không được kiểm.")


def _signed(source: Source, log: Sequence[VerifiedEntry]) -> bool:
    """Whether the evidence has a signature, checked later, that covers the log to its end."""
    names = source.names()
    if EXPORT in names or PACKAGE not in names:
        return EXPORT in names or SIGNATURE in names
    return sealed_seq(source) == len(log)


def _key(spki: str) -> PublicKey:
    try:
        return PublicKey.from_text(spki)
    except VotingError:
        raise Unreadable("Khóa trong bản xuất không dùng được.") from None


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
        later = successors(_key(first["seal_spki"]), first["installation"], changes)
    except BrokenSuccession:
        findings.broken("Việc đổi khóa của máy chủ không có chữ ký của khóa trước.")
        return ()
    if later:
        findings.ok(f"Máy chủ đã đổi khóa {len(later)} lần, mỗi lần khóa trước ký cho khóa sau.")
    return later


def _check_head(
    source: Source,
    log: Sequence[VerifiedEntry],
    keys: dict[str, Any],
    later: Sequence[PublicKey],
    findings: Findings,
) -> None:
    """Verifies the log head's signature by the first entry's key or a successor of it."""
    export, first = read_json(source, EXPORT), log[0].data
    if not _signed(source, log):
        unsigned = "không có chữ ký của máy chủ trên dòng cuối của nhật ký."
        if source.names() == [LOG]:
            findings.note(f"Nhật ký đứng riêng, {unsigned}")
            findings.unsigned = True
        else:
            findings.broken(f"Bản xuất {unsigned}")
    if export is None:
        return
    if export["format"] != FORMAT:
        findings.unchecked(
            f"Bản xuất theo mẫu “{export['format']}”; chương trình này chỉ biết mẫu {FORMAT}."
        )
    if export["session"] != log[0].session:
        findings.broken(f"Tệp {EXPORT} là của buổi họp khác, không phải buổi họp trong nhật ký.")
        return
    spki = keys["installation"]["spki"] if keys else (first or {}).get("seal_spki")
    if spki is None:
        return  # the missing keys are named, and so is the destroyed first entry
    key = _key(spki)
    if first is not None:
        named = _key(first["seal_spki"])
        if named.key_id != first["seal_key"] or key not in (named, *later):
            findings.broken(OTHER_KEY)
            return
    head = export["head"]
    if (head["seq"], head["hash"]) != (log[-1].seq, log[-1].hash):
        findings.broken(
            f"Nhật ký có {len(log)} dòng, không phải {head['seq']} dòng như máy chủ đã ký."
        )
        return
    signed = {"session": log[0].session} | {name: head[name] for name in ("seq", "hash", "time")}
    if not key.verify(signed, head["signature"]):
        findings.broken("Chữ ký của máy chủ trên dòng cuối của nhật ký không đúng.")
        return
    findings.ok(f"Máy chủ đã ký dòng cuối của nhật ký. Mã đối chiếu: {fingerprint(key)}.")
