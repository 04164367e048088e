/** The control plane of a node's fault: the records in etcd, and the controller that acts on them. */
import type { KubeObject } from '../../../kube/json/value.ts';
import { conditionOf, isConditionTrue, isPodReady } from '../../../kube/pods/pod-status.ts';
import { appOf } from '../../../kube/relations/app.ts';
import type { Lease, Node } from '../../../kube/types/node.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import { type Box, type Child, column, row, SPACER, wrapped } from '../../diagram/box.ts';
import { clipText } from '../../diagram/measure-text.ts';
import { FLOOR } from '../../forms/parts/panels.ts';
import { bold, centred, code, INK, inkOf, noteBox, TONES, word } from '../../shapes/basics.ts';
import { wrappedNote } from '../../shapes/card.ts';
import type { IconName } from '../../shapes/icons.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import { panelPaint, panelTitle } from '../../shapes/things/panel.ts';
import { recordId, recordPaint } from '../../shapes/things/record.ts';
import { spanOf } from '../../shapes/timing.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { shortName } from '../../widgets/objects/short-name.ts';
import { restartsOf } from '../fault/pods.ts';
import { servicesAt } from './site.ts';
import type { Call, Context } from './stage.ts';

const RECORDS_MAX = 5;
const LIFECYCLE_TAINT = /^node\.kubernetes\.io\/(?!unschedulable)/;
/** A kubelet renews its Lease every 10 s. */
const LATE_IN_SECONDS = 15;

/** When the first of these calls arrives, and so when its effect appears. */
export function arrivalOf({ calls = [] }: Context, test: (call: Call) => boolean): { readonly cue?: number } {
  const index = calls.findIndex(test);
  return index < 0 ? {} : { cue: spanOf(index, calls.length)[1] };
}

export const taintOf = (node: Node | undefined): string | undefined =>
  node?.spec?.taints?.find(({ key }) => LIFECYCLE_TAINT.test(key))?.key.replace(LIFECYCLE_TAINT, '');

export const renewTimeOf = (lease: unknown): string => (lease as Lease | undefined)?.spec?.renewTime ?? '';

export const clockOf = (timestamp: string): string => timestamp.slice(11, 19);

/** Without the template's hash, but with the suffix that tells a Pod from its replacement. */
export const podNameOf = (pod: KubeObject): string =>
  pod.metadata.generateName
    ? shortName(pod.metadata.name ?? '', appOf(pod).name.length + '-…xxxxx'.length)
    : (pod.metadata.name ?? '');

function nodeNotes({ t, fault }: Context, node: Node): readonly Note[] {
  const [taint, hasPressure] = [taintOf(node), isConditionTrue(node.status, 'DiskPressure')];
  const notes: Note[] = [
    isConditionTrue(node.status, 'Ready')
      ? { text: 'Ready', tone: 'good' }
      : { text: 'NotReady', tone: 'bad' },
  ];
  if (hasPressure) notes.push({ text: 'DiskPressure: True', tone: 'warning' });
  else if (fault.kind === 'disk-full') notes.push({ text: 'DiskPressure: False', tone: 'plain' });
  if (taint) notes.push({ text: t('replay.node.taint.label', { taint }), tone: 'warning', icon: 'barrier' });
  return notes;
}

function leaseNotes({ trace, us, t, fault }: Context, key: string, lease: KubeObject): readonly Note[] {
  if (fault.kind === 'clock-skew')
    return [{ text: `renewTime ${clockOf(renewTimeOf(lease))}`, tone: 'plain' }];
  const renewedUs = trace.objectHistory(key).findLast(({ atUs }) => atUs <= us)?.atUs ?? us;
  const seconds = Math.round((us - renewedUs) / SECOND_IN_US);
  const isLate = seconds > LATE_IN_SECONDS;
  return [{ text: t(`replay.node.${isLate ? 'stale' : 'fresh'}.label`), tone: isLate ? 'warning' : 'good' }];
}

export function podStatusOf({ t }: Context, pod: Pod): Note {
  if (pod.metadata.deletionTimestamp) return { text: 'Terminating', tone: 'bad' };
  if (pod.status?.reason === 'Evicted') return { text: 'Evicted', tone: 'bad' };
  if (isPodReady(pod)) return { text: 'Ready', tone: 'good' };
  return {
    text: pod.status?.phase === 'Pending' ? 'Pending' : t('replay.node.unready.label'),
    tone: 'warning',
  };
}

function podNotes(context: Context, key: string, pod: Pod): readonly Note[] {
  const { subject, lists, pods, t } = context;
  const status = podStatusOf(context, pod);
  if (subject === 'pod' || (lists && status.tone === 'good'))
    return [{ text: t('replay.node.restarts.label', { n: restartsOf(pod) }), tone: 'plain' }, status];
  const isOwn = pods.some((one) => one.key === key);
  return isOwn ? [status] : [{ text: pod.spec.nodeName ?? '', tone: 'plain' }, status];
}

function notesOf(context: Context, key: string, object: KubeObject): readonly Note[] {
  const { trace, us, t } = context;
  if (key.startsWith('nodes/')) return nodeNotes(context, object as Node);
  if (key.startsWith('pods/')) return podNotes(context, key, object as Pod);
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
  const [n, all] = [service?.ready.length ?? 0, service?.all.length ?? 0];
  return service
    ? [{ text: t('replay.node.ready-of.label', { n, all }), tone: n < all ? 'warning' : 'good' }]
    : [];
}

interface Paper {
  readonly key: string;
  readonly kind: string;
  readonly name: string;
  readonly colour: string;
  readonly notes: readonly Note[];
  readonly isGone?: boolean;
}

/** One line in the first of `sizes` that fits, or else two lines. The first of three notes stays beside the name. */
function paperBox(
  context: Context,
  paper: Paper,
  width: number,
  size: number,
  sizes: readonly number[],
): Box {
  const { key, kind, name, colour, notes, isGone } = paper;
  const [{ label }, isWritten] = [context.sketch.scale, context.written?.includes(key) === true];
  const stampsIn = (own: number, some = notes) =>
    row(
      isWritten ? arrivalOf(context, ({ to }) => to === 'apiserver') : {},
      wrapped(
        width - 16,
        5,
        some.map((note) =>
          note.tone === 'plain' ? row({}, bold(note.text, own, 'var(--t2)')) : noteBox(note, own),
        ),
      ),
    );
  const title = name === '' ? bold(kind, size) : word(kind, label, 'var(--t2)');
  const room = width - title.width - 38;
  const fitsIn = (own: number) =>
    stampsIn(own).height < own * 2 && stampsIn(own).width + Math.min(code(name, own).width, own * 13) <= room;
  const hasTwoStates = size > label && notes.filter(({ tone }) => tone !== 'plain').length > 1;
  const inline = hasTwoStates ? undefined : sizes.find(fitsIn);
  const count = inline ? notes.length : Number(notes.length > 2);
  const [beside, rest] = [stampsIn(inline ?? size, notes.slice(0, count)), notes.slice(count)];
  const below = [size, size * 0.87].find((own) => own >= label && stampsIn(own, rest).height < own * 2);
  const font = { size: inline ?? size, isBold: true, isMono: true };
  const shown = code(clipText(name, font, room - beside.width), font.size, inkOf(colour));
  const paint = recordPaint({
    colour,
    role: isWritten ? 'subject' : 'context',
    ...(isGone && { state: 'gone' }),
  });
  return column(
    { id: recordId(key), grow: 1, justify: 'centre', padding: [3, 8], gap: 2, paint },
    row({ gap: 5 }, title, name !== '' && shown, SPACER, beside, row({ width: 0 })),
    rest.length > 0 && stampsIn(below ?? label, rest),
  );
}

function paperOf(context: Context, key: string): readonly Paper[] {
  const { trace, us, action, cluster, t, written } = context;
  const objectAt = (at: number) => trace.objectAt(key, at)?.object as KubeObject | undefined;
  const now = objectAt(us);
  const object = now ?? (written?.includes(key) ? objectAt(action.atUs) : undefined);
  if (!object) return [];
  const name = key.startsWith('pods/')
    ? podNameOf(object)
    : (object.metadata.name ?? '').replace(/^v\w+\./, '');
  return [
    {
      key,
      kind: object.kind ?? '',
      name: object.metadata.labels?.['kubernetes.io/service-name'] ?? name,
      colour: key.startsWith('pods/') ? cluster.colourOf(object) : TONES.plain,
      notes: now ? notesOf(context, key, now) : [{ text: t('replay.node.gone.label'), tone: 'plain' }],
      isGone: !now,
    },
  ];
}

export const trialKindOf = ({ role }: Pick<Context, 'role'>): string =>
  role === 'proxy' ? 'Service' : role === 'policy' ? 'NetworkPolicy' : 'Pod';

/** The fewer the records, the larger they are. The second value has the sizes that are tried for a single line. */
function sizesOf(
  { sketch, verdict, waits, meter }: Context,
  count: number,
): readonly [number, readonly number[]] {
  const { subject, label } = sketch.scale;
  if (sketch.isNarrow || count > 4) return [label, [label]];
  if (count < 3) return [subject * 1.15, []];
  const isLow = count > 3 || (verdict !== undefined && (waits ?? meter) !== undefined);
  return [subject, [subject, subject * 0.9, ...(isLow ? [label] : [])]];
}

function etcdCard(context: Context, width: number): Box {
  const { records, trial, sketch, t, verdict, written = [] } = context;
  const { gap, label, subject, padding } = sketch.scale;
  const stored: Note = { text: t('replay.node.stored.label'), tone: 'good' };
  const unborn = {
    key: 'trial',
    kind: t('replay.node.trial.label', { kind: trialKindOf(context) }),
    name: '',
    colour: TONES.plain,
  };
  const papers = [
    ...(trial ? [{ ...unborn, notes: [stored] }] : []),
    ...records.flatMap((key) => paperOf(context, key)),
  ];
  // A phone has room for few, so the changed ones come first.
  const rankOf = ({ key }: Paper) => Number(!written.includes(key));
  const shown = sketch.isNarrow
    ? papers.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, verdict ? 2 : 3)
    : papers.slice(0, RECORDS_MAX);
  const [size, sizes] = sizesOf(context, shown.length);
  return column(
    {
      id: 'etcd',
      grow: 1,
      gap: gap - 2,
      padding: [gap, padding * 0.7],
      paint: panelPaint({ emphasis: 'normal' }),
    },
    row(
      {},
      panelTitle('etcd', 'etcd', sketch.isNarrow ? label : subject),
      SPACER,
      papers.length > shown.length && word(`+${papers.length - shown.length}`, label),
    ),
    ...shown.map((paper) => paperBox(context, paper, width - padding * 1.4, size, sizes)),
    row({ grow: shown.length < 2 ? 1 : 0 }),
  );
}

function component(
  { sketch: { scale, isNarrow } }: Context,
  [id, name]: readonly [IconName, string],
  isActive: boolean,
  ...lines: readonly Child[]
): Box {
  const colour = isActive ? INK : 'var(--t2)';
  return column(
    { gap: 2, justify: 'centre', align: 'start' },
    panelTitle(id, name, scale.label, { colour, hasIcon: !isNarrow }),
    ...lines,
  );
}

const panel = (id: string, isActive: boolean, ...content: readonly Child[]): Box =>
  row(
    { id, grow: 1, gap: 8, padding: [4, 8], paint: panelPaint({ emphasis: isActive ? 'normal' : 'muted' }) },
    ...content,
  );

function controllersCard(context: Context, width: number): Box {
  const { controller, sketch, t } = context;
  const { label, subject } = sketch.scale;
  if (!controller)
    return panel('controllers', false, component(context, ['controllers', 'controller-manager'], false));
  const { name, note, detail, seconds } = controller;
  const paint = { kind: 'ring', start: 0, share: 1, colour: 'var(--now)' } as const;
  const ring =
    seconds !== undefined &&
    !sketch.isNarrow &&
    centred(
      { width: subject * 3.6, height: subject * 3.6, paint },
      bold(t('stage.seconds', { seconds }), label),
    );
  const lines = [
    detail !== undefined && !(sketch.isNarrow && seconds) && word(detail, label, 'var(--t2)'),
    note && wrappedNote(note, label, width - 16),
  ];
  return panel('controllers', true, ring, component(context, ['controllers', name], true, ...lines));
}

function schedulerCard(context: Context, width: number): Box {
  const { scheduler: note, sketch } = context;
  const text = note && wrappedNote(note, sketch.scale.label, width - 16);
  return panel(
    'scheduler',
    note !== undefined,
    component(context, ['scheduler', 'scheduler'], note !== undefined, text),
  );
}

/** On a phone, only the components that act are drawn, beside kube-apiserver. */
export function planeBox(context: Context, width: number): Box {
  const { sketch, controller, scheduler } = context;
  const { label, subject } = sketch.scale;
  const server = panel('apiserver', true, component(context, ['apiserver', 'kube-apiserver'], true));
  if (sketch.isNarrow) {
    const room = width - server.width - label * 7;
    const actors = column(
      { gap: 4, width: room },
      controller && controllersCard(context, room),
      scheduler && schedulerCard(context, room),
    );
    const middle = row({ align: 'stretch' }, { ...server, grow: 0 }, SPACER, actors);
    return column({ gap: label }, etcdCard(context, width), middle);
  }
  const [inner, small] = [width - 12, (width - 18) * (scheduler ? 0.42 : 0.28)];
  return column(
    { id: 'plane', width, paint: FLOOR, padding: 6 },
    etcdCard(context, inner),
    row({ height: subject }),
    row({ height: subject * 2.1, align: 'stretch' }, server),
    row({ height: subject * 2.1 }),
    row(
      { gap: 6, align: 'stretch', height: subject * 4.2 },
      controllersCard(context, inner - small - 6),
      row({ width: small, align: 'stretch' }, schedulerCard(context, small)),
    ),
  );
}
