/** The small pieces that every shape is made of. */
import { type Box, type BoxOptions, type Child, column, row, text } from '../diagram/box.ts';
import { mix, type Surface } from '../diagram/frame.ts';
import { clipText, elide, wrapText } from '../diagram/measure-text.ts';
import type { Countdown, Note, Tone } from './poses/pose.ts';
import type { IconName } from './icons.ts';

export interface Scale {
  /** Font sizes. */
  readonly subject: number;
  readonly label: number;
  readonly gap: number;
  readonly padding: number;
  /** Longer names lose their middle. */
  readonly lettersMax: number;
}

export const LARGE: Scale = { subject: 20, label: 16, gap: 6, padding: 12, lettersMax: 26 };
export const MEDIUM: Scale = { subject: 16, label: 14, gap: 5, padding: 9, lettersMax: 24 };
export const SMALL: Scale = { subject: 13, label: 13, gap: 3, padding: 6, lettersMax: 22 };

/** How a step fits its canvas. Each step of `fold` leaves out more of a close-up's context. */
export interface Fit {
  readonly scale: Scale;
  readonly fold: 0 | 1 | 2;
  readonly isRoomy: boolean;
  readonly isStacked: boolean;
}

/** The opacity of what is only previewed, or beside the point of a preview. */
export const FADED = 0.4;

export const INK = 'var(--t1)';
export const QUIET = 'var(--t3)';
export const GROUND = 'var(--s1)';
export const LINE = 'var(--line2)';

export const TONES: Readonly<Record<Tone, string>> = {
  plain: 'var(--t2)',
  good: 'var(--st-ready)',
  warning: 'var(--st-warning)',
  bad: 'var(--st-failed)',
};

/** Some app colours are too light or too dark for text. */
export const inkOf = (colour: string): string => mix(colour, INK, 0.28);
export const tint = (colour: string, share = 0.1): string => mix(GROUND, colour, share);

export const word = (content: string, size: number, colour = QUIET): Box => text(content, { size, colour });
export const bold = (content: string, size: number, colour = INK): Box =>
  text(content, { size, colour, isBold: true });
export const code = (content: string, size: number, colour = INK): Box =>
  text(content, { size, colour, isBold: true, isMono: true });

export const paragraph = (content: string, size: number, width: number, colour = QUIET): Box =>
  column({}, ...wrapText(content, { size }, width, 4).map((line) => word(line, size, colour)));

export const icon = (name: IconName, size: number, colour: string): Box =>
  row({ width: size, height: size, paint: { kind: 'icon', name, colour } });

export const surface = (fill: string, more: Partial<Surface> = {}): Surface => ({
  kind: 'rect',
  fill,
  radius: 6,
  ...more,
});

/** The ground of a namespace or of the control plane. */
export const FLOOR = surface(mix('var(--bg)', QUIET, 0.11), { radius: 16 });

export const centred = (options: BoxOptions, ...children: readonly Child[]): Box =>
  column({ align: 'centre', justify: 'centre', ...options }, ...children);

/** A component. An idle one recedes, but its text keeps its contrast. */
export const panelSurface = (isActive: boolean, isBroken = false): Surface =>
  surface(isActive ? GROUND : mix('var(--bg)', GROUND, 0.55), {
    radius: 13,
    stroke: isBroken ? TONES.bad : isActive ? 'var(--line3)' : 'var(--line)',
    strokeWidth: isActive || isBroken ? 1.6 : 1.2,
  });

export function noteBox({ text: content, tone, icon: own }: Note, size: number, lettersMax = 40): Box {
  const colour = TONES[tone];
  return row(
    { gap: 5, padding: [2, 6], paint: surface(tint(colour)) },
    icon(own ?? tone, size, colour),
    bold(elide(content, lettersMax), size, inkOf(colour)),
  );
}

export const faultBox = (fault: string | undefined, size: number): Child =>
  fault !== undefined && noteBox({ text: fault, tone: 'bad', icon: 'fault' }, size);

export const failureMark = (size: number): Box =>
  centred(
    { width: size, height: size, paint: surface(TONES.bad, { radius: 3 }) },
    icon('cross', size - 2, GROUND),
  );

export function countdownBox({ value, label, start, share }: Countdown, scale: Scale, isRow = false): Box {
  // The digits confirm what the ring has shown.
  const digits = { ...bold(value, scale.subject), ...(start !== share && { cue: 0.8 }) };
  const size = Math.max(scale.subject * 3.6, digits.width + 24);
  const ring = centred(
    { width: size, height: size, paint: { kind: 'ring', start, share, colour: 'var(--now)' } },
    digits,
  );
  return isRow
    ? row(
        { gap: scale.padding, justify: 'centre' },
        ring,
        paragraph(label, scale.subject, scale.subject * 15, INK),
      )
    : centred({ gap: 2 }, ring, bold(label, scale.label));
}

/** One line, which loses its end if it is too wide. */
export function clipped(content: string, size: number, width: number, colour = QUIET, isBold = false): Box {
  const style = { size, colour, isBold };
  return text(clipText(content, style, width), style);
}
