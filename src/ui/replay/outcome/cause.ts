/** What a kubelet fails at, by a Pod's status and Events. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { STAND_IN_LOG_PREFIX } from '../../../kube/support/stand-ins.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { containersOf, type Result } from './result.ts';

export interface Cause {
  readonly name: 'pull' | 'create' | 'mount' | 'probe' | 'restart' | 'standIn';
  /** What has become of the container. */
  readonly finding: string;
  /** The container that runs a stand-in for its program. */
  readonly standIn?: Readonly<{ container: string; image: string }>;
  /** The image that the registry does not deliver, and its answer. */
  readonly registry?: Readonly<{ image: string; answer: string }>;
}

interface EventFields {
  readonly type?: string;
  readonly reason?: string;
  readonly message?: string;
  readonly involvedObject?: { readonly uid?: string };
}

export const eventsOf = ({ metadata }: KubeObject, cluster: Snapshot): readonly EventFields[] =>
  cluster.index
    .list<KubeObject & EventFields>('events')
    .flatMap(({ object }) => (object.involvedObject?.uid === metadata.uid ? [object] : []));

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
    return { name: 'pull', finding, registry: { image: pulled.image ?? '', answer } };
  }
  if (waitingFor(/^CreateContainer/)) return { name: 'create', finding };
  const isUnmounted = pod.status?.phase === 'Pending' && events.at(-1)?.reason === 'FailedMount';
  return isUnmounted ? { name: 'mount', finding } : undefined;
}

function runCauseOf(pod: Pod, events: readonly EventFields[], { t }: Result): Cause | undefined {
  const restarted = containersOf(pod).find(({ restartCount = 0 }) => restartCount > 0);
  // A readiness probe fails while a container is down, but never restarts it.
  const pattern = restarted
    ? /^(?:Liveness|Startup)(?= probe failed)/
    : /^(?:Readiness|Startup)(?= probe failed)/;
  const probe = events.flatMap(({ message = '' }) => pattern.exec(message)?.[0] ?? []).at(-1);
  if (probe)
    return {
      name: 'probe',
      finding: t('replay.outcome.probeFails', { probe: `${probe.toLowerCase()}Probe` }),
    };
  const exitCode = (restarted?.state?.terminated ?? restarted?.lastState?.terminated)?.exitCode;
  return exitCode === undefined ? undefined : { name: 'restart', finding: t('stage.exit', { exitCode }) };
}

/** A stand-in does none of the work that its Pod waits for. Its log says what it is, or the command has warned of it. */
function standInCauseOf(pod: Pod, { cluster: { trace, us }, command, t }: Result): Cause | undefined {
  const { metadata, spec } = pod;
  const held = containersOf(pod).find(({ ready, restartCount = 0 }) => !ready || restartCount > 0);
  if (!held?.state?.running && !held?.restartCount) return undefined;
  const container = held.name;
  const { image = '' } =
    [...(spec.initContainers ?? []), ...spec.containers].find(({ name }) => name === container) ?? {};
  const logs = trace.logsOf(`pods/${metadata.namespace}/${metadata.name}/${container}`, us).slice(0, 2);
  const isStandIn =
    logs.some(({ text }) => text.startsWith(STAND_IN_LOG_PREFIX)) ||
    command?.output.some(({ text }) => text.includes(`Warning: ${image} is not simulated`));
  return isStandIn
    ? { name: 'standIn', finding: t('replay.outcome.standIn'), standIn: { container, image } }
    : undefined;
}

export function causeOf(pod: Pod, result: Result): Cause | undefined {
  if (pod.metadata.deletionTimestamp) return undefined;
  const events = eventsOf(pod, result.cluster);
  const cause = startCauseOf(pod, events, result) ?? runCauseOf(pod, events, result);
  const isInitializing = pod.status?.phase === 'Pending' && cause === undefined;
  return ((isInitializing || cause?.name === 'probe') && standInCauseOf(pod, result)) || cause;
}
