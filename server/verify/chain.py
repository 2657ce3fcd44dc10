"""Verifies the log's hash chain: links, payload hashes and order in time."""

import hashlib
import json
import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta, timezone
from typing import Any

from server.verify.catalogue import phrase
from server.verify.findings import Finding, Findings, finding
from server.verify.schema import LINE, PAYLOAD, shape_mismatch
from voting.errors import MalformedStatement
from voting.signing import canonical_bytes, statement_hash

VIETNAM = timezone(timedelta(hours=7))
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
            findings.found.append(_altered(raw, number, fault, log))
            return log
        if log and line.time < log[-1].time:
            findings.add("chain.time_reversed", seq=number)
            return log
        destroyed += line.data is None
        log.append(line)
        prev = line.hash
    if not log or log[0].type != "convened":
        findings.add("chain.no_summons")
        return []
    findings.add("chain.intact", count=len(log))
    if destroyed:
        findings.add("chain.erased", count=destroyed)
    return log


def _altered(raw: bytes, number: int, fault: str, log: Sequence[VerifiedEntry]) -> Finding:
    """Reports an invalid entry, and what it claims to be if it stands in its own place."""
    with suppress(ValueError, LookupError, TypeError, OverflowError, RecursionError):
        row = json.loads(raw)
        kind, at = row["type"], datetime.fromisoformat(row["time"]).astimezone(VIETNAM)
        if row["prev"] == log[-1].hash and re.fullmatch("[a-z-]{1,40}", kind):
            names = {p["id"]: p["name"] for x in log for p in (x.data or {}).get("roster", ())}
            time, person = f"{at:%H:%M}", names.get(row["actor"])
            if person and kind in ("ballot-cast", "box-ballot"):
                return finding(
                    "chain.ballot_altered",
                    at,
                    seq=number,
                    type=kind,
                    time=time,
                    person=person,
                    why=fault,
                )
            return finding("chain.entry_altered", at, seq=number, type=kind, time=time, why=fault)
    return finding("chain.altered", seq=number, why=fault)


def _verify_entry(
    raw: bytes, number: int, prev: str, session: str | None
) -> tuple[str, VerifiedEntry | None]:
    try:
        row = json.loads(raw)
        if shape_mismatch(row, LINE) is not None:
            return phrase("chain.not_canonical"), None
        header = {name: row[name] for name in _COVERED}
        time = datetime.strptime(row["time"], "%Y-%m-%dT%H:%M:%S.%f%z")
        digest = statement_hash(header)
        # One spelling only: else a renamed "body" would pass for content that was destroyed.
        if row.keys() != _KEYS or canonical_bytes(row) != raw:
            return phrase("chain.not_canonical"), None
    except (ValueError, RecursionError, MalformedStatement):
        return phrase("chain.unreadable"), None
    if row["seq"] != number or session not in (None, row["session"]):
        return phrase("chain.wrong_number"), None
    if row["prev"] != prev:
        return phrase("chain.wrong_link"), None
    if digest != row["hash"]:
        return phrase("chain.wrong_hash"), None
    body, data = row["body"], None
    if body:
        try:
            payload = bytes.fromhex(row["salt"]) + body.encode()
            record = json.loads(body)
        except (ValueError, RecursionError):
            return phrase("chain.content_unreadable"), None
        # An entry without data would be mistaken for a destroyed one.
        if shape_mismatch(record, PAYLOAD) is not None:
            return phrase("chain.content_malformed"), None
        data = record["data"]
        if hashlib.sha256(payload).hexdigest() != row["payload_hash"]:
            return phrase("chain.content_differs"), None
    line = VerifiedEntry(number, row["type"], time, row["actor"], row["hash"], row["session"], data)
    return "", line
