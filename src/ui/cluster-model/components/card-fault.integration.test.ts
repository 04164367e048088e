import { expect, test } from 'vitest';
import { TimedSession } from '../../session/testing/timed-session.ts';
import { memoryJournal } from '../../storage/journal.ts';
import { shownPartAt } from './card-fault.ts';

const REPLICAS = ['kube-apiserver/cp-1', 'kube-apiserver/cp-2', 'kube-apiserver/cp-3'] as const;

test("kube-apiserver's card shows a healthy replica when one is isolated", async () => {
  const { session } = await TimedSession.open(memoryJournal(), 'ha');
  const us = Math.floor(session.playhead.us) + 1_000_000;
  await session.actAsIs({ kind: 'fault', fault: { kind: 'isolate', part: REPLICAS[0] } });
  await new Promise((resolve) => void setTimeout(resolve));
  await session.waitForFrontier(us);
  expect(REPLICAS.slice(1)).toContain(shownPartAt(session.trace, us, REPLICAS));
}, 60_000);
