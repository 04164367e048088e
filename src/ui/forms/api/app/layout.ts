/** The places of the map: side by side, or one below the other on a narrow canvas. */
import { bottomOf, clamp, type Rect, rect, rightOf } from '../../../diagram/geometry.ts';
import type { Card } from './read-cards.ts';
import type { Running } from './read-nodes.ts';

export interface Layout {
  readonly isStacked: boolean;
  /** The font size of the components' names. */
  readonly size: number;
  /** The titled columns. A stacked picture has none. */
  readonly zones?: Readonly<Record<'plane' | 'nodes', Rect>>;
  readonly client: Rect;
  readonly etcd: Rect;
  readonly apiserver: Rect;
  /** For kube-controller-manager and kube-scheduler, if there is room. */
  readonly watchers: Rect | undefined;
  readonly nodes: Rect;
  readonly outside: Rect | undefined;
}

const STACKED_BELOW = 940;
/** Beyond this, the picture is centred instead of stretched. */
const HEIGHT_MAX = 760;
export const ZONE_TITLE_HEIGHT = 26;

function wideLayout(area: Rect, cards: readonly Card[], { entrance }: Running): Layout {
  const [{ x, width }, height] = [area, Math.min(area.height, HEIGHT_MAX)];
  const y = area.y + (area.height - height) / 2;
  const isSparse = cards.every(({ isWorkload }) => isWorkload);
  const [padding, gap] = [8, width * 0.02];
  const size = clamp(Math.floor(Math.min(height / (isSparse ? 26 : 30), width / 70)), 14, 20);
  const [bar, arrow] = [size * (isSparse ? 2.1 : 1.85), size * (isSparse ? 1.3 : 1.1)];
  const clients = rect(x, y, width * (isSparse ? 0.115 : 0.102), height);
  const plane = rect(rightOf(clients) + gap * 0.85, y, width * (isSparse ? 0.44 : 0.49), height);
  const [nodesX, outsideWidth] = [rightOf(plane) + gap, entrance ? Math.max(88, width * 0.072) : 0];
  const nodes = rect(nodesX, y, x + width - outsideWidth - nodesX, height);
  const inPlane = (top: number, own: number) => rect(plane.x + padding, top, plane.width - 2 * padding, own);
  const watchers = inPlane(y + height - padding - bar, bar);
  const apiserver = inPlane(watchers.y - arrow - bar, bar);
  const top = y + ZONE_TITLE_HEIGHT;
  return {
    isStacked: false,
    size,
    zones: { plane, nodes },
    client: clients,
    etcd: inPlane(top, apiserver.y - arrow - top),
    apiserver,
    watchers,
    nodes: rect(nodes.x + padding, top, nodes.width - 2 * padding, y + height - padding - top),
    outside: entrance && rect(rightOf(nodes), y, outsideWidth, height),
  };
}

function stackedLayout(area: Rect, cards: readonly Card[], { entrance, nodes: all }: Running): Layout {
  const { x, y, width, height } = area;
  const isCrowded = height < 400 + 30 * cards.length;
  const [arrow, bar] = [isCrowded ? 12 : 16, isCrowded ? 36 : 40];
  const outside = entrance && rect(x, y + height - 24, width, 24);
  const linesOf = ({ rows, hasRules }: Running['nodes'][number]) =>
    Number(hasRules) + rows.length + rows.filter(({ volumes }) => volumes.length > 0).length;
  const nodesHeight = clamp(
    26 + 25 * Math.max(0, ...all.map(linesOf)),
    height * (isCrowded ? 0.19 : 0.24),
    height * 0.27,
  );
  const nodes = rect(x, (outside ? outside.y - 16 : y + height) - nodesHeight, width, nodesHeight);
  const watchers = isCrowded || height < 400 ? undefined : rect(x, nodes.y - 18 - 26, width, 26);
  const client = rect(
    x,
    (watchers ? watchers.y - arrow : nodes.y - 18) - bar,
    Math.min(230, width * 0.5),
    bar,
  );
  const serverX = rightOf(client) + 18;
  return {
    isStacked: true,
    size: width > 600 ? 16 : 13,
    client,
    etcd: rect(x, y, width, client.y - arrow - y),
    apiserver: rect(serverX, client.y, x + width - serverX, bottomOf(client) - client.y),
    watchers,
    nodes,
    outside,
  };
}

export const layoutOf = (area: Rect, cards: readonly Card[], running: Running): Layout =>
  (area.width < STACKED_BELOW ? stackedLayout : wideLayout)(area, cards, running);
