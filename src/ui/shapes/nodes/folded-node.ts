/** The nodes beside a picture that needs the room. Like any folded node, they show its Pods as blocks and the others as dots. */
import { type Box, column, firstFitting } from '../../diagram/box.ts';
import type { Size } from '../../diagram/geometry.ts';
import { MOVED_AT } from '../../diagram/tween.ts';
import { SMALL } from '../basics.ts';
import type { NodeView } from '../poses/pose.ts';
import { nodeBox, type NodeForm } from './node.ts';

export const FOLDED_NODE_WIDTH = 124;

const FORMS: readonly NodeForm[] = ['full', 'open', 'card', 'line'];
const STYLE = { scale: SMALL, cue: MOVED_AT, cellSize: 0 };

/** All in the fullest form that fits. */
export const foldedNodeBoxes = (nodes: readonly NodeView[], room: Size): readonly Box[] =>
  firstFitting(FORMS, room, (form) =>
    column({ gap: 6 }, ...nodes.map((node) => nodeBox(node, form, { ...STYLE, width: room.width }))),
  ).children;
