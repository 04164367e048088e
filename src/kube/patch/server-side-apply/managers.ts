/** Who has set which fields of an object: `metadata.managedFields`, read, written and compared. Models managedfields/internal of apimachinery. */
import type { JsonObject, ManagedFieldsEntry } from '../../json/value.ts';
import { type FieldSet, fromFieldsV1, NO_FIELDS, toFieldsV1, union } from './field-set.ts';

/** One entry of managedFields. */
export interface Manager {
  readonly manager: string;
  readonly operation: 'Apply' | 'Update';
  readonly subresource: string;
  readonly apiVersion: string;
  readonly time: string | undefined;
  readonly fields: FieldSet;
}

/** By what tells them apart. */
export type Managers = ReadonlyMap<string, Manager>;

/** Whoever applies is the same in all versions. */
export const managerIdOf = ({
  manager,
  operation,
  subresource,
  apiVersion,
}: Omit<Manager, 'fields' | 'time'>): string =>
  JSON.stringify([manager, operation, subresource, operation === 'Apply' ? '' : apiVersion]);

/** Entries that say nothing that can be read are as if there were none. */
export function readManagers(entries: readonly ManagedFieldsEntry[] | undefined): Managers {
  const managers = new Map<string, Manager>();
  for (const entry of entries ?? []) {
    const { manager = '', operation, subresource = '', apiVersion = '', time, fieldsType, fieldsV1 } = entry;
    const isKnown = operation === 'Apply' || operation === 'Update';
    if (!isKnown || apiVersion === '' || fieldsType !== 'FieldsV1') return new Map();
    const fields = fromFieldsV1((fieldsV1 ?? {}) as JsonObject);
    const one: Manager = { manager, operation, subresource, apiVersion, time, fields };
    managers.set(managerIdOf(one), one);
  }
  return managers;
}

const ascending = (a: string, b: string) => (a < b ? -1 : Number(a > b));

export function writeManagers(managers: Managers): readonly ManagedFieldsEntry[] | undefined {
  if (managers.size === 0) return undefined;
  const sorted = [...managers.values()].sort(
    (a, b) =>
      ascending(a.operation, b.operation) ||
      ascending(a.time ?? '', b.time ?? '') ||
      ascending(a.manager, b.manager) ||
      ascending(a.apiVersion, b.apiVersion) ||
      ascending(a.subresource, b.subresource),
  );
  return sorted.map(({ manager, operation, subresource, apiVersion, time, fields }) => ({
    manager,
    operation,
    apiVersion,
    ...(time === undefined ? {} : { time }),
    fieldsType: 'FieldsV1',
    fieldsV1: toFieldsV1(fields),
    ...(subresource === '' ? {} : { subresource }),
  }));
}

/** As conflicts name them. */
export function managerText({ manager, operation, subresource, apiVersion }: Manager): string {
  const name = JSON.stringify(manager) + (subresource === '' ? '' : ` with subresource "${subresource}"`);
  return operation === 'Update' ? `${name} using ${apiVersion}` : name;
}

const UPDATERS_MAX = 10;
const OLD_CHANGES = 'ancient-changes';

/** Too many who have updated an object become one, the oldest first. */
export function capUpdateManagers(managers: Managers): Managers {
  const updaters = [...managers]
    .filter(([, { operation }]) => operation === 'Update')
    .sort(([a, one], [b, other]) => ascending(one.time ?? '', other.time ?? '') || ascending(a, b));
  const surplus = updaters.length - UPDATERS_MAX;
  if (surplus <= 0) return managers;
  const next = new Map(managers);
  for (const [id, one] of updaters.slice(0, surplus + 1)) {
    next.delete(id);
    const old: Manager = { ...one, manager: OLD_CHANGES, subresource: '' };
    const known = next.get(managerIdOf(old))?.fields ?? NO_FIELDS;
    next.set(managerIdOf(old), { ...old, fields: union(known, one.fields) });
  }
  return next;
}
