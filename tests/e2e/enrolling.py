"""A member enrols a phone at the committee, in a browser."""

from datetime import UTC, datetime

from playwright.async_api import Browser

from server.store.accounts import people
from server.store.database import Connection
from tests.e2e.screens import PHONE, Screen
from tests.support.enrolment import NAMES


def enter_cell(conn: Connection) -> None:
    now = datetime.now(UTC)
    people.create_cell(conn, {"id": "cell1", "name": "Chi bộ bản Nà Lúa", "created_at": now})
    for n, name in enumerate(NAMES):
        who = {"id": f"member{n}", "name": name, "phone": f"091234560{n}", "kind": "official"}
        people.create_member(conn, {**who, "cell_id": "cell1", "created_at": now})


async def phone(browser: Browser, user_agent: str | None = None) -> Screen:
    context = await browser.new_context(viewport=PHONE, locale="vi-VN", user_agent=user_agent)
    return Screen(None, None, context, await context.new_page())


async def enrol(screen: Screen, name: str) -> None:
    await screen.sees(f"Kính gửi đồng chí {name}")
    await screen.press("Đăng ký máy này")
    await screen.sees("Đã đăng ký xong")


async def held_number(screen: Screen) -> str:
    """Waits until the phone asks to be shown to the officer, and returns its number."""
    return await screen.page.locator("p", has_text="Số máy của").locator("b").inner_text()
