"""An officer attends as a guest: admitted by the chair, visible, and outside the quorum."""

from datetime import timedelta

import httpx
import pytest
from sqlalchemy import delete

from server.meeting.live.media import AuthorisedDevices, may_join_media_room
from server.meeting.live.service import session_service
from server.session.law import guests
from server.session.log import events
from server.store.tables.accounts import audit
from server.store.tables.meeting import guest_link
from server.store.tables.ops import job_lease
from tests.server.oversight.portal.grants import standing
from tests.support.correspondence import exchange, of_cell
from tests.support.countersigning import say, told
from tests.support.evidence import faults
from tests.support.installations import SESSION, Pair, meeting_of, ok
from tests.support.meeting import at_vote


def test_guest_joins_media_only_while_admitted_and_visibly_listed() -> None:
    m, known = at_vote(), AuthorisedDevices(frozenset(), {}, frozenset("g"))
    quorum = m.view("p04").quorum
    m.append([events.GuestAsked("g", "Hà Thị Mến", "Đảng ủy xã Thử", "d")], events.SYSTEM)
    assert not may_join_media_room(m.state, "g.", known)
    m.refused("p04", "answer-guest", guest="g", admitted=True)
    for wanted in (True, False):
        view = m.give("p01", "answer-guest", guest="g", admitted=wanted).view("p04")
        m.append(guests.enter(m.state, "g"), events.SYSTEM)
        identity = f"g.{m.state.guests['g'].admission}"
        assert may_join_media_room(m.state, identity, known) == bool(view.guests) == wanted
        assert view.quorum == quorum
    m.voted(p01="approve", p02="approve", p03="approve").to_close()
    assert "Hà Thị Mến (Đảng ủy xã Thử)" in m.state.minutes_text
    assert faults(m.entries) == []


def test_guest_cannot_be_admitted_after_minutes_are_agreed() -> None:
    m = at_vote()
    m.append([events.GuestAsked("g", "Hà Thị Mến", "Đảng ủy xã Thử", "d")], events.SYSTEM)
    m.voted(p01="approve", p02="approve", p03="approve").to_agreement()
    assert m.refused("p01", "answer-guest", guest="g", admitted=True).code == "guests_no_more"
    m.give("p01", "answer-guest", guest="g", admitted=False)
    assert m.state.guests["g"].stage == "out"


@pytest.mark.logs("dispatches.announce_visit", "dispatches.attend")
async def test_visiting_officer_joins_only_after_chair_admits(
    pair: Pair, monkeypatch: pytest.MonkeyPatch
) -> None:
    m = meeting_of(pair[0]).gather().open()
    await pair[0].hold(m)
    ok(await say(*pair, told(m, 0)))
    await exchange(pair[0])
    async with (
        await pair[1].officer() as officer,
        await of_cell(pair[0], "secretary", "p01") as chair,
        httpx.AsyncClient(base_url=pair[0].url, headers={"origin": pair[0].url}) as guest,
    ):
        visit = {"session_id": SESSION}
        key = ok(await officer.post("/api/officer/visits", json=visit))["url"].partition("#")[2]

        async def screen(**more: str) -> tuple[str, dict[str, str] | None]:
            shown = ok(await guest.post("/api/guest", json={"key": key, **more}))
            return shown["stage"], shown["media"]

        assert await screen() == ("unknown", None)
        await exchange(pair[0])
        assert await screen() == ("asking", None)
        services = pair[0].services
        hub, later = session_service(services).hub, services.clock() + timedelta(minutes=3)
        with monkeypatch.context() as patch:
            patch.setattr(hub, "_clock", lambda: later)
            await hub.reconcile_presence(SESSION)
            assert await screen() == ("asking", None)  # the page is still open
            await services.database.write(lambda conn: conn.execute(delete(job_lease)))
            await hub.reconcile_presence(SESSION)
        assert ok(await chair.get("/api/sessions/s1/view"))["guests"] == []
        assert await screen() == ("out", None)
        assert await screen(wish="ask") == ("asking", None)
        (asking,) = ok(await chair.get("/api/sessions/s1/view"))["guests"]
        answer = {"command_id": "come-in-1", "guest": asking["id"], "admitted": True}
        ok(await chair.post("/api/sessions/s1/commands/answer-guest", json=answer))
        assert not (await services.session.state(SESSION)).guests[asking["id"]].stays
        stage, media = await screen()
        assert (await services.session.state(SESSION)).guests[asking["id"]].is_inside
        assert (stage, media["url"]) == (
            "in",
            services.config.public_url.replace("http", "ws") + "/api/guest",
        )
        for wish in ("preview", "look", "ask", "raise", "lower", "leave"):
            assert await screen(browser="second", wish=wish) == ("elsewhere", None)
        assert await screen() == ("in", media)
        await screen(wish="leave")
        assert await screen(browser="second", wish="ask") == ("asking", None)
        assert await screen(wish="ask") == ("elsewhere", None)
        await services.database.write(lambda conn: conn.execute(delete(guest_link)))  # a restore
        assert await screen() == ("out", None)
        assert await screen(wish="ask") == ("asking", None)
        assert await screen(key=asking["id"]) == ("unknown", None)
        assert await screen(wish="leave") == await screen() == ("out", None)
        await standing(pair[1], "another", "cell")
        assert (await officer.post("/api/officer/visits", json=visit)).status_code == 403


@pytest.mark.logs("live.invite", "live.renew_link", "live.withdraw")
async def test_guests_invitation_and_arrival_are_logged_without_the_key(pair: Pair) -> None:
    await pair[0].hold(meeting_of(pair[0]).gather().open())
    path = "/api/sessions/s1/guests"
    body = {"name": "Lò Thị Mai", "organisation": "Trạm y tế", "kind": "speaker", "place": "remote"}
    async with await of_cell(pair[0], "secretary", "p01") as chair:
        old = ok(await chair.post(path, json=body))
        new = ok(await chair.post(f"{path}/{old['guest']}/link"))
        keys = [answer["link"].partition("#")[2] for answer in (old, new, new)]
        for key in keys:
            ok(await chair.post("/api/guest", json={"key": key}))
        ok(await chair.delete(f"{path}/{old['guest']}"))
    query = audit.select().where(audit.c.action.contains("guest")).order_by(audit.c.n)
    rows = await pair[0].services.database.read(lambda conn: conn.execute(query).all())
    actions = ["guest.invite", "guest.link", "failed.guest", "sign_in.guest", "guest.withdraw"]
    assert [row.action for row in rows] == actions
    assert not any(key in str(rows) for key in keys)
