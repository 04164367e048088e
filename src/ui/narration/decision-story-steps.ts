/** Turns a scheduling decision into story steps and merges them into the current story. */
import type { StoryStep } from './story-step.ts';
import type { CheckKind, DecisionCheck } from './decision/checks.ts';
import { type SchedulingCycle, schedulingCyclesOf } from './decision/cycles.ts';
import { captionForCheck } from './decision/captions.ts';
import type { TraceWindow } from '../trace/trace-window.ts';

/** A beat of a decision, and in which of the Pod's tries it belongs: what lies between two tries is told by others. */
export interface DecisionStoryStep extends StoryStep {
  readonly attempt: number;
  /** It decides nothing by itself, so a lesson does not stop at it. */
  readonly isDetail?: boolean;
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
        const ending = waits ? { ending: 'waits' as const } : {};
        return { ...storyStepOf(cycle, check, pod), ...ending, attempt, isDetail: isDetail(cycle, check) };
      }),
  );
}

const DETAILS: ReadonlySet<CheckKind> = new Set(['skip', 'score', 'normalize', 'weigh']);

function isDetail({ decision }: SchedulingCycle, { kind, node, plugin }: DecisionCheck): boolean {
  if (kind !== 'filter') return DETAILS.has(kind);
  const nodes = decision.nodes.filter(({ name }) => node === '' || name === node);
  return nodes.every(({ filters }) => filters.every((verdict) => verdict.plugin !== plugin || verdict.fits));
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

/**
 * The scheduler gets the response to its binding after the Pod has been updated. A lesson that is waiting for that
 * update has moved on by then, so this last step is left out rather than hiding the lesson's steps.
 */
function untilLessonResumes(
  attempt: readonly StoryStep[],
  storySteps: readonly StoryStep[],
): readonly StoryStep[] {
  const [before, last] = attempt.slice(-2);
  if (before === undefined || last === undefined) return attempt;
  const hidesLesson = storySteps.some(
    ({ position, atUs }) => position !== undefined && atUs > before.atUs && atUs < last.atUs,
  );
  return hidesLesson ? attempt.slice(0, -1) : attempt;
}

/** A lesson step that opens a decision takes the place of the request for a guess: lessons ask their own. */
function withLessonOpening(
  attempt: readonly StoryStep[],
  storySteps: readonly StoryStep[],
): readonly StoryStep[] {
  const opening = storySteps.find(
    ({ position, event }) => position !== undefined && event === attempt[0]?.event,
  );
  return opening === undefined ? attempt : [opening, ...attempt.slice(1)];
}

/** Merges a decision into a story. Its steps replace those that fall into its time. */
export function withDecision(
  storySteps: readonly StoryStep[],
  checks: readonly DecisionStoryStep[],
): readonly StoryStep[] {
  const isLesson = storySteps[0]?.position !== undefined;
  const decision = isLesson ? checks.filter((check) => !check.isDetail) : checks;
  const all: StoryStep[] = [];
  let next = 0;
  for (let first = 0; first < decision.length; ) {
    let end = first;
    while (decision[end]?.attempt === decision[first]?.attempt) end += 1;
    const told = withLessonOpening(untilLessonResumes(decision.slice(first, end), storySteps), storySteps);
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
