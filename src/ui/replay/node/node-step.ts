/** Gives the work of kube-proxy or a kubelet a picture in which the nodes open. */
import type { Translate } from '../../kit/i18n.ts';
import type { ReplayStep } from '../../narration/story-step.ts';
import { type DrawnStep, isStageStep } from '../../story/stage-step.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { clusterAt } from '../parts/places.ts';
import { inputsDrawing } from './inputs.ts';
import { rulesDrawing } from './rules.ts';

const DRAWING_IN_SECONDS = 3;

/** Any other step stays as it is. */
export function withNodeWork(step: ReplayStep, trace: TraceWindow, t: Translate): ReplayStep | DrawnStep {
  if (!isStageStep(step) || step.nodeWork === undefined) return step;
  const { pose: _pose, poseBefore: _poseBefore, opening: _opening, nodeWork: work, ...rest } = step;
  const cluster = clusterAt(trace, step.standUs);
  const sinceUs = trace.eventById(step.root)?.atUs ?? 0;
  const draw =
    work.kind === 'inputs' ? inputsDrawing(work, cluster, sinceUs, t) : rulesDrawing(work, cluster, t);
  return { ...rest, subjects: [], motionInSeconds: DRAWING_IN_SECONDS, draw };
}
