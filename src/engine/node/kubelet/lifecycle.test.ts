import { describe, expect, it } from 'vitest';
import { busybox, pod, S, world } from './testing/kubelet-world.ts';

const sleeper = busybox(['sleep', '3600']);

/** Times of the calls of one kind, with the container they are for. */
function calls(
  w: ReturnType<typeof world>,
  verb: string,
): readonly { readonly at: number; readonly who: string }[] {
  return w.simulator.trace
    .events()
    .flatMap((e) =>
      e.kind === 'hop' && e.wire === 'cri' && e.role === 'request' && e.verb === verb
        ? [{ at: e.atUs / S, who: e.label.split('/').pop() ?? '' }]
        : [],
    );
}

/** The seconds that each StopContainer leaves. */
function graces(w: ReturnType<typeof world>): readonly unknown[] {
  const { trace } = w.simulator;
  return trace
    .events()
    .filter((e) => e.kind === 'hop' && e.role === 'request' && e.verb === 'StopContainer')
    .map((e) => (trace.payloadOf(e.id) as { timeoutInSeconds: number }).timeoutInSeconds);
}

describe('the end of a Pod', () => {
  it('comes to sidecars after the main containers, the last first', () => {
    const sidecar = (name: string) => ({ name, restartPolicy: 'Always', ...sleeper });
    const object = pod('side', busybox(['sh', '-c', "trap 'exit 0' TERM; while true; do sleep 1; done"]), {
      initContainers: [sidecar('one'), sidecar('two')],
      terminationGracePeriodSeconds: 6,
    });
    const w = world([
      { atUs: 2 * S, object },
      { atUs: 10 * S, delete: 'side', grace: 6 },
    ]);
    w.run(30 * S);
    expect(calls(w, 'StopContainer').map(({ who }) => who)).toEqual(['c', 'two', 'one']);
    expect(graces(w)).toEqual([6, 6, 2]);
    expect(w.objects.has('/api/v1/namespaces/default/pods/side')).toBe(false);
  });

  it.each([
    ['no grace at all', 0, 2],
    ['a second', 1, 2],
    ['ten seconds', 10, 10],
  ])('leaves time for SIGTERM with %s', (_, grace, seconds) => {
    const w = world([
      { atUs: 2 * S, object: pod('a', sleeper, { terminationGracePeriodSeconds: grace }) },
      { atUs: 8 * S, delete: 'a', grace },
    ]);
    w.run(12 * S);
    expect(graces(w)).toEqual([seconds]);
  });

  it('runs the preStop hook first, and takes its time off the grace period', () => {
    const lifecycle = { preStop: { exec: { command: ['sh', '-c', 'echo bye > /tmp/f; sleep 4'] } } };
    const w = world([
      { atUs: 2 * S, object: pod('a', { ...sleeper, lifecycle }) },
      { atUs: 8 * S, delete: 'a', grace: 10 },
    ]);
    w.run(30 * S);
    expect(calls(w, 'ExecSync')).toHaveLength(1);
    expect(calls(w, 'StopContainer')[0]?.at).toBeGreaterThan(12);
    expect(graces(w)).toEqual([6]);
  });

  it('tells of a hook that failed, and waits no longer than the grace period for one', () => {
    const failing = { preStop: { httpGet: { port: 81 } } };
    const endless = { preStop: { sleep: { seconds: 60 } } };
    const w = world([
      { atUs: 2 * S, object: pod('a', { ...sleeper, lifecycle: failing }) },
      { atUs: 2 * S, object: pod('b', { ...sleeper, lifecycle: endless }) },
      { atUs: 8 * S, delete: 'a', grace: 3 },
      { atUs: 8 * S, delete: 'b', grace: 3 },
    ]);
    w.run(30 * S);
    expect(w.events().filter((e) => e.reason === 'FailedPreStopHook')).toMatchObject([
      { message: 'PreStopHook failed' },
    ]);
    expect(graces(w)).toEqual([3, 2]);
  });
});

describe('a running container', () => {
  it('makes room for its next attempt when its image is changed', () => {
    const image = (name: string, generation: number) => {
      const object = pod('im', { image: name }, { terminationGracePeriodSeconds: 5 });
      return { ...object, metadata: { ...object.metadata, generation } };
    };
    const w = world(
      [
        { atUs: 2 * S, object: image('nginx:1.27', 1) },
        { atUs: 8 * S, object: image('nginx:1.26', 2) },
      ],
      ['nginx:1.27', 'nginx:1.26'],
    );
    w.run(20 * S);
    expect(w.events().find((e) => e.reason === 'Killing')).toMatchObject({
      message: 'Container c definition changed, will be restarted',
    });
    expect(w.last().status?.containerStatuses?.[0]).toMatchObject({
      image: 'docker.io/library/nginx:1.26',
      restartCount: 1,
      state: { running: {} },
    });
  });

  it('is killed when its postStart hook fails, and tried again', () => {
    const lifecycle = { postStart: { exec: { command: ['false'] } } };
    const w = world([
      { atUs: 2 * S, object: pod('a', { ...sleeper, lifecycle }, { terminationGracePeriodSeconds: 1 }) },
    ]);
    w.run(40 * S);
    expect(w.events().map((e) => e.reason)).toEqual(
      expect.arrayContaining(['FailedPostStartHook', 'Killing', 'BackOff']),
    );
    expect(w.last().status?.containerStatuses?.[0]?.restartCount).toBeGreaterThan(0);
  });

  it('may restart by its own policy and rules', () => {
    const rules = [{ action: 'Restart', exitCodes: { operator: 'In', values: [42] } }];
    const container = (code: number) => ({
      ...busybox(['sh', '-c', `exit ${code}`]),
      restartPolicy: 'Never',
      restartPolicyRules: rules,
    });
    const w = world([
      { atUs: 2 * S, object: pod('again', container(42)) },
      { atUs: 2 * S, object: pod('over', container(1)) },
    ]);
    w.run(9 * S);
    const last = (name: string) => w.podHistory.filter((p) => p.metadata.name === name).at(-1)?.status;
    expect(last('again')).toMatchObject({ phase: 'Running', containerStatuses: [{ restartCount: 1 }] });
    expect(last('over')).toMatchObject({ phase: 'Failed', containerStatuses: [{ restartCount: 0 }] });
  });

  it.each([
    ['echo -n expired > /dev/termination-log', 'File', 'expired'],
    ['echo broken; exit 1', 'FallbackToLogsOnError', 'broken\n'],
    ['echo broken; exit 1', 'File', undefined],
  ])('leaves a message behind: %s with %s', (script, terminationMessagePolicy, message) => {
    const container = { ...busybox(['sh', '-c', script]), terminationMessagePolicy };
    const w = world([{ atUs: 2 * S, object: pod('a', container, { restartPolicy: 'Never' }) }]);
    w.run(9 * S);
    expect(w.last().status?.containerStatuses?.[0]?.state?.terminated?.message).toBe(message);
  });
});

it('calls a Pod pending while one of its containers has never run, whatever the others do', () => {
  const second = { name: 'd', image: 'nginx:9.99' };
  const object = pod('two', busybox(['sh', '-c', 'exit 1']));
  const w = world([
    {
      atUs: 2 * S,
      object: { ...object, spec: { ...object.spec, containers: [...object.spec.containers, second] } },
    },
  ]);
  w.run(60 * S);
  expect(new Set(w.podHistory.map((p) => p.status?.phase))).toEqual(new Set(['Pending']));
});

it.each([
  [[0, 0], 'Succeeded'],
  [[0, 1], 'Failed'],
])('a Pod whose containers exit with %j has the phase %s', (codes, phase) => {
  const containers = codes.map((code, i) => ({ name: `c${i}`, ...busybox(['sh', '-c', `exit ${code}`]) }));
  const w = world([{ atUs: 2 * S, object: pod('two', {}, { containers, restartPolicy: 'Never' }) }]);
  w.run(12 * S);
  expect(w.last().status?.phase).toBe(phase);
});
