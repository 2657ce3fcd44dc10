"""Changes one field of a log entry to a boundary value, then chains and signs the report again."""

import hashlib
import json
import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import cache
from typing import Any
from unittest.mock import patch

from server.documents.reports.bundle import (
    LOG,
    ReportPackage,
    build_signed_report,
    log_as_jsonl,
    pack_report,
)
from server.session.log.chain import Entry, hash_payload
from server.session.minutes.facts import NotEnded
from tests.server.verify.every_entry import sessions
from tests.support.meeting import at_vote
from voting.rules import rules_of_log
from voting.signing import PrivateKey, statement_hash

MISSING = "(missing)"
Path = tuple[str | int, ...]
_TIMES = (
    "0001-01-01T00:00:00.000Z",
    "1000-01-01T00:00:00.000Z",
    "9998-12-31T23:59:59.999Z",
    "9999-12-31T23:59:59.999Z",
)


@dataclass(frozen=True)
class Report:
    """An honest log, its cell's key, and a package whose log and head a change replaces."""

    entries: Sequence[Entry]
    key: PrivateKey
    package: ReportPackage


@dataclass(frozen=True)
class Change:
    report: int  # its index in `reports()`
    seq: int
    type: str
    path: Path  # in the entry's payload, or in its header after "header"
    value: Any

    def __str__(self) -> str:
        return f"{self.type} {'.'.join(map(str, self.path))} = {ascii(self.value)[:60]}"


@cache
def reports() -> list[Report]:
    keys: dict[str, PrivateKey] = {}
    generate = PrivateKey.generate

    def remembered() -> PrivateKey:
        key = generate()
        keys[key.key_id] = key
        return key

    with patch.object(PrivateKey, "generate", remembered):
        logs = sessions.__wrapped__()
    closed = at_vote().voted(p01="approve", p02="approve", p03="approve").to_close()
    built = []
    for entries in logs:
        key = keys[entries[0].logged().event.seal_key]
        try:
            package = build_signed_report("s1", entries, key)
        except NotEnded:  # a dishonest cell can report such a log with any documents
            package = build_signed_report("s1", closed.entries, key)
        built.append(Report(entries, key, package))
    return built


def all_changes() -> list[Change]:
    """Lists each field of each entry type with each of its values, in the shortest log."""
    seen: set[tuple[str, Path]] = set()
    changes = []
    for index, report in sorted(enumerate(reports()), key=lambda pair: len(pair[1].entries)):
        for entry in report.entries:
            fields = [(("header", "actor"), ["x9"])]
            if entry.seq in (1, len(report.entries)):
                fields.append((("header", "time"), list(_TIMES)))
            for path, value in _fields(json.loads(entry.body)["data"], ("data",)):
                if value is not None:
                    fields.append((path, _boundary_values(value)))
                else:
                    fields.append(((*path, "null"), ["x9", 0]))
            for path, values in fields:
                if (entry.type, path) not in seen:
                    seen.add((entry.type, path))
                    real = path[:-1] if path[-1] == "null" else path
                    changes += [Change(index, entry.seq, entry.type, real, new) for new in values]
    return changes


def _fields(value: Any, path: Path) -> Iterator[tuple[Path, Any]]:
    """Yields every field below a value. The first element of a list stands for the others."""
    parts: list[tuple[Any, Any]] = []
    if isinstance(value, dict):
        parts = list(value.items())
    elif isinstance(value, list):
        parts = list(enumerate(value[:1]))
    for name, part in parts:
        yield (*path, name), part
        yield from _fields(part, (*path, name))


def _boundary_values(value: Any) -> list[Any]:
    values: list[Any]
    match value:
        case bool():
            values = [not value]
        case int():
            values = [-1, 0, 500, 10**9, 2**53 - 1]
        case str() if re.match(r"\d{4}-\d\d-\d\dT", value):
            values = ["", *_TIMES]
        case str() if re.fullmatch(r"\d{4}-\d\d-\d\d", value):
            values = ["", "0001-01-01", "9999-12-31"]
        case str():
            values = ["", "x9\0"]
        case list():
            values = [[], value * 2]
        case _:
            values = [{}]
    other_type = 7 if isinstance(value, dict | list) else [[]]
    return [new for new in values if new != value] + [None, other_type, MISSING]


def changed_log(change: Change) -> list[Entry]:
    entries = list(reports()[change.report].entries)
    entries[change.seq - 1] = _changed_entry(entries[change.seq - 1], change)
    for index in range(change.seq - 1, len(entries)):
        entry = replace(entries[index], prev=entries[index - 1].hash) if index else entries[0]
        entries[index] = replace(entry, hash=statement_hash(entry.header()))
    return entries


def _changed_entry(entry: Entry, change: Change) -> Entry:
    if change.path[0] == "header":
        return replace(entry, **{str(change.path[1]): change.value})
    payload = parent = json.loads(entry.body)
    for name in change.path[:-1]:
        parent = parent[name]
    if change.value == MISSING:
        del parent[change.path[-1]]
    else:
        parent[change.path[-1]] = change.value
    if change.path[1] == "rules":
        with suppress(Exception):  # a forger would also name the version of the changed rules
            payload["data"]["rule_version"] = rules_of_log(payload["data"]["rules"]).version
    body = json.dumps(payload, sort_keys=True, separators=(",", ":"), ensure_ascii=False)
    return replace(entry, body=body, payload_hash=hash_payload(entry.salt, body))


def signed_report(report: Report, entries: Sequence[Entry]) -> bytes:
    """Packs the report with this log, signed by its cell."""
    files = report.package.files | {LOG: log_as_jsonl(entries)}
    listed = [
        file | {"sha256": hashlib.sha256(files[file["name"]]).hexdigest()}
        for file in report.package.manifest["files"]
    ]
    head = {"seq": entries[-1].seq, "hash": entries[-1].hash}
    manifest = report.package.manifest | {"files": listed, "head": head}
    package = ReportPackage(manifest, files, report.key.key_id, report.key.sign(manifest))
    return pack_report(package, report.key.public.spki)
