"""A rehearsal runs like a session, has no side effects, and is deleted afterwards."""

import secrets
from collections.abc import AsyncIterator
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any

import pytest
from sqlalchemy import select

from server.documents.issuing.queries import issuing
from server.documents.reports import queries as reports_queries
from server.http.authenticate import csrf_token
from server.http.routing import Who
from server.notebook.rehearsal.lifetime import KEPT, end_and_remove_rehearsals
from server.routes import ROUTES
from server.store.archive import retention
from server.store.columns import whole_schema
from server.store.database import Connection
from server.store.meeting import presence, sessions
from server.store.tables import people as people_tables
from server.store.tables.federation import peer
from server.store.tables.meeting import session
from tests.support.live_session import Device, enter
from tests.support.site import Browser, Site
from voting.signing import to_base64url

URL = "/api/cells/cell1/rehearsal"


@dataclass
class Cell:
    """A test cell of seven, not authorised to meet online. Secretary and deputy come first."""

    site: Site
    browsers: list[Browser]
    id: str = ""

    async def start(self, by: int = 0) -> dict[str, Any]:
        started: dict[str, Any] = (await self.browsers[by].ok("POST", URL))["rehearsal"]
        self.id = started["id"]
        return started

    async def shown(self, to: int = 0) -> Any:
        return (await self.browsers[to].ok("GET", URL))["rehearsal"]

    async def view(self, n: int = 0) -> Any:
        return await self.browsers[n].ok("GET", f"/api/sessions/{self.id}/view")

    async def give(self, n: int, command: str, **body: Any) -> None:
        body["command_id"] = secrets.token_hex(8)
        await self.browsers[n].ok("POST", f"/api/sessions/{self.id}/commands/{command}", body)

    async def connect(self, person: str, camera: bool = False, microphone: bool = False) -> None:
        lease = presence.Lease(self.id, person, "d", "good", microphone, camera, timedelta())
        await self.site.services.database.write(presence.renew, "here", [lease])
        await self.site.services.session.hub.reconcile_presence(self.id)  # type: ignore[attr-defined]

    async def attend(self, n: int) -> Device:
        view, installation = await self.view(n), self.site.services.keys.installation_id
        device = Device(
            id=view["me"], token="", address="", csrf="", installation=installation, session=self.id
        )
        key = {"spki": to_base64url(device.key.public.spki), "label": "máy thử"}
        await self.browsers[n].ok("POST", f"/api/sessions/{self.id}/device-keys", key)
        device.seen = (view["head"]["seq"], view["head"]["hash"])
        await self.give(n, "check-in", **device.check_in())
        return device

    async def follow_steps(self, until: str | None) -> None:
        """Runs the chair's suggested next command repeatedly, stopping before `until`."""
        while (act := (await self.view())["next"]["act"]) and act["code"] != until:
            typed = {"text": "Đã thử xong."} if act["code"] == "conclude" else {}
            await self.give(0, act["command"], **act["body"], **typed)

    async def later(self, time: timedelta) -> None:
        self.site.clock.now += time
        await end_and_remove_rehearsals(self.site.services)

    async def everything(self) -> Any:
        files = sorted(path for path in self.site.config.data_dir.rglob("*") if path.is_file())
        return files, await self.site.services.database.read(_rows)

    async def summon(self, **values: Any) -> None:
        change = session.update().filter_by(id="session1").values(**values)
        await self.site.services.database.write(lambda conn: conn.execute(change))


def _rows(conn: Connection) -> dict[str, Any]:
    upkeep = ("sign_in", "upkeep", "job_lease")  # time of last use; the application's heartbeats
    tables = (table for table in whole_schema().sorted_tables if table.name not in upkeep)
    return {table.name: conn.execute(select(table)).all() for table in tables}


def _pair_committee(conn: Connection, now: datetime) -> None:
    values = {"id": "above", "kind": "committee", "url": "https://above.example", "key_id": "k"}
    conn.execute(peer.insert().values(**values, spki="AAAA", enrolled_at=now, confirmed_at=now))


@pytest.fixture
async def cell(tmp_path: Path, site_url: str) -> AsyncIterator[Cell]:
    site = Site(tmp_path, site_url, CHIBO_SESSIONS_AT_ONCE="1")
    tokens = {f"p{n:02}": secrets.token_urlsafe(32) for n in range(1, 8)}
    async with site.running():
        site.services.rate_limiter.enforced = False
        await site.services.database.write(enter, tokens, site.clock())
        await site.services.database.write(_pair_committee, site.clock())
        browsers = [site.browser() for _ in tokens]
        for n, (browser, token) in enumerate(zip(browsers, tokens.values(), strict=True), 1):
            browser.http.cookies.set("chibo", token)
            browser.csrf = csrf_token(site.services.keys, f"signin{n}")
        yield Cell(site, browsers)


@pytest.mark.usefixtures("database_url")
async def test_rehearsal_runs_without_quorum_and_leaves_no_data(cell: Cell) -> None:
    leader, read = cell.browsers[0], cell.site.services.database.read
    lists = ("/api/sessions", "/api/cells/cell1/calendar")
    listed, before = [await leader.ok("GET", url) for url in lists], await cell.everything()

    async def require_unseen() -> None:
        assert [await leader.ok("GET", url) for url in lists] == listed
        assert await read(sessions.to_record) == await read(reports_queries.running) == []
        assert await read(issuing.sessions_of, "member1") == []
        assert cell.id not in await read(retention.all_sessions)
        row = await read(lambda conn: conn.execute(select(session).filter_by(id=cell.id)).one())
        assert (row.stage, row.opened_at, row.closed_at) == ("rehearsal", None, None)

    assert (await cell.start())["id"] == (await cell.start(by=1))["id"]
    await cell.connect("p01", camera=True, microphone=True)
    await cell.connect("p03", microphone=True)
    await cell.connect("p01")  # switching off takes nothing back
    await cell.give(0, "open")
    await cell.give(0, "name-secretary", person="p03")
    await cell.give(0, "start-roll-call")
    await cell.attend(0)
    device = await cell.attend(2)
    await cell.follow_steps(until="close_vote")
    view = await cell.view(2)
    device.seen = (view["head"]["seq"], view["head"]["hash"])
    await cell.give(2, "cast-ballot", **device.ballot(view["motion"], "approve"))
    await require_unseen()
    await cell.follow_steps(until="close")
    assert "HỌP THỬ" in (await cell.view(2))["minutes_draft"]
    await cell.follow_steps(until=None)
    await require_unseen()

    shown = await cell.shown()
    tried = [
        [row[k] for k in ("joined", "camera", "microphone", "voted")] for row in shown["people"]
    ]
    assert shown["over"]
    assert tried[:3] == [[True, True, True, False], [False] * 4, [True, False, True, True]]
    assert [row["name"] for row in (await cell.shown(to=2))["people"]] == ["Đảng viên 03"]

    await cell.later(KEPT + timedelta(minutes=1))
    await cell.connect("p03")  # a phone that still shows the last screen
    assert await cell.shown() is None
    assert await cell.everything() == before


async def test_deputy_who_starts_rehearsal_chairs_it(cell: Cell) -> None:
    await cell.start(by=1)
    await cell.connect("p02")
    await cell.connect("p03")
    await cell.give(1, "open")
    assert (await cell.shown(to=1))["i_chair"]


@pytest.mark.usefixtures("database_url")
async def test_rehearsal_is_refused_by_routes_outside_meeting_room(cell: Cell) -> None:
    leader = cell.browsers[1]
    assert (await cell.start(by=1))["i_chair"]
    closed = [r for r in ROUTES if r.path.startswith("/api/sessions/{") and not r.rehearsed]
    assert {"convene", "copy", "export", "issued", "dossier"} <= {
        route.path.rpartition("/")[2] for route in closed
    }
    for route in (row for row in closed if row.method != "WS"):
        answer = await leader(route.method, route.path.replace("{session_id}", cell.id))
        text = "box_unknown" if route.who is Who.COUNTING_BOARD else "họp thử"  # it has no box
        assert text in answer.text, route.path
    starts_at = cell.site.clock().isoformat()
    draft = {"title": "Họp", "starts_at": starts_at, "place": "Bản", "mode": "online", "items": []}
    await leader.ok("PUT", "/api/sessions/session1", draft)
    refused = await leader("PUT", "/api/sessions/session1", draft | {"kind": "rehearsal"})
    assert refused.status_code == 400


async def test_rehearsal_ends_by_timeout_or_leader_without_notifications(cell: Cell) -> None:
    before = await cell.everything()
    await cell.start()
    await cell.give(0, "abandon", reason="Thử hủy")
    rows = await cell.site.services.database.read(_rows)
    assert rows["outbox"] == rows["message"] == rows["notice"] == []
    await cell.start()
    assert (await cell.browsers[1].ok("POST", f"{URL}/end"))["rehearsal"]["over"]
    await cell.start()
    await cell.later(timedelta(minutes=119))
    assert not (await cell.shown())["over"]
    await cell.later(timedelta(minutes=1))
    assert "hết giờ" in (await cell.shown())["end_reason"]
    await cell.later(KEPT)
    assert await cell.everything() == before


async def test_rehearsal_warns_before_its_end_and_goes_on_while_in_use(cell: Cell) -> None:
    await cell.start()
    await cell.connect((await cell.view())["me"])
    await cell.later(timedelta(minutes=114))
    assert (await cell.view(3))["ends_itself_at"] is None
    await cell.later(timedelta(minutes=1))
    assert (await cell.view(3))["ends_itself_at"] == (await cell.shown())["ends_at"]

    await cell.give(3, "keep-open")
    await cell.later(timedelta(minutes=24))
    assert not (await cell.shown())["over"]
    assert (await cell.view(3))["ends_itself_at"] is None
    await cell.later(timedelta(minutes=1))
    assert (await cell.view(3))["ends_itself_at"]
    await cell.later(timedelta(minutes=5))
    assert "hết giờ" in (await cell.shown())["end_reason"]


async def test_imminent_real_session_ends_rehearsal_and_blocks_new_one(cell: Cell) -> None:
    await cell.summon(stage="convened", starts_at=cell.site.clock() + timedelta(hours=1))
    await cell.start()
    await cell.later(timedelta(minutes=45))
    assert "họp thật của chi bộ" in (await cell.shown())["end_reason"]
    assert "sắp đến giờ họp" in (await cell.browsers[0]("POST", URL)).text

    other = people_tables.cell.insert().values(id="other", created_at=cell.site.clock())
    await cell.site.services.database.write(lambda conn: conn.execute(other))
    await cell.summon(cell_id="other")
    assert "Máy chủ đang bận" in (await cell.browsers[0]("POST", URL)).text
    await cell.summon(mode="in_room")
    assert not (await cell.start())["over"]


async def test_leader_sees_latest_device_test_of_a_member_who_never_joined(cell: Cell) -> None:
    await cell.start()
    path = f"/api/sessions/{cell.id}/device-test/result"
    for outcome in ("no_webrtc", "passed", "no_engine"):
        await cell.browsers[2].ok("POST", path, {"outcome": outcome})
        rows = (await cell.shown())["people"]
        assert [row["device_test"] for row in rows[1:4]] == [None, outcome, None]
    assert (await cell.browsers[2]("POST", path, {"outcome": "camera"})).is_client_error


@pytest.mark.usefixtures("database_url")
async def test_device_test_makes_a_member_ready_and_spares_them_the_reminder(cell: Cell) -> None:
    secretary, access = cell.browsers[0], "/api/cells/cell1/access"
    for browser in cell.browsers[2:4]:
        me = await browser.ok("GET", "/api/me")
        await cell.site.person(me["phone"], me["name"])
    await cell.start()
    for browser, outcome in zip(cell.browsers[2:], ("passed", "no_sound"), strict=False):
        await browser.ok(
            "POST", f"/api/sessions/{cell.id}/device-test/result", {"outcome": outcome}
        )
    members = (await secretary.ok("GET", access))["members"]
    tested = {row["device_test"]: row["ready"] for row in members if row["device_test"]}
    assert tested == {"passed": True, "no_sound": False}
    assert (await secretary("POST", f"{access}/remind")).json()["code"] == "device_test_no_session"

    await cell.summon(stage="convened", starts_at=cell.site.clock() + timedelta(days=3))
    for _ in range(2):
        await secretary.ok("POST", f"{access}/remind")
    notices = [await browser.ok("GET", "/api/me/notices") for browser in cell.browsers[2:4]]
    assert [str(listed).count("thử máy") for listed in notices] == [0, 1]
