/** A `#run=` link has its own session and worker, so it can neither see nor change the user's work. */
import { createStore } from 'zustand/vanilla';
import type { Text } from '../../protocol/text.ts';
import { extensionError, RunError } from '../../ui/figure/play-run.ts';
import { followPreferences, preferencesOf } from '../../ui/session/follow-preferences.ts';
import type { Session } from '../../ui/session/session.ts';
import type { SessionState } from '../../ui/session/state.ts';
import { openWatchedSession } from '../../ui/session/watched-session.ts';
import { whenReady } from '../../ui/session/when-ready.ts';
import { memoryJournal } from '../../ui/storage/journal.ts';
import { parseRunLink, type RunLink } from '../../ui/storage/link/run-link.ts';
import { UnreadableLinkError } from '../../ui/storage/link/unreadable-link-error.ts';
import { connectEngine } from '../connect.ts';
import { preparedBuild } from '../prepared/prepared-build.ts';
import { playLink } from './play-link.ts';
import { withoutExtensions } from './without-extensions.ts';

/** `begun` counts the commands that have been started. */
export type RunStatus =
  | { readonly kind: 'running' | 'stopped'; readonly begun: number }
  | {
      readonly kind: 'failed';
      readonly begun: number;
      readonly text: Text;
      readonly output: readonly string[];
    }
  | { readonly kind: 'ready'; readonly session: Session; readonly notice: Text | undefined };

/** The page's session, whose preferences apply, or the settings of an embedded page. */
type Host = { readonly page: Session } | { readonly settings: Partial<SessionState> };

/** The link, or the error that names its mistake. */
export async function readRunLink(hash: string): Promise<RunLink | UnreadableLinkError> {
  try {
    return (await parseRunLink(hash)) ?? new UnreadableLinkError({ code: 'runLink.noCommand', params: {} });
  } catch (error) {
    if (error instanceof UnreadableLinkError) return error;
    throw error;
  }
}

function runErrorOf(error: unknown): RunError {
  if (error instanceof RunError) return error;
  const reason = error instanceof Error ? error.message : String(error);
  return new RunError({ code: 'place.failed.other', params: { reason } }, []);
}

export class LinkRun {
  readonly link: RunLink;
  readonly status = createStore<RunStatus>(() => ({ kind: 'running', begun: 0 }));
  readonly #host: Host;
  #attempt = new AbortController();
  #begun = 0;

  constructor(link: RunLink, host: Host) {
    this.link = link;
    this.#host = host;
  }

  /** Runs the link from its beginning, in a new cluster. */
  start(): void {
    this.#attempt.abort();
    this.#attempt = new AbortController();
    const { signal } = this.#attempt;
    this.#begun = 0;
    this.status.setState({ kind: 'running', begun: 0 }, true);
    this.#play(signal).catch((error: unknown) => signal.aborted || this.#fail(runErrorOf(error)));
  }

  /** Ends the worker, even in the middle of a command. */
  stop(): void {
    this.#attempt.abort();
    this.status.setState({ kind: 'stopped', begun: this.#begun }, true);
  }

  #fail({ text, output }: RunError): void {
    this.#attempt.abort();
    this.status.setState({ kind: 'failed', begun: this.#begun, text, output }, true);
  }

  async #play(signal: AbortSignal): Promise<void> {
    const session = this.#openSession(signal);
    const isUp = whenReady(session.store);
    void session.start();
    await isUp;
    const notice = await playLink(session, this.link, () => {
      signal.throwIfAborted();
      this.status.setState({ kind: 'running', begun: (this.#begun += 1) }, true);
    });
    signal.throwIfAborted();
    this.status.setState({ kind: 'ready', session, notice }, true);
  }

  #openSession(signal: AbortSignal): Session {
    const host = this.#host;
    const page = 'page' in host ? host.page : undefined;
    const engine = withoutExtensions(connectEngine(), () =>
      this.#fail(extensionError(this.link.commands[this.#begun - 1] ?? '')),
    );
    const { session, stopWatching } = openWatchedSession(engine, {
      preset: this.link.preset,
      seed: this.link.seed,
      page,
      prepared: preparedBuild,
      journal: memoryJournal(),
      settings: 'page' in host ? preferencesOf(host.page.state) : host.settings,
    });
    const stopFollowing = page && followPreferences(session, page);
    // The same commands would stop a new engine again.
    const stopListening = session.store.subscribe((state) => {
      if (state.engine === 'restarting' || state.engine === 'broken')
        this.#fail(
          new RunError(
            { code: this.#begun === 0 ? 'storage.engine.noStart' : 'runLink.engine', params: {} },
            [],
          ),
        );
    });
    signal.addEventListener('abort', () => {
      stopListening();
      stopFollowing?.();
      stopWatching();
      session.playhead.pause();
      session.close();
      engine.end();
    });
    return session;
  }
}
