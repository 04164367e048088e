/** Turns a pose into a frame. It runs once for each pose, never for each animation frame. */
import { allOf } from '../../../protocol/evidence.ts';
import { arrange, placeAt } from '../../diagram/box.ts';
import { type Frame, type Item, mix, type Wire } from '../../diagram/frame.ts';
import {
  bottomOf,
  centreOf,
  clamp,
  inflate,
  type Point,
  point,
  rectAround,
  rightOf,
  type Size,
} from '../../diagram/geometry.ts';
import { CHANGE_SHARE } from '../../diagram/tween.ts';
import { countHits, freePlace, type Path, segmentsOf, simplified } from '../../diagram/wiring.ts';
import { TERMINAL_SLOT, terminalBox } from '../../shapes/control-plane/client-terminal.ts';
import { podsId } from '../../shapes/nodes/acting-node.ts';
import { flatten, type RecordView } from '../../shapes/poses/pose.ts';
import { apiserverTitle, isGate } from '../../shapes/control-plane/apiserver.ts';
import { INK, LINE, SMALL, tint, TONES, word } from '../../shapes/basics.ts';
import { agentBox, agentId } from '../../shapes/nodes/node.ts';
import { UNLINKED } from '../../shapes/records/record-board.ts';
import { INDENT } from '../../shapes/records/record-tree.ts';
import type { Pose } from '../../shapes/poses/step-pose.ts';
import { nodeId } from '../../shapes/things/node.ts';
import { recordId } from '../../shapes/things/record.ts';
import type { Canvas } from '../canvas-size.ts';
import { withDecisionMarks } from './decision-marks.ts';
import { besideDotted } from './idle-pieces.ts';
import { type Places, placesOf } from './places.ts';
import { Ports } from './ports.ts';
import { actionWires, callWires } from './runtime-calls.ts';
import { cargoOf, withWays } from './trail-cargo.ts';
import { drawTrails } from './trails.ts';

/** The connections that are always there. In a close-up, each ends in a port, so that none seems to pass through. */
function idleWires(ports: Ports): readonly Wire[] {
  const { apiserver, busY, style } = ports;
  const { pose, closeUp } = style;
  if (!ports.find('apiserver') || (closeUp && pose.trails.length > 2)) return [];
  const isFolded = (closeUp?.decision ?? closeUp?.runtime) !== undefined;
  const exit = point(rightOf(apiserver), busY);
  const [hub, end] = closeUp ? [ports.laneOf(), ports.laneOf()] : [ports.onBus(0), exit];
  const entry = ports.entry('client');
  // Beside the Evidence panel, there is no terminal at the left edge.
  const start = style.panel && !ports.find('client') ? point(apiserver.x, busY) : entry[0];
  const below = (id: string, x: number): Path => {
    const path = ports.down(id, x).map((one, i) => (i === 0 ? point(one.x, bottomOf(apiserver)) : one));
    // With another number of points, it is redrawn when a close-up opens, and does not glide away from its port.
    return ports.find(id) ? (closeUp ? simplified(path) : path) : [];
  };
  const nodes = (closeUp ?? pose).nodes.filter(({ isSubject }) => isSubject || !isFolded);
  const toNodes = new Map(
    nodes.toReversed().map(({ name }) => [JSON.stringify(ports.toNode(name, exit)), name]),
  );
  const paths: readonly (readonly [string, Path])[] = [
    ['bus', isFolded ? [] : [...(closeUp ? entry : [start]), end]],
    ['etcd', [ports.etcdAbove(hub), point(hub.x, apiserver.y)]],
    ['controllers', below('controllers', 0)],
    ['scheduler', below('scheduler', end.x)],
    ...[...toNodes.values()].map((name) => [`node:${name}`, ports.toNode(name, exit)] as const),
  ];
  return paths
    .filter(([, points]) => points.length > 0)
    .map(([id, points]) => ({
      id: `wire:${id}`,
      points,
      colour: closeUp && !isFolded ? mix(LINE, 'var(--line3)', 0.6) : LINE,
      width: 1.5,
      ...(closeUp && { junction: points.at(id === 'bus' || id === 'etcd' ? -1 : 0) as Point }),
    }));
}

/** Owning is a line, selecting a broad beam, and referring a thin grey line or, to a subject, an arrow. */
function linkStyleOf(
  { link, state, role }: RecordView,
  colour: string,
): Pick<Wire, 'colour' | 'width' | 'isHeadless'> {
  if (link === 'selects') return { colour: tint(colour, 0.22), width: 16 };
  if (link === 'refers' && role === 'subject') return { colour: TONES.plain, width: 2, isHeadless: false };
  if (link === 'refers') return { colour: state === 'missing' ? TONES.bad : LINE, width: 1.5 };
  return { colour: state === 'gone' ? LINE : tint(colour, 0.65), width: 2.5 };
}

/** From each record to what it owns or refers to. A row of sheets has one link. */
function recordLinks(ports: Ports, { records }: Pose): readonly Wire[] {
  if (ports.find(UNLINKED)) return [];
  return flatten(records).flatMap(({ key, colour, children, evidence }) => {
    const parent = ports.items.get(recordId(key));
    const drawn = children.flatMap((child) => {
      const item = ports.items.get(recordId(child.key));
      if (!item || !parent || item.rect.x <= parent.rect.x) return [];
      // A link to a record that is folded above its parent would cross the parent's card.
      const isReachable = item.rect.x > rightOf(parent.rect) || item.rect.y >= bottomOf(parent.rect);
      return isReachable ? [{ child, item, from: parent.rect }] : [];
    });
    const left = Math.min(...drawn.map(({ item }) => item.rect.x));
    return drawn
      .filter(({ child, item }) => child.link !== 'none' && item.rect.x === left)
      .map(({ child, item, from }): Wire => {
        const isBeside = left > rightOf(from);
        const start = isBeside
          ? point(rightOf(from), centreOf(from).y)
          : point(from.x + INDENT / 2, bottomOf(from));
        const [x, { y }] = [isBeside ? (start.x + left) / 2 : start.x, centreOf(item.rect)];
        const cue = item.cue ?? parent?.cue;
        return {
          id: `link:${key}:${child.key}`,
          points: [start, point(x, start.y), point(x, y), point(left, y)],
          evidence: allOf(evidence, child.evidence),
          isHeadless: true,
          ...linkStyleOf(child, colour),
          ...(cue !== undefined && { span: [cue, cue + CHANGE_SHARE] as const }),
        };
      });
  });
}

/** A grant and a namespace's contents are drawn against the direction of their references. */
function isLabelled({ kind, role, children: [child, other] }: RecordView): boolean {
  if (child?.link === 'owns') return !other && (child.kind !== 'Lease' || child.role === 'subject');
  return role === 'subject' && child?.role === 'subject' && !/^(?:ServiceAccount|Namespace)$/.test(kind);
}

/** The first link of each sort says what such links mean. */
function linkLabels(
  { records, linkLabels: texts }: Pose,
  links: readonly Wire[],
  trails: readonly Wire[],
): readonly Item[] {
  const parents = flatten(records).filter(isLabelled);
  return Object.entries(texts).flatMap(([sort, text]) => {
    const parent = parents.find(({ children }) => children[0]?.link === sort);
    const link = links.find(({ id }) => id === `link:${parent?.key}:${parent?.children[0]?.key}`);
    const [start, end, label] = [link?.points[0], link?.points.at(-1), word(text, SMALL.label, 'var(--t2)')];
    if (!link || !start || !end || end.y > start.y + 1 || end.x - start.x < label.width + 4) return [];
    // Above the link, or else below its fork.
    const places = [
      point((start.x + end.x) / 2, end.y - (sort === 'selects' ? 17 : 11)),
      ...(end.y < start.y - 1 ? [point((start.x + end.x) / 2, 2 * start.y - end.y + 13)] : []),
    ];
    const segments = [...trails, ...links].flatMap(({ points }) => segmentsOf(points));
    const at = places
      .map((centre) => rectAround(centre, label.width, label.height))
      .find((rect) => countHits(segments, [inflate(rect, 1)]) === 0);
    return at ? arrange({ ...label, ...(link.span && { cue: link.span[0] }) }, at) : [];
  });
}

/** Only a node's card has room for one on its edge. A node with a track or an acting kubelet has it inside. */
function kubelets(ports: Ports): readonly Item[] {
  const { pose, closeUp, isRoomy } = ports.style;
  return (isRoomy && !closeUp ? pose.nodes : []).flatMap(({ name, agent }) => {
    const node = ports.rectOf(nodeId(name));
    const inset = Math.min(24, node.height / 2);
    const program = agent ?? 'kubelet';
    const target = { kind: 'part', id: `${program}/${name}`, label: `${program} (${name})` } as const;
    const box = agentBox(name, program === 'kubelet' ? 'kubelet' : 'proxy', target, agent && INK);
    return node.height < 28 || ports.find(podsId(name))
      ? []
      : placeAt(box, point(node.x, clamp(ports.busY, node.y + inset, bottomOf(node) - inset)));
  });
}

/** As a bar, kube-apiserver has its title wherever the trails leave room. */
function barTitle(ports: Ports, trails: readonly Wire[]): readonly Item[] {
  if (!ports.find('gates')) return [];
  const { apiserver, style } = ports;
  const title = apiserverTitle(style.pose.apiserver, style.scale);
  const [inset, y] = [title.width / 2 + 8, apiserver.y + title.height / 2 + 4];
  const segments = trails.flatMap(({ points }) => segmentsOf(points));
  return arrange(
    title,
    freePlace(title, point(apiserver.x + inset, y), point(rightOf(apiserver) - inset, y), segments),
  );
}

function placedItems(
  { root, style, margin: [vertical, horizontal], client, registry }: Places,
  size: Size,
): readonly Item[] {
  const items = arrange(root, { x: 0, y: 0, ...size });
  const ports = new Ports(items, style);
  const image = centreOf(ports.rectOf('image'));
  const slot = ports.find(TERMINAL_SLOT);
  const small = client ? placeAt(client, point(horizontal + client.width / 2, ports.busY)) : [];
  return [
    ...(slot
      ? arrange(terminalBox(style, slot.width), { ...slot, x: horizontal, width: rightOf(slot) - horizontal })
      : small),
    ...items,
    ...(registry
      ? placeAt(
          registry,
          style.isStacked
            ? point(image.x, size.height - vertical - registry.height / 2)
            : point(size.width - horizontal - registry.width / 2, image.y),
        )
      : []),
    ...kubelets(ports),
  ];
}

const isCargo = ({ id }: Item): boolean => id.startsWith('cargo:');
const isStation = (item: Item): boolean => isGate(item) || item.id.startsWith(agentId(''));

export function layout(pose: Pose, area: Canvas): Frame {
  const { closeUp } = pose;
  const places = placesOf(pose, area);
  const { root, style } = places;
  const size = { width: Math.max(area.width, root.width), height: Math.max(area.height, root.height) };
  const items = placedItems(places, size);
  const ports = new Ports(items, style);
  const links = recordLinks(ports, pose);
  const trails = drawTrails(ports, links, size);
  return {
    size,
    // Wires pass behind the stations and the cargo, so these are painted with the labels.
    items: (closeUp?.decision ? withDecisionMarks(ports, closeUp.decision) : items).filter(
      (item) => !isStation(item) && !isCargo(item),
    ),
    wires: [
      ...(style.panel ? besideDotted(idleWires(ports), trails.wires) : idleWires(ports)),
      ...links,
      ...trails.wires,
      ...actionWires(ports),
      ...(closeUp?.runtime ? callWires(ports, closeUp, closeUp.runtime) : []),
    ],
    labels: [
      ...items.filter(isStation),
      ...barTitle(ports, trails.wires),
      ...linkLabels(pose, links, trails.wires),
      ...trails.labels,
      ...withWays(ports, items.filter(isCargo), trails.wires),
    ],
    cargo: cargoOf(ports, trails.wires),
  };
}

/** The end of one step is the start of the next, so each pose is laid out only once. */
const frames = new WeakMap<Pose, { readonly size: string; readonly frame: Frame }>();

export function replayFrameOf(pose: Pose, canvas: Canvas): Frame {
  const [known, size] = [frames.get(pose), JSON.stringify(canvas)];
  if (known?.size === size) return known.frame;
  const frame = layout(pose, canvas);
  frames.set(pose, { size, frame });
  return frame;
}
