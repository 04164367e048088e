/** Folds the nodes, starting with those that a step is not about, until they fit. */
import { type Box, column, row } from '../../../diagram/box.ts';
import type { Size } from '../../../diagram/geometry.ts';
import type { NodeView } from '../pose.ts';
import type { Scale } from '../shapes/basics.ts';
import { cellsBox, nodeBox, type NodeForm } from '../shapes/node.ts';

/** The forms of the subjects, of the nodes with related Pods and of the rest. Beyond `countMax`, all are cells. */
type Fold = readonly [subject: NodeForm, related: NodeForm, other: NodeForm, countMax?: number];

const LAST: Fold = ['card', 'cell', 'cell', 1];
const BESIDE: readonly Fold[] = [
  ['open', 'open', 'open'],
  ['open', 'open', 'line'],
  ['open', 'tiles', 'tiles'],
  ['open', 'open', 'strip'],
  ['card', 'card', 'card'],
  ['card', 'line', 'line'],
  ['card', 'strip', 'strip'],
  ['open', 'open', 'cell', 4],
  ['card', 'card', 'cell', 4],
  ['card', 'card', 'cell', 3],
  ['card', 'cell', 'cell', 2],
];
const BELOW: readonly Fold[] = [
  ['card', 'card', 'card', 3],
  ['card', 'cell', 'cell', 2],
];
/** No form but the cell is lower. */
const STRIP_HEIGHT = 20;

function rankOf({ isSubject, pods }: NodeView): 0 | 1 | 2 {
  return isSubject ? 0 : pods.some(({ role }) => role !== 'other') ? 1 : 2;
}

const isOpened = ({ pods }: NodeView): number => Number(pods.some(({ inside }) => inside));

function folded(
  nodes: readonly NodeView[],
  fold: Fold,
  width: number,
  scale: Scale,
  cue: number,
  isBelow: boolean,
): Box {
  const kept = nodes
    .filter((node) => fold[rankOf(node)] !== 'cell')
    .toSorted((a, b) => rankOf(a) - rankOf(b) || isOpened(b) - isOpened(a) || a.order - b.order)
    .slice(0, fold[3]);
  const style = {
    scale,
    cue,
    cellSize: isBelow || fold === LAST ? 12 : kept.length > 0 ? 18 : 25,
    width: isBelow ? Math.floor((width + scale.gap) / Math.max(1, kept.length)) - scale.gap : width,
  };
  const cards = nodes
    .filter((node) => kept.includes(node))
    .map((node) => nodeBox(node, fold[rankOf(node)], style));
  const cells = nodes
    .filter((node) => !kept.includes(node))
    .map((node) => row({}, nodeBox(node, 'cell', style)));
  return column(
    { id: 'nodes', gap: scale.gap, width, justify: 'centre' },
    ...(isBelow ? [row({ gap: scale.gap, align: 'stretch' }, ...cards)] : cards),
    cells.length > 0 && cellsBox(cells, Math.max(width, ...cards.map((card) => card.width))),
  );
}

/** Beside the control plane, an opened node may be wider than `area`. */
export function nodesBox(
  nodes: readonly NodeView[],
  area: Size,
  scale: Scale,
  cue: number,
  isBelow: boolean,
): Box {
  for (const fold of isBelow ? BELOW : BESIDE) {
    if (fold[3] === undefined && nodes.length * STRIP_HEIGHT > area.height) continue;
    const box = folded(nodes, fold, area.width, scale, cue, isBelow);
    if (box.height <= area.height && (!isBelow || box.width <= area.width)) return box;
  }
  return folded(nodes, LAST, area.width, scale, cue, isBelow);
}
