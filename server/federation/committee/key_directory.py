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

# Length limits, in characters, for the values that a cell reports.
MAX_PERSON_ID = 12
MAX_KEY_ID = 40
MAX_SPKI = 400
MAX_HEAD = 64
KEY_CERTIFIED = KEY_EVENTS[0]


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
    events = []
    for header in body.headers:
        if header["type"] not in KEY_EVENTS:
            continue
        try:
            data = _verified_payload(header, payloads.get(header["seq"]))
            events.append(_parse_key_event(header["seq"], header["type"], data))
        except DATA_ERRORS:
            raise BadKeys(header["seq"]) from None
    return events


def reported_recording_head(body: RunningBody) -> str | None:
    """Returns the final hash of the recording's manifest, if the message carries it.

    Raises BadKeys.
    """
    payloads = {key.seq: key for key in body.keys}
    for header in body.headers:
        if header["type"] == FINISHED and header["seq"] in payloads:
            try:
                return str(_verified_payload(header, payloads[header["seq"]])["head"])[:MAX_HEAD]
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
    if not all(isinstance(value, str) for value in (person, key_id, spki)):
        raise TypeError("text")
    if len(person) > MAX_PERSON_ID or len(key_id) > MAX_KEY_ID or len(spki) > MAX_SPKI:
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
    logged_events = [
        _parse_key_event(entry.seq, entry.type, entry.data)
        for entry in log
        if entry.type in KEY_EVENTS and entry.data is not None
    ]
    names = names_of(log)
    findings = [
        *_difference_findings(logged_events, reported),
        *_shared_key_findings(logged_events, names, elsewhere),
    ]
    if logged_events and not findings:
        if not reported:
            return [finding("committee_keys.untold", count=len(logged_events))]
        findings.extend(_arrival_findings(logged_events, late, delayed))
        if unreported_count := len(logged_events) - len(reported):
            findings.append(finding("committee_keys.untold", count=unreported_count))
    return [*findings, *_further_key_findings(logged_events)]


def _arrival_findings(
    logged_events: Iterable[DeviceKeyEvent],
    late_seqs: Collection[int],
    delayed_seqs: Collection[int],
) -> Iterable[Finding]:
    """Counts the certified keys by how promptly they reached the committee."""
    certified_seqs = [key.seq for key in logged_events if key.type == KEY_CERTIFIED]
    late_count = sum(seq in late_seqs for seq in certified_seqs)
    delayed_count = sum(seq in delayed_seqs for seq in certified_seqs)
    live_count = len(certified_seqs) - late_count - delayed_count
    if live_count:
        yield finding("committee_keys.same", count=live_count)
    if delayed_count:
        yield finding("committee_keys.same_afterwards", count=delayed_count)
    if late_count:
        yield finding("committee_keys.late", count=late_count)


def _difference_findings(
    logged_events: Iterable[DeviceKeyEvent], reported_events: Iterable[DeviceKeyEvent]
) -> Iterable[Finding]:
    by_seq = {key.seq: key for key in logged_events}
    for key in reported_events:
        if by_seq.get(key.seq) != key:
            yield finding("committee_keys.differs", key.seq, line=key.seq)


def _shared_key_findings(
    logged_events: Iterable[DeviceKeyEvent], names: Mapping[str, str], elsewhere: frozenset[str]
) -> Iterable[Finding]:
    """Yields a finding for each device key shared by two members or seen in another session."""
    first_events: dict[str, DeviceKeyEvent] = {}
    for key in logged_events:
        first_event = first_events.setdefault(key.key_id, key)
        name = names.get(key.person, key.person)
        if first_event.person != key.person:
            other_name = names.get(first_event.person, first_event.person)
            yield finding(
                "committee_keys.shared", key.seq, line=key.seq, name=name, other=other_name
            )
        elif first_event is key and key.key_id in elsewhere:
            yield finding("committee_keys.seen_elsewhere", key.seq, line=key.seq, name=name)


def _further_key_findings(logged_events: Iterable[DeviceKeyEvent]) -> Iterable[Finding]:
    """Yields a note, without names, if members used more than one device key.

    A second device is normal. The vote's own check reports whether a new key changed a ballot.
    """
    seqs_by_person = defaultdict(list)
    for key in logged_events:
        if key.type == KEY_CERTIFIED:
            seqs_by_person[key.person].append(key.seq)
    further_seqs = [seqs[1:] for seqs in seqs_by_person.values() if len(seqs) > 1]
    if further_seqs:
        line_list = ", ".join(map(str, sorted(seq for seqs in further_seqs for seq in seqs)))
        yield finding("committee_keys.several", count=len(further_seqs), lines=line_list)
