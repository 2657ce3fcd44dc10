"""A member takes part in real WebKit, the engine of every iPhone browser. It has no WebRTC here."""

import asyncio
from contextlib import AsyncExitStack
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

from server.demo.box_phone import BoxPhone, box_motion
from server.demo.headless import HeadlessMember
from server.demo.people import PEOPLE
from tests.e2e.meeting import CHAIR, SEN
from tests.e2e.papers import attach_report
from tests.e2e.webkit import WebKit, webkit
from tests.support import drive
from tests.support.drive import PATIENCE, give, press_next
from tests.support.stack import Stack

pytestmark = [pytest.mark.real_time, pytest.mark.browser, pytest.mark.timeout(600)]

OTHERS = [person.name for person in PEOPLE[:12] if person.name not in (CHAIR, SEN)]
NOTE_ERRORS = """window.errors = [];
for (const kind of ['error', 'unhandledrejection', 'securitypolicyviolation'])
  addEventListener(kind, event => errors.push(
    `${kind}: ${event.message ?? event.reason ?? event.blockedURI}`));"""


async def convene(stack: Stack) -> str:
    secretary, title = await stack.account(CHAIR), "Bầu đại biểu"
    item = {"kind": "vote", "title": title, "motion": title, "decision": "elect_committee"}
    starts_at = (datetime.now(UTC) + timedelta(minutes=5)).isoformat()
    session = await drive.convene_online(
        secretary, title=title, starts_at=starts_at, items=[{**item, "minutes": 10}]
    )
    await secretary.close()
    return session


async def sign_in(sen: WebKit, stack: Stack) -> None:
    person = stack.people()[SEN]
    await sen.fill("Số điện thoại", person.phone)
    await sen.fill("Mật khẩu", person.password)
    await sen.press("Đăng nhập")
    await sen.fill("Mã đăng nhập, 6 số", stack.code(SEN))
    await sen.press("Đăng nhập")


async def propose(
    chair: HeadlessMember, purpose: str, people: list[HeadlessMember], **more: Any
) -> None:
    item, names = chair.view["current_item"], [member.view["me"] for member in people]
    await give(chair, "propose-matter", item=item, purpose=purpose, names=names, **more)


async def open_vote(sen: WebKit, members: list[HeadlessMember]) -> None:
    chair = members[0]
    assert await press_next(chair) == "open_vote"
    await sen.press("Không tán thành")
    await sen.press("Gửi: Không tán thành")
    await sen.sees("Đã ghi nhận")
    await drive.everyone(members[1:], "cast_ballot")
    await chair.vote("approve")
    motion = chair.view["motion"]["id"]
    await give(chair, "close-vote", motion=motion)
    assert [chair.view["motion"][choice] for choice in ("approve", "disapprove")] == [11, 1]
    await give(chair, "announce", motion=motion)


async def secret_vote(sen: WebKit, members: list[HeadlessMember]) -> None:
    chair, phones = members[0], [BoxPhone(member) for member in members]

    async def reached(stage: str) -> Any:
        for member in members:
            await member.until(lambda view: bool(box_motion(view, stage)), PATIENCE)
        return box_motion(chair.view, stage)

    motion = await reached("keying")
    await asyncio.gather(*(phone.make_key(motion) for phone in phones[-3:]))
    await press_next(chair)
    await reached("open")
    await sen.press(f"Gạch {CHAIR}")
    await sen.picture("webkit-slip")
    await sen.press("Xem lại phiếu")
    await sen.press("Gửi phiếu kín")
    await sen.sees("Đã bỏ phiếu kín")
    for_chair = [0 if name == chair.view["me"] else None for name in motion["paper"]["names"]]
    for phone in phones:
        await phone.vote(for_chair)
    await give(chair, "close-vote", motion=motion["id"])
    await reached("closed")
    for phone in phones[-2:]:
        await phone.open_box()
    assert await press_next(chair) == "announce_box"
    paper = chair.view["motions"][0]["paper"]
    votes = dict(zip(paper["names"], paper["sheet"]["marks"], strict=True))
    assert votes == {chair.view["me"]: [11], members[1].view["me"]: [1]}


async def test_member_reads_answers_and_votes_in_webkit(stack: Stack, tmp_path: Path) -> None:
    url = f"{stack.people()[SEN].url.rstrip('/')}/phien/{await convene(stack)}"
    async with AsyncExitStack() as leaving, webkit(tmp_path) as sen:
        members = [await drive.join_headless(stack, name, leaving) for name in (CHAIR, *OTHERS)]
        chair = members[0]
        await sen.command("url", url=f"{url}/tai-lieu/{await attach_report(chair)}")
        await sen.evaluate(NOTE_ERRORS)
        await sign_in(sen, stack)
        await sen.sees("I. KẾT QUẢ")
        await sen.press("Ảnh trang")
        await sen.until("return document.querySelector('img')?.naturalWidth > 0")
        await sen.press("Quay lại")

        await sen.press("Vào họp")
        if not await sen.evaluate("return 'RTCPeerConnection' in window"):
            await sen.sees("Trình duyệt không truyền được hình, tiếng")
        await sen.until("return document.querySelector('video')?.currentTime > 0")
        await sen.picture("webkit-device-test")
        # GStreamer, which Safari does not use, can deadlock when a playing camera track stops.
        await sen.evaluate("document.querySelector('video').srcObject = null")
        await sen.press("Tôi đã sẵn sàng")
        await drive.start_roll_call(chair, members[1].view["me"])
        await drive.everyone(members[1:], "check_in")
        await chair.check_in()
        await sen.press("Có mặt")
        await chair.until(lambda view: sum(p["checked_in"] for p in view["people"]) == 12, PATIENCE)
        while await press_next(chair) != "start_item":
            pass

        await propose(chair, "delegates", members[:2], seats=1)
        await propose(chair, "board", members[-3:])
        await open_vote(sen, members)
        await secret_vote(sen, members)
        errors = await sen.evaluate("return errors")
        # A layout that settles in the next frame reports this once; a real loop, in every frame.
        assert [error for error in errors if "ResizeObserver loop" not in error] == []
        assert len(errors) <= 5
