import { expect, test, vi } from 'vitest';

vi.stubGlobal('location', { pathname: '/', search: '' });
vi.stubGlobal('addEventListener', () => {});
const { match } = await import('$lib/browser/router.svelte');
const pages = [{ path: '/phien/:id', load: vi.fn() }];

test('a parameter is decoded', () => {
  expect(match(pages, '/phien/thu-A_1.%2B84')?.params).toEqual({ id: 'thu-A_1.+84' });
});

test.each(['..%2Fme', '..%5cme', 'a%3F', 'a%23', 'a&b', '%252e%252e', '.%09.', '..%20'])(
  'the parameter %s, which would change an API path, matches no page',
  (id) => expect(match(pages, `/phien/${id}`)).toBeNull(),
);
