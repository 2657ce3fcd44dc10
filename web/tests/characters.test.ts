import { expect, test } from 'vitest';
import { characterChanges } from '$lib/i18n/characters';

const NOTHING = { converted: [], unreadableAfter: null, unprintable: [] };

test('names, ticks and bullets need no notice', () => {
  expect(characterChanges('Y Dhăm Ênuô̆l, H’Ƀlă ✅ ❌ ❤️\n\uf0b7\tMương')).toEqual(NOTHING);
});

test('the writer is told what is converted, unreadable or unprintable', () => {
  expect(characterChanges('giảm \uf0b3 2% ở xã \uf0ab bản 👍 中')).toEqual({
    converted: ['≥'],
    unreadableAfter: '2% ở xã',
    unprintable: ['👍', '中'],
  });
});
