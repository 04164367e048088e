/** Judges a command by what the API says at the end of its story. */
import type { Condition, KubeObject } from '../../../kube/json/value.ts';
import { isPodReady } from '../../../kube/pods/pod-status.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Text } from '../../../protocol/text.ts';
import { isFailing, isUnschedulable, readyAddressesOf } from '../../cluster-model/objects/effect.ts';
import { fieldChanges } from '../../cluster-model/objects/field-changes.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import type { Translate } from '../../kit/i18n.ts';
import { objectParams } from '../../story/motions/write.ts';
import { specOf } from '../../story/poses/fields.ts';
import { nameOf } from '../../story/poses/names.ts';
import type { Writes } from '../../story/writes/causal-groups.ts';
import { objectStatus } from '../../widgets/objects/object-status.ts';
import type { Call } from '../../cluster-model/messages/calls.ts';
import type { Command } from '../command/command.ts';
import { linesOf } from '../parts/output.ts';
import type { Named } from '../parts/texts.ts';

export type VerdictKind = 'succeeded' | 'failed' | 'waiting' | 'ongoing';

export interface Verdict {
  readonly kind: VerdictKind;
  /** The deciding fact. */
  readonly headline: string;
  /** What the API says about the cause. The diagnosis takes its place. */
  readonly message: string;
  readonly caption: readonly [what: Named<'what'>, why: Named<'why'>, params: Text['params']];
  /** The subjects whose diagnosis explains it. */
  readonly concerns: readonly string[];
  readonly trouble?: Trouble;
  readonly rejected?: Call;
  /** The command itself reported an error. */
  readonly isRefused?: boolean;
}

export interface Trouble extends KeyedObject {
  readonly name: keyof typeof TROUBLES;
  /** In Kubernetes' own words, such as ErrImagePull. */
  readonly reason: string;
}

interface EventFields {
  readonly type?: string;
  readonly message?: string;
  readonly involvedObject?: { readonly uid?: string };
}

/** The end of a command's story. */
export interface Result {
  readonly cluster: Snapshot;
  readonly writes: Writes;
  readonly command: Command | undefined;
  readonly t: Translate;
}

/** The first in this list decides. */
const TROUBLES = {
  broken: 'failed',
  failing: 'failed',
  restarted: 'failed',
  unschedulable: 'waiting',
  unready: 'waiting',
  finalizer: 'waiting',
  pending: 'waiting',
  ongoing: 'ongoing',
  endpoints: 'waiting',
  unserved: 'waiting',
} as const satisfies Record<string, VerdictKind>;

const WORKLOAD = /^(?:Deployment|ReplicaSet|ReplicationController|StatefulSet|DaemonSet|Job)$/;
/** The user asked for these states, or they are no fault. */
const INTENDED = /^(?:Paused|Suspended|Released|InsufficientPods)$|SchedulingDisabled/;

export const isDeletion = ({ effect }: Write): boolean => effect === 'mark' || effect === 'remove';

/** Undefined once the object is gone, even if another has taken its name. */
export function latestOf({ key, object }: KeyedObject, cluster: Snapshot): KubeObject | undefined {
  const latest = cluster.index.get<KubeObject>(key);
  return latest?.metadata.uid === object.metadata.uid ? latest : undefined;
}

const distinct = <One extends KeyedObject>(all: readonly One[]): readonly One[] => [
  ...new Map(all.map((one) => [one.object.metadata.uid, one])).values(),
];

const containersOf = ({ status }: Pod) => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
];

const restartsOf = (pod: Pod): number =>
  containersOf(pod).reduce((sum, { restartCount = 0 }) => sum + restartCount, 0);

/** Since the command. A container that gets a new image restarts on purpose. */
export function newRestartsOf({ key, object }: KeyedObject, { cluster, writes }: Result): number {
  const before = cluster.trace.objectAt(key, writes[0].request.atUs)?.object as Pod | undefined;
  if (before === undefined || before.metadata.uid !== object.metadata.uid) return restartsOf(object as Pod);
  const images = fieldChanges(before, object).filter(({ path }) => path.endsWith('.image'));
  return restartsOf(object as Pod) - restartsOf(before) - images.length;
}

/** What the command has touched, with its workloads and their Pods. A new label says nothing about health. */
function subjectsOf({ cluster, writes }: Result): readonly KeyedObject[] {
  const changed = writes.filter(
    ({ effect, before, after }) =>
      effect !== 'update' || fieldChanges(before, after).some(({ path }) => !path.startsWith('metadata.')),
  );
  const touched = distinct(changed).flatMap((write) => {
    const object = latestOf(write, cluster);
    const own = object ? [{ key: write.key, object }] : [];
    const top = [...own, ...cluster.ownersOf(object ?? write.object)].findLast((one) =>
      WORKLOAD.test(one.object.kind),
    );
    return top ? [top] : own;
  });
  return distinct(touched).flatMap((one) => {
    const isDone = objectStatus(one.object)?.word === 'Complete';
    const pods = WORKLOAD.test(one.object.kind) && !isDone ? cluster.podsOf(one.object) : [];
    return [
      ...pods.map((object) => ({ key: `pods/${object.metadata.namespace}/${object.metadata.name}`, object })),
      one,
    ];
  });
}

function podTroubleOf(entry: KeyedObject, result: Result): Trouble['name'] | undefined {
  const pod = entry.object as Pod;
  const isOver = pod.status?.phase === 'Failed' && !result.writes.some(({ key }) => key === entry.key);
  if (pod.metadata.deletionTimestamp) return pod.metadata.finalizers?.length ? 'finalizer' : 'ongoing';
  if (pod.status?.phase === 'Succeeded' || isOver) return undefined;
  if (isFailing(pod)) return 'failing';
  if (newRestartsOf(entry, result) > 0) return 'restarted';
  if (isUnschedulable(pod)) return 'unschedulable';
  if (isPodReady(pod)) return undefined;
  return pod.status?.phase === 'Running' ? 'unready' : 'ongoing';
}

const endpointCountOf = (service: KubeObject, cluster: Snapshot): number =>
  cluster.dependentsOf(service).flatMap(({ object }) => readyAddressesOf(object)).length;

const hasSelector = (object: KubeObject): boolean =>
  object.kind === 'Service' &&
  specOf(object).selector !== undefined &&
  specOf(object).clusterIP !== undefined;

/** Ingress controllers come with an IngressClass, and publish their address. */
const isUnserved = ({ key, object }: KeyedObject, { index }: Snapshot): boolean =>
  key.startsWith('ingresses.networking.k8s.io/') &&
  !JSON.stringify(object['status'] ?? {}).includes('"ingress"') &&
  index.list('ingressclasses.networking.k8s.io').length === 0;

function troubleNameOf(entry: KeyedObject, result: Result): Trouble['name'] | undefined {
  const { object } = entry;
  if (object.kind === 'Pod') return podTroubleOf(entry, result);
  if (object.metadata.deletionTimestamp) return 'finalizer';
  if (hasSelector(object) && endpointCountOf(object, result.cluster) === 0) return 'endpoints';
  if (isUnserved(entry, result.cluster)) return 'unserved';
  const { glyph = 'ready', word = '' } = objectStatus(object) ?? {};
  // A custom resource may have a phase whose meaning we do not know.
  if (glyph === 'ready' || glyph === 'unknown' || INTENDED.test(word)) return undefined;
  if (glyph === 'failed') return 'broken';
  return WORKLOAD.test(object.kind) ? 'ongoing' : 'pending';
}

function troublesOf(subjects: readonly KeyedObject[], result: Result): readonly Trouble[] {
  const order = Object.keys(TROUBLES);
  return subjects
    .flatMap((entry) => {
      const name = troubleNameOf(entry, result);
      const word = entry.object.metadata.deletionTimestamp ? 'Terminating' : objectStatus(entry.object)?.word;
      return name ? [{ ...entry, name, reason: word ?? '' }] : [];
    })
    .toSorted((a, b) => order.indexOf(a.name) - order.indexOf(b.name));
}

/** The latest warning about an object, or else its latest Event. */
function eventOf({ metadata }: KubeObject, cluster: Snapshot): string | undefined {
  const events = cluster.index
    .list<KubeObject & EventFields>('events')
    .flatMap(({ object }) => (object.involvedObject?.uid === metadata.uid ? [object] : []));
  return (events.findLast(({ type }) => type === 'Warning') ?? events.at(-1))?.message;
}

function messageOf({ object, name }: Trouble, cluster: Snapshot): string {
  if (name === 'restarted' || name === 'unready') return eventOf(object, cluster) ?? '';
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

function troubled(trouble: Trouble, all: readonly Trouble[], result: Result): Verdict {
  const { cluster, writes, t } = result;
  const { name, object, reason } = trouble;
  const params = {
    kind: object.kind,
    name: nameOf(object),
    reason,
    n: name === 'restarted' ? newRestartsOf(trouble, result) : 0,
    seconds: Math.max(1, Math.round((cluster.us - writes[0].request.atUs) / 1_000_000)),
  };
  const owner = cluster.ownersOf(object).findLast((one) => WORKLOAD.test(one.object.kind)) ?? trouble;
  const { ready = 0, desired } = objectStatus(owner.object) ?? {};
  const count = owner.object.kind === 'Job' ? 'completions' : 'count';
  return {
    kind: TROUBLES[name],
    headline: sentences(
      [
        t(`replay.outcome.is.${name}`, params),
        ...(desired && WORKLOAD.test(owner.object.kind) && ready < desired
          ? [t(`replay.outcome.is.${count}`, { ready, desired })]
          : []),
      ],
      t,
    ),
    message: name === 'ongoing' ? '' : messageOf(trouble, cluster),
    caption: [`outcome.${name}`, `outcome.${name}`, params],
    concerns: all.map(({ key }) => key),
    trouble,
  };
}

const sentences = (all: readonly string[], { locale }: Translate): string =>
  all.join(locale === 'en' ? ' ' : '');

interface Fact {
  readonly name: 'ready' | 'empty' | 'complete' | 'running' | 'exited' | 'serving' | 'deleted' | 'evicted';
  readonly params: NonNullable<Text['params']>;
}

function factAbout(
  objects: readonly KubeObject[],
  name: Fact['name'],
  counts: (object: KubeObject) => { readonly ready?: number; readonly desired?: number } | undefined,
): readonly Fact[] {
  const [first] = objects;
  if (first === undefined) return [];
  const sum = (field: 'ready' | 'desired') => objects.reduce((n, one) => n + (counts(one)?.[field] ?? 0), 0);
  const params = { n: objects.length, kind: first.kind, name: nameOf(first) };
  const [ready, desired] = [sum('ready'), sum('desired')];
  return [
    { name: name === 'ready' && desired === 0 ? 'empty' : name, params: { ...params, ready, desired } },
  ];
}

function deletionFacts({ writes, cluster, t }: Result): readonly Fact[] {
  const gone = distinct(writes.filter((write) => isDeletion(write) && !latestOf(write, cluster)));
  const asked = distinct(writes.filter((write) => write.isOwn && isDeletion(write)));
  const [first, ...rest] = asked.filter((write) => !latestOf(write, cluster));
  if (first === undefined) return [];
  const name = first.request.label.includes('/eviction') ? 'evicted' : 'deleted';
  const params = { ...objectParams([first, ...rest], t), others: gone.length - rest.length - 1 };
  return [{ name, params: { ...params, total: gone.length } }];
}

function factsOf(subjects: readonly KeyedObject[], result: Result): readonly Fact[] {
  const { cluster } = result;
  const objects = subjects.map(({ object }) => object);
  const having = (word: string, test: (object: KubeObject) => boolean) =>
    objects.filter((object) => test(object) && objectStatus(object)?.word === word);
  const isBare = (object: KubeObject) =>
    object.kind === 'Pod' && !cluster.ownersOf(object).some((owner) => WORKLOAD.test(owner.object.kind));
  const isWorkload = ({ kind }: KubeObject) => WORKLOAD.test(kind);
  const ready = factAbout(having('Ready', isWorkload), 'ready', objectStatus);
  const deletions = deletionFacts(result);
  const isCleanUp = result.writes.some(
    (write) => write.isOwn && !isDeletion(write) && write.object.kind !== 'Node',
  );
  return [
    ...(isCleanUp ? [] : deletions),
    ...ready,
    ...factAbout(having('Complete', isWorkload), 'complete', objectStatus),
    ...factAbout(having('Running', isBare), 'running', () => ({ ready: 1 })),
    ...factAbout(having('Completed', isBare), 'exited', () => undefined),
    ...factAbout(objects.filter(hasSelector), 'serving', (one) => ({ ready: endpointCountOf(one, cluster) })),
    ...(isCleanUp ? deletions : []),
  ];
}

function succeeded(subjects: readonly KeyedObject[], result: Result): Verdict {
  const { writes, t } = result;
  const facts = factsOf(subjects, result).slice(0, 2);
  const [first] = facts;
  const good = { kind: 'succeeded', message: '', concerns: [] } as const;
  const own = writes.filter(({ isOwn }) => isOwn);
  const created = own.flatMap(({ effect, key }) => (effect === 'create' ? key : []));
  if (first)
    return {
      ...good,
      headline: sentences(
        facts.map(({ name, params }) => t(`replay.outcome.is.${name}`, params)),
        t,
      ),
      caption: [
        `outcome.${first.name}`,
        own.length === writes.length ? 'outcome.alone' : 'outcome.path',
        first.params,
      ],
      concerns: created,
    };
  const name = created.length > 0 ? 'stored' : 'updated';
  const params = objectParams([own[0] ?? writes[0], ...own.slice(1)], t);
  const others = distinct(writes).length - distinct(own).length;
  return {
    ...good,
    headline: sentences(
      [t(`replay.outcome.is.${name}`, params), t('replay.outcome.is.others', { others })],
      t,
    ),
    caption: [`outcome.${name}`, own.length === writes.length ? 'outcome.alone' : 'outcome.path', params],
    // An object can be stored and still be useless, like an Ingress without a controller.
    concerns: created,
  };
}

/** A rejection that the client reported, and that no retry made up for. */
function rejectionOf({ exchanges }: Command): Call | undefined {
  const all = exchanges.flatMap(({ allCalls }) => allCalls);
  const isRetried = ({ request }: Call) =>
    all.some(
      ({ request: { id, verb, label, subject }, code }) =>
        id > request.id &&
        code > 0 &&
        code < 400 &&
        [verb, label, subject].join() === [request.verb, request.label, request.subject].join() &&
        (verb !== 'POST' || label.includes('/eviction')),
    );
  return exchanges
    .filter(({ kind, output }) => kind === 'rejected' && linesOf(output).some(({ isError }) => isError))
    .flatMap(({ calls }) => calls)
    .find((call) => call.code >= 400 && !isRetried(call));
}

function refusalOf({ command, t }: Result): Verdict | undefined {
  if (command === undefined) return undefined;
  const rejected = rejectionOf(command);
  const code = command.exit?.text ?? '0';
  const failed = { kind: 'failed', concerns: [`commands/${command.prompt.id}`], isRefused: true } as const;
  if (rejected)
    return {
      ...failed,
      headline: t('replay.outcome.is.rejected', { code: String(rejected.code) }),
      message: rejected.message,
      caption: ['outcome.rejected', 'outcome.rejected', {}],
      rejected,
    };
  // Ctrl-C is no failure.
  if (code === '0' || code === '130') return undefined;
  return {
    ...failed,
    headline: t('replay.outcome.is.error', { code }),
    message: linesOf(command.output).findLast(({ isError }) => isError)?.text ?? '',
    caption: ['outcome.error', 'outcome.rejected', {}],
  };
}

export function verdictOf(result: Result): Verdict {
  const subjects = subjectsOf(result);
  const [troubles, refusal] = [troublesOf(subjects, result), refusalOf(result)];
  const [first] = troubles;
  // A command that waits for its objects fails because they do.
  if (refusal && (refusal.rejected ?? first === undefined)) return refusal;
  return first ? troubled(first, troubles, result) : succeeded(subjects, result);
}
