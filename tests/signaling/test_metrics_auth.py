"""Tests access to the engine's metrics, which reveal who is in session and when."""

import httpx
import pytest

from signaling.app import create_app
from signaling.client.localhost import local_address
from signaling.config import MediaConfig
from signaling.tokens import may_read_metrics, worker_key
from tests.interop.engine_rig import running_engine

SECRET = "a-secret-for-tests-of-32-bytes-or-more"
TOKEN = "m" * 40
OPEN = MediaConfig(api_key="key", api_secret=SECRET)
GUARDED = MediaConfig(api_key="key", api_secret=SECRET, metrics_token=TOKEN)


@pytest.mark.parametrize(
    ("config", "headers", "address", "allowed"),
    [
        (OPEN, {}, "127.0.0.1", True),
        (OPEN, {}, "::1", True),
        (OPEN, {}, "::ffff:127.0.0.1", True),
        (OPEN, {}, "192.0.2.7", False),
        (OPEN, {}, "::ffff:192.0.2.7", False),
        (OPEN, {}, "", False),  # TLS was ended here
        (OPEN, {"authorization": "Bearer "}, "192.0.2.7", False),
        (OPEN, {"x-forwarded-for": "192.0.2.7"}, "127.0.0.1", False),
        (OPEN, {"forwarded": "for=192.0.2.7"}, "127.0.0.1", False),
        (GUARDED, {}, "127.0.0.1", False),
        (GUARDED, {"authorization": f"Bearer {TOKEN}"}, "192.0.2.7", True),
        (GUARDED, {"authorization": f"Basic {TOKEN}"}, "192.0.2.7", False),
        (GUARDED, {"authorization": "Bearer ü"}, "192.0.2.7", False),
        (GUARDED, {"authorization": f"Bearer {worker_key(GUARDED)}"}, "", True),
        (OPEN, {"authorization": f"Bearer {worker_key(GUARDED)}x"}, "", False),
    ],
)
def test_metrics_need_token_or_direct_loopback_request(
    config: MediaConfig, headers: dict[str, str], address: str, allowed: bool
) -> None:
    assert may_read_metrics(config, headers, address) is allowed


def test_metrics_token_is_configurable_and_hidden_in_repr() -> None:
    env = {"LIVEKIT_API_KEY": "key", "LIVEKIT_API_SECRET": SECRET, "CHIBO_METRICS_TOKEN": TOKEN}
    config = MediaConfig.from_env(env)
    assert config.metrics_token == TOKEN
    assert TOKEN not in repr(config)


async def test_single_process_engine_serves_metrics_to_loopback_only() -> None:
    app = create_app(OPEN)
    for address, status in (("127.0.0.1", 200), ("192.0.2.7", 401)):
        transport = httpx.ASGITransport(app, client=(address, 50000))
        async with httpx.AsyncClient(transport=transport, base_url="http://media") as http:
            answer = await http.get("/metrics")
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


@pytest.mark.slow
def test_multi_worker_engine_serves_metrics_to_loopback_only() -> None:
    """A request to this machine's network address counts as coming from outside."""
    if (outward := local_address()) == "127.0.0.1":
        pytest.skip("this machine has no network")
    with running_engine(CHIBO_MEDIA_WORKERS="2", CHIBO_MEDIA_HOST="0.0.0.0") as engine:
        port = engine.http.rpartition(":")[2]
        near = httpx.get(f"http://127.0.0.1:{port}/metrics")
        far = httpx.get(f"http://{outward}:{port}/metrics")
    assert (near.status_code, far.status_code) == (200, 401)
    assert "chibo_media_rooms" in near.text
    assert "chibo_media" not in far.text
