/** What a place uses to get its cluster ready. Everything stops at the next wait when the user leaves. */
import type { TranslatableText } from '../../kit/i18n.ts';
import { isDownloadFailure } from '../download-failure.ts';
import type { LOADING_STAGES, Place, PlaceStatus } from '../place.ts';
import type { Session } from '../session.ts';
import { isEngineUp, type SessionState } from '../state.ts';

/** Runs one piece of work, and may cancel or reject instead of returning its result. */
export type RunStep = <T>(work: () => T | Promise<T>) => Promise<T>;

export const runDirectly: RunStep = async (work) => work();

/** A failure that the place explains to the user in its own words. */
export class LoadError extends Error {
  readonly text: TranslatableText;

  constructor(text: TranslatableText) {
    super(text.code);
    this.text = text;
  }
}

const ENGINE_FAILED = { code: 'place.failed.engine' } as const;

export function failureOf(error: unknown): PlaceStatus {
  if (error instanceof LoadError)
    return { kind: 'failed', cause: error.text === ENGINE_FAILED ? 'engine' : 'other', text: error.text };
  const reason = error instanceof Error ? error.message : String(error);
  return isDownloadFailure(error)
    ? { kind: 'failed', cause: 'download', text: { code: 'place.failed.download' } }
    : { kind: 'failed', cause: 'other', text: { code: 'place.failed.other', params: { reason } } };
}

export class Loader {
  readonly session: Session;
  /** The place that was on screen last. Undefined when the page has just loaded. */
  readonly from: Place | undefined;
  readonly #signal: AbortSignal;

  constructor(session: Session, from: Place | undefined, signal: AbortSignal) {
    this.session = session;
    this.from = from;
    this.#signal = signal;
  }

  get isLeft(): boolean {
    return this.#signal.aborted;
  }

  /** Waits for something that does not involve the engine, such as a download. */
  readonly wait: RunStep = (work) => this.#race(work, () => false);

  /** Input that `work` gives the session runs ahead of the user's, which waits until the place is ready. */
  readonly run: RunStep = (work) =>
    this.#race(
      () => this.session.asLoader(work),
      ({ engine }, before) => engine !== before.engine && (engine === 'restarting' || engine === 'broken'),
    );

  /** Resolves when the engine is up, or has stopped for good. */
  async whenEngineSettles(): Promise<void> {
    const hasSettled = (state: SessionState) => isEngineUp(state) || state.engine === 'broken';
    if (!hasSettled(this.session.state)) this.report('cluster');
    await this.until(() => hasSettled(this.session.state));
  }

  /** Resolves when the session shows the result of everything that was asked of it. */
  async whenReady(): Promise<void> {
    await this.whenEngineSettles();
    if (this.session.state.engine === 'broken') throw new LoadError(ENGINE_FAILED);
    await this.run(() => this.session.whenCurrent({ kind: 'playback' }, () => undefined));
  }

  /** Looks again whenever the store changes. */
  async until(isTrue: () => boolean): Promise<void> {
    let stop: (() => void) | undefined;
    const changed = () =>
      new Promise<void>((resolve) => {
        stop = this.session.store.subscribe(() => isTrue() && resolve());
      });
    await this.wait(() => (isTrue() ? undefined : changed())).finally(() => stop?.());
  }

  report(stage: (typeof LOADING_STAGES)[number], done = 0): void {
    if (!this.#signal.aborted) this.session.set({ placeStatus: { kind: 'loading', stage, done } });
  }

  async #race<T>(
    work: () => T | Promise<T>,
    hasCrashed: (state: SessionState, before: SessionState) => boolean,
  ): Promise<T> {
    const signal = this.#signal;
    signal.throwIfAborted();
    let stop: (() => void) | undefined;
    const result = await new Promise<T>((resolve, reject) => {
      const abort = () => reject(new Error('The place was left.'));
      const unsubscribe = this.session.store.subscribe((state, before) => {
        if (hasCrashed(state, before)) reject(new LoadError(ENGINE_FAILED));
      });
      signal.addEventListener('abort', abort);
      stop = () => {
        unsubscribe();
        signal.removeEventListener('abort', abort);
      };
      Promise.resolve(work()).then(resolve, reject);
    }).finally(() => stop?.());
    signal.throwIfAborted();
    return result;
  }
}
