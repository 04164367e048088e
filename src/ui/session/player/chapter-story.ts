/** The steps of one chapter. */
import type { NoteEvent } from '../../../protocol/trace.ts';
import { type Translate, translatorFor } from '../../kit/i18n.ts';
import { readingSeconds, type StorySource, type StoryStep } from '../../narration/story-step.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { PlayerHost } from '../player-host.ts';
import type { Chapter } from './chapters.ts';

export interface StoryReader {
  readonly stepsOf: (trace: TraceWindow, action: NoteEvent, t: Translate) => readonly StoryStep[];
  /** The overview of a federation plays what passes between the clusters. */
  readonly overviewStepsOf: (trace: TraceWindow, action: NoteEvent) => readonly StoryStep[];
  /** Infinite while the trace does not show the end. */
  readonly endOf: (trace: TraceWindow, action: NoteEvent) => number;
  /** Reads a part of the trace before an instant, which the next story is spared. Returns whether any is left. */
  readonly readAhead: (trace: TraceWindow, untilUs: number) => boolean;
}

export class ChapterStory implements StorySource {
  readonly chapter: Chapter;
  readonly action: NoteEvent;
  readonly endUs: number;
  readonly #session: PlayerHost;
  readonly #reader: StoryReader;
  #cacheKey = '';
  #steps: readonly StoryStep[] = [];
  #withEnd: readonly StoryStep[] = [];

  /** The trace must reach the story's end. */
  constructor(session: PlayerHost, chapter: Chapter, action: NoteEvent, reader: StoryReader) {
    this.chapter = chapter;
    this.action = action;
    this.endUs = Math.min(reader.endOf(session.trace, action), session.trace.frontierUs);
    this.#session = session;
    this.#reader = reader;
  }

  get steps(): readonly StoryStep[] {
    this.#read();
    return this.#steps;
  }

  /** Where the last step holds. */
  get resultUs(): number {
    return this.steps.at(-1)?.standUs ?? this.action.atUs;
  }

  /** A caption lasts until the next step, so the last one is repeated. Playback ends when it reaches the copy. */
  readonly storySteps = (): readonly StoryStep[] => {
    this.#read();
    return this.#withEnd;
  };

  readonly onward = (): boolean => true;

  readonly secondsOf = ({ what, why }: StoryStep): number => {
    const t = translatorFor(this.#session.state.locale);
    return readingSeconds(`${t.say(what)} ${t.say(why)}`);
  };

  #read(): void {
    const { trace, state } = this.#session;
    const key = `${state.locale} ${state.allClusters}`;
    if (key === this.#cacheKey) return;
    const { afterUs = -1, untilUs = Number.POSITIVE_INFINITY } = this.chapter;
    const all = state.allClusters
      ? this.#reader.overviewStepsOf(trace, this.action)
      : this.#reader.stepsOf(trace, this.action, translatorFor(state.locale));
    this.#steps = all.filter(({ atUs, standUs }) => standUs > afterUs && atUs <= untilUs);
    const end = this.#steps
      .slice(-1)
      .map((last) => ({ ...last, atUs: last.standUs + 1, standUs: last.standUs + 1 }));
    this.#withEnd = [...this.#steps, ...end];
    this.#cacheKey = key;
  }
}
