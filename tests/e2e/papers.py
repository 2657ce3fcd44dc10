"""Attaches a document to the demo's session and locates it on a page."""

from playwright.async_api import Locator, expect

from server.demo.headless import HeadlessMember
from tests.e2e.screens import Screen
from tests.server.documents.papers.report import report_pdf
from tests.support.drive import PATIENCE

NAME = "Báo cáo tháng 11"


def paper(screen: Screen) -> Locator:
    return screen.page.get_by_role("document", name=NAME)


async def marks(screen: Screen, words: str) -> None:
    marked = paper(screen).locator("[aria-current]")
    await expect(marked).to_contain_text(words)
    await expect(marked).to_be_in_viewport()


async def attach_report(chair: HeadlessMember) -> str:
    """Attaches a PDF report to the first agenda item and returns the document's id."""
    answer = await chair.account.http.post(
        f"/api/sessions/{chair.session_id}/documents",
        files={"file": (f"{NAME}.pdf", report_pdf(), "application/pdf")},
        data={"late_reason": "Vừa viết xong.", "item_id": chair.view["items"][0]["item"]["id"]},
        headers={"x-csrf": chair.account.me["csrf"]},
    )
    answer.raise_for_status()
    await chair.until(lambda view: NAME in [row["name"] for row in view["documents"]], PATIENCE)
    return str(chair.view["documents"][-1]["id"])
