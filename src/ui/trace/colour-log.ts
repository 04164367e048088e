/** The colours that apps were given. A session saves them, because the trace forgets what they were chosen from. */

/** By app: the colour that it got each time it was created, oldest first, on any branch. */
export type SavedColours = Readonly<Record<string, readonly ColourEntry[]>>;

type ColourEntry = readonly [atUs: number, colour: number];

export class ColourLog {
  /** Apps that get the first colours, in this order, whenever they appear. It is not saved. */
  reserved: readonly string[] = [];
  readonly #entries: Map<string, readonly ColourEntry[]>;

  constructor(saved: SavedColours = {}) {
    this.#entries = new Map(Object.entries(saved));
  }

  /** Undefined while the log is empty. */
  get saved(): SavedColours | undefined {
    return this.#entries.size === 0 ? undefined : Object.fromEntries(this.#entries);
  }

  /** The colour given at exactly this instant. */
  at(id: string, us: number): number | undefined {
    return this.#entries.get(id)?.find(([atUs]) => atUs === us)?.[1];
  }

  /** The last colour given before this instant. */
  before(id: string, us: number): number | undefined {
    return this.#entries.get(id)?.findLast(([atUs]) => atUs < us)?.[1];
  }

  add(id: string, us: number, colour: number): void {
    const others = (this.#entries.get(id) ?? []).filter(([atUs]) => atUs !== us);
    this.#entries.set(
      id,
      [...others, [us, colour] as const].sort(([a], [b]) => a - b),
    );
  }
}
