"""A log as evidence: its lines, forgeries of it, and what the verifier finds in it."""

import json
from collections.abc import Callable
from typing import Any

from server.session.log import events as e
from server.session.log.chain import Entry, make_entry
from server.verify.chain import read_log
from server.verify.findings import Findings
from server.verify.session import read_session
from voting.signing import canonical_bytes


def lines(entries: list[Entry]) -> bytes:
    rows = ({**x.header(), "hash": x.hash, "salt": x.salt, "body": x.body} for x in entries)
    return b"".join(canonical_bytes(row) + b"\n" for row in rows)


def forged(entries: list[Entry], change: Callable[[Entry, dict[str, Any]], bool]) -> list[Entry]:
    """The log with changed payloads and the whole chain computed anew, as an operator could."""
    made: list[Entry] = []
    for old in entries:
        payload = json.loads(old.body)
        if not change(old, payload["data"]):
            continue
        made.append(
            make_entry(
                "s1",
                len(made) + 1,
                made[-1].hash if made else "0" * 64,
                old.time,
                old.actor,
                e.from_data(old.type, payload["data"]),
                payload["command"],
                bytes.fromhex(old.salt),
            )
        )
    return made


def faults(entries: list[Entry]) -> list[str]:
    findings = Findings()
    log = read_log(lines(entries).split(b"\n")[:-1], findings)
    assert findings.first_break is None, "the chain itself must hold"
    read_session(log, findings)
    return [one.sentence for one in findings.found if one.level == "broken"]
