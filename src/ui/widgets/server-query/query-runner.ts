/** Sends queries to the engine one at a time, and always the newest. */
import type { Command } from '../../../protocol/command.ts';
import type { Update } from '../../../protocol/update.ts';
import type { Session } from '../../session/session.ts';

/** During playback, the pause between queries leaves the engine time to compute ahead. */
const PAUSE_MIN_IN_MS = 250;
const PAUSE_MAX_IN_MS = 2000;
/** The pause, as a multiple of the time that the last answer took. */
const PAUSE_FACTOR = 3;

type Unnumbered<C> = C extends unknown ? Omit<C, 'id'> : never;

/** How to query one server. It must be the same object for as long as the view is mounted. */
export interface QueryAdapter<Q, A> {
  readonly commandOf: (question: Q) => Unnumbered<Command>;
  /** Undefined for updates that are not an answer. */
  readonly answerIn: (update: Update) => A | null | undefined;
}

export interface Query<Q> {
  /** Identifies the run and what is asked about, apart from the time. */
  readonly subject: string;
  readonly question: Q;
}

/** The answer is undefined if the engine refused the query. */
type OnAnswer<Q, A> = (query: Query<Q>, answer: A | null | undefined) => void;

export class QueryRunner<Q, A> {
  readonly #session: Pick<Session, 'ask'>;
  readonly #adapter: QueryAdapter<Q, A>;
  readonly #onAnswer: OnAnswer<Q, A>;
  #wanted: Query<Q> | null = null;
  #inFlight: Query<Q> | null = null;
  #isPlaying = false;
  #pause: ReturnType<typeof setTimeout> | undefined;

  constructor(session: Pick<Session, 'ask'>, adapter: QueryAdapter<Q, A>, onAnswer: OnAnswer<Q, A>) {
    this.#session = session;
    this.#adapter = adapter;
    this.#onAnswer = onAnswer;
  }

  want(query: Query<Q>, isPlaying: boolean): void {
    this.#wanted = query;
    this.#isPlaying = isPlaying;
    if (!isPlaying) this.#endPause();
    this.#askNext();
  }

  /** Forgets all queries. An engine that has been replaced will not answer the one in flight. */
  cancel(): void {
    this.#wanted = null;
    this.#inFlight = null;
    this.#endPause();
  }

  #endPause(): void {
    clearTimeout(this.#pause);
    this.#pause = undefined;
  }

  #pauseFor(delayInMs: number): void {
    this.#pause = setTimeout(() => {
      this.#pause = undefined;
      this.#askNext();
    }, delayInMs);
  }

  #askNext(): void {
    const query = this.#wanted;
    if (query === null || this.#inFlight !== null || this.#pause !== undefined) return;
    this.#wanted = null;
    this.#inFlight = query;
    const askedAtMs = performance.now();
    const id = this.#session.ask(this.#adapter.commandOf(query.question), (update) => {
      if (this.#inFlight !== query) return true;
      if (update.kind === 'broken' || update.kind === 'started') {
        this.#inFlight = null;
        this.#wanted ??= query;
        // Not at once: a listener that is added now would be given this same update.
        this.#pauseFor(PAUSE_MIN_IN_MS);
        return true;
      }
      if (!('id' in update) || update.id !== id) return false;
      this.#inFlight = null;
      this.#onAnswer(query, this.#adapter.answerIn(update));
      const pauseInMs = Math.max(PAUSE_MIN_IN_MS, PAUSE_FACTOR * (performance.now() - askedAtMs));
      if (this.#isPlaying) this.#pauseFor(Math.min(PAUSE_MAX_IN_MS, pauseInMs));
      else this.#askNext();
      return true;
    });
  }
}
