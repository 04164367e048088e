import { expect, test } from 'vitest';
import type { Chain } from '../../../diagnosis/chain.ts';
import { rankChains, solutionLines } from './findings.ts';

const PATCH = 'kubectl -n shop set selector service cart app=cart';
const PROBLEM = {
  cause: { en: 'The Service selects `app=cart-v1`.', 'zh-CN': '' },
  clue: null,
  solutions: [
    [
      { kind: 'run', line: PATCH, files: {}, mayFail: false },
      { kind: 'wait', durationInUs: 30_000_000 },
    ],
  ],
} as const;

const chain = (subject: string): Chain => ({
  links: [],
  rootCause: { subject, text: { code: '' } },
  affected: [],
});

test('the chain of the current problem comes first, and the others are kept', () => {
  const chains = ['deployments.apps/shop/db', 'deployments.apps/shop/cart', 'services/shop/cart'].map(chain);
  expect(rankChains(chains, PROBLEM)).toEqual(chains.toReversed());
});

test('the solution can be pasted into the terminal', () => {
  expect(solutionLines(PROBLEM)).toEqual([PATCH, 'sleep 30']);
});
