/** The Events that the kubelet records on its Node. Models nodestatus/setters.go and kubelet_node_status.go. */
import type { NodeStatus } from '../../../kube/types/node.ts';
import { stateWith } from './draft.ts';
import { nodeEvent } from './events.ts';
import type { Env, KubeletState } from './types.ts';

/** For each condition, the reasons for the statuses True and False. */
const REASONS = new Map([
  ['MemoryPressure', ['NodeHasInsufficientMemory', 'NodeHasSufficientMemory']],
  ['DiskPressure', ['NodeHasDiskPressure', 'NodeHasNoDiskPressure']],
  ['PIDPressure', ['NodeHasInsufficientPID', 'NodeHasSufficientPID']],
  ['Ready', ['NodeReady', 'NodeNotReady']],
]);

const statusEvent = (state: KubeletState, reason: string, env: Env) =>
  nodeEvent(state, 'Normal', reason, `Node ${env.config.node} status is now: ${reason}`, env);

function recordReboot(
  state: KubeletState,
  old: NodeStatus | undefined,
  status: NodeStatus,
  env: Env,
): KubeletState {
  const [before, bootId] = [old?.nodeInfo?.bootID, status.nodeInfo?.bootID];
  if (!before || before === bootId) return state;
  return nodeEvent(
    state,
    'Warning',
    'Rebooted',
    `Node ${env.config.node} has been rebooted, boot id: ${bootId}`,
    env,
  );
}

/** Records how a status that is about to be reported differs from the Node's. */
export function recordStatusChanges(state: KubeletState, status: NodeStatus, env: Env): KubeletState {
  const { node } = state;
  if (node === null || env.config.isPlayed) return state;
  let next = recordReboot(state, node.status, status, env);
  for (const { type, status: value } of status.conditions ?? []) {
    const reason = REASONS.get(type)?.[value === 'True' ? 0 : 1];
    const old = node.status?.conditions?.find((condition) => condition.type === type);
    if (reason !== undefined && old?.status !== value) next = statusEvent(next, reason, env);
  }
  return next === state
    ? state
    : stateWith(next, { node: { ...node, status: { ...node.status, ...status } } });
}

/**
 * The Events of a kubelet that has just started. A cluster's initial nodes record only `Starting`, which keeps
 * the start of a large cluster fast.
 */
export function recordStart(
  state: KubeletState,
  status: NodeStatus,
  existed: boolean,
  env: Env,
): KubeletState {
  const { node } = state;
  if (node === null || env.config.isPlayed) return state;
  const assuming = (next: KubeletState, known: NodeStatus) =>
    stateWith(next, { node: { ...node, status: { ...node.status, ...known } } });
  const started = nodeEvent(state, 'Normal', 'Starting', 'Starting kubelet.', env);
  if (!state.isRestarted && !env.config.registersPodCidr) return assuming(started, status);
  const message = 'Updated Node Allocatable limit across pods';
  const enforced = nodeEvent(started, 'Normal', 'NodeAllocatableEnforced', message, env);
  // A kubelet builds its first status from scratch, so every pressure condition counts as new.
  const conditions = node.status?.conditions?.filter(({ type }) => existed && type === 'Ready');
  // A Node that the cluster starts with has a placeholder status, which is not that of an earlier boot.
  // Saved runs depend on the number of these Events.
  const known = state.isRestarted ? { conditions } : { conditions: [], nodeInfo: status.nodeInfo };
  return recordCordon(recordStatusChanges(assuming(enforced, known), status, env), env);
}

/** Records that the node was cordoned or uncordoned since the last status check. */
export function recordCordon(state: KubeletState, env: Env): KubeletState {
  const isCordoned = state.node?.spec.unschedulable === true;
  if (isCordoned === state.isCordoned || env.config.isPlayed) return state;
  return statusEvent(
    stateWith(state, { isCordoned }),
    isCordoned ? 'NodeNotSchedulable' : 'NodeSchedulable',
    env,
  );
}
