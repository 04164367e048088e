/** On a narrow canvas a whole shot would be illegible, so the camera shows a part of it and follows the subject. */
import { glide } from '../diagram/easing.ts';
import {
  bottomOf,
  boundsOf,
  centreOf,
  clamp,
  inflate,
  lerp,
  lerpPoint,
  lerpRect,
  type Point,
  point,
  type Rect,
  rect,
  rectAround,
  rightOf,
  type Size,
} from '../diagram/geometry.ts';
import { passesFilters } from '../narration/decision/checks.ts';
import type { Frame } from './frame.ts';
import { markOf } from './layers/faults.tsx';
import { NARROW_FUNNEL } from './layers/funnel.tsx';
import { pointsFrom } from './layers/messages.tsx';
import {
  COLUMN_NODES_MAX,
  HUB,
  NARROW_NODE,
  NODE,
  NODE_MARGIN,
  OVERVIEW,
  PLACES,
  RECORD_IN_ETCD,
  WHAT_IF_ROW_HEIGHT,
} from './layout.ts';
import { cameraAt, senderOf } from './shots.ts';
import type { Attempt, Motion } from './story/motion.ts';
import type { Cue } from './timeline.ts';

interface CloseUp {
  /** Shown whole if that is legible. */
  readonly area: Rect;
  /** The part of `area` that is preferred to the rest. */
  readonly core?: Rect;
  /** The font size of the subject's smallest label. */
  readonly fontSize: number;
  /** The camera is centred here, as far as the areas allow. */
  readonly focus: Point;
}

const LEGIBLE_IN_PX = 13;
/** The share of a motion that the camera takes to reach its subject. */
const CAMERA_SHARE = 0.34;

/** It has room above the nodes for the Pod's request. */
const EVERYTHING = rect(OVERVIEW.x, -12, OVERVIEW.width - 6, bottomOf(OVERVIEW) + 12);
const COLUMN_TOP = point(rightOf(EVERYTHING), EVERYTHING.y);
const RECORD = point(RECORD_IN_ETCD.x - 30, RECORD_IN_ETCD.y);
const QUEUE = point(RECORD.x + 20, bottomOf(PLACES.scheduler));
const CONTROL_PLANE = inflate(PLACES.controlPlane, 12);

/** The centre nearest to `focus` at which a camera of this size stays inside `area`, or else covers it evenly. */
function keptIn(area: Rect, { width, height }: Size, focus: Point): Point {
  const [spareX, spareY] = [Math.max(0, area.width - width) / 2, Math.max(0, area.height - height) / 2];
  const { x, y } = centreOf(area);
  return point(clamp(focus.x, x - spareX, x + spareX), clamp(focus.y, y - spareY, y + spareY));
}

function crop({ area, core = area, fontSize, focus }: CloseUp, canvas: Size): Rect {
  const fitting = Math.min(canvas.width / area.width, canvas.height / area.height);
  const zoom = Math.max(fitting, LEGIBLE_IN_PX / fontSize);
  const size = { width: canvas.width / zoom, height: canvas.height / zoom };
  return rectAround(keptIn(area, size, keptIn(core, size, focus)), size.width, size.height);
}

/** Without the size that a card gains in the scheduler's view. */
const nodeOf = ({ ownNode }: Frame): Rect | undefined => ownNode && { ...ownNode.box, ...NODE };

const along = (frame: Frame, fontSize: number, focus: Point): CloseUp => ({
  area: boundsOf([EVERYTHING, inflate(nodeOf(frame) ?? PLACES.etcd, NODE_MARGIN)]),
  fontSize,
  focus,
});

/** The nodes that a step of a decision is about. */
function subjectsOf({ kind, decision }: Extract<Motion, Attempt>): readonly string[] {
  if (kind === 'choose' || kind === 'preempt') return [decision.preemption?.chosen?.node ?? decision.chosen];
  return decision.nodes.filter((node) => passesFilters(node) === (kind === 'score')).map(({ name }) => name);
}

function inSchedulerView(
  { nodes, view, canvas }: Frame,
  motion: Extract<Motion, Attempt>,
  t: number,
): CloseUp {
  const fontSize = 18;
  const own = inflate(
    { ...view, y: view.y - WHAT_IF_ROW_HEIGHT, height: view.height + WHAT_IF_ROW_HEIGHT },
    4,
  );
  // A tablet also has room for the scheduler itself.
  const whole = boundsOf([own, inflate(PLACES.scheduler, 12)]);
  const area = (canvas.width / whole.width) * fontSize < LEGIBLE_IN_PX ? own : whole;
  const at = (y: number, core = area): CloseUp => ({
    area,
    core,
    fontSize,
    focus: point(centreOf(view).x, y),
  });
  const downTo = (bottom: number): Rect => ({ ...view, height: bottom - view.y });
  // Their result is in the top row.
  if (motion.kind === 'whatIf' || motion.kind === 'unschedulable') return at(area.y);
  if (nodes.length > COLUMN_NODES_MAX) {
    const { ranking } = NARROW_FUNNEL;
    return motion.kind === 'filter'
      ? at(lerp(view.y, ranking.y, glide(t, 0.4, 0.95)), downTo(ranking.y))
      : at(centreOf(ranking).y);
  }
  const names = subjectsOf(motion);
  const cards = nodes.map(({ name, box }) => ({ name, ...box, ...NARROW_NODE }));
  const subjects = cards.filter(({ name }) => names.includes(name));
  const { y } = centreOf(subjects.length > 0 ? boundsOf(subjects) : view);
  // There is no legend yet.
  return motion.kind === 'filter' ? at(y, downTo(bottomOf(cards.at(-1) ?? view) + 6)) : at(y);
}

function closeUpOf(frame: Frame, cue: Cue): CloseUp {
  const { motion, t } = cue;
  const { timeline, ownNode } = frame;
  const node = nodeOf(frame) ?? PLACES.scheduler;
  const follow = (from: Point, to: Point, start = CAMERA_SHARE) => lerpPoint(from, to, glide(t, start, 0.95));
  switch (motion.kind) {
    case 'submit':
      return { area: EVERYTHING, fontSize: 18, focus: COLUMN_TOP };
    case 'reconcile':
      return { area: CONTROL_PLANE, fontSize: 10, focus: point(centreOf(PLACES.controllers).x, 470) };
    case 'request':
      return along(frame, 15, senderOf(timeline.motions) === 'client' ? point(236, HUB.y) : point(384, 408));
    case 'admission':
      return { area: CONTROL_PLANE, fontSize: 12, focus: follow(point(410, HUB.y), point(455, HUB.y)) };
    case 'store':
      return { area: CONTROL_PLANE, fontSize: 12, focus: point(RECORD.x - 10, 220) };
    case 'enqueue':
      return along(frame, 15, follow(RECORD, QUEUE, 0.12));
    case 'retry':
      return along(frame, 15, QUEUE);
    case 'bind':
      return along(frame, 14, follow(QUEUE, RECORD));
    case 'filter':
    case 'score':
    case 'choose':
    case 'preempt':
    case 'unschedulable':
    case 'whatIf':
      return inSchedulerView(frame, motion, t);
    case 'deliver':
    case 'terminate': {
      // The watch copy comes to rest left of the node.
      const x = node.x + (motion.kind === 'deliver' ? 135 : 70);
      return along(frame, 17, follow(RECORD, point(x, centreOf(node).y), 0.2));
    }
    case 'sandbox':
    case 'pull':
    case 'start':
    case 'probe':
    case 'stop': {
      const area = rect(node.x - 12, node.y - 70, node.width + 24, node.height + 236);
      return { area, fontSize: 17, focus: point(centreOf(node).x, node.y + 160) };
    }
    case 'status':
      return along(frame, 14, follow(centreOf(node), RECORD, 0.15));
    case 'delete':
    case 'remove':
      return along(frame, 14, follow(pointsFrom(motion.client, ownNode)[0] ?? RECORD, RECORD));
    case 'fault':
    case 'heal': {
      const isOnNode = motion.component === 'kubelet' || motion.component === 'runtime';
      const onNode = point(node.x + 190, centreOf(node).y);
      return along(frame, 17, isOnNode ? onNode : (markOf(frame, motion)?.label ?? HUB));
    }
    case 'stall':
      return along(frame, 17, centreOf(timeline.latest('choose', 'deliver') ? node : PLACES.scheduler));
    case 'summary':
      return along(frame, 20, point(510, HUB.y));
  }
}

/** The camera for the frame's canvas. `from` replaces the previous shot if the user has panned or zoomed. */
export function cameraOf(frame: Frame, from?: Rect): Rect {
  const { timeline, ownNode, canvas, isNarrow } = frame;
  const [current, previous = current] = timeline.cues.toReversed();
  if (!isNarrow || current === undefined || previous === undefined)
    return cameraAt(timeline, ownNode?.box, from);
  return lerpRect(
    from ?? crop(closeUpOf(frame, previous), canvas),
    crop(closeUpOf(frame, current), canvas),
    glide(current.t, 0, CAMERA_SHARE),
  );
}
