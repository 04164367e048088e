/**
 * Decides whether the node runs a Pod that is bound to it. Models the admit handlers of kubelet.go in their
 * order: eviction/eviction_manager.go, sysctl/allowlist.go and lifecycle/predicate.go.
 */
import { memoizeByIdentity } from '../../../base/collections/memo.ts';
import { milliValueOf, valueOf } from '../../../kube/notation/quantity.ts';
import { hostPortsConflict, hostPortsOf } from '../../../kube/pods/host-ports.ts';
import { nodeResources } from '../../../kube/pods/node-resources.ts';
import { matchesRequiredNodeAffinity } from '../../../kube/pods/node-selector.ts';
import { podRequestNumbers, qosClassOf } from '../../../kube/pods/pod-requests.ts';
import { tolerates } from '../../../kube/pods/tolerations.ts';
import type { Node, Taint } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { stateWith } from './draft.ts';
import { nodeObject } from './node-status.ts';
import type { Env, KubeletState, PodWorker, Waiting } from './types.ts';

export interface Shortage {
  readonly resource: string;
  readonly requested: number;
  readonly used: number;
  readonly capacity: number;
}

/** `shortages` is set when resources are the only obstacle, so that preemption could help. */
export interface Rejection extends Waiting {
  readonly shortages?: readonly Shortage[];
}

/** The priority of system-cluster-critical. */
const CRITICAL_PRIORITY = 2_000_000_000;

const isStatic = ({ metadata }: Pod) => metadata.annotations?.['kubernetes.io/config.source'] === 'file';

/** Node pressure never rejects or evicts such a Pod. Models kubelet/types IsCriticalPod. */
export const isCritical = (pod: Pod): boolean =>
  (pod.spec.priority ?? 0) >= CRITICAL_PRIORITY || isStatic(pod);

/** A force-deleted Pod does not count, although its containers may still run. */
export const activePods = (state: KubeletState): readonly PodWorker[] =>
  [...state.pods.values()].filter(({ counted, deleted }) => counted && !deleted);

export const requestsOf = memoizeByIdentity(
  (pod: Pod): ReadonlyMap<string, number> => podRequestNumbers(pod),
);

/** Adds a Pod's requests to the node's totals, or subtracts them. */
export function countRequests(state: KubeletState, pod: Pod, sign: 1 | -1): KubeletState {
  const requests = requestsOf(pod);
  return stateWith(state, {
    milliCpu: state.milliCpu + sign * (requests.get('cpu') ?? 0),
    memoryInBytes: state.memoryInBytes + sign * (requests.get('memory') ?? 0),
  });
}

const toleratesTaint = ({ spec }: Pod, taint: Taint) =>
  spec.tolerations?.some((toleration) => tolerates(toleration, taint)) ?? false;

function checkPressure({ agent, disk }: KubeletState, pod: Pod): Rejection | null {
  const isMemoryShort = agent.pressureSince !== '';
  const isDiskShort = disk?.isShort === true;
  if ((!isMemoryShort && !isDiskShort) || isCritical(pod)) return null;
  const taint = { key: 'node.kubernetes.io/memory-pressure', effect: 'NoSchedule' };
  if (!isDiskShort && (qosClassOf(pod) !== 'BestEffort' || toleratesTaint(pod, taint))) return null;
  const conditions = [...(isMemoryShort ? ['MemoryPressure'] : []), ...(isDiskShort ? ['DiskPressure'] : [])];
  return { reason: 'Evicted', message: `The node had condition: [${conditions.join(' ')}]. ` };
}

const SAFE_SYSCTLS = new Set([
  'kernel.shm_rmid_forced',
  ...`ip_local_port_range ip_local_reserved_ports ip_unprivileged_port_start ping_group_range tcp_fin_timeout
    tcp_keepalive_intvl tcp_keepalive_probes tcp_keepalive_time tcp_rmem tcp_syncookies tcp_wmem`
    .split(/\s+/)
    .map((name) => `net.ipv4.${name}`),
]);

/** In a name that starts with slashes as separators, dots and slashes swap roles. */
const normalSysctl = (name: string) =>
  /^[^.]*\//.test(name) ? name.replace(/[./]/g, (separator) => (separator === '.' ? '/' : '.')) : name;

/** The API server has already refused sysctls of namespaces that the Pod shares with the host. */
function checkSysctls({ spec }: Pod): Rejection | null {
  const sysctls = (spec.securityContext?.['sysctls'] ?? []) as readonly { readonly name: string }[];
  const unsafe = sysctls.map(({ name }) => normalSysctl(name)).find((name) => !SAFE_SYSCTLS.has(name));
  return unsafe === undefined
    ? null
    : { reason: 'SysctlForbidden', message: `forbidden sysctl: "${unsafe}" not allowlisted` };
}

function checkOs({ metadata, spec }: Pod): Rejection | null {
  if ((metadata.labels?.['kubernetes.io/os'] ?? 'linux') !== 'linux')
    return {
      reason: 'PodOSSelectorNodeLabelDoesNotMatch',
      message: "Failed to admit pod as the `kubernetes.io/os` label doesn't match node label",
    };
  if (((spec['os'] as { readonly name: string } | undefined)?.name ?? 'linux') === 'linux') return null;
  return {
    reason: 'PodOSNotSupported',
    message: "Failed to admit pod as the OS field doesn't match node OS",
  };
}

const STANDARD_RESOURCES = ['cpu', 'memory', 'ephemeral-storage'];

function shortagesOf(
  pod: Pod,
  others: readonly PodWorker[],
  node: Node,
  { config }: Env,
): readonly Shortage[] {
  const shortages: Shortage[] = [];
  const { pods } = config.allocatable;
  if (others.length >= pods)
    shortages.push({ resource: 'pods', requested: 1, used: others.length, capacity: pods });
  const requests = requestsOf(pod);
  if (requests.size === 0) return shortages;
  const own = nodeResources(config.allocatable, config.keptBackInBytes).allocatable;
  const taken = others.map((other) => requestsOf(other.pod));
  for (const resource of new Set([...STANDARD_RESOURCES, ...requests.keys()])) {
    const requested = requests.get(resource) ?? 0;
    const amount = own[resource] ?? node.status?.allocatable?.[resource];
    // An extended resource that the node does not advertise may be a cluster-level one, so it is ignored.
    if (requested === 0 || (amount === undefined && resource.includes('/'))) continue;
    const capacity = resource === 'cpu' ? milliValueOf(amount) : valueOf(amount);
    const used = taken.reduce((sum, amounts) => sum + (amounts.get(resource) ?? 0), 0);
    if (used + requested > capacity) shortages.push({ resource, requested, used, capacity });
  }
  return shortages;
}

const failed = (predicate: string, why: string): Rejection => ({
  reason: predicate,
  message: `Predicate ${predicate} failed: ${why}`,
});

/** There is no NodeName check, because the kubelet only watches Pods that name its node. */
function checkPlacement(pod: Pod, others: readonly PodWorker[], node: Node): Rejection | null {
  if (!matchesRequiredNodeAffinity(pod.spec, node))
    return failed('NodeAffinity', "node(s) didn't match Pod's node affinity/selector");
  const isTaken = (port: string) =>
    others.some((other) => hostPortsOf(other.pod).some((used) => hostPortsConflict(port, used)));
  if (hostPortsOf(pod).some(isTaken))
    return failed('NodePorts', "node(s) didn't have free ports for the requested pod ports");
  const isRepelled = node.spec.taints?.some(
    (taint) => taint.effect === 'NoExecute' && !toleratesTaint(pod, taint),
  );
  return isRepelled && !isStatic(pod)
    ? failed('TaintToleration', "node(s) had taints that the pod didn't tolerate")
    : null;
}

function checkPredicates(state: KubeletState, pod: Pod, env: Env): Rejection | null {
  const node = state.node ?? nodeObject(state, env);
  const others = activePods(state).filter(({ uid }) => uid !== pod.metadata.uid);
  const shortages = shortagesOf(pod, others, node, env);
  const misplaced = checkPlacement(pod, others, node);
  const [first] = shortages;
  if (first === undefined || (misplaced !== null && isCritical(pod))) return misplaced;
  const { resource, requested, used, capacity } = first;
  return {
    reason: `OutOf${resource}`,
    message: `Node didn't have enough resource: ${resource}, requested: ${requested}, used: ${used}, capacity: ${capacity}`,
    shortages,
  };
}

/** Why the node cannot run a Pod next to the other admitted ones, or null if it can. kwok admits every Pod. */
export function admit(state: KubeletState, pod: Pod, env: Env): Rejection | null {
  if (env.config.isPlayed) return null;
  return checkPressure(state, pod) ?? checkSysctls(pod) ?? checkOs(pod) ?? checkPredicates(state, pod, env);
}
