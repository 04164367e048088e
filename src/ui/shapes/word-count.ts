import type { Frame } from '../diagram/frame.ts';

/** A Chinese word has about two characters. Numbers are no words. */
const WORD = /\p{Script=Han}{1,2}|[^\s\p{Script=Han}]*[a-z][^\s\p{Script=Han}]*/giu;

/** How much a picture asks its reader to read. */
export const wordCountOf = ({ items, labels }: Pick<Frame, 'items' | 'labels'>): number =>
  [...items, ...labels].flatMap(({ paint }) => (paint?.kind === 'text' && paint.text.match(WORD)) || [])
    .length;
