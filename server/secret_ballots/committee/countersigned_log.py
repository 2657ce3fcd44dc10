"""The entries of a running session whose payloads a cell shows to the committee. Pure."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, TypeVar

from server.base.errors import BadInput, Conflict
from server.federation.protocol.models import KeyPayload
from server.session.log import events as e
from server.session.log.chain import Entry, hash_payload
from voting.signing import PublicKey

E = TypeVar("E")


@dataclass(frozen=True, slots=True)
class WitnessedLog:
    """All countersigned headers of a log, with selected events, not yet checked for lawfulness."""

    headers: Sequence[Mapping[str, Any]]
    events: Sequence[e.LoggedEvent]

    def each(self, kind: type[E]) -> Iterator[tuple[int, E]]:
        """Yields the events of one class in log order, each with its sequence number."""
        return ((entry.seq, entry.event) for entry in self.events if isinstance(entry.event, kind))

    def hash_at(self, seq: int) -> str | None:
        return str(self.headers[seq - 1]["hash"]) if 1 <= seq <= len(self.headers) else None

    @property
    def convened(self) -> e.Convened:
        first = self.events[0].event
        if not isinstance(first, e.Convened):
            raise ValueError("a log begins with its convening")
        return first

    @property
    def roster(self) -> tuple[e.RosterLine, ...]:
        amended = [event.roster for _, event in self.each(e.SummonsAmended)]
        return amended[-1] if amended else self.convened.roster

    def device_key(self, person: str, device: str, seq: int) -> PublicKey | None:
        """Returns a person's device key if it was certified and unrevoked before entry `seq`."""
        key = None
        for entry in self.events:
            if entry.seq >= seq:
                break
            match entry.event:
                case e.DeviceCertified() as new if (new.person, new.key_id) == (person, device):
                    key = PublicKey.from_text(new.spki)
                case e.DeviceKeyRevoked() as old if old.key_id == device:
                    return None
        return key if key and key.key_id == device else None


def read_witnessed(
    headers: Sequence[Mapping[str, Any]], payloads: Sequence[KeyPayload], types: Collection[str]
) -> WitnessedLog:
    """Verifies and parses the payload of every countersigned entry of these types.

    Raises Conflict or BadInput, or ValueError or similar for a malformed payload.
    """
    if not headers or any(payload.seq > len(headers) for payload in payloads):
        raise Conflict("headers_missing", seq=len(headers))
    by_seq, logged = {payload.seq: payload for payload in payloads}, []
    for header in headers:
        if header["type"] not in types:
            continue
        if (payload := by_seq.get(header["seq"])) is None:
            raise Conflict("box_entry_missing", seq=header["seq"])
        if hash_payload(payload.salt, payload.body) != header["payload_hash"]:
            raise BadInput("box_entry_differs", seq=header["seq"])
        logged.append(Entry(**header, salt=payload.salt, body=payload.body).logged())
    return WitnessedLog(headers, logged)
