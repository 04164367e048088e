import { expect, test } from 'vitest';
import {
  corruptionOf,
  type Expansion,
  nearMissOf,
  strayCharacterIn,
  unexpandedVariableIn,
} from './mistakes.ts';

const PLACE = { subject: 'secrets/default/db', object: 'Secret `db`', field: 'data.password' };

test.each([
  ['walnut\n', 'newline'],
  ['walnut\r\n', 'carriage-return'],
  [' walnut', 'space'],
  ['wal\u200bnut', 'invisible'],
  ['walnut\u00a0', 'invisible'],
  ['"walnut"', 'quotes'],
  ['d2FsbnV0', 'base64'],
  ['Walnut', 'case'],
  ['walunt', 'typo'],
  ['walnut', undefined],
  ['almond\n', undefined],
])('%j in place of "walnut" is the mistake %s', (value, kind) => {
  const mistake = corruptionOf(value, 'walnut') ?? nearMissOf(value, 'walnut', PLACE);
  expect(mistake?.code).toBe(kind && `mistake.${kind}`);
  expect(JSON.stringify(mistake ?? {})).not.toMatch(/wal/i);
});

test('the line breaks of a file are not stray', () => {
  expect(strayCharacterIn('a=1\nb=2\n')).toBeUndefined();
});

const defined = ['PORT', 'TOKEN'];
const inProbe = { defined, expanded: ['PORT'] };

test.each<[string, Expansion, string | undefined]>([
  ['/$(PORT)', { defined }, 'literal'],
  ['/$PORT', { defined }, 'literal'],
  ['-p$TOKEN', inProbe, 'no-shell'],
  ['-p$(TOKEN)', inProbe, 'unavailable'],
  ['-p$(TOKEN)', { ...inProbe, hasShell: true }, 'unavailable'],
  ['$(PROT)', inProbe, 'misspelt'],
  ['$(REGION)', inProbe, 'undefined'],
  ['$(PORT) $$(TOKEN) pa$word', inProbe, undefined],
  ['echo $TOKEN $(date)', { ...inProbe, hasShell: true }, undefined],
])('%s with %j has the variable mistake %s', (value, expansion, kind) => {
  expect(unexpandedVariableIn(value, expansion)?.code).toBe(kind && `mistake.variable.${kind}`);
});
