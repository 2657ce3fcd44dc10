"""Browser tests of the installed app: push, offline reading, upgrades and links in Zalo."""

import asyncio
import os
import re
import secrets
import shutil
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import httpx
import pytest
import typst
from playwright.async_api import Browser, Page, expect

from server.accounts.messages.sender import send_due
from server.app import build_services
from server.config import Config
from server.http.authenticate import csrf_token
from server.http.services import Services
from tests.e2e.screens import chromium, without_media
from tests.interop.firefox import firefox
from tests.support.convening import draft_body
from tests.support.databases import with_schema
from tests.support.live_session import application, enter
from tests.support.ports import free_port
from tests.support.push_service import PushService
from tests.support.settings import settings
from tests.support.stack import ROOT

pytestmark = pytest.mark.slow(slice=10)

TITLE, WORDS = "Sinh hoạt chi bộ thường kỳ", "Chi bộ đã sửa xong mương đầu bản"
UNTIL = """async (check) => {
  const holds = eval(check);
  for (let found; ; await new Promise((next) => setTimeout(next, 100)))
    if ((found = await holds())) return found;
}"""
KEPT = "async () => (await caches.has('chibo-kept')) && (await caches.open('chibo-kept')).keys().then((all) => all.map((one) => one.url))"  # noqa: E501
EVIDENCE = """(write) => new Promise((done) => {
  const opening = indexedDB.open('chibo', 2);
  opening.onupgradeneeded = () => ['keys', 'outbox', 'receipts', 'heads', 'pins']
    .forEach((name) => opening.result.createObjectStore(name));
  opening.onsuccess = () => {
    const change = opening.result.transaction(['receipts', 'pins'], 'readwrite');
    const asked = ['receipts', 'pins'].map((name) => change.objectStore(name))
      .map((store) => (write && store.put('kept', 'test'), store.get('test')));
    change.oncomplete = () => done(asked.map((one) => one.result));
  };
})"""


class Line:
    """A TCP proxy for the browser that can be disconnected or pointed at another server."""

    def __init__(self, target: str) -> None:
        self.port = free_port()
        self._target: str | None = target
        self._open: set[asyncio.StreamWriter] = set()

    def lead_to(self, target: str | None) -> None:
        self._target = target
        while self._open:
            self._open.pop().close()

    async def carry(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        if self._target is None:
            return writer.close()
        far, to_far = await asyncio.open_connection(*self._target.split(":"))
        self._open |= {writer, to_far}
        await asyncio.gather(self._copy(reader, to_far), self._copy(far, writer))
        return None

    async def _copy(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with suppress(OSError):
            while data := await reader.read(1 << 16):
                writer.write(data)
        writer.close()


@dataclass
class Cell:
    services: Services
    tokens: dict[str, str]
    address: str
    line: Line
    push: PushService

    @property
    def origin(self) -> str:
        return f"http://localhost:{self.line.port}"

    async def ask(self, method: str, path: str, person: str = "p01", **more: Any) -> Any:
        headers = {"Cookie": f"chibo={self.tokens[person]}", "Origin": f"http://{self.address}"}
        headers["X-CSRF"] = csrf_token(self.services.keys, f"signin{int(person[1:])}")
        async with httpx.AsyncClient(headers=headers, timeout=60, trust_env=False) as http:
            answer = await http.request(method, f"http://{self.address}/api{path}", **more)
        assert answer.status_code == 200, answer.text
        return answer.json()

    async def convene(self, *papers: str, within: timedelta = timedelta(days=5)) -> Any:
        starts_at = (datetime.now(UTC) + within).isoformat()
        body = draft_body(title=TITLE, starts_at=starts_at, mode="in_room")
        url = f"/sessions/{(await self.ask('POST', '/cells/cell1/sessions', json=body))['id']}"
        for name in papers:
            pdf = typst.compile(f"= {name}\n{WORDS}.".encode())
            await self.ask("POST", f"{url}/documents", files={"file": (f"{name}.pdf", pdf)})
        return await self.ask("POST", f"{url}/convene")

    async def phone(self, browser: Browser, path: str) -> Page:
        page = await browser.new_page(viewport={"width": 360, "height": 740})
        cookie = {"name": "chibo", "value": self.tokens["p03"], "url": self.origin}
        await page.context.add_cookies([cookie])  # type: ignore[list-item]
        await page.goto(self.origin + path)
        return page


@asynccontextmanager
async def open_cell(folder: Path) -> AsyncIterator[Cell]:
    async with PushService().open() as push:
        more = {"CHIBO_PUSH": "on", "CHIBO_PUSH_HOSTS": push.origin}
        config = Config.load(settings(folder, CHIBO_WEB_DIST=str(ROOT / "web/dist"), **more))
        with_schema(config.database_url)
        services = build_services(config)
        tokens = {f"p{n:02}": secrets.token_urlsafe(32) for n in range(1, 7)}
        await services.database.write(enter, tokens, datetime.now(UTC))
        async with application(config) as address:
            line = Line(address)
            async with await asyncio.start_server(line.carry, "127.0.0.1", line.port):
                yield Cell(services, tokens, address, line, push)
                line.lead_to(None)
        services.database.close()


@pytest.fixture
async def cell(tmp_path: Path) -> AsyncIterator[Cell]:
    async with open_cell(tmp_path) as made:
        yield made


async def test_firefox_shows_push_notification_while_page_is_closed(cell: Cell) -> None:
    preferences = {
        "dom.push.serverURL": f"ws://127.0.0.1:{cell.push.port}/",
        "dom.push.testing.allowInsecureServerURL": True,
        "dom.push.connection.enabled": True,
        "permissions.default.desktop-notification": 1,
        "alerts.useSystemBackend": False,
        "network.manage-offline-status": False,
        "browser.pagethumbnails.capturing_disabled": True,
    }
    button = "() => [...document.querySelectorAll('button')].find((b) => /%s/.test(b.innerText))"
    async with firefox(**preferences) as browser:
        await asyncio.wait_for(cell.push.greeted.wait(), 60)  # before that, subscribing hangs
        page = await browser.new_page()
        await page.goto(f"{cell.origin}/icon.svg")
        await page.evaluate(f"document.cookie = 'chibo={cell.tokens['p03']}'")
        await page.goto(f"{cell.origin}/tai-khoan")
        await page.evaluate(UNTIL, button % "Bật thông báo")
        await page.evaluate(f"({button % 'Bật thông báo'})().click()")
        await page.evaluate(UNTIL, button % "Tắt thông báo")
        await page.close()

        # By day, because nothing is sent at night.
        session = await cell.convene()
        noon = (datetime.now(UTC) + timedelta(days=1)).replace(hour=5)
        await send_due(replace(cell.services, clock=lambda: noon), "push")
        assert await asyncio.wait_for(cell.push.acknowledged.get(), 60) == 100
        assert "thông báo triệu tập".encode() not in cell.push.posted[0].body

        page = await browser.new_page()
        await page.goto(f"{cell.origin}/icon.svg")  # runs none of our code
        shown = """async () => (await (await navigator.serviceWorker.ready).getNotifications())
          .map((one) => [one.title, one.body, one.data])[0]"""
        expected = ["Họp chi bộ", "Có thông báo triệu tập.", f"/phien/{session['id']}"]
        assert await page.evaluate(UNTIL, shown) == expected


async def keep_papers(page: Page) -> None:
    await page.get_by_role("button", name="Lưu trên máy này").click()
    await expect(page.get_by_text("Đã lưu 1 thông báo triệu tập")).to_be_visible()


async def test_summons_and_documents_are_readable_offline_until_sign_out(cell: Cell) -> None:
    session = await cell.convene("Báo cáo", "Bản nhầm")
    async with chromium() as browser:
        page = await cell.phone(browser, "/tai-khoan")
        await expect(page.get_by_text("Đọc khi không có mạng")).to_be_visible()
        assert await page.evaluate("navigator.serviceWorker.getRegistrations()") == []
        await keep_papers(page)
        await page.evaluate(EVIDENCE, True)
        manifest = await (await page.context.new_cdp_session(page)).send("Page.getAppManifest")
        assert (manifest["url"], manifest["errors"]) == (f"{cell.origin}/manifest.webmanifest", [])

        cell.line.lead_to(None)
        await page.goto(f"{cell.origin}/phien/{session['id']}")
        await expect(page.get_by_role("heading", name=TITLE)).to_be_visible()
        await expect(page.get_by_text("Nhà văn hóa bản")).to_be_visible()
        await page.get_by_role("link", name="Bản nhầm").click()
        await expect(page.get_by_text(WORDS)).to_be_visible()

        # The next contact removes a withdrawn paper, although the sign-in is gone.
        wrong = session["documents"][1]["id"]
        withdraw = f"/sessions/{session['id']}/documents/{wrong}/withdraw"
        await cell.ask("POST", withdraw, json={"reason": "Gửi nhầm"})
        cookies = await page.context.cookies()
        await page.context.clear_cookies()
        cell.line.lead_to(cell.address)
        await page.evaluate("dispatchEvent(new Event('online'))")
        await expect(page.get_by_role("button", name="Tôi là")).to_be_visible()
        kept = " ".join(await page.evaluate(KEPT))
        assert session["documents"][0]["id"] in kept
        assert wrong not in kept

        await page.context.add_cookies(cookies)  # type: ignore[arg-type]
        await page.goto(f"{cell.origin}/tai-khoan")
        await page.get_by_role("main").get_by_role("button", name="Đăng xuất", exact=True).click()
        await expect(page.get_by_label("Số điện thoại")).to_be_visible()
        cell.line.lead_to(None)
        await page.goto(f"{cell.origin}/phien/{session['id']}")
        await expect(page.get_by_text("Máy này không lưu thông báo triệu tập nào")).to_be_visible()
        assert await page.evaluate(KEPT) is False
        assert await page.evaluate(EVIDENCE, False) == ["kept", "kept"]


async def test_revoked_phone_deletes_offline_documents_when_next_online(cell: Cell) -> None:
    await cell.convene()
    async with chromium() as browser:
        page = await cell.phone(browser, "/tai-khoan")
        await keep_papers(page)
        await cell.ask("DELETE", "/me/sign-ins/signin3", "p03")
        await page.reload()
        await page.evaluate(UNTIL, "async () => !(await caches.has('chibo-kept'))")


def another_build(folder: Path) -> Path:
    """Copies the web build with one script renamed, to simulate a new release."""
    dist = Path(shutil.copytree(ROOT / "web/dist", folder / "dist", copy_function=os.symlink))
    page = (dist / "index.html").read_text()
    last = re.findall(r'<script[^>]* src="/(assets/[^"]+)"', page)[-1]
    shutil.copy(dist / last, dist / "assets/newer.js")
    (dist / "index.html").unlink()
    (dist / "index.html").write_text(page.replace(last, "assets/newer.js"))
    return dist


async def test_upgrade_reloads_meeting_room_but_not_page_with_typed_text(
    cell: Cell, tmp_path: Path
) -> None:
    session = await cell.convene()
    upgraded = replace(cell.services.config, web_dist=another_build(tmp_path))
    newer = 'script[src="/assets/newer.js"]'
    async with chromium() as browser, application(upgraded) as address:
        typing = await cell.phone(browser, "/tai-khoan")
        await keep_papers(typing)
        await typing.reload()  # now through the service worker
        await typing.get_by_label("Mật khẩu mới").fill("đang gõ dở")
        room = await cell.phone(browser, "/icon.svg")
        await without_media(room.context, session["id"])
        async with room.expect_websocket():
            await room.goto(f"{cell.origin}/phien/{session['id']}/phong")
        await expect(room.locator("link[rel=manifest]")).to_be_attached()

        cell.line.lead_to(address)
        for page in (room, typing):
            await page.evaluate("dispatchEvent(new Event('online'))")
        await expect(room.locator(newer)).to_be_attached()
        assert room.url.endswith("/phong")
        await expect(typing.get_by_text("Đã có bản mới")).to_be_visible()
        await expect(typing.get_by_label("Mật khẩu mới")).to_have_value("đang gõ dở")
        await typing.get_by_role("button", name="Cập nhật").click()
        await expect(typing.locator(newer)).to_be_attached()
        cell.line.lead_to(None)


async def test_page_in_zalo_app_links_to_same_destination_in_system_browser(cell: Cell) -> None:
    host = cell.origin.removeprefix("http://")
    async with chromium() as browser:
        page = await browser.new_page(user_agent="Mozilla/5.0 (Linux; Android 9) Zalo android/12")
        await page.goto(f"{cell.origin}/phien/abc/vao")
        await expect(page.get_by_role("link", name="Mở bằng Chrome")).to_have_attribute(
            "href", re.compile(rf"^intent://{host}/dang-nhap\?ve=%2Fphien%2Fabc%2Fvao#Intent;")
        )
        page = await browser.new_page(user_agent="Mozilla/5.0 (iPhone) Mobile Zalo iOS/5")
        await page.goto(f"{cell.origin}/mot-lan#token")
        await expect(page.get_by_role("link", name="Mở bằng Safari")).to_have_attribute(
            "href", f"x-safari-{cell.origin}/mot-lan#token"
        )
