"""Long polling: holds the request of a service process while the installation is idle."""

from collections.abc import Callable
from typing import Any

from starlette.requests import Request

from server.http.call import Call
from server.meeting.live.service import session_service

# The step is shorter than RECORDER_SILENCE, and the whole wait shorter than the clients' timeouts.
STEPS = 4
STEP_SECONDS = 3.0


async def hold_while_idle(
    call: Call[Any], still_connected: Callable[[], None] | None = None
) -> None:
    """With `?wait=1`, waits until a session begins, the client leaves, or the time is up.

    `still_connected` is called after each step that the client has waited.
    """
    if call.request.query_params.get("wait") != "1":
        return
    assert isinstance(call.request, Request)
    hub = session_service(call.services).hub
    for _ in range(STEPS):
        await hub.wait_while_idle(STEP_SECONDS)
        if await call.request.is_disconnected():
            return
        if still_connected:
            still_connected()
        if not hub.idle:
            return
