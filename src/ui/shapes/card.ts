/** What every card of the whole cluster has: a panel, a title, a note and the parts inside it. */

import { countWord } from './count.ts';
import {
  type Box,
  type BoxOptions,
  type Child,
  column,
  firstFitting,
  row,
  SPACER,
  wrapped,
} from '../diagram/box.ts';
import { mix } from '../diagram/frame.ts';
import { LINE_HEIGHT_IN_EM, wrapText } from '../diagram/measure-text.ts';
import type { LogCell } from '../cluster-model/components/log-view.ts';
import type { CardView, Emphasis, PartView, Toggle } from './poses/cluster-pose.ts';
import type { Note } from './poses/pose.ts';
import { panelPaint, panelTitle } from './things/panel.ts';
import {
  bold,
  clipped,
  icon,
  INK,
  inkOf,
  LINE,
  noteBox,
  QUIET,
  type Scale,
  SMALL,
  surface,
  tint,
  TONES,
  word,
} from './basics.ts';

export interface CardStyle {
  readonly scale: Scale;
  readonly width: number;
  /** There is room only for the title and for what is unusual. */
  readonly isLow: boolean;
  /** It is a lesson's subject, and etcd can spare the height. */
  readonly isEnlarged?: boolean;
}

export const partId = (part: string): string => `part:${part}`;

export const titleSizeOf = (emphasis: Emphasis, { subject, label }: Scale): number =>
  ({ subject, normal: (subject + label) / 2, muted: label })[emphasis];

export const cardOptions = (
  id: string,
  { target, emphasis, note }: CardView,
  { scale, width }: CardStyle,
): BoxOptions => ({
  id,
  target,
  width,
  gap: scale.gap - 1,
  padding: [scale.gap + 1, scale.padding],
  paint: {
    ...panelPaint({ emphasis, isBroken: note?.tone === 'bad' }),
    ...(note?.icon === 'fault' && { fill: 'var(--bg)', hatch: tint(TONES.bad, 0.12) }),
  },
});

export const innerWidthOf = ({ width, scale }: CardStyle): number => width - 2 * scale.padding;

/** A name that is too long loses its icon, then its size and its prefix, and finally gives way to the icon. */
export function cardTitle(
  { name, icon: symbol, emphasis, replicas, instances }: CardView,
  scale: Scale,
  width: number,
): Box {
  const [size, colour] = [titleSizeOf(emphasis, scale), emphasis === 'muted' ? QUIET : INK];
  const smallest = emphasis === 'subject' ? size : SMALL.label;
  const short = name.replace(/^(?:kube|karmada)-/, '');
  const count = instances.length > 1 && replicas.length === 0 && countWord('×', instances, SMALL.label);
  const forms = [
    [panelTitle(symbol, name, size, { colour }), count],
    [bold(name, size, colour)],
    [bold(name, Math.max(smallest, scale.label), colour)],
    [bold(name, smallest, colour)],
    [bold(short, smallest, colour)],
    [bold(short, SMALL.label, colour)],
    [icon(symbol, size, colour)],
  ];
  return firstFitting(forms, { width }, (form) =>
    row({ gap: 6, height: scale.subject * LINE_HEIGHT_IN_EM }, ...form),
  );
}

/** A long note continues on further lines. */
export function wrappedNote(note: Note, size: number, width: number): Box {
  if (note.tone === 'plain' && note.icon === undefined) return clipped(note.text, size, width);
  const whole = noteBox(note, size, Number.POSITIVE_INFINITY);
  if (whole.width <= width) return row({}, whole);
  const [colour, room] = [TONES[note.tone], width - size - 17];
  const lines = room < size * 3 ? [] : wrapText(note.text, { size, isBold: true }, room, 3);
  return row(
    { gap: 5, padding: [2, 6], paint: surface(tint(colour)) },
    icon(note.icon ?? note.tone, size, colour),
    column({}, ...lines.map((line) => clipped(line, size, room, inkOf(colour), true))),
  );
}

/** The note is beside the title if there is room, and otherwise below it. */
export function cardHeader(card: CardView, scale: Scale, width: number): Box {
  const title = cardTitle(card, scale, width);
  const note =
    card.note && wrappedNote(card.note, card.emphasis === 'subject' ? scale.label : SMALL.label, width);
  return note && title.width + note.width + 12 > width
    ? column({ gap: 2 }, title, note)
    : row({ gap: note ? 6 : 0 }, title, SPACER, note);
}

const logCell = ({ state, committed }: LogCell): Box =>
  row({
    grow: 1,
    width: 6,
    height: 16,
    paint: surface(state === 'disk' ? tint('var(--w-raft)', committed ? 0.7 : 0.3) : 'none', {
      radius: 3,
      stroke: state === 'slot' ? LINE : 'var(--w-raft)',
    }),
  });

/** `card` has the note below the name. */
export type PartForm = 'card' | 'chip' | 'name' | 'icon';

export function partBox(
  { part, name, label, icon: own, note, isSubject, log }: PartView,
  form: PartForm,
  scale: Scale,
): Box {
  const isBroken = note?.tone === 'bad';
  const [size, colour] = [
    isSubject ? scale.subject : isBroken ? scale.label : SMALL.label,
    isBroken ? inkOf(TONES.bad) : INK,
  ];
  const symbol = isBroken ? 'fault' : own;
  const hasName = form !== 'icon' || isSubject || symbol === undefined;
  const detail = log
    ? row({ gap: 2 }, ...log.map(logCell))
    : note && word(note.text, SMALL.label, inkOf(TONES[note.tone]));
  return column(
    {
      id: partId(part),
      padding: [4, 6],
      gap: 2,
      justify: 'centre',
      target: { kind: 'part', id: part, label },
      paint: surface('var(--s3)', { stroke: isBroken ? TONES.bad : isSubject ? INK : LINE }),
    },
    row(
      { gap: 4 },
      form !== 'name' && symbol && icon(symbol, size, colour),
      hasName && bold(name, size, colour),
    ),
    form === 'card' && detail,
  );
}

export const replicasBox = ({ replicas }: CardView, scale: Scale, width: number): Child =>
  replicas.length > 0 &&
  wrapped(
    width,
    4,
    replicas.map((replica) =>
      partBox(replica, replicas.some(({ isSubject }) => isSubject) ? 'card' : 'chip', scale),
    ),
  );

export const toggleBox = (id: string, { label }: Toggle, ...content: readonly Child[]): Box =>
  row(
    {
      id: `toggle:${id}`,
      gap: 4,
      padding: [3, 7],
      height: 24,
      justify: 'centre',
      target: { kind: 'toggle', id, label },
      paint: surface(tint(QUIET, 0.08), { radius: 12, stroke: LINE }),
    },
    ...content,
  );

export const TRAY_SURFACE = surface(mix('transparent', QUIET, 0.07), { radius: 8 });
