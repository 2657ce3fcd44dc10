/** Keeps the captions in view on a small phone, where notices push them behind the footer. */

/** Scrolls when the room's parts change size, never when the reader scrolls. Gives what ends it. */
export function keepInView(box: HTMLElement, justSwitchedOn: boolean): () => void {
  const parts = [...(box.closest('main.room')?.children ?? [])];
  const notices = parts.find((part) => part.contains(box));
  const foot = parts.at(-1);

  function uncover() {
    if (!notices || !foot) return;
    const edge = Math.min(foot.getBoundingClientRect().top, innerHeight);
    const covered = box.getBoundingClientRect().bottom - edge;
    // Where there is no room for both, the notice stays.
    const by = Math.min(covered, notices.getBoundingClientRect().top);
    if (by > 0) scrollBy(0, Math.ceil(by));
  }

  uncover();
  // With large letters the switch is a screen further down.
  if (justSwitchedOn && !seen(box)) box.scrollIntoView();
  const sizes = new ResizeObserver(uncover);
  parts.forEach((part) => sizes.observe(part));
  return () => sizes.disconnect();
}

function seen(box: HTMLElement): boolean {
  const { top, bottom, left } = box.getBoundingClientRect();
  return [top + 1, bottom - 1].every((y) => box.contains(document.elementFromPoint(left + 1, y)));
}
