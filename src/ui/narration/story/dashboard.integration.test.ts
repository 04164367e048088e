import { expect, test } from 'vitest';
import { readClick } from '../../../protocol/addons/dashboard.ts';
import { openStoryHarness } from './testing/story-harness.ts';

test.each([1, 2, 3] as const)('a click in the dashboard is told to the answer, at depth %d', (depth) => {
  const play = openStoryHarness(42, 'standard+dashboard');
  play.runTo(20_000_000);
  const click = (line: string) => {
    const found = readClick(line);
    if (found === undefined) throw new Error(line);
    return play
      .tell({ kind: 'dashboard', click: found }, depth)
      .map(({ what, ending }) => [what.code.split('.')[2], ending]);
  };
  play.act({ kind: 'kubectl', session: 't1', line: 'kubectl create token viewer -n headlamp' });
  play.runTo(24_000_000);
  expect(click('sign-in')).toEqual([
    ['dashboard-ask', undefined],
    ['dashboard-passed', undefined],
    ['dashboard-answered', 'done'],
  ]);
  expect(click('delete deployments.apps/headlamp/headlamp')).toEqual([
    ['dashboard-ask', undefined],
    ['dashboard-passed', undefined],
    ['dashboard-refused', 'refused'],
  ]);
});

test.each([1, 2, 3] as const)(
  'a request that writes nothing never reaches "Stored in etcd", at depth %d',
  (depth) => {
    for (const line of [
      'kubectl create token default',
      'kubectl auth can-i list pods',
      'kubectl run web --image=nginx:1.27 --dry-run=server',
      'kubectl run web --image=nginx:1.27 --as=nobody',
    ]) {
      const play = openStoryHarness();
      play.runTo(12_000_000);
      const chapters = play
        .tell({ kind: 'kubectl', session: 't1', line }, depth)
        .flatMap(({ chapter, ending }) => (ending ? [] : [chapter]));
      expect(chapters, line).not.toContain('store');
    }
  },
);
