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

test('a long list is updated from the writes since it was last read, forwards and backwards', () => {
  const versions = new ObjectVersions();
  const keys = Array.from({ length: 300 }, (_, i) => `pods/${i}`);
  for (const key of keys.slice(0, 200)) versions.add({ atUs: 0, key, object: {} });
  // Creations, updates and deletions, with other kinds in between.
  for (let atUs = 1; atUs <= 400; atUs += 1) {
    const key = atUs % 5 === 0 ? 'nodes/n' : (keys[(atUs * 37) % 300] as string);
    versions.add({ atUs, key, object: atUs % 3 === 0 ? null : { atUs } });
  }
  const expectListAt = (us: number) =>
    expect(versions.listAt(us, 'pods/')).toEqual(
      keys.toSorted().flatMap((key) => versions.at(key, us) ?? []),
    );
  for (const us of [0, 3, 20, 12, 400, 390, 399]) expectListAt(us);
  const list = versions.listAt(399, 'pods/');
  expect(versions.listAt(400, 'pods/')).toBe(list);
  versions.add({ atUs: 5, key: 'pods/299', object: { isLate: true } });
  expectListAt(400);
  versions.cut(395);
  versions.add({ atUs: 395, key: 'pods/0', object: null });
  expectListAt(400);
});
