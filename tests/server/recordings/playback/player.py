"""Reads what the player's routes show and serve."""

import httpx

from tests.support.desk import Desk
from tests.support.recorded import SESSION

PATH = "/api/sessions/{session_id}/recording"


async def shown(desk: Desk):  # type: ignore[no-untyped-def]
    return await desk("GET", PATH, session_id=SESSION)


async def served(desk: Desk, file: str, **headers: str):  # type: ignore[no-untyped-def]
    """Requests a recording file as a browser would, and returns the response."""
    response = await desk("GET", PATH + "/{file}", session_id=SESSION, file=file)
    transport = httpx.ASGITransport(app=response)
    async with httpx.AsyncClient(transport=transport, base_url="http://test") as client:
        return await client.get("/", headers=headers)
