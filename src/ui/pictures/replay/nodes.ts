/** Folds the nodes, starting with those that a step is not about, until they fit. */
import { type Box, type BoxOptions, column, firstFitting, row, wrapped } from '../../diagram/box.ts';
import type { Size } from '../../diagram/geometry.ts';
import { actingNodeBox, hasActingKubelet } from '../../shapes/nodes/acting-node.ts';
import type { TrackedNode } from '../../shapes/poses/close-up-pose.ts';
import type { Pose } from '../../shapes/poses/step-pose.ts';
import { needsBoard } from '../../shapes/records/record-board.ts';
import type { NodeView } from '../../shapes/poses/pose.ts';
import { icon, INK, paragraph, surface, tint, TONES } from '../../shapes/basics.ts';
import { type CloseUpStyle, isCloseUp, type StepStyle } from '../../shapes/component.ts';
import { FOLDED_NODE_WIDTH } from '../../shapes/nodes/folded-node.ts';
import { cellsBox, nodeBox, type NodeForm, type NodeStyle } from '../../shapes/nodes/node.ts';
import { type TrackedForm, trackedNodeBox, trackInsetOf } from '../../shapes/nodes/tracked-node.ts';

/** The forms of the subjects, of the nodes with related Pods and of the rest. Beyond `countMax`, all are cells. */
type Fold = readonly [subject: NodeForm, related: NodeForm, other: NodeForm, countMax?: number];

const LAST: Fold = ['card', 'cell', 'cell', 1];
const BESIDE: readonly Fold[] = [
  ['full', 'full', 'full'],
  ['full', 'open', 'open'],
  ['full', 'open', 'line'],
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

type TrackedFold = readonly [subject: TrackedForm, other: TrackedForm, count: number, cellSize: number];

const TRACKED: readonly TrackedFold[] = [
  ['full', 'full', 3, 26],
  ['full', 'low', 4, 26],
  ['full', 'low', 3, 26],
  ['full', 'line', 8, 26],
  ['full', 'line', 3, 24],
  ['full', 'line', 1, 12],
  ['low', 'line', 3, 18],
  ['low', 'line', 1, 12],
  ['line', 'line', 1, 8],
];

/** No form but the cell is lower. */
const STRIP_HEIGHT = 20;

/** Nodes that take no part leave their room to a step's many records. */
const hasIdleNodes = ({ records, nodes, impact }: Pose): boolean =>
  impact === undefined &&
  needsBoard(records, false) &&
  nodes.every(
    ({ isSubject, notes, pods }) =>
      !isSubject && notes.length < 2 && pods.every(({ role }) => role === 'other'),
  );

export function nodesWidthOf({ pose, scale, isRoomy, plan }: StepStyle): number {
  const own = scale.subject * 5 + (isRoomy && pose.nodes.some(hasActingKubelet) ? 172 : 122);
  return Math.max(isRoomy && hasIdleNodes(pose) ? FOLDED_NODE_WIDTH : own, plan?.nodesWidth ?? 0);
}

function rankOf({ isSubject, pods }: NodeView): 0 | 1 | 2 {
  return isSubject ? 0 : pods.some(({ role }) => role !== 'other') ? 1 : 2;
}

const isOpened = ({ pods }: NodeView): number => Number(pods.some(({ inside }) => inside));

const cardOf = (node: NodeView, form: NodeForm, style: NodeStyle): Box =>
  (form === 'full' || form === 'open') && hasActingKubelet(node)
    ? actingNodeBox(node, form === 'full', style)
    : nodeBox(node, form, style);

/** The cards, and below them a cell for each folded node. */
function withCells(
  options: BoxOptions,
  cards: readonly Box[],
  folded: readonly NodeView[],
  style: NodeStyle,
): Box {
  return column(
    { id: 'nodes', grow: 1, gap: style.scale.gap, justify: 'centre', ...options },
    ...cards,
    folded.length > 0 && cellsBox(folded, style),
  );
}

/** Beside the control plane, an opened node may be wider than `room`. */
function nodesWithPods({ pose: { nodes }, scale, cues, isStacked, panel }: StepStyle, room: Size): Box {
  const build = (fold: Fold): Box => {
    const kept = nodes
      .filter((node) => fold[rankOf(node)] !== 'cell')
      .toSorted((a, b) => rankOf(a) - rankOf(b) || isOpened(b) - isOpened(a) || a.order - b.order)
      .slice(0, fold[3]);
    const style = {
      scale,
      cue: cues.nodes,
      isPanelOpen: panel !== undefined,
      cellSize: isStacked || fold === LAST ? 12 : kept.length > 0 ? 18 : 25,
      width: isStacked
        ? Math.floor((room.width + scale.gap) / Math.max(1, kept.length)) - scale.gap
        : room.width,
    };
    const cards = nodes
      .filter((node) => kept.includes(node))
      .map((node) => cardOf(node, fold[rankOf(node)], style));
    return withCells(
      { width: room.width },
      isStacked ? [row({ gap: scale.gap, align: 'stretch' }, ...cards)] : cards,
      nodes.filter((node) => !kept.includes(node)),
      { ...style, width: Math.max(room.width, ...cards.map((card) => card.width)) },
    );
  };
  for (const fold of isStacked ? BELOW : BESIDE) {
    if (fold[3] === undefined && nodes.length * STRIP_HEIGHT > room.height) continue;
    const box = build(fold);
    if (box.height <= room.height && (!isStacked || box.width <= room.width)) return box;
  }
  return build(LAST);
}

export const nodeHeightsOf = (
  style: StepStyle,
  room: Size,
): readonly (readonly [id: string, height: number])[] =>
  nodesWithPods(style, room).children.map(({ id = '', height }) => [id, height]);

/** Each node gets the height that it needs at most in its story, if all of those fit. */
function plannedNodes(style: StepStyle, room: Size): Box {
  const own = nodesWithPods(style, room);
  const heightOf = ({ id = '', height }: Box) => Math.max(height, style.plan?.nodeHeights.get(id) ?? 0);
  const planned = column(own, ...own.children.map((card) => ({ ...card, height: heightOf(card) })));
  return planned.height <= room.height ? planned : own;
}

function nodesWithTracks(
  { closeUp: { nodes, draft, isQueued }, scale, cues }: CloseUpStyle,
  room: Size,
): Box {
  const isUndecided = draft?.to === 'sender' || isQueued;
  const isLit = ({ agent, remark }: TrackedNode) =>
    agent !== undefined || (remark !== undefined && remark.tone !== 'plain');
  const folds = draft && !isUndecided ? TRACKED.slice(1) : TRACKED;
  // A narrow track would leave out too many Pods or their names.
  const hasTiles =
    room.width < 180 &&
    !isUndecided &&
    nodes.some(({ track, unsized }) => track.unit === 0 || unsized.length > 0) &&
    !nodes.some(isLit);
  // Every node keeps its name for as long as it can.
  const whole = folds.filter(([, , count]) => count >= nodes.length);
  return firstFitting(
    [...whole.filter(([form]) => form === 'full'), ...folds],
    room,
    ([subject, other, count, cellSize]) => {
      const style = { scale, cellSize, width: room.width, cue: cues.nodes };
      const kept = nodes.toSorted((a, b) => Number(b.isSubject) - Number(a.isSubject)).slice(0, count);
      const cards = nodes
        .filter((node) => kept.includes(node))
        .map((node) =>
          hasTiles && other === 'low'
            ? nodeBox(node, 'tiles', style)
            : trackedNodeBox(
                node,
                isLit(node) ? subject : other,
                isLit(node) ? 'subject' : isUndecided ? 'normal' : 'muted',
                style,
              ),
        );
      return withCells(
        other === 'full' ? { gap: scale.padding } : {},
        cards.map((card) => (nodes.length < 3 ? { ...card, grow: 0 } : card)),
        nodes
          .filter((node) => !kept.includes(node))
          .map((node) => ({ ...node, isSubject: node.guess !== undefined })),
        style,
      );
    },
  );
}

/** The nodes, with `request` above them and the step's impact on users below. */
export function nodesColumn(style: StepStyle, room: Size, request: readonly Box[]): Box {
  const { pose, scale } = style;
  const inset = trackInsetOf(scale);
  const above =
    request.length > 0 && row({ padding: [0, inset] }, wrapped(room.width - 2 * inset, 8, request));
  const below =
    pose.impact !== undefined &&
    row(
      { id: 'impact', gap: 6, padding: scale.gap, paint: surface(tint(TONES.bad)) },
      icon('bad', scale.label, TONES.bad),
      paragraph(pose.impact, scale.label, room.width - 40, INK),
    );
  const rest = {
    ...room,
    height: room.height - (above ? above.height + 4 : 0) - (below ? below.height + 4 : 0),
  };
  return column(
    { gap: 4, width: room.width },
    above,
    isCloseUp(style) ? nodesWithTracks(style, rest) : plannedNodes(style, rest),
    below,
  );
}
