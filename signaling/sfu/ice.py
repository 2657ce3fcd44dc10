"""The ICE-lite agent (RFC 8445 §2.5): credentials, candidate pair selection, consent checks."""

import asyncio
import secrets
from collections.abc import Callable
from dataclasses import dataclass
from typing import Protocol

from signaling.dtls import RecordChannel
from signaling.sfu.native import NativeTransport
from signaling.sfu.stun import Request

CONSENT = 30.0  # seconds without an authenticated check after which the path is dead (RFC 7675)
RESTART_GRACE = 15.0  # seconds more for a client that has restarted ICE: it waits as long itself
# Seconds without a check on the path in use after which another that has them takes its place:
# browsers ask every two to six.
QUIET = 15.0
MAX_ADDRESSES = 16  # a client has a handful; more would be somebody filling our tables
MAX_RELAYED = 32


class Path(Protocol):
    """A path to one remote address. `send` never blocks; it drops what does not fit."""

    preference: int  # of its kind (RFC 8445 §5.1.2.2)

    def send(self, data: bytes | memoryview) -> None: ...


@dataclass(slots=True)
class CandidatePair:
    """An ICE path and its check results; `nominated` is its last USE-CANDIDATE request."""

    path: Path
    relayed: bool
    heard: float = 0.0
    nominated: Request | None = None


def _udp_key(key: object) -> tuple[str, int] | None:
    """Returns a UDP address's host and port as in an ICE candidate; None for TCP."""
    return (key[0].removeprefix("::ffff:"), key[1]) if isinstance(key, tuple) else None


class IceLite:
    """The ICE-lite agent of one peer, to which the mux passes its STUN, DTLS and SRTP."""

    def __init__(self, forget: Callable[[IceLite], None]) -> None:
        self.credentials: dict[str, str] = {}
        self.ufrag = self.password = ""
        self.path: Path | None = None
        self.addresses: dict[object, CandidatePair] = {}
        self._pair: CandidatePair | None = None  # of `path`, while it lives
        self._relayed: dict[tuple[str, int], None] = {}
        self.last_check: float | None = None
        self.on_media: Callable[[bytes, float], None] | None = None
        self.on_path: Callable[[Path | None], None] = lambda path: None
        self.native: NativeTransport | None = None  # takes media straight from the port
        self.records = RecordChannel(self._send)
        self.reachable = asyncio.Event()
        self._forget = forget
        self._closed = False
        self.restart()

    def restart(self) -> None:
        """Creates new ICE credentials; the previous ones stay valid meanwhile (RFC 8445 §9)."""
        self._catch_up()
        while len(self.credentials) > 1:
            del self.credentials[next(iter(self.credentials))]
        self.ufrag = secrets.token_hex(6)
        self.password = secrets.token_hex(16)
        self.credentials[self.ufrag] = self.password
        self._grace = 0.0 if self.last_check is None else RESTART_GRACE

    def note_relay(self, host: str, port: int) -> None:
        """Marks a client address as a TURN relay, which its STUN checks do not reveal."""
        self._relayed[host, port] = None
        if len(self._relayed) > MAX_RELAYED:
            del self._relayed[next(iter(self._relayed))]
        for key, pair in self.addresses.items():
            pair.relayed = pair.relayed or _udp_key(key) == (host, port)

    def checked(self, key: object, path: Path, check: Request, now: float) -> None:
        """Notes an authenticated check from the address `key`.

        Firefox nominates every pair it checks and uses the one of the highest priority
        (RFC 8445 §8.1.1). Others nominate the one they use, again and again: a second nomination
        is a decision, whatever the priorities.
        """
        self._catch_up()
        pair = self.addresses.get(key)
        if pair is None:
            pair = self.addresses[key] = CandidatePair(path, _udp_key(key) in self._relayed)
        pair.heard = self.last_check = now
        self._grace = 0.0
        used = self._pair
        before = pair.nominated
        if check.nominates:
            pair.nominated = check
        if used is None or now - used.heard > QUIET:
            self._use(pair)
        elif check.nominates and used is not pair:
            decided = (
                before is not None
                and before.local_ufrag == check.local_ufrag
                and before.transaction != check.transaction
            )
            if decided or self._rank(pair) >= self._rank(used):
                self._use(pair)
        self.reachable.set()

    def answered(self, key: object, check: Request, response: bytes, now: float) -> None:
        """Leaves the repeats of a check on the UDP path in use to native code."""
        if self.native is not None and _udp_key(key) and self.addresses.get(key) is self._pair:
            self.native.answer_repeats(check, response, self.credentials[check.local_ufrag], now)

    def _catch_up(self) -> None:
        """Takes the checks back from native code; call before credentials or paths change."""
        native_check = self.native.take_check() if self.native is not None else None
        if native_check is not None and self._pair is not None:
            check, received_at = native_check
            self._pair.heard = self.last_check = received_at
            if check.nominates:
                self._pair.nominated = check

    def _rank(self, pair: CandidatePair) -> tuple[bool, int, int]:
        """Ranks a pair: nominated since the last restart first, then UDP, TCP and relays."""
        check = pair.nominated
        if check is None:
            return False, 0, 0
        preference = 0 if pair.relayed else pair.path.preference
        return check.local_ufrag == self.ufrag, preference, check.priority

    def _use(self, pair: CandidatePair) -> None:
        self._pair = pair
        if pair.path is not self.path:
            self.path = pair.path
            self.on_path(pair.path)

    def lose(self, key: object) -> None:
        """Forgets an address of the client; if it was in use, selects the best other one."""
        self._catch_up()
        pair = self.addresses.pop(key, None)
        if pair is None or pair is not self._pair:
            return
        self._pair = None
        newest = self.last_check or 0.0
        living = [w for w in self.addresses.values() if newest - w.heard <= CONSENT]
        if living:
            self._use(max(living, key=self._rank))

    def spare(self) -> object:
        """Returns the unused address that has been silent for longest."""
        unused_pairs = {
            address: pair for address, pair in self.addresses.items() if pair is not self._pair
        }
        return min(unused_pairs, key=lambda address: unused_pairs[address].heard)

    def on_record(self, data: bytes) -> None:
        self.records.push(data)

    def check_consent(self, now: float) -> bool:
        """Stops sending to a silent client. Returns whether it is still worth waiting for."""
        if self.last_check is None or now - self.last_check <= CONSENT:
            return True
        if self.native is not None:
            self.last_check = self.native.last_check or self.last_check
        silence = now - self.last_check
        if silence > CONSENT and self.path is not None:
            self._catch_up()
            self.path = self._pair = None
            self.on_path(None)
        return silence <= CONSENT + self._grace

    def _send(self, data: bytes) -> None:
        if self.path is not None:
            self.path.send(data)

    def close(self) -> None:
        if self._closed:
            return
        self._closed = True
        self._forget(self)
        self.records.close()
        self.reachable.set()
