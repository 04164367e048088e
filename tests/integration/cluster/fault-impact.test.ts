import { describe, expect, test } from 'vitest';
import type { FaultImpactRow, Fault } from '../../../src/protocol/fault.ts';
import { faultImpactOf } from '../../../src/engine/inspect/fault-impact/fault-impact.ts';
import { bootedCluster } from '../../../src/engine/world/testing/booted-cluster.ts';

const SECOND = 1_000_000;

const BROKEN_AT_US = 14 * SECOND;

/** A cluster with these faults, and a Pod `web` that has run before on node-1. */
function broken(faults: readonly Fault[]) {
  const { timeline } = bootedCluster('standard', 42, 4 * SECOND);
  timeline.act(4 * SECOND, { kind: 'kubectl', session: 't1', line: 'kubectl run web --image=nginx:1.27' });
  timeline.run(BROKEN_AT_US);
  for (const fault of faults) timeline.act(BROKEN_AT_US, { kind: 'fault', fault });
  return timeline;
}

/** What is said of these faults a second later. */
function faultImpact(faults: readonly Fault[], laterInS = 1): readonly FaultImpactRow[] {
  const timeline = broken(faults);
  const atUs = BROKEN_AT_US;
  const hash = timeline.at(atUs + laterInS * SECOND, (simulator) => simulator.stateHash());
  const rows = timeline.at(atUs + laterInS * SECOND, faultImpactOf);
  expect(timeline.at(atUs + laterInS * SECOND, (simulator) => simulator.stateHash())).toBe(hash);
  return rows;
}
const said = (rows: readonly FaultImpactRow[]) =>
  rows.map(({ effect, code, params }) =>
    [effect, code.replace('blast.', ''), params['nodes'] ?? params['pods'] ?? params['part'] ?? '']
      .join(' ')
      .trim(),
  );

describe('what a fault does is told for whom it concerns', () => {
  test.each([
    ['its machine', { kind: 'power-off', machine: 'node-2' }],
    ['its kubelet', { kind: 'crash', part: 'kubelet/node-2' }],
    ['its runtime', { kind: 'pause', part: 'containerd/node-2' }],
  ] as const)('a node without %s: Pods do not start there, elsewhere they do', (_, fault) => {
    const rows = said(faultImpact([fault]));
    expect(rows).toContain('stopped start-on node-2');
    expect(rows).toContain('works start-elsewhere');
    expect(rows).toContain('works pods web');
  });

  test('a machine that goes down takes its Pods along, and when its node will be NotReady is told with its time', () => {
    const rows = faultImpact([{ kind: 'power-off', machine: 'node-1' }]);
    expect(said(rows)).toContain('stopped pods web');
    const ahead = rows.find((row) => row.code === 'blast.not-ready');
    expect(ahead?.params).toMatchObject({ nodes: 'node-1', n: 1 });
    expect(ahead?.params['inMs']).toBeGreaterThan(35_000);
    expect(ahead?.params['inMs']).toBeLessThan(50_000);
    expect(said(faultImpact([{ kind: 'power-off', machine: 'node-1' }], 60))).toContain(
      'will-happen not-ready-by-now node-1',
    );
  });

  test.each(['node-1', 'node-3'])(
    'a dead kubelet is told alike wherever a free Pod would land, with the second at which %s is NotReady',
    (node) => {
      const fault = { kind: 'crash', part: `kubelet/${node}` } as const;
      const timeline = broken([fault]);
      timeline.run(BROKEN_AT_US + 60 * SECOND);
      const rows = timeline.at(BROKEN_AT_US + SECOND, faultImpactOf);
      expect(said(rows)).toEqual([
        'works write',
        'works make',
        'works schedule',
        `stopped start-on ${node}`,
        'works start-elsewhere',
        'works pods web',
        `will-happen not-ready ${node}`,
      ]);
      const toldUs = BROKEN_AT_US + SECOND + Number(rows.at(-1)?.params['inMs']) * 1000;
      const { trace } = timeline.simulator;
      const written = Array.from({ length: trace.length }, (_, place) => trace.otherAt(place)).find(
        (event) => event?.kind === 'object' && event.key === `nodes/${node}` && event.atUs > BROKEN_AT_US,
      );
      const lateInUs = (written?.atUs ?? Number.POSITIVE_INFINITY) - toldUs;
      // The controller looks at its nodes every five seconds: the card names the middle of that span.
      expect(Math.abs(lateInUs)).toBeLessThan(2.6 * SECOND);
    },
  );

  test('a slow kubelet still starts Pods, and is heard', () => {
    const rows = said(faultImpact([{ kind: 'slow', part: 'kubelet/node-3', factor: 8 }]));
    expect(rows).toContain('works start-on node-3');
    expect(rows.some((row) => row.includes('not-ready'))).toBe(false);
  });
});

describe('what a fault of the control plane does', () => {
  test.each([
    ['kube-scheduler/cp-1', 'stopped schedule', 'works make'],
    ['kube-controller-manager/cp-1', 'stopped make', 'works schedule'],
    ['kube-apiserver/cp-1', 'stopped write', 'works pods web'],
  ])('without %s: %s, %s', (part, stopped, works) => {
    const rows = said(faultImpact([{ kind: 'crash', part }]));
    expect(rows).toContain(stopped);
    expect(rows).toContain(works);
  });

  test('kubectl cut off is not a cluster that is down', () => {
    const rows = said(faultImpact([{ kind: 'cut', a: 'kubectl', b: 'kube-apiserver/cp-1' }]));
    expect(rows).toContain('stopped reach');
    expect(rows).not.toContain('stopped write');
  });

  test('without a majority nothing is written, and what will come is told with its time', () => {
    const rows = faultImpact([
      { kind: 'power-off', machine: 'cp-2' },
      { kind: 'power-off', machine: 'cp-3' },
    ]);
    expect(said(rows)).toContain('stopped write');
    expect(rows.filter((row) => row.effect === 'will-happen').length).toBeGreaterThan(1);
    for (const row of rows) if (row.effect === 'will-happen') expect(row.params['inMs']).toBeGreaterThan(0);
  });
});

test('without faults nothing is said', () => expect(faultImpact([])).toEqual([]));

describe('what a fault of the network does', () => {
  const ways = (fault: Fault) =>
    faultImpact([fault]).flatMap(({ effect, code, params }) =>
      'a' in params ? [`${params['a']} ${params['b']}: ${effect} ${code.replace('blast.', '')}`] : [],
    );

  test('with one direction cut requests arrive one way, and no answer does', () => {
    expect(ways({ kind: 'cut', from: 'kernel/node-2', to: 'kernel/node-1' })).toEqual([
      'kernel/node-2 kernel/node-1: stopped request',
      'kernel/node-1 kernel/node-2: stopped answer',
    ]);
  });

  test('a node that nothing leaves is tried with another one and with people outside', () => {
    expect(ways({ kind: 'cut', from: 'kernel/node-2', to: '*' })).toEqual([
      'kernel/node-2 kernel/node-1: stopped request',
      'kernel/node-1 kernel/node-2: stopped answer',
      'clients kernel/node-2: stopped answer',
    ]);
  });

  test('how much is lost, and how long an answer takes, is what came of it', () => {
    const [lossy] = faultImpact([
      { kind: 'loss', a: 'kernel/node-1', b: 'kernel/node-2', share: 0.3 },
    ]).filter(({ code }) => code === 'blast.lossy');
    expect(lossy?.params['share']).toBeGreaterThan(25);
    expect(lossy?.params['share']).toBeLessThan(75);
    const slow = { kind: 'delay', a: 'clients', b: 'kernel/node-1', delayInUs: 200_000 } as const;
    expect(faultImpact([slow]).find(({ code }) => code === 'blast.answer')?.params['inMs']).toBe(400);
  });
});
