import { expect, test } from 'vitest';
import type { PolicyRule } from '../types/rbac.ts';
import { allows, type Attributes, missingRights } from './rbac-rules.ts';

const RULE: PolicyRule = { verbs: ['get'], apiGroups: [''], resources: ['pods'] };
const REQUEST: Attributes = {
  verb: 'get',
  group: '',
  resource: 'pods',
  subresource: '',
  namespace: 'default',
  name: 'web',
  path: '',
};

test.each<readonly [Partial<PolicyRule>, Partial<Attributes>, boolean]>([
  [{}, {}, true],
  [{}, { verb: 'delete' }, false],
  [{}, { group: 'apps' }, false],
  [{}, { resource: 'secrets' }, false],
  [{}, { subresource: 'log' }, false],
  [{ verbs: ['*'], apiGroups: ['*'], resources: ['*'] }, { subresource: 'log' }, true],
  [{ resources: ['*/log'] }, { subresource: 'log' }, true],
  [{ resources: ['pods/log'] }, {}, false],
  [{ resourceNames: ['db', 'web'] }, {}, true],
  [{ resourceNames: ['db'] }, {}, false],
  [{ resourceNames: ['*'] }, {}, false],
  [{ resourceNames: ['web'] }, { name: '' }, false],
  [{ nonResourceURLs: ['/healthz/*'] }, { resource: null, path: '/healthz/etcd' }, true],
  [{ nonResourceURLs: ['/healthz'] }, { resource: null, path: '/healthz/etcd' }, false],
])('a rule with %j allows a request with %j: %s', (rule, request, isAllowed) => {
  expect(allows({ ...RULE, ...rule }, { ...REQUEST, ...request })).toBe(isAllowed);
});

test('a rule for all names covers a rule for one name, but not the reverse', () => {
  const named = { ...RULE, resourceNames: ['web'] };
  expect(missingRights([RULE], [named])).toEqual([]);
  expect(missingRights([named], [RULE])).toEqual(['{APIGroups:[""], Resources:["pods"], Verbs:["get"]}']);
});
