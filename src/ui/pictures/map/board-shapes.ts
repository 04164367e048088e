/** The map's shapes at the size of a board. */
import type { Cited } from '../../../protocol/evidence.ts';
import { type Box, type BoxOptions, type Child, column, row, SPACER, text } from '../../diagram/box.ts';
import { mix } from '../../diagram/frame.ts';
import { type Rect, rect } from '../../diagram/geometry.ts';
import { bold, centred, code, icon, INK, inkOf, surface, word } from '../../shapes/basics.ts';
import type { IconName } from '../../shapes/icons.ts';
import { etcdShape } from '../../shapes/things/etcd.ts';
import { nodeShape } from '../../shapes/things/node.ts';
import { closedPod } from '../../shapes/things/pod.ts';
import { recordPaint, slotSurface } from '../../shapes/things/record.ts';
import type { Board } from './board.ts';
import { DIM_FILL, DIM_INK, DIM_LINE, HUB, ON_FILL, ON_HUB, PAPER, PURPOSES, ZONE } from './look.ts';

export const SOFT = 'var(--t2)';
export const API_COLOUR = PURPOSES.api.colour;
export const STORAGE_COLOUR = PURPOSES.storage.colour;

const SLOTS_MAX = 8;

export interface Component {
  readonly id: string;
  readonly name: string;
  readonly symbol?: IconName | undefined;
  /** It is lit in this colour. */
  readonly accent?: string | undefined;
  readonly isDim?: boolean;
}

export const outlineOf = ({ accent, isDim }: Pick<Component, 'accent' | 'isDim'>) =>
  surface(isDim ? DIM_FILL : PAPER, {
    radius: 13,
    stroke: isDim ? DIM_LINE : (accent ?? 'var(--line3)'),
    strokeWidth: accent && !isDim ? 2.5 : 1.4,
  });

export function nameBox({ name, symbol, accent, isDim }: Component, size: number): Box {
  return row(
    { gap: size * 0.35 },
    symbol && icon(symbol, size, isDim ? DIM_INK : (accent ?? SOFT)),
    isDim ? word(name, size, DIM_INK) : bold(name, size),
  );
}

/** An open component, with `note` at the end of its heading. Returns the room below that. */
export function drawPanel(
  board: Board,
  area: Rect,
  component: Component & Pick<BoxOptions, 'paint'>,
  note?: Child,
): Rect {
  const [height, inset] = board.pick([44, 14], [28, 8]);
  const { id, paint = outlineOf(component) } = component;
  const heading = row({ height, padding: [0, inset] }, nameBox(component, board.font.title), SPACER, note);
  board.put(column({ id, paint }, heading), area);
  return rect(area.x + inset, area.y + height, area.width - 2 * inset, area.height - height - inset * 0.8);
}

export function drawNode(board: Board, area: Rect, name: string, note?: Child): Rect {
  const { id = name, paint = outlineOf({}) } = nodeShape(name, { emphasis: 'normal' });
  return drawPanel(board, area, { id, name, paint, symbol: 'node' }, note);
}

export function drawStore(board: Board, area: Rect, note?: Child): Rect {
  const { id = '' } = etcdShape();
  const paint = { ...outlineOf({}), stroke: STORAGE_COLOUR, strokeWidth: 1.8 };
  return drawPanel(board, area, { id, paint, name: 'etcd', symbol: 'etcd', accent: STORAGE_COLOUR }, note);
}

/** A closed component: its icon, its name and what it does. */
export function programBox({ font, isNarrow }: Board, component: Component, ...foot: readonly Child[]): Box {
  const { id, symbol, accent = API_COLOUR, isDim } = component;
  return centred(
    { id, gap: 3, paint: outlineOf(component) },
    !isNarrow && symbol && icon(symbol, 26, isDim ? DIM_INK : accent),
    nameBox({ ...component, symbol: undefined }, font.value),
    ...foot,
  );
}

/** A component on one line. */
export const chipBox = ({ font, isNarrow }: Board, component: Component): Box =>
  row(
    {
      id: component.id,
      padding: isNarrow ? [3, 6] : [6, 10],
      justify: 'centre',
      paint: { ...outlineOf(component), radius: 9 },
    },
    nameBox(component, font.text),
  );

export function hubBox({ id, name, isDim }: Component, size: number, ...content: readonly Child[]): Box {
  const lines = name.split('\n');
  const [paint, ink] = isDim ? [outlineOf({ isDim }), DIM_INK] : [surface(HUB), ON_HUB];
  return centred(
    { id, gap: 6, paint: { ...paint, radius: size * 0.85 } },
    (lines.length > 1 ? centred : row)(
      { gap: lines.length > 1 ? 2 : 7 },
      size > 14 && icon('apiserver', size, ink),
      ...lines.map((line) => text(line, { size, colour: ink, isBold: !isDim })),
    ),
    ...content,
  );
}

export interface Named extends Cited {
  readonly key: string;
  readonly name: string;
  readonly colour: string;
}

export interface Sheet extends Named {
  readonly kind: string;
  /** A watcher's copy. */
  readonly isCopy?: boolean;
}

export const sheetOptions = (
  { isNarrow }: Board,
  { key, colour, evidence, isCopy = false }: Sheet,
): BoxOptions => ({
  id: `${isCopy ? 'copy' : 'sheet'} ${key}`,
  evidence,
  grow: 1,
  gap: isNarrow ? 2 : 5,
  justify: 'centre',
  padding: [2, isNarrow ? 8 : 14],
  paint: recordPaint({ colour, isCopy }),
});

export const sheetTitle = ({ font }: Board, { kind, name, colour }: Sheet): Box =>
  row({ gap: 6 }, word(kind, font.text, SOFT), name !== '' && code(name, font.value, inkOf(colour)));

/** An API object. */
export const sheetBox = (board: Board, sheet: Sheet, ...fields: readonly Child[]): Box =>
  column(sheetOptions(board, sheet), sheetTitle(board, sheet), ...fields);

export const fieldBox = ({ font }: Board, name: string, value: string | Box): Box =>
  row(
    { gap: 8 },
    text(name, { size: font.text, colour: SOFT, isMono: true }),
    SPACER,
    typeof value === 'string' ? code(value, font.value) : value,
  );

/** One small sheet for each replica, and their count. */
export function replicasBox(count: number, colour: string, size: number): Box {
  const slot = row({ width: size * 0.9, height: size * 1.15, paint: slotSurface(colour, true) });
  const slots = Array.from({ length: count > SLOTS_MAX ? 0 : count }, () => slot);
  return row({ gap: size / 7 }, ...slots, row({ width: 1 }), bold(String(count), size));
}

/** A running Pod. A dim one is beside the point. */
export function blockBox(
  { key, name, colour, evidence, isDim = false }: Named & { readonly isDim?: boolean },
  size: number,
  options: BoxOptions = {},
  ...lines: readonly Child[]
): Box {
  const paint = surface(isDim ? mix(ZONE, 'var(--line2)', 0.35) : colour, { radius: 8 });
  return closedPod(
    key,
    { colour, evidence, state: 'ready' },
    { gap: 2, padding: [2, size * 0.3], paint, ...options },
    code(name, size, isDim ? SOFT : ON_FILL),
    ...lines,
  );
}

/** A dark tag, for what a step has just written. */
export const stampBox = (content: string, size: number): Box =>
  row({ padding: [1, size * 0.4], paint: surface(INK, { radius: 7 }) }, code(content, size, 'var(--s1)'));

/** A record on its way. */
export const cargoBox = (colour: string, isCopy = false): Box =>
  row({ width: 34, height: 26, paint: recordPaint({ colour, isCopy }) });

/** Equal parts of an area, one below the other. */
export function stackOf({ x, y, width, height }: Rect, count: number, gap: number): readonly Rect[] {
  const pitch = (height + gap) / count;
  return Array.from({ length: count }, (_, i) => rect(x, y + i * pitch, width, pitch - gap));
}
