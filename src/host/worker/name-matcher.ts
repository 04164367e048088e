/** Matches a name that another release generated to the corresponding object of this run. */
import { editDistance } from '../../base/edit-distance.ts';
import type { KubeObject } from '../../kube/json/value.ts';
import type { JournalEntry, ObjectIdentity, RetargetedName } from '../../protocol/action.ts';
import {
  familyOf,
  generatedNamesIn,
  nameInKey,
  RANDOM_SUFFIX,
  TEMPLATE_HASH,
} from '../../protocol/generated-names.ts';
import { hasGeneratedName, type KnownObject, siblingsOf } from '../../protocol/object-identity.ts';

export type Match = Omit<RetargetedName, 'from'>;

/** Other random draws move the creation of an object by milliseconds, or by a Pod's start during a rollout. */
const DRIFT_MAX_IN_US = 2_000_000;
/** Two random suffixes are this similar about once in 2,000 pairs, so a closer name is a typing error. */
const TYPO_DISTANCE_MAX = 2;
const SUFFIX_LENGTH = 5;
/** `xxxxx` is a valid suffix, but people type it as a placeholder. */
const PLACEHOLDER = /-(.)\1+$/;

/** A release that draws one random number more or less moves the suffix by one character, which is two edits. */
function isShifted(a: string, b: string): boolean {
  const [first, second] = [a.slice(-SUFFIX_LENGTH), b.slice(-SUFFIX_LENGTH)];
  return first.startsWith(second.slice(1)) || second.startsWith(first.slice(1));
}

const isTypoOf = (name: string, other: string): boolean =>
  editDistance(name, other) <= TYPO_DISTANCE_MAX && !isShifted(name, other);

const nodeOf = (object: KubeObject): string =>
  (object as { readonly spec?: { readonly nodeName?: string } }).spec?.nodeName ?? '';

/** Whether the name is that of a Deployment's ReplicaSet or of one of its Pods. */
const templateOwnerOf = (name: string): string | null => {
  const owner = name.replace(RANDOM_SUFFIX, '');
  return TEMPLATE_HASH.test(owner) ? owner : null;
};

export class NameMatcher {
  /** In order of creation, including deleted objects. */
  readonly #objects: readonly KnownObject[];
  /** Recorded name → name in this run. A name keeps its match, so a deleted Pod stays deleted. */
  readonly #matches = new Map<string, string>();
  /** Names that other actions use as they are. */
  readonly #confirmed: Set<string>;

  /** `objects` and `journal` are the branch's history up to the action. `namedElsewhere` includes later actions. */
  constructor(
    objects: readonly KnownObject[],
    journal: readonly JournalEntry[],
    namedElsewhere: Iterable<string>,
  ) {
    this.#objects = objects;
    this.#confirmed = new Set(namedElsewhere);
    for (const { action } of journal) {
      for (const { from, to } of action.retargeted ?? []) if (to !== null) this.#remember(from, to);
      const other = new Set([...this.#matches.values(), ...(action.missing ?? [])]);
      for (const name of generatedNamesIn(action)) if (!other.has(name)) this.#confirmed.add(name);
    }
  }

  exists(name: string | null | undefined): boolean {
    return this.#objects.some((candidate) => candidate.name === name && !candidate.isDeleted);
  }

  /** Whether this run has generated a name like this one. `words` are the other words of the action. */
  hasWorkloadOf(name: string, words: ReadonlySet<string>): boolean {
    return this.#family(name, words).length > 0;
  }

  /** Whether an object of this run has, or had, this name. */
  knows(name: string): boolean {
    return this.#objects.some((candidate) => candidate.name === name);
  }

  /** The node of the Pod with this name, or an empty string. */
  nodeOf(name: string): string {
    const pod = this.#objects.find((candidate) => candidate.name === name && candidate.resource === 'pods');
    return pod === undefined ? '' : nodeOf(pod.object);
  }

  /** The object that has the recorded place among its siblings. Failing that, the one created closest in time. */
  identify({ key, nth, of, createdAtUs }: ObjectIdentity): Match {
    const name = nameInKey(key);
    const { siblings, count } = siblingsOf(this.#objects, key);
    const driftOf = (one: KnownObject) => Math.abs(one.createdAtUs - createdAtUs);
    const namesake = siblings.find((one) => one.key === key);
    if (namesake !== undefined && driftOf(namesake) === 0) return { to: name };
    const known = this.#matches.get(name) ?? (this.#confirmed.has(name) ? name : undefined);
    if (known !== undefined) return { to: this.exists(known) ? known : null };
    const taken = new Set([...this.#matches.values(), ...this.#confirmed]);
    const free = siblings.filter((one) => !taken.has(one.name));
    const placed = free.find(
      (one) => one === siblings[nth] && count === of && driftOf(one) <= DRIFT_MAX_IN_US,
    );
    // Draws that move by exactly one Pod give its name to the next, so the place counts for more than the name.
    const sure = placed ?? free.find((one) => one === namesake);
    const best = sure ?? free.toSorted((a, b) => driftOf(a) - driftOf(b))[0];
    if (best === undefined) return { to: null };
    this.#matches.set(name, best.name);
    return { to: best.name, ...(sure === undefined && { isGuess: true }) };
  }

  /**
   * For a name without an identity. The match is null if the workload has no object left, and there is none if the name
   * was probably wrong in the recorded run too. `mayAgreeAtFirst` says that the two runs began with the same names.
   */
  guess(name: string, words: ReadonlySet<string>, mayAgreeAtFirst: boolean): Match | undefined {
    const known = this.#matches.get(name);
    if (known !== undefined) return { to: known };
    const family = this.#family(name, words);
    if (family.length === 0 || this.#isMistake(name, family)) return undefined;
    const agreedUs = this.#agreedUntilUs();
    const unconfirmed = family.filter(({ createdAtUs }) => createdAtUs > agreedUs);
    if (unconfirmed.length === 0) return undefined;
    const taken = new Set([...this.#matches.values(), ...this.#confirmed, ...words]);
    const isOfOwner = this.#ownerTest(name);
    const free = unconfirmed.filter((one) => !one.isDeleted && !taken.has(one.name) && isOfOwner(one));
    // Once two runs diverge, all later names differ. So the newest object is sure to have had another name.
    const [best] = this.#ranked(mayAgreeAtFirst ? free.toReversed() : free, words);
    if (best === undefined) return { to: null };
    this.#remember(name, best.name);
    return { to: best.name, ...(free.length > 1 && { isGuess: true }) };
  }

  #remember(from: string, to: string): void {
    this.#matches.set(from, to);
    const [fromOwner, toOwner] = [templateOwnerOf(from), templateOwnerOf(to)];
    if (fromOwner !== null && toOwner !== null) this.#matches.set(fromOwner, toOwner);
  }

  /** Objects with generated names of the same workload. Other kinds count only if the action names them. */
  #family(name: string, words: ReadonlySet<string>): readonly KnownObject[] {
    const family = familyOf(name);
    const isNamed = (resource: string) => words.has(resource) || words.has(resource.slice(0, -1));
    const members = this.#objects.filter((one) => familyOf(one.name) === family && hasGeneratedName(one));
    const named = members.filter(({ resource }) => isNamed(resource));
    return named.length > 0
      ? named
      : members.filter(({ resource }) => resource === 'pods' || resource === 'replicasets');
  }

  #isMistake(name: string, family: readonly KnownObject[]): boolean {
    const similar = [...family.map((member) => member.name), ...this.#matches.keys()];
    return PLACEHOLDER.test(name) || similar.some((other) => isTypoOf(name, other));
  }

  /** An action that named a Pod correctly shows that both runs generated the same names up to its creation. */
  #agreedUntilUs(): number {
    const named = this.#objects.filter(
      ({ name, object }) => this.#confirmed.has(name) && object.metadata.generateName !== undefined,
    );
    return named.at(-1)?.createdAtUs ?? -1;
  }

  /** Pods that shared a ReplicaSet in the recorded run share one here, and the others do not. */
  #ownerTest(name: string): (candidate: KnownObject) => boolean {
    const recorded = templateOwnerOf(name);
    if (recorded === null) return () => true;
    const owner = this.#matches.get(recorded) ?? (this.knows(recorded) ? recorded : undefined);
    const taken = new Set<string | null>(this.#matches.values());
    return (candidate) => {
      const own = templateOwnerOf(candidate.name);
      return owner === undefined ? !taken.has(own) : own === owner;
    };
  }

  /** Prefers what the action mentions, then objects that are not terminating, the newest ReplicaSet, the given order. */
  #ranked(candidates: readonly KnownObject[], words: ReadonlySet<string>): readonly KnownObject[] {
    const places = new Map(this.#objects.map(({ name }, i) => [name, i]));
    const scored = candidates.map((candidate) => {
      const { namespace = '', deletionTimestamp } = candidate.object.metadata;
      const scores = [
        words.has(candidate.cluster),
        words.has(namespace),
        namespace === 'default',
        deletionTimestamp === undefined,
        places.get(templateOwnerOf(candidate.name) ?? '') ?? 0,
        words.has(nodeOf(candidate.object)),
      ];
      return { candidate, scores: scores.map(Number) };
    });
    const compare = (a: readonly number[], b: readonly number[]) =>
      b.map((score, i) => score - (a[i] ?? 0)).find((difference) => difference !== 0) ?? 0;
    return scored.toSorted((a, b) => compare(a.scores, b.scores)).map(({ candidate }) => candidate);
  }
}
