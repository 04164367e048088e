/** The pieces that the pictures of etcd share. */
import type { KubeObject } from '../../../../kube/json/value.ts';
import type { HopEvent } from '../../../../protocol/trace.ts';
import { type Evidence, observedAll } from '../../../../protocol/evidence.ts';
import { type Box, column, row } from '../../../diagram/box.ts';
import { ramp } from '../../../diagram/easing.ts';
import type { Point } from '../../../diagram/geometry.ts';
import { elide } from '../../../diagram/measure-text.ts';
import { shortName } from '../../../widgets/objects/short-name.ts';
import { bold, centred, code, GROUND, inkOf, QUIET, surface, tint, TONES } from '../../../shapes/basics.ts';
import { sheetSurface } from '../../../shapes/things/record.ts';
import type { Reading } from './declaration.ts';
import { ANCHORS, type Anchor, type Sketch } from '../../../shapes/sketch.ts';
import type { RaftLayout } from './layout.ts';
import { quorumSizeOf } from './members.ts';
import type { Pose } from './motion.ts';
import type { RaftStep } from './raft-step.ts';

export const RAFT = 'var(--w-raft)';
export const NOW = 'var(--now)';
export const WELL = surface(tint(QUIET, 0.07), { radius: 9 });

/** Everything that a part of the picture is drawn from. */
export interface Scene {
  readonly sketch: Sketch;
  readonly reading: Reading;
  readonly layout: RaftLayout;
  readonly step: RaftStep;
  readonly pose: Pose;
}

export const rowOf = ({ pose }: Scene, member: string): number =>
  pose.members.findIndex(({ id }) => id === member);

export const isIsolated = ({ pose }: Scene, member: string): boolean =>
  pose.motion.faults.some((fault) => fault.kind === 'isolate' && fault.part === member);

/** The app's colour for an object key. */
export function colourOfKey({ trace, cluster }: Reading, key: string): string {
  const object = trace.objectHistory(key).find((version) => version.object)?.object;
  return object ? cluster.colourOf(object as KubeObject) : QUIET;
}

export const nameOfKey = (key: string): string => shortName(key.slice(key.lastIndexOf('/') + 1), 8);

interface Entry {
  readonly evidence: Evidence | undefined;
  readonly colour: string;
  readonly name: string;
  /** From 0 to 1. A committed entry is filled. */
  readonly committed: number;
  readonly width: number;
  readonly height: number;
  readonly opacity: number;
}

export function entryBox({ colour, name, committed, ...size }: Entry, textSize: number): Box {
  const line = (share: number) =>
    row({ width: size.width * share, height: 3, paint: surface(tint(colour, 0.7)) });
  return centred(
    { ...size, paint: { ...sheetSurface(colour, 0.06 + 0.24 * committed), strokeWidth: 2 } },
    name === ''
      ? column({ gap: size.height / 7, align: 'start' }, line(0.5), line(0.3))
      : code(elide(name, Math.floor((size.width - 2) / (textSize * 0.6))), textSize),
  );
}

/** One dot for each member, and a tick after those that make a quorum. */
export function tallyBox(count: number, all: number, text: string, size: number): Box {
  const dots = Array.from({ length: all }, (_, i) =>
    row({
      width: size * 0.8,
      height: size * 0.8,
      paint: surface(i < count ? NOW : GROUND, { radius: size, stroke: i < count ? NOW : QUIET }),
    }),
  );
  const tick = row({ width: 2, height: size * 1.3, paint: surface(QUIET) });
  return row({ gap: 4 }, ...dots.toSpliced(quorumSizeOf(all), 0, tick), bold(text, size));
}

export const tagBox = (text: string, size: number): Box =>
  row({ padding: [1, 8], paint: surface(NOW, { radius: 5 }) }, bold(text, size, 'var(--nowink)'));

export const pillBox = (text: string, colour: string, size: number): Box =>
  row(
    { padding: [1, size * 0.4], paint: surface(GROUND, { stroke: colour, strokeWidth: 2, radius: size }) },
    bold(text, size, inkOf(colour)),
  );

interface Travel {
  /** Undefined for a message that has not been sent. */
  readonly evidence: Evidence | undefined;
  readonly share: number;
}

export const travelOf = ({ pose }: Scene, hop: HopEvent | undefined): Travel => ({
  evidence: observedAll([hop]),
  share: pose.shareOf(hop),
});

/** An arrow, as far as its message has travelled. */
export function drawArrow(
  sketch: Sketch,
  id: string,
  points: readonly Point[],
  { share, evidence, colour = TONES.good, opacity = 1 }: Travel & { colour?: string; opacity?: number },
): void {
  if (share > 0 && opacity > 0)
    sketch.wire(id, points, { colour, opacity, width: 3, evidence, drawn: share });
}

/** A label that appears while its message travels. */
export function drawVerb(
  sketch: Sketch,
  id: string,
  box: Box,
  { at, share, evidence, anchor = ANCHORS.centre }: Travel & { at: Point; anchor?: Anchor },
): void {
  const opacity = ramp(share, 0.1, 0.5);
  if (opacity > 0) sketch.label(id, { ...box, evidence, opacity }, at, anchor);
}
