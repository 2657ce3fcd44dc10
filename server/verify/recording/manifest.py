"""Verifies a recording: the recorder's signed statements, the manifest and each file."""

import hashlib
import json
import time
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from itertools import takewhile
from typing import Any, NamedTuple

from server.verify.catalogue import phrase
from server.verify.chain import FIRST_PREV, VerifiedEntry
from server.verify.findings import Finding, Findings, finding
from server.verify.log.amendments import names_of
from server.verify.log.session import ENDS
from server.verify.log.session_times import format_clock, moment_at, span_of
from server.verify.malformed import DATA_ERRORS
from server.verify.recording import supplement
from server.verify.recording.destruction import abbreviate_list, check_certificate
from server.verify.schema import SAID, STATEMENT, Format, Shape, shape_mismatch
from server.verify.source import Source, read_json, read_lines
from server.verify.values import MILLISECONDS, NUMBER
from voting.signing import PublicKey

STATEMENTS = "statements.jsonl"
FOLDER = "recording/"
MANIFEST = FOLDER + "manifest.jsonl"
SUPPLEMENT = FOLDER + supplement.NAME
DESTRUCTION = FOLDER + "destruction.json"
_VIETNAM_OFFSET_SECONDS = 7 * 3600
_SECONDS_PER_DAY = 24 * 3600
# For each type of log entry that reports a manifest head, the field that holds it.
_HEAD_FIELDS = {"checkpointed": "manifest_head", "recording-finished": "head"}
_MARKER_TYPES = ("resume", "pause", "end")  # allowed after the final report: these hold no media
_TIME: Shape = (MILLISECONDS, Format(float, MILLISECONDS.accepts))
# The fields that the checks read, in whichever type of record has them.
_RECORD: Shape = {
    **dict.fromkeys(("type", "prev"), str),
    **dict.fromkeys(("track?", "kind?", "source?", "participant?", "reason?"), str),
    **dict.fromkeys(("start_utc_ms?", "from_ms?", "to_ms?", "duration_ms?"), _TIME),
    "seq": int,
    "bytes?": int,
    "index?": NUMBER,
}
_SEGMENT: Shape = {"file": str, "sha256": str, "clear_sha256?": str}


@dataclass(frozen=True, slots=True)
class Manifest:
    """The recorder's verified chain of records, and the line number of each head hash."""

    records: Sequence[dict[str, Any]]
    heads: Mapping[str, int]

    @property
    def segments(self) -> list[dict[str, Any]]:
        return [record for record in self.records if record["type"] == "segment"]


@dataclass(frozen=True, slots=True)
class Supplement:
    """The parsed list of audio clips uploaded after a lost connection, up to any broken line."""

    data: bytes
    pieces: Sequence[supplement.Piece]
    head: str
    broken_line: int | None


@dataclass(frozen=True, slots=True)
class LocalKnowledge:
    """Extra inputs when the cell's server verifies its own, necessarily complete, recording."""

    committees: Collection[PublicKey]
    unasked: Collection[str] = ()  # files in a store that does not answer


class _SignedHead(NamedTuple):
    """A manifest head in a statement whose signature was verified."""

    statement_number: int
    head: str


class _Claim(NamedTuple):
    """What a recorder's statement asserts. The log's checkpoint must assert the same."""

    key_id: str
    session: str | None
    manifest_seq: int | None
    manifest_head: str | None


def person_of(record: Mapping[str, Any]) -> str:
    """Returns the person in a record's participant identity, `<person>.<device>`."""
    return str(record["participant"]).partition(".")[0]


def is_voice(segment: Mapping[str, Any]) -> bool:
    """Whether a segment can hold its participant's voice. A shared tab's sound never does."""
    return bool(segment["kind"] == "audio" and segment.get("source") != "screen_share_audio")


def decrypted_name(record: Mapping[str, Any]) -> str:
    """Returns a segment's name after decryption; empty if no plaintext hash was recorded."""
    name: str = record["file"]
    return name.removesuffix(".age") if name.endswith(".age") and "clear_sha256" in record else ""


def hashes_by_name(record: Mapping[str, Any]) -> dict[str, str]:
    """Maps a recording segment's encrypted and decrypted file names to their hashes."""
    decrypted_hashes = (
        {decrypted_name(record): record["clear_sha256"]} if decrypted_name(record) else {}
    )
    return {record["file"]: record["sha256"], **decrypted_hashes}


def recording_continues(records: Sequence[Mapping[str, Any]]) -> bool:
    """Whether any of these manifest records is more than a pause, resume or end marker."""
    return any(record["type"] not in _MARKER_TYPES for record in records)


def read_manifest(lines: Sequence[bytes]) -> Manifest | int:
    """Parses the recording's manifest; returns a line number if that line is bad."""
    records: list[dict[str, Any]] = []
    heads: dict[str, int] = {}
    prev = FIRST_PREV
    for number, raw in enumerate(lines):
        try:
            record = json.loads(raw)
        except DATA_ERRORS:
            return number + 1
        if not _is_record(record) or (record["seq"], record["prev"]) != (number, prev):
            return number + 1
        prev = hashlib.sha256(raw).hexdigest()
        heads[prev] = number + 1
        records.append(record)
    return Manifest(records, heads)


def _is_record(record: Any) -> bool:
    if shape_mismatch(record, _RECORD) is not None:
        return False
    return record["type"] != "segment" or shape_mismatch(record, _SEGMENT) is None


def read_supplement(data: bytes) -> Supplement:
    """Parses the hash-chained list of audio clips uploaded late, up to its first broken line."""
    *lines, partial_line = data.split(b"\n")
    chain = read_manifest(lines)
    while isinstance(chain, int):
        chain = read_manifest(lines[: chain - 1])
    pieces = [row for row in takewhile(bool, map(supplement.piece_of, chain.records)) if row]
    broken_line = len(pieces) + 1 if partial_line or len(pieces) < len(lines) else None
    return Supplement(data, pieces, [FIRST_PREV, *chain.heads][len(pieces)], broken_line)


def logged_heads(log: Sequence[VerifiedEntry]) -> list[tuple[VerifiedEntry, str]]:
    """Returns each recording manifest hash that the log names, with its log entry."""
    reports = [
        (entry, entry.data)
        for entry in log
        if entry.type in _HEAD_FIELDS and entry.data is not None
    ]
    heads = [(entry, str(data[_HEAD_FIELDS[entry.type]])) for entry, data in reports]
    return [(entry, head) for entry, head in heads if head]


def check_recording(
    source: Source,
    log: Sequence[VerifiedEntry],
    key: PublicKey | None,
    findings: Findings,
    part: bool = False,
    home: LocalKnowledge | None = None,
) -> Manifest | None:
    """Verifies the recorder's statements, manifest and files against the log and each other.

    Returns the manifest, or None if it is missing or broken. With `part`, files may be missing.
    """
    signed_heads = _check_statements(source, log, key, findings)
    lines = read_lines(source, MANIFEST)
    log_heads = logged_heads(log)
    if not lines:
        _report_no_manifest(source, log, findings)
        return None
    manifest = read_manifest(lines)
    if isinstance(manifest, int):
        findings.add("manifest.altered", line=manifest)
        return None
    attested_heads = [(phrase("manifest.logged", seq=entry.seq), head) for entry, head in log_heads]
    attested_heads += [
        (phrase("manifest.signed", number=number), head) for number, head in signed_heads
    ]
    for origin, head in attested_heads:
        if head not in manifest.heads:
            findings.add("manifest.head_missing", where=origin)
            return manifest
    if attested_heads:
        findings.add("manifest.matches", count=len(log_heads))
    attested_count = max((manifest.heads[head] for _, head in attested_heads), default=0)
    is_destroyed = _check_destruction(source, log, manifest, findings, part, home)
    late_pieces = _late_pieces(source, log, manifest, findings, home)
    _check_files(
        source,
        log,
        [*manifest.segments, *late_pieces],
        attested_count,
        findings,
        part,
        home,
        is_destroyed,
    )
    _check_tail(manifest, attested_count, log, findings)
    if home is None:  # the server's own verdict reports the gaps separately, beside a timeline
        _report_gaps(manifest, findings)
    return manifest


def check_unlisted(source: Source, manifest: Manifest | None, findings: Findings) -> None:
    """Reports files in an export's recording folder that the manifest does not list."""
    if manifest is None:
        return  # the fault is already reported
    files = [*manifest.segments, *_supplement_in(source).pieces]
    listed_names = {
        MANIFEST,
        SUPPLEMENT,
        DESTRUCTION,
        *(FOLDER + name for record in files for name in hashes_by_name(record)),
    }
    for name in source.names():
        if not name.startswith(FOLDER) or name in listed_names:
            continue
        if name.rpartition("/")[2].startswith("."):  # put there by the system that unpacked it
            findings.add("export.extra_file", file=name)
        else:
            findings.add("manifest.unlisted", file=name)


def _supplement_in(source: Source) -> Supplement:
    return read_supplement(source.read(SUPPLEMENT) if SUPPLEMENT in source.names() else b"")


def _late_pieces(
    source: Source,
    log: Sequence[VerifiedEntry],
    manifest: Manifest,
    findings: Findings,
    home: LocalKnowledge | None,
) -> Sequence[supplement.Piece]:
    """Verifies audio clips uploaded after a lost connection; returns them with a `valid` flag."""
    late_uploads = _supplement_in(source)
    names = set(source.names())
    is_valid = False
    if late_uploads.broken_line:
        findings.add("manifest.supplement_altered", line=late_uploads.broken_line)
    elif late_uploads.pieces:
        is_valid = supplement.check_pieces(late_uploads.pieces, log, manifest.records, findings)
    if home is None and any(FOLDER + piece["file"] in names for piece in late_uploads.pieces):
        findings.add("manifest.supplement_encrypted")
    return [{**piece, "valid": is_valid} for piece in late_uploads.pieces]


def _check_statements(
    source: Source, log: Sequence[VerifiedEntry], key: PublicKey | None, findings: Findings
) -> list[_SignedHead]:
    """Verifies the recorder's statements, and returns the manifest heads that `key` signed."""
    claims_by_hash: dict[str, _Claim] = {}
    signed_heads: list[_SignedHead] = []
    verified_count = 0
    for number, raw in enumerate(read_lines(source, STATEMENTS), 1):
        row, statement = _parse_statement(raw)
        if row is None or statement is None:
            findings.add("manifest.statement_malformed", number=number)
            return signed_heads
        body = row["body"].encode()
        if key is not None and row["key_id"] == key.key_id:
            if not key.verify_bytes(body, row["signature"]):
                findings.add("manifest.statement_forged", number=number)
                return signed_heads
            verified_count += 1
            if statement.get("head"):
                signed_heads.append(_SignedHead(number, statement["head"]))
        claims_by_hash[hashlib.sha256(body).hexdigest()] = _Claim(
            row["key_id"], statement.get("session_id"), statement.get("seq"), statement.get("head")
        )
    checkpoints = [entry for entry in log if entry.type == "checkpointed" and entry.data]
    logged_key_ids = ((entry.data or {})["key_id"] for entry in checkpoints)
    if checkpoints and key is not None and key.key_id not in logged_key_ids:
        signed_heads = []  # a key that the log does not name vouches for nothing
    if not claims_by_hash:
        _report_no_statements(checkpoints, findings)
    elif fault := _checkpoint_fault(checkpoints, claims_by_hash):
        findings.found.append(fault)
    else:
        _report_signatures(verified_count, len(claims_by_hash), findings)
    return signed_heads


def _checkpoint_fault(
    checkpoints: Sequence[VerifiedEntry], claims_by_hash: Mapping[str, _Claim]
) -> Finding | None:
    """Returns a fault for the first checkpoint in the log without a matching statement."""
    for entry in checkpoints:
        data = entry.data or {}
        claim = _Claim(data["key_id"], entry.session, data["manifest_seq"], data["manifest_head"])
        if data["hash"] not in claims_by_hash:
            return finding("manifest.statement_missing", entry.seq, seq=entry.seq)
        if claims_by_hash[data["hash"]] != claim:
            return finding("manifest.statement_differs", entry.seq, seq=entry.seq)
    return None


def _report_no_statements(checkpoints: Sequence[VerifiedEntry], findings: Findings) -> None:
    if checkpoints:
        first_seq = checkpoints[0].seq
        findings.add("manifest.statements_absent", first_seq, seq=first_seq)
    else:
        findings.add("manifest.no_statements")


def _report_signatures(verified_count: int, statement_count: int, findings: Findings) -> None:
    if verified_count:
        findings.add("manifest.statements_signed", count=verified_count)
    if verified_count < statement_count:
        findings.add("manifest.statements_without_key", count=statement_count - verified_count)
        findings.caveats.append(findings.found[-1].sentence)


def _parse_statement(raw: bytes) -> tuple[Any, Any]:
    """Parses a recorder statement and its signed content; None for each that is malformed."""
    try:
        row = json.loads(raw)
        if shape_mismatch(row, STATEMENT) is not None:
            return None, None
        statement = json.loads(row["body"])
    except DATA_ERRORS:
        return None, None
    if shape_mismatch(statement, SAID) is not None:
        return row, None
    return row, statement


def _report_no_manifest(source: Source, log: Sequence[VerifiedEntry], findings: Findings) -> None:
    first_head_seq = next((entry.seq for entry in log if entry.type in _HEAD_FIELDS), 0)
    if any(name.startswith(FOLDER) and name != MANIFEST for name in source.names()):
        findings.add("manifest.missing")
    elif first_head_seq:
        findings.add("manifest.recording_absent", first_head_seq, seq=first_head_seq)
    else:
        findings.add("manifest.no_recording")


def _check_destruction(
    source: Source,
    log: Sequence[VerifiedEntry],
    manifest: Manifest,
    findings: Findings,
    part: bool,
    home: LocalKnowledge | None,
) -> bool:
    """Whether a valid destruction certificate explains missing files.

    For a complete recording, only a certificate of the cell's side explains them.
    """
    committee_keys = home.committees if home else ()
    is_destroyed = False
    for certificate in read_json(source, DESTRUCTION) or ():
        if check_certificate(certificate, log, manifest.heads, committee_keys, findings):
            is_destroyed |= part or certificate["statement"]["side"] == "cell"
    return is_destroyed


def _check_files(
    source: Source,
    log: Sequence[VerifiedEntry],
    records: Sequence[Mapping[str, Any]],
    attested_count: int,
    findings: Findings,
    part: bool,
    home: LocalKnowledge | None,
    is_destroyed: bool,
) -> None:
    """Checks each recorded file against its manifest hash. A name listed twice is a fault."""
    names = set(source.names())
    seen_names: set[str] = set()
    missing_names: list[str] = []
    checked_count = 0
    attested_files = 0  # intact files that an attested head or a valid late upload covers
    for record in records:
        name = record["file"]
        if name in seen_names:
            findings.add("manifest.listed_twice", file=name)
            return
        seen_names.add(name)
        digests = {
            form: digest
            for form, digest in hashes_by_name(record).items()
            if FOLDER + form in names
        }
        if not digests:
            if not (home and name in home.unasked):
                missing_names.append(name)
            continue
        for form, digest in digests.items():
            if source.sha256(FOLDER + form) != digest:
                findings.found.append(_altered_file_finding(form, record, log))
                return
        checked_count += 1
        if supplement.is_late(record):
            attested_files += record["valid"]
        elif record["seq"] < attested_count:
            attested_files += 1
    if is_destroyed or not missing_names:
        if attested_files or not seen_names:
            findings.add("manifest.files_intact", count=attested_files)
    elif checked_count == 0 and home is None:
        findings.add("manifest.files_absent", count=len(seen_names))
    elif part:
        findings.add("manifest.files_intact", count=attested_files)
        findings.gap("manifest.files_partly_absent", count=len(missing_names))
    else:
        findings.add(
            "manifest.files_missing", count=len(missing_names), files=abbreviate_list(missing_names)
        )


def _altered_file_finding(
    form: str, record: Mapping[str, Any], log: Sequence[VerifiedEntry]
) -> Finding:
    """Reports an altered file, with whose it is and when, if its record says so."""
    try:
        begin, end = span_of(record)
        name = names_of(log).get(person_of(record))
        return finding(
            "manifest.segment_altered",
            moment_at(begin),
            file=form,
            kind=phrase("terms.audio" if record["kind"] == "audio" else "terms.video"),
            person=name or phrase("terms.room"),
            begin=format_clock(begin),
            end=format_clock(end),
        )
    except DATA_ERRORS:
        return finding("manifest.file_altered", file=form)


def _report_gaps(manifest: Manifest, findings: Findings) -> None:
    """Adds a note on the periods in which the manifest says nothing was recorded."""

    def clock(ms: int) -> str:
        second_of_day = (ms // 1000 + _VIETNAM_OFFSET_SECONDS) % _SECONDS_PER_DAY
        return time.strftime("%H:%M:%S", time.gmtime(second_of_day))

    gaps = [
        record for record in manifest.records if record["type"] == "gap" and not record["track"]
    ]
    spans = [
        phrase("terms.span", begin=clock(gap["from_ms"]), end=clock(gap["to_ms"])) for gap in gaps
    ]
    if spans:
        findings.add("manifest.interrupted", count=len(spans), spans=abbreviate_list(spans))


def _check_tail(
    manifest: Manifest, attested_count: int, log: Sequence[VerifiedEntry], findings: Findings
) -> None:
    """Reports manifest records after the last attested head, which anybody could have added."""
    tail = manifest.records[attested_count:]
    files = sum(record["type"] == "segment" for record in tail)
    if any(entry.type == "recording-finished" and entry.data for entry in log):
        if recording_continues(tail):
            findings.add("manifest.appended", line=attested_count + 1)
    elif files:
        erased_seqs = [
            str(entry.seq) for entry in log if entry.type in _HEAD_FIELDS and entry.data is None
        ]
        erasure_note = (
            phrase("manifest.entries_erased", entries=", ".join(erased_seqs)) if erased_seqs else ""
        )
        has_ended = any(entry.type in ENDS for entry in log)
        findings.add(
            "manifest.end_unreported" if has_ended else "manifest.still_recording",
            count=files,
            why=erasure_note,
        )
