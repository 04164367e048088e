import { expect, test } from 'vitest';
import { streamSeed, WordStream } from '../base/hashing/random-stream.ts';
import { clusterOf, localName, nameFor, nameIn } from './cluster-id.ts';

const random = new WordStream(Int32Array.from(streamSeed(1, 'cluster names')), 0);

/** Names as a world of one cluster has them. */
const NAMES = [
  'etcd-2',
  'kube-apiserver/cp-1',
  'process/node-1/default/web/nginx',
  'node-1',
  'pods/default/web',
  'nodes/node-1',
  'clusterroles.rbac.authorization.k8s.io/system:controller:job-controller',
  'rolebindings.rbac.authorization.k8s.io/kube-system/system::leader-locking',
];
const LETTERS = 'abcdefghijklmnopqrstuvwxyz0123456789-';

const someCluster = () =>
  `c${Array.from({ length: random.between(0, 12) }, () => LETTERS.charAt(random.between(0, LETTERS.length - 1))).join('')}`;

test('a name put into a cluster tells the cluster and comes back whole, whatever both are', () => {
  for (let i = 0; i < 200; i += 1) {
    const [cluster, other, name] = [someCluster(), someCluster(), random.pick(NAMES)];
    const known = nameIn(cluster, name);
    expect([clusterOf(name), clusterOf(known), localName(known)]).toEqual(['', cluster, name]);
    expect(nameFor(cluster, known)).toBe(name);
    // Another cluster has no shorter name for it, and cannot take it over.
    expect(nameIn(other, known)).toBe(known);
    if (other !== cluster) expect(nameFor(other, known)).toBe(known);
    expect(nameFor('', known)).toBe(known);
  }
});

test('who stands outside has one name everywhere', () => {
  for (const name of ['kubectl', 'clients', '*', '']) expect(nameIn(someCluster(), name)).toBe(name);
});

test('in a world of one cluster names stay as they are', () => {
  for (const name of NAMES)
    expect([nameIn('', name), nameFor('', name), localName(name)]).toEqual([name, name, name]);
});
