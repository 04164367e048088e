/** Turns the whole cluster's pose into a frame, with the cards where the user has put them. */

import { arrange, row } from '../../../diagram/box.ts';
import { type CardOffsets, offsetBy } from '../../../diagram/card-offsets.ts';
import type { Frame, Item } from '../../../diagram/frame.ts';
import { bottomOf, type Point, rect, rectAround } from '../../../diagram/geometry.ts';
import type { Topology } from '../../../cluster-model/components/topology.ts';
import type { ClusterPose } from '../../../shapes/poses/cluster-pose.ts';
import { isGate } from '../../../shapes/control-plane/apiserver.ts';
import { icon, INK, paragraph, surface, tint, TONES } from '../../../shapes/basics.ts';
import { partId } from '../../../shapes/card.ts';
import { agentBox } from '../../../shapes/nodes/node.ts';
import { nodeId } from '../../../shapes/things/node.ts';
import { stripHeightOf, stripItems } from '../../../shapes/strip-items.ts';
import type { TimeStrip } from '../../../cluster-model/history/strip.ts';
import { type Canvas, MARGIN } from '../../canvas-size.ts';
import { placeCluster, type Placed } from './cluster-places.ts';
import { clusterWires, portItems } from './cluster-wires.ts';
import { type PlacedForm, placeForm } from './form-places.ts';
import { withPremises } from './premise-marks.ts';
import { Routes } from './routes.ts';

export interface ClusterFrame {
  readonly frame: Frame;
  readonly routes: Routes;
}

/** The menu that opens the strip reaches down beside it. */
const MENU_WIDTH = 212;

/** Undefined if the cards would no longer fit above the strip. */
function placeWithStrip(pose: ClusterPose, strip: TimeStrip, canvas: Canvas): Placed | undefined {
  const { zoom = 1 } = canvas;
  const height = stripHeightOf(strip, canvas.width);
  const above = { ...canvas, height: canvas.height - (height + MARGIN) / zoom };
  const placed = placeCluster(pose, above);
  const { size, items } = placed;
  if (size.width > above.width * zoom + 0.5 || size.height > above.height * zoom + 0.5) return undefined;
  const area = rect(
    2 * MARGIN,
    size.height,
    size.width - 4 * MARGIN - (pose.hasSlots ? MENU_WIDTH : 0),
    height,
  );
  return {
    ...placed,
    size: { ...size, height: bottomOf(area) + MARGIN },
    items: [...items, ...stripItems(strip, area)],
  };
}

function placeWithNotice(pose: ClusterPose, notice: string, canvas: Canvas): Placed {
  const colour = TONES.warning;
  const box = row(
    { id: 'notice', gap: 8, padding: [5, 10], paint: surface(tint(colour), { stroke: colour }) },
    icon('warning', 18, colour),
    paragraph(notice, 15, canvas.width - 8 * MARGIN - 46, INK),
  );
  const placed = placeCluster(pose, { ...canvas, height: canvas.height - box.height - MARGIN });
  const { size, items } = placed;
  const at = rect((size.width - box.width) / 2, size.height, box.width, box.height);
  return {
    ...placed,
    size: { ...size, height: bottomOf(at) + MARGIN },
    items: [...items, ...arrange(box, at)],
  };
}

export function placesFor(pose: ClusterPose, canvas: Canvas): Placed | PlacedForm {
  if (pose.form) return placeForm(pose, pose.form, canvas);
  if (pose.notice) return placeWithNotice(pose, pose.notice, canvas);
  return (pose.strip && placeWithStrip(pose, pose.strip, canvas)) ?? placeCluster(pose, canvas);
}

function moved(items: readonly Item[], offsets: CardOffsets): readonly Item[] {
  const inherited = new Map<string, Point | undefined>();
  return items.map((item) => {
    const offset = offsets.get(item.target?.card ?? '') ?? inherited.get(item.parent);
    inherited.set(item.id, offset);
    return offset ? { ...item, rect: offsetBy(item.rect, offset) } : item;
  });
}

/** A kubelet that has no chip in its node is a port on the node's edge. */
function kubelets(routes: Routes, { nodes }: ClusterPose): readonly Item[] {
  return nodes.flatMap(({ name, programs: [kubelet] }) => {
    if (kubelet === undefined || !routes.find(`tray:${name}`) || routes.find(partId(kubelet.part))) return [];
    const box = agentBox(
      name,
      'kubelet',
      { kind: 'part', id: kubelet.part, label: kubelet.label },
      kubelet.note ? TONES.bad : undefined,
    );
    return arrange(box, rectAround(routes.kubeletPortOf(routes.rectOf(nodeId(name))), box.width, box.height));
  });
}

export function clusterFrameOf(
  pose: ClusterPose,
  placed: Placed | PlacedForm,
  topology: Topology,
  offsets: CardOffsets = new Map(),
): ClusterFrame {
  if ('wires' in placed)
    return { routes: new Routes(placed, topology, new Map()), frame: withPremises(placed, pose.premises) };
  const items = offsets.size === 0 ? placed.items : moved(placed.items, offsets);
  const routes = new Routes({ ...placed, items }, topology, offsets);
  const wires = clusterWires(routes, pose, items);
  return {
    routes,
    frame: withPremises(
      {
        size: placed.size,
        items: items.filter((item) => !isGate(item)),
        wires,
        labels: [...items.filter(isGate), ...kubelets(routes, pose), ...portItems(routes)],
      },
      pose.premises,
    ),
  };
}
