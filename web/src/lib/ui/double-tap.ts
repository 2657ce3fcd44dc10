/** Makes a double tap one press, where the first tap puts something else under the finger. */

const WITHIN_MS = 700;
const WITHIN_PX = 32;

/** Call it with a click: further clicks at the same place reach nothing for a moment. */
export function ignoreSecondTap(first: MouseEvent) {
  if (!first.detail) return; // a key, which has no place
  function filter(next: MouseEvent) {
    // By the events' own times: a slow phone may handle the second tap much later.
    const soon = next.timeStamp - first.timeStamp < WITHIN_MS;
    const near = Math.hypot(next.clientX - first.clientX, next.clientY - first.clientY) < WITHIN_PX;
    if (soon && near) {
      next.preventDefault();
      next.stopPropagation();
    } else removeEventListener('click', filter, true);
  }
  addEventListener('click', filter, true);
}
