"""Browser tests of which file a document offers, and of what is said before a destruction."""

from collections.abc import AsyncIterator

import pytest
from playwright.async_api import Browser, Locator, Page, expect

from tests.e2e.eyes import barriers, flaws
from tests.e2e.screens import ARTEFACTS, chromium
from tests.server.archive.disposals import do
from tests.server.documents.issuing.office import reported, tended
from tests.server.federation import replicated
from tests.server.federation.destroying import ended_days_ago
from tests.server.recordings.retention.destruction import accepted
from tests.support.installations import SESSION, Installation, Pair, ok
from tests.support.peers import cell_side, committee, pair
from tests.support.replication import settle

__all__ = ["cell_side", "committee", "pair"]
pytestmark = [
    pytest.mark.browser,
    pytest.mark.slow(slice=10),
    pytest.mark.parametrize("language", ["vi", "en"]),
]

SIZES = {"phone": {"width": 360, "height": 740}, "laptop": {"width": 1366, "height": 768}}
WORDS = {
    "signed": {"vi": "Tải PDF đã ký", "en": "Download signed PDF"},
    "unsigned": {"vi": "Tải PDF (chưa ký)", "en": "Download PDF (unsigned)"},
    "word": {"vi": "Tải bản Word (chưa ký)", "en": "Download Word file (unsigned)"},
    "approve": {"vi": "Duyệt hủy", "en": "Approve destruction"},
    "period": {"vi": "phiếu bầu cử là 10 năm", "en": "10-year period for election ballots"},
    "secrecy": {"vi": "càng dễ lộ", "en": "less secret"},
    "rule": {"vi": "Thời hạn lưu phiếu bầu cử", "en": "Retention of election ballots"},
    "warning": {"vi": "Có thể trái hướng dẫn", "en": "may contradict central guidance"},
}


@pytest.fixture
async def browser() -> AsyncIterator[Browser]:
    async with chromium() as started:
        yield started


async def opened(
    browser: Browser, site: Installation, sign_in: str, path: str, language: str
) -> Page:
    context = await browser.new_context(viewport=SIZES["laptop"], reduced_motion="reduce")
    cookies = {"chibo": sign_in, "chibo_language": language}
    await context.add_cookies(
        [{"name": name, "value": value, "url": site.url} for name, value in cookies.items()]
    )
    page = await context.new_page()
    await page.goto(site.url + path)
    return page


async def look(page: Page, at: Locator, name: str) -> None:
    await expect(at).to_be_visible(timeout=60_000)
    for device, size in SIZES.items():
        await page.set_viewport_size(size)
        await at.scroll_into_view_if_needed()
        await page.screenshot(path=ARTEFACTS / f"evidence-{name}-{device}.png")
        assert await flaws(page) + await barriers(page) == []


async def downloaded(page: Page, link: Locator) -> tuple[str, bool]:
    """Returns the name of the link's file, and whether the file has a signature."""
    answer = await page.request.get(await link.evaluate("link => link.href"))
    return answer.headers["content-disposition"].split('"')[1], b"/ByteRange" in await answer.body()


async def test_each_document_offers_its_signed_file(pair: Pair, browser: Browser, language: str):
    cell, above = pair
    chair, _, scribe, _ = await reported(cell)
    for signer, name in ((scribe, "minutes"), (chair, "minutes"), (chair, "resolution")):
        if name == "resolution":
            ok(await chair.issue(name))
        ok(await signer.sign(name))
    for site in pair:
        await tended(site.services)
    signed, unsigned = WORDS["signed"][language], WORDS["unsigned"][language]

    async with await above.officer() as officer:
        path = f"/ho-so/{SESSION}?phan=van-ban"
        page = await opened(browser, above, officer.cookies["chibo"], path, language)
    minutes = page.get_by_role("listitem").filter(has_text="01-BB/CB")
    await look(page, minutes, f"officer-{language}")
    link = minutes.get_by_role("link", name="PDF")
    await expect(link).to_contain_text(signed)
    assert await downloaded(page, link) == ("bien-ban-1-v1.pdf", True)
    report = page.get_by_role("listitem").filter(has_text="01-BC/CB")
    name, has_signature = await downloaded(page, report.get_by_role("link", name=unsigned))
    assert name.endswith("-chua-ky.pdf")
    assert not has_signature

    page = await opened(browser, cell, "p01", f"/phien/{SESSION}/sau-hop", language)
    link = page.get_by_role("link", name=signed)
    await look(page, link, f"afterwards-{language}")
    assert await downloaded(page, link) == ("bien-ban-1-v1.pdf", True)
    await page.get_by_role("button", name="BC/CB").click()
    link = page.get_by_role("link", name=unsigned)
    assert await downloaded(page, link) == ("bao-cao-1-v1-chua-ky.pdf", False)

    page = await opened(browser, cell, "p04", f"/phien/{SESSION}/van-ban/resolution", language)
    link = page.get_by_role("link", name=WORDS["word"][language])
    await look(page, link, f"member-{language}")
    assert (await downloaded(page, link))[0] == "nghi-quyet-1-v1-chua-ky.docx"
    link = page.get_by_role("link", name=signed)
    assert await downloaded(page, link) == ("nghi-quyet-1-v1.pdf", True)


async def test_approver_and_author_of_a_ruling_are_warned(
    pair: Pair, browser: Browser, language: str
):
    above = pair[1]
    await replicated.secret_vote(pair)
    await settle(pair[0])
    await accepted(pair)
    await ended_days_ago(pair, 400)
    officer, base = await replicated.reader_of(above)
    async with officer, await above.officer("administrator") as administrator:
        assert await do(officer.request, base, "ask", "ballots") == "asked"
        sign_in = administrator.cookies["chibo"]

    page = await opened(browser, above, sign_in, "/quan-tri?phan=health", language)
    await page.get_by_role("button", name=WORDS["approve"][language]).click()
    dialog = page.get_by_role("dialog")
    await expect(dialog).to_contain_text(WORDS["period"][language])
    await look(page, dialog.get_by_text(WORDS["secrecy"][language]), f"approval-{language}")

    page = await opened(browser, above, sign_in, "/quan-tri?phan=rules", language)
    await page.locator(".views").get_by_role("button").first.click()
    await page.get_by_role("searchbox").fill(WORDS["rule"][language])
    await page.get_by_role("button", name=WORDS["rule"][language]).click()
    dialog = page.get_by_role("dialog")
    warning = dialog.get_by_text(WORDS["warning"][language])
    await expect(warning).to_have_count(0)
    await dialog.get_by_role("textbox").first.fill("2")
    await look(page, warning, f"ruling-{language}")
