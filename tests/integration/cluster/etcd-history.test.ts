import { expect, test } from 'vitest';
import type { EtcdDetail } from '../../../src/protocol/view-state.ts';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

const MEMBERS = ['etcd-1', 'etcd-2', 'etcd-3'];

test('etcd forgets what is older than five minutes, and of three kube-apiservers one sees to it', () => {
  const { timeline, type, wait } = terminal('ha+short-log');
  const details = () =>
    MEMBERS.map((member) => {
      const { simulator } = timeline;
      const at = simulator.indexOf(member);
      return simulator.partAt(at).viewState(simulator.states[at], simulator.nowUs).detail as EtcdDetail;
    });
  wait(295);
  const [then] = details();
  // The first round only finds out how new the store is.
  wait(10);
  expect(details().map(({ compactedRevision }) => compactedRevision)).toEqual([0, 0, 0]);
  const old = type('kubectl get --raw /api/v1/namespaces/default/pods').match(
    /"resourceVersion":"(\d+)"/,
  )?.[1];
  wait(300);
  const compactions = timeline.simulator.trace
    .events()
    .filter((event) => event.kind === 'hop' && event.verb === 'Compact');
  expect(compactions).toHaveLength(1);
  for (const { compactedRevision, revision, snapshotAtUs, firstIndex, applied } of details()) {
    expect(compactedRevision).toBeGreaterThanOrEqual(then?.revision ?? 0);
    expect(compactedRevision).toBeLessThan(revision - 300);
    expect(snapshotAtUs).toBeGreaterThan(0);
    expect(applied - firstIndex).toBeLessThanOrEqual(152);
  }
  expect(Number(old)).toBeGreaterThan(details()[0]?.compactedRevision ?? 0);
  const exact = `resourceVersion=${then?.revision}&resourceVersionMatch=Exact`;
  expect(type(`kubectl get --raw '/api/v1/namespaces/default/pods?${exact}'`)).toContain('too old');
});
