import { describe, expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../../src/base/hashing/random-stream.ts';
import type { Action } from '../../../src/protocol/action.ts';
import type { Decision } from '../../../src/protocol/view-state.ts';
import type { Update } from '../../../src/protocol/update.ts';
import { loadCatalog } from '../../../src/ui/kit/catalog.ts';
import { translatorFor } from '../../../src/ui/kit/i18n.ts';
import type { DecisionCheck } from '../../../src/ui/narration/decision/checks.ts';
import { schedulingCyclesOf } from '../../../src/ui/narration/decision/cycles.ts';
import { decisionStorySteps } from '../../../src/ui/narration/decision-story-steps.ts';
import { memoryJournal } from '../../../src/ui/storage/journal.ts';
import { Session } from '../../../src/ui/session/session.ts';
import {
  showDecisionBranch,
  decisionBranchesOf,
  tryWhatIf,
  type WhatIf,
  whatIfOf,
} from '../../../src/ui/session/what-if.ts';
import { cachedHost } from '../../../src/host/testing/cached-host.ts';

await loadCatalog('zh-CN');
const WEB = 'pods/default/web';

/** The page's session over the engine, in one thread, standing after `acts`. */
async function lived(acts: readonly Action[], preset = 'standard', seed = 3): Promise<Session> {
  let listen: (update: Update) => void = () => undefined;
  const host = cachedHost((update) => listen(structuredClone(update)));
  const session = new Session({
    port: {
      post: (command) => queueMicrotask(() => host.handle(command)),
      onUpdate: (fn) => {
        listen = fn;
      },
      respawn: () => undefined,
    },
    frames: { nowInMs: () => 0, request: () => () => undefined },
    journal: memoryJournal(),
    seed,
    preset,
    settings: { reducedMotion: true },
  });
  await session.start();
  await session.waitForFrontier(12_000_000);
  for (const action of acts) {
    await session.act(action);
    await session.waitForFrontier(session.playhead.us + 1_000_000);
    session.playhead.seek(session.playhead.us + 1_000_000);
  }
  return session;
}

const kubectl = (line: string, files?: Readonly<Record<string, string>>): Action => ({
  kind: 'kubectl',
  session: 't1',
  line,
  ...(files === undefined ? {} : { files }),
});

const podFile = (name: string, spec: object): Action =>
  kubectl(`kubectl apply -f ${name}.yaml`, {
    [`${name}.yaml`]: JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec }),
  });

const asking = (cpu: string): object => ({
  containers: [{ name: 'c', image: 'nginx:1.27', resources: { requests: { cpu, memory: '1Gi' } } }],
});

const decisionOf = (session: Session, pod = WEB): Decision =>
  schedulingCyclesOf(session.trace, pod).at(-1)?.decision as Decision;

/** Every check of the decision by its own name, as the engine's table has it: what the steps must tell, no more and no less. */
function tableOf({ nodes }: Decision, kind: 'filters' | 'scores'): readonly string[] {
  return nodes.flatMap((node) => node[kind].map(({ plugin }) => `${node.name} ${plugin}`)).sort();
}

const told = (checks: readonly DecisionCheck[], kind: DecisionCheck['kind']): readonly string[] =>
  checks.flatMap((check) => (check.kind === kind ? [`${check.node} ${check.plugin}`] : [])).sort();

describe('a decision told from inside', () => {
  test('has a step for each node at each filter and each score, and goes on to the binding', async () => {
    const session = await lived([kubectl('kubectl run web --image=nginx:1.27')]);
    const [cycle] = schedulingCyclesOf(session.trace, WEB);
    const { checks, decision } = cycle as NonNullable<typeof cycle>;
    expect(told(checks, 'filter')).toEqual(tableOf(decision, 'filters'));
    expect(told(checks, 'score')).toEqual(tableOf(decision, 'scores'));
    expect(checks.map(({ kind }) => kind).filter((kind) => kind !== 'filter' && kind !== 'score')).toEqual([
      'ask',
      'skip',
      'left',
      'normalize',
      'weigh',
      'sum',
      'lot',
      'winner',
      'bind',
      'bound',
    ]);
  });

  test('is walked forth and back by steps, over the same instants', async () => {
    const session = await lived([kubectl('kubectl run web --image=nginx:1.27')]);
    session.set({ inside: WEB });
    const stands = decisionStorySteps(session.trace, WEB).map(({ standUs }) => standUs);
    session.playhead.seek(stands[0] ?? 0);
    const forth = stands.map(() => {
      const { us } = session.playhead;
      session.playhead.step(1, 'storyStep');
      return us;
    });
    expect(forth).toEqual(stands);
    session.playhead.seek(stands.at(-1) ?? 0);
    const back = stands.map(() => {
      const { us } = session.playhead;
      session.playhead.step(-1, 'storyStep');
      return us;
    });
    expect(back).toEqual([...stands].reverse());
  });

  test('of a Pod that fits nowhere ends with the sentence of its Event', async () => {
    const session = await lived([podFile('web', asking('5'))]);
    const storySteps = decisionStorySteps(session.trace, WEB);
    const t = translatorFor('en');
    expect(storySteps.map(({ what }) => what.code)).not.toContain('decision.left.what');
    expect(storySteps.slice(-3).map(({ what }) => t.say(what))).toEqual([
      'node-3 is out: 4 CPUs free, web requests 5.',
      'No node can run web.',
      'web waits. 0/3 nodes are available: 3 Insufficient cpu.',
    ]);
    expect(storySteps.at(-1)?.ending).toBe('waits');
  });

  test('that makes room tells who has to leave, and ends with the Pod in that room', async () => {
    const many = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'low' } };
    const selector = { matchLabels: { app: 'low' } };
    const template = {
      metadata: { labels: { app: 'low' } },
      spec: { ...asking('3'), terminationGracePeriodSeconds: 0 },
    };
    const low = JSON.stringify({ ...many, spec: { replicas: 3, selector, template } });
    const session = await lived([
      kubectl('kubectl apply -f low.yaml', { 'low.yaml': low }),
      podFile('web', { ...asking('2'), priorityClassName: 'system-cluster-critical' }),
    ]);
    const t = translatorFor('en');
    const storySteps = decisionStorySteps(session.trace, WEB).map(({ what }) => t.say(what));
    const first = storySteps.slice(
      storySteps.indexOf('No node can run web.'),
      storySteps.indexOf('Which node will web get?', 1),
    );
    expect(first.map((text) => text.replace(/low-\S+?(?=\.$)/, 'low'))).toEqual([
      'No node can run web.',
      'node-1 would have room without one Pod: low.',
      'node-2 would have room without one Pod: low.',
      'node-3 would have room without one Pod: low.',
      expect.stringMatching(/^One Pod is preempted on node-\d for web: low\.$/),
      expect.stringMatching(/^web is nominated for node-\d\.$/),
    ]);
    expect(storySteps.at(-1)).toMatch(/^web is bound to node-\d\.$/);
  });

  test('with many nodes takes a filter at a step', async () => {
    const session = await lived([podFile('web', asking('2'))], 'nodes-50');
    const [cycle] = schedulingCyclesOf(session.trace, WEB);
    expect(told(cycle?.checks ?? [], 'filter')).toEqual([
      ' NodeName',
      ' NodeResourcesFit',
      ' NodeUnschedulable',
      ' TaintToleration',
    ]);
  });
});

/** Changes of the nodes, and Pods that differ in all that the profile looks at. */
function anyRound(roll: WordStream, round: number): readonly Action[] {
  const chance = (share: number) => roll.next() < share;
  const upTo = (n: number) => 1 + Math.floor(roll.next() * n);
  const node = `node-${upTo(3)}`;
  const effect = chance(0.5) ? 'PreferNoSchedule' : 'NoSchedule';
  const pods = Array.from({ length: 12 }, (_, i) => {
    const ports = chance(0.3) ? [{ containerPort: 80, hostPort: 80 }] : [];
    const requests = chance(0.7) ? { cpu: `${upTo(30)}00m` } : {};
    const selector = chance(0.2) ? { nodeSelector: { 'kubernetes.io/hostname': 'node-2' } } : {};
    const labelSelector = { matchLabels: { app: `a-${upTo(2)}` } };
    const topologyKey = 'kubernetes.io/hostname';
    const whenUnsatisfiable = chance(0.5) ? 'DoNotSchedule' : 'ScheduleAnyway';
    const spread = {
      topologySpreadConstraints: [{ maxSkew: 1, topologyKey, whenUnsatisfiable, labelSelector }],
    };
    const term = { requiredDuringSchedulingIgnoredDuringExecution: [{ labelSelector, topologyKey }] };
    const volumes = [{ name: 'v', persistentVolumeClaim: { claimName: 'nowhere' } }];
    const spec = {
      ...selector,
      ...(chance(0.3) ? spread : {}),
      ...(chance(0.3) ? { affinity: { [chance(0.5) ? 'podAffinity' : 'podAntiAffinity']: term } } : {}),
      ...(chance(0.2) ? { priorityClassName: 'system-cluster-critical' } : {}),
      ...(chance(0.1) ? { volumes } : {}),
      containers: [{ name: 'c', image: 'nginx', ports, resources: { requests } }],
    };
    const metadata = { name: `any-${round}-${i}`, labels: { app: `a-${upTo(2)}` } };
    return { apiVersion: 'v1', kind: 'Pod', metadata, spec };
  });
  return [
    kubectl(chance(0.5) ? `kubectl cordon ${node}` : `kubectl uncordon ${node}`),
    kubectl(`kubectl taint nodes node-${upTo(3)} a=b:${effect} --overwrite`),
    kubectl('kubectl apply -f any.yaml', {
      'any.yaml': JSON.stringify({ apiVersion: 'v1', kind: 'List', items: pods }),
    }),
  ];
}

test('whatever nodes and Pods: every check has an instant of its own, in order, and a sentence in both languages', async () => {
  const roll = new WordStream(new Int32Array(streamSeed(7, 'decisions')), 0);
  const session = await lived([0, 1, 2].flatMap((round) => anyRound(roll, round)));
  const ends = new Set<string>();
  for (const { key } of session.trace.objectsAt(session.trace.frontierUs, 'pods/default/any-')) {
    for (const { checks, decision } of schedulingCyclesOf(session.trace, key)) {
      expect(told(checks, 'filter')).toEqual(tableOf(decision, 'filters'));
      expect(told(checks, 'score')).toEqual(tableOf(decision, 'scores'));
    }
    const storySteps = decisionStorySteps(session.trace, key);
    storySteps.forEach((storyStep, i) => {
      expect(Number.isInteger(storyStep.atUs)).toBe(true);
      expect(storyStep.standUs).toBeGreaterThanOrEqual(storyStep.atUs);
      expect(storyStep.atUs).toBeGreaterThan(storySteps[i - 1]?.standUs ?? 0);
      for (const locale of ['en', 'zh-CN'] as const)
        for (const text of [storyStep.what, storyStep.why])
          expect(translatorFor(locale).say(text)).not.toMatch(/decision\.|[{}]/);
    });
    ends.add(storySteps.at(-1)?.what.code ?? '');
  }
  expect([...ends].sort()).toEqual(['decision.bound.what', 'decision.waits.what']);
});

describe('what if', () => {
  test('a node is full, tainted or off: the decision is made again beside the first, and one can go back', async () => {
    const session = await lived([podFile('web', asking('2'))]);
    const first = decisionOf(session);
    const tryOn = async (change: WhatIf): Promise<Decision> => {
      expect(await tryWhatIf(session, WEB, change, change.kind)).toBeNull();
      const [begin] = schedulingCyclesOf(session.trace, WEB)[0]?.checks ?? [];
      expect([session.state.inside, session.playhead.us]).toEqual([WEB, begin?.atUs]);
      return decisionOf(session);
    };
    const back = async (): Promise<void> => {
      const winner = (): DecisionCheck | undefined =>
        schedulingCyclesOf(session.trace, WEB)[0]?.checks.find(({ kind }) => kind === 'winner');
      await showDecisionBranch(session, 'main', WEB, winner());
      expect([session.state.branch, session.playhead.us]).toEqual(['main', winner()?.atUs]);
      expect(decisionOf(session)).toEqual(first);
    };

    const full = await tryOn({ kind: 'full', node: 'node-1' });
    expect(full.nodes.find(({ name }) => name === 'node-1')).toMatchObject({ freeMilliCpu: 0, scores: [] });
    await back();

    const tainted = await tryOn({ kind: 'tainted', node: 'node-2' });
    expect(tainted.nodes.find(({ name }) => name === 'node-2')?.filters.at(-1)).toMatchObject({
      plugin: 'TaintToleration',
      fits: false,
      taint: 'what-if=tainted:NoSchedule',
    });
    await back();

    // The scheduler does not know yet that the node is off.
    const off = await tryOn({ kind: 'off', node: 'node-3' });
    expect(off.nodes.every(({ filters }) => filters.every(({ fits }) => fits))).toBe(true);
    expect(session.trace.faultsAt(session.playhead.us).map(({ fault }) => fault)).toEqual([
      { kind: 'crash', part: 'containerd/node-3' },
      { kind: 'crash', part: 'kubelet/node-3' },
    ]);

    const tellings = decisionBranchesOf(session.state.branches, session.state.branch);
    expect(tellings.map((branch) => [branch.name, whatIfOf(branch)?.node])).toEqual([
      ['main', undefined],
      ['full', 'node-1'],
      ['tainted', 'node-2'],
      ['off', 'node-3'],
    ]);
  });

  test('holds for a Pod that a controller made, whatever its name is there', async () => {
    const session = await lived([kubectl('kubectl create deployment shop --image=nginx:1.27 --replicas=3')]);
    const pods = session.trace.objectsAt(session.trace.frontierUs, 'pods/default/shop-');
    const third = pods[2]?.key ?? '';
    expect(await tryWhatIf(session, third, { kind: 'tainted', node: 'node-1' }, 'tried')).toBeNull();
    expect(session.state.inside).toMatch(/^pods\/default\/shop-/);
    expect(decisionOf(session, session.state.inside ?? '').tied).not.toContain('node-1');
  });
});
