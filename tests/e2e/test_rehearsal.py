"""A leader and a member rehearse on the real screens, with camera, sound and a ballot."""

import re
from urllib.parse import urljoin, urlsplit

import pytest
from playwright.async_api import expect

from tests.e2e.chairing import red
from tests.e2e.meeting import CALM, CHAIR, SEN
from tests.e2e.screens import DESKTOP, PHONE, Screen, chromium, picture
from tests.support.stack import Stack

pytestmark = [pytest.mark.real_time, pytest.mark.browser, pytest.mark.slow(slice=10)]

PASSED = "Gửi và nhận được hình, tiếng"


async def test_rehearsal_is_labelled_on_every_screen_and_reports_device_checks(stack: Stack):
    account = await stack.account(CHAIR)
    for session in (await account.get("/api/sessions"))["sessions"]:
        if session["stage"] in ("convened", "waiting"):  # the demo's session, which has precedence
            await account.post(f"/api/sessions/{session['id']}/cancel", reason="Để họp thử")
    await account.close()
    async with chromium(CALM) as browser:
        chair = await Screen.open(stack, browser, CHAIR, DESKTOP, "/hop-thu")
        await chair.sign_in()
        await chair.press("Bắt đầu họp thử")
        await chair.enter_as_chair()
        sen = await Screen.open(stack, browser, SEN, PHONE)
        await sen.sign_in()
        async with await sen.context.new_page() as blocked:  # as on a network that bars the engine
            await blocked.route_web_socket(re.compile("/rtc"), lambda socket: socket.close())
            await chair.page.wait_for_url("**/chu-tri")
            path = urlsplit(chair.page.url).path.replace("chu-tri", "vao")
            await blocked.goto(urljoin(sen.page.url, path))
            await expect(blocked.get_by_text("Chưa nối được máy chủ hình, tiếng")).to_be_visible()
            await picture(blocked, "device-test-failed")
        await sen.press("Vào họp thử")
        await sen.sees(PASSED)
        await sen.picture("device-test-passed")
        await sen.press("Tôi đã sẵn sàng")
        await sen.sees_moving_pictures()
        await sen.press(re.compile("^Tiếng"))
        await chair.picture("rehearsal-console")
        await sen.picture("rehearsal-room")

        await chair.press_step()
        await chair.press_step(SEN)
        await sen.press("Có mặt")
        await chair.press(re.compile("^Tôi có mặt"))
        ballot = sen.page.get_by_role("dialog")
        while "biểu quyết" not in await chair.step().inner_text():
            await chair.press_step()
        await red(chair, "biểu quyết")
        await chair.vote("Tán thành")  # the chair's ballot has opened by itself
        await expect(ballot.get_by_text("HỌP THỬ", exact=True)).to_be_visible()
        await sen.picture("rehearsal-ballot")
        await sen.vote("Tán thành")

        async with await chair.context.new_page() as projector:
            await projector.goto(chair.page.url.replace("chu-tri", "may-chieu"))
            await expect(projector.get_by_text("HỌP THỬ", exact=True).first).to_be_in_viewport()
            await expect(projector.get_by_text("BIỂU QUYẾT THỬ").first).to_be_visible()
            await picture(projector, "rehearsal-projector")

        await chair.press("Kết quả thử")
        row = chair.page.get_by_role("row", name=SEN)
        await expect(row.get_by_role("cell")).to_have_text(["Được"] * 3, timeout=15_000)
        await expect(row).to_contain_text(PASSED)
        await chair.picture("rehearsal-results")
        await chair.press("Kết thúc họp thử")
        for screen in (chair, sen):
            await screen.sees("Buổi họp thử đã kết thúc")
            assert screen.troubles == []
        await sen.picture("rehearsal-over")
