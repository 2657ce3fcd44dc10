"""Browser tests of writing, signing, returning and correcting a session's documents."""

import re
from datetime import UTC, datetime, timedelta

import pyotp
import pytest
from playwright.async_api import Page, expect

from server.accounts.identity.sign_in import add_factor
from server.store.tables.accounts import sign_in
from tests.e2e.eyes import barriers, flaws
from tests.e2e.fictional import PHONE
from tests.e2e.reading import read_documents
from tests.e2e.screens import ARTEFACTS, DESKTOP, chromium
from tests.server.documents.issuing.authorities import authorities
from tests.server.documents.issuing.office import ISSUED, PASSWORD, Person, leaves, reported, tended
from tests.server.documents.issuing.voted import CANAL, adopted
from tests.support.drafting import LABOUR, LEVY
from tests.support.installations import SESSION, meeting_of, ok
from tests.support.peers import cell_side, committee, pair
from tests.support.waiting import until

__all__ = ["authorities", "cell_side", "committee", "pair"]
pytestmark = [pytest.mark.browser, pytest.mark.slow(slice=10)]


async def press(page, name: str, role: str = "button") -> None:
    await page.get_by_role(role, name=re.compile(f"^\\s*{name}")).last.click()


async def sees(page: Page, words: str, picture: str = "") -> None:
    await expect(page.get_by_text(words).first).to_be_visible(timeout=60_000)
    if picture:
        await page.screenshot(path=ARTEFACTS / f"van-ban-{picture}.png", full_page=True)
        assert await flaws(page) + await barriers(page) == []


async def opened(browser, site, cookie: str, path: str, size=PHONE) -> Page:
    context = await browser.new_context(viewport=size, reduced_motion="reduce")
    await context.add_cookies([{"name": "chibo", "value": cookie, "url": site.url}])
    page = await context.new_page()
    await page.goto(site.url + path)
    return page


async def test_minutes_are_signed_then_officer_returns_report_and_chair_answers(pair, authorities):
    cell, above = pair
    for site in pair:
        authorities.trusted(site.config.signing.trust_dir)
    await reported(cell)
    async with chromium() as browser, await above.officer() as signed_in:
        scribe = await opened(browser, cell, "p03", f"/phien/{SESSION}")
        await press(scribe, "Văn bản và chữ ký", "link")
        await sees(scribe, "Hạn ký và gửi", "list")
        await press(scribe, "Nghị quyết số 01-NQ", "link")
        await scribe.get_by_label("Nhiệm vụ, giải pháp cụ thể").fill("Làm 300 m mương.")
        await press(scribe, "Lưu và xem trước")
        await sees(scribe, "Làm 300 m mương.", "writing")
        await press(scribe, "Chốt nội dung")
        await press(scribe, "Chốt bản số 1")
        await press(scribe, "Ký tiếp: Biên bản", "link")
        await press(scribe, "Ký văn bản")
        await scribe.get_by_label("Cách ký").select_option("outside")
        async with scribe.expect_download() as download:
            await press(scribe, "1. Tải tệp", "link")
        signed = await authorities.signs(
            (await (await download.value).path()).read_bytes(), "scribe"
        )
        file = {"name": "da-ky.pdf", "mimeType": "application/pdf", "buffer": signed}
        await scribe.get_by_label("Chọn tệp đã ký").set_input_files(file)
        await sees(scribe, "da-ky.pdf", "outside")
        await press(scribe, "Gửi tệp đã ký")
        await sees(scribe, "Chờ đồng chí Đảng viên 01 ký")

        chair = await opened(browser, cell, "p01", f"/phien/{SESSION}/van-ban/minutes")
        await press(chair, "Ký văn bản")
        await chair.get_by_label("Mật khẩu đăng nhập").fill(PASSWORD)
        await press(chair.get_by_role("dialog"), "Ký")
        await sees(chair, "Ký tiếp: Nghị quyết", "signed")
        for site in pair:
            await tended(site.services)

        officer = await opened(
            browser, above, signed_in.cookies["chibo"], f"/ho-so/{SESSION}?phan=van-ban", DESKTOP
        )
        await sees(officer, "Đã ký, kiểm tra đạt", "officer")
        await officer.get_by_role("button", name="Chi tiết Biên bản").first.click()
        await sees(officer, "Nội dung đúng từng byte")
        await press(officer, "Trả lại để bổ sung")
        await officer.get_by_label("Nêu riêng từng phần").select_option("Điểm danh")
        await officer.get_by_label("Điểm danh: lý do").fill("Ai đến muộn?")
        await press(officer.get_by_role("dialog"), "Trả lại để bổ sung")
        await sees(officer, "[Điểm danh] Ai đến muộn?")
        async with cell.worker():
            await until(lambda: cell.events("report-reviewed"))
        await chair.goto(f"{cell.url}/phien/{SESSION}/sau-hop")
        await sees(chair, "Điểm danh: trả lời", "returned")
        await expect(chair.get_by_role("button", name="Niêm phong và gửi")).to_be_disabled()
        await chair.get_by_label("Điểm danh: trả lời").fill("Không có ai.")
        await press(chair, "Niêm phong và gửi bản số 2")
        (answer,) = await until(lambda: cell.events("report-corrected"))
        assert answer.event.text == "[Điểm danh] Không có ai."


async def test_transferred_signer_still_signs_and_deputy_signs_for_deceased(pair):
    cell = pair[0]
    chair, _, scribe, _ = await reported(cell)
    await leaves(scribe)
    await leaves(chair, "died")

    async def sign(page: Page) -> None:
        await press(page, "Ký văn bản")
        await page.get_by_label("Mật khẩu đăng nhập").fill(PASSWORD)
        await press(page.get_by_role("dialog"), "Ký")

    async with chromium() as browser:
        former = await opened(browser, cell, "p03", "/")
        await sees(former, "Mời đồng chí ký biên bản", "former")
        await press(former, "Đọc và ký", "link")
        await read_documents(former, 1)
        await former.get_by_label("Mật khẩu đăng nhập").fill(PASSWORD)
        await press(former, "Ký văn bản này")
        await sees(former, "Đã ký: Biên bản", "former-done")

        deputy = await opened(browser, cell, "p02", f"/phien/{SESSION}/van-ban/minutes", DESKTOP)
        await sees(deputy, "đã từ trần nên không ký được", "impeded")
        await press(deputy, "Không chờ chữ ký này nữa")
        await sees(deputy, "Đảng viên 02 ký thay", "passing")
        await press(deputy, "Xác nhận")
        await sign(deputy)
        await sees(deputy, "Đã ký đủ", "passed")


async def test_adopted_resolution_is_corrected_signed_and_shown_with_changes(pair):
    cell, above = pair
    await reported(cell, adopted(meeting_of(cell)))

    async def photographed(page: Page, words: str, picture: str) -> None:
        for size, suffix in ((DESKTOP, "-may-tinh"), (PHONE, "")):
            await page.set_viewport_size(size)
            await sees(page, words, picture + suffix)

    async with chromium() as browser, await above.officer() as signed_in:
        chair = await opened(browser, cell, "p01", f"/phien/{SESSION}/van-ban/resolution")
        await photographed(chair, LABOUR, "voted")
        await press(chair, "Chốt nội dung")
        await press(chair, "Chốt bản số 1")
        await press(chair, "Sửa thành bản mới")
        await chair.get_by_label("Đoạn cần sửa").select_option("decided.m2.part.canal")
        point = chair.get_by_role("textbox", name="Điểm 3 phần II")
        await point.fill(CANAL.replace("ba tuần", "sáu tuần"))
        await press(chair, "Lưu và xem trước")
        await photographed(chair, "làm đổi con số", "correcting")
        await point.fill(CANAL.replace("Mên", "Mến").replace("chưa", "chữa"))
        await chair.get_by_label("Nội dung ghi thêm").fill(LEVY)
        await press(chair, "Chốt nội dung")
        await chair.get_by_label("Lý do sửa").fill("Gõ sai dấu")
        await press(chair, "Chốt bản số 2")
        await photographed(chair, "có thể đổi nghĩa", "corrected")
        await press(chair, "Ký văn bản")
        dialog = chair.get_by_role("dialog")
        await expect(dialog.locator("ins").first).to_contain_text("Mến")
        await chair.get_by_label("Mật khẩu đăng nhập").fill(PASSWORD)
        await sees(chair, "Mật khẩu đăng nhập", "signing")
        await press(dialog, "Ký")
        await expect(dialog.get_by_role("button", name="Đang ký…")).to_be_visible()
        await sees(chair, "Ký tiếp: Báo cáo")

        member = await opened(browser, cell, "p04", f"/phien/{SESSION}/van-ban/resolution")
        await photographed(member, LABOUR, "member")
        await expect(member.get_by_text("ĐÁNH GIÁ THÁNG 11")).to_be_in_viewport()
        await expect(member.locator("del").first).to_contain_text("Mên")
        await expect(member.locator(".later")).to_contain_text(f"Ghi chú: {LEVY}")
        await expect(member.get_by_text("không độc lập")).to_be_hidden()
        await member.get_by_text("Chi tiết kỹ thuật").click()
        await sees(member, "không độc lập")

        for site in pair:
            await tended(site.services)
        officer = await opened(
            browser, above, signed_in.cookies["chibo"], f"/ho-so/{SESSION}?phan=van-ban"
        )
        await officer.get_by_text("Các bản dự thảo và chỗ sửa (2)").click()
        drafts = officer.get_by_role("region", name="Nghị quyết tại hội nghị")
        await expect(drafts.locator("del")).to_contain_text("500.000 đồng")
        await photographed(officer, "Đã thông qua bản số 2", "voted-officer")

        await chair.goto(f"{cell.url}/phien/{SESSION}/sau-hop")
        await photographed(chair, "Đến lượt đồng chí ký báo cáo", "owed")
        for who, name in (("p01", "report"), ("p03", "minutes"), ("p01", "minutes")):
            ok(await Person(cell, who).sign(name))
        await chair.reload()
        await sees(chair, "Văn bản đã ký đủ", "all-signed")
        await expect(chair.get_by_role("link", name=re.compile("và ký"))).to_have_count(0)


@pytest.mark.slow
async def test_chair_signs_all_three_session_documents_in_three_clicks(pair):
    cell = pair[0]
    scribe = (await reported(cell, adopted(meeting_of(cell))))[2]
    secret, earlier = pyotp.random_base32(), datetime.now(UTC) - timedelta(minutes=30)

    def signed_in_before_the_session(conn) -> None:
        add_factor(conn, cell.services.keys, "p01", "app", "totp", secret, earlier, confirmed=True)
        conn.execute(sign_in.update().filter_by(id="p01").values(stepped_up_at=earlier))

    await cell.services.database.write(signed_in_before_the_session)
    async with chromium() as browser:
        chair = await opened(browser, cell, "p01", f"/phien/{SESSION}/chu-tri", DESKTOP)
        await chair.evaluate("window.presses = 0; addEventListener('click', () => presses++)")
        await press(chair, "Xem và ký văn bản", "link")
        await sees(chair, "Biên bản: chờ đồng chí Đảng viên 03 ký trước", "all-early")
        await expect(chair.get_by_role("article").first).to_contain_text("BÁO CÁO")
        await expect(chair.get_by_label("Mật khẩu đăng nhập")).to_have_count(0)
        ok(await scribe.sign("minutes"))
        await expect(chair.get_by_role("article")).to_have_count(3, timeout=60_000)
        await expect(chair.get_by_role("button", name="Xem tiếp")).to_be_visible()
        await read_documents(chair, 3)
        await sees(chair, LABOUR, "all-last")
        await chair.get_by_label("Mật khẩu đăng nhập").fill(PASSWORD)
        await press(chair, "Ký 3 văn bản")
        await chair.get_by_label("Mã đăng nhập, 6 số").fill(pyotp.TOTP(secret).now())
        await press(chair, "Xác nhận")
        await expect(chair.get_by_role("button", name="Đang ký…")).to_be_visible()
        await sees(chair, "Không còn văn bản nào chờ đồng chí ký", "all-done")
        assert await chair.evaluate("presses") == 3
        await expect(chair.locator(".button.primary")).to_have_text(["Xác nhận với cấp trên"])
        await chair.goto(f"{cell.url}/phien/{SESSION}/chu-tri")
        await sees(chair, "Không còn văn bản nào phải ký", "all-closing")
        await expect(chair.locator(".button.primary")).to_have_text(["Xác nhận với cấp trên"])
    assert ok(await scribe("GET", ISSUED))["due_at"] is None


async def test_changed_document_is_shown_again_before_signing(pair):
    chair, _, scribe, _ = await reported(pair[0])
    ok(await chair.sign("report"))
    async with chromium() as browser:
        page = await opened(browser, pair[0], "p01", f"/phien/{SESSION}/ky")
        await sees(page, "QUYẾT NGHỊ")
        await page.get_by_label("Mật khẩu đăng nhập").fill(PASSWORD)

        async def changed_on_the_way(route) -> None:
            written = {"revision": 0, "texts": {"plan": LEVY}}
            ok(await scribe("PUT", f"{ISSUED}/resolution", json=written))
            await route.continue_()

        await page.route("**/signatures", changed_on_the_way, times=1)
        await press(page, "Ký văn bản này")
        await sees(page, "vừa thay đổi sau khi đồng chí xem")
        await sees(page, LEVY, "all-changed")
        assert (await chair.documents())["resolution"]["versions"] == []
        await press(page, "Ký văn bản này")
        await sees(page, "Đã ký: Nghị quyết")


async def test_document_is_not_called_signed_while_signing_or_after_a_refusal(pair):
    chair = (await reported(pair[0]))[0]
    ok(await chair.sign("report"))
    async with chromium() as browser:
        page = await opened(browser, pair[0], "p01", f"/phien/{SESSION}/ky")
        await sees(page, "QUYẾT NGHỊ")
        await page.get_by_label("Mật khẩu đăng nhập").fill(PASSWORD)
        held = []
        await page.route("**/signatures", lambda route: held.append(route))
        await press(page, "Ký văn bản này")
        await sees(page, "Chưa ký xong")
        await until(lambda: held)

        listing = ok(await chair("GET", ISSUED))
        documents = {one["name"]: one for one in listing["documents"]}
        for_another = documents["minutes"]["versions"][0] | {"mine_later": False}
        documents["resolution"].update(draft_sha256="", versions=[for_another])
        await page.route("**/issued", lambda route: route.fulfill(json=listing))
        await held[0].fulfill(status=409, json={"code": "issue_changed", "message": "Đã đổi."})
        await expect(page.get_by_role("link", name="Nghị quyết")).to_be_visible()
        await expect(page.get_by_text("Đã ký:")).to_have_count(0)
