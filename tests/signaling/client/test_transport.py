"""Tests the client's error when no media connection can be established."""

import pytest

from signaling.client import transport
from signaling.client.errors import ConnectionLost


@pytest.mark.parametrize(
    ("has_path", "reason"), [(False, "no media path"), (True, "no DTLS answer")]
)
async def test_dtls_timeout_is_distinguished_from_ice_failure(
    has_path: bool, reason: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(transport, "CONNECT_WITHIN", 0.05)
    client = transport.MediaTransport(
        "127.0.0.1",
        controlling=True,
        on_rtp=lambda data, arrival: None,
        on_rtcp=lambda data, arrival: None,
        on_lost=lambda why: None,
    )
    if has_path:
        client._path_selected.set()
    with pytest.raises(ConnectionLost, match=reason):
        await client.connect([("sha-256", "00")], dtls_client=True)
    await client.close()
