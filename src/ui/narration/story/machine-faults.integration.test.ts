import { expect, test } from 'vitest';
import type { Action } from '../../../protocol/action.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { openStoryHarness } from './testing/story-harness.ts';

test('a full disk and a wrong clock are told by whom they hit, and so is their healing', () => {
  const { tell } = openStoryHarness();
  const t = translatorFor('en');
  const said = (action: Action) =>
    tell(action, 1)
      .slice(0, 1)
      .flatMap(({ what, why }) => [what, why].map((text) => (text ? t.say(text) : '')))
      .join(' ');
  const fill = (machine: string) => said({ kind: 'fault', fault: { kind: 'disk-full', machine } });
  expect(fill('node-1')).toBe(
    'You filled the disk of node-1. Its kubelet will notice, and evict Pods to make room.',
  );
  expect(said({ kind: 'heal-all' })).toContain('waits five more minutes');
  expect(
    said({ kind: 'fault', fault: { kind: 'clock-skew', machine: 'cp-1', offsetInSeconds: 9 } }),
  ).toContain('You set the clock of cp-1 wrong.');
  expect(said({ kind: 'heal-all' })).toContain('jumps to the right time');
  expect(fill('cp-3')).toContain('ends at its next write. 2 of 3 work');
  expect(fill('cp-2')).toContain('1 of 3');
});
