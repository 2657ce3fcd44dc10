"""A subscriber that checks for duplicate packets, missing packets and frame order."""

from dataclasses import dataclass, field

from signaling.client.interface import QuietHandler, RemoteTrack
from signaling.client.transport import now_ns
from signaling.wire.rtp import Unwrapper

REMEMBERED = 2048  # numbers of each stream among which one that comes twice is noticed
FREEZE_NS = 1_000_000_000


@dataclass(slots=True)
class _Stream:
    """The sequence numbers received on one track since the measurement began."""

    numbers: Unwrapper = field(default_factory=lambda: Unwrapper(16))
    seen: set[int] = field(default_factory=set)
    came: int = 0
    lowest: int = -1
    highest: int = -1
    picture: int = -1
    arrived_ns: int = 0

    @property
    def holes(self) -> int:
        return self.highest - self.lowest + 1 - self.came

    def note(self, number: int) -> bool:
        """Records a sequence number and returns whether it is new."""
        if number in self.seen:
            return False
        self.seen.add(number)
        self.came += 1
        self.lowest = number if self.lowest < 0 else min(self.lowest, number)
        self.highest = max(self.highest, number)
        if len(self.seen) > 2 * REMEMBERED:
            self.seen = {old for old in self.seen if old > self.highest - REMEMBERED}
        return True


class Verifier(QuietHandler):
    """A client handler that counts loss, duplicates and stalls since the last `begin`."""

    def __init__(self) -> None:
        self.begin()

    def begin(self) -> None:
        self.cut_off: list[str] = []  # the reason for each disconnection
        self.packets = 0
        self.torn = 0  # pictures out of order
        self.twice = 0  # packets that came again
        self.longest_gap = 0.0  # seconds without a packet of one stream
        self.freezes = 0  # such gaps of over a second
        self._ended_holes = 0
        self._streams: dict[str, _Stream] = {}

    @property
    def holes(self) -> int:
        """The number of packets missing between the first and last of each stream."""
        return self._ended_holes + sum(stream.holes for stream in self._streams.values())

    @property
    def streams(self) -> int:
        return len(self._streams)

    def take_gap(self) -> float:
        """Returns the longest stall since the last call in seconds, including one in progress."""
        now = now_ns()
        silent = ((now - s.arrived_ns) / 1e9 for s in self._streams.values() if s.arrived_ns)
        longest = max([self.longest_gap, *silent])
        self.longest_gap = 0.0
        return longest

    def on_rtp(self, track: RemoteTrack, packet: bytes, arrival_ns: int) -> None:
        stream = self._streams.setdefault(track.sid, _Stream())
        number = stream.numbers.widen(int.from_bytes(packet[2:4], "big"))
        following = number == stream.highest + 1
        self.packets += 1
        self.twice += not stream.note(number)
        if stream.arrived_ns:
            gap_ns = arrival_ns - stream.arrived_ns
            self.longest_gap = max(self.longest_gap, gap_ns / 1e9)
            self.freezes += gap_ns > FREEZE_NS
        stream.arrived_ns = arrival_ns
        padding = packet[0] & 0x20  # what servers probe a line with carries no picture
        if track.kind == "video" and following and not padding:
            self._follow(stream, packet)

    def on_track_ended(self, track: RemoteTrack) -> None:
        if stream := self._streams.pop(track.sid, None):
            self._ended_holes += stream.holes

    def _follow(self, stream: _Stream, packet: bytes) -> None:
        """Counts a torn frame unless the picture id (RFC 7741 §4.2) stays or grows by one."""
        header = 12 + (4 + 4 * int.from_bytes(packet[14:16], "big") if packet[0] & 0x10 else 0)
        picture = int.from_bytes(packet[header + 2 : header + 4], "big") & 0x7FFF
        if stream.picture >= 0 and picture - stream.picture & 0x7FFF > 1:
            self.torn += 1
        stream.picture = picture

    def on_closed(self, reason: str, final: bool) -> None:
        self.cut_off.append(reason)
