/**
 * Server-side apply: what a manager says of an object joins what others have said, unless they differ; and every other change takes over the fields that it changes.
 * Models merge/update.go of sigs.k8s.io/structured-merge-diff and managedfields/internal of apimachinery.
 */
import { jsonEqual, type JsonObject, type KubeObject } from '../../json/value.ts';
import { conversionError, groupVersionKindText } from '../../schema/validation/from-unstructured.ts';
import {
  difference,
  type FieldSet,
  FieldSetBuilder,
  fieldElement,
  intersection,
  NO_FIELDS,
  type Path,
  pathsOf,
  pathText,
  union,
} from './field-set.ts';
import { emptyObject } from './go-object.ts';
import {
  capUpdateManagers,
  managerIdOf,
  type Manager,
  type Managers,
  managerText,
  readManagers,
  writeManagers,
} from './managers.ts';
import type { Shape } from './shape.ts';
import {
  compare,
  type Comparison,
  fieldSetOf,
  merge,
  typeErrorsOf,
  without,
  withNamedFields,
} from './typed.ts';

/** Who changes an object, by which way, and when. */
export interface Actor {
  readonly manager: string;
  readonly subresource: string;
  readonly apiVersion: string;
  readonly time: string | undefined;
}

const setOf = (...paths: readonly string[]): FieldSet => {
  const builder = new FieldSetBuilder();
  for (const path of paths) builder.insert(path.split('.').map(fieldElement));
  return builder.build();
};

/** Nobody owns what says which object it is, or what only the server writes. */
const NOBODYS = setOf(
  'apiVersion',
  'kind',
  'metadata',
  ...[
    'name',
    'namespace',
    'creationTimestamp',
    'selfLink',
    'uid',
    'clusterName',
    'generation',
    'managedFields',
    'resourceVersion',
  ].map((name) => `metadata.${name}`),
);
const STATUS = setOf('status');
const SPEC = setOf('spec');

/** Fields that a way of writing resets: who uses it does not own them. */
const resetBy = (subresource: string): FieldSet =>
  subresource === '' ? STATUS : subresource === 'status' ? SPEC : NO_FIELDS;

export interface Conflict {
  readonly manager: Manager;
  readonly path: Path;
}

const withFields = (managers: Managers, id: string, one: Manager, fields: FieldSet): Managers => {
  const next = new Map(managers);
  if (fields.size === 0) next.delete(id);
  else next.set(id, { ...one, fields });
  return next;
};

/** What others have set and is something else now. */
function conflictsIn(managers: Managers, own: string, { modified, added }: Comparison) {
  const changed = union(modified, added);
  return [...managers].flatMap(([id, one]) => {
    const fields = id === own ? NO_FIELDS : intersection(one.fields, changed);
    return fields.size === 0 ? [] : [{ id, fields }];
  });
}

/** Others lose what is gone or was taken from them. */
function taken(managers: Managers, own: string, changes: Comparison): Managers {
  let next = managers;
  for (const { id, fields } of conflictsIn(managers, own, changes)) {
    const one = next.get(id) as Manager;
    next = withFields(next, id, one, difference(one.fields, fields));
  }
  if (changes.removed.size === 0) return next;
  for (const [id, one] of next)
    if (id !== own) next = withFields(next, id, one, difference(one.fields, changes.removed));
  return next;
}

function comparison(old: KubeObject, next: KubeObject, shape: Shape, subresource: string): Comparison {
  const { removed, modified, added } = compare(old, next, shape);
  const reset = resetBy(subresource);
  const kept = (set: FieldSet) => difference(set, reset, true);
  return { removed: kept(removed), modified: kept(modified), added: kept(added) };
}

function bare(object: KubeObject): KubeObject {
  if (object.metadata.managedFields === undefined) return object;
  const { managedFields: _, ...metadata } = object.metadata;
  return { ...object, metadata };
}

const withManagers = (object: KubeObject, managers: Managers): KubeObject => {
  const managedFields = writeManagers(managers);
  const plain = bare(object);
  return managedFields === undefined ? plain : { ...plain, metadata: { ...plain.metadata, managedFields } };
};

/** What the managers are after an update from `old` to `next`. */
function updated(
  old: KubeObject,
  next: KubeObject,
  managers: Managers,
  actor: Actor,
  shape: Shape,
): Managers {
  const changes = comparison(old, next, shape, actor.subresource);
  const one: Manager = {
    ...actor,
    operation: 'Update',
    manager: actor.manager || 'unknown',
    fields: NO_FIELDS,
  };
  const id = managerIdOf(one);
  // What it set before counts as that of somebody else, and comes back with what it sets now.
  const others = taken(managers, '', changes);
  const now = difference(union(changes.modified, changes.added), NOBODYS);
  if (now.size === 0) return capUpdateManagers(others);
  return capUpdateManagers(withFields(others, id, one, union(others.get(id)?.fields ?? NO_FIELDS, now)));
}

/** An object as it is stored after an update that is no apply. `old` without a uid: it is new. */
export function withUpdatedManagedFields(
  old: KubeObject,
  next: KubeObject,
  actor: Actor,
  shape: Shape,
): KubeObject {
  const sent = next.metadata.managedFields;
  const known = sent === undefined || sent.length > 0 ? old.metadata.managedFields : undefined;
  const managers = readManagers(sent?.length && actor.subresource === '' ? sent : known);
  // Of an object that was never applied nobody keeps a record.
  if (managers.size === 0 && old.metadata.uid !== undefined) return bare(next);
  return withManagers(next, updated(bare(old), bare(next), managers, actor, shape));
}

/** Takes away what the manager does not say any more, unless somebody else does. */
function pruned(merged: unknown, managers: Managers, last: FieldSet, shape: Shape): unknown {
  if (last.size === 0) return merged;
  const named = (set: FieldSet) => withNamedFields(set, shape);
  const fieldsIn = (value: unknown) => named(fieldSetOf(value, shape));
  const all = fieldsIn(merged);
  const owned = [...managers.values()].reduce((sum, { fields }) => union(sum, fields), NO_FIELDS);
  const less = without(merged, named(last), shape);
  const back = without(merged, difference(all, union(fieldsIn(less), named(owned))), shape);
  return without(merged, intersection(difference(all, fieldsIn(back)), named(last)), shape);
}

export type Applied =
  | { readonly is: 'object'; readonly object: KubeObject }
  | { readonly is: 'conflict'; readonly conflicts: readonly Conflict[] }
  | { readonly is: 'mistake'; readonly text: string };

function subjectOf(patch: KubeObject): string {
  const { namespace = '', name = '' } = patch.metadata ?? {};
  return `${namespace}/${name}; ${groupVersionKindText(patch)}`;
}

/** What the patch says that is of no type, in Go's words. */
function mistakeIn(patch: KubeObject, shape: Shape): string | undefined {
  const problems = typeErrorsOf(patch, shape).map(({ path, message }) =>
    path === '' ? message : `${path}: ${message}`,
  );
  if (problems.length === 0) return undefined;
  const text =
    problems.length === 1 ? problems[0] : ['errors:', ...problems.map((one) => `  ${one}`)].join('\n');
  return `failed to create typed patch object (${subjectOf(patch)}): ${text}`;
}

/** Applies `patch` to `live`, which is undefined when the object is not there yet. What comes out has no defaults. */
export function apply(
  live: KubeObject | undefined,
  patch: KubeObject,
  actor: Actor,
  isForced: boolean,
  shape: Shape,
): Applied {
  const text = mistakeIn(patch, shape);
  if (text !== undefined) return { is: 'mistake', text };
  const { apiVersion, kind } = patch;
  const old: KubeObject = bare(live ?? { apiVersion, kind, metadata: {} });
  const known = readManagers(live?.metadata.managedFields);
  const managers =
    known.size > 0 || live === undefined
      ? known
      : updated(
          emptyObject(apiVersion, kind),
          old,
          known,
          { ...actor, subresource: '', manager: 'before-first-apply' },
          shape,
        );
  const own: Manager = {
    ...actor,
    operation: 'Apply',
    manager: actor.manager || 'unknown',
    fields: NO_FIELDS,
  };
  const id = managerIdOf(own);
  const last = managers.get(id)?.fields ?? NO_FIELDS;
  const fields = difference(fieldSetOf(patch, shape), resetBy(actor.subresource), true);
  const now = withFields(managers, id, own, fields);
  const object = pruned(merge(old, patch, shape), now, last, shape) as JsonObject as KubeObject;
  const changes = comparison(old, object, shape, actor.subresource);
  const found = isForced ? [] : conflictsIn(now, id, changes);
  if (found.length > 0) {
    const conflicts = found.flatMap(({ id: other, fields: set }) =>
      [...pathsOf(set)].map((path) => ({ manager: now.get(other) as Manager, path })),
    );
    return { is: 'conflict', conflicts };
  }
  // The merge checks only JSON types. Quantities, times and base64 are parsed here.
  const error = conversionError(object);
  if (error !== undefined)
    return {
      is: 'mistake',
      text: `failed to convert new object (${subjectOf(patch)}) to proper version: ${error}`,
    };
  const after = withFields(taken(now, id, changes), id, own, difference(fields, NOBODYS));
  // Who changes nothing has not been there.
  const since = jsonEqual(object, old) ? managers.get(id)?.time : undefined;
  const mine = after.get(id);
  const dated =
    since === undefined || mine === undefined ? after : new Map(after).set(id, { ...mine, time: since });
  return { is: 'object', object: withManagers(object, dated) };
}

/** `Apply failed with 2 conflicts: …`, and a cause for each. */
export function describeConflicts(conflicts: readonly Conflict[]) {
  const causes = conflicts.map(({ manager, path }) => ({
    reason: 'FieldManagerConflict',
    message: `conflict with ${managerText(manager)}`,
    field: pathText(path),
  }));
  const [only] = causes;
  if (only !== undefined && causes.length === 1)
    return { causes, message: `Apply failed with 1 conflict: ${only.message}: ${only.field}` };
  const byManager = new Map<string, Path[]>();
  for (const { manager, path } of conflicts) {
    const name = managerText(manager);
    byManager.set(name, [...(byManager.get(name) ?? []), path]);
  }
  const lines = [...byManager.keys()]
    .sort()
    .flatMap((name) => [
      `conflicts with ${name}:`,
      ...(byManager.get(name) ?? []).map((path) => `- ${pathText(path)}`),
    ]);
  return { causes, message: `Apply failed with ${causes.length} conflicts: ${lines.join('\n')}` };
}
