/** Reads and checks a frame, without a browser. */
import type { Frame } from '../frame.ts';

export { frameProblems } from '../frame-problems.ts';

export const textsOf = ({ items, labels }: Frame): readonly string[] =>
  [...items, ...labels].flatMap(({ paint }) => (paint?.kind === 'text' ? [paint.text] : []));
