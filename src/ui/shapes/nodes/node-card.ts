/** A node in a given room. It keeps that size, and folds what it contains. */

import {
  type Box,
  type BoxOptions,
  type Child,
  column,
  firstFitting,
  row,
  SPACER,
  wrapped,
  countBoxes,
} from '../../diagram/box.ts';
import type { Size } from '../../diagram/geometry.ts';
import type { Fact, MachineView, Capacity } from '../poses/cluster-pose.ts';
import { nodeShape, nodeTitle } from '../things/node.ts';
import {
  centred,
  clipped,
  failureMark,
  icon,
  INK,
  LINE,
  QUIET,
  type Scale,
  SMALL,
  surface,
  TONES,
  word,
  MEDIUM,
} from '../basics.ts';
import { capacityBox } from './capacity.ts';
import { partBox, type PartForm, titleSizeOf, toggleBox, TRAY_SURFACE, wrappedNote } from '../card.ts';
import { marksBox } from './marks.ts';
import { podDots, podOptions } from '../pods/named-pod.ts';
import { podTray } from '../pods/pod-tray.ts';
import { bar } from '../records/record.ts';

/** In less room, a node is a cell. */
export const NODE_CARD_MIN: Size = { width: 132, height: 56 };
const TRACK_WIDTH = 64;
/** Room for the wire between the kubelet and the runtime. */
const PROGRAM_GAP = 18;

const cpuBox = ({ text: amount, shares }: NonNullable<MachineView['cpu']>, hasTrack: boolean): Box =>
  row(
    { gap: 6 },
    word(amount, SMALL.label),
    hasTrack &&
      row(
        { width: TRACK_WIDTH, height: 10, paint: surface('var(--s3)', { radius: 3, stroke: LINE }) },
        ...shares.map(([colour, share]) =>
          row({ width: share * TRACK_WIDTH, height: 10, paint: surface(colour, { radius: 2 }) }),
        ),
      ),
  );

function factBox(fact: Fact, node: string, size: number, width: number): Box {
  const { subject, share, tone, text: label } = fact;
  const track = share !== undefined && width > 200 && bar(share, 70, size * 0.7, TONES[tone]);
  const room = width - (track ? track.width + 6 : 0);
  return row(
    { id: `${subject}:${node}`, gap: 6, cue: 0.5, target: { kind: 'image', id: subject, label } },
    track,
    tone === 'plain' ? clipped(label, size, room, INK, true) : wrappedNote(fact, size, room),
  );
}

function headerBox(
  node: MachineView,
  scale: Scale,
  width: number,
  isBrief: boolean,
  capacity?: Capacity,
): Box {
  const { name, emphasis, facts, system, cpu } = node;
  const { notes } = capacity ?? node;
  const [size, colour] = [titleSizeOf(emphasis, scale), emphasis === 'muted' ? QUIET : INK];
  const title = row(
    { gap: 6, height: 24 },
    nodeTitle(name, size, {
      colour,
      hasIcon: width > (capacity?.marks.some(({ kind }) => kind === 'label') ? 340 : 150),
      lettersMax: Math.floor(width / size / 0.65),
    }),
    capacity &&
      marksBox(
        capacity.marks.filter(({ kind }) => kind === 'label'),
        MEDIUM.label,
        width * 0.4,
      ),
  );
  const remarks = [
    ...facts.map((fact) => factBox(fact, name, isBrief ? SMALL.label : scale.subject, width)),
    ...(isBrief
      ? notes.slice(0, 1).map((note) => wrappedNote(note, SMALL.label, 0))
      : notes
          .slice(0, 3)
          .map((note) => wrappedNote(note, emphasis === 'subject' ? scale.label : SMALL.label, width))),
  ];
  const toggle =
    system &&
    toggleBox(
      `system:${name}`,
      system,
      icon('system', SMALL.label, 'var(--t2)'),
      word(`${system.isOn ? '−' : '+'}${system.count}`, SMALL.label, 'var(--t2)'),
    );
  const extras = [
    ...(capacity?.isSized ? [[toggle, word(capacity.free, MEDIUM.label, 'var(--t2)')], [toggle]] : []),
    ...(facts.length > 0 || !cpu
      ? []
      : [
          [toggle, cpuBox(cpu, true)],
          [toggle, cpuBox(cpu, false)],
        ]),
    [toggle],
    [],
  ];
  const line = (inline: readonly Box[]) =>
    firstFitting(extras, { width }, (more) => row({ gap: 6 }, title, SPACER, ...inline, ...more));
  return firstFitting([remarks.length, 1, 0], { width }, (count) =>
    column(
      { gap: 2 },
      line(remarks.slice(0, count)),
      remarks.length > count && wrapped(width, 3, remarks.slice(count)),
    ),
  );
}

function programsBox({ programs }: MachineView, scale: Scale, width: number): Child {
  if (programs.length <= 1 && !programs[0]?.isSubject) return false;
  const boxes = (form: PartForm) => programs.map((program) => partBox(program, form, scale));
  const line = firstFitting(['chip', 'name', 'icon'] as const, { width }, (form) =>
    row({ gap: PROGRAM_GAP }, ...boxes(form)),
  );
  return line.width <= width ? line : wrapped(width, 6, boxes('icon'));
}

/** A failure never folds away. */
function markOf({ notes, facts, pods }: MachineView): Child {
  const note = facts.find(({ tone }) => tone !== 'plain') ?? notes[0];
  const failing = pods.find(({ state }) => state === 'failing');
  if (failing && note?.tone !== 'bad')
    return { ...failureMark(13), ...podOptions(failing), width: 13, height: 13 };
  return note && icon(note.icon ?? note.tone, 13, TONES[note.tone]);
}

function cellBox(node: MachineView, room: Size, own: BoxOptions): Box {
  const [width, height] = [room.width - 6, room.height - 1];
  const isRow = height < 30;
  const names = [node.name, node.name.slice(node.name.lastIndexOf('-') + 1), ''];
  const mark = markOf(node);
  const title = firstFitting(names, { width: isRow ? Math.max(26, width / 2.5) : width, height }, (name) =>
    row(
      { gap: 2, width: isRow && name !== '' ? 24 : 0 },
      name !== '' && word(name, SMALL.label, 'var(--t2)'),
      mark,
      width > 100 && row({ width: 4 }),
    ),
  );
  const dots = podDots(
    node.pods.filter(({ key }) => !mark || key !== mark.target?.id),
    isRow ? { width: width - title.width, height: height - 2 } : { width, height: height - title.height },
  );
  return (isRow ? row : column)({ ...own, padding: [0.5, 3] }, title, dots);
}

/** Undefined if it has nothing to add, or does not fit. Open programs and Pods need the room themselves. */
function capacityCard(node: MachineView, own: BoxOptions, room: Size, scale: Scale): Box | undefined {
  const { capacity, programs, pods } = node;
  if (!capacity || room.width < 190 || programs.length > 1 || pods.some(({ sandbox }) => sandbox))
    return undefined;
  if (!capacity.isSized && capacity.marks.length === 0 && !capacity.remark) return undefined;
  const [width, gap] = [room.width - 32, room.height > 120 ? scale.gap : 2];
  // A low card has no line for its taints, so they become notes in its header.
  const low = {
    ...capacity,
    notes: node.notes,
    remark: null,
    marks: capacity.marks.filter(({ kind }) => kind === 'label'),
  };
  const cards = [capacity, low].map((form) => {
    const header = headerBox(node, scale, width, false, form);
    return column(
      { ...own, padding: [gap, 16], gap },
      header,
      capacityBox(node, form, { width, height: room.height - header.height - 3 * gap }, scale),
    );
  });
  // A track or a fence is not worth the Pods' names.
  return cards.find(
    (card) =>
      card.width < room.width + 0.01 &&
      card.height < room.height + 0.01 &&
      countBoxes(card, ({ paint }) => paint?.kind === 'dots') === 0,
  );
}

export function nodeCard(node: MachineView, room: Size, scale: Scale): Box {
  const { name, target, emphasis, notes, pods, volumes } = node;
  const isSmall = room.width < NODE_CARD_MIN.width || room.height < NODE_CARD_MIN.height;
  const isBroken = notes.some(({ tone }) => tone === 'bad');
  const own = {
    ...nodeShape(name, { emphasis, isBroken, isSmall }),
    evidence: node.evidence,
    target,
    width: room.width,
    height: room.height,
  };
  if (isSmall) return cellBox(node, room, own);
  const sized = capacityCard(node, own, room, scale);
  if (sized) return sized;
  const [inset, gap] = [room.width > 240 ? 16 : 13, room.height > 110 ? scale.gap : 2];
  const width = room.width - 2 * inset;
  const forms = emphasis === 'subject' ? (['full'] as const) : (['full', 'closed', 'brief'] as const);
  return firstFitting(forms, room, (form) => {
    const header = headerBox(node, scale, width, form === 'brief');
    const programs = form === 'full' && programsBox(node, scale, width);
    const free = room.height - header.height - 3 * gap - (programs ? programs.height + gap : 0);
    const padding = free > 70 ? 5 : 0;
    const least = pods.some(({ role }) => role === 'subject')
      ? scale.subject * 2.6
      : emphasis === 'subject' && programs
        ? 12
        : 24;
    const content =
      pods.length + volumes.length > 0
        ? podTray(node, { width: width - 2 * padding, height: Math.max(least, free - 2 * padding) }, scale)
        : free > 20 &&
          centred({ grow: 1 }, clipped(node.emptyText, SMALL.label, width - 2 * padding, 'var(--t2)'));
    return column(
      { ...own, padding: [gap, inset], gap },
      header,
      column({ id: `tray:${name}`, grow: 1, padding, ...(padding > 0 && { paint: TRAY_SURFACE }) }, content),
      programs,
    );
  });
}
