/** The model of one tab: where the user is, and the entries of the history. */
import { type Cluster, keyOf, LESSONS, type Spot, withAnyStep } from './spot.ts';

export type Status = 'loading' | 'failed' | 'ready';

/** A `link` has to be read before its place is known. So has the bare address. */
export type Via = 'page' | 'address' | 'link';

interface Entry {
  readonly spots: readonly Spot[];
  readonly via: Via;
}

/** What one page load remembers. */
interface Load {
  readonly clusters: Set<Cluster>;
  hasStorage: boolean;
  previous?: Spot;
  hasOpenedLab?: boolean;
  hasEngineFailed?: boolean;
  /** The engine has failed since a cluster was last on screen. */
  mayBeBroken?: boolean;
}

export class Tab {
  entries: readonly Entry[] = [];
  index = -1;
  /** The destination. If there are several, the page may pass through them in this order and end at any. */
  spots: readonly Spot[] = [];
  status: Status = 'loading';
  /** The kind of place on screen, which is `start` while a link is being read. */
  shown = 'start';
  /** The user's cluster on screen. */
  cluster: Cluster | undefined;
  /** Markers that were typed while the place was loading. */
  waiting: readonly string[] = [];
  isPresenting = false;
  load: Load = { clusters: new Set(), hasStorage: false };

  get here(): Spot {
    return this.spots[0] ?? { kind: 'start' };
  }

  get entry(): Entry {
    return this.entries[this.index] ?? { spots: [], via: 'page' };
  }

  get isReady(): boolean {
    return this.status === 'ready';
  }

  /** A click or a key. A place that never appeared leaves no entry. */
  go(spot: Spot, ...others: readonly Spot[]): void {
    if (this.isReady && keyOf(spot) !== keyOf(this.here)) this.#addEntry();
    // The address does not say which cluster was chosen.
    this.#setEntry({
      spots: [spot.kind === 'playground' ? { kind: spot.kind } : spot, ...others],
      via: 'page',
    });
    this.#head([spot, ...others]);
  }

  enterAddress(spot: Spot, via: Via): void {
    this.#addEntry();
    this.#setEntry({ spots: [spot], via });
    this.openEntry();
  }

  travel(distance: number): void {
    this.index += distance;
    this.forgetStep();
    this.openEntry();
  }

  openEntry(): void {
    this.#head(this.entry.spots.flatMap((spot) => this.outcomesOf(spot)));
  }

  /** Where it may lead to open a spot again. */
  outcomesOf(spot: Spot): readonly Spot[] {
    const { clusters, hasStorage } = this.load;
    if (spot.kind === 'what-if')
      return hasStorage && spot.copy.isSaved && clusters.has(spot.copy) ? [spot] : [spot, spot.returnTo];
    if (spot.kind !== 'start') return [spot];
    const lessons = [...LESSONS.keys()].map((id): Spot => ({ kind: 'lesson', id }));
    const hasWork = [...clusters].some(({ markers, isSaved }) => isSaved && markers.length > 0);
    return [{ kind: 'playground' }, ...lessons, ...(hasWork ? [] : NEWCOMER)];
  }

  forgetStep(): void {
    const { spots, via } = this.entry;
    if (via === 'link') return;
    this.#setEntry({ spots: spots.map(withAnyStep), via });
    this.spots = this.spots.map(withAnyStep);
  }

  arrive(spot: Spot): void {
    this.spots = [spot.kind === 'playground' ? { kind: spot.kind } : spot];
    this.#setEntry({ spots: this.spots, via: 'page' });
    this.status = 'ready';
  }

  #head(spots: readonly Spot[]): void {
    if (this.isReady) this.load.previous = withAnyStep(this.here);
    this.spots = spots;
    this.status = 'loading';
    this.cluster = undefined;
    this.waiting = [];
    this.load.hasOpenedLab ||= this.here.kind === 'lab';
    this.isPresenting &&= !['labs', 'lab', 'snapshot'].includes(this.here.kind);
  }

  #addEntry(): void {
    this.index += 1;
    this.entries = [...this.entries.slice(0, this.index), { spots: [], via: 'page' }];
  }

  #setEntry(entry: Entry): void {
    this.entries = this.entries.with(this.index, entry);
  }
}

const NEWCOMER: readonly Spot[] = [{ kind: 'first-page' }, { kind: 'learn' }];
