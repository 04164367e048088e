/** Tells a container that keeps failing from one that exited once for a good reason. */
import { restartsAfter } from '../../../kube/pods/pod-status.ts';
import type { ContainerStateTerminated as Exit } from '../../../kube/types/pod.ts';
import { lastSeenOf, secondsSince } from '../../objects.ts';
import { isMirrorPod } from '../../pod-source.ts';
import { type ContainerCase, containerEvent, programOf } from './container-case.ts';

/** After this long, the kubelet forgets a container's crashes too. */
const STABLE_IN_SECONDS = 600;

/** SIGKILL or SIGTERM, or a clean exit in response. */
const mayBeRequested = ({ exitCode, reason }: Exit) =>
  [0, 137, 143].includes(exitCode) && reason !== 'OOMKilled';

const lastedInSeconds = ({ pod }: ContainerCase, { startedAt, finishedAt }: Exit) =>
  Math.max(0, secondsSince(startedAt, pod.snapshot) - secondsSince(finishedAt, pod.snapshot));

/** The probe for which the kubelet ended the container, if it did. */
export function killingProbeOf(container: ContainerCase, exit: Exit): 'liveness' | 'startup' | undefined {
  if (!mayBeRequested(exit)) return undefined;
  return (['liveness', 'startup'] as const).find((kind) =>
    containerEvent(container, 'Killing', `failed ${kind} probe`),
  );
}

export const exitCountOf = ({ status }: ContainerCase): number =>
  (status.restartCount ?? 0) + (status.state?.running ? 0 : 1);

/** Someone stopped the container once, or changed its image. */
function isOneOff(container: ContainerCase, exit: Exit): boolean {
  const { pod, spec } = container;
  if (!mayBeRequested(exit) || killingProbeOf(container, exit) !== undefined) return false;
  if (containerEvent(container, 'Killing', 'definition changed')) return true;
  if (exitCountOf(container) >= 2 || pod.object.status?.phase === 'Failed') return false;
  // A server that is asked to stop exits with 0 too, so a single clean exit is suspect only if it came early.
  const isScript = programOf(spec)[0] !== 'image' && !isMirrorPod(pod.object);
  return exit.exitCode !== 0 || lastedInSeconds(container, exit) > (isScript ? 60 : 3);
}

/** A probe that ended an earlier run says nothing about a run that has completed. */
function wasStoppedByProbe(container: ContainerCase, exit: Exit): boolean {
  const { snapshot } = container.pod;
  const killing = containerEvent(container, 'Killing', ' probe');
  return (
    killing !== undefined &&
    secondsSince(lastSeenOf(killing), snapshot) < secondsSince(exit.startedAt, snapshot)
  );
}

function isFailure(container: ContainerCase, exit: Exit): boolean {
  const { pod, spec, isInit } = container;
  // "Unknown" is what a reboot of the node leaves behind.
  if (exit.reason?.includes('Unknown')) return false;
  const isFinished = exit.exitCode === 0 && (isInit || !restartsAfter(spec, pod.object.spec, 0));
  if (isFinished && !wasStoppedByProbe(container, exit)) return false;
  return !isOneOff(container, exit);
}

const RECURRING_RESTARTS_MIN = 5;
/** Rarer restarts may each have had their own reason, such as an upgrade of the node. */
const RECURRING_INTERVAL_MAX_IN_SECONDS = 2 * 3600;

/**
 * How long a container with a history of restarts must run to count as recovered: three of its average intervals.
 * A real cluster is seen only once, probably between two exits. A simulation shows the next exit when it comes.
 */
function recurrenceInSeconds({ pod: { object, snapshot }, status }: ContainerCase, exit: Exit): number {
  const { restartCount = 0, state } = status;
  if (!snapshot.cluster?.isReal || restartCount < RECURRING_RESTARTS_MIN) return 0;
  const ageInSeconds = secondsSince(object.status?.startTime ?? object.metadata.creationTimestamp, snapshot);
  const intervalInSeconds = (ageInSeconds - secondsSince(state?.running?.startedAt, snapshot)) / restartCount;
  const isRecurring = exit.reason === 'OOMKilled' || intervalInSeconds < RECURRING_INTERVAL_MAX_IN_SECONDS;
  return isRecurring ? 3 * intervalInSeconds : 0;
}

/** The exit that the container has not recovered from. */
export function unrecoveredExit(container: ContainerCase): Exit | undefined {
  const { state = {}, lastState } = container.status;
  const exit = state.terminated ?? lastState?.terminated;
  if (exit === undefined || !isFailure(container, exit) || /Image|Config/.test(state.waiting?.reason ?? ''))
    return undefined;
  if (state.running === undefined) return exit;
  // A run that outlasts the previous one counts as a recovery.
  const limitInSeconds = Math.max(
    Math.min(STABLE_IN_SECONDS, lastedInSeconds(container, exit) + 15),
    recurrenceInSeconds(container, exit),
  );
  return secondsSince(state.running.startedAt, container.pod.snapshot) < limitInSeconds ? exit : undefined;
}
