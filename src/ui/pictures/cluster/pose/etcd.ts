/** etcd at one instant: its members, and the records of a step's subjects or of the latest command. */

import { memoizeByIdentity } from '../../../../base/collections/memo.ts';
import { jsonEqual, type KubeObject } from '../../../../kube/json/value.ts';
import { isPodActive } from '../../../../kube/pods/pod-status.ts';
import { isSystemObject } from '../../../../kube/relations/app.ts';
import { endsOfFault } from '../../../../protocol/fault.ts';
import type { PartId } from '../../../../protocol/ids.ts';
import type { Translate } from '../../../kit/i18n.ts';
import { SHAPE_IDS } from '../../../narration/direction.ts';
import { asLessonStep, playsInside } from '../../../narration/story-step.ts';
import { ownsPods } from '../../../shapes/control-plane/etcd-card.ts';
import { type ObjectStatus, objectStatus } from '../../../widgets/objects/object-status.ts';
import {
  type EtcdMemberState,
  type EtcdMembersView,
  etcdMembersViewAt,
} from '../../../cluster-model/components/etcd-members.ts';
import { logCells } from '../../../cluster-model/components/log-view.ts';
import { fieldOf, fieldText } from '../../../cluster-model/objects/object-field.ts';
import { ETCD } from '../../../cluster-model/components/topology.ts';
import { viewStateDetailOf } from '../../../cluster-model/components/view-state-detail.ts';
import type { EtcdView, PartView } from '../../../shapes/poses/cluster-pose.ts';
import type { Field, Note, RecordView, AppView } from '../../../shapes/poses/pose.ts';
import type { Snapshot } from '../../../cluster-model/objects/snapshot.ts';
import { plain, usualFields } from '../../../story/poses/fields.ts';
import { shortLabels } from '../../../story/poses/names.ts';
import { appsOf } from '../../../story/poses/pose-of.ts';
import { RecordTrees } from '../../../story/poses/records.ts';
import { cardOf, componentAt, hasNoQueue } from './components.ts';
import { labelOf, type Moment } from './moment.ts';

const UNQUEUED_MAX = 3;

const ROLES = ['leads', 'follows', 'votes', 'waits', 'outside', 'cut'] as const;
const FIELDS_MAX = 3;
/** The tree of a larger app would be folded anyway, and takes long to build. */
const TREE_PODS_MAX = 60;

const isRole = (state: EtcdMemberState): state is (typeof ROLES)[number] =>
  ROLES.some((role) => role === state);

function memberOf({ trace, us, t, subjects }: Moment, part: PartId, state: EtcdMemberState): PartView {
  const detail = viewStateDetailOf(trace.viewStateAt(part, us), 'etcd');
  const text = t(isRole(state) ? `canvas.members.${state}` : `canvas.fault.${state}`);
  const isWorking = state === 'leads' || state === 'follows';
  const log =
    detail &&
    labelOf(t('canvas.etcd.term', { term: detail.term }), t('canvas.etcd.end', { index: detail.lastIndex }));
  return {
    part,
    name: part,
    isSubject: subjects.has(part),
    icon: state === 'leads' ? 'leader' : undefined,
    label: labelOf(t('canvas.label.member', { name: part, word: text }), log),
    note: { text, tone: isWorking ? 'plain' : state === 'votes' || state === 'waits' ? 'warning' : 'bad' },
    log: detail && isWorking ? logCells(detail) : undefined,
  };
}

function quorumNoteOf(
  t: Translate,
  { working, voters, canWrite, isElecting, states }: EtcdMembersView,
): Note {
  const [outsider] = states.find(([, state]) => state === 'outside') ?? [];
  if (canWrite && outsider !== undefined)
    return { text: `${outsider} ${t('canvas.members.outside')}`, tone: 'bad' };
  const count = t('canvas.members.work', { n: working, of: voters });
  if (canWrite) return { text: count, tone: working < voters ? 'warning' : 'plain' };
  return isElecting
    ? { text: count + t('canvas.members.electing'), tone: 'warning' }
    : { text: count + t('canvas.members.noQuorum'), tone: 'bad' };
}

/** The start of a UID is enough to recognize it. */
const UID_TAIL = /(?:-[\da-f]{4}){3}-[\da-f]{12}/;

/** The fields that a lesson step names. Those that have changed during the step are stamps. */
function namedFields({ trace, us, t, unfolded }: Moment, key: string, object: KubeObject): readonly Field[] {
  const before = trace.objectAt(key, unfolded.startUs)?.object as KubeObject | undefined;
  return unfolded.fields.slice(0, FIELDS_MAX).map((path) => {
    const { name, value } = fieldOf(object, path);
    const text = fieldText(t, value, us).replace(UID_TAIL, '…');
    const isChanged = before !== undefined && !jsonEqual(fieldOf(before, path).value, value);
    return {
      name,
      isPinned: true,
      value: (text.length > 26 ? shortLabels(text) : text) || t('clusterScene.field.notSet'),
      look: isChanged ? 'stamp' : text === '' ? 'blank' : 'text',
    };
  });
}

function statusFields({ kind }: KubeObject, status: ObjectStatus): readonly Field[] {
  const word = plain('status', status.word.replace(/^Ready,/, ''));
  const counts =
    status.desired === undefined
      ? []
      : [plain(kind === 'Job' ? 'completions' : 'ready', `${status.ready}/${status.desired}`)];
  // A pause or a cordon is no failure, and a mark on the counts would not say what it means.
  if (status.glyph === 'warning') return [{ ...word, tone: 'warning' }, ...counts];
  const [first = word] = counts;
  return [status.glyph === 'failed' ? { ...first, tone: 'bad' } : first];
}

function fieldsOf(moment: Moment, key: string, object: KubeObject): readonly Field[] {
  const { unfolded, cluster, t } = moment;
  if (unfolded.fields.length > 0) return namedFields(moment, key, object);
  const status = objectStatus(object);
  const usual = usualFields(object, cluster, t);
  if (status === undefined || object.kind === 'Pod' || object.metadata.deletionTimestamp) return usual;
  const own = statusFields(object, status);
  return [...own, ...usual.filter(({ name }) => !own.some((field) => field.name === name))];
}

/** Without the scheduler's queue, a Pod that has no node can be seen only as its record. */
function unqueuedOf(moment: Moment): readonly string[] {
  const waiting = (moment.pods.get('') ?? []).filter(
    ({ object }) => isPodActive(object) && !isSystemObject(object),
  );
  if (waiting.length === 0 || !hasNoQueue(moment)) return [];
  return waiting.slice(-UNQUEUED_MAX).map(({ view }) => view.key);
}

function recordsOf(moment: Moment): readonly RecordView[] {
  const { unfolded, featured, cluster, t, focus } = moment;
  // A write to a Pod should arrive at its record.
  const written =
    focus?.passed?.includes(ETCD) && !asLessonStep(focus.step)?.hasEvidence && !playsInside(focus.step)
      ? unfolded.pods
      : [];
  const subjects =
    unfolded.records.length > 0
      ? unfolded.records
      : [...new Set([...unqueuedOf(moment), ...featured, ...written])];
  const stored = subjects.flatMap((key) => {
    const object = cluster.index.get(key);
    return object ? [{ key, object }] : [];
  });
  const trees = new RecordTrees(
    cluster,
    {
      subjects,
      fields: new Map([
        ...subjects.map((key) => [key, [{ name: '', value: t('stage.gone'), look: 'stamp' }]] as const),
        ...stored.map(({ key, object }) => [key, fieldsOf(moment, key, object)] as const),
      ]),
    },
    t,
  );
  // A step about fields is about that record alone.
  if (unfolded.fields.length > 0)
    return trees.leaves().map((record) => ({
      ...record,
      notes: [],
      aliases: unfolded.fields.map(SHAPE_IDS.recordField),
    }));
  const isLarge = stored.some(
    ({ object }) => cluster.podsOf(cluster.ownersOf(object).at(-1)?.object ?? object).length > TREE_PODS_MAX,
  );
  return isLarge ? trees.leaves() : trees.roots();
}

function contentsOf(moment: Moment, apps: readonly AppView[]): Pick<EtcdView, 'records' | 'isShelved'> {
  const records = recordsOf(moment);
  const isShelved =
    moment.viewing.controls !== 'none' &&
    apps.length > 1 &&
    apps.every(({ namespace }) => namespace === 'default');
  // The shelf says more about a command that wrote many apps than one of their trees would.
  const isAboutApps = isShelved && !moment.focus && records.filter(ownsPods).length > 2;
  // The nodes show their own labels, taints and cordons.
  const isAboutNodes = isShelved && !moment.focus && records.every(({ kind }) => kind === 'Node');
  return { isShelved, records: isAboutApps || isAboutNodes ? [] : records };
}

const appsIn = memoizeByIdentity((cluster: Snapshot) => appsOf(cluster));

export function etcdOf(moment: Moment): EtcdView {
  const { trace, us, t, viewing, unfolded, cluster, topology } = moment;
  const component = componentAt(moment, ETCD);
  const members = etcdMembersViewAt(trace, us, component.parts);
  const hasLinkFault = trace.faultsAt(us).some(({ fault }) => {
    const ends = endsOfFault(fault);
    return ends !== null && component.parts.includes(ends.a) && component.parts.includes(ends.b);
  });
  const isOpen =
    unfolded.opened.includes(ETCD) ||
    (unfolded.records.length === 0 && (viewing.isOpen || !members.agree || hasLinkFault));
  const [apps, isOn] = [appsIn(cluster), viewing.expanded.includes('apps')];

  return {
    ...cardOf(moment, component, {
      icon: 'etcd',
      note: isOpen || !members.agree ? quorumNoteOf(t, members) : undefined,
      replicas: isOpen ? members.states.map(([part, state]) => memberOf(moment, part, state)) : [],
    }),
    apps,
    appsLabel: t('clusterScene.apps', { n: apps.length }),
    ...contentsOf(moment, apps),
    hasSubjects: unfolded.records.length > 0,
    toggle: { isOn, label: t(isOn ? 'clusterScene.fewerApps' : 'clusterScene.allApps') },
    // Karmada has no nodes, and stores no Pods.
    emptyText: topology.machines.length > 0 ? t('clusterScene.noRecords') : '',
  };
}
