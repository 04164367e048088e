/** Rows and columns that turn on a narrow canvas. */
import { type Box, type BoxOptions, type Child, column, row } from '../../diagram/box.ts';
import { centred } from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';

/** Side by side, or one below the other on a phone. */
export const flow = ({ isNarrow }: Sketch, options: BoxOptions, ...children: readonly Child[]): Box =>
  (isNarrow ? column : row)({ align: 'stretch', ...options }, ...children);

/** Room for an arrow in a `flow`, in units of the subject's size. */
export const gapBox = ({ isNarrow, scale }: Sketch, wide: number, narrow = 2.8): Box =>
  row(isNarrow ? { height: scale.subject * narrow } : { width: scale.subject * wide });

/** Room for wires between two boxes, in a row or in a column. */
export const lane = (width: number, height = 30): Box => centred({ grow: 1, width, height });

/** Across a `flow`: one below the other, or side by side on a phone. */
export const crossFlow = ({ isNarrow }: Sketch, options: BoxOptions, ...children: readonly Child[]): Box =>
  (isNarrow ? row : column)({ align: 'stretch', ...options }, ...children);
