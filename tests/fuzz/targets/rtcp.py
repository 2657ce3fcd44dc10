"""RTCP packets, and the bandwidth estimation and retransmission that they drive."""

import os
from itertools import count

from signaling.sfu.downlink import Downlink
from signaling.sfu.media_path import SETTING
from signaling.sfu.tracks import UpTrack
from signaling.sfu.uplink import Source, Uplink
from signaling.wire import rtcp, rtp
from tests.fuzz import packets

SSRC = 5000


def seeds() -> list[bytes]:
    feedback = packets.feedback(SSRC)
    return [*feedback, b"".join(feedback), packets.join(feedback)]


def run(data: bytes) -> bool:
    os.environ[SETTING] = "0"
    sent: list[bytes] = []
    camera = UpTrack("TR_v", "video", "vp8", "", 90000, [])
    uplink, downlink = Uplink(1, sent.append), Downlink(sent.append, sent.append)
    uplink.configure([Source("v", camera, 96, None, [10])], {})
    downlink._fresh_ssrc = count(SSRC).__next__
    downlink.add(camera, ((320, 180),))
    downlink.bind("TR_v", 96, {rtp.TRANSPORT_CC: 3}, rtx=97)
    downlink.begin(0.05, 10.0)
    items: list[rtcp.Item] = []
    for step, compound in enumerate([b"", *packets.split(data)[:16]]):
        now = 10 + step * 0.3
        for seq in (2 * step, 2 * step + 1):
            uplink.on_rtp(rtp.build(rtp.Packet(96, 0x80, seq, seq, 10, {}, b"\x10\0key")), now)
        items = rtcp.parse(compound)
        for item in items:
            if isinstance(item, rtcp.SenderReport):
                uplink.on_sender_report(item, now)
            else:
                downlink.on_rtcp(item, now)
        uplink.tick(now, 0.05)
        camera.update(now)
        downlink.tick(now)
    return bool(items) and any(packet.endswith(b"key") for packet in sent)
