import type { Me } from '$lib/api/types';

/**
 * Returns where a completed sign-in leads: to `path`, or first to the recovery codes that are due.
 * Somebody on their way to a session is held up only at their first sign-in.
 */
export function viaRecoveryCodes(me: Me, path: string, firstFactor: boolean): string {
  if (!me.recovery_codes_due) return path;
  const page = `/ma-du-phong?ve=${encodeURIComponent(path)}`;
  if (firstFactor) return `${page}&dau-tien`;
  return path.startsWith('/phien/') ? path : page;
}
