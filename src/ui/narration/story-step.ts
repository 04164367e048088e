/** Story steps: the captioned moments of a story, and the interface that supplies them. */
import type { Caption, CitedText } from '../../protocol/cited-text.ts';
import type { EventId } from '../../protocol/ids.ts';
import type { Text } from '../../protocol/text.ts';
import { countUpTo } from '../trace/sorted-index.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import type { Direction } from './direction.ts';

/** The stations of a run, as exports name them: `story.chapter.<name>`. */
export type Chapter = 'ask' | 'store' | 'control' | 'choose' | 'start' | 'end';

/** How a run ends: what was asked for is so; it waits for something that may never come; it was refused. */
export type Ending = 'done' | 'waits' | 'refused';

/**
 * One chosen moment of a telling: what the caption says from `atUs` until the next beat begins. A step stands at `standUs`, where picture and
 * sentence are about the same thing (the middle of a message's way); atUs ≤ standUs < atUs of the next beat.
 */
interface BaseStep extends Partial<Direction> {
  readonly atUs: number;
  readonly standUs: number;
  readonly what: Text;
  readonly why: Text;
  /** The event it speaks of, or 0. */
  readonly event: EventId;
  /** What lights up on the map while it is said: part ids, object keys, `hop:12`. */
  readonly lights: readonly string[];
  readonly chapter: Chapter;
  /** Set on the last beat of a run. */
  readonly ending?: Ending;
  /** The Pod, Deployment … that the run is about, as an object key; empty if none. */
  readonly subject: string;
}

/** A caption that the narrator derives from the trace. The playhead sets its pace. */
export interface NarratedStep extends BaseStep {
  readonly kind: 'narrated';
  /** The action or fault that led to this step. */
  readonly root: EventId;
  /** Objects and commands whose diagnosis takes precedence over this caption. See diagnosed-caption.ts. */
  readonly concerns?: readonly string[];
  /** For the caption's variables that do not come from its event or its subject. */
  readonly sources?: CitedText['sources'];
}

/** A step in the replay of a command or a fault. */
export interface ReplayStep extends Omit<NarratedStep, 'kind' | keyof Caption>, Caption {
  readonly kind: 'replay';
  /** The requests and printed lines that it shows, if they decide its place among the other steps. */
  readonly events?: readonly EventId[];
  /** The name of its chapter. */
  readonly title: Text;
  /** Missing if the step only repeats the narrator's caption. */
  readonly motionInSeconds?: number;
  /** The steps that it expands into. */
  readonly details?: (() => readonly StoryStep[]) | undefined;
}

interface TimedStep extends BaseStep {
  /** How long the motion from `atUs` to `standUs` takes on screen. */
  readonly motionInSeconds: number;
}

/** A motion of one Pod's path, which has its own picture and progress row. Only a stuck Pod's has a root and concerns. */
export interface MotionStep
  extends Omit<TimedStep, keyof Caption>,
    Caption,
    Partial<Pick<NarratedStep, 'root' | 'concerns'>> {
  readonly kind: 'motion';
}

/** A step of the user's controller, which plays in its inside view. */
export interface ReconcileStep extends TimedStep {
  readonly kind: 'reconcile';
}

export interface LessonStoryStep extends Omit<TimedStep, keyof Caption>, Caption {
  readonly kind: 'lesson';
  readonly subjects: Direction['subjects'];
  /** Which step this is, from 1, and how many there are. */
  readonly position: { readonly step: number; readonly of: number };
  /** The step plays in a component's inside view. */
  readonly isInside: boolean;
  /** YAML or output takes about half of the canvas. */
  readonly hasEvidence: boolean;
  /** The step asks to click a card, so none is dimmed. */
  readonly asksForCard: boolean;
  /** It shows the run that its dial has chosen, and not the lesson's own. */
  readonly hasDial?: boolean;
  /** The messages that led to the step, in order. */
  readonly hops: readonly EventId[];
  /** How the motion's time on screen is divided. The first step has no motion to divide. */
  readonly keyframes?: readonly Keyframe[];
  /** The earlier step whose form it shows again. */
  readonly recalled?: LessonStoryStep;
}

export type StoryStep = NarratedStep | ReplayStep | MotionStep | ReconcileStep | LessonStoryStep;

/** For reading a lesson's fields from a step of any kind. */
export const asLessonStep = (step: StoryStep | undefined): LessonStoryStep | undefined =>
  step?.kind === 'lesson' ? step : undefined;

/** Undefined if the step is not a motion. */
export const motionSecondsOf = (step: StoryStep | undefined): number | undefined =>
  step?.kind === 'narrated' ? undefined : step?.motionInSeconds;

/** The action or fault that led to the step, if it names one. */
export const rootOf = (step: StoryStep): EventId | undefined =>
  step.kind === 'lesson' || step.kind === 'reconcile' ? undefined : step.root;

export const playsInside = (step: StoryStep | undefined): boolean =>
  step?.kind === 'lesson' ? step.isInside : step?.kind === 'reconcile';

/** An instant, and the share of a motion that has played by then. Both increase from one keyframe to the next. */
export type Keyframe = readonly [us: number, progress: number];

export type MotionTiming = Pick<LessonStoryStep, 'atUs' | 'standUs' | 'keyframes'>;

function interpolate({ atUs, standUs, keyframes }: MotionTiming, value: number, from: 0 | 1): number {
  const all: readonly Keyframe[] = keyframes ?? [
    [atUs, 0],
    [standUs, 1],
  ];
  const to = from === 0 ? 1 : 0;
  const index = all.findIndex((keyframe) => keyframe[from] > value);
  const [before, after] = [all.at(index < 0 ? -1 : Math.max(0, index - 1)) as Keyframe, all[index]];
  if (after === undefined || index === 0) return before[to];
  return before[to] + ((after[to] - before[to]) * (value - before[from])) / (after[from] - before[from]);
}

/** 0 to 1. It stays 1 after the motion. */
export const progressAt = (step: MotionTiming, us: number): number => interpolate(step, us, 0);

export const instantAtProgress = (step: MotionTiming, progress: number): number =>
  interpolate(step, progress, 1);

/** Whoever tells what is seen: the free story, a scheduling decision from inside, a lesson. Beats are sorted by time and pure functions of the trace. */
export interface StorySource {
  readonly storySteps: (trace: TraceWindow) => readonly StoryStep[];
  /**
   * Asked when a step, or playing, comes to the end of the last beat. True: more will come by itself, so go on looking. Without
   * it the free story's rule holds: more comes until a beat with an ending.
   */
  readonly onward?: () => boolean;
  /** Asked at each press of Next. True if the press has changed the current step, which then stays. */
  readonly takesNext?: () => boolean;
  /** Whether the next beat needs nothing but time: then it is looked for, were it minutes away. */
  readonly awaits?: () => boolean;
  /** Called when Next has found no step. Returns true if it has told the user why. */
  readonly explainStall?: () => boolean;
  /** How long a caption stays, if not for its full reading time. */
  readonly secondsOf?: (storyStep: StoryStep) => number;
}

const atOf = (storyStep: StoryStep) => storyStep.atUs;

/** The beat that is told at an instant, or undefined before the first. */
export function storyStepAt<Step extends StoryStep>(
  storySteps: readonly Step[],
  us: number,
): Step | undefined {
  return storySteps[countUpTo(storySteps, us, atOf) - 1];
}

const SECONDS_A_WORD = 0.25;
/** Two Chinese characters are about one word. */
const SECONDS_A_CHARACTER = 0.125;

/** How long a person needs for a text: 250 ms a word. */
export function readingSeconds(text: string): number {
  const characters = text.match(/\p{Script=Han}/gu)?.length ?? 0;
  const words = text
    .replaceAll(/\p{Script=Han}/gu, ' ')
    .split(/\s+/)
    .filter((word) => /[\p{L}\p{N}]/u.test(word)).length;
  return words * SECONDS_A_WORD + characters * SECONDS_A_CHARACTER;
}
