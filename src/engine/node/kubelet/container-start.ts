/** Which container is to be started next, and what it is started with. Models kuberuntime_manager.go computePodActions and doBackOff. */
import type { Container, Pod } from '../../../kube/types/pod.ts';
import { formatDurationUs } from '../../../base/go/duration.ts';
import type { CriContainerSpec, CriImage } from '../../wires/cri.ts';
import { criResourcesOf } from './cgroups.ts';
import { withContainerView, withPod } from './cri-calls.ts';
import { variablesOf } from './environment.ts';
import { podEvent } from './events.ts';
import { expandVariables } from './handlers.ts';
import { kwokContainerMode } from './kwok.ts';
import { containerSpec, isInit, isInitialized, restartsAfter } from './pod-status.ts';
import { resizeNeedsRestart } from './resize.ts';
import { measuredPathsOf } from './storage-limits.ts';
import { criSecurityOf } from './security-context.ts';
import type { ContainerView, Env, KubeletState, PodWorker } from './types.ts';
import { mountsOf } from './volume-files.ts';
import { writableVolumesOf } from './volume-permissions.ts';

const BACKOFF_IN_US = 10_000_000;
const BACKOFF_MAX_IN_US = 300_000_000;
const RESYNC_IN_US = 60_000_000;

function mayRestart(worker: PodWorker, view: ContainerView): boolean {
  if (view.live === null || view.live.state === 'CREATED' || view.isReplaced) return true;
  if (view.live.state === 'RUNNING') return false;
  return restartsAfter(worker, view, view.live.exitCode);
}

/** Why a running container has to make room for another attempt, if it has. */
export function reasonToReplace(
  worker: PodWorker,
  view: ContainerView,
): { readonly why: string; readonly restart: boolean; readonly graceInSeconds: number } | null {
  if (view.live?.state !== 'RUNNING' || view.ending || view.kind === 'init') return null;
  const { image = '', livenessProbe, startupProbe } = containerSpec(worker, view.name);
  const podGrace = worker.pod.spec.terminationGracePeriodSeconds ?? 30;
  const failed = (kind: string) => view.probes.some((probe) => probe.kind === kind && probe.result === false);
  if (view.image !== '' && view.image !== image)
    return { why: `Container ${view.name} definition changed`, restart: true, graceInSeconds: podGrace };
  if (resizeNeedsRestart(worker, view))
    return { why: `Container ${view.name} resize requires restart`, restart: true, graceInSeconds: podGrace };
  const restart = restartsAfter(worker, view, 137);
  if (failed('liveness'))
    return {
      why: `Container ${view.name} failed liveness probe`,
      restart,
      graceInSeconds: livenessProbe?.terminationGracePeriodSeconds ?? podGrace,
    };
  if (!failed('startup')) return null;
  return {
    why: `Container ${view.name} failed startup probe`,
    restart,
    graceInSeconds: startupProbe?.terminationGracePeriodSeconds ?? podGrace,
  };
}

/** The next container that the sync has to start, or undefined. Init containers go one by one, and before all others. */
export function nextContainer(worker: PodWorker): ContainerView | undefined {
  const untried = (view: ContainerView) => !worker.tried.includes(view.name) && mayRestart(worker, view);
  // An ephemeral container also starts while an init container is stuck, so that it can be debugged.
  const ephemeral = worker.containers.find((view) => view.kind === 'ephemeral' && untried(view));
  if (ephemeral) return ephemeral;
  for (const view of worker.containers) {
    if (!isInit(view)) continue;
    if (view.kind === 'sidecar' && view.live?.state === 'EXITED' && untried(view)) return view;
    if (!isInitialized(view)) return untried(view) ? view : undefined;
  }
  return worker.containers.find((view) => view.kind === 'main' && untried(view));
}

/** Whether anything is or may still be run in this Pod: if so it needs a sandbox. */
export function needsSandbox(worker: PodWorker): boolean {
  return worker.containers.some((view) => view.kind === 'main' && mayRestart(worker, view));
}

function podName(worker: PodWorker): string {
  const { name, namespace } = worker.pod.metadata;
  return `${name}_${namespace}(${worker.uid})`;
}

const isLongAgo = (view: ContainerView) => view.exitedAtUs - view.backoffSetUs > 2 * BACKOFF_MAX_IN_US;

/**
 * Restarts wait: none the first time, then 10 s, 20 s, … five minutes after the end of the attempt before. A worker whose state is null may start the
 * container now; the back-off for the next time is set. Models doBackOff and client-go's flowcontrol.Backoff.
 */
export function backOff(
  state: KubeletState,
  worker: PodWorker,
  view: ContainerView,
  env: Env,
): { readonly state: KubeletState; readonly isWaiting: boolean } {
  const { nowUs, random } = env.context;
  if (view.exitedAtUs === 0) return { state, isWaiting: false };
  const isKnown = view.backoffInUs > 0 && !isLongAgo(view);
  const untilUs = view.exitedAtUs + view.backoffInUs;
  if (!isKnown || nowUs >= untilUs) {
    const backoffInUs = isKnown ? Math.min(BACKOFF_MAX_IN_US, view.backoffInUs * 2) : BACKOFF_IN_US;
    const change = { backoffInUs, backoffSetUs: nowUs, backoffUntilUs: 0 };
    return { state: withPod(state, withContainerView(worker, view.name, change)), isWaiting: false };
  }
  const text = formatDurationUs(view.backoffInUs);
  const told = podEvent(
    state,
    worker,
    'Warning',
    'BackOff',
    `Back-off restarting failed container ${view.name} in pod ${podName(worker)}`,
    env,
    view.name,
  );
  const message = `back-off ${text} restarting failed container=${view.name} pod=${podName(worker)}`;
  // The worker looks in again up to half as late, and at least every 60 to 90 s: each time with another Event.
  const later = Math.round(Math.min(untilUs - nowUs, RESYNC_IN_US) * (1 + 0.5 * random.next()));
  const retryInUs = worker.retryInUs === 0 ? later : Math.min(worker.retryInUs, later);
  const waiting = { reason: 'CrashLoopBackOff', message };
  const now = withContainerView(worker, view.name, { waiting, backoffUntilUs: untilUs });
  return { state: withPod(told, { ...now, retryInUs }), isWaiting: true };
}

/** A terminal never reports the end of input, even without `stdin`. */
function inputOf({ stdin, tty }: Container): Pick<CriContainerSpec, 'stdin' | 'tty'> {
  if (tty) return { stdin: true, tty };
  return stdin ? { stdin } : {};
}

/** What the runtime is asked to create, or what is missing for it: a CreateContainerConfigError. */
export function criSpec(
  state: KubeletState,
  worker: PodWorker,
  view: ContainerView,
  image: CriImage | null,
  env: Env,
): CriContainerSpec | { readonly error: string } {
  const spec = containerSpec(worker, view.name);
  const variables = variablesOf(state, worker, view.name, env);
  if ('error' in variables) return variables;
  const security = env.config.isPlayed ? {} : criSecurityOf(worker.pod, spec, image?.user);
  if ('error' in security) return security;
  const volumes = writableVolumesOf(worker, env);
  const byName = new Map(variables.env);
  const expanded = (words: readonly string[] = []) => words.map((word) => expandVariables(word, byName));
  const mounted = mountsOf(worker, spec, byName, env);
  if ('error' in mounted) return mounted;
  const { mounts, files } = mounted;
  return {
    name: view.name,
    image: spec.image ?? '',
    command: expanded(spec.command),
    args: expanded(spec.args),
    env: variables.env,
    attempt: view.live === null ? 0 : view.restarts + 1,
    ...criResourcesOf(worker.pod, spec),
    ...measuredPathsOf(worker),
    mounts,
    files,
    ...security,
    ...(volumes.length > 0 && { volumes }),
    ...inputOf(spec),
    ...(isTask(worker.pod, view, spec) && { isTask: true }),
    ...(env.config.isPlayed ? { pretends: kwokContainerMode(worker.pod, view) } : {}),
    ...(spec.workingDir ? { workingDir: spec.workingDir } : {}),
    ...(spec.terminationMessagePolicy === 'FallbackToLogsOnError' ? { logIsTerminationMessage: true } : {}),
    ...(spec.terminationMessagePath ? { terminationMessagePath: spec.terminationMessagePath } : {}),
  };
}

/** An init container, or a container that is not restarted and shows no sign of being a server. */
function isTask({ metadata, spec: pod }: Pod, { kind }: ContainerView, container: Container): boolean {
  if (kind !== 'main' || (pod.restartPolicy ?? 'Always') === 'Always') return kind === 'init';
  if (container.stdin || container.ports?.length || container.readinessProbe) return false;
  const isJob = metadata.ownerReferences?.some((owner) => owner.kind === 'Job') === true;
  return isJob || Boolean(container.command ?? container.args ?? metadata.annotations?.['helm.sh/hook']);
}
