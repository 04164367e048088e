/** What every part of the picture is drawn from, and what each kernel shows. */
import { type Box, row } from '../../../diagram/box.ts';
import { centreOf, type Rect } from '../../../diagram/geometry.ts';
import type { Translate } from '../../../kit/i18n.ts';
import type { Scale } from '../../../shapes/basics.ts';
import type { Connection } from '../../../trace/traffic/connection.ts';
import { isSevered } from '../../../cluster-model/components/severed.ts';
import type { Reading } from './declaration.ts';
import type { Sketch } from '../../../shapes/sketch.ts';
import { isFromPod, isTranslated, type PacketStep } from './packet-step.ts';
import type { Clock } from './phases.ts';
import type { OpenNode, PacketPicture, ShownRules } from './picture.ts';

export interface Scene extends PacketPicture {
  readonly sketch: Sketch;
  readonly scale: Scale;
  readonly reading: Reading;
  readonly t: Translate;
  /** Each kernel is below its Pods, not beside them. */
  readonly isStacked: boolean;
  /** That of the Service. */
  readonly colour: string;
  readonly progress: number;
  readonly at: Clock;
  /** By node: its rules before a step that shows them being written. */
  readonly before: ReadonlyMap<string, ShownRules | undefined> | undefined;
  readonly stations: Map<string, Box>;
}

/** The share of the motion by which rules have been written. */
export const WRITTEN = 0.85;

export const isSync = ({ part }: PacketStep): boolean => part === 'rules' || part === 'policy';

/** The client and CoreDNS then need the node's width, so the queries go below them. */
export const isLookupOnOneNode = ({ step, rows, isStacked }: Scene): boolean =>
  step.part === 'dns' && rows.length === 1 && !isStacked;

/** A cut that is made at the hold belongs to the next step. */
export const isCut = ({ reading, step }: Scene, from: string, to: string): boolean =>
  from !== to &&
  isSevered(
    [[`kernel/${from}`, `kernel/${to}`]],
    reading.trace.faultsAt(step.us - 1).map(({ fault }) => fault),
  );

/** Reserves room for a box that trails pass under, or that appears during the motion. */
export function station({ stations }: Scene, id: string, box: Box, opacity = 1): Box {
  if (opacity > 0) stations.set(id, { ...box, opacity, grow: 1 });
  return row({ id, width: box.width, height: box.height });
}

export const findRect = ({ sketch }: Scene, id: string): Rect | undefined =>
  sketch.items.find((item) => item.id === id)?.rect;

export function drawStations(scene: Scene): void {
  for (const [id, box] of scene.stations) {
    const at = findRect(scene, id);
    if (at) scene.sketch.label(`over:${id}`, { ...box, width: at.width }, centreOf(at));
  }
}

export type KernelView = 'rules' | 'idle' | 'policies' | 'routes' | 'range' | 'queries' | 'nat' | 'hidden';

/** The step's packet passes one entry of its first node: its SNAT, or the translation that a reply to a Pod reverses. */
function passesNat(step: PacketStep, connection: Connection): boolean {
  const hasSnat = connection.source !== connection.newSource;
  if (step.part === 'reply')
    return isFromPod(step) && ((hasSnat && connection.server === '') || isTranslated(connection));
  return step.part === 'snat' && hasSnat;
}

function viewOfRequest(step: PacketStep, connection: Connection, open: OpenNode): KernelView {
  const [{ part, service }, isFirst] = [step, open.node === connection.node];
  if (part === 'dns') return isFirst ? 'queries' : 'idle';
  if (isFirst && passesNat(step, connection)) return 'nat';
  const isOnward = part === 'route' || part === 'drop';
  if (isOnward && open.policies.length > 0 && !(isFirst && isTranslated(connection))) return 'policies';
  if (service === undefined) return 'routes';
  return isFirst && (part !== 'reply' || connection.outcome === 'rejected') ? 'rules' : 'idle';
}

export function kernelViewOf({ step, reading }: Scene, open: OpenNode): KernelView {
  if (reading.has('hide:rules')) return 'hidden';
  if (step.connection) return viewOfRequest(step, step.connection, open);
  if (step.part === 'cidr' || step.part === 'cni') return 'range';
  if (step.service && step.part !== 'policy') return 'rules';
  return open.policies.length > 0 ? 'policies' : 'routes';
}
