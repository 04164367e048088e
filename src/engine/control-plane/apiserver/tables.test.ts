import { expect, test } from 'vitest';
import { type Resource, resources } from '../../../kube/kinds/kinds.ts';
import { printerOf } from '../../../kube/printers/printers.ts';
import type { Table } from '../../../kube/printers/table.ts';
import FIELDS from './column-fields.json' with { type: 'json' };
import { describedColumns } from './column-descriptions.ts';
import { rig as createRig } from './testing/rig.ts';

const asTable = (version: string) => ({ accept: `application/json;as=Table;v=${version};g=meta.k8s.io` });

test('a column that shows a field says what the API says about it', () => {
  const described = resources.flatMap((resource) => {
    const { columns } = printerOf(resource.group, resource.kind);
    const fields = (
      (FIELDS as Readonly<Record<string, string>>)[`${resource.group}/${resource.kind}`] ?? FIELDS['*']
    ).split(' ');
    expect(fields, resource.plural).toHaveLength(columns.length);
    return describedColumns(resource, columns).map(({ description }, i) => [
      fields[i] !== '-',
      description !== '',
    ]);
  });
  expect(described.filter(([isField, isSaid]) => isField !== isSaid)).toEqual([]);
});

test('the columns of Pods that put several fields together say nothing', () => {
  const { columns } = printerOf('', 'Pod');
  const said = describedColumns({ group: '', kind: 'Pod' } as Resource, columns);
  expect(said.filter(({ description }) => description === '').map(({ name }) => name)).toEqual([
    'Ready',
    'Status',
    'Restarts',
  ]);
  expect(said[0]?.description).toMatch(/^Name must be unique within a namespace\./);
});

test('rows speak the version of the client, and say so when they carry nothing', () => {
  const rig = createRig();
  const table = (uri: string, version: string) =>
    rig.ask('GET', `/api/v1/namespaces${uri}`, null, asTable(version)).body as Table;
  expect(table('/default', 'v1beta1').rows[0]?.object).toMatchObject({ apiVersion: 'meta.k8s.io/v1beta1' });
  expect(table('?includeObject=None', 'v1').rows[0]?.object).toBeNull();
});
