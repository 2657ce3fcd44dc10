import { self } from '$lib/state/me.svelte';

/** Whether this way of signing asks for a password or PIN. Some members have no password. */
export function needsSecret(way: 'server' | 'token' | undefined): boolean {
  return way !== 'server' || self.me?.has_password !== false;
}
