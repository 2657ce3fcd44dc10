"""Browser test of registering, admitting, losing and removing a room system."""

from datetime import UTC, datetime
from pathlib import Path

import pytest
from playwright.async_api import Page, expect
from websockets.asyncio.client import connect

from server.base.gateway_protocol import ROOM_SYSTEM_PATH, HangUp, Hearing
from server.config import Config
from server.meeting.calls.room_systems import queries, refusals
from server.store import key_values
from tests.e2e.counting_board import seat
from tests.e2e.display_modes import in_every_mode
from tests.e2e.eyes import flaws
from tests.e2e.screens import ARTEFACTS, DESKTOP, PHONE, chromium
from tests.support.live_session import inhabited, recorder
from tests.support.people import add_role
from tests.support.settings import GATEWAY_KEY, GATEWAY_ON, settings

pytestmark = [pytest.mark.browser, pytest.mark.timeout(300), pytest.mark.slow(slice=10)]


async def press(page: Page, name: str) -> None:
    await page.get_by_role("button", name=name, exact=True).click()


async def shows(page: Page, text: str, picture: str) -> None:
    for size in (PHONE, DESKTOP):
        await page.set_viewport_size(size)
        await expect(page.get_by_text(text)).to_be_visible(timeout=15_000)
        await page.screenshot(path=ARTEFACTS / f"room-system-{picture}-{size['width']}.png")
        assert await flaws(page) == []


async def test_room_system_is_registered_admitted_and_removed(tmp_path: Path):
    config = Config.load(settings(tmp_path, **GATEWAY_ON))
    async with inhabited(config) as (people, services), chromium() as browser:
        await services.database.write(add_role, "account1", "administrator", datetime.now(UTC))
        address, chair = people["p01"].address, await seat(browser, people["p01"])
        admin = await chair.context.new_page()
        await admin.goto(f"http://{address}/quan-tri/may-chu")
        await admin.get_by_role("tab", name="Thiết bị hội nghị").click()
        await press(admin, "Đăng ký thiết bị")
        await admin.get_by_label("Tên phòng họp").fill("Hội trường")
        await admin.get_by_label("Địa chỉ SIP").fill("hội trường")
        await press(admin, "Đăng ký")
        await shows(admin, "không đúng dạng", "form")
        assert await in_every_mode(admin, "dang-ky-thiet-bi") == []
        await admin.get_by_label("Địa chỉ SIP").fill("hall@127.0.0.1")
        await admin.get_by_label("Mã đối chiếu chứng thư").fill("AB" * 32)
        refused = {"certificate": 3, "full": 1}
        await services.database.write(refusals.record, refused, datetime.now(UTC))
        await press(admin, "Đăng ký")
        await shows(admin, "Mật khẩu chỉ hiện lần này", "registered")
        await expect(admin.get_by_text("ab" * 32)).to_be_visible()
        await expect(admin.get_by_text("3 lần, gần nhất")).to_be_visible()
        assert await in_every_mode(admin, "thiet-bi-hoi-nghi") == []

        (system,) = await services.database.read(queries.all_rows)
        url = f"ws://{address}{ROOM_SYSTEM_PATH.format(system_id=system.id, call_id='1')}"
        key = {"Authorization": f"Bearer {GATEWAY_KEY}"}
        async with connect(url, additional_headers=key, proxy=None) as call:
            await chair.button("Cho vào Hội trường").dblclick(delay=200)  # "Ngắt" takes its place
            await call.send(Hearing(hearing=True).model_dump_json())
            await shows(chair.page, "Hội trường: Đã kết nối", "connected")
            await call.send(HangUp().model_dump_json())
            await call.wait_closed()

        with recorder(services):
            await people["p01"].open_session()
            await chair.press_in_notice("Nối lại")
            await services.database.write(key_values.put, "gateway", {}, datetime.now(UTC))
            await press(chair.page, "Gọi Hội trường")
            await chair.sees("Đang gọi")
            await services.database.write(queries.change, system.id, {"call_state": "no_answer"})
            await chair.page.reload()
            await chair.press_in_notice("Nối lại")  # the warning outlasts the failed call
            await shows(chair.page, "Không ai trả lời", "dropped")
            await expect(chair.button("Gọi Hội trường")).to_be_visible()
            await press(chair.page, "Ngắt Hội trường")
            await expect(chair.page.get_by_text("không nghe được buổi họp")).to_have_count(0)

        await press(admin, "Gỡ Hội trường")
        await press(admin, "Gỡ")
        await expect(admin.get_by_text("Chưa có thiết bị nào")).to_be_visible()
        await expect(admin.get_by_text("Mật khẩu:")).to_be_hidden()
