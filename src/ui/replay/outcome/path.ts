/** Numbers a chain, and names who acts at each stage and what they do. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { isPodTerminal } from '../../../kube/pods/pod-status.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { countOf, type Fact, fact, valuesOf } from '../../../protocol/cited-text.ts';
import { isAutoscalerTrouble } from './autoscaler.ts';
import { causesFirst } from './causal-order.ts';
import { allOf, type Cited, type Evidence, observed, observedAll } from '../../../protocol/evidence.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { hasNewImage, readyAddressesOf } from '../../cluster-model/objects/effect.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import type { Translate } from '../../kit/i18n.ts';
import { compareNames } from '../../narration/decision/checks.ts';
import { TONES } from '../../shapes/basics.ts';
import type { Place } from '../../shapes/poses/pose.ts';
import { syncsAfter } from '../../story/motions/proxy.ts';
import { accountOf, deliveriesOf, placeOf, senderOf, verbOf } from '../../story/motions/sender.ts';
import { aliasOf, specOf, statusField } from '../../story/poses/fields.ts';
import type { Writes } from '../../story/writes/causal-groups.ts';
import { downtimeOf } from '../parts/downtime.ts';
import { type Chain, chainOf, type Turn } from './chain.ts';
import {
  attemptsOf,
  type Message,
  nodeOfMessage,
  requestOf,
  watchEventsOf,
  workEventsOf,
} from './messages.ts';
import {
  distinct,
  dnsNameOf,
  endpointCountOf,
  finalEvidenceOf,
  isCrowded,
  isDeletion,
  isPod,
  isSame,
  isSlice,
  keptPodsOf,
  latestOf,
  losesEndpoints,
  nodeOf,
  pluralOf,
  type Result,
  shortKindOf,
  uidOf,
  unregisteredOf,
} from './result.ts';
import type { Trouble, Verdict } from './verdict.ts';

/** What a kubelet does with its Pods. */
type Work = 'start' | 'stop' | 'startStop' | 'restart';

export interface Hop {
  /** `local` is work on a node, which sends no request. */
  readonly kind: 'write' | 'watch' | 'local';
  /** Its turn, from 0. The command's line may fork, and its branches share one. */
  readonly index: number;
  readonly verb: string;
  /** Set if `verb` names a kubelet's work. */
  readonly work?: Work;
  readonly colour: string;
  /** The slot of the chain that its line touches, or -1. */
  readonly slot: number;
  readonly writes: readonly Write[];
  /** What it stands for in the trace. A write has one request for each record. */
  readonly messages: readonly Message[];
  /** It is one of those branches. One label counts both. */
  readonly isFork?: boolean;
  /** The kubelets also start Pods, and this hop stops the others. */
  readonly isSeparateStop?: boolean;
  /** It is the call that fails for the troubled Pod, whatever happens to the others. */
  readonly isCause?: boolean;
  /** It takes place beside that call, and has no number. */
  readonly isAside?: boolean;
}

/** What kube-proxy has written to a node's kernel, or removed from it. */
export interface Rules {
  readonly from: readonly string[];
  readonly to: string;
  readonly colour: string;
  readonly isRemoved: boolean;
  /** By node. */
  readonly evidence: ReadonlyMap<string, Evidence>;
}

export interface Stage {
  /** `other` is a program in a Pod, or one outside the cluster. */
  readonly place: Place | 'other';
  readonly names: readonly string[];
  readonly note: string;
  /** What each of `names` does. */
  readonly notes?: readonly string[];
  /** What its notes rest on. */
  readonly evidence?: Evidence | undefined;
  readonly hops: readonly Hop[];
  readonly nodes?: readonly string[];
  readonly pods?: readonly KeyedObject[];
  readonly rules?: Rules;
  /** It is CoreDNS, which only watches. */
  readonly isDns?: boolean;
  /** The path stops here. */
  readonly isStop?: boolean;
  /** It stops here because the component is down. */
  readonly isDown?: boolean;
}

export interface Path extends Pick<Chain, 'slots' | 'hasSide'> {
  /** The client is the first, and only the last can be on the nodes. */
  readonly stages: readonly Stage[];
  readonly count: number;
  /** The index of the hop from which the steps repeat. */
  readonly loop: number | undefined;
  /** Each old Pod is deleted only after a new one is ready. */
  readonly isRolling: boolean;
  /** The built-in controllers that also acted. It has no hops. */
  readonly others: Stage | undefined;
  readonly kept: readonly KeyedObject[];
}

const NOTICEABLE_IN_US = 3_000_000;
/** The first that applies to any record decides. */
const EFFECT_COLOURS = [
  ['fail', TONES.bad],
  ['unschedulable', TONES.warning],
  ['ready', TONES.good],
] as const;

const unique = (all: readonly string[]): readonly string[] => [...new Set(all)];
const isKubelet = ({ request }: Write): boolean => placeOf(request.from) === 'nodes';
export const times = (name: string, n: number): string => (n > 1 ? `${name} ×${n}` : name);

function colourOf(writes: readonly Write[], { cluster }: Result): string {
  const [colour, other] = new Set(writes.map(({ object }) => cluster.colourOf(object)));
  return colour !== undefined && other === undefined ? colour : TONES.plain;
}

const verbsOf = (writes: readonly Write[]): readonly string[] =>
  unique(
    writes.map(({ request, before }) =>
      before ? verbOf(request) : request.verb === 'PATCH' ? 'apply' : 'create',
    ),
  );

/** One write for each record. A component that updates a record and then deletes it has deleted it. */
export const recordsOf = (writes: readonly Write[]): readonly Write[] =>
  distinct(writes).map(
    (first) =>
      (first.before && writes.find((one) => uidOf(one) === uidOf(first) && isDeletion(one))) ?? first,
  );

/** It also deletes kinds that no story shows, such as Events, so a count would be too low. */
const emptiesNamespace = (records: readonly Write[]): boolean =>
  records.every((one) => accountOf(one) === 'namespace-controller' && one.object.kind !== 'Namespace');

function writeHop(writes: readonly Write[], slot: number, result: Result): Hop {
  const records = recordsOf(writes);
  const [verb = '', other] = verbsOf(records);
  // A kubelet's request is a Pod's second DELETE, which must not look like the first.
  const isRemoval = records.every((one) => isKubelet(one) && isDeletion(one));
  const effects = new Set(distinct(writes.toReversed()).map(({ effect }) => effect));
  // The cards show records and the steps show requests, so a count must fit both. A kubelet's counts its Pods.
  const isCounted =
    !emptiesNamespace(records) && (writes.length === records.length || writes.every(isKubelet));
  const requests = records.map((record) => requestOf(record, result));
  const name = other ? 'write' : isRemoval ? result.t('replay.outcome.remove') : verb;
  const colour = records.every(({ before }) => before === undefined)
    ? colourOf(records, result)
    : (EFFECT_COLOURS.find(([effect]) => effects.has(effect))?.[1] ?? 'var(--now)');
  return {
    kind: 'write',
    index: 0,
    verb: isCounted ? times(name, records.length) : name,
    colour,
    slot,
    writes,
    messages: isCounted ? requests : [...new Set(requests)],
  };
}

function watchHops(
  writes: readonly Write[],
  slot: number,
  isReceiver: (part: PartId) => boolean,
  result: Result,
): readonly Hop[] {
  const messages = watchEventsOf(writes, isReceiver, result);
  return messages.length > 0
    ? [{ kind: 'watch', index: 0, verb: 'watch', colour: colourOf(writes, result), slot, writes, messages }]
    : [];
}

const countOfRequests = (records: readonly Write[]): Fact<number> =>
  countOf(records.map(({ request }) => observed(request)));

const evidenceOfAll = (facts: readonly Cited[]): Evidence =>
  allOf(...(facts.map(({ evidence }) => evidence) as [Evidence, ...Evidence[]]));

/** Such as "2 PVCs and 2 Pods". */
function countedOf(records: readonly Write[], t: Translate): Fact<string> {
  const kinds = [...groupBy(records, ({ object }) => shortKindOf(object.kind))];
  const counted = (kind: string | undefined, n: number) =>
    t('replay.outcome.counted', { n, kind: kind ?? '', kinds: pluralOf(kind, t) });
  const [first = '', second] = kinds.map(([kind, { length }]) => counted(kind, length));
  if (kinds.length > 2) return fact(counted(undefined, records.length), countOfRequests(records).evidence);
  return fact(
    second === undefined ? first : t('replay.outcome.and', { first, second }),
    evidenceOfAll(kinds.map(([, some]) => countOfRequests(some))),
  );
}

/** Such as "deletes 2 Pods and creates 1 Pod". `by` counts the components. */
function deedsOf(records: readonly Write[], by: number, t: Translate): Fact<string> {
  const deeds = groupBy(records, (one) => (isDeletion(one) ? 'delete' : one.before ? 'update' : 'create'));
  const counts = [...deeds].map(([deed, some]) => ({ deed, ...countedOf(some, t) }) as const);
  const all = counts.map(({ deed, value }) => t(`replay.outcome.does.${deed}`, { by, records: value }));
  const [first, second] = [all.slice(0, -1).join(t('replay.outcome.comma')), all.at(-1) ?? ''];
  return fact(first === '' ? second : t('replay.outcome.both', { first, second }), evidenceOfAll(counts));
}

function noteOf(writes: Writes, t: Translate): Fact<string> {
  const [{ effect, trigger, request }] = writes;
  const [records, by] = [recordsOf(writes), unique(writes.map((one) => actorOf(one, t)[1])).length];
  const unplaced = countOfRequests(records.filter((one) => one.effect === 'unschedulable'));
  if (unplaced.value > 0)
    return fact(t('replay.outcome.does.unschedulable', { n: unplaced.value }), unplaced.evidence);
  const sent = observed(request, ...writes.map((one) => one.request));
  const bound = records.filter((one) => one.effect === 'bind').length;
  if (bound > 0)
    return fact(
      t(`replay.outcome.does.${records.some(isDeletion) ? 'preempt' : 'bind'}`, { n: bound }),
      sent,
    );
  if (records.every((one) => one.effect === 'endpoints'))
    return fact(t(`replay.outcome.does.${writes.every(losesEndpoints) ? 'unlist' : 'endpoints'}`), sent);
  if (records.every((one) => one.effect === 'remove' && one.request.verb !== 'DELETE'))
    return fact(t('replay.outcome.does.finalize', { by }), sent);
  if (records.every((one) => one.effect === 'status' && statusField(one.object)?.value === 'Bound'))
    return fact(t('replay.outcome.does.claims'), sent);
  if (records.every((one) => one.effect === 'status')) return fact(t('replay.outcome.does.status'), sent);
  if (emptiesNamespace(records)) return fact(t('replay.outcome.does.empty'), sent);
  const counted = countedOf(records, t);
  const isScaling = ({ before, after }: Write) => specOf(before).replicas !== specOf(after).replicas;
  if (records.some((one) => one.effect === 'update') && records.every(isScaling))
    return fact(t('replay.outcome.does.scale', { by, records: counted.value }), counted.evidence);
  const waitInUs = request.atUs - (trigger ?? request).atUs;
  if (records.length === 1 && effect === 'create' && waitInUs > NOTICEABLE_IN_US)
    return fact(
      t('replay.outcome.does.later', { records: counted.value, seconds: Math.round(waitInUs / 1_000_000) }),
      allOf(counted.evidence, observed(request, trigger)),
    );
  return deedsOf(records, by, t);
}

export function actorOf(write: Write, t: Translate): readonly [place: Stage['place'], name: string] {
  const { client, controllers } = senderOf(write, t).opens;
  const place = placeOf(write.request.from);
  // In a real cluster, a provisioner is a Pod.
  if (controllers) return [controllers.name ? 'other' : place, controllers.title ?? ''];
  if (client) return [write.isOwn ? place : 'other', client.name ?? ''];
  return [place, write.request.from.split('/')[0] ?? ''];
}

function rolesOf(
  writes: readonly Write[],
  t: Translate,
): Pick<Stage, 'names' | 'note' | 'notes' | 'evidence'> {
  const byName = groupBy(writes, (write) => actorOf(write, t)[1]);
  const notes = [...byName.values()].map((own) => noteOf(own as unknown as Writes, t));
  return {
    names: [...byName.keys()],
    note: noteOf(writes as Writes, t).value,
    notes: notes.map(({ value }) => value),
    evidence: evidenceOfAll(notes),
  };
}

/** Of a stage that succeeds for some Pods, or that starts some and stops others, the line shows that part. */
function mainOf(writes: Writes): readonly Write[] {
  const main = writes.filter((one) => one.effect === 'bind' || (isKubelet(one) && !isDeletion(one)));
  return main.length > 0 ? main : writes;
}

/** What a kubelet does before it sends these writes. */
export function workOf(writes: readonly Write[]): Work {
  const [stops, starts] = [writes.some(isDeletion), !writes.every(isDeletion)];
  if (writes.length > 0 && writes.every(hasNewImage)) return 'restart';
  return starts && stops ? 'startStop' : stops ? 'stop' : 'start';
}

export const namedWork = (work: Work, t: Translate): Pick<Hop, 'work' | 'verb'> => ({
  work,
  verb: t(`replay.outcome.${work}`),
});

function stageOf({ writes, slot, watched, source }: Turn, result: Result): Stage {
  const { t } = result;
  const [place = 'other', other] = new Set(writes.map((write) => actorOf(write, t)[0]));
  const roles = rolesOf(writes, t);
  const senders = new Set(writes.map(({ request }) => request.from));
  const watch = watchHops(watched, source, (part) => senders.has(part), result);
  const write = writeHop(mainOf(writes), slot, result);
  if (place !== 'nodes') return { place: other ? 'other' : place, ...roles, hops: [...watch, write] };
  const colour = writes.some(({ effect }) => effect !== 'fail') ? colourOf(writes, result) : TONES.bad;
  const messages = workEventsOf(writes, result);
  const work: Hop = {
    kind: 'local',
    index: 0,
    ...namedWork(workOf(writes), t),
    colour,
    slot: -1,
    writes,
    messages,
  };
  const pods = distinct(writes);
  return { place, names: roles.names, note: '', hops: [...watch, work, write], pods };
}

/** A kubelet also starts a Pod that gets stuck before any report, and stops one whose record is removed at once. */
function withUnreported(stages: readonly Stage[], { slots }: Chain, result: Result): readonly Stage[] {
  const stage = stages.find(({ place }) => place === 'nodes');
  const held = new Set((stage ? slots : slots.slice(-1)).flat().map(uidOf));
  const [reported, lost] = [new Set(stage?.pods?.map(uidOf)), new Set(['', ...unregisteredOf(result)])];
  const last = distinct(result.writes.filter(isPod).toReversed())
    .filter((one) => held.has(uidOf(one)) && !reported.has(uidOf(one)) && !lost.has(nodeOf(one)))
    .filter(
      ({ effect, object }) => /^(?:create|bind|mark|remove)$/.test(effect) && !isPodTerminal(object as Pod),
    )
    .toReversed();
  const events = last.length > 0 ? deliveriesOf(result.cluster, last as unknown as Writes, 'kubelet') : [];
  const told = last.filter(({ key }) => events.some(({ subject }) => subject === key));
  const [watch] = watchHops(told, slots.length - 1, (part) => part.startsWith('kubelet/'), result);
  if (watch === undefined) return stages;
  const { hops = [watch, { ...watch, kind: 'local', slot: -1, writes: [] }], pods = [] } = stage ?? {};
  const withWork = (hop: Hop): Hop => {
    if (hop.kind === 'write') return hop;
    if (hop.kind === 'watch') return { ...hop, messages: [...new Set([...hop.messages, ...watch.messages])] };
    const writes = [...hop.writes, ...told];
    return { ...hop, writes, ...namedWork(workOf(writes), result.t), messages: workEventsOf(writes, result) };
  };
  return [
    ...stages.filter((one) => one !== stage),
    { place: 'nodes', names: ['kubelet'], note: '', hops: hops.map(withWork), pods: [...pods, ...told] },
  ];
}

function rulesOf(
  services: readonly Write[],
  slices: readonly Write[],
  result: Result,
): Omit<Rules, 'evidence'> {
  const [{ t }, { object, after }] = [result, services[0] as Write];
  const { clusterIP = '', ports: [port] = [] } = specOf(object);
  const listing = after ? services.flatMap((one) => result.cluster.dependentsOf(one.object)) : slices;
  // Several Services may select the same Pods.
  const n = new Set(listing.flatMap((slice) => readyAddressesOf(slice.object))).size;
  const addresses = [
    port ? `${clusterIP}:${port.port}` : clusterIP,
    ...(port?.nodePort ? [t('replay.outcome.nodePort', { port: String(port.nodePort) })] : []),
  ];
  return {
    from: services.length > 1 ? [countedOf(services, t).value] : addresses,
    to: t('replay.outcome.counted', { n, kind: 'Pod', kinds: pluralOf('Pod', t) }),
    colour: colourOf(services, result),
    isRemoved: after === undefined,
  };
}

/** kube-proxy writes to the kernel, not to the API. */
function proxyStageOf({ slots }: Chain, result: Result): Stage | undefined {
  const { writes, cluster, t } = result;
  const latest = distinct(writes.toReversed());
  const slices = latest.filter((one) => isSlice(one) && readyAddressesOf(one.object).length > 0);
  // A new type or port changes the rules without changing an EndpointSlice.
  const isEdited = writes.every(({ isOwn, effect }) => isOwn && effect === 'update');
  const services = latest.filter(
    ({ isOwn, object }) =>
      isOwn &&
      specOf(object).clusterIP !== 'None' &&
      (isEdited
        ? object.kind === 'Service' && endpointCountOf(object, cluster) > 0
        : slices.some((slice) => slice.object.metadata.ownerReferences?.[0]?.uid === object.metadata.uid)),
  );
  const [sent] = isEdited ? services : slices;
  const [service] = services;
  if (!sent || !service) return undefined;
  // The rules go with their Service, before its EndpointSlices do.
  const synced = syncsAfter(cluster.trace, service.after ? sent : service, cluster.us);
  if (synced.length === 0) return undefined;
  const sources = [...services, ...slices].map((one) => finalEvidenceOf(one, result));
  const kernels = synced.map(({ sync }) => [nodeOfMessage(sync), allOf(observed(sync), ...sources)] as const);
  const rules = { ...rulesOf(services, slices, result), evidence: new Map(kernels) };
  return {
    place: 'nodes',
    names: ['kube-proxy'],
    note: rules.isRemoved ? '' : `${rules.from[0]} → ${rules.to}`,
    rules,
    evidence: observedAll(synced.map(({ sync }) => sync)),
    nodes: [...rules.evidence.keys()],
    hops: watchHops(
      isEdited ? services : (slots.at(-1) ?? []).filter(isSlice),
      slots.length - 1,
      (part) => synced.some(({ event }) => event.to === part),
      result,
    ).flatMap((hop) => [
      hop,
      {
        ...hop,
        kind: 'local',
        verb: t(`replay.outcome.${rules.isRemoved ? 'remove' : 'sync'}`),
        slot: -1,
        writes: [],
        messages: synced.map(({ sync }) => sync),
      },
    ]),
  };
}

const isDnsServer = (part: PartId, { trace, us }: Result['cluster']): boolean =>
  trace.dynamicComponents.at(part, us)?.entry.kind === 'coredns';

/** A Service without a cluster IP exists only in DNS. */
function dnsStageOf({ slots }: Chain, result: Result): Stage | undefined {
  const { writes, cluster, t } = result;
  const [service, other] = distinct(writes.filter(({ isOwn }) => isOwn));
  const object = service?.after;
  if (!service || !object || other) return undefined;
  const [alias, n] = [aliasOf(object), endpointCountOf(object, cluster)];
  if (!alias && (specOf(object).clusterIP !== 'None' || n === 0)) return undefined;
  const name = dnsNameOf(object);
  return {
    place: 'other',
    names: ['CoreDNS'],
    isDns: true,
    note: alias ? `${name} → CNAME ${alias}` : t('replay.outcome.does.resolve', { name, n }),
    evidence: allOf(
      finalEvidenceOf(service, result),
      ...cluster.dependentsOf(object).map((slice) => finalEvidenceOf(slice, result)),
    ),
    hops: watchHops(slots.at(-1) ?? [], slots.length - 1, (part) => isDnsServer(part, cluster), result),
  };
}

/** The built-in controller that acts on an object next. */
function controllerFor({ object: { kind }, name }: Trouble): string | undefined {
  if (name === 'endpoints') return 'EndpointSlice';
  if (kind === 'HorizontalPodAutoscaler') return 'HPA';
  if (kind === 'PersistentVolumeClaim') return 'PersistentVolume';
  if (kind === 'Deployment' && (name === 'broken' || name === 'unadmitted')) return 'ReplicaSet';
  return /^(?:Deployment|(?:Replica|Stateful|Daemon)Set|Job)$/.test(kind) ? kind : undefined;
}

/** kube-scheduler may serve several names, but one that gets no answer is another scheduler's. */
function schedulerFor({ object, name }: Trouble): string {
  const { schedulerName = 'default-scheduler' } = (object as Pod).spec;
  return name === 'unschedulable' || name === 'unbound' || schedulerName === 'default-scheduler'
    ? 'kube-scheduler'
    : schedulerName;
}

function withStopOnNode(stages: readonly Stage[], pod: Trouble): readonly Stage[] {
  const { hops = [], pods = [] } = stages.find(({ names }) => names.includes('kubelet')) ?? {};
  return [
    ...stages.filter(({ place }) => place !== 'nodes'),
    { place: 'nodes', names: ['kubelet'], note: '', hops, pods: distinct([pod, ...pods]), isStop: true },
  ];
}

const stopNoteOf = ({ name }: Trouble, t: Translate): Partial<Stage> =>
  name === 'unadmitted' || name === 'unbound' || isAutoscalerTrouble(name)
    ? { note: t(`replay.outcome.does.${name}`) }
    : {};

/** Marks the responsible component's stage, or adds one if it has written nothing. */
function withStop(stages: readonly Stage[], trouble: Trouble, result: Result): readonly Stage[] {
  const { cluster, t } = result;
  if (/^(?:finalizer|propagating|unpropagated)$/.test(trouble.name)) return stages;
  if (isPod(trouble) && nodeOf(trouble) !== '') return withStopOnNode(stages, trouble);
  const kind = controllerFor(trouble);
  if (kind === undefined && !isPod(trouble)) return stages;

  const [place, name] = kind
    ? (['controllers', t('stage.controller', { kind })] as const)
    : (['scheduler', schedulerFor(trouble)] as const);
  const found = stages.findLast(({ names }) => names.includes(name));
  // The controller has done its part: the fault is in the Service or its Pods.
  if (found && trouble.name === 'endpoints') return stages;
  const own = stopNoteOf(trouble, t);
  if (found) return stages.map((stage) => (stage === found ? { ...stage, ...own, isStop: true } : stage));
  const end = stages.findIndex((stage) => stage.place === 'nodes');
  // The chain has reached the nodes, so the controller has either done its part, or belongs to another chain.
  if (kind && end >= 0) return stages;
  const component = kind ? 'kube-controller-manager' : name;
  const downtime = downtimeOf(cluster, component);
  const note = t(downtime === 'down' ? 'replay.down' : `replay.outcome.${downtime ?? 'does.nothing'}`);
  return stages.toSpliced(end < 0 ? stages.length : end, 0, {
    place,
    names: [name],
    note,
    hops: [],
    isStop: true,
    isDown: downtime !== undefined,
    ...own,
  });
}

/** The kubelet's work is named after the call that fails. */
function withCause(stage: Stage, { cause, kind, trouble }: Verdict, result: Result): Stage | undefined {
  const [watch, ...rest] = stage.hops;
  if (!cause || !trouble || !stage.isStop || stage.place !== 'nodes' || watch?.kind !== 'watch')
    return undefined;
  const messages = attemptsOf(trouble, cause, result);
  // A probe that is not due yet has not been sent.
  if (messages.length === 0) return undefined;
  const work: Hop = {
    ...(rest[0] ?? watch),
    kind: 'local',
    slot: -1,
    messages,
    isCause: true,
    verb: result.t(`replay.outcome.cause.${cause.name}`),
    colour: kind === 'failed' ? TONES.bad : TONES.warning,
  };
  return { ...stage, hops: [watch, work, ...rest.slice(1)] };
}

/** The old Pods and their ReplicaSets, if each of these Pods is deleted only after another new one is ready. */
function retiredOf({ writes }: Result): readonly Write[] {
  const created = new Set(writes.filter(({ before }) => !before).map(uidOf));
  const ready = distinct(writes.filter((one) => one.effect === 'ready' && created.has(uidOf(one))));
  const pods = distinct(writes.filter((one) => isPod(one) && isDeletion(one) && !created.has(uidOf(one))));
  if (!pods.every(({ isOwn, event }, i) => !isOwn && event.id > (ready[i]?.event.id ?? Infinity))) return [];
  const owners = new Set(pods.map(({ object }) => object.metadata.ownerReferences?.[0]?.uid));
  return [...pods, ...writes.filter((one) => one.object.kind === 'ReplicaSet' && owners.has(uidOf(one)))];
}

/** If the kubelets start some Pods and stop others, these are two hops. A rolling update stops them after the report. */
function withSeparateStop(stage: Stage, isRolling: boolean, result: Result): Stage {
  const { hops } = stage;
  const work = hops.find(({ kind }) => kind === 'local');
  const deletions = distinct(result.writes.filter(isDeletion).toReversed());
  const starts = work?.writes.filter((one) => !deletions.some((deletion) => isSame(deletion, one))) ?? [];
  const stops = deletions
    .filter((deletion) => work?.writes.some((one) => isSame(deletion, one)))
    .toReversed();
  if (!work || starts.length === 0 || stops.length === 0) return stage;
  const hopOf = (writes: readonly Write[]): Hop => ({
    ...work,
    writes,
    ...namedWork(workOf(writes), result.t),
    messages: workEventsOf(writes, result),
  });
  const index = hops.indexOf(work);
  const stop = { ...hopOf(stops), isSeparateStop: true };
  return {
    ...stage,
    hops: hops.with(index, hopOf(starts)).toSpliced(isRolling ? hops.length : index + 1, 0, stop),
  };
}

/** The numbers follow the new Pods. */
function withRetirement(stage: Stage, retired: readonly Write[], result: Result): Stage {
  const [{ t }, { hops, place }, uids] = [result, stage, new Set(retired.map(uidOf))];
  const last = hops.at(-1);
  const parts = groupBy(last?.writes ?? [], (one) => uids.has(uidOf(one)));
  const [early, late] = [parts.get(false), parts.get(true)] as (Writes | undefined)[];
  if (place !== 'controllers' || !last || !early || !late) return stage;
  const first = noteOf(early, t);
  const n = countOfRequests(distinct(late));
  return {
    ...stage,
    note: t(`replay.outcome.does.${isPod(late[0]) ? 'retire' : 'shrink'}`, valuesOf({ first, n })),
    evidence: evidenceOfAll([first, n]),
    hops: hops.with(-1, writeHop(early, last.slot, result)),
  };
}

/** The controllers of the chains that are not drawn. */
function othersOf({ rest }: Chain, stages: readonly Stage[], t: Translate): Stage | undefined {
  const drawn = new Set(['kube-controller-manager', ...stages.flatMap(({ names }) => names)]);
  const writes = rest.filter((write) => {
    const [place, name] = actorOf(write, t);
    return place === 'controllers' && !drawn.has(name);
  });
  return writes.length > 0 ? { place: 'controllers', ...rolesOf(writes, t), hops: [] } : undefined;
}

/** A component that acts twice in a row has one stage. */
function joined(stages: readonly Stage[], t: Translate): readonly Stage[] {
  const all: Stage[] = [];
  for (const stage of stages) {
    const last = all.at(-1);
    if (last?.names.join() !== stage.names.join() || last.place !== stage.place) all.push(stage);
    else {
      const hops = [...last.hops, ...stage.hops];
      const writes = hops.flatMap((hop) => (hop.kind === 'write' ? hop.writes : []));
      all[all.length - 1] = { ...stage, hops, ...rolesOf(writes, t) };
    }
  }
  return all;
}

/** A separate stop follows the last write that has led to it, which may be long before the other Pods are bound. */
function inTurns(hops: readonly Hop[], { cluster: { trace } }: Result): readonly Hop[] {
  const stop = hops.find(({ isSeparateStop }) => isSeparateStop);
  if (stop === undefined || stop === hops.at(-1)) return hops;
  const others = hops.filter((hop) => hop !== stop);
  const causesOf = (messages: readonly Message[]) =>
    new Set(messages.flatMap(({ id }) => trace.causesOf(id)));
  const stops = stop.messages.toSorted((a, b) => a.atUs - b.atUs);
  const beforeStarts = causesOf(others.flatMap(({ kind, messages }) => (kind === 'local' ? messages : [])));
  // If stops and starts take turns, the numbers show the first round.
  const causes = causesOf(stops.some((one) => beforeStarts.has(one)) ? stops.slice(0, 1) : stops);
  const isCause = (write: Write) =>
    causes.has(write.request) ||
    (isDeletion(write) && !isKubelet(write) && stop.writes.some((one) => isSame(one, write)));
  const index = others.findLastIndex(({ kind, writes }) => kind === 'write' && writes.some(isCause));
  return index < 0 ? hops : others.toSpliced(index + 1, 0, stop);
}

/** The command's two lines are one that forks, unless it does one thing first and another afterwards. */
function numbered(stages: readonly Stage[], result: Result): readonly Stage[] {
  const own = stages[0]?.hops ?? [];
  const [side = [], main = []] = own.map(({ writes }) => writes);
  const isSequence =
    side.every(({ event }) => event.id < (main[0]?.event.id ?? 0)) &&
    verbsOf(side).every((one) => !verbsOf(main).includes(one));
  const { verb } = writeHop([...side, ...main], 0, result);
  const branches = main.length > 0 && !isSequence ? own : [];
  const usual = inTurns(
    stages.flatMap(({ hops }) => hops),
    result,
  ).filter((hop) => !branches.includes(hop));
  const turns = causesFirst(usual, result.cluster.trace);
  return stages.map((stage) => ({
    ...stage,
    nodes: (stage.nodes ?? unique((stage.pods ?? []).map(nodeOf))).toSorted(compareNames),
    hops: stage.hops.map((hop) =>
      branches.includes(hop)
        ? { ...hop, index: 0, verb, colour: TONES.plain, isFork: true }
        : { ...hop, index: turns.indexOf(hop) + Number(branches.length > 0) },
    ),
  }));
}

/** A Pod that is created after a kubelet's report belongs to another round. */
function loopOf(stages: readonly Stage[]): number | undefined {
  const isLater = ({ cause, isOwn }: Write): boolean =>
    !isOwn && cause !== undefined && (isKubelet(cause) || isLater(cause));
  const hops = stages.flatMap((stage) => stage.hops.filter(({ kind }) => kind === 'write'));
  const creations = hops.flatMap(({ writes }) =>
    writes.filter((one) => isPod(one) && one.effect === 'create'),
  );
  if (!creations.some(isLater) || creations.every(isLater)) return undefined;
  const first = stages.find((stage) =>
    stage.hops.some((hop) => hops.includes(hop) && hop.writes.some(isLater)),
  );
  // A ReplicaSet is created once. The later rounds only scale it.
  const isOnce = first?.hops.some(({ writes }) =>
    writes.some(({ effect, object }) => effect === 'create' && object.kind === 'ReplicaSet'),
  );
  return (first && isOnce ? stages[stages.indexOf(first) + 1] : first)?.hops[0]?.index ?? 0;
}

export function pathOf(result: Result, verdict: Verdict): Path {
  const [{ t }, { trouble, refusal }] = [result, verdict];
  const pods = distinct(result.writes.filter(isPod));
  const focus = isCrowded(result) ? pods.find((pod) => isSame(pod, trouble)) : undefined;
  const chain = chainOf(result.writes, focus);
  const drawn = new Set(chain.slots.flat().map(uidOf));
  const unfollowed = (focus ? pods : []).flatMap((pod) => {
    const object = latestOf(pod, result.cluster);
    return object && !drawn.has(uidOf(pod)) ? { key: pod.key, object } : [];
  });
  const end = dnsStageOf(chain, result) ?? proxyStageOf(chain, result);
  const turns = chain.turns.map((turn) => stageOf(turn, result));
  const written = withUnreported(joined(turns, t), chain, result);
  const all = end?.hops.length && written.at(-1)?.place !== 'nodes' ? [...written, end] : written;
  const marked = all.map((stage, i) => (refusal && i === 0 ? { ...stage, isStop: true } : stage));
  const stopped = trouble ? withStop(all, trouble, result) : marked;
  const retired = verdict.kind === 'succeeded' ? retiredOf(result) : [];
  const stages = numbered(
    stopped
      .map(
        (stage) => withCause(stage, verdict, result) ?? withSeparateStop(stage, retired.length > 0, result),
      )
      .map((stage) => withRetirement(stage, retired, result))
      .map((stage) => ({ ...stage, hops: stage.hops.filter(({ messages }) => messages.length > 0) })),
    result,
  );
  return {
    slots: chain.slots,
    hasSide: chain.hasSide,
    stages,
    count: Math.max(...stages.flatMap(({ hops }) => hops.map(({ index }) => index + 1))),
    loop: loopOf(stages),
    isRolling: retired.length > 0,
    others: focus ? undefined : othersOf(chain, stages, t),
    kept: [...keptPodsOf(result), ...unfollowed],
  };
}
