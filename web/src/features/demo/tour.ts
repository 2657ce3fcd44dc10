/** The visitor's language, and the addresses between the demo's host names. */
import type { DemoChange, DemoPerson, DemoTour } from '$lib/api/types';
import { interpolate, type Value } from '$lib/i18n';
import type { Language } from '$lib/i18n/language';
import { choosePlurals } from '$lib/i18n/plurals';
import { demo as en } from '$texts/en/demo';
import { demo as vi } from '$texts/vi/demo';
import { START_PAGE } from './current-tour';

export type Role = DemoTour['role'];
export type TextKey = keyof typeof vi;
export const ROLES: readonly Role[] = ['chair', 'member', 'officer'];

const asked = /\/\d+\?lang=(\w+)/.exec(location.href)?.[1]; // by `entryLink`
const chosen = /chibo_language=(\w+)/.exec(document.cookie)?.[1];
/** The browser only proposes the start page's language. The screens follow once a role is taken. */
export const language: Language = (asked ?? chosen ?? navigator.language).startsWith('vi')
  ? 'vi'
  : 'en';

export const t = (key: TextKey, params?: Record<string, Value>) =>
  interpolate(language === 'vi' ? vi[key] : choosePlurals(en[key], params), params);

/** The parameters of an alteration's sentences. A ballot's choices are translated. */
export const wordsOf = ({ kind, name, before, after }: DemoChange) =>
  kind === 'ballot'
    ? { name, before: t(before as TextKey), after: t(after as TextKey) }
    : { name, before, after };

/** Each person has a host name of their own, so the link carries the language along. */
export const entryLink = (person: DemoPerson, role?: Role) =>
  new URL(
    `${START_PAGE}/${person.phone}?lang=${language}${role ? `&tour=${role}` : ''}`,
    person.url,
  ).href;

/** The guest page is on the cell's host, so `Enter.svelte` first stores the tour and language there. */
export function watchLink(phone: string, { watch_session_id, watch_url }: DemoTour): string {
  const { origin, hash } = new URL(watch_url ?? '');
  return `${origin}${START_PAGE}/${phone}?lang=${language}&watch=${watch_session_id}${hash}`;
}

/** The page on which a tour takes place. */
export function pageOf({ role, session_id, watch_url }: DemoTour): string {
  if (watch_url) return watch_url;
  if (role === 'officer') return `/ho-so/${session_id}`;
  return `/phien/${session_id}/${role === 'chair' ? 'chu-tri' : 'phong'}`;
}
