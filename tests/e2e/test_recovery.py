"""Members who cannot get in are let back in from a browser, in a session and outside one."""

import asyncio
import re
import time
from collections.abc import AsyncIterator
from contextlib import AsyncExitStack, suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pyotp
import pytest
from playwright.async_api import Browser, expect
from websockets import ConnectionClosed
from websockets.asyncio.client import ClientConnection

from server.accounts.identity import codes, recovery, sign_in
from server.app import build_services
from server.base.keys import new_id
from server.config import Config
from server.http.services import Services
from server.session.log.events import AgendaLine
from server.store.accounts import accounts
from server.store.caller import Actor
from server.store.database import Connection
from server.store.tables.accounts import sign_in as sign_in_table
from tests.e2e.screens import DESKTOP, PATIENCE, PHONE, Screen, chromium, without_media
from tests.e2e.signing_in import add_lock, choose_password
from tests.support import live_session
from tests.support.evidence import faults
from tests.support.live_session import SESSION, Person
from tests.support.people import add_role
from tests.support.settings import settings
from tests.support.site import HASHED
from tests.support.stack import DemoPerson
from tests.support.waiting import until

pytestmark = [pytest.mark.browser, pytest.mark.timeout(400), pytest.mark.slow(slice=10)]
SECRETARY, DEPUTY, MEMBER, ADMINISTRATOR = "p01", "p02", "p04", "p06"
ITEM = AgendaLine(id="i1", number=1, kind="vote", title="Quà Tết", minutes=20, motion="Mua quà")
BUDGET_SECONDS = 180
AUTHENTICATOR = codes.new_secret()  # the deputy's


@dataclass
class Cell:
    origin: str
    services: Services
    browser: Browser
    devices: dict[str, Person]
    leaving: AsyncExitStack

    async def open(self, person: str | None, size: Any, path: str, lock: bool = True) -> Screen:
        """Opens a page as a signed-in person, or on a new phone."""
        context = await self.browser.new_context(
            viewport=size, locale="vi-VN", reduced_motion="reduce", permissions=["microphone"]
        )
        context.set_default_timeout(PATIENCE)
        await without_media(context, SESSION)
        page = await context.new_page()
        if person:
            cookie = {"name": "chibo", "value": self.devices[person].token, "url": self.origin}
            await context.add_cookies([cookie])
        elif lock:
            await add_lock(page)
        await page.goto(self.origin + path)
        return Screen(None, DemoPerson(person or "", "", self.origin, "", ""), context, page)

    async def open_vote(self) -> dict[str, Any]:
        chair, present = self.devices[SECRETARY], list(self.devices.values())[:5]
        for person in present:
            socket = await self.leaving.enter_async_context(person.live())
            await live_session.heard(socket, "snapshot")
            self.leaving.callback(asyncio.create_task(stay_connected(socket)).cancel)

        async def opened() -> bool:
            return (await chair.post("commands/open", {"command_id": "open-0001"})).is_success

        await until(opened, 40)
        await chair.give("name-secretary", person="p03")
        await chair.give("start-roll-call")
        for person in present:
            await person.attend()
        for command in ("finish-roll-call", "approve-agenda"):
            await chair.give(command)
        await chair.give("start-item", item=ITEM.id)
        await chair.give("open-vote", motion=(await chair.view())["motion"]["id"])
        return (await self.devices[MEMBER].view())["motion"]


async def stay_connected(socket: ClientConnection) -> None:
    with suppress(ConnectionClosed):
        async for _ in socket:
            await socket.send('{"kind":"beat","line":"good"}')
            await asyncio.sleep(1)


def give_credentials(conn: Connection, services: Services) -> None:
    for number in (1, 2, 4, 6):
        accounts.set_password(conn, f"account{number}", HASHED)
    add_role(conn, "account6", "administrator", datetime.now(UTC))
    factor = "account2", new_id(), "totp", AUTHENTICATOR, datetime.now(UTC)
    sign_in.add_factor(conn, services.keys, *factor, confirmed=True)


def end_deputys_step_up(conn: Connection) -> None:
    conn.execute(sign_in_table.update().filter_by(id="signin2").values(stepped_up_at=None))


@pytest.fixture
async def cell(tmp_path: Path) -> AsyncIterator[Cell]:
    config = Config.load(settings(tmp_path))
    tokens = await live_session.settle(config, items=(ITEM,))
    async with AsyncExitStack() as stack:
        services = build_services(config)
        stack.callback(services.database.close)
        await services.database.write(give_credentials, services)
        address = await stack.enter_async_context(live_session.application(config))
        devices = await stack.enter_async_context(live_session.persons(services, tokens, address))
        stack.enter_context(live_session.recorder(services))
        browser = await stack.enter_async_context(chromium())
        origin = f"http://localhost:{address.rsplit(':', 1)[1]}"  # passkeys need a host name
        yield Cell(origin, services, browser, devices, stack)


async def shown_code(phone: Screen) -> str:
    return await phone.page.get_by_text(re.compile(r"^\d{4} \d{4}$")).inner_text()


async def fill_in(leader: Screen, code: str, name: str = "Đảng viên 04") -> None:
    await leader.press("Giúp vào lại")
    await leader.page.get_by_label("Ai không vào được?").select_option(label=name)
    await leader.page.get_by_label("Nhập mã đồng chí ấy đọc").fill(code)
    await leader.sees("Có máy đang chờ")
    await expect(leader.page.get_by_role("radio", checked=True)).to_have_count(0)
    await leader.page.get_by_role("radio", name="Đã gọi lại").check()


def found_nothing(*screens: Screen) -> None:
    assert [problem for screen in screens for problem in screen.troubles + screen.complaints] == []


async def test_member_with_a_new_phone_votes_again_during_the_session(cell: Cell) -> None:
    motion, old = await cell.open_vote(), cell.devices[MEMBER]
    await old.give("cast-ballot", **old.ballot(motion, "approve"))
    chair = await cell.open(SECRETARY, DESKTOP, f"/phien/{SESSION}/chu-tri")
    deputy = await cell.open(DEPUTY, PHONE, f"/phien/{SESSION}/phong")

    began = time.monotonic()
    phone = await cell.open(None, PHONE, f"/phien/{SESSION}/phong")
    await phone.press("Tôi không vào được")
    code = await shown_code(phone)
    await phone.page.reload()
    assert await shown_code(phone) == code
    await phone.look("recovery-code")

    await chair.press(re.compile("^Có mặt"))
    microphone = chair.page.get_by_role("button", name=re.compile("^Tiếng"), include_hidden=True)
    await microphone.click()
    await expect(microphone).not_to_contain_text("đang tắt")
    await chair.picture("recovery-console")
    await fill_in(chair, code)
    await expect(microphone).to_contain_text("đang tắt")
    await chair.sees("Tài khoản này đang có máy ở trong buổi họp")
    await chair.look("recovery-form")
    await chair.press("Gửi đề nghị")
    await chair.sees("Đồng chí p02 đang ở trong buổi họp")
    await chair.picture("recovery-sent")

    question = deputy.page.get_by_role("dialog", name="Cho đồng chí p04 vào lại?")
    await deputy.page.get_by_text("Cho đồng chí p04 vào lại?").first.wait_for(state="attached")
    await expect(question).to_be_hidden()  # the deputy's ballot comes first
    await deputy.vote("Tán thành")
    await expect(question).to_contain_text("đang có máy ở trong buổi họp")
    await deputy.look("recovery-question")
    await cell.services.database.write(end_deputys_step_up)
    await deputy.press("Đồng ý cho vào lại")
    await deputy.page.get_by_label("Mã đăng nhập, 6 số").fill(pyotp.TOTP(AUTHENTICATOR).now())
    await deputy.press("Xác nhận")
    await expect(chair.page.get_by_role("dialog")).to_contain_text("Đã đồng ý")
    await chair.page.get_by_role("dialog").get_by_role("button", name="Đóng").click()
    await expect(microphone).not_to_contain_text("đang tắt")

    await choose_password(phone.page)
    await phone.press("Xem phiếu của tôi")  # the old phone's ballot stands, and can be changed
    await phone.press("Đổi ý kiến")
    await phone.vote("Không tán thành")
    assert time.monotonic() - began < BUDGET_SECONDS

    assert (
        await old.post("commands/cast-ballot", old.ballot(motion, "approve"))
    ).status_code == 401
    for person in (cell.devices[name] for name in (SECRETARY, "p03", "p05")):
        await person.view()
        await person.give("cast-ballot", **person.ballot(motion, "approve"))
    counted = (await cell.devices[SECRETARY].view())["motion"]
    assert (counted["approve"], counted["disapprove"], counted["cast"]) == (4, 1, 5)
    assert faults(list(await cell.services.session.log.entries(SESSION))) == []
    found_nothing(chair, deputy, phone)


async def test_member_without_lock_or_card_votes_again_with_a_code_read_out(cell: Cell) -> None:
    await cell.open_vote()
    chair = await cell.open(SECRETARY, DESKTOP, f"/phien/{SESSION}/chu-tri")
    deputy = await cell.open(DEPUTY, PHONE, "/de-nghi")

    began = time.monotonic()
    phone = await cell.open(None, PHONE, f"/phien/{SESSION}/phong", lock=False)
    await phone.press("Tôi không vào được")
    await chair.press(re.compile("^Có mặt"))
    await fill_in(chair, await shown_code(phone))
    await chair.press("Gửi đề nghị")
    await deputy.press("Đồng ý cho vào lại")
    await chair.press("Cấp thẻ mới")
    read_out = await chair.page.get_by_text("Đọc cho đồng chí ấy mã số 1").inner_text()
    await chair.look("recovery-card")

    await choose_password(phone.page)
    await phone.sees("Nhập mã số 1 trên thẻ")
    await phone.page.get_by_role("textbox").fill(read_out[-7:].replace(" ", ""))
    await phone.press("Đăng nhập")
    await phone.vote("Tán thành")
    assert time.monotonic() - began < BUDGET_SECONDS

    await phone.press("Về phòng họp")
    await phone.sees("Nhờ cán bộ cấp trên xem máy này")
    await phone.look("recovery-enrol")
    assert faults(list(await cell.services.session.log.entries(SESSION))) == []
    found_nothing(chair, deputy, phone)


def invited_by_secretary(conn: Connection) -> None:
    now = datetime.now(UTC)
    recovery.write_link(conn, Actor("account1", now, new_id), "account2", "invitation", "", now)
    accounts.end_links(conn, "account2", now)


async def test_secretary_sees_who_is_no_second_person_and_who_needs_a_card(cell: Cell) -> None:
    await cell.services.database.write(invited_by_secretary)
    secretary = await cell.open(SECRETARY, DESKTOP, "/dang-vien/vao-duoc")
    await secretary.sees("Đồng chí p02 chưa làm người thứ hai")
    await secretary.press("Cấp thẻ Đảng viên 04")
    await secretary.sees("In thẻ mã")
    await secretary.look("recovery-dependent")
    found_nothing(secretary)


async def test_refused_member_gets_a_new_code_outside_a_session(cell: Cell) -> None:
    phone = await cell.open(None, PHONE, "/khong-vao-duoc")
    code = await shown_code(phone)
    secretary = await cell.open(SECRETARY, PHONE, "/dang-vien")
    await fill_in(secretary, code)
    await secretary.press("Gửi đề nghị")
    await secretary.sees("Gọi báo đồng chí ấy")

    deputy = await cell.open(DEPUTY, PHONE, "/")
    await deputy.sees("Cho đồng chí p04 vào lại?")
    await deputy.sees("đã xong")
    red = deputy.page.locator(".button.primary")
    await expect(red).to_have_text(["Đồng ý cho vào lại"])
    await expect(red).to_be_in_viewport()
    await deputy.look("recovery-request")
    await deputy.press("Từ chối")
    await secretary.sees("đã dừng")
    await phone.sees("Mã này không dùng được nữa")
    await phone.look("recovery-over")
    await phone.press("Lấy mã mới")
    assert await shown_code(phone) != code
    found_nothing(phone, secretary, deputy)


async def test_secretary_is_first_told_that_an_administrator_helps_the_deputy(cell: Cell) -> None:
    phone = await cell.open(None, PHONE, "/khong-vao-duoc")
    await phone.sees("Bí thư, phó bí thư thì gọi người quản trị")
    deputy = await cell.open(DEPUTY, PHONE, "/")
    await deputy.sees("đã xong")
    await deputy.page.context.clear_cookies()
    await deputy.page.goto(f"{cell.origin}/khong-vao-duoc")
    await deputy.sees("Gọi người quản trị, rồi đọc mã này")
    await deputy.look("recovery-code-of-deputy")

    secretary = await cell.open(SECRETARY, PHONE, "/dang-vien")
    await secretary.press("Giúp vào lại")
    await secretary.page.get_by_label("Ai không vào được?").select_option(label="Đảng viên 02")
    await secretary.sees("đọc mã cho người quản trị p06")
    await expect(secretary.page.get_by_label("Nhập mã đồng chí ấy đọc")).to_be_hidden()
    await secretary.look("recovery-of-deputy")
    await secretary.press("Tôi tự nhập mã")
    await secretary.sees("p02 không làm người thứ hai được nữa")
    await secretary.look("recovery-of-deputy-warned")
    found_nothing(phone, secretary)


async def test_deputy_is_told_that_an_administrator_helps_the_secretary(cell: Cell) -> None:
    await cell.open_vote()
    phone = await cell.open(None, PHONE, "/khong-vao-duoc")
    deputy = await cell.open(DEPUTY, PHONE, f"/phien/{SESSION}/phong")
    await deputy.vote("Tán thành")
    await deputy.press("Về phòng họp")
    await deputy.press_control("Danh sách")
    await deputy.press("Giúp vào lại")
    await deputy.page.get_by_label("Ai không vào được?").select_option(label="Đảng viên 01")
    await deputy.sees("đọc mã cho đồng chí p06")
    await deputy.picture("recovery-outranked")
    await deputy.press("Đóng")

    administrator = await cell.open(ADMINISTRATOR, DESKTOP, "/quan-tri/chi-bo/cell1")
    await fill_in(administrator, await shown_code(phone), "Đảng viên 01")
    await administrator.picture("recovery-administrator")
    await administrator.press("Gửi đề nghị")
    await deputy.press("Đồng ý cho vào lại")
    await phone.sees("Chào đồng chí p01")
    found_nothing(phone, deputy, administrator)
