/** What a watch delivered, and how the records changed while it was open. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { isObject, type KubeObject } from '../../../kube/json/value.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { citeRecord } from '../read/sources.ts';
import { nextHop } from '../../trace/hop-search.ts';
import { type Cited, deleted, stored } from '../../../protocol/evidence.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { isApiRequest, nearestCause } from '../../cluster-model/objects/writes.ts';
import type { Translate } from '../../kit/i18n.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import { plain } from '../../story/poses/fields.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import type { Call } from '../../cluster-model/messages/calls.ts';
import { fieldsOf, pickedFields, summaryOf } from '../read/records.ts';

/** The counts that a rollout is judged by, by kind. */
const REPLICAS = ['.spec.replicas', '.status.updatedReplicas'];
const COUNTS: ReadonlyMap<string, readonly string[]> = new Map([
  ['Deployment', [...REPLICAS, '.status.availableReplicas', '.status.replicas']],
  ['StatefulSet', [...REPLICAS, '.status.readyReplicas']],
  [
    'DaemonSet',
    ['.status.desiredNumberScheduled', '.status.updatedNumberScheduled', '.status.numberAvailable'],
  ],
]);

export interface Change extends KeyedObject, Cited {
  /** Its versions from the start of the watch on. The first is undefined for a new object. */
  readonly versions: readonly (KubeObject | undefined)[];
  /** Undefined for a record that has not changed. */
  readonly last: HopEvent | undefined;
}

/** The events that report a change. Those before the first bookmark only give the current state. */
export function changeEventsOf(
  trace: TraceWindow,
  calls: readonly Call[],
  untilUs: number,
): readonly HopEvent[] {
  return calls.flatMap(({ request, response, query }) => {
    const hops = trace.byExchange(request.id);
    const isInitial = (hop: HopEvent, i: number) =>
      query.has('sendInitialEvents')
        ? hops.slice(0, i).every(({ verb }) => verb !== 'BOOKMARK')
        : !query.get('resourceVersion') && hop.verb === 'ADDED' && hop.cause === response?.cause;
    return hops.filter(
      (hop, i) => /^(?:ADDED|MODIFIED|DELETED)$/.test(hop.verb) && hop.atUs <= untilUs && !isInitial(hop, i),
    );
  });
}

/** The records that were there from the start, and then those that changed, the latest last. */
export function changesOf(
  initial: readonly KeyedObject[],
  events: readonly HopEvent[],
  { trace }: Snapshot,
): readonly Change[] {
  const known = new Map(initial.map(({ key, object }) => [key, object]));
  const byKey = groupBy(events, ({ subject }) => subject);
  const changed = [...byKey].flatMap(([key, own]) => {
    const later = own.map(({ atUs }) => trace.objectAt(key, atUs)?.object as KubeObject | undefined);
    const versions = [known.get(key), ...later.filter(Boolean)];
    const object = versions.findLast(Boolean);
    const last = own.at(-1);
    const cite = last?.verb === 'DELETED' ? deleted : stored;
    return object ? [{ key, object, versions, last, evidence: cite(key, object) }] : [];
  });
  return [
    ...initial
      .filter(({ key }) => !byKey.has(key))
      .map((one) => ({ ...one, ...citeRecord(one), versions: [one.object], last: undefined })),
    ...changed.toSorted((a, b) => (a.last?.id ?? 0) - (b.last?.id ?? 0)),
  ];
}

/** The events that give the state at the start of each watch. Without any, its response. */
export const initialEventsOf = (trace: TraceWindow, calls: readonly Call[]): readonly HopEvent[] =>
  calls.flatMap(({ request, response }) => {
    const added = trace
      .byExchange(request.id)
      .filter(({ verb, atUs }) => verb === 'ADDED' && atUs === response?.atUs);
    return added.length > 0 ? added : (response ?? []);
  });

/** The message with which the client closed a watch. */
export const closingOf = (trace: TraceWindow, { request }: Call, untilUs: number): HopEvent | undefined =>
  nextHop(
    trace,
    request,
    untilUs,
    ({ verb, from, label }) => verb === 'CANCEL' && from === request.from && label === request.label,
  );

/** The request whose write an event reports. */
export const writerOf = (trace: TraceWindow, event: HopEvent): HopEvent | undefined =>
  nearestCause(trace, event, isApiRequest) as HopEvent | undefined;

const stamped = (field: Field, was: string | undefined): Field => ({
  ...field,
  look: 'stamp',
  ...(was !== undefined && { was }),
});

/** The record's latest value, after the one that it replaced. */
export function changedSummaryOf(
  { object, versions, last }: Change,
  cluster: Snapshot,
  t: Translate,
): Field | undefined {
  const now = summaryOf(object, cluster, t);
  if (last === undefined) return now;
  if (last.verb === 'DELETED') return stamped(plain('status', t('stage.gone')), now?.value);
  const earlier = versions.map((one) => one && summaryOf(one, cluster, t)?.value);
  const was = earlier.findLast((value) => value !== undefined && value !== now?.value);
  return stamped(now ?? plain('status', last.verb), was);
}

/** The value of `--for`, such as `condition`, `Ready` and `True`. */
export function goalOf(goal: string): {
  readonly form: string;
  readonly name: string;
  readonly value: string | undefined;
} {
  const [, form = '', rest = ''] = /^(\w+)=?(.*)/.exec(goal.replaceAll(/["']/g, '')) ?? [];
  const [name = '', value] = rest.split(/=(?=[^={}]*$)/);
  return {
    form,
    name: name.replaceAll(/[{}]/g, ''),
    value: value ?? (form === 'condition' ? 'True' : undefined),
  };
}

function conditionField(object: KubeObject, type: string, wanted: string, t: Translate): Field {
  const { status } = object;
  const conditions: readonly unknown[] =
    isObject(status) && Array.isArray(status['conditions']) ? status['conditions'] : [];
  const found = conditions
    .filter(isObject)
    .find((one) => String(one['type']).toLowerCase() === type.toLowerCase());
  const name = t('replay.watch.condition', { type });
  const value = String(found?.['status']);
  return found
    ? { ...plain(name, value), ...(value.toLowerCase() !== wanted.toLowerCase() && { tone: 'warning' }) }
    : { name, value: t('replay.watch.unset'), look: 'blank' };
}

const countAt = (object: KubeObject, path = ''): number => Number(pickedFields(object, path)[0]?.value ?? 0);

/** A StatefulSet updates only the replicas from this ordinal on. */
export const partitionOf = (object: KubeObject): number =>
  countAt(object, '.spec.updateStrategy.rollingUpdate.partition');

export interface Comparison {
  readonly name: string;
  readonly wanted: string;
  readonly actual: string;
}

export const isMet = ({ wanted, actual }: Comparison): boolean =>
  wanted.toLowerCase() === actual.toLowerCase();

/** What a waiting client wants of a record, beside what the record has. Without `--for`, it waits for a rollout. */
export function comparisonsOf({ object, last }: Change, goal: string, t: Translate): readonly Comparison[] {
  const { form, name, value: wanted } = goalOf(goal);
  if (form === '') {
    const [desired, ...counts] = COUNTS.get(object.kind) ?? [];
    const exemptOf = (path: string) => (path === '.status.updatedReplicas' ? partitionOf(object) : 0);
    return counts.map((path) => ({
      name: path.replace('.status.', ''),
      wanted: String(Math.max(0, countAt(object, desired) - exemptOf(path))),
      actual: String(countAt(object, path)),
    }));
  }
  if (form === 'delete') {
    const gone = t('stage.gone');
    return [
      { name: object.kind, wanted: gone, actual: last?.verb === 'DELETED' ? gone : t('replay.watch.exists') },
    ];
  }
  if (wanted === undefined) return [];
  const [field] =
    form === 'condition' ? [conditionField(object, name, wanted, t)] : pickedFields(object, name);
  return [{ name, wanted, actual: field?.value ?? t('replay.watch.unset') }];
}

/** The fields that the client is waiting for, or else the record's usual ones. */
function watchedFieldsOf(
  object: KubeObject,
  goal: string,
  cluster: Snapshot,
  t: Translate,
): readonly Field[] {
  const { form, name, value = '' } = goalOf(goal);
  const asked = form === 'condition' ? [conditionField(object, name, value, t)] : pickedFields(object, goal);
  const counts = COUNTS.get(object.kind)?.map((path, _, [desired]): Field => {
    const filled = countAt(object, path);
    return {
      ...plain(path.slice(1), filled),
      slots: { filled, total: Math.max(filled, countAt(object, desired)) },
    };
  });
  return [...asked, ...(counts ?? fieldsOf(object, cluster, t))];
}

/** Those fields, with a stamp on each that has changed. */
export function changedFieldsOf(
  change: Change,
  goal: string,
  cluster: Snapshot,
  t: Translate,
): readonly Field[] {
  const { object, versions, last } = change;
  if (last?.verb === 'DELETED') return [changedSummaryOf(change, cluster, t) ?? []].flat();
  const earlier = versions.flatMap((one) => (one ? watchedFieldsOf(one, goal, cluster, t) : []));
  return watchedFieldsOf(object, goal, cluster, t).map((field) => {
    const was = earlier.find(({ name, value }) => name === field.name && value !== field.value);
    return was ? stamped(field, was.value) : field;
  });
}
