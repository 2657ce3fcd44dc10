/** What the demo reads from the product's screens, which know nothing of it. */
import { openSessions } from '$features/session/protocol/open-sessions';

const REFRESH_MS = 150;

export const findVisible = (selector: string) =>
  [...document.querySelectorAll<HTMLElement>(selector)].find((element) => element.offsetHeight);

export const shows = (selector: string) => !!findVisible(selector);

export const liveSession = (id: string) => [...openSessions].find((live) => live.session === id);

/** Calls `look` several times a second while the component that is being created lives. */
export function everyRefresh(look: () => void) {
  $effect(() => {
    let timer = setTimeout(function refresh() {
      timer = setTimeout(refresh, REFRESH_MS);
      look();
    });
    return () => clearTimeout(timer);
  });
}
