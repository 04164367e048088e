/** A node's capacity as a length, with its Pods in a row. */

import type { Evidence } from '../../../protocol/evidence.ts';
import { type Box, type BoxOptions, type Child, column, row } from '../../diagram/box.ts';
import { clamp, type Size } from '../../diagram/geometry.ts';
import { elide, LINE_HEIGHT_IN_EM, measureText } from '../../diagram/measure-text.ts';
import { CHANGE_SHARE } from '../../diagram/tween.ts';
import type { Track, TrackBlock } from '../poses/close-up-pose.ts';
import { closedPod, podInk } from '../things/pod.ts';
import {
  bold,
  centred,
  clipped,
  code,
  icon,
  INK,
  inkOf,
  LINE,
  type Scale,
  SMALL,
  surface,
  tint,
  TONES,
} from '../basics.ts';
import { barrierPaint } from './marks.ts';

/** A request may be many times a node's capacity, so its overflow is cut off at this share. */
export const OVERFLOW_MAX = 0.13;
export const WELL_SURFACE = surface('var(--bg)', { stroke: LINE, radius: 9 });
const TICKS_MAX = 16;

export const overflowId = (node: string): string => `overflow:${node}`;
const triedId = (node: string): string => `tried:${node}`;

/** A name in the largest size that fits. Nothing if not even three letters do. */
export function nameIn(name: string, { width, height }: Size, sizeMax: number, ink: string): Child {
  const emsPerLetter = measureText(name, { size: 1, isMono: true }) / Math.max(1, name.length);
  const size = clamp(
    Math.min((width * 0.9 - 3) / name.length / emsPerLetter, height / LINE_HEIGHT_IN_EM),
    SMALL.label,
    sizeMax,
  );
  const letters = Math.floor((width - 5) / size / emsPerLetter);
  return (
    name !== '' &&
    letters >= Math.min(4, name.length) &&
    size * LINE_HEIGHT_IN_EM <= height + 0.01 &&
    code(
      name.length > letters && !/\d$/.test(name) ? `${name.slice(0, letters - 1)}…` : elide(name, letters),
      size,
      ink,
    )
  );
}

export function trackBlockBox(block: TrackBlock, size: Size, scale: Scale): Box {
  const { key, name, note, label, colour, state, emphasis, evidence } = block;
  const look = { state, colour, evidence, isOutdated: emphasis === 'muted' };
  const ink = podInk(look);
  const detail =
    note !== '' &&
    size.height >= 36 &&
    size.width > 30 &&
    clipped(note, SMALL.label, size.width - 4, ink, true);
  const mark = state === 'failing' && !detail && size.height >= 36 && size.width > 16 && icon('bad', 16, ink);
  const second = detail || mark;
  return closedPod(
    key,
    look,
    { ...size, ...(label !== '' && { target: { kind: 'pod', id: key, label } }) },
    nameIn(name, { ...size, height: size.height - (second ? second.height : 0) }, scale.subject, ink),
    second,
  );
}

/** Takes room, but has no name and cannot be selected. */
export const blankBlock = (key: string, share: number, colour: string, evidence: Evidence): TrackBlock => ({
  key,
  evidence,
  share,
  colour,
  name: '',
  note: '',
  label: '',
  state: 'ready',
  emphasis: 'muted',
});

/** A Pod that is only tried or asked for. */
export function ghostBox(
  id: string,
  name: string,
  colour: string,
  size: Size,
  scale: Scale,
  radius = 6,
): Box {
  const paint = surface(tint(colour, 0.18), { radius, stroke: colour, strokeWidth: 2, isDashed: true });
  return centred({ ...size, id, paint }, nameIn(name, size, scale.subject, inkOf(colour)));
}

export const usedOf = ({ blocks }: Track): number => blocks.reduce((sum, { share }) => sum + share, 0);

/** How much of the request fits, and how much is drawn past the end. */
function splitOf(track: Track): Readonly<Record<'free' | 'fitting' | 'excess', number>> {
  const free = Math.max(0, track.length - usedOf(track));
  return {
    free,
    fitting: Math.min(free, track.request),
    excess: track.request - free < 1e-6 ? 0 : clamp(track.request - free, 0.02, OVERFLOW_MAX),
  };
}

/** From this many times a node's size on, a request that is cut off says how large it is. */
const FACTOR_MIN = 2;

export const isOverflowing = (track: Track): boolean => splitOf(track).excess > 0;

/** Such as "13×", for a request that is too long to draw to scale. */
export function factorBox({ request, length }: Track, size: number): Child {
  const factor = request / length;
  return (
    factor >= FACTOR_MIN && Number.isFinite(factor) && bold(`${Math.round(factor)}×`, size, inkOf(TONES.bad))
  );
}

export const OVERFLOW_SURFACE = surface(tint(TONES.bad, 0.16), {
  stroke: TONES.bad,
  strokeWidth: 2,
  hatch: tint(TONES.bad, 0.6),
  radius: 2,
  isGrowing: true,
});

/** The factor, if width means an amount and there is room for it. */
function cutMark(track: Track, { width, height }: Size, { label }: Scale): Box {
  const factor = track.unit > 0 && factorBox(track, label);
  return factor && factor.width + 4 <= width && factor.height <= height
    ? row({ padding: [0, 2], paint: surface('var(--bg)', { radius: 3 }) }, factor)
    : icon('more', Math.min(width, height), INK);
}

export interface Trial {
  readonly name: string;
  readonly colour: string;

  /** The share by which the layout lets an overflow run on, out of the node. */
  readonly spill: number;
}

/** `size` is that of the longest track. The followed Pod appears at `cue`. */
export function trackBox(
  node: string,
  track: Track,
  { width, height }: Size,
  scale: Scale,
  cue: number,
  trial?: Trial,
): Box {
  const { length, unit, blocks, barrier } = track;
  const { free, fitting, excess } = splitOf(track);
  const inset = height > 36 ? 4 : 2;
  // Pods that bypass the scheduler can request more than the node has.
  const pixels = (width - inset) * Math.min(1, length / (usedOf(track) || length || 1));
  // A Pod that overflows runs on through the end of the track.
  const slot = (share: number, build: (size: Size) => Box, runsOn = false) => {
    const margin = Math.min(inset / 2, (share * pixels) / 4);
    return (
      share > 0 &&
      row(
        { width: share * pixels },
        row({ width: margin }),
        build({
          width: share * pixels - margin + (runsOn ? inset / 2 : -margin),
          height: height - 2 * inset,
        }),
      )
    );
  };

  const count = unit > 0 && length / unit <= TICKS_MAX && height > 36 ? Math.ceil(length / unit - 1.01) : 0;
  const well = row(
    {
      id: `track:${node}`,
      width: width * length,
      height,
      paint: {
        ...(unit > 0 ? WELL_SURFACE : surface('transparent')),
        ...(count > 0 && { division: unit / length }),
      },
    },
    row({ width: inset / 2 }),
    ...blocks.map((block) =>
      slot(block.share, (size) => ({
        ...trackBlockBox(block, size, scale),
        ...(block.emphasis === 'subject' && { cue }),
      })),
    ),
    barrier === undefined
      ? trial &&
          slot(
            fitting,
            (size) => ({
              ...ghostBox(triedId(node), trial.name, trial.colour, size, scale, excess > 0 ? 2 : 6),
              cue: cue - CHANGE_SHARE / 2,
            }),
            excess > 0,
          )
      : slot(free, (size) =>
          row({ ...size, cue, paint: barrierPaint(barrier), opacity: track.barrierOpacity }),
        ),
  );
  const tick = row(
    { width: unit * width, justify: 'end' },
    row({ width: 1.5, height: 5, paint: surface('var(--line3)') }),
  );
  return column(
    {},
    row(
      {},
      well,
      trial &&
        !barrier &&
        excess > 0 &&
        centred(
          {
            id: overflowId(node),
            cue,
            width: excess * width,
            height: height - 2 * inset,
            paint: OVERFLOW_SURFACE,
          },
          track.request - free > OVERFLOW_MAX + trial.spill + 0.01 &&
            cutMark(track, { width: excess * width, height: height - 2 * inset }, scale),
        ),
    ),
    row({ id: `ticks:${node}` }, ...Array.from({ length: count }, () => tick)),
  );
}

/** A track without names. `colour` is that of the request, if it is tried. */
export function thinTrackBox(
  track: Track,
  { width, height }: Size,
  colour: string | undefined,
  cue: number,
): Box {
  const { free, fitting, excess } = splitOf(track);
  const pixels = width / (1 + OVERFLOW_MAX);
  const part = (share: number, fill: string, more: BoxOptions = {}) =>
    share > 0 && row({ ...more, width: share * pixels, height, paint: surface(fill, { radius: 2 }) });
  const isCut = track.request - free > OVERFLOW_MAX;
  // As on a broken axis, gaps say that a length is left out.
  const broken = [0.4, 0.12, 0.12].flatMap((share) => [
    part(excess * share, TONES.bad, { cue }),
    row({ width: excess * 0.11 * pixels }),
  ]);
  return row(
    { width },
    row(
      { width: track.length * pixels, height, paint: { ...WELL_SURFACE, radius: 3 } },
      part(track.length - free, 'var(--line3)'),
      colour !== undefined && part(fitting, colour, { cue }),
    ),
    ...(colour === undefined ? [] : isCut ? broken : [part(excess, TONES.bad, { cue })]),
  );
}
