"""Early retransmission of DTLS handshake flights."""

import pytest

from signaling import flights


def record(content: int, kind: int = 0) -> bytes:
    return bytes((content,)) + bytes(12) + bytes((kind,)) + bytes(40)


@pytest.mark.parametrize("hello", [1, 2, 3])
def test_dtls_hello_is_resent_only_after_delay(hello: int) -> None:
    times = flights.resend_delays(record(flights.HANDSHAKE, hello))
    assert min(times) >= 0.05
    assert not flights.finishes(record(flights.HANDSHAKE, hello))


@pytest.mark.parametrize("last", [record(flights.CHANGE_CIPHER), record(flights.HANDSHAKE, 11)])
def test_final_handshake_flight_is_duplicated_immediately(last: bytes) -> None:
    assert flights.finishes(last)
    assert flights.resend_delays(last)[0] == 0.0


def test_dtls_alerts_and_application_data_are_not_resent() -> None:
    for content in (21, flights.APPLICATION):
        assert flights.resend_delays(record(content)) == ()
    assert flights.resend_delays(bytes((flights.HANDSHAKE,)))  # cut short: no more than a copy


def test_peers_cipher_change_or_data_ends_handshake_resends() -> None:
    assert flights.completes(record(flights.APPLICATION))
    assert flights.completes(record(flights.CHANGE_CIPHER))
    assert not flights.completes(record(flights.HANDSHAKE, 11))


def test_dtls_flight_is_split_only_at_record_boundaries() -> None:
    def sized(size: int) -> bytes:
        return record(flights.HANDSHAKE, 1)[:11] + size.to_bytes(2) + bytes(size)

    assert flights.datagrams(sized(200)) == [sized(200)]
    assert flights.datagrams(sized(2000)) == [sized(2000)]  # nothing else can be done with it
    flight = [sized(size) for size in (600, 560, 700, 3000, 5)]
    whole = [flight[0] + flight[1], *flight[2:]]
    assert flights.datagrams(b"".join(flight)) == whole
    assert flights.datagrams(b"".join(flight)[:-1])[-1] == flight[-1][:-1]
