/** The scheduling decision that a story step is about. */
import type { Decision } from '../../../protocol/view-state.ts';
import { schedulingCyclesOf } from '../../narration/decision/cycles.ts';
import type { StoryStep } from '../../narration/story-step.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { VERDICTS } from './subjects.ts';

export interface StepDecision {
  readonly decision: Decision;
  readonly stage: 'filter' | 'score' | 'choice';
}

const STAGES: Readonly<Record<string, StepDecision['stage']>> = {
  Filter: 'filter',
  unschedulable: 'filter',
  Score: 'score',
  Reserve: 'choice',
};

/** The latest one for any Pod among a lesson step's subjects. */
function latestDecisionOf(
  trace: TraceWindow,
  { subjects = [], standUs }: StoryStep,
): StepDecision | undefined {
  const decision = subjects
    .filter((key) => key.startsWith('pods/'))
    .flatMap((key) => schedulingCyclesOf(trace, key).map((cycle) => cycle.decision))
    .toSorted((a, b) => a.startedAtUs - b.startedAtUs)
    .findLast(({ startedAtUs }) => startedAtUs <= standUs);
  return decision && { decision, stage: decision.chosen === '' ? 'filter' : 'choice' };
}

export function decisionOf(trace: TraceWindow, step: StoryStep): StepDecision | undefined {
  if (step.subjects?.includes(VERDICTS)) return latestDecisionOf(trace, step);
  const phase = trace.eventById(step.event);
  const stage = phase?.kind === 'phase' && phase.chart === 'scheduling-cycle' ? STAGES[phase.to] : undefined;
  if (phase?.kind !== 'phase' || stage === undefined) return undefined;
  const cycle = schedulingCyclesOf(trace, phase.subject).findLast(
    ({ decision }) => decision.startedAtUs <= phase.atUs,
  );
  return cycle && { decision: cycle.decision, stage };
}
