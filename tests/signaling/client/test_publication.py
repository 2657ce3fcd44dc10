import itertools

from hypothesis import given
from hypothesis import strategies as st

from signaling.client.assets import Asset, Frame
from signaling.client.negotiation import LEVEL_ID
from signaling.client.publication import MAX_PAYLOAD, OPUS_SILENCE, Publication, split_vp8
from signaling.wire import rtcp, rtp

SOUND = Asset(
    "audio", 48_000, 4800, 0, 0, tuple(Frame(n * 960, True, 20, bytes([n])) for n in range(5))
)
PICTURE = Asset(
    "video",
    90_000,
    90_000,
    320,
    180,
    tuple(Frame(n * 9000, n % 5 == 0, 0, bytes([n]) * 2000) for n in range(10)),
)


def play(publication: Publication, start: float, stop: float) -> list[tuple[float, rtp.Packet]]:
    """Runs a publication in virtual time and returns (time, packet) for each packet sent."""
    sent, now = [], start
    while now < stop:
        packets, again = publication.due(now)
        sent += [(now, parsed) for p in packets if (parsed := rtp.parse(p))]
        if again is None:
            break
        now = max(again, now)
    return sent


def test_looped_audio_has_continuous_timestamps() -> None:
    sent = [packet for _, packet in play(Publication(SOUND, "microphone", muted=False), 0, 0.5)]
    assert [p.payload[0] for p in sent[:7]] == [0, 1, 2, 3, 4, 0, 1]
    assert {b.timestamp - a.timestamp for a, b in itertools.pairwise(sent)} == {960}
    assert {b.seq - a.seq for a, b in itertools.pairwise(sent)} == {1}
    assert {rtp.audio_level(p, LEVEL_ID) for p in sent} == {20}


def test_video_starts_at_keyframe_from_any_offset() -> None:
    sent = play(Publication(PICTURE, "camera", muted=False), 0.27, 0.6)
    moment, first = sent[0]
    assert abs(moment - 0.5) < 0.001
    assert first.payload[4] == 5


def test_timestamps_after_unmute_reflect_elapsed_time() -> None:
    sound = Publication(SOUND, "microphone", muted=False)
    before = play(sound, 0, 0.1)
    sound.set_muted(True)
    assert sound.due(0.2) == ([], None)
    sound.set_muted(False)
    moment, first = play(sound, 1.0, 1.1)[0]
    ahead = (first.timestamp - before[0][1].timestamp) / 48_000
    assert abs(ahead - (moment - before[0][0])) < 0.021


def test_muted_microphone_sends_only_few_silence_packets() -> None:
    sent = play(Publication(SOUND, "microphone", muted=True), 0, 9)
    assert [p.payload for _, p in sent] == [OPUS_SILENCE] * 5
    assert {rtp.audio_level(p, LEVEL_ID) for _, p in sent} == {rtp.SILENT}


def test_sender_report_matches_rtp_timestamps() -> None:
    sound = Publication(SOUND, "microphone", muted=False)
    moment, packet = play(sound, 3.0, 3.1)[0]
    (report,) = rtcp.parse(sound.sender_report(moment, 0))
    assert isinstance(report, rtcp.SenderReport)
    assert abs(report.rtp - packet.timestamp) < 960
    assert report.ssrc == packet.ssrc


def test_lost_packet_is_resent_unchanged() -> None:
    sound = Publication(SOUND, "microphone", muted=False)
    packets, _ = sound.due(0)
    parsed = rtp.parse(packets[0])
    assert parsed is not None
    assert sound.resend(parsed.seq) == packets[0]
    assert sound.resend(parsed.seq + 9) is None


@given(st.integers(1, 20_000), st.integers(0, 40_000))
def test_vp8_frame_splits_into_bounded_packets_that_reassemble(size: int, picture: int) -> None:
    frame = bytes(n & 0xFF for n in range(size))
    pieces = list(split_vp8(frame, picture))
    assert b"".join(piece[4:] for piece, _ in pieces) == frame
    assert all(len(piece) <= MAX_PAYLOAD + 4 for piece, _ in pieces)
    assert [last for _, last in pieces] == [False] * (len(pieces) - 1) + [True]
    assert [bool(piece[0] & 0x10) for piece, _ in pieces] == [True] + [False] * (len(pieces) - 1)
