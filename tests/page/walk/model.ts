/** The model of a browser: its tabs, the user's clusters, and which of them a place must show. */
import { type Cluster, isOwnCluster, type Origin, type Spot } from './spot.ts';
import { Tab } from './tab.ts';

interface Choices {
  readonly known: readonly Cluster[];
  /** A cluster without markers may also be made, with one of these origins. */
  readonly fresh: readonly Origin[];
}

/** The page may drop a cluster without work. A link that nobody has acted in needs storage to be kept. */
export const isWork = ({ markers, origin, isSaved }: Cluster): boolean =>
  markers.length > (origin === 'link' && !isSaved ? 1 : 0);

/** The latest with work in it, and those without work that were used after it. */
function latestOf(clusters: readonly Cluster[], fresh: readonly Origin[]): Choices {
  const sorted = clusters.toSorted((a, b) => b.usedAt - a.usedAt);
  const index = sorted.findIndex(isWork);
  return index < 0 ? { known: sorted, fresh } : { known: sorted.slice(0, index + 1), fresh: [] };
}

export class Model {
  tab = new Tab();
  /** The first tab, while a second one is in front. */
  background: Tab | undefined;
  isStorageSlow = false;
  /** Every cluster that markers were meant for, even if it never appeared. */
  readonly clusters: Cluster[] = [];
  readonly #appeared = new Set<Cluster>();
  #markers = 0;
  #uses = 0;

  get hasSavedWork(): boolean {
    return [...this.#appeared].some((cluster) => cluster.isSaved && isWork(cluster));
  }

  newMarker(): string {
    return `marker-${(this.#markers += 1)}`;
  }

  newCluster(origin: Origin, preset: string, markers: readonly string[] = []): Cluster {
    const cluster = { origin, preset, markers: [...markers], usedAt: 0, isBusy: false, isSaved: false };
    this.clusters.push(cluster);
    return cluster;
  }

  /** The cluster is on screen, or the user acts in it. */
  use(cluster: Cluster): void {
    const { tab } = this;
    tab.cluster = cluster;
    if (!this.#appeared.has(cluster)) cluster.isSaved = tab.load.hasStorage;
    this.#appeared.add(cluster);
    tab.load.clusters.add(cluster);
    if (isOwnCluster(tab.here)) cluster.usedAt = this.#uses += 1;
  }

  /** The page is replaced by a new one, which knows the saved work only if it gets storage. */
  loadPage(): void {
    const { tab } = this;
    if (tab.cluster !== undefined) this.use(tab.cluster);
    // Lessons share their progress between pages, but not their branches.
    if (!tab.load.hasStorage && tab.index >= 0) tab.forgetStep();
    tab.status = 'loading';
    tab.load = { clusters: new Set(), hasStorage: false };
    if (!this.isStorageSlow && this.background === undefined) this.#readStorage();
  }

  /** The place may load again, but it stays the same. */
  getStorage(): void {
    this.#readStorage();
    this.tab.forgetStep();
    this.tab.status = 'loading';
  }

  #readStorage(): void {
    const { load } = this.tab;
    load.hasStorage = true;
    for (const cluster of this.#appeared) load.clusters.add(cluster);
  }

  /** Undefined for a place whose cluster is not the user's. */
  choicesFor(spot: Spot): Choices | undefined {
    const { clusters, previous } = this.tab.load;
    const all = [...clusters];
    const samples = all.filter(({ origin }) => origin === 'sample');
    if (spot.kind === 'what-if') return { known: [spot.copy], fresh: [] };
    if (!isOwnCluster(spot))
      return spot.kind === 'architecture'
        ? { known: samples, fresh: samples.some(isWork) ? [] : ['sample'] }
        : undefined;
    if ('choice' in spot && spot.choice !== undefined) return { known: [spot.choice], fresh: [] };
    if ('preset' in spot)
      return latestOf(
        all.filter(({ origin, preset }) => origin === 'own' && preset === spot.preset),
        ['own'],
      );
    const latest = latestOf(
      all.filter(({ usedAt }) => usedAt > 0),
      previous?.kind === 'lesson' ? ['own', 'copy'] : ['own'],
    );
    if (latest.fresh.length === 0) return latest;
    // A user without work continues with the copy of a lesson, but never with the sample.
    const seen = previous?.kind === 'what-if' && previous.returnTo.kind === 'lesson' ? [previous.copy] : [];
    return { ...latest, known: [...latest.known, ...seen] };
  }
}
