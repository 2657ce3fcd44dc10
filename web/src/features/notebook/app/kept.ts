/**
 * The summonses and papers that this device keeps for offline reading. They have a cache of their
 * own, so that deleting it leaves receipts and pinned keys (session/protocol/storage.ts) alone.
 */
import { get } from '$lib/api/client';
import { getFile } from '$lib/api/files';
import type { components } from '$lib/api/schema';

type S = components['schemas'];
export type KeptSummons = S['OfflineSummons'];
export interface Kept {
  saved: number;
  summonses: KeptSummons[];
}

const CACHE = 'chibo-kept';
const INDEX = '/kept/index';
/** Of a longer paper, only the pages without text are kept as pictures. */
const FEW_PAGES = 10;

const textAt = (paper: string) => `/kept/${paper}/text`;
const pictureAt = (paper: string, page: number) => `/kept/${paper}/${page}`;
const json = (value: unknown) => new Response(JSON.stringify(value));
const match = (key: string) => caches.match(key, { cacheName: CACHE });

export const keptText = async (paper: string) =>
  (await match(textAt(paper)))?.json() as Promise<S['PaperText']> | undefined;
export const keptPicture = async (paper: string, page: number) =>
  (await match(pictureAt(paper, page)))?.blob();

export const deleteKept = () => caches.delete(CACHE);

/** Deletes what has expired, and with `valid` also what the server no longer lists. */
export async function readKept(valid?: S['StillValid'][]): Promise<Kept | null> {
  if (!(await caches.has(CACHE))) return null;
  const cache = await caches.open(CACHE);
  const index = (await (await cache.match(INDEX))?.json()) as Kept | undefined;
  if (!index) return null;
  const kept = { ...index, summonses: remaining(index.summonses, Date.now(), valid) };
  await writeIndex(cache, kept);
  return kept;
}

export function remaining(summonses: KeptSummons[], now: number, valid?: S['StillValid'][]) {
  const listed = summonses.flatMap((summons) => {
    if (!valid) return [summons];
    const fresh = valid.find((one) => one.id === summons.id);
    if (!fresh) return [];
    const papers = summons.papers.filter((paper) => fresh.papers.includes(paper.id));
    return [{ ...summons, ...fresh, papers }];
  });
  return listed.filter((summons) => now < Date.parse(summons.expires_at));
}

async function writeIndex(cache: Cache, kept: Kept) {
  await cache.put(INDEX, json(kept));
  const papers = kept.summonses.flatMap((summons) => summons.papers.map((paper) => paper.id));
  for (const key of await cache.keys()) {
    const path = new URL(key.url).pathname;
    if (path !== INDEX && !papers.includes(path.split('/')[2]!)) await cache.delete(key);
  }
}

/** Needs a sign-in. An interrupted call loses nothing, and the next one goes on from there. */
export async function downloadKept(wanted: () => boolean): Promise<void> {
  const { summonses } = await get('/api/me/offline');
  if (!wanted()) return;
  // Opened once: what is written after a sign-out goes into a cache that is already deleted.
  const cache = await caches.open(CACHE);
  await writeIndex(cache, { saved: Date.now(), summonses });
  for (const summons of summonses) {
    for (const paper of summons.papers) {
      if (wanted()) await downloadPaper(cache, summons.id, paper);
    }
  }
}

async function downloadPaper(cache: Cache, session: string, { id, pages }: S['OfflinePaper']) {
  const url = `/api/sessions/${session}/documents/${id}` as const;
  let text = await keptText(id);
  if (!text || text.pending) {
    text = await get(`${url}/text`);
    await cache.put(textAt(id), json(text));
  }
  // A text that an earlier release kept has no doubts.
  const doubts = text.blocks.flatMap((block) => block.doubts ?? []);
  const pictured = [...text.unread, ...doubts.map((doubt) => doubt.page)];
  for (let page = 1; page <= pages; page++) {
    const needed = pages <= FEW_PAGES || !text.blocks.length || pictured.includes(page);
    if (!needed || (await cache.match(pictureAt(id, page)))) continue;
    await cache.put(pictureAt(id, page), new Response(await getFile(`${url}/pages/${page}`)));
  }
}
