/** Chooses which of a node's components its Story card shows, and where. */
import type { PartId } from '../../../protocol/ids.ts';

export interface NodeChip {
  readonly part: PartId;
  readonly text: string;
  /** A lesson subject, or a component with a fault. The others merely act in the current step. */
  readonly isRequired: boolean;
  /** A wire ends at it. */
  readonly isLinked: boolean;
}

export interface NodeChips<Chip> {
  readonly chips: readonly Chip[];
  /** The rows that they take from the Pods; 0 if they are beside the node's name. */
  readonly rows: number;
  /** Icons and larger text fit. */
  readonly isRoomy: boolean;
}

export const CHIP_ROW_HEIGHT = 27;
/** Room for the arrow between two linked chips. */
export const LINKED_CHIP_GAP = 26;

const lettersOf = ({ text }: NodeChip): number => text.length + (text.match(/[^ -\u2fff]/g)?.length ?? 0);

function widthOf(chips: readonly NodeChip[], isRoomy: boolean): number {
  const gap = chips.filter(({ isLinked }) => isLinked).length > 1 ? LINKED_CHIP_GAP : isRoomy ? 7 : 4;
  const own = chips.map((chip) => (isRoomy ? lettersOf(chip) * 7.9 + 34 : lettersOf(chip) * 7 + 8));
  return own.reduce((sum, width) => sum + width + gap, -gap);
}

/** A component that merely acts never takes room from the Pods, which would jump from step to step. */
export function placeChips<Chip extends NodeChip>(
  all: readonly Chip[],
  headerWidth: number,
  rowWidth: number,
): NodeChips<Chip> {
  const required = all.filter(({ isRequired }) => isRequired);
  const fitsHeader = (chips: readonly Chip[]) =>
    chips.length === 0 || (widthOf(chips, true) <= headerWidth && !chips.some(({ isLinked }) => isLinked));
  const inHeader = [all, required].find(fitsHeader);
  if (inHeader !== undefined) return { chips: inHeader, rows: 0, isRoomy: true };
  const isRoomy = widthOf(required, true) <= rowWidth;
  // The first chip has nothing between it and the wires left of the card.
  const chips = required.toSorted((a, b) => Number(b.isLinked) - Number(a.isLinked));
  return { chips, rows: Math.ceil(widthOf(required, isRoomy) / rowWidth), isRoomy };
}
