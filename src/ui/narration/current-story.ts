/** The story steps that the page shows: a chapter's, the open scene's or a lesson's. Live has none. */
import { type Locale, translatorFor } from '../kit/i18n.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { readingSeconds, type StorySource, type StoryStep } from './story-step.ts';

const NO_STEPS: readonly StoryStep[] = [];

export interface StorySettings {
  readonly locale: Locale;
  /** A replay's steps take precedence over all others. */
  readonly replay: { readonly story: StorySource } | null;
}

export class CurrentStory {
  readonly #trace: TraceWindow;
  #source: StorySource | null = null;
  #scene: StorySource | null = null;
  #cacheKey = '';
  #cachedSource: StorySource | null = null;
  #steps: readonly StoryStep[] = [];

  constructor(trace: TraceWindow) {
    this.#trace = trace;
  }

  /** The lesson's. */
  get source(): StorySource | null {
    return this.#source;
  }

  setSource(source: StorySource | null): void {
    this.#source = source;
    this.#cacheKey = '';
  }

  /** While the scene is open, its steps replace a lesson's. */
  setScene(scene: StorySource | null): void {
    this.#scene = scene;
  }

  /** The source that is shown: a replay's, the scene's or a lesson's. */
  activeSource({ replay }: StorySettings): StorySource | null {
    return replay?.story ?? this.#scene ?? this.#source;
  }

  /** Returns the same array until the trace, the source or the settings change. */
  steps(settings: StorySettings): readonly StoryStep[] {
    const { replay } = settings;
    const trace = this.#trace;
    if (replay !== null) return replay.story.storySteps(trace);
    const source = this.activeSource(settings);
    const key = String(trace.version);
    if (this.#cacheKey !== key || this.#cachedSource !== source) {
      this.#steps = source?.storySteps(trace) ?? NO_STEPS;
      this.#cachedSource = source;
      this.#cacheKey = key;
    }
    return this.#steps;
  }
}

/** Reading time of a step's caption. */
export function captionSeconds(step: StoryStep, { locale }: StorySettings): number {
  const t = translatorFor(locale);
  return readingSeconds(`${t.say(step.what)} ${t.say(step.why)}`);
}
