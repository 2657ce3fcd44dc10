/** Where a reader gets a paper from: the session, the committee's copy, or a guest's visit. */
import { get, post } from '$lib/api/client';
import type { DossierUrl } from '$lib/api/routes';
import type { components } from '$lib/api/schema';

type S = components['schemas'];
export type PaperText = S['PaperText'];
export type TextBlock = S['TextBlock'];
export type Doubt = S['Doubt'];
export type Place = Omit<S['ShownPlace'], 'document'>;
export type PaperUrl = `/api/sessions/${string}/documents/${string}` | `/api/papers/${string}`;
export type ListedPaper = Pick<
  S['LibraryPaper'],
  'id' | 'name' | 'pages' | 'size' | 'my_last_page'
>;

interface Named {
  name: string;
  pages: number;
}

export interface Paper extends Named {
  text: () => Promise<PaperText>;
  /** Resolves to the address of a page's picture. */
  picture: (page: number) => Promise<string>;
}

/** Without a session, the address in the library. */
export const paperUrl = (session: string, id: string): PaperUrl =>
  session ? `/api/sessions/${session}/documents/${id}` : `/api/papers/${id}`;

export const sessionPaper = (url: PaperUrl, { name, pages }: Named): Paper => ({
  name,
  pages,
  text: () => get(`${url}/text`),
  picture: async (page) => `${url}/pages/${page}`,
});

export const reportedPaper = (base: DossierUrl, sha256: string, named: Named): Paper => ({
  name: named.name,
  pages: named.pages,
  text: () => get(`${base}/papers/${sha256}/text`),
  picture: async (page) => `${base}/papers/${sha256}/pages/${page}`,
});

export interface GuestCredentials {
  key: string;
  browser: string;
}

export const guestPaper = (
  guest: GuestCredentials,
  document: string,
  { name, pages }: Named,
): Paper => ({
  name,
  pages,
  text: () => post('/api/guest/paper/text', { ...guest, document, page: 1 }),
  picture: async (page) => (await post('/api/guest/paper/page', { ...guest, document, page })).url,
});
