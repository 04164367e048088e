/** Plans the places for all steps of a story, so that they stay where they are. */
import { memoizeByIdentity } from '../../../base/collections/memo.ts';
import type { Box } from '../../diagram/box.ts';
import type { Size } from '../../diagram/geometry.ts';
import type { StepStyle, StoryPlan } from '../../shapes/component.ts';
import { rowNeedsOf } from '../../shapes/control-plane/control-plane.ts';
import type { RecordView } from '../../shapes/poses/pose.ts';
import type { Pose } from '../../shapes/poses/step-pose.ts';
import { cuesOf } from '../../shapes/timing.ts';
import { nodeHeightsOf, nodesWidthOf } from './nodes.ts';

/** A step keeps its story's plan while it can show this share of what it would show by itself. */
const TEXT_SHARE_MIN = 0.9;
/** A tree of records with this many levels fills etcd. */
const DEEP_FROM = 3;
/** A controller that needs more of the canvas's height opens only in its own step. */
const LOWER_SHARE_MAX = 0.32;

const depthOf = (records: readonly RecordView[]): number =>
  Math.max(0, ...records.map(({ children }) => 1 + depthOf(children)));

/** In the other steps, the subject is inside kube-apiserver, etcd or one node. */
const isOrdinary = ({ closeUp, passage, logs }: Pose): boolean => !closeUp && !passage && !logs;

function plansOf(poses: readonly Pose[], style: StepStyle, room: Size): readonly StoryPlan[] {
  const styles = poses.map((pose): StepStyle => ({ ...style, pose, cues: cuesOf(pose) }));
  const needs = styles.map(rowNeedsOf);
  const most = (name: keyof (typeof needs)[number]) => Math.max(...needs.map((need) => need[name]));
  const usualOf = (heights: readonly number[]) =>
    Math.max(0, ...heights.filter((height) => height <= room.height * LOWER_SHARE_MAX));
  const nodesWidth = Math.max(...styles.map(nodesWidthOf));
  const nodeHeights = new Map<string, number>();
  for (const one of style.isStacked ? [] : styles)
    for (const [id, height] of nodeHeightsOf(one, { ...room, width: nodesWidth }))
      nodeHeights.set(id, Math.max(height, nodeHeights.get(id) ?? 0));
  const plan = {
    inlet: most('inlet'),
    outlet: most('outlet'),
    gapBelow: most('gapBelow'),
    lowerHeight: usualOf(needs.map(({ lowerHeight }) => lowerHeight)),
    schedulerWidth: 0,
    nodesWidth,
    nodeHeights,
    isTreeDeep: poses.some(({ records }) => depthOf(records) >= DEEP_FROM),
  };
  const whole = { ...plan, schedulerWidth: most('schedulerWidth') };
  // Beside an open scheduler, a controller's Reason wraps onto more lines.
  const lowerHeight = usualOf(styles.map((one) => rowNeedsOf({ ...one, plan: whole }).lowerHeight));
  return [
    { ...whole, lowerHeight },
    { ...plan, lowerHeight },
    { ...whole, lowerHeight: 0 },
    { ...plan, lowerHeight, nodesWidth: 0 },
    { ...plan, lowerHeight: 0 },
  ];
}

const plansByCanvas = memoizeByIdentity((_poses: readonly Pose[]) => new Map<string, readonly StoryPlan[]>());

/** From the whole plan to the one that keeps the least. Empty for a step without a story. */
export function plansFor(style: StepStyle, room: Size): readonly StoryPlan[] {
  const { pose, scale, isRoomy, isStacked } = style;
  const poses = isOrdinary(pose) ? pose.story?.() : undefined;
  if (!poses?.some(isOrdinary)) return [];
  const known = plansByCanvas(poses);
  const key = JSON.stringify([room, scale, isRoomy, isStacked]);
  const plans = known.get(key) ?? plansOf(poses.filter(isOrdinary), style, room);
  known.set(key, plans);
  return plans;
}

/** Its letters, weighted by their size. Text that is larger than a subject's says no more. */
function textAmountOf({ paint, children }: Box, sizeMax: number): number {
  const own = paint?.kind === 'text' ? Math.sqrt(paint.text.length) * Math.min(paint.size, sizeMax) : 0;
  return children.reduce((sum, child) => sum + textAmountOf(child, sizeMax), own);
}

export const showsAsMuch = (planned: Box, alone: Box, { scale }: StepStyle): boolean =>
  textAmountOf(planned, scale.subject) >= TEXT_SHARE_MIN * textAmountOf(alone, scale.subject);
