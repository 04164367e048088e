/**
 * Replicas divided by weight, as seats of a parliament by votes: one after the other goes to whoever has the most votes for each odd number of seats
 * (Webster, Sainte-Laguë). Models pkg/util/helper webstermethod.go and the Dispenser of binding.go.
 */
import { fnv1a32 } from '../../../../../base/hashing/hash.ts';
import type { TargetCluster } from '../types.ts';

export interface Share {
  readonly name: string;
  /** Not negative. */
  readonly weight: number;
}

interface Party {
  readonly name: string;
  readonly weight: number;
  seats: number;
}

/** In a tie the cluster with fewer replicas comes first, then the name decides: for half of all objects the later one, so that not every remainder goes to the same cluster. */
function tieBreaker(uid: string): (a: Party, b: Party) => boolean {
  const isReversed = uid !== '' && (fnv1a32(uid) & 1) === 1;
  return (a, b) => {
    if (a.seats !== b.seats) return a.seats < b.seats;
    return isReversed ? a.name > b.name : a.name < b.name;
  };
}

/** Lets the party at the top sink to its place in the heap. */
function sink(parties: Party[], isBefore: (a: Party, b: Party) => boolean, from: number): void {
  let at = from;
  for (;;) {
    let first = at;
    for (const child of [2 * at + 1, 2 * at + 2])
      if (child < parties.length && isBefore(parties[child] as Party, parties[first] as Party)) first = child;
    if (first === at) return;
    [parties[at], parties[first]] = [parties[first] as Party, parties[at] as Party];
    at = first;
  }
}

/** `replicas` divided among the clusters by their weights, sorted by name; nothing when nobody has any weight. `uid` is that of the object whose replicas they are. */
export function apportion(replicas: number, shares: readonly Share[], uid: string): readonly TargetCluster[] {
  if (!shares.some(({ weight }) => weight > 0)) return [];
  const breaksTie = tieBreaker(uid);
  const isBefore = (a: Party, b: Party): boolean => {
    const [one, other] = [a.weight / (2 * a.seats + 1), b.weight / (2 * b.seats + 1)];
    return one === other ? breaksTie(a, b) : one > other;
  };
  const parties: Party[] = shares.map(({ name, weight }) => ({ name, weight, seats: 0 }));
  for (let i = parties.length >> 1; i >= 0; i -= 1) sink(parties, isBefore, i);
  for (let left = replicas; left > 0; left -= 1) {
    (parties[0] as Party).seats += 1;
    sink(parties, isBefore, 0);
  }
  return parties
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ name, seats }) => ({ name, replicas: seats }));
}
