"""The gateway's authenticated WebSocket connections to the application."""

from websockets.asyncio import client

from server.config import Config
from server.gateway.media.messages import MAX_LINE
from signaling.client.localhost import tls_context


def connect(config: Config, path: str) -> client.connect:
    url = config.app_url.replace("http", "ws", 1) + path
    return client.connect(
        url,
        ssl=tls_context(url) if url.startswith("wss") else None,
        additional_headers={"Authorization": f"Bearer {config.gateway.service_key}"},
        max_size=MAX_LINE,
        compression=None,
        close_timeout=1,
        proxy=None,
    )
