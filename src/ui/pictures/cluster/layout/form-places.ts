/** Gives a form the canvas. The control plane folds to icons on its left, and the nodes on its right. */
import { arrange, type Box, column } from '../../../diagram/box.ts';
import type { Frame, Item } from '../../../diagram/frame.ts';
import {
  bottomOf,
  boundsOf,
  inflate,
  overlaps,
  type Rect,
  rect,
  rightOf,
} from '../../../diagram/geometry.ts';
import type { ClusterPose } from '../../../shapes/poses/cluster-pose.ts';
import { type Drawing, FORM_ID, type FormView, Sketch } from '../../../shapes/sketch.ts';
import { LARGE, MEDIUM, type Scale, SMALL } from '../../../shapes/basics.ts';
import { foldedCard } from '../../../shapes/control-plane/control-plane-cards.ts';
import { nodeId } from '../../../shapes/things/node.ts';
import { type Canvas, MARGIN } from '../../canvas-size.ts';
import { arrangementOf, type Placed } from './cluster-places.ts';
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
const RAILS_FROM = 1000;
const RAIL_WIDTH = 56;
const RAIL_PITCH = 40;
const NARROW_BELOW = 640;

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

/** A picture that is too wide at every scale is stacked as on a phone, unless the canvas is wide. */
function fittedSketch(draw: Drawing, area: Rect, canvasWidth: number, isWhole = false): Sketch {
  let smallest: Sketch | undefined;
  for (const isNarrow of canvasWidth < NARROW_BELOW
    ? [true]
    : canvasWidth < RAILS_FROM
      ? [false, true]
      : [false])
    for (const scale of SCALES.slice(Number(isWhole))) {
      const sketch = new Sketch(area, scale, isNarrow);
      draw(sketch);
      if (fits(sketch)) return sketch;
      if (scale === SCALES.at(-1)) smallest ??= sketch;
    }
  return smallest as Sketch;
}

/** A drawing that has the canvas to itself. */
export function drawingFrameOf(draw: Drawing, { width, height, corner }: Canvas, isWhole = false): Frame {
  const top = MARGIN + (corner?.height ?? 0);
  const sketch = fittedSketch(
    draw,
    rect(MARGIN, top, width - 2 * MARGIN, height - top - MARGIN),
    width,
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

/** What the form draws itself has no icon. */
function railsOf(pose: ClusterPose, drawn: readonly Item[]): readonly [Box[], Box[]] {
  const isFolded = (box: Box) => drawn.every(({ id }) => id !== box.id);
  return [
    (['etcd', 'apiserver', 'controllers', 'scheduler'] as const)
      .map((id) => foldedCard(id, pose[id].icon, pose[id].target, pose[id].note?.tone === 'bad'))
      .filter(isFolded),
    pose.nodes
      .map(({ name, target, notes }) =>
        foldedCard(
          nodeId(name),
          'node',
          target,
          notes.some(({ tone }) => tone === 'bad'),
        ),
      )
      .filter(isFolded),
  ];
}

function placedOf(
  pose: ClusterPose,
  { subject, label, marks = [], isWhole }: FormView,
  canvas: Canvas,
  sketch: Sketch,
): PlacedForm {
  const { width, height } = canvas;
  const hasRails = width >= RAILS_FROM && !isWhole;
  const reach = reachOf(sketch);
  const rails = (hasRails ? railsOf(pose, sketch.items) : []).flatMap((cards, i) =>
    arrange(
      column({ gap: 8, justify: 'centre', align: 'centre' }, ...cards.slice(0, height / RAIL_PITCH - 2)),
      rect(i === 0 ? 0 : rightOf(reach), 0, RAIL_WIDTH, height),
    ),
  );
  const target = { kind: 'group', id: subject, label, region: label } as const;
  return {
    arrangement: arrangementOf(canvas),
    size: { width: rightOf(reach) + (hasRails ? RAIL_WIDTH : MARGIN), height: bottomOf(reach) + MARGIN },
    items: [
      ...rails,
      { id: FORM_ID, parent: '', rect: reach, paint: undefined, cue: undefined, target },
      ...sketch.items,
    ],
    wires: [
      ...sketch.wires,
      ...markWires([...rails, ...sketch.items, ...sketch.labels], sketch.wires, marks),
    ],
    labels: sketch.labels,
    cargo: sketch.cargo,
  };
}

export function placeForm(pose: ClusterPose, form: FormView, canvas: Canvas): PlacedForm {
  const { width, height, corner = { width: 0, height: 0 } } = canvas;
  const hasRails = width >= RAILS_FROM && !form.isWhole;
  const [left, right] = hasRails
    ? [Math.max(RAIL_WIDTH, corner.width + MARGIN), RAIL_WIDTH]
    : [MARGIN, MARGIN];
  const top = MARGIN + (hasRails ? 0 : corner.height);
  const area = rect(left, top, width - left - right, height - top - MARGIN);
  const sketch = fittedSketch(form.draw, area, width, form.isWhole);
  const placed = placedOf(pose, form, canvas, sketch);
  if (!sketch.isPlayed || !form.isOfStep) return placed;
  const playedTo = (progress: number): Frame => {
    const moving = new Sketch(area, sketch.scale, sketch.isNarrow, progress);
    form.draw(moving);
    return { ...placedOf(pose, form, canvas, moving), size: placed.size };
  };
  return { ...placed, playedTo };
}
