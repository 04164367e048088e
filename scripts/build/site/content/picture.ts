/** Lays out a picture for a wide page and for a phone. */
import type { Frame, Item } from '../../../../src/ui/diagram/frame.ts';
import { bottomOf, inflate, type Point, rightOf, type Size } from '../../../../src/ui/diagram/geometry.ts';
import { frameProblems, textsOf } from '../../../../src/ui/diagram/testing/frame-problems.ts';
import { countHits, segmentsOf } from '../../../../src/ui/diagram/wiring.ts';
import { CONTROL_IDS } from '../../../../src/ui/forms/api/manifest/controls.ts';
import { MARGIN } from '../../../../src/ui/pictures/canvas-size.ts';
import { LOCATOR_ID } from '../../../../src/ui/pictures/cluster/layout/locator.ts';
import type { Picture } from './page-step.ts';

type Layout = (canvas: Size) => Frame;

/** For each layout, the usual canvas and a taller one. */
const CANVASES = {
  wide: [
    { width: 880, height: 400 },
    { width: 880, height: 530 },
  ],
  narrow: [
    { width: 400, height: 460 },
    { width: 400, height: 600 },
  ],
} as const;
/** The player's canvas, for which the lessons were written. */
const WIDEST: Size = { width: 1280, height: 514 };
/** Fewer labels are not worth a picture that is much wider than the text. */
const EXTRA_LABELS_MIN = 4;

/** Nothing in a picture can be clicked, and a locator would appear only in the widest ones. */
const isForPlayer = ({ id, target }: Item): boolean =>
  [CONTROL_IDS.apply, CONTROL_IDS.showAll, LOCATOR_ID].includes(id) || target?.kind === 'diagnosis';

function withoutControls(frame: Frame): Frame {
  const dropped = new Set<string>();
  const isKept = (item: Item) => !((isForPlayer(item) || dropped.has(item.parent)) && dropped.add(item.id));
  const locator = frame.items.find(({ id }) => id === LOCATOR_ID)?.rect;
  return {
    ...frame,
    items: frame.items.filter(isKept),
    labels: frame.labels.filter(isKept),
    // A subject in the locator has an outline.
    wires: frame.wires.filter(({ points }) => !locator || points.every(({ x }) => x > rightOf(locator))),
  };
}

/** Without the empty space above and below what is painted, and with `isTight` also to its left. */
export function cropped({ size, items, wires, labels }: Frame, isTight = false): Frame {
  const rects = [...items, ...labels].flatMap(({ paint, rect }) => (paint ? rect : []));
  const points = [...rects, ...wires.flatMap((wire) => wire.points)];
  const left = isTight ? Math.floor(Math.min(size.width, ...points.map(({ x }) => x))) - MARGIN : 0;
  const top = Math.floor(Math.min(size.height, ...points.map(({ y }) => y))) - MARGIN;
  const bottom = Math.ceil(Math.max(top, ...points.map(({ y }) => y), ...rects.map(bottomOf))) + MARGIN;
  const moved = <P extends Point>(point: P): P => ({ ...point, x: point.x - left, y: point.y - top });
  const movedItem = (item: Item): Item => ({ ...item, rect: moved(item.rect) });
  return {
    size: { width: size.width - left, height: bottom - top },
    items: items.map(movedItem),
    labels: labels.map(movedItem),
    wires: wires.map((wire) => ({
      ...wire,
      points: wire.points.map(moved),
      junction: wire.junction && moved(wire.junction),
    })),
  };
}

const wordsOf = (frame: Frame): ReadonlySet<string> =>
  new Set(textsOf(frame).flatMap((text) => text.split(/\s+|(?=\p{Script=Han})/u)));

/** Counts the labels that are cut, covered or crossed by a line. */
function crowdingOf(frame: Frame): number {
  const rectsOf = (kind: 'text' | 'icon') =>
    [...frame.items, ...frame.labels].flatMap(({ paint, rect }) =>
      paint?.kind === kind ? inflate(rect, -2) : [],
    );
  const lines = frame.wires.flatMap(({ points }) => segmentsOf(points));
  return frameProblems(frame, frame.size).length + countHits([...lines, ...rectsOf('icon')], rectsOf('text'));
}

/** A layout folds, shortens or crowds what has no room, so the usual canvas is used only if it is as good. */
function fitted(layout: Layout, [usual, taller]: readonly [Size, Size]): Frame {
  const [small, large] = [layout(usual), layout(taller)];
  const words = wordsOf(small);
  const isComplete = [...wordsOf(large)].every((word) => words.has(word) || word.includes('…'));
  const isAsGood =
    isComplete && small.size.height < usual.height + 1 && crowdingOf(small) <= crowdingOf(large);
  return isAsGood ? small : large;
}

/** Counts the names that a frame lacks, and its labels that have lost their end. */
function lossOf(frame: Frame, names: readonly string[]): number {
  const texts = textsOf(frame);
  const missing = names.filter((name) => !texts.some((text) => text.includes(name)));
  return missing.length + texts.filter((text) => /[^…]…$/.test(text)).length;
}

function wideFrameOf(layout: Layout, names: readonly string[]): Frame {
  const [frame, widest] = [fitted(layout, CANVASES.wide), layout(WIDEST)];
  const shown = textsOf(frame).join(' ');
  const isExtra = (text: string) =>
    text.split(' ').some((word) => !word.includes('…') && !shown.includes(word));
  const hasMore = new Set(textsOf(widest).filter(isExtra)).size >= EXTRA_LABELS_MIN;
  if (!hasMore && lossOf(widest, names) >= lossOf(frame, names)) return cropped(frame);
  return cropped(widest, true);
}

/** `names` are what the caption mentions. The picture gets wider if it can show them only then. */
export function pictureOf(draw: Layout, names: readonly string[] = []): Picture {
  const layout: Layout = (canvas) => withoutControls(draw(canvas));
  return { wide: wideFrameOf(layout, names), narrow: cropped(fitted(layout, CANVASES.narrow)) };
}

/** Whether both layouts have all words of the text. */
export const hasText = ({ wide, narrow }: Picture, text: string): boolean =>
  [wide, narrow].every((frame) => text.split(' ').every((word) => textsOf(frame).join('').includes(word)));

const paintOf = ({ items, labels, wires }: Frame): string =>
  JSON.stringify([
    [...items, ...labels].flatMap(({ paint, rect, opacity = 1 }) => (paint ? [paint, rect, opacity] : [])),
    wires.map(({ points, colour }) => [points, colour]),
  ]);

export const isSamePicture = (a: Picture, b: Picture): boolean => paintOf(a.wide) === paintOf(b.wide);

/** `b` may lack labels of `a`, such as its trails' numbers, and may highlight something else. */
export function addsNothing(a: Picture, b: Picture): boolean {
  const known = new Set(textsOf(a.wide));
  return textsOf(b.wide).every((text) => known.has(text));
}
