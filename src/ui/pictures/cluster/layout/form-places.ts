/** Gives a form the canvas. On a wide one, the rest of the cluster folds into a locator on its left. */
import type { Frame } from '../../../diagram/frame.ts';
import {
  bottomOf,
  boundsOf,
  inflate,
  overlaps,
  type Rect,
  rect,
  rightOf,
  scaled,
} from '../../../diagram/geometry.ts';
import type { ClusterPose } from '../../../shapes/poses/cluster-pose.ts';
import { type Drawing, FORM_ID, type FormView, OVERFLOW_ID, Sketch } from '../../../shapes/sketch.ts';
import { LARGE, MEDIUM, type Scale, SMALL } from '../../../shapes/basics.ts';
import { type Canvas, MARGIN } from '../../canvas-size.ts';
import { arrangementOf, BUTTONS_WIDTH, type Placed } from './cluster-places.ts';
import { LOCATOR_WIDTH, locatorItems } from './locator.ts';
import { markWires } from './premise-marks.ts';

export interface PlacedForm extends Placed, Pick<Frame, 'wires' | 'labels' | 'cargo' | 'playedTo'> {}

const SCALES: readonly Scale[] = [
  { subject: 24, label: 18, gap: 8, padding: 14, lettersMax: 28 },
  LARGE,
  { ...LARGE, label: 14, gap: 4, padding: 8 },
  MEDIUM,
  SMALL,
  { ...SMALL, lettersMax: 16 },
];
const WIDE_FROM = 1000;
/** The share of a map's width that its column of clients has. */
const MAP_CORNER_SHARE = 0.121;
const LOCATOR_MARGIN = 4;
const NARROW_BELOW = 640;
const ENLARGEMENTS = [1.2, 1.5, 2, 3, 5];

const reachOf = ({ items, labels, area }: Sketch) =>
  boundsOf([area, ...[...items, ...labels].map((item) => item.rect)]);

function fits(sketch: Sketch): boolean {
  const { area, items, labels } = sketch;
  const reach = reachOf(sketch);
  const solid = [
    ...items.filter(({ paint }) => paint?.kind === 'text'),
    ...labels.filter(({ parent }) => parent === ''),
  ].map((item) => inflate(item.rect, -0.5));
  return (
    reach.width < area.width + 0.5 &&
    reach.height < area.height + 0.5 &&
    solid.every((one, i) => solid.slice(i + 1).every((other) => !overlaps(one, other)))
  );
}

/** A drawing that declines its area draws only its overflow. */
const isDeclined = ({ items }: Sketch): boolean => items.length === 1 && items[0]?.id === OVERFLOW_ID;

/** A picture that is too wide at every scale is stacked as on a phone, unless the canvas is wide. */
function bestSketch(draw: Drawing, area: Rect, canvas: Canvas, isWhole: boolean): Sketch {
  const { width: canvasWidth, panel } = canvas;
  let smallest: Sketch | undefined;
  let last: Sketch | undefined;
  for (const isNarrow of canvasWidth < NARROW_BELOW
    ? [true]
    : canvasWidth < WIDE_FROM
      ? [false, true]
      : [false])
    for (const scale of SCALES.slice(Number(isWhole))) {
      const sketch = new Sketch(area, scale, isNarrow);
      sketch.isBesidePanel = panel !== undefined && canvasWidth >= NARROW_BELOW && canvasWidth < WIDE_FROM;
      draw(sketch);
      if (fits(sketch)) return sketch;
      if (scale === SCALES.at(-1) && sketch.items.length > 1) smallest ??= sketch;
      last = sketch;
    }
  return (smallest ?? last) as Sketch;
}

/** A drawing that declines the canvas gets a larger one, and the camera zooms out to show it. */
function fittedSketch(draw: Drawing, area: Rect, canvas: Canvas, isWhole: boolean): Sketch {
  let sketch = bestSketch(draw, area, canvas, isWhole);
  for (const factor of ENLARGEMENTS) {
    if (!isDeclined(sketch)) break;
    const larger = { ...canvas, width: canvas.width * factor };
    sketch = bestSketch(draw, scaled(area, factor), larger, isWhole);
  }
  return sketch;
}

/** A drawing that has the canvas to itself. */
export function drawingFrameOf(draw: Drawing, canvas: Canvas, isWhole = false): Frame {
  const { width, height, corner } = canvas;
  const top = MARGIN + (corner?.height ?? 0);
  const sketch = fittedSketch(
    draw,
    rect(MARGIN, top, width - 2 * MARGIN, height - top - MARGIN),
    canvas,
    isWhole,
  );
  const { items, wires, labels, cargo } = sketch;
  const reach = reachOf(sketch);
  return {
    size: { width: rightOf(reach) + MARGIN, height: bottomOf(reach) + MARGIN },
    items: items.map((item) => (item.parent === FORM_ID ? { ...item, parent: '' } : item)),
    wires,
    labels,
    cargo,
  };
}

function placedOf(
  pose: ClusterPose,
  { subject, label, marks = [], location }: FormView,
  canvas: Canvas,
  sketch: Sketch,
): PlacedForm {
  const { width, height, corner } = canvas;
  const reach = reachOf(sketch);
  const top = MARGIN + (corner?.height ?? 0);
  const column = rect(LOCATOR_MARGIN, top, LOCATOR_WIDTH, height - top - MARGIN);
  const locator = location && width >= WIDE_FROM ? locatorItems(pose, location, sketch.items, column) : [];
  const target = { kind: 'group', id: subject, label, region: label } as const;
  return {
    arrangement: arrangementOf(canvas),
    size: { width: rightOf(reach) + MARGIN, height: bottomOf(reach) + MARGIN },
    items: [
      ...locator,
      { id: FORM_ID, parent: '', rect: reach, paint: undefined, cue: undefined, target },
      ...sketch.items,
    ],
    wires: [
      ...sketch.wires,
      ...markWires([...locator, ...sketch.items, ...sketch.labels], sketch.wires, marks),
    ],
    labels: sketch.labels,
    cargo: sketch.cargo,
  };
}

export function placeForm(pose: ClusterPose, form: FormView, canvas: Canvas): PlacedForm {
  const { width, height, corner = { width: 0, height: 0 } } = canvas;
  const hasLocator = width >= WIDE_FROM && form.location !== undefined;
  const buttonsWidth = canvas.hasButtons ? BUTTONS_WIDTH : 0;
  const left = MARGIN + (hasLocator ? Math.max(LOCATOR_MARGIN + LOCATOR_WIDTH, corner.width) : buttonsWidth);
  const isBesideCorner =
    hasLocator || (form.isMap && width >= WIDE_FROM && corner.width < width * MAP_CORNER_SHARE);
  const top = MARGIN + (isBesideCorner ? 0 : corner.height);
  const area = rect(left, top, width - left - MARGIN, height - top - MARGIN);
  const sketch = fittedSketch(form.draw, area, canvas, form.location === undefined);
  const placed = placedOf(pose, form, canvas, sketch);
  if (!sketch.isPlayed || !form.isOfStep) return placed;
  const playedTo = (progress: number): Frame => {
    const moving = new Sketch(sketch.area, sketch.scale, sketch.isNarrow, progress);
    form.draw(moving);
    return { ...placedOf(pose, form, canvas, moving), size: placed.size };
  };
  return { ...placed, playedTo };
}
