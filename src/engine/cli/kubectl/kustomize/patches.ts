/** Patches of a kustomization: who is meant, and what comes of it. Models kustomize api/internal/builtins PatchTransformer. */
import { ownValue } from '../../../../base/lookup.ts';
import { compileRegexp } from '../../../../base/go/regexp.ts';
import { schemaOfKind, type Schema } from '../../../../kube/kinds/schema.ts';
import { matchesLabels, parseSelector } from '../../../../kube/notation/labels.ts';
import { parseManifest, parseManifestValue } from '../../../../kube/manifest/manifest.ts';
import { jsonPatch, type JsonPatchOperation } from '../../../../kube/patch/json-patch.ts';
import { PatchError, patchMetaOf } from '../../../../kube/patch/patch-meta.ts';
import { strategicMergePatch } from '../../../../kube/patch/strategic-merge-patch.ts';
import { isObject, type JsonObject, parseApiVersion } from '../../../../kube/json/value.ts';
import {
  groupOf,
  idText,
  hasOrHadName,
  kindOfResource,
  KustomizeError,
  metadataOf,
  nameOf,
  namespaceOf,
  type Resource,
} from './resource.ts';

export interface Target {
  readonly group?: string;
  readonly version?: string;
  readonly kind?: string;
  readonly name?: string;
  readonly namespace?: string;
  readonly labelSelector?: string;
  readonly annotationSelector?: string;
}

export interface Patch {
  readonly path?: string;
  readonly patch?: string;
  readonly target?: Target;
}

/** Kustomize anchors the patterns of a target at both ends. */
function fits(pattern: string | undefined, words: readonly string[]): boolean {
  if (!pattern) return true;
  const regexp = compileRegexp(`^(?:${pattern})$`);
  if ('error' in regexp) throw new KustomizeError(regexp.error);
  return words.some(regexp.test);
}

function selects(text: string | undefined, pairs: unknown): boolean {
  if (!text) return true;
  const selector = parseSelector(text);
  if (typeof selector === 'string') throw new KustomizeError(selector);
  return matchesLabels(selector, isObject(pairs) ? (pairs as Readonly<Record<string, string>>) : {});
}

function isMeant(resource: Resource, target: Target): boolean {
  const { labels, annotations } = metadataOf(resource);
  return (
    fits(target.kind, [kindOfResource(resource)]) &&
    fits(target.group, [groupOf(resource)]) &&
    fits(target.version, [parseApiVersion(String(resource.object['apiVersion'])).version]) &&
    fits(target.name, [nameOf(resource), ...resource.oldNames]) &&
    fits(target.namespace, [namespaceOf(resource)]) &&
    selects(target.labelSelector, labels) &&
    selects(target.annotationSelector, annotations)
  );
}

/** Kustomize puts the items that a patch adds before those that are there; the API server would put them behind. */
function newFirst(before: unknown, after: unknown, schema: Schema | undefined): unknown {
  if (!isObject(before) || !isObject(after)) return after;
  const out: Record<string, unknown> = { ...after };
  for (const [name, value] of Object.entries(after)) {
    const old = ownValue(before, name);
    const { merge, mergeKey, schema: below } = patchMetaOf(schema, name);
    if (!Array.isArray(value) || !Array.isArray(old)) out[name] = newFirst(old, value, below);
    else if (merge && mergeKey !== '') {
      const known = new Map(old.filter(isObject).map((item) => [item[mergeKey], item]));
      const items = (value as readonly JsonObject[]).map((item) =>
        newFirst(known.get(item[mergeKey]), item, below),
      );
      const isNew = (item: unknown) => !known.has((item as JsonObject)[mergeKey]);
      out[name] = [...items.filter(isNew), ...items.filter((item) => !isNew(item))];
    }
  }
  return out;
}

/** Undefined when the patch deletes the object. */
function merged(resource: Resource, patch: JsonObject): Resource | undefined {
  if (patch['$patch'] === 'delete') return undefined;
  const { object } = resource;
  const schema = schemaOfKind(String(object['apiVersion']), String(object['kind']));
  const { name: _n, namespace: _s, ...metadata } = isObject(patch['metadata']) ? patch['metadata'] : {};
  const { apiVersion: _a, kind: _k, ...rest } = patch;
  try {
    const after = strategicMergePatch(object, { ...rest, metadata }, schema);
    return { ...resource, object: newFirst(object, after, schema) as JsonObject };
  } catch (error) {
    if (error instanceof PatchError) throw new KustomizeError(error.message);
    throw error;
  }
}

function operated(resource: Resource, operations: readonly JsonPatchOperation[]): Resource {
  try {
    return { ...resource, object: jsonPatch(resource.object, operations) as JsonObject };
  } catch (error) {
    if (error instanceof PatchError) throw new KustomizeError(error.message);
    throw error;
  }
}

function documentsOf(text: string): readonly JsonObject[] {
  const manifest = parseManifest(text);
  if ('error' in manifest) throw new KustomizeError(`unable to parse SM or JSON patch from [${text}]`);
  return manifest.documents.map(({ value }) => value);
}

function patchByName(resources: readonly Resource[], patch: JsonObject): readonly Resource[] {
  const meant: Resource = { object: patch, oldNames: [], isHashed: false };
  const found = resources.filter(
    (resource) =>
      kindOfResource(resource) === kindOfResource(meant) &&
      groupOf(resource) === groupOf(meant) &&
      hasOrHadName(resource, nameOf(meant)) &&
      (namespaceOf(meant) === '' || namespaceOf(resource) === namespaceOf(meant)),
  );
  const id = idText(meant);
  if (found.length !== 1)
    throw new KustomizeError(
      `no resource matches strategic merge patch "${id}": ${found.length === 0 ? 'no' : 'multiple'} matches for Id ${id}; failed to find unique target for patch ${id}`,
    );
  return resources.flatMap((resource) =>
    resource === found[0] ? (merged(resource, patch) ?? []) : [resource],
  );
}

/** The resources after one patch. `text` is what the patch says, wherever it stood. */
export function patched(
  resources: readonly Resource[],
  text: string,
  target: Target | undefined,
): readonly Resource[] {
  const read = parseManifestValue(text);
  const operations =
    'value' in read && Array.isArray(read.value) ? (read.value as JsonPatchOperation[]) : undefined;
  if (operations !== undefined && target === undefined)
    throw new KustomizeError('must specify a target for JSON patch');
  if (target === undefined) return documentsOf(text).reduce(patchByName, resources);
  const documents = operations === undefined ? documentsOf(text) : [];
  return resources.flatMap((resource) => {
    if (!isMeant(resource, target)) return [resource];
    if (operations !== undefined) return [operated(resource, operations)];
    let out: Resource | undefined = resource;
    for (const patch of documents) out = out && merged(out, patch);
    return out ?? [];
  });
}
