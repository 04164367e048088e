/** The components and nodes of a fault's picture, each with its replicas and its state. */
import { isPodReady } from '../../../kube/pods/pod-status.ts';
import { appOf, isSystemObject } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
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
  GROUND,
  icon,
  INK,
  inkOf,
  LINE,
  noteBox,
  QUIET,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import { partId } from '../../shapes/card.ts';
import type { IconName } from '../../shapes/icons.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { nodeId, nodeTarget } from '../../shapes/things/node.ts';
import { panelPaint, panelTitle } from '../../shapes/things/panel.ts';
import { closedPod, podInk, podTarget } from '../../shapes/things/pod.ts';
import { recordPaint } from '../../shapes/things/record.ts';
import { podStateOf } from '../../story/poses/nodes.ts';
import type { Health } from './health.ts';
import { cardOf, machineOf, nodeOf, partsWith, podKeyOf, roleOf, shortNameOf } from './roles.ts';
import { NETWORK, type Scene, type Stored } from './view.ts';

const PODS_MAX = 6;
const COMPONENT_NEEDS = {
  etcd: 'store',
  apiserver: 'api',
  controllers: 'control',
  scheduler: 'schedule',
} as const;
const BROKEN = { tone: 'bad', icon: 'fault' } as const;
const HINDERED = { tone: 'warning', icon: 'warning' } as const;
const WORK_CUE = 0.84;

export interface Context extends Scene {
  readonly sketch: Sketch;
  readonly cluster: Snapshot;
  readonly health: Health;
}

const smallOf = ({ sketch }: Context): number => Math.max(13, sketch.scale.label - 2);

/** The fault lies on one part or one link, so there is room to enlarge it. */
export const isSingle = ({ parts }: Context): boolean => parts.length <= 2;

/** The replicas at the ends of the faulty link. The wire between two cards stands for the links of all replicas. */
export function linkedReplicasOf({ trace, link, linkNote }: Scene): readonly PartId[] {
  if (!link || !linkNote || cardOf(link.a) === cardOf(link.b)) return [];
  return [link.a, link.b].filter(
    (end) => Object.hasOwn(COMPONENT_NEEDS, roleOf(end)) && partsWith(trace, roleOf(end)).length > 1,
  );
}

function faultNoteOf(context: Context, part: PartId): Note | undefined {
  const { trace, us, t, marks, linkNote } = context;
  if (linkedReplicasOf(context).includes(part)) return marks?.get(part) ?? linkNote;
  const isSkewed =
    nodeOf(part) === '' && machineFaultOn(trace, us, machineOf(trace, us, part)) === 'clock-skew';
  const fault = partFaultOn(trace, us, part) ?? (isSkewed ? 'clock-skew' : undefined);
  const look = fault === 'slow' || fault === 'clock-skew' ? HINDERED : BROKEN;
  return marks?.get(part) ?? (fault && { text: t(`canvas.fault.${fault}`), ...look });
}

function dutyOf({ trace, us, health, t }: Context, part: PartId): Note | undefined {
  const role = roleOf(part);
  if (role === 'apiserver') return { text: t('replay.fault.serving'), tone: 'plain' };
  if (role !== 'etcd' && role !== 'scheduler' && role !== 'controllers') return undefined;
  if (health.leads(part)) return { text: t('replay.fault.leader'), tone: 'plain', icon: 'leader' };
  const raftRole = viewStateDetailOf(trace.viewStateAt(part, us), 'etcd')?.role;
  const duty = raftRole === undefined ? 'standby' : raftRole === 'Follower' ? 'follower' : 'candidate';
  return { text: t(`replay.fault.${duty}`), tone: 'plain' };
}

const chipPaint = (fault: Note | undefined): Surface =>
  fault
    ? surface(tint(TONES[fault.tone], 0.14), { stroke: TONES[fault.tone], strokeWidth: 2.4 })
    : surface(GROUND, { stroke: LINE, strokeWidth: 1.2 });

function replicaChip(context: Context, part: PartId, size: number, width: number): Box {
  const { trace, us } = context;
  const fault = faultNoteOf(context, part);
  const note = fault ?? dutyOf(context, part);
  const ink = inkOf(TONES[note?.tone ?? 'plain']);
  return centred(
    { id: partId(part), paint: chipPaint(fault), padding: [3, 6], width, grow: 1 },
    row(
      { gap: 3 },
      note?.icon && icon(note.icon, size, ink),
      bold(elide(part.includes('/') ? machineOf(trace, us, part) : part, 16), size),
    ),
    note && (fault ? bold : word)(note.text, Math.max(smallOf(context), size - 3), ink),
  );
}

/** `hasState` is false if its node says the same for all of its daemons. */
function daemonChip(context: Context, part: PartId, hasState: boolean): Box {
  const { subject, label } = context.sketch.scale;
  const fault = hasState ? faultNoteOf(context, part) : undefined;
  const name = elide(shortNameOf(part), 16);
  const options = { id: partId(part), paint: chipPaint(fault), padding: [3, 6], gap: 6 } as const;
  const paint = { ...options.paint, isDashed: !context.health.works(part) };
  if (fault === undefined) return row({ ...options, paint }, bold(name, smallOf(context), 'var(--t2)'));
  const ink = inkOf(TONES[fault.tone]);
  return row(
    options,
    icon(fault.icon ?? fault.tone, subject, ink),
    bold(name, subject),
    bold(fault.text, label, ink),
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
function chipsOf(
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
}

function card({ sketch: { scale, isNarrow } }: Context, given: Card, ...content: readonly Child[]): Box {
  const { id, symbol, name, isOpen, fault, aside, hasSmallTitle } = given;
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
    row(
      { gap: scale.gap },
      panelTitle(symbol, name, hasSmallTitle ? scale.label : scale.subject, {
        colour: isOpen ? INK : 'var(--t2)',
        hasIcon: !isNarrow,
        lettersMax: 26,
      }),
      aside && SPACER,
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
function workBox(context: Context, need: (typeof COMPONENT_NEEDS)[keyof typeof COMPONENT_NEEDS]): Child {
  const { verdict, outages = [], t, sketch } = context;
  const lacks = (name: string) => outages.some((outage) => outage.need === name);
  // With kube-apiserver down, etcd is only idle. Without etcd, kube-apiserver serves no writes.
  if (verdict === undefined || (need === 'store' && lacks('api'))) return undefined;
  const name = need === 'api' && !lacks('api') && lacks('store') ? 'store' : need;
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
  const { parts, sketch, marks } = context;
  const isTight = isLowCard(id) || sketch.isNarrow;
  if (
    replicas.length < 2 ||
    (isTight && !replicas.some((part) => parts.includes(part) || faultNoteOf(context, part)))
  )
    return undefined;
  // Of a link to kube-apiserver, the other end is the subject.
  const isSubject = (part: PartId) =>
    marks?.has(part) === true || (parts.includes(part) && roleOf(part) === context.role);
  const isLarge = replicas.some(isSubject) && isSingle(context) && !sketch.isNarrow;
  const share = innerLinkOf(context, replicas) || isTight ? 0 : width / Math.max(3, replicas.length) - 6;
  const size = isLarge ? sketch.scale.subject : smallOf(context);
  return chipsOf(context, replicas, width, (part) => replicaChip(context, part, size, share));
}

export function componentCard(context: Context, id: Component, width: number): Box {
  const { trace, parts, sketch, stored, trails = [] } = context;
  const own = partsWith(trace, id);
  const replicas = [...parts.filter((part) => id === 'apiserver' && roleOf(part) === 'balancer'), ...own];
  const [first = id] = own;
  const fault = replicas.length === 1 ? faultNoteOf(context, first) : undefined;
  const [work, isLow] = [workBox(context, COMPONENT_NEEDS[id]), isLowCard(id)];
  const isPassed = trails.some(
    (trail) => trail.card === id || (id === 'apiserver' && trail.card !== NETWORK),
  );
  return card(
    context,
    {
      id,
      symbol: id,
      name: id === 'etcd' ? id : shortNameOf(first),
      isOpen: [isPassed, work, ...replicas.map((part) => parts.includes(part))].some(Boolean),
      fault,
      hasSmallTitle: isLow && !(fault && isSingle(context)),
      aside: id === 'etcd' && stored ? storedBox(context, stored) : !isLow && work,
    },
    fault && row({}, noteBox(fault, sketch.scale.subject)),
    replicasBox(context, id, replicas, width),
    isLow && work,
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

/** A Pod that was failing anyway is beside the point. */
export function wasSound({ trace, action }: Pick<Scene, 'trace' | 'action'>, key: string): boolean {
  const pod = trace.objectAt(key, action.atUs - 1)?.object as Pod | undefined;
  const hasCrashed = pod?.status?.containerStatuses?.some(
    ({ lastState }) => lastState?.terminated?.reason === 'Error',
  );
  return pod === undefined || (podStateOf(pod) !== 'failing' && (isPodReady(pod) || hasCrashed !== true));
}

function podBlock(context: Context, key: string, pod: Pod): Box {
  const { parts, cluster, health, marks } = context;
  const part = parts.find((one) => podKeyOf(one) === key);
  const note = marks?.get(key) ?? (part === undefined ? undefined : faultNoteOf(context, part));
  const state = health.isDead(key, pod) ? 'off' : podStateOf(pod);
  const look = { colour: cluster.colourOf(pod), state: note?.tone === 'bad' ? ('failing' as const) : state };
  const size =
    part === undefined
      ? note
        ? context.sketch.scale.label
        : smallOf(context)
      : context.sketch.scale.subject;
  return closedPod(
    key,
    look,
    { padding: [3, 6], target: podTarget(key) },
    row(
      { gap: 6 },
      bold(elide(appOf(pod).name, 20), size, podInk(look)),
      note && noteBox(note, context.sketch.scale.label),
    ),
  );
}

function podsOf(context: Context, node: string): readonly Box[] {
  const { cluster, parts, marks } = context;
  const isHit = (key: string) => marks?.has(key) === true || parts.some((part) => podKeyOf(part) === key);
  const pods = cluster.index
    .list<Pod>('pods')
    .filter(
      ({ key, object }) =>
        object.spec.nodeName === node && (isHit(key) || (!isSystemObject(object) && wasSound(context, key))),
    )
    .toSorted((a, b) => Number(isHit(b.key)) - Number(isHit(a.key)));
  const shown = pods.slice(0, context.nodes.includes(node) ? PODS_MAX : PODS_MAX / 2);
  const more = pods.length - shown.length;
  return [
    ...shown.map(({ key, object }) => podBlock(context, key, object)),
    ...(more > 0 ? [centred({}, word(`+${more}`, smallOf(context)))] : []),
  ];
}

function machineNoteOf({ trace, us, t, marks }: Context, node: string): Note | undefined {
  const isOff = partFaultOn(trace, us, `kubelet/${node}`) === 'power-off';
  const fault = isOff ? 'power-off' : machineFaultOn(trace, us, node);
  const tone = fault === 'clock-skew' ? 'warning' : 'bad';
  return (
    marks?.get(`nodes/${node}`) ??
    (fault ? { text: t(`canvas.fault.${fault}`), tone, icon: 'fault' } : undefined)
  );
}

function daemonsOf(context: Context, node: string, width: number, hasStates: boolean): Box {
  const { trace, parts, link } = context;
  const usual = (['kubelet', 'runtime', 'proxy'] as const).flatMap(
    (role) => partsWith(trace, role).find((part) => nodeOf(part) === node) ?? [],
  );
  const isInside = link !== undefined && cardOf(link.a) === cardOf(link.b);
  const own = parts.filter(
    (part) => hasStates && (isInside || (!podKeyOf(part) && roleOf(part) !== 'network')),
  );
  const all = [...new Set([...usual, ...own])].filter((part) => nodeOf(part) === node);
  return chipsOf(context, all, width, (part) => daemonChip(context, part, hasStates));
}

export function nodeCard(context: Context, node: string, width: number): Box {
  const { outages, nodes, t, sketch, cluster, health } = context;
  const [fault, pods, isOpen] = [machineNoteOf(context, node), podsOf(context, node), nodes.includes(node)];
  const outage = outages?.find((one) => one.node === node);
  const runsPods = cluster.index
    .list<Pod>('pods')
    .some(
      ({ key, object }) =>
        object.spec.nodeName === node &&
        !isSystemObject(object) &&
        isPodReady(object) &&
        !health.isDead(key, object),
    );
  const aside: Note | undefined =
    fault ??
    (outages && runsPods && outage?.need !== 'pods'
      ? { text: t('replay.fault.pods.on'), tone: 'good' }
      : undefined);
  const { subject, label } = sketch.scale;
  const box = card(
    context,
    {
      id: nodeId(node),
      symbol: 'node',
      name: elide(node, 16),
      isOpen,
      fault,
      aside: aside && noteBox(aside, fault ? subject : label),
    },
    isOpen && daemonsOf(context, node, width, fault === undefined),
    pods.length > 0 ? wrapped(width, 4, pods) : word(t('replay.fault.noPods'), smallOf(context), QUIET),
    outage &&
      row({ cue: WORK_CUE }, noteBox({ text: t(`replay.fault.${outage.need}.out`), tone: 'warning' }, label)),
  );
  return { ...box, target: nodeTarget(node) };
}
