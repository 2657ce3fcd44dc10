"""Browser test of device enrolment, including a warning about a phone shared by three."""

import pytest
from playwright.async_api import expect

from tests.e2e.enrolling import enrol, enter_cell, phone
from tests.e2e.screens import DESKTOP, chromium
from tests.e2e.seating import seated
from tests.e2e.signing_in import LOCK
from tests.support.enrolment import NAMES
from tests.support.installations import Pair, ok
from tests.support.peers import cell_side, committee, pair
from tests.support.register import synchronise

__all__ = ["cell_side", "committee", "pair"]
pytestmark = [pytest.mark.browser, pytest.mark.slow(slice=10)]
ZALO = "Mozilla/5.0 (Linux; Android 9; wv) Chrome/90.0 Mobile Safari/537.36 Zalo android/12"


async def test_members_enrol_devices_by_qr_code_and_printed_card(pair: Pair) -> None:
    above = pair[1]
    await pair[0].services.database.write(enter_cell)
    await synchronise(pair[0])
    # A passkey belongs to a name, never to an address made of numbers.
    page = f"{above.url.replace('127.0.0.1', 'localhost')}/dang-ky"
    async with chromium() as browser, await above.officer() as client:
        officer = await seated(browser, client, DESKTOP)
        await officer.page.goto("/cap-tren/so-dang-ky/installation1/cell1")
        await officer.sees("0/5 đảng viên đã đăng ký máy")
        await officer.press(f"Đăng ký máy {NAMES[0]}")
        await officer.look("enrol-ways")
        await officer.press("Đang có mặt: hiện mã QR")
        code = await officer.page.locator("dialog .code b").inner_text()
        await officer.look("enrol-qr")

        zalo = await phone(browser, ZALO)
        await zalo.page.goto(f"{page}#{code}")
        await zalo.sees(f"Kính gửi đồng chí {NAMES[0]}")
        way_out = zalo.page.get_by_role("link", name="Mở bằng Chrome")
        assert f"/dang-ky#{code}#Intent;" in (await way_out.get_attribute("href") or "")
        await expect(zalo.page.get_by_role("button", name="Đăng ký máy này")).to_have_count(0)
        await zalo.look("enrol-zalo")

        own = await phone(browser)
        lock = await own.context.new_cdp_session(own.page)
        await lock.send("WebAuthn.enable")
        await lock.send("WebAuthn.addVirtualAuthenticator", {"options": LOCK})
        await own.page.goto(f"{page}#{code}")
        await own.sees("Máy sẽ hỏi vân tay")
        await own.look("enrol-offer")
        await enrol(own, NAMES[0])
        await own.look("enrol-done")
        await officer.sees("Đăng ký trước officer")
        listed = ok(await client.get("/api/officer/cells/installation1/cell1/enrolments"))
        assert [d["has_passkey"] for member in listed["members"] for d in member["devices"]] == [
            True
        ]

        await officer.press("Đóng")
        await officer.press("In thẻ cho 4 người")
        await officer.sees("không gửi qua người quản trị của chi bộ")
        await officer.look("enrol-cards")
        await officer.page.emulate_media(media="print")
        await officer.picture("enrol-cards-printed")
        names = await officer.page.locator(".printed h2").all_inner_texts()
        codes = await officer.page.locator(".printed .code").all_inner_texts()
        await officer.page.emulate_media(media="screen")
        await officer.press("Đóng")

        shared = await phone(browser)  # which has no lock
        await shared.page.goto(page)
        await shared.page.get_by_label("Mã in trên thẻ").fill(codes[0].upper())
        await shared.look("enrol-typed")
        await shared.press("Tiếp tục")
        await enrol(shared, names[0])
        for name, code in zip(names[1:3], codes[1:3], strict=True):
            await shared.page.goto(f"{page}#{code}")
            await enrol(shared, name)
        await officer.page.reload()
        await officer.sees("Máy của 3 đảng viên cần hỏi lại")
        await officer.look("enrol-register")
        await officer.press(f"Xem máy {names[0]}")
        await officer.sees(f"Dùng chung với: {names[1]}, {names[2]}")
        await officer.look("enrol-shared")
        await officer.press("Đã hỏi, đúng máy")
        await officer.press("Đóng")
        await officer.sees("2/5 đảng viên đã đăng ký máy")
        for screen in (officer, zalo, own, shared):
            assert screen.troubles + screen.complaints == []
