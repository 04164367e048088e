import { expect, test } from 'vitest';
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import { initialObjects } from '../../../kube/kinds/first-objects.ts';
import { resourceOf } from '../../../kube/kinds/kinds.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { levelOf, queueLimitOf, seatsOf } from './priority-levels.ts';
import type { RequestInfo, User, Verb } from './types.ts';

function objectsWith(more: readonly KubeObject[] = []) {
  const all = [...initialObjects().map(({ object }) => object), ...more];
  const byKind = (kind: string) =>
    SortedMap.from(all.filter((o) => o.kind === kind).map((o) => [o.metadata.name ?? '', o] as const));
  const kept: Readonly<Record<string, SortedMap<KubeObject>>> = {
    flowschemas: byKind('FlowSchema'),
    prioritylevelconfigurations: byKind('PriorityLevelConfiguration'),
  };
  return { objectsOf: (prefix: string) => kept[prefix] ?? SortedMap.empty<KubeObject>() };
}

const user = (name: string, ...groups: string[]): User => ({
  name,
  groups: [...groups, 'system:authenticated'],
});

function asks(verb: Verb, group: string, plural: string, namespace = 'default'): RequestInfo {
  const resource = resourceOf(group, 'v1', plural) ?? null;
  return { resource, verb, namespace, name: '', subresource: '', path: '' };
}

test('requests go to the levels that every cluster starts with', () => {
  const objects = objectsWith();
  const level = (who: User, info: RequestInfo) => levelOf(objects, who, info);
  const leases = asks('update', 'coordination.k8s.io', 'leases', 'kube-system');
  expect(level(user('kubernetes-admin', 'system:masters'), leases)).toBe('exempt');
  expect(level(user('system:kube-scheduler'), leases)).toBe('leader-election');
  expect(level(user('system:node:a', 'system:nodes'), leases)).toBe('node-high');
  expect(level(user('system:node:a', 'system:nodes'), asks('list', '', 'pods'))).toBe('system');
  expect(level(user('jane'), asks('list', '', 'pods'))).toBe('global-default');
  expect(seatsOf(objects, 'exempt')).toBe(Number.POSITIVE_INFINITY);
  expect(seatsOf(objects, 'global-default')).toBe(49);
  expect(queueLimitOf(objects, 'catch-all')).toBe(0);
});

test('a schema made at run time counts as soon as its level is there', () => {
  const type = { apiVersion: 'flowcontrol.apiserver.k8s.io/v1' };
  const schema = {
    ...type,
    kind: 'FlowSchema',
    metadata: { name: 'jane' },
    spec: {
      matchingPrecedence: 50,
      priorityLevelConfiguration: { name: 'slow' },
      rules: [
        {
          subjects: [{ kind: 'User', user: { name: 'jane' } }],
          resourceRules: [{ verbs: ['*'], apiGroups: [''], resources: ['pods'], namespaces: ['*'] }],
        },
      ],
    },
  };
  const slow = {
    ...type,
    kind: 'PriorityLevelConfiguration',
    metadata: { name: 'slow' },
    spec: { type: 'Limited', limited: { nominalConcurrencyShares: 1, limitResponse: { type: 'Reject' } } },
  };
  const pods = asks('list', '', 'pods');
  expect(levelOf(objectsWith([schema]), user('jane'), pods)).toBe('global-default');
  expect(levelOf(objectsWith([schema, slow]), user('jane'), pods)).toBe('slow');
  expect(seatsOf(objectsWith([schema, slow]), 'slow')).toBe(3);
});
