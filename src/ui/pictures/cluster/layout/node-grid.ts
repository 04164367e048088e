/** Divides an area among the nodes. Each gets the same room, unless a step is about a few of them. */

import { type Box, column, row, wrapped, countBoxes } from '../../../diagram/box.ts';
import { clamp, type Size } from '../../../diagram/geometry.ts';
import { cheapest } from '../../../diagram/wiring.ts';
import type { ClusterPose, MachineView } from '../../../shapes/poses/cluster-pose.ts';
import {
  bold,
  clipped,
  icon,
  INK,
  QUIET,
  type Scale,
  SMALL,
  surface,
  tint,
  word,
} from '../../../shapes/basics.ts';
import { NODE_CARD_MIN, nodeCard } from '../../../shapes/nodes/node-card.ts';

const CELL_ASPECT = 2.6;
const CARD_HEIGHT_MAX = 240;
const ZONE_TITLE_HEIGHT = 19;
const ZONED_HEIGHT_MIN = 110;
const SUBJECT_WEIGHT = 1.6;
/** In a grid, up to this many subjects get a row of their own. */
const RAISED = { countMax: 2, height: 140 } as const;

function columnCountOf(count: number, { width, height }: Size): number {
  if (count <= 4) return 1;
  const counts = Array.from({ length: Math.min(count, 20) }, (_, i) => i + 1);
  return cheapest(
    counts,
    (columns) => -Math.min(width / columns / CELL_ASPECT, height / Math.ceil(count / columns)),
  );
}

function gridBox(nodes: readonly MachineView[], area: Size, scale: Scale): Box {
  const columns = columnCountOf(nodes.length, area);
  const rows = Math.ceil(nodes.length / columns);
  const hasCards =
    area.width / columns > NODE_CARD_MIN.width + 22 && area.height / rows > NODE_CARD_MIN.height + 8;
  const [gapX, gapY] = hasCards ? [22, 8] : [3, 2];
  const room = {
    width: (area.width + gapX) / columns - gapX,
    height: Math.min(CARD_HEIGHT_MAX * 2, (area.height + gapY) / rows - gapY),
  };
  return column(
    { gap: gapY },
    ...Array.from({ length: rows }, (_, i) =>
      row(
        { gap: gapX, align: 'stretch' },
        ...nodes.slice(i * columns, (i + 1) * columns).map((node) => nodeCard(node, room, scale)),
      ),
    ),
  );
}

/** A subject that needs more than its share takes it from the others. */
function columnBox(nodes: readonly MachineView[], { width, height }: Size, scale: Scale, zoom: number): Box {
  const gap = scale.gap + 3;
  const [subject, other] = nodes.filter(({ emphasis }) => emphasis === 'subject');
  // A crowded node that is the only subject needs the room to name its Pods.
  const weight = SUBJECT_WEIGHT * (subject && !other && subject.pods.length > 4 ? 2 : 1);
  const weightOf = ({ emphasis }: MachineView) => (emphasis === 'subject' ? weight : 1);
  let [free, weights] = [
    height - gap * (nodes.length - 1),
    nodes.reduce((sum, node) => sum + weightOf(node), 0),
  ];
  const needOf = (node: MachineView) =>
    100 * weightOf(node) + node.notes.length + node.pods.filter(({ role }) => role === 'subject').length;
  const cards = new Map(
    nodes
      .toSorted((a, b) => needOf(b) - needOf(a))
      .map((node) => {
        const share = clamp(
          (free * weightOf(node)) / weights,
          node.emphasis === 'subject' ? NODE_CARD_MIN.height : 22,
          CARD_HEIGHT_MAX * zoom,
        );
        const card = nodeCard(node, { width, height: share }, scale);
        free -= card.height;
        weights -= weightOf(node);
        return [node, card];
      }),
  );
  return column({ gap }, ...nodes.map((node) => cards.get(node)));
}

const withoutZoneLabel = ({ capacity, ...node }: MachineView): MachineView => ({
  ...node,
  capacity: capacity && {
    ...capacity,
    marks: capacity.marks.filter(({ text }) => text !== `zone=${capacity.zone}`),
  },
});

/** Neighbours in one zone share a band with its name. Undefined if the cards cannot spare the height. */
function zonesBox(nodes: readonly MachineView[], area: Size, scale: Scale, zoom: number): Box | undefined {
  const zones = nodes.map(({ capacity }) => capacity?.zone);
  const starts = zones.flatMap((zone, i) => (i === 0 || zone !== zones[i - 1] ? [i] : []));
  const height = area.height - starts.length * ZONE_TITLE_HEIGHT;
  if (zones.every((zone) => zone === undefined) || height / nodes.length < ZONED_HEIGHT_MIN) return undefined;
  const { children, gap } = columnBox(nodes.map(withoutZoneLabel), { ...area, height }, scale, zoom);
  const band = (start: number, i: number) => {
    const zone = zones[start];
    return column(
      zone === undefined ? {} : { id: `zone:${start}`, paint: surface(tint(QUIET, 0.16), { radius: 13 }) },
      row(
        { height: ZONE_TITLE_HEIGHT, padding: [0, 14], gap: 4 },
        zone !== undefined && icon('zone', SMALL.label, INK),
        zone !== undefined && clipped(zone, SMALL.label, area.width - 45, INK, true),
      ),
      column({ gap }, ...children.slice(start, starts[i + 1])),
    );
  };
  return column({ gap }, ...starts.map(band));
}

function gridOf(
  { nodes, summary }: ClusterPose,
  { width, height: all }: Size,
  scale: Scale,
  zoom: number,
): Box {
  const counts = summary[0] !== undefined && {
    ...wrapped(
      width,
      8,
      summary.map((one, i) => (i === 0 ? bold : word)(one, SMALL.label, INK)),
    ),
    id: 'summary',
    target: { kind: 'image', id: 'summary', label: summary.join(', '), region: summary[0] } as const,
  };
  const height = all - (counts ? counts.height + 6 : 0);
  const own = { id: 'nodes', gap: 6, width, justify: 'centre' } as const;
  if (columnCountOf(nodes.length, { width, height }) === 1)
    return column(
      own,
      counts,
      zonesBox(nodes, { width, height }, scale, zoom) ?? columnBox(nodes, { width, height }, scale, zoom),
    );
  const subjects = nodes.filter(({ emphasis }) => emphasis === 'subject');
  const raised = subjects.length > RAISED.countMax ? [] : subjects;
  const cards = raised.map((node) =>
    nodeCard(node, { width, height: Math.min(RAISED.height, height / 3.5) }, scale),
  );
  const rest = { width, height: cards.reduce((free, card) => free - card.height - 6, height) };
  return column(
    own,
    counts,
    ...cards,
    gridBox(
      nodes.filter((node) => !raised.includes(node)),
      rest,
      scale,
    ),
  );
}

/** Width means CPU on every node, or on none. */
export function nodeGrid(pose: ClusterPose, area: Size, scale: Scale, zoom: number): Box {
  const grid = gridOf(pose, area, scale, zoom);
  const sized = pose.nodes.filter(({ capacity }) => capacity?.isSized).length;
  if (sized === 0 || [0, sized].includes(countBoxes(grid, ({ id = '' }) => id.startsWith('track:'))))
    return grid;
  const nodes = pose.nodes.map(({ capacity, ...node }) => ({
    ...node,
    capacity: capacity && { ...capacity, isSized: false },
  }));
  return gridOf({ ...pose, nodes }, area, scale, zoom);
}
