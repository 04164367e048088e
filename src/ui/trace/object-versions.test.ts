import { expect, test } from 'vitest';
import { ObjectVersions } from './object-versions.ts';

const pod = (name: string, phase: string) => ({ metadata: { name }, status: { phase } });
type Pod = ReturnType<typeof pod>;

test('a version shares what is equal with its predecessor, and with the same version of another object', () => {
  const versions = new ObjectVersions();
  for (const phase of ['Pending', 'Running'])
    for (const name of ['a', 'b']) versions.add({ atUs: 1, key: `pods/${name}`, object: pod(name, phase) });
  const podsOf = (key: string) => versions.historyOf(key).map(({ object }) => object as Pod);
  const [a, b] = [podsOf('pods/a'), podsOf('pods/b')];
  expect(b).toEqual([pod('b', 'Pending'), pod('b', 'Running')]);
  expect(b[1]?.metadata).toBe(b[0]?.metadata);
  expect(b[1]?.status).toBe(a[1]?.status);
});

test('lists stay sorted and without duplicates as keys are added, cut and added again', () => {
  const versions = new ObjectVersions();
  const add = (atUs: number, key: string) => versions.add({ atUs, key, object: {} });
  const listed = () => versions.listAt(9, 'pods/').map(({ key }) => key);
  add(1, 'pods/c');
  add(2, 'nodes/n');
  add(3, 'pods/a');
  expect(listed()).toEqual(['pods/a', 'pods/c']);
  versions.cut(3);
  add(4, 'pods/b');
  add(5, 'pods/a');
  expect(listed()).toEqual(['pods/a', 'pods/b', 'pods/c']);
});
