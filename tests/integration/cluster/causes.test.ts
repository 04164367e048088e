/** The guarantees of `cause`, as listed in src/engine/sim/README.md. */
import { describe, expect, test } from 'vitest';
import { bootedCluster } from '../../../src/engine/world/testing/booted-cluster.ts';
import type { KubeObject } from '../../../src/kube/json/value.ts';
import type { Action } from '../../../src/protocol/action.ts';
import type { HopEvent, PhaseEvent, TraceEvent } from '../../../src/protocol/trace.ts';

const SECOND = 1_000_000;

const isHttp = (event: TraceEvent, role: HopEvent['role']): event is HopEvent =>
  event.kind === 'hop' && event.wire === 'http' && event.role === role;
const isPipeline = (event: TraceEvent): event is PhaseEvent =>
  event.kind === 'phase' && event.chart === 'request-pipeline';
const isApiserver = (part: string) => part.startsWith('kube-apiserver');

function cluster(preset: string, seed: number) {
  const { timeline } = bootedCluster(preset, seed, 5 * SECOND);
  const { trace } = timeline.simulator;
  const start = trace.size;
  const act = (action: Action) => timeline.act(timeline.frontierUs, action);
  const wait = (seconds: number) => timeline.run(timeline.frontierUs + Math.round(seconds * SECOND));
  /** Each line has its own terminal, so lines run at the same time. */
  const type = (line: string, files = {}) => act({ kind: 'kubectl', session: line, line, files });
  const causesOf = (event: TraceEvent): readonly TraceEvent[] => {
    const causes = [];
    for (let one = trace.at(event.cause - 1); one; one = trace.at(one.cause - 1)) causes.push(one);
    return causes;
  };
  const commandOf = (event: TraceEvent): string => {
    const root = causesOf(event).at(-1);
    return String((root?.kind === 'note' && root.params['line']) || '');
  };
  return { trace, act, wait, type, causesOf, commandOf, events: () => trace.events(start) };
}

/** Compares each chain with the request that is known without `cause`. */
function expectOwnRequests({ trace, events, causesOf }: ReturnType<typeof cluster>): void {
  const all = events();
  const checked = { writes: 0, responses: 0, watchEvents: 0 };
  const wrong = { ...checked };
  const check = (kind: keyof typeof checked, event: TraceEvent, request: number) => {
    checked[kind] += 1;
    if (causesOf(event).find((one) => isHttp(one, 'request') && isApiserver(one.to))?.id !== request)
      wrong[kind] += 1;
  };
  const requestByVersion = new Map<number, number>();
  for (const [i, event] of all.entries()) {
    if (isHttp(event, 'answer') && isApiserver(event.from) && event.verb !== 'END')
      check('responses', event, event.exchange);
    if (event.kind !== 'object') continue;
    // A write is followed by a phase that names its request.
    const request = Number(
      all
        .slice(i, i + 5)
        .find(isPipeline)
        ?.subject.slice('req '.length),
    );
    requestByVersion.set(event.resourceVersion, request);
    check('writes', event, request);
  }
  for (const event of all) {
    if (!isHttp(event, 'event') || !['ADDED', 'MODIFIED', 'DELETED'].includes(event.verb)) continue;
    const { object } = trace.payloadOf(event.id) as { object: KubeObject };
    const request = requestByVersion.get(Number(object.metadata.resourceVersion)) ?? 0;
    // A watch that is younger than the request may be sending its initial list.
    if (event.exchange < request) check('watchEvents', event, request);
  }
  expect(wrong, JSON.stringify(checked)).toEqual({ writes: 0, responses: 0, watchEvents: 0 });
  expect(Math.min(...Object.values(checked))).toBeGreaterThan(20);
}

describe('writes, responses and watch events lead to their own request', () => {
  test('in a rollout', () => {
    const run = cluster('ha+dns', 42);
    run.type('kubectl create deployment web --image=nginx:1.26 --replicas=5');
    run.wait(15);
    run.type('kubectl set image deployment/web nginx=nginx:1.27');
    run.wait(20);
    expectOwnRequests(run);
  });

  test.each([2, 3])('with batches, conflicts and a change of the etcd leader (seed %i)', (seed) => {
    const run = cluster('ha', seed);
    const { trace, type, wait, act } = run;
    const leaders = () =>
      trace.events().flatMap((one) => (one.kind === 'phase' && one.to === 'Leader' ? one.part : []));
    type('kubectl create quota pods --hard=pods=20; kubectl create configmap shared');
    type('kubectl create namespace old; kubectl create configmap unused -n old');
    wait(1);
    for (const app of ['web', 'api', 'shop']) {
      type(`kubectl label configmap shared ${app}=yes`);
      type(`kubectl create deployment ${app} --image=nginx --replicas=3`);
    }
    wait(2);
    const leader = leaders().at(-1) as string;
    act({ kind: 'fault', fault: { kind: 'pause', part: leader } });
    for (const app of ['web', 'api', 'shop']) {
      type(`kubectl scale deployment ${app} --replicas=4`);
      wait(0.1);
      type(`kubectl create configmap ${app}`);
      wait(0.1);
    }
    act({ kind: 'fault', fault: { kind: 'crash', part: leader } });
    wait(10);
    type('kubectl delete namespace old');
    wait(7);
    expectOwnRequests(run);

    const hops = run.events().filter((one) => one.kind === 'hop');
    const has = (matches: (hop: HopEvent) => boolean) => hops.some(matches);
    const occurred = {
      batch: has(({ wire, verb }) => wire === 'etcd' && verb === 'events'),
      conflict: has(({ id }) => (trace.payloadOf(id) as { succeeded?: boolean } | null)?.succeeded === false),
      resend: has(({ verb, cause }) => verb === 'Range' && isHttp(trace.eventOf(cause), 'request')),
      lostWrite: has(({ verb }) => verb === '500'),
      deleteCollection: has(({ verb, label }) => verb === 'DELETE' && /old\/configmaps($|\?)/.test(label)),
      quotaCharge: run
        .events()
        .some(
          (one) =>
            one.kind === 'object' &&
            one.key.startsWith('resourcequotas/') &&
            one.manager === 'kube-apiserver',
        ),
      newLeader: leaders().at(-1) !== leader,
    };
    expect(Object.entries(occurred).filter(([, did]) => !did)).toEqual([]);
  });

  test('when they wait for a seat and a webhook', () => {
    const run = cluster('standard', 42);
    run.type('orrery load hook.js', {
      'hook.js': "export const rules = [{ resources: ['pods'] }]; export function validate() {}",
    });
    run.wait(6);
    // This leaves one seat for each of the other levels.
    run.type(
      `kubectl patch prioritylevelconfiguration global-default -p '{"spec":{"limited":{"nominalConcurrencyShares":1000000}}}'`,
    );
    run.wait(1);
    run.type('kubectl create deployment web --image=nginx --replicas=5');
    run.wait(2);
    expectOwnRequests(run);
    const phases = new Set(
      run
        .events()
        .filter(isPipeline)
        .map(({ to }) => to),
    );
    expect(phases).toContain('queued');
    expect(
      run.events().some((one) => isHttp(one, 'request') && !isApiserver(one.to) && isApiserver(one.from)),
    ).toBe(true);
  });
});

test('a lone write leads through the Raft messages that committed it', () => {
  const { type, wait, events, causesOf } = cluster('ha', 2);
  type('kubectl create configmap lone');
  wait(1);
  const write = events().find((one) => one.kind === 'object' && one.key.endsWith('/lone')) as TraceEvent;
  expect(causesOf(write).map((one) => one.kind === 'hop' && one.verb)).toEqual(
    expect.arrayContaining(['MsgApp', 'Txn', 'POST']),
  );
});

test('simultaneous commands for unrelated apps keep their own roots', () => {
  const { type, wait, events, commandOf } = cluster('standard', 42);
  const forEachApp = (line: string, count: number, seconds: number) => {
    for (let i = 0; i < count; i += 1) type(line.replaceAll('APP', `app${i}`));
    wait(seconds);
  };
  // More Deployments than their controller has workers.
  forEachApp('kubectl create deployment APP --image=nginx:1.26 --replicas=2', 7, 12);
  forEachApp('kubectl expose deployment APP --port=80', 2, 1);
  forEachApp('kubectl set image deployment/APP nginx=nginx:1.27', 2, 15);
  forEachApp('kubectl create job APP-job --image=busybox -- sleep 1', 7, 12);
  forEachApp('kubectl delete deployment APP', 7, 5);
  const appIn = (text: string) => /app\d/.exec(text)?.[0];
  const writes = events().flatMap((one) =>
    one.kind === 'object' && appIn(one.key) ? { key: one.key, command: commandOf(one) } : [],
  );
  expect(writes.length).toBeGreaterThan(400);
  const wrong = writes.filter(({ key, command }) => appIn(key) !== appIn(command));
  expect(wrong.slice(0, 5), `${wrong.length} of ${writes.length}`).toEqual([]);
});

test.each(['kubectl apply -f URL', 'curl -s URL | kubectl apply -f -'])(
  '%s is the root of its writes',
  (command) => {
    const { act, wait, events, commandOf } = cluster('standard', 42);
    const url = 'https://raw.githubusercontent.com/example/app/main/a.yaml';
    const line = command.replace('URL', url);
    const text = '{apiVersion: v1, kind: ConfigMap, metadata: {name: fetched}}';
    act({ kind: 'kubectl', session: 't1', line, downloadKey: 1 });
    wait(1);
    act({ kind: 'download', session: 't1', url, result: { status: 200, text } });
    wait(1);
    const writes = events().filter((one) => one.kind === 'object' && one.key.endsWith('/fetched'));
    expect(writes.map(commandOf)).toEqual([line]);
  },
);
