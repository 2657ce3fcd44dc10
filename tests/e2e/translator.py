"""Rewrites a page as Chrome's translator does: each text is replaced by a <font>."""

from playwright.async_api import Page

TRANSLATE = """() => {
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const texts = [];
  while (walker.nextNode()) {
    const text = walker.currentNode;
    if (text.data.trim() && text.parentNode.nodeName !== 'FONT') texts.push(text);
  }
  for (const text of texts) {
    const font = document.createElement('font');
    font.textContent = `[${text.data}]`;
    text.replaceWith(font);
  }
  return texts.length;
}"""
# Without what runs on by itself: clocks and counters.
WORDS = "document.getElementById('app').innerText.replace(/[\\d\\s]+/g, ' ')"
# In one task, so that no timer of the page changes its words between the two readings.
AROUND_TRANSLATION = f"""async () => {{
  const before = {WORDS}, rewritten = ({TRANSLATE})();
  await Promise.resolve();  // mutation observers run first
  return [before, rewritten, document.querySelectorAll('#app font').length, {WORDS}];
}}"""


async def assert_translation_is_undone(page: Page) -> None:
    before, rewritten, left, after = await page.evaluate(AROUND_TRANSLATION)
    assert rewritten > 5, page.url
    assert (left, after) == (0, before), page.url
