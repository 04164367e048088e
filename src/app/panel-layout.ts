/** Chooses the position and default size of the panels from the window size. */

/** Where the panels stand: a sheet on a narrow window, beside the map on a low one, else below it. */
export type PanelPosition = 'sheet' | 'beside' | 'below';

export interface WindowSize {
  readonly widthInPx: number;
  readonly heightInPx: number;
}

const NARROW_BELOW = 1200;
/** On a lower window ten rows and a map that can be read don't fit one above the other. */
const LOW_BELOW = 860;

export function panelPositionFor({ widthInPx, heightInPx }: WindowSize): PanelPosition {
  if (widthInPx < NARROW_BELOW) return 'sheet';
  return heightInPx < LOW_BELOW ? 'beside' : 'below';
}

/** Height of a table with its command, its head and ten rows; twelve lines of YAML take less. */
const TEN_ROWS = 324;
const BARS_AND_MAP = 700;

/** The size that the panels have until a person gives them another: a width beside the map, else a height. */
export function defaultPanelSize(
  place: PanelPosition,
  wire: boolean,
  { widthInPx, heightInPx }: WindowSize,
  isPresenting = false,
): number {
  if (place === 'beside' && !wire) return Math.round(Math.min(620, widthInPx * 0.4));
  // The words on the small map grow with it, and a class has to read them.
  if (wire && isPresenting) return Math.round(heightInPx * 0.24);
  if (wire) return Math.round(heightInPx * (place === 'sheet' ? 0.38 : 0.46));
  if (place === 'sheet') return Math.round(heightInPx * 0.17);
  return Math.max(200, Math.min(TEN_ROWS, heightInPx - BARS_AND_MAP));
}
