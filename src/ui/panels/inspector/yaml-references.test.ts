import { expect, it } from 'vitest';
import { findYamlReferences } from './yaml-references.ts';

const TEXT = `apiVersion: v1
kind: Pod
metadata:
  name: web-1
  namespace: shop
  ownerReferences:
  - apiVersion: apps/v1
    controller: true
    kind: ReplicaSet
    name: web
    uid: a
  - apiVersion: v1
    kind: Node
    name: node-1
spec:
  containers:
  - env:
    - name: COLOUR
      valueFrom:
        configMapKeyRef:
          key: colour
          name: looks
    name: web
    command:
    - |
      nodeName: node-9
  nodeName: node-2
  serviceAccountName: default
  volumes:
  - name: data
    persistentVolumeClaim:
      claimName: disk
  - name: words
    configMap:
      name: words`;

it('finds the names of other objects, each where it stands, and nothing else', () => {
  const lines = TEXT.split('\n');
  const found = findYamlReferences(lines);
  expect(found.map(({ key }) => key)).toEqual([
    'replicasets.apps/shop/web',
    'nodes/node-1',
    'configmaps/shop/looks',
    'nodes/node-2',
    'serviceaccounts/shop/default',
    'persistentvolumeclaims/shop/disk',
    'configmaps/shop/words',
  ]);
  for (const { key, line, from, to } of found)
    expect(lines[line]?.slice(from, to)).toBe(key.slice(key.lastIndexOf('/') + 1));
});

it('takes text that is no YAML as it is', () => {
  expect(findYamlReferences(['', '{"nodeName":"node-2"}', ': x', 'name: web', '- - a'])).toEqual([]);
});
