import { expect, it } from 'vitest';
import type { Chain } from '../../../diagnosis/chain.ts';
import { shownChain } from './shown-chain.ts';

function chainOf(subjects: readonly string[], affected = subjects): Chain {
  const text = { code: 'text' };
  const links = subjects.map((subject) => ({ rule: '', subject, claim: text, evidence: [], command: '' }));
  return { links, rootCause: { subject: subjects.at(-1) ?? '', text }, affected };
}

const clicked = chainOf(['deployment', 'pod', 'secret']);
const followed = { subject: 'pod', chain: clicked };
const other = chainOf(['pod', 'image']);

it('keeps the chain in which the user clicked', () => {
  const fromPod = chainOf(
    ['ingress', 'service', 'pod', 'secret'],
    ['ingress', 'service', 'deployment', 'pod', 'secret'],
  );
  expect(shownChain('pod', [other, fromPod], null)).toBe(other);
  expect(shownChain('pod', [other, fromPod], followed)).toBe(clicked);
});

it('drops it when it is out of date', () => {
  const shorter = chainOf(['pod', 'secret']);
  expect(shownChain('pod', [other, shorter], followed)).toBe(shorter);
  expect(shownChain('pod', [other], followed)).toBe(other);
});
