from signaling.client.subscriber import StreamReceiver
from signaling.wire import rtcp

MS = 1_000_000


def receiving(*numbers: int) -> StreamReceiver:
    receiver = StreamReceiver(5, 90_000)
    for at, number in enumerate(numbers):
        receiver.received_packet(number & 0xFFFF, 3000 * at, 20 * MS * at)
    return receiver


def report(receiver: StreamReceiver, now_ns: int) -> rtcp.Report:
    (read,) = rtcp.parse(rtcp.receiver_report(1, [receiver.report_block(now_ns)]))
    assert isinstance(read, rtcp.Report)
    return read


def test_missing_packet_is_nacked_every_110_ms_until_timeout() -> None:
    receiver = receiving(10, 11, 14)
    now = 40 * MS
    assert receiver.due_nacks(now) == [12, 13]
    assert receiver.due_nacks(now + 109 * MS) == []
    assert receiver.due_nacks(now + 110 * MS) == [12, 13]
    receiver.received_packet(13, 0, now + 120 * MS)
    assert receiver.due_nacks(now + 230 * MS) == [12]
    assert receiver.given_up == 0
    assert receiver.due_nacks(now + 1500 * MS) == []
    assert (receiver.given_up, receiver.waiting) == (1, False)


def test_nack_handles_sequence_number_wraparound() -> None:
    assert receiving(65534, 65538).due_nacks(MS) == [65535, 0, 1]


def test_large_sequence_gap_is_not_nacked() -> None:
    receiver = receiving(1, 2000)
    assert not receiver.waiting
    assert receiver.given_up == 1998


def test_receiver_report_gives_loss_since_last_report() -> None:
    receiver = receiving(*range(100), *range(125, 150))
    first = report(receiver, 0)
    assert (first.total_lost, first.lost) == (25, 25 * 256 // 150 / 256)
    for number in range(150, 200):
        receiver.received_packet(number, 0, 0)
    assert report(receiver, 0).lost == 0


def test_extended_highest_sequence_number_starts_at_cycle_zero() -> None:
    """Servers reject a number that starts one cycle too high."""
    assert int.from_bytes(receiving(65534, 65537).report_block(0)[8:12]) == 65537


def test_receiver_report_gives_delay_since_last_sender_report() -> None:
    receiver = receiving(1)
    receiver.sender_report(0x11112222_33334444, 1000 * MS)
    read = report(receiver, 1500 * MS)
    assert (read.last_report, read.delay) == (0x22223333, 0.5)
