/** Keeps the objects of the parsed documents, and notes which kinds and namespaces each list has. */
import {
  apiVersionOf,
  isObject,
  type JsonObject,
  type KubeObject,
  objectKey,
} from '../../kube/json/value.ts';
import { qualifiedResource, type Resource } from '../../kube/kinds/kinds.ts';
import { type Schema, schemaOfKind } from '../../kube/kinds/schema.ts';
import { IS_SYSTEM } from '../../kube/relations/app.ts';
import { ObjectIndex } from '../../kube/relations/object-index.ts';
import { applyDefaults } from '../../kube/schema/defaults/defaults.ts';
import { keptResource, kindByShape } from '../resources.ts';
import { text } from '../texts.ts';
import type { DocumentSink } from './document.ts';
import { SnapshotError } from './error.ts';
import { redacted, ShapeError } from './redact.ts';

/** Anonymized names need not be valid, but they become keys and arguments of commands. */
const UNUSABLE_NAME = /^$|^-|[/\p{Cc}]/u;

interface Scope {
  readonly resources: Set<string>;
  readonly namespaces: Set<string>;
  /** A single object says nothing about the others of its kind. */
  isList: boolean;
}

const isStored = ({ metadata }: JsonObject): boolean =>
  isObject(metadata) && Boolean(metadata['uid'] ?? metadata['resourceVersion']);

const isManifest = (value: JsonObject): boolean =>
  !isStored(value) && Object.keys(value['status'] ?? {}).length === 0;

function storedForm(
  value: JsonObject,
  { group, version, kind, namespaced }: Resource,
  line: number,
): KubeObject {
  const apiVersion = apiVersionOf(group, version);
  const invalid = (field: string) => new SnapshotError(text('snapshot.error.field', { kind, field }), line);
  try {
    const object = redacted(value, schemaOfKind(apiVersion, kind) as Schema) as Partial<KubeObject>;
    const { name = '', namespace, ...rest } = object.metadata ?? {};
    if (kind !== 'Event' && UNUSABLE_NAME.test(name)) throw invalid('metadata.name');
    if (namespace && UNUSABLE_NAME.test(namespace)) throw invalid('metadata.namespace');
    const metadata = {
      name,
      ...(namespaced && { namespace: namespace || 'default' }),
      // A Pod without one would be taken for a draft.
      uid: `${kind}/${objectKey(namespace, name)}`,
      ...rest,
    };
    const stored = applyDefaults({ ...object, apiVersion, kind, metadata });
    Object.assign(stored.metadata, { [IS_SYSTEM]: !namespaced || namespace === 'kube-system' });
    return stored;
  } catch (error) {
    throw error instanceof ShapeError ? invalid(error.path.slice(1)) : error;
  }
}

export class Collector implements DocumentSink {
  readonly ignoredKinds = new Set<string>();
  readonly #objects = new Map<string, KubeObject>();
  readonly #scopes: Scope[] = [];
  readonly #objectsMax: number;
  /** Items that wait for their list to name their kind. */
  #untyped: { readonly value: JsonObject; readonly line: number }[] = [];

  /** Manifests that lie beside a dump are not in the cluster. They count only if everything was written by hand. */
  readonly #manifests: { readonly value: JsonObject; readonly line: number }[] = [];
  #hasStored = false;
  /** Objects of any kind, kept or not. */
  seenCount = 0;
  /** Lists with nodes or Pods that were read to their end. */
  completeListCount = 0;

  constructor(objectsMax: number) {
    this.#objectsMax = objectsMax;
  }

  get count(): number {
    return this.#objects.size;
  }

  get #scope(): Scope {
    return this.#scopes.at(-1) as Scope;
  }

  startScope(): void {
    this.#scopes.push({ resources: new Set(), namespaces: new Set(), isList: false });
  }

  /** The current list has no end, so it does not show that an object is missing. */
  abandonList(): void {
    this.#scope.isList = false;
    this.#untyped = [];
  }

  item(value: unknown, line: number): void {
    if (!isObject(value)) return;
    if (Array.isArray(value['items'])) return this.document(value, line);
    if (!isObject(value['metadata'])) return;
    this.seenCount += 1;
    this.#hasStored ||= isStored(value);
    const kind = value['kind'] || kindByShape(value);
    if (typeof kind === 'string') this.#add(value, value['apiVersion'], kind, line);
    else this.#untyped.push({ value, line });
    if (this.count + this.#untyped.length > this.#objectsMax)
      throw new SnapshotError(text('snapshot.error.manyObjects', { n: this.#objectsMax }));
  }

  document(value: unknown, line: number): void {
    if (isObject(value) && 'items' in value) this.#endList(value, line);
    else if (isObject(value) && isManifest(value) && this.#manifests.length < this.#objectsMax)
      this.#manifests.push({ value, line });
    else this.item(value, line);
    this.#untyped = [];
  }

  #endList({ apiVersion, kind: listKind, items, metadata }: JsonObject, line: number): void {
    if (isObject(metadata) && metadata['continue'])
      throw new SnapshotError(text('snapshot.error.page'), line);
    if (Array.isArray(items)) for (const one of items) if (!one?.items) this.item(one, line);
    this.#scope.isList = true;
    const kind = typeof listKind === 'string' ? listKind.replace(/List$/, '') : '';
    const resource = keptResource(apiVersion, kind);
    if (resource) this.#scope.resources.add(qualifiedResource(resource));
    if (kind !== '') for (const one of this.#untyped) this.#add(one.value, apiVersion, kind, one.line);
    if (['nodes', 'pods'].some((one) => this.#scope.resources.has(one))) this.completeListCount += 1;
    this.startScope();
  }

  #add(value: JsonObject, apiVersion: unknown, kind: string, line: number): void {
    const resource = keptResource(apiVersion, kind);
    if (resource === undefined)
      return void this.ignoredKinds.add(keptResource(undefined, kind) ? `${kind} (${apiVersion})` : kind);
    const object = storedForm(value, resource, line);
    const { namespace, name = '' } = object.metadata;
    this.#objects.set(`${qualifiedResource(resource)}/${objectKey(namespace, name)}`, object);
    const scope = this.#scope;
    scope.isList ||= scope.resources.size > 0;
    scope.resources.add(qualifiedResource(resource));
    if (namespace !== undefined) scope.namespaces.add(namespace);
  }

  /** A list is taken to have each of its kinds completely, in each of its namespaces. */
  index(): ObjectIndex {
    for (const { value, line } of this.#manifests)
      if (!this.#hasStored) this.item(value, line);
      else if (typeof value['kind'] === 'string') this.ignoredKinds.add(`${value['kind']} (manifest)`);
    const covered = new Set(
      this.#scopes
        .filter(({ isList }) => isList)
        .flatMap(({ resources, namespaces }) =>
          [...resources].flatMap((one) => ['', ...namespaces].map((namespace) => `${one}/${namespace}`)),
        ),
    );
    return new ObjectIndex(
      [...this.#objects.keys()].sort().map((key) => ({ key, object: this.#objects.get(key) as KubeObject })),
      covered,
    );
  }
}
