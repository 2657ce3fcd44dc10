"""The checklist's pairing step waits for both administrators."""

import httpx
import pytest

from server.store.federation.outbox import end_backoff
from tests.support.installations import Installation, confirm, ok, send_once


async def pairing_step(administrator: httpx.AsyncClient) -> tuple[bool, bool]:
    """Returns whether the step is done, and whether it names a peer that it waits for."""
    state = ok(await administrator.get("/api/admin/first-steps"))["state"]
    return state["is_paired"], bool(state["awaited_peer"])


@pytest.mark.parametrize("cell_is_first", [True, False])
async def test_pairing_is_done_only_when_both_sides_have_confirmed(
    cell_side: Installation, committee: Installation, cell_is_first: bool
) -> None:
    below = await cell_side.officer("administrator")
    above = await committee.officer("administrator")

    async def confirm_and_send(administrator: httpx.AsyncClient) -> None:
        [peer] = ok(await administrator.get("/api/admin/peers"))["peers"]
        ok(await confirm(administrator, peer))
        [upper] = ok(await below.get("/api/admin/peers"))["peers"]
        services = cell_side.services
        await services.database.write(end_backoff, upper["id"], services.clock())
        await send_once(services, "formats")

    async with below, above:
        code = ok(await above.post("/api/admin/peers/code"))["code"]
        ok(await below.post("/api/admin/peers", json={"url": committee.url, "code": code}))
        first, second = (below, above) if cell_is_first else (above, below)

        await confirm_and_send(first)
        assert await pairing_step(first) == (False, True)
        assert await pairing_step(second) == (False, False)

        await confirm_and_send(second)
        assert await pairing_step(first) == await pairing_step(second) == (True, False)
