import { describe, expect, it } from 'vitest';
import { matchesLabels, parseSelector, type Selector } from './labels.ts';

describe('selectors', () => {
  it('match what they say', () => {
    const selector = parseSelector('app in (web,db),!old') as Selector;
    const sets: readonly Readonly<Record<string, string>>[] = [
      { app: 'web' },
      { app: 'db', old: '1' },
      { app: 'x' },
    ];
    expect(sets.map((labels) => matchesLabels(selector, labels))).toEqual([true, false, false]);
  });
});
