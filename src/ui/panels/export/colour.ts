/** A colour as programs for pictures read it: opaque, and how much of it shows apart from it. */
export interface SvgFill {
  /** `#rrggbb`, or `none`. */
  readonly colour: string;
  /** 0 to 1. */
  readonly opacity: number;
}

const NOTHING: SvgFill = { colour: 'none', opacity: 0 };

/** Reads what a browser computes for a colour: `rgb(1, 2, 3)`, `rgba(…, 0.5)`, `color(srgb 0.1 0.2 0.3 / 0.5)`. Anything else is no colour. */
export function parseComputedColour(computed: string): SvgFill {
  const [, kind = '', inside = ''] = /^(rgba?|color)\((?:srgb )?([^)]*)\)$/.exec(computed) ?? [];
  const numbers = inside.split(/[\s,/]+/).map(Number);
  const [red = Number.NaN, green = Number.NaN, blue = Number.NaN, opacity = 1] = numbers;
  if (kind === '' || [red, green, blue, opacity].some(Number.isNaN) || opacity === 0) return NOTHING;
  const full = kind === 'color' ? 255 : 1;
  const hex = [red, green, blue].map((part) =>
    Math.min(255, Math.max(0, Math.round(part * full)))
      .toString(16)
      .padStart(2, '0'),
  );
  return { colour: `#${hex.join('')}`, opacity };
}
