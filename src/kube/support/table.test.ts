import { expect, test } from 'vitest';
import { type SchemaType, schemaOf, schemaOfKind } from '../kinds/schema.ts';
import { namesAt, SUPPORT_LEVELS } from './support.ts';
import { COMMON_FIELDS, FIELD_SUPPORT } from './table.ts';

const KINDS = {
  v1: 'Pod ReplicationController Service PersistentVolume PersistentVolumeClaim',
  'apps/v1': 'Deployment ReplicaSet StatefulSet DaemonSet',
  'batch/v1': 'Job CronJob',
  'networking.k8s.io/v1': 'Ingress IngressClass',
  'storage.k8s.io/v1': 'StorageClass',
};

function schemaNameIn(type: SchemaType | undefined): string | undefined {
  if (type?.is === 'ref') return type.name;
  return type && 'of' in type ? schemaNameIn(type.of) : undefined;
}

/** The kinds, and every type that their modelled fields lead to. */
function reachableSchemas(): readonly string[] {
  const names = new Set(
    Object.entries(KINDS).flatMap(([apiVersion, kinds]) =>
      kinds.split(' ').map((kind) => schemaOfKind(apiVersion, kind)?.name ?? kind),
    ),
  );
  for (const name of names)
    for (const field of namesAt(FIELD_SUPPORT.get(name) ?? {}, 'modelled')) {
      const next = schemaNameIn(schemaOf(name)?.fields.get(field)?.type);
      if (next !== undefined) names.add(next);
    }
  return [...names].sort();
}

test('the table has a row for each type that it reaches, and no other', () => {
  expect([...FIELD_SUPPORT.keys()].sort()).toEqual(reachableSchemas());
});

test('each field of the schema has exactly one level', () => {
  for (const [name, row] of FIELD_SUPPORT) {
    const all = [...(schemaOf(name)?.fields.keys() ?? [])];
    const expected = all.includes('metadata') ? all.filter((field) => !COMMON_FIELDS.has(field)) : all;
    const listed = SUPPORT_LEVELS.flatMap((level) => namesAt(row, level));
    expect(listed.sort(), name).toEqual(expected.sort());
    expect(namesAt(row, 'modelled'), name).toEqual(
      expect.arrayContaining(Object.keys(row.exceptValues ?? {})),
    );
  }
});
