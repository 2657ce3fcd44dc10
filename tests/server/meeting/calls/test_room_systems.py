"""Room systems through the real application, with a WebSocket client in the gateway's place."""

import asyncio
import hashlib
import json
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, asynccontextmanager
from dataclasses import dataclass
from datetime import UTC, date, datetime, timedelta
from pathlib import Path
from typing import Any

import httpx
import pytest
import typst
from livekit import api
from websockets.asyncio.client import ClientConnection, connect

from server.base.errors import BadInput
from server.base.gateway_protocol import CONTROL_PATH, ROOM_SYSTEM_PATH
from server.base.tree import Body
from server.config import Config
from server.http.services import Services
from server.meeting.calls.room_systems import call_socket, control, queries, refusals
from server.meeting.calls.room_systems.display import Display
from server.meeting.calls.room_systems.registry import sip_address
from server.meeting.calls.room_systems.status import WAIT_LIMIT
from server.meeting.live.context import is_room_code_valid
from server.meeting.live.media import load_authorised_devices, may_join_media_room
from server.ops.backup.queries import end_outstanding
from server.ops.recovery.queries import REAPPLY
from server.store.bodies import tree
from server.store.columns import whole_schema
from server.store.tables.meeting import RoomDeviceRow
from tests.support.live_session import (
    SESSION,
    Person,
    application,
    begin_first_item,
    enter,
    inhabited,
    recorder,
)
from tests.support.people import add_role
from tests.support.settings import GATEWAY_KEY, GATEWAY_ON, settings

REGISTRY, SYSTEMS = "/api/admin/room-systems", f"/api/sessions/{SESSION}/room-systems"
ADMINISTRATOR, ADDRESS = "p06", "sip:hall@127.0.0.1:5071"


@dataclass
class Site:
    people: dict[str, Person]
    services: Services
    system: str = ""

    async def request(self, method: str, path: str, by: str = "p01", **body: Any) -> httpx.Response:
        who = self.people[by]
        url = f"http://{who.address}{path}"
        return await who.http.request(method, url, json=body or None, headers=who.headers)

    async def register(self, **body: str) -> dict[str, str]:
        body.setdefault("name", "Hội trường")
        answer = (await self.request("POST", REGISTRY, ADMINISTRATOR, **body)).json()
        self.system = answer.get("id", self.system)
        return answer

    async def press(self, by: str = "p01") -> httpx.Response:
        return await self.request("POST", f"{SYSTEMS}/{self.system}/call", by)

    async def becomes(self, status: str) -> dict[str, Any]:
        async with asyncio.timeout(10):
            while True:
                (system,) = (await self.request("GET", SYSTEMS)).json()["systems"]
                if system["status"] == status:
                    return system
                await asyncio.sleep(0.05)

    async def hang_up(self, status: str) -> None:
        device = (await self.becomes(status))["device"]
        await self.request("DELETE", f"/api/sessions/{SESSION}/room-devices/{device}")

    def socket(self, path: str, address: str = "") -> connect:
        url = f"ws://{address or self.people['p01'].address}{path}"
        key = {"Authorization": f"Bearer {GATEWAY_KEY}"}
        return connect(url, additional_headers=key, proxy=None)

    def call(self, call_id: str, address: str = "") -> connect:
        return self.socket(ROOM_SYSTEM_PATH.format(system_id=self.system, call_id=call_id), address)

    @asynccontextmanager
    async def admitted(self) -> AsyncIterator[ClientConnection]:
        await self.register(address=ADDRESS)
        async with self.call("first") as call:
            assert not (await order(call, "admission"))["token"]
            assert "Đang chờ" in (await order(call, "screen"))["lines"][0]
            await self.becomes("waiting")
            assert (await self.press()).is_success
            assert await self.may_join(await order(call, "admission"))
            yield call

    async def may_join(self, admission: dict[str, Any]) -> bool:
        """Whether the reconciler lets the bearer of this admission stay in the media room."""
        config, database = self.services.config, self.services.database
        verifier = api.TokenVerifier(config.livekit_api_key, config.livekit_api_secret.value)
        identity = verifier.verify(admission["token"]).identity
        (known,) = await database.read(load_authorised_devices, [(SESSION, datetime.now(UTC))])
        return may_join_media_room(await self.services.session.state(SESSION), identity, known)

    async def rows(self, table: str) -> list[Any]:
        query = whole_schema().tables[table].select()
        return await self.services.database.read(lambda conn: conn.execute(query).all())


async def order(socket: ClientConnection, kind: str, containing: str = "") -> dict[str, Any]:
    async with asyncio.timeout(20):
        while True:
            text = await socket.recv(decode=True)
            if json.loads(text)["type"] == kind and containing in text:
                return json.loads(text)


async def report(socket: ClientConnection, kind: str, **fields: Any) -> None:
    await socket.send(json.dumps({"type": kind, **fields}))


@pytest.fixture
async def site(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Site]:
    for module in (call_socket, control):
        monkeypatch.setattr(module, "POLL_INTERVAL", 0.02)
    async with inhabited(Config.load(settings(tmp_path, **GATEWAY_ON))) as (people, services):
        await services.database.write(add_role, "account6", "administrator", datetime.now(UTC))
        yield Site(people, services)


@pytest.mark.logs(
    "live.end_room",
    "room_systems.call_system",
    "room_systems.register_system",
    "room_systems.serve_call",
)
async def test_chair_calls_a_registered_system_and_hangs_up(site: Site):
    given = await site.register(address=ADDRESS)
    assert given["password"] not in str([await site.rows(t) for t in ("room_system", "audit")])
    assert (await site.register(name="Khác", address=ADDRESS))["code"] == "room_system_exists"
    assert (await site.press()).json()["code"] == "room_system_gateway_away"
    assert "gateway_away" in (await site.request("GET", "/readyz")).json()["warnings"]

    async with site.socket(CONTROL_PATH) as gateway:
        await report(gateway, "status", telephones=0, room_systems=0)
        (listed,) = (await order(gateway, "directory"))["systems"]
        secret = f"{given['user']}:chibo:{given['password']}".encode()
        assert listed["digest"] == hashlib.md5(secret, usedforsecurity=False).hexdigest()
        async with asyncio.timeout(10):
            while (await site.request("GET", "/readyz")).json()["checks"]["gateway"] != "ok":
                pass
        assert (await site.press("p04")).status_code == 403

        await site.press()
        dial = await order(gateway, "dial")
        await site.press()  # a second press makes no second call
        await report(gateway, "dial-failed", call_id=dial["call_id"], reason="certificate")
        assert (await site.becomes("certificate"))["device"] is None

        await site.press()
        dial = await order(gateway, "dial")
        await site.hang_up("ringing")
        async with site.call(dial["call_id"]) as answered_late:
            assert not (await order(answered_late, "admission"))["token"]
            await order(answered_late, "hang-up")

        await site.press()
        async with site.call((await order(gateway, "dial"))["call_id"]) as call:
            admission = await order(call, "admission")
            assert await site.may_join(admission)
            await site.becomes("joining")
            await report(call, "hearing", hearing=True)
            await site.hang_up("connected")
            await order(call, "hang-up")
            assert not await site.may_join(admission)
        async with site.call("again") as call:
            assert not (await order(call, "admission"))["token"]


async def test_system_without_address_is_called_while_it_has_a_sip_registration(site: Site):
    await site.register()
    assert not (await site.becomes("idle"))["has_address"]
    async with site.socket(CONTROL_PATH) as gateway, asyncio.timeout(30):
        news = {"registered": [site.system], "refused": {"password": 2}}
        await report(gateway, "status", telephones=0, room_systems=0, **news)
        while not (await site.becomes("idle"))["has_address"]:
            pass
        listed = (await site.request("GET", REGISTRY, ADMINISTRATOR)).json()
        assert listed["systems"][0]["has_sip_registration"]
        assert [(one["cause"], one["count"]) for one in listed["refused"]] == [("password", 2)]
        await site.press()
        assert (await order(gateway, "dial"))["system_id"] == site.system
    later = datetime.now(UTC) + timedelta(minutes=1)
    assert await site.services.database.read(queries.with_sip_registration, later) == []


async def test_refusals_add_up_over_seven_days(site: Site):
    database, times = (
        site.services.database,
        [datetime(2026, 3, d, tzinfo=UTC) for d in (1, 2, 2, 8)],
    )
    for now, counts in zip(
        times, ({"full": 50}, {"full": 1, "tls": 9}, {"full": 2}, {"full": 4}), strict=True
    ):
        await database.write(refusals.record, counts, now)
    totals = await database.read(refusals.recent, times[3])
    assert [(one.cause, one.count, one.last_at.day) for one in totals] == [
        ("full", 7, 8),
        ("tls", 9, 2),
    ]
    assert await database.read(refusals.recent, times[3] + timedelta(days=7)) == []


async def test_fingerprint_is_checked_and_reaches_the_gateway(site: Site):
    printed = "sha256 Fingerprint=" + ":".join(["AB"] * 32)
    sha1 = await site.register(address=ADDRESS, fingerprint="ab" * 20)
    assert sha1["code"] == "room_system_fingerprint"
    assert (await site.register(fingerprint=printed))["code"] == "room_system_fingerprint_alone"
    await site.register(address=ADDRESS, fingerprint=printed)
    async with site.socket(CONTROL_PATH) as gateway:
        (listed,) = (await order(gateway, "directory"))["systems"]
    assert listed["fingerprint"] == "ab" * 32


async def test_call_and_mute_outlast_a_process_and_a_redial_but_not_the_session(site: Site):
    chair = site.people["p01"]
    with recorder(site.services):
        async with chair.live() as live, site.admitted() as call:
            await live.recv()
            await chair.give("open")
            await chair.give("mute-all")
            assert (await order(call, "admission"))["muted"]
            await order(call, "screen", "bấm phím *")
            await chair.give("mute", person="room", source="camera")
            assert (await order(call, "admission"))["camera_off"]
    async with application(site.services.config) as other, site.call("first", other) as call:
        assert (await order(call, "admission"))["muted"]
        await report(call, "key", key="*")
        admission = await order(call, "admission")
        assert (admission["muted"], admission["camera_off"]) == (False, False)
        await report(call, "hang-up")
        await site.becomes("dropped")
    async with site.call("second") as second:
        admission = await order(second, "admission")
        assert await site.may_join(admission)
        assert not admission["muted"]
        async with site.call("third") as third:
            await order(second, "hang-up")
            await chair.give("abandon", reason="Mất điện")
            await order(third, "hang-up")


async def test_hall_stays_muted_and_paired_after_second_mute_all_and_failed_redial(site: Site):
    chair = site.people["p01"]
    async with site.socket(CONTROL_PATH) as gateway:
        await report(gateway, "status", telephones=0, room_systems=0)
        with recorder(site.services):
            async with chair.live(), site.people["p03"].live(), site.admitted() as call:
                await chair.open_session()
                await chair.give("mute-all")
                assert (await order(call, "admission"))["muted"]
                await chair.give("name-secretary", person="p03")
                await chair.give("start-roll-call")
                await chair.give("mark-in-room", person="p01")
                await chair.give("mute-all")  # spares the hall, where the chair now is
                await chair.give("mute", person="room", source="camera")
                assert (await order(call, "admission"))["muted"]
                await report(call, "hang-up")
                await site.becomes("dropped")
        await site.press()
        dial = await order(gateway, "dial")
        await report(gateway, "dial-failed", call_id=dial["call_id"], reason="unreachable")
        assert (await site.becomes("unreachable"))["device"]
    async with site.call("second") as call:
        admission = await order(call, "admission")
        assert await site.may_join(admission)
        assert (admission["muted"], admission["camera_off"]) == (True, True)


async def test_recess_switches_a_system_off_until_a_key_is_pressed_after_its_end(site: Site):
    async def is_off(call: ClientConnection) -> tuple[bool, bool]:
        admission = await order(call, "admission")
        return admission["muted"], admission["camera_off"]

    chair = site.people["p01"]
    async with AsyncExitStack() as leaving:
        leaving.enter_context(recorder(site.services))
        await begin_first_item([chair, site.people["p03"]], leaving)
        async with site.admitted() as call:
            await chair.give("recess")
            assert await is_off(call) == (True, True)
            assert "bấm phím" not in (await order(call, "screen", "giải lao"))["footer"]
            await report(call, "key", key="*")
        async with application(site.services.config) as other, site.call("first", other) as call:
            assert await is_off(call) == (True, True)
            await chair.give("resume")
            await order(call, "screen", "Micrô và hình đang tắt: bấm phím *")
            await report(call, "key", key="*")
            assert await is_off(call) == (False, False)


async def test_restore_ends_the_call_and_the_next_one_waits(site: Site):
    async with site.admitted() as call:
        await site.services.database.write(end_outstanding, datetime.now(UTC))
        await order(call, "hang-up")
    async with site.call("again") as call:
        assert not (await order(call, "admission"))["token"]
        await order(call, "screen", "Đang chờ")


async def test_screen_has_the_valid_code_and_the_shown_paper_and_nothing_private(site: Site):
    chair = site.people["p01"]
    upload = await chair.http.post(
        f"http://{chair.address}/api/sessions/{SESSION}/documents",
        files={"file": ("Báo cáo.pdf", typst.compile(b"Da sua xong muong"), "application/pdf")},
        data={"late_reason": "RIÊNG"},
        headers=chair.headers,
        timeout=60,
    )
    with recorder(site.services):
        async with chair.live(), site.people["p03"].live() as live, site.admitted() as call:
            await live.recv()
            await chair.give("open")
            await chair.give("name-secretary", person="p03")
            stale = await site.services.session.state(SESSION)
            await chair.give("start-roll-call")
            raced = await Display(site.services).screen(stale, "", False, False, datetime.now(UTC))
            assert raced.qr.partition("?ma=")[2]
            code = (await order(call, "screen", "?ma="))["qr"].partition("?ma=")[2]
            assert is_room_code_valid(site.services.keys, SESSION, code, datetime.now(UTC))
            for person in ("p01", "p02", "p03", "p04"):
                await chair.give("mark-in-room", person=person)
            await chair.give("mark-absent", person="p05", with_reason=True, reason="RIÊNG")
            await chair.give("finish-roll-call")
            await chair.give("approve-agenda")
            await chair.give("start-item", item="i1")
            await chair.give("note", item="i1", text="RIÊNG")
            await chair.give("allow-chat", allowed=True)
            await chair.give("say", text="RIÊNG")
            await chair.give("show-paper", document=upload.json()["id"])
            screens = [await order(call, "screen", '"page":"UklGR')]
            await chair.give("show-paper", document=upload.json()["id"], block=0)
            screens.append(await order(call, "screen", "Da sua xong muong"))
            await chair.give("put-paper-away")
            screens.append(await order(call, "screen", '"speaker"'))
            assert "RIÊNG" not in str(screens)
            assert not screens[-1]["page"]


@pytest.mark.logs("room_systems.remove_system")
async def test_removal_ends_the_call_and_is_repeated_after_a_restore(site: Site):
    database = site.services.database
    async with site.admitted() as call, site.socket(CONTROL_PATH) as gateway:
        assert (await order(gateway, "directory"))["systems"]
        (backed_up,) = await database.read(queries.all_rows)
        await site.request("DELETE", f"{REGISTRY}/{site.system}", ADMINISTRATOR)
        await order(call, "hang-up")
        assert not (await order(gateway, "directory"))["systems"]
    assert all(device.ended_at for device in await site.rows("room_device"))
    actions = [row.action for row in await site.rows("audit")]
    assert [actions.count(f"room_system.{act}") for act in ("register", "remove")] == [1, 1]
    await database.write(queries.add, backed_up)
    (revocation,) = await site.rows("revocation")
    await database.write(REAPPLY[revocation.kind], revocation, datetime.now(UTC))
    async with site.call("again") as call:
        await order(call, "hang-up")


async def test_systems_of_others_are_refused_and_waiting_is_limited(
    site: Site, monkeypatch: pytest.MonkeyPatch
):
    database, now = site.services.database, datetime.now(UTC)
    other = Body("other", "base", "Đảng ủy khác", "", date(2000, 1, 1), None, "", "")
    await database.write(lambda conn: tree.create_body(conn, other, tree.own_body(conn)))
    await site.register(body_id="other")
    assert (await site.press()).status_code == 404

    await site.register()
    system = await database.read(queries.by_id, site.system)
    device = RoomDeviceRow("theirs", "session2", "", now, now, None, None)
    await database.write(enter, {"p11": "token"}, now, 2, 11)
    await database.write(queries.pair, system.row, device, now)
    assert (await site.becomes("busy"))["device"] is None
    assert (await site.press()).json()["code"] == "room_system_busy"

    await database.write(queries.change, site.system, {"call_at": now - WAIT_LIMIT})
    async with site.call("late") as call:
        assert not (await order(call, "admission"))["token"]
        await site.becomes("waiting")
        monkeypatch.setattr(call_socket, "WAIT_LIMIT", timedelta(0))
        await order(call, "hang-up")


def test_address_is_only_user_host_and_port():
    for typed in ("hall@127.0.0.1:5071", f"{ADDRESS};transport=tls", "sips:hall@127.0.0.1:5071"):
        assert sip_address(typed) == ADDRESS
    for end in (";transport=udp", "?subject=x", "\n", "99", " x", ">"):
        with pytest.raises(BadInput):
            sip_address(ADDRESS + end)
    for typed in ("0912345678", "a:secret@localhost", "127.0.0.256", "phòng@localhost", "sip:"):
        with pytest.raises(BadInput):
            sip_address(typed)
