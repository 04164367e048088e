/** What `kubectl apply` wants, and the patch that leads there. Models kubectl pkg/cmd/apply/patcher.go. */
import { goJson } from '../../../../kube/json/go-json.ts';
import { schemaOfKind } from '../../../../kube/kinds/schema.ts';
import { mergePatch } from '../../../../kube/patch/merge-patch.ts';
import { PatchError } from '../../../../kube/patch/patch-meta.ts';
import { strategicMergePatch } from '../../../../kube/patch/strategic-merge-patch.ts';
import { createThreeWayPatch } from '../../../../kube/patch/three-way.ts';
import { isObject, type JsonObject, type KubeObject } from '../../../../kube/json/value.ts';
import { LAST_APPLIED, withLastApplied } from '../last-applied.ts';
import { MERGE_PATCH, STRATEGIC_PATCH } from '../script.ts';
import type { ManifestItem } from './manifests.ts';

/** What was made of an item before: a command is replayed after each answer. Keyed by the item and by the live object. */
const wantedLately = new WeakMap<ManifestItem, { readonly namespace: string; readonly object: KubeObject }>();
const patchedLately = new WeakMap<
  KubeObject,
  { readonly wanted: KubeObject; readonly patch: JsonObject | string }
>();

/** The object with its namespace, and with itself as it was written. */
export function modifiedConfigurationOf(item: ManifestItem, namespace: string): KubeObject {
  const known = wantedLately.get(item);
  if (known?.namespace === namespace) return known.object;
  const { object: written } = item;
  const object = withLastApplied(
    namespace === '' ? written : { ...written, metadata: { ...written.metadata, namespace } },
  );
  wantedLately.set(item, { namespace, object });
  return object;
}

/** The patch, or why there can be none: the annotation is no JSON any more, or a list item lacks the key it is merged by. */
export function patchFor(live: KubeObject, wanted: KubeObject): JsonObject | string {
  const known = patchedLately.get(live);
  if (known?.wanted === wanted) return known.patch;
  const patch = makePatch(live, wanted);
  patchedLately.set(live, { wanted, patch });
  return patch;
}

/** How lists of custom kinds merge nobody knows: their patches are plain ones. */
export const patchTypeOf = ({ object }: ManifestItem): string =>
  schemaOfKind(object.apiVersion, object.kind) === undefined ? MERGE_PATCH : STRATEGIC_PATCH;

function makePatch(live: KubeObject, wanted: KubeObject): JsonObject | string {
  try {
    const original = JSON.parse(live.metadata.annotations?.[LAST_APPLIED] ?? '{}') as JsonObject;
    return createThreeWayPatch(
      original,
      wanted as unknown as JsonObject,
      live as unknown as JsonObject,
      schemaOfKind(wanted.apiVersion, wanted.kind),
    );
  } catch (error) {
    return `error: creating patch with:\n${error instanceof PatchError ? error.message : 'the last-applied-configuration annotation is not valid JSON'}`;
  }
}

/** The patched object for `--dry-run=client`, or why the patch does not apply. Models PatchLocal. */
export function patchLocally(live: KubeObject, patch: JsonObject): KubeObject | string {
  const schema = schemaOfKind(live.apiVersion, live.kind);
  try {
    return schema === undefined ? mergePatch(live, patch) : strategicMergePatch(live, patch, schema);
  } catch (error) {
    if (!(error instanceof PatchError)) throw error;
    return `error: applying patch locally: ${error.message}`;
  }
}

/** Drops the fields that are null, at any depth. Models pruneNulls. */
export function withoutNulls<T>(value: T): T {
  if (Array.isArray(value)) return value.map(withoutNulls) as T;
  if (!isObject(value)) return value;
  const fields = Object.entries(value).filter(([, field]) => field !== null);
  return Object.fromEntries(fields.map(([key, field]) => [key, withoutNulls(field)])) as T;
}

/** Whether a patch would change nothing. */
export function isEmptyPatch(patch: JsonObject): boolean {
  return Object.keys(patch).every(
    (key) =>
      key.startsWith('$setElementOrder/') || (isObject(patch[key]) && isEmptyPatch(patch[key] as JsonObject)),
  );
}

/** `Resource: "/v1, Resource=pods", GroupVersionKind: …`: how errors name what an item is about. */
export function itemText({ resource, object }: ManifestItem, namespace: string): string {
  const place = `${resource.group}/${resource.version}`;
  return `Resource: "${place}, Resource=${resource.plural}", GroupVersionKind: "${place}, Kind=${resource.kind}"\nName: "${object.metadata.name ?? ''}", Namespace: "${namespace}"`;
}

/** What stands before a refused patch. */
export function patchErrorText(item: ManifestItem, namespace: string, patch: JsonObject): string {
  return `error when applying patch:\n${goJson(patch)}\nto:\n${itemText(item, namespace)}\nfor: "${item.source}": error when patching "${item.source}"`;
}
