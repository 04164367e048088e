import { expect, test } from 'vitest';
import type { Action } from '../../protocol/action.ts';
import type { Session } from '../session/session.ts';
import { TimedSession } from '../session/testing/timed-session.ts';
import { memoryJournal } from '../storage/journal.ts';
import { edgeFaultOf } from './edges/edge-fault.ts';
import { buildGraph } from './graph/model.ts';
import { balancerFaultAt, shownPartAt } from '../scene/cluster/model/card-fault.ts';

const REPLICAS = ['kube-apiserver/cp-1', 'kube-apiserver/cp-2', 'kube-apiserver/cp-3'] as const;

const open = async (preset: string) => (await TimedSession.open('live', memoryJournal(), preset)).session;

/** Returns the instant `seconds` after the action. */
async function run(session: Session, action: Action, seconds: number): Promise<number> {
  const us = Math.floor(session.playhead.us) + seconds * 1_000_000;
  await session.actAsIs(action);
  await new Promise((resolve) => void setTimeout(resolve));
  await session.waitForFrontier(us);
  session.playhead.seek(us);
  return us;
}

test('an isolated API server cuts no shared wire, and its card shows a healthy replica', async () => {
  const session = await open('ha');
  const fault = { kind: 'isolate', part: REPLICAS[0] } as const;
  const us = await run(session, { kind: 'fault', fault }, 1);
  for (const form of ['story', 'wide'] as const) {
    const { edges } = buildGraph({ ...session.state, form, etcdEndpoints: [] });
    expect(edges.filter(({ pairs }) => pairs.flat().includes(fault.part))).not.toEqual([]);
    expect(edges.filter((edge) => edgeFaultOf(edge, [fault]) !== '')).toEqual([]);
  }
  expect(REPLICAS.slice(1)).toContain(shownPartAt(session.trace, us, REPLICAS));
}, 60_000);

test("kube-apiserver's card, and no other, shows a stopped load balancer", async () => {
  const session = await open('ha');
  const { trace, playhead } = session;
  expect(balancerFaultAt(trace, playhead.us, REPLICAS)).toBeNull();
  const us = await run(session, { kind: 'fault', fault: { kind: 'stop', part: 'load-balancer' } }, 1);
  const { nodes } = buildGraph({ ...session.state, form: 'story', etcdEndpoints: [] });
  const marked = nodes.filter(({ parts }) => balancerFaultAt(trace, us, parts) === 'stop');
  expect(marked.map(({ id }) => id)).toEqual(['kube-apiserver']);
}, 60_000);
