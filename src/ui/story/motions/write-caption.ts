/** Chooses the words for a group of writes. Any kind gets a caption, and known relations get a better reason. */
import { lookupTable } from '../../../base/lookup.ts';
import { jsonEqual, type KubeObject } from '../../../kube/json/value.ts';
import { matchesLabelSelector } from '../../../kube/notation/labels.ts';
import { isPodReady, isPodTerminal, isRejected } from '../../../kube/pods/pod-status.ts';
import { claimKeysOf, SELECTED_NODE } from '../../../kube/pods/volumes.ts';
import { isSystemObject } from '../../../kube/relations/app.ts';
import { releaseIdOf } from '../../../kube/relations/helm-releases.ts';
import { relationsFromObject } from '../../../kube/relations/relations.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { Deployment } from '../../../kube/types/workload.ts';
import { countOf, fact, factsOf, type Variables } from '../../../protocol/cited-text.ts';
import { absent } from '../../../protocol/evidence.ts';
import { hasGivenUp } from './retries.ts';
import { isReleaseSecretKey } from '../../../protocol/helm.ts';
import { addsEphemeral, ephemeralOf } from '../../cluster-model/objects/ephemeral.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import { publishesUnready, usesTerminating } from '../poses/endpoints-reason.ts';
import { lacksRuntimeAt } from '../poses/runtime-outage.ts';
import { areMany } from '../poses/records.ts';
import { isTokenSecret } from '../poses/summaries.ts';
import type { Writes } from '../writes/causal-groups.ts';
import { readyAddressesOf, isRestart } from '../../cluster-model/objects/effect.ts';
import { fieldChanges } from '../../cluster-model/objects/field-changes.ts';
import { isOffAt, isSilentAt } from '../../cluster-model/objects/machines.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import type { ChapterName, What, Why } from '../texts.ts';
import {
  aliasOf,
  exitCodeOf,
  hasEverStarted,
  hasRunningContainer,
  imageOf,
  specOf,
  statusField,
} from '../poses/fields.ts';
import { isSentByHelm } from './terminal.ts';
import { waitingClaimsOf } from './waiting-claims.ts';
import { isHook } from '../writes/hooks.ts';
import { reusedSetOf, revisionsOf } from '../writes/rollback.ts';
import { citedNameOf, lastWritesOf, objectCountOf, versionAfter, versionsAround } from './write-facts.ts';
import { accountOf, isAbandoned, keysOf, placeOf, verbOf } from './sender.ts';
import { programOf } from './terminal.ts';

type Wording = readonly [chapter: ChapterName, what: What, why: Why, params?: Variables];

export const changesTemplate = ({ before, after }: Write): boolean =>
  before !== undefined && after !== undefined && !jsonEqual(specOf(before).template, specOf(after).template);

export const issuesToken = ({ isOwn, effect, object }: Write): boolean =>
  !isOwn && effect === 'update' && isTokenSecret(object);

/** The selector is right, and only the Pods are missing. */
const selectsIdleDeployment = (service: KubeObject, { index }: Snapshot): boolean =>
  index
    .list<Deployment>('deployments.apps', service.metadata.namespace)
    .some(
      ({ object: { spec } }) =>
        spec.replicas === 0 &&
        matchesLabelSelector({ matchLabels: specOf(service).selector ?? {} }, spec.template.metadata?.labels),
    );

function selectorWording({ key, object }: Write, cluster: Snapshot): Wording {
  const pods = relationsFromObject(cluster.index, { key, object }).filter(
    ({ type, to }) => type === 'selects' && to.startsWith('pods/'),
  );
  const matches = countOf([...new Set(pods.map(({ to }) => to))].map((pod) => cluster.evidenceOf(pod)));
  const { clusterIP, publishNotReadyAddresses } = specOf(object);
  const why = clusterIP === 'None' && !publishNotReadyAddresses ? 'select.headless' : 'select';
  if (matches.value > 0) return ['store', 'select', why, { matches }];
  return [
    'store',
    'select',
    selectsIdleDeployment(object, cluster) ? 'select.idle' : 'select.none',
    { matches },
  ];
}

function serviceWording(write: Write, cluster: Snapshot): Wording {
  const alias = aliasOf(write.object);
  if (alias) return ['store', 'alias', 'alias'];
  return specOf(write.object).selector
    ? selectorWording(write, cluster)
    : ['store', 'create', 'create.manual'];
}

/** What an object that starts nothing is for. */
const PURPOSES = lookupTable<Why>({
  Secret: 'create.secret',
  ConfigMap: 'create.config',
  Namespace: 'create.namespace',
  Role: 'create.role',
  ClusterRole: 'create.role',
  RoleBinding: 'create.binding',
  ClusterRoleBinding: 'create.binding',
  ServiceAccount: 'create.account',
  Ingress: 'create.ingress',
  ResourceQuota: 'create.quota',
  LimitRange: 'create.limits',
  PriorityClass: 'create.priority',
  PodDisruptionBudget: 'create.budget',
  StorageClass: 'create.class',
  PersistentVolume: 'create.staticVolume',
  CustomResourceDefinition: 'create.definition',
  HorizontalPodAutoscaler: 'create.autoscaler',
  PersistentVolumeClaim: 'create.request',
});

/** The first object that a new workload refers to in vain. */
function missingOf(writes: Writes, { index, written }: Snapshot): Variables | undefined {
  const [first] = writes
    .filter(({ object }) => imageOf(object))
    .flatMap((write) => relationsFromObject(index, write))
    .flatMap(({ to, broken }) =>
      broken?.reason === 'not-found' && !written.includes(to)
        ? [factsOf({ missingKind: broken.kind, missing: broken.name }, absent(to))]
        : [],
    );
  return first;
}

function ownCreateWording(writes: Writes, cluster: Snapshot): Wording {
  const [{ object }] = writes;
  if (writes.length === 1 && object.kind === 'Service') return serviceWording(writes[0], cluster);
  if (isHook(object)) return ['store', 'create', 'helm.hook'];
  if (areMany(writes)) return ['store', 'create', 'create.many'];
  const missing = missingOf(writes, cluster);
  if (missing) return ['store', 'create', 'create.missing', missing];
  const keys = keysOf(writes);
  if (
    writes.every(({ key }) => /^(?:\w+\.rbac\.|serviceaccounts\/)/.test(key)) &&
    writes.some(({ object }) => object.kind.endsWith('RoleBinding'))
  )
    return ['store', 'create', 'create.binding'];
  if (writes.some((write) => relationsFromObject(cluster.index, write).some(({ to }) => keys.includes(to))))
    return ['store', 'create', 'create.linked'];
  if (writes.some((write) => imageOf(write.object))) return ['store', 'create', 'create.workload'];
  // The other purposes speak of one object.
  const main = writes.findLast(
    (one) => writes.length === 1 || /^(?:Namespace|PersistentVolumeClaim)$/.test(one.object.kind),
  );
  return ['store', 'create', PURPOSES[main?.object.kind ?? ''] ?? 'create'];
}

function podCreateWording(writes: Writes, pod: Write, cluster: Snapshot): Wording {
  const owner = cluster.ownerOf(pod.object)?.object.kind;
  const after = writes[0].cause?.effect;
  const claims = writes.filter(({ object }) => object.kind !== 'Pod');
  if (owner === 'StatefulSet' && writes.length === claims.length + 1)
    return [
      'reconcile',
      claims.length > 0 ? 'create.claim' : 'create',
      after === 'ready' ? 'create.ordered' : 'create.stateful',
      { pod: citedNameOf(pod), claims: objectCountOf(claims) },
    ];
  // The Pods of a StatefulSet keep their names.
  if (owner === 'StatefulSet') return ['reconcile', 'create', 'create.stateful'];
  if (after === 'mark' || (writes[0].cause && isAbandoned(writes[0].cause)))
    return ['reconcile', 'create', 'create.replacement'];
  return ['reconcile', 'create', owner === 'DaemonSet' ? 'create.daemon' : 'create.pods'];
}

function createWording(writes: Writes, cluster: Snapshot): Wording {
  const [{ object, isOwn }] = writes;
  if (isOwn) return ownCreateWording(writes, cluster);
  const pod = writes.find((write) => write.object.kind === 'Pod');
  if (pod) return podCreateWording(writes, pod, cluster);
  if (object.kind === 'PersistentVolume') return ['storage', 'create', 'create.volume'];
  if (isSystemObject(object) && object.kind === 'ServiceAccount')
    return ['reconcile', 'create', 'create.defaultAccount'];
  if (isSystemObject(object) && object.kind === 'ConfigMap') return ['reconcile', 'create', 'create.rootCa'];
  return ['reconcile', 'create', object.kind === 'ReplicaSet' ? 'create.set' : 'react'];
}

function taintReason({ value, was }: Field): Why {
  if (was !== undefined) return 'untaint';
  if (value.endsWith(':PreferNoSchedule')) return 'update.prefer';
  return value.endsWith(':NoExecute') ? 'update.noExecute' : 'update.taint';
}

const hasNoReplicas = ({ before, after }: Write): boolean =>
  specOf(before).replicas === 0 && specOf(after).replicas === 0;

const templateReason = (writes: Writes): Why =>
  writes.filter(changesTemplate).every(hasNoReplicas) ? 'update.template.idle' : 'update.template';

function updateReason(write: Write, { name }: Field): Why {
  if (name === 'replicas') return write.isOwn ? 'update.replicas' : 'update.set';
  if (!jsonEqual(write.before?.metadata.labels, write.after?.metadata.labels)) return 'update.labels';
  if (!write.isOwn) return 'react';
  return changeOf(write) === 'update.annotations' ? 'update.annotations' : 'update';
}

/** Of the object or of a template in it. A key of a ConfigMap may have the same words. */
const METADATA_MAP = /^(?:spec\.(?:\w+\.)*)?metadata\.(labels|annotations)\./;

function changeOf({ before, after }: Write): What {
  const changes = fieldChanges(before, after);
  const paths = changes.map(({ path }) => path);
  if (paths.every((path) => METADATA_MAP.exec(path)?.[1] === 'labels'))
    return changes.every((change) => change.after === undefined) ? 'update.unlabel' : 'update.labels';
  return paths.every((path) => METADATA_MAP.exec(path)?.[1] === 'annotations')
    ? 'update.annotations'
    : 'update';
}

/** One field of one object, or one label of any number. */
const isOneChange = (writes: Writes, fields: readonly Field[]): boolean =>
  fields.length === 1 && (keysOf(writes).length === 1 || fields[0]?.isLabel === true);

/** The fields that an update sets or removes, whatever their values and their places in a list. */
const patternOf = ({ before, after }: Write): string =>
  [
    ...new Set(
      fieldChanges(before, after).map(
        (change) => `${change.path.replaceAll(/\[.*?\]/g, '')} ${change.after === undefined}`,
      ),
    ),
  ].join();

/** Otherwise no sentence about the first object's change is true of the others. */
const areAlike = (writes: Writes): boolean =>
  keysOf(writes).length === 1 || new Set(writes.map(patternOf)).size === 1;

const cordonWording = (chapter: ChapterName, { value }: Field): Wording =>
  value === 'true' ? [chapter, 'cordon', 'cordon'] : [chapter, 'uncordon', 'uncordon'];

/** Whether a sentence about the first object's value is true of every object. */
const agreeOn = (writes: Writes, read: (object: KubeObject) => unknown): boolean =>
  new Set(lastWritesOf(writes).map(({ object }) => read(object))).size === 1;

function selectedNodeWording(writes: Writes): Wording {
  const isOneNode = agreeOn(writes, ({ metadata }) => metadata.annotations?.[SELECTED_NODE]);
  return ['storage', isOneNode ? 'selectNode' : 'update.many', 'selectNode'];
}

function mixedReason(writes: Writes): Why {
  if (writes.some(changesTemplate)) return templateReason(writes);
  return writes[0].isOwn ? 'update' : 'react';
}

function rollbackWording(writes: Writes, cluster: Snapshot): Wording | undefined {
  const isOneObject = keysOf(writes).length === 1;
  // The first write of one object already spans all of its writes.
  const [change, other] = isOneObject ? [writes[0]] : writes.filter(changesTemplate);
  const reused = change && !other ? reusedSetOf(change, cluster) : undefined;
  if (reused === undefined) return undefined;
  const chapter = writes[0].isOwn ? 'store' : 'reconcile';
  return [chapter, isOneObject ? 'rollback' : 'update.many', 'rollback', revisionsOf(reused, cluster)];
}

function updateWording(writes: Writes, fields: readonly Field[], cluster: Snapshot): Wording {
  const [[write], [field]] = [writes, fields];
  const chapter = write.isOwn ? 'store' : 'reconcile';
  if (field === undefined) return [chapter, 'update.many', 'update'];
  if (!areAlike(writes)) return [chapter, 'update.many', mixedReason(writes)];
  if (issuesToken(write)) return [chapter, 'update.token', 'update.token'];
  if (field.name === 'unschedulable') return cordonWording(chapter, field);
  if (field.name === 'taints')
    return [chapter, field.was === undefined ? 'taint' : 'untaint', taintReason(field)];
  if (field.name === 'ownerReferences' && !write.isOwn)
    return [chapter, field.was === undefined ? 'adopt' : 'orphan', 'update.owner'];
  if (field.name === 'selected-node') return selectedNodeWording(writes);
  if (keysOf(writes).length === 1 && field.look === 'label') return selectorWording(write, cluster);
  const why = writes.some(changesTemplate) ? templateReason(writes) : updateReason(write, field);
  const what = isOneChange(writes, fields) ? changeOf(write) : 'update.many';
  return [chapter, what, why, { field: fact(field.name, versionsAround(write)) }];
}

function graceReason(writes: Writes): Why {
  const [write] = writes;
  if (!writes.some(({ object }) => hasRunningContainer(object))) return 'mark.idle';
  if (accountOf(write) === 'generic-garbage-collector') return 'mark.collected';
  return programOf(write)?.command === 'kubectl delete' ? 'mark.own' : 'mark.pod';
}

const graceOf = ({ object }: Write): number => object.metadata.deletionGracePeriodSeconds ?? 0;

const nodeOf = ({ object }: Write): string => (object as Pod).spec.nodeName ?? '';

const isOnSilentNode = (write: Write, { trace }: Snapshot): boolean =>
  write.object.kind === 'Pod' && isSilentAt(trace, write.event.atUs, nodeOf(write));

export const lacksRuntime = (write: Write, { trace }: Snapshot): boolean =>
  write.object.kind === 'Pod' && lacksRuntimeAt(trace, write.event.atUs, nodeOf(write));

const citedNodeOf = (write: Write): Variables => ({ node: fact(nodeOf(write), versionAfter(write)) });

function markWording(writes: Writes, cluster: Snapshot): Wording {
  const [write] = writes;
  const { kind, metadata } = write.object;
  const slowest = writes.reduce((a, b) => (graceOf(b) > graceOf(a) ? b : a));
  const seconds = fact(graceOf(slowest), versionAfter(slowest));
  if (placeOf(write.request.from) === 'scheduler') return ['schedule', 'preempt', 'preempt'];
  if (verbOf(write.request) === 'evict') return ['delete', 'evict', 'evict'];
  if (accountOf(write) === 'node-controller') return ['delete', 'evict', 'evict.taint'];
  const silent = writes.find((one) => graceOf(one) > 0 && isOnSilentNode(one, cluster));
  if (silent) return ['delete', 'mark', 'mark.silent', citedNodeOf(silent)];
  const stuck = writes.find((one) => graceOf(one) > 0 && lacksRuntime(one, cluster));
  if (stuck) return ['delete', 'mark', 'mark.runtime', citedNodeOf(stuck)];
  if (kind === 'Pod' && seconds.value > 0) return ['delete', 'mark', graceReason(writes), { seconds }];
  if (kind === 'Namespace') return ['delete', 'mark', 'mark.namespace'];
  return [
    'delete',
    'mark',
    metadata.finalizers?.includes('foregroundDeletion') ? 'mark.foreground' : 'mark.finalizer',
  ];
}

/** The claims that outlive their deleted Pods. */
export const keptClaimsOf = (writes: Writes, cluster: Snapshot): readonly string[] =>
  writes
    .flatMap(({ effect, object }) =>
      effect === 'remove' && object.kind === 'Pod' ? claimKeysOf(object as Pod) : [],
    )
    .map((claim) => `persistentvolumeclaims/${claim}`)
    .filter((key) => cluster.index.get(key) !== undefined && !cluster.written.includes(key));

function stopWording(writes: Writes, cluster: Snapshot): Wording {
  const bare = writes.find((one) => !one.object.metadata.ownerReferences?.length);
  if (!writes.some(({ object }) => hasEverStarted(object))) return ['stop', 'unstarted', 'unstarted'];
  if (keptClaimsOf(writes, cluster).length > 0) return ['stop', 'stopped', 'stopped.claims'];
  return bare
    ? ['stop', 'stopped', 'stopped.bare', { pod: citedNameOf(bare) }]
    : ['stop', 'stopped', 'stopped'];
}

/** The user has removed the record of a Pod that was still on its node. */
export const isForced = ({ isOwn, effect, object }: Write): boolean =>
  isOwn &&
  effect === 'remove' &&
  object.kind === 'Pod' &&
  Boolean((object as Pod).spec.nodeName) &&
  !isPodTerminal(object as Pod);

export const isUninstall = ({ isOwn, request, object }: Write, { own }: Snapshot): boolean =>
  isOwn && request.verb === 'DELETE' && Boolean(releaseIdOf(object)) && own.some(isReleaseSecretKey);

function isDeletedByForce(write: Write): boolean {
  const program = programOf(write);
  return program?.command === 'kubectl delete' && 'force' in program.flags;
}

function removeReason(writes: Writes, cluster: Snapshot): Why {
  const [write] = writes;
  if (isUninstall(write, cluster))
    return writes.some(({ key }) => isReleaseSecretKey(key)) ? 'helm.uninstall' : 'helm.remove';
  const others = writes.filter(({ object }) => !isHook(object));
  if (
    others.length > 0 &&
    others.length < writes.length &&
    others.every(({ key }) => isReleaseSecretKey(key))
  )
    return 'helm.cleanup';
  if (writes.every(({ object }) => object.kind === 'Node')) return 'remove.node';
  if (writes.some(isForced)) return 'remove.forced';
  const hasPods = writes.some(({ object }) => object.kind === 'Pod');
  if (!hasPods && isDeletedByForce(write)) return 'remove.force';
  if (writes.some(({ effect }) => effect === 'mark')) return 'remove.mixed';
  const hasDependents = writes.some((one) =>
    cluster.dependentsOf(one.object).some(({ key }) => !cluster.isGone(key)),
  );
  if (!hasDependents || areMany(writes)) return 'remove';
  return writes.length > 1 ? 'remove.owners' : 'remove.owner';
}

function removeWording(writes: Writes, cluster: Snapshot): Wording {
  const [write] = writes;
  const { request } = write;
  if (placeOf(request.from) === 'nodes') return stopWording(writes, cluster);
  if (request.verb === 'PATCH' || request.verb === 'PUT') return ['delete', 'finalize', 'finalize'];
  if (writes.some((one) => accountOf(one) === 'namespace-controller'))
    return [
      'delete',
      'remove.contents',
      writes.every((one) => one.user === write.user) ? 'remove.kinds' : 'remove.contents',
    ];
  if (accountOf(write) === 'generic-garbage-collector') return ['delete', 'remove', 'remove.collected'];
  if (isAbandoned(write)) return ['delete', 'remove', 'remove.abandoned'];
  const silent = writes.find(
    (one) =>
      isForced(one) && isOnSilentNode(one, cluster) && !isOffAt(cluster.trace, one.event.atUs, nodeOf(one)),
  );
  if (silent) return ['delete', 'remove', 'remove.silent', citedNodeOf(silent)];
  return ['delete', 'remove', removeReason(writes, cluster)];
}

/** The garbage collector's and the user's requests may mark some objects and remove others. */
const deleteWording = (writes: Writes, cluster: Snapshot): Wording =>
  writes.every(({ effect }) => effect === 'mark')
    ? markWording(writes, cluster)
    : removeWording(writes, cluster);

function statusWording(writes: Writes): Wording {
  const { kind } = writes[0].object;
  if (kind === 'CronJob') return ['reconcile', 'status.active', 'status'];
  const what = agreeOn(writes, (object) => statusField(object)?.value) ? 'status' : 'status.mixed';
  if (kind.startsWith('PersistentVolume'))
    return [
      'storage',
      writes.length > 1 && writes.every(({ object }) => statusField(object)?.value === 'Bound')
        ? 'bound'
        : what,
      'status.volume',
    ];
  return kind === 'Job'
    ? ['result', what, 'status.job']
    : ['reconcile', what, kind === 'Node' ? 'status.node' : 'status'];
}

function releaseWording(write: Write, cluster: Snapshot): Wording {
  const { effect, object } = write;
  const { version = '', status = '' } = object.metadata.labels ?? {};
  const name = effect === 'create' ? 'helm.record' : effect === 'remove' ? 'helm.purge' : 'helm.status';
  const isUnchanged =
    status === 'deployed' && name === 'helm.status' && cluster.written.every(isReleaseSecretKey);
  const params = factsOf({ revision: version, value: status }, versionAfter(write));
  return ['store', name, isUnchanged ? 'helm.unchanged' : name, params];
}

const bindReason = ({ request, isOwn }: Write): Why =>
  placeOf(request.from) === 'scheduler' ? 'bind' : isOwn ? 'bind.own' : 'bind.external';

function ephemeralWording(write: Write): Wording {
  const { name = '', phase = 'starting', reason = '' } = ephemeralOf(write.object) ?? {};
  const what = `ephemeral.${phase}` as const;
  const params = factsOf({ container: name, reason }, versionAfter(write));
  return [phase === 'starting' ? 'store' : 'run', what, what, params];
}

function finishWording(writes: Writes, cluster: Snapshot): Wording {
  const pod = writes[0].object as Pod;
  if (exitCodeOf(pod) === 0 && isHook(cluster.ownerOf(pod)?.object ?? pod))
    return ['run', 'finish', 'helm.hook.done'];
  if (isRejected(pod)) return ['run', 'fail', 'reject'];
  // Pods that succeed have a step of their own.
  const hasOneCode = exitCodeOf(pod) !== undefined && agreeOn(writes, (one) => exitCodeOf(one as Pod));
  return ['run', hasOneCode ? 'finish' : 'fail', 'finish'];
}

function unschedulableWording(write: Write, cluster: Snapshot): Wording {
  const [key] = waitingClaimsOf(write, cluster);
  if (key === undefined) return ['schedule', 'unschedulable', 'unschedulable'];
  const claim = cluster.index.get(key);
  const params = {
    claim: fact(key.slice(key.lastIndexOf('/') + 1), cluster.evidenceOf(key)),
    status: fact((claim && statusField(claim)?.value) ?? '', cluster.evidenceOf(key)),
  };
  return ['schedule', 'unschedulable', claim ? 'unschedulable.claim' : 'unschedulable.missing', params];
}

function endpointsReason(writes: Writes, cluster: Snapshot): Why {
  const services = writes.flatMap(({ object }) => cluster.ownerOf(object)?.object ?? []);
  if (services.some((service) => specOf(service).publishNotReadyAddresses)) return 'endpoints.published';
  return services.some((service) => usesTerminating(service, cluster)) ? 'endpoints.fallback' : 'endpoints';
}

function endpointsWording(writes: Writes, cluster: Snapshot): Wording {
  if (writes.some(({ object }) => publishesUnready(cluster.ownerOf(object)?.object, cluster)))
    return ['service', 'endpoints.published', 'endpoints.published'];
  const ready = countOf(
    keysOf(writes).flatMap((key) => readyAddressesOf(cluster.get(key)).map(() => cluster.evidenceOf(key))),
  );
  const isSelected = accountOf(writes[0]) === 'endpointslice-controller';
  const owners = new Set(writes.flatMap(({ object }) => cluster.ownerOf(object)?.key ?? []));
  const services = countOf([...owners].map((key) => cluster.evidenceOf(key)));
  const why = isSelected ? endpointsReason(writes, cluster) : 'endpoints.manual';
  if (isSelected && services.value > 1 && ready.value > 1)
    return ['service', 'endpoints.total', why, { ready, services }];
  return ['service', 'endpoints', why, { ready }];
}

/** Beside Pods that were ready before, the count of the step alone would read as the app's total. */
function readyWording(writes: Writes, cluster: Snapshot): Wording {
  const [owner, other] = new Set(writes.map(({ object }) => cluster.ownerOf(object)));
  const isOneOwner = owner !== undefined && writes.every(({ object }) => cluster.ownerOf(object)) && !other;
  const ready = (isOneOwner ? cluster.dependentsOf(owner.object) : []).filter(
    ({ key, object }) =>
      object.kind === 'Pod' &&
      isPodReady(object as Pod) &&
      !object.metadata.deletionTimestamp &&
      !cluster.isGone(key),
  );
  const { length } = keysOf(writes);
  if (length === 1 || ready.length <= length) return ['run', 'ready', 'ready'];
  return ['run', 'ready.more', 'ready', { total: countOf(ready.map(({ key }) => cluster.evidenceOf(key))) }];
}

function failWording(write: Write): Wording {
  const pod = write.object as Pod;
  if (isRestart(write)) return ['run', 'restart', 'restart'];
  if (!hasGivenUp(pod)) return ['run', 'fail', 'fail'];
  return ['run', 'fail', pod.spec.containers.length > 1 ? 'fail.final' : 'fail.only'];
}

/** `fields` are those that the first record shows. */
export function wordingOf(writes: Writes, fields: readonly Field[], cluster: Snapshot): Wording {
  const [{ effect, request }] = writes;
  const place = placeOf(request.from);
  if (keysOf(writes).every(isReleaseSecretKey) && isSentByHelm(writes[0]))
    return releaseWording(writes.at(-1) as Write, cluster);
  switch (effect) {
    case 'create':
      return createWording(writes, cluster);
    case 'update':
      if (addsEphemeral(writes[0])) return ephemeralWording(writes[0]);
      return rollbackWording(writes, cluster) ?? updateWording(writes, fields, cluster);
    case 'ephemeral':
      return ephemeralWording(writes.at(-1) as Write);
    case 'mark':
    case 'remove':
      return deleteWording(writes, cluster);
    case 'status':
      return statusWording(writes);
    case 'endpoints':
      return endpointsWording(writes, cluster);
    case 'bind':
      return ['schedule', 'bind', bindReason(writes[0])];
    case 'unschedulable':
      return unschedulableWording(writes[0], cluster);
    case 'finish':
      return finishWording(writes, cluster);
    case 'unready':
      return place === 'nodes' ? ['run', effect, effect] : ['reconcile', 'unready.node', 'unready.node'];
    case 'ready':
      return readyWording(writes, cluster);
    case 'fail':
      return failWording(writes[0]);
  }
}
