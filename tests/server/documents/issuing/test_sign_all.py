"""Signing several documents at once, each exactly as it was shown to the signer."""

import asyncio
from unittest.mock import patch

from server.accounts.identity.passwords import NO_PASSWORD
from server.base.errors import Unavailable
from server.documents.signatures.queries import key_of
from server.store.accounts import accounts
from tests.server.documents.issuing.office import ISSUED, PASSWORD, people_after_report
from tests.server.documents.issuing.signing import shown_to, signs
from tests.support.installations import ok
from tests.support.waiting import until


async def test_batch_signing_refuses_changed_documents_and_resumes_after_failure(pair):
    cell = pair[0]
    chair, deputy, scribe, member = await people_after_report(pair)
    early, (minutes,) = await shown_to(chair), await shown_to(scribe)
    assert [document["name"] for document in early] == ["report", "resolution"]
    assert await shown_to(deputy) == await shown_to(member) == []
    assert (await chair.documents())["minutes"]["versions"][0]["mine_later"]
    for who, shown, secret, code in (
        (chair, [*early, minutes], PASSWORD, "sign_order"),
        (chair, early * 2, PASSWORD, "sign_twice"),
        (chair, early, "sai", "sign_password"),
        (member, early[:1], PASSWORD, "sign_no_authority"),
        (deputy, early[1:], PASSWORD, "issue_changed"),
    ):
        assert (await signs(who, shown, secret)).json()["code"] == code

    ok(await scribe("PUT", f"{ISSUED}/resolution", json={"revision": 0, "texts": {"plan": "Mới"}}))
    assert "xem lại" in (await signs(chair, early)).json()["message"]
    assert (await shown_to(chair))[0] == early[0]  # the unchanged report was not signed either

    assert ok(await signs(scribe, [minutes]))["signed"] == ["minutes"]
    assert (await signs(chair, [minutes])).json()["code"] == "issue_changed"
    shown = await shown_to(chair)
    page = (await chair("GET", f"{ISSUED}/resolution")).text

    blobs, put = cell.services.blobs, cell.services.blobs.put

    async def full_after_the_minutes(name: str, data: bytes) -> None:
        if not (await chair.documents())["minutes"]["versions"][0]["mine"]:
            raise Unavailable("issued_missing")
        await put(name, data)

    with patch.object(blobs, "put", full_after_the_minutes):
        stopped = ok(await signs(chair, shown))
    assert stopped["signed"] == ["minutes"]
    assert stopped["failure"].startswith("Báo cáo: ")
    assert await shown_to(chair) == shown[1:]

    done = ok(await signs(chair, shown[1:]))
    assert (done["signed"], done["failure"]) == (["report", "resolution"], "")
    assert done["listing"]["due_at"] is None
    assert (await member("GET", f"{ISSUED}/resolution/1.html")).text == page


async def test_batch_is_finished_after_the_signer_disconnects(pair):
    chair = (await people_after_report(pair))[0]
    shown = await shown_to(chair)
    blobs, put = pair[0].services.blobs, pair[0].services.blobs.put
    begun, gone = asyncio.Event(), asyncio.Event()

    async def held(name: str, data: bytes) -> None:
        begun.set()
        await gone.wait()
        await put(name, data)

    async def all_signed() -> bool:
        return not await shown_to(chair)

    with patch.object(blobs, "put", held):
        request = asyncio.create_task(signs(chair, shown))
        await begun.wait()
        request.cancel()
        await asyncio.wait([request])
        meanwhile = await shown_to(chair)
        gone.set()
    assert meanwhile == shown
    await until(all_signed)
    assert not (await chair.documents())["resolution"]["versions"][0]["waits_for"]


async def test_only_a_member_without_a_password_signs_without_one(pair):
    _, _, scribe, _ = await people_after_report(pair)
    database = pair[0].services.database
    shown = await shown_to(scribe)
    assert (await signs(scribe, shown, "")).json()["code"] == "sign_password"
    await database.write(accounts.set_password, "p03", NO_PASSWORD)
    assert ok(await signs(scribe, shown, ""))["signed"] == ["minutes"]
    assert await database.read(key_of, "p03") is None
