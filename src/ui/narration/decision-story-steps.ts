/** Turns a scheduling decision into story steps and merges them into the current story. */
import type { StoryStep } from './story-step.ts';
import type { DecisionCheck } from './decision/checks.ts';
import { type SchedulingCycle, schedulingCyclesOf } from './decision/cycles.ts';
import { captionForCheck } from './decision/captions.ts';
import type { TraceWindow } from '../trace/trace-window.ts';

/** A beat of a decision, and in which of the Pod's tries it belongs: what lies between two tries is told by others. */
export interface DecisionStoryStep extends StoryStep {
  readonly attempt: number;
  /** One plugin's verdict or score for one node. */
  readonly isPerNode: boolean;
}

/** The scheduling decision for a Pod (`pods/default/web`) as a telling of its own: a beat for each check, each score, the sum, the winner, the binding. */
export function decisionStorySteps(trace: TraceWindow, pod: string): readonly DecisionStoryStep[] {
  const cycles = schedulingCyclesOf(trace, pod);
  return cycles.flatMap((cycle, attempt) =>
    cycle.checks
      // The length of a stage is known when it begins: its end may not be computed yet.
      .filter(({ atUs }) => atUs <= trace.frontierUs)
      .map((check) => {
        const waits = check.kind === 'waits' && attempt === cycles.length - 1;
        const isPerNode = check.plugin !== '' && check.node !== '';
        const ending = waits ? { ending: 'waits' as const } : {};
        return { ...storyStepOf(cycle, check, pod), ...ending, attempt, isPerNode };
      }),
  );
}

function storyStepOf({ decision, scheduler }: SchedulingCycle, check: DecisionCheck, pod: string): StoryStep {
  const { atUs, event, node } = check;
  return {
    atUs,
    standUs: atUs,
    ...captionForCheck(decision, check),
    event,
    lights: node === '' ? [scheduler] : [scheduler, `nodes/${node}`],
    chapter: 'choose',
    subject: pod,
  };
}

/** A telling in which decisions are told from inside: their beats take the place of those that fall into their time. */
export function withDecision(
  storySteps: readonly StoryStep[],
  decision: readonly DecisionStoryStep[],
): readonly StoryStep[] {
  const all: StoryStep[] = [];
  let next = 0;
  for (let first = 0; first < decision.length; ) {
    let end = first;
    while (decision[end]?.attempt === decision[first]?.attempt) end += 1;
    const told = decision.slice(first, end);
    const fromUs = (told[0] as StoryStep).atUs;
    const toUs = (told.at(-1) as StoryStep).standUs;
    for (; next < storySteps.length && (storySteps[next] as StoryStep).standUs < fromUs; next += 1)
      all.push(storySteps[next] as StoryStep);
    while (next < storySteps.length && (storySteps[next] as StoryStep).atUs <= toUs) next += 1;
    all.push(...told);
    first = end;
  }
  return [...all, ...storySteps.slice(next)];
}
