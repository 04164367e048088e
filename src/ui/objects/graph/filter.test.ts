import { expect, test } from 'vitest';
import type { Relation } from '../../../kube/relations/relation.ts';
import { applyFilter } from './filter.ts';

const edges: readonly Relation[] = (
  [
    ['owns', 'deployment', 'replicaset'],
    ['owns', 'replicaset', 'pod-1'],
    ['owns', 'replicaset', 'pod-2'],
    ['selects', 'service', 'pod-1'],
    ['references', 'ingress', 'service'],
    ['references', 'pod-1', 'secret'],
    ['owns', 'job', 'job-pod'],
    ['references', 'job-pod', 'secret'],
  ] as const
).map(([type, from, to]) => ({ type, from, to, field: '' }));
const keys = edges.flatMap(({ from, to }) => [from, to]);
const nodes = new Map(keys.map((key) => [key, { key, kind: '', name: key, namespace: 'default' }]));

test.each([
  ['service', ['deployment', 'replicaset', 'pod-1', 'service', 'ingress', 'secret']],
  ['job', ['secret', 'job', 'job-pod']],
  ['deployment', ['deployment', 'replicaset', 'pod-1', 'pod-2', 'service', 'ingress', 'secret']],
])('the neighbours of the %s come with their owners', (around, expected) => {
  const filter = { namespace: null, onlyProblems: false, around };
  const filtered = applyFilter({ nodes, edges, places: new Map(), lanes: [] }, filter, new Set());
  expect([...filtered.nodes.keys()]).toEqual(expected);
});
