"""A member speaks while their line narrows to 48 kbit/s and widens again."""

import asyncio
import io
from collections.abc import Iterator
from contextlib import AsyncExitStack
from functools import partial
from itertools import groupby
from pathlib import Path
from typing import Any

import av
import pytest

from server.demo.headless import HeadlessMember
from signaling.sfu import addresses
from tests.bench.engines import ENGINES
from tests.e2e.bare_pages import chromium_page, enter_room, firefox_page
from tests.e2e.either_engine import on_engine
from tests.e2e.meeting import CALM, CHAIR, SEN
from tests.e2e.thin_line import THROUGH_RELAY
from tests.support.drive import join_headless, press_next
from tests.support.loudspeaker import silent_loudspeaker
from tests.support.relay import Relay, relay
from tests.support.stack import Stack, started
from tests.support.waiting import until

pytestmark = [
    pytest.mark.real_time,
    pytest.mark.browser,
    pytest.mark.timeout(400),
    pytest.mark.slow(slice=23),
]

# Syllables of a buzz, which neither the noise filter nor the encoder takes for silence.
VOICE = """() => {
  const { getUserMedia } = MediaDevices.prototype;
  MediaDevices.prototype.getUserMedia = async function (asked) {
    if (!asked.audio) return getUserMedia.call(this, asked);
    const context = new AudioContext();
    const buzz = new OscillatorNode(context, { type: 'sawtooth', frequency: 140 });
    const syllables = new OscillatorNode(context, { frequency: 4 });
    const pitch = new GainNode(context, { gain: 40 });
    const microphone = new MediaStreamAudioDestinationNode(context, { channelCount: 1 });
    syllables.connect(pitch).connect(buzz.frequency);
    buzz.connect(new GainNode(context, { gain: 0.3 })).connect(microphone);
    buzz.start();
    syllables.start();
    return microphone.stream;
  };
}"""
PACKETS_SENT = """(async () => {
  const reports = await Promise.all([...(window.peers ?? [])].map(peer => peer.getStats()));
  const entries = reports.flatMap(report => [...report.values()]);
  return entries.find(entry => entry.type === 'outbound-rtp')?.packetsSent ?? 0;
})()"""
WIDE, NARROW = range(45, 70), range(7, 25)  # packets a second
calm_chromium_page = partial(chromium_page, CALM)


@pytest.fixture
def stack(tmp_path: Path) -> Iterator[Stack]:
    with silent_loudspeaker(tmp_path), started(tmp_path, CHIBO_MEDIA_WORKERS="1") as made:
        yield made


async def sends(page: Any, line: Relay, packet_rates: range, seconds: float) -> None:
    """Waits for four seconds with so many packets of sound in each, and without a queue."""

    async def is_in_range() -> bool:
        packet_count = await page.evaluate(PACKETS_SENT)
        line.up.longest_queue = 0.0
        await asyncio.sleep(4)
        rate = (await page.evaluate(PACKETS_SENT) - packet_count) // 4
        print(f"{rate} packets a second, queue {line.up.longest_queue:.2f} s")
        return rate in packet_rates and line.up.longest_queue < 0.3

    await until(is_in_range, seconds, f"the member's packets a second were not in {packet_rates}")


async def recorded_voice(chair: HeadlessMember, person: str) -> tuple[list[int], float]:
    """Decodes the member's recording; returns its packets' lengths in ms, and the seconds lost."""
    listing = await chair.account.get(f"{chair.path}/recording")
    [track] = [track for track in listing["tracks"] if track["person"] == person]
    lengths = []
    for segment in track["segments"]:
        file = (await chair.account.http.get(segment["url"])).raise_for_status().content
        with av.open(io.BytesIO(file)) as container:
            assert container.streams.audio[0].channels == 1
            for packet in container.demux(audio=0):
                samples = sum(frame.samples for frame in packet.decode())
                if packet.size > 5:  # the recorder fills holes with empty packets
                    lengths.append(samples // 48)
    first, last = track["segments"][0], track["segments"][-1]
    whole_ms = last["start_ms"] + last["duration_ms"] - first["start_ms"]
    return lengths, (whole_ms - sum(lengths)) / 1000


@pytest.mark.parametrize("opened", [calm_chromium_page, firefox_page])
async def test_microphone_follows_the_line_and_the_recording_goes_on(stack: Stack, opened) -> None:
    (host,) = addresses.plan("127.0.0.1", ()).udp_only  # Firefox sends no media to loopback
    await speak_on_changing_line(stack, opened, host, int(stack.env["CHIBO_MEDIA_UDP_PORT"]))


async def test_livekit_forwards_a_microphone_that_follows_the_line(tmp_path: Path) -> None:
    _, livekit = ENGINES
    with on_engine(livekit, tmp_path) as made:
        await speak_on_changing_line(made.stack, calm_chromium_page, "127.0.0.1", made.media_port)


async def speak_on_changing_line(stack: Stack, opened, host: str, engine_port: int) -> None:
    async with AsyncExitStack() as leaving:
        chair = await join_headless(stack, CHAIR, leaving)
        line = await leaving.enter_async_context(relay(engine_port, host=host))
        page = await leaving.enter_async_context(
            opened(script=f"({THROUGH_RELAY})({line.port}, '{host}'); ({VOICE})();")
        )
        await enter_room(page, stack, SEN, chair.session_id, microphone=True, pictures=True)
        await sends(page, line, WIDE, 60)
        await press_next(chair)
        await asyncio.sleep(5)

        line.up.rate = 48_000
        line.up.depth = 1.0
        await sends(page, line, NARROW, 60)
        line.up.rate = None
        await sends(page, line, WIDE, 150)
        await asyncio.sleep(12)  # until the segment is closed

        person = next(row["id"] for row in chair.view["people"] if row["name"] == SEN)
        lengths, lost_seconds = await recorded_voice(chair, person)
        runs = [length for length, run in groupby(lengths) if len(list(run)) > 10]
        print(f"packets of {runs} ms, {lost_seconds:.1f} s lost")
        assert (runs[0], runs[-1]) == (20, 20)
        assert 60 in runs
        assert lost_seconds < 5
        assert await page.evaluate("peers.size") == 1, "the media connection was replaced"
