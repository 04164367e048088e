/** The story steps that the page shows: from the automatic narrator or a lesson, plus an open scheduling decision. */
import { type Locale, translatorFor } from '../kit/i18n.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { decisionStorySteps, withDecision } from './decision-story-steps.ts';
import type { Depth } from './depth.ts';
import { readingSeconds, type StorySource, type StoryStep } from './story-step.ts';
import { storyOf } from './story.ts';

export interface StorySettings {
  readonly depth: Depth;
  readonly locale: Locale;
  /** Key of the Pod whose scheduling decision is shown step by step, or null. */
  readonly inside: string | null;
}

export class CurrentStory {
  readonly #trace: TraceWindow;
  #source: StorySource | null = null;
  #cacheKey = '';
  #steps: readonly StoryStep[] = [];

  constructor(trace: TraceWindow) {
    this.#trace = trace;
  }

  /** Null means the automatic narrator. */
  get source(): StorySource | null {
    return this.#source;
  }

  setSource(source: StorySource | null): void {
    this.#source = source;
    this.#cacheKey = '';
  }

  /** Returns the same array until the trace, the source or the settings change. */
  steps({ depth, inside }: StorySettings): readonly StoryStep[] {
    const trace = this.#trace;
    const key = `${trace.version} ${depth} ${inside ?? ''}`;
    if (this.#cacheKey !== key) {
      const steps = this.#source?.storySteps(trace) ?? storyOf(trace, depth);
      this.#steps = withDecision(steps, inside === null ? [] : decisionStorySteps(trace, inside));
      this.#cacheKey = key;
    }
    return this.#steps;
  }
}

/** Reading time of a step's caption. At Wire depth, playback does not wait for captions. */
export function captionSeconds(step: StoryStep, { depth, locale }: StorySettings): number {
  if (depth === 3) return 0;
  const t = translatorFor(locale);
  return readingSeconds(`${t.say(step.what)} ${t.say(step.why)}`);
}
