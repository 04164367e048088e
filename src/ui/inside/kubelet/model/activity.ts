/** What a container is doing at an instant, from the kubelet's and the runtime's view of it. */
import type { ContainerRow } from '../../../../protocol/view-state.ts';
import type { PodSample } from '../../../trace/kubelet/pod-history.ts';
import { phasesOf, type PodScene, stateAt } from './pod-scene.ts';

export type ActivityKind =
  | 'waiting'
  | 'pulling'
  | 'pull-backoff'
  | 'error'
  | 'starting'
  | 'running'
  | 'unready'
  | 'ready'
  | 'pre-stop'
  | 'stopping'
  | 'exited'
  | 'completed'
  | 'backoff';

export interface Activity {
  readonly kind: ActivityKind;
  /** The length of a back-off. */
  readonly delayInUs?: number;
  /** When the back-off or the grace period ends. */
  readonly dueAtUs?: number;
}

const PULL_ERRORS = new Set(['ErrImagePull', 'ImagePullBackOff']);

function whileRunning(
  { kind, isReady, stopping, probes = [] }: ContainerRow,
  isSignalled: boolean,
): Activity {
  if (isSignalled || stopping?.phase === 'stop')
    return { kind: 'stopping', ...(stopping && { dueAtUs: stopping.deadlineUs }) };
  if (stopping?.phase === 'hook') return { kind: 'pre-stop', dueAtUs: stopping.deadlineUs };
  if (kind === 'init' || kind === 'ephemeral') return { kind: 'running' };
  if (isReady) return { kind: 'ready' };
  return { kind: probes.length > 0 ? 'unready' : 'starting' };
}

function whileWaiting(container: ContainerRow, { pullBackoff }: PodSample): Activity | undefined {
  const { state, backoffInUs, backoffUntilUs } = container;
  if (container.isPulling) return { kind: 'pulling' };
  if (PULL_ERRORS.has(state) && pullBackoff)
    return { kind: 'pull-backoff', delayInUs: pullBackoff.delayInUs, dueAtUs: pullBackoff.untilUs };
  if (backoffInUs !== undefined) return { kind: 'backoff', delayInUs: backoffInUs, dueAtUs: backoffUntilUs };
  return container.message === undefined || state === 'CrashLoopBackOff' ? undefined : { kind: 'error' };
}

export function activityOf(sample: PodSample, name: string, runtimeState: string): Activity {
  const container = sample.row.containers.find((one) => one.name === name);
  if (container === undefined) return { kind: 'waiting' };
  if (runtimeState === 'Running' || runtimeState === 'Stopping')
    return whileRunning(container, runtimeState === 'Stopping');
  if (runtimeState === 'Created' || runtimeState === 'Starting') return { kind: 'starting' };
  const willRetry = sample.presence === 'present' && sample.row.worker.startsWith('SyncPod');
  const waiting = willRetry ? whileWaiting(container, sample) : undefined;
  if (waiting !== undefined) return waiting;
  if (runtimeState !== 'Exited') return { kind: 'waiting' };
  return { kind: container.exit?.code === 0 ? 'completed' : 'exited' };
}

export const activityNow = (scene: PodScene, name: string): Activity =>
  activityOf(scene.now, name, stateAt(phasesOf(scene, name), scene.us));

export const isRunning = ({ kind }: Activity): boolean =>
  ['running', 'unready', 'ready', 'pre-stop', 'stopping'].includes(kind);
