/** The control plane as bands, from etcd down to its clients. The subject's band opens into its replicas. */
import { type Box, type Child, column, firstFitting, row } from '../../diagram/box.ts';
import { bottomOf, boundsOf, centreOf, point, rect, rightOf } from '../../diagram/geometry.ts';
import { FLOOR } from '../../forms/parts/panels.ts';
import { code, inkOf, noteBox, surface, tint, TONES } from '../../shapes/basics.ts';
import { partId } from '../../shapes/card.ts';
import { ANCHORS, type Drawing, type Sketch } from '../../shapes/sketch.ts';
import { clusterAt } from '../parts/places.ts';
import { Health } from './health.ts';
import { verdictBox } from './picture.ts';
import { BALANCER, balancerBand, kubectlCard, lowBand, NODES, nodesCard, wideBand } from './plane-bands.ts';
import { drawOutage } from './plane-outcome.ts';
import { planeStrip } from './plane-strip.ts';
import { type Plane, troubleOf } from './plane-states.ts';
import { ELECTED, type PlaneView, type Tier, TIERS } from './plane-view.ts';
import { drawPlaneWires } from './plane-wires.ts';
import { machineOf, nodeOf, partsWith, roleOf } from './roles.ts';
import type { Scene } from './view.ts';

const COMPACT_BELOW = 1000;
const ZOOMS = [1.3, 1.15, 1];

/** kubectl, the controller manager, the scheduler and the nodes. Those without a part in the step make room. */
function clientsBox(plane: Plane): Box {
  const { trace, open, flows = [], isCompact, sketch } = plane;
  const stops = flows.flatMap((flow) => flow.stops);
  const opened = ELECTED.filter((tier) => open.includes(tier));
  const isWide = opened.some((tier) => partsWith(trace, tier).length > 1);
  const isFull = isCompact || (isWide && opened.length > 1);
  const node = stops.map((stop) => (stop.startsWith('record:') ? '' : nodeOf(stop))).find(Boolean);
  const kubectl = (!isFull || stops.includes('kubectl')) && kubectlCard(plane);
  const nodes = (!isFull || node !== undefined) && nodesCard(plane, node);
  const tiers = (isCompact && isWide ? opened.slice(0, 1) : ELECTED).filter(
    (tier) => partsWith(trace, tier).length > 0,
  );
  const gap = isCompact ? 4 : sketch.scale.subject * 0.7;
  const folded = [kubectl, nodes, ...tiers.map((tier) => !open.includes(tier) && lowBand(plane, tier, 0))];
  const taken = folded.reduce((sum, box) => sum + (box ? box.width + gap : 0), 0);
  const width = (sketch.area.width - taken) / Math.max(1, isCompact ? 1 : opened.length) - gap;
  return row(
    { gap, align: 'stretch', grow: opened.length > 0 ? 1 : 0 },
    kubectl,
    ...tiers.map((tier) => lowBand(plane, tier, width)),
    nodes,
  );
}

function stackBox(plane: Plane): Box {
  const { flows = [], hasBalancer, verdict, sketch } = plane;
  const { area, scale } = sketch;
  const rise = row({ height: scale.label + (flows.length > 0 ? 28 : verdict ? 8 : 16), grow: 1 });
  const hasTwoWays = plane.former !== undefined && !hasBalancer;
  return column(
    { grow: 1 },
    wideBand(plane, 'etcd', area.width),
    hasTwoWays ? { ...rise, height: rise.height + 28 } : rise,
    wideBand(plane, 'apiserver', area.width),
    ...(hasBalancer ? [rise, balancerBand(plane)] : []),
    rise,
    clientsBox(plane),
  );
}

function gridBox(plane: Plane): Box {
  const { hasBalancer, sketch } = plane;
  const [nodes, gap] = [nodesCard(plane, undefined), sketch.scale.subject * 1.2];
  const bands: Child[] = TIERS.map((tier) =>
    wideBand(plane, tier, sketch.area.width - nodes.width - gap - 1),
  );
  return row(
    { grow: 1, gap, align: 'stretch' },
    column(
      { grow: 1, gap: 7 },
      row({ id: 'machines', height: sketch.scale.subject * 1.5 }),
      ...bands.toSpliced(2, 0, hasBalancer && balancerBand(plane)),
      row({}),
    ),
    column({ justify: 'centre' }, nodes),
  );
}

/** Names each column, and outlines a machine that has a fault. */
function drawMachines(plane: Plane): void {
  const { trace, us, action, sketch } = plane;
  const head = sketch.rectOf('machines');
  for (const server of partsWith(trace, 'apiserver')) {
    const machine = machineOf(trace, us, server);
    const parts = TIERS.flatMap((tier) => partsWith(trace, tier)).filter(
      (part) => machineOf(trace, us, part) === machine,
    );
    const cells = boundsOf(parts.map((part) => sketch.rectOf(partId(part))));
    const note =
      action.params['part'] === machine || parts.every((part) => troubleOf(plane, part))
        ? troubleOf(plane, parts[0] ?? '')
        : undefined;
    const colour = TONES[note?.tone ?? 'plain'];
    const title = row(
      { gap: 8 },
      code(machine, sketch.scale.subject, inkOf(colour)),
      note && noteBox(note, sketch.scale.label),
    );
    sketch.place(`machine:${machine}`, title, point(centreOf(cells).x, centreOf(head).y + 2), ANCHORS.centre);
    const paint = note ? surface(tint(colour, 0.08), { stroke: colour, strokeWidth: 3, radius: 16 }) : FLOOR;
    sketch.paint(
      `floor:${machine}`,
      paint,
      rect(cells.x - 9, head.y, cells.width + 18, bottomOf(cells) + 7 - head.y),
    );
  }
  sketch.items.sort((a, b) => Number(b.id.startsWith('floor:')) - Number(a.id.startsWith('floor:')));
  const [entrance, nodes] = [sketch.rectOf(plane.hasBalancer ? BALANCER : 'apiserver'), sketch.rectOf(NODES)];
  const { y } = centreOf(entrance);
  sketch.wire('wire:nodes', [point(rightOf(entrance), y), point(nodes.x, y)]);
}

function planeOf(scene: Scene, view: PlaneView, sketch: Sketch): Plane {
  const { trace, us } = scene;
  const isCompact = sketch.area.width < COMPACT_BELOW;
  const isReplicated = (tier: Tier) => partsWith(trace, tier).length > 1;
  const isGrid =
    !isCompact &&
    !view.isOutage &&
    !view.flows?.length &&
    ELECTED.every((tier) => view.open.includes(tier) && isReplicated(tier));
  const context = {
    ...scene,
    sketch,
    isFolded: false,
    cluster: clusterAt(trace, us),
    health: new Health(trace, us),
  };
  // A kube-apiserver without replicas opens only if it is the subject itself.
  const isTelling = (tier: Tier) =>
    tier !== 'apiserver' ||
    isReplicated(tier) ||
    (scene.parts.some((part) => roleOf(part) === tier) && !scene.link);
  const open = isGrid ? TIERS : view.open.filter(isTelling);
  const isEntered = open.includes('apiserver') && (isGrid || !open.includes('etcd'));
  return {
    ...context,
    ...view,
    open,
    flows: (view.flows ?? []).filter(({ isSecond }) => !(isSecond && isCompact)),
    records: view.records?.slice(0, isCompact ? 2 : undefined) ?? [],
    isCompact,
    isGrid,
    hasBalancer: isEntered && partsWith(trace, 'balancer').length > 0,
    size: sketch.scale.subject,
  };
}

export function planeDrawing(scene: Scene, view: PlaneView): Drawing {
  return (sketch) => {
    const plane = planeOf(scene, view, sketch);
    if (plane.isOutage) return drawOutage(plane);
    const [verdict, strip] = [verdictBox(plane), planeStrip(plane)];
    const wholeOf = (zoom: number) =>
      column(
        { gap: 10 },
        verdict,
        (plane.isGrid ? gridBox : stackBox)({ ...plane, size: Math.round(plane.size * (zoom || 1)) }),
        zoom > 0 && strip,
      );
    // A small canvas gives up the strip.
    sketch.fill(firstFitting(plane.isCompact ? [1, 0] : ZOOMS, sketch.area, wholeOf));
    if (plane.isGrid) drawMachines(plane);
    else drawPlaneWires(plane);
  };
}
