"""DTLS 1.2 handshake flights: splitting into datagrams and early retransmission. Pure.

OpenSSL waits a second before it repeats what may be lost (RFC 6347 §4.2.4.1), which is most of the
time that joining may take. A copy of the same bytes is to the receiver what a network that doubles
packets would bring: if it has the first one, its replay window drops the second.
"""

CHANGE_CIPHER = 20  # these three are content types, RFC 5246 §6.2.1
HANDSHAKE = 22
APPLICATION = 23
OPENING = (b"\x01", b"\x02", b"\x03")  # client, server hello, its verification: RFC 6347 §4.3.2
RECORD_HEADER = 13  # bytes before the handshake type
MAX_DATAGRAM = 1200  # bytes; tunnels and relays take them whole

# Seconds after sending; a link with a shorter round trip has answered before the first.
RESEND_DELAYS = (0.05, 0.15, 0.35)
# For the last flight. Media follows it at once and is useless without it, and a server expects no
# answer that would reveal its loss.
FINAL_RESEND_DELAYS = (0.0, 0.02, 0.06, 0.15)


def datagrams(flight: bytes) -> list[bytes]:
    """Packs a flight's DTLS records into datagrams, never splitting a record."""
    packed = []
    start = at = 0
    while at < len(flight):
        end = at + RECORD_HEADER + int.from_bytes(flight[at + 11 : at + RECORD_HEADER])
        if at > start and end - start > MAX_DATAGRAM:
            packed.append(flight[start:at])
            start = at
        at = end
    packed.append(flight[start:])
    return packed


def resend_delays(flight: bytes) -> tuple[float, ...]:
    """Returns the delays in seconds after which an unanswered DTLS flight is resent."""
    if finishes(flight):
        return FINAL_RESEND_DELAYS
    return RESEND_DELAYS if flight[0] == HANDSHAKE else ()


def finishes(flight: bytes) -> bool:
    """Returns whether a DTLS flight is its sender's last, judged by its first record."""
    if flight[0] == CHANGE_CIPHER:
        return True
    kind = flight[RECORD_HEADER : RECORD_HEADER + 1]
    return flight[0] == HANDSHAKE and kind not in OPENING


def completes(datagram: bytes) -> bool:
    """Returns whether a datagram shows that the peer has its keys, so resending can stop."""
    return datagram[0] in (CHANGE_CIPHER, APPLICATION)
