/** The shapes that the forms about a node share. */
import { type Box, type BoxOptions, type Child, column, row, SPACER } from '../../diagram/box.ts';
import type { Surface } from '../../diagram/frame.ts';
import { bottomOf, lerp, lerpPoint, type Point, point, type Rect, rightOf } from '../../diagram/geometry.ts';
import { elide, wrapText } from '../../diagram/measure-text.ts';
import { spanOf } from '../../shapes/timing.ts';
import type { Note, PodState } from '../../shapes/poses/pose.ts';
import {
  bold,
  centred,
  code,
  GROUND,
  inkOf,
  LINE,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import { partId } from '../../shapes/card.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import { blockLook, openPodShape } from '../../shapes/things/pod.ts';
import type { TimeStrip } from '../../cluster-model/history/strip.ts';
import { stripHeightOf, stripItems } from '../../shapes/strip-items.ts';
import { shortImage } from '../../story/poses/names.ts';
import { FORM_ID, type Sketch, type Turn } from '../../shapes/sketch.ts';
import { outcomeMark } from './shapes.ts';
import type { PodOnNode } from './pod-on-node.ts';

export const ONLY_TURN: Turn = { index: 0, count: 1 };

/** Side by side, or one below the other on a phone. */
export const flow = ({ isNarrow }: Sketch, options: BoxOptions, ...children: readonly Child[]): Box =>
  (isNarrow ? column : row)({ align: 'stretch', ...options }, ...children);

/** Room for an arrow in a `flow`, in units of the subject's size. */
export const gapBox = ({ isNarrow, scale }: Sketch, wide: number, narrow = 2.8): Box =>
  row(isNarrow ? { height: scale.subject * narrow } : { width: scale.subject * wide });

export const partOptions = (part: string): BoxOptions => ({
  id: partId(part),
  target: { kind: 'part', id: part, label: part },
});

/** Outlines a box that the step points at. */
export const outlinedIf = (isSubject: boolean, box: Box): Box =>
  isSubject && box.paint
    ? { ...box, paint: { ...(box.paint as Surface), stroke: 'var(--barrier)', strokeWidth: 5 } }
    : box;

/** An open Pod. `status` is at the end of its heading. */
export const podFrame = (
  { key, name, colour }: Pick<PodOnNode, 'key' | 'name' | 'colour'>,
  { scale, isNarrow }: Sketch,
  { status, ...options }: BoxOptions & { readonly status?: Child },
  ...content: readonly Child[]
): Box =>
  column(
    {
      ...openPodShape(key, colour),
      grow: 1,
      gap: scale.gap,
      padding: isNarrow ? 6 : scale.padding,
      ...options,
    },
    row(
      { gap: scale.gap, height: scale.subject * 1.3 },
      word('Pod', scale.label, 'var(--t2)'),
      code(elide(name, isNarrow ? 12 : 16), scale.subject, inkOf(colour)),
      SPACER,
      status,
    ),
    ...content,
  );

/** What kubectl prints as the Pod's status. */
export function statusOf({ row: own }: PodOnNode): Note {
  const text = own?.status ?? 'Pending';
  if (text === 'Completed') return { text, tone: 'plain', icon: 'standby' };
  return {
    text,
    tone: text === 'Running' ? 'good' : /Err|BackOff|Invalid|OOM/.test(text) ? 'bad' : 'warning',
  };
}

export interface ContainerView {
  readonly name: string;
  readonly state: PodState;
  readonly note: string;
  readonly colour: string;
  /** The step points at it. */
  readonly isSubject?: boolean;
}

export function containerBlock(
  { name, state, note, colour, isSubject }: ContainerView,
  scale: Scale,
  options: BoxOptions,
  ...more: readonly Child[]
): Box {
  const { paint, ink } = blockLook({ state, isOutdated: false }, colour);
  return centred(
    {
      gap: 2,
      padding: scale.gap,
      paint: { ...paint, radius: 10, ...(isSubject && { stroke: 'var(--barrier)', strokeWidth: 5 }) },
      ...options,
    },
    code(elide(name, 24), scale.subject, ink),
    note !== '' &&
      row({ gap: 5 }, state === 'failing' && outcomeMark(false, scale.label), bold(note, scale.label, ink)),
    ...more,
  );
}

/** A place for what does not exist yet, or what a question hides. */
export const EMPTY = surface('none', { stroke: LINE, strokeWidth: 2, isDashed: true, radius: 10 });

/** An image, as a stack of layers. */
export function imageBox(image: string, colour: string | undefined, { subject, label }: Scale): Box {
  const layer = (i: number) =>
    row({
      width: subject * 4.5,
      height: subject * 0.6,
      paint: colour
        ? surface(tint(colour, 0.6 + i * 0.2), { radius: 3, isGrowing: true })
        : { ...EMPTY, radius: 3 },
    });
  return centred(
    { id: 'image', gap: 3, padding: 4 },
    ...[2, 1, 0].map(layer),
    code(elide(shortImage(image), 23), label, colour ? inkOf(colour) : QUIET),
  );
}

export interface Arrow {
  readonly colour?: string;
  readonly verb?: string;
  /** With a turn, it is a trail of this step. Several trails are numbered. */
  readonly turn?: Turn | undefined;
  /** Where it runs, as a share of the side that the two boxes have in common. */
  readonly at?: number;
  /** It ends in a cross. */
  readonly fails?: boolean;
  readonly isDotted?: boolean;
  readonly cargo?: Box | undefined;
}

function endsOf(from: Rect, to: Rect, at: number): readonly [Point, Point] {
  const y = lerp(Math.max(from.y, to.y), Math.min(bottomOf(from), bottomOf(to)), at);
  if (rightOf(from) <= to.x) return [point(rightOf(from), y), point(to.x, y)];
  if (rightOf(to) <= from.x) return [point(from.x, y), point(rightOf(to), y)];
  const x = lerp(Math.max(from.x, to.x), Math.min(rightOf(from), rightOf(to)), at);
  return from.y < to.y
    ? [point(x, bottomOf(from)), point(x, to.y)]
    : [point(x, from.y), point(x, bottomOf(to))];
}

function verbBox({ verb = '', colour = QUIET, turn }: Arrow, scale: Scale): Box {
  if (turn === undefined) return bold(verb, scale.label, inkOf(colour));
  const label =
    turn.count === 1
      ? bold(verb, (scale.subject + scale.label) / 2, inkOf(colour))
      : trailLabel(turn.index, verb, colour, { ...scale, subject: scale.label });
  return { ...label, cue: spanOf(turn.index, turn.count)[0] };
}

/** A straight arrow between two boxes that are level with each other, or one above the other. */
export function drawArrow(sketch: Sketch, from: string, to: string, arrow: Arrow = {}): void {
  const { colour = QUIET, verb = '', turn, at = 0.5, fails = false, isDotted = false, cargo } = arrow;
  const [start, tip] = endsOf(sketch.rectOf(from), sketch.rectOf(to), at);
  const [id, size] = [`arrow:${from}>${to}:${at}:${verb}`, sketch.scale.subject * 1.2];
  const shortened = (by: number) => lerpPoint(tip, start, by / Math.hypot(tip.x - start.x, tip.y - start.y));
  const points = [start, fails ? shortened(size) : tip];
  const { index, count } = turn ?? ONLY_TURN;
  const span = spanOf(index, count);
  sketch.wire(id, points, { colour, isDotted, width: turn ? 4 : 2.5, hasArrow: true, ...(turn && { span }) });
  if (cargo) sketch.send(cargo, points, span);
  if (fails) sketch.label(`${id}:cross`, { ...outcomeMark(false, size), cue: span[1] }, shortened(size / 2));
  if (verb === '') return;
  const { x, y } = lerpPoint(start, tip, 0.5);
  const clearance = fails ? size / 2 + 2 : 7;
  if (start.y === tip.y) sketch.label(id, verbBox(arrow, sketch.scale), point(x, y - clearance), [0.5, 1]);
  else sketch.label(id, verbBox(arrow, sketch.scale), point(x + clearance, y), [0, 0.5]);
}

export interface Message {
  readonly title: string;
  readonly lines: readonly string[];
  readonly isError: boolean;
}

/** A command's output, a log line or an Event. */
export function messageBox(
  { title, lines, isError }: Message,
  { scale, isNarrow, area }: Sketch,
  width = area.width,
): Box {
  const colour = isError ? TONES.bad : 'var(--t2)';
  const font = { size: scale.label, isBold: true, isMono: true };
  const wrapped = (line: string, linesMax: number) =>
    wrapText(line, font, width - 2 * scale.padding - 2, linesMax + Number(isNarrow));
  return column(
    {
      id: 'message',
      gap: 2,
      padding: [scale.gap, scale.padding],
      paint: surface(isError ? tint(colour, 0.07) : GROUND, { stroke: colour, strokeWidth: 1.5, radius: 10 }),
    },
    ...wrapped(title, 1).map((line) => code(line, scale.label)),
    column(
      { cue: 0.8 },
      ...lines.flatMap((line) => wrapped(line, 3)).map((line) => code(line, scale.label, inkOf(colour))),
    ),
  );
}

/** Fills the sketch with a picture, and the time strip below it. */
export function fillAboveStrip(sketch: Sketch, picture: Box, strip: TimeStrip | undefined): void {
  const room = strip && row({ id: 'strip', height: stripHeightOf(strip, sketch.area.width) });
  sketch.fill(column({ gap: sketch.scale.gap * 1.5 }, { ...picture, grow: 1 }, room));
  if (strip === undefined) return;
  const items = stripItems(strip, sketch.rectOf('strip'));
  sketch.items.push(...items.map((item) => ({ ...item, parent: item.parent || FORM_ID })));
}
