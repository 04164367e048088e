import { expect, test } from 'vitest';
import type { Chain, Link } from '../../diagnosis/chain.ts';
import { rootOf } from './marks.ts';

const text = { code: 'any', params: {} };
const link = (subject: string): Link => ({ rule: '', subject, claim: text, evidence: [], command: '' });
const chainOf = (subject: string, links: readonly Link[]): Chain => ({
  links,
  rootCause: { subject, text },
  affected: [],
});

test('the root cause is the object whose field is wrong, unless another one is missing', () => {
  expect(rootOf(chainOf('service', [link('service'), link('pod')]))).toBe('service');
  expect(rootOf(chainOf('claim', [link('claim'), { ...link('class'), isMissing: true }]))).toBe('class');
  expect(rootOf(chainOf('deployment', [link('pod')]))).toBe('pod');
});
