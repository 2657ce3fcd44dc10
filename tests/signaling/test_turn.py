import base64
import hashlib
import hmac

import pytest

from signaling import turn
from signaling.config import MediaConfig
from signaling.errors import LocalError

SECRET = "a-secret-for-tests-of-32-bytes-or-more"
URLS = ("turn:relay.example:3478?transport=udp", "turns:relay.example:443?transport=tcp")


def test_turn_credential_is_hmac_of_expiry_and_identity() -> None:
    (server,) = turn.turn_servers(URLS, "shared", "lan", 1000.7)
    assert list(server.urls) == list(URLS)
    assert server.username == f"{1000 + turn.LIFETIME}:lan"
    digest = hmac.new(b"shared", server.username.encode(), hashlib.sha1).digest()
    assert base64.b64decode(server.credential) == digest


def test_server_list_is_empty_without_turn_urls() -> None:
    assert turn.turn_servers((), "", "lan", 0) == []


def test_turn_config_requires_secret_and_turn_scheme() -> None:
    env = {"LIVEKIT_API_KEY": "k", "LIVEKIT_API_SECRET": SECRET}
    config = MediaConfig.from_env(
        env | {"CHIBO_MEDIA_TURN_URLS": ", ".join(URLS), "CHIBO_MEDIA_TURN_SECRET": "shared-secret"}
    )
    assert config.turn_urls == URLS
    assert "shared-secret" not in repr(config)
    with pytest.raises(LocalError, match="TURN_SECRET"):
        MediaConfig.from_env(env | {"CHIBO_MEDIA_TURN_URLS": URLS[0]})
    with pytest.raises(LocalError, match="http://relay"):
        MediaConfig.from_env(
            env
            | {
                "CHIBO_MEDIA_TURN_URLS": "http://relay.example",
                "CHIBO_MEDIA_TURN_SECRET": "shared-secret",
            }
        )
