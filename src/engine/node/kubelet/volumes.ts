/** Waits for a Pod's volumes, and keeps them up to date. Models volumemanager: its 300 ms poll, its back-off, its remounts. */
import type { Change } from '../../client-go/informer.ts';
import type { ClientEvent } from '../../client-go/client.ts';
import { entriesOf, listReason } from '../../client-go/reasons.ts';
import { call, withPod } from './cri-calls.ts';
import { draftOfWorker } from './draft.ts';
import { podEvent } from './events.ts';
import { mustEnd } from './pod-kill.ts';
import { areReferencesSynced, referencesOf, watchReferences } from './references.ts';
import { requestToken, tokenKeyOf, wantedTokensOf, withToken } from './tokens.ts';
import type { Env, KubeletState, PodWorker } from './types.ts';
import { filesOfVolumes, type Unmounted } from './volume-files.ts';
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

const setUpError = ({ volume, why }: Unmounted): string =>
  `MountVolume.SetUp failed for volume "${volume}" : ${why}`;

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
  waiting.step = { at: 'volumes' };
  waiting.mountRetryInUs = RETRY_IN_US;
  armMountPoll(waiting, env);
  const begun = startLookups(withPod(watching, waiting), worker.uid, env);
  return wantedTokensOf(worker.pod).reduce(
    (next, source) => requestToken(next, waiting, source, SETUP_IN_US, env),
    begun,
  );
}

const needsTokens = ({ terminated, mounted, step }: PodWorker): boolean =>
  !terminated && (mounted || step.at === 'volumes');

export function onTokenAnswer(
  state: KubeletState,
  uid: string,
  key: string,
  event: Exclude<ClientEvent, { kind: 'reset' }> | 'lost',
  env: Env,
): KubeletState {
  const worker = state.pods.get(uid);
  if (!worker || !needsTokens(worker)) return state;
  const source = wantedTokensOf(worker.pod).find((one) => tokenKeyOf(one) === key);
  if (source === undefined) return state;
  const response = event !== 'lost' && event.kind === 'answer' ? event.response : undefined;
  if (response !== undefined && response.code < 300) {
    const token = (response.body as { readonly status?: { readonly token?: string } }).status?.token ?? '';
    const next = withPod(state, withToken(worker, source, token, env));
    return remount(next, uid, env);
  }
  const cause = (response?.body as { readonly message?: string } | null | undefined)?.message;
  const message = `MountVolume.SetUp failed for volume "${source.volume}" : failed to fetch token: ${cause}`;
  const told =
    cause && !worker.mounted ? podEvent(state, worker, 'Warning', 'FailedMount', message, env) : state;
  const again = slower(worker);
  return requestToken(withPod(told, again), again, source, worker.mountRetryInUs, env);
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
    wantedTokensOf(worker.pod).some((source) => worker.tokens[tokenKeyOf(source)] === undefined) ||
    !areReferencesSynced(state, worker.pod) ||
    resolved.some((one) => 'needs' in one)
  ) {
    armMountPoll(worker, env);
    return startLookups(state, worker.uid, env);
  }
  const { files, unmounted } = filesOfVolumes(state, worker, env);
  const errors = [
    ...resolved.flatMap((one) => ('error' in one ? [one.error] : [])),
    ...unmounted.map(setUpError),
  ];
  if (errors.length > 0) {
    const told = errors.reduce(
      (next, error) => podEvent(next, worker, 'Warning', 'FailedMount', error, env),
      state,
    );
    const wanted = entriesOf(
      unmounted.length > 0
        ? unmounted.map(({ volume }) => volume)
        : usedVolumes(worker.pod).map(({ name }) => name),
      (name) => ({ name }),
    );
    env.context.explain(
      listReason('mount', `pods/${worker.key}`, wanted, [], {
        untilUs: env.context.nowUs + worker.mountRetryInUs,
        params: { message: errors[0] ?? '' },
      }),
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
  const isImmutableDeleted = change.type === 'delete' && change.object['immutable'] === true;
  let next = state;
  for (const worker of state.pods.values()) {
    if (!worker.mounted || worker.terminated || worker.pod.metadata.namespace !== namespace) continue;
    if (!referencesOf(worker.pod).some((reference) => reference.kind === kind && reference.name === name))
      continue;
    const afterInUs = context.random.between(1, REMOUNT_IN_US);
    context.timer({ name: `remount/${worker.uid}`, afterInUs, data: worker.uid });
    if (isImmutableDeleted)
      next = withPod(next, {
        ...worker,
        deletedImmutables: [...worker.deletedImmutables, `${kind}/${name}`],
      });
  }
  return next;
}

const retryTimerOf = (uid: string, volume: string): string => `remount-retry/${uid}/${volume}`;

function armRetry(uid: string, volume: string, afterInUs: number, { context }: Env): void {
  context.timer({ name: retryTimerOf(uid, volume), afterInUs, data: `${uid}/${volume}`, addedIn: '0.5.0' });
}

/** Reports a failed remount and schedules the next attempt. Each volume has its own backoff. */
function failRemount(state: KubeletState, uid: string, failure: Unmounted, env: Env): KubeletState {
  const worker = state.pods.get(uid) as PodWorker;
  const { volume } = failure;
  const lastInUs = worker.remountBackoffsInUs.get(volume);
  const afterInUs = lastInUs === undefined ? RETRY_IN_US : Math.min(RETRY_MAX_IN_US, lastInUs * 2);
  armRetry(uid, volume, afterInUs, env);
  const next = draftOfWorker(worker);
  next.remountBackoffsInUs = new Map(worker.remountBackoffsInUs).set(volume, afterInUs);
  return podEvent(withPod(state, next), next, 'Warning', 'FailedMount', setUpError(failure), env);
}

/** Ends the backoff of the volumes that work again, and starts it for those that have begun to fail. */
function updateBackoffs(
  state: KubeletState,
  worker: PodWorker,
  unmounted: readonly Unmounted[],
  env: Env,
): KubeletState {
  const { uid, pod, remountBackoffsInUs } = worker;
  if (unmounted.length === 0 && remountBackoffsInUs.size === 0) return state;
  const failing = new Map<string, number>();
  for (const [name, backoffInUs] of remountBackoffsInUs) {
    if (unmounted.some(({ volume }) => volume === name)) failing.set(name, backoffInUs);
    else env.context.cancel(retryTimerOf(uid, name));
  }
  const next = withPod(state, { ...worker, remountBackoffsInUs: failing });
  // Upstream starts no remount for a terminating Pod, and waits for a cache that is still filling.
  if (mustEnd(worker) || !areReferencesSynced(state, pod)) return next;
  for (const { volume } of unmounted) if (!failing.has(volume)) armRetry(uid, volume, 0, env);
  return next;
}

/** A volume's backoff is over. `data` is `POD-UID/VOLUME-NAME`. */
export function retryRemount(state: KubeletState, data: string, env: Env): KubeletState {
  const [uid = '', name] = data.split('/');
  const worker = state.pods.get(uid);
  if (!worker?.mounted || worker.terminated) return state;
  const { unmounted } = filesOfVolumes(state, worker, env);
  const failure = unmounted.find(({ volume }) => volume === name);
  // The Pod's next sync writes the files. Writing them now would change the rest of a released scenario.
  return failure ? failRemount(state, uid, failure, env) : updateBackoffs(state, worker, unmounted, env);
}

/**
 * Writes what is new into mounted volumes, as every sync of a Pod does (ReprocessPod in volume_manager.go). A
 * volume whose source is gone from the API keeps its files, and its containers keep running.
 */
export function remount(state: KubeletState, uid: string, env: Env): KubeletState {
  const worker = state.pods.get(uid);
  if (!worker?.mounted || worker.terminated) return state;
  const { files, unmounted } = filesOfVolumes(state, worker, env);
  const next = updateBackoffs(state, worker, unmounted, env);
  return writeChanges(next, next.pods.get(uid) as PodWorker, files, env);
}

function writeChanges(
  state: KubeletState,
  worker: PodWorker,
  files: PodWorker['files'],
  env: Env,
): KubeletState {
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
