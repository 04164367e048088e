/** The nodes and their Pods in one step. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { isPodReady, isPodTerminal } from '../../../kube/pods/pod-status.ts';
import { claimKeysOf } from '../../../kube/pods/volumes.ts';
import { appOf, isSystemObject } from '../../../kube/relations/app.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { lastHop } from '../../trace/hop-search.ts';
import { type Evidence, inferred, observed, stored } from '../../../protocol/evidence.ts';
import type { EventId } from '../../../protocol/ids.ts';
import { EPOCH_SECONDS } from '../../../protocol/epoch.ts';
import { taintText } from '../../../scheduling/nodes.ts';
import { shortTaintKey } from '../../cluster-model/objects/field-changes.ts';
import type { Translate } from '../../kit/i18n.ts';
import { compareNames } from '../../narration/decision/checks.ts';
import { nodeStateAt } from '../../cluster-model/nodes/node-state.ts';
import { isKubeletUnreachable, partFaultOn } from '../../cluster-model/components/part-fault.ts';
import { nodeView } from '../../cluster-model/pods/pod-view.ts';
import { barrierOf, IMPLIED_TAINT, shortTaintText } from './marks.ts';
import type { Staging } from './motion.ts';
import type { NodeView, Note, PodState, PodView, Trail } from '../../shapes/poses/pose.ts';
import { isFailing } from '../../cluster-model/objects/effect.ts';
import { isRemovedAt } from '../../cluster-model/objects/machines.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { hasRunningContainer, isOutdated, statusTextOf } from './fields.ts';
import { fullNameOf, nameOf, shortLabels } from './names.ts';
import { faultyRuntimeAt, lacksRuntimeAt } from './runtime-outage.ts';

export function podStateOf(pod: Pod): PodState {
  if (pod.metadata.deletionTimestamp) return 'terminating';
  if (isFailing(pod)) return 'failing';
  return isPodTerminal(pod) ? 'finished' : isPodReady(pod) ? 'ready' : 'starting';
}

export const podNameOf = (pod: Pod): Pick<PodView, 'name' | 'prefix'> => ({
  name: nameOf(pod),
  prefix: fullNameOf(pod) === nameOf(pod) ? undefined : appOf(pod).name,
});

/** A Pod as the API reports it. */
export const podViewOf = (
  { key, object }: KeyedObject<Pod>,
  role: PodView['role'],
  cluster: Snapshot,
): PodView => ({
  key,
  evidence: cluster.isGone(key) ? cluster.evidenceOf(key) : stored(key, object),
  role,
  ...podNameOf(object),
  app: appOf(object).name,
  status: statusTextOf(object),
  colour: cluster.colourOf(object),
  state: podStateOf(object),
  isOutdated: false,
});

/** Its cordon and its taints. */
export const barriersOf = (node: KubeObject, t: Translate): readonly Note[] =>
  [
    ...(nodeView(node).unschedulable ? [t('scene.out.cordon')] : []),
    ...((node as Node).spec?.taints ?? [])
      .filter((taint) => !IMPLIED_TAINT.test(shortTaintText(taint)))
      .map((taint) => shortLabels(shortTaintKey(taintText(taint)))),
  ].map((text) => ({
    text,
    tone: 'warning',
    ...(!text.endsWith(':PreferNoSchedule') && { icon: 'barrier' }),
  }));

/** What is wrong with a machine, whether or not it has a Node. */
export function faultNoteOf(name: string, { trace, us }: Snapshot, t: Translate): Note | undefined {
  const { fault } = nodeStateAt(t, trace, us, {
    name,
    kubelet: `kubelet/${name}`,
    runtime: faultyRuntimeAt(trace, us, name),
    proxy: `kube-proxy/${name}`,
  });
  return fault === '' ? undefined : { text: fault, tone: 'bad', icon: 'fault' };
}

function notesOf(node: KubeObject, cluster: Snapshot, t: Translate): readonly Note[] {
  const { name = '' } = node.metadata;
  const fault = faultNoteOf(name, cluster, t);
  if (!fault && cluster.isGone(`nodes/${name}`)) {
    const unregistered: Note = { text: t('stage.unregistered'), tone: 'warning' };
    if (isRemovedAt(cluster.trace, cluster.us, name)) return [unregistered];
    return [unregistered, { text: t('stage.stillRuns'), tone: 'good' }];
  }
  const { word } = nodeView(node);
  return [
    ...(fault ? [fault] : []),
    ...(word === 'Ready' ? [] : [{ text: word, tone: 'bad' } as const]),
    ...barriersOf(node, t),
  ];
}

/** Nothing counts down on a node whose kubelet has not heard of the deletion, or cannot act on it. */
function graceOf(pod: Pod, { trace, us }: Snapshot, t: Translate): string | undefined {
  const { metadata, spec } = pod;
  if (
    !metadata.deletionTimestamp ||
    !hasRunningContainer(pod) ||
    isKubeletUnreachable(trace, us, `kubelet/${spec.nodeName}`) ||
    lacksRuntimeAt(trace, us, spec.nodeName ?? '')
  )
    return undefined;
  const seconds = Math.ceil(Date.parse(metadata.deletionTimestamp) / 1000 - EPOCH_SECONDS - us / 1_000_000);
  return seconds > 0 ? t('stage.graceLeft', { seconds }) : undefined;
}

/** With `isAbrupt`, the record has gone before the kubelet could stop anything. */
function containersOf(pod: Pod, isAbrupt: boolean, t: Translate): NonNullable<PodView['containers']> {
  if (isAbrupt && hasRunningContainer(pod))
    return pod.spec.containers.map(({ name }) => ({
      name,
      state: 'terminating',
      note: t('stage.prompt.stopping'),
    }));
  const own = podStateOf(pod);
  return pod.spec.containers.map(({ name }) => {
    const status = pod.status?.containerStatuses?.find((one) => one.name === name);
    const { running, terminated, waiting } = {
      ...(own === 'terminating' && status?.lastState),
      ...status?.state,
    };
    if (running)
      return { name, state: own === 'terminating' ? own : 'ready', note: t('scene.container.running') };
    const state = own === 'failing' ? own : terminated ? 'finished' : 'starting';
    if (terminated)
      return { name, state, note: t('scene.container.exitCode', { code: terminated.exitCode }) };
    return { name, state, note: (own === 'failing' && waiting?.reason) || t('scene.container.waiting') };
  });
}

/** How far back a status report may lie from the call that it reports, as after a slow probe. */
const REPORTED_WITHIN_IN_SECONDS = 600;
const STARTING_CALLS = new Set(['RunPodSandbox', 'PullImage', 'StartContainer']);
const STOPPING_CALLS = new Set(['StopContainer', 'StopPodSandbox']);

/** The kubelet's call for a Pod, or else the trail's own message. */
function actionMessageOf({ key, state }: PodView, trail: Trail, cluster: Snapshot): EventId {
  const { trace, us } = cluster;
  const hop = trail.hops.map((id) => trace.hopById(id)).findLast((one) => one?.subject === key);
  const message = hop?.id ?? trail.hops[0];
  if (trail.kind === 'watch') return message;
  const calls = state === 'off' || state === 'terminating' ? STOPPING_CALLS : STARTING_CALLS;
  const call = lastHop(
    trace,
    hop?.atUs ?? us,
    REPORTED_WITHIN_IN_SECONDS,
    ({ wire, role, subject, verb }) =>
      wire === 'cri' && role === 'request' && subject === key && calls.has(verb),
  );
  // An earlier Pod may have had the same name.
  const uid = cluster.get(key)?.metadata.uid;
  const created = trace
    .objectHistory(key)
    .find(({ object }) => (object as KubeObject | null)?.metadata.uid === uid);
  return call && call.atUs >= (created?.atUs ?? 0) ? call.id : message;
}

/** A report follows the kubelet's calls. A watch event comes before them, so they are still an inference. */
function actionEvidenceOf(pod: PodView, pods: readonly PodView[], trail: Trail, cluster: Snapshot): Evidence {
  const own = actionMessageOf(pod, trail, cluster);
  if (trail.kind === 'watch') return inferred('next-step', [observed(own)]);
  // One arrow points at all the Pods that are in the same state.
  const others = pods
    .filter((one) => one !== pod && one.role === 'subject' && one.state === pod.state)
    .map((one) => actionMessageOf(one, trail, cluster));
  return observed(own, ...others);
}

/** Nothing is claimed about a Pod that has ended by itself, or that was running and is reported as not Ready. */
function actionOn(
  pods: readonly PodView[],
  trail: Trail | undefined,
  cluster: Snapshot,
  t: Translate,
): NodeView['action'] {
  const pod = pods.find(({ containers, inside }) => containers && inside?.kind !== 'copies');
  if (pod?.containers === undefined || trail === undefined) return undefined;
  const { key, state, containers } = pod;
  const action = (text: string) => ({ text, evidence: actionEvidenceOf(pod, pods, trail, cluster) });
  const isIdle = !pod.inside && containers.every((one) => one.state === 'starting');
  if (isIdle && cluster.get(key)?.metadata.deletionTimestamp) return action(t('scene.kubelet.cleanup'));
  const hasEnded = state !== 'off' && isPodTerminal(cluster.get(key) as Pod);
  const isDue = trail.kind === 'write' ? state !== 'starting' : state === 'terminating' || isIdle;
  return state !== 'finished' && !hasEnded && isDue ? action(t(`scene.kubelet.${state}`)) : undefined;
}

/** `apps` are the ids of the apps whose records are open in etcd. */
export function nodeViews(
  cluster: Snapshot,
  shot: Staging | undefined,
  apps: ReadonlySet<string>,
  t: Translate,
): readonly NodeView[] {
  const { openPod, trails = [], rules } = shot ?? {};
  const subjects = new Set([...(shot?.subjects ?? []), openPod?.key]);
  const [isNarrowed, written] = [cluster.spansApps(shot?.subjects ?? []), new Set(cluster.written)];
  const reached = new Set(trails.flatMap(({ nodes }) => nodes));
  const onNodes = trails.filter(({ place }) => place === 'nodes');
  const report = onNodes.find(({ kind }) => kind === 'write');
  const isReport = report !== undefined;
  const goneState = isReport ? 'off' : 'terminating';
  const isActedOn = (key: string, { spec }: Pod) => subjects.has(key) && reached.has(spec.nodeName ?? '');
  const isAbrupt = (key: string, { spec }: Pod) =>
    cluster.isGone(key) && !isReport && !lacksRuntimeAt(cluster.trace, cluster.us, spec.nodeName ?? '');
  const roleOf = (key: string, object: Pod): PodView['role'] => {
    if (subjects.has(key)) return 'subject';
    const isOwn = !isNarrowed && apps.has(appOf(object).id);
    return written.has(key) || isOwn || subjects.has(`nodes/${object.spec.nodeName}`) ? 'related' : 'other';
  };
  // While new Pods fail, the old ones that keep serving are the point.
  const fadesOldPods =
    shot?.aspect === 'template' &&
    !shot.subjects.some((key) => {
      const object = cluster.get(key);
      return object?.kind === 'Pod' && !object.metadata.deletionTimestamp && isFailing(object);
    });
  const podView = ({ key, object }: KeyedObject<Pod>): PodView => ({
    ...podViewOf({ key, object }, roleOf(key, object), cluster),
    grace: graceOf(object, cluster, t),
    disks: claimKeysOf(object).map((claim) => claim.slice(claim.indexOf('/') + 1)),
    ...(cluster.isGone(key) && { state: goneState }),
    containers: isActedOn(key, object) ? containersOf(object, isAbrupt(key, object), t) : undefined,
    isOutdated: fadesOldPods && apps.has(appOf(object).id) && isOutdated(object, cluster),
    inside: openPod?.key === key ? openPod.inside : undefined,
  });
  const shown = cluster.index
    .list<Pod>('pods')
    .filter(
      ({ key, object }) =>
        written.has(key) ||
        (!isNarrowed && apps.has(appOf(object).id)) ||
        isFailing(object) ||
        !isSystemObject(object),
    );
  // A Pod stays in sight while its kubelet deletes the record, or learns that it is gone.
  const stopped = (shot?.subjects ?? [])
    .filter((key) => key.startsWith('pods/') && cluster.isGone(key))
    .map((key) => ({ key, object: cluster.get(key) as Pod }))
    .filter(({ key, object }) => isActedOn(key, object));
  const byNode = groupBy([...shown, ...stopped], ({ object }) => object.spec.nodeName);
  const places = new Map(cluster.written.map((key, i) => [key, i]));
  const nodes = cluster.machines().map(({ key, object }): NodeView => {
    const { name = '' } = object.metadata;
    const isOff = partFaultOn(cluster.trace, cluster.us, `kubelet/${name}`) === 'power-off';
    const pods = (byNode.get(name) ?? []).map(
      (entry): PodView => ({ ...podView(entry), ...(isOff && { state: 'off' }) }),
    );
    const hasRuntime = !lacksRuntimeAt(cluster.trace, cluster.us, name);
    const isActing = reached.has(name) || pods.some(({ inside }) => inside);
    return {
      name,
      evidence: cluster.evidenceOf(key),
      pods,
      order: Math.min(places.size, ...pods.flatMap((pod) => places.get(pod.key) ?? [])),
      isSubject: isActing || subjects.has(key) || pods.some(({ role }) => role === 'subject'),
      othersLabel: pods.some(({ role }) => role === 'subject') ? t('scene.others') : 'Pod',
      notes: notesOf(object, cluster, t),
      barrier:
        written.has(key) &&
        !cluster.isGone(key) &&
        !isKubeletUnreachable(cluster.trace, cluster.us, `kubelet/${name}`)
          ? barrierOf(object as Node)
          : undefined,
      ...(isActing && {
        agent: rules ? 'kube-proxy' : 'kubelet',
        rules,
        action: hasRuntime ? actionOn(pods, report ?? onNodes[0], cluster, t) : undefined,
      }),
    };
  });
  return nodes.toSorted((a, b) => compareNames(a.name, b.name));
}

/** A node that takes no part in a step. `isRelated` says which of its Pods belong to the story. */
export function foldedNodeView(
  cluster: Snapshot,
  name: string,
  isRelated: (pod: KeyedObject<Pod>) => boolean,
  t: Translate,
): NodeView {
  const node = cluster.get(`nodes/${name}`);
  const isOff = partFaultOn(cluster.trace, cluster.us, `kubelet/${name}`) === 'power-off';
  const pods = cluster.index
    .list<Pod>('pods')
    .filter(({ object }) => object.spec.nodeName === name)
    .filter((pod) => isRelated(pod) || isFailing(pod.object) || !isSystemObject(pod.object))
    .map(
      (pod): PodView => ({
        ...podViewOf(pod, isRelated(pod) ? 'related' : 'other', cluster),
        ...(isOff && { state: 'off' }),
      }),
    );
  return {
    name,
    evidence: cluster.evidenceOf(`nodes/${name}`),
    pods,
    isSubject: false,
    order: 0,
    othersLabel: 'Pod',
    notes: node ? notesOf(node, cluster, t) : [],
  };
}
