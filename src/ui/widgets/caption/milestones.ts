/**
 * The milestones of a run that the chapter strip shows: requested, stored, reconciled, scheduled and
 * finished.
 */
import type { StoryStep, Chapter, Ending } from '../../narration/story-step.ts';
import type { Bookmark } from '../../playback/bookmarks.ts';
import { countUpTo } from '../../trace/sorted-index.ts';

/** What the strip below the map has a mark for: what was asked, stored, done by a controller, decided, and how it ended. */
export type MilestoneName = Exclude<Chapter, 'start'>;

/** One mark of the strip. */
export interface Milestone {
  readonly name: MilestoneName;
  /** Reached, where one stands, or still to come. */
  readonly state: 'past' | 'now' | 'later';
  /** Its last word is said: "etcd wrote it down". Before that it is under way. */
  readonly isDone: boolean;
  /** Where a click leads; undefined while it is not computed yet. */
  readonly goal?: StoryStep;
  /** Virtual time from the beginning of the run to there; 0 for the beginning itself. */
  readonly afterUs: number;
  /** Set on the mark of an ending that is known. */
  readonly ending?: Ending;
}

/** Something a person did, and the event that says so. */
export type ActionMark = Pick<Bookmark, 'atUs' | 'event'>;

/** What came of one act, up to the next one. */
export interface ActionRun {
  readonly storySteps: readonly StoryStep[];
  /** How many runs were told before it, and how many are known behind it. */
  readonly before: number;
  readonly behind: number;
  /** Instants where the run before and the run behind it begin. */
  readonly beforeUs?: number;
  readonly behindUs?: number;
}

const atOf = (storyStep: StoryStep) => storyStep.atUs;

/** The run that is told at an instant, of the acts by time. */
export function actionRunAt(
  storySteps: readonly StoryStep[],
  acts: readonly ActionMark[],
  us: number,
): ActionRun {
  const firstStoryStepOf = (act: ActionMark | undefined) => {
    if (act === undefined) return storySteps.length;
    let first = countUpTo(storySteps, act.atUs - 1, atOf);
    // Who acts where the run before has just ended does so behind its last word. A fault's own sentence may be an ending, too.
    const isWordBefore = (storyStep: StoryStep | undefined) =>
      storyStep?.ending !== undefined && storyStep.atUs <= act.atUs + 1 && storyStep.event !== act.event;
    while (isWordBefore(storySteps[first])) first += 1;
    return first;
  };
  // An act of which nothing is told (a lesson tells only what matters) begins no run.
  const starts = acts.filter((act, i) => firstStoryStepOf(act) < firstStoryStepOf(acts[i + 1]));
  const at = Math.max(0, countUpTo(starts, us, ({ atUs }) => atUs) - 1);
  const [beforeUs, behindUs] = [starts[at - 1]?.atUs, starts[at + 1]?.atUs];
  return {
    storySteps: storySteps.slice(
      starts.length === 0 ? 0 : firstStoryStepOf(starts[at]),
      firstStoryStepOf(starts[at + 1]),
    ),
    before: at,
    behind: Math.max(0, starts.length - at - 1),
    ...(beforeUs === undefined ? {} : { beforeUs }),
    ...(behindUs === undefined ? {} : { behindUs }),
  };
}

/** In this order a run that makes something is promised. */
const PROMISED: readonly MilestoneName[] = ['ask', 'store', 'choose', 'end'];

const milestoneOf = (storyStep: StoryStep): MilestoneName =>
  storyStep.ending !== undefined || storyStep.chapter === 'start' ? 'end' : storyStep.chapter;

/**
 * The marks of a run: each chapter once, where it was first told, however long the run is. What an act that makes something will surely come to
 * is promised (`makes`) before it is computed.
 */
export function milestonesOf(run: readonly StoryStep[], us: number, makes: boolean): readonly Milestone[] {
  const blocks = new Map<MilestoneName, StoryStep[]>();
  let open: MilestoneName | null = null;
  for (const [i, storyStep] of run.entries()) {
    // Breaking something may be told in one sentence: it is the act, and nothing is left to come.
    const name = i === 0 && storyStep.ending !== undefined ? 'ask' : milestoneOf(storyStep);
    const known = blocks.get(name);
    if (known === undefined) blocks.set(name, [storyStep]);
    // The end is wherever the last word is said; any other chapter is what was told at one go.
    else if (name === open || name === 'end') known.push(storyStep);
    open = name;
  }
  const ended = run.some((storyStep) => storyStep.ending !== undefined);
  const names: MilestoneName[] = [...blocks.keys()].filter((name) => name !== 'end');
  if (!ended && makes) names.push(...PROMISED.filter((name) => name !== 'end' && !blocks.has(name)));
  if (blocks.has('end') || (!ended && (run.length > 0 || makes))) names.push('end');
  const startUs = run[0]?.atUs ?? 0;
  const marks = names.map((name) => {
    const block = blocks.get(name) ?? [];
    const goal = goalOf(name, block);
    return { name, goal, begunUs: (name === 'end' ? goal : block[0])?.atUs ?? Number.POSITIVE_INFINITY };
  });
  const reached = marks.findLastIndex((mark) => mark.begunUs <= us);
  return marks.map(({ name, goal }, i) => ({
    name,
    state: i < reached ? 'past' : i === reached ? 'now' : 'later',
    isDone: goal !== undefined && goal.atUs <= us,
    afterUs: goal === undefined || name === 'ask' ? 0 : goal.standUs - startUs,
    ...(goal === undefined ? {} : { goal }),
    ...(goal?.ending === undefined ? {} : { ending: goal.ending }),
  }));
}

/** A chapter is reached when its last sentence is told; the asking is its first. An end is one only when it is known. */
function goalOf(name: MilestoneName, block: readonly StoryStep[]): StoryStep | undefined {
  if (name === 'ask') return block[0];
  if (name === 'end') return block.findLast((storyStep) => storyStep.ending !== undefined);
  return block.at(-1);
}

/** An act that makes a Pod, sooner or later. */
export function createsPods(line: string): boolean {
  return /^\s*(?:kubectl\s+)?(?:run|apply|scale|create\s+(?:-f|deploy))/.test(line);
}
