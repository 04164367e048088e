import { describe, expect, it } from 'vitest';
import { canonicalText, milliValueOf, parseQuantity } from './quantity.ts';

describe('quantities', () => {
  it('print in the canonical form', () => {
    expect(
      ['1500m', '0.5', '1024Mi', '1.5Gi', '1e3', '100u'].map((t) => canonicalText(parseQuantity(t))),
    ).toEqual(['1500m', '500m', '1Gi', '1536Mi', '1e3', '100u']);
  });

  it('give the scheduler thousandths, rounded up', () => {
    expect(['1', '250m', '0.1', '100u', undefined].map(milliValueOf)).toEqual([1000, 250, 100, 1, 0]);
  });
});
