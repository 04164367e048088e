/** How much of a scheduling decision the playhead has reached. */
import type { Decision } from '../../../protocol/view-state.ts';
import { ease, glide } from '../../diagram/easing.ts';
import type { MotionKind } from '../story/motion.ts';
import type { Timeline } from '../timeline.ts';

/** Every number goes from 0 to 1. */
export interface DecisionFrame {
  readonly decision: Decision;
  /** How far the scheduler's view is open. */
  readonly openness: number;
  /** How far the controls of What if are shown. */
  readonly whatIf: number;
  /** The Pod's flight to the nth of `count` nodes, and the filters' verdict there. */
  readonly tried: (index: number, count: number) => number;
  readonly judged: (index: number, count: number) => number;
  readonly scoring: number;
  /** The growth of the nth of `count` segments of the score bars. */
  readonly grown: (index: number, count: number) => number;
  readonly chosen: number;
  readonly preempted: number;
  readonly pending: number;
}

/** The share of What if at which the nodes go back to the time of the decision, and tiles become blocks. */
export const WHAT_IF_SWITCH = 0.3;

const DECIDING: readonly MotionKind[] = ['score', 'choose', 'preempt', 'unschedulable'];
/** The share of a motion that the camera needs before anything else moves. */
const LEAD_IN = 0.26;

/** The nth of `count` equal parts of what follows the lead-in. */
function turnOf(index: number, count: number): (share: number) => number {
  const length = (1 - LEAD_IN) / count;
  return (share) => LEAD_IN + (index + share) * length;
}

function whatIfFrame(decision: Decision, t: number, isOpen: boolean): DecisionFrame {
  return {
    decision,
    openness: isOpen ? 1 : ease(t, 0.1, 0.7),
    whatIf: ease(t, WHAT_IF_SWITCH, 0.9),
    tried: () => 1,
    judged: () => 1,
    scoring: decision.nodes.some(({ scores }) => scores.length > 0) ? 1 : 0,
    grown: () => 1,
    chosen: decision.chosen === '' ? 0 : 1,
    preempted: decision.preemption?.chosen ? 1 : 0,
    pending: decision.chosen === '' ? 1 : 0,
  };
}

/** `alternative` is the scheduler's answer to the user's What if. Undefined while the view is closed. */
export function decisionFrameOf(timeline: Timeline, alternative: Decision | null): DecisionFrame | undefined {
  const whatIf = timeline.latest('whatIf');
  // After a decision without a node, the view is still open.
  const isOpen = timeline.cues.at(-2)?.motion.kind === 'unschedulable';
  if (whatIf !== undefined && (isOpen || timeline.whatIf > 0.1))
    return whatIfFrame(alternative ?? whatIf.motion.decision, timeline.whatIf, isOpen);
  const filter = timeline.latest('filter');
  const openness = timeline.during('filter', 0.04, LEAD_IN, DECIDING);
  if (filter === undefined || openness === 0) return undefined;
  const t = (kind: MotionKind) => timeline.after(filter, kind)?.t ?? 0;
  const inTurn =
    (kind: number, from: number, to: number, curve = ease) =>
    (index: number, count: number) =>
      curve(kind, turnOf(index, count)(from), turnOf(index, count)(to));
  return {
    decision: filter.motion.decision,
    openness,
    whatIf: 0,
    tried: inTurn(filter.t, 0, 0.7, glide),
    judged: inTurn(filter.t, 0.65, 1),
    scoring: ease(t('score'), 0.02, LEAD_IN),
    grown: inTurn(t('score'), 0, 0.85),
    chosen: ease(t('choose'), 0, 0.4),
    preempted: ease(t('preempt'), 0.1, 0.9),
    pending: ease(t('unschedulable'), 0, 0.6),
  };
}
