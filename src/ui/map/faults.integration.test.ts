import { expect, test } from 'vitest';
import type { Action } from '../../protocol/action.ts';
import type { Session } from '../session/session.ts';
import { TimedSession } from '../session/testing/timed-session.ts';
import { memoryJournal } from '../storage/journal.ts';
import { edgeFaultOf } from './edges/edge-fault.ts';
import { buildGraph } from './graph/model.ts';
import { balancerFaultAt, shownPartAt } from '../scene/cluster/model/card-fault.ts';
import { balancerAddressAt, entrySharesAt } from '../scene/cluster/model/cloud-balancer.ts';
import { droppedPacketAt } from './view/dropped-packets.ts';

const REPLICAS = ['kube-apiserver/cp-1', 'kube-apiserver/cp-2', 'kube-apiserver/cp-3'] as const;
const KERNELS = ['kernel/node-1', 'kernel/node-2', 'kernel/node-3'];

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

async function openShop(preset: string): Promise<Session> {
  const session = await open(preset);
  const lines = [
    'kubectl create deployment shop --image=nginx:1.27',
    'kubectl create service loadbalancer shop --tcp=80:80',
  ];
  for (const line of lines) await run(session, { kind: 'kubectl', session: 't1', line }, 8);
  return session;
}

const traffic = (url: string, keptConnections = 0): Action => ({
  kind: 'traffic',
  traffic: { url, perSecond: 10, keptConnections, headers: [] },
});

function addressOf({ trace, playhead }: Session, pattern: RegExp): string {
  return pattern.exec(JSON.stringify(trace.objectAt('services/default/shop', playhead.us)))?.[1] ?? '';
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

test('the cloud load balancer spreads requests over the nodes that have power', async () => {
  const session = await openShop('standard+cloud');
  const { trace } = session;
  const address = addressOf(session, /"ip":"([\d.]+)"/);
  const before = await run(session, traffic(`http://${address}/`), 5);
  expect(balancerAddressAt(trace, before)).toBe('203.0.113.1');
  expect(entrySharesAt(trace, before, KERNELS)).toEqual([33, 33, 33]);
  const after = await run(session, { kind: 'fault', fault: { kind: 'power-off', machine: 'node-1' } }, 5);
  expect(entrySharesAt(trace, after, KERNELS)).toEqual([0, 50, 50]);
}, 60_000);

test('a response that cannot leave the node is listed with each retransmission', async () => {
  const session = await openShop('standard');
  const { trace } = session;
  const url = `http://192.0.2.10:${addressOf(session, /"nodePort":(\d+)/)}/`;
  const healthy = await run(session, traffic(url, 1), 2);
  expect([droppedPacketAt(trace, healthy), balancerAddressAt(trace, healthy)]).toEqual([null, '']);
  const fault = { kind: 'cut', from: 'kernel/node-1', to: 'clients' } as const;
  const packet = droppedPacketAt(trace, await run(session, { kind: 'fault', fault }, 5));
  expect(packet).toMatchObject({ verb: '200', isToClients: true });
  expect(packet?.offsetsInUs.map((us) => (us / 1e6).toFixed(1))).toEqual(['0.0', '0.2', '0.6', '1.4', '3.0']);
  expect(droppedPacketAt(trace, await run(session, traffic(url), 5))?.verb).toBe('SYN-ACK');
}, 60_000);
