/** The scheduler filters and scores the nodes for one Pod. */

import type { Pod } from '../../../kube/types/pod.ts';
import type { Decision } from '../../../protocol/view-state.ts';
import { type SchedulingCycle, schedulingCyclesOf } from '../../narration/decision/cycles.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { DecisionStage } from '../../shapes/poses/close-up-pose.ts';
import type { PodLife } from '../writes/pod-lives.ts';
import { stagesOf } from '../poses/decision.ts';
import type { Attempt } from '../poses/motion.ts';
import { instantOf, type MotionSpan, type PodMotion, podMotion, worded } from './pod-motion.ts';
import { decisionWording } from './schedule-caption.ts';

const EXTENSION_POINTS: Readonly<Record<DecisionStage, readonly string[]>> = {
  filter: ['PreFilter', 'Filter'],
  score: ['PreScore', 'Score'],
  choose: ['NormalizeScore', 'Reserve', 'Permit'],
  preempt: ['PostFilter', 'preempting'],
  unschedulable: ['PostFilter', 'unschedulable', 'PreScore', 'error'],
};

export function attemptOf(trace: TraceWindow, { scheduler, decision }: SchedulingCycle): Attempt {
  const isNominated =
    decision.nodes.length === 1 &&
    schedulingCyclesOf(trace, `pods/${decision.pod}`).some(
      (one) => one.decision.preemption?.chosen?.node === decision.chosen,
    );
  return { scheduler, decision, isNominated };
}

/** One motion for each stage that the cycle has reached. With `isBrief`, scoring and choosing are one. */
export function schedulingMotions(
  trace: TraceWindow,
  cycle: SchedulingCycle,
  pod: Pod,
  isBrief = false,
): readonly PodMotion[] {
  const [attempt, stages] = [attemptOf(trace, cycle), stagesOf(cycle.decision)];
  return stages.flatMap((stage) => {
    const reached = cycle.marks.filter(({ point }) => EXTENSION_POINTS[stage].includes(point));
    const [first, last] = [reached[0], reached.at(-1)];
    const isSkipped = isBrief && stage !== 'filter' && !(stage === 'choose' && stages.includes('score'));
    if (first === undefined || last === undefined || isSkipped) return [];
    const plays = isBrief && stage === 'choose' ? stages.slice(1) : [stage];
    const span = { fromUs: first.atUs, atUs: last.untilUs, event: first.event };
    const motion = podMotion(stage, { trace, pod }, span, decisionWording(trace, stage, attempt), () => ({
      scheduler: { part: cycle.scheduler },
      followed: { deciding: { ...attempt, plays } },
    }));
    return { ...motion, attempt, scheduled: `pods/${cycle.decision.pod}` };
  });
}

/** An unschedulable Pod is retried again and again. Only attempts with a new result or new plugins are worth a step. */
function isNews({ decision }: SchedulingCycle, previous: SchedulingCycle | undefined): boolean {
  if (previous === undefined || decision.chosen !== '' || decision.preemption?.chosen) return true;
  const isWaitingForVictims = previous.decision.preemption?.chosen;
  const reasons = ({ fitError, message }: Decision) => fitError || message;
  const sources = ({ user }: Decision) => user?.runs.map(({ source }) => source).join();
  const isDifferent =
    reasons(decision) !== reasons(previous.decision) || sources(decision) !== sources(previous.decision);
  return !isWaitingForVictims && isDifferent;
}

/** Every attempt of a Pod that is worth showing. */
export function attemptMotions({ trace, cycles, pod }: PodLife): readonly PodMotion[] {
  const motions: PodMotion[] = [];
  let previous: SchedulingCycle | undefined;
  for (const cycle of cycles) {
    if (!isNews(cycle, previous)) continue;
    const start = instantOf({ atUs: cycle.decision.startedAtUs, id: cycle.marks[0]?.event ?? 0 });
    if (previous)
      motions.push(
        podMotion('retry', { trace, pod }, start, worded('schedule.retry'), () => ({
          followed: { isQueued: true },
        })),
      );
    motions.push(...schedulingMotions(trace, cycle, pod));
    previous = cycle;
  }
  return motions;
}

/** The built-in filters refuse every node, and preemption does not help. */
export const needsRemedy = (decision: Decision | undefined): boolean =>
  decision?.chosen === '' && !decision.preemption?.chosen && decision.user === undefined;

export const whatIfMotion = (life: PodLife, span: MotionSpan, attempt: Attempt): PodMotion => ({
  ...podMotion(
    'whatIf',
    life,
    span,
    worded(needsRemedy(attempt.decision) ? 'whatIf.remedy' : 'whatIf.ask'),
    () => ({
      followed: { deciding: { ...attempt, plays: [] } },
    }),
  ),
  attempt,
});
