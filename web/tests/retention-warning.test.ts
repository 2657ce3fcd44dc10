import { expect, test } from 'vitest';
import { retentionWarning } from '$features/accounts/rules/retention-warning';

test.each([
  ['10', '9', 'Warning'],
  ['10', ' 2 ', 'Warning'],
  ['10', '10', ''],
  ['10', '100', ''],
  ['10', '', ''],
  ['true', 'false', 'Warning'],
  ['true', 'true', ''],
])('with the default %s, the value "%s" gives "%s"', (below, value, expected) => {
  expect(retentionWarning({ retention_warning: { below, text: 'Warning' } }, value)).toBe(expected);
});
