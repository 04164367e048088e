/** Turns a pose into a frame. It runs once for each pose, never for each animation frame. */
import { arrange, placeAt } from '../../../diagram/box.ts';
import type { Frame, Item, Wire } from '../../../diagram/frame.ts';
import { bottomOf, centreOf, inflate, point, rect, rectAround, rightOf } from '../../../diagram/geometry.ts';
import { CHANGE_SHARE } from '../../../diagram/tween.ts';
import { countHits, freePlace, type Path, segmentsOf, simplified } from '../../../diagram/wiring.ts';
import { flatten, type RecordView } from '../pose.ts';
import { apiserverTitle, isGate } from '../shapes/apiserver.ts';
import { INK, LINE, SMALL, tint, TONES, word } from '../shapes/basics.ts';
import { agentBox } from '../shapes/node.ts';
import { INDENT } from '../shapes/record-tree.ts';
import type { Pose } from '../step-pose.ts';
import { recordId } from '../things/record.ts';
import { closeUpFrame } from './close-up-layout.ts';
import type { Canvas } from './cluster-places.ts';
import { MARGIN, placesOf } from './places.ts';
import { Ports } from './ports.ts';
import { drawPassage, drawTrails, sheetsOn } from './trails.ts';

/** The connections that are always there. */
function idleWires(ports: Ports, { nodes }: Pose): readonly Wire[] {
  const apiserver = ports.rectOf('apiserver');
  const { x } = ports.onBus(0);
  const below = (id: string, at: number): Path =>
    ports.down(id, at).map((one, i) => (i === 0 ? point(one.x, bottomOf(apiserver)) : one));
  const toNodes = new Map(nodes.toReversed().map(({ name }) => [JSON.stringify(ports.toNode(name)), name]));
  const paths: readonly (readonly [string, Path])[] = [
    ['bus', [ports.client, point(rightOf(apiserver), ports.busY)]],
    ['etcd', [point(x, bottomOf(ports.rectOf('etcd'))), point(x, apiserver.y)]],
    ['controllers', below('controllers', x)],
    ['scheduler', below('scheduler', rightOf(apiserver))],
    ...[...toNodes.values()].map((name) => [`node:${name}`, ports.toNode(name)] as const),
  ];
  return paths.map(([id, points]) => ({ id: `wire:${id}`, points, colour: LINE, width: 1.5 }));
}

/** Owning is a line, selecting a broad beam, and referring a thin grey line. */
function linkStyleOf({ link, state }: RecordView, colour: string): Pick<Wire, 'colour' | 'width'> {
  if (link === 'selects') return { colour: tint(colour, 0.22), width: 16 };
  if (link === 'refers') return { colour: state === 'missing' ? TONES.bad : LINE, width: 1.5 };
  return { colour: state === 'gone' ? LINE : tint(colour, 0.65), width: 2.5 };
}

/** From each record to what it owns or refers to. A row of sheets has one link. */
function recordLinks(ports: Ports, { records }: Pose): readonly Wire[] {
  return flatten(records).flatMap(({ key, colour, children }) => {
    const parent = ports.items.get(recordId(key));
    const drawn = children.flatMap((child) => {
      const item = ports.items.get(recordId(child.key));
      return item && parent && item.rect.x > parent.rect.x ? [{ child, item, from: parent.rect }] : [];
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
          ...linkStyleOf(child, colour),
          ...(cue !== undefined && { span: [cue, cue + CHANGE_SHARE] as const }),
        };
      });
  });
}

/** The first straight line to a dependent says what such lines mean. */
function ownsLabel(
  { records, ownsLabel: text }: Pose,
  links: readonly Wire[],
  trails: readonly Wire[],
): readonly Item[] {
  const label = word(text, SMALL.label, 'var(--t2)');
  const ids = flatten(records).flatMap(({ key, children: [child, other] }) =>
    child?.link === 'owns' && !other && child.kind !== 'Lease' ? [`link:${key}:${child.key}`] : [],
  );
  const link = links.find(({ id }) => id === ids[0]);
  const [line, bend] = segmentsOf(simplified(link?.points ?? []));
  if (line === undefined || bend !== undefined || line.width < label.width + 4) return [];
  const at = rectAround(point(centreOf(line).x, line.y - 11), label.width, label.height);
  return countHits(
    trails.flatMap(({ points }) => segmentsOf(points)),
    [inflate(at, 3)],
  ) > 0
    ? []
    : arrange({ ...label, ...(link?.span && { cue: link.span[0] }) }, at);
}

function kubelets(ports: Ports, { nodes }: Pose): readonly Item[] {
  return nodes.flatMap(({ name, agent }) => {
    const at = ports.kubeletOf(name);
    const program = agent ?? 'kubelet';
    const target = { kind: 'part', id: `${program}/${name}`, label: `${program} (${name})` } as const;
    const box = agentBox(name, program === 'kubelet' ? 'kubelet' : 'proxy', target, agent && INK);
    return at === undefined ? [] : placeAt(box, at);
  });
}

export function layout(pose: Pose, area: Canvas): Frame {
  if (pose.closeUp) return closeUpFrame(pose, pose.closeUp, area);
  const places = placesOf(pose, area);
  const { root, client, scale } = places;
  const size = { width: Math.max(area.width, root.width), height: Math.max(area.height, root.height) };
  const items = arrange(root, rect(0, 0, size.width, size.height));
  const ports = new Ports(items, places);
  const title = apiserverTitle(pose.apiserver, scale);
  const links = recordLinks(ports, pose);
  const trails = pose.passage
    ? drawPassage(ports, pose.passage)
    : drawTrails(ports, pose.trails, links, title.width);
  const apiserver = ports.rectOf('apiserver');
  const [inset, y] = [title.width / 2 + 8, apiserver.y + title.height / 2 + 4];
  const titleRect = freePlace(
    title,
    point(apiserver.x + inset, y),
    point(rightOf(apiserver) - inset, y),
    trails.wires.flatMap(({ points }) => segmentsOf(points)),
  );
  return {
    size,
    cargo: sheetsOn(trails.wires),
    items: [
      ...(client ? placeAt(client, point(MARGIN + client.width / 2, ports.busY)) : []),
      ...items.filter((item) => !isGate(item)),
    ],
    wires: [...idleWires(ports, pose), ...links, ...trails.wires],
    labels: [
      ...items.filter(isGate),
      ...kubelets(ports, pose),
      ...(pose.passage ? [] : arrange(title, titleRect)),
      ...ownsLabel(pose, links, trails.wires),
      ...trails.labels,
    ],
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
