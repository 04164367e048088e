/** Which part of a scheduling decision a lesson step plays, as motions of the Pod's story. */
import type { Pod } from '../../../../kube/types/pod.ts';
import type { Decision } from '../../../../protocol/view-state.ts';
import { schedulingCyclesOf } from '../../../narration/decision/cycles.ts';
import type { StoryStep } from '../../../narration/story-step.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import type { Motion } from '../../story/motion.ts';

const PREFIX = 'scheduling:';

type Stage = 'filter' | 'score' | 'choose' | 'preempt' | 'unschedulable';

export interface PlayedDecision {
  readonly decision: Decision;
  readonly pod: Pod;
  /** The stages that the decision has, up to the last one that the step names. */
  readonly stages: readonly Stage[];
}

export const subjectOf = (stage: Stage): string => PREFIX + stage;

function stagesOf({ chosen, preemption, nodes }: Decision): readonly Stage[] {
  if (chosen === '') return ['filter', preemption?.chosen ? 'preempt' : 'unschedulable'];
  return nodes.some(({ scores }) => scores.length > 0) ? ['filter', 'score', 'choose'] : ['filter', 'choose'];
}

/** The latest decision for a Pod among the subjects that has all the stages which the step names. */
export function playedDecisionOf(
  trace: TraceWindow,
  { subjects = [], standUs }: Pick<StoryStep, 'subjects' | 'standUs'>,
): PlayedDecision | undefined {
  const named = subjects.filter((key) => key.startsWith(PREFIX));
  if (named.length === 0) return undefined;
  const decision = subjects
    .flatMap((key) => (key.startsWith('pods/') ? schedulingCyclesOf(trace, key) : []))
    .map((cycle) => cycle.decision)
    .filter(
      (one) => one.startedAtUs <= standUs && named.every((key) => stagesOf(one).map(subjectOf).includes(key)),
    )
    .sort((a, b) => a.startedAtUs - b.startedAtUs)
    .at(-1);
  const pod =
    decision && (trace.objectAt(`pods/${decision.pod}`, decision.startedAtUs)?.object as Pod | undefined);
  if (!decision || !pod) return undefined;
  const all = stagesOf(decision);
  return {
    decision,
    pod,
    stages: all.slice(0, all.findLastIndex((stage) => named.includes(subjectOf(stage))) + 1),
  };
}

/** The nth stage plays from n to n + 1, on a time axis of its own. */
export function motionsOf({ decision, pod, stages }: PlayedDecision): readonly Motion[] {
  const spanAt = (i: number) => ({ fromUs: i, untilUs: i + 1, event: 0 });
  return [
    { kind: 'submit', ...spanAt(-2), client: '', pod, line: '' },
    // From the request on, the other Pods are muted.
    { kind: 'request', ...spanAt(-1), client: '' },
    ...stages.map((kind, i): Motion => ({ kind, ...spanAt(i), scheduler: '', decision })),
  ];
}
