import type { KubeObject } from '../json/value.ts';

/** An API object with its key: `pods/default/web`, `nodes/node-1`, `deployments.apps/default/shop`. */
export interface KeyedObject<T = KubeObject> {
  readonly key: string;
  readonly object: T;
}

/** The API objects of one cluster at one instant, for lookup by key and by resource. */
export class ObjectIndex {
  readonly all: readonly KeyedObject[];
  readonly #byKey = new Map<string, KubeObject>();
  readonly #byScope = new Map<string, KeyedObject[]>();
  readonly #splitResources = new Set<string>();

  readonly #covered: ReadonlySet<string> | undefined;

  /** If these are only some of a cluster's objects, `covered` has the complete lists: `nodes/`, `pods/default`. */
  constructor(objects: readonly KeyedObject[], covered?: ReadonlySet<string>) {
    this.#covered = covered;
    this.all = objects;
    let prefix = '/';
    let entries: KeyedObject[] = [];
    for (const entry of objects) {
      this.#byKey.set(entry.key, entry.object);
      // Keys usually come sorted, so the resource rarely changes from one to the next.
      if (!entry.key.startsWith(prefix)) {
        const resource = resourceOfKey(entry.key);
        prefix = `${resource}/`;
        entries = this.#byScope.get(resource) ?? [];
        this.#byScope.set(resource, entries);
      }
      entries.push(entry);
    }
  }

  get<T = KubeObject>(key: string): T | undefined {
    return this.#byKey.get(key) as T | undefined;
  }

  /** Whether an object that is absent here is also absent from the cluster. */
  covers(resource: string, namespace = ''): boolean {
    return this.#covered?.has(`${resource}/${namespace}`) ?? true;
  }

  /** The objects of a resource (`pods`, `deployments.apps`), in one namespace or in all. */
  list<T = KubeObject>(resource: string, namespace?: string): readonly KeyedObject<T>[] {
    if (namespace !== undefined) this.#splitByNamespace(resource);
    const scope = namespace === undefined ? resource : `${resource}/${namespace}`;
    return (this.#byScope.get(scope) ?? []) as readonly KeyedObject<unknown>[] as readonly KeyedObject<T>[];
  }

  #splitByNamespace(resource: string): void {
    if (this.#splitResources.has(resource)) return;
    this.#splitResources.add(resource);
    for (const entry of this.list(resource)) {
      const { namespace } = entry.object.metadata;
      if (namespace === undefined) continue;
      const scope = `${resource}/${namespace}`;
      const entries = this.#byScope.get(scope);
      if (entries === undefined) this.#byScope.set(scope, [entry]);
      else entries.push(entry);
    }
  }
}

/** `deployments.apps/default/shop` → `deployments.apps`. */
export const resourceOfKey = (key: string): string => key.slice(0, key.indexOf('/'));
