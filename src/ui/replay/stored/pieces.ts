/** What both pictures are made of: the gates, the components and the way of the request. */
import { counted } from '../../../protocol/evidence.ts';
import { APISERVER } from '../../cluster-model/components/topology.ts';
import { arrange, type Box, column, firstFitting, row } from '../../diagram/box.ts';
import {
  bottomOf,
  centreOf,
  clamp,
  inflate,
  lerpPoint,
  point,
  rightOf,
  type Size,
} from '../../diagram/geometry.ts';
import {
  bold,
  centred,
  FLOOR,
  GROUND,
  icon,
  INK,
  paragraph,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import { gateBox, GATES } from '../../shapes/control-plane/apiserver.ts';
import { FORM_ID, type Sketch } from '../../shapes/sketch.ts';
import { panelPaint } from '../../shapes/things/panel.ts';
import type { Command } from '../command/command.ts';
import { foldedNodeBoxes } from '../../shapes/nodes/folded-node.ts';
import { foldedNodeView } from '../../story/poses/nodes.ts';
import type { Label } from '../no-change/request.ts';
import { citeNodes, foldedBox, isDown, nodeNamesOf } from '../parts/places.ts';
import type { Card } from './cards.ts';
import { LINKS_CUE, SUBJECT_ID } from './chain.ts';
import type { Scene } from './links.ts';
import type { Reader } from './meaning.ts';

const NODES_WIDTH = 88;

export interface View extends Scene {
  readonly command: Command;
  readonly request: Label;
  /** The last one, unless it is still to come. */
  readonly response: Label | undefined;
  readonly cards: readonly Card[];
  /** What did not happen. */
  readonly absence: string;
}

/** The verdict bar at a width. */
export type VerdictBar = (width: number, sketch: Sketch) => Box;

const ROOMY_FROM = 1000;
export const FLOOR_PADDING = 6;
const COMPONENTS = [
  ['controllers', 'kube-controller-manager'],
  ['scheduler', 'kube-scheduler'],
] as const;

export const isRoomy = ({ area, isNarrow }: Sketch): boolean => area.width >= ROOMY_FROM && !isNarrow;

/** Only their places: the gates are painted above the trail. */
export function gatesBox({ t }: View, { label }: Scale, isNamed: boolean): Box {
  const place = (id: (typeof GATES)[number]) => {
    const { width, height } = gateBox(id, 'good', label);
    const name = isNamed && bold(t(`scene.gate.${id}`), label, 'var(--t2)');
    return centred({ gap: 2 }, row({ id: `place:${id}`, width, height }), name);
  };
  return row({ gap: isNamed ? label : 4 }, ...GATES.map(place));
}

export function drawGates(sketch: Sketch): void {
  for (const id of GATES)
    sketch.label(
      `passed:${id}`,
      gateBox(id, 'good', sketch.scale.label),
      centreOf(sketch.rectOf(`place:${id}`)),
    );
}

export function readerBox(
  { place, symbol, name, does, isMissing, evidence }: Reader,
  { subject, label, padding }: Scale,
  width: number,
): Box {
  const size = (subject + label) / 2;
  const missing = surface(GROUND, { stroke: TONES.warning, strokeWidth: 2, isDashed: true, radius: 13 });
  const own = place === 'apiserver' ? surface(tint(QUIET, 0.1), { radius: 10 }) : panelPaint({});
  return column(
    {
      id: place === 'apiserver' || place === 'node' ? 'reader' : place,
      width,
      gap: 2,
      justify: 'centre',
      padding: [padding / 2, padding],
      paint: isMissing ? missing : own,
    },
    row({ gap: 6 }, icon(symbol, size, INK), bold(name, size)),
    { ...paragraph(does, label, width - 2 * padding, INK), cue: LINKS_CUE, evidence },
  );
}

export function componentsBox({ cluster }: View, sketch: Sketch, width: number, reader?: Reader): Box {
  const isOpen = COMPONENTS.some(([id]) => id === reader?.place);
  const isNamed = isRoomy(sketch) || (!isOpen && width > 370);
  return row(
    { gap: 6, align: 'stretch' },
    ...COMPONENTS.map(([id, name]) =>
      reader?.place === id
        ? { ...readerBox(reader, sketch.scale, width - (isNamed ? 226 : 44)), grow: 1 }
        : foldedBox(id, isNamed ? name : '', { id, grow: Number(!isOpen), isBroken: isDown(cluster, name) }),
    ),
  );
}

export function nodesBox({ cluster, t }: View, height: number): Box {
  const names = nodeNamesOf(cluster);
  const columnOf = (max: number) => {
    const nodes = names.slice(0, max).map((name) => foldedNodeView(cluster, name, () => false, t));
    const hidden = citeNodes(cluster, names.slice(max));
    const rest =
      hidden.length > 0 &&
      centred(
        { evidence: counted(hidden) },
        word(t('replay.moreNodes', { n: hidden.length }), 13, 'var(--t2)'),
      );
    const room = { width: NODES_WIDTH, height: height - (rest ? rest.height + 6 : 0) };
    return column({ gap: 6, justify: 'centre' }, ...foldedNodeBoxes(nodes, room), rest);
  };
  return firstFitting(names.length > 3 ? [4, 3, 2] : [3], { height }, columnOf);
}

export const etcdRoomOf = ({ subject, padding, gap }: Scale, { width, height }: Size): Size => ({
  width: width - 2 * padding,
  height: height - subject * 1.25 - 1.6 * padding - gap,
});

/** The control plane's floor, if etcd is wider than the components in `lower`. */
export function drawFloors(sketch: Sketch): void {
  const [etcd, lower] = [sketch.rectOf('etcd'), sketch.rectOf('lower')];
  const y = bottomOf(etcd) - 20;
  for (const [id, at] of [
    ['plane', etcd],
    ['plane:lower', { ...lower, y, height: bottomOf(lower) - y }],
  ] as const) {
    const items = arrange(row({ id, paint: FLOOR }), inflate(at, FLOOR_PADDING));
    sketch.items.unshift(...items.map((item) => ({ ...item, parent: FORM_ID })));
  }
}

export const gap = (height: number): Box => row({ height });

/** The request leaves the client and passes the gates. `turn` is where it turns toward etcd. */
export function wayOf(sketch: Sketch) {
  const [client, server, gate] = [
    sketch.rectOf('client'),
    sketch.rectOf('apiserver'),
    centreOf(sketch.rectOf('place:admission')),
  ];
  const { x } = centreOf(sketch.rectOf('place:authentication'));
  const lane = sketch.rectOf('turn');
  const turn = point(clamp(centreOf(sketch.rectOf(SUBJECT_ID)).x, lane.x + 13, rightOf(lane) - 13), gate.y);
  if (!sketch.isNarrow) {
    const start = point(rightOf(client), gate.y);
    return { points: [start, turn], at: lerpPoint(start, point(server.x, gate.y), 0.47), turn };
  }
  const start = point(x - 24, bottomOf(client));
  return {
    points: [start, point(start.x, gate.y), turn],
    at: lerpPoint(start, point(start.x, server.y), 0.5),
    turn,
  };
}

export const TURN = row({ id: 'turn', width: 26 });

/** Stacked, kube-apiserver is one line. */
export const narrowServerBox = (view: View, { scale }: Sketch): Box =>
  column(
    { id: 'apiserver', padding: 6, gap: 4, paint: panelPaint({}) },
    row(
      { gap: 6 },
      icon('apiserver', scale.label, INK),
      bold(APISERVER, scale.label),
      row({ width: 20 }),
      gatesBox(view, scale, false),
      TURN,
    ),
  );
