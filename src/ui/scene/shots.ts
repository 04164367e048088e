/** For each kind of motion: where the camera goes, and which components are lit. */
import { ease, glide } from '../diagram/easing.ts';
import {
  boundsOf,
  centreOf,
  inflate,
  lerp,
  lerpRect,
  point,
  type Rect,
  rect,
  rectAround,
  rightOf,
  bottomOf,
} from '../diagram/geometry.ts';
import { NODE_MARGIN, OVERVIEW, type PLACES, SCHEDULER_VIEW, WHAT_IF_ROW_HEIGHT } from './layout.ts';
import type { Motion, MotionKind } from './story/motion.ts';
import type { Timeline } from './timeline.ts';

/** `node` is the Pod's own node, and `nodes` are the others. */
export type Component = Exclude<keyof typeof PLACES, 'controlPlane'> | 'node' | 'nodes';

/** `sender` is the component that created the Pod. */
type Role = Component | 'sender';

interface Shot {
  /** `node` is the box of the Pod's node, once it has one. */
  readonly camera: (node: Rect | undefined) => Rect;
  /** The share of the motion that the camera takes. */
  readonly cameraShare: number;
  readonly subjects: readonly Role[];
  readonly lit: readonly Role[];
}

const framing = (x: number, y: number, zoom: number) => (): Rect =>
  rectAround(point(x, y), OVERVIEW.width / zoom, OVERVIEW.height / zoom);

const overview = (): Rect => OVERVIEW;
const withNode = (node: Rect | undefined): Rect =>
  node === undefined ? OVERVIEW : boundsOf([OVERVIEW, inflate(node, NODE_MARGIN)]);
/** A distant node would make everything tiny, so the camera follows the message there. */
const towardsNode = (node: Rect | undefined): Rect =>
  node === undefined || withNode(node).width * withNode(node).height < 1.6 * OVERVIEW.width * OVERVIEW.height
    ? withNode(node)
    : rectAround(centreOf(node), OVERVIEW.width, OVERVIEW.height);
const intoNode = (node: Rect | undefined): Rect =>
  node === undefined ? OVERVIEW : rect(node.x - 24, node.y - 26, node.width + 134, node.height + 76);

const withSchedulerView = (above: number) => (): Rect =>
  rect(
    516,
    SCHEDULER_VIEW.y - 10 - above,
    rightOf(SCHEDULER_VIEW) + 12 - 516,
    bottomOf(SCHEDULER_VIEW) - SCHEDULER_VIEW.y + 20 + above,
  );

const shot = (
  camera: Shot['camera'],
  cameraShare: number,
  subjects: readonly Role[],
  lit: readonly Role[] = [],
): Shot => ({
  camera,
  cameraShare,
  subjects,
  lit,
});

const EVERYTHING: readonly Role[] = [
  'client',
  'etcd',
  'apiserver',
  'controllers',
  'scheduler',
  'node',
  'nodes',
];
const DECIDING = shot(withSchedulerView(0), 0.26, ['scheduler'], ['node', 'nodes']);
const ON_NODE = shot(intoNode, 0.38, ['node']);

const SHOTS: Readonly<Record<MotionKind, Shot>> = {
  submit: shot(overview, 0.5, ['sender'], EVERYTHING),
  reconcile: shot(framing(470, 408, 1.66), 0.34, ['controllers'], ['apiserver']),
  request: shot(framing(380, 380, 1.45), 0.45, ['apiserver'], ['sender']),
  admission: shot(framing(470, 324, 2.25), 0.18, ['apiserver']),
  store: shot(framing(488, 181, 2.25), 0.5, ['etcd'], ['apiserver']),
  enqueue: shot(overview, 0.45, ['scheduler'], ['etcd', 'apiserver', 'node', 'nodes']),
  retry: shot(overview, 0.45, ['scheduler'], ['node', 'nodes']),
  filter: DECIDING,
  score: DECIDING,
  choose: DECIDING,
  preempt: DECIDING,
  unschedulable: DECIDING,
  bind: shot(framing(640, 320, 1.08), 0.3, ['etcd'], ['apiserver', 'scheduler']),
  deliver: shot(towardsNode, 0.9, ['node'], ['etcd', 'apiserver']),
  sandbox: ON_NODE,
  pull: ON_NODE,
  start: ON_NODE,
  status: shot(overview, 0.35, ['etcd'], ['apiserver', 'node']),
  probe: ON_NODE,
  stop: ON_NODE,
  delete: shot(overview, 0.3, ['etcd'], EVERYTHING),
  terminate: shot(towardsNode, 0.9, ['node'], ['etcd', 'apiserver']),
  remove: shot(overview, 0.3, ['etcd'], EVERYTHING),
  fault: shot(withNode, 0.6, [], EVERYTHING),
  heal: shot(withNode, 0.6, [], EVERYTHING),
  stall: shot(withNode, 0.9, [], EVERYTHING),
  summary: shot(withNode, 0.12, ['apiserver'], ['sender', 'etcd', 'scheduler', 'node']),
  whatIf: shot(withSchedulerView(WHAT_IF_ROW_HEIGHT), 0.7, ['scheduler'], ['node', 'nodes']),
};

/** Whether a motion plays inside the Pod's opened node. */
export const isOnNode = ({ kind }: Motion): boolean => SHOTS[kind] === ON_NODE;

/** The previous and the current shot, and the progress of the current motion. */
function shotsOf({ cues }: Timeline): readonly [Shot, Shot, number] {
  const [current, previous = current] = cues.toReversed();
  return [SHOTS[previous?.motion.kind ?? 'submit'], SHOTS[current?.motion.kind ?? 'submit'], current?.t ?? 1];
}

/** `from` replaces the previous shot if the user has panned or zoomed. */
export function cameraAt(timeline: Timeline, node: Rect | undefined, from?: Rect): Rect {
  const [previous, current, t] = shotsOf(timeline);
  return lerpRect(from ?? previous.camera(node), current.camera(node), glide(t, 0, current.cameraShare));
}

export const senderOf = (motions: readonly Motion[]): 'client' | 'controllers' =>
  motions[0]?.kind === 'submit' && motions[0].client.startsWith('kube-controller-manager')
    ? 'controllers'
    : 'client';

/** 0 is dimmed, 1 is normal and 2 is the subject. */
export function lightAt(timeline: Timeline, component: Component): number {
  const [previous, current, t] = shotsOf(timeline);
  const sender = senderOf(timeline.motions);
  const plays = (role: Role) => (role === 'sender' ? sender : role) === component;
  const levelIn = ({ subjects, lit }: Shot) => (subjects.some(plays) ? 2 : lit.some(plays) ? 1 : 0);
  return lerp(levelIn(previous), levelIn(current), ease(t, 0, 0.3));
}
