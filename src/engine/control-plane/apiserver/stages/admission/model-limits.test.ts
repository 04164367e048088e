import { expect, test } from 'vitest';
import { SortedMap } from '../../../../../base/collections/sorted-map.ts';
import { LIMITS } from '../../../../../base/limits.ts';
import type { KubeObject } from '../../../../../kube/json/value.ts';
import { type Call, NO_STAGE_OUTPUT, type StageWorld } from '../../types.ts';
import { modelLimits } from './model-limits.ts';

function podOf(owner: string): KubeObject {
  const reference = { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: owner, uid: owner, controller: true };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { generateName: `${owner}-`, ownerReferences: [reference] },
  };
}

/** Creates a Pod of `owner` in a cluster that has `count` Pods of `web`. */
function create(owner: string, count: number) {
  let stored = SortedMap.empty<KubeObject>();
  for (let n = 0; n < count; n += 1) stored = stored.with(String(n), podOf('web'));
  const resource = { group: '', plural: 'pods', etcdPrefix: 'pods' };
  const call = { info: { resource, verb: 'create', subresource: '' }, object: podOf(owner) } as Call;
  return modelLimits(call, { objectsOf: () => stored } as unknown as StageWorld);
}

test('only the workload that has reached its limit is refused', () => {
  expect(create('web', LIMITS.podsPerWorkload - 1)).toBe(NO_STAGE_OUTPUT);
  expect(create('db', LIMITS.podsPerWorkload)).toBe(NO_STAGE_OUTPUT);
  expect(create('web', LIMITS.podsPerWorkload)).toMatchObject({
    code: 403,
    message: `pods "web-" is forbidden: ReplicaSet "web" has reached Kube Orrery's limit of 5,000 Pods per workload`,
  });
});

test('a full resource takes no more objects', () => {
  expect(create('db', LIMITS.objectsPerResource)).toMatchObject({
    message: `pods "db-" is forbidden: the cluster has reached Kube Orrery's limit of 20,000 Pod objects`,
  });
});
