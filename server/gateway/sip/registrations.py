"""The connection on which each room system last registered, over which it can be called."""

from dataclasses import dataclass

from server.gateway.sip.messages import Message, Source, source_of, value

REGISTER_FOR = 120  # seconds; shorter than the lifetime of an idle connection in kamailio.cfg


@dataclass(frozen=True, slots=True)
class Registration:
    source: Source
    contact: str  # named in requests, but never connected to
    address_of_record: str
    expires_at: float


class Registrations:
    def __init__(self) -> None:
        self._by_system: dict[str, Registration] = {}

    def current(self, now: float) -> dict[str, Registration]:
        return {key: one for key, one in self._by_system.items() if now < one.expires_at}

    def register(self, system_id: str | None, request: Message, now: float) -> list[str]:
        """Applies an authenticated REGISTER, and returns the headers that confirm it.

        The exchange's registration is confirmed but not kept, because it is never called.
        """
        kept = self.current(now).get(system_id or "")
        for contact in request.getHFBodys("contact"):
            if contact.asterisk:
                kept = None
                continue
            uri = str(contact.getUrl())
            asked = contact.getUri().params.get("expires") or value(request, "expires")
            if (seconds := min(int(asked or REGISTER_FOR), REGISTER_FOR)) > 0:
                to = str(request.getHFBody("to").getUrl())
                kept = Registration(source_of(request), uri, to, now + seconds)
            elif kept and kept.contact == uri:
                kept = None
        if kept is None:
            self._by_system.pop(system_id or "", None)
            return []
        if system_id:
            self._by_system[system_id] = kept
        return [f"Contact: <{kept.contact}>;expires={round(kept.expires_at - now)}"]

    def forget(self, lost: Registration) -> None:
        self._by_system = {key: one for key, one in self._by_system.items() if one is not lost}

    def clear(self) -> None:
        self._by_system.clear()
