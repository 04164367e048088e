import { describe, expect, it } from 'vitest';
import type { Pod } from '../../../kube/types/pod.ts';
import { busybox, pod, S, world } from './testing/kubelet-world.ts';

const ready = (p: Pod) => p.status?.conditions?.find((c) => c.type === 'Ready')?.status;
const script = (text: string) => busybox(['sh', '-c', text]);
const told = (w: ReturnType<typeof world>) =>
  w.events().map(({ reason, message, count }) => ({ reason, message, count }));

describe('liveness', () => {
  it("restarts a container whose file is gone, as the documentation's example does", () => {
    const livenessProbe = {
      exec: { command: ['cat', '/tmp/healthy'] },
      initialDelaySeconds: 5,
      periodSeconds: 5,
    };
    const container = {
      ...script('touch /tmp/healthy; sleep 30; rm -f /tmp/healthy; sleep 600'),
      livenessProbe,
    };
    const w = world([{ atUs: 2 * S, object: pod('live', container, { terminationGracePeriodSeconds: 3 }) }]);
    w.run(60 * S);
    expect(told(w)).toEqual(
      expect.arrayContaining([
        {
          reason: 'Unhealthy',
          message: "Liveness probe failed: cat: can't open '/tmp/healthy': No such file or directory\n",
          count: 3,
        },
        { reason: 'Killing', message: 'Container c failed liveness probe, will be restarted', count: 1 },
      ]),
    );
    expect(w.last().status?.containerStatuses?.[0]).toMatchObject({
      restartCount: 1,
      state: { running: {} },
      lastState: { terminated: { exitCode: 137 } },
    });
  });

  it('counts the initial delay from each start of the container', () => {
    const livenessProbe = {
      exec: { command: ['cat', '/up'] },
      initialDelaySeconds: 10,
      periodSeconds: 1,
      failureThreshold: 1,
    };
    const container = { ...script('sleep 5; touch /up; sleep 15; exit 1'), livenessProbe };
    const w = world([{ atUs: 2 * S, object: pod('slow', container) }]);
    w.run(38 * S);
    expect(w.last().status?.containerStatuses?.[0]).toMatchObject({
      restartCount: 1,
      state: { running: {} },
    });
    expect(told(w).filter(({ reason }) => reason === 'Unhealthy')).toEqual([]);
  });

  it('leaves a Pod that never restarts ended', () => {
    const container = {
      ...busybox(['sleep', '600']),
      livenessProbe: { tcpSocket: { port: 81 }, periodSeconds: 1 },
    };
    const more = { restartPolicy: 'Never', terminationGracePeriodSeconds: 1 };
    const w = world([{ atUs: 2 * S, object: pod('once', container, more) }]);
    w.run(30 * S);
    expect(told(w).map((e) => e.message)).toEqual(
      expect.arrayContaining([
        'Liveness probe failed: dial tcp 10.244.1.2:81: connect: connection refused',
        'Container c failed liveness probe',
      ]),
    );
    expect(w.last().status).toMatchObject({ phase: 'Failed' });
  });
});

describe('readiness', () => {
  it('makes a container ready soon after its start when it answers, and costs nothing while it goes on answering', () => {
    const readinessProbe = { httpGet: { path: '/', port: 80 }, periodSeconds: 2 };
    const w = world(
      [{ atUs: 2 * S, object: pod('web', { image: 'nginx:1.27', readinessProbe }) }],
      ['nginx:1.27'],
    );
    w.run(8 * S);
    expect(w.podHistory.map((p) => [p.status?.phase, ready(p)]).slice(-2)).toEqual([
      ['Running', 'False'],
      ['Running', 'True'],
    ]);
    const from = w.simulator.trace.size;
    w.run(120 * S);
    const hops = w.simulator.trace.events(from).filter((e) => e.kind === 'hop' && !e.background);
    expect(hops).toEqual([]);
  });

  it('keeps a container that nobody can reach unready, and says so again and again', () => {
    const readinessProbe = { tcpSocket: { port: 81 } };
    const w = world(
      [{ atUs: 2 * S, object: pod('deaf', { image: 'nginx:1.27', readinessProbe }) }],
      ['nginx:1.27'],
    );
    w.run(60 * S);
    expect(w.last().status).toMatchObject({
      phase: 'Running',
      containerStatuses: [{ ready: false, started: true }],
    });
    expect(told(w).find((e) => e.reason === 'Unhealthy')).toMatchObject({
      message: 'Readiness probe failed: dial tcp 10.244.1.2:81: connect: connection refused',
      count: 6,
    });
  });

  it('follows what the program does, at the next tick and after its thresholds', () => {
    const readinessProbe = {
      exec: { command: ['test', '-f', '/ready'] },
      periodSeconds: 2,
      failureThreshold: 2,
    };
    const container = { ...script('sleep 5; touch /ready; sleep 10; rm /ready; sleep 600'), readinessProbe };
    const w = world([{ atUs: 2 * S, object: pod('wavers', container) }]);
    w.run(40 * S);
    const changes = w.podHistory.filter((p) => p.status?.phase === 'Running').map(ready);
    expect(changes).toEqual(['False', 'True', 'False']);
  });

  it('is believed to go on after a restart of the kubelet', () => {
    const readinessProbe = { httpGet: { port: 80 }, periodSeconds: 5 };
    const w = world(
      [{ atUs: 2 * S, object: pod('web', { image: 'nginx:1.27', readinessProbe }) }],
      ['nginx:1.27'],
    );
    w.run(8 * S);
    const before = w.podHistory.length;
    w.simulator.inject({ kind: 'fault', fault: { kind: 'crash', part: 'kubelet' } });
    w.run(10 * S);
    w.simulator.inject({ kind: 'heal-all' });
    w.run(40 * S);
    expect(w.podHistory.slice(before).map(ready)).not.toContain('False');
  });

  it('waits for readiness gates', () => {
    const gated = pod('gated', busybox(['sleep', '600']), {
      readinessGates: [{ conditionType: 'example.com/lb' }],
    });
    const w = world([{ atUs: 2 * S, object: gated }]);
    w.run(8 * S);
    expect(w.last().status?.conditions?.find((c) => c.type === 'Ready')).toMatchObject({
      status: 'False',
      reason: 'ReadinessGatesNotReady',
      message: 'corresponding condition of pod readiness gate "example.com/lb" does not exist.',
    });
    expect(w.last().status?.conditions?.find((c) => c.type === 'ContainersReady')).toMatchObject({
      status: 'True',
    });
  });
});

describe('startup', () => {
  it('holds the other probes back until it has succeeded', () => {
    const container = {
      ...script('sleep 12; touch /up; sleep 600'),
      startupProbe: { exec: { command: ['cat', '/up'] }, periodSeconds: 2, failureThreshold: 30 },
      livenessProbe: { exec: { command: ['cat', '/up'] }, periodSeconds: 1, failureThreshold: 1 },
    };
    const w = world([{ atUs: 2 * S, object: pod('slow', container) }]);
    w.run(40 * S);
    expect(w.last().status?.containerStatuses?.[0]).toMatchObject({
      restartCount: 0,
      started: true,
      ready: true,
    });
    expect(
      told(w)
        .filter((e) => e.reason === 'Unhealthy')
        .map((e) => e.message),
    ).toEqual(["Startup probe failed: cat: can't open '/up': No such file or directory\n"]);
  });

  it('ends what does not come up', () => {
    const startupProbe = {
      httpGet: { path: '/healthz', port: 'web' },
      periodSeconds: 1,
      failureThreshold: 2,
    };
    const container = { image: 'nginx:1.27', startupProbe, ports: [{ name: 'web', containerPort: 80 }] };
    const w = world([{ atUs: 2 * S, object: pod('never', container) }], ['nginx:1.27']);
    w.run(12 * S);
    expect(told(w).map((e) => e.message)).toEqual(
      expect.arrayContaining([
        'Startup probe failed: HTTP probe failed with statuscode: 404',
        'Container c failed startup probe, will be restarted',
      ]),
    );
  });
});
