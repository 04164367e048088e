/** Decides how a node's Pods share the room on its card: one by one, grouped by app, or partly counted. */
import { shortName } from '../../widgets/objects/short-name.ts';
import { type PodView, shortStatus } from './pod-view.ts';

/** The room for Pods on a card, in the map's px. */
export interface PodArea {
  readonly width: number;
  readonly height: number;
  readonly fontSize: number;
  /** On a phone: a stripe replaces the icon tile, and "+3" is above the area. */
  readonly isNarrow?: boolean;
}

/** One Pod, or several of one app that have the same status. */
export interface PodSlot {
  readonly first: PodView;
  readonly pods: readonly PodView[];
}

export interface SlotSize {
  readonly width: number;
  readonly height: number;
  readonly fontSize: number;
  /** The status is below the name, not beside it. */
  readonly isStacked: boolean;
  readonly isNarrow?: boolean;
}

export interface PodSlots {
  readonly slots: readonly PodSlot[];
  readonly size: SlotSize;
  /** The Pods behind "+3". */
  readonly hidden: readonly PodView[];
}

export interface PodEmphasis {
  /** Keys of the Pods that must be shown by name: the selection and the subject of the caption. */
  readonly pinned: readonly string[];
  readonly highlighted: readonly string[];
}

export const SLOT_GAP = 3;
/** In units of the font size. The widths match pod-slots.module.css. */
const EM = {
  letter: 0.59,
  tile: 2.4,
  stripe: 0.6,
  glyph: 1.6,
  more: 2.4,
  row: 1.42,
  stacked: 2.75,
  stackedTight: 2.4,
  heightMax: 3.5,
} as const;
/** More letters than this of a name are welcome, but not worth a slot. */
const NAME_LETTERS_WANTED = 10;

const widthInLetters = (text: string): number => text.length + (text.match(/[^ -\u2fff]/g)?.length ?? 0);

function nameRoom(size: SlotSize, word: string): number {
  const letters = (size.width / size.fontSize - (size.isNarrow ? EM.stripe : EM.tile)) / EM.letter;
  const status = EM.glyph / EM.letter + widthInLetters(word);
  if (!size.isStacked) return Math.floor(letters - status);
  // A status has narrower letters than the estimate, which matters only where there are so few.
  return status <= letters + (size.isNarrow ? 2 : 0) ? Math.floor(letters) : 0;
}

/** On its node a static Pod does not need the node's name: `etcd-cp-1` is `etcd` there. */
const nameOnNode = ({ name, owner, app }: PodView): string => (owner.startsWith('Node/') ? app.name : name);

function labelOf({ first, pods }: PodSlot, letters: number): string {
  if (pods.length === 1) return shortName(nameOnNode(first), letters);
  const { namespace, name } = first.app;
  const count = ` ×${pods.length}`;
  const qualified = `${namespace}/${name}`;
  const hasRoom = namespace !== 'default' && qualified.length + count.length <= letters;
  return (hasRoom ? qualified : shortName(name, letters - count.length)) + count;
}

/** Room for the app's name and a little of the suffix or count. */
const lettersWanted = (slot: PodSlot): number =>
  Math.min(labelOf(slot, 99).length, slot.first.app.name.length + 5, NAME_LETTERS_WANTED);

/** Picks the first of `words` that leaves room for the name, or else the last. Only the name is ever shortened. */
export function slotText(
  slot: PodSlot,
  size: SlotSize,
  words: readonly string[],
): { name: string; word: string } {
  const word = words.find((one) => nameRoom(size, one) >= lettersWanted(slot)) ?? words.at(-1) ?? '';
  return { name: labelOf(slot, Math.max(nameRoom(size, word), 6)), word };
}

interface Grid {
  readonly capacity: number;
  readonly size: SlotSize;
}

/** All ways to divide an area, those with the fewest slots first. */
function gridsOf({ width, height, fontSize, isNarrow }: PodArea): readonly Grid[] {
  const share = (whole: number, parts: number) => Math.floor((whole - (parts - 1) * SLOT_GAP) / parts);
  const rowsMax = Math.max(1, Math.floor((height + SLOT_GAP) / (fontSize * EM.row + SLOT_GAP)));
  const grids = [1, 2].flatMap((columns) =>
    Array.from({ length: rowsMax }, (_, index) => {
      const own = Math.min(share(height, index + 1), Math.round(fontSize * EM.heightMax));
      const size = {
        width: share(width, columns),
        height: own,
        fontSize,
        isStacked: own >= fontSize * (isNarrow ? EM.stackedTight : EM.stacked),
        isNarrow,
      };
      return { capacity: columns * (index + 1), size };
    }),
  );
  return grids.sort((a, b) => a.capacity - b.capacity);
}

const fitsIn = ({ size }: Grid, slots: readonly PodSlot[]): boolean =>
  slots.every(
    (slot) =>
      nameRoom(size, slot.first.heard ? shortStatus(slot.first.word) : 'unheard') >= lettersWanted(slot),
  );

function groupByApp(pods: readonly PodView[], pinned: readonly string[]): readonly PodSlot[] {
  const groups = new Map<string, { first: PodView; pods: PodView[] }>();
  for (const pod of pods) {
    const id = pinned.includes(pod.key) ? pod.key : `${pod.app.id} ${pod.word}`;
    const group = groups.get(id) ?? { first: pod, pods: [] };
    group.pods.push(pod);
    groups.set(id, group);
  }
  return [...groups.values()];
}

function importanceOf({ first, pods }: PodSlot, { pinned, highlighted }: PodEmphasis): number {
  if (pinned.includes(first.key)) return 16;
  const isHighlighted = pods.some(({ key }) => highlighted.includes(key));
  const isFailing = first.status === 'warning' || first.status === 'failed';
  return (
    (isHighlighted ? 8 : 0) +
    (isFailing ? 4 : 0) +
    (first.status === 'ready' ? 0 : 2) +
    (first.isSystem ? 0 : 1)
  );
}

/** Slots keep the order of `pods`, so that they do not jump when a status changes. */
export function arrangePods(pods: readonly PodView[], area: PodArea, emphasis: PodEmphasis): PodSlots {
  const groups = groupByApp(pods, emphasis.pinned);
  const grids = gridsOf(area);
  for (const slots of [pods.map((pod) => ({ first: pod, pods: [pod] })), groups]) {
    const grid = grids.find(
      (one) => one.capacity >= slots.length && (slots.length === 1 || fitsIn(one, slots)),
    );
    if (grid !== undefined) return { size: grid.size, slots, hidden: [] };
  }
  const ranked = groups.toSorted((a, b) => importanceOf(b, emphasis) - importanceOf(a, emphasis));
  const countWidth = area.isNarrow ? 0 : area.fontSize * EM.more + SLOT_GAP;
  const narrower = gridsOf({ ...area, width: area.width - countWidth });
  const usable = narrower.filter(
    (one) =>
      one.capacity === 1 || (one.capacity < groups.length && fitsIn(one, ranked.slice(0, one.capacity))),
  );
  const grid = usable.reduce((best, one) => (one.capacity > best.capacity ? one : best));
  const shown = ranked.slice(0, grid.capacity);
  return {
    size: grid.size,
    slots: groups.filter((slot) => shown.includes(slot)),
    hidden: ranked.slice(grid.capacity).flatMap((slot) => slot.pods),
  };
}
