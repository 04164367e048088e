/** Lays out a picture for a wide page and for a phone. */
import type { Frame, Item } from '../../../../src/ui/diagram/frame.ts';
import { bottomOf, type Point, type Size } from '../../../../src/ui/diagram/geometry.ts';
import { textsOf } from '../../../../src/ui/diagram/testing/frame-problems.ts';
import { CONTROL_IDS } from '../../../../src/ui/forms/api/manifest/controls.ts';
import { MARGIN } from '../../../../src/ui/pictures/canvas-size.ts';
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
/** Nearly the player's canvas, for which the lessons were written. */
const WIDEST: Size = { width: 1120, height: 520 };

const isButton = ({ id, target }: Item): boolean =>
  id === CONTROL_IDS.apply || id === CONTROL_IDS.showAll || target?.kind === 'diagnosis';

/** Nothing in a picture can be clicked. */
function withoutButtons(frame: Frame): Frame {
  const dropped = new Set<string>();
  const isKept = (item: Item) => !((isButton(item) || dropped.has(item.parent)) && dropped.add(item.id));
  return { ...frame, items: frame.items.filter(isKept), labels: frame.labels.filter(isKept) };
}

/** Without the empty space above and below what is painted. */
function cropped({ size, items, wires, labels }: Frame): Frame {
  const ys = [
    ...[...items, ...labels].flatMap(({ paint, rect }) => (paint ? [rect.y, bottomOf(rect)] : [])),
    ...wires.flatMap(({ points }) => points.map(({ y }) => y)),
  ];
  const top = Math.floor(Math.min(size.height, ...ys)) - MARGIN;
  const raised = <P extends Point>(point: P): P => ({ ...point, y: point.y - top });
  const raisedItem = (item: Item): Item => ({ ...item, rect: raised(item.rect) });
  return {
    size: { width: size.width, height: Math.ceil(Math.max(top, ...ys)) + MARGIN - top },
    items: items.map(raisedItem),
    labels: labels.map(raisedItem),
    wires: wires.map((wire) => ({
      ...wire,
      points: wire.points.map(raised),
      junction: wire.junction && raised(wire.junction),
    })),
  };
}

const wordsOf = (frame: Frame): ReadonlySet<string> =>
  new Set(textsOf(frame).flatMap((text) => text.split(/\s+|(?=\p{Script=Han})/u)));

/** A layout folds or shortens what has no room, so the usual canvas is used only if it loses nothing. */
function fitted(layout: Layout, [usual, taller]: readonly [Size, Size]): Frame {
  const [small, large] = [layout(usual), layout(taller)];
  const words = wordsOf(small);
  const isComplete = [...wordsOf(large)].every((word) => words.has(word) || word.includes('…'));
  return isComplete && small.size.height < usual.height + 1 ? small : large;
}

/** Counts the names that a frame lacks, and its labels that have lost their end. */
function lossOf(frame: Frame, names: readonly string[]): number {
  const texts = textsOf(frame);
  const missing = names.filter((name) => !texts.some((text) => text.includes(name)));
  return missing.length + texts.filter((text) => /[^…]…$/.test(text)).length;
}

function wideFrameOf(layout: Layout, names: readonly string[]): Frame {
  const frame = fitted(layout, CANVASES.wide);
  const loss = lossOf(frame, names);
  const widest = loss > 0 ? layout(WIDEST) : frame;
  return lossOf(widest, names) < loss ? widest : frame;
}

export const stillOf = (frame: Frame): Frame => cropped(withoutButtons(frame));

/** `names` are what the caption mentions. The picture gets wider if it can show them only then. */
export const pictureOf = (layout: Layout, names: readonly string[] = []): Picture => ({
  wide: stillOf(wideFrameOf(layout, names)),
  narrow: stillOf(fitted(layout, CANVASES.narrow)),
});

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
