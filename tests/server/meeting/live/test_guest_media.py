"""A guest's link and media ticket, through the application, on both media engines."""

import asyncio
from base64 import urlsafe_b64encode
from contextlib import AsyncExitStack
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from livekit import api
from livekit.protocol.models import ClientInfo
from livekit.protocol.rtc import JoinRequest, SignalRequest, SignalResponse, WrappedJoinRequest
from websockets.asyncio.client import connect
from websockets.exceptions import InvalidStatus

from server.base.times import to_text
from server.config import Config
from server.meeting.live.guest_invitations import link_is_valid
from server.ops.backup.queries import end_outstanding
from server.session.log.events import Rescheduled
from server.store import waiting_guests
from server.store.tables.meeting import GuestLinkRow
from signaling.client.client import HeadlessClient
from signaling.client.interface import QuietHandler
from tests.recording.recorder_rig import KEY, SECRET, Process, livekit_server, own_engine, running
from tests.server.session.law.scripted import after
from tests.support.live_session import SESSION, Person, begin_first_item, inhabited, recorder
from tests.support.meeting import START
from tests.support.online_guest import OnlineGuest
from tests.support.settings import settings
from tests.support.waiting import until

JOIN_REQUEST = urlsafe_b64encode(
    WrappedJoinRequest(
        join_request=JoinRequest(client_info=ClientInfo(protocol=16)).SerializeToString()
    ).SerializeToString()
).decode()


def test_link_ends_after_twelve_hours_and_when_the_time_is_changed():
    m, link = after("convened, invite g1"), GuestLinkRow("s1", "g1", "", 0)
    assert link_is_valid(m.state, link, START + timedelta(hours=11, minutes=59))
    assert not link_is_valid(m.state, link, START + timedelta(hours=12))
    for days, valid in ((0, True), (1, False)):
        moved = Rescheduled(to_text(START + timedelta(days)), "Trạm", "Mưa", m.state.authorisation)
        m.append([moved], "p01")
        assert link_is_valid(m.state, link, START) is valid
    assert link_is_valid(m.state, replace(link, moves=1), START)


class Visitor(OnlineGuest):
    def socket(self, ticket: str, base: str = "") -> connect:
        base = base or f"ws://{self.chair.address}/api/guest"
        url = f"{base}/rtc?protocol=15&publish=other&access_token={ticket}"
        return connect(url, origin=self.origin, proxy=None)

    async def is_refused(self, ticket: str, base: str = "") -> None:
        with pytest.raises(InvalidStatus, match=r"HTTP 40[13]"):
            await self.socket(ticket, base)

    async def validation(self, ticket: str) -> list[int]:
        """Returns the statuses with which livekit-client is told why a socket was refused."""
        urls = [f"{self.origin}/api/guest/{path}/validate" for path in ("rtc/v1", "rtc")]
        params = {"access_token": ticket, "join_request": JOIN_REQUEST}
        return [(await self.chair.http.get(url, params=params)).status_code for url in urls]

    async def is_put_out_by(self, act) -> str:
        """Joins, and checks that `act` has the engine remove the guest. Returns the old ticket."""
        assert (await self.screen("ask"))["media"] is None
        await self.chair.give("answer-guest", guest=self.id, admitted=True)
        ticket = (await self.screen())["media"]["token"]
        await self.is_refused(f"{ticket}0")
        async with self.socket(ticket) as socket, asyncio.timeout(40):
            me = SignalResponse.FromString(await socket.recv()).join.participant
            assert (me.identity, me.permission.can_publish) == (ticket.split("~")[1], True)
            await socket.send(SignalRequest(ping=1).SerializeToString())
            told = []
            while not (told and told[-1].pong):
                told.append(SignalResponse.FromString(await socket.recv()))
            await act()
            told += [SignalResponse.FromString(frame) async for frame in socket]
        assert not any(message.refresh_token for message in told)
        assert (await self.screen())["media"] is None
        await self.is_refused(ticket)
        assert await self.validation(ticket) == [403, 403]
        return ticket


async def session_on(engine: Process, folder: Path, leaving: AsyncExitStack):
    url = engine.url.replace("ws:", "http:")
    media = {"LIVEKIT_API_KEY": KEY, "LIVEKIT_API_SECRET": SECRET, "LIVEKIT_INTERNAL_URL": url}
    config = Config.load(settings(folder, LIVEKIT_URL=engine.url, **media))
    people, services = await leaving.enter_async_context(inhabited(config))
    leaving.enter_context(recorder(services))
    return people, services


async def invite(chair: Person, name: str) -> Visitor:
    body = {"name": name, "organisation": "Trạm y tế", "kind": "speaker", "place": "remote"}
    return Visitor(chair, (await chair.post("guests", body)).raise_for_status().json())


@pytest.mark.interop
@pytest.mark.parametrize("start", [own_engine, livekit_server])
async def test_old_ticket_opens_nothing_once_the_guest_is_out(tmp_path, start):
    async with AsyncExitStack() as leaving:
        engine = leaving.enter_context(running(start(tmp_path)))
        people, services = await session_on(engine, tmp_path, leaving)
        url = services.config.livekit_internal_url
        rooms = (await leaving.enter_async_context(api.LiveKitAPI(url, KEY, SECRET))).room
        chair = people["p01"]

        async def empty() -> bool:
            listed = await rooms.list_participants(api.ListParticipantsRequest(room=SESSION))
            return not listed.participants

        first, second, third = [await invite(chair, name) for name in ("An", "Bình", "Châu")]
        assert (await first.screen("preview"))["stage"] == "early"
        await begin_first_item([chair, people["p03"]], leaving)
        assert (await first.screen("preview"))["stage"] == "out"
        old = await first.is_put_out_by(lambda: chair.give("recess"))
        await first.is_refused(old, engine.url)
        await chair.give("resume")

        async def renew() -> None:
            await first.is_refused(old)  # although admitted again
            (await chair.post(f"guests/{first.id}/link", {})).raise_for_status()

        await first.is_put_out_by(renew)
        path = f"{second.origin}/api/sessions/{SESSION}/guests/{second.id}"
        await second.is_put_out_by(lambda: chair.http.delete(path, headers=chair.headers))
        assert [(await one.screen())["stage"] for one in (first, second)] == ["unknown", "expired"]
        now = datetime.now(UTC)
        await third.is_put_out_by(lambda: services.database.write(end_outstanding, now))
        await until(empty, 20)


@pytest.mark.interop
@pytest.mark.parametrize("start", [own_engine, livekit_server])
async def test_headless_guest_joins_and_is_told_when_the_engine_is_down(tmp_path, start):
    async with AsyncExitStack() as leaving:
        engine = leaving.enter_context(running(start(tmp_path)))
        people, _ = await session_on(engine, tmp_path, leaving)
        chair = people["p01"]
        guest = await invite(chair, "An")
        await begin_first_item([chair, people["p03"]], leaving)
        await guest.screen("ask")
        await chair.give("answer-guest", guest=guest.id, admitted=True)
        ticket = (await guest.screen())["media"]["token"]

        client = HeadlessClient(f"ws://{chair.address}/api/guest", ticket, QuietHandler())
        leaving.push_async_callback(client.stop)
        client.publish_live("microphone")
        await client.start()
        await until(lambda: client.publishing, 20)

        assert await guest.validation(ticket) == [200, 200]
        assert await guest.validation("") == [403, 403]
        engine.kill()
        assert await guest.validation(ticket) == [503, 503]


async def test_guest_who_waits_for_a_late_opening_is_logged_and_kept_waiting(tmp_path):
    async with inhabited(Config.load(settings(tmp_path))) as (people, services):
        guest = await invite(people["p01"], "An")
        await guest.screen("preview")
        assert (await services.session.state(SESSION)).guests[guest.id].waits == ()
        assert (await guest.screen("ask"))["stage"] == "early"
        await guest.screen()
        (wait,) = (await services.session.state(SESSION)).guests[guest.id].waits
        assert wait.end is None
        assert guest.id in await services.database.read(waiting_guests.polling)
