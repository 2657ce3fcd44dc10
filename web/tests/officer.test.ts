/** What the officer's pages make of an address and of a time. */
import { expect, test } from 'vitest';
import { momentOf, listenLink } from '../src/features/recordings/playback/link';
import { hourOrDay } from '../src/features/oversight/portal/board';

test('a link to listen plays its moment, and a search hit only names it', () => {
  const at = 1798161298224;
  expect(momentOf(listenLink('', new Date(at).toISOString()))).toEqual({ at, hear: true });
  expect(momentOf(`?luc=${at}`)).toEqual({ at, hear: false });
  for (const search of ['', '?luc=', '?luc=mai', '?luc=Infinity'])
    expect(momentOf(search)).toBeNull();
});

test('what came before today in Việt Nam is told by its day', () => {
  const now = '2026-12-03T18:00:00Z';
  expect(hourOrDay('2026-12-03T17:10:00Z', now)).toBe('00:10');
  expect(hourOrDay('2026-12-03T16:50:00Z', now)).toBe('03/12/2026');
});
