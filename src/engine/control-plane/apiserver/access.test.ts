import { describe, expect, test } from 'vitest';
import { rig as createRig } from './testing/rig.ts';

const RBAC = '/apis/rbac.authorization.k8s.io/v1/namespaces/default';
const as = (user: string) => ({ headers: [['impersonate-user', user]] as const });

function rigWithReader() {
  const rig = createRig();
  rig.ask('POST', `${RBAC}/roles`, {
    metadata: { name: 'reader' },
    rules: [
      { apiGroups: [''], resources: ['pods'], verbs: ['get', 'list'] },
      { apiGroups: ['rbac.authorization.k8s.io'], resources: ['roles'], verbs: ['create'] },
    ],
  });
  rig.ask('POST', `${RBAC}/rolebindings`, {
    metadata: { name: 'reader' },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'Role', name: 'reader' },
    subjects: [{ kind: 'User', apiGroup: 'rbac.authorization.k8s.io', name: 'jane' }],
  });
  rig.run(100_000);
  return rig;
}

describe('roles made at run time', () => {
  test('give what they say, where they say, until they go', () => {
    const rig = rigWithReader();
    expect(rig.ask('GET', '/api/v1/namespaces/default/pods', null, as('jane')).code).toBe(200);
    expect(rig.ask('GET', '/api/v1/namespaces/kube-system/pods', null, as('jane')).code).toBe(403);
    expect(rig.ask('GET', '/api/v1/namespaces/default/pods', null, as('bob')).code).toBe(403);
    rig.ask('DELETE', `${RBAC}/rolebindings/reader`);
    rig.run(100_000);
    expect(rig.ask('GET', '/api/v1/namespaces/default/pods', null, as('jane')).code).toBe(403);
  });

  test('cannot be made by who has less', () => {
    const rig = rigWithReader();
    const role = (verb: string) => ({
      metadata: { name: verb },
      rules: [{ apiGroups: [''], resources: ['pods'], verbs: [verb] }],
    });
    expect(rig.ask('POST', `${RBAC}/roles`, role('list'), as('jane')).code).toBe(201);
    const refused = rig.ask('POST', `${RBAC}/roles`, role('delete'), as('jane'));
    expect(refused.code).toBe(403);
    expect((refused.body as { message: string }).message).toContain(
      'not currently held:\n{APIGroups:[""], Resources:["pods"], Verbs:["delete"]}',
    );
  });
});

test('a token stands for its account until the account goes, and a changed one for nobody', () => {
  const rig = createRig();
  const answer = rig.ask('POST', '/api/v1/namespaces/default/serviceaccounts/default/token', { spec: {} });
  const { token } = (answer.body as { status: { token: string } }).status;
  const codeWith = (credential: string) => rig.ask('GET', '/version', null, { credential }).code;
  expect(codeWith(`Bearer ${token}`)).toBe(200);
  expect(codeWith(`Bearer ${token.slice(0, -1)}`)).toBe(401);
  rig.ask('DELETE', '/api/v1/namespaces/default/serviceaccounts/default');
  rig.run(100_000);
  expect(codeWith(`Bearer ${token}`)).toBe(401);
});
