/** Waits for a Pod's volumes, and keeps them up to date. Models volumemanager: its 300 ms poll, its back-off, its remounts. */
import type { Pod } from '../../../kube/types/pod.ts';
import type { Change } from '../../client-go/informer.ts';
import { type ClientEvent, request } from '../../client-go/client.ts';
import { call, withPod } from './cri-calls.ts';
import { draftOfWorker, stateWith } from './draft.ts';
import { podEvent } from './events.ts';
import { areReferencesSynced, referencesOf, watchReferences } from './references.ts';
import type { Env, KubeletState, PodWorker } from './types.ts';
import { filesOfVolumes } from './volume-files.ts';
import { startLookups } from './volume-lookups.ts';
import { resolveVolume, usedVolumes } from './volume-plugins.ts';
import { textOf } from './volume-permissions.ts';

const POLL_IN_US = 300_000;
/** The populator and the reconciler each look every 100 ms before a volume is set up. */
const SETUP_IN_US = 180_000;
/** A failed set-up is tried again after this, then after twice as long each time. */
const RETRY_IN_US = 500_000;
const RETRY_MAX_IN_US = 122_000_000;
/** A mounted volume is looked at again when its Pod is synced: every 60 to 90 s. */
const REMOUNT_IN_US = 75_000_000;

interface Projected {
  readonly sources?: readonly { readonly serviceAccountToken?: { readonly expirationSeconds?: number } }[];
}

/** The first token that the Pod's volumes want. */
function tokenOf(pod: Pod): { readonly expirationSeconds?: number } | undefined {
  for (const volume of pod.spec.volumes ?? []) {
    const sources = (volume['projected'] as Projected | undefined)?.sources ?? [];
    const found = sources.find((source) => source.serviceAccountToken)?.serviceAccountToken;
    if (found) return found;
  }
  return undefined;
}

/** Starts to set up the volumes. True in `worker.mounted` when there is nothing to wait for. */
export function beginMounts(state: KubeletState, worker: PodWorker, env: Env): KubeletState {
  const { context } = env;
  const watching = watchReferences(state, worker.pod, env);
  const waiting = draftOfWorker(worker);
  waiting.mountsSinceUs = context.nowUs;
  if ((worker.pod.spec.volumes ?? []).length === 0 && areReferencesSynced(watching, worker.pod)) {
    waiting.mounted = true;
    return withPod(watching, waiting);
  }
  const token = tokenOf(worker.pod);
  waiting.step = { at: 'volumes' };
  waiting.tokenReady = token === undefined;
  waiting.mountRetryInUs = RETRY_IN_US;
  armMountPoll(waiting, env);
  const begun = startLookups(withPod(watching, waiting), worker.uid, env);
  if (token === undefined) return begun;
  return askForToken(begun, waiting, token.expirationSeconds ?? 3607, SETUP_IN_US, env);
}

function askForToken(
  state: KubeletState,
  worker: PodWorker,
  expirationSeconds: number,
  afterInUs: number,
  { context }: Env,
): KubeletState {
  const { namespace, name, uid } = worker.pod.metadata;
  const account = worker.pod.spec.serviceAccountName ?? 'default';
  const body = {
    kind: 'TokenRequest',
    apiVersion: 'authentication.k8s.io/v1',
    metadata: {},
    spec: {
      audiences: null,
      expirationSeconds,
      boundObjectRef: { kind: 'Pod', apiVersion: 'v1', name, uid },
    },
  };
  const path = `/api/v1/namespaces/${namespace}/serviceaccounts/${account}/token`;
  const client = request(state.client, context, {
    method: 'POST',
    path,
    body,
    purpose: { for: 'token', uid: worker.uid },
    subject: `pods/${worker.key}`,
    afterInUs: context.work(context.random.jitterInUs(afterInUs, 0.1)),
  });
  return stateWith(state, { client });
}

export function onTokenAnswer(
  state: KubeletState,
  uid: string,
  event: Exclude<ClientEvent, { kind: 'reset' }> | 'lost',
  env: Env,
): KubeletState {
  const worker = state.pods.get(uid);
  if (!worker || worker.step.at !== 'volumes') return state;
  if (event !== 'lost' && event.kind === 'answer' && event.response.code < 300) {
    const ready = draftOfWorker(worker);
    ready.tokenReady = true;
    ready.token =
      (event.response.body as { readonly status?: { readonly token?: string } }).status?.token ?? '';
    return withPod(state, ready);
  }
  const status =
    event !== 'lost' && event.kind === 'answer'
      ? (event.response.body as { readonly message?: string } | null)
      : null;
  const volume = worker.pod.spec.volumes?.find((v) => v['projected'])?.name ?? '';
  const told = status
    ? podEvent(
        state,
        worker,
        'Warning',
        'FailedMount',
        `MountVolume.SetUp failed for volume "${volume}" : failed to fetch token: ${status.message ?? ''}`,
        env,
      )
    : state;
  const again = slower(worker);
  return askForToken(withPod(told, again), again, 3607, worker.mountRetryInUs, env);
}

function slower(worker: PodWorker): PodWorker {
  const next = draftOfWorker(worker);
  next.mountRetryInUs = Math.min(RETRY_MAX_IN_US, worker.mountRetryInUs * 2);
  return next;
}

/** Checks whether every volume is mounted, and sets `worker.mounted` if so. Failures are retried with backoff. */
export function pollMounts(state: KubeletState, worker: PodWorker, env: Env): KubeletState {
  const resolved = usedVolumes(worker.pod).map((volume) =>
    resolveVolume(worker, volume, state.node, env.config),
  );
  if (
    !worker.tokenReady ||
    !areReferencesSynced(state, worker.pod) ||
    resolved.some((one) => 'needs' in one)
  ) {
    armMountPoll(worker, env);
    return startLookups(state, worker.uid, env);
  }
  const { files, unmounted } = filesOfVolumes(state, worker, env);
  const errors = [
    ...resolved.flatMap((one) => ('error' in one ? [one.error] : [])),
    ...unmounted.map(({ volume, why }) => `MountVolume.SetUp failed for volume "${volume}" : ${why}`),
  ];
  if (errors.length > 0) {
    const told = errors.reduce(
      (next, error) => podEvent(next, worker, 'Warning', 'FailedMount', error, env),
      state,
    );
    armMountPoll(worker, env, worker.mountRetryInUs);
    return withPod(told, { ...slower(worker), lookups: {} });
  }
  const mounted = draftOfWorker(worker);
  mounted.mounted = true;
  mounted.files = files;
  return withPod(state, mounted);
}

function armMountPoll(worker: PodWorker, { context }: Env, afterInUs = POLL_IN_US): void {
  context.timer({ name: `mount/${worker.uid}`, afterInUs: context.work(afterInUs), data: worker.uid });
}

/** A ConfigMap or a Secret changed: Pods that have it mounted follow when they are synced next. */
export function onReferenceChange(state: KubeletState, change: Change, { context }: Env): KubeletState {
  if (change.type === 'synced') return state;
  const [kind, namespace, name] = change.informer.split('/');
  for (const worker of state.pods.values()) {
    if (!worker.mounted || worker.terminated || worker.pod.metadata.namespace !== namespace) continue;
    if (!referencesOf(worker.pod).some((reference) => reference.kind === kind && reference.name === name))
      continue;
    const afterInUs = context.random.between(1, REMOUNT_IN_US);
    context.timer({ name: `remount/${worker.uid}`, afterInUs, data: worker.uid });
  }
  return state;
}

/** Writes what is new into mounted volumes. What is gone from the API stays as it was. */
export function remount(state: KubeletState, uid: string, env: Env): KubeletState {
  const worker = state.pods.get(uid);
  if (!worker || worker.terminated) return state;
  const { files, unmounted } = filesOfVolumes(state, worker, env);
  if (unmounted.length > 0) return state;
  const before = new Map(worker.files);
  const now = new Map(files);
  const changed = [
    ...files.filter(([path, entry]) => textOf(before.get(path)) !== textOf(entry)),
    ...worker.files.filter(([path]) => !now.has(path)).map(([path]) => [path, null] as const),
  ];
  if (changed.length === 0) return state;
  const next = draftOfWorker(worker);
  next.files = files;
  return call(withPod(state, next), { method: 'WriteFiles', files: changed }, { for: 'remove' }, env, {
    pod: worker.key,
  });
}
