/** Where a request is on its way through kube-apiserver's gates. */
import type { HopEvent } from '../../../protocol/trace.ts';
import { glide } from '../../diagram/easing.ts';
import { lerp } from '../../diagram/geometry.ts';
import { asLessonStep } from '../../narration/story-step.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { StoryFrame } from '../steps/story-frame.ts';
import { viewStateDetailOf } from '../components/view-state-detail.ts';

/** How many gates a request has passed in each stage. A half means that it is at the next one. */
export const GATES_PASSED: Readonly<Record<string, number>> = {
  authentication: 0.5,
  audit: 1,
  'priority-and-fairness': 1,
  authorization: 1.5,
  'decode-and-default': 2,
  'mutating-admission': 2.5,
  validation: 2.5,
  'validating-admission': 2.5,
  registry: 3,
  etcd: 3,
};

/** With each of these stages, the request moves on past this many gates. */
const STOPS: Readonly<Record<string, number>> = {
  authentication: 0,
  authorization: 1,
  'decode-and-default': 2,
  etcd: 3,
};

const MOVE_IN_US = 20;
/** A step begins this much after its event if the previous one was at the same instant. */
const LATE_MAX_IN_US = 2;

/** The share of the rail that a request has covered. A move during a story step ends with that step. */
export function railShareAt(
  trace: TraceWindow,
  hop: HopEvent,
  us: number,
  frame: StoryFrame | undefined,
  shareAfter: (gates: number) => number,
): number {
  const { requests = [] } = viewStateDetailOf(trace.viewStateAt(hop.to, us), 'kube-apiserver') ?? {};
  const marks = requests.find(({ exchange }) => exchange === hop.id)?.stages ?? [];
  return marks.reduce((share, { stage, atUs }) => {
    const passed = STOPS[stage];
    if (passed === undefined || atUs > us) return share;
    const step = frame?.current.step;
    const isInStep =
      step !== undefined &&
      !asLessonStep(step)?.keyframes &&
      atUs >= step.atUs - LATE_MAX_IN_US &&
      atUs < step.standUs;
    const moved = isInStep
      ? glide(us, Math.max(atUs, step.atUs), step.standUs)
      : glide(us, atUs, atUs + MOVE_IN_US);
    return lerp(share, shareAfter(passed), moved);
  }, 0);
}
