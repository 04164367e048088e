/** Judges a command by what the API says at the end of its story. */
import { type Condition, jsonEqual, type KubeObject } from '../../../kube/json/value.ts';
import { isPodActive, isPodReady, isPodTerminal } from '../../../kube/pods/pod-status.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { relationsFromObject } from '../../../kube/relations/relations.ts';
import type { Deployment } from '../../../kube/types/workload.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Ingress } from '../../../kube/types/network.ts';
import {
  countOf,
  fact,
  factsOf as citedValuesOf,
  phrasing,
  valuesOf,
  type Variables,
} from '../../../protocol/cited-text.ts';
import { type Cited, type Evidence, observedAll, stored } from '../../../protocol/evidence.ts';
import { isFailing, isUnschedulable } from '../../cluster-model/objects/effect.ts';
import { addsEphemeral, ephemeralOf } from '../../cluster-model/objects/ephemeral.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { isOffAt, isSilentAt, isStranded } from '../../cluster-model/objects/machines.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import type { Translate } from '../../kit/i18n.ts';
import { isKarmadaControlPlane, isPropagated } from '../../narration/story/karmada.ts';
import { accountOf } from '../../story/motions/sender.ts';
import { awaitsClaim } from '../../story/motions/waiting-claims.ts';
import { changesTemplate } from '../../story/motions/write-caption.ts';
import { endpointsOf, hasEverStarted, specOf } from '../../story/poses/fields.ts';
import { lacksRuntimeAt } from '../../story/poses/runtime-outage.ts';
import { objectStatus } from '../../widgets/objects/object-status.ts';
import type { Command } from '../command/command.ts';
import { isDown } from '../parts/places.ts';
import type { Named } from '../parts/texts.ts';
import { titleOf } from '../parts/title.ts';
import { hasLostPods, readyCountOf } from '../read/ready-count.ts';
import { AUTOSCALER_TROUBLES, autoscalerTroubleOf } from './autoscaler.ts';
import { type Cause, causeOf, eventsOf } from './cause.ts';
import type { Culprit } from '../parts/culprit.ts';
import { type Fact, factsOf, isCordoned } from './facts.ts';
import { crashLoopWordingOf, pendingCaptionOf, stuckRolloutOf } from './impact.ts';
import { gapsOf } from './gaps.ts';
import { awaitsBudget, type Refusal, refusalOf } from './refusal.ts';
import {
  containersOf,
  distinct,
  emptiedServicesOf,
  endpointCountOf,
  finalEvidenceOf,
  hasSelector,
  isBarePod,
  isDeletion,
  isPod,
  latestOf,
  newRestartsOf,
  nodeOf,
  podsBehind,
  remainingClaimsOf,
  type Result,
  subjectsOf,
  variablesOf,
  WORKLOAD,
} from './result.ts';
import { deedOf, isResult, resultOf } from './deed.ts';
import { awaitsStoppedControllers, uncollectedOwnersOf, unreleasingOwnersOf } from './unreconciled.ts';

export type VerdictKind = 'succeeded' | 'failed' | 'waiting' | 'ongoing';

export interface Verdict extends Cited {
  readonly kind: VerdictKind;
  /** A Pod of the success runs a stand-in. */
  readonly hasStandIn?: boolean;
  /** What the model has left out of a success. The message begins with it. */
  readonly caveat?: string;
  /** The deciding fact. */
  readonly headline: string;
  /** Further facts, or what the API says about the cause. The diagnosis takes its place. */
  readonly message: string;
  readonly caption: readonly [what: Named<'what'>, why: Named<'why'>, variables: Variables];
  /** The subjects whose diagnosis explains it. */
  readonly concerns: readonly string[];
  /** The one of them that has a diagnosis. */
  readonly diagnosed?: string;
  /** What that diagnosis blames. */
  readonly culprit?: Culprit | undefined;
  readonly trouble?: Trouble;
  /** Of a Pod's trouble on its node. */
  readonly cause?: Cause;
  /** The trouble blocks a rollout, and old Pods still serve. */
  readonly isRolloutStuck?: boolean;
  /** The command itself reported an error. */
  readonly refusal?: Refusal;
}

type Judgement = Omit<Verdict, 'evidence'>;

export interface Trouble extends KeyedObject {
  readonly name: keyof typeof TROUBLES;
  /** In Kubernetes' own words, such as ErrImagePull. */
  readonly reason: string;
}

/** The first in this list decides. */
const TROUBLES = {
  unadmitted: 'failed',
  broken: 'failed',
  failing: 'failed',
  restarted: 'failed',
  unbound: 'waiting',
  unschedulable: 'waiting',
  unready: 'waiting',
  finalizer: 'waiting',
  stranded: 'waiting',
  runtimeDown: 'waiting',
  unheard: 'waiting',
  schedulerDown: 'waiting',
  controllersDown: 'waiting',
  paused: 'waiting',
  ...AUTOSCALER_TROUBLES,
  pending: 'waiting',
  unpropagated: 'waiting',
  propagating: 'ongoing',
  ongoing: 'ongoing',
  endpoints: 'waiting',
  external: 'waiting',
  unserved: 'waiting',
} as const satisfies Record<string, VerdictKind>;

/** A Pod with one of these does not count towards its disruption budget. */
const UNAVAILABLE: ReadonlySet<Trouble['name']> = new Set([
  'failing',
  'unbound',
  'unschedulable',
  'unready',
  'schedulerDown',
]);

const EPHEMERAL_VERDICTS = {
  starting: 'ongoing',
  running: 'succeeded',
  exited: 'succeeded',
  failing: 'failed',
} as const;

/** The facts whose captions have an explanation of their own. */
const EXPLAINED = [
  'freed',
  'release',
  'alias',
  'unregistered',
  'unexposed',
  'emptied',
  'granted',
  'approved',
  'denied',
  'orphaned',
  'released',
  'unadopted',
  'recreated',
  'moved',
  'autoscaled',
] as const;

/** The other half is how the workload is doing. */
const HALF_ANSWERS: ReadonlySet<Fact['name'] | undefined> = new Set(['released', 'recreated', 'drained']);

/** An error that comes later than this after the last write is one that the client waited for. */
const PROMPT_IN_US = 500_000;
/** The user asked for these states, or they are no fault. */
const INTENDED = /^(?:Paused|Suspended|Released|InsufficientPods)$|SchedulingDisabled/;

const isWritten = ({ key }: KeyedObject, { writes }: Result): boolean =>
  writes.some((one) => one.key === key);

/** A Deployment does not wait for a Pod that was stranded before the command, unless it recreates its Pods. */
function isLeftBehind(entry: KeyedObject, result: Result): boolean {
  const { cluster, writes } = result;
  const owner = cluster.ownersOf(entry.object)[1]?.object;
  if (owner?.kind !== 'Deployment' || (owner as Deployment).spec.strategy?.type === 'Recreate') return false;
  return !isWritten(entry, result) && isStranded(cluster.trace, entry.key, writes[0].request.atUs);
}

function deletionTroubleOf(entry: KeyedObject, result: Result): Trouble['name'] | undefined {
  const [{ key, object }, { trace, us }] = [entry, result.cluster];
  if (isStranded(trace, key, us)) return isLeftBehind(entry, result) ? undefined : 'stranded';
  if (lacksRuntimeAt(trace, us, nodeOf(entry)) && !isPodTerminal(object as Pod)) return 'runtimeDown';
  return object.metadata.finalizers?.length ? 'finalizer' : 'ongoing';
}

const awaitsStoppedScheduler = ({ spec }: Pod, { cluster }: Result): boolean =>
  !spec.nodeName &&
  (spec.schedulerName ?? 'default-scheduler') === 'default-scheduler' &&
  isDown(cluster, 'kube-scheduler');

/** A Ready Pod outlives its kubelet, but not its machine. Only the kubelet can apply a new spec. */
function isUnheard(pod: Pod, { cluster: { trace, us }, writes }: Result): boolean {
  if (isPodTerminal(pod)) return false;
  const before = writes.find(
    ({ isOwn, object }) => isOwn && object.metadata.uid === pod.metadata.uid,
  )?.before;
  const isChanged = before !== undefined && !jsonEqual(specOf(before), specOf(pod));
  return (isPodReady(pod) && !isChanged ? isOffAt : isSilentAt)(trace, us, pod.spec.nodeName ?? '');
}

function podTroubleOf(entry: KeyedObject, result: Result): Trouble['name'] | undefined {
  const pod = entry.object as Pod;
  const isOver = pod.status?.phase === 'Failed' && !isWritten(entry, result);
  if (pod.metadata.deletionTimestamp) return deletionTroubleOf(entry, result);
  if (pod.status?.phase === 'Succeeded' || isOver) return undefined;
  if (isUnheard(pod, result)) return 'unheard';
  if (isFailing(pod)) return 'failing';
  if (newRestartsOf(entry, result) > 0) return 'restarted';
  if (awaitsStoppedScheduler(pod, result)) return 'schedulerDown';
  if (isUnschedulable(pod)) return awaitsClaim(pod) ? 'unbound' : 'unschedulable';
  if (isPodReady(pod)) return undefined;
  return pod.status?.phase === 'Running' ? 'unready' : 'ongoing';
}

/** Ingress controllers come with an IngressClass, and publish their address. */
const isUnserved = ({ key, object }: KeyedObject, { index }: Snapshot): boolean =>
  key.startsWith('ingresses.networking.k8s.io/') &&
  (object as Ingress).status?.loadBalancer?.ingress === undefined &&
  index.list('ingressclasses.networking.k8s.io').length === 0;

/** To pause a rollout is no trouble, but a new template that waits for it is. */
const isHeldByPause = ({ key, object }: KeyedObject, { writes }: Result): boolean =>
  objectStatus(object)?.word === 'Paused' &&
  ((object as Deployment).status?.updatedReplicas ?? 0) < ((object as Deployment).spec.replicas ?? 1) &&
  writes.some((write) => write.key === key && changesTemplate(write));

function waitOf(entry: KeyedObject, word: string, { cluster }: Result): Trouble['name'] {
  const { kind } = entry.object;
  const { trace, us } = cluster;
  if (kind === 'Service') return 'external';
  if (kind === 'HorizontalPodAutoscaler') return autoscalerTroubleOf(entry, word, cluster) ?? 'pending';
  if (!WORKLOAD.test(kind)) return 'pending';
  if (!isKarmadaControlPlane(trace, us))
    return isDown(cluster, 'kube-controller-manager') ? 'controllersDown' : 'ongoing';
  return isPropagated(trace, entry.key, us) ? 'propagating' : 'unpropagated';
}

const isUnreconciled = (entry: KeyedObject, result: Result): boolean =>
  hasLostPods(entry.object, result.cluster) || awaitsStoppedControllers(entry, result);

function troubleNameOf(entry: KeyedObject, result: Result): Trouble['name'] | undefined {
  const { object } = entry;
  if (object.kind === 'Pod') return podTroubleOf(entry, result);
  if (object.metadata.deletionTimestamp) return 'finalizer';
  if (hasSelector(object) && endpointCountOf(object, result.cluster) === 0) return 'endpoints';
  if (isUnserved(entry, result.cluster)) return 'unserved';
  if (isHeldByPause(entry, result)) return 'paused';
  if (isUnreconciled(entry, result)) return 'controllersDown';
  const { glyph = 'ready', word = '' } = objectStatus(object) ?? {};
  // A custom resource may have a phase whose meaning we do not know.
  if (glyph === 'ready' || glyph === 'unknown' || INTENDED.test(word)) return undefined;
  if (glyph === 'failed') return word === 'ReplicaFailure' ? 'unadmitted' : 'broken';
  return waitOf(entry, word, result);
}

const isOutage = ({ name }: Trouble): boolean => name === 'schedulerDown' || name === 'controllersDown';

/** Another trouble explains the result better. */
function isSecondary(trouble: Trouble, all: readonly Trouble[], result: Result): boolean {
  // The deadline only reports that a rollout is stuck, and its Pods say why.
  if (trouble.reason === 'ProgressDeadlineExceeded' && trouble.name === 'broken')
    return all.some((one) => isPod(one) && result.cluster.ownersOf(one.object)[1]?.key === trouble.key);
  // A stopped component comes before a Pod that the story has left alone.
  return isPod(trouble) && !isOutage(trouble) && !isWritten(trouble, result) && all.some(isOutage);
}

function troublesOf(subjects: readonly KeyedObject[], result: Result): readonly Trouble[] {
  const order = Object.keys(TROUBLES);
  const all = subjects.flatMap((entry) => {
    const name = troubleNameOf(entry, result);
    const word = entry.object.metadata.deletionTimestamp ? 'Terminating' : objectStatus(entry.object)?.word;
    return name ? [{ ...entry, name, reason: word ?? '' }] : [];
  });
  const rankOf = (one: Trouble) =>
    order.indexOf(one.name) + (isSecondary(one, all, result) ? order.length : 0);
  return all.toSorted((a, b) => rankOf(a) - rankOf(b));
}

/** The latest warning about an object, or else its latest Event. */
function eventOf(object: KubeObject, cluster: Snapshot): string | undefined {
  const events = eventsOf(object, cluster);
  return (events.findLast(({ type }) => type === 'Warning') ?? events.at(-1))?.message;
}

/** The diagnosis leaves a new Service some time, which is longer than its story. */
function mismatchOf(service: KeyedObject, { cluster, t }: Result): string {
  for (const { broken } of relationsFromObject(cluster.index, service))
    if (broken?.reason === 'no-match') return t('replay.outcome.noMatch', { selector: broken.selector });
  return '';
}

function messageOf(trouble: Trouble, result: Result): string {
  const [{ object, name }, { cluster }] = [trouble, result];
  if (
    /^(?:ongoing|stranded|runtimeDown|unheard|schedulerDown|controllersDown|paused|restarted|propagating|unpropagated)$/.test(
      name,
    )
  )
    return '';
  if (name === 'endpoints') return mismatchOf(trouble, result);
  if (name === 'finalizer')
    return `finalizers: ${[object.metadata.finalizers ?? [], specOf(object).finalizers ?? []].flat().join(', ')}`;
  const waiting =
    object.kind === 'Pod'
      ? containersOf(object as Pod).flatMap(({ state }) => state?.waiting?.message ?? [])
      : [];
  const { conditions } = (object['status'] ?? {}) as { readonly conditions?: unknown };
  const bad = (Array.isArray(conditions) ? (conditions as readonly (Condition | null)[]) : []).findLast(
    (one) => one?.message && (one.status === 'True') === /Fail/.test(one.type),
  );
  return waiting[0] ?? bad?.message ?? eventOf(object, cluster) ?? '';
}

export const sentences = (all: readonly string[], { locale }: Translate): string =>
  all.join(locale === 'en' ? ' ' : '');

/** How far the workloads have come, and how many other objects have a problem of their own. */
function extentOf(troubles: readonly Trouble[], subjects: readonly KeyedObject[], { cluster, t }: Result) {
  const topOf = (one: KeyedObject) =>
    cluster.ownersOf(one.object).findLast(({ object }) => WORKLOAD.test(object.kind)) ?? one;
  // A Service has no endpoints because its Pods are not ready, and a Pod waits because its claim does.
  const isSame = ({ name }: Trouble) =>
    name === 'endpoints' || (name === 'pending' && troubles[0]?.name === 'unbound');
  const tops = distinct(troubles.filter((one, i) => i === 0 || !isSame(one)).map(topOf));
  const isJob = tops[0]?.object.kind === 'Job';
  const counts = subjects
    .filter(({ object: { kind } }) => WORKLOAD.test(kind) && (kind === 'Job') === isJob)
    .map(({ object }) => ({ ready: readyCountOf(object, cluster), desired: objectStatus(object)?.desired }));
  const sum = (field: 'ready' | 'desired') => counts.reduce((n, one) => n + (one[field] ?? 0), 0);
  const bare =
    isJob || counts.length === 0
      ? []
      : subjects.filter((one) => isBarePod(one, cluster) && isPodActive(one.object as Pod));
  const ready = sum('ready') + bare.filter(({ object }) => isPodReady(object as Pod)).length;
  const desired = sum('desired') + bare.length;
  // A hub has no Pods, and its counts lag behind those of its members.
  if (isKarmadaControlPlane(cluster.trace, cluster.us)) return [];
  // That all Pods are ready is news only if the problem lies elsewhere, as in a Service.
  const isAboutPods = tops.slice(0, 1).some((top) => isPod(top) || WORKLOAD.test(top.object.kind));
  const isCounted = ready < desired || (desired > 0 && (!isAboutPods || troubles[0]?.name === 'stranded'));
  return [
    ...(isCounted ? [t(`replay.outcome.is.${isJob ? 'completions' : 'count'}`, { ready, desired })] : []),
    ...(tops.length > 1 ? [t('replay.outcome.is.more', { n: tops.length - 1 })] : []),
  ];
}

/** What it means for a Pod that it is not ready depends on the Services that list it. */
function unreadyWhyOf({ object: { metadata } }: Trouble, { cluster }: Result): Named<'why'> {
  const listed = cluster.index
    .list<KubeObject>('endpointslices.discovery.k8s.io')
    .flatMap(({ object }) => (object.metadata.namespace === metadata.namespace ? endpointsOf(object) : []))
    .filter(({ targetRef }) => targetRef?.name === metadata.name);
  if (listed.length === 0) return 'outcome.unlisted';
  return listed.some(({ conditions }) => conditions?.ready) ? 'outcome.published' : 'outcome.unready';
}

/** One container may wait for its probe while another has failed. */
function matchingCauseOf(trouble: Trouble, result: Result): Cause | undefined {
  const found = isPod(trouble) && trouble.name !== 'unheard' ? causeOf(trouble, result) : undefined;
  return found?.name === 'unready' && TROUBLES[trouble.name] === 'failed' ? undefined : found;
}

function troubleCaptionOf(
  all: readonly [Trouble, ...Trouble[]],
  cause: Cause | undefined,
  result: Result,
): Judgement['caption'] {
  const [trouble] = all;
  const { name, key, object, reason } = trouble;
  const topic = cause && cause.name !== 'unready' ? (`cause.${cause.name}` as const) : name;
  // Without its controller, a Service gets no endpoints, whatever its selector matches.
  const isUnlisted = name === 'endpoints' && isDown(result.cluster, 'kube-controller-manager');
  const why = isUnlisted ? 'controllersDown' : topic;
  return (
    pendingCaptionOf(all, result) ?? [
      `outcome.${topic}`,
      topic === 'unready' ? unreadyWhyOf(trouble, result) : `outcome.${why}`,
      citedValuesOf({ kind: object.kind, name: titleOf(object), reason }, stored(key, object)),
    ]
  );
}

function troubled(
  all: readonly [Trouble, ...Trouble[]],
  subjects: readonly KeyedObject[],
  result: Result,
): Judgement {
  const [[trouble], { t }] = [all, result];
  const { name, object, reason } = trouble;
  const params = { kind: object.kind, name: titleOf(object), reason };
  const n = name === 'restarted' ? newRestartsOf(trouble, result) : 0;
  const cause = matchingCauseOf(trouble, result);
  const standIn = cause?.standIn;
  const headline = t(`replay.outcome.is.${standIn ? 'standIn' : name}`, { ...params, n });
  const rollout = stuckRolloutOf(trouble, cause, result);
  const loop = crashLoopWordingOf(trouble, cause, result);
  return {
    kind: standIn ? 'waiting' : TROUBLES[name],
    headline: rollout
      ? rollout.headline
      : sentences([loop?.headline ?? headline, ...extentOf(all, subjects, result)], t),
    message: standIn
      ? t('replay.outcome.notSimulated', standIn)
      : (cause?.message ?? messageOf(trouble, result)),
    caption: (rollout ?? loop)?.caption ?? troubleCaptionOf(all, cause, result),
    concerns: all.map(({ key }) => key),
    trouble,
    ...(cause && { cause }),
    ...(rollout && { isRolloutStuck: true }),
  };
}

/** The record of a running Pod has gone without being marked first. */
const isForced = ({ effect, object }: Write): boolean =>
  effect === 'remove' &&
  object.kind === 'Pod' &&
  !object.metadata.deletionTimestamp &&
  (object as Pod).spec.nodeName !== undefined &&
  !isPodTerminal(object as Pod);

function explanationOf(facts: readonly Fact[], { writes, cluster }: Result): Named<'why'> {
  const own = EXPLAINED.find((one) => facts.some(({ name }) => name === one));
  if (own) return `outcome.${own}`;
  const main = facts[0]?.name;
  if ((main === 'deleted' || main === 'unowned') && writes.some(isForced)) return 'outcome.forced';
  if (main === 'unowned') return 'outcome.unowned';
  if (main === 'ready' && isKarmadaControlPlane(cluster.trace, cluster.us)) return 'outcome.members';
  if (writes.every(({ isOwn }) => isOwn)) return 'outcome.alone';
  if (facts[0]?.name !== 'deleted') return 'outcome.path';
  if (facts[0].params['isNamespace']) return 'outcome.contents';
  if (writes.some((one) => isPod(one) && accountOf(one) === 'generic-garbage-collector' && isDeletion(one)))
    return 'outcome.cascade';
  const isStopped = writes.some(
    ({ effect, request }) => effect === 'remove' && request.from.startsWith('kubelet/'),
  );
  if (!isStopped) return 'outcome.path';
  const hasStarted = distinct(writes.filter(isPod)).some(({ object }) => hasEverStarted(object));
  return hasStarted ? 'outcome.stopped' : 'outcome.unstarted';
}

/** A fact about health is the result of what the command did. Any other fact is a sentence of its own. */
function titleOfFacts(facts: readonly Fact[], result: Result): readonly [Named<'what'>, Variables] {
  const { name = 'stored', variables = {} } = facts[0] ?? {};
  const [what, own] = deedOf(result);
  if (
    name === 'stored' ||
    name === 'updated' ||
    name === 'remaining' ||
    name === 'derived' ||
    name === 'freed' ||
    name === 'autoscaled' ||
    name === 'superseded' ||
    // That fact counts only some of the deletions.
    (name === 'deleted' && facts.some((one) => one.name === 'superseded'))
  )
    return [what, { ...own, result: phrasing('') }];
  if (!isResult(name)) return [`outcome.${name}`, variables];
  return [what, { ...own, ...resultOf(name, facts, result) }];
}

/** Under names of their own, because the first line is about the command's objects. */
function otherVariablesOf(facts: readonly Fact[]): Variables {
  const { n, name } = facts.find((one) => one.name === 'freed')?.variables ?? {};
  const autoscaler = facts.find((one) => one.name === 'autoscaled')?.variables['name'];
  return { ...(n && name && { freed: n, pod: name }), ...(autoscaler && { autoscaler }) };
}

function succeeded(subjects: readonly KeyedObject[], result: Result): Judgement {
  const { writes, t } = result;
  const facts = factsOf(result);
  const { hasStandIn, skipped } = gapsOf(subjects, result);
  const caveat = skipped ? t('replay.outcome.notRun', { container: skipped.name }) : '';
  const all = facts.map(({ name, params }) => t(`replay.outcome.is.${name}`, params));
  const headlineCount = HALF_ANSWERS.has(facts[0]?.name) ? 2 : 1;
  const own = distinct(writes.filter(({ isOwn }) => isOwn));
  const [what, variables] = titleOfFacts(facts, result);
  return {
    kind: 'succeeded',
    headline: sentences(all.slice(0, headlineCount), t),
    message: sentences([caveat, ...all.slice(headlineCount)], t).trim(),
    caveat,
    hasStandIn,
    caption: [what, explanationOf(facts, result), { ...variables, ...otherVariablesOf(facts) }],
    // An object can be stored and still be useless, like an Ingress without a controller.
    concerns: own.flatMap(({ effect, key }) => (effect === 'create' ? key : [])),
  };
}

/** The nodes of a drain that has failed after cordoning them, if the line has written nothing else. */
function undrainedOf({ runs }: Command, { writes }: Result): readonly Write[] {
  const own = writes.filter(({ isOwn }) => isOwn);
  const hasFailed = runs.some((run) => run.command === 'kubectl drain' && run.hasFailed);
  return hasFailed && own.every(({ after }) => isCordoned(after)) ? distinct(own) : [];
}

function refused(refusal: Refusal, command: Command, result: Result): Judgement {
  const { code, message, rejections, objects } = refusal;
  const n = countOf((code > 0 ? rejections : objects).map(({ evidence }) => evidence));
  const name = code > 0 ? 'rejected' : objects.length > 0 ? 'unknown' : 'error';
  const common = { kind: 'failed', message, concerns: [`commands/${command.prompt.id}`], refusal } as const;
  const nodes = name === 'error' ? undrainedOf(command, result) : [];
  if (nodes.length > 0) {
    const variables = variablesOf(nodes, result);
    return {
      ...common,
      headline: result.t('replay.outcome.is.undrained', valuesOf(variables)),
      caption: ['outcome.undrained', 'outcome.undrained', variables],
    };
  }
  return {
    ...common,
    headline: result.t(`replay.outcome.is.${name}`, { code: String(code), n: n.value }),
    caption: [`outcome.${name}`, 'outcome.rejected', { n }],
  };
}

/** A replacement that does not become ready may be what keeps the budget used up. */
function blocked(refusal: Refusal, troubles: readonly Trouble[], command: Command, { t }: Result): Judgement {
  const n = countOf(refusal.rejections.map(({ evidence }) => evidence));
  const pods = troubles.filter(({ name }) => UNAVAILABLE.has(name));
  const reasons = pods
    .slice(0, 1)
    .map(({ name, object, reason }) => t(`replay.outcome.is.${name}`, { name: titleOf(object), reason }));
  return {
    kind: 'waiting',
    headline: sentences([t('replay.outcome.is.blocked', { n: n.value }), ...reasons], t),
    message: refusal.message,
    caption: ['outcome.blocked', 'outcome.blocked', { n }],
    concerns: [...pods.map(({ key }) => key), `commands/${command.prompt.id}`],
    refusal,
  };
}

/** `kubectl debug` is judged by the container that it adds, however the Pod's own are doing. */
function ephemeralVerdict({ writes, cluster, t }: Result): Judgement | undefined {
  const write = writes.find((one) => one.isOwn && addsEphemeral(one));
  const object = write && latestOf(write, cluster);
  const added = ephemeralOf(object);
  if (!write || !object || !added) return undefined;
  const [{ key }, { phase, reason, message }] = [write, added];
  const params = { name: titleOf(object), container: added.name, reason };
  const kind = EPHEMERAL_VERDICTS[phase];
  const name = kind === 'succeeded' ? 'ephemeral' : 'ephemeral.stuck';
  return {
    kind,
    headline: t(`replay.outcome.is.ephemeral.${phase}`, params),
    message,
    caption: [`outcome.${name}`, `outcome.${name}`, { name: fact(params.name, stored(key, object)) }],
    concerns: kind === 'succeeded' ? [] : [key],
    ...(kind !== 'succeeded' && {
      trouble: { key, object, reason, name: kind === 'failed' ? 'failing' : 'ongoing' },
    }),
  };
}

/** It has no trouble, because the path would then stop at a dependent's own controller or kubelet. */
function uncollectedVerdict(first: Trouble | undefined, result: Result): Judgement | undefined {
  const owners = uncollectedOwnersOf(result);
  if (owners.length === 0 || (first && first.name !== 'controllersDown')) return undefined;
  const dependents = owners.flatMap(({ object }) => result.cluster.dependentsOf(object));
  const left = countOf(dependents.map(({ key, object }) => stored(key, object)));
  const variables = { ...variablesOf(owners, result), left };
  return {
    kind: 'waiting',
    headline: result.t('replay.outcome.is.uncollected', valuesOf(variables)),
    message: '',
    caption: ['outcome.uncollected', 'outcome.uncollected', variables],
    concerns: dependents.map(({ key }) => key),
  };
}

/** The Service and its rules are in place, so the path is complete. */
function deadEndpointsVerdict(
  subjects: readonly KeyedObject[],
  { cluster, t }: Result,
): Judgement | undefined {
  for (const service of subjects.filter(({ object }) => hasSelector(object))) {
    const dead = distinct(
      cluster.dependentsOf(service.object).flatMap(({ object }) => podsBehind(object, cluster)),
    )
      .filter(({ object }) => isPodActive(object as Pod) && isPodReady(object as Pod))
      .filter((pod) => isOffAt(cluster.trace, cluster.us, nodeOf(pod)));
    if (dead.length === 0) continue;
    const variables = {
      name: fact(titleOf(service.object), stored(service.key, service.object)),
      n: countOf(dead.map(({ key, object }) => stored(key, object))),
    };
    return {
      kind: 'waiting',
      headline: t('replay.outcome.is.deadEndpoints', valuesOf(variables)),
      message: '',
      caption: ['outcome.deadEndpoints', 'outcome.deadEndpoints', variables],
      concerns: dead.map(({ key }) => key),
    };
  }
  return undefined;
}

function judgementOf(subjects: readonly KeyedObject[], result: Result): Judgement {
  const { command, writes } = result;
  const troubles = troublesOf(subjects, result);
  const [first, ...rest] = troubles;
  const refusal = command && refusalOf(command);
  const debugged = ephemeralVerdict(result);
  if (debugged && (!refusal || debugged.trouble)) return debugged;
  if (command && refusal) {
    if (awaitsBudget(command, result.cluster.us)) return blocked(refusal, troubles, command, result);
    const lastUs = writes.findLast(({ isOwn }) => isOwn)?.event.atUs ?? 0;
    // A command that waits for its objects fails because they do.
    const hasWaited = refusal.code === 0 && refusal.atUs > lastUs + PROMPT_IN_US;
    if (!hasWaited || first === undefined) return refused(refusal, command, result);
  }
  const uncollected = uncollectedVerdict(first, result);
  if (uncollected) return uncollected;
  if (first) return troubled([first, ...rest], subjects, result);
  return deadEndpointsVerdict(subjects, result) ?? succeeded(subjects, result);
}

/** The objects that were judged, the decisive one first, and what the command reported. */
function evidenceOf(
  { trouble, refusal }: Judgement,
  subjects: readonly KeyedObject[],
  result: Result,
): Evidence {
  const { writes, command } = result;
  const judged = distinct([
    ...(trouble ? [trouble] : []),
    ...writes.filter(({ isOwn }) => isOwn),
    ...subjects,
    ...writes,
    ...emptiedServicesOf(result),
    ...remainingClaimsOf(result),
  ]);
  const reported =
    refusal && observedAll([refusal.request, ...(command?.output ?? []), command?.exit ?? undefined]);
  return {
    kind: 'all',
    of: [...(reported ? [reported] : []), ...judged.map((one) => finalEvidenceOf(one, result))],
  };
}

export function verdictOf(result: Result): Verdict {
  const subjects = distinct([...subjectsOf(result), ...unreleasingOwnersOf(result)]);
  const judgement = judgementOf(subjects, result);
  return { ...judgement, evidence: evidenceOf(judgement, subjects, result) };
}
