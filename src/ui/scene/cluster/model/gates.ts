/** Where a request is on its way through kube-apiserver's gates. */
import type { HopEvent } from '../../../../protocol/trace.ts';
import { glide } from '../../../diagram/easing.ts';
import { lerp } from '../../../diagram/geometry.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { GATE_XS, HUB } from '../../layout.ts';
import type { StoryFrame } from './story-frame.ts';
import { viewStateDetailOf } from './view-state-detail.ts';

/** With each of these stages, the request moves on: in front of a gate, or past the last one. */
const STOPS: Readonly<Record<string, number>> = {
  authentication: GATE_XS[0] - 54,
  authorization: GATE_XS[1] - 50,
  'decode-and-default': GATE_XS[2] - 50,
  etcd: GATE_XS[2] + 50,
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
  railLength: number,
): number {
  const { requests = [] } = viewStateDetailOf(trace.viewStateAt(hop.to, us), 'kube-apiserver') ?? {};
  const marks = requests.find(({ exchange }) => exchange === hop.id)?.stages ?? [];
  return marks.reduce((share, { stage, atUs }) => {
    const x = STOPS[stage];
    if (x === undefined || atUs > us) return share;
    const step = frame?.current.step;
    const isInStep =
      step !== undefined && !step.keyframes && atUs >= step.atUs - LATE_MAX_IN_US && atUs < step.standUs;
    const moved = isInStep
      ? glide(us, Math.max(atUs, step.atUs), step.standUs)
      : glide(us, atUs, atUs + MOVE_IN_US);
    return lerp(share, 1 - (HUB.x - x) / railLength, moved);
  }, 0);
}
