"""The jitter buffer, the keys and the mixer of a call."""

from random import Random

import numpy as np
import pytest

from server.demo import script
from server.demo.speech import sound_of
from server.gateway.media.codecs import AUDIO, MIX_RATE, AudioDecoder, AudioEncoder
from server.gateway.media.dtmf import COLUMNS, ROWS, KeyEvents, ToneFilter
from server.gateway.media.jitter import JitterBuffer
from server.gateway.media.sound import FRAME, Mixer
from signaling.wire import rtp
from tests.support.call_signals import share_of, sound_loop, tone


def played(arrivals):
    """Plays packets given as (frame of arrival, number). Returns their delays in frames."""
    delays, pending = {}, sorted(arrivals, reverse=True)

    def decode(payload):
        return np.array([9999, *divmod(int(payload), 1000), *[0] * 157], np.int16)

    buffer = JitterBuffer(decode, 8000)
    for frame in range(int(pending[0][0]) + 10):
        while pending and pending[-1][0] <= frame:
            number = pending.pop()[1]
            buffer.push(number + 65_000 & 0xFFFF, b"%d" % number)
        if (samples := buffer.pull()) is not None and samples[0] == 9999:
            number = 1000 * int(samples[1]) + int(samples[2])
            delays[number] = frame - number
    assert list(delays) == sorted(delays)
    return delays


def test_steady_line_is_played_whole_after_one_frame():
    assert played((n, n) for n in range(1000)) == dict.fromkeys(range(1000), 1)


def test_bad_line_loses_little_more_than_the_network_did():
    chance = Random(1)
    arrivals = [(n + chance.uniform(0, 3), n) for n in range(6000) if chance.random() > 0.03]
    delays = played(arrivals)
    assert len(delays) > 0.995 * len(arrivals)
    assert max(delays.values()) <= 7


@pytest.mark.parametrize("stall", [20, 200])
def test_delay_recovers_after_a_stall(stall):
    delays = played((max(n, 100 + stall) if n > 100 else n, n) for n in range(500))
    assert delays[499] <= 2


@pytest.mark.parametrize("speed", [0.999, 1.001])
def test_delay_does_not_grow_with_a_drifting_clock(speed):
    delays = played((n * speed, n) for n in range(20_000))
    assert len(delays) > 19_950
    assert max(delay + n - n * speed for n, delay in delays.items()) < 5


def test_each_press_counts_once_however_its_packets_arrive():
    events = KeyEvents()
    packets = [(1, 100), (1, 100), (1, 900), (1, 100), (11, 2000), (11, 2000 + 0xFFFF), (16, 5)]
    keys = [events.read(rtp.Packet(101, 0, 0, at, 7, {}, bytes([e, 0, 0, 0]))) for e, at in packets]
    assert "".join(filter(None, keys)) == "11#"


@pytest.mark.parametrize(
    ("packets", "presses"),
    [  # sequence number, timestamp, duration, and Marker or End
        ([(1, 0, 160, "M"), (2, 0, 800, "E"), (3, 800, 800, "E"), (4, 960, 800, "E")], 1),
        ([(1, 0, 160, ""), (2, 160, 320, ""), (3, 320, 480, "E")], 1),
        ([(2, 0, 800, "E"), (1, 0, 160, "M"), (3, 0, 800, "E")], 1),
        ([(1, 0, 160, "M"), (2, 0, 160, "M"), (3, 0, 800, "ME"), (4, 0, 800, "ME")], 1),
        ([(65534, 0, 160, "M"), (65535, 0, 800, "E"), (0, 0, 160, "M"), (1, 0, 800, "E")], 2),
        ([(1, 0, 800, "E"), (2, 1200, 800, "E")], 2),
        ([(1, 0, 800, "E"), (2, 160, 160, "")], 2),
    ],
    ids=["moved ends", "moving", "reordered", "markers", "one timestamp", "only ends", "overlap"],
)
def test_presses_of_one_key_are_counted_despite_wrong_timestamps(packets, presses):
    events, keys = KeyEvents(), ""
    for sequence, at, duration, flags in packets:
        payload = bytes([5, 0x80 * ("E" in flags), *divmod(duration, 256)])
        packet = rtp.Packet(101, 0x80 * ("M" in flags), sequence, at, 7, {}, payload)
        keys += events.read(packet) or ""
    assert keys == "5" * presses


def filtered(samples, rate):
    tones = ToneFilter(rate)
    frames = [*samples.astype(np.int16).reshape(-1, rate // 50), None]
    return np.concatenate([tones.process(frame)[0] for frame in frames][1:])


@pytest.mark.parametrize("rate", [8000, 16_000, 48_000])
def test_no_part_of_any_keys_tone_passes(rate):
    chance = Random(rate)
    for row in ROWS * 5:
        for column in COLUMNS:
            phase = 2 * np.pi * np.arange(chance.randint(rate // 25, rate // 5)) / rate
            phase *= chance.uniform(0.985, 1.015)
            sound, begin = np.zeros(rate * 2 // 5), chance.randrange(rate // 10)
            sound[begin : begin + len(phase)] = 3000 * np.sin(row * phase) + 4500 * np.sin(
                column * phase
            )
            assert not filtered(sound, rate).any()


@pytest.mark.parametrize("line", [script.CALL_TO_VOTE, script.SUPPORT, script.REPORT])
def test_speech_over_a_telephone_line_passes_the_tone_filter(line):
    frames = sound_of(line.speaker, line.vi)
    decoder = AudioDecoder("opus")
    spectrum = np.fft.rfft(np.concatenate([decoder.decode(frame.data) for frame in frames]))
    spectrum = spectrum[: len(spectrum) // 6 + 1] / 6
    spectrum[: len(spectrum) * 300 // 4000] = 0
    speech = np.fft.irfft(spectrum).astype(np.int16)
    assert np.mean(filtered(speech, 8000) != speech) < 0.005


@pytest.mark.parametrize("codec", AUDIO)
def test_mix_keeps_its_pitch_in_each_codec_and_high_tones_do_not_alias(codec):
    encoder, decoder = AudioEncoder(codec, MIX_RATE), AudioDecoder(codec)
    mix = tone(1000, MIX_RATE, 1) + (0 if codec == "opus" else tone(10_500, MIX_RATE, 1))
    packets = [packet for pair in mix.reshape(-1, 2, FRAME) for packet in encoder.encode(pair)]
    assert len(packets) == 50
    sound = np.concatenate([decoder.decode(packet) for packet in packets])
    assert len(sound) == decoder.rate
    assert share_of(1000, sound, decoder.rate) > 0.98


def test_two_speakers_are_heard_among_thirty_open_microphones():
    mixer, frames = Mixer(), []
    for number in range(100):
        for track in range(30):
            hertz, level = {28: (500, 20), 29: (900, 25)}.get(track, (3000, 55))
            packet = rtp.Packet(111, 0, number, 0, track, {}, sound_loop("opus", hertz)[number])
            mixer.push(str(track), packet, level)
        frames.append(mixer.pull())
    assert min(share_of(hertz, np.concatenate(frames), MIX_RATE) for hertz in (500, 900)) > 0.3


def test_idle_microphone_is_left_out_but_a_pause_between_words_is_not():
    mixer, heard = Mixer(), []
    for number, level in enumerate([70] * 50 + [25] * 10 + [70] * 140 + [25] * 10):
        payload = sound_loop("opus", 500)[number % 100]
        mixer.push("track", rtp.Packet(111, 0, number, 0, 1, {}, payload), level)
        heard.append(mixer.pull().any())
    assert not any(heard[:50] + heard[160:200])
    assert all(heard[51:110] + heard[201:])
