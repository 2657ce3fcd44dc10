"""Browser tests of session preparation: roster, accounts, pairing, documents, summons."""

import re
import shutil
import sqlite3
import time
from collections.abc import AsyncIterator, Iterator
from contextlib import closing
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any
from urllib.parse import urljoin, urlsplit

import pyotp
import pytest
import typst
from playwright.async_api import Browser, FilePayload, expect

from server.base.times import VIETNAM
from tests.e2e.display_modes import in_every_mode
from tests.e2e.eyes import barriers
from tests.e2e.screens import ARTEFACTS, DESKTOP, PHONE, Screen, chromium
from tests.e2e.signing_in import choose_password
from tests.support.stack import ROOT, Stack, fetch

pytestmark = [pytest.mark.browser, pytest.mark.timeout(300), pytest.mark.slow(slice=10)]

SECRETARY, DEPUTY, SEN, ADMINISTRATOR, OTHER = (
    "Lò Văn Chung",
    "Hà Thị Mến",
    "Lường Thị Sen",
    "Đinh Thị Vân",
    "Mùa A Phong",
)
LOI = "Cầm Bá Lợi"
HEADER = "Họ và tên;Điện thoại;Loại;Hoàn cảnh\n"
RIGHT = "Mùa Thị Dợ;0900 000 151;chính thức;làm xa\n"
WRONG = "Vàng A Sử;12;chính thức;làm xa\nLý Thị Pà;0900000153;không rõ;làm xa\n"
PASSWORD = "rung-xanh-nuoc-biec-77"


@pytest.fixture(scope="module")
def stack(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Stack]:
    assert (ROOT / "web/dist/index.html").exists(), "the web bundle is not built: make setup"
    running = Stack(tmp_path_factory.mktemp("preparing"))
    running.start()
    yield running
    shutil.copy(running.full_log, ARTEFACTS / "supervisor-preparing.log")
    running.stop()


@pytest.fixture
async def browser() -> AsyncIterator[Browser]:
    async with chromium() as running:
        yield running


async def signed_in(stack: Stack, browser: Browser, name: str, size: Any) -> Screen:
    screen = await Screen.open(stack, browser, name, size)
    await screen.sign_in()
    return screen


def no_complaints(*screens: Screen) -> None:
    problems = [problem for screen in screens for problem in screen.troubles + screen.complaints]
    assert not problems, "\n".join(problems)


async def test_roster_import_saves_nothing_until_every_row_is_valid(stack: Stack, browser: Browser):
    chung = await signed_in(stack, browser, SECRETARY, DESKTOP)
    await chung.look("20-sessions")
    await chung.go_to("Buổi họp")
    await chung.look("21-cell-sessions")
    await chung.go_to("Đảng viên")
    await chung.sees("Quàng Văn Thịnh")
    await chung.look("22-members")
    await chung.press("Nhập từ bảng tính")
    await choose_list(chung, HEADER + RIGHT + WRONG)
    await chung.sees("Có 2 lỗi, nên chưa ghi gì.")
    for name, complaint in (("Vàng A Sử", "điện thoại"), ("Lý Thị Pà", "[Ll]oại")):
        row = chung.page.get_by_role("listitem").filter(has_text=name)
        await expect(row).to_contain_text(re.compile(complaint))
    await chung.look("23-list-with-errors")
    assert "Mùa Thị Dợ" not in await names(stack), "a list with errors was written in part"
    await choose_list(chung, HEADER + RIGHT)
    await chung.press("Nhập danh sách")
    await chung.sees("Đã nhập lúc")
    await chung.go_to("Đảng viên")
    assert "Mùa Thị Dợ" in await names(stack)
    await a_newcomer_gets_in(stack, browser, chung)
    await a_printed_card_is_enough(stack, browser, chung)
    no_complaints(chung)


async def choose_list(screen: Screen, text: str) -> None:
    file: FilePayload = {"name": "danh-sach.csv", "mimeType": "text/csv", "buffer": text.encode()}
    await screen.page.get_by_label("Chọn tệp").set_input_files(file)


async def names(stack: Stack) -> list[str]:
    account = await stack.account(ADMINISTRATOR)
    cell = (await account.get("/api/cells"))["cells"][0]["id"]
    members = (await account.get(f"/api/cells/{cell}/members"))["members"]
    await account.close()
    return [member["name"] for member in members]


async def a_newcomer_gets_in(stack: Stack, browser: Browser, chung: Screen) -> None:
    """Invites a new member by link; she sets a password and an authenticator app."""
    await chung.go_to("Đảng viên")
    row = chung.page.get_by_role("listitem").filter(has_text="Mùa Thị Dợ")
    await row.get_by_role("button").click()
    await chung.press("Mời đăng nhập lần đầu")
    await chung.sees("Trao tận tay")
    await chung.look("24-invitation")
    link = await chung.page.locator("dialog .link").inner_text()
    phone = await Screen.open(stack, browser, SEN, PHONE, "/dang-nhap")
    await phone.page.goto("about:blank")
    await phone.page.goto(link)
    await phone.sees("Chào đồng chí Mùa Thị Dợ")
    await phone.look("25-one-time-link/sign-in")
    await choose_password(phone.page, PASSWORD)
    await with_a_new_authenticator(phone)
    no_complaints(phone)
    await phone.context.close()


async def a_printed_card_is_enough(stack: Stack, browser: Browser, chung: Screen) -> None:
    """Issues a printed code card and checks that each code signs in only once."""
    await chung.press("Xong")
    await chung.page.get_by_role("listitem").filter(has_text=LOI).get_by_role("button").click()
    await chung.press("Cấp thẻ mã")
    await chung.sees(f"Thẻ mã của đồng chí {LOI}")
    await chung.look("28-card-of-codes")
    codes = await chung.page.locator("dialog .card b").all_inner_texts()
    loi = await Screen.open(stack, browser, LOI, PHONE)
    await to_the_card(loi, "Nhập mã số 1 trên thẻ")
    await loi.look("29-code-of-a-card")
    await loi.page.get_by_label("Mã đăng nhập, 6 số").fill(codes[0])
    await loi.press("Đăng nhập")
    await loi.from_menu("Tài khoản")
    await loi.press("Đăng xuất")
    await to_the_card(loi, "Nhập mã số 2 trên thẻ")
    await loi.page.get_by_label("Mã đăng nhập, 6 số").fill(codes[0])
    await loi.press("Đăng nhập")
    await expect(loi.page.get_by_role("alert")).to_contain_text(re.compile("[Mm]ã"))
    await loi.page.get_by_label("Mã đăng nhập, 6 số").fill(codes[1])
    await loi.press("Đăng nhập")
    await loi.is_at_home()
    no_complaints(loi)
    await loi.context.close()


async def to_the_card(phone: Screen, prompt: str) -> None:
    await phone.page.get_by_label("Số điện thoại").fill(phone.person.phone)
    await phone.page.get_by_label("Mật khẩu", exact=True).fill(phone.person.password)
    await phone.press("Đăng nhập")
    await phone.sees(prompt)  # before the code of an app, which they have as well


async def with_a_new_authenticator(phone: Screen) -> None:
    await phone.sees("Còn một bước nữa")
    await phone.look("26-first-factor")
    await phone.press("Tôi muốn dùng ứng dụng tạo mã")
    await phone.sees("Cài ứng dụng tạo mã")
    secret = (await phone.page.locator("p.secret").inner_text()).replace(" ", "")
    await phone.look("26-authenticator")
    drawn = await phone.page.locator(".qr path").first.bounding_box()
    assert drawn, "no code to scan"
    assert drawn["width"] > 150, "the code is too small to scan"
    await phone.page.get_by_label("Mã đăng nhập, 6 số").fill(pyotp.TOTP(secret).now())
    await phone.press("Xong, đăng nhập")
    await phone.sees("Chép các mã dự phòng")
    await phone.look("27-recovery-codes")
    await phone.press("Tôi đã chép xong")
    await phone.is_at_home()


async def test_administrator_records_and_withdraws_ruling_that_overrides_default_rule(
    stack: Stack, browser: Browser
) -> None:
    van = await signed_in(stack, browser, ADMINISTRATOR, DESKTOP)
    await van.go_to("Quy định")
    await van.button("Mặc định kỹ thuật").wait_for()
    van.complaints += await in_every_mode(van.page, "quy-dinh")
    await van.press("Mặc định kỹ thuật")
    await van.page.get_by_label("Tìm quy định").fill("mỗi lượt phát biểu")
    row = van.page.get_by_role("listitem")
    await expect(row).to_contain_text("Mặc định của phần mềm")
    await van.press(re.compile("^Ghi quyết định"))
    await van.page.get_by_label("Cấp ủy quyết định (giây)").fill("600")
    van.complaints += await in_every_mode(van.page, "quyet-dinh")
    await van.press("Ghi")
    await van.sees("Mời đồng chí ghi mục này.")
    today = datetime.now(VIETNAM).date()
    await van.page.get_by_role("textbox", name="Số văn bản").fill("12-QĐ/ĐU")
    await van.page.get_by_label("Cơ quan ban hành").fill("Đảng ủy xã Mường Tha")
    await van.page.get_by_label("Ngày ban hành").fill(today.isoformat())
    await van.page.get_by_text("Văn bản này còn xác nhận quy định khác").click()
    await van.page.get_by_label("Có tính đảng viên dự bị").check()
    await van.look("35-ruling")
    await van.press("Ghi")
    await expect(row).to_contain_text(f"Theo 12-QĐ/ĐU ngày {today:%d/%m/%Y}, Đảng ủy xã Mường Tha")
    await expect(row).to_contain_text("600 giây")
    await expect(row).to_contain_text("Cấp ủy đã quyết định")
    await van.look("36-ruled")
    men = await signed_in(stack, browser, DEPUTY, DESKTOP)
    await men.sees(f"Từ {today:%d/%m/%Y} là: 600 giây, theo 12-QĐ/ĐU")
    await men.look("37-told-of-the-ruling")
    await van.press(re.compile("^Ghi quyết định"))
    await van.press("Ghi nhầm, rút lại")
    await van.page.get_by_label("Lý do").fill("Ghi nhầm số giây")
    await van.press("Rút lại")
    await expect(row).to_contain_text("300 giây")
    await van.page.get_by_label("Tìm quy định").fill("Có tính đảng viên dự bị")
    await expect(row).to_contain_text("Cấp ủy đã quyết định")
    no_complaints(van, men)


async def test_member_signs_out_other_device_and_gets_back_in_after_admin_approves(
    stack: Stack, browser: Browser
) -> None:
    sen = await signed_in(stack, browser, SEN, PHONE)
    elsewhere = await signed_in(stack, browser, SEN, DESKTOP)
    await sen.from_menu("Tài khoản")
    await sen.sees("Các máy đang đăng nhập")
    await sen.look("30-account")
    sen.complaints += await in_every_mode(sen.page, "tai-khoan")
    await sen.press("Đăng xuất máy đó")
    await sen.sees("Đã đăng xuất máy đó.")
    await elsewhere.page.reload()
    await elsewhere.sees("Tôi không vào được")
    chung = await signed_in(stack, browser, SECRETARY, DESKTOP)
    await chung.go_to("Đảng viên")
    await chung.page.get_by_label("Tìm theo tên").fill("Sen")
    row = chung.page.get_by_role("listitem").filter(has_text=SEN)
    await row.get_by_role("button").click()
    await chung.look("31-member")
    chung.complaints += await in_every_mode(chung.page, "dang-vien-sua")
    await elsewhere.press("Tôi không vào được")
    code = await elsewhere.page.get_by_text(re.compile(r"^\d{4} \d{4}$")).inner_text()
    await chung.page.get_by_role("dialog").get_by_role("button", name="Giúp vào lại").click()
    await chung.page.get_by_role("radio", name="đang ở cạnh tôi").check()
    await chung.page.get_by_label("Nhập mã đồng chí ấy đọc").fill(code)
    await chung.press("Gửi đề nghị")
    await chung.sees("Đang chờ đồng ý")
    van = await signed_in(stack, browser, ADMINISTRATOR, DESKTOP)
    await van.page.get_by_role("tab", name="Cấp lại mật khẩu").click()
    await van.sees("Đã gặp trực tiếp")
    await van.look("32-resets")
    van.complaints += await in_every_mode(van.page, "cap-lai")
    await van.press("Đồng ý cho vào lại")
    await choose_password(elsewhere.page, PASSWORD)
    await with_a_new_authenticator(elsewhere)  # whoever lost one factor may have lost both
    no_complaints(sen, elsewhere, chung, van)
    await everything_an_administrator_sees(van)


async def everything_an_administrator_sees(van: Screen) -> None:
    for number, place in enumerate(("Chi bộ", "Quy định", "Nhật ký", "Máy chủ")):
        await van.go_to(place)
        await expect(van.page.get_by_text("Đang mở…")).to_have_count(0)
        await van.look(f"33-administration-{number}")
    await van.go_to("Nhật ký")
    await van.sees("Vào lại sau khi được đồng ý")
    van.complaints += await in_every_mode(van.page, "so-viec")
    await van.go_to("Chi bộ")
    await van.button(re.compile("^Chức vụ")).wait_for()
    van.complaints += await in_every_mode(van.page, "quan-tri")
    await van.press(re.compile("^Chức vụ"))
    row = van.page.get_by_role("listitem").filter(has_text="Vi Thị Duyên")
    await row.get_by_role("button").click()
    await van.page.get_by_label("Phó bí thư").check()
    await van.sees(re.compile("đồng chí Vi Thị Duyên là Phó Bí thư"))  # in the convened session
    await van.look("34-roles")
    await van.press("Lưu")
    await expect(row).to_contain_text("Phó bí thư")
    no_complaints(van)


async def test_known_peer_pairs_again_without_fingerprint_and_can_change_address(
    stack: Stack, browser: Browser
) -> None:
    van = await signed_in(stack, browser, ADMINISTRATOR, DESKTOP)
    phong = await signed_in(stack, browser, OTHER, DESKTOP)
    for screen in (van, phong):
        await screen.go_to("Kết nối")
        await screen.sees("Mã đối chiếu của máy chủ này")
    await van.look("40-installations")
    fingerprint = await phong.page.locator("p.print").first.inner_text()
    await van.page.get_by_label("Địa chỉ máy chủ bên kia").fill(stack.committee_url)
    await van.page.get_by_label("Mã ghép bên kia đọc cho").fill("AAAA-BBBB-CCCC-DDDD")
    await van.press("Ghép")
    await expect(van.page.get_by_role("alert")).to_contain_text(re.compile("[Mm]ã"))
    await phong.press("Tạo mã ghép")
    code = await phong.page.locator("p.code").inner_text()
    await van.page.get_by_label("Địa chỉ máy chủ bên kia").fill(other_url(stack))
    await van.page.get_by_label("Mã ghép bên kia đọc cho").fill(code.lower())
    await van.press("Ghép")
    # The two know each other from the start, and the key is the same: nothing is to be read out.
    await expect(van.page.get_by_label("Mã ghép bên kia đọc cho")).to_have_value("")
    known = van.page.get_by_role("listitem").filter(has_text="Đảng ủy xã Mường Tha")
    await expect(known).to_contain_text(fingerprint)
    await expect(known).to_contain_text("Đã xác nhận")
    await expect(van.page.get_by_role("dialog")).to_have_count(0)
    await van.look("41-known-installation")
    for address in (stack.committee_url, other_url(stack)):
        await known.get_by_role("button", name=re.compile("^Đổi địa chỉ")).click()
        dialog = van.page.get_by_role("dialog")
        await dialog.get_by_label("Địa chỉ máy chủ bên kia").fill(address)
        await van.look("42-moved-installation")
        await dialog.get_by_role("button", name="Đổi địa chỉ").click()
        await expect(dialog).to_have_count(0)
        await expect(known).to_contain_text(address)
        await expect(known).to_contain_text(fingerprint)
    no_complaints(van, phong)


def other_url(stack: Stack) -> str:
    return stack.committee_url.replace("127.0.0.1", "localhost")


async def test_secretary_drafts_convenes_reschedules_and_cancels_session(
    stack: Stack, browser: Browser, tmp_path: Path
) -> None:
    chung = await signed_in(stack, browser, SECRETARY, DESKTOP)
    await chung.go_to("Buổi họp")
    await chung.press("Điều kiện họp")
    await chung.sees("Đủ điều kiện")
    await chung.look("50-eligibility")
    await chung.press("Soạn buổi họp mới")
    await chung.press("Lưu bản nháp")
    await chung.sees("Mời đồng chí ghi địa điểm.")
    await chung.look("51-new-session")
    await chung.page.get_by_label("Địa điểm").fill("Nhà văn hóa bản Nà Lúa")
    await chung.page.get_by_label("Tên buổi họp").fill("Sinh hoạt chuyên đề nước sạch")
    await chung.press("Thêm mục")
    await chung.page.get_by_label("Tên mục").last.fill("Nước sạch cho bản")
    await chung.page.get_by_role("button", name="Lên").last.click()
    fourth = chung.page.get_by_role("group", name="Mục 4").get_by_label("Tên mục")
    await expect(fourth).to_have_value("Nước sạch cho bản")
    second = chung.page.get_by_role("group", name="Mục 2")
    await chung.page.locator(".grip").nth(3).drag_to(second)
    await expect(second.get_by_label("Tên mục")).to_have_value("Nước sạch cho bản")
    await second.get_by_label("Người trình bày").select_option(label=DEPUTY)
    await chung.page.get_by_label("Thư ký dự kiến").select_option(label=SEN)
    chairs = chung.page.get_by_label("Chủ trì").locator("option")
    await expect(chairs).to_contain_text([SECRETARY, DEPUTY])
    await expect(chairs.filter(has_text=SEN)).to_have_count(0)
    await chung.sees("Tổng 110 phút, cần 90")
    await chung.press("Lưu bản nháp")
    await chung.press("Thêm tài liệu")
    await expect(chung.page.get_by_label("Cho mục nào")).not_to_have_value("")
    pdf = tmp_path / "Nước sạch.pdf"
    pdf.write_bytes(typst.compile(b"= Trang mot\n#pagebreak()\n= Trang hai\n"))
    await chung.page.locator("input[type=file]").set_input_files(pdf)
    await chung.press("Gửi tài liệu")
    await chung.sees(re.compile("2 trang"))
    scan = tmp_path / "giả.pdf"
    scan.write_bytes(b"not a PDF")
    await chung.page.locator("input[type=file]").set_input_files(scan)
    await chung.press("Gửi tài liệu")
    await expect(chung.page.get_by_role("alert")).to_contain_text("PDF")
    await chung.look("52-draft")
    await chung.step().click()
    await chung.page.get_by_role("dialog").get_by_role("button", name="Triệu tập").click()
    await chung.sees("Thông báo triệu tập")
    await chung.sees(f"Chủ trì: {SECRETARY}. Thư ký dự kiến: {SEN}.")
    await chung.sees(f"{DEPUTY} trình bày, 15 phút")
    await unconfirmed_messages_are_resent(stack, chung)
    await a_member_replies_and_reads(stack, browser, chung)


async def unconfirmed_messages_are_resent(stack: Stack, chung: Screen) -> None:
    """Marks three SMS as unconfirmed in the database and resends them from the page."""
    doubt = "Chưa rõ tin nhắn đã đi chưa: tổng đài sms.example.vn không trả lời."
    await chung.sees(re.compile(r"\d+/\d+ đã xem"))  # convened, so the messages are queued
    (file,) = stack.data.rglob("cell/chibo.db")
    with closing(sqlite3.connect(file)) as database:
        under_way = (
            "SELECT 1 FROM message WHERE kind = 'summons' AND error = ''"
            " AND state IN ('waiting', 'sending')"
        )
        stack.wait(lambda: not database.execute(under_way).fetchall(), 20)
        database.execute(
            "UPDATE message SET state = 'unknown', sent_at = NULL, error = ?"
            " WHERE way = 'sms' AND kind = 'summons'"
            " AND member_id IN (SELECT id FROM member WHERE name IN (?, ?, ?))",
            (doubt, DEPUTY, SEN, LOI),
        )
        database.commit()
    await chung.page.reload()
    await chung.sees("Gửi lại cho 3 người chưa rõ")
    await chung.look("52-unconfirmed")
    await chung.press(f"Gửi lại cho {SEN}")
    await chung.press("Gửi lại cho 2 người chưa rõ")
    await expect(chung.page.get_by_text(doubt)).to_have_count(0)


async def a_member_replies_and_reads(stack: Stack, browser: Browser, chung: Screen) -> None:
    thinh = await signed_in(stack, browser, "Quàng Văn Thịnh", PHONE)
    await thinh.go_to("Buổi họp")
    await thinh.press(re.compile("Sinh hoạt chuyên đề nước sạch"))
    await thinh.sees("Đồng chí có dự buổi họp này không?")
    await thinh.look("53-summons")
    await thinh.press("Xin vắng")
    await thinh.page.get_by_label("Lý do vắng").fill("Đi biển")
    await thinh.press("Gửi báo vắng")
    await thinh.sees("Đồng chí đã báo vắng: Đi biển")
    await thinh.press(re.compile("Nước sạch"))
    await thinh.press("Ảnh trang")
    await thinh.sees("Trang 1/2")
    await thinh.press("Sau")
    await thinh.sees("Trang 2/2")
    await thinh.page.wait_for_function("() => document.querySelector('img')?.naturalWidth > 0")
    await thinh.look("54-document")
    await thinh.press("Quay lại")
    await thinh.sees("Đã đọc hết")
    await chung.sees("Xin vắng: Đi biển")  # by itself
    await chung.sees(re.compile("1 đồng chí đã đọc"))
    await chung.look("55-convened")
    await put_off_and_called_off(chung, thinh)
    no_complaints(chung, thinh)


async def put_off_and_called_off(chung: Screen, thinh: Screen) -> None:
    """Reschedules the session, then cancels it, and checks what a member sees each time."""
    await chung.press("Đổi giờ, địa điểm")
    dialog = chung.page.get_by_role("dialog")
    later = datetime.now() + timedelta(days=9)
    await dialog.get_by_label("Bắt đầu lúc").fill(f"{later:%Y-%m-%dT%H:%M}")
    await dialog.get_by_label("Tính cho tháng").select_option(f"{later:%Y-%m}")
    await dialog.get_by_label("Tên buổi họp").fill("Họp bù về nước sạch")
    await dialog.get_by_label("Lý do").fill("Nhiều đồng chí đi biển")
    await chung.look("56-another-hour")
    await dialog.get_by_role("button", name="Dời giờ họp").click()
    await chung.sees(re.compile("Giờ cũ: .*Lý do: Nhiều đồng chí đi biển"))
    await thinh.page.reload()
    await thinh.sees("Giờ họp đã dời")
    await thinh.sees("Họp bù về nước sạch")
    await thinh.sees(re.compile(f"{later:%H:%M}"))
    await thinh.sees("Đồng chí có dự buổi họp này không?")
    await thinh.look("57-moved")
    await chung.press("Hủy buổi họp")
    await dialog.get_by_label("Lý do").fill("Bão số 12")
    await dialog.get_by_role("button", name="Hủy buổi họp").click()
    await chung.sees("Buổi họp đã hủy")
    await thinh.page.reload()
    await thinh.sees("Bão số 12")
    await expect(thinh.button("Xin vắng")).to_have_count(0)
    await thinh.look("58-called-off")


async def test_two_leaders_edit_session_draft_concurrently_and_delete_it(
    stack: Stack, browser: Browser
) -> None:
    chung = await signed_in(stack, browser, SECRETARY, DESKTOP)
    await chung.go_to("Buổi họp")
    await chung.press("Soạn buổi họp mới")
    await chung.page.get_by_label("Tên buổi họp").fill("Bản nháp soạn nhầm")
    await chung.page.get_by_label("Địa điểm").fill("Nhà văn hóa")
    await chung.press("Lưu bản nháp")
    await chung.button("Xóa bản nháp").wait_for()
    men = await signed_in(stack, browser, DEPUTY, PHONE)
    await men.page.goto(urljoin(men.person.url, urlsplit(chung.page.url).path))
    item, place = men.page.get_by_label("Tên mục").first, men.page.get_by_label("Địa điểm")
    await place.fill("Trường tiểu học")

    async def saved_by_chung(label: str, text: str) -> None:
        await chung.page.get_by_label(label).first.fill(text)
        await chung.press("Lưu bản nháp")
        await expect(chung.page.get_by_text("Có thay đổi chưa lưu")).to_have_count(0)

    await saved_by_chung("Tên mục", "Chào cờ, khai mạc")
    await men.press("Lưu bản nháp")
    await men.sees("Mục 1: “Chào cờ, khai mạc”")
    await expect(item).to_have_value("Chào cờ, khai mạc")
    await expect(men.page.get_by_text("Có thay đổi chưa lưu")).to_have_count(0)

    await saved_by_chung("Tên buổi họp", "Bản nháp thừa")
    await expect(chung.page.get_by_label("Địa điểm")).to_have_value("Trường tiểu học")
    await saved_by_chung("Địa điểm", "Trạm y tế")
    await place.fill("Nhà bí thư")
    await men.press("Lưu bản nháp")
    await expect(men.page.get_by_role("alert")).to_contain_text("Địa điểm: “Trạm y tế”")
    await expect(place).to_have_value("Nhà bí thư")
    await men.look("55-edit-conflict")
    await men.press("Lưu bản nháp")
    await expect(men.page.get_by_text("Có thay đổi chưa lưu")).to_have_count(0)
    await chung.page.reload()
    await expect(chung.page.get_by_label("Địa điểm")).to_have_value("Nhà bí thư")

    await chung.page.get_by_label("Địa điểm").fill("Chưa lưu")
    await chung.press("Xóa bản nháp")
    await chung.look("56-delete-draft")
    await chung.page.get_by_role("dialog").get_by_role("button", name="Xóa bản nháp").click()
    await chung.button("Soạn buổi họp mới").wait_for()
    await expect(chung.page.get_by_text("Bản nháp thừa")).to_have_count(0)
    no_complaints(chung, men)


async def test_pages_of_the_seeded_cell_fit_every_display(stack: Stack, browser: Browser) -> None:
    chung = await Screen.open(stack, browser, SECRETARY, DESKTOP, "/trinh-dien")
    await chung.sees("Vào vai chủ trì")
    chung.complaints += await in_every_mode(chung.page, "trinh-dien")
    await chung.page.goto(urljoin(chung.person.url, f"/trinh-dien/{chung.person.phone}"))
    await chung.is_at_home()
    for name, path, text in (
        ("nhap", "/dang-vien/nhap", "Tải tệp mẫu"),
        ("phien-moi", "/buoi-hop/moi", "Tên buổi họp"),
        ("quy-dinh-chung", "/quy-dinh", "Mặc định của phần mềm"),
    ):
        await chung.page.goto(urljoin(chung.person.url, path))
        await chung.sees(text)
        chung.complaints += await in_every_mode(chung.page, name)
    await chung.page.goto(urljoin(chung.person.url, "/dang-phi"))
    await chung.press("Tất cả đã đóng")
    chung.complaints += await in_every_mode(chung.page, "dang-phi")
    no_complaints(chung)


async def test_public_and_not_found_pages_work_without_sign_in(stack: Stack, browser: Browser):
    page = await Screen.open(stack, browser, SEN, PHONE, "/khong-co-trang-nay")
    await page.sees("Không có trang này")
    await page.look("60-not-found")
    context = page.context
    for path, name in (("/trinh-dien", "61-demo"), ("/phong-hop", "62-hall-unpaired")):
        await page.page.goto(stack.url.replace("127.0.0.1", "localhost") + path)
        await page.page.wait_for_load_state("networkidle")
        await page.look(name)
    assert await barriers(page.page) == []
    assert fetch(f"{stack.url}/api/installation")["demo"]
    await context.close()
    no_complaints(page)


async def test_sign_in_page_loads_quickly_on_slow_connection(stack: Stack, browser: Browser):
    """Throttles to 400 kbit/s and 100 ms of latency. The target is 2 s on an idle machine."""
    context = await browser.new_context(viewport=PHONE)
    page = await context.new_page()
    line = await context.new_cdp_session(page)
    await line.send("Network.enable")
    slow = {"latency": 100, "downloadThroughput": 50_000, "uploadThroughput": 50_000}
    await line.send("Network.emulateNetworkConditions", {"offline": False, **slow})
    began = time.monotonic()
    await page.goto(stack.people()[SEN].url, wait_until="commit")
    await page.get_by_label("Số điện thoại").wait_for()
    took = time.monotonic() - began
    print(f"sign-in at 400 kbit/s: {took:.2f} s")
    assert took < 8
    await context.close()
