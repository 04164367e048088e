/**
 * Registers the Node object, reports its status and renews its Lease. Models kubelet_node_status.go and
 * component-helpers/apimachinery/lease controller.go.
 */
import { formatDurationUs } from '../../../base/go/duration.ts';
import { nodeResources } from '../../../kube/pods/node-resources.ts';
import { isReady, readyCondition } from '../../../kube/api/ready-condition.ts';
import { microTimeText, timeText } from '../../../kube/notation/time.ts';
import type { Lease, Node, NodeStatus } from '../../../kube/types/node.ts';
import type { Condition, ResourceList } from '../../../kube/json/value.ts';
import { type ClientEvent, request } from '../../client-go/client.ts';
import { type Change, startInformers } from '../../client-go/informer.ts';
import { stateWith } from './draft.ts';
import { logError, logInfo, requestError } from './journal.ts';
import { kwokNodeConditions } from './kwok.ts';
import { recordStart, recordStatusChanges } from './node-events.ts';
import type { Env, KubeletState } from './types.ts';

export const VERSION = 'v1.36.3';
const LEASE_IN_SECONDS = 40;
const RENEW_IN_US = 10_000_000;
const REPORT_IN_US = 300_000_000;
const STATUS_TICK_IN_US = 10_000_000;
const RETRY_IN_US = 100_000;
const RETRY_MAX_IN_US = 7_000_000;
const LEASE_TRIES = 5;
const HEARTBEAT_TIMEOUT_IN_US = 10_000_000;

const NETWORK_ERROR =
  'NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized';
export const NETWORK_NOT_READY = `container runtime network not ready: ${NETWORK_ERROR}`;

const nodePath = (env: Env, subresource = '') => `/api/v1/nodes/${env.config.node}${subresource}`;
const leases = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases';

function conditions(state: KubeletState, { context }: Env): readonly Condition[] {
  const now = timeText(context.nowUs, context.epochSeconds);
  const { ready, readySince, calmSince, memorySince } = state.agent;
  const calm = (type: string, reason: string, message: string, since = calmSince): Condition => ({
    type,
    status: 'False',
    lastHeartbeatTime: now,
    lastTransitionTime: since,
    reason,
    message,
  });
  const readiness: Condition = ready
    ? {
        type: 'Ready',
        status: 'True',
        lastHeartbeatTime: now,
        lastTransitionTime: readySince,
        reason: 'KubeletReady',
        message: 'kubelet is posting ready status',
      }
    : {
        type: 'Ready',
        status: 'False',
        lastHeartbeatTime: now,
        lastTransitionTime: readySince,
        reason: 'KubeletNotReady',
        message: state.agent.runtimeReady ? NETWORK_NOT_READY : 'container runtime is down',
      };
  const { pressureSince } = state.agent;
  const memory =
    pressureSince === ''
      ? calm(
          'MemoryPressure',
          'KubeletHasSufficientMemory',
          'kubelet has sufficient memory available',
          memorySince || calmSince,
        )
      : {
          type: 'MemoryPressure',
          status: 'True',
          lastHeartbeatTime: now,
          lastTransitionTime: pressureSince,
          reason: 'KubeletHasInsufficientMemory',
          message: 'kubelet has insufficient memory available',
        };
  const { disk } = state;
  return [
    memory,
    disk?.isShort === true
      ? {
          ...calm('DiskPressure', 'KubeletHasDiskPressure', 'kubelet has disk pressure', disk.since),
          status: 'True',
        }
      : calm('DiskPressure', 'KubeletHasNoDiskPressure', 'kubelet has no disk pressure', disk?.since),
    calm('PIDPressure', 'KubeletHasSufficientPID', 'kubelet has sufficient PID available'),
    readiness,
  ];
}

function machineId(node: string): string {
  let h = 0;
  for (let i = 0; i < node.length; i += 1) h = (h * 33 + node.charCodeAt(i)) % 4_294_967_296;
  return h.toString(16).padStart(8, '0').repeat(4);
}

/** The extended resources that somebody has added to the Node's capacity. All of each is allocatable. */
const extendedResources = (node: Node | null): ResourceList =>
  Object.fromEntries(Object.entries(node?.status?.capacity ?? {}).filter(([name]) => name.includes('/')));

/** The extended resources that have left the capacity, but are still allocatable. */
const removedResources = (node: Node | null): readonly string[] =>
  Object.keys(node?.status?.allocatable ?? {}).filter(
    (name) => name.includes('/') && node?.status?.capacity?.[name] === undefined,
  );

function statusOf(state: KubeletState, env: Env): NodeStatus {
  const { config } = env;
  const uuid = (what: string) =>
    machineId(`${config.node}/${what}`).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
  const { capacity, allocatable } = nodeResources(config.allocatable, config.keptBackInBytes);
  return {
    capacity,
    allocatable: { ...allocatable, ...extendedResources(state.node) },
    conditions: config.isPlayed ? kwokNodeConditions(conditions(state, env)) : conditions(state, env),
    addresses: [
      { type: 'InternalIP', address: config.address ?? '192.0.2.10' },
      { type: 'Hostname', address: config.node },
    ],
    daemonEndpoints: { kubeletEndpoint: { Port: 10250 } },
    nodeInfo: {
      machineID: machineId(config.node),
      systemUUID: uuid('system'),
      bootID: uuid(state.reboots === 0 ? 'boot' : `${state.reboots}/boot`),
      kernelVersion: '6.1.0-40-amd64',
      osImage: 'Debian GNU/Linux 12 (bookworm)',
      containerRuntimeVersion: config.runtimeVersion ?? 'containerd://2.1.4',
      kubeletVersion: config.version ?? VERSION,
      kubeProxyVersion: '',
      operatingSystem: 'linux',
      architecture: 'amd64',
    },
    images: [...state.images].map(([name, sizeBytes]) => ({ names: [name], sizeBytes })),
  };
}

/** The Node as the kubelet would make it. */
export function nodeObject(state: KubeletState, env: Env): Node {
  const { config } = env;
  const labels = {
    'beta.kubernetes.io/arch': 'amd64',
    'beta.kubernetes.io/os': 'linux',
    'kubernetes.io/arch': 'amd64',
    'kubernetes.io/hostname': config.node,
    'kubernetes.io/os': 'linux',
    ...config.labels,
  };
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: {
      name: config.node,
      labels,
      annotations: { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' },
    },
    spec: {
      ...(config.registersPodCidr ? { podCIDR: config.podCidr, podCIDRs: [config.podCidr] } : {}),
      ...(config.taints ? { taints: config.taints } : {}),
    },
    status: statusOf(state, env),
  };
}

/** Marks the node ready or not; the next status says since when. It is never ready without a network. */
export function setReady(state: KubeletState, isRuntimeUp: boolean, { context }: Env): KubeletState {
  const { agent } = state;
  const ready = isRuntimeUp && agent.networkReady;
  if (agent.ready === ready && agent.readySince !== '') return state;
  return stateWith(state, {
    agent: {
      ...agent,
      ready,
      readySince: timeText(context.nowUs, context.epochSeconds),
      statusDue: true,
    },
  });
}

export function setNetworkReady(state: KubeletState, networkReady: boolean, env: Env): KubeletState {
  if (!networkReady)
    logError(env, 'kubelet.go:3011', 'Container runtime network not ready', { networkReady: NETWORK_ERROR });
  const next = stateWith(state, { agent: { ...state.agent, networkReady } });
  return state.agent.runtimeReady ? setReady(next, true, env) : next;
}

/** Follows changes to the Node. The next status check corrects an Unknown status and notices a cordon. */
export function onNodeChange(state: KubeletState, change: Change, { config, context }: Env): KubeletState {
  if (change.type !== 'update') return state;
  const node = change.object as unknown as Node;
  const next = stateWith(state, { node });
  if ((node.spec.unschedulable === true) !== state.isCordoned && !config.isPlayed) {
    const afterInUs = STATUS_TICK_IN_US - (context.nowUs % STATUS_TICK_IN_US);
    context.timer({ name: 'cordon', afterInUs, periodic: true, background: true });
  }
  if (readyCondition(node)?.status === 'Unknown') {
    const readySince = timeText(context.nowUs, context.epochSeconds);
    return stateWith(next, { agent: { ...state.agent, readySince, statusDue: true } });
  }
  const isStale =
    removedResources(node).length > 0 ||
    Object.entries(extendedResources(node)).some(
      ([name, amount]) => node.status?.allocatable?.[name] !== amount,
    );
  return isStale ? stateWith(next, { agent: { ...state.agent, statusDue: true } }) : next;
}

/** Tries to make the Node object; one that exists is taken over. */
export function register(state: KubeletState, env: Env): KubeletState {
  logInfo(env, 'kubelet_node_status.go:78', 'Attempting to register node', { node: env.config.node });
  // Everything else that needs the API server waits for the registration.
  if (env.config.kubeconfig?.error !== undefined)
    return retryRegistration(
      stateWith(state, { agent: { ...state.agent, phase: 'registering' } }),
      'unsent',
      env,
    );
  const spec = {
    method: 'POST' as const,
    path: '/api/v1/nodes',
    body: nodeObject(state, env),
    purpose: { for: 'node-create' },
    subject: `nodes/${env.config.node}`,
  };
  return stateWith(state, {
    heartbeat: request(state.heartbeat, env.context, spec),
    agent: { ...state.agent, phase: 'registering' },
  });
}

/** Asks for the Lease, as at the start and after renewals that failed. */
export function askForLease(state: KubeletState, { config, context }: Env): KubeletState {
  const spec = {
    method: 'GET' as const,
    path: `${leases}/${config.node}`,
    purpose: { for: 'lease-get' },
    timeoutInUs: HEARTBEAT_TIMEOUT_IN_US,
    background: true,
  };
  return stateWith(state, { heartbeat: request(state.heartbeat, context, spec) });
}

function freshLease(state: KubeletState, base: Lease | null, { config, context }: Env): Lease {
  const renewTime = microTimeText(context.nowUs, context.epochSeconds);
  const owner = { apiVersion: 'v1', kind: 'Node', name: config.node, uid: state.agent.nodeUid };
  const metadata = base?.metadata ?? {
    name: config.node,
    namespace: 'kube-node-lease',
    ownerReferences: [owner],
  };
  return {
    apiVersion: 'coordination.k8s.io/v1',
    kind: 'Lease',
    metadata,
    spec: { holderIdentity: config.node, leaseDurationSeconds: LEASE_IN_SECONDS, renewTime },
  };
}

/** A Lease belongs to its Node: for one that somebody deleted none is made. */
export function isNodeGone({ informers }: KubeletState, { config }: Env): boolean {
  const nodes = informers.informers.get('nodes');
  return nodes?.synced === true && !nodes.store.has(config.node);
}

function createLease(state: KubeletState, env: Env): KubeletState {
  const spec = {
    method: 'POST' as const,
    path: leases,
    body: freshLease(state, null, env),
    purpose: { for: 'lease-create' },
    timeoutInUs: HEARTBEAT_TIMEOUT_IN_US,
    background: true,
  };
  return stateWith(state, { heartbeat: request(state.heartbeat, env.context, spec) });
}

/** The heartbeat: ten seconds after the last one that arrived, the Lease is renewed. */
export function renewLease(state: KubeletState, env: Env): KubeletState {
  const { config, context } = env;
  if (state.agent.phase !== 'registered') return state;
  if (state.agent.lease === null) return askForLease(state, env);
  const spec = {
    method: 'PUT' as const,
    path: `${leases}/${config.node}`,
    body: freshLease(state, state.agent.lease, env),
    purpose: { for: 'lease-put' },
    subject: `leases.coordination.k8s.io/kube-node-lease/${config.node}`,
    timeoutInUs: HEARTBEAT_TIMEOUT_IN_US,
    background: true,
  };
  return stateWith(state, { heartbeat: request(state.heartbeat, context, spec) });
}

/** A pause twice as long as the last; `firstInUs` when there was none. */
function slower(lastInUs: number, firstInUs: number): number {
  return lastInUs === 0 ? firstInUs : Math.min(RETRY_MAX_IN_US, 2 * lastInUs);
}

function armLease({ context }: Env): void {
  const afterInUs = context.random.between(RENEW_IN_US, RENEW_IN_US * 1.04);
  context.timer({ name: 'lease', afterInUs, periodic: true, background: true });
}

function armStatus({ context }: Env, name: string, afterInUs: number): void {
  context.timer({ name, afterInUs, periodic: true, background: true });
}

/** Status of the Node: now, because something changed, or because five minutes are over. */
export function reportStatus(state: KubeletState, env: Env): KubeletState {
  if (state.agent.phase !== 'registered') return state;
  const status = statusOf(state, env);
  const removals = Object.fromEntries(removedResources(state.node).map((name) => [name, null]));
  const body = { status: { ...status, allocatable: { ...removals, ...status.allocatable } } };
  const spec = {
    method: 'PATCH' as const,
    path: nodePath(env, '/status'),
    contentType: 'application/strategic-merge-patch+json',
    body,
    purpose: { for: 'node-patch' },
    subject: `nodes/${env.config.node}`,
  };
  const next = stateWith(state, {
    heartbeat: request(state.heartbeat, env.context, spec),
    agent: { ...state.agent, statusDue: false },
  });
  return recordStatusChanges(next, status, env);
}

/** The long period between reports when nothing changes. */
export function periodicReport(state: KubeletState, env: Env): KubeletState {
  armStatus(env, 'node-status', env.context.random.jitterInUs(REPORT_IN_US, 0.1));
  return reportStatus(state, env);
}

/** The ten-second tick is armed only when there is something to report. */
export function armStatusTick(before: KubeletState, state: KubeletState, env: Env): void {
  if (state.agent.statusDue && !before.agent.statusDue && state.agent.phase === 'registered')
    armStatus(env, 'node-status-soon', env.context.random.between(1, STATUS_TICK_IN_US));
}

function registered(state: KubeletState, node: Node, existed: boolean, env: Env): KubeletState {
  const { context } = env;
  const pairs = { node: env.config.node };
  if (existed) logInfo(env, 'kubelet_node_status.go:128', 'Node was previously registered', pairs);
  logInfo(env, 'kubelet_node_status.go:81', 'Successfully registered node', pairs);
  // A node that was ready before is still ready since then.
  const before = isReady(node) === state.agent.ready ? readyCondition(node) : undefined;
  const readySince = before?.lastTransitionTime ?? state.agent.readySince;
  const calmFor = (type: string) =>
    node.status?.conditions?.find((c) => c.type === type && c.status === 'False')?.lastTransitionTime;
  let next: KubeletState = stateWith(state, {
    node,
    agent: {
      ...state.agent,
      phase: 'registered',
      nodeUid: node.metadata.uid ?? '',
      readySince,
      calmSince: calmFor('DiskPressure') ?? state.agent.calmSince,
      memorySince: calmFor('MemoryPressure') ?? state.agent.memorySince,
      statusDue: false,
    },
  });
  next = stateWith(next, { informers: startInformers(next.informers, context) });
  armStatus(env, 'node-status', context.random.between(REPORT_IN_US / 2, REPORT_IN_US));
  next = recordStart(next, statusOf(next, env), existed, env);
  next = askForLease(next, env);
  if (existed) next = reportStatus(next, env);
  return next;
}

type Outcome = Exclude<ClientEvent, { kind: 'reset' }> | 'lost';

/** The answer to a request for the Node. */
export function onNodeAnswer(state: KubeletState, purpose: string, outcome: Outcome, env: Env): KubeletState {
  const response = outcome !== 'lost' && outcome.kind === 'answer' ? outcome.response : null;
  if (purpose === 'node-patch')
    return response && response.code < 300
      ? state
      : stateWith(state, { agent: { ...state.agent, statusDue: true } });
  if (response && response.code < 300)
    return registered(state, response.body as Node, purpose === 'node-get', env);
  if (purpose === 'node-create' && response?.code === 409) {
    const spec = { method: 'GET' as const, path: nodePath(env), purpose: { for: 'node-get' } };
    return stateWith(state, { heartbeat: request(state.heartbeat, env.context, spec) });
  }
  return retryRegistration(state, outcome, env);
}

function retryRegistration(state: KubeletState, outcome: Outcome | 'unsent', env: Env): KubeletState {
  logError(env, 'kubelet_node_status.go:111', 'Unable to register node with API server', {
    err: requestError(env, 'Post', '/api/v1/nodes', outcome),
    node: env.config.node,
  });
  const registerBackoffInUs = slower(state.agent.registerBackoffInUs, RETRY_IN_US);
  env.context.timer({ name: 'register', afterInUs: registerBackoffInUs, background: true });
  return stateWith(state, { agent: { ...state.agent, registerBackoffInUs } });
}

/** A renewal that failed is tried five times at once; then the Lease is asked for, with growing pauses, until it is there. */
function leaseFailed(state: KubeletState, purpose: string, outcome: Outcome, env: Env): KubeletState {
  const { agent } = state;
  const path = `${leases}/${env.config.node}?timeout=10s`;
  if (purpose === 'lease-put') {
    logError(env, 'controller.go:251', 'Failed to update lease', {
      err: requestError(env, 'Put', path, outcome),
    });
    const leaseFailures = agent.leaseFailures + 1;
    const isTriedAgain = leaseFailures < LEASE_TRIES;
    const next = { ...agent, leaseFailures, lease: isTriedAgain ? agent.lease : null };
    return renewLease(stateWith(state, { agent: next }), env);
  }
  const leaseBackoffInUs = slower(agent.leaseBackoffInUs, 2 * RETRY_IN_US);
  logError(env, 'controller.go:201', 'Failed to ensure lease exists, will retry', {
    err: requestError(env, 'Get', path, outcome),
    interval: formatDurationUs(leaseBackoffInUs),
  });
  env.context.timer({ name: 'lease-again', afterInUs: leaseBackoffInUs, periodic: true, background: true });
  return stateWith(state, { agent: { ...agent, leaseBackoffInUs } });
}

/** The answer to a request for the Lease. */
export function onLeaseAnswer(
  state: KubeletState,
  purpose: string,
  outcome: Outcome,
  env: Env,
): KubeletState {
  const response = outcome !== 'lost' && outcome.kind === 'answer' ? outcome.response : null;
  if (purpose === 'lease-get' && response?.code === 404)
    return isNodeGone(state, env) ? state : createLease(state, env);
  if (response === null || response.code >= 300) return leaseFailed(state, purpose, outcome, env);
  const lease = response.body as Lease;
  const { agent } = state;
  const leaseRenewedAtUs = purpose === 'lease-get' ? agent.leaseRenewedAtUs : env.context.nowUs;
  const next = stateWith(state, {
    agent: {
      phase: agent.phase,
      runtimeReady: agent.runtimeReady,
      networkReady: agent.networkReady,
      lease,
      leaseRenewedAtUs,
      leaseFailures: 0,
      leaseBackoffInUs: 0,
      registerBackoffInUs: agent.registerBackoffInUs,
      ready: agent.ready,
      readySince: agent.readySince,
      calmSince: agent.calmSince,
      pressureSince: agent.pressureSince,
      memorySince: agent.memorySince,
      nodeUid: agent.nodeUid,
      statusDue: agent.statusDue,
    },
  });
  if (purpose === 'lease-get') return renewLease(next, env);
  armLease(env);
  return next;
}
