import { describe, expect, test } from 'vitest';
import { lazy } from '../../../base/lazy.ts';
import type { Action } from '../../../protocol/action.ts';
import type { NoteEvent } from '../../../protocol/trace.ts';
import { topologyOf } from '../../cluster-model/components/topology.ts';
import { frameProblems, textsOf } from '../../diagram/testing/frame-problems.ts';
import { drawingOf } from '../../forms/read-form.ts';
import { loadCatalog } from '../../kit/catalog.ts';
import { type Translate, translatorFor } from '../../kit/i18n.ts';
import type { StoryStep } from '../../narration/story-step.ts';
import { openStoryHarness, type StoryHarness } from '../../narration/story/testing/story-harness.ts';
import { drawingFrameOf } from '../../pictures/cluster/layout/form-places.ts';
import { perform } from '../../scene/testing/cases.ts';
import { AREAS, storyProblems } from '../../scene/testing/story-problems.ts';
import { isDrawnStep } from '../../story/stage-step.ts';
import { actionStory } from '../action-story.ts';
import { storyEndOf } from '../story-end.ts';
import { faultProblems } from './testing/fault-problems.ts';

await loadCatalog('zh-CN');

const [en, zh] = [translatorFor('en'), translatorFor('zh-CN')];
const SECOND_IN_US = 1_000_000;

/** A line, the names of its steps, and texts that its pictures must have. */
type Row = readonly [line: string, steps: RegExp, ...texts: readonly string[]];

const STANDARD: readonly Row[] = [
  ['stop kube-scheduler', /^stop schedule.fails running$/, 'stopped', 'Pending'],
  ['kubectl run late --image=nginx:1.27', /./],
  ['heal', /^start (observed )?lease-won late-bind caught-up$/, 'held by', 'late'],
  ['crash etcd-2', /^crash timeout elected quorum failover.end$/, '2 of 3, needs 2'],
  ['stop etcd-1', /^stop no-quorum running$/, 'requests fail', '1 of 3, needs 2', 'vote?', '3 of 3 Ready'],
  ['heal', /^repairs elected rejoined observed lease-won recovered.end$/],
  ['slow kube-proxy/node-1', /./],
  ['pause kube-proxy/node-2', /./],
  ['heal', /^repairs routes.works recovered.end$/],
  ['delay kubectl to kube-apiserver', /^delay store.works slower.end$/, '+200 ms', 'usual'],
  ['cut kubectl kube-apiserver', /^cut client.fails client.end$/, 'cut'],
  ['heal', /recovered.end$/],
  ['cut kube-apiserver etcd-3', /^cut stuck .*endpoint .*detour.end$/, 'connect'],
];

const HIGHLY_AVAILABLE: readonly Row[] = [
  ['crash kube-scheduler/cp-1', /^crash standby absorbed.end$/, 'reads Lease'],
  ['crash kube-scheduler/cp-2', /^crash expiry lease-won failover.end$/, 'not renewed'],
  ['stop kube-apiserver/cp-1', /^stop balanced failover.end$/, 'reconnect', 'Load balancer'],
  ['power-off cp-1', /^power-off .*quorum.* (absorbed|failover|flapped).end$/, 'no power'],
  // With cp-1 off, a commit has to wait for the slow member.
  ['slow etcd-3', /^slow latency slower.end$/, 'Mean time of a write on this path'],
];

function storyOf({ trace, roster }: StoryHarness, action: NoteEvent, t: Translate) {
  const steps = actionStory(trace, action, t);
  const drawOf = (step: StoryStep) =>
    isDrawnStep(step)
      ? step.draw
      : drawingOf({ trace, t, topology: topologyOf(roster, []), sinceUs: step.atUs, us: step.standUs }, step);
  const framesOn = (area: (typeof AREAS)[keyof typeof AREAS]) =>
    steps.flatMap((step) => drawOf(step) ?? []).map((draw) => drawingFrameOf(draw, area, true));
  return {
    names: steps.map(({ what }) => what.code.replace(/^replay\.fault\.|\.what$/g, '')).join(' '),
    texts: framesOn(AREAS.wide).flatMap(textsOf),
    problems: [
      ...storyProblems(steps, t),
      ...framesOn(AREAS.phone).flatMap((frame) => frameProblems(frame, AREAS.phone)),
      ...(action.code === 'root.fault' && t === en ? faultProblems(trace, action, t) : []),
      ...(steps.at(-1)?.ending ? [] : ['it has no ending']),
    ],
  };
}

function check(harness: StoryHarness, action: NoteEvent, steps: RegExp, texts: readonly string[] = []): void {
  const story = storyOf(harness, action, en);
  expect.soft(story.names).toMatch(steps);
  expect.soft(texts.filter((text) => !story.texts.includes(text))).toEqual([]);
  expect([...story.problems, ...storyOf(harness, action, zh).problems]).toEqual([]);
}

const open = (preset: string) =>
  lazy(() => {
    const harness = openStoryHarness(42, preset);
    perform(harness, 'kubectl create deployment web --image=nginx:1.27 --replicas=3');
    return harness;
  });

describe.each([
  ['standard+dns', STANDARD],
  ['ha+standbys', HIGHLY_AVAILABLE],
])('in %s', (preset, rows) => {
  const cluster = open(preset);
  test.each(rows.map(([line, steps, ...texts]) => ({ line, steps, texts })))(
    '$line',
    ({ line, steps, texts }) => {
      check(cluster(), perform(cluster(), line), steps, texts);
    },
  );
});

describe('an action that no line can name', () => {
  const cluster = open('standard+dns');

  function run(action: Action, atUs?: number): NoteEvent {
    const { trace, act, runTo } = cluster();
    act(action, atUs);
    runTo(trace.frontierUs + SECOND_IN_US);
    const note = trace.notes.findLast(({ code }) => /^root\.(?!timer)/.test(code)) as NoteEvent;
    while (trace.frontierUs < storyEndOf(trace, note)) runTo(trace.frontierUs + 2 * SECOND_IN_US);
    return note;
  }

  test.each(['drop-message', 'delay-message', 'duplicate-message'] as const)('%s', (kind) => {
    const hop = cluster().trace.hops.findLast(({ verb }) => verb === 'MsgApp');
    const fault = { kind, hop: hop?.id ?? 0, delayInUs: SECOND_IN_US };
    const action = run({ kind: 'fault', fault }, (hop?.atUs ?? 0) + 1);
    expect(storyOf(cluster(), action, en).names.split(' ')[0]).toBe(kind);
    check(cluster(), action, / quorum recovered.end$/);
  });

  const http = (id: number, method: string, uri: string, body = ''): Action => ({
    kind: 'http',
    request: { id, method, uri, headers: [['content-type', 'application/json']], body },
  });
  const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';
  const traffic = { url: 'http://192.0.2.10:30080/', perSecond: 1, keptConnections: 0, headers: [] };

  test.each<readonly [string, Action, RegExp]>([
    ['a real client’s read', http(1, 'GET', '/api/v1/namespaces/default/pods'), /^replay\.read\./],
    ['a real client’s write', http(2, 'POST', CONFIG_MAPS, '{"metadata":{"name":"a"}}'), /^stage\./],
    ['a real client’s mistake', http(3, 'POST', CONFIG_MAPS, '{"metadata":{"name":"A_"}}'), /^replay\./],
    ['a new machine', { kind: 'add-machine', machine: 'node-4' }, /^added/],
    ['a removed machine', { kind: 'remove-machine', machine: 'node-4' }, /^taken/],
    ['Ctrl-C', { kind: 'interrupt', session: 't1' }, /^unsent$/],
    ['traffic', { kind: 'traffic', traffic }, /traffic|packet/],
  ])('%s', (_name, action, steps) => {
    check(cluster(), run(action), steps);
  });

  test('a change of traffic states the rate that the clients have', () => {
    const action = run({ kind: 'traffic', traffic: { ...traffic, perSecond: 3 } });
    const [first] = actionStory(cluster().trace, action, translatorFor('en'));
    expect(first?.what.params).toEqual({ n: 3 });
  });
});
