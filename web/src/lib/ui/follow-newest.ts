/** An attachment that keeps a growing list at its end, unless its reader has scrolled back. */

const NEAR_END_PX = 48;

export function followNewest(list: HTMLElement): () => void {
  // In a sheet, the screen's height decides which of its parts scrolls.
  const outermost = list.closest('dialog') ?? list;
  let following = true;

  function scrollToEnd() {
    if (!following) return;
    for (let box: Element | null = list; outermost.contains(box); box = box.parentElement) {
      if (!box) return;
      box.scrollTop = box.scrollHeight;
    }
  }

  function onScroll({ target }: Event) {
    if (target instanceof Element && target.contains(list))
      following = target.scrollHeight - target.scrollTop - target.clientHeight < NEAR_END_PX;
  }

  const changes = new MutationObserver(scrollToEnd);
  changes.observe(list, { childList: true, characterData: true, subtree: true });
  outermost.addEventListener('scroll', onScroll, true);
  const opened = requestAnimationFrame(scrollToEnd);
  return () => {
    changes.disconnect();
    outermost.removeEventListener('scroll', onScroll, true);
    cancelAnimationFrame(opened);
  };
}
