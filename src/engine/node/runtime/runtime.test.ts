import { describe, expect, it } from 'vitest';
import type { Simulator } from '../../sim/simulator.ts';
import { runUntil, scriptedPart, testSimulator } from '../../sim/testing/harness.ts';
import type { Context, Delivery } from '../../sim/part.ts';
import type { CriContainerSpec, CriRequest, CriResponse } from '../../wires/cri.ts';
import { parseImageReference } from '../../../kube/notation/image-reference.ts';
import { EMPTY_CATALOGUE } from '../../os/catalogue.ts';
import { resolveImage } from './images.ts';
import { createRuntime } from './runtime.ts';
import { containerChart, imageChart, sandboxChart } from './runtime.chart.ts';
import type { RuntimeState } from './types.ts';

type WithoutId<T> = T extends unknown ? Omit<T, 'id'> : never;

/** Sends CRI calls one after the other; a function may use what came before. */
function caller(script: readonly ((answers: readonly CriResponse[]) => WithoutId<CriRequest>)[]) {
  const answers: CriResponse[] = [];
  const rung: string[] = [];
  const at: number[] = [];
  const next = (context: Context) => {
    const make = script[answers.length];
    if (!make) return;
    const body = { ...make(answers), id: answers.length + 1 } as CriRequest;
    context.send({ to: 'rt', wire: 'cri', verb: body.method, label: '', body, role: 'request' });
  };
  const part = scriptedPart('kubelet', (delivery: Delivery, context: Context) => {
    if (delivery.kind === 'timer') rung.push(`${delivery.name} ${String(delivery.data)}`);
    if (delivery.kind !== 'message') return;
    answers.push(delivery.body as CriResponse);
    at.push(context.nowUs);
    next(context);
  });
  return {
    answers,
    rung,
    at,
    part: { ...part, start: (_: unknown, context: Context) => (next(context), []) },
  };
}

const spec = (
  image: string,
  command: readonly string[] = [],
  more: Partial<CriContainerSpec> = {},
): CriContainerSpec => ({ name: 'c', image, command, args: [], env: [], attempt: 0, ...more });

const sandboxCall = {
  method: 'RunPodSandbox',
  namespace: 'default',
  name: 'web',
  uid: 'u1',
  attempt: 0,
  hostNetwork: false,
} as const;
const sandboxId = (answers: readonly CriResponse[]) =>
  (answers[1] as Extract<CriResponse, { method: 'RunPodSandbox' }>).sandbox.id;
const containerId = (answers: readonly CriResponse[]) =>
  (answers.find((a) => a.method === 'CreateContainer') as { container: string }).container;

function story(
  image: string,
  command: readonly string[],
  last: readonly ((a: readonly CriResponse[]) => WithoutId<CriRequest>)[],
  more: Partial<CriContainerSpec> = {},
) {
  const kubelet = caller([
    () => ({ method: 'UpdateRuntimeConfig', podCidr: '10.244.1.0/24' }),
    () => sandboxCall,
    () => ({ method: 'PullImage', image }),
    (a) => ({ method: 'CreateContainer', sandbox: sandboxId(a), spec: spec(image, command, more) }),
    (a) => ({ method: 'StartContainer', container: containerId(a) }),
    ...last,
  ]);
  const simulator: Simulator = testSimulator([
    createRuntime({ id: 'rt', machine: 'node-1', name: 'containerd' }),
    kubelet.part,
  ]);
  return { ...kubelet, simulator };
}

describe('containerd over CRI', () => {
  it('runs a sandbox with an address, pulls, creates and starts a container, each in its time', () => {
    const { simulator, answers, at } = story(
      'nginx:1.27',
      [],
      [(a) => ({ method: 'ContainerStatus', container: containerId(a) })],
    );
    runUntil(simulator, 20_000_000);
    expect(answers.map((a) => a.method)).toEqual([
      'done',
      'RunPodSandbox',
      'PullImage',
      'CreateContainer',
      'done',
      'ContainerStatus',
    ]);
    expect((answers[1] as { sandbox: { ip: string } }).sandbox.ip).toBe('10.244.1.2');
    expect((at[1] as number) - (at[0] as number)).toBeGreaterThan(130_000);
    expect((at[1] as number) - (at[0] as number)).toBeLessThan(260_000);
    expect((at[2] as number) - (at[1] as number)).toBeGreaterThan(2_500_000);
    expect((answers[5] as { container: { state: string } }).container.state).toBe('RUNNING');
    const lines = simulator.trace.events().filter((e) => e.kind === 'log');
    expect(lines.map((e) => [e.kind === 'log' && e.source, e.kind === 'log' && e.stream])).toEqual([
      ['pods/default/web/c', 'stdout'],
      ['pods/default/web/c', 'stderr'],
    ]);
  });

  it('answers StopContainer when nginx has quit by itself, exit 0, within its grace period', () => {
    const { simulator, answers, at } = story(
      'nginx',
      [],
      [
        (a) => ({ method: 'StopContainer', container: containerId(a), timeoutInSeconds: 30 }),
        (a) => ({ method: 'ContainerStatus', container: containerId(a) }),
      ],
    );
    runUntil(simulator, 60_000_000);
    expect((answers[6] as { container: unknown }).container).toMatchObject({
      state: 'EXITED',
      exitCode: 0,
      reason: 'Completed',
    });
    expect((at[5] as number) - (at[4] as number)).toBeLessThan(500_000);
  });

  it('kills a process that ignores SIGTERM when the grace period is over: 137', () => {
    const { simulator, answers, at } = story(
      'busybox',
      ['sleep', '3600'],
      [
        (a) => ({ method: 'StopContainer', container: containerId(a), timeoutInSeconds: 2 }),
        (a) => ({ method: 'ContainerStatus', container: containerId(a) }),
      ],
    );
    runUntil(simulator, 60_000_000);
    expect((answers[6] as { container: unknown }).container).toMatchObject({
      state: 'EXITED',
      exitCode: 137,
      reason: 'Error',
    });
    expect((at[5] as number) - (at[4] as number)).toBeGreaterThanOrEqual(2_000_000);
  });

  it('sends nobody word when a container ends by itself, but whoever lists looks again; keeps its log', () => {
    const { simulator, answers, rung } = story(
      'busybox',
      ['sh', '-c', 'echo dying; exit 3'],
      [
        () => ({ method: 'ListContainers' }),
        (a) => ({ method: 'ReadLog', container: containerId(a), follow: false }),
      ],
    );
    runUntil(simulator, 60_000_000);
    expect(answers).toHaveLength(7);
    expect(rung).toEqual(['container-ended/u1 u1']);
    expect(
      (answers.find((a) => a.method === 'ReadLog') as unknown as { lines: unknown[] }).lines,
    ).toMatchObject([{ text: 'dying', stream: 'stdout' }]);
  });

  it('refuses a program that is not in the image, in the words of runc', () => {
    const { simulator, answers } = story('busybox', ['nosuch'], []);
    runUntil(simulator, 60_000_000);
    expect(answers[4]).toMatchObject({
      method: 'error',
      message: expect.stringContaining('exec: "nosuch": executable file not found in $PATH'),
    });
  });

  it('kills what takes more memory than its limit: 137, OOMKilled', () => {
    const limit = { memoryLimitInBytes: 32 << 20 };
    const { simulator } = story('busybox', ['sh', '-c', 'tail /dev/zero'], [], limit);
    runUntil(simulator, 60_000_000);
    const [record] = (simulator.states[0] as RuntimeState).containers.values();
    expect(record?.info).toMatchObject({ exitCode: 137, reason: 'OOMKilled' });
  });

  it('keeps containers running while its own process is down', () => {
    const { simulator } = story('busybox', ['sleep', '5'], []);
    runUntil(simulator, 3_000_000);
    simulator.inject({ kind: 'fault', fault: { kind: 'crash', part: 'rt' } });
    runUntil(simulator, 30_000_000);
    simulator.inject({ kind: 'heal-all' });
    runUntil(simulator, 31_000_000);
    const viewState = createRuntime({ id: 'rt', machine: '', name: 'containerd' }).viewState(
      simulator.states[0] as never,
      simulator.nowUs,
    );
    expect(viewState.detail).toMatchObject({
      containers: [{ state: 'Exited', pod: 'default/web' }],
      sandboxes: [{ state: 'Ready' }],
    });
  });
});

describe('images', () => {
  const resolve = (image: string) => {
    const reference = parseImageReference(image);
    return typeof reference === 'string' ? reference : resolveImage(EMPTY_CATALOGUE, reference);
  };
  it('writes a short name out in full', () => {
    expect(parseImageReference('nginx')).toMatchObject({ full: 'docker.io/library/nginx:latest' });
    expect(parseImageReference('localhost:5000/a/b:v1')).toMatchObject({
      full: 'localhost:5000/a/b:v1',
      registry: 'localhost:5000',
    });
    expect(parseImageReference('local/UPPER:1')).toBe(
      'invalid reference format: repository name (local/UPPER) must be lowercase',
    );
  });
  it.each([
    ['nginx:1.27', true, ''],
    ['nginx:9.99', false, 'failed to resolve image: docker.io/library/nginx:9.99: not found'],
    ['ngnix', false, 'pull access denied, repository does not exist or may require authorization'],
    [
      'registry.invalid/x/nosuch:1',
      false,
      'Head "https://registry.invalid/v2/x/nosuch/manifests/1": dial tcp: lookup registry.invalid on 192.0.2.254:53: no such host',
    ],
    ['someone/thing:v2', true, ''],
    ['debian:buster-slim', true, ''],
    ['debian:buster-slmi', false, 'docker.io/library/debian:buster-slmi: not found'],
    ['registry:2', true, ''],
    ['tomcat:9', true, ''],
    ['haproxy:2.8', true, ''],
    ['registry.k8s.io/ingress-nginx/controller:v1.12', true, ''],
  ])('resolves %s: %s', (image, ok, message) => {
    expect(resolve(image)).toMatchObject(ok ? { ok } : { ok, message: expect.stringContaining(message) });
  });
});

describe('commands beside the program', () => {
  const exec =
    (command: readonly string[], stdin = '') =>
    (a: readonly CriResponse[]): WithoutId<CriRequest> => ({
      method: 'ExecSync',
      container: containerId(a),
      command,
      stdin,
      timeoutInSeconds: 0,
    });

  it('run in the container, see its files and leave theirs', () => {
    const { simulator, answers } = story(
      'busybox',
      ['sh', '-c', 'echo one > /tmp/f; sleep 3600'],
      [
        exec(['sh', '-c', 'echo two >> /tmp/f']),
        exec(['cat', '/tmp/f']),
        exec(['cat', '/nosuch']),
        exec(['sh'], 'exit 4'),
      ],
    );
    runUntil(simulator, 60_000_000);
    expect(answers.slice(6)).toMatchObject([
      { stdout: 'one\ntwo\n', exitCode: 0 },
      { stderr: "cat: can't open '/nosuch': No such file or directory\n", exitCode: 1 },
      { exitCode: 4 },
    ]);
  });

  it('tell of a probe once, and again when its answer changes', () => {
    const { simulator, answers, at } = story(
      'busybox',
      ['sh', '-c', 'touch /tmp/healthy; sleep 30; rm -f /tmp/healthy; sleep 600'],
      [
        (a) => ({
          method: 'Probe',
          container: containerId(a),
          target: { by: 'exec', command: ['cat', '/tmp/healthy'] },
          timeoutInSeconds: 1,
          follow: true,
        }),
      ],
    );
    runUntil(simulator, 100_000_000);
    expect(answers.slice(5)).toMatchObject([
      { ok: true, output: '' },
      { ok: false, output: "cat: can't open '/tmp/healthy': No such file or directory\n" },
    ]);
    expect((at[6] as number) - (at[5] as number)).toBeGreaterThan(29_000_000);
  });

  it.each([
    ['nginx:1.27', 80, '/', true, ''],
    ['nginx:1.27', 80, '/healthz', false, 'HTTP probe failed with statuscode: 404'],
    [
      'nginx:1.27',
      81,
      '/',
      false,
      'Get "http://10.244.1.2:81/": dial tcp 10.244.1.2:81: connect: connection refused',
    ],
    ['redis:8', 6379, '/', false, 'Get "http://10.244.1.2:6379/": EOF'],
    ['someone/app:1', 8080, '/ready', true, ''],
  ])('find at %s port %i%s what its program serves there', (image, port, path, ok, output) => {
    const { simulator, answers } = story(
      image,
      [],
      [
        (a) => ({
          method: 'Probe',
          container: containerId(a),
          target: { by: 'http', host: '10.244.1.2', port, path, scheme: 'HTTP' },
          timeoutInSeconds: 1,
          follow: false,
        }),
      ],
    );
    runUntil(simulator, 60_000_000);
    expect(answers[5]).toMatchObject({ ok, output });
  });

  it('cannot attach to a container that has exited', () => {
    const attach = (a: Parameters<typeof containerId>[0]) => ({
      method: 'Attach' as const,
      container: containerId(a),
      stdin: '',
    });
    const { simulator, answers } = story('busybox', ['true'], [exec(['sleep', '1']), attach]);
    runUntil(simulator, 60_000_000);
    expect(answers.at(-1)).toMatchObject({ message: expect.stringContaining('CONTAINER_EXITED') });
  });

  it('end the container when they end its first process', () => {
    const { simulator } = story('nginx', [], [exec(['kill', '1'])]);
    runUntil(simulator, 60_000_000);
    const viewState = createRuntime({ id: 'rt', machine: '', name: 'containerd' }).viewState(
      simulator.states[0] as never,
      simulator.nowUs,
    );
    expect(viewState.detail).toMatchObject({ containers: [{ state: 'Exited' }] });
  });
});

describe('SIGTERM', () => {
  it.each([
    ["trap 'echo bye; exit 3' TERM; while true; do sleep 1; done", 3],
    ["trap 'exit 0' TERM; sleep 3600 & wait", 0],
    ["trap '' TERM; while true; do sleep 1; done", 137],
    ['while true; do sleep 1; done', 137],
  ])('lets a shell do what it trapped: %s ends with %i', (script, exitCode) => {
    const { simulator, answers } = story(
      'busybox',
      ['sh', '-c', script],
      [
        (a) => ({ method: 'StopContainer', container: containerId(a), timeoutInSeconds: 5 }),
        (a) => ({ method: 'ContainerStatus', container: containerId(a) }),
      ],
    );
    runUntil(simulator, 60_000_000);
    expect(answers.at(-1)).toMatchObject({ container: { exitCode } });
  });
});

describe('charts', () => {
  it.each([sandboxChart, containerChart, imageChart])(
    'every state can be reached and every path ends',
    ({ picture }) => {
      const reached = new Set([picture.initial]);
      for (let n = 0; n < 10; n += 1)
        for (const t of picture.transitions) if (reached.has(t.from)) reached.add(t.to);
      expect([...reached].sort()).toEqual(picture.states.map((s) => s.name).sort());
      for (const state of picture.states)
        if (!state.final)
          expect(picture.transitions.some((t) => t.from === state.name && t.to !== state.name)).toBe(true);
    },
  );
});
