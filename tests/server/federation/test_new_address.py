"""A cell that returns at a new address tells its committee, whose administrator decides."""

from datetime import UTC, datetime

import pytest

from server.config import Config
from server.ops.condition import evaluate_alarms
from server.ops.monitoring.health_checks import check_health
from tests.support.installations import Installation, Pair, ok, send_once, signed_post
from tests.support.peers import cell_side, committee, pair

__all__ = ["cell_side", "committee", "pair"]
NEW = "https://chibo.example.vn"
PEER = "/api/admin/peers/installation1"


async def move(cell: Installation, url: str) -> None:
    await cell.stop()
    cell.config = Config.load(cell.env | {"CHIBO_PUBLIC_URL": url})
    await cell.start()
    await send_once(cell.services, "address")


async def addresses(above: Installation) -> tuple[str, str | None, bool]:
    """Returns the cell's address in use, its proposed one, and whether the alarm stands."""
    async with await above.officer("administrator") as administrator:
        (peer,) = ok(await administrator.get("/api/admin/peers"))["peers"]
    now = datetime.now(UTC)
    health = await check_health(above.services, above.services.probes, now)
    alarmed = "peer_moved" in {alarm.code for alarm in evaluate_alarms(health, now)}
    return peer["url"], peer["proposed_url"], alarmed


async def test_new_address_is_used_only_once_it_is_confirmed(pair: Pair) -> None:
    cell, above = pair
    old = cell.url
    await send_once(cell.services, "address")
    assert await addresses(above) == (old, None, False)
    await move(cell, NEW)
    assert await addresses(above) == (old, NEW, True)
    async with await above.officer("administrator") as administrator:
        ok(await administrator.post(f"{PEER}/address", json={"url": NEW}))
    await send_once(cell.services, "address")
    assert await addresses(above) == (NEW, None, False)


@pytest.mark.logs("peers.refuse_address")
async def test_refused_address_is_not_proposed_again(pair: Pair) -> None:
    cell, above = pair
    old = cell.url
    await move(cell, NEW)
    async with await above.officer("administrator") as administrator:
        ok(await administrator.post(f"{PEER}/address/refuse", json={"url": NEW}))
    await send_once(cell.services, "address")
    assert await addresses(above) == (old, None, False)


@pytest.mark.parametrize("answer", ["address", "address/refuse"])
async def test_answer_on_an_outdated_page_leaves_the_newer_address_waiting(pair: Pair, answer):
    cell, above = pair
    mistyped = "https://chibi.example.vn"
    await move(cell, mistyped)
    await move(cell, NEW)
    async with await above.officer("administrator") as administrator:
        ok(await administrator.post(f"{PEER}/{answer}", json={"url": mistyped}))
    assert (await addresses(above))[1:] == (NEW, True)


async def test_alarm_ends_when_the_cell_returns_to_its_address(pair: Pair) -> None:
    cell, above = pair
    old = cell.url
    await move(cell, NEW)
    await move(cell, old)
    assert await addresses(above) == (old, None, False)


@pytest.mark.parametrize("url", ["http://chibo.example.vn", "https://a.example/path", "x", ""])
async def test_unusable_address_is_refused(pair: Pair, url: str) -> None:
    cell, above = pair
    body = f'{{"url": "{url}"}}'.encode()
    assert (await signed_post(cell, above, "/api/peer/address", body)).status_code == 400
    assert await addresses(above) == (cell.url, None, False)
