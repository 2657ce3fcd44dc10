"""The one parser of received logs. It verifies each entry's form, links, hashes and time."""

import hashlib
import json
import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from server.verify.catalogue import phrase
from server.verify.entry_shapes import ENTRY_SHAPES, LATEST_LAW
from server.verify.findings import Finding, Findings, finding
from server.verify.malformed import DATA_ERRORS
from server.verify.schema import LINE, PAYLOAD, shape_mismatch
from server.verify.source import Unreadable
from server.verify.values import VIETNAM as VIETNAM
from server.verify.values import is_usable_time, parse_log_time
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
    """Returns a whole log, or no entries if one is invalid, which it reports in `findings`.

    A check that was given only a log's beginning would report the unread rest as absent.
    """
    log = _read_until_invalid(lines, findings)
    if len(log) < len(lines):
        if log:
            findings.add("chain.rest_unchecked", seq=len(log))
        return []
    if not _begins_with_summons(log):
        findings.add("chain.no_summons")
        return []
    findings.add("chain.intact", count=len(log))
    if destroyed := sum(entry.data is None for entry in log):
        findings.add("chain.erased", count=destroyed)
    return log


def valid_entries(lines: Sequence[bytes]) -> list[VerifiedEntry]:
    """Returns the entries before the first invalid one, to find files. No finding rests on them."""
    log = _read_until_invalid(lines, Findings())
    return log if _begins_with_summons(log) else []


def _begins_with_summons(log: Sequence[VerifiedEntry]) -> bool:
    return bool(log) and log[0].type == "convened"


def _read_until_invalid(lines: Sequence[bytes], findings: Findings) -> list[VerifiedEntry]:
    log: list[VerifiedEntry] = []
    for number, raw in enumerate(lines, 1):
        try:
            entry = _verify_entry(raw, log)
        except Unreadable as error:
            findings.found.append(_altered(raw, number, error.sentence, log))
            return log
        if log and entry.time < log[-1].time:
            findings.add("chain.time_reversed", seq=number)
            return log
        field = malformed_field(entry.type, entry.data)
        if field is not None and not _is_of_later_law(log[0] if log else entry):
            findings.add("chain.malformed", number, seq=number, type=entry.type, field=field)
            return log
        log.append(entry)
    return log


def _altered(raw: bytes, number: int, fault: str, log: Sequence[VerifiedEntry]) -> Finding:
    """Reports an invalid entry, and what it claims to be if it stands in its own place."""
    with suppress(*DATA_ERRORS):
        row = json.loads(raw)
        kind = row["type"]
        at = datetime.fromisoformat(row["time"]).astimezone(VIETNAM)
        if row["prev"] == log[-1].hash and re.fullmatch("[a-z-]{1,40}", kind):
            names = {p["id"]: p["name"] for x in log for p in (x.data or {}).get("roster", ())}
            time = f"{at:%H:%M}"
            person = names.get(row["actor"])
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


def _is_of_later_law(first: VerifiedEntry) -> bool:
    law = (first.data or {}).get("law")
    return type(law) is int and law > LATEST_LAW


def _verify_entry(raw: bytes, before: Sequence[VerifiedEntry]) -> VerifiedEntry:
    """Parses the entry that follows these. Raises Unreadable."""
    row = parse_line(raw)
    if row["seq"] != len(before) + 1 or (before and row["session"] != before[0].session):
        raise Unreadable(phrase("chain.wrong_number"))
    if row["prev"] != (before[-1].hash if before else FIRST_PREV):
        raise Unreadable(phrase("chain.wrong_link"))
    if statement_hash({name: row[name] for name in _COVERED}) != row["hash"]:
        raise Unreadable(phrase("chain.wrong_hash"))
    data = parse_content(row)
    if data is not None and _payload_hash(row) != row["payload_hash"]:
        raise Unreadable(phrase("chain.content_differs"))
    time = parse_log_time(row["time"])
    return VerifiedEntry(
        seq=row["seq"],
        type=row["type"],
        time=time,
        actor=row["actor"],
        hash=row["hash"],
        session=row["session"],
        data=data,
    )


def _payload_hash(row: Mapping[str, Any]) -> str:
    return hashlib.sha256(bytes.fromhex(row["salt"]) + row["body"].encode()).hexdigest()


def parse_line(raw: bytes) -> dict[str, Any]:
    """Parses a line of a log into its header, salt and body. Raises Unreadable."""
    try:
        row: dict[str, Any] = json.loads(raw)
        fits = shape_mismatch(row, LINE) is None
        usable = not fits or is_usable_time(parse_log_time(row["time"]))
        # One spelling only: else a renamed "body" would pass for content that was destroyed.
        canonical = fits and row.keys() == _KEYS and canonical_bytes(row) == raw
    except DATA_ERRORS:
        raise Unreadable(phrase("chain.unreadable")) from None
    if not usable:
        raise Unreadable(phrase("chain.unreadable"))
    if not canonical:
        raise Unreadable(phrase("chain.not_canonical"))
    return row


def parse_content(row: Mapping[str, Any]) -> dict[str, Any] | None:
    """Parses the data in a line's body; None if it was destroyed. Raises Unreadable."""
    if not row["body"]:
        return None
    try:
        bytes.fromhex(row["salt"])
        payload = json.loads(row["body"])
        canonical_bytes(payload)  # refuses lone surrogates, NaN and integers beyond 53 bits
    except DATA_ERRORS:
        raise Unreadable(phrase("chain.content_unreadable")) from None
    # An entry without data would be mistaken for a destroyed one.
    if shape_mismatch(payload, PAYLOAD) is not None:
        raise Unreadable(phrase("chain.content_malformed"))
    data: dict[str, Any] = payload["data"]
    return data


def malformed_field(entry_type: str, data: Mapping[str, Any] | None) -> str | None:
    """Returns the path of a field that no honest entry of this type holds, or None."""
    return None if data is None else shape_mismatch(data, ENTRY_SHAPES.get(entry_type, {}))
