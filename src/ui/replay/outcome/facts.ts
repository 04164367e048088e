/** What a command has achieved. Every object that it wrote is covered by one of the facts. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { conditionsOfType, type SigningRequest } from '../../../kube/api/signing-request.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { relationsFromObject } from '../../../kube/relations/relations.ts';
import type { Role, RoleBinding } from '../../../kube/types/rbac.ts';
import { countOf, factsOf as citedValuesOf, valuesOf, type Variables } from '../../../protocol/cited-text.ts';
import { stored } from '../../../protocol/evidence.ts';
import { isReleaseSecretKey } from '../../../protocol/helm.ts';
import type { Text } from '../../../protocol/text.ts';
import { isRemovedAt } from '../../cluster-model/objects/machines.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { freedPodsOf } from '../../story/motions/freed-pod.ts';
import { aliasOf } from '../../story/poses/fields.ts';
import { subresourceOfLabel } from '../../trace/hop-path.ts';
import { objectStatus } from '../../widgets/objects/object-status.ts';
import { competingAutoscalersOf } from './autoscaler.ts';
import {
  accountOf,
  distinct,
  emptiedServicesOf,
  endpointCountOf,
  finalEvidenceOf,
  hasSelector,
  isBarePod,
  isDeletion,
  isPod,
  isSame,
  keptPodsOf,
  latestOf,
  nodeOf,
  orphansOf,
  pluralOf,
  releasedPodsOf,
  remainingClaimsOf,
  type Result,
  subjectsOf,
  uidOf,
  variablesOf,
  WORKLOAD,
} from './result.ts';
import { passingDeploymentOf } from './unadopted.ts';

type Name =
  | 'ready'
  | 'empty'
  | 'complete'
  | 'running'
  | 'exited'
  | 'serving'
  | 'alias'
  | 'bound'
  | 'deleted'
  | 'unowned'
  | 'released'
  | 'unadopted'
  | 'recreated'
  | 'moved'
  | 'unregistered'
  | 'unexposed'
  | 'drained'
  | 'evicted'
  | 'replaced'
  | 'superseded'
  | 'derived'
  | 'temporary'
  | 'expired'
  | 'remaining'
  | 'cordoned'
  | 'uncordoned'
  | 'approved'
  | 'denied'
  | 'release'
  | 'emptied'
  | 'granted'
  | 'token'
  | 'orphaned'
  | 'freed'
  | 'autoscaled'
  | 'stored'
  | 'updated';

export interface Fact {
  readonly name: Name;
  readonly about: readonly KeyedObject[];
  /** Of its sentence in the verdict. */
  readonly params: NonNullable<Text['params']>;
  /** Those of them that its caption shows too. */
  readonly variables: Variables;
}

function fact(
  name: Name,
  about: readonly KeyedObject[],
  result: Result,
  more: Fact['params'] = {},
  cited: Variables = {},
): Fact[] {
  if (about.length === 0) return [];
  const variables = { ...variablesOf(about, result), ...cited };
  return [{ name, about, variables, params: { ...valuesOf(variables), ...more } }];
}

const sum = (all: readonly KeyedObject[], count: (object: KubeObject) => number | undefined): number =>
  all.reduce((n, { object }) => n + (count(object) ?? 0), 0);

function healthFacts(subjects: readonly KeyedObject[], result: Result): readonly Fact[] {
  const { cluster } = result;
  const isWorkload = ({ object }: KeyedObject) => WORKLOAD.test(object.kind);
  const isBare = (one: KeyedObject) => isBarePod(one, cluster);
  const having = (word: string, test: (one: KeyedObject) => boolean) =>
    subjects.filter((one) => test(one) && objectStatus(one.object)?.word === word);
  const countsOf = (all: readonly KeyedObject[]) => ({
    ready: sum(all, (object) => objectStatus(object)?.ready),
    desired: sum(all, (object) => objectStatus(object)?.desired),
  });
  const [ready, complete] = [having('Ready', isWorkload), having('Complete', isWorkload)];
  const [running, services] = [
    having('Running', isBare),
    subjects.filter(({ object }) => hasSelector(object)),
  ];
  return [
    ...fact(countsOf(ready).desired > 0 ? 'ready' : 'empty', ready, result, countsOf(ready)),
    ...fact('complete', complete, result, countsOf(complete)),
    ...fact('running', running, result, { ready: running.length }),
    ...fact('exited', having('Completed', isBare), result),
    ...fact('serving', services, result, { ready: sum(services, (one) => endpointCountOf(one, cluster)) }),
    ...subjects
      .filter(({ object }) => aliasOf(object))
      .slice(0, 1)
      .flatMap((one) => fact('alias', [one], result, { alias: aliasOf(one.object) ?? '' })),
    ...fact(
      'bound',
      having('Bound', ({ object }) => object.kind === 'PersistentVolumeClaim'),
      result,
    ),
  ];
}

/** The write of the command that has led to this one. */
const originOf = (write: Write | undefined): Write | undefined =>
  write === undefined || write.isOwn ? write : originOf(write.cause);

/** What has gone with these records. Another command of the line may have removed more. */
function dependentsOf(asked: readonly Write[], { writes, cluster }: Result): readonly Write[] {
  return distinct(writes.filter(isDeletion)).filter((write) => {
    const origin = originOf(write);
    const isCaused = origin === undefined || asked.some((one) => isSame(one, origin));
    return !write.isOwn && isCaused && !latestOf(write, cluster);
  });
}

const ownerUidOf = ({ object }: Write): string | undefined => object.metadata.ownerReferences?.[0]?.uid;
const isEviction = ({ request }: Write): boolean => subresourceOfLabel(request.label) === 'eviction';

/** The Pods that controllers have created for the owners of these. */
function successorsOf(pods: readonly Write[], { writes, cluster }: Result): readonly Write[] {
  const owners = new Set(pods.map(ownerUidOf));
  return writes.filter(
    (one) => isPod(one) && !one.isOwn && !one.before && owners.has(ownerUidOf(one)) && latestOf(one, cluster),
  );
}

const countOfRecords = (records: readonly KeyedObject[], result: Result) =>
  countOf(records.map((one) => finalEvidenceOf(one, result)));

/** A drain leaves the Pods of DaemonSets, and mirror Pods, which their Node owns. */
const survivesDrain = ({ metadata }: KubeObject): boolean =>
  metadata.ownerReferences?.some(({ kind }) => kind === 'DaemonSet' || kind === 'Node') === true;

/** The cordoned nodes that these evictions have emptied. */
function drainedNodesOf(evicted: readonly Write[], { cluster }: Result): readonly KeyedObject[] {
  const names = new Set(evicted.map(nodeOf));
  for (const pod of cluster.index.list<KubeObject>('pods'))
    if (!survivesDrain(pod.object)) names.delete(nodeOf(pod));
  return [...names].flatMap((name) => {
    const key = `nodes/${name}`;
    const object = cluster.index.get<KubeObject>(key);
    return object && isCordoned(object) ? { key, object } : [];
  });
}

/** Says how many are replaced, and how many are lost because they had no owner. */
function evictionFacts(evicted: readonly Write[], result: Result): readonly Fact[] {
  const successors = countOfRecords(successorsOf(evicted, result), result);
  const lost = countOfRecords(
    evicted.filter((one) => !ownerUidOf(one)),
    result,
  );
  return successors.value + lost.value > 0
    ? fact('moved', evicted, result, {}, { successors, lost })
    : fact('evicted', evicted, result);
}

function unadoptedFacts(health: readonly Fact[], result: Result): readonly Fact[] {
  const [pod, other] = health.flatMap(({ about }) => about);
  const isAlone = pod !== undefined && other === undefined && health[0]?.name === 'running';
  const deployment = isAlone ? passingDeploymentOf(pod.object, result.cluster) : undefined;
  if (!pod || !deployment) return [];
  const { key, object } = deployment;
  const cited = citedValuesOf({ deployment: object.metadata.name ?? '' }, stored(key, object));
  return fact('unadopted', [pod], result, {}, cited);
}

function deletionFacts(result: Result): readonly Fact[] {
  const { writes, cluster } = result;
  const requests = distinct(writes.filter((write) => write.isOwn && isDeletion(write)));
  const created = new Set(writes.filter(({ isOwn, before }) => isOwn && !before).map(uidOf));
  const gone = groupBy(
    requests.filter((write) => !latestOf(write, cluster)),
    (write) => (created.has(uidOf(write)) ? 'temporary' : isEviction(write) ? 'evicted' : 'deleted'),
  );
  const asked = gone.get('deleted') ?? [];
  const successors = successorsOf(asked, result);
  const pods = keptPodsOf(result).length;
  const isOne = (kind: string) => asked.length === 1 && asked[0]?.object.kind === kind;
  const isUnowned = (one: Write) => isPod(one) && !ownerUidOf(one) && !cluster.index.get(one.key);
  const names = [
    ['unowned', asked.every(isUnowned) && dependentsOf(asked, result).length === 0],
    ['replaced', asked.every(isPod) && successors.length === asked.length],
    [
      'unregistered',
      isOne('Node') && !isRemovedAt(cluster.trace, cluster.us, asked[0]?.object.metadata.name ?? ''),
    ],
    ['unexposed', isOne('Service') && pods > 0 && !writes.some(isPod)],
  ] as const;
  const name = names.find(([, applies]) => applies)?.[0] ?? 'deleted';
  // "Pod demo is deleted" would be false of the Pod that has the name now.
  const superseded = asked.filter((one) => name !== 'replaced' && cluster.index.get(one.key) !== undefined);
  const named = asked.filter((one) => !superseded.includes(one));
  const expired = distinct(writes).filter(
    (one) => created.has(uidOf(one)) && !latestOf(one, cluster) && !requests.some((own) => isSame(own, one)),
  );
  const isRecreated = (old: Write) =>
    !isPod(old) &&
    ownerUidOf(old) !== undefined &&
    writes.some(({ key, isOwn, before }) => key === old.key && !isOwn && !before);
  const dependents = dependentsOf(named, result);
  const others = countOfRecords(dependents, result);
  const gonePods = countOfRecords(dependents.filter(isPod), result);
  // A namespace's contents are not its dependents, and they include Events, which are not counted.
  const isNamespace = named.some(({ object }) => object.kind === 'Namespace');
  return [
    ...fact('drained', drainedNodesOf(gone.get('evicted') ?? [], result), result),
    ...evictionFacts(gone.get('evicted') ?? [], result),
    ...fact(name, named, result, { pods }, { others, gonePods, isNamespace }),
    ...fact(
      named.length === 0 && superseded.every(isRecreated) ? 'recreated' : 'superseded',
      superseded,
      result,
    ),
    ...fact('temporary', gone.get('temporary') ?? [], result),
    ...fact('expired', expired, result),
  ];
}

export const isCordoned = (node: KubeObject | undefined): boolean =>
  (node?.['spec'] as { readonly unschedulable?: boolean } | undefined)?.unschedulable === true;

function cordonFacts(own: readonly Write[], result: Result): readonly Fact[] {
  const nodes = groupBy(own, (write) => {
    const node = write.object.kind === 'Node' ? latestOf(write, result.cluster) : undefined;
    if (!node || isCordoned(node) === isCordoned(write.before)) return undefined;
    return isCordoned(node) ? 'cordoned' : 'uncordoned';
  });
  return [...nodes].flatMap(([name, some]) => (name ? fact(name, some, result) : []));
}

const DECISIONS = [
  ['denied', 'Denied'],
  ['approved', 'Approved'],
] as const;

function signingFacts(result: Result): readonly Fact[] {
  const own = result.writes.filter(
    ({ isOwn, object }) => isOwn && object.kind === 'CertificateSigningRequest',
  );
  const has = (request: KubeObject | undefined, type: string) =>
    request !== undefined && conditionsOfType(request as SigningRequest, type).length > 0;
  return DECISIONS.flatMap(([name, type]) =>
    fact(
      name,
      own.filter(({ before, after }) => !has(before, type) && has(after, type)),
      result,
    ),
  );
}

/** What new records give to a user or a ServiceAccount. */
function accessFacts(own: readonly Write[], result: Result): readonly Fact[] {
  const created = own.filter(({ before, after }) => !before && after);
  const grants = created.flatMap((write) => {
    const { roleRef, subjects: [subject] = [], metadata } = write.object as RoleBinding;
    const edge = relationsFromObject(result.cluster.index, write).find(({ label }) => label === 'roleRef');
    const role = edge && result.cluster.index.get<Role>(edge.to);
    if (!role || !subject) return [];
    const isAll = role.rules?.some(({ verbs, resources, apiGroups }) =>
      [verbs, resources, apiGroups].every((list) => list?.includes('*')),
    );
    const { namespace = '' } = metadata;
    const scope = { namespace, all: Number(isAll === true), scoped: Number(namespace !== '') };
    const grant = { kind: subject.kind, name: subject.name, roleKind: roleRef.kind, role: roleRef.name };
    return fact('granted', [write], result, scope, citedValuesOf(grant, stored(write.key, write.object)));
  });
  const tokens = created.filter((one) => accountOf(latestOf(one, result.cluster)) !== undefined);
  return [...grants.slice(0, 1), ...fact('token', tokens, result)];
}

/** The most important comes first, and there is at least one. */
export function factsOf(result: Result): readonly Fact[] {
  const { writes, t, cluster } = result;
  // The command's own objects are judged without the Pods that it has only made room for.
  const freed = freedPodsOf(writes).filter((one) => latestOf(one, cluster));
  const others = writes.filter((write) => !freed.some((one) => isSame(one, write)));
  const subjects = subjectsOf({ cluster, writes: others });
  const own = distinct(writes.filter(({ isOwn }) => isOwn));
  const release = own.find(({ key, before }) => isReleaseSecretKey(key) && !before);
  if (release)
    return fact('release', [release], result, {
      revision: release.object.metadata.labels?.['version'] ?? '',
    });
  const [health, deletions] = [healthFacts(subjects, result), deletionFacts(result)];
  const isCleanUp = own.some((write) => !isDeletion(write) && write.object.kind !== 'Node');
  const released = releasedPodsOf(result);
  const facts = [
    ...fact('released', released, result),
    ...unadoptedFacts(health, result),
    ...(isCleanUp ? [...health, ...deletions] : [...deletions, ...health]),
    ...cordonFacts(own, result),
    ...signingFacts(result),
  ];
  const covered = new Set(facts.flatMap(({ about }) => about.map(uidOf)));
  const rest = (name: Name, test: (write: Write) => boolean) =>
    fact(
      name,
      own.filter((write) => !covered.has(uidOf(write)) && test(write)),
      result,
    ).map((one) =>
      facts.length > 0 && one.params['kinds'] === pluralOf(undefined, t)
        ? { ...one, params: { ...one.params, kinds: t('replay.outcome.otherObjects') } }
        : one,
    );
  return [
    ...(facts.length > 0 ? facts : accessFacts(own, result)),
    ...fact('emptied', emptiedServicesOf(result), result),
    ...rest('stored', ({ before }) => !before),
    ...rest('updated', ({ before }) => before !== undefined),
    ...fact(
      'derived',
      facts.length > 0 ? [] : writes.filter(({ isOwn, before }) => !isOwn && !before),
      result,
    ),
    ...fact('freed', freed, result),
    ...fact(
      'orphaned',
      orphansOf(result).filter((one) => !covered.has(uidOf(one)) || released.length === 0),
      result,
    ),
    ...fact('remaining', remainingClaimsOf(result), result),
    ...fact('autoscaled', competingAutoscalersOf(result).slice(0, 1), result),
  ];
}
