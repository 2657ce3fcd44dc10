"""What warns the chair and the officer fits a phone and a laptop, on the mock API."""

from collections.abc import AsyncIterator, Iterator
from typing import Any

import pytest
from playwright.async_api import Locator, Page, Route, expect

from tests.e2e.eyes import flaws
from tests.e2e.fictional import PHONE, Session, fictional_answers, settled, visitor
from tests.e2e.screens import ARTEFACTS, chromium

pytestmark = [pytest.mark.browser, pytest.mark.timeout(300), pytest.mark.slow(slice=9)]

LAPTOP = {"width": 1366, "height": 768}
EARLY = (
    "Chưa đến giờ triệu tập 19:30, và chưa thấy Lò Văn Chung, Sùng A Tủa, Quàng Thị Xuân và 9 đồng"
    " chí khác kết nối. Biên bản và báo cáo sẽ ghi là khai mạc sớm."
)
# The mock has no media engine, and the notice of a lost one would outrank every other.
STILL_JOINING = """{
  const { fetch } = window;
  window.fetch = (url, init) =>
    String(url).endsWith('/media-token') ? new Promise(() => {}) : fetch(url, init);
}"""
WAITS = {
    "awaiting_admission": "Cuộc gọi chờ xác nhận",
    "awaiting_check_in": "Chờ điểm danh",
    "awaiting_recovery": "Chờ cấp lại tài khoản",
    "server_down": "Máy chủ ngừng",
}


@pytest.fixture(scope="module")
def url() -> Iterator[str]:
    with fictional_answers() as served:
        yield served


@pytest.fixture(params=[PHONE, LAPTOP], ids=["phone", "laptop"])
async def page(url: str, request: pytest.FixtureRequest) -> AsyncIterator[Page]:
    async with chromium() as browser, visitor(browser, url) as opened:
        await opened.set_viewport_size(request.param)
        opened.set_default_timeout(20_000)
        yield opened


async def look(page: Page, name: str, *wanted: Locator) -> None:
    await settled(page)
    width = await page.evaluate("innerWidth")
    await page.screenshot(path=ARTEFACTS / f"warning-{name}-{width}.png")
    for element in wanted:
        await expect(element).to_be_in_viewport(ratio=1, timeout=5000)
    assert await flaws(page) == []


def offer(view: dict[str, Any], command: str) -> None:
    act = {"code": command, "command": command, "body": {}, "params": {}}
    view["next"].update(act=act, blocked=None, first=None, others=[])
    view["may"].append(command)


@pytest.mark.parametrize(
    ("scene", "step", "words"),
    [
        ("diem-danh-truc-tuyen", "roll_call", "Điểm danh chưa có tiếng."),
        ("bieu-quyet-truc-tuyen", "vote", "Biểu quyết chưa có tiếng."),
    ],
)
async def test_silent_step_is_shown_without_a_press(page: Page, scene: str, step: str, words: str):
    await page.add_init_script(STILL_JOINING)
    session = Session(page)
    await session.enter(scene, "chu-tri")
    await session.move_to(
        scene, lambda view: view["recorder"].update(media=["picture"], silent_step=step)
    )
    warning = page.get_by_text(words)
    await expect(warning).to_be_attached()
    await look(page, step, warning, page.get_by_role("button", name="Bật tiếng của tôi"))


async def test_no_other_notice_hides_missing_sound_or_picture(page: Page):
    def with_three_lacks(view: dict[str, Any]) -> None:
        view["recorder"].update(media=[], silent_step="vote", lacks_picture=True, hall_cut_off=True)

    await page.add_init_script(STILL_JOINING)
    session = Session(page)
    await session.enter("bieu-quyet-truc-tuyen", "chu-tri")
    await session.move_to("bieu-quyet-truc-tuyen", with_three_lacks)
    picture = page.get_by_text("Bản ghi đang không có hình.")
    await expect(picture).to_be_attached(timeout=20_000)
    hall = page.get_by_text("Phòng họp không có kết nối")
    await look(page, "pinned", hall, page.get_by_text("Biểu quyết chưa có tiếng."), picture)


async def test_early_opening_is_put_to_the_chair(page: Page):
    problem = {"code": "warning", "message": EARLY, "params": {"text": EARLY}}
    await page.route("**/commands/open", lambda route: route.fulfill(status=409, json=problem))
    session = Session(page)
    await session.enter("cho-khai-mac", "chu-tri")
    await session.move_to("cho-khai-mac", lambda view: offer(view, "open"))
    await page.wait_for_timeout(1500)  # the bar ignores a press on a new step
    await page.get_by_role("button", name="Khai mạc", exact=True).click()
    dialog = page.get_by_role("dialog")
    await expect(dialog).to_be_visible()
    await look(page, "early", dialog.get_by_text(EARLY), dialog.get_by_text("Vẫn làm"))


@pytest.mark.parametrize("command", ["conclude", "close"])
async def test_closing_names_three_of_many_unexcused_members(page: Page, command: str):
    def with_absent_members(view: dict[str, Any]) -> None:
        offer(view, command)
        view["check"]["never_counted"] = [
            {"person": person["id"], "name": person["name"], "waited": False}
            for person in view["people"][5:14]
        ]

    session = Session(page)
    await session.enter("cham-diem", "chu-tri")
    await session.move_to("cham-diem", with_absent_members)
    if command == "conclude":
        await page.wait_for_timeout(1500)  # the bar ignores a press on a new step
        await page.get_by_role("button", name="Ghi kết luận").last.click()
    await look(page, command, page.get_by_text("và 6 đồng chí khác"))


@pytest.mark.parametrize(
    ("command", "button"), [("adjourn", "Hoãn sang ngày khác"), ("abandon", "Dừng hẳn buổi họp")]
)
async def test_ending_early_names_the_unexcused_members(page: Page, command: str, button: str):
    def with_absent_member(view: dict[str, Any]) -> None:
        offer(view, command)
        view["unexcused"] = ["Giàng A Nủ"]

    session = Session(page)
    await session.enter("cham-diem", "chu-tri")
    await session.move_to("cham-diem", with_absent_member)
    await page.wait_for_timeout(1500)  # the bar ignores a press on a new step
    await page.get_by_role("button", name=button).last.click()
    warning = page.get_by_role("dialog").get_by_text("Sẽ ghi vắng không lý do: Giàng A Nủ.")
    await look(page, command, warning)


async def test_accepting_unheard_draws_a_remark(page: Page):
    await page.goto("/ho-so/da-chieu")
    await settled(page)
    await page.get_by_role("button", name="Chấp nhận hồ sơ").click()
    await look(page, "unheard", page.get_by_role("dialog").get_by_text("điểm chính chưa nghe"))


async def test_accepting_before_the_verdict_draws_a_warning(page: Page):
    await page.route("**/api/**/verdict", lambda _: None)  # never answered
    await page.goto("/ho-so/da-chieu")
    await page.get_by_role("button", name="Chấp nhận hồ sơ").click()
    dialog = page.get_by_role("dialog")
    await expect(dialog.get_by_text("Chưa có kết quả kiểm tra.")).to_be_visible()
    await expect(dialog.locator(".primary")).to_have_text("Vẫn chấp nhận")


async def test_accepting_during_a_check_shows_its_progress(page: Page):
    async def while_checking(route: Route) -> None:
        verdict = await (await route.fetch()).json()
        intact = verdict["answers"]["intact"]
        intact |= {"tone": "open", "sentence": "Chưa kiểm được 90/99 tệp."}
        files_left = {"code": "files_left", "tone": "open", "sentence": intact["sentence"]}
        intact["grounds"] = [intact["grounds"][0] | files_left]
        await route.fulfill(json=verdict | {"progress": {"files": 90, "files_checked": 80}})

    await page.route("**/api/**/verdict", while_checking)
    await page.goto("/ho-so/da-chieu")
    await page.get_by_role("button", name="Chấp nhận hồ sơ").click()
    await expect(page.get_by_role("dialog")).to_contain_text("Đang kiểm: 80/90 tệp")
    await expect(page.get_by_role("dialog")).not_to_contain_text("90/99")


async def test_chart_labels_each_kind_of_wait(page: Page):
    async def with_waits(route: Route) -> None:
        chart = await (await route.fetch()).json()
        for index, cause in enumerate(WAITS):
            member = chart["members"][index]
            wait = {"cause": cause, "start_ms": 0, "end_ms": 1_200_000, "reason": "", "missed": ""}
            member["absences"] = [member["absences"][0] | wait]
            if not member["attended"]:
                rest = {"cause": "kept_out", "start_ms": 1_200_000, "end_ms": chart["length_ms"]}
                member["absences"].append(member["absences"][0] | rest)
        await route.fulfill(json=chart)

    await page.route("**/api/**/attendance", with_waits)
    await page.goto("/ho-so/da-chieu?phan=co-mat")
    await settled(page)
    bars = page.get_by_role("slider", name="Thời điểm trong buổi họp")
    await look(page, "waits")
    for words in WAITS.values():
        await expect(bars.get_by_text(words)).to_be_visible(timeout=5000)


async def test_closing_warnings_fold_and_the_review_doubts_an_absence(page: Page):
    def with_doubted_absence(view: dict[str, Any]) -> None:
        offer(view, "close")
        absent_member = {"person": "p09", "name": view["people"][8]["name"], "waited": False}
        view["check"].update(never_counted=[absent_member], hall_unseen=True)

    session = Session(page)
    await session.enter("cham-diem", "chu-tri")
    await session.move_to("cham-diem", with_doubted_absence)
    folded_warning = page.get_by_text("Còn 1 mục chưa có ghi chép.")
    await expect(folded_warning).to_be_hidden()
    hall_doubt = page.get_by_text("Không thấy kết nối nào từ phòng họp")
    await hall_doubt.evaluate("line => line.scrollIntoView({block: 'center'})")
    await look(page, "doubts", hall_doubt)
    await page.get_by_text("điều cần lưu ý").click()
    await look(page, "unfolded", folded_warning)


async def test_review_states_a_cut_site_and_an_outage_and_asks_for_nothing(page: Page):
    def with_lost_links(view: dict[str, Any]) -> None:
        names = [person["name"] for person in view["people"]]
        site = {"name": "Lán Pù Luông", "since": view["now"], "until": None, "names": names[3:8]}
        outage = {"since": view["opened_at"], "until": view["now"]}
        view["check"].update(absences=[], never_counted=[])
        view["check"].update(cut_sites=[site], excused_by_outage=names[8:10], outages=[outage])

    session = Session(page)
    await session.enter("cham-diem", "chu-tri")
    await session.move_to("cham-diem", with_lost_links)
    await expect(page.get_by_text("Biên bản sẽ ghi riêng, không tính vắng")).to_be_visible()
    site_line = page.get_by_text("Lán Pù Luông không có kết nối từ")
    await site_line.evaluate("line => line.scrollIntoView({block: 'center'})")
    await look(page, "cut-site", site_line)
    await expect(page.get_by_role("button", name="Ghi lý do")).to_have_count(0)


async def test_both_check_ins_of_a_teller_fit(page: Page):
    def as_teller(view: dict[str, Any]) -> None:
        labels = {"site": "Có mặt tại điểm cầu", "online": "Tôi dự trực tuyến"}
        act = {"code": "check_in", "command": "check-in", "body": {}, "params": labels}
        view["next"]["others"] = [act]

    session = Session(page)
    await session.enter("dang-vien-vao-muon", "phong")
    await session.move_to("dang-vien-vao-muon", as_teller)
    await look(page, "teller", page.get_by_role("button", name="Tôi dự trực tuyến"))
