import { afterEach, expect, test, vi } from 'vitest';
import { englishScript } from '../scripts/english.js';

// Shows the sentences behind an exported `t`.
vi.mock('$lib/i18n', () => ({ texts: (catalogue: object) => catalogue }));

type Module = Record<string, unknown>;
const modules = import.meta.glob<Module>('../src/texts/*/*.ts');
const namesIn = (language: string) =>
  Object.keys(modules).flatMap((path) => path.split(`/${language}/`)[1]?.slice(0, -3) ?? []);
const load = (language: string, name: string) => modules[`../src/texts/${language}/${name}.ts`]!();

/** Printed for members, or compared with speech. */
const ONLY_VIETNAMESE = ['card', 'paper-forms', 'spoken'];
const MERGED = ['chair'];

function flatten(value: unknown, path = ''): [string, string][] {
  if (typeof value === 'string') return [[path, value]];
  return Object.entries(value as Module).flatMap(([key, part]) => flatten(part, `${path}/${key}`));
}

const parameters = (module: Module) =>
  Object.fromEntries(
    flatten(module).map(([key, text]) => [key, [...new Set(text.match(/\{\w+\}/g))].sort()]),
  );

function chooseEnglish() {
  vi.resetModules();
  vi.stubGlobal('english', undefined);
  vi.stubGlobal('document', { documentElement: {}, currentScript: { remove: vi.fn() } });
  globalThis.eval(englishScript());
}

afterEach(() => {
  vi.unstubAllGlobals();
  vi.resetModules();
});

test('every catalogue of the interface has English, and no other', () => {
  expect([...namesIn('en'), ...ONLY_VIETNAMESE, ...MERGED].sort()).toEqual(namesIn('vi').sort());
});

test.each(namesIn('en'))('%s has the same keys and parameters in both languages', async (name) => {
  const vietnamese = { ...(await load('vi', name)) };
  const english = { ...(await load('en', name)) };
  delete vietnamese.forRecord;
  if (Object.values(vietnamese).filter((one) => one === vietnamese.t).length > 1)
    delete vietnamese.t; // it only wraps another export
  if (name === 'convene') {
    const { circumstances } = await load('en', 'circumstances');
    english.convene = Object.assign({}, circumstances, english.convene);
  }
  expect(parameters(english)).toEqual(parameters(vietnamese));
});

/** Labels that stand beside their number, which the page passes as `n`. */
const BESIDE_A_NUMBER = /^\/(onboarding\/count\.|confirm\/column\.)/;

test.each(namesIn('en'))('each plural of %s depends on a parameter of its text', async (name) => {
  for (const [key, text] of flatten({ ...(await load('en', name)) })) {
    const counts = [...text.matchAll(/\{(\w+)\|/g)].map(([, count]) => `{${count}}`);
    const known = BESIDE_A_NUMBER.test(key) ? '{n}' : text;
    for (const count of counts) expect(known, key).toContain(count);
  }
});

test('English reaches every catalogue and leaves the texts for the record alone', async () => {
  const recordTexts = async () => {
    const all = [];
    for (const name of namesIn('vi')) all.push((await load('vi', name)).forRecord);
    return all.filter(Boolean);
  };
  const before = await recordTexts();
  chooseEnglish();

  expect(document.documentElement.lang).toBe('en');
  expect(document.currentScript?.remove).toHaveBeenCalled();
  expect(before.length).toBeGreaterThan(10);
  expect(await recordTexts()).toEqual(before);
  for (const name of namesIn('en').filter((name) => !['demo', 'verifier'].includes(name)))
    expect({ ...(await load('vi', name)) }).toMatchObject({ ...(await load('en', name)) });
  expect((await load('vi', 'chair')).t).toMatchObject({ 'vote.approve': 'For' });
});

test('weekdays, numbers and durations follow the language', async () => {
  chooseEnglish();
  const { day } = await import('$lib/i18n/format');
  const { number, weekday } = await import('$lib/i18n/written');
  const { until } = await import('$features/meeting/room/until');
  const night = '2026-12-02T18:00:00Z';

  expect([weekday(night), day(night)]).toEqual(['Thursday', '03/12/2026']);
  expect(weekday(night, false)).toBe('thứ Năm');
  vi.doUnmock('$lib/i18n');
  const { named } = await import('$features/documents/issuing/issued');
  expect(named({ title: 'Minutes', number: 'Số 01-BB/CB' })).toBe('Minutes no. 01-BB/CB');
  expect(number(1234.5, 1)).toBe('1,234.5');
  expect(until(night, Date.parse('2026-12-02T16:30:00Z'))).toBe('1 h 30 min');
});

test('the English script chooses plurals, and leaves typed text alone', async () => {
  chooseEnglish();
  const { interpolate } = await vi.importActual<typeof import('$lib/i18n')>('$lib/i18n');
  const left = (n: number | string) => interpolate('{n} {n|day remains|days remain}.', { n });

  expect([1, '1'].map(left)).toEqual(['1 day remains.', '1 day remains.']);
  expect([0, 21].map(left)).toEqual(['0 days remain.', '21 days remain.']);
  expect(interpolate('{typed}', { typed: '{n|a|b}', n: 1 })).toBe('{n|a|b}');
});
