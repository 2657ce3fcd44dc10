"""The upper committee's directory of device keys, and the check of a log against it.

A cell reports each key while its session runs. A key enrolled later for a vote already
cast, or a key swapped in the delivered log, therefore differs from the directory.
"""

import json
from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from server.federation.protocol.models import FINISHED, KEY_EVENTS, KeyPayload, RunningBody
from server.session.log.chain import hash_payload
from server.verify.chain import VerifiedEntry
from server.verify.findings import Finding, finding
from server.verify.log.amendments import names_of
from server.verify.malformed import DATA_ERRORS


class BadKeys(Exception):
    """The payload sent for log entry `seq` is missing, malformed or has another hash."""

    def __init__(self, seq: int) -> None:
        super().__init__(f"key of line {seq}")
        self.seq = seq


@dataclass(frozen=True, slots=True)
class DeviceKeyEvent:
    """A device key that was certified or revoked in log entry `seq`."""

    seq: int
    type: str
    person: str
    key_id: str
    spki: str


def reported_keys(body: RunningBody) -> list[DeviceKeyEvent]:
    """Returns the key events of a live status message, each checked against its header.

    Raises BadKeys.
    """
    payloads = {key.seq: key for key in body.keys}
    reported = []
    for header in body.headers:
        if header["type"] not in KEY_EVENTS:
            continue
        try:
            data = _verified_payload(header, payloads.get(header["seq"]))
            reported.append(_parse_key_event(header["seq"], header["type"], data))
        except DATA_ERRORS:
            raise BadKeys(header["seq"]) from None
    return reported


def reported_recording_head(body: RunningBody) -> str | None:
    """Returns the final hash of the recording's manifest, if the message carries it.

    Raises BadKeys.
    """
    payloads = {key.seq: key for key in body.keys}
    for header in body.headers:
        if header["type"] == FINISHED and header["seq"] in payloads:
            try:
                return str(_verified_payload(header, payloads[header["seq"]])["head"])[:64]
            except DATA_ERRORS:
                raise BadKeys(header["seq"]) from None
    return None


def _verified_payload(header: Mapping[str, Any], payload: KeyPayload | None) -> Mapping[str, Any]:
    """Returns an event's data after checking its hash. Raises ValueError or similar."""
    if payload is None:
        raise ValueError("missing")
    if hash_payload(payload.salt, payload.body) != header["payload_hash"]:
        raise ValueError("hash")
    data: Mapping[str, Any] = json.loads(payload.body)["data"]
    return data


def _parse_key_event(seq: int, kind: str, data: Mapping[str, Any]) -> DeviceKeyEvent:
    person = data["person"]
    key_id = data["key_id"]
    spki = data.get("spki", "")
    if not all(isinstance(x, str) for x in (person, key_id, spki)):
        raise TypeError("text")
    if len(person) > 12 or len(key_id) > 40 or len(spki) > 400:
        raise ValueError("too long")
    return DeviceKeyEvent(seq, kind, person, key_id, spki)


def key_event_row(
    peer_id: str, session_id: str, event: DeviceKeyEvent, now: datetime
) -> dict[str, Any]:
    return {
        "peer_id": peer_id,
        "session_id": session_id,
        "seq": event.seq,
        "type": event.type,
        "person": event.person,
        "key_id": event.key_id,
        "spki": event.spki,
        "told_at": now,
    }


def check_device_keys(
    log: Sequence[VerifiedEntry],
    reported: Sequence[DeviceKeyEvent],
    elsewhere: frozenset[str],
    late: Collection[int] = (),
    delayed: Collection[int] = (),
) -> list[Finding]:
    """Compares the device keys in the delivered log with those reported during the session.

    `elsewhere` holds key ids seen in other sessions. `late` holds the numbers of entries
    that arrived late enough to have been rewritten, `delayed` those of the others that did not
    arrive as they were written.
    """
    logged = [
        _parse_key_event(entry.seq, entry.type, entry.data)
        for entry in log
        if entry.type in KEY_EVENTS and entry.data is not None
    ]
    names = names_of(log)
    findings = [*_differences(logged, reported), *_shared_key_findings(logged, names, elsewhere)]
    if not findings and logged and not reported:
        return [finding("committee_keys.untold", count=len(logged))]
    if not findings and logged:
        certified = [key.seq for key in logged if key.type == KEY_EVENTS[0]]
        behind = sum(seq in late for seq in certified)
        afterwards = sum(seq in delayed for seq in certified)
        if live := len(certified) - behind - afterwards:
            findings.append(finding("committee_keys.same", count=live))
        if afterwards:
            findings.append(finding("committee_keys.same_afterwards", count=afterwards))
        if behind:
            findings.append(finding("committee_keys.late", count=behind))
        unreported = len(logged) - len(reported)
        if unreported:
            findings.append(finding("committee_keys.untold", count=unreported))
    return [*findings, *_further_keys(logged)]


def _differences(
    logged: Iterable[DeviceKeyEvent], reported: Iterable[DeviceKeyEvent]
) -> Iterable[Finding]:
    by_seq = {key.seq: key for key in logged}
    for key in reported:
        if by_seq.get(key.seq) != key:
            yield finding("committee_keys.differs", key.seq, line=key.seq)


def _shared_key_findings(
    logged: Iterable[DeviceKeyEvent], names: Mapping[str, str], elsewhere: frozenset[str]
) -> Iterable[Finding]:
    """Yields a finding for each device key shared by two members or seen in another session."""
    owners: dict[str, DeviceKeyEvent] = {}
    for key in logged:
        first = owners.setdefault(key.key_id, key)
        name = names.get(key.person, key.person)
        if first.person != key.person:
            other = names.get(first.person, first.person)
            yield finding("committee_keys.shared", key.seq, line=key.seq, name=name, other=other)
        elif first is key and key.key_id in elsewhere:
            yield finding("committee_keys.seen_elsewhere", key.seq, line=key.seq, name=name)


def _further_keys(logged: Iterable[DeviceKeyEvent]) -> Iterable[Finding]:
    """Yields a note, without names, if members used more than one device key.

    A second device is normal. The vote's own check reports whether a new key changed a ballot.
    """
    lines = defaultdict(list)
    for key in logged:
        if key.type == KEY_EVENTS[0]:
            lines[key.person].append(key.seq)
    further = [seqs[1:] for seqs in lines.values() if len(seqs) > 1]
    if further:
        listed = ", ".join(map(str, sorted(seq for seqs in further for seq in seqs)))
        yield finding("committee_keys.several", count=len(further), lines=listed)
