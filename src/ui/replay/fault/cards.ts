/** The components of a fault's picture, each with its replicas and its state. */
import { ANYONE, type FaultEnds } from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { machineFaultOn, partFaultOn } from '../../cluster-model/components/part-fault.ts';
import { viewStateDetailOf } from '../../cluster-model/components/view-state-detail.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, type Child, column, row, SPACER, wrapped } from '../../diagram/box.ts';
import type { Surface } from '../../diagram/frame.ts';
import { elide } from '../../diagram/measure-text.ts';
import {
  bold,
  centred,
  code,
  countdownBox,
  GROUND,
  icon,
  INK,
  inkOf,
  LINE,
  noteBox,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import { partId } from '../../shapes/card.ts';
import type { IconName } from '../../shapes/icons.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { panelPaint, panelTitle } from '../../shapes/things/panel.ts';
import { recordPaint } from '../../shapes/things/record.ts';
import type { Health } from './health.ts';
import { cardOf, machineOf, nodeOf, partsWith, roleOf, shortNameOf } from './roles.ts';
import { NETWORK, type Scene, type Stored } from './view.ts';

const COMPONENT_NEEDS = {
  etcd: 'store',
  apiserver: 'api',
  controllers: 'control',
  scheduler: 'schedule',
} as const;
const BROKEN = { tone: 'bad', icon: 'fault' } as const;
const HINDERED = { tone: 'warning', icon: 'warning' } as const;
const PAUSED = { tone: 'bad', icon: 'standby' } as const;
export const WORK_CUE = 0.84;

export interface Context extends Scene {
  readonly sketch: Sketch;
  readonly cluster: Snapshot;
  readonly health: Health;
  /** The control plane is small, and a node is open. */
  readonly isFolded: boolean;
}

/** The replicas of a card lie side by side, so that a trail can end at one of them. */
export const hasReplicaRows = ({ isFolded, sketch }: Context): boolean => !isFolded && !sketch.isNarrow;

export const smallOf = ({ sketch }: Context): number => Math.max(13, sketch.scale.label - 2);

/** The fault lies on one part or one link, so there is room to enlarge it. */
export const isSingle = ({ parts }: Context): boolean => parts.length <= 2;

/** The replicas at the ends of the faulty link. The wire between two cards stands for the links of all replicas. */
export function linkedReplicasOf({ trace, link, linkNote }: Scene): readonly PartId[] {
  if (!link || !linkNote || cardOf(link.a) === cardOf(link.b)) return [];
  return [link.a, link.b].filter(
    (end) => Object.hasOwn(COMPONENT_NEEDS, roleOf(end)) && partsWith(trace, roleOf(end)).length > 1,
  );
}

export function faultNoteOf(context: Context, part: PartId): Note | undefined {
  const { trace, us, t, marks, linkNote } = context;
  if (linkedReplicasOf(context).includes(part)) return marks?.get(part) ?? linkNote;
  const isSkewed =
    nodeOf(part) === '' && machineFaultOn(trace, us, machineOf(trace, us, part)) === 'clock-skew';
  const fault = partFaultOn(trace, us, part) ?? (isSkewed ? 'clock-skew' : undefined);
  const look = fault === 'slow' || fault === 'clock-skew' ? HINDERED : fault === 'pause' ? PAUSED : BROKEN;
  return marks?.get(part) ?? (fault && { text: t(`canvas.fault.${fault}`), ...look });
}

/** It has lost its Lease, and no replica has acquired it since. */
function stepDownOf({ trace, us, t, health }: Context, part: PartId): Note | undefined {
  const role = roleOf(part);
  const last = trace.notes.findLast(
    (note) => note.code.startsWith('leader.') && note.atUs <= us && roleOf(note.part) === role,
  );
  return last?.code === 'leader.lost' && last.part === part && !health.leads(part)
    ? { text: t('replay.fault.lease-lost.label'), ...HINDERED }
    : undefined;
}

function dutyOf({ trace, us, health, t }: Context, part: PartId): Note | undefined {
  const role = roleOf(part);
  if (role === 'apiserver')
    return health.hasStore(part)
      ? { text: t('replay.fault.serving'), tone: 'plain' }
      : { text: t('replay.fault.noStore'), ...HINDERED };
  if (role !== 'etcd' && role !== 'scheduler' && role !== 'controllers') return undefined;
  if (health.leads(part)) return { text: t('replay.fault.leader'), tone: 'plain', icon: 'leader' };
  const raftRole = viewStateDetailOf(trace.viewStateAt(part, us), 'etcd')?.role;
  const duty = raftRole === undefined ? 'standby' : raftRole === 'Follower' ? 'follower' : 'candidate';
  return { text: t(`replay.fault.${duty}`), tone: 'plain' };
}

export const chipPaint = (fault: Note | undefined): Surface =>
  fault
    ? surface(tint(TONES[fault.tone], 0.14), { stroke: TONES[fault.tone], strokeWidth: 2.4 })
    : surface(GROUND, { stroke: LINE, strokeWidth: 1.2 });

function replicaChip(context: Context, part: PartId, size: number, width: number): Box {
  const { trace, us } = context;
  const fault = faultNoteOf(context, part);
  const note = fault ?? stepDownOf(context, part) ?? dutyOf(context, part);
  const ink = inkOf(TONES[note?.tone ?? 'plain']);
  const symbol =
    fault?.tone === 'warning' && dutyOf(context, part)?.icon === 'leader' ? 'leader' : note?.icon;
  return centred(
    { id: partId(part), paint: chipPaint(fault), padding: [3, 6], width, grow: 1 },
    row(
      { gap: 3 },
      symbol && icon(symbol, size, ink),
      bold(elide(part.includes('/') ? machineOf(trace, us, part) : part, 16), size),
    ),
    note && (fault ? bold : word)(note.text, Math.max(smallOf(context), size - 3), ink),
  );
}

export function linkPill({ text, tone, icon: symbol }: Note, size: number): Box {
  const colour = TONES[tone];
  return row(
    {
      gap: 4,
      padding: [2, 8],
      paint: surface(tint(colour), { stroke: colour, strokeWidth: 2, radius: size }),
    },
    icon(symbol ?? tone, size, inkOf(colour)),
    bold(text, size, inkOf(colour)),
  );
}

const innerLinkOf = ({ link, linkNote }: Context, parts: readonly PartId[]): FaultEnds | undefined =>
  link && linkNote && parts.includes(link.a) && parts.includes(link.b) ? link : undefined;

/** The ends of a link within one card come first, with the link between them. */
export function chipsOf(
  context: Context,
  parts: readonly PartId[],
  width: number,
  chipOf: (part: PartId) => Box,
): Box {
  const [{ linkNote, sketch }, link] = [context, innerLinkOf(context, parts)];
  if (!link || !linkNote) return wrapped(width, 5, parts.map(chipOf));
  const stub = row({
    width: sketch.scale.padding,
    height: 3,
    paint: surface(TONES[linkNote.tone], { radius: 0 }),
  });
  const [a, pill, b] = [chipOf(link.a), linkPill(linkNote, sketch.scale.label), chipOf(link.b)];
  const pair = row({}, a, stub, pill, stub, b);
  return wrapped(width, 5, [
    pair.width <= width ? pair : column({ align: 'centre', gap: 2 }, a, pill, b),
    ...parts.filter((part) => part !== link.a && part !== link.b).map(chipOf),
  ]);
}

interface Card {
  readonly id: string;
  readonly symbol: IconName;
  readonly name: string;
  readonly isOpen: boolean;
  readonly fault?: Note | undefined;
  /** At the end of its heading. */
  readonly aside?: Child;
  readonly hasSmallTitle?: boolean;
  /** Above its heading. */
  readonly top?: Child;
  /** Below its title, and left of `aside`. */
  readonly subtitle?: Child;
}

export function card(
  { sketch: { scale, isNarrow } }: Context,
  given: Card,
  ...content: readonly Child[]
): Box {
  const { id, symbol, name, isOpen, fault, aside, hasSmallTitle, top, subtitle } = given;
  return column(
    {
      id,
      gap: scale.gap - 1,
      justify: 'centre',
      padding: [scale.gap, scale.padding * 0.8],
      paint: panelPaint({
        emphasis: isOpen ? 'normal' : 'muted',
        isBroken: fault?.tone === 'bad',
        outline: fault !== undefined && TONES[fault.tone],
      }),
    },
    top,
    row(
      { gap: scale.gap },
      column(
        { gap: 2, align: 'start' },
        panelTitle(symbol, name, hasSmallTitle ? scale.label : scale.subject, {
          colour: isOpen ? INK : 'var(--t2)',
          hasIcon: !isNarrow,
          lettersMax: 26,
        }),
        subtitle,
      ),
      aside && !aside.grow && SPACER,
      aside,
    ),
    ...content,
  );
}

function storedBox({ sketch: { scale, isNarrow } }: Context, { kind, name, note }: Stored): Box {
  return row(
    {
      id: 'stored',
      cue: 0.6,
      gap: 5,
      padding: [scale.gap, 9],
      paint: recordPaint({ colour: TONES[note.tone] }),
    },
    bold(kind, name === '' && !isNarrow ? scale.subject : scale.label),
    name !== '' && !isNarrow && code(elide(name, 14), scale.label),
    noteBox(note, isNarrow ? scale.label : scale.subject),
    row({ width: 3 }),
  );
}

/** On the closing picture: whether a component does its work. */
export function workBox(context: Context, id: Component): Child {
  const [{ verdict, outages = [], t, sketch }, need] = [context, COMPONENT_NEEDS[id]];
  const lacks = (name: string) => outages.some((outage) => outage.need === name);
  // With kube-apiserver down, etcd is only idle. Without etcd, kube-apiserver serves no writes.
  if (verdict === undefined || (need === 'store' && lacks('api'))) return undefined;
  const name = need === 'api' && !lacks('api') && lacks('store') ? 'store' : need;
  if (context.isFolded && !lacks(name)) return undefined;
  const note: Note = lacks(name)
    ? { text: t(`replay.fault.${name}.out`), tone: 'warning' }
    : { text: t(`replay.fault.${need}.on`), tone: 'good' };
  return row({ cue: WORK_CUE }, noteBox(note, sketch.scale.label));
}

const isOnTrail = ({ trails = [] }: Context, id: string): boolean =>
  trails.some((trail) => trail.card === id);

type Component = keyof typeof COMPONENT_NEEDS;

const isLowCard = (id: Component): boolean => id === 'controllers' || id === 'scheduler';

/** They are large if the fault lies on one of them. The scheduler's and the controller manager's show only then. */
function replicasBox(context: Context, id: Component, replicas: readonly PartId[], width: number): Child {
  const { parts, sketch, marks, trails = [] } = context;
  const isNamed = (part: PartId) => parts.includes(part) || trails.some((trail) => trail.part === part);
  const isTight = isLowCard(id) || !hasReplicaRows(context);
  if (
    replicas.length < 2 ||
    (isTight &&
      !replicas.some((part) => isNamed(part) || faultNoteOf(context, part) || stepDownOf(context, part)))
  )
    return undefined;
  // Of a link to kube-apiserver, the other end is the subject.
  const isSubject = (part: PartId) =>
    marks?.has(part) === true || (parts.includes(part) && roleOf(part) === context.role);
  const isLarge = replicas.some(isSubject) && isSingle(context) && hasReplicaRows(context);
  const share = innerLinkOf(context, replicas) || isTight ? 0 : width / Math.max(3, replicas.length) - 6;
  const size = isLarge ? sketch.scale[id === 'etcd' ? 'subject' : 'label'] : smallOf(context);
  return chipsOf(context, replicas, width, (part) => replicaChip(context, part, size, share));
}

type Contents = Pick<Card, 'aside' | 'top' | 'subtitle'> & { readonly content: readonly Child[] };

function etcdContents(context: Context, work: Child, chips: Child): Contents {
  const record = context.stored && storedBox(context, context.stored);
  return context.isFolded && !context.sketch.isNarrow
    ? { aside: work, content: [record && row({}, record), chips] }
    : { aside: record ?? work, content: [chips] };
}

/** The replicas are beside the title, so that trails reach them from above and from below. */
function serverContents(context: Context, work: Child, chips: Child): Contents {
  const { trace, t } = context;
  if (!chips || !hasReplicaRows(context)) return { aside: work, content: [chips] };
  const hasBalancer = partsWith(trace, 'balancer').length > 0;
  const subtitle = work || (hasBalancer && word(t('replay.fault.balancer'), smallOf(context)));
  return { subtitle, aside: { ...chips, grow: 1 }, content: [] };
}

function lowContents(context: Context, id: Component, work: Child, chips: Child): Contents {
  const { trace, countdown, isFolded, sketch, t } = context;
  const [first = ''] = partsWith(trace, id);
  const stepDown = !chips && stepDownOf(context, first);
  const ring = id === 'controllers' && isFolded && !sketch.isNarrow && countdown;
  return {
    top: chips,
    content: [
      stepDown && row({}, noteBox(stepDown, sketch.scale.label)),
      ring &&
        countdownBox(
          {
            kind: 'countdown',
            value: t('stage.seconds', { seconds: ring.seconds }),
            label: ring.label,
            start: 0,
            share: 1,
          },
          sketch.scale,
        ),
      work,
    ],
  };
}

function contentsOf(context: Context, id: Component, replicas: readonly PartId[], width: number): Contents {
  const work = workBox(context, id);
  const room = id === 'apiserver' && hasReplicaRows(context) ? width * 0.72 : width;
  const chips = replicasBox(context, id, replicas, room);
  if (isLowCard(id)) return lowContents(context, id, work, chips);
  return (id === 'etcd' ? etcdContents : serverContents)(context, work, chips);
}

export function componentCard(context: Context, id: Component, width: number): Box {
  const { trace, parts, sketch, verdict, isFolded, trails = [] } = context;
  const own = partsWith(trace, id);
  const replicas = [...parts.filter((part) => id === 'apiserver' && roleOf(part) === 'balancer'), ...own];
  const [first = id] = own;
  const fault = replicas.length === 1 ? faultNoteOf(context, first) : undefined;
  const isLow = isLowCard(id);
  const isPassed = trails.some(
    (trail) => trail.card === id || (id === 'apiserver' && trail.card !== NETWORK),
  );
  const name = isLow && isFolded ? shortNameOf(first).replace(/^kube-/, '') : shortNameOf(first);
  const { content, ...heading } = contentsOf(context, id, replicas, width);
  return card(
    context,
    {
      id,
      symbol: id,
      name: id === 'etcd' ? id : name,
      isOpen: [isPassed, verdict && !isFolded, ...replicas.map((part) => parts.includes(part))].some(Boolean),
      fault,
      hasSmallTitle: isLow ? !(fault && isSingle(context)) : isFolded,
      ...heading,
    },
    fault && row({}, noteBox(fault, sketch.scale.subject)),
    ...content,
  );
}

export function clientCard(context: Context): Box {
  const { parts, sketch } = context;
  const part = parts.find((one) => cardOf(one) === 'client');
  const fault = faultNoteOf(context, part ?? 'kubectl');
  const isOpen = part !== undefined || isOnTrail(context, 'client');
  return card(
    context,
    {
      id: 'client',
      symbol: 'client',
      name: part?.split('/').at(-1) ?? 'kubectl',
      isOpen,
      fault,
      hasSmallTitle: true,
    },
    fault && noteBox(fault, sketch.scale.label),
  );
}

export function usersCard(context: Context): Box {
  const { link, t, parts } = context;
  const isEveryone = !parts.some((part) => cardOf(part) === 'users') && [link?.a, link?.b].includes(ANYONE);
  const name = t(isEveryone ? 'replay.fault.everyone' : 'replay.fault.users');
  return card(context, { id: 'users', symbol: 'users', name, isOpen: true, hasSmallTitle: true });
}
