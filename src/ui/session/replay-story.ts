/** The steps that a replay plays. While a step is expanded, its details take the place of all others. */
import type { NoteEvent } from '../../protocol/trace.ts';
import { type Translate, translatorFor } from '../kit/i18n.ts';
import { narratedSteps, withTitle } from '../narration/outline/outline.ts';
import { commandSteps } from '../narration/replay-steps.ts';
import {
  motionSecondsOf,
  readingSeconds,
  type StorySource,
  type StoryStep,
  storyStepAt,
} from '../narration/story-step.ts';
import type { Expansion } from '../storage/shared-moment.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import { viewOf } from './canvas.ts';
import type { Session } from './session.ts';

/** The caller supplies it, because the session cannot import the scene. */
export interface StoryReader {
  readonly stepsOf: (trace: TraceWindow, action: NoteEvent, t: Translate) => readonly StoryStep[];
  readonly endOf: (trace: TraceWindow, action: NoteEvent) => number;
  readonly decisionOf: (trace: TraceWindow, pod: string, t: Translate) => readonly StoryStep[];
}

export class ReplayStory implements StorySource {
  readonly #session: Session;
  readonly #action: NoteEvent;
  readonly #reader: StoryReader;
  /** Steps that begin later are left out. */
  readonly #untilUs: number;
  #expansions: readonly Expansion[] = [];
  #cacheKey = '';
  #steps: readonly StoryStep[] = [];
  /** Set once the engine has computed the story to its end. */
  isLoaded = false;

  constructor(session: Session, action: NoteEvent, reader: StoryReader, untilUs = Number.POSITIVE_INFINITY) {
    this.#session = session;
    this.#action = action;
    this.#reader = reader;
    this.#untilUs = untilUs;
  }

  get expansions(): readonly Expansion[] {
    return this.#expansions;
  }

  get isExpanded(): boolean {
    return this.#expansions.length > 0;
  }

  get #playsEveryMessage(): boolean {
    const { state } = this.#session;
    return viewOf(state) !== 'objects' && state.depth === 3;
  }

  #mainSteps(): readonly StoryStep[] {
    const { trace, state } = this.#session;
    const { id } = this.#action;
    if (this.#playsEveryMessage)
      return commandSteps(trace, 3, id).steps.map((step) => withTitle(trace, step));
    // The overview of a federation is a picture of its own, which plays what passes between the clusters.
    return state.allClusters
      ? narratedSteps(trace, id)
      : this.#reader.stepsOf(trace, this.#action, translatorFor(state.locale));
  }

  #detailsOf(steps: readonly StoryStep[], { returnUs, pod }: Expansion): readonly StoryStep[] {
    const step = storyStepAt(steps, returnUs);
    const own = step?.kind === 'replay' ? step.details : undefined;
    const details =
      pod === undefined
        ? own?.()
        : this.#reader.decisionOf(this.#session.trace, pod, translatorFor(this.#session.state.locale));
    return (details ?? []).filter(({ atUs }) => atUs >= this.#action.atUs);
  }

  /** A caption lasts until the next step, so the last one is repeated. Reaching the copy ends these steps. */
  readonly storySteps = (): readonly StoryStep[] => {
    const key = JSON.stringify([
      this.isLoaded,
      this.#playsEveryMessage,
      this.#session.state.locale,
      this.#session.state.allClusters,
      this.#expansions,
    ]);
    if (key === this.#cacheKey) return this.#steps;
    const main: readonly StoryStep[] = this.#mainSteps().filter(({ atUs }) => atUs <= this.#untilUs);
    const steps = this.#expansions.reduce((outer, expansion) => {
      const details = this.#detailsOf(outer, expansion);
      return details.length > 0 ? details : outer;
    }, main);
    const end = steps
      .slice(-1)
      .map((last) => ({ ...last, atUs: last.standUs + 1, standUs: last.standUs + 1 }));
    this.#cacheKey = key;
    this.#steps = [...steps, ...end];
    return this.#steps;
  };

  /** Expands the step at the playhead, or the scheduling of `pod`. Does nothing if there are no details. */
  expand(pod?: string): void {
    const { playhead } = this.#session;
    playhead.pause();
    const steps = this.storySteps();
    const expansion = { returnUs: storyStepAt(steps, playhead.us)?.standUs ?? playhead.us, pod };
    const [first] = this.#detailsOf(steps, expansion);
    if (first !== undefined) this.show([...this.#expansions, expansion], first.standUs);
  }

  collapse(): void {
    const last = this.#expansions.at(-1);
    if (last !== undefined) this.show(this.#expansions.slice(0, -1), last.returnUs);
  }

  show(expansions: readonly Expansion[], us: number): void {
    const { playhead } = this.#session;
    this.#expansions = expansions;
    // First, because the old position may be past the end of the new steps.
    playhead.seek(us);
    playhead.told();
  }

  readonly onward = (): boolean => true;

  /** Single messages are many, so only their first sentence is waited for. */
  readonly secondsOf = (step: StoryStep): number => {
    const t = translatorFor(this.#session.state.locale);
    const isMessage =
      this.#playsEveryMessage && motionSecondsOf(step) === undefined && step.ending === undefined;
    return readingSeconds(isMessage ? t.say(step.what) : `${t.say(step.what)} ${t.say(step.why)}`);
  };
}
