/** Tags, chips and clipped code, and placing them inside a card. */
import { arrange, type Box, row, text } from '../../../diagram/box.ts';
import type { Surface } from '../../../diagram/frame.ts';
import { type Point, rect } from '../../../diagram/geometry.ts';
import { clipText, MONO_ADVANCE_IN_EM } from '../../../diagram/measure-text.ts';
import { GROUND, inkOf, surface } from '../../../shapes/basics.ts';
import { type Anchor, ANCHORS, type Sketch } from '../../../shapes/sketch.ts';

export const TEXT_SIZE_MIN = 13;

export const smaller = (size: number, share = 0.8): number =>
  Math.max(TEXT_SIZE_MIN, Math.round(size * share));

export function clippedCode(
  content: string,
  size: number,
  width: number,
  colour: string,
  isBold = true,
): Box {
  const style = { size, colour, isBold, isMono: true };
  return text(clipText(content, style, width), style);
}

/** A long text gets smaller before it loses its end. */
export function fittedCode(content: string, size: number, width: number, colour: string, isBold = true): Box {
  const fitting = Math.floor(width / (Math.max(1, content.length) * MONO_ADVANCE_IN_EM));
  return clippedCode(content, Math.min(size, Math.max(smaller(size, 0.7), fitting)), width, colour, isBold);
}

export interface ChipSize {
  readonly size: number;
  /** Of the whole chip. */
  readonly widthMax: number;
}

export const chip = (content: string, { size, widthMax }: ChipSize, ink: string, paint: Surface): Box =>
  row(
    { padding: [0, size * 0.4], height: size * 1.45, width: size * 2.2, justify: 'centre', paint },
    fittedCode(content, size, widthMax - size * 0.8, ink),
  );

/** A selector is filled, and a label is hollow. */
export function tag(
  content: string,
  { size, widthMax }: ChipSize,
  colour: string,
  look: 'filled' | 'hollow' | 'dashed',
): Box {
  const [isFilled, hole] = [look === 'filled', size * 0.3];
  const ink = isFilled ? GROUND : inkOf(colour);
  const paint: Surface = isFilled
    ? { kind: 'tag', fill: inkOf(colour) }
    : { kind: 'tag', fill: GROUND, stroke: colour, strokeWidth: 1.6, isDashed: look === 'dashed' };
  const eye = surface(isFilled ? ink : 'none', { stroke: ink, strokeWidth: 1.2, radius: hole });
  return row(
    { padding: [0, size * 0.35], gap: size * 0.25, height: size * 1.45, paint },
    row({ padding: [0, 1] }, row({ width: hole, height: hole, paint: eye })),
    fittedCode(content, size, widthMax - size * 1.25 - 2, ink),
  );
}

/** Places boxes as children of `parent`, so that the page paints them above it and inside its target. */
export const placerIn =
  (sketch: Sketch, parent: string) =>
  (id: string, box: Box, { x, y }: Point, [left, top]: Anchor = ANCHORS.left): void => {
    const at = rect(x - box.width * left, y - box.height * top, box.width, box.height);
    sketch.items.push(
      ...arrange({ ...box, id }, at).map((item) => ({ ...item, parent: item.parent || parent })),
    );
  };
