/** The chapters that have been played, and those that come next. */
import { type Chapter, isSameAction, type Prompt } from './chapters.ts';

const WAITING_MAX = 20;
const PLAYED_MAX = 20;

const keyOf = ({ id, atUs }: Prompt): string => `${id} ${atUs}`;

export class ChapterQueue {
  played: readonly Chapter[] = [];
  waiting: readonly Chapter[] = [];
  /** The actions that have been in the queue. */
  readonly #known = new Set<string>();

  isNew(prompt: Prompt): boolean {
    return !this.#known.has(keyOf(prompt));
  }

  addFirst(...chapters: readonly Chapter[]): void {
    for (const { prompt } of chapters) this.#known.add(keyOf(prompt));
    this.waiting = [...chapters, ...this.waiting];
  }

  /**
   * The last of `prompts` plays first. The user has seen the earlier ones begin in Live, so their stories follow
   * only as far as they are still going on.
   */
  addLatest(prompts: readonly Prompt[]): void {
    const latest = prompts.at(-1);
    if (latest === undefined) return;
    const overtaken = prompts
      .slice(-WAITING_MAX, -1)
      .filter((prompt) => this.isNew(prompt))
      .map((prompt): Chapter => ({ prompt, afterUs: latest.atUs, lastsToUs: latest.atUs }));
    this.addFirst({ prompt: latest }, ...overtaken.toReversed());
    this.waiting = this.waiting.slice(0, WAITING_MAX);
  }

  take(): Chapter | undefined {
    const [first, ...rest] = this.waiting;
    this.waiting = rest;
    return first;
  }

  /** Without a replacement, the chapter is dropped. */
  replace(chapter: Chapter, replacement?: Chapter): void {
    this.waiting = this.waiting.flatMap((one) => (one === chapter ? (replacement ?? []) : one));
  }

  /** For a story that is played again from its start. */
  dropRestOf(prompt: Prompt): void {
    this.waiting = this.waiting.filter((one) => !isSameAction(one.prompt, prompt));
  }

  addPlayed(chapter: Chapter): void {
    this.played = [...this.played, chapter].slice(-PLAYED_MAX);
  }

  takePlayed(): Chapter | undefined {
    const last = this.played.at(-1);
    this.played = this.played.slice(0, -1);
    return last;
  }

  clear(): void {
    this.played = [];
    this.waiting = [];
  }
}
