/** One sender writes some objects of any kind. */
import { jsonEqual } from '../../../kube/json/value.ts';
import { printedPodStatus } from '../../../kube/pods/pod-status.ts';
import { selectorAt } from '../../../kube/relations/selectors.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { isReleaseSecretKey } from '../../../protocol/helm.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Field, Trail } from '../../shapes/poses/pose.ts';
import type { Writes } from '../writes/causal-groups.ts';
import { isRestart } from '../../cluster-model/objects/effect.ts';
import { fieldChanges } from '../../cluster-model/objects/field-changes.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { caption } from '../texts.ts';
import {
  countField,
  imageOf,
  notesOf,
  plain,
  specOf,
  stampOf,
  statusField,
  usualFields,
} from '../poses/fields.ts';
import { nameOf, shortLabels } from '../poses/names.ts';
import type { Motion, Shot } from '../poses/motion.ts';
import { countedOwnerOf, slotsOf } from './reconcile.ts';
import { deliveriesOf, keysOf, placeOf, senderOf, watchTrail, writeTrail } from './sender.ts';
import { gracePeriodOf } from './wait.ts';
import { changesTemplate, wordingOf } from './write-caption.ts';

const changesSelector = ({ before, after }: Write): boolean =>
  after?.kind === 'Service' && !jsonEqual(specOf(before).selector, specOf(after).selector);

function changedFields(write: Write, cluster: Snapshot, t: Translate): readonly Field[] {
  const { before, object } = write;
  if (changesSelector(write)) return usualFields(object, cluster, t);
  const changes = fieldChanges(before, object);
  const ofBody = changes.filter(({ path }) => !path.startsWith('metadata.'));
  const slots = countField(object, cluster)?.slots;
  return (ofBody.length > 0 ? ofBody : changes)
    .toSorted((a, b) => Number(b.path.endsWith('.image')) - Number(a.path.endsWith('.image')))
    .map((change) => ({
      ...stampOf(object, change, t),
      ...(change.path === 'spec.replicas' && slots && { slots }),
    }));
}

/** An update deletes an object by removing its last finalizer. */
function removedFields({ request, object }: Write, t: Translate): readonly Field[] {
  const was =
    request.verb === 'DELETE' ? undefined : notesOf(object, t).find(({ icon }) => icon === 'lock')?.text;
  return [
    { name: '', value: t('stage.gone'), look: 'stamp' },
    ...(was === undefined ? [] : [{ name: 'finalizers', was, value: '[]', look: 'stamp' } as const]),
  ];
}

function restartField({ before, object }: Write): Field {
  const [was, now] = [before, object].map((pod) => String(printedPodStatus(pod as Pod).restarts));
  return { ...plain('restartCount', now as string), was: was as string, look: 'stamp', tone: 'bad' };
}

/** The fields of a record after a write, with what has changed as a stamp. */
export function stampedFields(write: Write, cluster: Snapshot, t: Translate): readonly Field[] {
  const { effect, object, key } = write;
  if (effect === 'remove') return removedFields(write, t);
  const { status = '', version = '' } = object.metadata.labels ?? {};
  if (isReleaseSecretKey(key))
    return [{ ...plain('status', status), look: 'stamp' }, plain('version', version)];
  if (effect === 'update') return changedFields(write, cluster, t);
  const usual = usualFields(object, cluster, t);
  if (effect === 'create' || effect === 'endpoints') return usual;
  if (isRestart(write)) return [restartField(write), ...usual];
  if (effect === 'unschedulable')
    return [{ ...plain('PodScheduled', 'False'), look: 'stamp', tone: 'warning' }, ...usual];
  const changed =
    effect === 'bind'
      ? plain('nodeName', (object as Pod).spec.nodeName ?? '')
      : effect === 'finish'
        ? usual[0]
        : statusField(object);
  return changed
    ? [
        { ...changed, look: 'stamp', ...(effect === 'ready' && { tone: 'good' }) },
        ...usual.filter(({ name }) => name !== changed.name),
      ]
    : usual;
}

/** The parameters of `{objects}` in a caption. */
export function objectParams(writes: Writes, t: Translate) {
  const [{ object }] = writes;
  const isAlike = writes.every((write) => write.object.kind === object.kind) && !/[sy]$/.test(object.kind);
  return {
    n: keysOf(writes).length,
    kind: object.kind,
    name: nameOf(object),
    kinds: isAlike ? t('stage.kinds', { kind: object.kind }) : t('stage.kinds.mixed'),
  };
}

/** A comparison has already shown the watch event that led to it. */
function trailsOf(writes: Writes, cluster: Snapshot, isCompared: boolean): readonly Trail[] {
  const [{ request, effect, trigger, object }] = writes;
  const place = placeOf(request.from);
  const reachesNodes =
    place !== 'nodes' && object.kind === 'Pod' && ['bind', 'mark', 'create'].includes(effect);
  return [
    ...(place === 'controllers' && !isCompared && !cluster.spansApps(keysOf(writes))
      ? watchTrail([trigger], cluster)
      : []),
    writeTrail(writes, cluster),
    ...(reachesNodes ? watchTrail(deliveriesOf(cluster, writes, 'kubelet'), cluster) : []),
  ];
}

function aspectOf(writes: Writes): Shot['aspect'] {
  const [write] = writes;
  if (writes.some(changesTemplate)) return 'template';
  const isNew =
    write.effect === 'create' && (write.object.kind === 'Pod' || imageOf(write.object) === undefined);
  return write.isOwn && writes.length === 1 && (isNew || changesSelector(write)) ? 'relations' : undefined;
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

function show(writes: Writes, cluster: Snapshot, t: Translate): Shot {
  const [first] = writes;
  const fields = new Map(writes.map((write) => [write.key, stampedFields(write, cluster, t)]));
  const shown = fields.get(first.key) ?? [];
  const former = formerOwnerOf(first, cluster);
  if (former) fields.set(former.key, [former.selector]);
  const [chapter, what, why, params] = wordingOf(writes, shown, cluster);
  const { actor, opens } = senderOf(first, t);
  const owner = countedOwnerOf(writes, cluster);
  const trails = trailsOf(writes, cluster, owner !== undefined && first.cause?.effect !== 'ready');
  const isStopping =
    first.effect === 'mark' && writes.length === 1 && trails.some(({ place }) => place === 'nodes');
  return {
    chapter,
    ...caption(what, why, { actor, value: shown[0]?.value ?? '', ...objectParams(writes, t), ...params }),
    subjects: keysOf(writes),
    sources:
      first.effect === 'endpoints' && fields.size === 1
        ? cluster.ownersOf(first.object).map(({ key }) => key)
        : former
          ? [former.key]
          : [],
    fields,
    trails,
    aspect: aspectOf(writes),
    openPod: isStopping ? gracePeriodOf(first, first.event.atUs, t) : undefined,
    ...opens,
    ...(owner && {
      controllers: { ...opens.controllers, inside: slotsOf(owner.object, cluster, t, first.request.reason) },
    }),
  };
}

export function writeMotion(writes: Writes): Motion {
  const [{ effect, key, request }] = writes;
  const isDecision =
    writes.length === 1 &&
    placeOf(request.from) === 'scheduler' &&
    (effect === 'bind' || effect === 'unschedulable');
  return {
    atUs: (writes.at(-1) as Write).event.atUs,
    writes,
    scheduled: isDecision ? key : undefined,
    show: (cluster, t) => show(writes, cluster, t),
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
        count: writes.length,
      }),
      subjects: keysOf(shown),
      fields: new Map(shown.map((write) => [write.key, stampedFields(write, cluster, t)])),
    };
  },
});
