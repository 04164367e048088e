/** Story steps: the captioned moments of a story, and the interface that supplies them. */
import type { EventId } from '../../protocol/ids.ts';
import type { Text } from '../../protocol/text.ts';
import { countUpTo } from '../trace/sorted-index.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import type { Direction } from './direction.ts';

/** The stations of a run, as the strip below the map names them: `story.chapter.<name>`. */
export type Chapter = 'ask' | 'store' | 'control' | 'choose' | 'start' | 'end';

/** How a run ends: what was asked for is so; it waits for something that may never come; it was refused. */
export type Ending = 'done' | 'waits' | 'refused';

/**
 * One chosen moment of a telling: what the caption says from `atUs` until the next beat begins. A step stands at `standUs`, where picture and
 * sentence are about the same thing (the middle of a message's way); atUs ≤ standUs < atUs of the next beat.
 */
export interface StoryStep extends Partial<Direction> {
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
  /** In a lesson: which step this is, from 1, and how many there are. */
  readonly position?: { readonly step: number; readonly of: number };
  /** The action or fault that led to this step. Only the automatic narrator sets it. */
  readonly root?: EventId;
  /** Objects and commands whose diagnosis takes precedence over this caption. See diagnosed-caption.ts. */
  readonly concerns?: readonly string[];
  /** Set if the step is a motion that runs from `atUs` to `standUs`: how long it takes on screen. */
  readonly motionInSeconds?: number;
  /** How the motion's time on screen is divided. Without them, virtual time runs evenly. */
  readonly keyframes?: readonly Keyframe[];
  /** In a lesson: the earlier step whose form it shows again. */
  readonly recalled?: StoryStep;
  /** The step plays in a component's inside view. */
  readonly isInside?: boolean;
  /** In a lesson: YAML or output takes about half of the canvas. */
  readonly hasEvidence?: boolean;
  /** In a lesson: the step asks to click a card, so none is dimmed. */
  readonly asksForCard?: boolean;
  /** In a lesson: the messages that led to the step, in order. */
  readonly hops?: readonly EventId[];
  /** In a replay: the name of its chapter, and the steps that it expands into. */
  readonly title?: Text;
  readonly details?: (() => readonly StoryStep[]) | undefined;
}

/** An instant, and the share of a motion that has played by then. Both increase from one keyframe to the next. */
export type Keyframe = readonly [us: number, progress: number];

type Motion = Pick<StoryStep, 'atUs' | 'standUs' | 'keyframes'>;

function interpolate({ atUs, standUs, keyframes }: Motion, value: number, from: 0 | 1): number {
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
export const progressAt = (step: Motion, us: number): number => interpolate(step, us, 0);

export const instantAtProgress = (step: Motion, progress: number): number => interpolate(step, progress, 1);

/** A step of a Pod's story, which has a picture and a progress row of its own. */
export const isPodMotion = (step: StoryStep | undefined): boolean =>
  step?.motionInSeconds !== undefined &&
  step.position === undefined &&
  step.title === undefined &&
  !step.isInside;

/** A step of a replay that names what it draws. It shows no messages, at any depth. */
export const isDirectedReplay = (step: StoryStep | undefined): boolean =>
  step?.subjects !== undefined && step.position === undefined;

/** Whoever tells what is seen: the free story, a scheduling decision from inside, a lesson. Beats are sorted by time and pure functions of the trace. */
export interface StorySource {
  readonly storySteps: (trace: TraceWindow) => readonly StoryStep[];
  /**
   * Asked when a step, or playing, comes to the end of the last beat. True: more will come by itself, so go on looking. Without
   * it the free story's rule holds: more comes until a beat with an ending.
   */
  readonly onward?: () => boolean;
  /** Whether the next beat needs nothing but time: then it is looked for, were it minutes away. */
  readonly awaits?: () => boolean;
  /** Called when Next has found no step. Returns true if it has told the user why. */
  readonly explainStall?: () => boolean;
  /** How long a caption stays, if not for its full reading time. */
  readonly secondsOf?: (storyStep: StoryStep) => number;
}

const atOf = (storyStep: StoryStep) => storyStep.atUs;

/** The beat that is told at an instant, or undefined before the first. */
export function storyStepAt(storySteps: readonly StoryStep[], us: number): StoryStep | undefined {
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
