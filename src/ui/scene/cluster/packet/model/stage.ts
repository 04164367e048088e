/** Where things are in an opened node: its Pods on a bridge, and its kernel to their right. */
import {
  boundsOf,
  inflate,
  type Point,
  point,
  type Rect,
  rect,
  rectAround,
} from '../../../../diagram/geometry.ts';
import { NODE } from '../../../layout.ts';
import type { Topology } from '../../model/topology.ts';
import { isMode, type PacketStep } from './packet-step.ts';

/** Every label has this size, so that it is about 20 px high when three nodes fill a projector. */
export const TEXT = 21.5;
export const WIDTH = 1000;
const ROWS_MAX = 3;
const PITCH = 178;
const SPINE_GAP = 22;

/** Offsets from a node's top left corner. */
export const AT = {
  podsY: 43,
  podHeight: 54,
  laneY: 137,
  /** The gaps above and below the node. */
  aboveY: -8,
  belowY: 170,
  kernelX: 446,
  forkX: 460,
  serviceX: 592,
  serviceY: 78,
  endpointX: 862,
  joinX: 980,
} as const;

export const SLOTS = 3;
export const podBoxOf = (slot: number): Rect => rect(14 + slot * 143, AT.podsY, 138, AT.podHeight);
export const PROXY_BOX = rect(276, 7, 162, 30);

export const ENDPOINTS_MAX = 4;
export const endpointYOf = (index: number, count: number): number =>
  count < ENDPOINTS_MAX ? AT.serviceY + (index - (count - 1) / 2) * (count < 3 ? 36 : 30) : 25 + index * 27;

export interface Row extends Point {
  readonly node: string;
}

export interface Stage {
  readonly rows: readonly Row[];
  /** The network between the nodes runs down this line. */
  readonly spineX: number;
  /** The link that skips a node has a line of its own, unless the outside is in the way. */
  readonly bypassX: number;
  /** Stands for everything outside the cluster. */
  readonly outside: Rect;
  readonly isNarrow: boolean;
}

export const within = (row: Point, x: number, y: number): Point => point(row.x + x, row.y + y);
export const boxOf = (row: Point): Rect => rect(row.x, row.y, WIDTH, NODE.height);

export const linkXOf = ({ spineX, bypassX }: Stage, a: Point, b: Point): number =>
  Math.abs(a.y - b.y) > PITCH ? bypassX : spineX;

/** Where a link is cut. */
export const cutOf = (stage: Stage, a: Point, b: Point): Point =>
  point(linkXOf(stage, a, b), (a.y + b.y) / 2 + AT.laneY);

/** Up to three nodes open, in a column. */
export function stageOf(step: PacketStep, { machines }: Topology, isNarrow: boolean): Stage {
  const names = machines.map(({ name }) => name);
  const wanted = [...new Set([...step.nodes.filter((name) => names.includes(name)), ...names])];
  const shown = names.filter((name) => wanted.slice(0, ROWS_MAX).includes(name));
  const rows = shown.map((node, i): Row => ({ node, x: 0, y: i * PITCH }));
  const spineX = WIDTH + SPINE_GAP;
  const top = rows.find(({ node }) => node === step.connection?.node)?.y ?? 0;
  const bypassX = spineX + (hasOutside(step) ? 0 : SPINE_GAP * 2);
  return { rows, spineX, bypassX, outside: rect(spineX + SPINE_GAP, top + 18, 132, 80), isNarrow };
}

export const hasOutside = ({ connection, part }: PacketStep): boolean =>
  connection !== undefined && !isMode(part) && (connection.client === '' || connection.serverNode === '');

/** The comparison of kube-proxy's modes grows out of a kernel, over all nodes. */
export const lookupBoxOf = ({ rows: [first], isNarrow }: Stage): Rect =>
  isNarrow
    ? rect((first?.x ?? 0) + 400, (first?.y ?? 0) + 6, 590, 440)
    : rect((first?.x ?? 0) + 156, (first?.y ?? 0) + 42, WIDTH - 100, 400);

/** Where kube-apiserver's watch events come from. */
export const WATCH_SOURCE = point(-166, 268);

export function areaOf(step: PacketStep, stage: Stage): Rect {
  const { part } = step;
  if (isMode(part) && stage.isNarrow) return lookupBoxOf(stage);
  return inflate(
    boundsOf([
      ...stage.rows.map((row) => ({ ...boxOf(row), width: stage.bypassX })),
      ...(isMode(part) ? [lookupBoxOf(stage)] : []),
      ...(hasOutside(step) ? [stage.outside, { ...stage.outside, y: stage.outside.y - 30 }] : []),
      ...(part === 'rules' || part === 'policy' ? [rectAround(WATCH_SOURCE, 150, 0)] : []),
    ]),
    14,
  );
}
