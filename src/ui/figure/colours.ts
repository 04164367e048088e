/** Turns the scene's colours, which are CSS variables and mixes of them, into numbers. */
import style from './style.json' with { type: 'json' };

export type Scheme = 'light' | 'dark';

export interface Colour {
  /** `#rrggbb` */
  readonly hex: string;
  readonly opacity: number;
}

const INNERMOST_MIX = /color-mix\(in srgb, #(\w{8}) (\d+)%, #(\w{8})\)/;

const channelsOf = (hex: string): readonly number[] =>
  [0, 2, 4, 6].map((at) => Number.parseInt(hex.slice(at, at + 2), 16));

/** As in CSS, a transparent colour adds no hue. */
function mixed(_: string, to: string, percent: string, from: string): string {
  const [a, b, share] = [channelsOf(to), channelsOf(from), Number(percent) / 100];
  const [weightA, weightB] = [(a[3] ?? 0) * share, (b[3] ?? 0) * (1 - share)];
  const alpha = weightA + weightB;
  const rgb = [0, 1, 2].map((i) => ((a[i] ?? 0) * weightA + (b[i] ?? 0) * weightB) / (alpha || 1));
  return `#${[...rgb, alpha].map((value) => Math.round(value).toString(16).padStart(2, '0')).join('')}`;
}

export function resolveColour(css: string, scheme: Scheme): Colour {
  const tokens: Readonly<Record<string, string>> = style[scheme];
  let text = css
    .replaceAll(/var\(--([\w-]+)\)/g, (whole, name: string) => tokens[name] ?? whole)
    .replaceAll(/#\w{6}\b/g, '$&ff')
    .replaceAll('transparent', '#00000000');
  while (INNERMOST_MIX.test(text)) text = text.replace(INNERMOST_MIX, mixed);
  if (!/^#\w{8}$/.test(text)) throw new Error(`The theme has no colour "${css}".`);
  return { hex: text.slice(0, 7), opacity: Math.round(Number.parseInt(text.slice(7), 16) / 2.55) / 100 };
}
