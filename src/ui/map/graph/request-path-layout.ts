/** Layout and routes for the request path: clients, Service and nodes. */
import type { PartId } from '../../../protocol/ids.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { GraphNode } from './graph-node.ts';
import type { Graph } from './model.ts';
import type { Point } from './path.ts';
import type { Rect } from './rect.ts';
import {
  CLIENTS_CARD_ID,
  type RequestPathForm,
  requestPathEdgeId,
  SERVICE_CARD_ID,
} from './request-path-graph.ts';
import { STORY_SIZES } from './sizes.ts';

const APISERVER = 'kube-apiserver';

/** The numbers of a road, in px. */
interface RequestPathSizes {
  readonly kubectl: Rect;
  readonly controlPlane: Rect;
  readonly clients: Rect;
  readonly service: Rect;
  readonly machines: Pick<Rect, 'x' | 'width' | 'height'> & { readonly heightInAll: number };
}

/** Inside the folded control plane: three rows of chips. */
const CHIP = { height: 28, gap: 5, pad: 10, top: 24 } as const;
const SMALL_CHIP = { height: 24, gap: 4, pad: 8, top: 22 } as const;

const SIZES: Readonly<Record<RequestPathForm, RequestPathSizes>> = {
  road: {
    // Left of kubectl are the buttons of the camera.
    kubectl: { x: 60, y: 57, width: 90, height: 28 },
    controlPlane: { x: 236, y: 0, width: 340, height: 126 },
    clients: { x: 0, y: 144, width: 212, height: 236 },
    service: { x: 304, y: 144, width: 272, height: 236 },
    machines: { x: 688, width: 304, height: 130, heightInAll: 424 },
  },
  // The nodes stand where a Story always has them.
  'story-road': {
    kubectl: { x: 0, y: 0, width: 124, height: 92 },
    controlPlane: { x: 216, y: 0, width: 340, height: 92 },
    clients: { x: 0, y: 124, width: 202, height: 288 },
    service: { x: 318, y: 124, width: 240, height: 288 },
    machines: {
      ...STORY_SIZES.machines,
      height: STORY_SIZES.machines.cardHeightMax,
      heightInAll: STORY_SIZES.machines.height,
    },
  },
  // Where there is little room, as beside the lists of Wire: below it is a line for what the newest packet says.
  'small-road': {
    kubectl: { x: 0, y: 50, width: 84, height: 24 },
    controlPlane: { x: 152, y: 0, width: 270, height: 110 },
    clients: { x: 0, y: 124, width: 142, height: 158 },
    service: { x: 226, y: 124, width: 196, height: 158 },
    machines: { x: 510, width: 200, height: 82, heightInAll: 282 },
  },
};

/** Where on the road a message is. */
export interface RequestPathLeg {
  /** Id of the edge. */
  readonly edge: string;
  /** Away from the people outside. */
  readonly forward: boolean;
  /** It is inside the node already, or still: it stands where the road ends. */
  readonly isInside: boolean;
}

/** The part of the road that a message takes; `entry` is the kernel that its request came to first. Null for what is no request from outside. */
export function legOf(graph: Graph, hop: HopEvent, entry: PartId): RequestPathLeg | null {
  if (hop.from === CLIENTS_CARD_ID || hop.to === CLIENTS_CARD_ID)
    return {
      edge: requestPathEdgeId(CLIENTS_CARD_ID, SERVICE_CARD_ID),
      forward: hop.from === CLIENTS_CARD_ID,
      isInside: false,
    };
  const isPacket = hop.wire === 'packet';
  const forward = isPacket ? hop.from === entry : hop.from.startsWith('kernel/');
  const kernel = forward === isPacket ? hop.to : hop.from;
  const machine = graph.anchorOf.get(kernel);
  if (machine === undefined) return null;
  return {
    edge: requestPathEdgeId(SERVICE_CARD_ID, machine),
    forward,
    isInside: !isPacket && kernel !== entry,
  };
}

/** The whole picture, for who chooses among them. */
export function requestPathSize(form: RequestPathForm): Pick<Rect, 'width' | 'height'> {
  const { machines } = SIZES[form];
  const line = packetLineRect(form);
  return {
    width: machines.x + machines.width,
    height: line === null ? machines.heightInAll : line.y + line.height,
  };
}

/** Frame of the folded control plane; a Story has it as one card. */
export const foldedControlPlaneRect = (form: RequestPathForm): Rect | null =>
  form === 'story-road' ? null : SIZES[form].controlPlane;

/** Where the newest packet says from where to where it goes. */
export const packetLineRect = (form: RequestPathForm): Rect | null =>
  form === 'small-road' ? { x: 0, y: 290, width: 710, height: 18 } : null;

export function layoutRequestPath(graph: Graph, form: RequestPathForm): ReadonlyMap<string, Rect> {
  const sizes = SIZES[form];
  const cards = new Map<string, Rect>([
    [CLIENTS_CARD_ID, sizes.clients],
    [SERVICE_CARD_ID, sizes.service],
  ]);
  const ofKind = (kind: GraphNode['kind']) => graph.nodes.filter((node) => node.kind === kind);
  for (const { id } of ofKind('kubectl')) cards.set(id, sizes.kubectl);
  if (form === 'story-road') cards.set(APISERVER, sizes.controlPlane);
  else {
    const rows = [
      ofKind('etcd'),
      ofKind('kube-apiserver'),
      [...ofKind('kube-scheduler'), ...ofKind('kube-controller-manager')],
    ];
    const chip = form === 'road' ? CHIP : SMALL_CHIP;
    rows.forEach((row, at) => placeRow(cards, row, sizes.controlPlane, { ...chip, at }));
  }
  const machines = ofKind('machine');
  const { x, width, height, heightInAll } = sizes.machines;
  const free = heightInAll - machines.length * height;
  const gap = machines.length > 2 ? Math.floor(free / (machines.length - 1)) : GAP;
  const top = Math.round((free - (machines.length - 1) * gap) / 2);
  machines.forEach(({ id }, at) => cards.set(id, { x, y: top + at * (height + gap), width, height }));
  return cards;
}

/** An icon and its margins are as wide as so many letters: a long name gets more of the row. */
const ICON_LETTERS = 6;

type Row = Readonly<Record<'height' | 'gap' | 'pad' | 'top' | 'at', number>>;

function placeRow(
  cards: Map<string, Rect>,
  row: readonly GraphNode[],
  frame: Rect,
  { height, gap, pad, top, at }: Row,
): void {
  const free = frame.width - 2 * pad - (row.length - 1) * gap;
  const letters = row.reduce((sum, { title }) => sum + title.length + ICON_LETTERS, 0);
  let x = frame.x + pad;
  for (const { id, title } of row) {
    const width = Math.round((free * (title.length + ICON_LETTERS)) / letters);
    cards.set(id, { x, y: frame.y + top + at * (height + gap), width, height });
    x += width + gap;
  }
}

/** From the people to the Service and on to the machine in the middle the road is one straight line; to the others it turns, each to its own side. */
export function routeRequestPath(
  graph: Graph,
  cards: ReadonlyMap<string, Rect>,
  points: Map<string, readonly Point[]>,
): void {
  const clients = cards.get(CLIENTS_CARD_ID);
  const service = cards.get(SERVICE_CARD_ID);
  if (clients === undefined || service === undefined) return;
  const ends = graph.nodes.flatMap(({ id, kind }) => {
    const card = kind === 'machine' ? cards.get(id) : undefined;
    return card === undefined ? [] : [{ id, x: card.x, y: Math.round(card.y + card.height * PODS_AT) }];
  });
  const middle = Math.round(ends.reduce((sum, { y }) => sum + y, 0) / Math.max(1, ends.length));
  points.set(requestPathEdgeId(CLIENTS_CARD_ID, SERVICE_CARD_ID), [
    { x: clients.x + clients.width, y: middle },
    { x: service.x, y: middle },
  ]);
  const right = service.x + service.width;
  // All ports are on the card: its upper corner is the nearest.
  const step = Math.min(PORT_STEP, (2 * (middle - service.y - PORT_PAD)) / Math.max(1, ends.length - 1));
  ends.forEach(({ id, x, y }, at) => {
    const port = Math.round(middle + (at - (ends.length - 1) / 2) * step);
    const turn = Math.round((right + x) / 2);
    const way = [
      { x: right, y: port },
      { x: turn, y: port },
      { x: turn, y },
      { x, y },
    ];
    const isStraight = Math.abs(port - y) < 2;
    points.set(
      requestPathEdgeId(SERVICE_CARD_ID, id),
      isStraight
        ? [
            { x: right, y },
            { x, y },
          ]
        : way,
    );
  });
}

/** Between two ports on the Service. */
const PORT_STEP = 34;
/** From the Service's corner to its first port. */
const PORT_PAD = 14;
/** Where a machine's Pods are, as a share of its height. */
const PODS_AT = 0.68;
/** Between one or two machines. */
const GAP = 17;
