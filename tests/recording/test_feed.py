"""The direct feed between a real engine and a real client."""

import asyncio
import itertools
import time
from pathlib import Path

import pytest
from recorder_rig import PATIENCE, own_engine, running, token

from signaling.client import assets
from signaling.client.client import HeadlessClient
from signaling.client.feed_clock import FeedClock
from signaling.client.interface import QuietHandler, rtp
from signaling.client.member import SyntheticMember

SECOND = 1_000_000_000


class Taker(QuietHandler):
    def __init__(self) -> None:
        self.singly, self.batched, self.reports, self.ended = [], [], 0, False

    def on_rtp(self, track, packet, arrival_ns) -> None:
        self.singly.append(rtp.parse(packet))

    def on_batch(self, track, packets) -> None:
        self.batched += [(rtp.parse(data), at_ns) for data, at_ns in packets]

    def on_sender_report(self, track, ntp, rtp, arrival_ns) -> None:
        self.reports += 1

    def on_track_ended(self, track) -> None:
        self.ended = True


async def until(condition) -> None:
    deadline = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < deadline
        await asyncio.sleep(0.05)


@pytest.mark.parametrize("native", ["0", "1"], ids=["python", "native"])
async def test_only_a_recorder_gets_the_feed_and_it_is_complete_to_the_last_packet(
    flash_and_beep: tuple[Path, Path], tmp_path: Path, native: str
) -> None:
    engine = own_engine(tmp_path)
    engine.environment |= {"CHIBO_MEDIA_NATIVE": native, "CHIBO_MEDIA_WORKERS": "1"}
    recorder, member = Taker(), Taker()
    with running(engine):
        speaker = SyntheticMember(engine.url, token("an"), audio=flash_and_beep[1], muted=False)
        clients = [
            HeadlessClient(engine.url, given, taker, on_batch=taker.on_batch)
            for given, taker in ((token("r", recorder=True), recorder), (token("m"), member))
        ]
        for client in (*clients, speaker):
            await client.start()
        await until(lambda: recorder.reports and member.singly and len(recorder.batched) > 50)
        await speaker.stop()
        await until(lambda: recorder.ended and member.ended)
        for client in clients:
            await client.stop()
    assert (recorder.singly, member.batched) == ([], [])
    packets, times = zip(*recorder.batched, strict=True)
    assert {b.seq - a.seq & 0xFFFF for a, b in itertools.pairwise(packets)} == {1}
    assert {p.payload for p in packets} <= {f.data for f in assets.read(flash_and_beep[1]).frames}
    assert member.singly[-1].timestamp in {packet.timestamp for packet in packets}
    assert len(set(times)) == len(times), "each packet keeps its own time"
    assert abs(times[-1] - time.time_ns()) < PATIENCE * SECOND


def test_batches_that_waited_keep_their_times_and_show_the_lag() -> None:
    clock = FeedClock()
    assert clock.offset_ns(0, 100 * SECOND) == 100 * SECOND
    for second in range(1, 9):  # all read at once
        assert clock.offset_ns(second * SECOND, 108 * SECOND) == 100 * SECOND
        assert clock.lag(108 * SECOND) == 8 - second


@pytest.mark.parametrize(("slept", "within"), [(20, 4), (3600, 1)])
def test_a_sleep_of_the_machine_is_no_lasting_lag(slept: int, within: int) -> None:
    clock = FeedClock()
    clock.offset_ns(0, 100 * SECOND)
    for second in range(1, within + 1):
        now = (100 + slept + second) * SECOND
        offset = clock.offset_ns(second * SECOND, now)
    assert (offset, clock.lag(now)) == ((100 + slept) * SECOND, 0)
