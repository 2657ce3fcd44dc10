"""The settings that every installation of the tests shares."""

from pathlib import Path

from tests.support.ports import free_port

SERVICE_KEY = "r" * 40
GATEWAY_KEY = "g" * 40
GATEWAY_ON = {"CHIBO_SIP": "on", "CHIBO_SIP_SERVICE_KEY": GATEWAY_KEY}
METRICS_TOKEN = "m" * 40
SCRAPER = {"Authorization": f"Bearer {METRICS_TOKEN}"}
SECRETS = {
    "LIVEKIT_API_KEY": "key",
    "LIVEKIT_API_SECRET": "s" * 40,
    "CHIBO_SERVICE_KEY": SERVICE_KEY,
}


def settings(folder: Path, database_url: str = "", **more: str) -> dict[str, str]:
    """Returns the environment of an installation in `folder` with no reachable media engine."""
    env = {"CHIBO_DATA": str(folder), "LIVEKIT_INTERNAL_URL": f"http://127.0.0.1:{free_port()}"}
    env["CHIBO_METRICS_TOKEN"] = METRICS_TOKEN
    return SECRETS | env | ({"CHIBO_DATABASE_URL": database_url} if database_url else {}) | more
