/** The scheduling decision that the editor and the results refer to, as far as the playhead has reached it. */
import type { PartId } from '../../../../protocol/ids.ts';
import type { Decision, SchedulerDetail } from '../../../../protocol/view-state.ts';
import { type SchedulingCycle, schedulingCyclesOf } from '../../../narration/decision/cycles.ts';
import { decisionPodOf } from '../../../session/canvas.ts';
import { useAtPlayhead, useSessionState } from '../../../session/hooks.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';

export interface ShownDecision {
  readonly decision: Decision;
  /** 0 to 1 while filtering, 1 to 2 while scoring, and 3 once the result is known. */
  readonly progress: number;
}

const DECIDED = 3;
/** The progress is rounded, so that the editor does not render on every frame. */
const TICKS = 16;

/** The leader, or else any scheduler that runs. */
export function schedulerAt(trace: TraceWindow, us: number): readonly [PartId, SchedulerDetail] | undefined {
  const all = [...trace.parts()].flatMap((part) => {
    const detail = part.startsWith('kube-scheduler') ? trace.viewStateAt(part, us)?.detail : undefined;
    return detail?.kind === 'kube-scheduler' ? [[part, detail] as const] : [];
  });
  return all.find(([, { leader }]) => leader) ?? all[0];
}

/** The spans are those of the scene's motions, which end a microsecond before the next one. */
function progressOf({ marks }: SchedulingCycle, us: number): number {
  const stages = [
    ['PreFilter', 'Filter'],
    ['PreScore', 'Score'],
  ] as const;
  for (const [index, points] of stages.entries()) {
    const [first, last] = points.map((point) => marks.find((mark) => mark.point === point));
    if (first === undefined || us >= (last ?? first).untilUs) continue;
    const share = (us + 1 - first.atUs) / ((last ?? first).untilUs - first.atUs);
    return index + Math.floor(share * TICKS) / TICKS;
  }
  return DECIDED;
}

/** `inside` is the Pod whose story is open. Otherwise it is the scheduler's latest decision. */
export function shownDecisionAt(
  trace: TraceWindow,
  us: number,
  inside: string | null,
): ShownDecision | undefined {
  const detail = schedulerAt(trace, us)?.[1];
  const pod = inside ?? (detail?.cycle?.isDeciding ? `pods/${detail.cycle.pod}` : null);
  if (pod === null) return detail?.decision ? { decision: detail.decision, progress: DECIDED } : undefined;
  const cycle = schedulingCyclesOf(trace, pod).findLast(({ decision }) => decision.startedAtUs <= us);
  return cycle && { decision: cycle.decision, progress: progressOf(cycle, us) };
}

export function useShownDecision(): ShownDecision | undefined {
  const inside = useSessionState(decisionPodOf);
  const decision = useAtPlayhead((trace, us) => shownDecisionAt(trace, us, inside)?.decision);
  const progress = useAtPlayhead((trace, us) => shownDecisionAt(trace, us, inside)?.progress ?? 0);
  return decision && { decision, progress };
}
