"""Python bindings of the native fanouts and outlets.

Same interfaces and same bytes as signaling/sfu/fanout.py.
"""

from collections.abc import Callable
from typing import Any

from signaling.sfu.codecs import Vp8Descriptor
from signaling.sfu.fanout import HEAD, KEEP, MAX_PASSED
from signaling.sfu.native import NativeMedia, NativeTransport
from signaling.sfu.send_history import OVERHEAD, SIZE, SendHistory
from signaling.sfu.temporal import ALL, level_for
from signaling.wire.rtp import Packet


class NativeFanout:
    """Forwards one incoming stream to its subscribers, and keeps its statistics."""

    def __init__(self, media: NativeMedia, codec: str, clock_rate: int, size: int) -> None:
        self._media = media
        self._lib = media.lib
        ffi = media.ffi
        self._ring = ffi.new("kept_t[]", size)
        self._outlets: list[NativeOutlet] = []
        self._pointers: Any = ffi.NULL
        state = ffi.new("fanout_t *")
        state.codec = self._lib.VP8 if codec == "vp8" else self._lib.OPAQUE
        state.clock_rate = clock_rate
        state.highest = state.first = 1 << 16
        state.last_packet = state.window = state.clock_at = -1.0
        state.mask = size - 1
        state.ring = self._ring
        state.keep = KEEP
        # What is kept was allocated by C; the ring has to outlive the state for this.
        ring = self._ring
        restart = self._lib.fanout_restart

        def free(fanout: Any, ring: Any = ring) -> None:
            restart(fanout)

        self.state = ffi.gc(state, free)

    def add(self, outlet: NativeOutlet) -> None:
        self._set([*self._outlets, outlet])

    def remove(self, outlet: NativeOutlet) -> None:
        self._set([other for other in self._outlets if other is not outlet])

    def _set(self, outlets: list[NativeOutlet]) -> None:
        pointers = self._media.ffi.new("outlet_t *[]", [outlet.state for outlet in outlets])
        self.state.outlet_count = 0
        self.state.outlets = pointers
        self._pointers = pointers
        self._outlets = outlets
        self.state.outlet_count = len(outlets)

    def restart(self) -> None:
        self._lib.fanout_restart(self.state)

    def forward(self, packet: Packet, seq: int, vp8: Vp8Descriptor | None, now: float) -> None:
        self._media.forward(self.state, self._media.ffi.NULL, packet, seq, now)

    def skip(self, seq: int) -> None:
        self._lib.fanout_skip(self.state, seq)

    def release(self, now: float) -> None:
        if self.state.held:
            self._lib.media_release(self._media.handle, self.state, now)
            self._media.flush_unless_batching()

    def take_levels(self) -> list[int]:
        """Returns the audio levels that the C code has collected since the last call."""
        state = self.state
        levels = list(self._media.ffi.unpack(state.levels, state.level_count))
        state.level_count = 0
        return levels


class NativeTemporal:
    """Selects which VP8 temporal layers are forwarded, like `Temporal` but in C."""

    def __init__(self, ffi: Any, state: Any) -> None:
        self._unpack = ffi.unpack  # several times quicker than slicing
        self._state = state
        state.wanted = state.now = ALL
        state.levels = 1
        state.shares[0] = 1.0
        state.began = -1.0

    @property
    def wanted(self) -> int:
        return int(self._state.wanted)

    @wanted.setter
    def wanted(self, level: int) -> None:
        self._state.wanted = level

    @property
    def shares(self) -> tuple[float, ...]:
        return tuple(self._unpack(self._state.shares, self._state.levels))

    def level_for(self, frames: float) -> int:
        state = self._state
        rates = self._unpack(state.rates, state.levels) if state.rates_known else ()
        return level_for(rates, frames)


def shared(ffi: Any, log: SendHistory) -> tuple[Any, Any, Any]:
    """Returns C pointers to the send history's counter, times and sizes."""
    return (
        ffi.from_buffer("uint64_t[]", log.counter),
        ffi.from_buffer("double[]", log.times),
        ffi.from_buffer("uint32_t[]", log.sizes),
    )


class NativeOutlet:
    """Rewrites and sends one stream to one subscriber in C; `temporal` drops frames."""

    def __init__(
        self,
        media: NativeMedia,
        ssrc: int,
        size: int,
        send: Callable[[bytes], None],
        log: SendHistory,
    ) -> None:
        self._media = media
        self._lib = media.lib
        self._fanout: NativeFanout | None = None
        self._fanouts: list[NativeFanout] = []
        ffi = media.ffi
        # Anything but a transport of ours takes plain packets.
        to = (
            send
            if isinstance(send, NativeTransport)
            else NativeTransport(media, send, send, unencrypted=True)
        )
        self._to = to
        self._ring = ffi.new("sent_t[]", size)
        self._log = shared(ffi, log)
        state = self.state = ffi.new("outlet_t *")
        state.to = to.state
        state.ssrc = ssrc
        state.ring = self._ring
        state.mask = size - 1
        state.log_counter, state.log_times, state.log_sizes = self._log
        state.log_mask = SIZE - 1
        state.log_overhead = HEAD + OVERHEAD
        state.highest = state.last_seq = -1
        state.last_picture = state.last_tl0 = -1
        state.pictures.count = 1
        self.temporal = NativeTemporal(ffi, ffi.addressof(state, "temporal"))

    def configure(
        self,
        payload_type: int,
        passed: list[tuple[int, int]],
        abs_send_time: int,
        transport_cc: int,
    ) -> None:
        state = self.state
        state.payload_type = payload_type
        state.abs_send_time = abs_send_time
        state.transport_cc = transport_cc
        state.passed_count = 0
        for index, (number, own) in enumerate(passed[:MAX_PASSED]):
            state.passed[index].number = number
            state.passed[index].own = own
            state.passed_count = index + 1

    def enable_rtx(self, ssrc: int, payload_type: int, first: int) -> None:
        state = self.state
        state.rtx_ssrc = ssrc
        state.rtx_payload_type = payload_type
        state.rtx_seq = first

    def enter(
        self,
        fanout: NativeFanout,
        packet: Packet,
        seq: int,
        time_offset: int,
        vp8: Vp8Descriptor | None,
    ) -> None:
        if fanout not in self._fanouts:
            self._fanouts.append(fanout)  # C goes on pointing to it
        self._fanout = fanout
        payload = packet.payload
        self._lib.outlet_enter(self.state, fanout.state, seq, time_offset, payload, len(payload))

    def forget(self) -> None:
        self._lib.outlet_forget(self.state)

    def forward(self, packet: Packet, seq: int, vp8: Vp8Descriptor | None, now: float) -> None:
        if self._fanout is not None:
            self._media.forward(self._fanout.state, self.state, packet, seq, now)

    def skip(self, seq: int) -> None:
        self._lib.outlet_skip(self.state, seq)

    def pad(self, now: float) -> bool:
        sent = self._lib.media_pad(self._media.handle, self.state, now)
        self._media.flush_unless_batching()
        return bool(sent)

    def number(self, wire: int) -> int | None:
        sent = self._ring[wire & self.state.mask]
        return int(sent.number) if sent.kind and sent.wire == wire else None

    def kept(self, wire: int) -> int:
        return int(self._lib.outlet_kept(self.state, wire))

    def resend(self, wire: int, now: float) -> int | None:
        number = self._lib.media_resend(self._media.handle, self.state, wire, now)
        self._media.flush_unless_batching()
        return int(number) if number >= -1 else None
