/** One step as an SVG. */
import type { Frame } from '../diagram/frame.ts';
import type { Locale } from '../kit/i18n.ts';
import type { Figure, FigureStep } from './figure.ts';
import { altTextOf } from './markdown.ts';
import { sheetOf } from './sheet.ts';
import { type Look, svgDocument } from './svg-document.ts';
import { frameNodes } from './svg-node.ts';

/** With the command and the caption. Without `index`, it shows the last step, and no step number. */
export function stillSvg(figure: Figure, look: Look, index?: number): string {
  const step = figure.steps.at(index ?? -1) as FigureStep;
  const { size, canvas, base, page } = sheetOf(figure, [step], index !== undefined);
  const nodes = [...base, ...page(step, frameNodes(step.clip.frameOn(canvas)))];
  const title = altTextOf(figure, index);
  return svgDocument({ size, locale: figure.locale, title, description: step.why, nodes }, look);
}

/** Only a picture, on a transparent background, for a page that has the caption as text. */
export const frameSvg = (frame: Frame, title: string, locale: Locale, look: Look): string =>
  svgDocument({ size: frame.size, locale, title, nodes: frameNodes(frame) }, look);
