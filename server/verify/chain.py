"""Verifies the log's hash chain: links, payload hashes and order in time."""

import hashlib
import json
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from server.verify.findings import Findings
from server.verify.schema import LINE, PAYLOAD, shape_mismatch
from voting.errors import MalformedStatement
from voting.signing import canonical_bytes, statement_hash

FIRST_PREV = "0" * 64
_KEYS = frozenset(
    ("session", "seq", "prev", "type", "time", "actor", "payload_hash", "hash", "salt", "body")
)
_COVERED = ("session", "seq", "prev", "type", "time", "actor", "payload_hash")


@dataclass(frozen=True, slots=True)
class VerifiedEntry:
    """A log entry whose chain link is valid. `data` is None if it was destroyed."""

    seq: int
    type: str
    time: datetime
    actor: str
    hash: str
    session: str
    data: dict[str, Any] | None


def read_log(lines: Sequence[bytes], findings: Findings) -> list[VerifiedEntry]:
    """Parses a log up to its first invalid entry, which it reports in `findings`."""
    log: list[VerifiedEntry] = []
    prev, destroyed = FIRST_PREV, 0
    for number, raw in enumerate(lines, 1):
        fault, line = _verify_entry(raw, number, prev, log[0].session if log else None)
        if line is None:
            findings.broken(f"Nhật ký bị sửa tại dòng {number}: {fault}.")
            return log
        if log and line.time < log[-1].time:
            findings.broken(f"Nhật ký bị sửa tại dòng {number}: thời gian lùi lại.")
            return log
        destroyed += line.data is None
        log.append(line)
        prev = line.hash
    if not log or log[0].type != "convened":
        findings.broken("Nhật ký không bắt đầu bằng triệu tập.")
        return []
    findings.ok(f"Nhật ký liền mạch: {len(log)} dòng, mỗi dòng nối đúng dòng trước.")
    if destroyed:
        findings.note(f"{destroyed} dòng đã hủy nội dung; mã của nội dung vẫn còn trong nhật ký.")
    return log


def _verify_entry(
    raw: bytes, number: int, prev: str, session: str | None
) -> tuple[str, VerifiedEntry | None]:
    try:
        row = json.loads(raw)
        if shape_mismatch(row, LINE) is not None:
            return "dòng không đúng dạng chuẩn", None
        header = {name: row[name] for name in _COVERED}
        time = datetime.strptime(row["time"], "%Y-%m-%dT%H:%M:%S.%f%z")
        digest = statement_hash(header)
        # One spelling only: else a renamed "body" would pass for content that was destroyed.
        if row.keys() != _KEYS or canonical_bytes(row) != raw:
            return "dòng không đúng dạng chuẩn", None
    except (ValueError, RecursionError, MalformedStatement):
        return "dòng không đọc được", None
    if row["seq"] != number or session not in (None, row["session"]):
        return "số thứ tự hoặc mã buổi họp không khớp", None
    if row["prev"] != prev:
        return "không nối với dòng trước", None
    if digest != row["hash"]:
        return "mã của dòng không khớp", None
    body, data = row["body"], None
    if body:
        try:
            payload = bytes.fromhex(row["salt"]) + body.encode()
            record = json.loads(body)
        except (ValueError, RecursionError):
            return "nội dung không đọc được", None
        # An entry without data would be mistaken for a destroyed one.
        if shape_mismatch(record, PAYLOAD) is not None:
            return "nội dung không đúng mẫu", None
        data = record["data"]
        if hashlib.sha256(payload).hexdigest() != row["payload_hash"]:
            return "nội dung không khớp với mã của nó", None
    line = VerifiedEntry(number, row["type"], time, row["actor"], row["hash"], row["session"], data)
    return "", line
