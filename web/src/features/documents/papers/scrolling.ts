/** Which blocks of a scrolling text are in sight, and bringing one into sight. */
const blockAt = (area: HTMLElement, index: number) =>
  area.querySelector<HTMLElement>(`[data-block="${index}"]`);

/** Scrolls only the area, not the page around it, and leaves a few lines above the block. */
export function scrollToBlock(area: HTMLElement, index: number) {
  const block = blockAt(area, index);
  if (!block) return;
  const next = block.nextElementSibling;
  const height = block.offsetHeight + (next?.matches('[data-doubt]') ? next.clientHeight : 0);
  const above = Math.max(8, Math.min(area.clientHeight / 4, area.clientHeight - height - 8));
  const top = block.getBoundingClientRect().top - area.getBoundingClientRect().top;
  area.scrollTop = index ? area.scrollTop + top - above : 0;
}

/** Focuses a doubt's mark, and leaves the text that it concerns in sight above it. */
export function scrollToDoubt(area: HTMLElement, nth: number) {
  const mark = area.querySelectorAll<HTMLElement>('[data-doubt]')[nth];
  if (!mark) return;
  mark.focus({ preventScroll: true });
  const above = Math.max(area.clientHeight / 4, area.clientHeight - mark.offsetHeight - 48);
  area.scrollTop += mark.getBoundingClientRect().top - area.getBoundingClientRect().top - above;
}

/** Singles out a found phrase and scrolls to it, also within a long or wide table. */
export function showFound(area: HTMLElement, nth: number) {
  const mark = area.querySelectorAll('mark[data-first]')[nth];
  area.querySelector('mark[data-chosen]')?.removeAttribute('data-chosen');
  if (!mark) return;
  mark.setAttribute('data-chosen', '');
  const [box, frame] = [mark.getBoundingClientRect(), area.getBoundingClientRect()];
  area.scrollTop += box.top - frame.top - area.clientHeight / 4;
  const block = mark.closest('[data-block]')!;
  block.scrollLeft += (box.left + box.right - frame.left - frame.right) / 2;
}

/** The first and the last block in sight. */
export function blocksInSight(area: HTMLElement, count: number): [number, number] {
  const { top, bottom } = area.getBoundingClientRect();
  const firstWhere = (passed: (box: DOMRect) => boolean) => {
    let [low, high] = [0, count];
    while (low < high) {
      const middle = (low + high) >> 1;
      const box = blockAt(area, middle)?.getBoundingClientRect();
      if (!box || passed(box)) high = middle;
      else low = middle + 1;
    }
    return low;
  };
  const first = Math.min(
    count - 1,
    firstWhere((box) => box.bottom > top),
  );
  return [first, Math.max(first, firstWhere((box) => box.top >= bottom) - 1)];
}
