import { expect, test } from 'vitest';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { rig } from '../testing/rig.ts';

const ROLES = '/apis/rbac.authorization.k8s.io/v1/clusterroles';
const SETTINGS = '/api/v1/namespaces/default/configmaps';
const metadata = { name: 'a', namespace: 'other' };
const role = { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole', metadata };
const settings = { apiVersion: 'v1', kind: 'ConfigMap', metadata };
const apply = { contentType: 'application/apply-patch+yaml' };

const WRITES = [
  ['an update', 'PUT', 'a', {}],
  ['a strategic merge patch', 'PATCH', 'a', {}],
  ['a merge patch', 'PATCH', 'a', { contentType: 'application/merge-patch+json' }],
  ['a server-side apply', 'PATCH', 'a?fieldManager=test', apply],
] as const;

test.each(WRITES)(
  'a create and %s clear the namespace of a cluster-scoped object',
  (_, method, path, more) => {
    const server = rig();
    const created = server.ask('POST', ROLES, role);
    expect(created.code).toBe(201);
    const written = server.ask(method, `${ROLES}/${path}`, role, more);
    expect(written.code).toBe(200);
    for (const { body } of [created, written])
      expect((body as KubeObject).metadata).not.toHaveProperty('namespace');
  },
);

test('a server-side apply creates a cluster-scoped object without its namespace', () => {
  const { code, body } = rig().ask('PATCH', `${ROLES}/a?fieldManager=test`, role, apply);
  expect(code).toBe(201);
  expect((body as KubeObject).metadata).not.toHaveProperty('namespace');
});

test.each(WRITES)('%s cannot move an object to another namespace', (_, method, path, more) => {
  const server = rig();
  server.ask('POST', SETTINGS, { ...settings, metadata: { name: 'a' } });
  expect(server.ask(method, `${SETTINGS}/${path}`, settings, more).body).toMatchObject({
    code: 400,
    message: 'the namespace of the provided object does not match the namespace sent on the request',
  });
});

test('a patch can remove the namespace, which comes back, but not the name', () => {
  const server = rig();
  server.ask('POST', SETTINGS, { ...settings, metadata: { name: 'a' } });
  expect(server.ask('PATCH', `${SETTINGS}/a`, { metadata: { namespace: null } }).body).toMatchObject({
    metadata: { namespace: 'default' },
  });
  expect(server.ask('PATCH', `${SETTINGS}/a`, { metadata: { name: null } }).body).toMatchObject({
    message: 'the name of the object (a based on URL) was undeterminable: name must be provided',
  });
});
