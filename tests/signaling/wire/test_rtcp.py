from aiortc import rtp as reference
from hypothesis import given
from hypothesis import strategies as st

from signaling.wire import rtcp


def test_reference_implementation_parses_our_rtcp() -> None:
    data = (
        rtcp.sender_report(1, 2**40 + 5, 6, 7, 8)
        + rtcp.receiver_report(1, [rtcp.report_block(9, 0.25, -3, 70000, 5, 4, 1.5)])
        + rtcp.nack(1, 2, [5, 6, 22, 30])
        + rtcp.pli(1, 2)
        + rtcp.remb(1, 1_234_567, [4])
    )
    sr, rr, nack, pli, remb = reference.RtcpPacket.parse(data)
    assert isinstance(sr, reference.RtcpSrPacket)
    assert sr.sender_info.ntp_timestamp == 2**40 + 5
    assert isinstance(rr, reference.RtcpRrPacket)
    report = rr.reports[0]
    assert (report.ssrc, report.fraction_lost, report.packets_lost) == (9, 64, -3)
    assert report.dlsr == 98304
    assert isinstance(nack, reference.RtcpRtpfbPacket)
    assert nack.lost == [5, 6, 22, 30]
    assert isinstance(pli, reference.RtcpPsfbPacket)
    assert pli.media_ssrc == 2
    bitrate, ssrcs = reference.unpack_remb_fci(remb.fci)
    assert abs(bitrate - 1_234_567) < 10
    assert ssrcs == [4]


def test_rtcp_from_reference_implementation_is_parsed() -> None:
    nack = reference.RtcpRtpfbPacket(fmt=1, ssrc=1, media_ssrc=2, lost=[7, 8, 20, 50])
    fir = bytes(rtcp._packet(rtcp.FIR, rtcp.PSFB, b"\0" * 8 + b"\0\0\0\x05\x01\0\0\0"))
    items = list(rtcp.parse(bytes(nack) + fir))
    assert isinstance(items[0], rtcp.Nack)
    assert set(items[0].seqs) == {7, 8, 20, 50}
    assert items[1] == rtcp.KeyframeRequest(5)


@given(st.lists(st.integers(0, 3000), unique=True, min_size=1, max_size=60), st.integers(0, 65535))
def test_nack_round_trips(offsets: list[int], base: int) -> None:
    seqs = [(base + offset) & 0xFFFF for offset in sorted(offsets)]
    (item,) = rtcp.parse(rtcp.nack(1, 2, seqs))
    assert isinstance(item, rtcp.Nack)
    assert list(item.seqs) == seqs


@given(st.integers(1, 2**40))
def test_bitrate_estimate_round_trips(bitrate: int) -> None:
    (item,) = rtcp.parse(rtcp.remb(1, bitrate, [2]))
    assert isinstance(item, rtcp.Estimate)
    assert abs(item.bitrate - bitrate) <= bitrate / 100_000


def test_sender_report_is_parsed_and_source_description_skipped() -> None:
    ntp = rtcp.ntp_from_ns(1_700_000_000_500_000_000)
    packet = rtcp.sender_report(5, ntp, 90_000, 3, 400) + rtcp.source_description(5, "abc")
    assert rtcp.parse(packet) == [rtcp.SenderReport(5, ntp, 90_000)]
    assert len(packet) % 4 == 0


def test_truncated_compound_packet_yields_complete_parts() -> None:
    packet = rtcp.pli(1, 2) + rtcp.nack(1, 2, [3])[:-1]
    assert rtcp.parse(packet) == [rtcp.KeyframeRequest(2)]


def test_ntp_time_round_trips_within_one_nanosecond() -> None:
    for ns in (0, 1_795_363_418_221_000_123, 999_999_999):
        assert abs(rtcp.ns_from_ntp(rtcp.ntp_from_ns(ns)) - ns) <= 1


@given(st.binary(max_size=200))
def test_parsing_arbitrary_bytes_never_raises(data: bytes) -> None:
    list(rtcp.parse(data))
    for kind in (200, 201, 205, 206):
        list(rtcp.parse(bytes((0x81, kind)) + data))
