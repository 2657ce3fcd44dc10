import { router } from '$lib/browser/router.svelte';

/** Returns the page that the address asks to return to. It is always a path of this site. */
export function returnPath(): string {
  const wanted = new URLSearchParams(router.search).get('ve') ?? '/';
  return /^\/(?![/\\\s])/.test(wanted) ? wanted : '/';
}
