/** The places of the whole cluster. Their sizes come from the area, so a new Pod moves no card. */

import { arrange, type Box, column, firstFitting, row } from '../../../diagram/box.ts';
import type { Item } from '../../../diagram/frame.ts';
import { bottomOf, centreOf, clamp, rect, type Rect, rightOf, type Size } from '../../../diagram/geometry.ts';
import { cheapest } from '../../../diagram/wiring.ts';
import { CONTROL_PLANE } from '../../../cluster-model/steps/subjects.ts';
import { type CardView, type ClusterPose, type Emphasis, SLOTS } from '../../../shapes/poses/cluster-pose.ts';
import { LARGE, MEDIUM, type Scale, SMALL, word } from '../../../shapes/basics.ts';
import { type CardStyle, TRAY_SURFACE } from '../../../shapes/card.ts';
import {
  apiserverCard,
  clientCard,
  controllersCard,
  schedulerCard,
  submitCard,
} from '../../../shapes/control-plane/control-plane-cards.ts';
import { NODE_CARD_MIN } from '../../../shapes/nodes/node-card.ts';
import { trafficBox } from '../../../shapes/traffic.ts';
import { type Canvas, MARGIN, type OpenPanel } from '../../canvas-size.ts';
import { etcdBox } from './etcd-box.ts';
import { nodeGrid } from './node-grid.ts';

/** `wide` has columns for the clients and the traffic. `stacked` has the nodes below the control plane. */
export type Arrangement = 'wide' | 'compact' | 'stacked';

export interface Placed {
  readonly items: readonly Item[];
  readonly size: Size;
  readonly arrangement: Arrangement;
  /** `isOfPacket` is set only if the packets have got their wide lane. */
  readonly panel?: OpenPanel | undefined;
}

const GUTTER = { wide: 52, compact: 38, stacked: 26 } as const;
export const BUTTONS_WIDTH = 52;
/** From the view switch to below the zoom buttons, which are a row in the wide arrangement. */
const BUTTONS_HEIGHT = 72;
/** Its three rows of low cards, without the gaps. */
const PLANE_HEIGHT_MIN = 114;
const CLIENTS_WIDTH = { usual: 140, subject: 210, submit: 200 } as const;
const TRAFFIC = { width: 184, lowWidth: 150, lane: 40, lowLane: 20 } as const;
/** While the Evidence panel shows a packet. */
export const PACKET_ROOM = { lane: 134, gap: 40, plane: 279 } as const;
const NODES_WIDTH_MIN = { usual: 150, subject: 290 } as const;

export const arrangementOf = ({ width, height }: Size): Arrangement =>
  width >= 1060 ? 'wide' : width >= 600 || (width >= 480 && height < 560) ? 'compact' : 'stacked';

const hasPacketLane = (canvas: Canvas): boolean =>
  canvas.panel?.isOfPacket === true && canvas.width >= 700 && arrangementOf(canvas) === 'compact';

const isSubject = ({ emphasis }: { readonly emphasis: Emphasis }): boolean => emphasis === 'subject';

function lowerRow({ controllers, scheduler, isDirected, hasSlots }: ClusterPose, style: CardStyle): Box {
  const total = style.width - 8;
  const usual = total * (hasSlots ? 0.52 : 0.58);
  const wanted = isSubject(controllers)
    ? Math.max(usual, 275)
    : Math.min(usual, total - (scheduler.replicas.length > 0 ? 290 : 200));
  const isUneven = isDirected && isSubject(controllers) !== isSubject(scheduler);
  const width = isUneven ? clamp(wanted, 44, total - (scheduler.queue.length > 0 ? 90 : 44)) : usual;
  return row(
    { id: 'lower', gap: 8, align: 'stretch', height: style.isLow ? 0 : style.scale.subject + 82 },
    controllersCard(controllers, { ...style, isEnlarged: isUneven, width }),
    schedulerCard(scheduler, { ...style, width: total - width, hasSlot: hasSlots }),
  );
}

function inlineClients({ clients, isDirected }: ClusterPose, { scale, width }: CardStyle): Box {
  const hasNames = clients.some(({ origin }) => origin !== 'built-in');
  const isLarge = isDirected && clients.some(isSubject);
  const inner = hasNames
    ? isLarge
      ? 150
      : 108
    : isLarge
      ? scale.subject * 4.2
      : width < 280
        ? scale.subject
        : 54;
  return column(
    { gap: 5 },
    ...clients.map((client) => clientCard(client, { scale, width: inner + 2 * scale.padding, isLow: true })),
  );
}

/** A lesson's records may widen it up to the room's width. Without the clients in it, it has a frame and a name. */
export function planeBox(pose: ClusterPose, outer: CardStyle, room: Size, hasClients: boolean): Box {
  const padding = hasClients ? 0 : 8;
  const style = { ...outer, width: outer.width - 2 * padding };
  const isTight = style.isLow && (!pose.isDirected || style.scale.subject < 20);
  const gap = isTight ? clamp((room.height - PLANE_HEIGHT_MIN) / 2, 4, 16) : 28;
  const restAt = (width: number) => {
    const clients = hasClients && pose.clients.length > 0 && inlineClients(pose, style);
    const apiserver = apiserverCard(pose.apiserver, {
      ...style,
      isEnlarged: pose.isDirected && isSubject(pose.apiserver) && !isSubject(pose.etcd),
      width: width - (clients ? clients.width + Math.max(16, gap) : 0),
    });
    return column(
      {},
      row({ height: gap, padding: [0, 4] }, !hasClients && word(pose.planeTitle, style.scale.label)),
      row({ gap: Math.max(16, gap) }, clients, apiserver),
      row({ height: gap }),
      lowerRow(pose, { ...style, width }),
    );
  };
  const rest = restAt(style.width);

  const etcd = etcdBox(pose.etcd, style, {
    width: Math.max(style.width, pose.etcd.hasSubjects ? room.width - 2 * padding : 0),
    height: room.height - rest.height - 2 * padding,
  });
  const width = Math.max(etcd.width, rest.width);
  return column(
    {
      id: 'control-plane',
      padding,
      target: { kind: 'group', id: CONTROL_PLANE, label: '' },
      ...(!hasClients && { paint: { ...TRAY_SURFACE, radius: 18 } }),
    },
    etcd,
    width > style.width + 1 ? restAt(width) : rest,
  );
}

interface Attempt {
  readonly scale: Scale;
  readonly isLow: boolean;
}

const hasPlaneSubject = ({ clients, etcd, apiserver, controllers, scheduler }: ClusterPose): boolean =>
  [...clients, etcd, apiserver, controllers, scheduler].some(isSubject);

/** Of the width that the control plane and the nodes share. */
function planeWidthOf(pose: ClusterPose, shared: number, zoom: number): number {
  if (pose.nodes.length === 0) return Math.min(shared, 640 * zoom);
  const usual = Math.min(
    shared * 0.55,
    clamp(shared * (pose.nodes.length > 6 ? 0.3 : 0.47), 330 * zoom, 480 * zoom),
  );
  const [inPlane, onNodes] = [hasPlaneSubject(pose), pose.nodes.some(isSubject)];
  // Messages through the control plane need its room too.
  if (
    !pose.isDirected ||
    inPlane === onNodes ||
    (onNodes && pose.apiserver.emphasis === 'normal' && shared - usual >= NODES_WIDTH_MIN.subject - 30)
  )
    return usual;
  return inPlane ? clamp(shared - NODES_WIDTH_MIN.usual, usual, 500) : clamp(shared - 480, 260, usual);
}

const trafficRow = ({ traffic }: ClusterPose, scale: Scale, width: number): Box | undefined =>
  traffic && {
    ...trafficBox(
      traffic,
      { scale, width: Math.min(TRAFFIC.lowWidth, Math.max(116, (width - 56) / 2)), isLow: true },
      width,
    ),
    id: 'traffic',
  };

/** Of the labelled buttons that send and stop requests. */
const CORNER_WIDTH = 260;

/** Whether the row of Services reaches the bottom left corner, where those buttons are. */
export function reachesCorner(frame: Pick<Placed, 'items'> | undefined, zoom: number): boolean {
  const items = frame?.items ?? [];
  const top = items.find(({ id }) => id === 'traffic')?.rect.y ?? Number.POSITIVE_INFINITY;
  return items.some(
    ({ paint, rect: { x, y } }) => paint !== undefined && y >= top && x < CORNER_WIDTH * zoom,
  );
}

/** Of the height of the stacked arrangement. */
function planeShareOf({ nodes, etcd, isDirected }: ClusterPose): number {
  if (nodes.length === 0) return 1;
  if (isDirected && nodes.some(isSubject)) return etcd.hasSubjects ? 0.5 : 0.3;
  return etcd.hasSubjects ? 0.72 : 0.42;
}

function stackedBox(pose: ClusterPose, { width, height }: Size, attempt: Attempt, zoom: number): Box {
  // The button that sends requests is in the bottom left corner.
  const traffic = trafficRow(pose, attempt.scale, width - (pose.isDirected ? 0 : 44));
  const free = height - (traffic ? traffic.height + 14 : 0) - 14;
  const share = planeShareOf(pose);
  const plane = planeBox(
    pose,
    { ...attempt, width: width - 10 },
    { width: width - 10, height: free * share },
    true,
  );
  const area = {
    width: width - GUTTER.stacked - (traffic ? TRAFFIC.lowLane : 10),
    height: free - plane.height,
  };
  return column(
    { gap: 14 },
    row({}, plane),
    row({}, row({ width: GUTTER.stacked }), nodeGrid(pose, area, attempt.scale, zoom)),
    traffic && row({ justify: 'end' }, traffic),
  );
}

/** With slots, the column is there even without traffic, because the menus open over it. */
function sideBox({ traffic, hasSlots }: ClusterPose, scale: Scale, height: number): Box | undefined {
  if (traffic?.toggle.isOn) return undefined;
  if (traffic) return trafficBox(traffic, { scale, width: TRAFFIC.width, isLow: false }, height);
  return hasSlots ? column({ width: TRAFFIC.width }, row({ id: SLOTS.hint, height: 150 })) : undefined;
}

function nodesBox(pose: ClusterPose, area: Size, scale: Scale, zoom: number): Box {
  // Above a time strip, the nodes need all the height.
  if (!pose.hasSlots || pose.strip) return nodeGrid(pose, area, scale, zoom);
  const slot = row({ id: SLOTS.addNode, height: 36 * zoom });
  return column(
    { gap: 8 },
    { ...nodeGrid(pose, { ...area, height: area.height - slot.height - 8 }, scale, zoom), grow: 1 },
    slot,
  );
}

function besideBox(
  pose: ClusterPose,
  area: Size,
  attempt: Attempt,
  arrangement: 'wide' | 'compact',
  zoom: number,
  isOfPacket: boolean,
): Box {
  const { scale } = attempt;
  const side = arrangement === 'wide' && sideBox(pose, scale, area.height);
  const below = side ? undefined : trafficRow(pose, scale, area.width);
  // The gaps grow with the zoom, so that a node stays where the user has zoomed to.
  const lowLane = isOfPacket ? PACKET_ROOM.lane : below ? TRAFFIC.lowLane : 12;
  const lane = side ? (TRAFFIC.lane + side.width) * zoom - side.width : lowLane * zoom;
  const lowGap = isOfPacket ? PACKET_ROOM.gap : TRAFFIC.lowLane;
  const gap = below ? (below.height + lowGap) * zoom - below.height : 0;
  const height = area.height - (below ? below.height + gap : 0);
  const shared = area.width - GUTTER[arrangement] * zoom - lane - (side ? side.width : 0);
  const least = NODES_WIDTH_MIN[pose.nodes.some(isSubject) ? 'subject' : 'usual'];
  const plane = planeBox(
    pose,
    { ...attempt, width: isOfPacket ? PACKET_ROOM.plane * zoom : planeWidthOf(pose, shared, zoom) },
    { width: shared - least, height },
    arrangement === 'compact',
  );
  const nodes = nodesBox(
    pose,
    { width: Math.max(pose.nodes.length > 0 ? NODE_CARD_MIN.width : 0, shared - plane.width), height },
    scale,
    zoom,
  );
  return column(
    { gap },
    row(
      { grow: 1, align: 'stretch' },
      plane,
      row({ width: GUTTER[arrangement] * zoom }),
      nodes,
      row({ width: lane }),
      side && { ...side, id: 'traffic' },
    ),
    below,
  );
}

function attemptsOf(
  { isDirected, etcd, apiserver, controllers, scheduler }: ClusterPose,
  arrangement: Arrangement,
): readonly Attempt[] {
  const small = { ...SMALL, subject: 15 };
  if (arrangement === 'stacked')
    return [...(isDirected ? [{ ...SMALL, subject: 18 }] : []), small, SMALL].map((scale) => ({
      scale,
      isLow: true,
    }));
  const scales = [
    ...(arrangement === 'wide' ? [LARGE] : []),
    ...(isDirected
      ? [
          { ...MEDIUM, subject: 20 },
          { ...SMALL, subject: 18 },
        ]
      : [MEDIUM]),
    small,
  ];
  if (!isDirected) return [false, true].flatMap((isLow) => scales.map((scale) => ({ scale, isLow })));
  // Records need the height more than idle components do.
  const isFolded = etcd.hasSubjects && ![apiserver, controllers, scheduler].some(isSubject);
  return scales.flatMap((scale) => (isFolded ? [true] : [false, true]).map((isLow) => ({ scale, isLow })));
}

/** kubectl is level with the gates, unless that is above `minY`. The other clients are below it. */
function clientColumn(
  { clients, hasSlots }: ClusterPose,
  items: readonly Item[],
  area: Rect,
  minY: number,
): readonly Item[] {
  const cards = clients.map((client, i) =>
    (hasSlots && i === 0 ? submitCard : clientCard)(client, {
      scale: { ...LARGE, padding: 9 },
      width: area.width,
      isLow: clients.length > 3 || area.height < 260,
    }),
  );
  const box = column({ gap: 8 }, ...cards);
  const level =
    centreOf(items.find(({ id }) => id === 'gates')?.rect ?? area).y - (cards[0]?.height ?? 0) / 2;
  const y = clamp(Math.max(level, minY), area.y, bottomOf(area) - box.height);
  return arrange(box, { ...area, y, height: box.height });
}

const clientsWidthOf = ({ hasSlots, isDirected, clients }: ClusterPose): number =>
  CLIENTS_WIDTH[hasSlots ? 'submit' : isDirected && clients.some(isSubject) ? 'subject' : 'usual'];

/** The page's controls are either above the cards or beside them. */
function placeAround(pose: ClusterPose, canvas: Canvas, isBeside: boolean): Placed {
  const { corner = { width: 0, height: 0 }, zoom = 1 } = canvas;
  const arrangement = arrangementOf(canvas);
  const clientsWidth = clientsWidthOf(pose) * zoom;
  const beside =
    Math.max(
      isBeside ? corner.width : 0,
      canvas.hasButtons && arrangement !== 'stacked' ? BUTTONS_WIDTH : 0,
    ) * zoom;
  const left =
    arrangement === 'wide'
      ? 2 * MARGIN + Math.max(clientsWidth + (pose.hasSlots ? 20 : 40) * zoom, beside)
      : MARGIN + beside;
  const top = MARGIN + (corner.width * zoom > left ? corner.height * zoom : pose.hasBadges ? 14 : 0);
  const area = { width: canvas.width * zoom - left - MARGIN, height: canvas.height * zoom - top - MARGIN };
  const root = firstFitting(attemptsOf(pose, arrangement), area, (attempt) =>
    arrangement === 'stacked'
      ? stackedBox(pose, area, attempt, zoom)
      : besideBox(pose, area, attempt, arrangement, zoom, hasPacketLane(canvas)),
  );
  const taken = rect(left, top, Math.max(area.width, root.width), Math.max(area.height, root.height));
  const items = arrange(root, taken);
  const buttonsBottom = canvas.hasButtons ? (corner.height + BUTTONS_HEIGHT) * zoom : 0;
  return {
    arrangement,
    panel: canvas.panel && { ...canvas.panel, isOfPacket: hasPacketLane(canvas) },
    size: { width: rightOf(taken) + MARGIN, height: bottomOf(taken) + MARGIN },
    items: [
      ...(arrangement === 'wide'
        ? clientColumn(pose, items, { ...taken, x: 2 * MARGIN, width: clientsWidth }, buttonsBottom)
        : []),
      ...items,
    ],
  };
}

/** On a very low canvas, only subjects and faults stay open. */
function closed(pose: ClusterPose): ClusterPose {
  const close = <View extends CardView>(view: View): View =>
    view.replicas.some((one) => one.isSubject || one.note?.tone === 'bad')
      ? view
      : {
          ...view,
          replicas: [],
          target: {
            ...view.target,
            keys: [...(view.target.keys ?? []), ...view.replicas.map(({ part }) => part)],
          },
        };
  const { etcd, apiserver, controllers, scheduler, nodes, isDirected } = pose;
  return {
    ...pose,
    etcd: close({ ...etcd, records: etcd.hasSubjects ? etcd.records : [] }),
    apiserver: close(apiserver),
    controllers: close(controllers),
    scheduler: close(scheduler),
    nodes: isDirected ? nodes : nodes.map((node) => ({ ...node, emphasis: 'normal' })),
  };
}

/** If nothing fits, the result is larger than the canvas, which then zooms out. */
export function placeCluster(pose: ClusterPose, canvas: Canvas): Placed {
  const { width, height, corner, zoom = 1 } = canvas;
  const spare = width - (corner?.width ?? 0);
  const sides = spare >= 1000 || spare === width ? [true] : spare >= 560 ? [false, true] : [false];
  const excessOf = ({ size }: Placed) => Math.max(size.width / width, size.height / height) / zoom;
  const tried: Placed[] = [];
  for (const isClosed of hasPacketLane(canvas) ? [true] : [false, true])
    for (const isBeside of sides) {
      const placed = placeAround(isClosed ? closed(pose) : pose, canvas, isBeside);
      if (excessOf(placed) < 1.001) return placed;
      tried.push(placed);
    }
  return cheapest(tried, excessOf);
}
