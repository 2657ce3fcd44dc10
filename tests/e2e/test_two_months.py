"""Browser test of two months of a cell's work. It also takes the guide's screenshots."""

import re
from pathlib import Path

import pytest
from playwright.async_api import expect

from server.demo.headless import HeadlessMember
from server.demo.people import PEOPLE
from tests.e2e.meeting import CHAIR, SECRETARY, SEN
from tests.e2e.months import Months, months_from
from tests.e2e.reading import read_documents
from tests.e2e.screens import DESKTOP, PHONE, Screen
from tests.e2e.signing_in import UNLOCK, add_lock
from tests.support.drive import Hook, run_session
from tests.support.stack import ROOT
from tests.support.waiting import until

pytestmark = [
    pytest.mark.real_time,
    pytest.mark.browser,
    pytest.mark.timeout(900),
    pytest.mark.slow(slice=6),
]

OFFICER = "Điêu Chính Quyết"
OTHERS = [person.name for person in PEOPLE[4:15]]  # with the three at screens, two thirds
ABSENT = "Lò Văn Tâm"
TASK = "Vận động 5 hộ góp công"
PROGRESS = "Đã được 3 hộ, còn <2> hộ & đang hỏi"
QUESTION = "Bao giờ lắp xong ống nước?"


async def test_secretary_and_member_complete_two_monthly_cycles(tmp_path: Path) -> None:
    async with months_from(tmp_path, "2026-12-03T19:27") as months:
        await everybody_signs_in(months)
        await decembers_session(months)
        await everything_is_signed(months)
        await she_reads_the_resolution_and_reports(months)
        link = await january_is_convened_and_shared(months)
        await she_replies_and_asks(months, link)
        await he_answers_and_enters_dues(months)
        await januarys_session(months, link)
        await the_officer_reads_both(months)
        assert not [trouble for screen in months.at.values() for trouble in screen.troubles]
    assert months.pictures == {file.name for file in (ROOT / "docs/guide/images").iterdir()}


async def everybody_signs_in(months: Months) -> None:
    await months.arrive(CHAIR, DESKTOP)
    await months.arrive(SECRETARY, DESKTOP)
    sen = await months.arrive(SEN, PHONE)
    await add_lock(sen.page)
    await sen.from_menu("Tài khoản")
    await sen.press("Ghi máy này để mở khóa thay cho mã")
    await sen.prove()
    await sen.press(UNLOCK)
    await sen.sees("Đã ghi máy này.")
    await sen.go_to("Tháng này")
    await sen.press("Đã xem")  # the notice of the new passkey


async def hold_session(months: Months, at: dict[str, Hook]) -> None:
    """Runs a session in which Sen uses a browser. `at` maps the chair's steps to hooks."""
    sen = months[SEN]

    async def checks_in(chair: HeadlessMember) -> None:
        await at.get("finish_roll_call", nothing)(chair)
        await sen.press("Có mặt")
        await sen.sees("Đã ghi nhận: đồng chí có mặt")

    async def votes(chair: HeadlessMember) -> None:
        await at.get("close_vote", nothing)(chair)
        await sen.vote("Tán thành")

    async with months.without_screens([CHAIR, SECRETARY, *OTHERS]) as (chair, *members):
        hooks = at | {"finish_roll_call": checks_in, "close_vote": votes}
        await run_session(chair, members[0], members, hooks)


async def nothing(_chair: HeadlessMember) -> None:
    pass


async def decembers_session(months: Months) -> None:
    chair, sen, secretary = months[CHAIR], months[SEN], months[SECRETARY]
    await chair.enter_as_chair()
    await sen.enter_as_member()

    async def at_the_roll_call(_chair: HeadlessMember) -> None:
        await chair.sees("Tất cả có mặt")
        await months.photograph(CHAIR, "chu-tri-diem-danh")
        await sen.button("Có mặt").wait_for()
        await months.photograph(SEN, "dang-vien-diem-danh")

    async def at_a_vote(_chair: HeadlessMember) -> None:
        await sen.page.get_by_role("radio", name="Tán thành", exact=True).wait_for()
        await months.photograph(SEN, "dang-vien-bieu-quyet")
        await months.photograph(CHAIR, "chu-tri-bieu-quyet")

    async def at_the_conclusion(leader: HeadlessMember) -> None:
        her = next(row["id"] for row in leader.view["people"] if row["name"] == SEN)
        await leader.command("give-task", person=her, text=TASK, due="2026-12-20")
        await secretary.page.goto(f"{secretary.person.url}/phien/{leader.session_id}/thu-ky")
        await secretary.page.get_by_label("Nội dung ghi chép").fill("Cần lắp ống trước Tết.")
        await months.photograph(SECRETARY, "thu-ky-ghi-chep")
        await secretary.press("Lưu")
        await secretary.sees("Đã ghi")

    hooks = {"finish_roll_call": at_the_roll_call, "close_vote": at_a_vote}
    await hold_session(months, hooks | {"conclude": at_the_conclusion})


async def sign(signer: Screen, button: str) -> None:
    await signer.page.get_by_label("Mật khẩu đăng nhập").click()
    await signer.page.keyboard.type(signer.person.password)
    await signer.press(button)
    done = signer.page.get_by_text("Không còn văn bản nào chờ đồng chí ký")
    code = signer.page.get_by_label("Mã đăng nhập, 6 số")
    await done.or_(code).wait_for()
    if await code.is_visible():
        await signer.prove()
    await done.wait_for()


async def everything_is_signed(months: Months) -> None:
    chair, secretary = months[CHAIR], months[SECRETARY]
    await secretary.press("Xem và ký văn bản")
    await expect(secretary.page.get_by_role("article")).to_contain_text("Cần lắp ống trước Tết.")
    await read_documents(secretary.page, 1)
    await sign(secretary, "Ký văn bản này")
    async with months.counted(CHAIR, "from the close to everything signed", most=4):
        await chair.press("Xem và ký văn bản")
        await read_documents(chair.page, 3)
        await chair.button("Ký 3 văn bản").wait_for()
        await months.photograph(CHAIR, "bi-thu-ky")
        await sign(chair, "Ký 3 văn bản")


async def signs_in_again(screen: Screen, address: str = "") -> None:
    await screen.page.goto(address or screen.person.url)
    if screen.person.name != SEN:
        await screen.sign_in()
        return
    await screen.press(f"Tôi là {SEN}")  # the demo lets unlocking replace the password


async def she_reads_the_resolution_and_reports(months: Months) -> None:
    sen = months[SEN]
    await sen.page.goto(sen.person.url)
    await sen.sees("Mời đồng chí xác nhận buổi họp ngày 03/12/2026 với cấp trên")
    await sen.press("Không nhắc nữa")
    await sen.press("Đọc nghị quyết")
    await sen.sees("Lắp xong 400 m ống nước")
    await sen.go_to("Công việc")
    await sen.sees(TASK)
    await sen.press(re.compile("^Báo tiến độ"))
    await sen.page.get_by_label("Đã làm được gì, còn vướng gì").fill(PROGRESS)
    await sen.press("Gửi báo cáo")
    await sen.sees("Báo đang làm ngày 03/12")


async def january_is_convened_and_shared(months: Months) -> str:
    """Convenes January's session and returns the shared link. 3 January 2027 is a Sunday."""
    chair = months[CHAIR]
    await months.go_on_to("2026-12-28T09:00")
    await signs_in_again(chair)
    async with months.counted(CHAIR, "from last month to a shared summons", most=7):
        await chair.press(re.compile("^Chuẩn bị tháng 01"))
        await chair.press("Triệu tập")
        await chair.page.get_by_role("dialog").get_by_role("button", name="Triệu tập").click()
        await chair.press("Chia sẻ qua Zalo")
        await chair.sees("Đã chép")
        message = await chair.page.evaluate("navigator.clipboard.readText()")
    words, link = message.rsplit(" ", 1)
    assert "thứ Hai, 04/01" in words
    assert "nước" not in words
    return link.replace("//chung.", "//sen.")


async def she_replies_and_asks(months: Months, link: str) -> None:
    sen = months[SEN]
    await signs_in_again(sen, link)
    await sen.sees("Nhà văn hóa bản Nà Lúa")
    await sen.go_to("Tháng này")
    await sen.sees(TASK)
    await expect(sen.page.locator(".primary")).to_have_text("Tôi sẽ dự")
    await months.photograph(SEN, "dang-vien-thang-nay")
    await sen.press("Tôi sẽ dự")
    await sen.sees("Đồng chí đã báo sẽ dự.")
    await sen.press("Hỏi, góp ý")
    await sen.page.get_by_label("Câu hỏi hoặc ý kiến gửi bí thư").fill(QUESTION)
    await sen.press("Gửi bí thư")
    await sen.sees("Đang chờ trả lời")


async def he_answers_and_enters_dues(months: Months) -> None:
    chair, sen = months[CHAIR], months[SEN]
    absent = await months.stack.account(ABSENT)
    session = (await absent.get("/api/sessions"))["sessions"][0]["id"]
    await absent.post(f"/api/sessions/{session}/reply", coming=False, reason="Đi khám bệnh")
    await absent.close()
    await chair.go_to("Tháng này")
    await chair.sees("1 chờ trả lời")
    await months.photograph(CHAIR, "bi-thu-thang-nay")
    await chair.press("Trả lời xin vắng")
    await chair.press(re.compile("^Đồng ý"))
    await chair.sees("Đã đồng ý")
    await chair.press("Về Tháng này")
    await chair.press(re.compile("^Đảng phí"))
    await chair.press("Tất cả đã đóng")
    await months.photograph(CHAIR, "bi-thu-dang-phi")
    await chair.press("Lưu")
    await chair.sees("Đã lưu.")
    await chair.go_to("Tháng này")
    await chair.sees("22/22 đồng chí đã đóng")
    await chair.press("Hỏi, góp ý")
    await chair.sees(QUESTION)
    await chair.press(re.compile("^Trả lời"))
    await chair.page.get_by_label("Câu trả lời").fill("Trước Tết.")
    await chair.press("Gửi trả lời")
    await chair.sees("Đã gửi trả lời.")
    await sen.page.reload()
    await sen.sees("Trước Tết.")
    await sen.from_menu("Hồ sơ của tôi")
    await sen.sees("Có mặt 1 trên 1 buổi.")
    await sen.sees("Đã đóng tháng")


async def januarys_session(months: Months, link: str) -> None:
    chair, sen = months[CHAIR], months[SEN]
    await months.go_on_to("2027-01-04T19:25")
    async with months.counted(SEN, "from the link to the room", most=3):
        await signs_in_again(sen, link)
        await sen.press("Tôi đã sẵn sàng")
        await sen.page.get_by_role("group", name="Điều khiển").wait_for()
    await signs_in_again(chair)
    await chair.go_to("Công việc")
    await chair.sees(PROGRESS)

    async def tasks_came_back(leader: HeadlessMember) -> None:
        assert TASK in str(leader.view["work"])
        absent = next(row for row in leader.view["people"] if row["name"] == ABSENT)
        assert "Đi khám bệnh" in str(absent)

    await hold_session(months, {"conclude": tasks_came_back})
    await chair.go_to("Tháng này")
    await chair.button("Xem và ký").first.wait_for()

    async def january_is_counted() -> bool:
        """The worker counts a session's attendance shortly after the close."""
        own = await sen.page.evaluate("fetch('/api/me/record').then(answer => answer.json())")
        return len(own["records"][0]["attendance"]) == 2

    await until(january_is_counted)
    await sen.page.goto(f"{sen.person.url}/ho-so-cua-toi")
    await sen.sees("Có mặt 2 trên 2 buổi.")


async def the_officer_reads_both(months: Months) -> None:
    officer = await months.arrive(OFFICER, DESKTOP)
    await expect(officer.page.locator("[data-status=received]")).to_have_count(2)
    await months.photograph(OFFICER, "can-bo-cac-chi-bo")
    await officer.press("Mở hồ sơ")
    await expect(officer.page.locator(".answer .headline")).to_have_count(3)
    await months.photograph(OFFICER, "can-bo-ho-so")
