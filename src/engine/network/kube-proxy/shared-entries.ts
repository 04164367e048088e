/**
 * Kernel entries that several Services may need: each stays until none needs it. The real kube-proxy goes
 * through all Services for that in every sync; this one remembers which Service needs what.
 */
import { SortedMap } from '../../../base/collections/sorted-map.ts';

export interface Claimed<T extends object> {
  /** As the kernel has it; null: it does not. */
  readonly present: T | null;
  /** By the keys of the Services, in order. */
  readonly claims: readonly { readonly service: string; readonly thing: T }[];
}

/** What the kernel has to change. Null: there is none before, or is to be none after. */
export interface Change<T> {
  readonly key: string;
  readonly before: T | null;
  readonly after: T | null;
}

const UNKNOWN: Claimed<never> = { present: null, claims: [] };

/** Most things are wanted by one Service alone. Every node that has it so has the same object, by the thing itself. */
const sole = new WeakMap<object, Claimed<object>>();

function soleClaim<T extends object>(service: string, thing: T): Claimed<T> {
  const known = sole.get(thing) as Claimed<T> | undefined;
  if (known?.claims[0]?.service === service) return known;
  const claimed: Claimed<T> = { present: thing, claims: [{ service, thing }] };
  sole.set(thing, claimed);
  return claimed;
}

/** The claims while a sync writes them. */
export class ClaimWriter<T extends object> {
  private readonly written: SortedMap<Claimed<T>>;
  private readonly touched = new Map<string, Claimed<T>>();
  private readonly isSame: (a: T, b: T) => boolean;

  /** `found`: what the kernel has that nobody has claimed yet. */
  constructor(
    written: SortedMap<Claimed<T>>,
    found: ReadonlyMap<string, T>,
    isSame: (a: T, b: T) => boolean,
  ) {
    this.written = written;
    this.isSame = isSame;
    for (const [key, present] of found) this.touched.set(key, { present, claims: [] });
  }

  private get(key: string): Claimed<T> {
    return this.touched.get(key) ?? this.written.get(key) ?? UNKNOWN;
  }

  release(service: string, key: string): void {
    const { present, claims } = this.get(key);
    this.touched.set(key, { present, claims: claims.filter((claim) => claim.service !== service) });
  }

  /** Null when the kernel has it already. Of two Services that want different things the one with the greater key gets its way. */
  claim(service: string, key: string, thing: T): Change<T> | null {
    const { present, claims } = this.get(key);
    if (claims.every((claim) => claim.service === service)) {
      this.touched.set(key, soleClaim(service, thing));
      return this.changeOf(key, present, thing);
    }
    const before = claims.filter((claim) => claim.service < service);
    const after = claims.filter((claim) => claim.service > service);
    return this.settle(key, present, [...before, { service, thing }, ...after]);
  }

  private changeOf(key: string, before: T | null, after: T | null): Change<T> | null {
    const isThere = before === null || after === null ? before === after : this.isSame(before, after);
    return isThere ? null : { key, before, after };
  }

  private settle(key: string, present: T | null, claims: Claimed<T>['claims']): Change<T> | null {
    const wanted = claims.at(-1)?.thing ?? null;
    const change = this.changeOf(key, present, wanted);
    this.touched.set(key, { present: wanted, claims });
    return change;
  }

  /** After the last claim: what nobody wants any more, or another Service wants otherwise. */
  leftovers(): readonly Change<T>[] {
    const changes: Change<T>[] = [];
    for (const [key, { present, claims }] of this.touched) {
      const wanted = claims.at(-1)?.thing ?? null;
      const change = present === wanted ? null : this.settle(key, present, claims);
      if (change !== null) changes.push(change);
    }
    return changes;
  }

  /** After `leftovers`. */
  done(): SortedMap<Claimed<T>> {
    if (this.written.size === 0)
      return SortedMap.from([...this.touched].filter(([, { claims }]) => claims.length > 0));
    let all = this.written;
    for (const [key, claimed] of this.touched)
      all = claimed.claims.length > 0 ? all.with(key, claimed) : all.without(key);
    return all;
  }
}
