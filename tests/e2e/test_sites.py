"""Browser test of a session at three sites, one of which loses its link during a vote."""

import re
from contextlib import AsyncExitStack
from dataclasses import dataclass, field

import pytest
from playwright.async_api import Browser, expect

from server.demo.headless import HeadlessMember
from tests.e2e.meeting import CALM, CHAIR, SECRETARY, panel
from tests.e2e.screens import ARTEFACTS, DESKTOP, PHONE, Screen, chromium, without_media
from tests.support.drive import PATIENCE, give, join_headless, press_next, refused
from tests.support.stack import OFFICER, Stack

pytestmark = [
    pytest.mark.real_time,
    pytest.mark.browser,
    pytest.mark.timeout(900),
    pytest.mark.slow(slice=5),
]

SCHOOL, STATION = "Điểm trường bản", "Trạm kiểm lâm"
TELLER = "Sùng A Tủa"
IN_MAIN_ROOM = [CHAIR, SECRETARY, "Lường Thị Sen", "Trần Thị Bích Ngọc", "Cà Văn Bình"]
AT_SCHOOL = ["Bạc Cầm Minh", "Hà Thị Mến", "Hoàng Văn Sơn", "Lò Văn Tâm"]
AT_STATION = [TELLER, "Giàng A Páo", "Cầm Bá Lợi"]
# With these, the session keeps its quorum of 11 without the school.
ONLINE = ["Tòng Thị Mai", "Lò Thị Hoan", "Quàng Văn Thịnh"]
DEVICES_NEVER_OPEN = "navigator.mediaDevices.getUserMedia = () => new Promise(() => {})"


@dataclass
class Session:
    stack: Stack
    browser: Browser
    console: Screen
    chair: HeadlessMember  # the chair's other device
    secretary: HeadlessMember
    halls: dict[str, Screen] = field(default_factory=dict)
    teller: Screen | None = None

    def ids(self, names: list[str]) -> list[str]:
        return [person["id"] for person in self.chair.view["people"] if person["name"] in names]

    def named_in(self, text: str) -> set[str]:
        return {person["name"] for person in self.chair.view["people"] if person["name"] in text}

    async def until_present(self, count: int) -> None:
        await self.chair.until(lambda view: view["quorum"]["present"] == count, 2 * PATIENCE)


async def test_console_minutes_and_verdict_name_exactly_the_site_that_is_cut_off(stack: Stack):
    async with AsyncExitStack() as leaving:
        browser = await leaving.enter_async_context(chromium(CALM))
        chair, secretary, *online = [
            await join_headless(stack, name, leaving) for name in (CHAIR, SECRETARY, *ONLINE)
        ]
        console = await Screen.open(stack, browser, CHAIR, DESKTOP)
        await console.sign_in()
        await console.enter_as_chair()
        session = Session(stack, browser, console, chair, secretary)
        await pair_three_sites(session)
        await call_the_roll(session, online)
        await take_a_recess(session)
        await open_the_first_vote(session)
        await enter_hands_at_the_station(session)
        await cut_the_school(session)
        await finish_the_vote(session, online)
        await pair(session, SCHOOL)
        await session.until_present(15)
        read_the_minutes(session)
        await give(chair, "abandon", reason="Mất điện toàn xã")
        await read_the_verdict(session)
        for screen in (console, session.teller, *session.halls.values()):
            assert screen is not None
            assert screen.troubles + screen.complaints == []


async def test_hall_obeys_the_chair_while_its_devices_are_still_opening(stack: Stack):
    async with AsyncExitStack() as leaving:
        browser = await leaving.enter_async_context(chromium(CALM))
        chair = await join_headless(stack, CHAIR, leaving)
        pairing = await chair.account.post(f"{chair.path}/room-pairing")
        hall = await Screen.open(stack, browser, CHAIR, DESKTOP, "/phong-hop")
        await hall.page.evaluate(f"() => {{ {DEVICES_NEVER_OPEN}; }}")
        await hall.page.get_by_label("Mã ghép máy").fill(pairing["code"])
        await hall.press("Ghép máy này")
        await hall.sees("Mã điểm danh hiện ở đây")
        await press_next(chair)
        microphone = hall.page.get_by_role("button", name="Tiếng", pressed=True)
        camera = hall.page.get_by_role("button", name="Hình", pressed=True)
        await expect(microphone).to_be_visible()

        await give(chair, "mute-all")
        await hall.sees("Chủ trì đã tắt tiếng phòng họp.")
        await expect(microphone).to_be_hidden()
        await expect(camera).to_be_visible()

        await give(chair, "mute", person="room", source="camera")
        await expect(camera).to_be_hidden()


async def pair(session: Session, site: str) -> None:
    """Pairs a browser by the code that the console shows; a paired one only opens its page."""
    address = session.console.person.url.rstrip("/") + "/phong-hop"
    if hall := session.halls.get(site):
        await hall.page.goto(address)
        return
    code = await session.console.page.locator("p.code").inner_text()
    hall = await Screen.open(session.stack, session.browser, CHAIR, DESKTOP, "/phong-hop")
    session.halls[site] = hall
    await hall.page.get_by_label("Mã ghép máy").fill(code)
    await hall.press("Ghép máy này")
    await hall.sees(site)
    await expect(session.console.page.locator("p.code")).to_be_hidden()


async def pair_three_sites(session: Session) -> None:
    console = session.console
    await console.press("Lấy mã cho máy chung")
    await pair(session, "Mã điểm danh hiện ở đây")
    for site, names in ((SCHOOL, AT_SCHOOL), (STATION, AT_STATION)):
        await console.press("Thêm điểm cầu")
        await console.page.get_by_label("Tên điểm cầu").fill(site)
        for name in names:
            await console.page.get_by_role("checkbox", name=name).check()
        await console.page.get_by_label("Người ghi biểu quyết").select_option(label=names[0])
        if site == STATION:
            await console.look("sites-naming")
        await console.press("Lưu và lấy mã")
        await pair(session, site)
    await console.look("sites-paired")


async def code_shown_at(hall: Screen) -> str:
    address = hall.page.url
    await hall.page.goto("about:blank")  # an answer to the old page could not be read afterwards
    async with hall.page.expect_response("**/api/room-device/screen") as answered:
        await hall.page.goto(address)
    return str((await (await answered.value).json())["code"])


async def call_the_roll(session: Session, online: list[HeadlessMember]) -> None:
    chair, secretary = session.chair, session.secretary
    await chair.until(lambda view: view["recorder"]["state"] == "recording", PATIENCE)
    await session.console.press_step()
    await give(chair, "name-secretary", person=secretary.view["me"])
    await give(chair, "start-roll-call")
    school_code = await code_shown_at(session.halls[SCHOOL])
    for switch in ("Tiếng", "Hình"):  # a device that sends nothing is a link all the same
        await session.halls[SCHOOL].page.get_by_role("button", name=switch, pressed=True).click()
    refusal = await refused(secretary.command("check-in-by-code", code=school_code))
    assert refusal.code == "code_of_other_site"
    await chair.until(lambda view: not any(s["cut_off"] for s in view["sites"]), PATIENCE)
    await give(chair, "mark-all-in-room", people=session.ids(IN_MAIN_ROOM + AT_SCHOOL + AT_STATION))
    for member in online:
        await member.check_in()
    await session.until_present(15)
    await give(chair, "finish-roll-call")


async def take_a_recess(session: Session) -> None:
    chair = session.chair
    station = session.halls[STATION]
    await give(chair, "recess", minutes=5)
    await station.sees("Giờ nghỉ, tiếng và hình của phòng họp đã tắt.")
    await station.page.reload()
    await station.sees("Giờ nghỉ, tiếng và hình của phòng họp đã tắt.")
    await chair.until(lambda view: view["recorder"]["media"] == ["hall"], PATIENCE)
    await station.look("hall-recess")
    assert await press_next(chair) == "resume"
    await station.sees("Đã họp tiếp, nhưng phòng họp còn tắt tiếng.")
    await expect(station.page.get_by_role("button", name="Tiếng", pressed=True)).to_be_hidden()
    await expect(session.console.page.get_by_text("Còn tắt tiếng").first).to_contain_text(STATION)
    await station.look("hall-resumed")
    await session.console.look("sites-still-muted")
    for hall in session.halls.values():
        await hall.press("Bật tiếng và hình")
    await expect(session.console.page.get_by_text("Còn tắt tiếng")).to_have_count(0)
    await chair.until(lambda view: len(view["recorder"]["media"]) == 3, PATIENCE)


async def open_the_first_vote(session: Session) -> None:
    chair = session.chair
    item = chair.view["items"][0]["item"]["id"]
    await give(chair, "approve-agenda")
    await give(chair, "start-item", item=item)
    await give(chair, "propose-motion", item=item, text="Góp 2 ngày công làm đường ống")
    await session.console.press_step()
    await chair.until(lambda view: view["motion"]["state"] == "open", PATIENCE)
    await give(chair, "extend-vote", motion="m1", seconds=600)


async def enter_hands_at_the_station(session: Session) -> None:
    teller = session.teller = await Screen.open(session.stack, session.browser, TELLER, PHONE)
    await without_media(teller.context, session.chair.session_id, here=True)
    await teller.sign_in()
    await teller.page.goto(
        f"{teller.person.url.rstrip('/')}/phien/{session.chair.session_id}/phong"
    )
    await teller.vote("Tán thành")
    await teller.page.keyboard.press("Escape")
    await teller.picture("sites-teller-room")
    await teller.press("Ghi giơ tay của điểm cầu")
    sheet = teller.page.get_by_role("dialog")
    await teller.press("Cả phòng tán thành")
    assert session.named_in(await sheet.inner_text()) == set(AT_STATION)
    await teller.look("sites-teller")
    await teller.press("Ghi 2 ý kiến giơ tay")
    await teller.sees("Đã ghi.")


async def cut_the_school(session: Session) -> None:
    console = session.console
    await session.halls[SCHOOL].page.goto("about:blank")
    await session.until_present(11)
    await console.sees(f"{SCHOOL} không có kết nối.")
    roster = await panel(console, "Người dự")
    await expect(roster.get_by_role("group", name=SCHOOL)).to_contain_text("0/4")
    await expect(roster.get_by_role("group", name="Phòng họp chính")).to_contain_text("5/5")
    await expect(roster.get_by_role("group", name=STATION)).to_contain_text("3/3")
    unfolded = await roster.locator("details[open]").all_inner_texts()
    assert session.named_in(" ".join(unfolded)) == set(AT_SCHOOL)
    notice = console.page.get_by_text("Không tính có mặt: ")
    assert session.named_in(await notice.first.text_content() or "") == set(AT_SCHOOL)
    await console.picture("sites-roster")
    await console.look("sites-cut-off")


async def finish_the_vote(session: Session, online: list[HeadlessMember]) -> None:
    chair = session.chair
    for member in online:
        await member.vote("approve")
    await session.console.press("Cả phòng tán thành")
    await session.console.press("Ghi 5 ý kiến giơ tay")
    await chair.until(lambda view: view["motion"]["approve"] == 11, PATIENCE)
    assert chair.view["motion"]["disconnected"] == session.ids(AT_SCHOOL)
    await give(chair, "close-vote", motion="m1", despite_disconnected=True)
    await press_next(chair)
    assert chair.view["motion"]["state"] == "announced"


def read_the_minutes(session: Session) -> None:
    minutes = session.chair.view["minutes_draft"]
    (ARTEFACTS / "sites-minutes.txt").write_text(minutes)

    def named_in_lines_with(words: str) -> set[str]:
        lines = [line for line in minutes.splitlines() if words in line]
        return session.named_in(" ".join(lines))

    assert named_in_lines_with("Dự tại phòng họp chính") == set(IN_MAIN_ROOM)
    assert named_in_lines_with(f"Dự tại điểm cầu “{SCHOOL}”") == set(AT_SCHOOL)
    assert named_in_lines_with(f"Dự tại điểm cầu “{STATION}”") == set(AT_STATION)
    assert re.findall("Điểm cầu “(.*?)” không có kết nối", minutes) == [SCHOOL]
    dropped = re.findall(r"[^.:\n]*mất kết nối[^.\n]*không dự biểu quyết", minutes)
    assert session.named_in(" ".join(dropped)) == set(AT_SCHOOL)


async def read_the_verdict(session: Session) -> None:
    await session.chair.until(lambda view: view["delivery"]["state"] == "acknowledged", 180)
    officer = await Screen.open(session.stack, session.browser, OFFICER, DESKTOP)
    await officer.sign_in()
    await officer.press("Mở hồ sơ")
    point = officer.page.get_by_text(re.compile("Điểm cầu “.*” không có kết nối"))
    await expect(point.first).to_contain_text(SCHOOL)
    assert session.named_in(" ".join(await point.all_text_contents())) == set(AT_SCHOOL)
    await officer.picture("sites-verdict")
