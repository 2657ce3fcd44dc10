"""Tests access to the engine's metrics, which reveal who is in session and when."""

import httpx
import pytest

from signaling.app import create_app
from signaling.config import MediaConfig
from signaling.tokens import may_read_metrics, worker_key
from tests.interop.engine_rig import running_engine

SECRET = "a-secret-for-tests-of-32-bytes-or-more"
TOKEN = "m" * 40
UNSET = MediaConfig(api_key="key", api_secret=SECRET)
GUARDED = MediaConfig(api_key="key", api_secret=SECRET, metrics_token=TOKEN)


@pytest.mark.parametrize(
    ("config", "authorization", "allowed"),
    [
        (UNSET, "", False),
        (UNSET, "Bearer ", False),
        (UNSET, f"Bearer {worker_key(GUARDED)}x", False),
        (GUARDED, "", False),
        (GUARDED, f"Bearer {TOKEN}", True),
        (GUARDED, f"Basic {TOKEN}", False),
        (GUARDED, "Bearer ü", False),
        (GUARDED, f"Bearer {worker_key(GUARDED)}", True),
    ],
)
def test_metrics_need_a_token(config: MediaConfig, authorization: str, allowed: bool) -> None:
    assert may_read_metrics(config, {"authorization": authorization}) is allowed


def test_metrics_token_is_configurable_and_hidden_in_repr() -> None:
    env = {"LIVEKIT_API_KEY": "key", "LIVEKIT_API_SECRET": SECRET, "CHIBO_METRICS_TOKEN": TOKEN}
    config = MediaConfig.from_env(env)
    assert config.metrics_token == TOKEN
    assert TOKEN not in repr(config)


async def test_single_process_engine_serves_metrics_only_with_the_token() -> None:
    app = create_app(GUARDED)
    for headers, status in (({"Authorization": f"Bearer {TOKEN}"}, 200), ({}, 401)):
        transport = httpx.ASGITransport(app, client=("127.0.0.1", 50000))
        async with httpx.AsyncClient(transport=transport, base_url="http://media") as http:
            answer = await http.get("/metrics", headers=headers)
        assert answer.status_code == status
        assert ("chibo_media_rooms" in answer.text) is (status == 200)


@pytest.mark.slow
@pytest.mark.parametrize("workers", ["1", "2"])
def test_configured_metrics_token_is_required_even_on_loopback(workers: str) -> None:
    with running_engine(CHIBO_METRICS_TOKEN=TOKEN, CHIBO_MEDIA_WORKERS=workers) as engine:
        assert httpx.get(engine.http + "/metrics").status_code == 401
        token = {"Authorization": f"Bearer {TOKEN}"}
        page = httpx.get(engine.http + "/metrics", headers=token)
        assert page.status_code == 200
        assert "chibo_media_rooms" in page.text
