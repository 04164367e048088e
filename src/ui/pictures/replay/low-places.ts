/** A step as a low strip above the Evidence panel on a phone: only what its trails connect. */
import { type Box, column, firstFitting, row } from '../../diagram/box.ts';
import { INK, QUIET, SMALL } from '../../shapes/basics.ts';
import { wrappedNote } from '../../shapes/card.ts';
import type { StepStyle } from '../../shapes/component.ts';
import { countWord } from '../../shapes/count.ts';
import { cellsBox, mostRelevant, nodeOptions } from '../../shapes/nodes/node.ts';
import { podBox } from '../../shapes/pods/pod.ts';
import type { NodeView, RecordView } from '../../shapes/poses/pose.ts';
import type { Pose } from '../../shapes/poses/step-pose.ts';
import { nodeTitle } from '../../shapes/things/node.ts';

const NODE_WIDTH = 78;
const PADDING = 4;
/** How many nodes keep their cards, and how many Pods each of those names. */
const FOLDS = [
  [4, 3],
  [4, 1],
  [3, 2],
  [3, 1],
  [2, 1],
  [1, 1],
] as const;

/** What happens inside kube-apiserver, etcd or a node needs the usual layout. */
export const canBeLow = ({ closeUp, passage, logs, impact, client, nodes }: Pose): boolean =>
  !closeUp &&
  !passage &&
  !logs &&
  impact === undefined &&
  !client.terminal &&
  nodes.every(({ rules, pods }) => !rules && pods.every(({ inside }) => !inside));

const withShortNames = (records: readonly RecordView[]): readonly RecordView[] =>
  records.map((record) => ({
    ...record,
    fullName: record.kind === 'Pod' ? record.name : record.fullName,
    children: withShortNames(record.children),
  }));

export function lowPoseOf(pose: Pose): Pose {
  const { records, controllers, scheduler, nodes, trails } = pose;
  const hasNodes = nodes.some(({ isSubject }) => isSubject) || trails.some(({ place }) => place === 'nodes');
  return {
    ...pose,
    records: withShortNames(records),
    apps: [],
    controllers: { ...controllers, inside: undefined },
    scheduler: { ...scheduler, inside: undefined },
    nodes: hasNodes ? nodes : [],
  };
}

function narrowNodeBox(node: NodeView, podsMax: number, cue: number): Box {
  const { name, pods, notes, isSubject } = node;
  const subjects = pods.filter(({ role }) => role === 'subject');
  const named = mostRelevant(subjects, podsMax);
  const others = subjects.filter((pod) => !named.includes(pod));
  const width = NODE_WIDTH - 2 * PADDING;
  return column(
    { ...nodeOptions(node), grow: 1, width: NODE_WIDTH, padding: PADDING, gap: 2 },
    row(
      { justify: 'centre', gap: 3 },
      nodeTitle(name, SMALL.label, { colour: isSubject ? INK : QUIET, hasIcon: false, lettersMax: 8 }),
      others.length > 0 && countWord('+', others, SMALL.label),
    ),
    notes[0] && row({ justify: 'centre' }, wrappedNote(notes[0], SMALL.label, 0)),
    ...named.map((pod) => podBox({ ...pod, prefix: undefined, tag: undefined }, 'block', SMALL, cue, width)),
  );
}

export function narrowNodes({ pose: { nodes }, cues }: StepStyle, height: number): Box {
  const style = { scale: SMALL, cue: cues.nodes, cellSize: 12, width: NODE_WIDTH };
  const ranked = nodes.toSorted((a, b) => Number(b.isSubject) - Number(a.isSubject) || a.order - b.order);
  return firstFitting(FOLDS, { height }, ([count, podsMax]) => {
    const kept = ranked.slice(0, count);
    const folded = nodes.filter((node) => !kept.includes(node));
    return column(
      { id: 'nodes', gap: 4 },
      ...nodes.filter((node) => kept.includes(node)).map((node) => narrowNodeBox(node, podsMax, cues.nodes)),
      folded.length > 0 && cellsBox(folded, style),
    );
  });
}
