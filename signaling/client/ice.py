"""The client's half of ICE over one UDP socket: checks, nomination, consent (RFC 8445, 7675).

Pure: datagrams and the time go in, datagrams to send come out."""

import secrets
from typing import NamedTuple

from aioice import stun

Address = tuple[str, int]

CHECK_EVERY = 0.1  # seconds between checks of a candidate until one answers
CONSENT_EVERY = 2.5
CONSENT_WHEN_URGENT = 0.5  # no media or no answer: ask sooner whether the server is still there
SILENCE = 1.0
LOST_AFTER = 5.0  # seconds without an answer or media: a recording should not miss more
CONSENT = 30.0  # seconds without an answer, whatever else comes (RFC 7675)
POLL_EVERY = 0.5  # seconds, once selected; a longer interval means that this process lagged
CONNECT_WITHIN = 10.0
PRIORITY = 1_862_270_975  # peer reflexive, one component
ROLE_CONFLICT = 487  # a STUN error code: both agents claim the same role
MAX_PENDING_CHECKS = 64
_ALPHABET = "abcdefghijklmnopqrstuvwxyz0123456789"


class _Credentials(NamedTuple):
    ufrag: str
    password: str


def random_text(length: int) -> str:
    return "".join(secrets.choice(_ALPHABET) for _ in range(length))


class IceAgent:
    """A client's ICE agent; `selected` is the server's address once a check has succeeded."""

    def __init__(self, *, controlling: bool, now: float) -> None:
        self.ufrag = random_text(8)
        self.password = random_text(25)  # 129 bits
        self.controlling = controlling
        self.selected: Address | None = None
        self._remote: _Credentials | None = None
        self._candidates: dict[Address, float] = {}
        self._pending: dict[bytes, Address] = {}
        self._tie_breaker = secrets.randbits(64)
        self._started_at = now
        self._consent_at = now
        self._checked_at = self._polled_at = now
        self._media_at = now

    def set_remote(self, ufrag: str, password: str) -> None:
        self._remote = _Credentials(ufrag, password)

    def add_candidate(self, address: Address) -> None:
        self._candidates.setdefault(address, 0.0)

    def heard(self, now: float) -> None:
        """Notes that media has arrived, so that consent checks stay at their slow rate."""
        self._media_at = now

    def alive(self, now: float) -> bool:
        if self.selected is None:
            return now - self._started_at < CONNECT_WITHIN
        return (
            now - max(self._consent_at, self._media_at) < LOST_AFTER
            and now - self._consent_at < CONSENT
        )

    def poll(self, now: float) -> list[tuple[bytes, Address]]:
        """Returns the STUN checks due now. Call every 50 ms until selected, then every 500 ms."""
        own_lag = max(0.0, now - self._polled_at - POLL_EVERY)
        self._polled_at = now
        if self._remote is None:
            return []
        if self.selected is not None:
            # While this process did not run, it could not have heard the server.
            self._consent_at = min(now, self._consent_at + own_lag)
            self._media_at = min(now, self._media_at + own_lag)
            is_urgent = now - self._media_at > SILENCE or self._consent_at < self._checked_at
            if (
                now - self._checked_at
                < (CONSENT_WHEN_URGENT if is_urgent else CONSENT_EVERY) - 0.05
            ):
                return []
            self._checked_at = now
            return [self._build_check(self.selected)]
        due_addresses = [
            candidate
            for candidate, checked_at in self._candidates.items()
            if now - checked_at >= CHECK_EVERY
        ]
        for address in due_addresses:
            self._candidates[address] = now
        return [self._build_check(address) for address in due_addresses]

    def receive(self, data: bytes, address: Address, now: float) -> list[tuple[bytes, Address]]:
        """Handles one STUN datagram; anything malformed or unauthenticated is dropped."""
        try:
            message = stun.parse_message(data)
        except ValueError:
            return []
        if message.message_method != stun.Method.BINDING or self._remote is None:
            return []
        if message.message_class == stun.Class.REQUEST:
            return self._answer_request(message, address, now)
        sent_to = self._pending.pop(message.transaction_id, None)
        if sent_to != address or not message.check_message_integrity(
            self._remote.password.encode()
        ):
            return []
        if message.message_class == stun.Class.RESPONSE:
            self._select(address, now)
        elif message.error_code == ROLE_CONFLICT:
            self.controlling = not self.controlling
            return [self._build_check(address)]
        return []

    def _answer_request(
        self, message: stun.Message, address: Address, now: float
    ) -> list[tuple[bytes, Address]]:
        if not message.check_message_integrity(self.password.encode()):
            return []
        reply = stun.Message(stun.Method.BINDING, stun.Class.RESPONSE, message.transaction_id)
        reply.attributes["XOR-MAPPED-ADDRESS"] = address
        reply.add_message_integrity(self.password.encode())
        datagrams = [(bytes(reply), address)]
        if self.selected is None:
            self._candidates[address] = now
            datagrams.append(self._build_check(address))
        elif "USE-CANDIDATE" in message.attributes:
            self.selected = address
        return datagrams

    def _select(self, address: Address, now: float) -> None:
        self._consent_at = now
        if self.selected is None:
            self.selected = address
            self._pending.clear()

    def _build_check(self, address: Address) -> tuple[bytes, Address]:
        assert self._remote is not None
        request = stun.Message(stun.Method.BINDING, stun.Class.REQUEST)
        request.attributes["USERNAME"] = f"{self._remote.ufrag}:{self.ufrag}"
        request.attributes["PRIORITY"] = PRIORITY
        if self.controlling:
            request.attributes["ICE-CONTROLLING"] = self._tie_breaker
            request.attributes["USE-CANDIDATE"] = None
        else:
            request.attributes["ICE-CONTROLLED"] = self._tie_breaker
        request.add_message_integrity(self._remote.password.encode())
        if len(self._pending) > MAX_PENDING_CHECKS:
            self._pending.pop(next(iter(self._pending)))
        self._pending[request.transaction_id] = address
        return bytes(request), address
