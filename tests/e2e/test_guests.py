"""An officer and an outside speaker take part in browsers, and the committee hears them."""

import asyncio
import os
import re
import signal
import time
from contextlib import AsyncExitStack
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from playwright.async_api import Browser, Response, expect

from server.demo.headless import HeadlessMember, ServerRefused
from tests.e2e.meeting import CALM, CHAIR, SECRETARY, panel
from tests.e2e.screens import DESKTOP, PHONE, Screen, chromium, without_media
from tests.e2e.sentences import microphone, sentences_in
from tests.support.drive import convene_online, everyone, give, start_roll_call
from tests.support.proof import audited_at_committee, check_verified
from tests.support.stack import OFFICER, Stack
from tests.support.waiting import until

pytestmark = [
    pytest.mark.real_time,
    pytest.mark.browser,
    pytest.mark.timeout(600),
    pytest.mark.slow(slice=2),
]

SPEAKER, THEIRS, NEXT = "Vũ Thị Thanh", "Phòng dịch mùa đông", "Thu chi quỹ chi bộ"
PEERS = """{
  window.peers = [];
  const prototype = RTCPeerConnection.prototype, { setRemoteDescription } = prototype;
  prototype.setRemoteDescription = function (...given) {
    if (!peers.includes(this)) peers.push(this);
    return setRemoteDescription.apply(this, given);
  };
}"""


async def test_guests_speak_and_the_speaker_gets_nothing_of_the_next_item(
    stack: Stack, tmp_path: Path
) -> None:
    async with AsyncExitStack() as leaving:
        browser = await leaving.enter_async_context(chromium(CALM))
        chair = await at_first_item(stack, leaving)
        quorum = chair.view["quorum"]
        console = await Screen.open(stack, browser, CHAIR, DESKTOP)
        await without_media(console.context, chair.session_id)
        await console.sign_in()
        await console.page.goto(
            f"{console.person.url.rstrip('/')}/phien/{chair.session_id}/chu-tri"
        )
        speaker = await guest_at(stack, browser, await invite(console))
        await speaker.look("guest-preview")
        officer = await guest_at(stack, browser, await announce(stack, chair.session_id))
        assert chair.view["guests"] == []
        answers: list[Response] = []
        speaker.page.on("response", lambda response: answers.append(response))
        for guest, admit in ((speaker, "Mời khách vào"), (officer, "Mời vào")):
            await expect(guest.button("Xin vào, tắt hình")).to_be_in_viewport(ratio=1)
            await guest.press("Xin vào, tắt hình")
            await guest.sees("Đang chờ chủ trì mời vào")
            assert await guest.page.evaluate("peers.length") == 0
            await console.press(admit)
            await guest.sees(THEIRS)

        await speak(officer, chair, speaker)
        await speak(speaker, chair, officer)
        await speaker.look("guest-speaking")
        await officer.sees(f"Đang phát biểu: {SPEAKER}")
        await speaker.press_control("Trình chiếu")
        await officer.sees(f"Màn hình của {SPEAKER}")
        await officer.look("guest-watching")
        await speaker.press_control("Trình chiếu")
        await is_told_of_a_drop(stack, speaker)
        await console.picture("guest-console")
        told = " ".join([await answer.text() for answer in answers if "/api/" in answer.url])
        await speaker.page.reload()
        answers.clear()  # the browser has dropped their bodies
        await console.sees(f"Khách {SPEAKER} mất kết nối")
        await speaker.press("Xin vào, tắt hình")
        await chair.until(lambda view: all(p["connected"] for p in view["guest_people"]), 60)
        await speaker.page.wait_for_function("() => peers.length")
        await console.context.close()
        assert chair.view["quorum"] == quorum

        # The page cannot learn of the end, so only the server can close its connection.
        await speaker.page.route("**/api/guest", lambda route: route.abort())
        first, second = (row["item"]["id"] for row in chair.view["items"])
        await give(chair, "finish-item", item=first)
        await give(chair, "start-item", item=second)
        closed = "() => peers.length && peers.every(peer => peer.connectionState === 'closed')"
        await speaker.page.wait_for_function(closed)
        connections = await speaker.page.evaluate("peers.length")
        await speaker.page.unroute("**/api/guest")
        await officer.sees(NEXT)
        await speak(officer, chair)
        await give(chair, "recess", minutes=5)
        await officer.sees("Nghỉ 5 phút")
        await officer.look("guest-recess")
        await give(chair, "resume")
        await speaker.sees("Phần họp mời đồng chí dự đã kết thúc")
        assert await speaker.page.evaluate("peers.length") == connections
        told += " ".join([await answer.text() for answer in answers if "/api/" in answer.url])
        assert (THEIRS in told, NEXT in told, SECRETARY in told) == (True, False, False)
        await speaker.page.reload()
        await speaker.sees("Phần họp mời đồng chí dự đã kết thúc")

        await give(chair, "finish-item", item=second)
        await give(chair, "conclude", text="Chi bộ nhất trí.")
        await give(chair, "read-minutes")
        assert re.search(f"{SPEAKER} .*ở mục 1\\.", chair.view["minutes_draft"])
        await give(chair, "agree-minutes", minutes_hash=chair.view["minutes_hash"])
        await give(chair, "close")
        await speaker.sees("Buổi họp đã kết thúc")
        await chair.until(lambda view: view["delivery"]["state"] == "acknowledged", 120)
    await committee_hears_both(stack, tmp_path, chair.session_id)
    for screen in (console, speaker, officer):
        assert screen.troubles + screen.complaints == []


async def at_first_item(stack: Stack, leaving: AsyncExitStack) -> HeadlessMember:
    account = await stack.account(CHAIR)
    session = await convene_online(
        account,
        title="Sinh hoạt chi bộ",
        starts_at=(datetime.now(UTC) + timedelta(minutes=5)).isoformat(),
        items=[{"kind": "discussion", "title": title, "minutes": 45} for title in (THEIRS, NEXT)],
    )
    view = await account.get(f"/api/sessions/{session}/view")
    voters = dict.fromkeys([CHAIR, SECRETARY, *(p["name"] for p in view["people"] if p["votes"])])
    members = []
    for name in list(voters)[: view["quorum"]["needed_now"]]:
        member = HeadlessMember(account if name == CHAIR else await stack.account(name), session)
        leaving.push_async_callback(member.account.close)
        leaving.push_async_callback(member.leave)
        await member.join()
        members.append(member)
    chair, *others = members
    await start_roll_call(chair, others[0].view["me"])
    await everyone(others, "check_in")
    await chair.check_in()
    await give(chair, "finish-roll-call")
    await give(chair, "approve-agenda")
    await give(chair, "start-item", item=view["items"][0]["item"]["id"])
    return chair


async def invite(console: Screen) -> str:
    await panel(console, "Người dự")
    await console.press("Mời khách")
    await console.press("Thêm khách")
    dialog = console.page.get_by_role("dialog")
    await dialog.get_by_label("Họ tên").fill(SPEAKER)
    await dialog.get_by_label("Chức vụ, cơ quan").fill("Trạm y tế xã")
    await dialog.get_by_text(THEIRS).click()
    await console.picture("guest-invitation")
    await console.press("Mời")
    link = await dialog.locator("code").inner_text()
    await console.press("Xong")
    return link


async def announce(stack: Stack, session: str) -> str:
    officer, links = await stack.account(OFFICER), []

    async def announced() -> bool:
        try:
            links.append((await officer.post("/api/officer/visits", session_id=session))["url"])
        except ServerRefused as refusal:  # the committee has not heard of the opening yet
            if refusal.code not in ("visit_not_running", "dispatch_cell"):
                raise
            await asyncio.sleep(3)
        return bool(links)

    await until(announced, 60)
    await officer.close()
    return links[0]


async def guest_at(stack: Stack, browser: Browser, link: str) -> Screen:
    guest = await Screen.open(stack, browser, CHAIR, PHONE, "/healthz")  # nobody signs in
    await guest.page.add_init_script(PEERS)
    await guest.page.add_init_script(microphone(time.time()))
    await guest.page.goto(link)
    await guest.sees("được ghi âm, ghi hình")
    return guest


async def speak(guest: Screen, chair: HeadlessMember, listener: Screen | None = None) -> None:
    await guest.press("Xin phát biểu")
    await chair.until(lambda view: bool(view["queue"]), 60)
    person = chair.view["queue"][0]
    await give(chair, "give-floor", person=person)
    await guest.press("Bật tiếng để nói")
    await chair.until(
        lambda view: any(p["microphone"] for p in view["guest_people"] if p["id"] == person), 60
    )
    if listener:
        await listener.hears()
    await asyncio.sleep(5)


async def is_told_of_a_drop(stack: Stack, speaker: Screen) -> None:
    stack.hold("media")
    try:
        await speaker.sees("Hội nghị không nghe thấy đồng chí")
        await expect(speaker.page.get_by_text("Mời đồng chí phát biểu")).to_have_count(0)
    finally:
        os.kill(stack.pid("media"), signal.SIGCONT)
    await speaker.sees("Mời đồng chí nói lại")
    await speaker.picture("guest-reconnected")
    await speaker.press("Đã hiểu")


async def committee_hears_both(stack: Stack, folder: Path, session: str) -> None:
    verdict, export = await audited_at_committee(stack, folder, session)
    assert verdict["intact"], verdict
    await check_verified(export)
    officer, path = await stack.account(OFFICER), f"/api/officer/sessions/{session}"
    try:
        await officer.post(f"{path}/purpose", purpose="Nghe lại lời khách mời")
        tracks = (await officer.get(f"{path}/recording"))["tracks"]
        for name in (SPEAKER, OFFICER):
            own = [track for track in tracks if track["name"] == f"{name} (khách mời)"]
            assert len(await sentences_in(officer, own)) >= 2, name
    finally:
        await officer.close()
