/** Random clusters: nothing overlaps, every Pod is drawn once, and the cards keep their places. */
import { expect, test } from 'vitest';
import { streamSeed, WordStream } from '../../../../base/hashing/random-stream.ts';
import { testSize } from '../../../../base/testing/test-size.ts';
import { partOfProgram, PROGRAMS_MAX } from '../../../../protocol/external-program.ts';
import type { PartKind } from '../../../../protocol/ids.ts';
import type { RosterEntry } from '../../../../protocol/update.ts';
import { inflate, overlaps, type Rect, type Size } from '../../../diagram/geometry.ts';
import { textsOf } from '../../../diagram/testing/frame-problems.ts';
import { translatorFor } from '../../../kit/i18n.ts';
import { TraceWindow } from '../../../trace/trace-window.ts';
import { offsetsOf, withMove } from '../../../canvas/input/card-moves.ts';
import { podView } from '../../../cluster-model/pods/pod-view.ts';
import { APISERVER, topologyOf } from '../../../cluster-model/components/topology.ts';
import type { NamedPod } from '../../../shapes/poses/cluster-pose.ts';
import { clusterReader } from '../pose/cluster-reader.ts';
import { DEFAULT_VIEWING } from '../pose/moment.ts';
import { namedPodOf } from '../pose/pods.ts';
import { clusterProblems, drawCluster } from '../../../scene/testing/cluster-frames.ts';
import { AREAS } from '../../../scene/testing/story-problems.ts';
import { clusterFrameOf } from './cluster-layout.ts';

const SEEDS = Array.from({ length: testSize('CLUSTER_SCENE_SEEDS', 40, 1_000) }, (_, i) => i + 1);
const APPS = ['x', 'db', 'frontend', 'recommendation-service-canary', 'cache', 'api', 'worker', 'search'];
const COMPONENTS = [
  'kubectl',
  'browser',
  'etcd',
  'kube-apiserver',
  'kube-scheduler',
  'kube-controller-manager',
] as const;
const t = translatorFor('en');

const entry = (kind: PartKind, machine = ''): RosterEntry => ({
  id: machine ? `${kind}/${machine}` : kind,
  kind,
  title: kind,
  machine,
});

function clusterOf(nodeCount: number, programCount = 0) {
  const topology = topologyOf(
    [
      ...COMPONENTS.map((kind) => entry(kind)),
      ...Array.from({ length: programCount }, (_, i) => ({
        ...entry('external-program'),
        id: partOfProgram(`p${i}`),
      })),
      ...Array.from({ length: nodeCount }, (_, i) => entry('kubelet', `node-${i + 1}`)),
    ],
    [],
  );
  const empty = clusterReader(new TraceWindow(), topology, t)(0, DEFAULT_VIEWING);
  return (area: Size, pods: readonly NamedPod[] = []) =>
    drawCluster(
      {
        ...empty,
        etcd: { ...empty.etcd, note: undefined, replicas: [] },
        nodes: empty.nodes.map((node, i) => ({ ...node, notes: [], pods: i === 0 ? pods : [] })),
      },
      topology,
      area,
    );
}

function pickerOf(seed: number) {
  const random = new WordStream(new Int32Array(streamSeed(seed, 'cluster-scene')), 0);
  return <T>(options: readonly T[]): T => options[Math.floor(random.next() * options.length)] as T;
}

function podOf(app: string, index: number, isBroken: boolean): NamedPod {
  const name = `${app}-${String(index).padStart(5, 'b')}`;
  const view = podView(
    `pods/default/${name}`,
    { metadata: { name }, spec: { containers: [] } },
    undefined,
    true,
  );
  const state = isBroken
    ? ({ status: 'warning', word: 'CrashLoopBackOff' } as const)
    : ({ status: 'ready', word: 'Running' } as const);
  return namedPodOf(
    t,
    { ...view, ...state, owner: `DaemonSet/${app}`, app: { id: app, namespace: 'default', name: app } },
    'blue',
    false,
  );
}

const overlapping = (boxes: readonly Rect[]): readonly Rect[] =>
  boxes.filter((box, i) => boxes.slice(0, i).some((other) => overlaps(inflate(box, -0.01), other)));

test('on a low canvas, kubectl is below the zoom buttons', () => {
  const canvas = { width: 1366, height: 400, corner: { width: 246, height: 72 }, hasButtons: true };
  const buttons = { x: 16, y: 82, width: 144, height: 46 };
  const { cards } = clusterOf(3)(canvas).routes;
  expect([...cards.keys()]).toContain('kubectl');
  expect([...cards.values()].filter((card) => overlaps(card, buttons))).toEqual([]);
});

test.each(SEEDS)('cards do not overlap, also with the offsets of an old link (seed %i)', (seed) => {
  const pick = pickerOf(seed);
  const { pose, placed, routes } = clusterOf(pick([0, 1, 2, 3, 3, 6, 13, 100]))(pick(Object.values(AREAS)));
  const distances = [-400, -160, 0, 80, 320];
  const moves = Object.fromEntries(
    ['story etcd', 'parts kubectl', 'wire machine/node-1'].map((key) => [
      key,
      [pick(distances), pick(distances)] as const,
    ]),
  );
  const moved = clusterFrameOf(
    pose,
    placed,
    routes.topology,
    offsetsOf({ cards: routes.cards, nodesFrame: null }, moves),
  ).routes;
  expect(overlapping([...moved.cards.values()])).toEqual([]);
  expect([...moved.cards.keys()].filter((card) => moved.linkOf(card) === undefined)).toEqual([APISERVER]);
});

test.each(SEEDS)(
  'each Pod is drawn and moves no card, and a failing one can be selected (seed %i)',
  (seed) => {
    const pick = pickerOf(seed);
    const [draw, area] = [clusterOf(pick([1, 3, 3, 6, 13, 100])), pick(Object.values(AREAS))];
    const pods = Array.from({ length: pick([1, 2, 5, 9, 30, 110]) }, (_, i) => podOf(pick(APPS), i, i === 0));
    const drawn = draw(area, pods);
    expect(clusterProblems(drawn)).toEqual([]);
    for (const [card, box] of draw(area).routes.cards)
      expect(drawn.routes.cards.get(card)?.y).toBeCloseTo(box.y);
    const counts = drawn.frame.items.map(({ paint, target }) =>
      paint?.kind === 'dots' ? paint.colours.length : target?.kind === 'pod' ? (target.keys?.length ?? 0) : 0,
    );
    expect(counts.reduce((sum, count) => sum + count)).toBe(pods.length);
    expect(drawn.routes.find(pods[0]?.key ?? '')).toBeDefined();
  },
);

test('a long name keeps its suffix', () => {
  const { frame } = clusterOf(3)(
    AREAS.beside,
    [1, 2].map((i) => podOf('recommendation-service-canary', i, false)),
  );
  expect(textsOf(frame)).toEqual(expect.arrayContaining(['bbbb1', 'bbbb2']));
});

test('a card position from any depth of the map becomes an offset, and a new move replaces it', () => {
  const moves = { 'story kubectl': [0, -120] } as const;
  const { cards } = clusterOf(3)(AREAS.wide).routes;
  expect(offsetsOf({ cards, nodesFrame: null }, moves)).toEqual(new Map([['kubectl', { x: 0, y: -120 }]]));
  expect(withMove(moves, 'kubectl', { x: 0, y: 0 })).toEqual({});
});

test.each(Object.entries(AREAS))('real programs get free places (%s)', (_, area) => {
  for (const nodeCount of [1, 3, 6, 100]) {
    const { cards } = clusterOf(nodeCount, 20)(area).routes;
    expect(overlapping([...cards.values()])).toEqual([]);
    expect(cards.size - clusterOf(nodeCount)(area).routes.cards.size).toBe(PROGRAMS_MAX);
  }
});

test("on a low canvas, the cards go beside the page's controls", () => {
  const canvas = { width: 1000, height: 190, corner: { width: 340, height: 84 } };
  const drawn = clusterOf(3)(canvas);
  expect(clusterProblems(drawn)).toEqual([]);
  expect(overlapping([{ x: 0, y: 0, ...canvas.corner }, ...drawn.routes.cards.values()])).toEqual([]);
});
