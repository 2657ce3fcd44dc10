"""Revoking a permit to meet online: effects at the committee, the cell and the verdict."""

from datetime import UTC, datetime, timedelta
from pathlib import Path

import httpx

from server.config import Config
from server.store.federation import dispatch_envelopes, dispatches
from server.store.tables.accounts import sign_in
from server.store.tables.federation import dispatch
from tests.server.meeting.live.messages import stage_of
from tests.server.oversight.desk.dispatches import send
from tests.server.oversight.portal.grants import standing
from tests.support import live_session
from tests.support.convening import draft_body
from tests.support.correspondence import exchange, of_cell
from tests.support.installations import Pair, ok
from tests.support.register import CELL, first_answer, page, with_members
from tests.support.reported import delivered, expire_verdicts
from tests.support.settings import settings
from tests.support.waiting import until

NUMBER, REASON = "12-CV/ĐU", {"reason": "Đường vào bản đã thông"}
UNTIL = f"{datetime.now(UTC) + timedelta(days=90):%F}"


async def issued(pair: Pair, officer: httpx.AsyncClient) -> str:
    """Sends the cell a permit to meet online, and returns the URL that revokes it."""
    await exchange(pair[0])
    ok(await send(officer, "permit", "Đồng ý", number=NUMBER, until=UNTIL))
    await exchange(pair[0])
    return f"{CELL}/permits/{(await page(officer))['permits'][0]['id']}/revocation"


async def test_permit_revocation_reaches_cell_and_blocks_convening(pair: Pair):
    cell = "/api/cells/cell1"
    await with_members(pair[0])
    async with await pair[1].officer() as officer, await of_cell(pair[0], "deputy") as leader:
        revoke = await issued(pair, officer)
        assert (await officer.post(revoke, json={"reason": " "})).json()["code"] == "permit_reason"
        await standing(pair[1], "another", "cell")
        assert (await officer.post(revoke, json=REASON)).status_code == 403
        await standing(pair[1], "me", "none")
        ok(await officer.post(revoke, json=REASON))
        assert (await officer.post(revoke, json=REASON)).json()["code"] == "permit_revoked_already"
        assert (await page(officer))["permits"][0]["told_at"] is None

        await exchange(pair[0])
        await exchange(pair[0])
        assert (await page(officer))["permits"][0]["told_at"]
        assert "đã thu hồi văn bản" in (await leader.get("/api/me/notices")).text
        (permit,) = ok(await leader.get(f"{cell}/authorisations"))["authorisations"]
        assert permit["revoked_at"]
        by_hand = {name: permit[name] for name in ("issuer", "date", "valid_until")}
        for refused in (
            await leader.post(f"{cell}/authorisations", json={**by_hand, "number": "12 cv/đu"}),
            await send(officer, "permit", "Đồng ý lại", number=NUMBER, until=UNTIL),
        ):
            assert refused.json()["code"] == "permit_number_revoked"

        starts_at = (datetime.now(UTC) + timedelta(days=5)).isoformat()
        body = draft_body(starts_at=starts_at)
        session = f"/api/sessions/{ok(await leader.post(f'{cell}/sessions', json=body))['id']}"
        sentence = f"Cấp trên đã thu hồi văn bản cho họp trực tuyến số {NUMBER}"
        assert sentence in (await leader.post(f"{session}/convene")).json()["message"]
        ok(await send(officer, "permit", "Đồng ý", number="13-CV/ĐU", until=UNTIL))
        await exchange(pair[0])
        assert ok(await leader.get(session))["authorised"]

        stale = sign_in.update().values(stepped_up_at=None)
        await pair[1].services.database.write(lambda conn: conn.execute(stale))
        assert (await officer.post(revoke, json=REASON)).json()["code"] == "step_up_needed"


async def test_session_opened_after_known_permit_revocation_is_unlawful(pair: Pair):
    above, then = pair[1].services, datetime.now(UTC) - timedelta(days=1)
    data = {
        "receiver": "installation1",
        "cell_id": "cell1",
        "issuer": "",
        "by": "",
        "number": NUMBER,
    }
    permit = dispatch_envelopes.sign_dispatch(above.keys, then, kind="permit", until=UNTIL, **data)
    revoked = dispatch_envelopes.sign_dispatch(above.keys, then, kind="revocation", **data)
    receipt = dispatch_envelopes.sign_reply(
        pair[0].services.keys, then, revoked, kind="receipt", issuer="", by=""
    )
    await delivered(pair)
    async with await pair[1].officer() as officer:
        for envelope, tone in ((permit, "good"), (revoked, "doubt"), (receipt, "bad")):
            await above.database.write(dispatches.put, "installation1", envelope, then)
            await expire_verdicts(pair[1])
            answer = await first_answer(officer)
            about = [row for row in answer["grounds"] if row["code"].startswith("permit")]
            assert about[0]["tone"] == tone
    assert (answer["tone"], answer["grounds"][0]["code"]) == ("bad", "permit_revoked")


async def test_permit_revocation_blocks_opening_but_not_running_session(tmp_path: Path):
    async with live_session.inhabited(Config.load(settings(tmp_path))) as (
        people,
        services,
    ):
        chair, write, now = people["p01"], services.database.write, services.clock()
        cell_id = (await services.session.log.state(live_session.SESSION)).convened.cell_id
        data = {"receiver": "", "cell_id": cell_id, "issuer": "", "by": "", "number": NUMBER}
        revoked = dispatch_envelopes.sign_dispatch(services.keys, now, kind="revocation", **data)

        async def blocked() -> bool:
            blocker = (await chair.view())["next"]["blocked"] or {}
            return blocker.get("code") == "authorisation_revoked"

        await write(dispatches.put, "committee", revoked, now)
        with live_session.recorder(services):
            async with chair.live() as socket, people["p03"].live():
                await live_session.heard(socket, "snapshot")
                await stage_of(chair, "waiting")
                await until(blocked)
                early = await chair.post("commands/open", {"command_id": "too-early"})
                assert early.json()["code"] == "authorisation_revoked"
                await write(lambda conn: conn.execute(dispatch.delete()))
                await chair.give("open")
                await write(dispatches.put, "committee", revoked, now)
                await chair.give("name-secretary", person="p03")
                assert (await chair.view())["stage"] == "open"
