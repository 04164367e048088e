/** Saves a session's steps and position so that they survive a reload. */
import type { SessionRecord, SessionStep } from '../../protocol/action.ts';
import { RELEASE } from '../../protocol/release.ts';
import type { Journal, SessionPosition, SavedSession, StoredSessions } from './journal.ts';
import { type MergeEffect, isEmptySession, mergeWithStorage, sessionNameOf } from './storage-merge.ts';

const SAVE_AFTER_MS = 500;
const SAVE_PLAYING_EVERY_MS = 3_000;
/** Longest time that an act waits for a storage that is open. A write takes milliseconds, but on a busy machine more than a tenth of a second. */
const WRITE_MAX_IN_MS = 2_000;
/** So long the first write after opening may hold up what comes next: a person does not notice it. */
const MOMENT_IN_MS = 100;
/** So many visits are remembered, should a note of theirs turn up again. */
const VISITS_MAX = 32;

interface SaverOptions {
  readonly journal: Journal;
  readonly position: () => SessionPosition;
  /** False while the world boots or is about to be replaced. The last known position is saved instead. */
  readonly hasPosition: () => boolean;
  readonly isOffered: (preset: string) => boolean;
  readonly momentName: () => string;
  /** Storage has responded. Called while no step is waiting to be saved. */
  readonly onOpened: (effect: MergeEffect) => void;
}

interface ExchangeOptions {
  /** The session to load if none is saved under the name. */
  readonly fallback?: SavedSession | undefined;
  /** Saves the current session under this name instead of its own. */
  readonly saveAs?: string | undefined;
  /** Returns the next session with further steps, which are written with it. */
  readonly extended?: ((next: SavedSession) => SavedSession) | undefined;
  /** Called as soon as `steps` belong to the next session, before that is written. */
  readonly onExchanged?: (next: SavedSession | null) => void;
}

/**
 * What of a session outlives the page: its steps, and where it stands.
 *
 * A step is written before it is carried out, so that a killed browser loses nothing that was seen. But nobody waits longer than two
 * seconds for that, and only once: if the storage is not there yet, or stalls, the step is put into a note (`Journal.note`) and carried out. What is noted
 * survives a reload and a closed page; a browser that is killed may take the last seconds of it along. As soon as the storage answers, it is
 * given all steps in their order, each once.
 */
export class SessionSaver {
  readonly #options: SaverOptions;
  #steps: readonly SessionStep[] = [];
  /** How many of the last steps are still being written, and have not been sent to the engine. */
  #unsent = 0;
  #aside: ReadonlyMap<string, SavedSession> = new Map();
  #taken: readonly string[] = [];
  #isOpen = false;
  #hasMet = false;
  /** How many steps came with the page (a shared moment) and not from a person. */
  #given = 0;
  /** How many steps surely lie in the storage, and how many it was given. */
  #sure = 0;
  #handed = 0;
  /** An act has waited in vain, and the storage has not caught up since. */
  #isStalled = false;
  /** What is aside and was not confirmed; null = taken away. */
  readonly #unsure = new Map<string, SavedSession | null>();
  /** Grows when another session takes the place of this one: answers to what was written before count no more. */
  #epoch = 0;
  /** Counts how often the storage was asked: only the last answer counts. */
  #question = 0;
  #turn = 0;
  #lastPlace: SessionPosition | null = null;
  #queue: Promise<void> = Promise.resolve();
  #timer: ReturnType<typeof setTimeout> | undefined;
  #timerDueMs = 0;

  constructor(options: SaverOptions) {
    this.#options = options;
  }

  /** True once the storage has answered. */
  get isHere(): boolean {
    return this.#isOpen;
  }

  /** True if a person has done something that a session of its own must be made of. */
  get isTouched(): boolean {
    return this.#steps.length > Math.max(this.#sure, this.#given);
  }

  /** The steps that the engine has been given. */
  get steps(): readonly SessionStep[] {
    return this.#unsent === 0 ? this.#steps : this.#steps.slice(0, -this.#unsent);
  }

  /** The name under which the session would be set aside. */
  get sessionName(): string {
    return sessionNameOf(this.#options.position());
  }

  get current(): SavedSession {
    return {
      steps: this.#steps,
      place: { ...this.#options.position(), usedAtMs: this.#lastPlace?.usedAtMs },
    };
  }

  /** The sessions that are set aside, by name. */
  get inactive(): ReadonlyMap<string, SavedSession> {
    return this.#aside;
  }

  hasInactive(name: string): boolean {
    return this.#aside.has(name);
  }

  recordOf(seed: number, preset: string, steps = this.steps): SessionRecord {
    return { version: 2, release: RELEASE, seed, preset, steps };
  }

  /** The page begins with a session that nobody has to fetch. */
  beginWith(steps: readonly SessionStep[]): void {
    this.#steps = steps;
    this.#given = steps.length;
  }

  /** Waits for the storage, brings together what it holds with what was done here, and says so by `onOpened`. Rejects when it refuses. */
  async open(): Promise<void> {
    const { journal, isOffered, onOpened } = this.#options;
    this.#question += 1;
    const question = this.#question;
    const found = await journal.open();
    await this.#whenIdle(async () => {
      // The page was left in the meantime: what was read then is old.
      if (question !== this.#question) return;
      // A page that comes back goes on where it was: what others did in clusters of their own waits for the next visit.
      const shelf = this.#hasMet ? { ...found, notes: found.notes.filter((note) => note.hasMet) } : found;
      const mine = {
        saved: { steps: this.#steps, place: this.#place() },
        known: Math.max(this.#sure, this.#given),
        hasMet: this.#hasMet,
        aside: this.#aside,
        momentName: this.#options.momentName(),
      };
      const { arrival, current, aside } = mergeWithStorage(shelf, mine, isOffered);
      this.#adopt(shelf, current, aside);
      this.#isOpen = true;
      this.#hasMet = true;
      onOpened(arrival);
      const isNews = this.#steps.length > this.#sure || this.#unsure.size > 0 || shelf.notes.length > 0;
      if (!isNews) return;
      const done = this.#write(current.place);
      void done.then((isWritten) => isWritten && journal.forget(shelf.notes));
      if (!(await within(done, MOMENT_IN_MS))) this.#note(current.place);
    });
  }

  /** From here on the session is what storage and page made of it together; what of that the storage does not hold yet is unsure. */
  #adopt(shelf: StoredSessions, current: SavedSession, aside: ReadonlyMap<string, SavedSession>): void {
    const there = shelf.current?.steps ?? [];
    const isBehind = there.every((step, i) => step === current.steps[i]);
    this.#steps = current.steps;
    this.#sure = isBehind ? there.length : 0;
    this.#handed = this.#sure;
    this.#given = 0;
    this.#epoch += 1;
    this.#turn = Math.max(this.#turn, current.place.turn ?? 0, shelf.current?.place.turn ?? 0);
    this.#lastPlace = current.place;
    for (const [name, session] of aside)
      if (shelf.aside.get(name) !== session) this.#unsure.set(name, session);
    for (const name of [...shelf.aside.keys(), ...this.#unsure.keys()])
      if (!aside.has(name)) this.#unsure.set(name, null);
    this.#aside = aside;
    this.#taken = [
      ...shelf.taken,
      ...shelf.notes.map(({ visit }) => visit),
      this.#options.journal.visit,
    ].slice(-VISITS_MAX);
  }

  /** Writes a step down and then carries it out; steps keep their order. */
  take(step: SessionStep, carryOut: () => void): Promise<void> {
    return this.#inOrder(async () => {
      this.#steps = [...this.#steps, step];
      this.#unsent = 1;
      this.#lastPlace = { ...this.#place(), usedAtMs: Date.now(), otherBranch: undefined };
      await this.#written(this.#lastPlace);
      this.#unsent = 0;
      carryOut();
    });
  }

  /** Adds many steps in one write. `extended` returns the session with them, and `onExtended` runs before the write. */
  extend(
    extended: (steps: readonly SessionStep[]) => SavedSession,
    onExtended: (saved: SavedSession) => void,
  ): Promise<void> {
    return this.#inOrder(async () => {
      const saved = extended(this.#steps);
      this.#steps = saved.steps;
      this.#turn += 1;
      this.#lastPlace = { ...saved.place, turn: this.#turn, usedAtMs: Date.now() };
      onExtended(saved);
      await this.#written(this.#lastPlace);
    });
  }

  /** Replaces the session's first steps, `before`, and keeps those that were taken since. */
  replaceSteps(before: readonly SessionStep[], after: readonly SessionStep[]): Promise<void> {
    return this.#inOrder(async () => {
      // Storage has responded in the meantime, and merged other steps in.
      if (before.some((step, i) => step !== this.#steps[i])) return;
      const changed = before.findIndex((step, i) => step !== after[i]);
      const kept = changed < 0 ? before.length : changed;
      this.#steps = [...after, ...this.#steps.slice(before.length)];
      this.#epoch += 1;
      this.#sure = Math.min(this.#sure, kept);
      this.#handed = this.#sure;
      this.#given = Math.min(this.#given, kept);
      const { made: _outdated, ...place } = this.#place();
      this.#lastPlace = place;
      await this.#written(place);
    });
  }

  /** Writes the place before long, and sooner if it stands still. */
  saveSoon(playing: boolean): void {
    const dueMs = performance.now() + (playing ? SAVE_PLAYING_EVERY_MS : SAVE_AFTER_MS);
    if (this.#timer !== undefined && this.#timerDueMs <= dueMs) return;
    clearTimeout(this.#timer);
    this.#timerDueMs = dueMs;
    this.#timer = setTimeout(() => void this.saveNow(), dueMs - performance.now());
  }

  /** Resolves when all that was done, and where the session stands, is written. */
  async saveNow(): Promise<void> {
    this.#stopTimer();
    if (!this.#options.hasPosition()) return;
    if (this.#isOpen) await this.#write(this.#place());
    // A second tab may end without `close`, and its branch would stop at the start of its last command.
    else if (!this.#hasMet) this.#note(this.#place());
  }

  /** The page may go for good, or come back: what the storage has not confirmed is noted, and others may have the storage. */
  close(isOnScreen = false): void {
    this.#stopTimer();
    if (isOnScreen) this.#lastPlace = { ...this.#place(), usedAtMs: Date.now() };
    this.#note(this.#place());
    this.#isOpen = false;
    this.#question += 1;
    this.#options.journal.close();
  }

  /** Sets the session aside and takes out the one called `name`. Returns it, or null for a fresh one at `fresh`. */
  exchange(
    name: string,
    fresh: SessionPosition,
    { fallback, saveAs, extended, onExchanged }: ExchangeOptions = {},
  ): Promise<SavedSession | null> {
    // The page has no position any more once the switch has begun.
    this.#place();
    return this.#inOrder(async () => {
      const left = { steps: this.#steps, place: this.#place() };
      const found = this.#aside.get(name) ?? fallback ?? null;
      const next = extended?.(found ?? { steps: [], place: fresh }) ?? found;
      const aside = new Map(this.#aside);
      if (aside.delete(name)) this.#unsure.set(name, null);
      if (!isEmptySession(left)) {
        const leftName = saveAs ?? sessionNameOf(left.place);
        aside.set(leftName, left);
        this.#unsure.set(leftName, left);
      }
      this.#aside = aside;
      this.#steps = next?.steps ?? [];
      this.#given = next === fallback ? this.#steps.length : 0;
      this.#epoch += 1;
      this.#sure = 0;
      this.#handed = 0;
      this.#lastPlace = next?.place ?? fresh;
      onExchanged?.(next);
      await this.#written(this.#lastPlace);
      return next;
    });
  }

  #place(): SessionPosition {
    if (this.#lastPlace === null || this.#options.hasPosition()) {
      this.#turn += 1;
      const { usedAtMs, otherBranch } = this.#lastPlace ?? {};
      this.#lastPlace = { ...this.#options.position(), turn: this.#turn, usedAtMs, otherBranch };
    }
    return this.#lastPlace;
  }

  #stopTimer(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  /** Gives the storage what it lacks and waits for its answer; without one there is a note. */
  async #written(place: SessionPosition): Promise<void> {
    if (!this.#isOpen) return this.#note(place);
    if (this.#handed === this.#sure) this.#isStalled = false;
    const done = this.#write(place);
    if (!this.#isStalled && (await within(done, WRITE_MAX_IN_MS))) return;
    this.#isStalled = true;
    this.#note(place);
  }

  /** Answers whether the storage has taken it. */
  async #write(place: SessionPosition): Promise<boolean> {
    const { journal } = this.#options;
    const epoch = this.#epoch;
    const taken = this.#taken;
    const behind = this.#handed;
    const count = this.#steps.length;
    const aside = [...this.#unsure];
    this.#handed = count;
    try {
      await journal.write({ behind, steps: this.#steps.slice(behind), place, taken, aside });
    } catch {
      // The journal has said so. What is missing there is given to it again with the next step.
      if (epoch === this.#epoch) this.#handed = this.#sure;
      return false;
    }
    for (const [name, session] of aside) if (this.#unsure.get(name) === session) this.#unsure.delete(name);
    if (epoch !== this.#epoch) return true;
    this.#sure = Math.max(this.#sure, count);
    if (this.#sure === this.#steps.length && this.#isOpen) journal.note(null);
    return true;
  }

  #note(place: SessionPosition): void {
    const { journal } = this.#options;
    const aside = [...this.#unsure].flatMap(([name, session]) =>
      session === null ? [] : [[name, session] as const],
    );
    const isNothing = !this.#hasMet && !this.isTouched && aside.length === 0;
    const behind = this.#sure;
    const taken = this.#taken;
    const hasMet = this.#hasMet;
    const steps = this.#steps.slice(behind);
    journal.note(isNothing ? null : { visit: journal.visit, behind, steps, hasMet, place, aside, taken });
  }

  /** A step refers to the session in which it was taken, so none may be waiting when `work` replaces that session. */
  async #whenIdle(work: () => Promise<void>): Promise<void> {
    for (let queue; queue !== this.#queue; await queue) queue = this.#queue;
    const done = work();
    this.#queue = done.catch(() => undefined);
    return done;
  }

  /** One thing after the other; what fails is told to whoever asked for it and does not stand in the way of the next. */
  #inOrder<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#queue.then(work);
    this.#queue = done.then(
      () => undefined,
      () => undefined,
    );
    return done;
  }
}

/** Whether the answer is yes, and comes in time. */
async function within(answer: Promise<boolean>, inMs: number): Promise<boolean> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const late = new Promise<boolean>((done) => {
    timer = setTimeout(() => done(false), inMs);
  });
  const isSo = await Promise.race([answer, late]);
  clearTimeout(timer);
  return isSo;
}
