/** The least that can be read on the page, in px as drawn; from the last row of a classroom it is more. */
const LEAST = { normal: 11, large: 14 } as const;

/** What the smallest words of a card are set in, in the picture's px. */
export const SMALLEST_TEXT = 11;
/** The same where cards say less. */
export const SMALLEST_COMPACT_TEXT = 12;

export type TextSize = keyof typeof LEAST;

/** Size that the smallest text of the picture must have to be read at a zoom, in the picture's whole px. */
export const legibleAt = (zoom: number, size: TextSize): number => Math.ceil(LEAST[size] / zoom - 0.1);

/** With so much more zoom a later form is worth what it leaves out. */
const WORTH_IT = 1.1;

/**
 * Index of the first form whose smallest text can be read, by the zoom that each would have and the px that its smallest text is set in. Where none
 * can, the first that no other outdoes by much.
 */
export function mostReadable(
  zooms: readonly number[],
  smallestInPx: readonly number[],
  size: TextSize,
): number {
  const readable = zooms.findIndex((zoom, index) => zoom * (smallestInPx[index] ?? 0) >= LEAST[size]);
  if (readable >= 0) return readable;
  let best = 0;
  zooms.forEach((zoom, index) => {
    if (zoom > (zooms[best] ?? 0) * WORTH_IT) best = index;
  });
  return best;
}
