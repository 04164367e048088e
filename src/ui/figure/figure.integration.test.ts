import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { frameProblems, textsOf } from '../diagram/testing/frame-problems.ts';
import { loadCatalog } from '../kit/catalog.ts';
import { translatorFor } from '../kit/i18n.ts';
import { loadDiagnosis } from '../narration/diagnosis-at.ts';
import { openStoryHarness } from '../narration/story/testing/story-harness.ts';
import { actionStory } from '../replay/action-story.ts';
import { type Run, RUN_LIMITS } from '../storage/link/run-link.ts';
import { commandsIn } from '../trace/terminal-commands.ts';
import { animatedSvg } from './animated-svg.ts';
import { figureStepsOf } from './figure.ts';
import { ordersOf, playRun, RunError } from './play-run.ts';
import { sequenceOf } from './sequence.ts';
import { sheetOf } from './sheet.ts';
import { stillSvg } from './still-svg.ts';

await Promise.all([loadDiagnosis(), loadCatalog('zh-CN')]);

const t = translatorFor('en');
const WEB = 'kubectl create deployment web --image=nginx:1.27 --replicas=3';
const CLUSTER = { preset: 'standard+dns', seed: 42 };
const open = () => openStoryHarness(CLUSTER.seed, CLUSTER.preset);

function play(commands: readonly string[], files: Run['files'] = {}) {
  const cluster = open();
  const action = playRun(cluster, { commands, files, ...CLUSTER });
  const { trace } = cluster;
  return {
    ...cluster,
    action,
    typed: commandsIn(trace.logsOf('t1', trace.frontierUs)),
    story: actionStory(trace, action, t),
  };
}

function failureOf(...commands: readonly string[]): string {
  try {
    play(commands);
  } catch (error) {
    if (error instanceof RunError) return [t.say(error.text), ...error.output].join('\n');
  }
  return '';
}

function arrowsOf(...commands: readonly string[]): readonly string[] {
  const { trace, action, story } = play(commands);
  return sequenceOf(trace, action, story, t)
    .filter(({ kind }) => kind !== 'note')
    .map(({ from, to, text }) =>
      `${from} > ${to}: ${text}`.replace(/web-\w+/, 'web-HASH').replace(/node-\d/, 'NODE'),
    );
}

describe('a run', () => {
  test('waits for its setup, interrupts a watch, and keeps changes to its files', () => {
    const { typed } = play(
      [WEB, 'kubectl get pods -w', 'sed -i s/old/new/ a/b.txt', 'kubectl get deploy; cat a/b.txt'],
      { 'a/b.txt': 'old\n' },
    );
    expect(
      typed
        .at(-1)
        ?.output.map(({ text }) => text)
        .join('\n'),
    ).toMatch(/web +3\/3[^]*new/);
  });

  test('names the setup command that fails, or that never ends', () => {
    expect(failureOf('kubectl scale deploy/web --replicas=2', 'ls')).toMatch(
      /^A setup command failed with exit code 1: kubectl scale deploy\/web --replicas=2\n.*not found/s,
    );
    const limit = vi.spyOn(RUN_LIMITS as { minutes: number }, 'minutes', 'get').mockReturnValue(0.25);
    onTestFinished(() => limit.mockRestore());
    expect(failureOf('sleep 700', 'ls')).toBe(
      'The run reached its limit of 0.25 simulated minutes at this command: sleep 700',
    );
  });

  test('stops when its commands add more nodes than the limit', () => {
    const limit = vi.spyOn(RUN_LIMITS as { nodes: number }, 'nodes', 'get').mockReturnValue(4);
    onTestFinished(() => limit.mockRestore());
    const add = (name: string) =>
      `echo '{apiVersion: v1, kind: Node, metadata: {name: ${name}}}' | kubectl apply -f -`;
    expect(failureOf(add('a'), add('b'))).toBe(
      `The run exceeded its limit of 4 nodes at this command: ${add('b')}\nnode/b created`,
    );
  });

  test('has the same steps if the engine computes ahead, as in the page', () => {
    const commands = [WEB, 'kubectl scale deploy/web --replicas=1'];
    const { trace, act, runTo } = open();
    const orders = ordersOf(trace, { commands, files: {}, ...CLUSTER });
    let order = orders.next();
    for (; !order.done; order = orders.next()) {
      if (order.value.action) act(order.value.action, order.value.atUs);
      runTo(order.value.untilUs + 7_000_000);
    }
    const [ahead, exact] = [actionStory(trace, order.value, t), play(commands).story].map((steps) =>
      steps.map(({ standUs, what }) => `${standUs} ${t.say(what)}`),
    );
    expect(ahead).toEqual(exact);
  });
});

describe.each(['en', 'zh-CN'] as const)("a Deployment's figure in %s", (locale) => {
  function figureOf() {
    const [run, own] = [play([WEB]), translatorFor(locale)];
    return { command: WEB, locale, steps: figureStepsOf(run, actionStory(run.trace, run.action, own), own) };
  }
  const figure = figureOf();

  test('has nothing cut off or covered, and ends on the wide Outcome', () => {
    const { canvas } = sheetOf(figure, figure.steps, true);
    const frames = figure.steps.map(({ clip }) => clip.frameOn(canvas));
    expect(frames.flatMap((frame) => frameProblems(frame, canvas))).toEqual([]);
    expect(frames.slice(-1).flatMap(textsOf)).toEqual(
      expect.arrayContaining(['kubectl', 'ReplicaSet', 'node-3']),
    );
  });

  test('is small, and the same for the same run', () => {
    const still = stillSvg(figure, { theme: 'auto' });
    expect(stillSvg(figureOf(), { theme: 'auto' })).toBe(still);
    expect(still.length).toBeLessThan(50_000);
    if (locale === 'en') expect(animatedSvg(figure, { theme: 'auto' }).length).toBeLessThan(400_000);
  });
});

test('a failure is explained once, and has no button', () => {
  const run = play(['kubectl run typo --image=nginx:nope']);
  const svg = stillSvg(
    { command: '', locale: 'en', steps: figureStepsOf(run, run.story, t) },
    { theme: 'light' },
  );
  expect([svg.match(/registry has no tag/g)?.length, svg.includes('>Diagnose<')]).toEqual([1, false]);
});

test('a still of a Deployment and its Service is the Outcome with its nodes, on a sheet for a README', () => {
  const run = play(['helm install web orrery/nginx --set replicaCount=2']);
  const steps = figureStepsOf(run, run.story, t);
  const { size, canvas } = sheetOf({ command: '', locale: 'en', steps }, steps.slice(-1), false);
  expect(size.width).toBeLessThan(1060);
  expect(steps.slice(-1).flatMap(({ clip }) => textsOf(clip.frameOn(canvas)))).toEqual(
    expect.arrayContaining(['Service', 'node-1', 'node-2', 'node-3', 'kubelet']),
  );
  expect(steps.slice(-1).flatMap(({ clip }) => frameProblems(clip.frameOn(canvas), canvas))).toEqual([]);
});

describe('a sequence', () => {
  test('follows a write through every component, and always through kube-apiserver', () => {
    expect(arrowsOf(WEB)).toEqual([
      'kubectl > kube-apiserver: create Deployment web',
      'kube-apiserver > etcd: store',
      'kube-apiserver > kubectl: 201 Created',
      'kube-apiserver > Deployment controller: watch event: Deployment web',
      'Deployment controller > kube-apiserver: create ReplicaSet web-HASH',
      'kube-apiserver > ReplicaSet controller: watch event: ReplicaSet web-HASH',
      'ReplicaSet controller > kube-apiserver: create 3 Pods',
      'kube-apiserver > kube-scheduler: watch event: 3 Pods',
      'kube-scheduler > kube-apiserver: bind 3 Pods',
      'kube-apiserver > kubelet ×3: watch event: 3 Pods',
      'kubelet ×3 > kubelet ×3: start: 3 Pods',
      'kubelet ×3 > kube-apiserver: update the status of 3 Pods',
    ]);
  });

  test('says which Pod a kubelet stops, and which it starts', () => {
    const arrows = arrowsOf(WEB, 'kubectl delete $(kubectl get pods -o name | head -1)');
    const podsIn = (pattern: RegExp) => arrows.flatMap((arrow) => pattern.exec(arrow)?.[1] ?? []);
    expect(podsIn(/: (?:stop|start): Pod (\S+)$/)).toEqual(podsIn(/: (?:delete|create) Pod (\S+)$/));
    expect(podsIn(/: (stop|start): Pod \S+$/)).toEqual(['stop', 'start']);
  });

  test('takes a list from the cache, logs from a kubelet, and a refusal nowhere', () => {
    expect(arrowsOf('kubectl get pods -l app=web')).toEqual([
      'kubectl > kube-apiserver: GET /api/v1/namespaces/default/pods labelSelector=app=web',
      'kube-apiserver > kube-apiserver: read from the watch cache',
      'kube-apiserver > kubectl: 200 OK',
    ]);
    expect(arrowsOf('kubectl run db --image=redis:7', 'kubectl logs db')[1]).toMatch(
      /^kube-apiserver > kubelet \(NODE\)/,
    );
    expect(arrowsOf('kubectl get pods --as=bob').slice(1)).toEqual([
      expect.stringMatching(/^kube-apiserver > kubectl: 403 Forbidden: pods is forbidden/),
    ]);
  });
});
