"""Browser test of device enrolment, with phones that are held until the officer has seen them."""

import pytest
from playwright.async_api import expect

from tests.e2e.enrolling import enrol, enter_cell, held_number, phone
from tests.e2e.screens import DESKTOP, PHONE, chromium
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
        await officer.page.goto("/cap-tren/chi-bo/installation1/cell1?phan=dang-vien")
        await officer.page.get_by_role("link", name="Đăng ký máy của đảng viên").click()
        await officer.sees("0 xong, 0 máy chờ xem, 5 chưa đăng ký")
        await officer.page.get_by_role("button", name=NAMES[0], exact=True).click()
        await expect(officer.page.get_by_role("button", name="Gửi qua")).to_have_count(0)
        await officer.look("enrol-ways")
        await officer.press("Đóng")
        await officer.press(f"Hiện mã QR {NAMES[0]}")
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
        await officer.sees("1 xong, 0 máy chờ xem, 4 chưa đăng ký")
        await expect(officer.page.locator("dialog")).to_have_count(0)
        listed = ok(await client.get("/api/officer/cells/installation1/cell1/enrolments"))
        assert [d["has_passkey"] for member in listed["members"] for d in member["devices"]] == [
            True
        ]

        await officer.press("In thẻ cho 4 người")
        await officer.sees("không gửi qua người quản trị của chi bộ")
        await officer.look("enrol-cards")
        await officer.page.emulate_media(media="print")
        await officer.picture("enrol-cards-printed")
        names = await officer.page.locator(".printed h2").all_inner_texts()
        codes = await officer.page.locator(".printed .code").all_inner_texts()
        await officer.page.emulate_media(media="screen")
        await officer.press("Đóng")

        first, second, third = [await phone(browser) for _ in range(3)]  # which have no lock
        await first.page.goto(page)
        await first.page.get_by_label("Mã in trên thẻ").fill(codes[0].upper())
        await first.look("enrol-typed")
        await first.press("Tiếp tục")
        await enrol(first, names[0])
        await second.page.goto(f"{page}#{codes[1]}")
        await enrol(second, names[1])
        await third.page.goto(f"{page}#{codes[2]}")
        await third.press("Đăng ký máy này")

        numbers = [await held_number(screen) for screen in (first, second, third)]
        await third.look("enrol-held")
        for name, number in zip(names[:2], numbers[:2], strict=True):
            await officer.page.get_by_label(f"Đã xem máy của {name}, số {number}").check()
        await officer.look("enrol-hall")
        await officer.page.set_viewport_size(PHONE)
        await officer.look("enrol-hall-phone")
        await officer.press("Xác nhận 2 máy")
        await first.sees("Đã đăng ký xong")

        await officer.press("Thu hồi máy sai số")
        await officer.page.get_by_label(f"{names[2]}, {numbers[2]}").check()
        await officer.page.locator("dialog").get_by_role("button", name="Thu hồi").click()
        await third.sees("Máy này đã bị thu hồi")
        await officer.sees("3 xong, 0 máy chờ xem, 2 chưa đăng ký")
        for screen in (officer, zalo, own, first, third):
            assert screen.troubles + screen.complaints == []
