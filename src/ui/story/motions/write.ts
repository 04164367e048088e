/** One sender writes some objects of any kind. */
import { jsonEqual, type KubeObject } from '../../../kube/json/value.ts';
import { printedPodStatus } from '../../../kube/pods/pod-status.ts';
import { isWorkload } from '../../../kube/relations/app.ts';
import { relationsFromObject } from '../../../kube/relations/relations.ts';
import { selectorAt } from '../../../kube/relations/selectors.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { countOf, fact, phrasing, type Variables } from '../../../protocol/cited-text.ts';
import { observed } from '../../../protocol/evidence.ts';
import { isReleaseSecretKey } from '../../../protocol/helm.ts';
import { isListReason } from '../../../protocol/reason.ts';
import { addsEphemeral } from '../../cluster-model/objects/ephemeral.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Field, Trail } from '../../shapes/poses/pose.ts';
import { changedPodsOf } from '../poses/endpoints-reason.ts';
import { containersInside, ephemeralFields } from '../poses/ephemeral.ts';
import { areMany } from '../poses/records.ts';
import { type Entry, envEntries, SUMMARIZED, summaryOf } from '../poses/summaries.ts';
import { withLastStatuses } from '../writes/joint-reason.ts';
import { waitingClaimsOf } from './waiting-claims.ts';
import type { Writes } from '../writes/causal-groups.ts';
import { isRestart } from '../../cluster-model/objects/effect.ts';
import { type FieldChange, fieldChanges } from '../../cluster-model/objects/field-changes.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { caption } from '../texts.ts';
import {
  aliasOf,
  countField,
  hasRunningContainer,
  notesOf,
  plain,
  podSpecOf,
  specOf,
  stampOf,
  statusField,
  usualFields,
} from '../poses/fields.ts';
import { nameOf, shortLabels, wholeNameOf } from '../poses/names.ts';
import type { Motion, Shot } from '../poses/motion.ts';
import { objectCountOf, versionAfter } from './write-facts.ts';
import { countedOwnerOf, slotsOf } from './reconcile.ts';
import {
  accountOf,
  deliveriesOf,
  isAbandoned,
  keysOf,
  placeOf,
  senderOf,
  watchTrail,
  writeTrail,
} from './sender.ts';
import { gracePeriodOf } from './wait.ts';
import {
  changesTemplate,
  isForced,
  issuesToken,
  isUninstall,
  keptClaimsOf,
  lacksRuntime,
  wordingOf,
} from './write-caption.ts';

const changesSelector = ({ before, after }: Write): boolean =>
  after?.kind === 'Service' && !jsonEqual(specOf(before).selector, specOf(after).selector);

const entriesOf = (object: KubeObject | undefined, t: Translate): readonly Entry[] =>
  object ? (summaryOf(object, t) ?? (isWorkload(object) ? envEntries(podSpecOf(object)) : [])) : [];

/** The entries of a list that are new, changed or gone, whatever their positions. */
function changedEntries({ before, object }: Write, t: Translate): readonly Field[] {
  const only = (own: KubeObject | undefined, other: KubeObject | undefined) => {
    const others = new Set(entriesOf(other, t).map(String));
    return entriesOf(own, t).filter((entry) => !others.has(String(entry)));
  };
  const [added, removed] = [only(object, before), only(before, object)];
  const dropped = removed.filter(([name]) => added.every(([one]) => one !== name));
  return [...added, ...dropped.map(([name]) => [name, t('stage.unset')] as const)].map(([name, value]) => {
    const was = removed.find(([one]) => one === name)?.[1];
    return { name, value, look: 'stamp', ...(was !== undefined && { was }) };
  });
}

function changedFields(write: Write, cluster: Snapshot, t: Translate): readonly Field[] {
  const { before, object, request } = write;
  const wanted = request.reason && isListReason(request.reason) ? request.reason.wanted.first : [];
  if (changesSelector(write) || (aliasOf(object) && !aliasOf(before))) return usualFields(object, cluster, t);
  const entries = changedEntries(write, t);
  const changes = fieldChanges(before, object).filter(
    ({ path }) => entries.length === 0 || !SUMMARIZED.test(path),
  );
  const ofBody = changes.filter(({ path }) => !path.startsWith('metadata.'));
  const slots = countField(object, cluster)?.slots;
  const rankOf = ({ path }: FieldChange) =>
    Number(/\.(?:image|replicas|type)$/.test(path) || wanted.some(({ name }) => name === path)) -
    Number(path.includes('.labels.'));
  const stamps = (ofBody.length + entries.length > 0 ? ofBody : changes)
    .toSorted((a, b) => rankOf(b) - rankOf(a))
    .map((change) => ({
      ...stampOf(object, change, t),
      ...(change.path === 'spec.replicas' && slots && { slots }),
    }));
  return [...stamps, ...entries].toSorted((a, b) => Number(b.name === 'image') - Number(a.name === 'image'));
}

/** An update deletes an object by removing its last finalizer. */
function removedFields({ request, object }: Write, t: Translate): readonly Field[] {
  const was =
    request.verb === 'DELETE' ? undefined : notesOf(object, t).find(({ icon }) => icon === 'lock')?.text;
  return [
    { name: '', value: t('stage.gone'), look: 'stamp' },
    ...(was === undefined
      ? []
      : [{ name: 'finalizers', was, value: t('stage.none'), look: 'stamp' } as const]),
  ];
}

function restartField({ before, object }: Write): Field {
  const [was, now] = [before, object].map((pod) => String(printedPodStatus(pod as Pod).restarts));
  return { ...plain('restartCount', now as string), was: was as string, look: 'stamp', tone: 'bad' };
}

function releaseFields({ metadata }: KubeObject, t: Translate): readonly Field[] {
  const { status = '', version = '' } = metadata.labels ?? {};
  return [
    { ...plain('status', status), look: 'stamp' },
    plain('version', version),
    plain('data', t('stage.helm.contents')),
  ];
}

/** A CronJob has no phase. This is the ACTIVE column of `kubectl get`. */
function activeJobsField(object: KubeObject): Field | undefined {
  if (object.kind !== 'CronJob') return undefined;
  const { active = [] } = (object['status'] ?? {}) as { readonly active?: readonly unknown[] };
  return { ...plain('active', active.length), fieldPath: 'status.active' };
}

/** The fields of a record after a write, with what has changed as a stamp. */
export function stampedFields(write: Write, cluster: Snapshot, t: Translate): readonly Field[] {
  const { effect, object, key } = write;
  if (effect === 'remove') return removedFields(write, t);
  if (isReleaseSecretKey(key)) return releaseFields(object, t);
  if (effect === 'ephemeral' || addsEphemeral(write)) return ephemeralFields(object);
  if (effect === 'update') return changedFields(write, cluster, t);
  const usual = usualFields(object, cluster, t, Number.POSITIVE_INFINITY);
  if (effect === 'create' || effect === 'endpoints') return usual;
  if (isRestart(write)) return [restartField(write), ...usual];
  if (effect === 'unschedulable')
    return [{ ...plain('PodScheduled', 'False'), look: 'stamp', tone: 'warning' }, ...usual];
  const changed =
    effect === 'bind'
      ? plain('nodeName', (object as Pod).spec.nodeName ?? '')
      : effect === 'finish'
        ? usual[0]
        : (activeJobsField(object) ?? statusField(object));
  return changed
    ? [
        { ...changed, look: 'stamp', ...(effect === 'ready' && { tone: 'good' }) },
        ...usual.filter(({ name }) => name !== changed.name),
      ]
    : usual;
}

/** The parameters of `{objects}` in a caption. */
export function objectParams(writes: Writes, t: Translate): Variables {
  const [{ object }] = writes;
  const version = versionAfter(writes[0]);
  const name = object.kind === 'Pod' && object.metadata.generateName ? nameOf(object) : wholeNameOf(object);
  const isAlike = writes.every((write) => write.object.kind === object.kind) && !/[sy]$/.test(object.kind);
  return {
    n: objectCountOf(writes),
    kind: fact(object.kind, version),
    name: fact(name, version),
    kinds: phrasing(isAlike ? t('stage.kinds', { kind: object.kind }) : t('stage.kinds.mixed')),
  };
}

/** With several owners, the watch events for those. */
function triggersOf(writes: Writes, cluster: Snapshot): readonly Write['trigger'][] {
  const [{ effect, trigger }] = writes;
  if (trigger?.subject.startsWith('namespaces/')) return writes.map((write) => write.trigger);
  const owners = writes.map(({ object }) => cluster.ownerOf(object)?.key);
  const { size } = new Set(owners);
  // Beside more Services, their Pods would take the room of the addresses.
  if (effect === 'endpoints' && size > 1) return size > 3 ? [] : writes.map((write) => write.trigger);
  const hasOneOwner = effect !== 'remove' || size === 1;
  if (hasOneOwner && !cluster.spansApps(keysOf(writes))) return [trigger];
  return writes.flatMap((write, i) => (write.trigger?.subject === owners[i] ? [write.trigger] : []));
}

/** A kubelet also learns of a running Pod whose record is removed without its consent. */
const concernsKubelet = (write: Write): boolean =>
  write.object.kind === 'Pod' &&
  (['bind', 'mark', 'create'].includes(write.effect) ||
    addsEphemeral(write) ||
    isForced(write) ||
    isAbandoned(write));

/** A comparison has already shown the watch event that led to it. */
function trailsOf(writes: Writes, cluster: Snapshot, isCompared: boolean): readonly Trail[] {
  const place = placeOf(writes[0].request.from);
  const [pod, ...pods] = place === 'nodes' ? [] : writes.filter(concernsKubelet);
  return [
    ...(place === 'controllers' && !isCompared ? watchTrail(triggersOf(writes, cluster), cluster) : []),
    writeTrail(writes, cluster),
    ...(pod ? watchTrail(deliveriesOf(cluster, [pod, ...pods], 'kubelet'), cluster) : []),
  ];
}

function aspectOf(writes: Writes): Shot['aspect'] {
  const [write] = writes;
  if (write.isOwn && areMany(writes)) return 'kinds';
  if (writes.some(changesTemplate)) return 'template';
  if (issuesToken(write) || write.object.kind === 'HorizontalPodAutoscaler') return 'relations';
  const isAboutRelations = write.effect === 'create' || (writes.length === 1 && changesSelector(write));
  return write.isOwn && isAboutRelations ? 'relations' : undefined;
}

/** The owner whose selector a Pod's labels no longer match. */
function formerOwnerOf({ before, object, effect }: Write, cluster: Snapshot) {
  const owner = effect === 'update' && before?.kind === 'Pod' ? cluster.ownerOf(before) : undefined;
  const wanted = (owner && selectorAt(owner, 'spec.selector')?.matchLabels) ?? {};
  const { labels = {} } = object.metadata;
  const label = Object.keys(wanted).find((one) => wanted[one] !== labels[one]);
  if (owner === undefined || label === undefined) return undefined;
  return {
    key: owner.key,
    selector: { ...plain('selector', shortLabels(`${label}=${wanted[label]}`)), look: 'label' } as const,
  };
}

/** With the StorageClass of each, if that is missing. */
const claimSourcesOf = (write: Write, cluster: Snapshot): readonly string[] =>
  waitingClaimsOf(write, cluster).flatMap((key) => {
    const object = cluster.index.get(key);
    const relations = object ? relationsFromObject(cluster.index, { key, object }) : [];
    return [key, ...relations.flatMap(({ to, broken }) => (broken ? to : []))];
  });

function waitingClaimFields(claim: KubeObject | undefined, t: Translate): readonly Field[] {
  const status = claim && statusField(claim);
  const volume: Field = { name: 'volume', value: t('stage.none'), look: 'blank' };
  return status
    ? [{ ...status, tone: 'warning', isPinned: true }, ...(status.value === 'Pending' ? [volume] : [])]
    : [];
}

function sourcesOf(writes: Writes, cluster: Snapshot): readonly string[] {
  const [first] = writes;
  if (first.effect === 'unschedulable') return claimSourcesOf(first, cluster);
  if (isAbandoned(first))
    return [`nodes/${(first.object as Pod).spec.nodeName}`].filter((key) => cluster.isGone(key));
  if (isUninstall(first, cluster)) return cluster.own.filter(isReleaseSecretKey);
  return first.effect === 'endpoints' || accountOf(first) === 'generic-garbage-collector'
    ? writes.flatMap(({ object }) => cluster.ownerOf(object)?.key ?? [])
    : keptClaimsOf(writes, cluster);
}

function openPodOf(
  writes: Writes,
  trails: readonly Trail[],
  cluster: Snapshot,
  t: Translate,
): Shot['openPod'] {
  const last = writes.at(-1) as Write;
  if (last.effect === 'ephemeral') return containersInside(last.key, last.object, t);
  if (lacksRuntime(last, cluster)) return undefined;
  const isStopping =
    last.effect === 'mark' && writes.length === 1 && trails.some(({ place }) => place === 'nodes');
  return isStopping && hasRunningContainer(last.object) ? gracePeriodOf(last, last.event.atUs, t) : undefined;
}

/** A label is a tag, as it is in a selector. */
function tagged(field: Field, t: Translate): Field {
  const { name, value, was, isLabel } = field;
  if (!isLabel) return field;
  const old = was !== undefined && { was: `${name}=${was}` };
  return value === t('stage.unset')
    ? { name: 'label', value: t('stage.removed'), look: 'stamp', ...old }
    : { name: 'label', value: `${name}=${value}`, look: 'label', ...old };
}

/** Of an object that is removed within the step, only the removal counts. */
function finalOf(writes: Writes): Writes {
  const removed = new Set(keysOf(writes.filter(({ effect }) => effect === 'remove')));
  return withLastStatuses(writes).filter(
    ({ key, effect }) => effect === 'remove' || !removed.has(key),
  ) as readonly Write[] as Writes;
}

/** A command's updates of one object count as one, from the first version to the last. */
function combined(write: Write, writes: Writes): Write {
  const same = writes.filter(({ key }) => key === write.key);
  const isRepeated = same.length > 1 && same.every(({ isOwn, effect }) => isOwn && effect === 'update');
  return isRepeated ? { ...(same.at(-1) as Write), before: same[0]?.before } : write;
}

/** Changes of the metadata follow those of the spec, if they took a request of their own. */
function fieldsAfter(key: string, writes: Writes, cluster: Snapshot, t: Translate): readonly Field[] {
  const same = writes.filter((write) => write.key === key);
  const last = same.at(-1) as Write;
  const whole = combined(last, writes);
  const main = stampedFields(whole, cluster, t);
  const earlier = (whole === last ? [] : same).flatMap((write) => stampedFields(write, cluster, t));
  const more = [...new Map(earlier.map((field) => [field.name, field])).values()]
    .filter(({ name }) => main.every((field) => field.name !== name))
    .map(({ was: _was, ...field }): Field => ({ ...field, look: 'text' }));
  const type = issuesToken(last) ? [{ ...plain('type', String(last.object['type'])), isPinned: true }] : [];
  return [...type, ...main, ...more].map((field) => tagged(field, t));
}

function show(writes: Writes, hasSlots: boolean, cluster: Snapshot, t: Translate): Shot {
  const [first] = writes;
  const fields = new Map(keysOf(writes).map((key) => [key, fieldsAfter(key, writes, cluster, t)]));
  for (const key of waitingClaimsOf(first, cluster))
    fields.set(key, waitingClaimFields(cluster.index.get(key), t));
  const last = writes.findLast(({ key }) => key === first.key) ?? first;
  const shown = stampedFields(combined(last, writes), cluster, t);
  const former = formerOwnerOf(first, cluster);
  if (former) fields.set(former.key, [former.selector]);
  const [chapter, what, why, params] = wordingOf(
    [combined(first, writes), ...writes.slice(1)],
    shown,
    cluster,
  );
  const { actor, opens } = senderOf(first, t);
  const value = fact(shown[0]?.value ?? '', versionAfter(last));
  const owner = hasSlots ? countedOwnerOf(writes, cluster) : undefined;
  const trails = trailsOf(writes, cluster, owner !== undefined && first.request.reason?.rule === 'pods');
  return {
    chapter,
    ...caption(what, why, { actor, value, ...objectParams(writes, t), ...params }),
    subjects: keysOf(writes),
    sources: former ? [former.key] : [...sourcesOf(writes, cluster), ...(owner ? [owner.key] : [])],
    isOpen: first.isOwn && keysOf(writes).length === 1 && first.object.kind !== 'Pod',
    fields,
    trails,
    aspect: aspectOf(writes),
    changedPods: changedPodsOf(writes),
    openPod: openPodOf(writes, trails, cluster, t),
    ...opens,
    ...(owner && {
      controllers: { ...opens.controllers, inside: slotsOf(owner, cluster, t, first.request) },
    }),
  };
}

/** Slots show the count after the writes, so they need an earlier step for the count before. */
export function writeMotion(writes: Writes, hasSlots = true): Motion {
  const [{ effect, key, request }] = writes;
  const isDecision =
    writes.length === 1 &&
    placeOf(request.from) === 'scheduler' &&
    (effect === 'bind' || effect === 'unschedulable');
  return {
    atUs: (writes.at(-1) as Write).event.atUs,
    writes,
    scheduled: isDecision ? key : undefined,
    show: (cluster, t) => show(finalOf(writes), hasSlots, cluster, t),
  };
}

/** The end of a long story in one step. */
export const remainder = (writes: Writes, isRepetition = false): Motion => ({
  atUs: (writes.at(-1) as Write).event.atUs,
  writes,
  show(cluster, t) {
    const pods = writes.filter(({ object }) => object.kind === 'Pod');
    const alive = pods.filter(({ key }) => !cluster.isGone(key));
    const shown = ([alive, pods].find(({ length }) => length > 0) ?? writes) as Writes;
    return {
      chapter: 'result',
      ...caption(isRepetition ? 'repeat' : 'remainder', 'remainder', {
        ...objectParams(shown, t),
        count: countOf(writes.map(({ request }) => observed(request))),
      }),
      subjects: keysOf(shown),
      fields: new Map(shown.map((write) => [write.key, stampedFields(write, cluster, t)])),
    };
  },
});
