/** How many Pod chips fit on a node of the Story map, and in which form. */
import { type PodView, shortStatus } from './pod-view.ts';

/** Px between two chips, and the room that "+3" takes. */
const GAP = 6;
const MORE_WIDTH = 32;
/** Narrower than this a chip could name no Pod. */
const CHIP_WIDTH_MIN = 96;
/** Letters of 18 px, on average and a little more; where a name is cut, its wide middle counts. */
const LETTER = 9.6;
const CUT_LETTER = 11.2;
const PADDING = 24;
const ICON = 30;
const GLYPH = 25;
const BETWEEN = 12;

/** Longer than `Running`, `Pending` and `Creating`. */
export const isLongStatus = (word: string): boolean => word.length >= 9;

/** How many Pods a node's place in a Story has room to name, and how wide each may be. */
export function podChipCapacity(
  pods: readonly PodView[],
  widthInPx: number,
): { readonly named: number; readonly each: number } {
  const most = Math.max(1, Math.floor((widthInPx + GAP) / (CHIP_WIDTH_MIN + GAP)));
  // Beside another chip and the count, `Terminating` would be cut.
  const isCrowded = pods.length > most && pods.some(({ word }) => isLongStatus(shortStatus(word)));
  const named = isCrowded ? Math.max(1, most - 1) : Math.min(pods.length, most);
  const room = pods.length > named ? widthInPx - MORE_WIDTH - GAP : widthInPx;
  return { named, each: Math.floor((room - (named - 1) * GAP) / Math.max(1, named)) };
}

export interface ChipForm {
  /** One line where the name and the word fit beside each other, else two. */
  readonly lines: 1 | 2;
  readonly icon: boolean;
  readonly lettersMax: number;
}

/** How a Pod's chip of that width shows a name and a word. */
export function chipForm(name: string, word: string, widthInPx: number): ChipForm {
  const inside = widthInPx - PADDING;
  const all = name.length * LETTER + BETWEEN + GLYPH + word.length * LETTER;
  if (ICON + all <= inside) return { lines: 1, icon: true, lettersMax: name.length };
  const icon = inside >= 150;
  return { lines: 2, icon, lettersMax: Math.floor((inside - (icon ? ICON : 0)) / CUT_LETTER) };
}
