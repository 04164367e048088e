/**
 * The Service controller: asks the cloud for a load balancer for each Service that wants one. In reality it runs in the cloud-controller-manager; here it does
 * nothing where there is no cloud, so that EXTERNAL-IP stays pending. Models cloud-provider/controllers/service/controller.go.
 */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import type { Node } from '../../../../kube/types/node.ts';
import type { Service } from '../../../../kube/types/service.ts';
import { jsonEqual } from '../../../../kube/json/value.ts';
import {
  type Action,
  type Batch,
  cacheOf,
  type Controller,
  NOTHING_TO_DO,
  type Observed,
  type Plan,
  type View,
} from '../../../client-go/controller.ts';
import { type EventSpec, referenceTo } from '../../../client-go/event-recorder.ts';
import type { Change } from '../../../client-go/informer.ts';
import { listReason, missingReason } from '../../../client-go/reasons.ts';
import type { ObjectChange } from '../owned-objects.ts';
import { addressFor, type Balancers, type CloudConfig, ingressOf, NO_BALANCERS } from './cloud.ts';

const FINALIZER = 'service.kubernetes.io/load-balancer-cleanup';
const EXCLUDED = 'node.kubernetes.io/exclude-from-external-load-balancers';
const TO_BE_DELETED = 'ToBeDeletedByClusterAutoscaler';
/** Not the key of a Service, which has a slash: the nodes behind all load balancers have changed. */
const NODES_KEY = 'nodes';

export interface ServiceLbMemory {
  readonly cloud: CloudConfig | undefined;
  readonly balancers: Balancers;
  /** Services with a load balancer, by key, and the nodes that it leads to. */
  readonly known: SortedMap<{ readonly service: Service; readonly hosts: number }>;
  /** How many nodes load balancers lead to. */
  readonly hostCount: number;
  /** Rises whenever it is other nodes. */
  readonly hosts: number;
}

type Lesson =
  | { readonly service: Service; readonly ip: string; readonly next: number }
  | { readonly isGone: true }
  | { readonly told: readonly string[] };

function wantsBalancer({ spec }: Service): boolean {
  return spec.type === 'LoadBalancer' && spec['loadBalancerClass'] === undefined;
}

function hasFinalizer({ metadata }: Service): boolean {
  return metadata.finalizers?.includes(FINALIZER) === true;
}

function needsCleanup(service: Service): boolean {
  const isOver = Boolean(service.metadata.deletionTimestamp) || service.spec.type !== 'LoadBalancer';
  return hasFinalizer(service) && isOver;
}

/** What of a Service a load balancer depends on. */
function demandsOf({ metadata, spec }: Service): unknown {
  const { ports, sessionAffinity, externalIPs, ipFamilies, externalTrafficPolicy } = spec;
  const { sessionAffinityConfig, loadBalancerIP, loadBalancerSourceRanges, healthCheckNodePort } = spec;
  return {
    uid: metadata.uid,
    annotations: metadata.annotations,
    ports,
    sessionAffinity,
    sessionAffinityConfig,
    externalIPs,
    families: ipFamilies?.length,
    externalTrafficPolicy,
    loadBalancerIP,
    loadBalancerSourceRanges,
    healthCheckNodePort,
  };
}

function needsUpdate(old: Service, service: Service): boolean {
  if (wantsBalancer(old) !== wantsBalancer(service)) return true;
  return wantsBalancer(service) && !jsonEqual(demandsOf(old), demandsOf(service));
}

/** Whether load balancers lead to a node. */
function isHost({ metadata, spec }: Node): boolean {
  const excluded = metadata.labels?.[EXCLUDED];
  return (
    !metadata.deletionTimestamp &&
    (excluded === undefined || /^(0|f|false)$/i.test(excluded)) &&
    !spec.taints?.some(({ key }) => key === TO_BE_DELETED)
  );
}

/** Addresses that Services have, also those from before this process began. */
function withIngress(balancers: Balancers, change: ObjectChange): Balancers {
  const before =
    change.type === 'add'
      ? []
      : ingressOf((change.type === 'update' ? change.old : change.object) as Service);
  const now = change.type === 'delete' ? [] : ingressOf(change.object as Service);
  if (jsonEqual(before, now)) return balancers;
  let { taken } = balancers;
  for (const ip of before) if (taken.get(ip) === change.key) taken = taken.without(ip);
  for (const ip of now) if (!taken.has(ip)) taken = taken.with(ip, change.key);
  return { taken, next: balancers.next };
}

function observeService(memory: ServiceLbMemory, change: ObjectChange): Observed<ServiceLbMemory> {
  const service = change.object as Service;
  const balancers = withIngress(memory.balancers, change);
  const next = balancers === memory.balancers ? memory : { ...memory, balancers };
  const isConcerned =
    change.type === 'delete'
      ? memory.known.has(change.key)
      : needsCleanup(service) ||
        (change.type === 'add' ? wantsBalancer(service) : needsUpdate(change.old as Service, service));
  return { memory: next, keys: isConcerned ? [change.key] : [] };
}

function observeNode(memory: ServiceLbMemory, change: ObjectChange): Observed<ServiceLbMemory> {
  const node = change.object as Node;
  const last = change.type === 'update' ? (change.old as Node) : change.type === 'delete' ? node : undefined;
  const was = last !== undefined && isHost(last);
  const is = change.type !== 'delete' && isHost(node);
  if (was === is && (!is || last?.spec.providerID === node.spec.providerID)) return { memory, keys: [] };
  const hostCount = memory.hostCount + Number(is) - Number(was);
  const next = { ...memory, hostCount, hosts: memory.hosts + 1 };
  return { memory: next, keys: memory.known.size > 0 ? [NODES_KEY] : [] };
}

function observe(memory: ServiceLbMemory, change: Change): Observed<ServiceLbMemory> {
  if (memory.cloud === undefined || change.type === 'synced') return { memory, keys: [] };
  return change.informer === 'nodes' ? observeNode(memory, change) : observeService(memory, change);
}

function begun(memory: ServiceLbMemory, key: string, { remember }: Plan): ServiceLbMemory {
  if (remember === undefined) return memory;
  const lesson = remember as Lesson;
  const { balancers, hosts } = memory;
  let { known } = memory;
  if ('told' in lesson) {
    for (const told of lesson.told) {
      const entry = known.get(told);
      if (entry !== undefined) known = known.with(told, { service: entry.service, hosts });
    }
    return { ...memory, known };
  }
  if ('isGone' in lesson) return { ...memory, known: known.without(key) };
  const { service, ip, next } = lesson;
  return {
    ...memory,
    known: known.with(key, { service, hosts }),
    balancers: { taken: balancers.taken.with(ip, key), next },
  };
}

function normal(service: Service, reason: string, message: string): EventSpec {
  return { object: referenceTo(service), type: 'Normal', reason, message };
}

function failed(service: Service, error: string): EventSpec {
  const message = `Error syncing load balancer: ${error}`;
  return { object: referenceTo(service), type: 'Warning', reason: 'SyncLoadBalancerFailed', message };
}

/** A change of the status or the finalizers: both go through the status. */
function patchOf(key: string, service: Service, body: unknown, what: string): Action {
  const { namespace, name } = service.metadata;
  return {
    method: 'PATCH',
    path: `/api/v1/namespaces/${namespace}/services/${name}/status`,
    contentType: 'application/strategic-merge-patch+json',
    body,
    subject: `services/${key}`,
    onFailure: failed(service, `failed to ${what}: {error}`),
  };
}

function finalizerPatch(finalizers: readonly string[], change: object): unknown {
  return { metadata: { '$setElementOrder/finalizers': finalizers, ...change } };
}

/** Makes sure that the Service has a load balancer. */
function ensure(key: string, service: Service, { memory }: View<ServiceLbMemory>): Plan {
  const ensuring = normal(service, 'EnsuringLoadBalancer', 'Ensuring load balancer');
  const found = addressFor(memory.cloud as CloudConfig, memory.balancers, key, service);
  if ('error' in found) {
    const error = `failed to ensure load balancer: ${found.error}`;
    return { ...NOTHING_TO_DO, events: [ensuring, failed(service, error)], failure: error };
  }
  const { ip, next } = found;
  const ensured = normal(service, 'EnsuredLoadBalancer', 'Ensured load balancer');
  const own = [...(service.metadata.finalizers ?? []), FINALIZER];
  const adding = patchOf(
    key,
    service,
    finalizerPatch(own, { finalizers: [FINALIZER] }),
    'add load balancer cleanup finalizer',
  );
  const batches: Batch[] = [];
  if (!hasFinalizer(service)) batches.push({ actions: [{ ...adding, onSuccess: ensured }] });
  if (!jsonEqual(ingressOf(service), [ip])) {
    const status = { loadBalancer: { ingress: [{ ip }] } };
    const action = patchOf(key, service, { status }, 'update load balancer status');
    batches.push({ actions: [{ ...action, ignore: ['NotFound'] }] });
  }
  const unavailable: EventSpec = {
    object: referenceTo(service),
    type: 'Warning',
    reason: 'UnAvailableLoadBalancer',
    message: 'There are no available nodes for LoadBalancer',
  };
  return {
    batches,
    saw: [`load balancer ${ip} over ${memory.hostCount} nodes`],
    reason: missingReason(service, 'LoadBalancer'),
    events: [
      ensuring,
      ...(memory.hostCount === 0 ? [unavailable] : []),
      ...(hasFinalizer(service) ? [ensured] : []),
    ],
    remember: { service, ip, next } satisfies Lesson,
  };
}

/** Gives the load balancer back, and lets go of the Service. */
function cleanUp(key: string, service: Service): Plan {
  const deleted = normal(service, 'DeletedLoadBalancer', 'Deleted load balancer');
  const left = (service.metadata.finalizers ?? []).filter((finalizer) => finalizer !== FINALIZER);
  const change =
    left.length === 0
      ? { metadata: { finalizers: null } }
      : finalizerPatch(left, { '$deleteFromPrimitiveList/finalizers': [FINALIZER] });
  const letGo = patchOf(key, service, change, 'remove load balancer cleanup finalizer');
  const nothing = { status: { loadBalancer: { ingress: null } } };
  const cleared = patchOf(key, service, nothing, 'update load balancer status');
  const hasIngress = ingressOf(service).length > 0;
  return {
    batches: [
      { actions: hasFinalizer(service) ? [{ ...letGo, onSuccess: deleted }] : [] },
      { actions: hasIngress ? [{ ...cleared, ignore: ['NotFound'] }] : [] },
    ],
    saw: ['no load balancer any more'],
    reason: listReason('unused', service, [], []),
    events: [
      ...(hasIngress ? [normal(service, 'DeletingLoadBalancer', 'Deleting load balancer')] : []),
      ...(hasFinalizer(service) ? [] : [deleted]),
    ],
    remember: { isGone: true } satisfies Lesson,
  };
}

/** Tells the load balancers that lead to other nodes than there are now. */
function updateHosts({ memory }: View<ServiceLbMemory>): Plan {
  const outdated = [...memory.known].filter(([, { hosts }]) => hosts !== memory.hosts);
  const events = outdated.map(
    ([, { service }]): EventSpec =>
      memory.hostCount > 0
        ? normal(service, 'UpdatedLoadBalancer', 'Updated load balancer with new hosts')
        : {
            object: referenceTo(service),
            type: 'Warning',
            reason: 'UnAvailableLoadBalancer',
            message: 'There are no available nodes for LoadBalancer',
          },
  );
  return { ...NOTHING_TO_DO, events, remember: { told: outdated.map(([key]) => key) } satisfies Lesson };
}

function reconcile(key: string, view: View<ServiceLbMemory>): Plan {
  if (key === NODES_KEY) return updateHosts(view);
  const service = cacheOf<Service>(view, 'services').get(key);
  const known = view.memory.known.get(key)?.service;
  if (service !== undefined)
    return wantsBalancer(service) && !needsCleanup(service)
      ? ensure(key, service, view)
      : cleanUp(key, service);
  if (known === undefined) return NOTHING_TO_DO;
  // It went without waiting for this controller.
  return {
    ...NOTHING_TO_DO,
    events: [
      normal(known, 'DeletingLoadBalancer', 'Deleting load balancer'),
      normal(known, 'DeletedLoadBalancer', 'Deleted load balancer'),
    ],
    remember: { isGone: true } satisfies Lesson,
  };
}

/** The controller as it begins: with a cloud, or with nothing to do. */
export function serviceLbMemory(cloud: CloudConfig | undefined): ServiceLbMemory {
  return { cloud, balancers: NO_BALANCERS, known: SortedMap.empty(), hostCount: 0, hosts: 0 };
}

export const serviceLbController: Controller<ServiceLbMemory> = {
  name: 'service',
  workers: 1,
  informers: ['services', 'nodes'],
  backoff: { baseInUs: 5_000_000, maxInUs: 300_000_000 },
  initial: serviceLbMemory(undefined),
  observe,
  begun,
  reconcile,
};
