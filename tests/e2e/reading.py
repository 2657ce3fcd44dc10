"""Reads the page on which documents are signed together."""

from playwright.async_api import Page, expect


async def read_documents(page: Page, count: int) -> None:
    """Scrolls through the documents, as their reader does, until each counts as seen."""
    documents = page.get_by_role("article")
    await expect(documents).to_have_count(count)
    for place in range(count):
        await expect(documents.nth(place)).to_have_attribute("aria-busy", "false")
        await documents.nth(place).evaluate("text => text.scrollIntoView({ block: 'center' })")
        await expect(page.locator(".list button").nth(place)).to_contain_text("Đã xem")
