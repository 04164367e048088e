/** The records in etcd. Pods are rows, and the others are cards beside them. */
import { conditionOf, isConditionTrue, isPodReady } from '../../../../kube/pods/pod-status.ts';
import type { KubeObject } from '../../../../kube/json/value.ts';
import { isSystemObject } from '../../../../kube/relations/app.ts';
import type { Node } from '../../../../kube/types/node.ts';
import type { Pod } from '../../../../kube/types/pod.ts';
import { type Cited, counted } from '../../../../protocol/evidence.ts';
import { type Box, type Child, column, firstFitting, row, SPACER, wrapped } from '../../../diagram/box.ts';
import { clipText } from '../../../diagram/measure-text.ts';
import { bold, code, inkOf, QUIET, TONES, word } from '../../../shapes/basics.ts';
import { wrappedNote } from '../../../shapes/card.ts';
import type { Note } from '../../../shapes/poses/pose.ts';
import { recordId, recordPaint } from '../../../shapes/things/record.ts';
import { SECOND_IN_US } from '../../../trace/hop-search.ts';
import { sheetsBox } from '../../parts/places.ts';
import { clockOf, renewTimeOf, taintOf } from '../node/changes.ts';
import { servicesAt } from '../node/site.ts';
import { podNameOf, restartsOf } from '../pods.ts';
import { versionAt } from '../versions.ts';
import type { TrialRecord } from '../view.ts';
import { type Context, WORK_CUE } from './context.ts';
import { leaseBox } from './lease-card.ts';

/** A kubelet renews its Lease every 10 s. */
const LATE_IN_SECONDS = 15;
/** Arrows reach a row from its right. */
const LANE = 16;
const SHEETS_MAX = 7;
const PODS_MAX = [4, 3, 2, 1] as const;

function nodeNotes({ t, fault }: Context, node: Node): readonly Note[] {
  const taint = taintOf(node);
  const hasPressure = isConditionTrue(node.status, 'DiskPressure');
  const notes: Note[] = [
    isConditionTrue(node.status, 'Ready')
      ? { text: 'Ready', tone: 'good' }
      : { text: 'NotReady', tone: 'bad' },
  ];
  if (hasPressure) notes.push({ text: 'DiskPressure: True', tone: 'warning' });
  else if (fault?.kind === 'disk-full') notes.push({ text: 'DiskPressure: False', tone: 'plain' });
  if (taint) notes.push({ text: t('replay.node.taint.label', { taint }), tone: 'warning', icon: 'barrier' });
  return notes;
}

function leaseNotes({ trace, us, t, fault }: Context, key: string, lease: KubeObject): readonly Note[] {
  if (fault?.kind === 'clock-skew')
    return [{ text: `renewTime ${clockOf(renewTimeOf(lease))}`, tone: 'plain' }];
  const renewedUs = trace.objectHistory(key).findLast(({ atUs }) => atUs <= us)?.atUs ?? us;
  const seconds = Math.round((us - renewedUs) / SECOND_IN_US);
  const isLate = seconds > LATE_IN_SECONDS;
  return [{ text: t(`replay.node.${isLate ? 'stale' : 'fresh'}.label`), tone: isLate ? 'warning' : 'good' }];
}

function podStatusOf({ t }: Context, pod: Pod): Note {
  if (pod.metadata.deletionTimestamp) return { text: 'Terminating', tone: 'bad' };
  if (pod.status?.reason === 'Evicted') return { text: 'Evicted', tone: 'bad' };
  if (isPodReady(pod)) return { text: 'Ready', tone: 'good' };
  return {
    text: pod.status?.phase === 'Pending' ? 'Pending' : t('replay.node.unready.label'),
    tone: 'warning',
  };
}

function podNotes(context: Context, pod: Pod): readonly Note[] {
  const { site, lists, t } = context;
  const status = podStatusOf(context, pod);
  if (site?.subject === 'pod' || (lists && status.tone === 'good'))
    return [{ text: t('replay.node.restarts.label', { n: restartsOf(pod) }), tone: 'plain' }, status];
  const isOwn = site?.pods.some(({ object }) => object.metadata.uid === pod.metadata.uid) === true;
  const { nodeName } = pod.spec;
  return isOwn || !nodeName ? [status] : [{ text: nodeName, tone: 'plain' }, status];
}

function notesOf(context: Context, key: string, object: KubeObject): readonly Note[] {
  const { trace, us, t } = context;
  if (key.startsWith('nodes/')) return nodeNotes(context, object as Node);
  if (key.startsWith('pods/')) return podNotes(context, object as Pod);
  if (key.startsWith('leases.')) return leaseNotes(context, key, object);
  if (key.startsWith('apiservices.')) {
    const isAvailable = conditionOf((object as Node).status, 'Available')?.status === 'True';
    return [
      {
        text: t(`replay.node.${isAvailable ? 'available' : 'unavailable'}.label`),
        tone: isAvailable ? 'good' : 'bad',
      },
    ];
  }
  const service = servicesAt(trace, us).find((one) => one.key === key);
  const n = service?.ready.length ?? 0;
  const all = service?.all.length ?? 0;
  return service
    ? [{ text: t('replay.node.ready-of.label', { n, all }), tone: n < all ? 'warning' : 'good' }]
    : [];
}

interface Paper extends Cited {
  readonly id: string;
  readonly kind: string;
  readonly name: string;
  readonly colour: string;
  readonly notes: readonly Note[];
  readonly isWritten: boolean;
  readonly isGone?: boolean;
  /** Nobody has created it. */
  readonly isImagined?: boolean;
}

/** A Pod keeps its suffix, which tells it from its replacement. */
function nameBox({ name, colour }: Paper, size: number, width: number): Box {
  const letters = Math.floor(width / code('m', size).width);
  const [start = '', suffix] = name.split('-…');
  const shown =
    suffix !== undefined && name.length > letters
      ? `${start.slice(0, Math.max(0, letters - suffix.length - 1))}…${suffix}`
      : clipText(name, { size, isBold: true, isMono: true }, width);
  return code(shown, size, inkOf(colour));
}

function textSizeOf({ subject, label }: Context['scale'], width: number, isRow: boolean): number {
  const middle = (subject + label) / 2;
  if (isRow) return width < label * 22 ? label : middle;
  return width < label * 16 ? middle : subject;
}

const paintOf = ({ colour, isWritten, isGone, isImagined = false }: Paper) =>
  recordPaint({
    colour,
    role: isWritten ? 'subject' : 'context',
    isCopy: isImagined,
    ...(isGone && { state: 'gone' }),
  });

/** A row is one line if that fits. A card has its states below its name, and fills its room. */
function paperBox({ scale }: Context, paper: Paper, width: number, isRow: boolean): Box {
  const { id, kind, name, notes, isWritten } = paper;
  const size = textSizeOf(scale, width, isRow);
  const cue = isWritten ? { cue: WORK_CUE } : {};
  const stamps = notes.map((note) =>
    note.tone === 'plain' ? row({}, bold(note.text, size, 'var(--t2)')) : wrappedNote(note, size, width - 16),
  );
  const title = name === '' ? bold(kind, size) : word(kind, scale.label, 'var(--t2)');
  const room = width - title.width - 36;
  const beside = row({ gap: 5, ...cue }, ...stamps);
  const isInline = isRow && beside.width + Math.min(code(name, size).width, size * 5.5) <= room;
  const isBelow = !isRow && name !== '' && code(name, size).width > room;
  return column(
    {
      id,
      evidence: paper.evidence,
      width,
      grow: isRow ? 0 : 1,
      justify: 'centre',
      padding: [isRow ? 3 : scale.gap - 1, 8],
      gap: 3,
      paint: paintOf(paper),
    },
    row(
      { gap: 5 },
      title,
      name !== '' && !isBelow && nameBox(paper, size, room - (isInline ? beside.width : 0)),
      SPACER,
      isInline && beside,
      row({ width: 0 }),
    ),
    isBelow && nameBox(paper, size, width - 16),
    !isInline && { ...wrapped(width - 16, 4, stamps), ...cue },
  );
}

function paperOf(context: Context, key: string): readonly Paper[] {
  const { trace, us, cluster, t, uids, written = [] } = context;
  const version = versionAt(trace, key, us, uids?.get(key));
  if (version === undefined || (version.isGone && !written.includes(key))) return [];
  const { object, isGone, evidence } = version;
  const name =
    object.kind === 'Pod' ? podNameOf(object) : (object.metadata.name ?? '').replace(/^v\w+\./, '');
  return [
    {
      id: recordId(key),
      evidence,
      kind: object.kind ?? '',
      name: object.metadata.labels?.['kubernetes.io/service-name'] ?? name,
      colour: object.kind === 'Pod' ? cluster.colourOf(object) : TONES.plain,
      notes: isGone ? [{ text: t('replay.node.gone.label'), tone: 'plain' }] : notesOf(context, key, object),
      isWritten: written.includes(key),
      isGone,
    },
  ];
}

const trialPaper = ({ id, kind, note, evidence }: TrialRecord): Paper => ({
  id,
  evidence,
  kind,
  name: '',
  colour: TONES[note.tone],
  notes: [note],
  isImagined: true,
  isWritten: true,
});

/** Where not all fit, the changed ones stay. The order does not depend on that. */
function atMost(papers: readonly Paper[], count: number): readonly Paper[] {
  const kept = papers.toSorted((a, b) => Number(b.isWritten) - Number(a.isWritten)).slice(0, count);
  return papers.filter((paper) => kept.includes(paper));
}

/** Blank sheets in the colours of the apps, while the step is about no record. */
function storeBox({ cluster, scale, t }: Context, width: number): Box {
  const pods = cluster.index.list<Pod>('pods').filter(({ object }) => !isSystemObject(object));
  const colours = [...new Set(pods.map(({ object }) => cluster.colourOf(object))), QUIET, QUIET, QUIET];
  return row(
    { grow: 1, gap: scale.label, justify: 'centre' },
    sheetsBox(colours.slice(0, SHEETS_MAX), scale.subject * 2),
    width > scale.subject * 24 && word(t('replay.fault.records'), scale.label, 'var(--t2)'),
  );
}

function moreBox(context: Context, hidden: readonly Paper[]): Child {
  const { t, scale, morePods = [] } = context;
  const more = [...hidden, ...morePods.flatMap((key) => paperOf(context, key))];
  const text = t('replay.fault.moreRecords', { n: more.length });
  return more.length > 0 && { ...word(text, scale.label, 'var(--t2)'), evidence: counted(more) };
}

function papersBox(context: Context, papers: readonly Paper[], width: number): Box {
  const { scale, fold, isNarrow } = context;
  const hasPods = papers.some(({ kind }) => kind === 'Pod');
  const pods = papers.filter(({ kind, isImagined }) => kind === 'Pod' || (hasPods && isImagined));
  // The Node comes first, so that it stays where it is when its Lease is no longer shown.
  const others = papers
    .filter((paper) => !pods.includes(paper))
    .toSorted((a, b) => Number(b.kind === 'Node') - Number(a.kind === 'Node'));
  const inner = width - LANE;
  const stack = (some: readonly Paper[], count: number, own: number, isRow: boolean) =>
    column(
      { gap: 4, width: own },
      ...atMost(some, count).map((paper) => paperBox(context, paper, own, isRow)),
      isRow &&
        !isNarrow &&
        moreBox(
          context,
          some.filter((paper) => !atMost(some, count).includes(paper)),
        ),
    );
  const each = (inner - scale.padding * (papers.length - 1)) / papers.length;
  if (pods.length < 2 && each >= scale.label * 11 && fold === 0) {
    const cards = [...others, ...pods].map((paper) => ({
      ...paperBox(context, paper, Math.min(each, scale.label * 19), false),
      grow: 0,
    }));
    return row({ gap: scale.padding, grow: 1, align: 'stretch', justify: 'centre' }, ...cards);
  }
  if (isNarrow || inner < scale.label * 24 || pods.length === 0 || others.length === 0)
    return row({}, stack([...others, ...pods], PODS_MAX[fold] + Number(!isNarrow), inner, true));
  const left = Math.min(scale.label * 15, inner * 0.42);
  return row(
    { gap: scale.padding, grow: 1, align: 'stretch' },
    stack(others, fold > 0 ? 1 : 2, left, false),
    stack(pods, PODS_MAX[fold], inner - left - scale.padding, true),
  );
}

export function recordsBox(context: Context, width: number): Child {
  const { records = [], scale, fold } = context;
  const leases = records.flatMap((record) => (typeof record !== 'string' && 'tier' in record ? record : []));
  const papers = records.flatMap((record) =>
    typeof record === 'string' ? paperOf(context, record) : 'tier' in record ? [] : trialPaper(record),
  );
  if (leases.length === 0)
    return papers.length > 0 ? papersBox(context, papers, width) : fold === 0 && storeBox(context, width);
  const cards = [
    ...leases.map((lease) => leaseBox(context, lease)),
    ...papers.map((paper) => ({ ...paperBox(context, paper, scale.label * 10, false), grow: 0 })),
  ];
  // What would wait is left out before a second row is begun.
  return firstFitting([cards.length, leases.length, 1], { width }, (count) =>
    row({ gap: scale.padding, grow: 1, align: 'stretch', justify: 'centre' }, ...cards.slice(0, count)),
  );
}
