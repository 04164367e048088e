/** The definition of a running Pod: a block, or a frame around its containers. A picture only chooses its size and lines. */
import type { Cited } from '../../../protocol/evidence.ts';
import type { Box, BoxOptions, Child } from '../../diagram/box.ts';
import type { Surface, Target } from '../../diagram/frame.ts';
import type { PodState } from '../poses/pose.ts';
import { centred, GROUND, INK, inkOf, QUIET, surface, tint, TONES } from '../basics.ts';

export const podId = (key: string): string => `pod:${key}`;

export const podTarget = (key: string, note = ''): Target => ({
  kind: 'pod',
  id: key,
  label: `Pod ${key.split('/').at(-1)}${note && `, ${note}`}`,
});

export interface PodLook {
  readonly colour: string;
  readonly state: PodState;
  readonly isOutdated?: boolean;
  /** It is beside the point of the step. */
  readonly isMuted?: boolean;
  /** The step points at it. */
  readonly isOutlined?: boolean;
}

/** Containers, and the cells of charts that count Pods, show their states in the same way. */
export function blockLook(
  { state, isOutdated, isMuted }: Omit<PodLook, 'colour'>,
  colour: string,
): { readonly paint: Surface; readonly ink: string } {
  const outlined = (stroke: string, more: Partial<Surface>) => ({
    paint: surface(tint(stroke), { stroke, strokeWidth: 1.8, ...more }),
    ink: inkOf(stroke),
  });
  switch (state) {
    case 'ready':
      if (isMuted) return { paint: surface(tint(colour, 0.14), { stroke: tint(colour, 0.6) }), ink: INK };
      return isOutdated
        ? { paint: surface(tint(colour, 0.36)), ink: INK }
        : { paint: surface(inkOf(colour)), ink: GROUND };
    case 'starting':
      return outlined(colour, { isDashed: true });
    case 'failing':
      return outlined(TONES.bad, { isDashed: true });
    case 'terminating':
      return outlined(colour, { hatch: tint(colour, 0.24) });
    case 'off':
      return outlined(QUIET, { isDashed: true });
    case 'finished':
      return outlined(TONES.plain, {});
  }
}

export const podInk = (look: PodLook): string => blockLook(look, look.colour).ink;

export function closedPod(
  key: string,
  look: PodLook & Cited,
  options: BoxOptions,
  ...lines: readonly Child[]
): Box {
  const paint = {
    ...blockLook(look, look.colour).paint,
    ...(look.isOutlined && { stroke: 'var(--barrier)', strokeWidth: 4.5 }),
  };
  return centred({ id: podId(key), paint, evidence: look.evidence, ...options }, ...lines);
}

/** It is dashed while it has no sandbox. */
export const openPodShape = (
  { key, evidence }: Cited & { readonly key: string },
  colour: string,
  hasSandbox = true,
): BoxOptions => ({
  id: podId(key),
  evidence,
  target: podTarget(key),
  paint: surface(tint(colour, 0.08), { stroke: colour, strokeWidth: 2.3, radius: 12, isDashed: !hasSandbox }),
});
