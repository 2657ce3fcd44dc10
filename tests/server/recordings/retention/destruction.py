"""The steps by which a recording is lawfully destroyed."""

import httpx

from server.recordings.retention.destruction import RecordingDestroyer
from server.recordings.retention.rules import FOR_TERM
from tests.support.installations import Installation, Pair, ok, review, send_once
from tests.support.retention import peer_client

SEALED = b"age-encryption.org"


async def accepted(pair: Pair) -> None:
    async with await pair[1].officer() as officer:
        ok(await review(officer, True))
    await send_once(pair[0].services, "review")


async def without_term(side: Installation) -> None:
    await ruled(side, "false", FOR_TERM)


async def ruled(side: Installation, value: str, *rules: str) -> None:
    day = f"{side.services.clock():%Y-%m-%d}"
    decided = {"settings": [{"key": key, "value": value} for key in rules], "effective_from": day}
    document = {"issuer": "Đảng ủy xã Thử", "number": "12-QĐ/ĐU", "date": day}
    async with await side.officer("administrator") as administrator:
        ok(await administrator.post("/api/admin/rulings", json=decided | document))


async def do(who: httpx.AsyncClient, base: str, act: str) -> str:
    """Performs a retention action and returns the new state or the error code."""
    answer = (await who.post(f"{base}/keeping", json={"act": act, "reason": "Theo 12-QĐ"})).json()
    return answer.get("state") or answer["code"]


async def seconded(side: Installation) -> None:
    async with await side.officer("administrator") as administrator:
        [listed] = ok(await administrator.get("/api/admin/recordings"))["recordings"]
        path = f"/api/admin/recordings/{listed['session_id']}"
        ok(await administrator.post(path, json={"act": "approve"}))


async def worked(side: Installation, who: httpx.AsyncClient, base: str) -> str:
    """Runs one step of the destruction job and returns the retention status text."""
    async with peer_client(side) as client:
        await RecordingDestroyer(side.services, client).step()
    return " ".join(ok(await who.get(f"{base}/keeping"))["sentences"])
