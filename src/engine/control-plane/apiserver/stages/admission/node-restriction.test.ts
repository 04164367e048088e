import { expect, test } from 'vitest';
import type { Pod } from '../../../../../kube/types/pod.ts';
import type { KubeObject } from '../../../../../kube/json/value.ts';
import type { Call, StageWorld } from '../../types.ts';
import { nodeRestriction } from './node-restriction.ts';

const NODE: KubeObject = { apiVersion: 'v1', kind: 'Node', metadata: { name: 'node-1', uid: 'u-1' } };
const OWNER = { apiVersion: 'v1', kind: 'Node', name: 'node-1', uid: 'u-1', controller: true };
const MIRROR = { 'kubernetes.io/config.mirror': 'abc' };
const ONLY = 'node "node-1" can only create pods with';

/** What the kubelet of node-1 hears when it makes such a Pod; undefined if it may. */
function answer(metadata: Partial<Pod['metadata']>, spec: Partial<Pod['spec']> = {}, nodes = [NODE]) {
  const object = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'x', annotations: MIRROR, ownerReferences: [OWNER], ...metadata },
    spec: { nodeName: 'node-1', containers: [{ name: 'c' }], ...spec },
  };
  const info = { resource: { plural: 'pods' }, verb: 'create', subresource: '', name: '' };
  const call = { info, user: { name: 'system:node:node-1', groups: [] }, object } as unknown as Call;
  const cached = (_: string, name: string) => nodes.find((node) => node.metadata.name === name);
  const result = nodeRestriction(call, { cached } as unknown as StageWorld);
  return 'message' in result ? String(result.message).replace('pods "x" is forbidden: ', '') : undefined;
}

test('a kubelet may make the mirror of a static Pod', () => {
  const hostPath = { path: '/etc', type: '' };
  expect(answer({}, { volumes: [{ name: 'v', hostPath }] })).toBeUndefined();
});

test.each([
  [
    { annotations: {} },
    'pod does not have "kubernetes.io/config.mirror" annotation, node "node-1" can only create mirror pods',
  ],
  [{ ownerReferences: [] }, `${ONLY} an owner reference set to itself`],
  [{ ownerReferences: [{ ...OWNER, name: 'node-2' }] }, `${ONLY} an owner reference set to itself`],
  [{ ownerReferences: [OWNER, OWNER] }, `${ONLY} a single owner reference set to itself`],
  [
    { ownerReferences: [{ ...OWNER, controller: false }] },
    `${ONLY} a controller owner reference set to itself`,
  ],
  [
    { ownerReferences: [{ ...OWNER, blockOwnerDeletion: true }] },
    'node "node-1" must not set blockOwnerDeletion on an owner reference',
  ],
  [{ ownerReferences: [{ ...OWNER, uid: 'u-2' }] }, 'node node-1 UID mismatch: expected u-2 got u-1'],
])('but not with %o', (metadata, why) => {
  expect(answer(metadata)).toBe(why);
});

test('nor for another node, nor before its own is known', () => {
  expect(answer({}, { nodeName: 'node-2' })).toBe(`${ONLY} spec.nodeName set to itself`);
  expect(answer({}, {}, [])).toBe('nodes "node-1" not found');
});

test.each([
  [{ serviceAccountName: 'default' }, 'serviceaccounts'],
  [{ volumes: [{ name: 'v', secret: { secretName: 's' } }] }, 'secrets'],
  [{ volumes: [{ name: 'v', projected: { sources: [{ configMap: { name: 'm' } }] } }] }, 'configmaps'],
  [{ containers: [{ name: 'c', envFrom: [{ secretRef: { name: 's' } }] }] }, 'secrets'],
  [
    {
      containers: [
        { name: 'c', env: [{ name: 'E', valueFrom: { configMapKeyRef: { name: 'm', key: 'k' } } }] },
      ],
    },
    'configmaps',
  ],
])('nor one that needs other objects: %o', (spec, what) => {
  expect(answer({}, spec)).toBe(`node "node-1" can not create pods that reference ${what}`);
});
