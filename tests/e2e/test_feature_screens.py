"""Opens each feature's screens on the demo, after one session and before the next."""

import re
from collections.abc import AsyncIterator, Iterator
from contextlib import AsyncExitStack
from datetime import datetime
from pathlib import Path
from random import Random

import pytest
import pytest_asyncio
from playwright.async_api import ConsoleMessage, Page, Response, expect
from playwright.async_api import Error as BrowserError

from server.base.times import VIETNAM
from server.demo.seed import session_of_today
from tests.e2e.demo_gallery import OFFICER, SECRETARY
from tests.e2e.demo_visits import account_of, page_of
from tests.e2e.feature_screens import VISITS, Fill, Press
from tests.e2e.screens import DESKTOP, PAGE_FAILED, chromium
from tests.support.drive import PATIENCE, run_session
from tests.support.headless_session import gathered
from tests.support.proof import audited_at_committee
from tests.support.stack import Stack, started

pytestmark = [
    pytest.mark.browser,
    pytest.mark.timeout(900),
    pytest.mark.slow(slice=13),
    pytest.mark.asyncio(loop_scope="module"),
]

MISSING_VALUE = re.compile(r"\b(undefined|null|NaN|Invalid Date)\b|\[object |\{\w+\}")


@pytest.fixture(scope="module")
def demo(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Stack]:
    with started(tmp_path_factory.mktemp("demo")) as stack:
        yield stack


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def path_values(demo: Stack, tmp_path_factory: pytest.TempPathFactory) -> dict[str, str]:
    """The ids and dates that the screens' paths name."""
    held = await hold_session(demo, tmp_path_factory.mktemp("session"))
    return {"held": held, **await convene_next_session(demo)}


@pytest_asyncio.fixture(scope="module", loop_scope="module")
async def pages(demo: Stack) -> AsyncIterator[dict[str, Page]]:
    """One browser tab for each person, which keeps the scripts that it has loaded."""
    people = {person for visits in VISITS.values() for person in visits}
    async with chromium() as browser, AsyncExitStack() as opened:
        tabs = {}
        for person in people:
            tabs[person] = await opened.enter_async_context(page_of(browser, demo, person))
            await tabs[person].set_viewport_size(DESKTOP)
        yield tabs


async def hold_session(demo: Stack, folder: Path) -> str:
    """Holds the demo's session, and returns its id once the committee has checked all of it."""
    async with gathered(demo, folder, Random(1)) as meeting:
        chair = meeting.chair
        await run_session(chair, meeting.secretary, list(meeting.members))
        await chair.until(lambda view: view["delivery"]["state"] == "acknowledged", PATIENCE)
    await audited_at_committee(demo, folder, chair.session_id)
    return chair.session_id


async def convene_next_session(demo: Stack) -> dict[str, str]:
    async with account_of(demo, SECRETARY) as secretary, account_of(demo, OFFICER) as officer:
        path = await session_of_today(secretary, secretary.me["cell_id"])
        convened = await secretary.get(path)
        (held,) = (
            session
            for session in (await secretary.get("/api/sessions"))["sessions"]
            if session["stage"] == "closed"
        )
        day = datetime.fromisoformat(held["starts_at"]).astimezone(VIETNAM)
        (cell,) = (await officer.get("/api/officer/register"))["cells"]
        members = (await secretary.get(f"/api/cells/{cell['cell_id']}/members"))["members"]
        return {
            "convened": convened["id"],
            "paper": convened["documents"][0]["id"],
            "item": (await secretary.get(f"{path}/drafts"))["drafts"][0]["item_id"],
            "year": f"{day:%Y}",
            "month": f"{day:%Y-%m}",
            "cell": f"{cell['peer_id']}/{cell['cell_id']}",
            "member": next(one["id"] for one in members if one["name"] == "Lường Thị Sen"),
            "body": (await officer.get("/api/officer/own-bodies"))["bodies"][0]["id"],
        }


def watch(page: Page, is_signed_in: bool) -> list[str]:
    """Returns a list that collects the page's errors and refused requests."""
    problems: list[str] = []

    def note_failure(message: ConsoleMessage) -> None:
        if message.text.startswith(PAGE_FAILED):
            problems.append(message.text)

    def note_refusal(response: Response) -> None:
        if is_signed_in and response.status >= 400:
            problems.append(f"{response.status} from {response.url}")

    page.on("pageerror", lambda error: problems.append(str(error)))
    page.on("console", note_failure)
    page.on("response", note_refusal)
    return problems


async def follow(page: Page, path: str, *steps: str | Press | Fill) -> None:
    await page.goto(path)
    content = page.locator("main, dialog[open]").last
    for step in steps:
        match step:
            case Press(button):
                await content.get_by_role("button", name=button).first.click()
            case Fill(label, text):
                await content.get_by_label(label).fill(text)
            case text:
                await expect(content.get_by_text(text).filter(visible=True).first).to_be_visible()
    await page.wait_for_load_state("networkidle")  # a part that loads late may still fail
    assert not MISSING_VALUE.search(await content.inner_text())


@pytest.mark.parametrize(
    "features",
    [pytest.param(names, marks=pytest.mark.shows(*names), id="-".join(names)) for names in VISITS],
)
async def test_screens_show_their_content(
    pages: dict[str, Page], path_values: dict[str, str], features: tuple[str, ...]
):
    for person, visits in VISITS[features].items():
        page = pages[person]
        problems = watch(page, is_signed_in=bool(person))
        for path, *steps in visits:
            try:
                await follow(page, path.format_map(path_values), *steps)
            except (BrowserError, AssertionError) as error:
                problems.append(str(error))
            assert not problems, "\n".join([f"{person} at {path}:", *problems])
        await page.goto("about:blank")  # an open page goes on polling
