/** Small marks: outcomes, highlights, envelopes and figures. */
import { type Box, type Child, row } from '../../diagram/box.ts';
import type { Surface } from '../../diagram/frame.ts';
import {
  bold,
  centred,
  GROUND,
  icon,
  inkOf,
  LINE,
  noteBox,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import type { Note } from '../../shapes/poses/pose.ts';

/** Behind what a step points at. */
export const HIGHLIGHT = surface(tint('var(--barrier)', 0.35));

/** Text on `--barrier`, which is the same in both themes. */
export const ON_AMBER = '#2a1c00';

/** A place for what does not exist yet, or what a question hides. */
export const EMPTY = surface('none', { stroke: LINE, strokeWidth: 2, isDashed: true, radius: 10 });

/** Outlines a box that the step points at. */
export const outlinedIf = (isSubject: boolean, box: Box): Box =>
  isSubject && box.paint
    ? { ...box, paint: { ...(box.paint as Surface), stroke: 'var(--barrier)', strokeWidth: 5 } }
    : box;

export const statusBox = (note: Note, { label }: Scale): Box => row({}, noteBox(note, label));

export const outcomeMark = (isOk: boolean, size: number, content = ''): Box =>
  centred(
    { width: size, height: size, paint: surface(TONES[isOk ? 'good' : 'bad'], { radius: isOk ? size : 4 }) },
    content === ''
      ? icon(isOk ? 'check' : 'cross', size * 0.75, 'var(--s1)')
      : bold(content, Math.max(13, size * 0.65), 'var(--s1)'),
  );

export const envelope = (id: string, colour: string, size: number): Box =>
  centred(
    { id, width: size * 1.5, height: size * 1.2, paint: surface(colour, { radius: 5 }) },
    icon('packet', size, 'var(--s1)'),
  );

/** A large value above its name. */
export const figure = (value: string, name: string, colour: string, { subject, label }: Scale): Box =>
  centred({}, bold(value, subject * 2.1, colour), word(name, label, 'var(--t2)'));

export const pill = (colour: string, { label }: Scale, verb: string, before?: Child): Box =>
  row(
    {
      gap: 4,
      padding: [1, label / 2],
      paint: surface(GROUND, { stroke: colour, strokeWidth: 1.4, radius: label }),
    },
    before,
    bold(verb, label, inkOf(colour)),
  );
