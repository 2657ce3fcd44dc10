"""Verifies a recording: the recorder's signed statements, the manifest and each file."""

import hashlib
import json
import time
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from itertools import takewhile
from typing import Any

from server.verify import supplement
from server.verify.chain import FIRST_PREV, VerifiedEntry
from server.verify.destruction import abbreviate_list, check_certificate
from server.verify.findings import Findings
from server.verify.schema import SAID, STATEMENT, shape_mismatch
from server.verify.session import ENDS
from server.verify.source import Source, read_json, read_lines
from voting.signing import PublicKey

STATEMENTS = "statements.jsonl"
FOLDER = "recording/"
MANIFEST = FOLDER + "manifest.jsonl"
SUPPLEMENT = FOLDER + supplement.NAME
DESTRUCTION = FOLDER + "destruction.json"
_NAMED = {"checkpointed": "manifest_head", "recording-finished": "head"}
_SILENT = ("resume", "pause", "end")  # allowed after the final report: these hold no media


@dataclass(frozen=True, slots=True)
class Manifest:
    """An intact chain of the recorder's records, and the line after which each head stood."""

    records: Sequence[dict[str, Any]]
    heads: Mapping[str, int]

    @property
    def segments(self) -> list[dict[str, Any]]:
        return [record for record in self.records if record["type"] == "segment"]


@dataclass(frozen=True, slots=True)
class Supplement:
    """A supplement's bytes, and its pieces before the first line that is broken, if any."""

    data: bytes
    pieces: Sequence[supplement.Piece]
    head: str
    broken_line: int | None


@dataclass(frozen=True, slots=True)
class LocalKnowledge:
    """What the cell's server knows when it checks itself, where no file may be left out."""

    committees: Collection[PublicKey]
    unasked: Collection[str] = ()  # files in a store that does not answer


def person_of(record: Mapping[str, Any]) -> str:
    """Whose picture or sound it is: a participant is a person, a dot, and one of their devices."""
    return str(record["participant"]).partition(".")[0]


def decrypted_name(record: Mapping[str, Any]) -> str:
    """What an encrypted segment is called once decrypted; empty if no hash of that was recorded."""
    name: str = record["file"]
    return name.removesuffix(".age") if name.endswith(".age") and "clear_sha256" in record else ""


def hashes_by_name(record: Mapping[str, Any]) -> dict[str, str]:
    """The hash of a segment by each name under which it may stand in an export."""
    clear = {decrypted_name(record): record["clear_sha256"]} if decrypted_name(record) else {}
    return {record["file"]: record["sha256"], **clear}


def recording_continues(records: Sequence[Mapping[str, Any]]) -> bool:
    """Whether they say that more was recorded."""
    return any(record["type"] not in _SILENT for record in records)


def read_manifest(lines: Sequence[bytes]) -> Manifest | int:
    """The manifest, or the number of the first line that does not follow the one before it."""
    records: list[dict[str, Any]] = []
    heads: dict[str, int] = {}
    prev = FIRST_PREV
    for number, raw in enumerate(lines):
        try:
            record = json.loads(raw)
            linked = (record["seq"], record["prev"]) == (number, prev)
            if record["type"] == "segment":
                linked = linked and shape_mismatch(record, {"file": str, "sha256": str}) is None
        except (ValueError, KeyError, TypeError, RecursionError):
            return number + 1
        if not linked:
            return number + 1
        prev = hashlib.sha256(raw).hexdigest()
        heads[prev] = number + 1
        records.append(record)
    return Manifest(records, heads)


def read_supplement(data: bytes) -> Supplement:
    """Its lines are chained like a manifest's."""
    *lines, torn = data.split(b"\n")
    chain = read_manifest(lines)
    while isinstance(chain, int):
        chain = read_manifest(lines[: chain - 1])
    pieces = [one for one in takewhile(bool, map(supplement.piece_of, chain.records)) if one]
    broken_line = len(pieces) + 1 if torn or len(pieces) < len(lines) else None
    return Supplement(data, pieces, [FIRST_PREV, *chain.heads][len(pieces)], broken_line)


def logged_heads(log: Sequence[VerifiedEntry]) -> list[tuple[VerifiedEntry, str]]:
    """The heads of the manifest that the log names, each with its entry. A recorder that could not
    begin has none to report."""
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
    """Statements against the log, manifest against both, files against the manifest, which is
    returned unless there is none or it is broken. `part`: files may be lacking, and are counted."""
    signed = _statements(source, log, key, findings)
    lines = read_lines(source, MANIFEST)
    wanted = logged_heads(log)
    if not lines:
        _no_manifest(source, log, findings)
        return None
    manifest = read_manifest(lines)
    if isinstance(manifest, int):
        findings.broken(f"Bản kê bản ghi bị sửa tại dòng {manifest}.")
        return None
    logged = [(f"nhật ký đã xác nhận ở dòng {line.seq}", head) for line, head in wanted]
    logged += [(f"máy ghi đã ký trong báo cáo thứ {number}", head) for number, head in signed]
    for where, head in logged:
        if head not in manifest.heads:
            findings.broken(f"Bản ghi không có đoạn mà {where}: bản kê bị sửa hoặc bị cắt.")
            return manifest
    if logged:
        findings.ok(f"Bản kê bản ghi khớp với {len(wanted)} lần máy ghi báo vào nhật ký.")
    vouched = max((manifest.heads[head] for _, head in logged), default=0)
    gone = _destroyed(source, log, manifest, findings, part, home)
    late = _late_pieces(source, log, manifest, findings, home)
    _files(source, [*manifest.segments, *late], vouched, findings, part, home, gone)
    _tail(manifest, vouched, log, findings)
    if home is None:  # a verdict has its own sentence, beside a timeline that shows them
        _gaps(manifest, findings)
    return manifest


def check_unlisted(source: Source, manifest: Manifest | None, findings: Findings) -> None:
    """In an export nothing lies beside the recording that its manifest does not list."""
    if manifest is None:
        return  # what is wrong has been named
    files = [*manifest.segments, *_supplement_in(source).pieces]
    listed = {
        MANIFEST,
        SUPPLEMENT,
        DESTRUCTION,
        *(FOLDER + name for one in files for name in hashes_by_name(one)),
    }
    for name in source.names():
        if not name.startswith(FOLDER) or name in listed:
            continue
        if name.rpartition("/")[2].startswith("."):  # put there by the system that unpacked it
            findings.note(f"Tệp {name} không thuộc bản xuất nên không được kiểm.")
        else:
            findings.broken(f"Tệp {name} không có trong bản kê của máy ghi.")


def _supplement_in(source: Source) -> Supplement:
    return read_supplement(source.read(SUPPLEMENT) if SUPPLEMENT in source.names() else b"")


def _late_pieces(
    source: Source,
    log: Sequence[VerifiedEntry],
    manifest: Manifest,
    findings: Findings,
    home: LocalKnowledge | None,
) -> Sequence[supplement.Piece]:
    """Checks the supplement's list, and returns its pieces, each with the result as `valid`."""
    found, there = _supplement_in(source), set(source.names())
    valid = False
    if found.broken_line:
        findings.broken(f"Bản kê lời gửi sau bị sửa tại dòng {found.broken_line}.")
    elif found.pieces:
        valid = supplement.check_pieces(found.pieces, log, manifest.records, findings)
    if home is None and any(FOLDER + one["file"] in there for one in found.pieces):
        findings.unchecked("Có tệp lời gửi sau còn mã hóa nên chưa so được với chữ ký thiết bị.")
    return [{**one, "valid": valid} for one in found.pieces]


def _statements(
    source: Source, log: Sequence[VerifiedEntry], key: PublicKey | None, findings: Findings
) -> list[tuple[int, str]]:
    """The heads that the recorder has signed, each with the number of its statement."""
    posted: dict[str, tuple[Any, ...]] = {}
    signed: list[tuple[int, str]] = []
    good = 0
    for number, raw in enumerate(read_lines(source, STATEMENTS), 1):
        row, statement = _read(raw)
        if row is None or statement is None:
            findings.broken(f"Báo cáo thứ {number} của máy ghi không đúng mẫu.")
            return signed
        body = row["body"].encode()
        if key is not None and row["key_id"] == key.key_id:
            if not key.verify_bytes(body, row["signature"]):
                findings.broken(f"Báo cáo thứ {number} của máy ghi có chữ ký không đúng.")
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
            findings.broken(
                f"Báo cáo của máy ghi nêu ở dòng {entry.seq} của nhật ký không còn hoặc bị sửa."
            )
            return signed
        if posted[data["hash"]] != claimed:
            findings.broken(f"Dòng {entry.seq} của nhật ký ghi khác với báo cáo mà máy ghi đã ký.")
            return signed
    if not posted:
        missing = "Bản xuất không kèm báo cáo của máy ghi"
        if points:
            findings.unchecked(f"{missing} mà nhật ký nêu ở dòng {points[0][0].seq}.")
        else:
            findings.note(f"{missing}.")
    elif good:
        findings.ok(f"{good} báo cáo của máy ghi có chữ ký đúng.")
    if posted and good < len(posted):
        left = len(posted) - good
        findings.note(f"{left} báo cáo của máy ghi không có khóa để kiểm chữ ký.")
        findings.caveats.append(findings.found[-1].sentence)
    return signed


def _read(raw: bytes) -> tuple[Any, Any]:
    """A statement, and what its body says; None for each that is not as it must be."""
    try:
        row = json.loads(raw)
        if shape_mismatch(row, STATEMENT) is not None:
            return None, None
        statement = json.loads(row["body"])
    except (ValueError, RecursionError):
        return None, None
    return row, statement if shape_mismatch(statement, SAID) is None else None


def _no_manifest(source: Source, log: Sequence[VerifiedEntry], findings: Findings) -> None:
    named = next((entry.seq for entry in log if entry.type in _NAMED), 0)
    if any(name.startswith(FOLDER) and name != MANIFEST for name in source.names()):
        findings.broken("Có tệp bản ghi mà không có bản kê của máy ghi.")
    elif named:
        findings.unchecked(f"Bản xuất không kèm bản ghi mà nhật ký nêu ở dòng {named}.")
    else:
        findings.note("Bản xuất không kèm bản ghi âm, ghi hình.")


def _destroyed(
    source: Source,
    log: Sequence[VerifiedEntry],
    manifest: Manifest,
    findings: Findings,
    part: bool,
    home: LocalKnowledge | None,
) -> bool:
    """Whether a certificate accounts for what is not there. The committee's excuses no cell."""
    known, gone = home.committees if home else (), False
    for one in read_json(source, DESTRUCTION) or ():
        if check_certificate(one, log, manifest.heads, known, findings):
            gone |= part or one["statement"]["side"] == "cell"
    return gone


def _files(
    source: Source,
    records: Sequence[Mapping[str, Any]],
    vouched: int,
    findings: Findings,
    part: bool,
    home: LocalKnowledge | None,
    gone: bool,
) -> None:
    """Of each file the first record counts: a later one of the same name is a forgery."""
    there = set(source.names())
    seen: set[str] = set()
    missing: list[str] = []
    checked = good = 0
    for record in records:
        name = record["file"]
        if name in seen:
            findings.broken(f"Bản kê bản ghi nêu tệp {name} hai lần.")
            return
        seen.add(name)
        found = {
            form: digest
            for form, digest in hashes_by_name(record).items()
            if FOLDER + form in there
        }
        if not found:
            missing += [] if home and name in home.unasked else [name]
            continue
        for form, digest in found.items():
            if source.sha256(FOLDER + form) != digest:
                findings.broken(f"Tệp bản ghi {form} bị sửa.")
                return
        checked += 1
        good += record["valid"] if supplement.is_late(record) else record["seq"] < vouched
    if gone or not missing:
        if good or not seen:
            findings.ok(f"{good} tệp bản ghi nguyên vẹn.")
    elif checked == 0 and home is None:
        findings.note(f"Bản xuất chỉ kèm bản kê, không kèm {len(seen)} tệp bản ghi.")
    elif part:
        findings.ok(f"{good} tệp bản ghi nguyên vẹn.")
        findings.gap(f"{len(missing)} tệp bản ghi không kèm theo bản xuất.", "unchecked")
    else:
        findings.broken(
            f"Thiếu {len(missing)} tệp bản ghi mà bản kê có nêu: {abbreviate_list(missing)}."
        )


def _gaps(manifest: Manifest, findings: Findings) -> None:
    """The times of which the recorder says that it has nothing at all."""

    def clock(ms: int) -> str:
        return time.strftime("%H:%M:%S", time.gmtime((ms // 1000 + 7 * 3600) % 86400))  # in Vietnam

    gaps = [one for one in manifest.records if one["type"] == "gap" and not one["track"]]
    spans = [f"từ {clock(one['from_ms'])} đến {clock(one['to_ms'])}" for one in gaps]
    if spans:
        findings.note(f"Việc ghi gián đoạn {len(spans)} lần: {abbreviate_list(spans)}.")


def _tail(
    manifest: Manifest, vouched: int, log: Sequence[VerifiedEntry], findings: Findings
) -> None:
    """What follows the last head that the log or a signed statement names: anybody could have
    written it."""
    tail = manifest.records[vouched:]
    files = sum(record["type"] == "segment" for record in tail)
    if any(entry.type == "recording-finished" and entry.data for entry in log):
        if recording_continues(tail):
            findings.broken(
                f"Bản kê bản ghi bị viết thêm từ dòng {vouched + 1}, sau khi máy ghi đã báo xong."
            )
    elif files:
        destroyed = [str(entry.seq) for entry in log if entry.type in _NAMED and entry.data is None]
        why = f" Nội dung dòng {', '.join(destroyed)} của nhật ký đã hủy." if destroyed else ""
        message = f"{files} tệp cuối của bản ghi chưa được máy ghi báo vào nhật ký.{why}"
        ended = any(entry.type in ENDS for entry in log)
        findings.unchecked(message) if ended else findings.note(message)
