/** Draws a subject in one format, and writes its Markdown. */
import { drawAnimation } from '../../../figure/animated-svg.ts';
import { altTextOf, figureFileName, imageMarkdown, mermaidMarkdown } from '../../../figure/markdown.ts';
import { mermaidOf } from '../../../figure/mermaid.ts';
import { stillSvg } from '../../../figure/still-svg.ts';
import type { Look } from '../../../figure/svg-document.ts';
import { loadCatalog } from '../../../kit/catalog.ts';
import { type Locale, translatorFor } from '../../../kit/i18n.ts';
import type { Format } from './offers.ts';
import type { Subject } from './subject.ts';

export interface Choice extends Look {
  readonly subject: Subject;
  readonly format: Format;
  readonly locale: Locale;
}

export interface Drawing {
  readonly choice: Choice;
  /** An SVG, or a Mermaid diagram. */
  readonly content: string;
  readonly alt: string;
  /** Without an extension. */
  readonly name: string;
}

/** Lets the page paint and take input. Rejects if the work is no longer wanted. */
export async function pause(signal: AbortSignal): Promise<void> {
  await new Promise((resume) => {
    setTimeout(resume);
  });
  signal.throwIfAborted();
}

/** A figure of one step needs no number. */
export function indexOf({ subject, format, locale }: Choice): number | undefined {
  return format === 'step' && subject.figureIn(translatorFor(locale)).steps.length > 1
    ? subject.index
    : undefined;
}

export async function draw(choice: Choice, signal: AbortSignal): Promise<Drawing> {
  const { subject, format, locale } = choice;
  await Promise.all([loadCatalog(locale), pause(signal)]);
  const t = translatorFor(locale);
  const [figure, index] = [subject.figureIn(t), indexOf(choice)];
  const suffix = format === 'animation' ? 'animated' : index === undefined ? '' : String(index + 1);
  const name = figureFileName(subject.name, suffix).replace(/\.svg$/, '');
  const about = { choice, name, alt: altTextOf(figure, index) };
  if (format === 'mermaid') return { ...about, content: mermaidOf(subject.sequenceIn?.(t) ?? []) };
  if (format !== 'animation') return { ...about, content: stillSvg(figure, choice, index) };
  for (const drawing = drawAnimation(figure, choice); ; await pause(signal)) {
    const { done, value } = drawing.next();
    if (done) return { ...about, content: value };
  }
}

export function markdownOf(
  { choice, content, alt, name }: Drawing,
  extension: string,
  link?: string,
): string {
  return choice.format === 'mermaid'
    ? mermaidMarkdown(content, link, translatorFor(choice.locale))
    : imageMarkdown(alt, `${name}.${extension}`, link);
}
