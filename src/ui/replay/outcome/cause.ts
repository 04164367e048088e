/** What a kubelet fails at, by a Pod's status and Events. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { STAND_IN_LOG_PREFIX } from '../../../kube/support/stand-ins.ts';
import { isPodTerminal } from '../../../kube/pods/pod-status.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { containersOf, newRestartsOf, type Result } from './result.ts';

export interface Cause {
  readonly name: 'pull' | 'create' | 'mount' | 'probe' | 'unready' | 'restart' | 'standIn';
  /** What has become of the container. */
  readonly finding: string;
  /** What the kubelet says about this cause. */
  readonly message?: string | undefined;
  /** The container that runs a stand-in for its program. */
  readonly standIn?: Readonly<{ container: string; image: string }>;
  /** The image that the registry does not deliver, and its answer. */
  readonly registry?: Readonly<{ image: string; answer: string }>;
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
    const isMissing = events.some(({ message = '' }) => /^Failed to pull.*: not found/.test(message));
    const answer = t(isMissing ? 'stage.missing' : 'replay.outcome.notPulled');
    return {
      name: 'pull',
      finding,
      message: pulled.state?.waiting?.message,
      registry: { image: pulled.image ?? '', answer },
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

/** A readiness probe fails while a container is down, but never restarts it. */
function restartCauseOf(
  { state, lastState }: Status,
  messages: readonly string[],
  { t }: Result,
): Cause | undefined {
  const message = messages.findLast((one) => /^(?:Liveness|Startup) probe failed/.test(one));
  const probe = `${message?.split(' ')[0]?.toLowerCase()}Probe`;
  if (message) return { name: 'probe', finding: t('replay.outcome.probeFails', { probe }), message };
  const exitCode = (state?.terminated ?? lastState?.terminated)?.exitCode;
  return exitCode === undefined ? undefined : { name: 'restart', finding: t('stage.exit', { exitCode }) };
}

/** The readiness probe runs only after the startup probe has succeeded. */
function probeCauseOf(pod: Pod, held: Status, messages: readonly string[], { t }: Result): Cause | undefined {
  const kind = held.started === false ? 'startup' : 'readiness';
  const probe = `${kind}Probe` as const;
  if (!containerOf(pod, held)?.[probe]) return undefined;
  const message = messages.findLast((one) => one.toLowerCase().startsWith(`${kind} probe `));
  const finding = t(`replay.outcome.${message ? 'probeFails' : 'probeDue'}`, { probe });
  return {
    name: 'unready',
    finding,
    message: message ?? t('replay.outcome.unprobed', { probe, container: held.name }),
  };
}

/** A stand-in does none of the work that its Pod waits for. Its log says what it is, or the command has warned of it. */
function standInCauseOf(
  pod: Pod,
  held: Status,
  { cluster: { trace, us }, command, t }: Result,
): Cause | undefined {
  const [{ metadata }, container] = [pod, held.name];
  const { image = '' } = containerOf(pod, held) ?? {};
  const logs = trace.logsOf(`pods/${metadata.namespace}/${metadata.name}/${container}`, us).slice(0, 2);
  const isStandIn =
    logs.some(({ text }) => text.startsWith(STAND_IN_LOG_PREFIX)) ||
    command?.output.some(({ text }) => text.includes(`Warning: ${image} is not simulated`));
  return isStandIn
    ? { name: 'standIn', finding: t('replay.outcome.standIn'), standIn: { container, image } }
    : undefined;
}

/** Only the container that holds the Pod now counts, and only the Events about it. */
function runCauseOf(entry: KeyedObject, events: readonly EventFields[], result: Result): Cause | undefined {
  const [pod, hasRestarted] = [entry.object as Pod, newRestartsOf(entry, result) > 0];
  const all = containersOf(pod).toSorted((a, b) => Number(a.ready) - Number(b.ready));
  const restarted = all.find(
    ({ restartCount = 0, state }) => restartCount > 0 && (hasRestarted || state?.waiting),
  );
  const held = restarted ?? all.find(({ ready, state }) => !ready && state?.running);
  if (held === undefined) return undefined;
  const messages = events.flatMap(({ involvedObject, message = '' }) =>
    involvedObject?.fieldPath?.endsWith(`{${held.name}}`) ? message : [],
  );
  const cause = restarted
    ? restartCauseOf(held, messages, result)
    : probeCauseOf(pod, held, messages, result);
  // A stand-in explains a probe that has failed, or an init container that never ends.
  const isWorkMissing = cause ? messages.includes(cause.message ?? '') : pod.status?.phase === 'Pending';
  return (isWorkMissing && standInCauseOf(pod, held, result)) || cause;
}

export function causeOf(entry: KeyedObject, result: Result): Cause | undefined {
  const pod = entry.object as Pod;
  if (pod.metadata.deletionTimestamp || isPodTerminal(pod)) return undefined;
  const events = eventsOf(pod, result.cluster);
  return startCauseOf(pod, events, result) ?? runCauseOf(entry, events, result);
}
