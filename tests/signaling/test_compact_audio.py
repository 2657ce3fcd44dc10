"""Tests compact audio (joined Opus frames, loudest speakers only) for slow subscribers."""

import random
from collections.abc import Callable

import av
import numpy as np
import pytest

from signaling.sfu import red
from signaling.sfu.allocator import VideoPreference
from signaling.sfu.downlink import Downlink
from signaling.sfu.tracks import UpTrack
from signaling.wire import opus, rtp
from tests.support.link_simulator import IDS, Call, Microphone, frame_numbers

pytestmark = [pytest.mark.usefixtures("media_path"), pytest.mark.slow(slice=13)]

SAVING = VideoPreference(frames=10)
LOUD, NOISE = 25, 70


def narrow(call: Call, loss: float = 0.05) -> Call:
    for link in (call.down, call.up):
        link.rate, link.delay, link.loss = 48_000, 0.5, loss
    return call


def listener(seed: int = 1, cameras: int = 0, saving: bool = True) -> Call:
    """Returns a simulated call whose microphone sends the web client's 24 kbit/s."""
    call = Call(seed, cameras)
    call.microphone.size = 60
    if saving:
        call.downlink.set_preference("TR_a", SAVING)
    return call


def add_voice(call: Call, level: Callable[[float], int], number: int) -> Microphone:
    voice = Microphone(call.world, f"TR_a{number}", first=number * 100_000)
    voice.size, voice.level = 60, lambda: level(call.time)
    call.downlink.add(voice.track, ())
    call.downlink.bind(voice.track.sid, 111, IDS)
    return voice


def heard(call: Call, voice: Microphone, first: float, last: float) -> float:
    spoken = [number for number, at in voice.sent.items() if first <= at - call.start < last]
    return sum(number in call.viewer.heard for number in spoken) / len(spoken)


def rate(call: Call, seconds: float) -> float:
    before = call.down.octets
    call.run(seconds)
    return (call.down.octets - before) * 8 / seconds


def subscriber(track: UpTrack, recorder: bool = False) -> tuple[Downlink, list[rtp.Packet]]:
    """Subscribes to the track as compact audio; returns the downlink and its sent packets."""
    packets: list[rtp.Packet] = []
    link = Downlink(lambda data: packets.extend(filter(None, [rtp.parse(data)])), lambda _: None)
    link.unlimited = recorder
    link.add(track, ())
    link.bind(track.sid, 111, {})
    link.set_preference(track.sid, SAVING)
    link.begin(0.0, 0.0)
    return link, packets


def repacked(payloads: list[bytes], slots: list[int] | None = None) -> list[rtp.Packet]:
    """Returns the payloads repacked as compact audio. `slots` are their times in 20 ms steps."""
    track = UpTrack("TR_a", "audio", "opus", "", 48000, [])
    link, packets = subscriber(track)
    for seq, payload in enumerate(payloads):
        stamp = 960 * (slots[seq] if slots else seq)
        track.layers[0].receive(rtp.Packet(111, 0, seq, stamp, 9, {}, payload), seq * 0.02)
    link.tick(1000.0)
    return packets


@pytest.mark.parametrize("bitrate", [10_000, 24_000, 128_000])
def test_libopus_decodes_joined_frames_to_the_same_samples(bitrate: int) -> None:
    encoder = av.CodecContext.create("libopus", "w")
    encoder.sample_rate, encoder.layout, encoder.format = 48000, "mono", "s16"
    encoder.bit_rate = bitrate
    noise = np.random.default_rng(1).normal(0, 3000, (1, 48000)).astype(np.int16)
    frame = av.AudioFrame.from_ndarray(noise, "s16", "mono")
    frame.sample_rate = 48000
    payloads = [bytes(packet) for packet in encoder.encode(frame)]

    def decoded(packets: list[bytes]) -> bytes:
        decoder = av.CodecContext.create("libopus", "r")
        frames = (frame for data in packets for frame in decoder.decode(av.Packet(data)))
        return b"".join(frame.to_ndarray().tobytes() for frame in frames)

    assert decoded([packet.payload for packet in repacked(payloads)]) == decoded(payloads)
    assert decoded([opus.join(payloads[-6:])]) == decoded(payloads[-6:]) != b""


def test_opus_frames_are_not_joined_across_gap_mode_or_silence() -> None:
    hybrid, celt, silence = b"\x78abc", b"\xf8abc", b"\xf8"
    packets = repacked([hybrid] * 3 + [celt] * 2 + [silence, celt], [0, 1, 3, 4, 5, 6, 30])
    assert [packet.timestamp // 960 for packet in packets] == [0, 3, 4, 6, 30]
    assert packets[3].payload == silence


def test_opus_repacking_of_random_payloads_produces_no_oversized_packet() -> None:
    chance = random.Random(1)
    sizes = (0, 1, 2, 3, 250, 1200)
    noise = [bytes((n // 8,)) + chance.randbytes(chance.choice(sizes)) for n in range(2048)]
    assert max(len(packet.payload) for packet in repacked(noise)) == 1201


def test_data_saving_cuts_audio_bitrate_and_switches_without_loss() -> None:
    call = listener(saving=False)
    assert rate(call, 5) > 48_000
    call.downlink.set_preference("TR_a", SAVING)
    assert rate(call, 5.05) < 30_000
    call.downlink.set_preference("TR_a", VideoPreference())
    assert rate(call, 5) > 48_000
    assert call.sound_lost(0.1, 14) == 0
    assert not call.microphone.track.layers[0].fanout.state.intercept, "back on the native path"


def test_compact_audio_preference_is_removed_with_its_track() -> None:
    call = listener()
    call.run(1)
    call.downlink.remove("TR_a")
    add_voice(call, lambda _: LOUD, 1)
    assert rate(call, 5) > 48_000


def test_muted_track_forwards_no_audio() -> None:
    call = listener()
    for muted in (False, True, False):
        call.microphone.track.set_muted(muted, call.world.now)
        call.run(2)
    assert heard(call, call.microphone, 2.01, 3.99) == 0
    assert heard(call, call.microphone, 4.01, 5.5) == 1


@pytest.mark.parametrize("seed", [1, 2, 3])
@pytest.mark.parametrize(("cameras", "saving"), [(0, True), (0, False), (1, False)])
def test_audio_fits_48_kbit_link_without_extra_loss(seed: int, cameras: int, saving: bool) -> None:
    call = listener(seed, cameras, saving)
    call.run(2)
    narrow(call).run(18)
    assert rate(call, 62) < 36_000, "a quarter is left for papers and votes"
    assert call.sound_lost(20, 80) < 0.07


def test_normal_audio_resumes_when_bandwidth_returns() -> None:
    call = narrow(listener(saving=False), loss=0)
    call.run(20)
    assert rate(call, 10) < 36_000
    call.down.rate = None
    call.run(30)
    assert rate(call, 5) > 48_000


def test_compact_audio_uses_redundancy_on_fast_lossy_link() -> None:
    call = listener()
    call.downlink.remove("TR_a")
    call.microphone.track.take_red(63, 111)
    call.downlink.add(call.microphone.track, ())
    call.downlink.bind("TR_a", 63, IDS, redundant=True)
    call.downlink.set_preference("TR_a", SAVING)
    call.down.loss, call.down.delay = 0.1, 0.4
    call.run(62)
    assert call.sound_lost(30, 60) < 0.02


def test_red_block_with_oversized_timestamp_offset_is_omitted() -> None:
    assert red.unpack(red.pack(111, b"new", red.Block(1 << 14, b"old"))) == ([], b"new")


@pytest.mark.parametrize("gap", [1.0, 0.0, -0.5])
def test_speaker_switch_does_not_clip_start_of_speech(gap: float) -> None:
    call = narrow(listener(), loss=0)
    call.microphone.level = lambda: LOUD if call.time < 20 - gap else NOISE
    others = [add_voice(call, lambda _: NOISE, number) for number in range(1, 5)]
    second = add_voice(call, lambda at: LOUD + 10 if at >= 20 else NOISE, 5)
    call.run(27)
    assert heard(call, call.microphone, 15, 20 - gap) == 1
    assert heard(call, second, 19.9, 25) == 1
    assert not any(heard(call, other, 15, 25) for other in others)


def test_two_simultaneous_interrupters_are_both_briefly_forwarded() -> None:
    call = listener()
    talking = [call.microphone, *(add_voice(call, lambda _: LOUD, number) for number in (1, 2))]
    late = [add_voice(call, lambda at: LOUD if at >= 5 else NOISE, number) for number in (3, 4)]
    call.run(11)
    assert [heard(call, voice, 4.9, 5.9) for voice in late] == [1, 1]
    assert [heard(call, voice, 8, 10) for voice in late] == [0, 0]
    assert [heard(call, voice, 1, 10) for voice in talking] == [1, 1, 1]


@pytest.mark.parametrize(("level", "share"), [(LOUD + 7, 1), (LOUD + 15, 0)])
def test_floor_holders_audio_wins_over_slightly_but_not_much_louder_source(level: int, share: int):
    call = narrow(listener(), loss=0)
    call.microphone.level = lambda: LOUD
    floor = add_voice(call, lambda at: level if at >= 20 else NOISE, 1)
    call.downlink.set_preference(floor.track.sid, VideoPreference(frames=10, priority=1))
    call.run(30)
    assert heard(call, floor, 22, 28) == share
    assert heard(call, call.microphone, 22, 28) == 1 - share


def sentences(seed: int, level: int) -> Callable[[float], int]:
    """Returns an audio level function that simulates 1 to 3 s sentences with short pauses."""
    chance, levels = random.Random(seed), list[int]()
    for _ in range(60):
        levels += [level] * chance.randint(50, 150) + [NOISE] * chance.randint(23, 50)
    return lambda at: levels[int(at * 50)]


@pytest.mark.parametrize("level", [LOUD + 2, LOUD + 17])
def test_background_talk_does_not_displace_floor_holder(level: int) -> None:
    call, floor = narrow(listener(), loss=0), sentences(1, LOUD)
    call.microphone.level = lambda: floor(call.time)
    call.downlink.set_preference("TR_a", VideoPreference(frames=10, priority=1))
    for number in (2, 3):
        add_voice(call, sentences(number, level), number)
    call.run(20)
    assert rate(call, 63) < 40_000, "votes need room too"
    times = {number: at - call.start for number, at in call.microphone.sent.items()}
    spoken = {number for number, at in times.items() if 20 < at < 80 and floor(at) == LOUD}
    assert set() < spoken <= call.viewer.heard.keys()


def test_repeated_interruptions_by_chair_are_all_forwarded() -> None:
    call = narrow(listener(), loss=0)
    call.microphone.level = lambda: LOUD
    call.downlink.set_preference("TR_a", VideoPreference(frames=10, priority=1))
    chair = add_voice(call, lambda at: LOUD - 3 if at >= 20 and at % 5 < 1 else NOISE, 1)
    call.run(34)
    assert [heard(call, chair, at, at + 0.9) for at in (20, 25, 30)] == [1, 1, 1]


def test_suppressed_interrupter_is_forwarded_once_speaker_stops() -> None:
    call = narrow(listener(), loss=0)
    call.microphone.level = lambda: LOUD if call.time < 25 else NOISE
    second = add_voice(call, lambda at: LOUD if 19 <= at < 24 or at >= 25 else NOISE, 1)
    call.run(30)
    assert heard(call, second, 21, 24) == 0
    assert heard(call, second, 24.95, 28) == 1


def test_faint_speaker_is_forwarded_once_louder_than_other_microphones() -> None:
    call = listener()
    for number in (1, 2):
        add_voice(call, lambda _: 80, number)
    faint = add_voice(call, lambda at: 60 if at >= 3 else 80, 3)
    call.run(6)
    assert heard(call, faint, 1, 2) == 0
    assert heard(call, faint, 3, 5) == 1


def test_recorder_gets_all_audio_tracks_unchanged() -> None:
    call = narrow(listener())
    voices = [add_voice(call, lambda _: NOISE, number) for number in range(1, 6)]
    recorded = [subscriber(voice.track, recorder=True) for voice in voices]
    call.run(5)
    for voice, (_, packets) in zip(voices, recorded, strict=True):
        assert [frame_numbers(packet.payload) for packet in packets] == [[n] for n in voice.sent]
