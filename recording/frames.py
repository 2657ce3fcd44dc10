"""Turns one track's RTP packets into frames and losses, in order.

`PythonReader` is the reference, and the fallback where the native code is not built. Pure."""

from collections import deque
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from types import ModuleType
from typing import NamedTuple

from recording import journal
from recording.journal import RATES, Unit
from recording.reorder import Lost, ReorderBuffer
from recording.vp8 import PictureAssembler
from signaling.client.interface import Kind, feed, opus, rtp
from signaling.native import native_module, uncleared

SECOND_NS = 1_000_000_000


class Frame(NamedTuple):
    """A decodable VP8 frame or a valid Opus packet. Only a video keyframe has a `size`."""

    timestamp: int
    arrival_ns: int
    key: bool
    data: bytes
    size: tuple[int, int]
    packets: int  # received since the frame before


@dataclass(frozen=True, slots=True)
class Broken:
    """The video cannot be decoded from here to the next keyframe."""


class Run(NamedTuple):
    """Consecutive frames as journal records."""

    records: bytes
    packets: int
    previous_ticks: int  # of the frame before the last
    last: Unit
    fastest: tuple[int, int]  # the ticks and arrival of the frame with the least delay


Event = Frame | Lost | Broken


class PythonReader:
    """Queues events for the packets that are pushed; `take` and `take_run` empty the queue."""

    def __init__(self, kind: Kind, level_id: int) -> None:
        self._kind = kind
        self._level_id = level_id
        self._reorder = ReorderBuffer()
        self._pictures = PictureAssembler()
        self._events = deque[Event]()
        self._packets = 0
        self._loudest = rtp.SILENT

    @property
    def broken(self) -> bool:
        """Whether the video waits for a keyframe."""
        return self._pictures.broken

    @property
    def waiting(self) -> int:
        """The number of queued events."""
        return len(self._events)

    def take_level(self) -> int:
        level = self._loudest
        self._loudest = rtp.SILENT
        return level

    def push(self, batch: Sequence[feed.TimedPacket]) -> int:
        """Returns the arrival of the last well-formed packet, or 0 if there is none."""
        heard_ns = 0
        for data, arrival_ns in batch:
            if (packet := rtp.parse(data)) is not None:
                heard_ns = packet.arrival_ns = arrival_ns
                if (level := rtp.audio_level(packet, self._level_id)) is not None:
                    self._loudest = min(self._loudest, level)
                self._assemble(self._reorder.push(packet, arrival_ns))
        return heard_ns

    def expire(self, now_ns: int) -> None:
        """Gives up the packets that have been missing for too long."""
        self._assemble(self._reorder.expire(now_ns))

    def flush(self) -> None:
        """Gives up all missing packets."""
        self._assemble(self._reorder.flush())

    def take(self) -> Event:
        return self._events.popleft()

    def take_run(self, last: Unit, cut_at: int) -> Run | None:
        """Takes the frames that merely continue a segment after its unit `last`, if there are any.

        The run ends before anything that may need a decision: a loss, a video keyframe, audio from
        `cut_at` ticks on, a repeat, or a step of over a second in media time or arrival.
        """
        units = [last]
        packets = 0
        rate = RATES[self._kind]
        while self._events and isinstance(frame := self._events[0], Frame):
            step = frame.timestamp - last.ticks & 0xFFFFFFFF
            if not 0 < step <= rate or abs(frame.arrival_ns - last.arrival_ns) > SECOND_NS:
                break
            if frame.key if self._kind == "video" else last.ticks + step >= cut_at:
                break
            last = Unit(last.ticks + step, frame.arrival_ns, frame.key, frame.data)
            units.append(last)
            packets += frame.packets
            self._events.popleft()
        if not (taken := units[1:]):
            return None
        fastest = min(taken, key=lambda unit: unit.arrival_ns * rate - unit.ticks * SECOND_NS)
        records = b"".join(map(journal.unit_bytes, taken))
        return Run(records, packets, units[-2].ticks, last, (fastest.ticks, fastest.arrival_ns))

    def _assemble(self, items: Iterable[rtp.Packet | Lost]) -> None:
        for item in items:
            if isinstance(item, Lost):
                self._events.append(item)
            else:
                self._packets += 1
                if self._kind == "audio" and opus.samples(item.payload):
                    self._emit(item.timestamp, item.arrival_ns, True, item.payload, (0, 0))
            if self._kind == "video":
                was_broken = self._pictures.broken
                for picture in self._pictures.feed(item):
                    key = picture.header.key
                    size = (picture.header.width, picture.header.height)
                    self._emit(picture.timestamp, picture.arrival_ns, key, picture.data, size)
                if self._pictures.broken and not was_broken:
                    self._events.append(Broken())

    def _emit(self, time: int, at_ns: int, key: bool, data: bytes, size: tuple[int, int]) -> None:
        self._events.append(Frame(time, at_ns, key, data, size, self._packets))
        self._packets = 0


class NativeReader:
    """`PythonReader` in C (`signaling/native/reorder.c` and `frames.c`)."""

    def __init__(self, module: ModuleType, kind: Kind, level_id: int) -> None:
        self._ffi = module.ffi
        self._lib = module.lib
        self._audio = kind == "audio"
        self._state = state = self._ffi.gc(self._ffi.new("reader_t *"), self._lib.reader_clear)
        state.video = kind == "video"
        state.level_id = level_id
        state.broken = True
        state.loudest = rtp.SILENT
        self._events = state.events
        self._run = self._ffi.new("frame_run_t *")

    @property
    def broken(self) -> bool:
        return bool(self._state.broken)

    @property
    def waiting(self) -> int:
        return int(self._events.count)

    def take_level(self) -> int:
        level = self._state.loudest
        self._state.loudest = rtp.SILENT
        return int(level)

    def push(self, batch: Sequence[feed.TimedPacket]) -> int:
        packets = feed.Packets.of(batch)
        state = self._state
        message = packets.message
        keys = self._ffi.from_buffer("uint64_t[]", packets.keys)
        state.heard_ns = 0
        self._lib.reader_push(state, message, len(message), keys, len(keys), packets.offset_ns)
        if state.out_of_memory:
            raise MemoryError
        return int(state.heard_ns)

    def expire(self, now_ns: int) -> None:
        if self._state.held_count:
            self._lib.reader_expire(self._state, now_ns)

    def flush(self) -> None:
        self._lib.reader_flush(self._state)

    def take(self) -> Event:
        node = self._events.first[0]
        event: Event
        if node.kind == self._lib.NODE_FRAME:
            data = self._ffi.buffer(node.data, node.size)[:]
            size = (node.width, node.height)
            event = Frame(node.timestamp, node.arrival_ns, bool(node.key), data, size, node.packets)
        else:
            event = Lost(node.packets) if node.kind == self._lib.NODE_LOST else Broken()
        self._lib.reader_pop(self._state)
        return event

    def take_run(self, last: Unit, cut_at: int) -> Run | None:
        run = self._run
        room = self._events.size + self._events.count * journal.UNIT_OVERHEAD
        output_buffer = uncleared(self._ffi)("uint8_t[]", room)
        end = self._lib.reader_run(
            self._state, last.ticks, last.arrival_ns, cut_at, run, output_buffer, room
        )
        if not end:
            return None
        records = self._ffi.buffer(output_buffer, end)[:]
        last = Unit(run.ticks, run.arrival_ns, self._audio, records[-run.last_size :])
        fastest = run.fastest_ticks, run.fastest_ns
        return Run(records, run.packets, run.previous_ticks, last, fastest)


def reader(kind: Kind, level_id: int) -> PythonReader | NativeReader:
    module = native_module()
    return PythonReader(kind, level_id) if module is None else NativeReader(module, kind, level_id)
