/** Downloads public files for the command that the user has just typed, once they have agreed to the host. */
import { createStore } from 'zustand/vanilla';
import { downloadAddressOf, type DownloadResult } from '../../../protocol/download.ts';
import type { Session } from '../../session/session.ts';
import { fetchFile } from './fetch-file.ts';

const CONSENT_PREFIX = 'orrery.download-host.';

/** Consent lasts as long as the tab. Without storage, as in a sandboxed frame, it lasts for one download. */
function hasConsent(host: string, gives = false): boolean {
  try {
    if (gives) sessionStorage.setItem(CONSENT_PREFIX + host, 'yes');
    return sessionStorage.getItem(CONSENT_PREFIX + host) !== null;
  } catch {
    return gives;
  }
}

interface DownloadState {
  /** The address that waits for the user's consent. */
  readonly question: string | null;
}

/** The running line. Only this object knows its key, so a link or a message cannot forge one. */
interface OwnLine {
  readonly key: number;
  readonly controller: AbortController;
  /** Null while a download is under way. */
  readonly results: Map<string, DownloadResult | null>;
  readonly delivered: Set<string>;
}

export class Downloads {
  readonly store = createStore<DownloadState>(() => ({ question: null }));
  readonly #session: Session;
  readonly #terminal: string;
  #line: OwnLine | null = null;

  constructor(session: Session, terminal: string) {
    this.#session = session;
    this.#terminal = terminal;
  }

  /** Returns the `downloadKey` for a line that the user has typed. */
  begin(): number {
    this.end();
    const [key = 0] = crypto.getRandomValues(new Uint32Array(1));
    this.#line = { key, controller: new AbortController(), results: new Map(), delivered: new Set() };
    return key;
  }

  get isActive(): boolean {
    return this.#line !== null;
  }

  end(): void {
    this.#line?.controller.abort();
    this.#line = null;
    this.#ask(null);
  }

  answer(agrees: boolean): void {
    const url = this.store.getState().question;
    if (url === null || this.#line === null) return;
    if (agrees && hasConsent(new URL(url).host, true)) void this.#download(this.#line, url);
    else this.#line.results.set(url, { failure: 'declined' });
    this.update();
  }

  /** Looks at what the command waits for, and takes the next step. */
  update(): void {
    const line = this.#line;
    const url = line && this.#wantedBy(line);
    const isNew = line !== null && url !== null && !line.results.has(url);
    const needsConsent = isNew && !hasConsent(new URL(url).host);
    this.#ask(needsConsent ? url : null);
    if (line === null || url === null || needsConsent) return;
    if (isNew) return void this.#download(line, url);
    const result = line.results.get(url);
    if (!result || line.delivered.has(url)) return;
    line.delivered.add(url);
    void this.#session.actAsIs({ kind: 'download', session: this.#terminal, url, result });
  }

  /** Null in the past, where an action would start a branch. */
  #wantedBy({ key }: OwnLine): string | null {
    const { trace, playhead } = this.#session;
    if (Math.floor(playhead.us) < Math.floor(playhead.playedToUs)) return null;
    const detail = trace.viewStateAt('kubectl', playhead.us)?.detail;
    const wanted =
      detail?.kind === 'kubectl' && detail.sessions.find(({ id }) => id === this.#terminal)?.download;
    return wanted && wanted.key === key && downloadAddressOf(wanted.url) !== undefined ? wanted.url : null;
  }

  async #download(line: OwnLine, url: string): Promise<void> {
    line.results.set(url, null);
    line.results.set(url, await fetchFile(url, line.controller.signal));
    this.update();
  }

  #ask(question: string | null): void {
    if (this.store.getState().question !== question) this.store.setState({ question });
  }
}
