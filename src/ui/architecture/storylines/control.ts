/** The storyline of the control plane: a Pod is created. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { appOf, isSystemObject } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { evidenceAt } from '../../trace/evidence-at.ts';
import { fact } from '../../../protocol/cited-text.ts';
import { etcdCallOf, triggerOf } from '../../cluster-model/objects/write-messages.ts';
import { observedAll, stored } from '../../../protocol/evidence.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { subresourceOfLabel } from '../../trace/hop-path.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { cardOfPart, isWrite, lastHop, lastSegmentOf, nextHop } from '../../trace/hop-search.ts';
import { type StorylineReader, stepOf } from './step.ts';

/** A command that is older than this did not cause the Pod. */
const COMMAND_AGE_MAX_IN_SECONDS = 5;
const WRITES_MAX = 5_000;

interface Owned {
  readonly key: string;
  readonly object: KubeObject;
  readonly atUs: number;
}

const controllerOf = ({ metadata }: KubeObject) => metadata.ownerReferences?.find((one) => one.controller);

/** A static Pod's kubelet starts it first, and only then reports it to the API. */
const isMirror = ({ metadata }: KubeObject) =>
  metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined;

/** A CronJob's Pods would soon replace every other, so they are the last choice. */
function latestPod(trace: TraceWindow, us: number): Owned | undefined {
  const end = countUpTo(trace.objectWrites, us, ({ atUs }) => atUs);
  const created = trace.objectWrites
    .slice(Math.max(0, end - WRITES_MAX), end)
    .filter((write) => write.key.startsWith('pods/') && trace.objectHistory(write.key)[0] === write)
    .map(({ key, object, atUs }) => ({ key, atUs, object: object as KubeObject }))
    .filter(({ object, atUs }) => object !== null && atUs >= trace.startUs && !isSystemObject(object))
    .filter(({ object }) => !isMirror(object));
  const existing = created.filter(({ key }) => trace.objectAt(key, us) !== undefined);
  return existing.findLast(({ object }) => controllerOf(object)?.kind !== 'Job') ?? created.at(-1);
}

/** The workload at the top of an object's controllers, or the object itself. */
function topOwnerOf(trace: TraceWindow, owned: Owned, depth = 3): Owned {
  const { apiVersion = '', kind = '', name } = controllerOf(owned.object) ?? {};
  const key = `${kind.toLowerCase()}s.${apiVersion.split('/')[0]}/${owned.object.metadata.namespace}/${name}`;
  const object = trace.objectAt(key, owned.atUs)?.object as KubeObject | undefined;
  return object === undefined || depth === 0
    ? owned
    : topOwnerOf(trace, { ...owned, key, object }, depth - 1);
}

const nodeNameAt = (trace: TraceWindow, key: string, us: number): string | undefined =>
  (trace.objectAt(key, us)?.object as Pod | undefined)?.spec.nodeName;

/** A Pod that is created with a node skips the scheduler. */
const hadNode = ({ object }: Owned): boolean => Boolean((object as Pod).spec.nodeName);

const creationIdOf = (pod: Owned): string => (hadNode(pod) ? 'createAssigned' : 'create');

/** The Pod appears on its node with the watch event. */
const arrivalOf = (event: HopEvent | undefined, pod: string) =>
  event && { stops: [event.from, event.to, pod], at: event.to };

export const podStoryline: StorylineReader = (trace, beginUs, nowUs) => {
  const pod = latestPod(trace, beginUs);
  if (pod === undefined) return [];
  const owner = topOwnerOf(trace, pod);
  const about = (
    key: string,
    after: { readonly atUs: number } | undefined,
    test: (hop: HopEvent) => boolean,
  ) => nextHop(trace, after, nowUs, (hop) => hop.subject === key && test(hop));
  // A generated name is known only from the response.
  const created = nextHop(trace, pod, Infinity, ({ subject, verb }) => subject === pod.key && verb === '201');
  const post = created && trace.hopById(created.exchange);
  const isDirect = owner.key === pod.key;
  const command = isDirect
    ? post
    : lastHop(
        trace,
        pod.atUs,
        COMMAND_AGE_MAX_IN_SECONDS,
        (hop) => hop.subject === owner.key && isWrite(hop) && !hop.from.startsWith('kube-controller'),
      );
  // A watcher of another kube-apiserver can see the Pod before the trace has its record.
  const since = post ?? pod;
  const bound = about(pod.key, since, (hop) => isWrite(hop) && subresourceOfLabel(hop.label) === 'binding');
  const queued = about(
    pod.key,
    since,
    ({ verb, to }) => verb === 'ADDED' && to.startsWith(bound?.from ?? 'kube-scheduler'),
  );
  const assigned = about(pod.key, since, ({ verb, to }) => verb === 'ADDED' && to.startsWith('kubelet/'));
  const started = about(pod.key, assigned, ({ verb }) => verb === 'StartContainer');
  const { kind } = owner.object;
  const node = nodeNameAt(trace, pod.key, nowUs) ?? lastSegmentOf(assigned?.to ?? '');
  const variables = {
    kind: fact(kind, stored(owner.key, owner.object)),
    name: fact(lastSegmentOf(owner.key), stored(owner.key, owner.object)),
    node: fact(node, observedAll([assigned]) ?? evidenceAt(trace, pod.key, nowUs)),
  };
  const confirmed = (request: HopEvent | undefined) => ({
    heldUs: request && trace.answerOf(request.id)?.atUs,
  });
  // The command's other Pods are at other stages, and would seem to be the one that is followed.
  const omitted = trace
    .objectsAt(nowUs, 'pods/')
    .filter(({ key, object }) => key !== pod.key && appOf(object as KubeObject).id === appOf(pod.object).id)
    .flatMap(({ key }) => ((trace.objectHistory(key)[0]?.atUs ?? 0) >= (command ?? pod).atUs ? key : []));
  const [owned, own] = [owner, pod].map(({ key }) => ({ variables, omitted, record: key }));
  // A controller and the scheduler each watch the API, and then write to it.
  const turn = (event: HopEvent | undefined, write: HopEvent | undefined) => ({
    ...own,
    ...confirmed(write),
    stops: [write?.to ?? '', write?.from ?? '', write?.to ?? ''],
    legs: [observedAll([event]), observedAll([write])],
    at: write?.from ?? '',
  });
  const isWaiting = () => !hadNode(pod) && trace.objectAt(pod.key, nowUs) !== undefined;
  const { from: kubelet = '', to: runtime = '' } = started ?? {};
  return [
    ...stepOf(command, 'submit', { ...owned, ...confirmed(command), at: cardOfPart(command?.from ?? '') }),
    ...stepOf(etcdCallOf(trace, command), 'store', { ...owned, ...confirmed(command) }),
    ...(isDirect ? [] : stepOf(post, creationIdOf(pod), turn(triggerOf(trace, post), post))),
    ...(bound
      ? stepOf(bound, 'bind', { ...turn(queued, bound), marks: [`nodes/${node}`] })
      : stepOf(queued, 'queue', own).filter(isWaiting)),
    ...stepOf(assigned, 'assign', {
      ...own,
      ...confirmed(bound),
      ...arrivalOf(assigned, pod.key),
      pinned: [`nodes/${node}`, pod.key],
    }),
    ...stepOf(started, 'start', {
      ...own,
      stops: [kubelet, runtime, pod.key],
      at: runtime,
      isLast: true,
    }),
  ];
};
