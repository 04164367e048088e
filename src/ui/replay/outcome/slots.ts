/** The records along a path. Consecutive hops about the same records share a slot. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { isPodReady } from '../../../kube/pods/pod-status.ts';
import { relationsFromObject } from '../../../kube/relations/relations.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { readyAddressesOf } from '../../cluster-model/objects/effect.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import { TONES } from '../../shapes/basics.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import { recordId } from '../../shapes/things/record.ts';
import { stampedFields } from '../../story/motions/write.ts';
import { notesOf, plain, statusField, usualFields } from '../../story/poses/fields.ts';
import type { Hop } from './path.ts';
import { latestOf, newRestartsOf, type Result, type Verdict } from './verdict.ts';

export interface Entry {
  readonly id: string;
  readonly key: string;
  readonly object: KubeObject;
  readonly colour: string;
  readonly state: 'stored' | 'gone' | 'missing';
  /** The most important comes first. */
  readonly fields: readonly Field[];
}

export interface Slot {
  readonly hops: readonly Hop[];
  readonly entries: readonly Entry[];
}

/** The status of these kinds says less than their Pods do. */
const COUNTED = /^(?:Deployment|ReplicaSet|ReplicationController|StatefulSet|DaemonSet|CronJob)$/;

const uidOf = ({ object }: Write): string => object.metadata.uid ?? '';
const writesOf = (hops: readonly Hop[]): readonly Write[] => hops.flatMap(({ writes }) => writes);

/** A Pod's status as a verdict reads it: Running alone is no success. */
export function podStatusOf(key: string, pod: Pod, result: Result): Field {
  const status = statusField(pod) ?? plain('status', 'Pending');
  const n = newRestartsOf({ key, object: pod }, result);
  if (status.tone === 'bad') return status;
  if (pod.status?.phase === 'Succeeded') return { ...status, tone: 'good' };
  if (n > 0) return { ...plain('status', result.t('replay.outcome.restarts', { n })), tone: 'bad' };
  if (status.name === 'Ready')
    return { ...status, name: 'status', value: result.t('replay.outcome.notReady') };
  return isPodReady(pod) && !pod.metadata.deletionTimestamp ? { ...status, tone: 'good' } : status;
}

function stateFields(write: Write, object: KubeObject, result: Result): readonly Field[] {
  const { cluster, writes, t } = result;
  if (object.kind === 'Pod') {
    const { nodeName } = (object as Pod).spec;
    const isBound = writes.some((one) => one.effect === 'bind' && uidOf(one) === uidOf(write));
    const node: Field = { ...plain('nodeName', nodeName ?? ''), look: isBound ? 'stamp' : 'text' };
    return [podStatusOf(write.key, object as Pod, result), ...(nodeName ? [node] : [])];
  }
  if (object.kind === 'EndpointSlice') {
    const n = readyAddressesOf(object).length;
    return [
      { ...plain('endpoints', t('replay.outcome.endpoints', { n })), tone: n > 0 ? 'good' : 'warning' },
    ];
  }
  const isTelling = !COUNTED.test(object.kind) || object.metadata.deletionTimestamp;
  const status = isTelling ? statusField(object) : undefined;
  const locks = notesOf(object, t).flatMap(({ icon, text }) =>
    icon === 'lock' ? plain('finalizers', text) : [],
  );
  const usual = usualFields(object, cluster, t).filter(({ name }) => name !== status?.name);
  return [...(status ? [status] : []), ...locks, ...usual];
}

/** Only a record's last slot shows its status, which is the one at the end of the story. */
function fieldsOf(writes: readonly Write[], isLast: boolean, result: Result): readonly Field[] {
  const { cluster, t } = result;
  const write = writes.at(-1) as Write;
  const latest = latestOf(write, cluster);
  if (write.effect === 'remove' || (isLast && !latest)) return [plain('', t('stage.gone'))];
  if (write.effect === 'mark' && !isLast) return [plain('status', 'Terminating')];
  const updates = writes.filter(({ effect }) => effect === 'update');
  const [first, last] = [updates[0], updates.at(-1)];
  const changes = first && last ? stampedFields({ ...last, before: first.before }, cluster, t) : [];
  const state = stateFields(write, (isLast ? latest : undefined) ?? write.object, result).filter(
    ({ name }) =>
      (isLast || !/^(?:status|completions|nodeName)$/.test(name)) &&
      changes.every((one) => one.name !== name),
  );
  const isUrgent = ({ tone }: Field) => tone === 'bad' || tone === 'warning';
  return [...state.filter(isUrgent), ...changes, ...state.filter((field) => !isUrgent(field))].map(
    ({ slots: _slots, ...field }) => field,
  );
}

/** What the troubled object refers to, but does not exist. */
export function missingSlotOf({ trouble }: Verdict, { cluster, t }: Result): Slot | undefined {
  const fields = [{ ...plain('', t('stage.missing')), tone: 'bad' } as const];
  for (const { to: key, broken } of trouble ? relationsFromObject(cluster.index, trouble) : []) {
    if (broken?.reason !== 'not-found') continue;
    const object = { apiVersion: '', kind: broken.kind, metadata: { name: broken.name } };
    return {
      hops: [],
      entries: [{ id: `missing:${key}`, key, object, colour: TONES.bad, state: 'missing', fields }],
    };
  }
  return undefined;
}

export function slotsOf(hops: readonly Hop[], result: Result): readonly Slot[] {
  const runs: Hop[][] = [];
  for (const hop of hops.filter(({ kind }) => kind === 'write' || kind === 'watch')) {
    const held = new Set(writesOf(runs.at(-1) ?? []).map(uidOf));
    if (!hop.writes.some((write) => held.has(uidOf(write)))) runs.push([]);
    runs.at(-1)?.push(hop);
  }
  const records = runs.map((run) =>
    [...groupBy([...new Set(writesOf(run))], uidOf).values()].map((writes) =>
      writes.toSorted((a, b) => a.event.id - b.event.id),
    ),
  );
  const lastBy = (identify: (write: Write) => string) =>
    new Map(records.flat().map((writes) => [identify(writes[0] as Write), writes]));
  const [lastOfUid, lastOfKey] = [lastBy(uidOf), lastBy(({ key }) => key)];
  return runs.map((run, i) => ({
    hops: run,
    entries: (records[i] ?? []).map((writes, j) => {
      const write = writes.at(-1) as Write;
      const { key, object } = write;
      const isLast = lastOfUid.get(uidOf(write)) === writes;
      return {
        id: lastOfKey.get(key) === writes ? recordId(key) : `earlier:${i}:${j}:${key}`,
        key,
        object,
        colour: result.cluster.colourOf(object),
        state: write.effect === 'remove' || (isLast && !latestOf(write, result.cluster)) ? 'gone' : 'stored',
        fields: fieldsOf(writes, isLast, result),
      };
    }),
  }));
}
