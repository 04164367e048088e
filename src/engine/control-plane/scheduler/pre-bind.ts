/** PreBind: a Pod waits for the volumes of its claims. Models BindPodVolumes of plugins/volumebinding binder.go. */
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { keyOf } from '../../../kube/json/value.ts';
import { claimNamesOf } from '../../../kube/pods/volumes.ts';
import type { Context } from '../../sim/part.ts';
import { type Purpose, request } from '../../client-go/client.ts';
import { storeOf } from '../../client-go/informer.ts';
import { advance, isDone, type Outcome, postBinding, unreserve, failureMessageOf } from './binding-steps.ts';
import { listersOf } from './informers.ts';
import {
  checkVolumeBindings,
  type VolumeWrites,
  volumeWritesFor,
} from '../../../scheduling/framework/plugins/volume-binding.ts';
import { profileFor } from './profiles.ts';
import { statusPatch } from './pod-status.ts';
import { listersWithAssumedVolumes } from './assumed-volumes.ts';
import { type BindingState, draftOf, type SchedulerState } from './types.ts';

/** One timer a Pod whose volumes are being bound. */
export const VOLUMES_TIMER = 'pre-bind/';
const POLL_IN_US = 1_000_000;
/** VolumeBindingArgs.bindTimeoutSeconds. */
const VOLUMES_TIMEOUT_IN_US = 600_000_000;

/** Begins with the volumes of a Pod; null when it has none to wait for. */
export function bindVolumes(
  state: SchedulerState,
  binding: BindingState,
  context: Context,
): SchedulerState | null {
  const { node } = binding;
  const { key, pod } = binding.queued.info;
  const hasVolumes =
    claimNamesOf(pod).length > 0 &&
    profileFor(state, pod).filters.some(({ name }) => name === 'VolumeBinding');
  const writes = hasVolumes ? writesFor(state, pod, node) : null;
  if (writes === null) return null;
  const next = draftOf(state);
  next.binding = state.binding.with(key, binding);
  next.volumes = state.volumes.with(key, { node, writes, written: 0, sinceUs: context.nowUs });
  // Others may want to know where it will go, for this takes a while. Models NominatedNodeNameForExpectation.
  next.client = request(state.client, context, {
    ...statusPatch(pod, { nominatedNodeName: node }),
    purpose: { for: 'condition' },
    cause: binding.cause,
  });
  return writeVolume(next, key, context);
}

/** The Pod is gone: nobody waits for its volumes any more, and another one may come under its name. */
export function abandonVolumes(state: SchedulerState, key: string, context: Context): SchedulerState {
  const binding = state.binding.get(key);
  if (binding === undefined || !state.volumes.has(key)) return state;
  context.cancel(VOLUMES_TIMER + key);
  advance(advance(binding, 'FAILED', context), 'NEXT', context);
  const next = draftOf(state);
  next.binding = state.binding.without(key);
  next.volumes = state.volumes.without(key);
  return next;
}

function nodeCalled({ informers }: SchedulerState, name: string): Node | undefined {
  return storeOf<Node>(informers, 'nodes').get(name);
}

function writesFor(state: SchedulerState, pod: Pod, name: string): VolumeWrites | null {
  const node = nodeCalled(state, name);
  return node === undefined ? null : volumeWritesFor(pod, node, listersWithAssumedVolumes(state));
}

/** PreBind: one write after the other, then a look every second. Models BindPodVolumes. */
function writeVolume(state: SchedulerState, key: string, context: Context): SchedulerState {
  const pending = state.volumes.get(key);
  const binding = state.binding.get(key);
  if (pending === undefined || binding === undefined) return state;
  const { volumes, claims } = pending.writes;
  const object = [...volumes, ...claims][pending.written];
  if (object === undefined) {
    context.timer({ name: VOLUMES_TIMER + key, afterInUs: POLL_IN_US });
    return state;
  }
  const plural = pending.written < volumes.length ? 'persistentvolumes' : 'persistentvolumeclaims';
  const { namespace, name = '' } = object.metadata;
  const next = draftOf(state);
  next.client = request(state.client, context, {
    method: 'PUT',
    path: `/api/v1/${namespace === undefined ? '' : `namespaces/${namespace}/`}${plural}/${name}`,
    body: object,
    purpose: { for: 'volume', key, uid: binding.queued.info.pod.metadata.uid },
    subject: `${plural}/${keyOf(object)}`,
    cause: binding.cause,
  });
  return next;
}

/** The API server answered a write at PreBind, or did not. */
export function volumeAnswered(
  state: SchedulerState,
  purpose: Purpose,
  outcome: Outcome,
  context: Context,
): SchedulerState {
  const key = purpose['key'] as string;
  const pending = state.volumes.get(key);
  const binding = state.binding.get(key);
  if (pending === undefined || binding === undefined) return state;
  // Late, and about a Pod that had this name before.
  if (binding.queued.info.pod.metadata.uid !== purpose['uid']) return state;
  if (!isDone(outcome)) return giveUpVolumes(state, binding, failureMessageOf(outcome), context);
  const next = draftOf(state);
  next.volumes = state.volumes.with(key, { ...pending, written: pending.written + 1 });
  return writeVolume(next, key, context);
}

function giveUpVolumes(
  state: SchedulerState,
  binding: BindingState,
  why: string,
  context: Context,
): SchedulerState {
  const { key } = binding.queued.info;
  const next = draftOf(state);
  next.binding = state.binding.without(key);
  next.volumes = state.volumes.without(key);
  return unreserve(next, binding, `running PreBind plugin "VolumeBinding": ${why}`, context);
}

/** A look at the claims of a Pod at PreBind. */
export function volumesTimer(state: SchedulerState, key: string, context: Context): SchedulerState {
  const pending = state.volumes.get(key);
  const binding = state.binding.get(key);
  if (pending === undefined || binding === undefined) return state;
  const node = nodeCalled(state, pending.node);
  const outcome =
    node === undefined
      ? `failed to get node "${pending.node}"`
      : checkVolumeBindings(binding.queued.info.pod, node, pending.writes, listersOf(state.informers));
  if (outcome === 'bound') {
    const next = draftOf(state);
    next.volumes = state.volumes.without(key);
    return postBinding(next, binding, context);
  }
  if (outcome === 'waiting' && context.nowUs - pending.sinceUs < VOLUMES_TIMEOUT_IN_US) {
    context.timer({ name: VOLUMES_TIMER + key, afterInUs: POLL_IN_US });
    return state;
  }
  const why = outcome === 'waiting' ? 'context deadline exceeded' : outcome;
  return giveUpVolumes(state, binding, `binding volumes: ${why}`, context);
}
