const SESSION = 'kube-orrery.session';
const VISIT = 'kube-orrery.visit.';
/** A page that is just going away may hold the lock for a moment: that is not worth a word. */
const SAY_AFTER_MS = 1_000;

/**
 * Two tabs that write one session would tear it apart: the first keeps it, the next waits until that one is gone. Where a browser has no locks
 * (an address without https), every tab is the only one.
 */
export class SessionLock {
  readonly #visit: string;
  readonly #elsewhere: () => void;
  #release: (() => void)[] = [];
  #asked: AbortController | null = null;

  constructor(visit: string, elsewhere: () => void) {
    this.#visit = visit;
    this.#elsewhere = elsewhere;
  }

  /** Resolves when this page has it. */
  async take(): Promise<void> {
    if (!('locks' in navigator)) return;
    const asked = new AbortController();
    this.#asked = asked;
    this.#hold(VISIT + this.#visit, asked.signal).catch(() => undefined);
    const timer = setTimeout(() => void this.#sayIfHeld(), SAY_AFTER_MS);
    try {
      await this.#hold(SESSION, asked.signal);
    } finally {
      clearTimeout(timer);
    }
  }

  free(): void {
    this.#asked?.abort();
    for (const release of this.#release.splice(0)) release();
  }

  #hold(name: string, signal: AbortSignal): Promise<void> {
    return new Promise((held, refused) => {
      navigator.locks
        .request(name, { signal }, () => {
          held();
          return new Promise<void>((release) => {
            this.#release.push(release);
          });
        })
        .catch(refused);
    });
  }

  async #sayIfHeld(): Promise<void> {
    const { held = [] } = await navigator.locks.query();
    if (held.some(({ name }) => name === SESSION)) this.#elsewhere();
  }
}

/** Visits whose pages are open. */
export async function openVisitIds(): Promise<ReadonlySet<string>> {
  if (!('locks' in navigator)) return new Set();
  const { held = [] } = await navigator.locks.query();
  return new Set(held.flatMap(({ name = '' }) => (name.startsWith(VISIT) ? [name.slice(VISIT.length)] : [])));
}
