/**
 * Writes to other objects that must succeed before a request's own write: charging a quota, spending a
 * disruption budget. After a conflict the request reads the newer object and decides again. Models the
 * retries of admission/plugin/resourcequota and of registry/core/pod/storage/eviction.go.
 */
import { etcdKeyOf } from '../../../kube/kinds/kinds.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import type { EtcdResponse } from '../../wires/etcd.ts';
import { subjectOf } from './response.ts';
import { requestChart } from './apiserver.chart.ts';
import { type EtcdRequestWithoutId, putOf } from './etcd-client.ts';
import { decodeKv, forStore, withRevision } from './stored.ts';
import { callWith, type Call, type PrerequisiteWrite, type Env, type StageWorld } from './types.ts';

/** Cached objects of a resource in a namespace, with those in the newest state that this request has met. */
export function newestIn(
  call: Call,
  world: StageWorld,
  prefix: string,
  namespace: string,
): readonly KubeObject[] {
  const revisionOf = ({ metadata }: KubeObject) => Number(metadata.resourceVersion);
  return world.cachedIn(prefix, namespace).map((object) => {
    const met = call.newer.find(({ metadata }) => metadata.uid === object.metadata.uid);
    return met !== undefined && revisionOf(met) > revisionOf(object) ? met : object;
  });
}

export function prerequisiteWriteTxn({ resource, object }: PrerequisiteWrite): EtcdRequestWithoutId {
  const { namespace = '', name = '', resourceVersion = '0' } = object.metadata;
  return putOf(etcdKeyOf(resource, namespace, name), forStore(object), Number(resourceVersion));
}

/** Etcd's answer to the first charge: the request as it goes on, with the next charge, with its own write, or from the beginning. */
export function afterPrerequisiteWrite(
  env: Env,
  call: Call,
  charge: PrerequisiteWrite,
  answer: Extract<EtcdResponse, { kind: 'txn' }>,
): Call {
  const { resource, object } = charge;
  const isNew = object.metadata.resourceVersion === undefined;
  if (answer.succeeded) {
    const stored = withRevision(object, answer.revision);
    const subject = subjectOf(resource, object.metadata.namespace, object.metadata.name ?? '');
    env.context.object(isNew ? 'ADDED' : 'MODIFIED', subject, answer.revision, 'kube-apiserver', stored);
    const charges = call.charges.slice(1);
    return isNew
      ? callWith(call, { charges, reserved: [...call.reserved, stored] })
      : callWith(call, { charges, charged: true });
  }
  const found = answer.responses[0];
  const kv = found?.op === 'range' ? found.kvs[0] : undefined;
  const others = call.newer.filter(({ metadata }) => metadata.uid !== object.metadata.uid);
  return callWith(call, {
    state: requestChart.step('etcd', 'overtaken').to,
    charges: [],
    newer: isNew ? [...call.newer, object] : kv === undefined ? others : [...others, decodeKv(kv)],
    plan: { kind: 'none' },
    tries: call.tries + 1,
  });
}
