/** What the next press of Next does. The button's label and the chart both follow from it. */
import type { StoryStep } from '../../narration/story-step.ts';
import type { Playhead } from '../../playback/playhead.ts';
import type { Chapter } from './chapters.ts';

export type NextMove =
  /** `motion` finishes the one that is playing. `wait`: the engine is still computing. */
  | { readonly kind: 'motion' | 'wait' }
  /** `number` counts from 1, and is past `count` while the step is still to be computed. */
  | { readonly kind: 'step'; readonly number: number; readonly count: number; readonly skipsInUs: number }
  | { readonly kind: 'chapter'; readonly chapter: Chapter }
  /** `live` goes back to Live, and `skip` from there to the next change. `end`: this story is all there is. */
  | { readonly kind: 'live' | 'skip' | 'end' };

/** A shorter wait is not worth a mention. An Outcome always comes after 2.1 s of quiet. */
const WAIT_MIN_IN_US = 2_500_000;

/** The time that passes before a step, or 0 if it is short. `fromUs` is where the first step comes from. */
export function waitBefore(steps: readonly StoryStep[], index: number, fromUs?: number): number {
  const toUs = steps[index]?.standUs ?? 0;
  const waitInUs = toUs - (steps[index - 1]?.standUs ?? fromUs ?? toUs);
  return waitInUs > WAIT_MIN_IN_US ? waitInUs : 0;
}

/** Undefined at the last step. */
export function moveWithin(steps: readonly StoryStep[], { us, isInMotion }: Playhead): NextMove | undefined {
  const index = steps.findIndex(({ standUs }) => standUs > us);
  const step = steps[index];
  if (step === undefined) return undefined;
  if (isInMotion || us > step.atUs) return { kind: 'motion' };
  return { kind: 'step', number: index + 1, count: steps.length, skipsInUs: waitBefore(steps, index) };
}
