/** What joins the record to its Pods: a selector's beam, the kubelets' watch, or a reference. */
import { allOf } from '../../../../protocol/evidence.ts';
import { column, row } from '../../../diagram/box.ts';
import {
  bottomOf,
  centreOf,
  lerp,
  type Point,
  point,
  type Rect,
  rect,
  rightOf,
} from '../../../diagram/geometry.ts';
import { bold, surface, tint, TONES } from '../../../shapes/basics.ts';
import { ANCHORS, FORM_ID, type Sketch } from '../../../shapes/sketch.ts';
import { nodeId } from '../../../shapes/things/node.ts';
import { podId } from '../../../shapes/things/pod.ts';
import { ON_AMBER, outcomeMark } from '../../parts/marks.ts';
import type { Layout } from './layout.ts';
import { smaller } from './pieces.ts';
import type { ManifestView, ShownPod } from './read-view.ts';
import { spansOf } from './timing.ts';

type PlacedPod = ShownPod & { readonly at: Rect };

const CURVE_POINTS = 16;

/** The middle of a band. */
const curveBetween = (from: Point, to: Point): readonly Point[] =>
  Array.from({ length: CURVE_POINTS + 1 }, (_, i) => {
    const u = i / CURVE_POINTS;
    return point(lerp(from.x, to.x, 1.5 * u * (1 - u) + u ** 3), lerp(from.y, to.y, u * u * (3 - 2 * u)));
  });

function drawBeam(sketch: Sketch, view: ManifestView, from: Point, { key, at, evidence }: PlacedPod): void {
  const isStored = view.record.state === 'stored';
  const to = point(at.x, centreOf(at).y);
  const [near, far] = [8, Math.min(20, at.height / 2)];
  const top = Math.min(from.y - near, to.y - far);
  const bottom = Math.max(from.y + near, to.y + far);
  // It passes behind the cards.
  sketch.items.unshift({
    id: `manifest:beam:${key}`,
    parent: FORM_ID,
    rect: rect(from.x, top, to.x - from.x, bottom - top),
    paint: {
      kind: 'band',
      colour: tint(view.colour, isStored ? 0.36 : 0.14),
      left: [from.y - near - top, from.y + near - top],
      right: [to.y - far - top, to.y + far - top],
    },
    target: undefined,
    evidence: allOf(view.record.evidence, evidence),
    cue: spansOf(view).pods[1],
  });
  if (!isStored)
    sketch.wire(`manifest:beam:${key}`, curveBetween(from, to), { colour: view.colour, isDashed: true });
}

function drawNearest(
  sketch: Sketch,
  { t }: ManifestView,
  layout: Layout,
  from: Point,
  { at }: PlacedPod,
): void {
  const { etcd, nodes, size } = layout;
  const look = { colour: TONES.bad, isDashed: true };
  const words = t('manifest-step.nearest')
    .split(' ')
    .map((one) => bold(one, smaller(size, 0.85), ON_AMBER));
  const paint = surface('var(--barrier)', { radius: 8 });
  if (sketch.isNarrow) {
    const x = Math.min(centreOf(at).x, rightOf(sketch.area) - size * 4);
    return sketch.label(
      'manifest:nearest',
      row({ gap: t.locale === 'en' ? 4 : 0, padding: [0, 6], paint }, ...words),
      point(x, nodes.y - 9),
    );
  }
  const [x, y] = [(rightOf(etcd) + nodes.x) / 2, centreOf(at).y];
  const note = column({ padding: [3, 6], align: 'centre', paint }, ...words);
  sketch.wire('manifest:miss', [from, point(x, from.y), point(x, y)], look);
  sketch.wire('manifest:nearest', [point(x, y), point(at.x, y)], { colour: 'var(--barrier)', width: 5 });
  sketch.label('manifest:nearest', note, point(x, y));
  if (Math.abs(y - from.y) > note.height / 2 + size)
    sketch.label('manifest:miss', outcomeMark(false, size), point(x, from.y), ANCHORS.centre);
}

/** One wire to each node that has a related Pod. */
function drawBus(
  sketch: Sketch,
  view: ManifestView,
  layout: Layout,
  from: Point,
  pods: readonly PlacedPod[],
): void {
  const { etcd, nodes, apiserver } = layout;
  const isWatch = view.bond === 'owns' && !sketch.isNarrow;
  const isBeam = view.bond === 'selects' && view.record.state === 'stored';
  const look = isWatch
    ? { colour: 'var(--w-http)', isDotted: true, width: 2.5 }
    : {
        colour: isBeam ? tint(view.colour, 0.45) : view.colour,
        width: isBeam ? 7 : 2,
        isHeadless: true,
        isDashed: view.record.state !== 'stored',
      };
  for (const node of new Set(pods.flatMap((pod) => pod.node || []))) {
    const card = sketch.rectOf(nodeId(node));
    const [{ x, y }, lane] = [centreOf(card), (rightOf(etcd) + nodes.x) / 2 - 4];
    const start = isWatch ? point(rightOf(apiserver), centreOf(apiserver).y) : from;
    const [middle, level] = [centreOf(etcd).x, nodes.y - 9];
    const points = sketch.isNarrow
      ? [point(middle, bottomOf(layout.record)), point(middle, level), point(x, level), point(x, card.y)]
      : [start, point(lane, start.y), point(lane, y), point(card.x, y)];
    const here = pods.filter((pod) => pod.node === node).map((pod) => pod.evidence);
    const link = view.record.state === 'stored' ? allOf(view.record.evidence, ...here) : undefined;
    const evidence = isWatch ? view.deliveryTo(node) : link;
    sketch.wire(`manifest:bond:${node}`, points, { ...look, evidence, span: spansOf(view).pods });
  }
}

export function drawBonds(sketch: Sketch, view: ManifestView, layout: Layout): void {
  const { record, lines } = layout;
  const pods = view.pods.flatMap((pod) => {
    const at = sketch.items.find(({ id }) => id === podId(pod.key))?.rect;
    return at ? { ...pod, at } : [];
  });
  const selector = lines.find(({ field }) => view.fields[field ?? -1]?.look === 'selector');
  const from = point(rightOf(record), selector?.y ?? centreOf(record).y);
  const related = pods.filter(({ isRelated }) => isRelated);
  if (view.bond === 'selects' && !sketch.isNarrow)
    for (const pod of related) drawBeam(sketch, view, from, pod);
  else drawBus(sketch, view, layout, from, related);
  const nearest = pods.find(({ isNearest }) => isNearest);
  if (nearest) drawNearest(sketch, view, layout, from, nearest);
}
