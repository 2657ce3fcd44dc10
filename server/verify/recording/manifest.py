"""Verifies a recording: the recorder's signed statements, the manifest and each file."""

import hashlib
import json
import time
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from itertools import takewhile
from typing import Any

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
_NAMED = {"checkpointed": "manifest_head", "recording-finished": "head"}
_SILENT = ("resume", "pause", "end")  # allowed after the final report: these hold no media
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
    clear = {decrypted_name(record): record["clear_sha256"]} if decrypted_name(record) else {}
    return {record["file"]: record["sha256"], **clear}


def recording_continues(records: Sequence[Mapping[str, Any]]) -> bool:
    """Whether any of these manifest records is more than a pause, resume or end marker."""
    return any(record["type"] not in _SILENT for record in records)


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
    *lines, torn = data.split(b"\n")
    chain = read_manifest(lines)
    while isinstance(chain, int):
        chain = read_manifest(lines[: chain - 1])
    pieces = [row for row in takewhile(bool, map(supplement.piece_of, chain.records)) if row]
    broken_line = len(pieces) + 1 if torn or len(pieces) < len(lines) else None
    return Supplement(data, pieces, [FIRST_PREV, *chain.heads][len(pieces)], broken_line)


def logged_heads(log: Sequence[VerifiedEntry]) -> list[tuple[VerifiedEntry, str]]:
    """Returns each recording manifest hash that the log names, with its log entry."""
    reported = [
        (entry, entry.data) for entry in log if entry.type in _NAMED and entry.data is not None
    ]
    heads = [(entry, str(data[_NAMED[entry.type]])) for entry, data in reported]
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
    signed = _statements(source, log, key, findings)
    lines = read_lines(source, MANIFEST)
    wanted = logged_heads(log)
    if not lines:
        _no_manifest(source, log, findings)
        return None
    manifest = read_manifest(lines)
    if isinstance(manifest, int):
        findings.add("manifest.altered", line=manifest)
        return None
    logged = [(phrase("manifest.logged", seq=entry.seq), head) for entry, head in wanted]
    logged += [(phrase("manifest.signed", number=number), head) for number, head in signed]
    for where, head in logged:
        if head not in manifest.heads:
            findings.add("manifest.head_missing", where=where)
            return manifest
    if logged:
        findings.add("manifest.matches", count=len(wanted))
    vouched = max((manifest.heads[head] for _, head in logged), default=0)
    gone = _destroyed(source, log, manifest, findings, part, home)
    late = _late_pieces(source, log, manifest, findings, home)
    _files(source, log, [*manifest.segments, *late], vouched, findings, part, home, gone)
    _tail(manifest, vouched, log, findings)
    if home is None:  # a verdict has its own sentence, beside a timeline that shows them
        _gaps(manifest, findings)
    return manifest


def check_unlisted(source: Source, manifest: Manifest | None, findings: Findings) -> None:
    """Reports files in an export's recording folder that the manifest does not list."""
    if manifest is None:
        return  # the fault is already reported
    files = [*manifest.segments, *_supplement_in(source).pieces]
    listed = {
        MANIFEST,
        SUPPLEMENT,
        DESTRUCTION,
        *(FOLDER + name for record in files for name in hashes_by_name(record)),
    }
    for name in source.names():
        if not name.startswith(FOLDER) or name in listed:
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
    late = _supplement_in(source)
    names = set(source.names())
    valid = False
    if late.broken_line:
        findings.add("manifest.supplement_altered", line=late.broken_line)
    elif late.pieces:
        valid = supplement.check_pieces(late.pieces, log, manifest.records, findings)
    if home is None and any(FOLDER + piece["file"] in names for piece in late.pieces):
        findings.add("manifest.supplement_encrypted")
    return [{**piece, "valid": valid} for piece in late.pieces]


def _statements(
    source: Source, log: Sequence[VerifiedEntry], key: PublicKey | None, findings: Findings
) -> list[tuple[int, str]]:
    """Verifies the recorder's statements; returns (statement number, signed manifest head)."""
    posted: dict[str, tuple[Any, ...]] = {}
    signed: list[tuple[int, str]] = []
    good = 0
    for number, raw in enumerate(read_lines(source, STATEMENTS), 1):
        row, statement = _read(raw)
        if row is None or statement is None:
            findings.add("manifest.statement_malformed", number=number)
            return signed
        body = row["body"].encode()
        if key is not None and row["key_id"] == key.key_id:
            if not key.verify_bytes(body, row["signature"]):
                findings.add("manifest.statement_forged", number=number)
                return signed
            good += 1
            if statement.get("head"):
                signed.append((number, statement["head"]))
        claimed = (row["key_id"], *(statement.get(name) for name in ("session_id", "seq", "head")))
        posted[hashlib.sha256(body).hexdigest()] = claimed
    points = [(entry, entry.data) for entry in log if entry.type == "checkpointed" and entry.data]
    if points and key is not None and all(data["key_id"] != key.key_id for _, data in points):
        signed = []  # a key that the log does not name vouches for nothing
    for entry, data in points if posted else ():
        claimed = (data["key_id"], entry.session, data["manifest_seq"], data["manifest_head"])
        if data["hash"] not in posted:
            findings.add("manifest.statement_missing", entry.seq, seq=entry.seq)
            return signed
        if posted[data["hash"]] != claimed:
            findings.add("manifest.statement_differs", entry.seq, seq=entry.seq)
            return signed
    if not posted:
        if points:
            findings.add("manifest.statements_absent", points[0][0].seq, seq=points[0][0].seq)
        else:
            findings.add("manifest.no_statements")
    elif good:
        findings.add("manifest.statements_signed", count=good)
    if posted and good < len(posted):
        left = len(posted) - good
        findings.add("manifest.statements_without_key", count=left)
        findings.caveats.append(findings.found[-1].sentence)
    return signed


def _read(raw: bytes) -> tuple[Any, Any]:
    """Parses a recorder statement and its signed content; None for each that is malformed."""
    try:
        row = json.loads(raw)
        if shape_mismatch(row, STATEMENT) is not None:
            return None, None
        statement = json.loads(row["body"])
    except DATA_ERRORS:
        return None, None
    return row, statement if shape_mismatch(statement, SAID) is None else None


def _no_manifest(source: Source, log: Sequence[VerifiedEntry], findings: Findings) -> None:
    named = next((entry.seq for entry in log if entry.type in _NAMED), 0)
    if any(name.startswith(FOLDER) and name != MANIFEST for name in source.names()):
        findings.add("manifest.missing")
    elif named:
        findings.add("manifest.recording_absent", named, seq=named)
    else:
        findings.add("manifest.no_recording")


def _destroyed(
    source: Source,
    log: Sequence[VerifiedEntry],
    manifest: Manifest,
    findings: Findings,
    part: bool,
    home: LocalKnowledge | None,
) -> bool:
    """Whether a valid destruction certificate explains missing files; a cell needs its own."""
    known = home.committees if home else ()
    destroyed = False
    for certificate in read_json(source, DESTRUCTION) or ():
        if check_certificate(certificate, log, manifest.heads, known, findings):
            destroyed |= part or certificate["statement"]["side"] == "cell"
    return destroyed


def _files(
    source: Source,
    log: Sequence[VerifiedEntry],
    records: Sequence[Mapping[str, Any]],
    vouched: int,
    findings: Findings,
    part: bool,
    home: LocalKnowledge | None,
    destroyed: bool,
) -> None:
    """Checks each recorded file against its manifest hash. A name listed twice is a fault."""
    names = set(source.names())
    seen: set[str] = set()
    missing: list[str] = []
    checked = good = 0
    for record in records:
        name = record["file"]
        if name in seen:
            findings.add("manifest.listed_twice", file=name)
            return
        seen.add(name)
        digests = {
            form: digest
            for form, digest in hashes_by_name(record).items()
            if FOLDER + form in names
        }
        if not digests:
            missing += [] if home and name in home.unasked else [name]
            continue
        for form, digest in digests.items():
            if source.sha256(FOLDER + form) != digest:
                findings.found.append(_altered(form, record, log))
                return
        checked += 1
        good += record["valid"] if supplement.is_late(record) else record["seq"] < vouched
    if destroyed or not missing:
        if good or not seen:
            findings.add("manifest.files_intact", count=good)
    elif checked == 0 and home is None:
        findings.add("manifest.files_absent", count=len(seen))
    elif part:
        findings.add("manifest.files_intact", count=good)
        findings.gap("manifest.files_partly_absent", count=len(missing))
    else:
        findings.add("manifest.files_missing", count=len(missing), files=abbreviate_list(missing))


def _altered(form: str, record: Mapping[str, Any], log: Sequence[VerifiedEntry]) -> Finding:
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


def _gaps(manifest: Manifest, findings: Findings) -> None:
    """Adds a note on the periods in which the manifest says nothing was recorded."""

    def clock(ms: int) -> str:
        return time.strftime("%H:%M:%S", time.gmtime((ms // 1000 + 7 * 3600) % 86400))  # in Vietnam

    gaps = [
        record for record in manifest.records if record["type"] == "gap" and not record["track"]
    ]
    spans = [
        phrase("terms.span", begin=clock(gap["from_ms"]), end=clock(gap["to_ms"])) for gap in gaps
    ]
    if spans:
        findings.add("manifest.interrupted", count=len(spans), spans=abbreviate_list(spans))


def _tail(
    manifest: Manifest, vouched: int, log: Sequence[VerifiedEntry], findings: Findings
) -> None:
    """Reports manifest records after the last attested head, which anybody could have added."""
    tail = manifest.records[vouched:]
    files = sum(record["type"] == "segment" for record in tail)
    if any(entry.type == "recording-finished" and entry.data for entry in log):
        if recording_continues(tail):
            findings.add("manifest.appended", line=vouched + 1)
    elif files:
        destroyed = [str(entry.seq) for entry in log if entry.type in _NAMED and entry.data is None]
        why = phrase("manifest.entries_erased", entries=", ".join(destroyed)) if destroyed else ""
        ended = any(entry.type in ENDS for entry in log)
        findings.add(
            "manifest.end_unreported" if ended else "manifest.still_recording", count=files, why=why
        )
