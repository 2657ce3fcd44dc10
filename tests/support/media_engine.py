"""The media engine for tests and benches: its command, its settings, and tokens for it."""

import os
import sys

from livekit import api

from tests.support.settings import METRICS_TOKEN

KEY, SECRET = "testkey", "a-secret-for-tests-of-32-bytes-or-more"
COMMAND = (
    sys.executable,
    "-c",
    "import os; from signaling.config import MediaConfig; from signaling.endpoint import run; "
    "run(MediaConfig.from_env(os.environ))",
)


def settings(port: int, **more: str) -> dict[str, str]:
    """Returns the environment for an engine that signals on `port` and picks its media ports.

    It has one worker unless CHIBO_MEDIA_WORKERS is set.
    """
    return {
        "LIVEKIT_API_KEY": KEY,
        "LIVEKIT_API_SECRET": SECRET,
        "CHIBO_METRICS_TOKEN": METRICS_TOKEN,
        "CHIBO_MEDIA_PORT": str(port),
        "CHIBO_MEDIA_WORKERS": os.environ.get("CHIBO_MEDIA_WORKERS", "1"),
        "CHIBO_MEDIA_UDP_PORT": "0",
        "CHIBO_MEDIA_TCP_PORT": "0",
        **more,
    }


def token(identity: str, room: str, name: str = "", **grants: object) -> str:
    """Returns a token for joining `room`; `grants` are fields of LiveKit's VideoGrants."""
    video = api.VideoGrants(room_join=True, room=room)
    for key, value in grants.items():
        setattr(video, key, value)
    access = api.AccessToken(KEY, SECRET).with_identity(identity).with_name(name or identity)
    return access.with_grants(video).to_jwt()
