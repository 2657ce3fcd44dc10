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
    """All witnessed headers, and the events of some types. The events may still be unlawful."""

    headers: Sequence[Mapping[str, Any]]
    events: Sequence[e.LoggedEvent]

    def each(self, kind: type[E]) -> Iterator[tuple[int, E]]:
        """The events of that class in order, each with its seq."""
        return ((one.seq, one.event) for one in self.events if isinstance(one.event, kind))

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
        amended = [one.roster for _, one in self.each(e.SummonsAmended)]
        return amended[-1] if amended else self.convened.roster

    def device_key(self, person: str, device: str, seq: int) -> PublicKey | None:
        """That person's key, if it was certified before entry `seq` and not revoked by then."""
        found = None
        for one in self.events:
            if one.seq >= seq:
                break
            match one.event:
                case e.DeviceCertified() as new if (new.person, new.key_id) == (person, device):
                    found = PublicKey.from_text(new.spki)
                case e.DeviceKeyRevoked() as old if old.key_id == device:
                    return None
        return found if found and found.key_id == device else None


def read_witnessed(
    headers: Sequence[Mapping[str, Any]], payloads: Sequence[KeyPayload], types: Collection[str]
) -> WitnessedLog:
    """Demands the payload of every witnessed entry of these types.

    Raises Conflict, BadInput, or ValueError and the like for a payload that is no event.
    """
    if not headers or any(one.seq > len(headers) for one in payloads):
        raise Conflict("headers_missing", seq=len(headers))
    by_seq, events = {one.seq: one for one in payloads}, []
    for header in headers:
        if header["type"] not in types:
            continue
        if (payload := by_seq.get(header["seq"])) is None:
            raise Conflict("box_entry_missing", seq=header["seq"])
        if hash_payload(payload.salt, payload.body) != header["payload_hash"]:
            raise BadInput("box_entry_differs", seq=header["seq"])
        events.append(Entry(**header, salt=payload.salt, body=payload.body).logged())
    return WitnessedLog(headers, events)
