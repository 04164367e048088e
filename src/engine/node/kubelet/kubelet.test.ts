import { describe, expect, it } from 'vitest';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { podWorkerChart } from './pod-worker.chart.ts';
import { busybox, pod, S, world } from './testing/kubelet-world.ts';

describe('a Pod that runs', () => {
  const w = world([
    { atUs: 2 * S, object: pod('a', busybox(['sleep', '3600']), { terminationGracePeriodSeconds: 2 }) },
    { atUs: 10 * S, delete: 'a', grace: 2 },
  ]);
  w.run(9 * S);
  const log = [...w.log];
  const history = [...w.podHistory];

  it('is asked and told of in the order of a real kubelet', () => {
    const own = log.filter((line) => line.includes('/default/')).slice(1);
    expect(own).toEqual([
      'GET /api/v1/namespaces/default/pods/a',
      'GET /api/v1/namespaces/default/configmaps?allowWatchBookmarks=true&fieldSelector=metadata.name%3Dkube-root-ca.crt&resourceVersionMatch=NotOlderThan&sendInitialEvents=true&watch=true',
      'PATCH /api/v1/namespaces/default/pods/a/status',
      'POST /api/v1/namespaces/default/serviceaccounts/default/token',
      'GET /api/v1/namespaces/default/pods/a',
      'PATCH /api/v1/namespaces/default/pods/a/status',
      'POST /api/v1/namespaces/default/events',
      'POST /api/v1/namespaces/default/events',
      'POST /api/v1/namespaces/default/events',
      'GET /api/v1/namespaces/default/pods/a',
      'PATCH /api/v1/namespaces/default/pods/a/status',
    ]);
    expect(w.log.slice(0, 2)[0]).toBe('POST /api/v1/nodes');
  });

  it('goes from waiting over a ready sandbox without an address to Running with one', () => {
    const seen = history.map((p) => [
      p.status?.phase,
      p.status?.conditions?.find((c) => c.type === 'PodReadyToStartContainers')?.status,
      p.status?.podIP,
    ]);
    expect(seen).toEqual([
      ['Pending', undefined, undefined],
      ['Pending', 'False', undefined],
      ['Pending', 'True', undefined],
      ['Running', 'True', '10.244.1.2'],
    ]);
    expect(history[1]?.status?.conditions).toMatchObject([
      { type: 'PodReadyToStartContainers', status: 'False', observedGeneration: 1 },
      { type: 'Initialized', status: 'True' },
      {
        type: 'Ready',
        status: 'False',
        reason: 'ContainersNotReady',
        message: 'containers with unready status: [c]',
      },
      {
        type: 'ContainersReady',
        status: 'False',
        reason: 'ContainersNotReady',
        message: 'containers with unready status: [c]',
      },
      { type: 'PodScheduled', status: 'True' },
    ]);
    expect(history[1]?.status?.containerStatuses).toMatchObject([
      {
        name: 'c',
        state: { waiting: { reason: 'ContainerCreating' } },
        ready: false,
        restartCount: 0,
        image: 'local/busybox:1',
        imageID: '',
        started: false,
      },
    ]);
    expect(history[3]?.status?.containerStatuses).toMatchObject([
      { state: { running: {} }, ready: true, image: 'docker.io/local/busybox:1', started: true },
    ]);
    expect(history[3]?.status?.conditions?.[2]).toEqual({
      type: 'Ready',
      observedGeneration: 1,
      status: 'True',
      lastProbeTime: null,
      lastTransitionTime: expect.any(String),
    });
  });

  it('calls the runtime in the real order and lists nothing while nothing can change', () => {
    expect(
      w
        .cri()
        .filter((v) => !v.startsWith('List') && !v.startsWith('Get') && v !== 'UpdateRuntimeConfig')
        .slice(0, 6),
    ).toEqual([
      'RunPodSandbox',
      'PodSandboxStatus',
      'ImageStatus',
      'CreateContainer',
      'StartContainer',
      'ContainerStatus',
    ]);
    expect(w.cri().filter((v) => v === 'ListContainers')).toHaveLength(1);
  });

  it('makes the Events that kubectl shows', () => {
    expect(
      w
        .events()
        .filter((e) => e.involvedObject.kind === 'Pod')
        .map((e) => [e.reason, e.message]),
    ).toEqual([
      [
        'Pulled',
        'Container image "local/busybox:1" already present on machine and can be accessed by the pod',
      ],
      ['Created', 'Container created'],
      ['Started', 'Container started'],
    ]);
  });

  it('is killed after its grace period when deleted, told Failed with 137, and taken out of the API', () => {
    w.run(30 * S);
    expect(w.events().at(-1)).toMatchObject({ reason: 'Killing', message: 'Stopping container c' });
    const before = w.podHistory.filter((p) => p.status?.phase === 'Failed').at(0) as Pod;
    expect(before.status?.containerStatuses?.[0]?.state?.terminated).toMatchObject({
      exitCode: 137,
      reason: 'Error',
    });
    expect(before.status?.conditions?.find((c) => c.type === 'Ready')).toMatchObject({
      status: 'False',
      reason: 'PodFailed',
    });
    expect(before.status?.conditions?.find((c) => c.type === 'PodReadyToStartContainers')?.status).toBe(
      'False',
    );
    expect(w.log.filter((l) => l.startsWith('DELETE'))).toEqual(['DELETE /api/v1/namespaces/default/pods/a']);
    expect(w.objects.has('/api/v1/namespaces/default/pods/a')).toBe(false);
    expect(w.kubelet.viewState(w.simulator.states[2] as never, w.simulator.nowUs).detail).toMatchObject({
      pods: [],
      requested: { milliCpu: 0 },
    });
  });
});

describe('a Pod that crashes', () => {
  const w = world([{ atUs: 2 * S, object: pod('crash', busybox(['sh', '-c', 'echo dying; exit 3'])) }]);
  w.run(70 * S);

  it('restarts at once, then after 10 s, 20 s, with CrashLoopBackOff between', () => {
    const starts = w.simulator.trace
      .events()
      .filter((e) => e.kind === 'hop' && e.verb === 'StartContainer')
      .map((e) => e.atUs);
    expect(starts.length).toBe(4);
    expect((starts[1] as number) - (starts[0] as number)).toBeLessThan(2.5 * S);
    expect((starts[2] as number) - (starts[1] as number)).toBeGreaterThan(10 * S);
    expect((starts[3] as number) - (starts[2] as number)).toBeGreaterThan(20 * S);
    expect(w.last().status?.containerStatuses?.[0]).toMatchObject({ restartCount: 3 });
    const waiting = w.podHistory.flatMap(
      (p) => p.status?.containerStatuses?.[0]?.state?.waiting?.message ?? [],
    );
    expect(waiting).toContain('back-off 10s restarting failed container=c pod=crash_default(u-crash)');
    expect(waiting).toContain('back-off 20s restarting failed container=c pod=crash_default(u-crash)');
  });

  it('counts repeated Events up', () => {
    const counted = new Map(w.events().map((e) => [e.reason, e.count]));
    expect(counted.get('Started')).toBe(4);
    expect(counted.get('BackOff')).toBeGreaterThanOrEqual(3);
    expect(w.events().find((e) => e.reason === 'BackOff')?.message).toBe(
      'Back-off restarting failed container c in pod crash_default(u-crash)',
    );
  });
});

it('looks in on a container in back-off at least every 90 s, each time with an Event', () => {
  const w = world([{ atUs: 2 * S, object: pod('crash', busybox(['sh', '-c', 'exit 1'])) }]);
  // Later on, the recorder holds Events back that come too often.
  w.run(334 * S);
  const count = (reason: string) => w.events().find((e) => e.reason === reason)?.count ?? 0;
  expect(count('BackOff')).toBeGreaterThan(count('Started'));
});

describe('images', () => {
  it('pulls an image that is not there, one at a time, and says how long it took', () => {
    const w = world(
      [
        { atUs: 2 * S, object: pod('a', { image: 'nginx:1.27' }) },
        { atUs: 2 * S, object: pod('b', { image: 'nginx:1.27' }) },
      ],
      [],
    );
    w.run(20 * S);
    const pulled = w
      .events()
      .filter((e) => e.reason === 'Pulled')
      .map((e) => e.message);
    expect(pulled[0]).toMatch(
      /^Successfully pulled image "nginx:1.27" in \d\.\d+s \(\d\.\d+s including waiting\)\. Image size: \d+ bytes\.$/,
    );
    expect(pulled).toHaveLength(2);
    expect(w.podHistory.filter((p) => p.status?.phase === 'Running').map((p) => p.metadata.name)).toEqual([
      'a',
      'b',
    ]);
  });

  it('backs off from an image that does not exist: ErrImagePull, ImagePullBackOff', () => {
    const w = world([{ atUs: 2 * S, object: pod('notag', { image: 'ngnix' }) }], []);
    w.run(60 * S);
    const reasons = w.podHistory.flatMap(
      (p) => p.status?.containerStatuses?.[0]?.state?.waiting?.reason ?? [],
    );
    expect([...new Set(reasons)]).toEqual(['ContainerCreating', 'ErrImagePull', 'ImagePullBackOff']);
    expect(w.events().map((e) => [e.reason, e.type])).toEqual(
      expect.arrayContaining([
        ['Pulling', 'Normal'],
        ['Failed', 'Warning'],
        ['BackOff', 'Normal'],
      ]),
    );
    expect(w.events().map((e) => e.message)).toEqual(
      expect.arrayContaining([
        'Error: ErrImagePull',
        'Error: ImagePullBackOff',
        'Back-off pulling image "ngnix"',
      ]),
    );
    expect(w.last().status?.phase).toBe('Pending');
  });

  it('doubles the image back-off up to five minutes', () => {
    const w = world([{ atUs: 2 * S, object: pod('notag', { image: 'ngnix' }) }], []);
    w.run(1400 * S);
    const pullsUs = w.simulator.trace
      .events()
      .flatMap((e) => (e.kind === 'hop' && e.verb === 'PullImage' && e.role === 'request' ? [e.atUs] : []));
    // After the back-off, the next pull waits for the Pod's next sync.
    for (const [i, backoff] of [10, 20, 40, 80, 160, 300, 300, 300].entries()) {
      const gapInSeconds = ((pullsUs[i + 1] ?? 0) - (pullsUs[i] ?? 0)) / S;
      expect(gapInSeconds).toBeGreaterThanOrEqual(backoff);
      expect(gapInSeconds).toBeLessThan(backoff + 19);
    }
  });

  it('does not look for an image that is always pulled, and asks for its size afterwards', () => {
    const w = world([{ atUs: 2 * S, object: pod('a', { image: 'nginx', imagePullPolicy: 'Always' }) }], []);
    w.run(20 * S);
    expect(w.cri().filter((verb) => verb.includes('Image'))).toEqual(['PullImage', 'ImageStatus']);
    expect(w.last().status?.containerStatuses?.[0]?.imageID).toMatch(/^docker\.io\/library\/nginx@sha256:/);
  });

  it.each(['nginx：1.27', 'nginx 1.27', 'nginx:', 'http://nginx'])('does not try to pull %s', (image) => {
    const w = world([{ atUs: 2 * S, object: pod('bad', { image }) }]);
    w.run(8 * S);
    expect(w.last().status?.containerStatuses?.[0]?.state?.waiting).toEqual({
      reason: 'InvalidImageName',
      message: `Failed to apply default image tag "${image}": couldn't parse image name "${image}": invalid reference format`,
    });
    expect(w.cri()).not.toContain('PullImage');
  });

  it('refuses a name that cannot be read', () => {
    const w = world([{ atUs: 2 * S, object: pod('bad', { image: 'local/UPPER:1' }) }]);
    w.run(8 * S);
    expect(w.events().map((e) => [e.reason, e.message])).toEqual(
      expect.arrayContaining([
        ['Failed', 'Error: InvalidImageName'],
        [
          'InspectFailed',
          'Failed to apply default image tag "local/UPPER:1": couldn\'t parse image name "local/UPPER:1": invalid reference format: repository name (local/UPPER) must be lowercase',
        ],
      ]),
    );
  });
});

describe('other ways of a Pod', () => {
  it('runs init containers one by one before the others, and completes', () => {
    const init = {
      initContainers: [
        { name: 'one', ...busybox(['sh', '-c', 'echo one']) },
        { name: 'two', ...busybox(['sh', '-c', 'sleep 2; echo two']) },
      ],
      restartPolicy: 'Never',
    };
    const w = world([
      { atUs: 2 * S, object: pod('inits', busybox(['sh', '-c', 'echo main; sleep 3']), init) },
    ]);
    w.run(30 * S);
    const messages = w.podHistory.flatMap(
      (p) => p.status?.conditions?.find((c) => c.type === 'Initialized')?.message ?? [],
    );
    expect([...new Set(messages)]).toEqual([
      'containers with incomplete status: [one two]',
      'containers with incomplete status: [two]',
    ]);
    expect(w.last().status).toMatchObject({
      phase: 'Succeeded',
      containerStatuses: [{ state: { terminated: { exitCode: 0, reason: 'Completed' } } }],
    });
    expect(w.last().status?.conditions?.map((c) => [c.type, c.status, c.reason])).toEqual([
      ['PodReadyToStartContainers', 'False', undefined],
      ['Initialized', 'True', 'PodCompleted'],
      ['Ready', 'False', 'PodCompleted'],
      ['ContainersReady', 'False', 'PodCompleted'],
      ['PodScheduled', 'True', undefined],
    ]);
  });

  it('refuses a Pod that the node has no room for', () => {
    const w = world([
      {
        atUs: 2 * S,
        object: pod('big', { ...busybox(['sleep', '9']), resources: { requests: { cpu: '3' } } }),
      },
    ]);
    w.run(8 * S);
    expect(w.last().status).toMatchObject({
      phase: 'Failed',
      reason: 'OutOfcpu',
      message:
        "Pod was rejected: Node didn't have enough resource: cpu, requested: 3000, used: 0, capacity: 2000",
    });
  });

  it('admits a Pod that fills the node exactly, and none after it', () => {
    const requesting = (cpu: string) => ({ ...busybox(['sleep', '60']), resources: { requests: { cpu } } });
    const cpus = ['500m', '1500m', '1m'];
    const w = world(
      cpus.map((cpu, i) => ({ atUs: (2 + i) * S, object: pod(`cpu-${cpu}`, requesting(cpu)) })),
    );
    w.run(12 * S);
    const phases = new Map(w.podHistory.map(({ metadata, status }) => [metadata.name, status?.phase]));
    expect([...phases.values()]).toEqual(['Running', 'Running', 'Failed']);
  });

  it('finds its containers again after a restart, and starts nothing twice', () => {
    const w = world([{ atUs: 2 * S, object: pod('a', busybox(['sleep', '3600'])) }]);
    w.run(10 * S);
    w.simulator.inject({ kind: 'fault', fault: { kind: 'crash', part: 'kubelet' } });
    w.run(11 * S);
    w.simulator.inject({ kind: 'heal-all' });
    w.run(12 * S);
    expect(w.cri().filter((v) => v === 'RunPodSandbox')).toHaveLength(1);
    expect(w.cri().filter((v) => v === 'UpdateRuntimeConfig')).toHaveLength(2);
  });

  it('gives what was deleted while it was away two seconds', () => {
    const w = world([{ atUs: 2 * S, object: pod('a', busybox(['sleep', '3600'])) }]);
    w.run(10 * S);
    w.simulator.inject({ kind: 'fault', fault: { kind: 'crash', part: 'kubelet' } });
    w.run(11 * S);
    w.objects.delete('/api/v1/namespaces/default/pods/a');
    w.simulator.inject({ kind: 'heal-all' });
    w.run(20 * S);
    const stop = w.simulator.trace.events().find((e) => e.kind === 'hop' && e.verb === 'StopContainer');
    expect(w.simulator.trace.payloadOf(stop?.id ?? 0)).toMatchObject({ timeoutInSeconds: 2 });
  });

  it('reads and follows a log for the API server', () => {
    const loop = pod('a', busybox(['sh', '-c', 'echo begin; while true; do echo tick; sleep 1; done']));
    const w = world([
      { atUs: 2 * S, object: loop },
      { atUs: 6 * S, get: '/containerLogs/default/a/c?tailLines=1' },
      { atUs: 7 * S, get: '/containerLogs/default/a/c?follow=true' },
    ]);
    w.run(9.5 * S);
    expect(w.answers[0]).toMatchObject({ kind: 'response', code: 200, body: 'tick\n' });
    expect(w.answers.slice(1).map((a) => (a as { kind: string }).kind)).toEqual([
      'response',
      'stream',
      'stream',
      'stream',
    ]);
    expect(w.answers[2]).toMatchObject({ object: expect.stringMatching(/^begin\ntick\n/) });
  });
});

describe('the node', () => {
  it('renews its Lease every ten seconds, and does nothing else while idle', () => {
    const w = world([]);
    w.run(20 * S);
    const from = w.simulator.trace.size;
    w.run(80 * S);
    const hops = w.simulator.trace.events(from).filter((e) => e.kind === 'hop');
    expect(
      hops.every((e) => e.kind === 'hop' && (e.label.includes('/leases/node-1') || e.role === 'answer')),
    ).toBe(true);
    expect(hops.length).toBeLessThanOrEqual(14);
    expect(hops.every((e) => e.background)).toBe(true);
  });

  it('is told not ready half a minute after the runtime went down; its other conditions keep their times', () => {
    const w = world([]);
    w.run(5 * S);
    w.simulator.inject({ kind: 'fault', fault: { kind: 'crash', part: 'rt' } });
    const patches = () => w.log.filter((line) => line === 'PATCH /api/v1/nodes/node-1/status').length;
    w.run(29 * S);
    expect(patches()).toBe(0);
    w.run(46 * S);
    expect(patches()).toBe(1);
    const conditions = () =>
      new Map(
        (w.objects.get('/api/v1/nodes/node-1') as unknown as Node).status?.conditions?.map((c) => [
          c.type,
          c,
        ]),
      );
    expect(conditions().get('Ready')).toMatchObject({
      status: 'False',
      message: 'container runtime is down',
    });
    const since = (type: string) => Date.parse(conditions().get(type)?.lastTransitionTime ?? '');
    expect(since('Ready') - since('DiskPressure')).toBeGreaterThan(25_000);
    w.simulator.inject({ kind: 'heal-all' });
    w.run(70 * S);
    expect(w.kubelet.viewState(w.simulator.states[2] as never, w.simulator.nowUs).status).toBe('ready');
  });

  it('reports NotReady while the runtime hangs, and Ready once it answers', () => {
    const w = world([]);
    const ready = () =>
      (w.objects.get('/api/v1/nodes/node-1') as unknown as Node).status?.conditions?.find(
        ({ type }) => type === 'Ready',
      );
    w.run(5 * S);
    w.simulator.inject({ kind: 'fault', fault: { kind: 'pause', part: 'rt' } });
    w.run(29 * S);
    expect(ready()?.status).toBe('True');
    w.run(46 * S);
    expect(ready()).toMatchObject({ status: 'False', message: 'container runtime is down' });
    w.simulator.inject({ kind: 'heal-all' });
    w.run(60 * S);
    expect(ready()?.status).toBe('True');
  });

  it('keeps a deleted Pod until the runtime is back to stop it', () => {
    const w = world([
      { atUs: 2 * S, object: pod('a', busybox(['sleep', '3600']), { terminationGracePeriodSeconds: 2 }) },
      { atUs: 12 * S, delete: 'a', grace: 2 },
    ]);
    const deletions = () => w.log.filter((line) => line === 'DELETE /api/v1/namespaces/default/pods/a');
    w.run(10 * S);
    w.simulator.inject({ kind: 'fault', fault: { kind: 'crash', part: 'rt' } });
    w.run(60 * S);
    expect(deletions()).toHaveLength(0);
    expect(w.podHistory.at(-1)?.status?.phase).toBe('Running');
    w.simulator.inject({ kind: 'heal-all' });
    w.run(80 * S);
    expect(deletions()).toHaveLength(1);
    expect(w.podHistory.at(-1)?.status?.containerStatuses?.[0]?.state?.terminated?.exitCode).toBe(137);
  });

  it('asks for its Lease again within seven seconds when the API server comes back', () => {
    const w = world([]);
    w.run(5 * S);
    w.simulator.inject({ kind: 'fault', fault: { kind: 'crash', part: 'api' } });
    w.run(60 * S);
    const asked = w.simulator.trace
      .events()
      .filter(
        (e) => e.kind === 'hop' && e.role === 'request' && e.label.includes('/leases/') && e.atUs > 5 * S,
      )
      .map((e) => [e.kind === 'hop' && e.verb, e.atUs] as const);
    expect(asked.slice(0, 6).map(([verb]) => verb)).toEqual(['PUT', 'PUT', 'PUT', 'PUT', 'PUT', 'GET']);
    const last = asked.slice(-3).map(([, atUs]) => atUs);
    expect((last[2] as number) - (last[1] as number)).toBeLessThanOrEqual(7.1 * S);
  });
});

describe('the chart', () => {
  it('reaches every state, and every state but the last can be left', () => {
    const { picture } = podWorkerChart;
    const reached = new Set([picture.initial]);
    const entered = (name: string) =>
      picture.states
        .filter((s) => s.name === name || s.parent === name || name.startsWith(`${s.name}.`))
        .map((s) => s.name);
    for (let n = 0; n < 12; n += 1)
      for (const t of picture.transitions)
        if (reached.has(t.from)) for (const name of entered(t.to)) reached.add(name);
    expect(picture.states.filter((s) => !reached.has(s.name))).toEqual([]);
    for (const s of picture.states)
      if (!s.final)
        expect(picture.transitions.some((t) => t.from === s.name || t.from === s.parent)).toBe(true);
  });
});
