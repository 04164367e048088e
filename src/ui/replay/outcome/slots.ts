/** The records along a path, as they are at the end of the story. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { KubeObject } from '../../../kube/json/value.ts';
import { isPodReady } from '../../../kube/pods/pod-status.ts';
import type { KeyedObject } from '../../../kube/relations/object-index.ts';
import { relationsFromObject } from '../../../kube/relations/relations.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { absent, allOf, type Evidence, observed, stored } from '../../../protocol/evidence.ts';
import { readyAddressesOf } from '../../cluster-model/objects/effect.ts';
import { addsEphemeral } from '../../cluster-model/objects/ephemeral.ts';
import { clamp } from '../../diagram/geometry.ts';
import type { Translate } from '../../kit/i18n.ts';
import { compareNames } from '../../narration/decision/checks.ts';
import { TONES } from '../../shapes/basics.ts';
import type { Field } from '../../shapes/poses/pose.ts';
import { briefNamesOf } from '../../shapes/records/brief-names.ts';
import { spanOf } from '../../shapes/timing.ts';
import { stampedFields } from '../../story/motions/write.ts';
import { ephemeralFields } from '../../story/poses/ephemeral.ts';
import { notesOf, plain, specOf, statusField, usualFields } from '../../story/poses/fields.ts';
import { runFlagFields } from '../../story/poses/run-flags.ts';
import type { Writes } from '../../story/writes/causal-groups.ts';
import { lastHop } from '../../trace/hop-search.ts';
import { type CuedField, type Entry, type Slot, unwrittenEntry } from './entry.ts';
import type { Path } from './path.ts';
import {
  accountOf,
  distinct,
  emptiedServicesOf,
  endpointCountOf,
  finalEvidenceOf,
  hasSelector,
  isCrowded,
  isDeletion,
  isPod,
  isSame,
  isSlice,
  latestOf,
  newRestartsOf,
  podsBehind,
  remainingClaimsOf,
  type Result,
  subjectsOf,
  uidOf,
  WORKLOAD,
} from './result.ts';
import { withRevisions } from './revisions.ts';
import type { Trouble, Verdict } from './verdict.ts';

/** The status of these kinds says less than their Pods do. */
const COUNTED = /^(?:Deployment|ReplicaSet|ReplicationController|StatefulSet|DaemonSet|CronJob)$/;

/** The names inside a template usually repeat the object's own. */
const TEMPLATE_NAME = /^(?:metadata|containers)\.name$/;
/** A longer path has no room for another slot at its end. */
const SHORT_PATH = 8;
const REJECTED_MAX = 100;
const REJECTED_WITHIN_IN_SECONDS = 120;
const BRIEF_LETTERS_MAX = 12;

/** A separate stop takes no room along the path. */
const isShort = ({ count, stages }: Path): boolean =>
  count - stages.flatMap(({ hops }) => hops).filter(({ isSeparateStop }) => isSeparateStop).length <=
  SHORT_PATH;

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

/** `place` is its node, or its address if it is there as an endpoint. */
function podFields(key: string, pod: Pod, place: Field, result: Result): readonly Field[] {
  const usual = usualFields(pod, result.cluster, result.t).filter(({ name }) =>
    /^(?:image|requests)/.test(name),
  );
  const creation = result.writes.find(
    ({ object, before }) => !before && object.metadata.uid === pod.metadata.uid,
  );
  const flags = (creation ? runFlagFields(creation) : []).map((field) => ({ ...field, isPinned: true }));
  return [podStatusOf(key, pod, result), place, ...flags, ...usual];
}

const nodeField = ({ spec: { nodeName } }: Pod, look: Field['look'], t: Translate): Field =>
  nodeName
    ? { name: 'nodeName', value: nodeName, look }
    : { name: 'nodeName', value: t('stage.noNode'), look: 'blank' };

/** A Service has no phase. Only its external IP can be pending. */
function pendingMarked(status: Field, { kind }: KubeObject, t: Translate): Field {
  if (status.value.startsWith('FailedGet')) return { ...status, tone: 'warning' };
  if (status.value !== 'Pending') return status;
  const field = kind === 'Service' ? plain(t('replay.outcome.externalIp'), '<pending>') : status;
  return { ...field, tone: 'warning' };
}

function stateFields(writes: Writes, object: KubeObject, result: Result): readonly Field[] {
  const { cluster, t } = result;
  if (object.kind === 'Pod') {
    const look = writes.some(({ effect }) => effect === 'bind') ? 'stamp' : 'text';
    return podFields(writes[0].key, object as Pod, nodeField(object as Pod, look, t), result);
  }
  const own = statusField(object);
  const isTelling = !COUNTED.test(object.kind) || object.metadata.deletionTimestamp || own?.tone === 'bad';
  const status = isTelling && own ? pendingMarked(own, object, t) : undefined;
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
  // The story is told again, so the card of the step before must not stay.
  const evidence = finalEvidenceOf(writes[0], result);
  const entry = {
    id: `outcome:${uidOf(writes[0])}`,
    key,
    object,
    evidence,
    // A Pod that is released has left its app.
    colour: cluster.colourOf(latest ?? object),
  };
  const wasTerminating = isPod(entry) && writes.some(({ effect }) => effect === 'mark');
  const isUnowned = isPod(entry) && !object.metadata.ownerReferences?.length;
  const reasons = isUnowned ? [plain('', t('replay.outcome.noOwner'))] : [];
  if (latest === undefined)
    return { ...entry, state: 'gone', fields: [plain('', t('stage.gone')), ...reasons], wasTerminating };
  const fields = fieldsOf(writes, latest, result);
  const endpoints = isSlice(entry) ? readyAddressesOf(latest).length : endpointCountOf(latest, cluster);
  const isCounted = isSlice(entry) || (hasSelector(latest) && (isSide || endpoints === 0));
  if (!isCounted) return { ...entry, state: 'stored', fields };
  return { ...entry, state: 'stored', endpoints, fields: [endpointsField(endpoints, t), ...fields] };
}

const absentEntry = (
  key: string,
  { kind, name }: Readonly<{ kind: string; name: string }>,
  text: string,
  evidence: Evidence,
): Entry => ({
  id: `missing:${key}`,
  key,
  evidence,
  object: { apiVersion: '', kind, metadata: { name } },
  colour: TONES.bad,
  state: 'missing',
  fields: [{ ...plain('', text), tone: 'bad' }],
});

/** What the verdict of a deletion counts, although the chain leaves it out: dependents, and the owners of new Pods. */
function leftOutOf(drawn: ReadonlySet<string>, result: Result): readonly Entry[] {
  const { writes, cluster } = result;
  if (!writes.every((write) => !write.isOwn || isDeletion(write))) return [];
  const gone = distinct(writes).filter((write) => !drawn.has(uidOf(write)) && !latestOf(write, cluster));
  const owners = isCrowded(result)
    ? subjectsOf(result).filter(({ object }) => WORKLOAD.test(object.kind))
    : [];
  return [
    ...gone.map((write) => entryOf([write], true, result)),
    ...owners
      .filter((one) => !drawn.has(uidOf(one)))
      .map((one) => unwrittenEntry(one, [plain('', result.t('replay.outcome.remains'))], result)),
  ];
}

/** What is not on the path, but explains the verdict: missing and troubled objects, and claims and Services that remain. */
function contextOf({ slots, kept }: Path, { trouble }: Verdict, result: Result): readonly Entry[] {
  const { cluster, t } = result;
  const present = (one: KeyedObject, field: Field) => unwrittenEntry(one, [field], result);
  const statusOf = (one: Trouble): Field =>
    isPod(one)
      ? podStatusOf(one.key, one.object as Pod, result)
      : { ...plain('status', one.reason), tone: 'warning' };
  const drawn = new Set([...slots.flat(), ...kept].map(uidOf));
  const missing = (trouble ? relationsFromObject(cluster.index, trouble) : []).flatMap(({ to, broken }) =>
    broken?.reason === 'not-found' ? absentEntry(to, broken, t('stage.missing'), absent(to, cluster.us)) : [],
  );
  return [
    ...missing.slice(0, 1),
    ...leftOutOf(new Set([...drawn, ...(trouble ? [uidOf(trouble)] : [])]), result),
    ...(trouble && !drawn.has(uidOf(trouble)) ? [present(trouble, statusOf(trouble))] : []),
    ...remainingClaimsOf(result).map((claim) => present(claim, plain('', t('replay.outcome.remains')))),
    ...emptiedServicesOf(result).map((service) => present(service, endpointsField(0, t))),
  ];
}

/** Only an object that was there before is in etcd. */
const refusedOf = ({ refusal }: Verdict, result: Result): readonly Entry[] =>
  (refusal?.objects ?? []).flatMap(({ key }) => {
    const object = result.cluster.index.get<KubeObject>(key);
    const field: Field = { ...plain('', result.t('replay.outcome.kept')), tone: 'bad' };
    return object ? unwrittenEntry({ key, object }, [field], result) : [];
  });

/** Puts records before the chain. */
const withSide = (entries: readonly Entry[], [first, ...rest]: readonly Slot[]): readonly Slot[] =>
  first?.isSide
    ? [{ ...first, entries: [...entries, ...first.entries] }, ...rest]
    : [{ hops: [], entries, isSide: true }, first as Slot, ...rest];

const isRetired = ({ state, fields: [first] }: Entry): boolean =>
  state === 'gone' || (first?.name === 'replicas' && Number(first.value) < Number(first.was));

/** The lines end at the bottom, so a Pod that nothing wrote is on top. */
const heightOf = (entry: Entry): number => (entry.isUnwritten ? 2 : Number(isRetired(entry)));

const placeOf = ({ fields }: Entry): string => fields.find(({ name }) => name === 'nodeName')?.value ?? '';

const rootOf = (entry: Entry): Entry => (entry.owner ? rootOf(entry.owner) : entry);

/** Each kind of chain keeps its row. The longest is at the bottom, nearest to the lines, and Pods win a tie. What it replaces is above. */
function inRows(slots: readonly Slot[]): readonly Slot[] {
  const rows = groupBy(
    slots.flatMap(({ entries }) => entries),
    (entry) => rootOf(entry).object.kind,
  );
  const rankOf = (all: readonly Entry[]) => {
    const entries = all.filter((entry) => !entry.isUnwritten && !rootOf(entry).isUnwritten);
    return new Set(entries.map(({ object }) => object.kind)).size + Number(entries.some(isPod)) / 2;
  };
  const followed = new Set(
    [...rows.values()].flat().flatMap((one) => (one.owner && !one.isUnwritten ? rootOf(one) : [])),
  );
  const order = [...rows.values()]
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .flatMap((entries) =>
      entries.toSorted(
        (a, b) =>
          Number(followed.has(rootOf(a))) - Number(followed.has(rootOf(b))) ||
          heightOf(b) - heightOf(a) ||
          compareNames(rootOf(a).key, rootOf(b).key) ||
          compareNames(placeOf(a), placeOf(b)),
      ),
    );
  return slots.map((slot) => ({ ...slot, entries: order.filter((entry) => slot.entries.includes(entry)) }));
}

/** A Pod that is there as an endpoint hangs on its EndpointSlice, and shows its address. */
function keptEntryOf(pod: KeyedObject, written: readonly Entry[], result: Result): Entry {
  const [{ cluster, writes, t }, object] = [result, pod.object as Pod];
  const lists = (entry: Entry) =>
    isSlice(entry) &&
    podsBehind(latestOf(entry, cluster) ?? entry.object, cluster).some(({ key }) => key === pod.key);
  const slice = writes.some(isPod) ? undefined : written.find(lists);
  const place = slice ? plain('podIP', object.status?.podIP ?? '') : nodeField(object, 'text', t);
  const owner =
    slice ??
    cluster.ownersOf(object).flatMap((one) => written.filter((entry) => uidOf(entry) === uidOf(one)))[0];
  return {
    ...unwrittenEntry(pod, podFields(pod.key, object, place, result).slice(0, 2), result),
    ...(owner?.state === 'stored' && { owner }),
  };
}

/** The Pods that a controller wants, and that kube-apiserver does not admit. */
function rejectedPodsOf(
  { trouble }: Verdict,
  written: readonly Entry[],
  { cluster, t }: Result,
): readonly Entry[] {
  if (trouble?.name !== 'unadmitted') return [];
  const owner = written.findLast(({ fields: [first] }) => first?.value === trouble.reason);
  const count = (specOf(trouble.object).replicas ?? 0) - cluster.podsOf(trouble.object).length;
  const pod = { kind: 'Pod', name: `${trouble.object.metadata.name}-…` };
  const { trace, us } = cluster;
  const rejection = lastHop(
    trace,
    us,
    REJECTED_WITHIN_IN_SECONDS,
    ({ id, verb, reason }) =>
      verb === 'POST' &&
      reason?.subject === (owner ?? trouble).key &&
      Number(trace.answerOf(id)?.verb) >= 400,
  );
  // A controller gives up after its first rejection, so the number is that of the missing replicas.
  const evidence = allOf(stored(trouble.key, trouble.object), ...(rejection ? [observed(rejection)] : []));
  return Array.from({ length: clamp(count, 1, REJECTED_MAX) }, (_, i) => ({
    ...absentEntry(`pods/${i}`, pod, t('replay.outcome.refused'), evidence),
    ...(owner && { owner }),
  }));
}

/** Beside a ReplicaSet that shrinks, a new one reads as having grown. */
function grown(entry: Entry, owner: Entry): Entry {
  const [first, ...rest] = entry.fields;
  const isRolledOut = first?.name === 'replicas' && owner.fields[0]?.look === 'stamp';
  return isRolledOut ? { ...entry, fields: [{ was: '0', ...first, look: 'stamp' }, ...rest] } : entry;
}

/** The owners that have replaced Pods without being written themselves. */
function unwrittenOwnersOf({ slots }: Path, { trouble }: Verdict, result: Result): readonly Entry[] {
  const { cluster, t } = result;
  const drawn = new Set([...slots.flat(), ...(trouble ? [trouble] : [])].map(uidOf));
  const pods = (slots.at(-1) ?? []).filter((one) => isPod(one) && !one.isOwn && !one.before);
  const owners = distinct(pods.flatMap(({ object }) => cluster.ownerOf(object) ?? []));
  return owners
    .filter((owner) => owners.length <= 2 && !isCrowded(result) && !drawn.has(uidOf(owner)))
    .map((owner) => unwrittenEntry(owner, usualFields(owner.object, cluster, t).slice(0, 1), result));
}

/** A short list hangs on the namespaces that it is in, and records with one name are told apart by them. */
function withNamespaces(entries: readonly Entry[], namespaces: readonly Entry[]): readonly Entry[] {
  return entries.map((entry) => {
    const { name, namespace } = entry.object.metadata;
    const isTwin = ({ object: { kind, metadata } }: Entry) =>
      kind === entry.object.kind && metadata.name === name && metadata.namespace !== namespace;
    const owner = entries.length <= 4 && namespaces.find(({ key }) => key === `namespaces/${namespace}`);
    return {
      ...(owner && { owner }),
      ...entry,
      ...(entries.some(isTwin) && { title: `${namespace}/${name}` }),
    };
  });
}

function openSlotsOf(path: Path, verdict: Verdict, result: Result): readonly Slot[] {
  const byUid = groupBy(result.writes, uidOf);
  const hops = path.stages.flatMap((stage) => stage.hops);
  const earlier = new Map<string, Entry>();
  const written = path.slots.map((records, i): Slot => {
    const isSide = path.hasSide && i === 0;
    const own = records.map((one) => {
      const entry = entryOf(byUid.get(uidOf(one)) as unknown as Writes, isSide, result);
      const uid = entry.object.metadata.ownerReferences?.[0]?.uid ?? accountOf(latestOf(one, result.cluster));
      const owner = earlier.get(uid ?? '');
      return owner ? { ...(one.before ? entry : grown(entry, owner)), owner } : entry;
    });
    const entries = [
      ...withNamespaces(own, path.hasSide ? [] : [...earlier.values()]),
      ...(i === path.slots.length - 2 ? unwrittenOwnersOf(path, verdict, result) : []),
    ];
    for (const entry of entries) earlier.set(uidOf(entry), entry);
    return { hops: hops.filter(({ slot }) => slot === i), entries, isSide };
  });
  const [all, last] = [[...earlier.values()], written.at(-1) as Slot];
  const kept = [
    ...path.kept.map((pod) => keptEntryOf(pod, all, result)),
    ...rejectedPodsOf(verdict, all, result),
  ];
  const hasPods = last.entries.some(isPod);
  const slots = inRows(
    hasPods ? written.with(-1, { ...last, entries: [...last.entries, ...kept] }) : written,
  );
  const context = [...contextOf(path, verdict, result), ...(hasPods ? [] : kept)];
  if (context.length === 0) return slots;
  const owner = slots.at(-1)?.entries.find((entry) => isSame(entry, verdict.trouble));
  const entries = context.map((entry) => (owner && entry.state === 'missing' ? { ...entry, owner } : entry));
  if (isShort(path)) return [...slots, { hops: [], entries, isSide: false }];
  // Beside the Pod that needs it, a missing object has room for its name.
  if (owner && context.every(({ state }) => state === 'missing'))
    return slots.map((slot) =>
      slot === slots.at(-1) ? { ...slot, entries: [...context, ...slot.entries] } : slot,
    );
  return withSide(context, slots);
}

export const isTroubled = ({ fields: [first] }: Entry): boolean =>
  first?.tone === 'bad' || first?.tone === 'warning';

/** The blamed field follows a record's problem, or else comes first. A record that is not on the path ends it. */
function withCulprit(
  slots: readonly Slot[],
  { culprit, cause }: Verdict,
  path: Path,
  result: Result,
): readonly Slot[] {
  // The registry's answer is drawn beside the node.
  if (culprit === undefined || cause?.registry) return slots;
  const { field } = culprit;
  const marked = (entry: Entry): Entry => {
    const others = entry.fields.filter(({ name }) => name !== field.name);
    return { ...entry, fields: others.toSpliced(Number(isTroubled(entry)), 0, field) };
  };
  if (slots.some(({ entries }) => entries.some((entry) => isSame(entry, culprit))))
    return slots.map((slot) => ({
      ...slot,
      entries: slot.entries.map((one) => (isSame(one, culprit) ? marked(one) : one)),
    }));
  const entries = [unwrittenEntry(culprit, [field], result)];
  if (!isShort(path)) return withSide(entries, slots);
  // A path has room for only one slot after its last line.
  const last = slots.at(-1) as Slot;
  return last.hops.length === 0
    ? slots.with(-1, { ...last, entries: [...last.entries, ...entries] })
    : [...slots, { hops: [], entries, isSide: false }];
}

function withBriefNames(slots: readonly Slot[]): readonly Slot[] {
  const nameOf = ({ title, object }: Entry) => title ?? object.metadata.name ?? '';
  const named = slots
    .flatMap(({ entries }) => entries)
    .filter(({ object }) => !object.metadata.ownerReferences);
  const briefs = briefNamesOf(named.map(nameOf), BRIEF_LETTERS_MAX);
  return slots.map((slot) => ({
    ...slot,
    entries: slot.entries.map((entry) => ({ ...entry, brief: briefs.get(nameOf(entry)) })),
  }));
}

/** A Pod's node appears with its bind, and its status with the kubelet's report. */
function withCues(slots: readonly Slot[], { stages, count }: Path): readonly Slot[] {
  const cued =
    (entry: Entry) =>
    (field: Field): CuedField => {
      const place = field.name === 'nodeName' ? 'scheduler' : field.name === 'status' && 'nodes';
      const hop = stages.find((stage) => stage.place === place)?.hops.find(({ kind }) => kind === 'write');
      return hop && isPod(entry) && !entry.isUnwritten
        ? { ...field, cue: spanOf(hop.index, count)[1] }
        : field;
    };
  return slots.map((slot) => ({
    ...slot,
    entries: slot.entries.map((entry) => ({ ...entry, fields: entry.fields.map(cued(entry)) })),
  }));
}

export function slotsOf(path: Path, verdict: Verdict, result: Result): readonly Slot[] {
  const revised = withRevisions(openSlotsOf(path, verdict, result), verdict.kind === 'succeeded', result);
  const open = withCulprit(withCues(revised, path), verdict, path, result);
  const refused = refusedOf(verdict, result);
  const slots = withBriefNames(refused.length > 0 ? withSide(refused, open) : open);
  const { trouble } = verdict;
  const named = trouble ? [trouble, ...result.cluster.ownersOf(trouble.object)].map(uidOf) : [];
  const folded = (one: Entry): Entry => ({
    ...one,
    isFolded: !isTroubled(one) && !named.includes(uidOf(one)),
  });
  return isCrowded(result) ? slots.map((slot) => ({ ...slot, entries: slot.entries.map(folded) })) : slots;
}
