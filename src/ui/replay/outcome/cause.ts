/** What a kubelet fails at, by a Pod's status and Events, and by its own state. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { isPodTerminal } from '../../../kube/pods/pod-status.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { ProbeFailure } from '../../../protocol/view-state.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { isStandInAt } from '../../cluster-model/pods/stand-ins.ts';
import { containersAt } from '../../story/motions/probe.ts';
import { type CrashLoop, crashLoopOf } from '../../story/writes/crash-loop.ts';
import { containersOf, newRestartsOf, type Result } from './result.ts';

export interface Cause {
  readonly name: 'pull' | 'create' | 'mount' | 'probe' | 'unready' | 'restart' | 'standIn';
  /** What has become of the container. */
  readonly finding: string;
  /** What the kubelet says about this cause. */
  readonly message?: string | undefined;
  readonly hasProbeFailed?: boolean;
  readonly loop?: CrashLoop;
  /** The container that runs a stand-in for its program. */
  readonly standIn?: Readonly<{ container: string; image: string }>;
  /** The image that the registry does not deliver. */
  readonly registry?: Readonly<{ container: string; image: string }>;
}

interface EventFields {
  readonly type?: string;
  readonly reason?: string;
  readonly message?: string;
  readonly involvedObject?: { readonly uid?: string; readonly fieldPath?: string };
}

export const allEventsOf = ({ metadata }: KubeObject, cluster: Snapshot): readonly EventFields[] =>
  cluster.index
    .list<KubeObject & EventFields>('events')
    .flatMap(({ object }) => (object.involvedObject?.uid === metadata.uid ? [object] : []));

/** Without the model's notes about itself, which are never why an object is stuck. */
export const eventsOf = (object: KubeObject, cluster: Snapshot): readonly EventFields[] =>
  allEventsOf(object, cluster).filter(
    ({ reason }) => reason !== 'NotSimulated' && reason !== 'SimulationLimit',
  );

function startCauseOf(pod: Pod, events: readonly EventFields[], { t }: Result): Cause | undefined {
  const waitingFor = (reason: RegExp) =>
    containersOf(pod).find(({ state }) => reason.test(state?.waiting?.reason ?? ''));
  const [pulled, finding] = [
    waitingFor(/^(?:ErrImagePull|ImagePullBackOff)$/),
    t('replay.outcome.notCreated'),
  ];
  if (pulled) {
    return {
      name: 'pull',
      finding,
      message: pulled.state?.waiting?.message,
      registry: { container: pulled.name, image: pulled.image ?? '' },
    };
  }
  const created = waitingFor(/^CreateContainer/);
  if (created) return { name: 'create', finding, message: created.state?.waiting?.message };
  const isUnmounted = pod.status?.phase === 'Pending' && events.at(-1)?.reason === 'FailedMount';
  return isUnmounted ? { name: 'mount', finding } : undefined;
}

type Status = ReturnType<typeof containersOf>[number];

const containerOf = ({ spec }: Pod, { name }: Status) =>
  [...(spec.initContainers ?? []), ...spec.containers].find((one) => one.name === name);

const failedProbeOf = ({ probe, message }: ProbeFailure, { t }: Result): Omit<Cause, 'name'> => ({
  finding: t('replay.outcome.probeFails', { probe: `${probe}Probe` }),
  message,
  hasProbeFailed: true,
});

function restartCauseOf(
  { state, lastState }: Status,
  killedBy: ProbeFailure | undefined,
  result: Result,
): Cause | undefined {
  if (killedBy) return { name: 'probe', ...failedProbeOf(killedBy, result) };
  const exitCode = (state?.terminated ?? lastState?.terminated)?.exitCode;
  return exitCode === undefined
    ? undefined
    : { name: 'restart', finding: result.t('stage.exit', { exitCode }) };
}

/** The readiness probe runs only after the startup probe has succeeded. */
const awaitedProbeOf = ({ started }: Status) => (started === false ? 'startup' : 'readiness');

function probeCauseOf(
  pod: Pod,
  held: Status,
  failure: ProbeFailure | undefined,
  result: Result,
): Cause | undefined {
  const probe = `${awaitedProbeOf(held)}Probe` as const;
  if (!containerOf(pod, held)?.[probe]) return undefined;
  if (failure) return { name: 'unready', ...failedProbeOf(failure, result) };
  return {
    name: 'unready',
    finding: result.t('replay.outcome.probeDue', { probe }),
    message: result.t('replay.outcome.unprobed', { probe, container: held.name }),
  };
}

/** A stand-in does none of the work that its Pod waits for. */
function standInCauseOf(pod: Pod, held: Status, us: number, { cluster, t }: Result): Cause | undefined {
  const { image = '' } = containerOf(pod, held) ?? {};
  return isStandInAt(cluster.trace, us, pod, held.name)
    ? { name: 'standIn', finding: t('replay.outcome.standIn'), standIn: { container: held.name, image } }
    : undefined;
}

/** Only the container that holds the Pod now counts. */
function runCauseOf(entry: KeyedObject, result: Result): Cause | undefined {
  const [pod, hasRestarted] = [entry.object as Pod, newRestartsOf(entry, result) > 0];
  const all = containersOf(pod).toSorted((a, b) => Number(a.ready) - Number(b.ready));
  const restarted = all.find(
    ({ restartCount = 0, state }) => restartCount > 0 && (hasRestarted || state?.waiting),
  );
  const held = restarted ?? all.find(({ ready, state }) => !ready && state?.running);
  if (held === undefined) return undefined;
  const { trace, us } = result.cluster;
  const row = containersAt(trace, pod, us).find(({ name }) => name === held.name);
  const failure = restarted
    ? row?.killedBy
    : row?.probes?.find(({ kind }) => kind === awaitedProbeOf(held))?.failure;
  const cause = restarted ? restartCauseOf(held, failure, result) : probeCauseOf(pod, held, failure, result);
  // A stand-in explains a probe that has failed, or an init container that never ends.
  const isWorkMissing = cause ? failure !== undefined : pod.status?.phase === 'Pending';
  // By the instant of a fatal failure, the container may already have been stopped.
  return (isWorkMissing && standInCauseOf(pod, held, failure ? failure.atUs - 1 : us, result)) || cause;
}

export function causeOf(entry: KeyedObject, result: Result): Cause | undefined {
  const pod = entry.object as Pod;
  if (pod.metadata.deletionTimestamp || isPodTerminal(pod)) return undefined;
  const events = eventsOf(pod, result.cluster);
  const cause = startCauseOf(pod, events, result) ?? runCauseOf(entry, result);
  const loop = cause?.name === 'restart' && crashLoopOf(result.cluster.trace, pod, result.cluster.us);
  return loop ? { ...cause, loop } : cause;
}
