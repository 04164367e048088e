import { describe, expect, test } from 'vitest';
import { lazy } from '../../../base/lazy.ts';
import { textsOf } from '../../diagram/testing/frame-problems.ts';
import { loadCatalog } from '../../kit/catalog.ts';
import { translatorFor } from '../../kit/i18n.ts';
import { openStoryHarness } from '../../narration/story/testing/story-harness.ts';
import { drawingFrameOf } from '../../pictures/cluster/layout/form-places.ts';
import { perform } from '../../scene/testing/cases.ts';
import { AREAS, storyProblems } from '../../scene/testing/story-problems.ts';
import { isDrawnStep } from '../../story/stage-step.ts';
import { actionStory } from '../action-story.ts';
import { incidentOf } from './incident.ts';
import { diskSteps } from './node/outage-steps.ts';
import { podsAt, siteOf } from './node/site.ts';
import { faultProblems } from './testing/fault-problems.ts';

await loadCatalog('zh-CN');

const [en, zh] = [translatorFor('en'), translatorFor('zh-CN')];

/** A line, and for each step its name and texts that its picture must have. */
type Row = readonly [line: string, steps: Readonly<Record<string, readonly string[]>>];

const TRAFFIC: readonly Row[] = [
  [
    'stop kube-proxy/node-1',
    { stop: ['stopped'], 'rules-work': ['3 Pods', 'would forward'], 'no-rule': ['new Service', 'no rule'] },
  ],
  ['heal', { start: [], resync: ['list', 'write'] }],
  ['pause kube-proxy/node-1', { pause: [], 'rules-work': [], 'no-rule': [] }],
  ['heal', { resume: [], follows: [] }],
  [
    'cut kernel/node-1 kernel/node-2',
    {
      cut: ['cut'],
      'packet-dropped': ['Pod network', 'would be dropped', 'would arrive'],
      unnoticed: ['cut', 'heartbeat'],
    },
  ],
  ['heal', { link: ['restored'], 'packet-arrives': ['would arrive'] }],
  [
    'pause web',
    { pause: ['paused'], 'pod-fails': ['would time out', 'would succeed'], unseen: ['running', 'Ready'] },
  ],
  ['heal', { resume: [], 'pod-answers': ['would succeed'] }],
  [
    'slow coredns',
    {
      slow: ['Response time'],
      'pod-late': ['would succeed', 'would be late'],
      'probe-passes': ['probe', 'passes'],
    },
  ],
  ['heal', { speed: [], 'pod-answers': [] }],
  [
    'isolate kernel/node-2',
    { 'off-network': ['Pod network'], 'packet-dropped': ['would be dropped', 'would arrive'], unnoticed: [] },
  ],
  ['heal', { reconnect: [], 'packet-arrives': [] }],
  [
    'crash coredns',
    {
      crash: ['restarts: 0'],
      'pod-fails': ['would succeed', 'would be refused'],
      unready: ['crashed', '1 of 2 ready'],
      'pod-restarted': ['restarts: 1'],
    },
  ],
];

const NODES: readonly Row[] = [
  ['restart kubelet/node-2', { restart: ['restarting'], lists: ['Pod list', 'containers', '='] }],
  [
    'cut kubelet/node-2 kube-apiserver',
    {
      cut: ['cut', 'running'],
      silence: ['cut', 'not renewed', 'Ready'],
      unknown: ['cut', '50 s grace period', 'NotReady', 'unreachable'],
      deleted: ['cut', '300 s', 'Terminating', 'running'],
      twice: ['cut', 'new', 'Terminating'],
    },
  ],
  ['heal', { link: ['restored'], removed: ['deleted'], ready: ['Ready'], stayed: ['stays'] }],
  [
    'clock-skew node-1 -300',
    {
      'clock-skew': ['true time'],
      older: ['Lease'],
      'unknown-clock': ['NotReady', 'running'],
      flapped: ['clock −300 s', 'Ready'],
    },
  ],
  [
    'disk-full node-3',
    {
      'disk-full': ['Disk of node-3: 100% used'],
      evicted: ['Evicted'],
      rejected: ['Evicted', 'bind'],
      pressure: ['Ready', 'DiskPressure: True', 'taint: disk-pressure'],
      replaced: ['new'],
    },
  ],
];

const RUNTIME: readonly Row[] = [
  [
    'stop containerd/node-1',
    {
      stop: ['running'],
      'runtime-fails': ['no response', 'heartbeat'],
      'runtime-down': ['taint: not-ready'],
      deleted: ['stop', 'Terminating'],
      twice: ['new'],
    },
  ],
];

const HUNG_RUNTIME: readonly Row[] = [
  [
    'pause containerd/node-1',
    {
      pause: ['paused'],
      'runtime-fails': ['no response', 'heartbeat'],
      'runtime-down': ['taint: not-ready'],
      deleted: ['stop', 'Terminating'],
      twice: ['new'],
    },
  ],
];

describe.each([
  ['traffic', TRAFFIC],
  ['nodes', NODES],
  ['the runtime', RUNTIME],
  ['a hung runtime', HUNG_RUNTIME],
])('faults of %s', (_name, rows) => {
  const cluster = lazy(() => {
    const harness = openStoryHarness(42, 'standard+dns');
    perform(
      harness,
      'kubectl create deployment web --image=nginx:1.27 --replicas=3; kubectl expose deployment web --port=80',
    );
    return harness;
  });

  test.each(rows)('%s', (line, expected) => {
    const [{ trace }, action] = [cluster(), perform(cluster(), line)];
    const steps = actionStory(trace, action, en);
    const pictures = steps.filter(isDrawnStep).map(({ what, draw }) => {
      const [name = '', texts] = [what.code.split('.')[2], textsOf(drawingFrameOf(draw, AREAS.wide, true))];
      return [name, (expected[name] ?? []).filter((text) => texts.includes(text))];
    });
    expect(pictures).toEqual(Object.entries(expected));
    expect(steps.at(-1)?.ending).toBeDefined();
    expect([
      ...storyProblems(steps, en),
      ...faultProblems(trace, action, en),
      ...storyProblems(actionStory(trace, action, zh), zh),
    ]).toEqual([]);
  });
});

test('replacements that are placed before the taint are not said to avoid it', () => {
  const harness = openStoryHarness(42, 'standard');
  perform(harness, 'kubectl create deployment web --image=nginx:1.27 --replicas=1');
  const { trace } = harness;
  const [pod] = podsAt(trace, trace.frontierUs).filter(({ key }) => key.startsWith('pods/default/'));
  const node = pod?.object.spec.nodeName;
  // The scheduler prefers the nodes that are emptier than this one.
  const overrides = { spec: { nodeName: node, priorityClassName: 'system-node-critical' } };
  perform(
    harness,
    `kubectl run big -n kube-system --image=nginx:1.27 --overrides='${JSON.stringify(overrides)}'`,
  );
  const action = perform(harness, `disk-full ${node}`);
  const steps = actionStory(trace, action, en);
  const [replaced, pressure] = ['replaced', 'pressure'].map((name) =>
    steps.find(({ what }) => what.code === `replay.node.${name}.what`),
  );
  expect(replaced?.standUs).toBeLessThan(pressure?.standUs ?? 0);
  expect(replaced && en.say(replaced.why)).toMatch(/picks a node for it/);
  // As if a repair had ended the story before the taint.
  const site = siteOf({ ...incidentOf(trace, action), endUs: replaced?.standUs ?? 0 }, en);
  expect(site && diskSteps(site).at(-1)?.verdict?.text).toBe('The replacement runs on another node.');
});

test('the counts of evicted and replaced Pods include those that were already failing', () => {
  const harness = openStoryHarness(42, 'standard');
  perform(harness, 'kubectl create deployment web --image=nginx:1.27 --replicas=3');
  perform(harness, 'kubectl create deployment broken --image=nginx:nope --replicas=3');
  const steps = actionStory(harness.trace, perform(harness, 'cut kubelet/node-2 kube-apiserver'), en);
  const step = steps.find(({ what }) => what.code === 'replay.node.deleted.what');
  expect(step && en.say(step.what)).toMatch(/^2 application Pods/);
  const texts = steps
    .filter(isDrawnStep)
    .flatMap(({ draw }) => textsOf(drawingFrameOf(draw, AREAS.wide, true)));
  expect(texts.filter((text) => text.startsWith('replaces'))).toEqual(['replaces 2 Pods']);
});

test('an evicted Pod is not drawn as its replacement of the same name', () => {
  const harness = openStoryHarness(42, 'standard');
  const labels = '{app: db}';
  const template = `{metadata: {labels: ${labels}}, spec: {containers: [{name: db, image: "nginx:1.27"}]}}`;
  const spec = `{replicas: 6, podManagementPolicy: Parallel, selector: {matchLabels: ${labels}}, template: ${template}}`;
  perform(
    harness,
    `echo '{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: ${spec}}' | kubectl create -f -`,
  );
  const { trace } = harness;
  const uids = podsAt(trace, trace.frontierUs).map(({ object }) => object.metadata.uid);
  const steps = actionStory(trace, perform(harness, 'disk-full node-1'), en).filter(isDrawnStep);
  const cards = steps
    .filter(({ what }) => what.code === 'replay.node.evicted.what')
    .flatMap(({ draw }) => drawingFrameOf(draw, AREAS.wide, true).items)
    .flatMap(({ id, evidence }) =>
      id.startsWith('record:pods/') && evidence?.kind === 'object' ? evidence : [],
    );
  expect(cards.some(({ isDeleted }) => isDeleted)).toBe(true);
  expect(cards.filter(({ uid }) => !uids.includes(uid))).toEqual([]);
});
