/** The nodes beside a picture that needs the room. Like any folded node, they show its Pods as blocks and the others as dots. */
import { countWord } from '../count.ts';
import { type Box, column, firstFitting, row } from '../../diagram/box.ts';
import type { Size } from '../../diagram/geometry.ts';
import { MOVED_AT } from '../../diagram/tween.ts';
import { SMALL } from '../basics.ts';
import type { NodeView } from '../poses/pose.ts';
import { nodeBox, type NodeForm } from './node.ts';

export const FOLDED_NODE_WIDTH = 124;

const FORMS: readonly NodeForm[] = ['full', 'open', 'card', 'line'];
const STYLE = { scale: SMALL, cue: MOVED_AT, cellSize: 0 };

/** Without room for its dots, it has their count, or only its name. */
export function foldedNodeLine(node: NodeView, width: number): Box {
  const bare = nodeBox({ ...node, pods: [] }, 'line', { ...STYLE, width });
  const counted = row(bare, bare.children[0], countWord('+', node.pods, SMALL.label));
  const forms = [nodeBox(node, 'line', { ...STYLE, width }), counted, bare];
  return firstFitting(forms, { width }, (box) => box);
}

/** All in the fullest form that fits. */
export function foldedNodeBoxes(nodes: readonly NodeView[], room: Size): readonly Box[] {
  const { width } = room;
  const boxOf = (node: NodeView, form: NodeForm) =>
    form === 'line' ? foldedNodeLine(node, width) : nodeBox(node, form, { ...STYLE, width });
  return firstFitting(FORMS, room, (form) => column({ gap: 6 }, ...nodes.map((node) => boxOf(node, form))))
    .children;
}
