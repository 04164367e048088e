/** Finds the events of the trace that an Outcome's arrows stand for. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { memoizeByIdentity } from '../../../base/collections/memo.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { counted, type Evidence, observed, observedAll } from '../../../protocol/evidence.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { HopEvent, PhaseEvent, TraceEvent } from '../../../protocol/trace.ts';
import { isApiRequest, isWatchEvent, nearestCause, type Write } from '../../cluster-model/objects/writes.ts';
import { nodeNameOfPart } from '../../narration/captions/caption-names.ts';
import { lacksRuntimeAt } from '../../story/poses/runtime-outage.ts';
import type { Cause } from './cause.ts';
import { isDeletion, nodeOf, type Result, uidOf } from './result.ts';

/** A message, or a phase of a kubelet's Pod worker for work that sends none. */
export type Message = HopEvent | PhaseEvent;

const MOUNTING = 'SyncPod.MountingVolumes';
/** Calls and phases, from the most telling to the least. A start may not get as far as its container. */
const STARTS = ['StartContainer', 'CreateContainer', 'PullImage', 'RunPodSandbox', MOUNTING];
const STOPS = ['StopContainer', 'StopPodSandbox', 'TerminatingPod.StoppingContainers', 'TerminatedPod'];
const ATTEMPTS: Readonly<Record<Cause['name'], readonly string[]>> = {
  pull: ['PullImage'],
  create: ['CreateContainer', 'SyncPod.StartingContainers'],
  mount: [MOUNTING],
  probe: ['Probe'],
  unready: ['Probe'],
  restart: ['StartContainer'],
  standIn: ['StartContainer'],
};

const isMessage = (event: TraceEvent): event is Message =>
  event.kind === 'hop' ? event.role !== 'answer' : event.kind === 'phase' && event.chart === 'pod-worker';

const messagesByKey = memoizeByIdentity(({ cluster: { trace, us }, writes }: Result) =>
  groupBy(trace.eventsBetween(writes[0].request.atUs - 1, us).filter(isMessage), ({ kind, subject }) =>
    kind === 'phase' ? `pods/${subject}` : subject,
  ),
);

/** The node of the kubelet or kube-proxy that takes part. */
export const nodeOfMessage = (message: Message): string =>
  nodeNameOfPart(
    message.kind === 'phase' ? message.part : message.role === 'event' ? message.to : message.from,
  );

/** A request that has written several records is cited for each, so that "×3" cites three. */
export function evidenceOfMessages(messages: readonly Message[]): Evidence | undefined {
  const isShared = new Set(messages).size < messages.length;
  return isShared ? counted(messages.map((one) => ({ evidence: observed(one) }))) : observedAll(messages);
}

/** The first write that a story shows of an EndpointSlice stands for its creation, which was an earlier request. */
export function requestOf({ key, before, event, request }: Write, result: Result): HopEvent {
  if (before || event.verb === 'ADDED') return request;
  const { trace } = result.cluster;
  const creation = trace
    .eventsBetween(result.writes[0].request.atUs, event.atUs)
    .findLast((one) => one.kind === 'object' && one.key === key && one.verb === 'ADDED');
  return ((creation && nearestCause(trace, creation, isApiRequest)) as HopEvent | undefined) ?? request;
}

/** Messages name an object only by its key, so its own are those before another object takes that key. */
function messagesAbout(record: KeyedObject, result: Result): readonly Message[] {
  const creations = result.writes.filter(({ key, before }) => key === record.key && !before);
  const index = creations.findIndex((one) => uidOf(one) === uidOf(record));
  const [fromUs = 0, untilUs = Infinity] = [creations[index], creations[index + 1]].map(
    (one) => one && requestOf(one, result).atUs,
  );
  return (messagesByKey(result).get(record.key) ?? []).filter(({ atUs }) => atUs >= fromUs && atUs < untilUs);
}

const messagesAfter = (write: Write, result: Result): readonly Message[] => {
  const { atUs } = requestOf(write, result);
  return (messagesByKey(result).get(write.key) ?? []).filter((one) => one.atUs >= atUs);
};

/** The first watch event that each receiver gets for each of these writes. */
export const watchEventsOf = (
  writes: readonly Write[],
  isReceiver: (part: PartId) => boolean,
  result: Result,
): readonly HopEvent[] => [
  ...new Set(
    writes.flatMap((write) => {
      const events = messagesAfter(write, result)
        .filter(isWatchEvent)
        .filter(({ to, verb }) => isReceiver(to) && (write.before !== undefined || verb !== 'DELETED'));
      return [...groupBy(events, ({ to }) => to).values()].flatMap(([first]) => first ?? []);
    }),
  ),
];

/** The kubelet's calls or phases of the first of these names that occurs. */
function workNamed(names: readonly string[], pod: KeyedObject, all: readonly Message[]): readonly Message[] {
  const kubelet = `kubelet/${nodeOf(pod)}`;
  const own = all.filter((one) => (one.kind === 'phase' ? one.part : one.from) === kubelet);
  const byName = groupBy(own, (one) => (one.kind === 'phase' ? one.to : one.verb));
  return names.map((name) => byName.get(name)).find(Boolean) ?? [];
}

/** How the kubelets have started or stopped the Pods of these writes. */
export function workEventsOf(writes: readonly Write[], result: Result): readonly Message[] {
  const events = writes.flatMap((write) => {
    if (!isDeletion(write)) return workNamed(STARTS, write, messagesAbout(write, result))[0] ?? [];
    // After a forced deletion, the kubelet may stop a Pod whose name has been taken over.
    const first = result.writes.find((one) => uidOf(one) === uidOf(write) && isDeletion(one)) ?? write;
    const { trace, us } = result.cluster;
    // The kubelet tries, but its calls fail.
    if ([first.event.atUs, us].every((atUs) => lacksRuntimeAt(trace, atUs, nodeOf(write)))) return [];
    return workNamed(STOPS, write, messagesAfter(first, result))[0] ?? [];
  });
  return [...new Set(events)];
}

/** The kubelet's attempts at what a Pod is stuck on. A container's first start is no restart. */
export function attemptsOf(pod: KeyedObject, { name }: Cause, result: Result): readonly Message[] {
  const all = workNamed(ATTEMPTS[name], pod, messagesAbout(pod, result));
  return name === 'restart' ? all.slice(-1) : all;
}

/** The answers to the pulls of the image that a Pod waits for, and what the latest says. */
export function registryAnswerOf(
  pod: KeyedObject,
  cause: Cause,
  result: Result,
): Readonly<{ hops: readonly HopEvent[]; text: string }> {
  const { cluster, t } = result;
  const hops = attemptsOf(pod, cause, result)
    .filter((call) => call.kind === 'hop' && call.label.endsWith(`/${cause.registry?.container}`))
    .flatMap(({ id }) => cluster.trace.answerOf(id) ?? [])
    .filter(({ atUs }) => atUs <= cluster.us);
  const isMissing = hops.at(-1)?.failure === 'missing-image';
  return { hops, text: t(isMissing ? 'stage.missing' : 'replay.outcome.notPulled') };
}
