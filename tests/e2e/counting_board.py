"""The counting board's names, and a browser for each person at a paper vote."""

from playwright.async_api import Browser

from tests.e2e.screens import DESKTOP, PATIENCE, PHONE, Screen, without_media
from tests.support import live_session
from tests.support.stack import DemoPerson

BOARD, AFAR = ("p06", "p07"), "p11"


def name(person: str) -> str:
    return f"Đảng viên {person[1:]}"


async def seat(browser: Browser, person: live_session.Person) -> Screen:
    url, chairs = f"http://{person.address}", person.id == "p01"
    context = await browser.new_context(
        viewport=DESKTOP if chairs else PHONE, locale="vi-VN", reduced_motion="reduce"
    )
    context.set_default_timeout(PATIENCE)
    await context.add_cookies([{"name": "chibo", "value": person.token, "url": url}])
    await without_media(context, live_session.SESSION, here=person.id in BOARD)
    page = await context.new_page()
    screen = Screen(None, DemoPerson(person.id, "", url, "", ""), context, page)
    await page.goto(f"{url}/phien/{live_session.SESSION}/{'chu-tri' if chairs else 'phong'}")
    return screen
