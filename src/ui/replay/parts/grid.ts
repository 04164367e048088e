import { type Box, column, row } from '../../diagram/box.ts';

/** A table of boxes. Its first column takes the spare width, and the others are centred. */
export function gridBox(rows: readonly (readonly Box[])[], gap: number): Box {
  const widthOf = (i: number) => Math.max(...rows.map((cells) => cells[i]?.width ?? 0));
  const cellBox = (cell: Box, i: number) =>
    row({ width: widthOf(i), ...(i === 0 ? { grow: 1 } : { justify: 'centre' }) }, cell);
  return column({ gap: 2 }, ...rows.map((cells) => row({ gap }, ...cells.map(cellBox))));
}
