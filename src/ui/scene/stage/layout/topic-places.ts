/** Gives a topic's picture a box. The cards that it refers to go into its slots, and the others fold to its side. */

import { arrange, type Box, column, firstFitting, row } from '../../../diagram/box.ts';
import { type Viewport, viewportFor } from '../../../diagram/camera.ts';
import {
  boundsOf,
  centreOf,
  clamp,
  point,
  type Rect,
  rect,
  rectAround,
  type Size,
} from '../../../diagram/geometry.ts';
import { cheapest } from '../../../diagram/wiring.ts';
import type { TopicPlan } from '../../cluster/model/topic.ts';
import { isNodeCard } from '../../cluster/model/topology.ts';
import type { CardView, ClusterPose } from '../cluster-pose.ts';
import { LARGE, MEDIUM, panelSurface, type Scale, SMALL } from '../shapes/basics.ts';
import type { CardStyle } from '../shapes/card.ts';
import {
  apiserverCard,
  clientCard,
  clientId,
  controllersCard,
  foldedCard,
  schedulerCard,
} from '../shapes/control-plane-cards.ts';
import { etcdCard } from '../shapes/etcd-card.ts';
import { nodeCard } from '../shapes/node-card.ts';
import { nodeId } from '../things/node.ts';
import { arrangementOf, type Canvas, type Placed, planeBox } from './cluster-places.ts';
import { MARGIN } from './places.ts';
import { cardRectsOf } from './routes.ts';

export interface PlacedTopic extends Placed {
  /** From the topic's coordinates to the frame's: at the end of the motion, and on the way there. */
  readonly held: Viewport;
  readonly passed: Viewport;
}

const ZOOM_MAX = 1.35;
const PLANE = { widthMin: 300, widthMax: 460, gutter: 14 } as const;
const PLANE_SCALES = [
  { ...MEDIUM, subject: 20 },
  { ...SMALL, subject: 18 },
];
const FOLDED_NODES_MAX = 6;
const SLOT_SCALES = [LARGE, { ...SMALL, subject: 18 }, SMALL];

interface Card {
  readonly card: string | undefined;
  readonly folded: Box;
  readonly at: (room: Size, scale: Scale) => Box;
}

function cardsOf(pose: ClusterPose): readonly Card[] {
  const of = <View extends CardView>(
    id: string,
    view: View,
    shape: (view: View, style: CardStyle, room: Size) => Box,
  ): Card => ({
    card: view.target.card,
    folded: foldedCard(id, view.icon, view.target, view.note?.tone === 'bad'),
    at: (room, scale) =>
      firstFitting([false, true], room, (isLow) => shape(view, { scale, width: room.width, isLow }, room)),
  });
  return [
    ...pose.clients.slice(0, 2).map((client) => of(clientId(client.target.card ?? ''), client, clientCard)),
    of('etcd', pose.etcd, etcdCard),
    of('apiserver', pose.apiserver, apiserverCard),
    of('controllers', pose.controllers, controllersCard),
    of('scheduler', pose.scheduler, schedulerCard),
    ...pose.nodes.map(
      (node): Card => ({
        card: node.target.card,
        folded: foldedCard(
          nodeId(node.name),
          'node',
          node.target,
          node.notes.some(({ tone }) => tone === 'bad'),
        ),
        at: (room, scale) => nodeCard(node, room, scale),
      }),
    ),
  ];
}

function viewportIn(box: Rect, area: Rect): Viewport {
  const zoom = Math.min(ZOOM_MAX, viewportFor(area, box).zoom);
  const [outer, inner] = [centreOf(box), centreOf(area)];
  return { zoom, x: outer.x - inner.x * zoom, y: outer.y - inner.y * zoom };
}

function sideBox(
  pose: ClusterPose,
  { side, area, slots = {}, opens = {} }: TopicPlan,
  cards: readonly Card[],
  { width, height }: Size,
): Box {
  if (side === 'none') return row({});
  if (side === 'plane') {
    const spare = width - area.width * Math.min(1, (height + 40) / area.height) - PLANE.gutter - 3 * MARGIN;
    const own = clamp(spare, PLANE.widthMin, PLANE.widthMax);
    const [room, hasClients] = [
      { width: Math.max(own, width * 0.3), height },
      pose.clients.some(({ emphasis }) => emphasis === 'subject'),
    ];
    const styles = [false, true].flatMap((isLow) =>
      PLANE_SCALES.map((scale) => ({ scale, width: own, isLow })),
    );
    return row(
      { align: 'stretch' },
      firstFitting(styles, room, (style) => planeBox(pose, style, room, hasClients)),
      row({ width: PLANE.gutter }),
    );
  }
  const hasNodes = side === 'right' && pose.nodes.length <= FOLDED_NODES_MAX;
  const rest = cards.filter(
    ({ card = '' }) => !(card in slots || card in opens) && (hasNodes || !isNodeCard(card)),
  );
  return column(
    { gap: 6, justify: 'centre' },
    ...rest.slice(0, Math.floor(height / 38)).map(({ folded }) => folded),
  );
}

export function placeTopic(pose: ClusterPose, plan: TopicPlan, canvas: Canvas): PlacedTopic {
  const { width, height, corner = { width: 0, height: 0 } } = canvas;
  const cards = cardsOf(pose);
  const sideHeight = height - corner.height - 2 * MARGIN;
  const side = sideBox(pose, plan, cards, { width, height: sideHeight });
  const taken = side.width + 2 * MARGIN;
  const [left, right] = plan.side === 'right' ? [MARGIN, width - taken] : [taken, width - MARGIN];
  // The picture is either beside the page's controls or below them.
  const boxes = [point(Math.max(left, corner.width + MARGIN), 2), point(left, corner.height + 2)].map(
    ({ x, y }) => rect(x, y, right - x, height - y - 2),
  );
  const box = cheapest(boxes, (one) => -viewportIn(one, plan.area).zoom);
  const held = viewportIn(box, plan.area);
  const inFrame = (own: Rect) =>
    rect(
      held.x + own.x * held.zoom,
      held.y + own.y * held.zoom,
      own.width * held.zoom,
      own.height * held.zoom,
    );
  const slotted = cards.flatMap(({ card = '', folded, at }) => {
    const [slot, opened] = [plan.slots?.[card], plan.opens?.[card]];
    if (slot === undefined)
      return opened
        ? arrange(row({ id: folded.id ?? card, paint: panelSurface(false) }), inFrame(opened))
        : [];
    const room = inFrame(slot);
    const shape = firstFitting(SLOT_SCALES, room, (scale) => at(room, scale));
    return arrange(
      shape,
      rectAround(centreOf(room), Math.max(room.width, shape.width), Math.max(room.height, shape.height)),
    );
  });
  // Wires from the control plane lead to the column of nodes.
  const nodes = [...cardRectsOf(slotted)].flatMap(([card, at]) => (isNodeCard(card) ? [at] : []));
  return {
    held,
    passed: viewportIn(box, plan.passedArea ?? plan.area),
    size: { width, height },
    arrangement: arrangementOf(canvas),
    items: [
      ...arrange(
        side,
        rect(
          plan.side === 'right' ? right + MARGIN : MARGIN,
          corner.height + MARGIN,
          side.width,
          Math.max(side.height, sideHeight),
        ),
      ),
      ...(nodes.length > 0 ? arrange(row({ id: 'nodes' }), boundsOf(nodes)) : []),
      ...slotted,
    ],
  };
}
