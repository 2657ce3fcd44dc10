"""Browser test of the secretary's home page and the yearly review."""

import re

import pytest
from playwright.async_api import Page, Route, expect

from tests.e2e.fictional import fictional_answers, visitor
from tests.e2e.screens import DESKTOP, PHONE, chromium

pytestmark = pytest.mark.browser


async def test_secretary_reaches_notices_and_yearly_summary() -> None:
    with fictional_answers() as url:
        async with chromium() as browser, visitor(browser, url) as page:
            await notices_are_on_the_first_screen(page)
            await the_summary_replaces_the_one_attached_before(page)


async def notices_are_on_the_first_screen(page: Page) -> None:
    await page.goto("/")
    await expect(page.get_by_role("region", name="Việc trong tháng")).to_be_visible()
    for size in (PHONE, DESKTOP):
        await page.set_viewport_size(size)
        for name in ("Thông báo (1)", "Hỏi, góp ý", "Họp thử"):
            await expect(page.get_by_role("link", name=name, exact=True)).to_be_in_viewport(ratio=1)


async def the_summary_replaces_the_one_attached_before(page: Page) -> None:
    stage, sent = "draft", list[tuple[str, bytes]]()

    async def session(route: Route) -> None:
        detail = await (await route.fetch()).json()
        earlier = detail["documents"][0] | {"id": "earlier", "name": "Báo cáo tổng kết năm 2026"}
        await route.fulfill(json=detail | {"stage": stage, "documents": [earlier]})

    async def change(route: Route) -> None:
        sent.append((route.request.method, route.request.post_data_buffer or b""))
        await route.fulfill(json={})

    async def attach() -> None:
        sent.clear()
        await page.goto("/tong-ket?nam=2026")
        await page.get_by_role("button", name="Dùng làm tài liệu họp").click()
        await expect(page).to_have_url("/phien/soan-thao")

    await page.route("**/files/pdf", lambda route: route.fulfill(body=b"%PDF"))
    await page.route("**/api/sessions/soan-thao", session)
    await page.route(re.compile("/soan-thao/documents(/earlier)?$"), change)
    await attach()
    assert [method for method, _ in sent] == ["DELETE", "POST"]
    stage = "convened"
    await attach()
    ((_, form),) = sent
    assert b'name="replaces"\r\n\r\nearlier' in form
    await page.unroute_all(behavior="ignoreErrors")
