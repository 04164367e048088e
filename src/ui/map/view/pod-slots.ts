/** Decides how a node's Pods share the room on its card: one by one, grouped by app, or partly counted. */
import { shortName } from '../../widgets/objects/short-name.ts';
import { type PodView, shortStatus } from '../../scene/cluster/model/pod-view.ts';
import { groupBy } from '../../../base/collections/group-by.ts';
import { addonNameOf, addonPodNameOf } from '../../scene/cluster/model/addon-name.ts';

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
  /** A lesson step is about it, so its app's name is never shortened. */
  readonly isSubject?: boolean;
  /** A wire ends at its left edge, so it takes a whole row. */
  readonly isLinked?: boolean;
  /** In a dense grid: it takes half a row, and `Running` is shown by its glyph alone. */
  readonly isHalf?: boolean;
}

export interface SlotSize {
  readonly width: number;
  readonly height: number;
  readonly fontSize: number;
  /** The status is below the name, not beside it. */
  readonly isStacked: boolean;
  readonly isNarrow?: boolean;
  /** Smaller text, and a stripe in place of the icon tile. `width` is that of a whole row. */
  readonly isDense?: boolean;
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
  /** The subjects of the current lesson step, and those of them at which a wire ends. */
  readonly subjects?: readonly string[];
  readonly linked?: readonly string[];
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
  denseRow: 1.3,
  stacked: 2.75,
  stackedTight: 2.4,
  heightMax: 3.5,
} as const;
/** More letters than this of a name are welcome, but not worth a slot. */
const NAME_LETTERS_WANTED = 10;

const widthInLetters = (text: string): number => text.length + (text.match(/[^ -\u2fff]/g)?.length ?? 0);

function nameRoom(size: SlotSize, word: string): number {
  const letters =
    (size.width / size.fontSize - (size.isNarrow || size.isDense ? EM.stripe : EM.tile)) / EM.letter;
  const status = EM.glyph / EM.letter + widthInLetters(word);
  if (!size.isStacked) return Math.floor(letters - status);
  // A status has narrower letters than the estimate, which matters only where there are so few.
  return status <= letters + (size.isNarrow ? 2 : 0) ? Math.floor(letters) : 0;
}

/** On its node a static Pod does not need the node's name: `etcd-cp-1` is `etcd` there. */
const nameOnNode = ({ name, owner, app }: PodView): string => (owner.startsWith('Node/') ? app.name : name);

function labelOf({ first, pods }: PodSlot, letters: number): string {
  if (pods.length === 1) return addonPodNameOf(first) ?? shortName(nameOnNode(first), letters);
  const { namespace, name } = first.app;
  const count = ` ×${pods.length}`;
  const addon = addonNameOf(first);
  if (addon !== undefined) return addon + count;
  const qualified = `${namespace}/${name}`;
  const hasRoom = namespace !== 'default' && qualified.length + count.length <= letters;
  return (hasRoom ? qualified : shortName(name, letters - count.length)) + count;
}

/** `EM.letter` allows for the digits of a hash. Words are narrower. */
const WORD_LETTER_SHARE = 0.85;
/** In a shorter name, such as CoreDNS, the capitals outweigh that. */
const SHORT_WORD = 8;

/** Room for the app's name and a little of the suffix or count. */
function lettersWanted(slot: PodSlot): number {
  const { length } = labelOf(slot, 99);
  if (addonNameOf(slot.first) !== undefined)
    return Math.ceil(length * WORD_LETTER_SHARE + (length < SHORT_WORD ? 1 : 0));
  return Math.min(length, slot.first.app.name.length + 5, slot.isSubject ? length : NAME_LETTERS_WANTED);
}

export const halfOf = (size: SlotSize): SlotSize => ({
  ...size,
  width: Math.floor((size.width - SLOT_GAP) / 2),
});

/** Picks the first of `words` that leaves room for the name, or else the last. Only the name is ever shortened. */
export function slotText(
  slot: PodSlot,
  size: SlotSize,
  words: readonly string[],
): { name: string; word: string } {
  if (slot.isHalf) return { name: labelOf(slot, nameRoom(halfOf(size), '')), word: '' };
  // An add-on's name is never shortened, so its glyph alone says that it is running.
  const fallback = addonNameOf(slot.first) !== undefined && words.at(-1) === 'Running' ? '' : words.at(-1);
  const word = words.find((one) => nameRoom(size, one) >= lettersWanted(slot)) ?? fallback ?? '';
  return { name: labelOf(slot, Math.max(nameRoom(size, word), 6)), word };
}

interface Grid {
  readonly capacity: number;
  readonly columns: number;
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
      return { capacity: columns * (index + 1), columns, size };
    }),
  );
  return grids.sort((a, b) => a.capacity - b.capacity);
}

const fitsIn = ({ size, columns }: Grid, slots: readonly PodSlot[]): boolean =>
  slots.every(
    (slot) =>
      (columns === 1 || !slot.isLinked) &&
      nameRoom(size, slot.first.heard ? shortStatus(slot.first.word) : 'unheard') >= lettersWanted(slot),
  );

/** Groups Pods by app and status, except those that `isAlone` picks. Subjects share a slot only with subjects. */
function slotsOf(
  all: readonly PodView[],
  { subjects = [], linked = [] }: PodEmphasis,
  isAlone: (key: string) => boolean,
): readonly PodSlot[] {
  const groups = groupBy(all, ({ key, app, word }) =>
    isAlone(key) ? key : `${app.id} ${word} ${subjects.includes(key)}`,
  );
  return [...groups.values()].map((pods) => ({
    first: pods[0] as PodView,
    pods,
    isSubject: pods.some(({ key }) => subjects.includes(key)),
    isLinked: pods.some(({ key }) => linked.includes(key)),
  }));
}

function importanceOf({ first, pods, isSubject }: PodSlot, { pinned, highlighted }: PodEmphasis): number {
  if (isSubject) return 32;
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
function arrangeInGrid(pods: readonly PodView[], area: PodArea, emphasis: PodEmphasis): PodSlots {
  const groups = slotsOf(pods, emphasis, (key) => emphasis.pinned.includes(key));
  const grids = gridsOf(area);
  for (const slots of [slotsOf(pods, emphasis, () => true), groups]) {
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

const DENSE_FONT_SIZES = [14, 13] as const;

function arrangeDensely(pods: readonly PodView[], area: PodArea, emphasis: PodEmphasis): PodSlots {
  const { width, fontSize } = area;
  const rows = Math.max(1, Math.floor((area.height + SLOT_GAP) / (fontSize * EM.denseRow + SLOT_GAP)));
  const height = Math.floor((area.height + SLOT_GAP) / rows) - SLOT_GAP;
  const size = { width, height, fontSize, isStacked: false, isDense: true };
  const groups = slotsOf(pods, emphasis, (key) => emphasis.pinned.includes(key)).map((slot) => ({
    ...slot,
    isHalf:
      slot.first.heard &&
      slot.first.word === 'Running' &&
      !slot.isLinked &&
      nameRoom(halfOf(size), '') >= lettersWanted(slot),
  }));
  const cellsOf = (slots: readonly PodSlot[]) => slots.reduce((sum, { isHalf }) => sum + (isHalf ? 1 : 2), 0);
  const shown = groups.toSorted((a, b) => importanceOf(b, emphasis) - importanceOf(a, emphasis));
  // "+3" takes half a row.
  while (cellsOf(shown) + Number(shown.length < groups.length) > 2 * rows) shown.pop();
  return {
    size,
    // Whole rows come first, so that no half row stays empty.
    slots: groups.filter((slot) => shown.includes(slot)).sort((a, b) => Number(a.isHalf) - Number(b.isHalf)),
    hidden: groups.filter((slot) => !shown.includes(slot)).flatMap((slot) => slot.pods),
  };
}

/** Text shrinks only to show a lesson step's subjects or, if there are none, the add-ons. */
export function arrangePods(pods: readonly PodView[], area: PodArea, emphasis: PodEmphasis): PodSlots {
  const { subjects = [] } = emphasis;
  const isNeeded = (pod: PodView) =>
    subjects.length > 0 ? subjects.includes(pod.key) : !pod.isSystem || addonNameOf(pod) !== undefined;
  const lossOf = ({ hidden }: PodSlots) => hidden.filter(isNeeded).length;
  let best = arrangeInGrid(pods, area, emphasis);
  if (area.isNarrow || (subjects.length === 0 && !pods.some(addonNameOf))) return best;
  for (const fontSize of area.fontSize > DENSE_FONT_SIZES[0] ? DENSE_FONT_SIZES : [area.fontSize]) {
    const dense = lossOf(best) > 0 ? arrangeDensely(pods, { ...area, fontSize }, emphasis) : best;
    if (lossOf(dense) < lossOf(best)) best = dense;
  }
  return best;
}
