"""The rate limit for retransmissions that a subscriber requests by NACK. Pure."""

INTERVAL = 0.02  # seconds, or half the round trip, between two retransmissions of a packet
# At most so many packets in so many seconds, so that a broken client cannot amplify traffic.
MAX_RESENDS = 200
WINDOW = 0.05
DUPLICATE_AFTER = (
    3  # requests for one packet from which two copies are sent: loss took the former ones
)
EXPIRY = 5.0  # seconds after which a number may be another packet's: they wrap
KEYFRAME_AFTER = 6  # requests after which clients are about to give a packet up


class RetransmissionLimiter:
    """Rate-limits retransmissions, remembering the NACKs of at most `kept` packets."""

    def __init__(self, kept: int) -> None:
        self._kept = kept
        self._asked: dict[int, tuple[float, int]] = {}  # when it was last sent, requests until then
        self._answers = 0
        self._since = float("-inf")

    def sent_early(self, seq: int, now: float) -> None:
        """Records that a packet was resent before any NACK asked for it."""
        self._note(seq, now, 0)

    def ask(self, seq: int, now: float, round_trip: float, counted: bool = True) -> int:
        """Handles a NACK; returns the packet's request count if it should be resent now, else 0.

        It is not resent while the last copy may be in flight, or above the rate limit. A request
        that is not `counted` comes from the engine itself and leaves the count as it was.
        """
        if now - self._since >= WINDOW:
            self._answers = 0
            self._since = now
        at, times = self._asked.get(seq, (float("-inf"), 0))
        times = times if now - at < EXPIRY else 0
        if self._answers >= MAX_RESENDS or now - at < max(INTERVAL, 0.5 * round_trip):
            return 0
        self._answers += 1
        self._note(seq, now, times + counted)
        return times + 1

    def _note(self, seq: int, now: float, times: int) -> None:
        self._asked.pop(seq, None)
        self._asked[seq] = now, times
        while len(self._asked) > self._kept:
            del self._asked[next(iter(self._asked))]
