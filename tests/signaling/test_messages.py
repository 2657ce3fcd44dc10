import base64
import gzip
from dataclasses import replace

import pytest
from livekit.protocol.rtc import JoinRequest, SessionDescription, WrappedJoinRequest

from signaling.errors import MalformedMessage
from signaling.messages import MAX_JOIN_REQUEST, decode, join_parameters, new_id


def wrapped(body: bytes, compressed: bool) -> str:
    message = WrappedJoinRequest(
        compression=WrappedJoinRequest.GZIP if compressed else WrappedJoinRequest.NONE,
        join_request=gzip.compress(body) if compressed else body,
    )
    return base64.urlsafe_b64encode(message.SerializeToString()).decode().rstrip("=")


@pytest.mark.parametrize("compressed", [True, False])
def test_join_parameters_extract_offer_from_plain_or_gzipped_join_request(compressed: bool) -> None:
    request = JoinRequest(publisher_offer=SessionDescription(type="offer", sdp="v=0", id=3))
    request.connection_settings.auto_subscribe = True
    query = {"join_request": wrapped(request.SerializeToString(), compressed)}
    parameters = join_parameters(query, single=True)
    assert parameters.single
    assert parameters.auto_subscribe
    assert not parameters.reconnect
    assert parameters.offer is not None
    assert parameters.offer.id == 3


def test_dual_connection_mode_reads_plain_query_parameters() -> None:
    query = {"auto_subscribe": "0", "reconnect": "1", "sid": "PA_x"}
    parameters = join_parameters(query, single=False)
    assert not parameters.single
    assert not parameters.auto_subscribe
    assert (parameters.reconnect, parameters.participant_sid) == (True, "PA_x")


@pytest.mark.parametrize(
    "text",
    [
        "ü",
        "A",
        "x" * 100_000,
        wrapped(b"\xff\xff\xff", False),
        wrapped(b"\0" * (MAX_JOIN_REQUEST + 1), True),
        base64.urlsafe_b64encode(
            WrappedJoinRequest(
                compression=WrappedJoinRequest.GZIP, join_request=b"not gzip"
            ).SerializeToString()
        ).decode(),
    ],
)
def test_invalid_join_request_raises_malformed_message(text: str) -> None:
    with pytest.raises(MalformedMessage):
        join_parameters({"join_request": text}, single=True)


def test_undecodable_signal_bytes_raise_malformed_message() -> None:
    with pytest.raises(MalformedMessage):
        decode(b"\xff\xff\xff\xff")


def test_new_id_is_unique_and_starts_with_given_prefix() -> None:
    assert new_id("PA").startswith("PA_")
    assert new_id("PA") != new_id("PA")


@pytest.mark.parametrize(
    ("agent", "known"),
    [
        ("Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 Chrome/156.0.0.0 Safari/537.36", True),
        ("Mozilla/5.0 (Linux; Android 10) HeadlessChrome/120.0.0.0 Mobile", True),
        ("Mozilla/5.0 (Linux; Android 5.1) Chrome/95.0.4638.74 Mobile", False),
        ("Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0", False),
        ("Mozilla/5.0 (iPhone) AppleWebKit/605.1.15 CriOS/156.0.0.0 Mobile Safari/604.1", False),
        ("Chrome/" + "9" * 5000, False),
        ("", False),
    ],
)
def test_only_recent_chrome_is_known_to_support_gcm(agent: str, known: bool) -> None:
    assert replace(join_parameters({}, single=True), agent=agent).knows_gcm is known
