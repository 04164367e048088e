/** A node in the picture of the whole cluster. One that a fault lies on shows its daemons. */
import { conditionOf, isConditionTrue } from '../../../kube/pods/pod-status.ts';
import type { Node } from '../../../kube/types/node.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { machineFaultOn, partFaultOn } from '../../cluster-model/components/part-fault.ts';
import { type Box, type Child, row, wrapped } from '../../diagram/box.ts';
import { elide } from '../../diagram/measure-text.ts';
import { bold, icon, inkOf, noteBox, TONES } from '../../shapes/basics.ts';
import { partId } from '../../shapes/card.ts';
import type { Note } from '../../shapes/poses/pose.ts';
import { nodeId, nodeTarget } from '../../shapes/things/node.ts';
import { card, chipPaint, chipsOf, type Context, faultNoteOf, smallOf, WORK_CUE } from './cards.ts';
import { podBlocks, podsOn } from './pods.ts';
import { cardOf, nodeOf, partsWith, podKeyOf, roleOf, shortNameOf } from './roles.ts';

const PODS_MAX = 3;
const LIFECYCLE_TAINT = /^node\.kubernetes\.io\/(?!unschedulable)/;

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
  const isEnd = (part: PartId) =>
    link !== undefined && cardOf(link.a) === cardOf(link.b) && [link.a, link.b].includes(part);
  const own = parts.filter(
    (part) => hasStates && (isEnd(part) || (!podKeyOf(part) && roleOf(part) !== 'network')),
  );
  const all = [...new Set([...usual, ...own])].filter((part) => nodeOf(part) === node);
  return chipsOf(context, all, width, (part) => daemonChip(context, part, hasStates));
}

/** What is wrong according to the Node's record. */
export function recordNotesOf({ cluster, t }: Context, name: string, hasTaint: boolean): readonly Note[] {
  const node = cluster.index.get<Node>(`nodes/${name}`);
  const isReady = (conditionOf(node?.status, 'Ready')?.status ?? 'True') === 'True';
  const taint = node?.spec?.taints
    ?.find(({ key }) => LIFECYCLE_TAINT.test(key))
    ?.key.replace(LIFECYCLE_TAINT, '');
  const notes: readonly (Note | false)[] = [
    !isReady && { text: 'NotReady', tone: 'bad' },
    isConditionTrue(node?.status, 'DiskPressure') && { text: 'DiskPressure', tone: 'warning' },
    hasTaint &&
      taint !== undefined && { text: t('replay.fault.taint', { taint }), tone: 'warning', icon: 'barrier' },
  ];
  return notes.filter((note) => note !== false);
}

function notesBox(context: Context, node: string, width: number, isHit: boolean): Child {
  const { outages, rejected, t, sketch } = context;
  const outage = outages?.find((one) => one.node === node);
  const { label } = sketch.scale;
  const notes = [
    ...recordNotesOf(context, node, isHit).map((note) => noteBox(note, label)),
    isHit &&
      rejected !== undefined &&
      noteBox({ text: t('replay.fault.rejected.milestone', { n: rejected }), tone: 'bad' }, label),
    outage &&
      !(isHit && recordNotesOf(context, node, false).length > 0) && {
        ...noteBox({ text: t(`replay.fault.${outage.need}.out`), tone: 'warning' }, label),
        cue: WORK_CUE,
      },
  ].filter((box) => box !== false && box !== undefined);
  return notes.length > 0 && wrapped(width, 4, notes);
}

function asideOf(context: Context, node: string, fault: Note | undefined): Child {
  const { outages, health, t, sketch } = context;
  if (fault) return noteBox(fault, sketch.scale.subject);
  const runsPods =
    outages?.every((one) => one.node !== node || one.need !== 'pods') &&
    podsOn(context, node).some(({ key, object }) => health.runs(key, object));
  return runsPods && noteBox({ text: t('replay.fault.pods.on'), tone: 'good' }, sketch.scale.label);
}

export function nodeCard(context: Context, node: string, width: number): Box {
  const [fault, isHit] = [machineNoteOf(context, node), context.nodes.includes(node)];
  const look = { id: nodeId(node), symbol: 'node', name: elide(node, 16), isOpen: isHit, fault } as const;
  const box = card(
    context,
    { ...look, aside: asideOf(context, node, fault) },
    isHit && daemonsOf(context, node, width, fault === undefined),
    notesBox(context, node, width, isHit),
    podBlocks(context, podsOn(context, node), isHit ? PODS_MAX * 2 : PODS_MAX, width),
  );
  return { ...box, target: nodeTarget(node), grow: 1 };
}
