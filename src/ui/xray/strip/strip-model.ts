import type { PartId } from '../../../protocol/ids.ts';
import { type Fault, isOnLink } from '../../../protocol/fault.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { RosterEntry } from '../../../protocol/update.ts';
import { partDisplayName } from '../../kit/part-display-name.ts';
import { isStream } from '../../narration/hop-labels.ts';
import {
  type LaneMessage,
  placeOnLane,
  travelProgress,
  type UnplacedMessage,
} from '../lanes/lane-messages.ts';

const ORDER = ['kubectl', 'kube-apiserver', 'etcd', 'kube-scheduler', 'kube-controller-manager'] as const;
export const NODES_SHOWN = 6;
const BESIDE_KUBELET = new Set<string>(['runtime', 'node-kernel', 'kube-proxy', 'network-agent']);

/** A part, or all of a kind, or a node with what runs on it: one box of the strip. */
export interface StripBox {
  readonly key: string;
  readonly kind: string;
  readonly title: string;
  readonly parts: readonly PartId[];
}

/** The parts in the map's order on one line. */
export function stripBoxesOf(roster: readonly RosterEntry[]): readonly StripBox[] {
  const stops: StripBox[] = [];
  for (const kind of ORDER) {
    const parts = roster.filter((entry) => entry.kind === kind);
    if (parts.length === 0) continue;
    const title = parts.length > 1 ? `${partDisplayName(kind)} ×${parts.length}` : partDisplayName(kind);
    stops.push({ key: kind, kind, title, parts: parts.map((p) => p.id) });
  }
  const kubelets = roster.filter((entry) => entry.kind === 'kubelet');
  for (const { id, machine } of kubelets.slice(0, NODES_SHOWN)) {
    const others = roster.filter((r) => BESIDE_KUBELET.has(r.kind) && r.machine === machine);
    stops.push({ key: machine, kind: 'node', title: machine, parts: [id, ...others.map((r) => r.id)] });
  }
  return stops;
}

/** Where a box stands, in px from the strip's left edge. */
export interface BoxPosition {
  readonly left: number;
  readonly width: number;
}

/** `level`: straight between neighbours. `above`: in the lane over the boxes. `inside`: between parts of one box, under it. */
export interface StripWire {
  readonly key: string;
  readonly a: string;
  readonly b: string;
  readonly way: 'level' | 'above' | 'inside';
  readonly wire: string;
}

const LEVEL: readonly (readonly [string, string, string])[] = [
  ['kubectl', 'kube-apiserver', 'http'],
  ['kube-apiserver', 'etcd', 'etcd'],
];

/** The wires that exist: all who talk to kube-apiserver, and within etcd and within a node. */
export function wiresOf(stops: readonly StripBox[]): readonly StripWire[] {
  const has = new Set(stops.map((stop) => stop.key));
  const wires: StripWire[] = [];
  for (const [a, b, wire] of LEVEL)
    if (has.has(a) && has.has(b)) wires.push({ key: `${a}~${b}`, a, b, way: 'level', wire });
  for (const { key, kind, parts } of stops) {
    const watches = kind === 'kube-scheduler' || kind === 'kube-controller-manager' || kind === 'node';
    if (watches && has.has('kube-apiserver'))
      wires.push({ key: `kube-apiserver~${key}`, a: 'kube-apiserver', b: key, way: 'above', wire: 'watch' });
    if (parts.length > 1)
      wires.push({
        key: `${key}~${key}`,
        a: key,
        b: key,
        way: 'inside',
        wire: kind === 'etcd' ? 'raft' : 'cri',
      });
  }
  return wires;
}

/** The wire that a message takes; undefined for parts that are not on the strip. */
export function wireOfHop(
  stops: readonly StripBox[],
  wires: readonly StripWire[],
  hop: HopEvent,
): { readonly wire: StripWire; readonly fromA: boolean } | undefined {
  const from = stops.find((stop) => stop.parts.includes(hop.from))?.key;
  const to = stops.find((stop) => stop.parts.includes(hop.to))?.key;
  const wire = wires.find((w) => (w.a === from && w.b === to) || (w.a === to && w.b === from));
  return wire && { wire, fromA: wire.a === from };
}

/** True if the fault lies on the wire: nothing passes, or not everything. */
export function isFaultOnWire(fault: Fault, wire: StripWire, stops: readonly StripBox[]): boolean {
  if (wire.way === 'inside') return false;
  const partsOf = (key: string) => stops.find((stop) => stop.key === key)?.parts ?? [];
  const touches = (part: PartId) => partsOf(wire.a).includes(part) || partsOf(wire.b).includes(part);
  if (fault.kind === 'isolate') return touches(fault.part);
  return partsOf(wire.a).some((a) => partsOf(wire.b).some((b) => isOnLink(fault, a, b)));
}

export interface StripScene {
  readonly stops: readonly StripBox[];
  readonly wires: readonly StripWire[];
  readonly places: ReadonlyMap<string, BoxPosition>;
  readonly flying: readonly HopEvent[];
  readonly us: number;
  readonly paused: boolean;
  readonly still: boolean;
}

/** Tokens of one lane. All that goes over the boxes shares one lane, whoever it is for. */
export interface StripLane {
  readonly key: string;
  readonly way: StripWire['way'];
  readonly tokens: readonly LaneMessage[];
}

const CLEAR = 5;

/** Half the width of the loop under a box, from port to port. */
export const loopHalf = ({ width }: BoxPosition): number => Math.min(58, width / 2 - 6);

const middleOf = ({ left, width }: BoxPosition): number => left + width / 2;

/** Where the messages of this instant stand on the strip. */
export function stripMessages(scene: StripScene): readonly StripLane[] {
  const lanes = new Map<
    string,
    { way: StripWire['way']; from: number; to: number; travellers: UnplacedMessage[] }
  >();
  for (const hop of scene.flying) {
    const found = wireOfHop(scene.stops, scene.wires, hop);
    const a = found && scene.places.get(found.wire.a);
    const b = found && scene.places.get(found.wire.b);
    if (!found || !a || !b) continue;
    const { wire, fromA } = found;
    const [from, to] = reachOf(wire, a, b);
    const key = wire.way === 'above' ? 'above' : wire.key;
    const lane = lanes.get(key) ?? { way: wire.way, from, to, travellers: [] };
    const share = travelProgress(hop, scene.us, scene.still);
    const toRight = wire.way === 'inside' ? hop.from < hop.to : fromA;
    lane.travellers.push({ hop, x: from + (to - from) * (toRight ? share : 1 - share), toRight });
    lanes.set(key, { ...lane, from: Math.min(lane.from, from), to: Math.max(lane.to, to) });
  }
  return [...lanes].map(([key, { way, from, to, travellers }]) => ({
    key,
    way,
    tokens: placeOnLane(travellers, from, to, scene.paused),
  }));
}

function reachOf(wire: StripWire, a: BoxPosition, b: BoxPosition): readonly [number, number] {
  if (wire.way === 'level') return [a.left + a.width + CLEAR, b.left - CLEAR];
  if (wire.way === 'above') return [middleOf(a) + CLEAR, middleOf(b) - CLEAR];
  return [middleOf(a) - loopHalf(a), middleOf(a) + loopHalf(a)];
}

/** Wires with something under way or open: these wear their colour. */
export function activeWires(scene: StripScene, open: readonly HopEvent[]): ReadonlySet<string> {
  const lit = new Set<string>();
  for (const hop of [...scene.flying, ...open]) {
    if (open.includes(hop) && isStream(hop)) continue;
    const found = wireOfHop(scene.stops, scene.wires, hop);
    if (found) lit.add(found.wire.key);
  }
  return lit;
}
