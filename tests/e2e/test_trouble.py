"""Browser test of one hybrid session with many disruptions.

The meeting room's own device, a check-in by its code, a member with a keyboard only, another on a
line of 64 kbit/s, a late comer who is removed, a vote objected to, voided and repeated, a history
that changes under somebody's eyes, a chair who goes away, a recorder that dies, and an adjournment;
then a recording of many files is watched, and the report is returned and corrected.
"""

import asyncio
import io
import json
import re
import shutil
import time
from collections.abc import Iterator
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
import segno
from playwright.async_api import Error as PlaywrightError
from playwright.async_api import WebSocketRoute, expect

from tests.e2e.aftermath import (
    log_of,
    the_log_tells_it,
    the_report_is_corrected,
    the_report_is_returned,
)
from tests.e2e.keys import Keys
from tests.e2e.meeting import (
    CHAIR,
    DEPUTY,
    LOI,
    PAO,
    SECRETARY,
    SEN,
    THINH,
    XUAN,
    Meeting,
    act_on,
    gathered,
    other_act,
    panel,
)
from tests.e2e.playback import played_back
from tests.e2e.screens import ARTEFACTS, DESKTOP, PHONE, Screen
from tests.support.drive import everyone, refused
from tests.support.stack import ROOT, Stack

pytestmark = [
    pytest.mark.real_time,
    pytest.mark.browser,
    pytest.mark.timeout(900),
    pytest.mark.slow(slice=5),
]

HOAN = "Lò Thị Hoan"
TURN = 12  # s
VOUCH = "Xác nhận đã thấy mặt, nghe tiếng"
NARROW = {"offline": False, "latency": 1000, "downloadThroughput": 8000, "uploadThroughput": 8000}
OWN_CAMERA = """[...document.querySelectorAll('video')]
  .flatMap(video => video.srcObject?.getVideoTracks() ?? [])
  .find(track => track.label.startsWith('fake'))"""
WIDE = {"offline": False, "latency": 0, "downloadThroughput": -1, "uploadThroughput": -1}


@pytest.fixture(scope="module")
def stack(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Stack]:
    assert (ROOT / "web/dist/index.html").exists(), "the web bundle is not built: make setup"
    running = Stack(tmp_path_factory.mktemp("trouble"))
    running.start()
    yield running
    shutil.copy(running.full_log, ARTEFACTS / "supervisor-trouble.log")
    running.stop()


async def test_hybrid_session_survives_disruptions_and_its_report_reaches_committee(stack: Stack):
    async with gathered(stack) as meeting:
        await the_room_is_paired(meeting)
        await a_keyboard_is_enough_to_come(meeting)
        await opening(meeting)
        await roll_call(meeting)
        await chat_while_the_chair_allows_it(meeting)
        await the_system_takes_the_camera(meeting)
        await mute_and_share(meeting)
        await late_away_and_removed(meeting)
        await vote_objected_and_repeated(meeting)
        await gone_home_from_the_room(meeting)
        await recess(meeting)
        await history_changes(meeting)
        await the_chair_goes_round(meeting)
        await the_chair_is_gone(meeting)
        await adjourned(meeting)
        the_log_tells_it(await log_of(meeting))
        officer = await the_report_is_returned(meeting)
        await played_back(meeting[DEPUTY], meeting.watcher.session_id, DEPUTY)
        await the_report_is_corrected(meeting, meeting[DEPUTY], officer)
    for screen in meeting.screens:
        assert not screen.troubles + screen.complaints


async def the_room_is_paired(meeting: Meeting) -> None:
    """Pairs the meeting room's shared device by the code from the chair's console."""
    chair = meeting[CHAIR]
    await chair.enter_as_chair()
    await chair.press("Lấy mã cho máy chung")
    code = await chair.page.locator("p.code").inner_text()
    await chair.look("70-before-opening")
    hall = meeting.hall = await Screen.open(meeting.stack, meeting.browser, SEN, DESKTOP)
    meeting.screens.append(hall)
    hall.page.on("response", lambda response: remember(meeting, response))
    await hall.page.goto(meeting.stack.url.replace("127.0.0.1", "localhost") + "/phong-hop")
    await hall.page.get_by_label("Mã ghép máy").fill("1234")
    await hall.press("Ghép máy này")
    await hall.sees("Mời đồng chí gõ đủ tám chữ số.")
    await hall.page.get_by_label("Mã ghép máy").fill(code)
    await hall.press("Ghép máy này")
    await hall.sees("Mã điểm danh hiện ở đây khi chủ trì bắt đầu điểm danh")


def remember(meeting: Meeting, response: Any) -> None:
    async def read() -> None:
        with suppress(PlaywrightError):
            meeting.told = await response.json()

    if "/api/room-device" in response.url and response.ok:
        asyncio.get_running_loop().create_task(read())


async def a_keyboard_is_enough_to_come(meeting: Meeting) -> None:
    """The deputy signs in, checks her device and enters with Tab, Enter and Space alone."""
    deputy = await meeting.sit(DEPUTY, DESKTOP)
    keys = Keys(deputy.page)
    await deputy.sees("Số điện thoại")
    await keys.fill("Số điện thoại", deputy.person.phone)
    await keys.fill("Mật khẩu", deputy.person.password)
    await deputy.page.keyboard.press("Enter")
    await deputy.page.get_by_label("Mã đăng nhập, 6 số").wait_for()
    await keys.fill("Mã đăng nhập, 6 số", meeting.stack.code(DEPUTY))
    await deputy.page.keyboard.press("Enter")
    await deputy.is_at_home()
    await keys.press("Vào họp")
    await deputy.sees("Tôi đã sẵn sàng")
    await deputy.look("71-device-check")
    await keys.press("Tôi đã sẵn sàng", "Space")
    await deputy.sees("Chủ trì chưa khai mạc")
    await deputy.look("72-waiting")


async def opening(meeting: Meeting) -> None:
    chair, secretary = meeting[CHAIR], meeting[SECRETARY]
    await secretary.press("Vào họp")
    await secretary.press(re.compile("^Chỉ nghe"))
    await meeting[LOI].press("Vào họp")
    await meeting.until(lambda view: view["recorder"]["state"] == "recording")
    await chair.press_step()
    await chair.press_step(person=SECRETARY)
    # She was named in the room, and finds her own page from there.
    await secretary.sees("Đồng chí được cử làm thư ký buổi họp.")
    await secretary.press("Ghi biên bản")
    await secretary.sees("Mã điểm danh")


async def roll_call(meeting: Meeting) -> None:
    chair, secretary, hall = meeting[CHAIR], meeting[SECRETARY], meeting.hall
    assert hall is not None
    await a_narrow_line(meeting[LOI])
    await hall.sees("quét mã này")
    await hall.look("73-hall")
    await scanned(meeting)
    await Keys(meeting[DEPUTY].page).press("Có mặt", "Space")
    await meeting.until_person(DEPUTY, checked_in=True, place="remote")
    await expect(meeting[DEPUTY].page.get_by_role("status").first).not_to_be_empty()
    await secretary.look("74-secretary-roll")
    await act_on(secretary, XUAN, "Có mặt tại phòng")
    await meeting.until_person(XUAN, attendance="present", place="in_room", connected=False)
    await act_on(secretary, PAO, "Vắng có lý do")
    await secretary.page.get_by_label("Lý do vắng").fill("Trực biên giới")
    await secretary.look("75-absence")
    await secretary.page.get_by_role("dialog").get_by_role("button").last.click()
    await meeting.until_person(PAO, attendance="absent_reason", reason="Trực biên giới")
    await chair.press(re.compile("^Tôi có mặt"))
    await secretary.step().click()
    await vouched_for(meeting)
    rest = [member for name, member in meeting.quiet.items() if name != HOAN]
    await everyone(rest, "check_in")
    began = time.monotonic()
    await meeting[LOI].press("Có mặt")
    await meeting[LOI].sees("Đã ghi nhận: đồng chí có mặt")
    print(f"roll call at 64 kbit/s, 1 s: {time.monotonic() - began:.1f} s")
    await meeting.until(lambda view: view["quorum"]["present"] == 11)
    await chair.look("76-roll-call")
    await chair.press_step()
    await chair.press_step()  # approves the agenda, which starts the first item


async def vouched_for(meeting: Meeting) -> None:
    """Checks that a remote member counts as present once chair and secretary both vouch."""
    chair, secretary = meeting[CHAIR], meeting[SECRETARY]

    async def vouch(leader: Screen) -> None:
        await act_on(leader, HOAN, VOUCH)
        await leader.page.get_by_role("dialog").get_by_role("button", name="Xác nhận").click()

    await vouch(chair)
    await secretary.sees("Một đồng chí đã xác nhận, cần thêm một đồng chí")
    assert not meeting.person(HOAN)["checked_in"], "one of them was enough"
    await secretary.look("79-vouching")
    await vouch(secretary)
    await meeting.until_person(HOAN, checked_in=True, place="remote")


async def a_narrow_line(screen: Screen) -> None:
    """Enters in listen-only mode and throttles to 64 kbit/s with a 1 s round trip."""
    await screen.press(re.compile("^Chỉ nghe"))
    screen.line = await screen.context.new_cdp_session(screen.page)
    await screen.line.send("Network.enable")
    await screen.line.send("Network.emulateNetworkConditions", NARROW)


async def scanned(meeting: Meeting) -> None:
    """Checks the member Sen in by the QR code on the meeting room's screen."""
    sen = meeting[SEN]
    await sen.page.route_web_socket(re.compile("/live"), lambda route: between(meeting, route))
    button = sen.page.get_by_role("dialog").get_by_role("button", name="Có mặt tại phòng họp")
    await sen.page.goto(await shown_in_the_hall(meeting))
    await button.wait_for()
    await sen.look("77-scanned")
    # A code lasts half a minute, or a whole one: how long looking takes is not to matter.
    await sen.page.goto(await shown_in_the_hall(meeting))
    await button.click()
    await meeting.until_person(SEN, checked_in=True, place="in_room")
    await sen.sees("Đồng chí đang ở phòng họp")
    await sen.look("78-in-the-room")


async def shown_in_the_hall(meeting: Meeting) -> str:
    """Returns the check-in URL of the QR code on the room's screen, on Sen's host name."""
    async with asyncio.timeout(60):
        # Its answer may still be on its way to us.
        while not meeting.told.get("code"):  # noqa: ASYNC110
            await asyncio.sleep(0.1)
    address = f"{meeting.stack.url.replace('127.0.0.1', 'localhost')}/phien/"
    address += f"{meeting.watcher.session_id}/phong?ma={meeting.told['code']}"
    drawn = io.BytesIO()
    segno.make(address, error="m").save(drawn, kind="svg", border=2, xmldecl=False, svgns=True)
    assert meeting.told["qr_svg"] == drawn.getvalue().decode(), "the picture leads elsewhere"
    return address.replace("//localhost", "//sen.localhost")


def between(meeting: Meeting, route: WebSocketRoute) -> None:
    """Proxies the live WebSocket, corrupting log hashes once `meeting.lying` is set."""
    server = route.connect_to_server()

    def from_server(text: str | bytes) -> None:
        message = json.loads(text)
        if meeting.lying and message.get("headers"):
            for header in message["headers"]:
                header["payload_hash"] = "0" * 64
            text = json.dumps(message)
        route.send(text)

    server.on_message(from_server)
    route.on_message(lambda text: server.send(text))


async def chat_while_the_chair_allows_it(meeting: Meeting) -> None:
    chair, deputy = meeting[CHAIR], meeting[DEPUTY]
    assert (await refused(meeting.watcher.command("say", text="chưa được phép"))).status == 409
    await chair.press("Việc khác")
    await chair.look("80-other-acts")
    await chair.page.get_by_role("dialog").get_by_text("Cho phép nhắn tin").click()
    await deputy.press(re.compile("^Nhắn tin"))  # in the rail, once it is allowed
    await deputy.page.get_by_label("Viết cho cả phòng họp").fill("Tôi nghe rõ")
    await deputy.press("Gửi")
    await meeting.until(
        lambda view: [message["text"] for message in view["chat"]] == ["Tôi nghe rõ"]
    )
    await deputy.look("81-chat")
    await deputy.press("Đóng")
    await expect(await panel(chair, "Nhắn tin")).to_contain_text("Tôi nghe rõ")


async def the_system_takes_the_camera(meeting: Meeting) -> None:
    """Checks that a warning shows only while the operating system has muted the camera."""
    deputy = meeting[DEPUTY]
    warning = deputy.page.get_by_text("Máy ảnh chưa chạy")
    await deputy.page.evaluate(f"{OWN_CAMERA}.dispatchEvent(new Event('mute'))")
    await expect(warning).to_be_visible()
    await deputy.page.evaluate(f"{OWN_CAMERA}.dispatchEvent(new Event('unmute'))")
    await expect(warning).to_have_count(0)


async def mute_and_share(meeting: Meeting) -> None:
    chair, deputy, hall = meeting[CHAIR], meeting[DEPUTY], meeting.hall
    assert hall is not None
    await deputy.press("Xin phát biểu")
    await chair.press("Mời đồng chí Mến")
    await deputy.press("Bật tiếng để nói")
    await meeting.until_person(DEPUTY, microphone=True)
    await deputy.look("82-floor")
    await act_on(chair, DEPUTY, "Tắt tiếng")
    await meeting.until_person(DEPUTY, microphone=False)
    await expect(deputy.button(re.compile("^Tiếng"))).to_contain_text("đang tắt")
    await deputy.press("Bật tiếng để nói")
    await meeting.until_person(DEPUTY, microphone=True)
    await chair.press_control("Trình chiếu")
    await deputy.sees("Màn hình của")
    await hall.page.wait_for_function("() => document.querySelector('.far video')?.videoWidth > 0")
    await deputy.look("82-shared-screen")
    await spoken_for(meeting, TURN)
    await deputy.press("Tôi nói xong")
    await meeting.until(lambda view: view["floor"] is None)
    await chair.press_control("Trình chiếu")
    await expect(deputy.page.get_by_text("Màn hình của")).to_have_count(0)


async def spoken_for(meeting: Meeting, seconds: float) -> None:
    """Waits until the current speaker has had the floor for `seconds`."""
    began = datetime.fromisoformat(meeting.view["floor"]["since"])
    await asyncio.sleep(max(seconds - (datetime.now(UTC) - began).total_seconds(), 0))


async def late_away_and_removed(meeting: Meeting) -> None:
    """Has a member arrive late, leave, return and be removed, and checks that he stays out."""
    chair, thinh = meeting[CHAIR], await meeting.sit(THINH, PHONE)
    await thinh.sign_in()
    await thinh.enter_as_member()
    await thinh.press("Có mặt")
    await meeting.until_person(THINH, attendance="present")
    await thinh.press_control("Rời họp")
    await thinh.look("83-leaving")
    await thinh.page.get_by_role("dialog").get_by_role("button", name="Rời họp").click()
    await meeting.until_person(THINH, attendance="left")
    await a_key_is_ended(thinh)
    await thinh.enter_as_member()
    await thinh.press("Có mặt")
    await meeting.until_person(THINH, attendance="present")
    await act_on(chair, THINH, "Mời rời phòng họp")
    await chair.page.get_by_label("Lý do").fill("Để người ngoài nghe buổi họp")
    await chair.look("84-removing")
    await chair.page.get_by_role("dialog").get_by_role("button").last.click()
    await thinh.sees("Đồng chí không còn trong buổi họp này")
    await thinh.look("85-removed")
    await thinh.page.reload()
    await thinh.sees("Đồng chí không còn trong buổi họp này")
    await expect(thinh.button("Có mặt")).to_have_count(0)
    await meeting.until_person(THINH, attendance="removed", connected=False)
    await thinh.context.close()


async def a_key_is_ended(thinh: Screen) -> None:
    """Has the member revoke his own device's voting key."""
    await thinh.sees("Các máy tôi dùng để biểu quyết")
    await thinh.sees("máy này")
    await thinh.look("83-device-keys")
    await thinh.press("Ngừng dùng")
    await thinh.sees(re.compile("Đã ngừng dùng lúc"))
    await expect(thinh.button("Ngừng dùng")).to_have_count(0)
    await thinh.look("83-device-key-ended")


async def vote_objected_and_repeated(meeting: Meeting) -> None:
    chair, secretary, sen = meeting[CHAIR], meeting[SECRETARY], meeting[SEN]
    await other_act(chair, "Nêu nội dung biểu quyết")
    await chair.page.get_by_role("textbox", name="Nội dung biểu quyết").fill(
        "Góp công làm đường ống nước."
    )
    await chair.look("90-motion")
    await chair.page.get_by_role("dialog").get_by_role("button").last.click()
    await chair.sees("Bắt đầu biểu quyết")
    await chair.press_step()
    await meeting.until(lambda view: view["motion"]["state"] == "open")
    await sen.sees("Biểu quyết công khai")
    await sen.look("91-vote-sheet")
    await everybody_votes(meeting)
    row = secretary.page.get_by_role("radiogroup", name=XUAN)
    await row.get_by_role("radio", name="Tán thành", exact=True).check()
    await secretary.look("92-hand")
    await secretary.press("Ghi 1 ý kiến giơ tay")
    await meeting.until(lambda view: view["motion"]["cast"] == 11)
    await chair.look("93-voting")
    await chair.press_step()
    await sen.press("Về phòng họp")
    await sen.press("Xem ý kiến từng đồng chí")
    await sen.press("Đề nghị xem lại kết quả")
    await sen.page.get_by_label("Điều đồng chí thấy chưa đúng").fill("Tên tôi ghi chưa đúng")
    await sen.press("Gửi đề nghị")
    await sen.sees("Đã ghi nhận đề nghị của đồng chí.")
    await sen.look("94-objection")
    await sen.press("Đóng")
    await chair.sees("Tên tôi ghi chưa đúng")
    await chair.look("95-objected")
    await chair.step_bar().get_by_role("button", name="Hủy lần biểu quyết").click()
    await chair.page.get_by_label("Lý do").fill("Có đồng chí phản đối cách ghi")
    await chair.page.get_by_role("dialog").get_by_role("button").last.click()
    await meeting.until(lambda view: view["motion"]["state"] == "void")
    await chair.press_step()
    await meeting.until(lambda view: view["motion"]["attempt"] == 2)
    await everybody_votes(meeting)
    await chair.press_step()
    await chair.press_step()
    await meeting.until(lambda view: view["motion"]["state"] == "announced")
    assert meeting.view["motion"]["cast"] == 10  # the raised hand was of the first vote
    assert not meeting.view["motion"]["passed"]  # 10 of 20 are not more than half
    result = sen.page.get_by_role("region", name="Kết quả biểu quyết")  # without a press
    await expect(result.get_by_role("heading")).to_have_text("Không thông qua")
    await expect(result.get_by_role("definition")).to_have_text(["10", "0", "0", "10"])
    await expect(sen.page.get_by_role("dialog")).to_have_count(0)
    await sen.look("96-result")


async def everybody_votes(meeting: Meeting) -> None:
    """Casts an approving ballot for every participant who has a device."""
    chair, secretary, deputy = meeting[CHAIR], meeting[SECRETARY], meeting[DEPUTY]
    await everyone(list(meeting.quiet.values()), "cast_ballot")
    keys = Keys(deputy.page)
    await deputy.page.get_by_role("radio", name="Tán thành", exact=True).wait_for()
    await keys.press("Tán thành", "Space")
    await keys.press("Gửi: Tán thành")
    await deputy.sees("Đã ghi nhận")
    await keys.press("Về phòng họp")
    await meeting[SEN].vote("Tán thành")
    began = time.monotonic()
    await meeting[LOI].vote("Tán thành")
    print(f"vote at 64 kbit/s, 1 s: {time.monotonic() - began:.1f} s")
    await meeting[LOI].press("Về phòng họp")
    # Chromium's network process, which all share, may die when a slowed page drops its sockets.
    assert meeting[LOI].line is not None
    await meeting[LOI].line.send("Network.emulateNetworkConditions", WIDE)
    for leader in (chair, secretary):
        await leader.step_bar().get_by_role("button", name="Biểu quyết", exact=True).click()
        await leader.vote("Tán thành")
        if leader is secretary:  # the chair's closes by itself
            await leader.page.keyboard.press("Escape")  # does what the button does
        await expect(leader.page.get_by_role("dialog")).to_have_count(0)
    await meeting.until(lambda view: view["motion"]["cast"] == 10)


async def gone_home_from_the_room(meeting: Meeting) -> None:
    """Has the secretary record that a member without a device left the meeting room."""
    await act_on(meeting[SECRETARY], XUAN, "Đã về")
    await meeting[SECRETARY].sees("Sẽ không đủ người biểu quyết")
    await meeting[SECRETARY].press("Vẫn làm")
    await meeting.until_person(XUAN, attendance="left")


async def recess(meeting: Meeting) -> None:
    chair, deputy = meeting[CHAIR], meeting[DEPUTY]
    await other_act(chair, "Nghỉ giải lao")
    await chair.page.get_by_role("button", name="10 phút").click()
    await deputy.sees("Đang nghỉ giải lao")
    await deputy.sees("Nghỉ 10 phút")
    await deputy.look("97-recess")
    assert (await refused(meeting.watcher.command("ask-floor"))).code == "in_recess"
    await chair.press_step()
    await expect(deputy.page.get_by_text("Đang nghỉ giải lao")).to_have_count(0)
    assert meeting.hall is not None
    await meeting.hall.press("Bật tiếng và hình")


async def history_changes(meeting: Meeting) -> None:
    """Corrupts the log sent to one phone and checks that only that phone shows a warning."""
    meeting.lying = True
    await meeting.watcher.command("ask-floor")
    await meeting[SEN].sees("Nhật ký buổi họp không khớp")
    await meeting[SEN].look("98-history-changed")
    await expect(meeting[DEPUTY].page.get_by_text("Nhật ký buổi họp không khớp")).to_have_count(0)


async def the_chair_goes_round(meeting: Meeting) -> None:
    """Hands the chair's role to the deputy and back."""
    chair, deputy = meeting[CHAIR], meeting[DEPUTY]
    await act_on(chair, DEPUTY, "Giao quyền chủ trì")
    await chair.page.get_by_role("dialog").get_by_role("button", name="Giao quyền chủ trì").click()
    await deputy.sees("Đồng chí đang chủ trì buổi họp này.")
    await deputy.press("Mở trang điều hành")
    await act_on(deputy, CHAIR, "Giao quyền chủ trì")
    await deputy.page.get_by_role("dialog").get_by_role("button", name="Giao quyền chủ trì").click()
    await meeting.until(lambda view: view["chair"] == meeting.person(CHAIR)["id"])
    # Whoever presides is asked before they leave; her own screen must know that she does no more.
    await expect(deputy.button("Giao quyền chủ trì")).to_have_count(0)
    await deputy.page.go_back()


async def the_chair_is_gone(meeting: Meeting) -> None:
    """Disconnects the chair and checks that the deputy can take over only after a minute."""
    deputy, secretary = meeting[DEPUTY], meeting[SECRETARY]
    gone = time.monotonic()
    await meeting.at.pop(CHAIR).context.close()
    await deputy.sees("Chủ trì mất kết nối từ")
    await expect(deputy.button("Nhận chủ trì")).to_have_count(0)
    meeting.stack.kill("recorder")
    await while_waiting(meeting)
    await meeting.until(lambda view: view["recorder"]["state"] == "recording")
    await meeting.until(lambda view: bool(view["recorder"]["gaps"]))
    await secretary.sees("Bí thư hoặc phó bí thư được nhận chủ trì")
    await deputy.button("Nhận chủ trì").wait_for(timeout=90_000)
    assert time.monotonic() - gone >= 59
    await deputy.look("99-take-the-chair")
    await deputy.press("Nhận chủ trì")
    await deputy.sees("Đồng chí đang chủ trì buổi họp này.")


async def while_waiting(meeting: Meeting) -> None:
    """Checks the roster, documents and the secretary's notes while the chair is away."""
    deputy, secretary = meeting[DEPUTY], meeting[SECRETARY]
    await deputy.press_control("Danh sách")
    await deputy.sees("Vắng")
    await deputy.look("86-people")
    await deputy.press("Đóng")
    await deputy.press_control("Tài liệu")
    await deputy.press(re.compile("Dự toán đường ống"))
    await deputy.sees("Tải về (PDF)")
    await deputy.look("87-document")
    await deputy.press("Đóng")
    await secretary.page.get_by_label("Nội dung ghi chép").fill("Bàn việc góp công.")
    await secretary.press("Lưu")
    await expect(secretary.page.get_by_text("Đang chờ gửi")).to_have_count(0)
    await secretary.sees("Bàn việc góp công.")
    await secretary.look("88-minutes")


async def adjourned(meeting: Meeting) -> None:
    deputy = meeting[DEPUTY]
    await deputy.press("Mở trang điều hành")
    await other_act(deputy, "Hoãn sang ngày khác")
    await deputy.page.get_by_label("Lý do").fill("Mất điện toàn xã")
    soon = datetime.now() + timedelta(days=2)
    await deputy.page.get_by_label("Họp lại lúc").fill(f"{soon:%Y-%m-%dT%H:%M}")
    await deputy.look("100-adjourning")
    await deputy.page.get_by_role("dialog").get_by_role("button").last.click()
    await meeting.until(lambda view: view["stage"] == "adjourned")
    await deputy.sees("Buổi họp đã hoãn")
    await deputy.look("101-adjourned-console")
    await meeting[LOI].sees("Buổi họp đã hoãn")
    await meeting[LOI].look("102-adjourned")
