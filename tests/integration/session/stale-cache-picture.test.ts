import { expect, test } from 'vitest';
import type { FaultFailure } from '../../../src/protocol/addons/fault-test.ts';
import {
  replayFailure,
  runTests,
  testStoreOf,
} from '../../../src/ui/addons/extensions/controller/faults/run-tests.ts';
import { playedSteps } from '../../../src/ui/addons/extensions/controller/steps/verdict.ts';
import { loopFrameOf, loopOfStep } from '../../../src/ui/addons/extensions/controller/xray/frame.ts';
import '../../../src/ui/addons/extensions/controller/faults/fault-tests.tsx';
import { frameProblems, textsOf } from '../../../src/ui/diagram/testing/frame-problems.ts';
import { translatorFor } from '../../../src/ui/kit/i18n.ts';
import { TimedSession } from '../../../src/ui/session/testing/timed-session.ts';
import { memoryJournal } from '../../../src/ui/storage/journal.ts';
import { POOL_FILES, POOL_LINE } from '../../../src/ui/addons/extensions/controller/testing/pool.ts';

const BESIDE_CODE = { width: 644, height: 462 };

test('the replay of a stale cache shows the Pods in kube-apiserver, none in the cache, and the events between', async () => {
  const page = await TimedSession.open(memoryJournal(), 'nodes-1');
  const { session } = page;
  await session.kubectl(POOL_LINE, 't1', POOL_FILES);
  await page.wait(15, 500);
  await runTests(session, { name: 'pool', kind: 'controller', source: POOL_FILES['pool.js'] }, { seeds: 1 });
  const failure = testStoreOf(session).getState()?.results['stale-cache']?.[0] as FaultFailure;
  await replayFailure(session, 'stale-cache', failure, 'failure');

  const t = translatorFor('en');
  const steps = playedSteps(session, 'pool').filter(({ standUs }) => standUs >= failure.showAtUs);
  const frameOf = (step: (typeof steps)[number] | undefined) =>
    loopFrameOf({ loop: loopOfStep(session.trace, 'pool', step), t, subjects: [] }, BESIDE_CODE);
  const frame = frameOf(steps.find(({ move }) => move.isStale && move.call?.count === 0));
  const textsIn = (card: string) =>
    textsOf({ ...frame, labels: [], items: frame.items.filter(({ id }) => id.startsWith(card)) });
  expect(textsIn('stored:Pod')).toEqual(['4 Pods']);
  expect(textsIn('cached:Pod')).toEqual(['no Pod']);
  expect(textsOf(frame)).toEqual(
    expect.arrayContaining(['stale', expect.stringMatching(/^\d+ events delayed$/)]),
  );
  expect(steps.flatMap((step) => frameProblems(frameOf(step), BESIDE_CODE))).toEqual([]);
  expect(steps.map(({ what }) => t.say(what)).at(-1)).toContain('should have 4 Pods');
});
