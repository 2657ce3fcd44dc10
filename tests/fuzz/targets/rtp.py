"""RTP packets, the payload formats inside them, and the recorder that reads a stream of them."""

from dataclasses import replace

from recording.timing import MinOffset
from recording.track import TrackRecorder
from signaling.client.interface import RemoteTrack
from signaling.sfu import codecs, red
from signaling.wire import rtp
from tests.fuzz import packets

START_NS, STEP_NS = 1_795_000_000 * 10**9, 10**8
KEYFRAME = b"\x10\x10\0\0\x9d\x01\x2a\x40\x01\xb4\0picture"  # RFC 6386, section 9.1: 320 by 180


def seeds() -> list[bytes]:
    recordable = [
        rtp.build(rtp.Packet(96, 0x80, seq, seq * 3000, 10, {}, payload))
        for seq, payload in enumerate([KEYFRAME, *[b"\x10\x11\0\0picture"] * 3])
    ]
    streams = [recordable, *packets.video_streams(), *map(packets.audio_stream, (False, True))]
    return [packets.join(stream) for stream in streams]


def run(data: bytes) -> bool:
    stream = packets.split(data)[:32]
    for kind, source in (("audio", "microphone"), ("video", "camera")):
        track = RemoteTrack("TR_1", kind, source, "p01", "PA_1", "", 1, False)
        recorder = TrackRecorder(track, MinOffset(), 0, START_NS)
        for at in range(0, len(stream), 3):
            now = START_NS + at * STEP_NS
            recorder.packets_at_once([(packet, now) for packet in stream[at : at + 3]])
            recorder.tick(now)
        recorder.end("ended")
    return sum(map(_read, stream)) == len(stream)


def _read(data: bytes) -> bool:
    packet = rtp.parse(data)
    if packet is None:
        return False
    # Extension number 0 is reserved, and cannot be written.
    extensions = {number: value for number, value in packet.extensions.items() if number}
    packet = replace(packet, extensions=extensions)
    assert rtp.parse(rtp.build(packet)) == packet
    rtp.unwrap_rtx(packet, 1, 96)
    rtp.audio_level(packet, 5)
    red.unpack(packet.payload)
    for codec in ("vp8", "vp9", "h264", "av1"):
        codecs.is_keyframe(codec, packet.payload)
    return True
