import type {
  JournalChange,
  Journal,
  PendingWrite,
  SavedSession,
  StoredSessions,
} from '../../storage/journal.ts';

/** A page's way to the storage of a `SlowBrowser`. */
export interface SlowPage extends Journal {
  /** The page is gone without a word. What it had asked for is carried out up to a point: `finishes` of its changes. */
  readonly kill: (finishes: number) => void;
}

/**
 * What a browser keeps for a site, for tests: one storage that answers after as long as the test wants, and notes that are there at once. One page
 * has the storage, the next ones wait until it lets go.
 */
export class SlowBrowser {
  /** How long the storage takes for an answer. */
  delayInMs = 0;
  /** The database refuses every write. Notes still fit. */
  isFull = false;
  /** Without a scope, drafts last as long as a page. */
  draftScope: string | undefined;
  private current: SavedSession | null = null;
  private taken: readonly string[] = [];
  private readonly aside = new Map<string, SavedSession>();
  private readonly notes = new Map<string, PendingWrite>();
  private readonly live = new Set<string>();
  private readonly waiting: { readonly visit: string; readonly go: () => void }[] = [];
  private owner = '';
  private visits = 0;

  /** Steps of the current session and of those aside. */
  get steps(): readonly SavedSession['steps'][] {
    return [this.current?.steps ?? [], ...[...this.aside.values()].map(({ steps }) => steps)];
  }

  /** The current session and those aside. */
  get sessions(): readonly SavedSession[] {
    return [...(this.current === null ? [] : [this.current]), ...this.aside.values()];
  }

  /** A browser that is killed has not yet put the newest notes on its disk. */
  loseNotes(): void {
    this.notes.clear();
  }

  openPage(): SlowPage {
    this.visits += 1;
    const visit = `visit-${String(this.visits).padStart(4, '0')}`;
    let changes: {
      readonly change: JournalChange;
      readonly done: () => void;
      readonly failed: (e: Error) => void;
    }[] = [];
    let isDead = false;
    const carryOutNext = () => {
      const next = changes.shift();
      if (next === undefined) return;
      if (this.owner !== visit || next.change.behind > (this.current?.steps.length ?? 0))
        return next.failed(new Error('closed'));
      if (this.isFull) return next.failed(new Error('quota exceeded'));
      this.apply(next.change);
      next.done();
    };
    const close = (finishes: number) => {
      for (let i = 0; i < finishes; i += 1) carryOutNext();
      const lost = changes;
      changes = [];
      this.live.delete(visit);
      this.free(visit);
      for (const { failed } of lost) failed(new Error('closed'));
    };
    return {
      visit,
      expects: () => this.current !== null,
      open: async (): Promise<StoredSessions> => {
        this.live.add(visit);
        await this.lockFor(visit);
        await new Promise((answer) => setTimeout(answer, this.delayInMs));
        if (this.owner !== visit) throw new Error('closed');
        const notes = [...this.notes.values()].filter((note) => !this.live.has(note.visit));
        return structuredClone({ current: this.current, aside: this.aside, taken: this.taken, notes });
      },
      write: (change) =>
        new Promise((done, failed) => {
          changes.push({ change: structuredClone(change), done, failed });
          setTimeout(() => isDead || carryOutNext(), this.delayInMs);
        }),
      note: (note) => {
        if (isDead) return;
        if (note === null) this.notes.delete(visit);
        else this.notes.set(visit, structuredClone(note));
      },
      forget: (notes) => {
        for (const note of notes) this.notes.delete(note.visit);
      },
      close: () => close(Infinity === this.delayInMs ? 0 : changes.length),
      kill: (finishes) => {
        isDead = true;
        close(Math.min(finishes, changes.length));
      },
    };
  }

  private apply({ behind, steps, place, taken, aside = [] }: JournalChange): void {
    this.current = { steps: [...(this.current?.steps.slice(0, behind) ?? []), ...steps], place };
    this.taken = taken;
    for (const [name, session] of aside) {
      if (session === null) this.aside.delete(name);
      else this.aside.set(name, session);
    }
  }

  private lockFor(visit: string): Promise<void> {
    if (this.owner === '') this.owner = visit;
    if (this.owner === visit) return Promise.resolve();
    return new Promise((go) => this.waiting.push({ visit, go }));
  }

  private free(visit: string): void {
    const at = this.waiting.findIndex((other) => other.visit === visit);
    if (at >= 0) this.waiting.splice(at, 1);
    if (this.owner !== visit) return;
    const next = this.waiting.shift();
    this.owner = next?.visit ?? '';
    next?.go();
  }
}
