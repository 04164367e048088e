/** One run of a dial's experiment as stacked columns over time. */
import { durationOf, marksOf } from '../../../../src/lessons/format/dial.ts';
import type { PlotDial } from '../../../../src/lessons/format/lesson.ts';
import type { Samples } from '../../../../src/protocol/experiment.ts';
import { type Frame, type Item, mix, type Paint } from '../../../../src/ui/diagram/frame.ts';
import { type Rect, rect, type Size } from '../../../../src/ui/diagram/geometry.ts';
import { measureText } from '../../../../src/ui/diagram/measure-text.ts';
import type { Translate } from '../../../../src/ui/kit/i18n.ts';
import { INK, QUIET, surface } from '../../../../src/ui/shapes/basics.ts';

export interface Plot {
  readonly dial: PlotDial;
  readonly samples: Samples;
  /** The highest column of all runs. */
  readonly top: number;
  readonly headline: string;
  /** Of a series or a mark. */
  readonly nameOf: (text: string) => string;
}

const [LEFT, TOP, HEIGHT, ROW, TICKS] = [34, 64, 170, 24, 4];

function colourOf(name: PlotDial['plot'][number]['color']): string {
  if (name.startsWith('app-')) return `var(--${name})`;
  // As in the player, unhealthy states are paler, so that they do not differ by hue alone.
  return mix('var(--bg)', `var(--st-${name})`, name === 'ready' || name === 'failed' ? 1 : 0.4);
}

const item = (paint: Paint, at: Rect): Item => ({
  id: '',
  parent: '',
  rect: at,
  paint,
  target: undefined,
  cue: undefined,
});

function label(text: string, x: number, y: number, colour = QUIET, size = 15): Item {
  const style = { size, colour, isBold: size > 15 };
  return item({ kind: 'text', text, ...style }, rect(x, y, measureText(text, style), ROW));
}

export function plotFrameOf({ dial, samples, top, headline, nameOf }: Plot, size: Size, t: Translate): Frame {
  const [width, bottom, durationInUs] = [size.width - LEFT - 10, TOP + HEIGHT, durationOf(dial.run)];
  const pitch = width / samples.length;
  const columns = samples.flatMap((counts, column) => {
    let y = bottom;
    return dial.plot.flatMap(({ color }, i) => {
      const height = (HEIGHT * (counts[i] ?? 0)) / top;
      y -= height;
      const at = rect(LEFT + column * pitch, y, pitch * 0.85, height);
      return height > 0 ? item(surface(colourOf(color), { radius: 0 }), at) : [];
    });
  });
  const ticks = Array.from({ length: TICKS }, (_, i) => {
    const n = Math.round((durationInUs * i) / TICKS / 1e5) / 10;
    return label(t('exhibit.dial.seconds', { n }), LEFT + (width * i) / TICKS, bottom + 4);
  });
  const marks = marksOf(dial.run).map(({ text, atUs }) =>
    label(`↓ ${nameOf(text)}`, LEFT + (width * atUs) / durationInUs, TOP - ROW, INK),
  );
  const legend = dial.plot.flatMap(({ text, color }, i) => {
    const y = bottom + (i + 1.6) * ROW;
    const swatch = item(surface(colourOf(color), { radius: 3 }), rect(LEFT, y + 5, 14, 14));
    return [swatch, label(nameOf(text), LEFT + 22, y, INK)];
  });
  const axis = item(surface('var(--line3)', { radius: 0 }), rect(LEFT, bottom, width, 1));
  const scale = [label(String(top), 10, TOP - ROW / 2), label('0', 10, bottom - ROW / 2)];
  const items = [
    label(headline, LEFT, 8, INK, 20),
    ...scale,
    ...columns,
    axis,
    ...ticks,
    ...marks,
    ...legend,
  ];
  return { size, items, wires: [], labels: [] };
}
