/** A small history router: a literal table of paths, each loaded when first shown. */
import type { Component } from 'svelte';

type Params = Record<string, string>;

/** A place of the navigation (frame/roles.ts). `any`: framed, with no place marked. */
export type Place =
  | ('month' | 'sessions' | 'members' | 'documents' | 'tasks')
  | ('board' | 'cells' | 'summary' | 'inbox')
  | ('accounts' | 'bodies' | 'followers' | 'peers' | 'rules' | 'audit' | 'server')
  | 'any';

export interface Page {
  /** `/phien/:id/phong`; a parameter takes one segment. */
  path: string;
  load: () => Promise<{ default: Component<any> }>;
  /** Begins downloads that the page will need, even before sign-in. */
  ahead?: () => void;
  /** Shown without a complete sign-in. */
  open?: boolean;
  /** With a place the page is shown inside the frame, and draws no header of its own. */
  place?: Place;
  /** Its part of the guide, such as `bi-thu#dang-phi`. Without it, the page of the reader's role. */
  guide?: string;
}

interface Match {
  page: Page;
  params: Params;
}

export function match(pages: readonly Page[], path: string): Match | null {
  const given = path.split('/').filter(Boolean);
  for (const page of pages) {
    const wanted = page.path.split('/').filter(Boolean);
    if (wanted.length !== given.length) continue;
    const params: Params = {};
    const fits = wanted.every((part, i) => {
      const value = given[i] ?? '';
      if (!part.startsWith(':')) return part === value;
      const decoded = decodeURIComponent(value);
      params[part.slice(1)] = decoded;
      // Pages put parameters into API paths, where these would let a link choose the route.
      return !/[\p{Cc} #%&/?\\]/u.test(decoded);
    });
    if (fits) return { page, params };
  }
  return null;
}

/** Escape, as far as a page can press it. False when nothing lies over the page. */
function closeTopmost(): boolean {
  const over = [...document.querySelectorAll('dialog[open]')].pop();
  over?.dispatchEvent(new Event('cancel', { cancelable: true }));
  return over !== undefined;
}

class Router {
  path = $state(location.pathname);
  search = $state(location.search);
  #held: (() => void) | null = null;

  constructor() {
    addEventListener('popstate', () => {
      if (!this.#held) return this.#read();
      history.pushState({ inside: true }, '', this.path + this.search);
      if (!closeTopmost()) this.#held();
    });
  }

  /**
   * Until the returned function is called, the phone's back button leaves this page no more: it
   * closes what lies over it, or else asks `back`.
   */
  hold(back: () => void): () => void {
    // Only a step inside this document can be taken back.
    if (!history.state?.inside) history.pushState({ inside: true }, '');
    this.#held = back;
    return () => (this.#held = null);
  }

  #read() {
    this.path = location.pathname;
    this.search = location.search;
  }

  /** Changes the query, such as for a tab, without scrolling or a step in the history. */
  refine(search: string) {
    history.replaceState(history.state, '', search);
    this.#read();
  }

  go(to: string, how: { replace?: boolean } = {}) {
    if (to !== location.pathname + location.search) {
      if (how.replace) history.replaceState(history.state, '', to);
      else history.pushState({ inside: true }, '', to);
    }
    this.#read();
    scrollTo(0, 0);
  }
}

export const router = new Router();
/** Whether a screen of a rehearsal is shown. Only a rehearsal's id begins with `thu-`. */
export const inRehearsal = (): boolean => router.path.startsWith('/phien/thu-');
export const go = (to: string, how?: { replace?: boolean }) => router.go(to, how);

/** Put on `document`: plain links stay inside the page, unless opened in a new tab. */
export function followLinks(event: MouseEvent) {
  if (event.defaultPrevented || event.button !== 0) return;
  if (event.metaKey || event.ctrlKey || event.shiftKey || event.altKey) return;
  const link = (event.target as Element).closest?.('a');
  if (!link || link.origin !== location.origin || link.target || link.hasAttribute('download')) {
    return;
  }
  if (link.pathname.startsWith('/api/')) return;
  event.preventDefault();
  go(link.pathname + link.search + link.hash);
}
