import { expect, test } from 'vitest';
import type { Lab } from '../../../labs/format/lab.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { outcomeText } from './outcome-text.ts';
import './texts.ts';

const t = translatorFor('en');
const verdict = { lab: { kind: 'troubleshoot', problems: [] } as unknown as Lab, stillFails: true };

test('many objects are counted, and the first ones are named', () => {
  const changes = ['a', 'b', 'c', 'd', 'e'].map((name) => ({ verb: 'deleted', name }) as const);
  expect(outcomeText(t, { outcome: 'changed', changes }, verdict)).toBe('Deleted 5 objects: a, b, c, d, …');
});

test('a failed check does not make a workaround of the fix', () => {
  expect(outcomeText(t, { outcome: 'fixed', changes: [] }, verdict)).toBe('Cleared the failure');
});
