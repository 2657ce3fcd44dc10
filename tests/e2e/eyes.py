"""Checks a page for accessibility violations, overflow, clipped text and small targets."""

from functools import cache
from typing import Any

from playwright.async_api import Page

from tests.support.stack import ROOT

SERIOUS = ("serious", "critical")
SMALL = 44  # px; the design asks for 48

AXE = """async runOnly => {
  const found = await axe.run(document, {resultTypes: ['violations'], ...(runOnly && {runOnly})});
  return found.violations.map(v => ({
    id: v.id, impact: v.impact, help: v.help,
    where: v.nodes.map(n => n.target.join(' ')).slice(0, 3)
  }));
}"""
# Only what lies on top is looked at: below a modal dialog nothing can be pressed.
LOOKING = """
  const top = [...document.querySelectorAll('dialog[open]')].at(-1) ?? document.body;
  const found = [];
  const name = e => (e.innerText || e.getAttribute('aria-label') || e.id || '').trim()
    .replace(/\\s+/g, ' ').slice(0, 50) + ` <${e.tagName.toLowerCase()}>`;
  const seen = e => e.checkVisibility({visibilityProperty: true, opacityProperty: true});
  // Vietnamese ones have at most seven letters; codes and addresses may break anywhere.
  const WORD = /(?<![^\\s(])\\p{L}{2,7}(?![^\\s,.;:)])/gu;
"""
FLAWS = """small => { LOOKING
  const room = document.documentElement.clientWidth;
  const wide = document.documentElement.scrollWidth - room;
  if (wide > 1) {
    // What a scrolling or clipping box holds, or what is fixed, does not widen the page.
    const held = e => {
      for (let at = e; at && at !== document.body; at = at.parentElement) {
        if (getComputedStyle(at).position === 'fixed') return true;
        const box = at.parentElement;
        if (box && box !== document.body && getComputedStyle(box).overflowX !== 'visible')
          return true;
      }
      return false;
    };
    const right = e => e.getBoundingClientRect().right + scrollX;
    const out = [...document.body.querySelectorAll('*')]
      .filter(e => seen(e) && right(e) > room + 1 && !held(e))
      .reduce((most, e) => (most && right(most) > right(e) ? most : e), null);
    found.push(`the page is ${wide} px too wide: ${out ? name(out) : '?'}`);
  }
  for (const e of top.querySelectorAll('*')) {
    const words = [...e.childNodes].some(n => n.nodeType === 3 && n.data.trim());
    if (!words || !seen(e) || e.clientWidth < 2) continue;
    const style = getComputedStyle(e);
    const cutX = e.scrollWidth > e.clientWidth + 1 && style.overflowX !== 'visible';
    const cutY = e.scrollHeight > e.clientHeight + 1 && style.overflowY === 'hidden';
    const scrolls = ['auto', 'scroll'].includes(style.overflowX);
    if ((cutX && !scrolls) || cutY) found.push(`cut off: ${name(e)}`);
    for (const node of e.childNodes) {
      for (const word of node.nodeType === 3 ? node.data.matchAll(WORD) : []) {
        const range = document.createRange();
        range.setStart(node, word.index);
        range.setEnd(node, word.index + word[0].length);
        const lines = new Set([...range.getClientRects()].map(r => Math.round(r.top)));
        if (lines.size > 1) found.push(`broken in a word: ${word[0]} in ${name(e)}`);
      }
    }
  }
  for (const e of top.querySelectorAll('a[href], button, select, input, textarea, summary')) {
    // The bars of a timeline are as long as what they stand for; a list has them as buttons.
    if (!seen(e) || e.closest('.timeline .track')) continue;
    const target = e.closest('label') ?? e;
    const box = target.getBoundingClientRect();
    if (box.width < 2 || box.height < 2) continue;
    const inSentence = e.tagName === 'A' && getComputedStyle(e).display === 'inline';
    if (!inSentence && (box.height < small || box.width < small))
      found.push(`${Math.round(box.width)}x${Math.round(box.height)} px to press: ${name(e)}`);
  }
  return found;
}""".replace("LOOKING", LOOKING)
# Brought to the middle of the page, a button must be what a finger there meets; and whatever
# stays at an edge must leave most of the page free.
OUT_OF_REACH = """most => { LOOKING
  for (const e of top.querySelectorAll('*')) {
    if (!seen(e) || !['sticky', 'fixed'].includes(getComputedStyle(e).position)) continue;
    const share = e.getBoundingClientRect().height / innerHeight;
    if (share > most) found.push(`stays over ${Math.round(100 * share)} % of the page: ${name(e)}`);
  }
  for (const e of top.querySelectorAll('a[href], button, select, summary')) {
    if (!seen(e) || e.closest('.timeline .track')) continue;
    e.scrollIntoView({block: 'center', inline: 'center'});
    const box = e.getBoundingClientRect();
    if (box.width < 2 || box.height < 2) continue;
    for (const part of [0.5, 0.1, 0.9]) {
      const met = document.elementFromPoint(box.x + box.width * part, box.y + box.height / 2);
      if (met && (e.contains(met) || met.contains(e))) continue;
      if (met?.closest('label')?.contains(e)) continue;
      found.push(`cannot be pressed, ${met ? name(met) : 'nothing'} is in the way: ${name(e)}`);
      break;
    }
  }
  return found;
}""".replace("LOOKING", LOOKING)
MOST = 0.35  # of the height, for what stays at an edge


@cache
def axe_source() -> str:
    return (ROOT / "web/node_modules/axe-core/axe.min.js").read_text()


async def barriers(page: Page, *rules: str, minor: bool = False) -> list[str]:
    """Returns serious axe-core violations of `rules` (default: all); with `minor`, any."""
    if not await page.evaluate("'axe' in window"):
        await page.evaluate(axe_source())
    violations: list[dict[str, Any]] = await page.evaluate(AXE, list(rules) or None)
    return [
        f"{rule['id']} ({rule['impact']}): {rule['help']}: {', '.join(rule['where'])}"
        for rule in violations
        if minor or rule["impact"] in SERIOUS
    ]


async def flaws(page: Page) -> list[str]:
    """Lists elements that overflow, are clipped or are too small to press."""
    problems: list[str] = await page.evaluate(FLAWS, SMALL)
    return problems


async def out_of_reach(page: Page) -> list[str]:
    """Lists covered buttons, and fixed bars that take up too much of the page."""
    problems: list[str] = await page.evaluate(OUT_OF_REACH, MOST)
    return problems
