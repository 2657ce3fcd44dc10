// @vitest-environment happy-dom
import { expect, test } from 'vitest';
import { returnPath } from '../src/features/accounts/identity/return-path';
import { go } from '../src/lib/browser/router.svelte';

test.each([
  ['/phien/1?tab=2', '/phien/1?tab=2'],
  ['//example.invalid', '/'],
  ['/\\example.invalid', '/'],
  ['/\t/example.invalid', '/'],
  ['https://example.invalid/', '/'],
])('the return address %j leads to %j', (wanted, path) => {
  go(`/dang-nhap?ve=${encodeURIComponent(wanted)}`);
  expect(returnPath()).toBe(path);
});
