import { describe, expect, test } from 'vitest';
import { conditionOf } from '../../../src/kube/pods/pod-status.ts';
import type { Node } from '../../../src/kube/types/node.ts';
import type { Pod } from '../../../src/kube/types/pod.ts';
import type { Fault } from '../../../src/protocol/fault.ts';
import { faultImpactOf } from '../../../src/engine/inspect/fault-impact/fault-impact.ts';
import { parseScenario } from '../../../src/engine/world/scenario-file/scenario.ts';
import { terminal } from '../../../src/engine/world/testing/terminal.ts';

function cluster(preset?: string) {
  const at = terminal(preset);
  const { simulator } = at.timeline;
  const run = (name: string, spec: object, image = 'nginx:1.27', seconds = 0.1) =>
    at.type(`kubectl run ${name} --image=${image} --overrides='${JSON.stringify({ spec })}'`, seconds);
  const begin = (fault: Fault) => {
    at.act({ kind: 'fault', fault });
    at.wait(0);
  };
  const notes = (code: string) =>
    simulator.trace.events().flatMap((e) => (e.kind === 'note' && e.code === code ? [e] : []));
  const faultImpact = () =>
    faultImpactOf(simulator).map(({ effect, code, params }) =>
      [effect, code.replace('blast.', ''), params['nodes'] ?? params['pods'] ?? params['part'] ?? '']
        .join(' ')
        .trim(),
    );
  const runs = (part: string) => simulator.runningOf(simulator.indexOf(part)).status === 'running';
  return { ...at, run, begin, notes, faultImpact, runs };
}

describe('a node whose disk is full', () => {
  const { run, begin, faultImpact, type, get, wait, act, events } = cluster();
  const HERE = { nodeName: 'node-1' };
  const pressure = () => conditionOf(get<Node>('node node-1').status, 'DiskPressure');
  const taints = () =>
    get<Node>('node node-1').spec?.taints?.map(({ key, effect }) => `${key}:${effect}`) ?? [];

  test('is told beforehand, and pulls nothing', () => {
    type('kubectl create priorityclass high --value=1000');
    run('dear', { ...HERE, priorityClassName: 'high' });
    run('web', HERE);
    run('vital', { ...HERE, priorityClassName: 'system-node-critical' }, 'redis:7', 12);
    begin({ kind: 'disk-full', machine: 'node-1' });
    expect(faultImpact()).toEqual(
      expect.arrayContaining([
        'stopped start-on node-1',
        'works start-elsewhere',
        'stopped pull node-1',
        'will-happen disk-pressure node-1',
        'will-happen evicted web dear',
      ]),
    );
    expect(type('ssh node-1 crictl pull httpd:2.4', 2)).toMatch(
      /failed to copy: write .*: no space left on device$/,
    );
  });

  test('says so, is tainted, evicts by priority, and keeps what the system needs', () => {
    wait(25);
    expect(pressure()).toMatchObject({ status: 'True', reason: 'KubeletHasDiskPressure' });
    expect(taints()).toEqual(['node.kubernetes.io/disk-pressure:NoSchedule']);
    expect(get<Pod>('pod web').status).toMatchObject({
      phase: 'Failed',
      reason: 'Evicted',
      message:
        'The node was low on resource: ephemeral-storage. Threshold quantity: 10737418400, available: 0. ',
    });
    expect(get<Pod>('pod vital').status?.phase).toBe('Running');
    expect(events('Node')).toContain('EvictionThresholdMet Attempting to reclaim ephemeral-storage');
    expect(type('ssh node-1 crictl images').match(/\w+(?= {3,}\d)/g)).toEqual(
      expect.arrayContaining(['redis', 'pause']),
    );
    expect(type('ssh node-1 crictl images')).not.toContain('nginx');
    run('late', HERE);
    wait(1);
    expect(get<Pod>('pod late').status?.message).toContain('The node had condition: [DiskPressure].');
  });

  test('goes on saying so for five minutes when there is room again', () => {
    act({ kind: 'heal-all' });
    wait(285);
    expect(pressure()?.status).toBe('True');
    wait(26);
    expect(pressure()).toMatchObject({ status: 'False', reason: 'KubeletHasNoDiskPressure' });
    expect(taints()).toEqual([]);
  });
});

test('a member of etcd ends at its next write to a full disk, and is back with all that it missed when there is room', () => {
  const { begin, faultImpact, type, wait, act, runs, notes } = cluster();
  begin({ kind: 'disk-full', machine: 'cp-1' });
  expect(runs('etcd-1')).toBe(true);
  expect(faultImpact()).toEqual(expect.arrayContaining(['works write', 'will-happen no-space etcd-1']));
  wait(6);
  expect([runs('etcd-1'), runs('kube-apiserver/cp-1')]).toEqual([false, true]);
  expect(type('kubectl create namespace meanwhile')).toBe('namespace/meanwhile created');
  // Power brings it back for no longer than it takes to find out.
  begin({ kind: 'power-off', machine: 'cp-1' });
  act({ kind: 'heal', fault: 2 });
  wait(1);
  expect([runs('etcd-1'), notes('etcd.no-space').length]).toEqual([false, 2]);
  act({ kind: 'heal-all' });
  wait(3);
  expect(type('ssh cp-1 etcdctl get /registry/namespaces/meanwhile --keys-only --consistency=s')).toContain(
    'meanwhile',
  );
});

describe('a wrong clock', () => {
  const secondsOf = (text: string | null | undefined) => Date.parse(text ?? '') / 1000;

  test('of a node stamps what happens from then on, and costs it nothing while it is ahead', () => {
    const { run, begin, get, type, wait, events } = cluster();
    const startOf = (pod: string) => {
      const { metadata, status } = get<Pod>(`pod ${pod}`);
      return (
        secondsOf(status?.containerStatuses?.[0]?.state?.running?.startedAt) -
        secondsOf(metadata.creationTimestamp)
      );
    };
    run('before', { nodeName: 'node-2' }, 'nginx:1.27', 8);
    const before = startOf('before');
    begin({ kind: 'clock-skew', machine: 'node-2', offsetInSeconds: 300 });
    begin({ kind: 'restart', part: 'kubelet/node-2' });
    run('after', { nodeName: 'node-2' }, 'nginx:1.27', 4);
    expect(startOf('before')).toBe(before);
    expect(Math.round(startOf('after') / 10)).toBe(30);
    const [here, there] = type('ssh node-1 date -Is; ssh node-2 date -Is').split('\n').map(secondsOf);
    expect(Math.round(((there ?? 0) - (here ?? 0)) / 10)).toBe(30);
    wait(60);
    expect(events('Node').join()).not.toContain('NodeNotReady');
  });

  test('that is set back makes its node NotReady once: renewals count only if they are later than the last', () => {
    const { begin, faultImpact, wait, events, get } = cluster();
    wait(12);
    begin({ kind: 'clock-skew', machine: 'node-2', offsetInSeconds: -300 });
    expect(faultImpact()).toEqual(expect.arrayContaining(['works leases', 'will-happen clock-back node-2']));
    wait(70);
    expect(events('Node').filter((event) => event.startsWith('NodeNotReady'))).toHaveLength(1);
    expect(conditionOf(get<Node>('node node-2').status, 'Ready')?.status).toBe('True');
  });

  test('of the controllers lets a CronJob run early, and takes nobody his Lease', () => {
    const { begin, type, wait, notes } = cluster('standard+standbys');
    const won = notes('leader.won');
    const machine =
      won.find(({ part }) => part.startsWith('kube-controller-manager'))?.part.split('/')[1] ?? '';
    // The world begins at nine o'clock.
    type('kubectl create cronjob late --image=busybox --schedule="5 9 * * *" -- true');
    begin({ kind: 'clock-skew', machine, offsetInSeconds: 300 });
    wait(20);
    // Its timer goes by the monotonic clock: it finds out when it looks again.
    expect(type('kubectl get jobs -o name')).toBe('');
    type('kubectl label cronjob late looked=again', 2);
    expect(type('kubectl get jobs -o name')).toMatch(/^job.batch\/late-\d+$/);
    expect([notes('leader.won'), notes('leader.lost')]).toEqual([won, []]);
  });
});

test('scenario files have both, a clock by whole seconds', () => {
  const faultOf = (fields: string) =>
    parseScenario(`until: 9s\nsteps: [{ at: 5s, fault: { ${fields} } }]`).steps[0]?.action;
  expect(faultOf('kind: disk-full, machine: cp-1')).toMatchObject({
    fault: { kind: 'disk-full', machine: 'cp-1' },
  });
  expect(faultOf('kind: clock-skew, machine: cp-1, offset: -1m30s')).toMatchObject({
    fault: { offsetInSeconds: -90 },
  });
  expect(() => faultOf('kind: clock-skew, machine: cp-1, offset: 1500ms')).toThrow('expected whole seconds');
});
