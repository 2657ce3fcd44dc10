"""Browser test of a resolution, from Word import through amendment and vote to signing."""

import asyncio
import io
from contextlib import AsyncExitStack
from datetime import UTC, datetime, timedelta
from functools import partial
from typing import Any

import docx
import pypdfium2
import pytest
from playwright.async_api import Locator, expect

from server.demo.headless import Account, HeadlessMember
from server.demo.seed import put
from server.session.log.resolution import text_data
from tests.e2e.meeting import CHAIR, SECRETARY, SEN
from tests.e2e.one_room import go, open_the_item
from tests.e2e.screens import DESKTOP, NARROWEST, PHONE, Screen, chromium
from tests.support.drive import press_next, step
from tests.support.resolution_trees import VILLAGE
from tests.support.stack import Stack

pytestmark = [pytest.mark.real_time, pytest.mark.browser, pytest.mark.timeout(600)]

PIPE = "Lắp xong 400 m ống nước cho khu Nà Lúa."
LEVY = "Mỗi đảng viên góp 500.000 đồng làm đường ống."
TRIP = "Tổ chức đi tham quan trong dịp Tết."
VISITS = "Thăm hỏi 6 hộ khó khăn."
LABOUR = LEVY.replace("500.000 đồng", "2 ngày công")
MORE_VISITS = VISITS.replace("6", "8")
LONGER_PIPE = PIPE.replace("400", "450")
TASK = "Vận động các hộ góp công"
COMMENT = "Nhiều hộ không có tiền, xin góp ngày công."
RENUMBERED = "nội dung đó sẽ là điểm 2 phần I"
ITEM = {"kind": "vote", "title": "Nghị quyết", "motion": "Thông qua nghị quyết", "minutes": 30}


def word_file() -> Any:
    document, data = docx.Document(), io.BytesIO()
    for line in ("NGHỊ QUYẾT", "về nước sạch", "I. Nhiệm vụ"):
        document.add_paragraph().add_run(line).bold = True
    for number, point in enumerate((PIPE, LEVY, TRIP, VISITS), 1):
        document.add_paragraph(f"{number}. {point}")
    document.save(data)
    return {"name": "du-thao.docx", "mimeType": "application/msword", "buffer": data.getvalue()}


def draft(screen: Screen) -> Locator:
    return screen.page.get_by_role("region", name="Dự thảo nghị quyết")


async def import_and_comment(chair: Screen, sen: Screen, account: Account, session: str) -> None:
    await chair.press("Soạn dự thảo")
    async with chair.page.expect_file_chooser() as chooser:
        await chair.press("Tệp Word")
    await (await chooser.value).set_files(word_file())
    point = chair.page.get_by_role("textbox", name="Điểm 2 phần I")
    await expect(point).to_have_value(LEVY, timeout=240_000)  # LibreOffice draws its pages
    await point.fill(f"Giao đồng chí {SEN} thu tiền.")
    await chair.press("Đưa vào bảng phân công")
    await expect(chair.page.get_by_role("group", name="Việc 1")).to_contain_text(
        f"thực hiện: {SEN}"
    )
    await chair.press("Xóa việc 1")
    await point.fill(LEVY)
    await chair.press("Lưu dự thảo")
    await chair.sees("Đã lưu dự thảo")
    await account.post(f"/api/sessions/{session}/convene")
    item = (await account.get(f"/api/sessions/{session}/drafts"))["drafts"][0]["item_id"]
    await go(sen, f"/phien/{session}/du-thao/{item}")
    await sen.press("Góp ý: Điểm 2 phần I")
    await sen.page.get_by_label("Ý kiến của đồng chí").fill(COMMENT)
    await sen.press("Gửi góp ý")
    await sen.sees("Đã gửi góp ý.")
    await sen.press("Góp ý: Điểm 1 phần I")
    await sen.page.get_by_label("Ý kiến của đồng chí").fill(LONGER_PIPE)
    await sen.press("Gửi góp ý")
    await expect(sen.page.get_by_role("dialog")).to_have_count(0)


async def amend(chair: Screen, scribe: Screen, sen: Screen) -> None:
    """Accepts a member's amendment while the session secretary is editing another point."""
    await expect(draft(chair).locator("[data-part]", has_text=LEVY)).to_contain_text(COMMENT)
    await scribe.page.get_by_role("tab", name="Nghị quyết").click()
    await scribe.press("Sửa, thêm nội dung")
    typed = scribe.page.get_by_role("textbox", name="Điểm 4 phần I")
    await typed.fill(MORE_VISITS)
    await scribe.press("Thêm việc giao")
    task = scribe.page.get_by_role("group", name="Việc 1")
    await task.get_by_role("textbox", name="Việc 1").fill(TASK)
    await task.get_by_label("Người thực hiện").select_option(label=SEN)
    await task.get_by_label("Hạn").fill(f"15/02/{datetime.now(UTC).year + 1}")

    await draft(sen).get_by_text(LEVY).tap()
    await sen.page.get_by_label("Sửa thành").fill(LABOUR)
    await sen.press("Gửi đề nghị")
    for screen in (chair, sen):
        proposal = draft(screen).get_by_role("group", name=f"Đồng chí {SEN} đề nghị sửa")
        await expect(proposal.get_by_role("deletion")).to_contain_text("500.000 đồng")
        await expect(proposal.get_by_role("insertion")).to_contain_text("2 ngày công")
    await sen.look("resolution-proposed")
    await draft(chair).get_by_role("button", name="Tiếp thu", exact=True).click()
    await sen.sees("Bản số 2")
    await expect(scribe.page.get_by_role("textbox", name="Điểm 2 phần I")).to_have_value(LABOUR)

    await scribe.page.reload()
    await expect(typed).to_have_value(MORE_VISITS)
    await scribe.look("resolution-editing")
    await scribe.press("Lưu bản mới")
    await sen.sees("Bản số 3")
    await expect(draft(sen).get_by_role("insertion")).to_contain_text(["2 ngày công", "8", TASK])
    await chair.press("Các bản trước")
    await expect(chair.page.get_by_role("dialog")).to_contain_text(VISITS)
    await chair.look("resolution-versions")
    await chair.press("Đóng")


async def answer_comments(chair: Screen, sen: Screen) -> None:
    """Warned before the vote, the chair makes one comment an amendment and answers the other."""
    await chair.press("Bắt đầu biểu quyết")
    await expect(chair.page.get_by_role("dialog")).to_contain_text("Còn 2 góp ý chưa trả lời")
    await chair.look("resolution-comments-warning")
    await chair.press("Thôi")
    comments = draft(chair).locator(".comment")
    await comments.last.get_by_role("button", name="Đã trả lời").click()
    await sen.sees("Đã trả lời.")
    await chair.look("resolution-comments")
    await comments.first.get_by_role("button", name="Chuyển thành đề nghị sửa").click()
    replace = chair.page.get_by_role("dialog").get_by_role("radio").first
    await expect(chair.page.get_by_role("radio", checked=True)).to_have_count(0)
    await replace.check()
    await expect(chair.page.get_by_label("Sửa thành")).to_have_value(PIPE)
    await chair.page.get_by_label("Sửa thành").fill(LONGER_PIPE)
    await chair.look("resolution-comment-proposed")
    await chair.press("Gửi đề nghị")
    proposal = draft(chair).get_by_role("group", name=f"Đồng chí {SEN} đề nghị sửa")
    await proposal.get_by_role("button", name="Tiếp thu", exact=True).click()
    await sen.sees("Bản số 4")


async def count_hands(leader: HeadlessMember, choice: str) -> None:
    """Enters `choice` as every voter's raised hand except Sen's, and announces the result."""
    await leader.until(lambda view: view["motion"]["cast"] == 1, 60)
    motion = leader.view["motion"]["id"]
    voters = [
        person["id"]
        for person in leader.view["people"]
        if person["votes"] and person["name"] != SEN
    ]
    hands = [{"person": person, "choice": choice} for person in voters]
    await leader.command("enter-hands", motion=motion, hands=hands)
    await leader.command("close-vote", motion=motion)
    await leader.command("announce", motion=motion)


async def vote(chair: Screen, sen: Screen, leader: HeadlessMember) -> list[str]:
    """Votes down one point and adopts the rest. Returns the text shown on the ballot."""
    await draft(chair).get_by_text(TRIP).click()
    await chair.press("Biểu quyết riêng điểm này")
    ballot = sen.page.get_by_role("dialog")
    await expect(ballot).to_contain_text(TRIP)
    await choose(sen, "Không tán thành")
    await count_hands(leader, "disapprove")
    await expect(draft(sen).get_by_role("heading", name="Không thông qua")).to_be_in_viewport()
    await expect(ballot).to_have_count(0)
    await chair.look("resolution-point-struck")

    assert await chair.press_step() == "Bắt đầu biểu quyết"
    await expect(ballot.get_by_role("deletion")).to_contain_text(["500.000 đồng", TRIP, "6"])
    await sen.look("resolution-ballot")
    await sen.press("Đọc toàn văn bản số 5")
    lines = await ballot.last.locator("article").evaluate(STANDING)
    await sen.press("Về phiếu biểu quyết")
    await choose(sen, "Tán thành")
    await count_hands(leader, "approve")
    await expect(draft(sen).get_by_role("heading", name="Đã thông qua")).to_be_in_viewport()
    await sen.look("resolution-adopted")
    return list(lines)


# The lines of a draft without what is struck out or only spoken.
STANDING = """text => {
  const copy = text.cloneNode(true);
  for (const gone of copy.querySelectorAll('del, .sr')) gone.remove();
  return [...copy.querySelectorAll('.words')]
    .map(line => line.textContent.replace(/\\s+/g, ' ').trim()).filter(Boolean);
}"""


async def choose(sen: Screen, choice: str) -> None:
    """Votes `choice`, first passing the reading screen that a long motion has."""
    onward = sen.button("Chọn ý kiến")
    await onward.or_(sen.page.get_by_role("radio")).first.wait_for()
    if await onward.is_visible():
        await onward.click()
    await sen.vote(choice)


async def close(leader: HeadlessMember) -> None:
    while leader.view["stage"] != "closed":
        await leader.until(lambda _: bool(step(leader)), 60)
        more = {"text": "Thống nhất."} if step(leader)["code"] == "conclude" else {}
        await press_next(leader, **more)


async def sign(chair: Screen, account: Account, session: str) -> tuple[str, str]:
    """Signs the resolution and returns the text of its PDF and its DOCX."""
    await go(chair, f"/phien/{session}/van-ban/resolution")
    for button in ("Chốt nội dung để ký", "Chốt bản số 1", "Ký văn bản"):
        await chair.press(button)
    await (
        chair.page.get_by_role("dialog").get_by_label("Mật khẩu").first.fill(chair.person.password)
    )
    await chair.press("Ký")
    await expect(chair.page.get_by_role("dialog")).to_have_count(0)
    issued = (await account.get(f"/api/sessions/{session}/issued"))["documents"]
    version = next(document for document in issued if document["name"] == "resolution")["versions"][
        0
    ]
    assert not version["waits_for"]
    pdf, word = [bytes(await chair.page.evaluate(BYTES, version["url"] + end)) for end in FORMS]
    assert b"/ByteRange" in pdf, "it carries no signature"
    printed = (page.get_textpage().get_text_bounded() for page in pypdfium2.PdfDocument(pdf))
    typed = (line.text for line in docx.Document(io.BytesIO(word)).element.body.xpath(".//w:p"))
    return " ".join(" ".join(printed).split()), " ".join(" ".join(typed).split())


FORMS = (".pdf", ".docx")
BYTES = "async url => [...new Uint8Array(await (await fetch(url)).arrayBuffer())]"


async def planned(account: Account) -> str:
    created = await account.post(
        f"/api/cells/{account.me['cell_id']}/sessions",
        title="Sinh hoạt thường kỳ",
        starts_at=(datetime.now(UTC) + timedelta(minutes=10)).isoformat(),
        place="Nhà văn hóa",
        mode="in_room",
        items=[ITEM | {"decision": "resolution"}],
    )
    return str(created["id"])


@pytest.mark.slow(slice=16)
async def test_signed_resolution_matches_text_shown_on_ballot(stack: Stack) -> None:
    async with AsyncExitStack() as leaving:
        account = await stack.account(CHAIR)
        leaving.push_async_callback(account.close)
        session = await planned(account)
        browser = await leaving.enter_async_context(chromium())
        screens = chair, scribe, sen = [
            await Screen.open(stack, browser, CHAIR, DESKTOP, f"/phien/{session}/chuan-bi"),
            await Screen.open(stack, browser, SECRETARY, DESKTOP),
            await Screen.open(stack, browser, SEN, PHONE),
        ]
        await asyncio.gather(*(screen.sign_in() for screen in screens))
        await import_and_comment(chair, sen, account, session)

        leader = await HeadlessMember(account, session).join()
        leaving.push_async_callback(leader.leave)
        await open_the_item(leader, sen)
        await go(chair, f"/phien/{session}/chu-tri")
        await go(scribe, f"/phien/{session}/thu-ky")
        await amend(chair, scribe, sen)
        await answer_comments(chair, sen)
        voted = await vote(chair, sen, leader)
        assert voted == ["I. Nhiệm vụ", f"1. {LONGER_PIPE}", f"2. {LABOUR}", f"3. {MORE_VISITS}"]

        await close(leader)
        for words in await sign(chair, account, session):
            assert " ".join(voted) in words
            assert TASK in words
            assert "500.000" not in words
            assert TRIP not in words
        assert [line for screen in screens for line in (*screen.troubles, *screen.complaints)] == []


async def edit_tree(chair: Screen) -> None:
    field = partial(chair.page.get_by_role, "textbox", exact=True)
    await chair.press("Sửa dự thảo")
    await field(name="Điểm 1 phần I").click()
    await chair.press("Xóa")
    await chair.sees("Điểm 3 phần I nay là Điểm 2 phần I")
    await chair.look("tree-removed")
    await chair.press("Lấy lại")
    await field(name="Điểm 2 phần I").click()
    await chair.press("Thêm ý nhỏ")
    await field(name="Ý c điểm 2 phần I").fill("Chặt cây.")
    await chair.look("tree-sub-item")
    await field(name="Bảng 1 điểm 3 phần II, hàng 3, ô 4").fill("15")
    await chair.look("tree-cell")
    await chair.press("Lưu dự thảo")
    await chair.sees("Đã lưu dự thảo")


async def amend_tree(chair: Screen, sen: Screen, leader: HeadlessMember) -> None:
    await draft(sen).get_by_role("cell", name="Kế hoạch").tap()
    await sen.look("tree-choose-cell")
    await sen.page.set_viewport_size(NARROWEST)
    await expect(sen.page.get_by_role("dialog")).to_contain_text("Kéo ngang để xem hết bảng")
    await sen.page.set_viewport_size(PHONE)
    await sen.press("15")
    await sen.page.get_by_label("Sửa thành").fill("18")
    await sen.press("Gửi đề nghị")
    await draft(chair).get_by_role("button", name="Tiếp thu", exact=True).click()
    await sen.sees("Bản số 2")
    await expect(draft(sen).get_by_role("table").get_by_role("insertion")).to_contain_text("18")
    await sen.look("tree-table")
    await draft(sen).get_by_text("Các hộ không được làm:").tap()
    await sen.page.get_by_role("radio", name="Bỏ").check()
    await expect(sen.page.get_by_role("dialog")).to_contain_text("c) Chặt cây.")
    await sen.press("Gửi đề nghị")
    await sen.sees(RENUMBERED)
    await sen.look("tree-proposed")
    await expect(chair.step_bar()).to_contain_text("đề nghị bỏ điểm 2")
    proposal = draft(chair).locator("[data-amendment]")
    await proposal.get_by_role("button", name="Biểu quyết riêng").click()
    await expect(chair.page.get_by_role("dialog")).to_contain_text(RENUMBERED)
    await chair.page.get_by_role("dialog").get_by_role("button", name="Bắt đầu").click()
    for words in ("c) Chặt cây.", RENUMBERED):
        await expect(sen.page.get_by_role("dialog")).to_contain_text(words)
    await sen.look("tree-ballot")
    await go(chair, f"/phien/{leader.view['id']}/may-chieu")
    await chair.sees("c) Chặt cây.")
    await chair.picture("tree-projector")
    await chair.page.set_viewport_size({"width": 1366, "height": 320})
    await chair.sees("Trang 1/")
    await choose(sen, "Tán thành")
    await count_hands(leader, "approve")
    await expect(draft(sen).get_by_role("deletion")).to_contain_text(["Đốt nương", "Chặt cây"])
    await sen.press("Các bản trước")
    await sen.look("tree-versions")


@pytest.mark.slow(slice=10)
async def test_sub_items_and_tables_are_edited_and_amended_on_phones(stack: Stack) -> None:
    async with AsyncExitStack() as leaving:
        account = await stack.account(CHAIR)
        leaving.push_async_callback(account.close)
        session = await planned(account)
        await put(account, f"/api/sessions/{session}/drafts", text=text_data(VILLAGE))
        browser = await leaving.enter_async_context(chromium())
        chair = await Screen.open(stack, browser, CHAIR, PHONE, f"/phien/{session}/chuan-bi")
        sen = await Screen.open(stack, browser, SEN, PHONE)
        await asyncio.gather(chair.sign_in(), sen.sign_in())
        await edit_tree(chair)
        await account.post(f"/api/sessions/{session}/convene")
        leader = await HeadlessMember(account, session).join()
        leaving.push_async_callback(leader.leave)
        await open_the_item(leader, sen)
        await chair.page.set_viewport_size(DESKTOP)
        await go(chair, f"/phien/{session}/chu-tri")
        await amend_tree(chair, sen, leader)
        assert [*chair.troubles, *chair.complaints, *sen.troubles, *sen.complaints] == []
