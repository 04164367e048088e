/**
 * Mirror Pods: what the API server shows of static Pods. They are made by the kubelet, and made again when somebody deletes them; whether the containers
 * run has nothing to do with it. Models pod/mirror_client.go and kubelet.go tryReconcileMirrorPods, fastStaticPodsRegistration.
 */
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { type ClientEvent, request } from '../../client-go/client.ts';
import type { Change } from '../../client-go/informer.ts';
import { stateWith } from './draft.ts';
import { isNodeGone } from './node-status.ts';
import { reportSoon } from './status-manager.ts';
import type { Env, KubeletState, Mirror } from './types.ts';

export const CONFIG_HASH = 'kubernetes.io/config.hash';
const CONFIG_MIRROR = 'kubernetes.io/config.mirror';
/** The next sync of the Pod looks whether all is as it should be. */
const RESYNC_IN_US = 60_000_000;

export const isMirror = ({ metadata }: KubeObject) => metadata.annotations?.[CONFIG_MIRROR] !== undefined;

const keyOf = ({ metadata }: KubeObject) => `${metadata.namespace}/${metadata.name}`;

function withMirror(state: KubeletState, key: string, mirror: Mirror): KubeletState {
  return state.mirrors ? stateWith(state, { mirrors: state.mirrors.with(key, mirror) }) : state;
}

/** The static Pod with the marks by which everybody knows a mirror. */
function likenessOf(pod: Pod, { agent }: KubeletState, { config }: Env): Pod {
  const { name, namespace, labels, annotations } = pod.metadata;
  const hash = annotations?.[CONFIG_HASH] ?? '';
  const owner = { apiVersion: 'v1', kind: 'Node', name: config.node, uid: agent.nodeUid, controller: true };
  return {
    ...pod,
    metadata: {
      name,
      namespace,
      labels,
      annotations: { ...annotations, [CONFIG_MIRROR]: hash },
      ownerReferences: [owner],
    },
  };
}

/** Makes the mirror of a static Pod, if the API server can be reached and has the node. */
function create(state: KubeletState, key: string, mirror: Mirror, env: Env): KubeletState {
  const worker = state.pods.get(mirror.of);
  if (!worker || state.agent.phase !== 'registered' || isNodeGone(state, env)) return state;
  const client = request(state.client, env.context, {
    method: 'POST',
    path: `/api/v1/namespaces/${worker.pod.metadata.namespace}/pods`,
    body: likenessOf(worker.pod, state, env),
    purpose: { for: 'mirror-create', key },
    subject: `pods/${key}`,
  });
  return withMirror(stateWith(state, { client }), key, { ...mirror, isAsked: true });
}

function remove(state: KubeletState, pod: KubeObject, env: Env): KubeletState {
  const { namespace, name, uid } = pod.metadata;
  const client = request(state.client, env.context, {
    method: 'DELETE',
    path: `/api/v1/namespaces/${namespace}/pods/${name}`,
    body: { kind: 'DeleteOptions', apiVersion: 'v1', gracePeriodSeconds: 0, preconditions: { uid } },
    purpose: { for: 'mirror-delete', key: keyOf(pod) },
    subject: `pods/${keyOf(pod)}`,
  });
  return stateWith(state, { client });
}

/** Makes what is missing, and takes away what is being deleted or shows another Pod than the static one. */
export function reconcileMirror(state: KubeletState, key: string, env: Env): KubeletState {
  const mirror = state.mirrors?.get(key);
  if (!mirror || mirror.isAsked) return state;
  if (mirror.pod === null) return create(state, key, mirror, env);
  const { annotations, deletionTimestamp } = mirror.pod.metadata;
  if (!deletionTimestamp && annotations?.[CONFIG_MIRROR] === mirror.of) return state;
  return remove(withMirror(state, key, { ...mirror, isAsked: true }), mirror.pod, env);
}

/** The node is registered: the API server is to know at once what runs there without it. */
export function showMirrors(state: KubeletState, env: Env): KubeletState {
  let next = state;
  for (const key of state.mirrors?.keys() ?? []) next = reconcileMirror(next, key, env);
  return next;
}

/** Other manifests: what shows a Pod that is no more goes, and what changed is shown anew once its Pod is there. */
export function replaceMirrors(state: KubeletState, now: SortedMap<Mirror>, env: Env): KubeletState {
  const { mirrors } = state;
  if (!mirrors) return state;
  const kept = SortedMap.from(
    [...now].map(
      ([key, mirror]) =>
        [key, { ...mirrors.get(key), ...mirror, pod: mirrors.get(key)?.pod ?? null }] as const,
    ),
  );
  let next = stateWith(state, { mirrors: kept });
  for (const [key, { pod }] of mirrors) if (pod !== null && !now.has(key)) next = remove(next, pod, env);
  return next;
}

/** What the watch of the node's Pods tells of a mirror. */
export function onMirrorChange(
  state: KubeletState,
  change: Exclude<Change, { type: 'synced' }>,
  env: Env,
): KubeletState {
  const { object } = change;
  const key = keyOf(object);
  const mirror = state.mirrors?.get(key);
  if (change.type === 'delete') {
    if (mirror?.pod?.metadata.uid !== object.metadata.uid || !mirror) return state;
    return reconcileMirror(withMirror(state, key, { ...mirror, pod: null }), key, env);
  }
  // A mirror of nothing: its manifest is gone.
  if (!mirror) return remove(state, object, env);
  const isNew = mirror.pod?.metadata.uid !== object.metadata.uid;
  const known = withMirror(state, key, { ...mirror, pod: object as Pod });
  const worker = known.pods.get(mirror.of);
  return reconcileMirror(isNew && worker ? reportSoon(known, worker, env) : known, key, env);
}

/** The answer to a request for a mirror, or that there will be none. */
export function onMirrorAnswer(
  state: KubeletState,
  purpose: string,
  key: string,
  outcome: Exclude<ClientEvent, { kind: 'reset' }> | 'lost',
  env: Env,
): KubeletState {
  const mirror = state.mirrors?.get(key);
  if (!mirror) return state;
  const code = outcome !== 'lost' && outcome.kind === 'answer' ? outcome.response.code : 503;
  const isGone = purpose === 'mirror-delete' && code < 300;
  const next = withMirror(state, key, { ...mirror, pod: isGone ? null : mirror.pod, isAsked: false });
  if (isGone) return reconcileMirror(next, key, env);
  const afterInUs = env.context.random.jitterInUs(RESYNC_IN_US * 1.25, 0.2);
  env.context.timer({ name: `mirror/${key}`, afterInUs, data: key });
  // One that was there already may have been deleted in the meantime.
  return purpose === 'mirror-create' && mirror.pod !== null ? reconcileMirror(next, key, env) : next;
}
