"""Native code handles routine RTCP and upkeep with the same results as Python."""

import random

import pytest

from signaling.sfu import media_path
from signaling.wire import rtcp, rtp
from tests.signaling.forwarding_rig import IDS, Camera, Engine

pytestmark = pytest.mark.usefixtures("native_library", "setting_kept")


def browser_report(ssrc: int, now: float, blocks: list[bytes]) -> bytes:
    """Builds what a browser sends that both publishes and subscribes: SR with blocks, SDES, XR."""
    body = rtcp.sender_report(ssrc, int(now * 2**32), int(now * 900), 1, 1)[4:] + b"".join(blocks)
    report = rtcp._packet(len(blocks), rtcp.SR, body)
    return report + rtcp.source_description(ssrc, "name") + rtcp._packet(0, 207, bytes(16))


def exchange_reports(path: str) -> tuple[list[object], int]:
    """Returns all effects of 300 reports, and how many of them Python has read."""
    engine, chance, effects, read = Engine(path), random.Random(3), [], []
    cameras = [Camera(chance, 10 + index, rid) for index, rid in enumerate("qh")]
    downs = {down.ssrc: down for down in engine.downs}

    def on_rtcp(data: bytes, now: float) -> None:
        read.append(data)
        for item in rtcp.parse(data):
            if isinstance(item, rtcp.SenderReport):
                engine.uplink.on_sender_report(item, now)
            elif item.ssrc in downs:
                downs[item.ssrc].on_report(item, now)

    if reader := media_path.feedback(engine.logs[0], engine.native):
        engine.native.on_rtcp = on_rtcp
        reader.watch({ssrc: down.outlet for ssrc, down in downs.items()})
        reader.gather(1.0, None)
    for now in range(20, 320):
        chance.choice(engine.downs[::2]).set_target(chance.choice(engine.video.layers[:2]))
        for camera in cameras:
            for packet in camera.frame(True, 0):
                engine.feed(packet, now)
        lost, last = chance.choice([0.1] + 9 * [0]), now - chance.randrange(15) << 16
        ssrcs = chance.sample([*downs, 1], chance.randrange(4))
        blocks = [rtcp.report_block(ssrc, lost, 0, 0, 0, last, chance.random()) for ssrc in ssrcs]
        report = browser_report(chance.choice((10, 11, 900)), now, blocks)
        if reader:
            engine.feed(report, now)
            sent = b"".join(reader.take_reports(2, now))
        else:
            on_rtcp(report, now)
            sent = b"".join(down.take_report(now) or b"" for down in engine.downs)
        effects += [sent, [(down.loss, down.round_trip) for down in engine.downs]]
        effects += [layer.report_block(now) for layer in engine.video.layers]
    assert any(down.round_trip for down in engine.downs)
    return effects, len(read)


def test_reports_have_the_same_effects_and_mostly_stay_out_of_python() -> None:
    (expected, everything), (effects, read) = map(exchange_reports, ("python", "ingest"))
    assert effects == expected
    assert 0 < read < everything / 2


def run_upkeep(skipping: bool) -> tuple[list[object], int]:
    """Returns what an uplink does at each tick, and how many full ticks that takes."""
    engine, effects, full = Engine("ingest"), [], 0
    engine.audio.watch(lambda: effects.append("started or stopped"))
    camera, seq = Camera(random.Random(1), 10, "q"), 0
    for step in range(400):
        now = 10.001 + step / 20
        if step % 90 < 60:
            seq += 1 + (step == 205)
            extensions = {5: b"0", IDS[rtp.TRANSPORT_CC]: (100 + seq).to_bytes(2)}
            engine.feed(rtp.build(rtp.Packet(111, 0, seq, seq, 900, extensions, b"sound")), now)
        if step == 0:
            for packet in camera.frame(True, 102):
                engine.feed(packet, now)
        if step == 365:
            engine.downs[0].on_keyframe_request()
        if not (skipping and engine.uplink.tick_if_steady(now)):
            full += now >= engine.uplink.idle_until
            engine.uplink.tick(now, 0.05)
        effects.append((len(engine.feedback), len(engine.levels)))
    return effects + engine.feedback, full


def test_steady_uplink_skips_ticks_without_delaying_anything() -> None:
    (expected, everything), (effects, full) = map(run_upkeep, (False, True))
    assert effects == expected
    assert full < everything / 2
