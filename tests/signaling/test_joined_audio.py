"""Under load members get several Opus frames in a packet, and still every frame exactly once."""

import os
import random
from dataclasses import replace
from itertools import pairwise

import av
import numpy as np
import pytest

from signaling.load_shedding import ShedLevel
from signaling.sfu import media_path, red
from signaling.sfu.downlink import Downlink
from signaling.sfu.native import NativeTransport
from signaling.sfu.tracks import UpTrack
from signaling.sfu.uplink import Source, Uplink
from signaling.wire import rtcp, rtp

RED, OPUS, SSRC, LEVEL = 63, 111, 77, 5
IDS = {rtp.AUDIO_LEVEL: LEVEL, rtp.TRANSPORT_CC: 3}
FRAME = b"\x78abc"  # 20 ms


class Listener:
    def __init__(self, track: UpTrack, recorder: bool = False) -> None:
        self.got: list[rtp.Packet] = []
        self.link = Downlink(self._receive, lambda _: None)
        self.link.unlimited = recorder
        self.down = self.link.add(track, ())
        self.link.bind(track.sid, RED, IDS, redundant=True)
        self.link.begin(0.0, 0.0)

    def _receive(self, data: bytes) -> None:
        packet = rtp.parse(data)
        assert packet is not None
        self.got.append(replace(packet, ssrc=0))


class Room:
    """A microphone with redundant audio, a member and a recorder."""

    def __init__(self, level: int) -> None:
        media = media_path.media()
        self.native = media and NativeTransport(media, print, print, unencrypted=True)
        self.uplink = Uplink(1, lambda _: None, self.native)
        if self.native:
            self.native.on_rtp = self.uplink.on_rtp
        self.track = UpTrack("TR_a", "audio", "opus", "", 48000, [])
        self.track.take_red(RED, OPUS)
        self.uplink.configure([Source("0", self.track, OPUS, None, [SSRC])], IDS)
        self.member, self.recorder = Listener(self.track), Listener(self.track, recorder=True)
        self.now, self.seq, self.timestamp = 1.0, 65_500, 2**32 - 9600
        self.shed(level)

    def shed(self, level: int) -> None:
        self.uplink.join_samples = ShedLevel(level).audio_samples
        self.uplink.tick(self.now, 0.0)

    def packet(self, frame: bytes, level: int = 30) -> bytes:
        self.now += 0.02
        self.seq, self.timestamp = self.seq + 1 & 0xFFFF, self.timestamp + 960 & 0xFFFFFFFF
        content = {LEVEL: bytes([level])}, frame and red.pack(OPUS, frame)
        return rtp.build(rtp.Packet(RED, 0, self.seq, self.timestamp, SSRC, *content))

    def deliver(self, data: bytes) -> None:
        (self.native.ingest if self.native else self.uplink.on_rtp)(data, self.now)
        self.uplink.tick(self.now, 0.0)

    def say(self, *frames: bytes) -> None:
        for frame in frames:
            self.deliver(self.packet(frame))

    def pause(self) -> None:
        self.now += 0.2
        self.uplink.tick(self.now, 0.0)


def frames_of(packets: list[rtp.Packet]) -> list[tuple[int, bytes]]:
    """Splits packets into frames with their timestamps, by RFC 6716 §3.2.5."""
    frames = []
    for packet in packets:
        toc, *rest = packet.payload
        sizes = []
        size_count = (rest.pop(0) & 0x3F) - 1 if toc & 3 else 0
        for _ in range(size_count):
            size = rest.pop(0)
            sizes.append(size if size < 252 else size + 4 * rest.pop(0))
        for n, size in enumerate([*sizes, len(rest)]):
            frames.append(((packet.timestamp + 960 * n) % 2**32, bytes([toc & ~3, *rest[:size]])))
            del rest[:size]
    return frames


@pytest.mark.usefixtures("media_path")
@pytest.mark.parametrize(("level", "packets"), list(enumerate([12, 4, 2, 2, 2, 2])))
def test_members_get_fewer_packets_and_the_recorder_all(level: int, packets: int) -> None:
    room = Room(level)
    room.say(*[FRAME] * 12)
    assert len(room.member.got) == packets
    assert [packet.payload for packet in room.recorder.got] == [FRAME] * 12
    room.uplink.on_sender_report(rtcp.SenderReport(SSRC, 5 << 32, 1234), room.now)
    down, octets = room.member.down, sum(len(packet.payload) for packet in room.member.got)
    assert down.take_report(9) == rtcp.sender_report(down.ssrc, 5 << 32, 1234, packets, octets)


@pytest.mark.usefixtures("media_path")
@pytest.mark.parametrize("bitrate", [24_000, 128_000])
def test_libopus_decodes_the_same_samples_across_changes_of_level(bitrate: int) -> None:
    encoder = av.CodecContext.create("libopus", "w")
    encoder.sample_rate, encoder.layout, encoder.format = 48000, "mono", "s16"
    encoder.bit_rate = bitrate
    noise = np.random.default_rng(1).normal(0, 3000, (1, 48000)).astype(np.int16)
    sound = av.AudioFrame.from_ndarray(noise, "s16", "mono")
    sound.sample_rate = 48000
    spoken = [bytes(packet) for packet in encoder.encode(sound)]
    room = Room(0)
    for n, frame in enumerate(spoken):
        room.shed((0, 1, 3, 0, 5)[n // 10])
        room.say(frame)
    room.pause()

    def decoded(packets: list[bytes]) -> bytes:
        decoder = av.CodecContext.create("libopus", "r")
        frames = (frame for data in packets for frame in decoder.decode(av.Packet(data)))
        return b"".join(frame.to_ndarray().tobytes() for frame in frames)

    assert len(room.member.got) < 40
    assert decoded([packet.payload for packet in room.member.got]) == decoded(spoken) != b""


@pytest.mark.usefixtures("media_path")
@pytest.mark.parametrize("end", ["pause", "silence", "mute", "leave"])
def test_a_short_word_is_sent_whole_with_its_loudest_level(end: str) -> None:
    room = Room(3)
    for level in (90, 0x80 | 25, 60):
        room.deliver(room.packet(FRAME, level))
    match end:
        case "pause":
            room.pause()
        case "silence":
            room.say(b"\x78")
        case "mute":
            room.track.set_muted(True, room.now)
        case _:
            room.track.close()
    word = room.member.got[0]
    assert (word.payload, word.extensions[LEVEL]) == (b"\x7b\x83\3\3abcabcabc", b"\x99")


@pytest.mark.usefixtures("media_path")
def test_a_link_that_turns_lossy_gets_short_redundant_packets() -> None:
    room = Room(3)
    room.say(*[FRAME] * 8)
    room.member.link.worst_loss = 0.1
    room.member.link.choose(room.now)
    room.say(*[FRAME] * 3)
    got = room.member.got
    assert [packet.payload_type for packet in got] == [OPUS] * 3 + [RED] * 3
    assert frames_of(got[:3]) == frames_of(room.recorder.got[:9])
    assert [packet.seq - got[0].seq for packet in got] == list(range(6))


@pytest.mark.usefixtures("media_path")
def test_only_recent_joined_packets_are_resent() -> None:
    room = Room(3)
    room.say(*[FRAME] * 36)
    got = room.member.got
    room.member.down.on_nack((got[0].seq, got[4].seq), room.now)
    assert got[6:] == [got[4]]


def untidy_call(seed: int, native: bool) -> Room:
    """Plays late and repeated packets, padding, silence, NACKs, new listeners and new levels."""
    os.environ[media_path.SETTING] = str(int(native))
    chance, room = random.Random(seed), Room(3)
    late: list[bytes] = []
    room.say(FRAME)
    for _ in range(500):
        size = chance.choice([60] * 12 + [0, 251, 252, 700])
        frame = chance.choice([b"\x78"] * 20 + [b"\xf8"]) + chance.randbytes(size)
        data = room.packet(frame, chance.randrange(256))
        if chance.random() < 0.05:
            late.append(data)
            continue
        room.deliver(data)
        match chance.randrange(50):
            case 0:
                room.shed(chance.randrange(4))
            case 1:
                room.say(b"")
            case 2:
                room.timestamp += 9600
            case 3:
                room.deliver(data)
            case 4:
                Listener(room.track)
            case 5:
                room.member.down.accept_joined(chance.random() < 0.8)
            case number if number < 15:
                room.member.down.on_nack(tuple(p.seq for p in room.member.got[-3:]), room.now)
            case number if number < 35 and late:
                room.deliver(late.pop(0))
    for data in late:
        room.deliver(data)
    room.pause()
    return room


@pytest.mark.usefixtures("native_library", "setting_kept")
@pytest.mark.parametrize("seed", range(3))
def test_both_paths_send_each_frame_once_and_no_number_with_two_contents(seed: int) -> None:
    python, native = untidy_call(seed, False), untidy_call(seed, True)
    assert python.member.got == native.member.got
    by_number: dict[int, rtp.Packet] = {}
    for packet in native.member.got:
        assert by_number.setdefault(packet.seq, packet) == packet
    assert len(by_number) < min(450, len(native.member.got))
    assert all(b - a == 1 for a, b in pairwise(sorted(by_number)))
    recorded = frames_of(sorted(native.recorder.got, key=lambda packet: packet.seq))
    assert len(recorded) == 501
    assert frames_of([by_number[seq] for seq in sorted(by_number)]) == recorded
