/** Keeps the keyboard's focus in the page when a step removes the element that had it. */

/** Focuses an element that is no control. False if it is hidden or behind a dialog. */
export function focusOn(element: HTMLElement): boolean {
  if (!element.hasAttribute('tabindex')) element.tabIndex = -1;
  element.focus({ preventScroll: true });
  return document.activeElement === element;
}

/**
 * The focus goes to the text marked `data-focus` in the same region, or else to that region. It
 * never goes to a button, which a second Enter would press. Returns the function that stops this.
 */
export function keepFocus() {
  let path: HTMLElement[] = [];
  const note = (event: Event) => (path = event.composedPath() as HTMLElement[]);
  const lost = () => path[0]?.isConnected === false && document.activeElement === document.body;

  function restore() {
    if (!lost()) return;
    const near = path.find((one) => one.isConnected)?.closest<HTMLElement>('section,dialog,main');
    [near, ...document.querySelectorAll<HTMLElement>('dialog,main')].some(
      (region) =>
        region && [...region.querySelectorAll<HTMLElement>('[data-focus]'), region].some(focusOn),
    );
  }

  // A component that moves the focus itself does so before the timer.
  const observer = new MutationObserver(() => lost() && setTimeout(restore));
  observer.observe(document.body, { childList: true, subtree: true });
  addEventListener('focusin', note);
  return () => {
    observer.disconnect();
    removeEventListener('focusin', note);
  };
}
