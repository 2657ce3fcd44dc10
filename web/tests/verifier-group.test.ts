import { describe, expect, it } from 'vitest';
import { check, product } from '../src/verifier/group';

const G = `${'66'.repeat(31)}58`;
const IDENTITY = `${'00'.repeat(31)}01`;
const Q = 2n ** 252n + 27742317777372353535851937790883648493n;
const OF_ORDER_TWO = `7f${'ff'.repeat(30)}ec`;

describe('the group of the verifier page', () => {
  it('takes only canonical points of the prime-order subgroup', () => {
    expect([G, IDENTITY].map(check)).toEqual([true, true]);
    const mixed = product(`${G}:1 ${OF_ORDER_TWO}:1`);
    const identityAgain = [`7f${'ff'.repeat(30)}ee`, `80${'00'.repeat(30)}01`];
    const offCurve = `${'00'.repeat(31)}02`;
    expect([OF_ORDER_TWO, mixed, ...identityAgain, offCurve].some(check)).toBe(false);
  });

  it('multiplies by zero, by the identity and by nothing', () => {
    for (const terms of ['', `${G}:0`, `${IDENTITY}:5`, `${G}:${(Q - 1n).toString(16)} ${G}:1`])
      expect(product(terms)).toBe(IDENTITY);
  });

  it('gives the same power once a point has its table', () => {
    const point = product(`${G}:7`);
    const powers = Array.from({ length: 70 }, () => product(`${point}:b`));
    expect(new Set(powers)).toEqual(new Set([product(`${G}:4d`)]));
  });
});
