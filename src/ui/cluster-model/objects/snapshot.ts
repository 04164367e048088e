/** The cluster in one step of a story. Its subjects have the versions that the story has reached. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { lazy } from '../../../base/lazy.ts';
import { controllerOf } from '../../../kube/api/owner-references.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { appOf, isWorkload } from '../../../kube/relations/app.ts';
import { type KeyedObject, ObjectIndex } from '../../../kube/relations/object-index.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { absent, deleted, type Evidence, stored } from '../../../protocol/evidence.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { appColoursOf } from '../../widgets/objects/app-colour.ts';
import { fieldChanges } from './field-changes.ts';
import { qualifyKind } from './qualify-kind.ts';
import type { Write } from './writes.ts';

const ownerUidOf = (object: KubeObject): string | undefined =>
  (controllerOf(object) ?? object.metadata.ownerReferences?.[0])?.uid;

/** Routine writes may still lie between an instant and the story's first write to an object. */
const versionBefore = (write: Write | undefined, us: number, current: KubeObject | undefined) =>
  write?.before && write.event.atUs > us ? current : write?.before;

interface Objects {
  readonly present: readonly KeyedObject<unknown>[];
  /** The last versions of deleted objects that are still drawn. */
  readonly gone: readonly KeyedObject[];
}

export class Snapshot {
  readonly trace: TraceWindow;
  readonly us: number;
  readonly index: ObjectIndex;
  /** The keys that the whole story writes, in the order of their first write. */
  readonly written: readonly string[];
  /** Those of them that the command itself writes. */
  readonly own: readonly string[];
  /** What the story has deleted so far. */
  readonly #gone = new Map<string, KubeObject>();
  readonly #reached: ReadonlySet<Write>;
  readonly #byUid: () => ReadonlyMap<string | undefined, KeyedObject>;
  readonly #byOwner: () => ReadonlyMap<string | undefined, readonly KeyedObject[]>;

  constructor(
    trace: TraceWindow,
    us: number,
    all: readonly Write[],
    reached: ReadonlySet<Write>,
    { present, gone }: Objects = { present: trace.objectsAt(us), gone: [] },
  ) {
    this.trace = trace;
    this.us = us;
    this.#reached = reached;
    const objects = new Map(
      [...present, ...gone].map(({ key, object }) => [key, qualifyKind(object as KubeObject)]),
    );
    for (const { key, object } of gone) this.#gone.set(key, qualifyKind(object));
    const byKey = groupBy(all, ({ key }) => key);
    for (const [key, writes] of byKey) {
      const last = writes.findLast((write) => reached.has(write));
      const unwritten = versionBefore(writes[0], us, objects.get(key));
      const object = last ? last.after : trace.objectAt(key, all[0]?.request.atUs ?? us) && unwritten;
      // Subjects come last, which is the row nearest to kube-apiserver.
      objects.delete(key);
      if (object ?? last) objects.set(key, object ?? (last as Write).object);
      if (last && !object) this.#gone.set(key, last.object);
    }
    const entries = [...objects].map(([key, object]) => ({ key, object }));
    this.written = [...byKey.keys()];
    this.own = this.written.filter((key) => byKey.get(key)?.some(({ isOwn }) => isOwn));
    this.index = new ObjectIndex(entries.filter(({ key }) => !this.#gone.has(key)));
    this.#byUid = lazy(() => new Map(entries.map((entry) => [entry.object.metadata.uid, entry])));
    this.#byOwner = lazy(() => groupBy(entries, ({ object }) => ownerUidOf(object)));
  }

  /** Also finds what the story has deleted. */
  get(key: string): KubeObject | undefined {
    return this.index.get(key) ?? this.#gone.get(key);
  }

  /** The version that `get` returns. */
  evidenceOf(key: string): Evidence {
    const object = this.get(key);
    return object === undefined ? absent(key) : (this.isGone(key) ? deleted : stored)(key, object);
  }

  /** A machine outlives its Node. */
  machines(): readonly KeyedObject[] {
    const gone = [...this.#gone].flatMap(([key, object]) => (object.kind === 'Node' ? { key, object } : []));
    return [...this.index.list('nodes'), ...gone];
  }

  isGone(key: string): boolean {
    return this.#gone.has(key);
  }

  /** As `key=value`, if labels are all that the command has changed in a record. */
  labelsSetOn(key: string): readonly string[] {
    const write = [...this.#reached].findLast((one) => one.isOwn && one.key === key);
    const changes = write?.before && write.after ? fieldChanges(write.before, write.after) : [];
    const prefix = 'metadata.labels.';
    return changes.every(({ path }) => path.startsWith(prefix))
      ? changes.flatMap(({ path, after }) =>
          after === undefined ? [] : `${path.slice(prefix.length)}=${after}`,
        )
      : [];
  }

  ownerOf(object: KubeObject): KeyedObject | undefined {
    return this.#byUid().get(ownerUidOf(object) ?? '');
  }

  /** From the nearest to the top. Users can write owner references that form a cycle. */
  ownersOf(object: KubeObject): readonly KeyedObject[] {
    const owners: KeyedObject[] = [];
    for (
      let owner = this.ownerOf(object);
      owner && !owners.includes(owner);
      owner = this.ownerOf(owner.object)
    )
      owners.push(owner);
    return owners;
  }

  dependentsOf({ metadata }: KubeObject): readonly KeyedObject[] {
    return this.#byOwner().get(metadata.uid ?? '') ?? [];
  }

  /** Its own Pods, and those of its dependents. */
  podsOf(object: KubeObject): readonly Pod[] {
    return this.dependentsOf(object)
      .flatMap((entry) => [entry, ...this.dependentsOf(entry.object)])
      .flatMap((entry) =>
        entry.object.kind === 'Pod' && !this.isGone(entry.key) ? [entry.object as Pod] : [],
      );
  }

  spansApps(keys: readonly string[]): boolean {
    return (
      new Set(
        keys
          .flatMap((key) => this.get(key) ?? [])
          .filter(isWorkload)
          .map((object) => appOf(object).id),
      ).size > 1
    );
  }

  colourOf(object: KubeObject): string {
    const named = object.kind === 'EndpointSlice' ? (this.ownerOf(object)?.object ?? object) : object;
    const colour = appColoursOf(this.trace)(appOf(named));
    // Grey means context, so a record without an app gets the colour of the API.
    return colour === 'var(--t3)' ? 'var(--w-http)' : colour;
  }
}
