/** Unsaved text in the editors. Like a swap file in Vim, a draft survives a reload, a rewind or a crash. */
import * as v from 'valibot';
import type { RecordStore, Revision, StoredRecord } from './record-store.ts';

export interface Draft {
  /** The saved text that the draft started from. */
  readonly base: string;
  readonly text: string;
}

const DraftSchema = v.object({ base: v.string(), text: v.string() });
const StoredDraftSchema = v.object({ ...DraftSchema.entries, name: v.string(), savedAtMs: v.number() });
type StoredDraft = v.InferOutput<typeof StoredDraftSchema>;

/** A record that holds one draft. Tabs with different text for the same name use different records. */
interface Slot {
  readonly key: string;
  readonly revision: Revision | null;
  readonly draft: StoredDraft | null;
}

/** sessionStorage: where earlier releases kept a file's draft, and the record that this tab used last. */
const LEGACY_DRAFT = 'kube-orrery.draft ';
const LAST_SLOT = 'kube-orrery.draft-slot ';
/** If storage or the page is slower than this, an editor opens before its draft has arrived. */
const LOAD_MAX_IN_MS = 3_000;

/** sessionStorage may be blocked or full, and its content may be damaged. */
function tried<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}

const prefixOf = (scope: string): string => `draft.${scope}/`;

const slotOf = (key: string, { value, revision }: StoredRecord): Slot => ({
  key,
  revision,
  draft: v.is(StoredDraftSchema, value) ? value : null,
});

/** The drafts of the Playground, of a shared moment, or of one task of a lab. */
export class Drafts {
  /** How the keys of the records begin. */
  readonly prefix: string;
  /** Resolves when the stored drafts can be read, which is never if storage stalls. */
  readonly arrived: Promise<void>;
  hasArrived: boolean;
  /** Like `arrived`, but it does not wait for long. */
  readonly loaded: Promise<void>;
  isLoaded: boolean;
  readonly #records: RecordStore | null;
  /** By name, the slots that this tab writes. */
  readonly #own = new Map<string, Slot>();
  /** How many writes are under way, and the names whose text has changed since they began. */
  #writes = 0;
  readonly #changed = new Set<string>();
  readonly #listeners = new Set<() => void>();
  /** The remaining slots, the newest draft first. */
  #others: readonly Slot[] = [];

  /** Without `records`, drafts last as long as the page. On first use, `scope` gets a copy of `copiedScope`. */
  constructor(records: RecordStore | null = null, scope = '', copiedScope?: string) {
    this.#records = records;
    this.prefix = prefixOf(scope);
    this.isLoaded = this.hasArrived = records === null;
    this.arrived = records === null ? Promise.resolve() : this.#load(records, copiedScope);
    this.loaded = new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, LOAD_MAX_IN_MS);
      void this.arrived.then(resolve).finally(() => clearTimeout(timer));
    }).then(() => {
      this.isLoaded = true;
    });
  }

  /** This tab's draft, or else the newest one. */
  read(name: string): Draft | undefined {
    if (!this.#own.has(name)) this.#adopt(name);
    return this.#own.get(name)?.draft ?? undefined;
  }

  /** The names that have a draft, in this tab or another. */
  names(): readonly string[] {
    const others = this.#others.flatMap(({ draft }) =>
      draft === null || this.#own.has(draft.name) ? [] : draft.name,
    );
    return [...new Set([...[...this.#own.values()].flatMap(({ draft }) => draft?.name ?? []), ...others])];
  }

  write(name: string, draft: Draft | undefined): void {
    const slot = this.#own.get(name);
    if (draft === undefined && (slot?.draft ?? null) === null) return;
    const stored =
      draft === undefined ? null : { base: draft.base, text: draft.text, name, savedAtMs: Date.now() };
    this.#own.set(name, { ...(slot ?? this.#freeSlot()), draft: stored });
    this.#changed.add(name);
    // On a slow disk, a write for every key would fall further and further behind.
    if (this.#writes === 0) this.flush();
    for (const listen of this.#listeners) listen();
  }

  /** Reports this tab's writes. Returns a function that unsubscribes. */
  subscribe(listen: () => void): () => void {
    this.#listeners.add(listen);
    return () => void this.#listeners.delete(listen);
  }

  /** Writes all changes without waiting for earlier writes. Call it when the page may be closing. */
  flush(): void {
    for (const [name, slot] of this.#own) if (this.#changed.has(name)) void this.#save(name, slot);
  }

  /** Keeps the current draft as other text, so that the next write does not replace it. */
  setAside(name: string): void {
    this.flush();
    const slot = this.#own.get(name);
    if (slot !== undefined) this.#others = [slot, ...this.#others];
    this.#own.delete(name);
  }

  /** Different text under the same name, which was set aside or left by another tab. */
  otherText(name: string): string | undefined {
    const own = this.read(name)?.text;
    return this.#others.find(({ draft }) => draft?.name === name && draft.text !== own)?.draft?.text;
  }

  discardOther(name: string, text: string): void {
    const matching = this.#others.filter(({ draft }) => draft?.name === name && draft.text === text);
    this.#others = this.#others.filter((slot) => !matching.includes(slot));
    for (const { key, revision } of matching) void this.#records?.save(key, null, revision);
  }

  async #readAll(records: RecordStore, copiedScope?: string): Promise<ReadonlyMap<string, StoredRecord>> {
    const found = await records.readAll(this.prefix);
    if (found.size > 0 || copiedScope === undefined) return found;
    for (const [key, { value }] of await records.readAll(prefixOf(copiedScope)))
      void records.save(key.replace(prefixOf(copiedScope), this.prefix), value, null);
    // Marks the scope as used, even if there was nothing to copy.
    void records.save(`${this.prefix}copied`, null, null);
    return records.readAll(this.prefix);
  }

  async #load(records: RecordStore, copiedScope?: string): Promise<void> {
    records.subscribe((key) => this.#onTakenOver(key));
    const found = await this.#readAll(records, copiedScope);
    const ownKeys = new Set([...this.#own.values()].map(({ key }) => key));
    this.#others = [...found]
      .flatMap(([key, record]) => (ownKeys.has(key) ? [] : [slotOf(key, record)]))
      .sort((a, b) => (b.draft?.savedAtMs ?? 0) - (a.draft?.savedAtMs ?? 0));
    this.hasArrived = true;
  }

  #adopt(name: string): void {
    if (this.#records === null) return;
    const legacy = tried((): unknown => JSON.parse(sessionStorage.getItem(LEGACY_DRAFT + name) ?? ''));
    if (v.is(DraftSchema, legacy)) return this.write(name, legacy);
    const lastKey = tried(() => sessionStorage.getItem(LAST_SLOT + this.prefix + name));
    const named = this.#others.filter(({ draft }) => draft?.name === name);
    const slot = named.find(({ key }) => key === lastKey) ?? named[0];
    if (slot === undefined) return;
    this.#others = this.#others.filter((other) => other !== slot);
    this.#own.set(name, slot);
  }

  /** A deleted record stays in the store, so it is used again. */
  #freeSlot(): Slot {
    const free = this.#others.find(({ draft }) => draft === null);
    this.#others = this.#others.filter((slot) => slot !== free);
    return free ?? { key: this.prefix + Math.random().toString(36).slice(2), revision: null, draft: null };
  }

  async #save(name: string, slot: Slot): Promise<void> {
    this.#own.set(name, slot);
    this.#changed.delete(name);
    if (this.#records === null) return;
    this.#writes += 1;
    tried(() => sessionStorage.setItem(LAST_SLOT + this.prefix + name, slot.key));
    const { status } = await this.#records.save(slot.key, slot.draft, slot.revision);
    this.#writes -= 1;
    if (status === 'conflict') this.#onTakenOver(slot.key);
    else if (status === 'saved') tried(() => sessionStorage.removeItem(LEGACY_DRAFT + name));
    this.flush();
  }

  /** Another tab has written to a record. If it held this tab's draft, that moves to a record of its own. */
  #onTakenOver(key: string): void {
    for (const [name, { key: ownKey, draft }] of this.#own) {
      if (ownKey !== key) continue;
      if (draft === null) this.#own.delete(name);
      else void this.#save(name, { ...this.#freeSlot(), draft });
    }
  }
}
