/**
 * Deletes objects that belong to a Service before the client gets its response: the IP addresses and
 * Endpoints of a deleted Service, and the address of one that became an ExternalName or was not created.
 * Models afterDelete and the transactions of pkg/registry/core/service/storage.
 */
import { etcdKeyOf, type Resource, resourceOf } from '../../../kube/kinds/kinds.ts';
import type { Status } from '../../../kube/api/status.ts';
import { needsClusterIp } from '../../../kube/schema/strategy/service.ts';
import type { Service } from '../../../kube/types/service.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import type { EtcdResponse } from '../../wires/etcd.ts';
import { subjectOf } from './response.ts';
import type { EtcdRequestWithoutId } from './etcd-client.ts';
import { sendToEtcd } from './in-flight.ts';
import { onDeleted } from './kubernetes-service.ts';
import { IP_ADDRESSES } from './stages/cluster-ips.ts';
import { decodeKv, withRevision } from './stored.ts';
import { callWith, type Call, type Env, type Leftover, type Plan } from './types.ts';

export type CleanupPlan = Extract<Plan, { kind: 'tidy' }>;

const ENDPOINTS = resourceOf('', 'v1', 'endpoints') as Resource;
const NONE: readonly Leftover[] = [];

const isService = ({ info }: Call) => info.resource?.etcdPrefix === 'services/specs';
const addressOf = (name: string): Leftover => ({ resource: IP_ADDRESSES, namespace: '', name });

function ipsOf(service: KubeObject | undefined): readonly string[] {
  const { spec } = (service ?? {}) as Partial<Service>;
  return spec !== undefined && needsClusterIp(spec)
    ? (spec.clusterIPs ?? []).filter((ip) => ip !== 'None')
    : [];
}

/** What the request made for its object and the object, if there is one, does not have. */
function unusedBy(object: KubeObject | undefined, { reserved }: Call): readonly string[] {
  const kept = ipsOf(object);
  return reserved.flatMap(({ metadata: { name = '' } }) => (kept.includes(name) ? [] : [name]));
}

/** What nobody needs any more after a write that took place. */
export function leftoversOf(
  call: Call,
  verb: 'ADDED' | 'MODIFIED' | 'DELETED',
  object: KubeObject,
): readonly Leftover[] {
  if (!isService(call)) return NONE;
  const { namespace = '', name = '' } = object.metadata;
  if (verb === 'DELETED') return [{ resource: ENDPOINTS, namespace, name }, ...ipsOf(object).map(addressOf)];
  const now = ipsOf(object);
  const before = verb === 'MODIFIED' ? ipsOf(call.current?.object) : [];
  return [...before.filter((ip) => !now.includes(ip)), ...unusedBy(object, call)].map(addressOf);
}

/** What was made for a request that comes to nothing. */
export function reservedBy(call: Call): readonly Leftover[] {
  return call.reserved.length === 0 ? NONE : unusedBy(undefined, call).map(addressOf);
}

/** Reads the object and deletes it, in whatever state it is. */
function removalOf({ resource, namespace, name }: Leftover): EtcdRequestWithoutId {
  const key = etcdKeyOf(resource, namespace, name);
  return {
    kind: 'txn',
    compare: [],
    success: [
      { op: 'range', key, end: '', limit: 0, revision: 0 },
      { op: 'delete', key, end: '' },
    ],
    failure: [],
  };
}

/** Deletes what is left over, one after the other; then the request goes on with the plan. */
export function deleteLeftovers(
  env: Env,
  call: Call,
  rest: readonly Leftover[],
  then: Plan,
  afterInUs = 0,
): void {
  const [first] = rest;
  if (first === undefined) throw new Error('There is nothing to tidy up.');
  const plan: CleanupPlan = { kind: 'tidy', rest, then };
  sendToEtcd(env, callWith(call, { state: 'etcd', plan, reserved: [] }), removalOf(first), afterInUs, 'etcd');
}

/** Etcd's answer to the first removal; what the request does next, or undefined while it still tidies up. An error leaves the object where it is. */
export function onLeftoverDeleted(
  env: Env,
  call: Call,
  { rest, then }: CleanupPlan,
  answer: EtcdResponse,
): Plan | undefined {
  const [{ resource }] = rest as readonly [Leftover];
  const found = answer.kind === 'txn' ? answer.responses[0] : undefined;
  const kv = found?.op === 'range' ? found.kvs[0] : undefined;
  if (kv !== undefined && answer.kind === 'txn') {
    const object = withRevision(decodeKv(kv), answer.revision);
    const subject = subjectOf(resource, object.metadata.namespace, object.metadata.name ?? '');
    env.context.object('DELETED', subject, answer.revision, 'kube-apiserver', object);
    onDeleted(env, object);
  }
  const left = rest.slice(1);
  if (left.length === 0) return then;
  deleteLeftovers(env, call, left, then);
  return undefined;
}

export const refusalPlan = (status: Status): Plan => ({ kind: 'refusal', status });
