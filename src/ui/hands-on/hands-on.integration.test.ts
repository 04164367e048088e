/** The gestures' commands in a real cluster, and the pictures of a Pod's fit. */
import { expect, test } from 'vitest';
import type { KubeObject } from '../../kube/json/value.ts';
import type { Node } from '../../kube/types/node.ts';
import type { Pod } from '../../kube/types/pod.ts';
import { explainPod } from '../../scheduling/explain.ts';
import type { Remedy } from '../../scheduling/explanation.ts';
import { ZONE } from '../../scheduling/framework/node-info.ts';
import { findRemedies } from '../../scheduling/remedies/search.ts';
import type { Frame } from '../diagram/frame.ts';
import { frameProblems, textsOf } from '../diagram/testing/frame-problems.ts';
import { translatorFor } from '../kit/i18n.ts';
import { openStoryHarness } from '../narration/story/testing/story-harness.ts';
import type { Gesture } from '../session/state.ts';
import { clientsAt } from '../trace/traffic/responses.ts';
import { schedulingClusterAt } from '../widgets/scheduling/cluster-at.ts';
import { topologyOf } from '../cluster-model/components/topology.ts';
import { clusterReader } from '../pictures/cluster/pose/cluster-reader.ts';
import { DEFAULT_VIEWING } from '../pictures/cluster/pose/moment.ts';
import { clusterProblems, drawCluster } from '../scene/testing/cluster-frames.ts';
import { imageOf } from '../story/poses/fields.ts';
import { marksOf } from '../story/poses/marks.ts';
import { podStateOf } from '../story/poses/nodes.ts';
import { commandGesture } from './controls/gesture-button.tsx';
import { blockingClaimOf } from './fit/claim.ts';
import { fitFrameOf } from './fit/fit-frame.ts';
import { blockingSpreadOf, fitPoseOf } from './fit/fit-pose.ts';
import { pendingHeadline } from './fit/headlines.ts';
import { appGesturesAt } from './menus/app-gestures.ts';
import { brokenImage, nextImage } from './submit/images.ts';
import { drainGestureAt, markGesture, removalsOf } from './menus/node-gestures.ts';
import { isWaiting } from '../canvas/input/open-menu.ts';
import { revisionsAt } from './menus/revisions.ts';
import { bindingGesture } from './pending/binding.tsx';
import { remedyGesture } from './pending/remedies.tsx';
import { DEFAULT_DRAFT, HOSTNAME_LABEL, type WorkloadDraft, draftPodOf, manifestOf } from './submit/draft.ts';

const t = translatorFor('en');
const AREAS = [
  { width: 700, height: 470 },
  { width: 340, height: 480 },
];

function openCluster(preset = 'standard') {
  const { trace, roster, act, runTo } = openStoryHarness(42, preset);
  const run = (gesture: Gesture | undefined) => {
    act((gesture as Gesture).action);
    runTo(trace.frontierUs + 6_000_000);
    expect(
      trace
        .logsOf('t1', trace.frontierUs)
        .filter(({ stream, text }) => stream === 'stderr' && /^error/i.test(text)),
    ).toEqual([]);
  };
  const objectsOf = (prefix: string) =>
    trace.objectsAt(trace.frontierUs, prefix).map(({ object }) => object as KubeObject);
  const submit = (name: string, change: Partial<WorkloadDraft>) =>
    run(
      commandGesture(
        'kubectl apply -f app.yaml',
        {},
        { 'app.yaml': manifestOf({ ...DEFAULT_DRAFT, ...change }, name) },
      ),
    );
  const podsOf = (app: string) => objectsOf(`pods/default/${app}`).map((pod) => pod as Pod);
  /** Checks its frames too. A row that is too high scrolls. */
  const textsFor = (pod: Pod) => {
    const explanation = explainPod(schedulingClusterAt(trace, trace.frontierUs), pod);
    const frames = [t, translatorFor('zh-CN')].flatMap((translate) =>
      AREAS.map((area) => {
        const frame = fitFrameOf(
          fitPoseOf(explanation, {
            t: translate,
            trace,
            colour: 'red',
            spreadBy: blockingSpreadOf(explanation),
            claim: blockingClaimOf(explanation)?.claim,
          }),
          area,
        );
        expect(
          frameProblems(frame, { ...area, height: area.width < 400 ? frame.size.height : area.height }),
        ).toEqual([]);
        return frame;
      }),
    );
    return textsOf(frames[0] as Frame);
  };
  return {
    trace,
    roster,
    run,
    submit,
    objectsOf,
    podsOf,
    textsFor,
    nodes: () => objectsOf('nodes/') as [Node, Node, Node],
  };
}

test('every obstacle of every node is drawn, and the matching constraints remove them', () => {
  const { trace, roster, run, submit, podsOf, textsFor, nodes } = openCluster();
  run(markGesture(nodes()[2], 'gpu', 'NoSchedule'));
  run(markGesture(nodes()[2], 'disk=hdd'));
  run(markGesture(nodes()[2], 'disk=ssd'));
  submit('db', { kind: 'Deployment', milliCpu: 1500, spread: HOSTNAME_LABEL });
  expect(textsFor(podsOf('db').find(isWaiting) as Pod)).toEqual(
    expect.arrayContaining(['Fewest 0', 'Limit 1', 'Over the limit', 'Untolerated taint']),
  );

  run(commandGesture('kubectl cordon node-1'));
  const picky = { milliCpu: 3000, selector: 'disk=ssd', antiAffinity: 'db' };
  const [cpu, label, apart] = ['Insufficient cpu', 'Label missing', 'Anti-affinity'];
  const verdicts = ['Cordoned', 'Cordoned', label, cpu, apart, label, cpu, apart, 'Untolerated taint'];
  expect(
    textsFor(draftPodOf({ ...DEFAULT_DRAFT, ...picky }, 'web')).filter((one) => verdicts.includes(one)),
  ).toEqual(verdicts);
  expect(
    textsFor(draftPodOf({ ...DEFAULT_DRAFT, milliCpu: 3000, priority: 'high-priority' }, 'web')),
  ).toContain('Preempts db');
  submit('web', { ...picky, kind: 'Job', toleration: 'gpu', priority: 'high-priority' });
  expect(podsOf('web')).toMatchObject([{ spec: { nodeName: 'node-3', priority: 1000 } }]);

  const topology = topologyOf(roster, []);
  for (const [controls, width] of [
    ['slots', 1280],
    ['bar', 700],
  ] as const) {
    const drawn = drawCluster(
      clusterReader(trace, topology, t)(trace.frontierUs, { ...DEFAULT_VIEWING, controls }),
      topology,
      { width, height: 460 },
    );
    expect(clusterProblems(drawn)).toEqual([]);
    expect(drawn.frame.items.flatMap(({ paint }) => (paint?.kind === 'barrier' ? paint.shape : []))).toEqual([
      'rope',
      'fence',
    ]);
  }

  for (const [, gesture] of removalsOf(nodes()[2])) run(gesture);
  expect(marksOf(nodes()[2], t)).toEqual([]);
  expect(markGesture(nodes()[2], 'a; reboot')).toBeUndefined();
});

test('the picture and its headline are about the obstacle that decides', () => {
  const { trace, run, submit, podsOf, textsFor } = openCluster();
  const headlineOf = (pod: Pod) =>
    t.say(pendingHeadline(explainPod(schedulingClusterAt(trace, trace.frontierUs), pod), t));
  submit('db', { kind: 'Deployment', memoryInMi: 5120 });
  submit('search', { memoryInMi: 4096 });
  const [search] = podsOf('search') as [Pod];
  expect(headlineOf(search)).toBe('`search` is Pending: no node has 4 GiB of memory free.');
  expect(textsFor(search).filter((one) => one.endsWith('of memory free'))).toHaveLength(3);

  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'archive' } }];
  const overrides = JSON.stringify({ spec: { volumes } });
  run(commandGesture(`kubectl run backup --image=nginx --overrides='${overrides}'`));
  const [backup] = podsOf('backup') as [Pod];
  expect(headlineOf(backup)).toBe('`backup` is Pending: it cannot use its claim `archive`.');
  expect(textsFor(backup).filter((one) => one === 'archive')).toHaveLength(1);
  const [remedy] = findRemedies(schedulingClusterAt(trace, trace.frontierUs), backup) as [Remedy];
  run(remedyGesture(remedy, t));
  expect(remedy.after.best).toContain(podsOf('backup')[0]?.spec.nodeName);
});

test('a Binding is drawn from kubectl to the kubelet that rejects it', () => {
  const { trace, run, submit, podsOf } = openCluster();
  submit('web', { milliCpu: 5000 });
  const explanation = explainPod(schedulingClusterAt(trace, trace.frontierUs), podsOf('web')[0] as Pod);
  run(bindingGesture(explanation.pod, 'node-3'));
  for (const translate of [t, translatorFor('zh-CN')]) {
    const area = { width: 1200, height: 410 };
    const options = { t: translate, trace, colour: 'red', isOwnChoice: true, bound: podsOf('web')[0] };
    const frame = fitFrameOf(fitPoseOf(explanation, options), area);
    expect(frameProblems(frame, area)).toEqual([]);
    expect(textsOf(frame)).toEqual(expect.arrayContaining(['Binding', 'POST', 'nodeName', 'OutOfcpu']));
  }
});

test('the scene names the zones, and every app that waits', () => {
  const { trace, roster, run, submit } = openCluster();
  run(
    commandGesture(`kubectl label node node-1 node-2 ${ZONE}=east; kubectl label node node-3 ${ZONE}=west`),
  );
  for (const name of ['web', 'db', 'api']) submit(name, { milliCpu: 5000 });
  const topology = topologyOf(roster, []);
  const pose = clusterReader(trace, topology, t)(trace.frontierUs, { ...DEFAULT_VIEWING, controls: 'slots' });
  const drawn = drawCluster(pose, topology, { width: 1280, height: 470 });
  expect(clusterProblems(drawn)).toEqual([]);
  expect(textsOf(drawn.frame).filter((one) => /east|west/.test(one))).toEqual(['east', 'west']);
  expect(drawn.frame.items.filter(({ id, target }) => id.startsWith('queued:') && target)).toHaveLength(3);
});

test('many nodes are grouped by their obstacles', () => {
  const { run, textsFor } = openCluster('nodes-8');
  run(commandGesture('kubectl cordon node-1 node-5 node-6'));
  expect(
    textsFor(draftPodOf({ ...DEFAULT_DRAFT, milliCpu: 9000 }, 'web')).filter((one) => one.endsWith(' nodes')),
  ).toEqual(['5 nodes', '3 nodes']);
});

test('an app in any namespace is updated, exposed, sent traffic and drained', () => {
  const { trace, run, submit, objectsOf, podsOf } = openCluster();
  run(commandGesture('kubectl create ns shop; kubectl create deployment web -n shop --image=nginx'));
  const gestures = () =>
    appGesturesAt(trace, trace.frontierUs, objectsOf('deployments.apps/shop/')[0] as KubeObject, t);
  const images = () =>
    objectsOf('pods/shop/')
      .map((pod) => `${imageOf(pod)} ${podStateOf(pod as Pod)}`)
      .sort();
  for (const action of ['newVersion', 'expose', 'brokenVersion'] as const) run(gestures()[action]);
  expect(images()).toEqual(['nginx:1.27 ready', 'nginx:1.27-broken failing']);
  expect(revisionsAt(trace, trace.frontierUs, objectsOf('deployments.apps/shop/')[0] as KubeObject)).toEqual([
    { number: 2, states: ['ready'] },
    { number: 3, states: ['failing'] },
  ]);
  for (const action of ['rollBack', 'sendTraffic', 'stopTraffic'] as const) run(gestures()[action]);
  expect(images()).toEqual(['nginx:1.27 ready']);
  expect(clientsAt(trace, trace.frontierUs)?.recent).toContain('200');

  submit('bare', {});
  run(drainGestureAt(trace, trace.frontierUs, podsOf('bare')[0]?.spec.nodeName ?? '', t));
  expect(podsOf('bare')).toEqual([]);
});

test.each([
  ['nginx:1.27-alpine', 'nginx:1.28-alpine', 'nginx:1.27-alpine-broken'],
  ['nginx:1.27-broken', 'nginx:1.28', 'nginx:1.27-broken'],
  ['acme/api:v2.0.9', 'acme/api:v2.0.10', 'registry.invalid/acme/api:v2.0.9'],
  ['acme/api', undefined, 'registry.invalid/acme/api:latest'],
])('the versions after %s', (image, next, broken) => {
  expect([nextImage(image), brokenImage(image)]).toEqual([next, broken]);
});
