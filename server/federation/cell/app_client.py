"""HTTP client with which the worker asks the application to append to a session's log.

Requests are authenticated with the worker's key.
"""

import httpx

from server.base.keys import Keyring
from server.config import Config
from server.federation.protocol.models import WorkerNote
from server.http.authenticate import worker_key
from server.session.log.events import Event, to_data
from signaling.client.localhost import tls_context


class AppUnavailable(Exception):
    """The application did not accept the event; nothing was written."""


class AppClient:
    def __init__(self, config: Config, keys: Keyring) -> None:
        self.http = httpx.AsyncClient(
            base_url=config.app_url,
            headers={"authorization": f"Bearer {worker_key(keys)}"},
            timeout=15,
            trust_env=False,
            verify=tls_context(config.app_url),
        )

    async def append_event(self, session_id: str, event: Event) -> None:
        """Appends the event; when this returns it is durable. Raises AppUnavailable."""
        body = WorkerNote(session_id=session_id, type=event.TYPE, data=to_data(event))
        try:
            answer = await self.http.post(
                "/api/worker/notes",
                content=body.model_dump_json(),
                headers={"content-type": "application/json"},
            )
        except httpx.HTTPError as error:
            raise AppUnavailable(type(error).__name__) from error
        if not answer.is_success:
            raise AppUnavailable(f"status {answer.status_code}")

    async def is_healthy(self) -> bool:
        try:
            return (await self.http.get("/healthz", timeout=5)).is_success
        except httpx.HTTPError:
            return False

    async def close(self) -> None:
        await self.http.aclose()
