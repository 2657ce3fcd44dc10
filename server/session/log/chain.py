"""The log's hash chain: linked headers over salted payload hashes.

docs/specifications/log-format.md specifies it.
"""

import hashlib
import json
from dataclasses import dataclass, replace
from typing import Any

from server.base.times import from_text
from server.session.log.events import Event, LoggedEvent, from_data, to_data
from voting.signing import canonical_bytes, statement_hash

GENESIS = "0" * 64  # `prev` of the first event


@dataclass(frozen=True, slots=True)
class Entry:
    """One log entry: header, salt, and the payload's canonical JSON exactly as hashed."""

    session: str
    seq: int
    prev: str
    type: str
    time: str
    actor: str
    payload_hash: str
    hash: str
    salt: str  # hex
    body: str

    def header(self) -> dict[str, Any]:
        """Returns the header fields, which the entry's `hash` covers."""
        return {
            "session": self.session,
            "seq": self.seq,
            "prev": self.prev,
            "type": self.type,
            "time": self.time,
            "actor": self.actor,
            "payload_hash": self.payload_hash,
        }

    def logged(self) -> LoggedEvent:
        payload = json.loads(self.body)
        return LoggedEvent(
            seq=self.seq,
            time=from_text(self.time),
            actor=self.actor,
            event=from_data(self.type, payload["data"]),
            command=payload["command"],
            hash=self.hash,
            body=self.body,
        )


def hash_payload(salt: str, body: str) -> str:
    """An entry's `payload_hash`. Raises ValueError unless `salt` is hex."""
    return hashlib.sha256(bytes.fromhex(salt) + body.encode()).hexdigest()


def make_entry(
    session: str,
    seq: int,
    prev: str,
    time: str,
    actor: str,
    event: Event,
    command: str | None,
    salt: bytes,
) -> Entry:
    """The log entry of an event. `salt` is 32 random bytes, so a hash reveals no short text."""
    body = canonical_bytes({"command": command, "data": to_data(event)}).decode()
    payload_hash = hash_payload(salt.hex(), body)
    entry = Entry(
        session=session,
        seq=seq,
        prev=prev,
        type=event.TYPE,
        time=time,
        actor=actor,
        payload_hash=payload_hash,
        hash="",
        salt=salt.hex(),
        body=body,
    )
    return replace(entry, hash=statement_hash(entry.header()))
