/** Creates, updates and deletes the objects of a manifest. Models pkg/kube/client.go and pkg/action/validate.go. */
import { quote } from '../../../../../base/go/quote.ts';
import { ownValue } from '../../../../../base/lookup.ts';
import { type JsonObject, jsonEqual, type KubeObject } from '../../../../../kube/json/value.ts';
import { schemaOfKind } from '../../../../../kube/kinds/schema.ts';
import { manifestObjectError, objectsOf } from '../../../../../kube/manifest/manifest.ts';
import { PatchError } from '../../../../../kube/patch/patch-meta.ts';
import { createThreeWayPatch } from '../../../../../kube/patch/three-way.ts';
import { metadataError } from '../../commands/metadata-error.ts';
import { raise } from '../../results.ts';
import { MERGE_PATCH, STRATEGIC_PATCH } from '../../script.ts';
import type { Step } from '../../types.ts';
import { record, text } from '../charts/metadata.ts';
import { HelmError, logLine, messageOf } from '../errors.ts';
import { attempt, prefixed, type Run } from '../run.ts';
import { readDocuments } from '../values/values.ts';
import { find, type Place, requestTo, resourceOf, send, StatusError, unless } from './client.ts';
import type { Release } from './release.ts';

export interface Item extends Place {
  readonly object: KubeObject;
}

export interface ApplyOptions {
  readonly isServerSide: boolean;
  readonly forcesConflicts?: boolean;
  readonly forcesReplace?: boolean;
}

const WRITE_QUERY = [
  ['fieldManager', 'helm'],
  ['fieldValidation', 'Strict'],
] as const;

export function* buildItems(run: Run, manifest: string): Step<readonly Item[]> {
  const items: Item[] = [];
  for (const value of readDocuments(manifest).flatMap(objectsOf)) {
    const invalid = manifestObjectError(value, '');
    if (invalid !== undefined) throw new HelmError(invalid.replace(/^error: |; if you choose.*/g, ''));
    const undecodable = metadataError(value);
    if (undecodable !== undefined) throw new HelmError(`unable to decode "": ${undecodable}`);
    const { apiVersion, kind } = value as unknown as KubeObject;
    const { namespace: given, ...metadata } = record(value['metadata']);
    const name = text(metadata['name']);
    const resource = yield* resourceOf(run, apiVersion, kind);
    if (resource === undefined)
      throw new HelmError(
        raise(
          { kind: 'unknown-kind', name: kind, version: apiVersion, object: name },
          `resource mapping not found for name: ${quote(name)} namespace: ${quote(text(given))} from "": no matches for kind ${quote(kind)} in version ${quote(apiVersion)}\nensure CRDs are installed first`,
        ),
      );
    const namespace = resource.namespaced ? text(given) || run.namespace : '';
    const object = {
      ...value,
      apiVersion,
      kind,
      metadata: { ...metadata, ...(namespace !== '' && { namespace }) },
    };
    items.push({ resource, namespace, name, object });
  }
  return items;
}

type Owner = Pick<Release, 'name' | 'namespace'>;

const ownership = ({ name, namespace }: Owner) => ({
  labels: { 'app.kubernetes.io/managed-by': 'Helm' },
  annotations: { 'meta.helm.sh/release-name': name, 'meta.helm.sh/release-namespace': namespace },
});

export function ownedBy(release: Owner, items: readonly Item[]): readonly Item[] {
  const { labels, annotations } = ownership(release);
  return items.map((item) => {
    const own = item.object.metadata;
    const metadata = {
      ...own,
      labels: { ...own.labels, ...labels },
      annotations: { ...own.annotations, ...annotations },
    };
    return { ...item, object: { ...item.object, metadata } };
  });
}

function ownershipErrors({ metadata }: KubeObject, release: Owner): readonly string[] {
  return (['labels', 'annotations'] as const).flatMap((field) =>
    Object.entries(ownership(release)[field]).flatMap(([key, wanted]) => {
      const found = ownValue(metadata[field], key);
      const problem =
        found === undefined
          ? `missing key "${key}": must be set to "${wanted}"`
          : `key "${key}" must equal "${wanted}": current value is ${quote(found)}`;
      return found === wanted ? [] : `${field.slice(0, -1)} validation error: ${problem}`;
    }),
  );
}

/** The items that exist already. They must belong to the release, unless `--take-ownership` is given. */
export function* adoptable(run: Run, release: Owner, items: readonly Item[]): Step<readonly Item[]> {
  const existing: Item[] = [];
  for (const item of items.filter(({ name }) => name !== '')) {
    const what = `${item.resource.kind} ${quote(item.name)} in namespace ${quote(item.namespace)}`;
    const live = yield* prefixed(`could not get information about the resource ${what}`, find(item));
    if (live === undefined) continue;
    const errors = run.line.isOn('take-ownership') ? [] : ownershipErrors(live, release);
    if (errors.length > 0)
      throw new HelmError(
        `${what} exists and cannot be imported into the current release: invalid ownership metadata; ${errors.join('; ')}`,
      );
    existing.push(item);
  }
  return existing;
}

function* applyOnServer(item: Item, force: boolean): Step<void> {
  const { resource, namespace, name, object: body } = item;
  const query = [...WRITE_QUERY, ['force', String(force)] as const];
  try {
    if (name === '') throw new HelmError('resource name may not be empty');
    yield* send({ ...requestTo(item, 'PATCH'), query, contentType: 'application/apply-patch+yaml', body });
  } catch (error) {
    const isConflict = error instanceof StatusError && error.code === 409;
    const what = `object ${namespace}/${name} ${resource.group}/${resource.version}, Kind=${resource.kind}`;
    throw new HelmError(
      `${isConflict ? 'conflict occurred while applying' : 'server-side apply failed for'} ${what}: ${messageOf(error)}`,
    );
  }
}

export const createItem = (item: Item, options: ApplyOptions): Step<unknown> =>
  options.isServerSide
    ? applyOnServer(item, options.forcesConflicts === true)
    : send({ ...requestTo(item, 'POST'), query: WRITE_QUERY, body: item.object });

/** Tries every item, and then reports all errors. */
export function* createItems(items: readonly Item[], { isServerSide }: ApplyOptions): Step<void> {
  const errors: (string | undefined)[] = [];
  for (const item of items) errors.push(yield* attempt(createItem(item, { isServerSide })));
  throwErrors(errors, '\n');
}

export function throwErrors(errors: readonly (string | undefined)[], separator: string): void {
  const messages = errors.filter((error) => error !== undefined);
  if (messages.length > 0) throw new HelmError(messages.join(separator));
}

/** The three-way merge of Helm 3. A custom resource's patch ignores the live object. */
function* patchOnClient(item: Item, original: KubeObject, live: KubeObject): Step<void> {
  const schema = schemaOfKind(item.object.apiVersion, item.object.kind);
  const [from, to, current] = [original, item.object, schema ? live : original] as unknown as [
    JsonObject,
    JsonObject,
    JsonObject,
  ];
  try {
    const body = createThreeWayPatch(from, to, current, schema);
    const contentType = schema ? STRATEGIC_PATCH : MERGE_PATCH;
    if (!jsonEqual(body, {}))
      yield* send({ ...requestTo(item, 'PATCH'), query: WRITE_QUERY, contentType, body });
  } catch (error) {
    const reason = error instanceof PatchError ? error.message : messageOf(error);
    throw new HelmError(`cannot patch ${quote(item.name)} with kind ${item.resource.kind}: ${reason}`);
  }
}

function updateItem(
  item: Item,
  original: KubeObject,
  live: KubeObject,
  options: ApplyOptions,
): Step<unknown> {
  if (options.isServerSide) return createItem(item, options);
  if (!options.forcesReplace) return patchOnClient(item, original, live);
  const body = {
    ...item.object,
    metadata: { ...item.object.metadata, resourceVersion: live.metadata.resourceVersion },
  };
  return prefixed('failed to replace object', send({ ...requestTo(item, 'PUT'), query: WRITE_QUERY, body }));
}

export const isSameItem = (a: Item, b: Item): boolean =>
  a.name === b.name &&
  a.namespace === b.namespace &&
  a.resource.kind === b.resource.kind &&
  a.resource.group === b.resource.group;

export const isKept = ({ metadata }: KubeObject): boolean =>
  text(record(metadata.annotations)['helm.sh/resource-policy']).trim().toLowerCase() === 'keep';

export function* deleteItems(items: readonly Item[], propagationPolicy = 'Background'): Step<void> {
  const errors: (string | undefined)[] = [];
  const body = { apiVersion: 'v1', kind: 'DeleteOptions', propagationPolicy };
  // Without a name, the request would delete the whole collection.
  for (const item of items.filter(({ name }) => name !== ''))
    errors.push(yield* attempt(unless(404, send({ ...requestTo(item, 'DELETE'), body }))));
  throwErrors(errors, '; ');
}

const NOT_IN_RELEASE =
  'resource exists on cluster but not in original release, using cluster state as baseline';

/** Turns the objects of one revision into those of another, and adds the new ones to `created`. */
export function* updateItems(
  run: Run,
  current: readonly Item[],
  target: readonly Item[],
  options: ApplyOptions,
  created: Item[] = [],
): Step<void> {
  if (options.forcesReplace && options.isServerSide)
    throw new HelmError('invalid operation: cannot use server-side apply and force replace together');
  const errors: (string | undefined)[] = [];
  for (const item of target) {
    const live =
      item.name === ''
        ? undefined
        : yield* prefixed('could not get information about the resource', find(item));
    const original = current.find((one) => isSameItem(one, item))?.object;
    if (live === undefined) {
      created.push(item);
      yield* prefixed('failed to create resource', createItem(item, options));
      continue;
    }
    const { namespace, name, resource } = item;
    if (original === undefined)
      run.warn(logLine('WARN', NOT_IN_RELEASE, { namespace, name, kind: resource.kind }));
    errors.push(yield* attempt(updateItem(item, original ?? live, live, options)));
  }
  throwErrors(errors, ' && ');
  for (const item of current.filter(
    (old) => old.name !== '' && !target.some((one) => isSameItem(one, old)),
  )) {
    const live = yield* find(item);
    if (live !== undefined && !isKept(live)) yield* deleteItems([item]);
  }
}
