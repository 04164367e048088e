/** Matches a name that another release generated to the corresponding object of this run. */
import { editDistance } from '../../base/edit-distance.ts';
import type { KubeObject } from '../../kube/json/value.ts';
import type { JournalEntry } from '../../protocol/action.ts';
import { clusterOf, localName } from '../../protocol/cluster-id.ts';
import { generatedNamesIn, nameInKey, RANDOM_SUFFIX, TEMPLATE_HASH } from '../../protocol/generated-names.ts';
import type { ObjectAt } from '../../protocol/update.ts';

/** An object of this run, in its latest version. */
interface Candidate {
  readonly name: string;
  readonly resource: string;
  readonly cluster: string;
  readonly createdAtUs: number;
  readonly isDeleted: boolean;
  readonly object: KubeObject;
}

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

/** What all Pods, or all ReplicaSets, of one workload have in common, whichever release named them. */
const familyOf = (name: string): string =>
  name.replace(RANDOM_SUFFIX, '').replace(TEMPLATE_HASH, '-HASH') + (RANDOM_SUFFIX.test(name) ? '-*' : '');

function latestVersions(writes: readonly ObjectAt[]): readonly Candidate[] {
  const byKey = new Map<string, Candidate>();
  for (const { key, atUs, object } of writes) {
    const before = byKey.get(key);
    const latest = (object as KubeObject | null) ?? before?.object;
    if (latest === undefined) continue;
    byKey.set(key, {
      name: nameInKey(key),
      resource: localName(key).split(/[./]/, 1)[0] ?? '',
      cluster: clusterOf(key),
      createdAtUs: before?.createdAtUs ?? atUs,
      isDeleted: object === null,
      object: latest,
    });
  }
  return [...byKey.values()];
}

export class NameMatcher {
  /** In order of creation, including deleted objects. */
  readonly #objects: readonly Candidate[];
  /** Recorded name → name in this run. A name keeps its match, so a deleted Pod stays deleted. */
  readonly #matches = new Map<string, string>();
  /** Names that earlier actions used as they are. */
  readonly #confirmed = new Set<string>();

  /** `writes` and `journal` are the branch's history up to the action. */
  constructor(writes: readonly ObjectAt[], journal: readonly JournalEntry[]) {
    this.#objects = latestVersions(writes);
    for (const { action } of journal) {
      for (const { from, to } of action.retargeted ?? []) if (to !== null) this.#remember(from, to);
      const other = new Set([...this.#matches.values(), ...(action.missing ?? [])]);
      for (const name of generatedNamesIn(action)) if (!other.has(name)) this.#confirmed.add(name);
    }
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

  /**
   * The name in this run. Null if the workload exists but has no object left to match, and undefined if the name
   * was probably wrong in the recorded run too. `words` are the other words of the action.
   */
  match(name: string, words: ReadonlySet<string>): string | null | undefined {
    const known = this.#matches.get(name);
    if (known !== undefined) return known;
    const family = this.#family(name, words);
    if (family.length === 0 || this.#isMistake(name, family)) return undefined;
    const agreedUs = this.#agreedUntilUs();
    const unconfirmed = family.filter(({ createdAtUs }) => createdAtUs > agreedUs);
    if (unconfirmed.length === 0) return undefined;
    const taken = new Set([...this.#matches.values(), ...this.#confirmed, ...words]);
    const isOfOwner = this.#ownerTest(name);
    const free = unconfirmed.filter((one) => !one.isDeleted && !taken.has(one.name) && isOfOwner(one));
    const [best] = this.#ranked(free, words);
    if (best === undefined) return null;
    this.#remember(name, best.name);
    return best.name;
  }

  #remember(from: string, to: string): void {
    this.#matches.set(from, to);
    const [fromOwner, toOwner] = [templateOwnerOf(from), templateOwnerOf(to)];
    if (fromOwner !== null && toOwner !== null) this.#matches.set(fromOwner, toOwner);
  }

  /** Objects with generated names of the same workload. Other kinds count only if the action names them. */
  #family(name: string, words: ReadonlySet<string>): readonly Candidate[] {
    const family = familyOf(name);
    const isNamed = (resource: string) => words.has(resource) || words.has(resource.slice(0, -1));
    const members = this.#objects.filter(({ name: own, resource, object }) => {
      if (familyOf(own) !== family) return false;
      return resource === 'replicasets' || object.metadata.generateName !== undefined;
    });
    const named = members.filter(({ resource }) => isNamed(resource));
    return named.length > 0
      ? named
      : members.filter(({ resource }) => resource === 'pods' || resource === 'replicasets');
  }

  #isMistake(name: string, family: readonly Candidate[]): boolean {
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
  #ownerTest(name: string): (candidate: Candidate) => boolean {
    const recorded = templateOwnerOf(name);
    if (recorded === null) return () => true;
    const owner = this.#matches.get(recorded) ?? (this.knows(recorded) ? recorded : undefined);
    const taken = new Set<string | null>(this.#matches.values());
    return (candidate) => {
      const own = templateOwnerOf(candidate.name);
      return owner === undefined ? !taken.has(own) : own === owner;
    };
  }

  /** Prefers what the action mentions, then objects that are not terminating, the newest ReplicaSet, the oldest Pod. */
  #ranked(candidates: readonly Candidate[], words: ReadonlySet<string>): readonly Candidate[] {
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
