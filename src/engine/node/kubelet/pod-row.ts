/** One Pod in the kubelet's view state. Fields that do not apply are left out, to keep large clusters cheap. */
import { memoizeByIdentity } from '../../../base/collections/memo.ts';
import type { ContainerRow, PodRow, ProbeRow } from '../../../protocol/view-state.ts';
import { containerSpec, isInit, isLongRunning, isReady, isStarted, phaseOf } from './pod-status.ts';
import type { ContainerView, PodWorker, ProbeState } from './types.ts';
import { textOf } from './volume-permissions.ts';
import { ownDirectoryOf } from './volume-plugins.ts';

const SECOND = 1_000_000;
const FILES_PER_VOLUME_MAX = 3;
const FILE_LENGTH_MAX = 200;

function containerText(view: ContainerView): string {
  if (view.live?.state === 'RUNNING') return 'Running';
  if (view.waiting) return view.waiting.reason;
  return view.live?.state === 'EXITED' ? view.live.reason : 'ContainerCreating';
}

const isInitialized = (view: ContainerView): boolean =>
  view.kind === 'sidecar' ? isStarted(view) : isReady(view);

/** `Init:1/2` or `Init:CrashLoopBackOff`; undefined once all init containers are done. */
function initText(worker: PodWorker): string | undefined {
  const init = worker.containers.filter(isInit);
  const current = init.find((view) => !isInitialized(view));
  if (current === undefined) return undefined;
  const text = containerText(current);
  const isProblem = !['Running', 'ContainerCreating', 'PodInitializing'].includes(text);
  return isProblem ? `Init:${text}` : `Init:${init.indexOf(current)}/${init.length}`;
}

function statusText(worker: PodWorker, phase: string): string {
  if (worker.rejected) return worker.rejected.reason;
  if (worker.pod.metadata.deletionTimestamp || worker.deleted) return 'Terminating';
  if (worker.evicted) return worker.evicted.reason;
  const init = phase === 'Pending' ? initText(worker) : undefined;
  if (init !== undefined) return init;
  const stuck = worker.containers.find((view) => view.kind === 'main' && view.live?.state !== 'RUNNING');
  return stuck ? containerText(stuck) : phase;
}

function probeRow(worker: PodWorker, container: string, probe: ProbeState): ProbeRow {
  const { kind, sinceUs, last } = probe;
  const { periodSeconds = 10, failureThreshold = 3 } = containerSpec(worker, container)[`${kind}Probe`] ?? {};
  const isActive = !probe.onHold && (kind === 'readiness' || !worker.value.startsWith('Terminat'));
  return {
    kind,
    sinceUs,
    periodInUs: Math.max(1, periodSeconds) * SECOND,
    failureThreshold,
    last,
    streak: probe.run,
    isSteady: isActive && last === true && probe.result === true && probe.answer?.ok === true,
    ...(probe.failure && { failure: probe.failure }),
  };
}

function containerRow(worker: PodWorker, view: ContainerView): ContainerRow {
  const { name, kind, live, ending, waiting, probes } = view;
  const { step } = worker;
  const row: { -readonly [Field in keyof ContainerRow]: ContainerRow[Field] } = {
    name,
    state: containerText(view),
    restarts: view.restarts,
    backoffUntilUs: view.backoffUntilUs,
  };
  if (kind !== 'main') row.kind = kind;
  if (isReady(view)) row.isReady = true;
  if ((step.at === 'pull' || step.at === 'measure') && step.container === name) row.isPulling = true;
  if (view.backoffUntilUs > 0) row.backoffInUs = view.backoffInUs;
  if (waiting?.message !== undefined) row.message = waiting.message;
  if (live?.state === 'EXITED')
    row.exit = { atUs: live.finishedAtUs, code: live.exitCode, reason: live.reason };
  if (ending) {
    const deadlineUs = ending.sinceUs + ending.graceInSeconds * SECOND;
    row.stopping = { phase: ending.phase, deadlineUs };
  }
  if (view.killedBy) row.killedBy = view.killedBy;
  if (probes.length > 0) row.probes = probes.map((probe) => probeRow(worker, name, probe));
  return row;
}

function configMapFiles(worker: PodWorker): NonNullable<PodRow['files']> {
  return (worker.pod.spec.volumes ?? []).flatMap((volume) => {
    const { name, configMap } = volume;
    if (configMap === undefined) return [];
    const directory = `${ownDirectoryOf(worker.uid, volume)}/`;
    return worker.files
      .filter(([path]) => path.startsWith(directory))
      .slice(0, FILES_PER_VOLUME_MAX)
      .map(
        ([path, text]) =>
          [name, path.slice(directory.length), (textOf(text) ?? '').slice(0, FILE_LENGTH_MAX)] as const,
      );
  });
}

export const podRow = memoizeByIdentity((worker: PodWorker): PodRow => {
  const hasFailed = Boolean(worker.rejected ?? worker.evicted);
  const phase = hasFailed ? 'Failed' : phaseOf(worker, worker.terminated);
  const counted = worker.containers.filter(isLongRunning);
  const row: { -readonly [Field in keyof PodRow]: PodRow[Field] } = {
    key: worker.key,
    uid: worker.uid,
    status: statusText(worker, phase),
    phase,
    worker: worker.value,
    // An evicted Pod is no longer ready, although its containers take a moment to stop.
    ready: `${hasFailed ? 0 : counted.filter(isReady).length}/${counted.length}`,
    containers: worker.containers.map((view) => containerRow(worker, view)),
  };
  const message = (worker.rejected ?? worker.evicted)?.message;
  const files = configMapFiles(worker);
  if (worker.mounted) row.isMounted = true;
  if (worker.sandbox?.state === 'READY') row.ip = worker.sandbox.ip;
  if (message !== undefined) row.message = message;
  if (files.length > 0) row.files = files;
  return row;
});
