/** The records along a path, as they are at the end of the story. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { isPodReady } from '../../../kube/pods/pod-status.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { relationsFromObject } from '../../../kube/relations/relations.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { readyAddressesOf } from '../../cluster-model/objects/effect.ts';
import { addsEphemeral } from '../../cluster-model/objects/ephemeral.ts';
import type { Write } from '../../cluster-model/objects/writes.ts';
import type { Translate } from '../../kit/i18n.ts';
import { TONES } from '../../shapes/basics.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import { recordId } from '../../shapes/things/record.ts';
import { stampedFields } from '../../story/motions/write.ts';
import { ephemeralFields } from '../../story/poses/ephemeral.ts';
import { notesOf, plain, statusField, usualFields } from '../../story/poses/fields.ts';
import type { Writes } from '../../story/writes/causal-groups.ts';
import type { Hop, Path } from './path.ts';
import {
  endpointCountOf,
  hasSelector,
  isPod,
  latestOf,
  newRestartsOf,
  remainingClaimsOf,
  type Result,
  survivorsOf,
  uidOf,
} from './result.ts';
import type { Trouble, Verdict } from './verdict.ts';

export interface Entry {
  readonly id: string;
  readonly key: string;
  readonly object: KubeObject;
  readonly colour: string;
  readonly state: 'stored' | 'gone' | 'missing';
  /** The most important comes first. */
  readonly fields: readonly Field[];
  /** Its ready endpoints, which add up when cards merge. */
  readonly endpoints?: number;
  /** Its owner, or what refers to a missing object, if that is in an earlier slot. */
  readonly owner?: Entry;
}

export interface Slot {
  readonly hops: readonly Hop[];
  readonly entries: readonly Entry[];
  /** It is beside the chain, and drawn smaller. */
  readonly isSide: boolean;
}

/** The status of these kinds says less than their Pods do. */
const COUNTED = /^(?:Deployment|ReplicaSet|ReplicationController|StatefulSet|DaemonSet|CronJob)$/;

/** The names inside a template usually repeat the object's own. */
const TEMPLATE_NAME = /^(?:metadata|containers)\.name$/;
/** A longer path has no room for another slot at its end. */
const SHORT_PATH = 8;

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

export const endpointsField = (n: number, t: Translate): Field => ({
  ...plain('', t('replay.outcome.endpoints', { n })),
  tone: n > 0 ? 'good' : 'warning',
});

function stateFields(writes: Writes, object: KubeObject, result: Result): readonly Field[] {
  const { cluster, t } = result;
  if (object.kind === 'Pod') {
    const { nodeName } = (object as Pod).spec;
    const look = writes.some(({ effect }) => effect === 'bind') ? 'stamp' : 'text';
    const node: Field = { ...plain('nodeName', nodeName ?? ''), look };
    return [podStatusOf(writes[0].key, object as Pod, result), ...(nodeName ? [node] : [])];
  }
  const own = statusField(object);
  const isTelling = !COUNTED.test(object.kind) || object.metadata.deletionTimestamp || own?.tone === 'bad';
  const status = isTelling ? own : undefined;
  const locks = notesOf(object, t).flatMap(({ icon, text }) =>
    icon === 'lock' ? plain('finalizers', text) : [],
  );
  const usual = usualFields(object, cluster, t).filter(
    ({ name }) => name !== status?.name && !TEMPLATE_NAME.test(name),
  );
  return [...(status ? [status] : []), ...locks, ...usual];
}

/** A problem comes first, then what the story has changed, and then the rest. */
function fieldsOf(writes: Writes, latest: KubeObject, result: Result): readonly Field[] {
  const { cluster, t } = result;
  const [{ before }] = writes;
  if (writes.some(addsEphemeral)) return ephemeralFields(latest);
  const last = writes.findLast(({ effect }) => effect === 'update');
  const changes = before && last ? stampedFields({ ...last, before }, cluster, t) : [];
  const state = stateFields(writes, latest, result).filter(({ name }) =>
    changes.every((one) => one.name !== name),
  );
  const isUrgent = ({ tone }: Field) => tone === 'bad' || tone === 'warning';
  return [...state.filter(isUrgent), ...changes, ...state.filter((field) => !isUrgent(field))].map(
    ({ slots: _slots, ...field }) => field,
  );
}

/** A Service beside the chain stands for its EndpointSlices, which are not drawn. */
function entryOf(writes: Writes, isSide: boolean, result: Result): Entry {
  const [[{ key, object }], { cluster, t }] = [writes, result];
  const latest = latestOf(writes[0], cluster);
  const isLastOfKey = uidOf(result.writes.findLast((one) => one.key === key) as Write) === uidOf(writes[0]);
  const id = isLastOfKey ? recordId(key) : `earlier:${uidOf(writes[0])}`;
  const entry = { id, key, object, colour: cluster.colourOf(object) };
  if (latest === undefined) return { ...entry, state: 'gone', fields: [plain('', t('stage.gone'))] };
  const fields = fieldsOf(writes, latest, result);
  const isSlice = latest.kind === 'EndpointSlice';
  const endpoints = isSlice ? readyAddressesOf(latest).length : endpointCountOf(latest, cluster);
  const isCounted = isSlice || (hasSelector(latest) && (isSide || endpoints === 0));
  if (!isCounted) return { ...entry, state: 'stored', fields };
  return { ...entry, state: 'stored', endpoints, fields: [endpointsField(endpoints, t), ...fields] };
}

const unwrittenEntry = ({ key, object }: KeyedObject, field: Field, { cluster }: Result): Entry => ({
  id: `context:${key}`,
  key,
  object,
  colour: cluster.colourOf(object),
  state: 'stored',
  fields: [field],
});

/** What is not on the path, but explains the verdict: refused, missing and troubled objects, and claims that remain. */
function contextOf({ slots }: Path, { trouble, refusal }: Verdict, result: Result): readonly Entry[] {
  const { cluster, t } = result;
  const absent = (
    key: string,
    { kind, name }: Readonly<{ kind: string; name: string }>,
    text: string,
  ): Entry => ({
    id: `missing:${key}`,
    key,
    object: { apiVersion: '', kind, metadata: { name } },
    colour: TONES.bad,
    state: 'missing',
    fields: [{ ...plain('', text), tone: 'bad' }],
  });
  const present = (one: KeyedObject, field: Field) => unwrittenEntry(one, field, result);
  const statusOf = (one: Trouble): Field =>
    isPod(one)
      ? podStatusOf(one.key, one.object as Pod, result)
      : { ...plain('status', one.reason), tone: 'warning' };
  const drawn = new Set([...slots.flat(), ...survivorsOf(result)].map(uidOf));
  const missing = (trouble ? relationsFromObject(cluster.index, trouble) : []).flatMap(({ to, broken }) =>
    broken?.reason === 'not-found' ? absent(to, broken, t('stage.missing')) : [],
  );
  const reason = t(refusal?.code ? 'replay.outcome.refused' : 'replay.outcome.unknownKind');
  return [
    ...(refusal?.objects ?? []).map((one) => {
      const object = cluster.index.get<KubeObject>(one.key);
      return object
        ? present({ key: one.key, object }, { ...plain('', t('replay.outcome.kept')), tone: 'bad' })
        : absent(`${one.kind}/${one.name}`, one, reason);
    }),
    ...missing.slice(0, 1),
    ...(trouble && !drawn.has(uidOf(trouble)) ? [present(trouble, statusOf(trouble))] : []),
    ...remainingClaimsOf(result).map((claim) => present(claim, plain('', t('replay.outcome.remains')))),
  ];
}

const isRetired = ({ state, fields: [first] }: Entry): boolean =>
  state === 'gone' || (first?.name === 'replicas' && Number(first.value) < Number(first.was));

/** The lines end at the bottom, so a Pod that nothing wrote is on top. */
const heightOf = (entry: Entry): number => (entry.id.startsWith('context:') ? 2 : Number(isRetired(entry)));

const rootOf = (entry: Entry): Entry => (entry.owner ? rootOf(entry.owner) : entry);

/** Each kind of chain keeps its row. The longest is at the bottom, nearest to the lines, and Pods win a tie. What it replaces is above. */
function inRows(slots: readonly Slot[]): readonly Slot[] {
  const rows = groupBy(
    slots.flatMap(({ entries }) => entries),
    (entry) => rootOf(entry).object.kind,
  );
  const rankOf = (entries: readonly Entry[]) =>
    new Set(entries.map(({ object }) => object.kind)).size + Number(entries.some(isPod)) / 2;
  const order = [...rows.values()]
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .flatMap((entries) => entries.toSorted((a, b) => heightOf(b) - heightOf(a)));
  return slots.map((slot) => ({ ...slot, entries: order.filter((entry) => slot.entries.includes(entry)) }));
}

export function slotsOf(path: Path, verdict: Verdict, result: Result): readonly Slot[] {
  const byUid = groupBy(result.writes, uidOf);
  const hops = path.stages.flatMap((stage) => stage.hops);
  const earlier = new Map<string, Entry>();
  const slots = inRows(
    path.slots.map((records, i): Slot => {
      const isSide = path.hasSide && i === 0;
      const written = records.map((one) =>
        entryOf(byUid.get(uidOf(one)) as unknown as Writes, isSide, result),
      );
      const kept = (i === path.slots.length - 1 ? survivorsOf(result) : []).map((pod) =>
        unwrittenEntry(pod, podStatusOf(pod.key, pod.object as Pod, result), result),
      );
      const entries = [...written, ...kept].map((entry) => {
        const owner = earlier.get(entry.object.metadata.ownerReferences?.[0]?.uid ?? '');
        return owner ? { ...entry, owner } : entry;
      });
      for (const entry of entries) earlier.set(uidOf(entry), entry);
      return { hops: hops.filter(({ slot }) => slot === i), entries, isSide };
    }),
  );
  const [context, [first, ...rest]] = [contextOf(path, verdict, result), slots];
  if (context.length === 0) return slots;
  const owner = slots.at(-1)?.entries.find(({ key }) => key === verdict.trouble?.key);
  const entries = context.map((entry) => (owner && entry.state === 'missing' ? { ...entry, owner } : entry));
  if (path.count <= SHORT_PATH) return [...slots, { hops: [], entries, isSide: false }];
  // Beside the Pod that needs it, a missing object has room for its name.
  if (owner && context.every(({ state }) => state === 'missing'))
    return slots.map((slot) =>
      slot === slots.at(-1) ? { ...slot, entries: [...context, ...slot.entries] } : slot,
    );
  return first?.isSide
    ? [{ ...first, entries: [...context, ...first.entries] }, ...rest]
    : [{ hops: [], entries: context, isSide: true }, ...slots];
}
