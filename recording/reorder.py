"""The recorder's jitter buffer: reorders one stream's RTP packets and reports those that are lost.

Pure: packets and the time go in, packets in order and losses come out."""

from dataclasses import dataclass

from signaling.client.interface import rtp

WAIT_NS = 1_700_000_000  # a little longer than the client keeps asking for a lost packet
RESTART_AFTER = 3000  # a jump this far is a new stream, not loss


@dataclass(frozen=True, slots=True)
class Lost:
    packets: int


class ReorderBuffer:
    """Puts RTP packets in sequence order, dropping duplicate and late ones."""

    def __init__(self, wait_ns: int = WAIT_NS) -> None:
        self._wait_ns = wait_ns
        self._unwrap = rtp.Unwrapper(16)
        self._next: int | None = None
        self._held: dict[int, tuple[rtp.Packet, int]] = {}  # with their arrivals
        self._since_ns = 0  # when the present hole was first seen

    def push(self, packet: rtp.Packet, now_ns: int) -> list[rtp.Packet | Lost]:
        number = self._unwrap.widen(packet.seq)
        if self._next is None:
            self._next = number
        if number == self._next and not self._held:
            self._next += 1
            return [packet]
        if number < self._next:
            return []
        if number - self._next > RESTART_AFTER:
            items = self._drain()
            items.append(Lost(max(1, number - self._next)))
            items.append(packet)
            self._next = number + 1
            return items
        if not self._held:
            self._since_ns = now_ns
        self._held[number] = packet, now_ns
        return self._in_order() + self.expire(now_ns)

    def expire(self, now_ns: int) -> list[rtp.Packet | Lost]:
        """Declares packets lost after the wait; returns the losses and the packets behind them."""
        items: list[rtp.Packet | Lost] = []
        while self._held and now_ns - self._since_ns >= self._wait_ns:
            items += self._skip_hole()
            items += self._in_order()
        return items

    def flush(self) -> list[rtp.Packet | Lost]:
        """Returns all held packets; call when the stream has ended."""
        return self._drain()

    def _in_order(self) -> list[rtp.Packet | Lost]:
        items: list[rtp.Packet | Lost] = []
        assert self._next is not None
        while self._next in self._held:
            packet, _ = self._held.pop(self._next)
            items.append(packet)
            self._next += 1
        if items and self._held:
            # The wait for the next hole counts from the arrival of the packet behind it.
            # Starting it again now would add up the waits while packets keep being lost.
            _, self._since_ns = self._held[min(self._held)]
        return items

    def _skip_hole(self) -> list[rtp.Packet | Lost]:
        assert self._next is not None
        first = min(self._held)
        lost_count = first - self._next
        self._next = first
        return [Lost(lost_count)] if lost_count else []

    def _drain(self) -> list[rtp.Packet | Lost]:
        items: list[rtp.Packet | Lost] = []
        while self._held:
            items += self._skip_hole()
            items += self._in_order()
        return items
