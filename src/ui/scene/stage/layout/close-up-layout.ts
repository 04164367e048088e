/** The frame of a close-up: its places and lanes, and the things that travel between them. */

import { arrange, carried, placeAt } from '../../../diagram/box.ts';
import { elbowBetween } from '../../../diagram/elbow.ts';
import type { Frame, Item, Way, Wire } from '../../../diagram/frame.ts';
import {
  bottomOf,
  centreOf,
  clamp,
  type Point,
  point,
  type Rect,
  rightOf,
  type Size,
} from '../../../diagram/geometry.ts';
import type { Path } from '../../../diagram/wiring.ts';
import { type CloseUp, type Draft, type RuntimeView, type Stop, STOPS } from '../close-up-pose.ts';
import { isGate } from '../shapes/apiserver.ts';
import { TONES } from '../shapes/basics.ts';
import { partId } from '../shapes/card.ts';
import { CARGO, paperBox, tagBox } from '../shapes/cargo.ts';
import { stopId } from '../shapes/close-up-plane.ts';
import { CALLED_AT, CRI } from '../shapes/open-node.ts';
import type { Pose } from '../step-pose.ts';
import { closeUpMargin, type CloseUpPlaces, closeUpPlaces } from './close-up-places.ts';
import type { Canvas } from './cluster-places.ts';
import { trials, withDecisionMarks } from './decision-marks.ts';
import { idleLanes, Lanes, laneTrails } from './lanes.ts';
import { spanOf } from './timing.ts';

/** Wires pass behind these. */
const isInFront = (item: Item): boolean => isGate(item) || item.id.startsWith('cargo:');

function draftWay(lanes: Lanes, { place, from, to }: Draft): Way {
  const hub = lanes.hubOf();
  const at = (stop: Stop): Point => {
    const box = lanes.find(stop === 'sender' ? place : stopId(stop));
    if (stop === 'etcd') return point(hub.x, bottomOf(lanes.rectOf('etcd')) - 30);
    return box ? centreOf(box) : stop === 'sender' ? (lanes.entry(place)[0] as Point) : hub;
  };
  return { points: STOPS.slice(STOPS.indexOf(from), STOPS.indexOf(to) + 1).map(at), span: spanOf(0, 1) };
}

/** By id, the things that travel to where the frame has them. */
function waysOf(lanes: Lanes, { draft }: CloseUp, [trail]: readonly Wire[]): ReadonlyMap<string, Way> {
  if (draft) return new Map(draft.to === 'sender' ? [] : [[CARGO.draft, draftWay(lanes, draft)]]);
  return new Map(
    trail?.span && trail.isDotted
      ? [[CARGO.copy, { points: [...trail.points, centreOf(lanes.rectOf(CARGO.copy))], span: trail.span }]]
      : [],
  );
}

/** What a trail carries, and what is gone once it has arrived. */
function cargoOf(
  lanes: Lanes,
  { trails, records }: Pose,
  { draft, pod }: CloseUp,
  wires: readonly Wire[],
): readonly Item[] {
  const { scale } = lanes.form;
  if (draft)
    return draft.to === 'etcd' ? carried(paperBox(CARGO.draft, pod, scale), draftWay(lanes, draft)) : [];
  if (lanes.find(CARGO.copy) || trails.length > 2) return [];
  const stamp = records[0]?.fields.find(
    ({ look, name }) => look === 'stamp' && /^(?:nodeName|status|phase)$/.test(name),
  );
  return trails.flatMap(({ kind, colour, verb }, i) =>
    carried(
      kind === 'watch'
        ? { ...paperBox(CARGO.copy, pod, scale), id: 'cargo:delivery' }
        : tagBox(stamp?.value ?? verb, colour, scale.subject),
      { points: (wires[i] as Wire).points, span: spanOf(i, trails.length) },
    ),
  );
}

function upwards(from: Rect, to: Rect): Path {
  const [{ x }, y] = [centreOf(from), from.y - 12];
  const endX = clamp(x, to.x + 24, rightOf(to) - 24);
  return [point(x, from.y), point(x, y), point(endX, y), point(endX, bottomOf(to))];
}

/** The kubelet calls the runtime, which then acts. */
function callWires(
  lanes: Lanes,
  { nodes, pod }: CloseUp,
  { action, hasFailed, calls, containers }: RuntimeView,
): readonly Wire[] {
  const node = nodes.find(({ isSubject }) => isSubject);
  const container = containers.findIndex(({ isSubject }) => isSubject);
  const [kubelet, runtime, subject] = [
    partId(`kubelet/${node?.name}`),
    partId(`${node?.runtime}/${node?.name}`),
    container < 0 ? `pod:${pod.key}` : `container:${container}`,
  ];
  const colour = hasFailed ? TONES.bad : pod.colour;
  const arrow = (from: string, to: string, own: string, start: number, end: number): readonly Wire[] => {
    const [a, b] = [lanes.find(from), lanes.find(to)];
    return a && b
      ? [
          {
            id: `arrow:${calls.at(-1)?.text}:${from}`,
            points: to === subject ? upwards(a, b) : elbowBetween(a, b),
            colour: own,
            ...(from === kubelet &&
              to === runtime && {
                target: { kind: 'group', id: `${from}~${to}`.replaceAll(partId(''), ''), label: '' },
              }),
            width: 4,
            hasArrow: true,
            span: [start, end],
          },
        ]
      : [];
  };
  if (action === 'probe') return arrow(kubelet, subject, TONES[hasFailed ? 'bad' : 'good'], 0.35, CALLED_AT);
  if (action === 'pull')
    return [
      ...arrow(kubelet, runtime, CRI, 0.1, 0.26),
      ...arrow(runtime, 'image', CRI, 0.22, 0.32).map((wire) => ({ ...wire, hasArrow: false, width: 2 })),
      ...arrow('registry', 'image', colour, 0.3, 0.44),
    ];
  return [
    ...arrow(kubelet, runtime, CRI, 0.3, 0.46),
    ...arrow('image', runtime, colour, 0.44, 0.58),
    ...arrow(runtime, subject, colour, 0.56, CALLED_AT),
  ];
}

function placedItems({ root, form, client, registry }: CloseUpPlaces, size: Size): readonly Item[] {
  const items = arrange(root, { x: 0, y: 0, ...size });
  const lanes = new Lanes(items, form);
  const [vertical, horizontal] = closeUpMargin(form);
  const image = centreOf(lanes.rectOf('image'));
  return [
    ...(client ? placeAt(client, point(horizontal + client.width / 2, lanes.busY)) : []),
    ...items,
    ...(registry
      ? placeAt(
          registry,
          form.isStacked
            ? point(image.x, size.height - vertical - registry.height / 2)
            : point(size.width - horizontal - registry.width / 2, image.y),
        )
      : []),
  ];
}

export function closeUpFrame(pose: Pose, closeUp: CloseUp, area: Canvas): Frame {
  const { decision, runtime } = closeUp;
  const places = closeUpPlaces(pose, closeUp, area);
  const size = {
    width: Math.max(area.width, places.root.width),
    height: Math.max(area.height, places.root.height),
  };
  const items = placedItems(places, size);
  const lanes = new Lanes(items, places.form);
  const trails = laneTrails(lanes, pose, closeUp, size);
  const ways = waysOf(lanes, closeUp, trails.wires);
  return {
    size,
    items: (decision ? withDecisionMarks(lanes, decision) : items).filter((item) => !isInFront(item)),
    wires: [
      ...(pose.trails.length > 2 ? [] : idleLanes(lanes, closeUp)),
      ...trails.wires,
      ...(runtime ? callWires(lanes, closeUp, runtime) : []),
    ],
    labels: [
      ...items.filter(isGate),
      ...trails.labels,
      ...items
        .filter((item) => isInFront(item) && !isGate(item))
        .map((item) => ({ ...item, way: ways.get(item.id) ?? ways.get(item.parent) })),
    ],
    cargo: decision ? trials(lanes, decision, closeUp.pod) : cargoOf(lanes, pose, closeUp, trails.wires),
  };
}
