/** What the cluster's objects and their links would be after the draft is applied. */
import { memoizeByIdentity } from '../../../../base/collections/memo.ts';
import { closestName } from '../../../../base/edit-distance.ts';
import { isObject, jsonEqual, type KubeObject } from '../../../../kube/json/value.ts';
import { kindOf } from '../../../../kube/kinds/kinds.ts';
import { fieldsAt } from '../../../../kube/relations/fields.ts';
import type { ObjectIndex } from '../../../../kube/relations/object-index.ts';
import { overlay } from '../../../../kube/relations/overlay.ts';
import { duplicateLinks, effectiveDocuments } from './duplicates.ts';
import type { Link, LinkContext } from './link.ts';
import { nameLinks } from './name-links.ts';
import type { DraftContent, DraftObject } from './read-draft.ts';
import { refusalsOf } from './refusals.ts';
import { selectorLinks } from './selector-links.ts';
import { volumeLinks } from './volume-links.ts';

export type Change = 'new' | 'changed' | 'applied';

export interface Prediction extends Pick<LinkContext, 'index' | 'drafted'>, DraftContent {
  readonly links: readonly Link[];
  /** For each of the draft's objects. */
  readonly changes: ReadonlyMap<string, Change>;
}

const POD_SPECS = ['spec.template', 'spec.jobTemplate', 'spec.containers[]'];
const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

/** Without what kubectl adds before it records the manifest. */
function comparable(object: KubeObject): object {
  const { namespace: _, annotations, ...metadata } = object.metadata;
  const { [LAST_APPLIED]: __, ...others } = annotations ?? {};
  return { ...object, metadata: { ...metadata, annotations: others } };
}

const lastAppliedOf = memoizeByIdentity((live: KubeObject): object | null => {
  try {
    const value: unknown = JSON.parse(live.metadata.annotations?.[LAST_APPLIED] ?? 'null');
    return isObject(value) && isObject(value['metadata']) ? comparable(value as KubeObject) : null;
  } catch {
    return null;
  }
});

function isContainedIn(part: unknown, whole: unknown): boolean {
  if (Array.isArray(part))
    return (
      Array.isArray(whole) &&
      part.length <= whole.length &&
      part.every((item, i) => isContainedIn(item, whole[i]))
    );
  if (!isObject(part)) return part === null || String(part) === String(whole);
  return Object.entries(part).every(([key, value]) =>
    isContainedIn(value, isObject(whole) ? whole[key] : undefined),
  );
}

/** Without what the cluster writes by itself. */
function editable(object: KubeObject): object {
  const { managedFields: _, resourceVersion: __, generation: ___, ...metadata } = object.metadata;
  return comparable({ ...object, metadata, status: {} });
}

/** Compares with the manifest that was last applied, so a later `kubectl scale` does not bring the preview back. */
function changeOf({ key, written }: DraftObject, cluster: ObjectIndex): Change {
  const live = cluster.get(key);
  if (live === undefined) return 'new';
  // `kubectl edit` and `get -o yaml` write the stored object, with all its defaults.
  if (jsonEqual(editable(written), editable(live))) return 'applied';
  const last = lastAppliedOf(live);
  const isSame =
    last === null ? isContainedIn(comparable(written), live) : jsonEqual(last, comparable(written));
  return isSame ? 'applied' : 'changed';
}

/** An unknown kind is a custom resource, whose operator may create Secrets or Pods, or a misspelled kind or version. */
function mayCreate({ object }: DraftObject, kind: string): boolean {
  const has = (path: string): boolean => fieldsAt({ path: '', value: object }, path).length > 0;
  if (object.kind === 'Kustomization') return true;
  if (kind === 'Pod') return POD_SPECS.some(has);
  return kind === 'Secret' || closestName(object.kind, [kind]) !== undefined || kind === object.kind;
}

export function predict({ objects, invalid, isIncomplete }: DraftContent, cluster: ObjectIndex): Prediction {
  const drafted = effectiveDocuments(objects);
  const entries = [...drafted.values()];
  const changes = new Map(entries.map((entry) => [entry.key, changeOf(entry, cluster)]));
  const index = overlay(entries, cluster);
  const unknown = entries.filter(({ object }) => kindOf(object.apiVersion, object.kind) === undefined);
  const knowsAll = (kind: string): boolean =>
    !isIncomplete && !unknown.some((entry) => mayCreate(entry, kind));
  const context = { index, cluster, drafted, knowsAll };
  const refusals = refusalsOf(
    entries.filter(({ key }) => changes.get(key) !== 'applied'),
    context,
  );
  const bindings = volumeLinks(context, new Set(refusals.map(({ from }) => from)));
  // A class name may only pair a claim with a volume.
  const isNeeded = ({ from, to }: Link): boolean =>
    !to.startsWith('storageclasses.') || !bindings.some((binding) => binding.from === from);
  const links = [
    ...refusals,
    ...duplicateLinks(objects, drafted),
    ...selectorLinks(context),
    ...entries.flatMap((entry) => nameLinks(entry, context)).filter(isNeeded),
    ...bindings,
  ];
  return { index, drafted, objects, invalid, isIncomplete, links, changes };
}
