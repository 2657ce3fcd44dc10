"""Helpers to export a session log, forge it and list the verifier's findings."""

import json
from collections.abc import Callable
from typing import Any

from server.session.log import events
from server.session.log.chain import Entry, make_entry
from server.verify.chain import VerifiedEntry, read_log
from server.verify.findings import Findings
from server.verify.log.session import read_session
from voting.signing import canonical_bytes


def lines(entries: list[Entry]) -> bytes:
    rows = ({**x.header(), "hash": x.hash, "salt": x.salt, "body": x.body} for x in entries)
    return b"".join(canonical_bytes(row) + b"\n" for row in rows)


def forged(entries: list[Entry], change: Callable[[Entry, dict[str, Any]], bool]) -> list[Entry]:
    """Returns the log edited by `change` and rehashed, as a dishonest operator could do."""
    rewritten: list[Entry] = []
    for old in entries:
        payload = json.loads(old.body)
        if not change(old, payload["data"]):
            continue
        rewritten.append(
            make_entry(
                "s1",
                len(rewritten) + 1,
                rewritten[-1].hash if rewritten else "0" * 64,
                old.time,
                old.actor,
                events.from_data(old.type, payload["data"]),
                payload["command"],
                bytes.fromhex(old.salt),
            )
        )
    return rewritten


def verified(entries: list[Entry]) -> list[VerifiedEntry]:
    return list(read_log(lines(entries).split(b"\n")[:-1], Findings()))


def faults(entries: list[Entry]) -> list[str]:
    findings = Findings()
    log = read_log(lines(entries).split(b"\n")[:-1], findings)
    assert findings.first_break is None, "the chain itself must hold"
    read_session(log, findings)
    return [finding.sentence for finding in findings.found if finding.level == "broken"]
