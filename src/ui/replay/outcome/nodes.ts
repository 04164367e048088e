/** The nodes to the right of the control plane. They open if the path ends on them. */
import type { Pod } from '../../../kube/types/pod.ts';
import { type Box, type Child, column, row, SPACER } from '../../diagram/box.ts';
import { bottomOf, centreOf, point, type Rect } from '../../diagram/geometry.ts';
import { elide } from '../../diagram/measure-text.ts';
import { compareNames } from '../../narration/decision/checks.ts';
import {
  centred,
  code,
  icon,
  LINE,
  QUIET,
  type Scale,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import { ANCHORS, type Sketch } from '../../shapes/sketch.ts';
import { nodeId, nodeShape, nodeTarget, nodeTitle } from '../../shapes/things/node.ts';
import { panelTitle } from '../../shapes/things/panel.ts';
import { closedPod, podInk, podTarget } from '../../shapes/things/pod.ts';
import { nameOf } from '../../story/poses/names.ts';
import { INSET } from '../parts/places.ts';
import { isCordoned } from './facts.ts';
import { type Hop, nodeOf, type Stage, workOf } from './path.ts';
import {
  blocksBox,
  drawLine,
  hopId,
  linesBox,
  type NodePod,
  type Outcome,
  podsOf,
  spanOfHop,
  stagePaint,
  stopMark,
  workLabel,
} from './pieces.ts';

const NODES_MAX = 3;
const PADDING = 8;
/** Between two nodes, where a line can pass. */
export const NODE_GAP = 12;

export const nodeWidthOf = ({ subject }: Scale): number => Math.max(146, subject * 8);

const agentId = (node: string): string => `agent:${node}`;
const workId = (node: string): string => `work:${node}`;

/** The node where the path stops gets a place first. */
function openNodesOf({ nodes = [] }: Stage, { verdict: { trouble } }: Outcome): readonly string[] {
  const stop = trouble?.object.kind === 'Pod' ? (trouble.object as Pod).spec.nodeName : undefined;
  return nodes
    .toSorted((a, b) => Number(b === stop) - Number(a === stop))
    .slice(0, NODES_MAX)
    .toSorted(compareNames);
}

/** `lines` is how many lines of text the node has room for. */
function podsBox(pods: readonly NodePod[], lines: number, scale: Scale): Child {
  if (pods.length > Math.min(2, lines)) return blocksBox(pods, scale.subject * 1.2);
  const width = nodeWidthOf(scale) - 2 * PADDING - 8;
  const block = (pod: NodePod) => {
    const [{ key, object }, colour] = [pod, podInk(pod)];
    const style = { size: Math.max(13, scale.label - 1), colour, isBold: true };
    return closedPod(
      key,
      pod,
      { padding: [3, 4], ...(pod.state !== 'off' && { target: podTarget(key, pod.status) }) },
      code(elide(nameOf(object), 11), scale.subject, colour),
      lines > 2 && pods.length === 1 && linesBox(pod.status, width, style),
    );
  };
  return column({ gap: 4 }, ...pods.map(block));
}

const cordonMark = (name: string, { cluster }: Outcome, size: number): Child =>
  isCordoned(cluster.get(`nodes/${name}`)) && icon('barrier', size, TONES.warning);

function openNode(name: string, stage: Stage, outcome: Outcome, scale: Scale): Box {
  const pods = podsOf(stage, outcome).filter((pod) => nodeOf(pod) === name);
  const isStop = stage.isStop === true && pods.some(({ key }) => key === outcome.verdict.trouble?.key);
  const work = stage.hops.find(({ kind }) => kind === 'local');
  const [
    {
      names: [agent = ''],
      nodes = [],
    },
    isProxy,
  ] = [stage, stage.pods === undefined];
  const content = isProxy
    ? centred({ padding: 5, paint: INSET }, word(stage.note, scale.label, 'var(--t2)'))
    : podsBox(pods, NODES_MAX + 1 - Math.min(NODES_MAX, nodes.length), scale);
  return column(
    {
      ...nodeShape(name),
      paint: { ...stagePaint({ ...stage, isStop }, outcome), radius: 13 },
      target: nodeTarget(name),
      padding: [5, PADDING],
    },
    row(
      {},
      nodeTitle(name, scale.label + 2, { lettersMax: 10 }),
      SPACER,
      stopMark({ ...stage, isStop }, outcome, 20) || cordonMark(name, outcome, 20),
    ),
    row({ height: 4 }),
    row(
      { id: agentId(name), padding: [5, 8], paint: surface(tint(QUIET, 0.1), { stroke: LINE, radius: 16 }) },
      panelTitle(isProxy ? 'proxy' : 'kubelet', agent, scale.label),
    ),
    row({ id: workId(name), height: scale.label + 22 }),
    content && { ...content, ...(work && { cue: spanOfHop(work, outcome)[1] }) },
  );
}

/** Each node's label says what its own kubelet does. */
function drawWork(sketch: Sketch, name: string, work: Hop, outcome: Outcome): void {
  const { scale } = sketch;
  const writes = work.writes.filter((write) => nodeOf(write) === name);
  if (writes.length === 0 && work.writes.length > 0) return;
  const hop = writes.length > 0 ? { ...work, verb: workOf(writes, outcome.t) } : work;
  const place = sketch.rectOf(workId(name));
  const x = place.x + 12;
  const label = workLabel(hop, place.width - 22, outcome, scale);
  drawLine(sketch, hop, outcome, { points: [point(x, place.y), point(x, bottomOf(place))], branch: name });
  sketch.label(hopId(hop) + name, label, point(x + 11, centreOf(place).y), ANCHORS.left);
}

export interface OpenNode {
  readonly node: Rect;
  /** Its kubelet or kube-proxy. */
  readonly agent: Rect;
  readonly name: string;
}

export function drawNodes(
  sketch: Sketch,
  at: Rect,
  stage: Stage | undefined,
  outcome: Outcome,
): readonly OpenNode[] {
  const { scale } = sketch;
  const open = stage ? openNodesOf(stage, outcome) : [];
  // A machine outlives its Node.
  const known = [...outcome.cluster.index.list('nodes'), ...outcome.writes].flatMap(
    ({ key }) => /^nodes\/(.+)/.exec(key)?.[1] ?? [],
  );
  const workers = known.toSorted(
    (a, b) => Number(a.startsWith('cp-')) - Number(b.startsWith('cp-')) || compareNames(a, b),
  );
  const names = [...new Set([...open, ...workers])].slice(0, NODES_MAX).toSorted(compareNames);
  const more = (stage?.nodes?.length ?? 0) - open.length;
  const folded = (name: string) =>
    row(
      {
        ...nodeShape(name, { emphasis: 'muted' }),
        target: nodeTarget(name),
        padding: [stage ? 7 : 20, PADDING],
      },
      nodeTitle(name, 14, { colour: QUIET, lettersMax: 10 }),
      SPACER,
      cordonMark(name, outcome, 15),
    );
  sketch.fill(
    column(
      { id: 'nodes', gap: NODE_GAP, justify: 'centre' },
      ...names.map((name) =>
        stage && open.includes(name) ? openNode(name, stage, outcome, scale) : folded(name),
      ),
      more > 0 && centred({}, word(outcome.t('replay.moreNodes', { n: more }), 14, 'var(--t2)')),
    ),
    at,
  );
  const work = stage?.hops.find(({ kind }) => kind === 'local');
  if (work) for (const name of open) drawWork(sketch, name, work, outcome);
  return open.map((name) => ({
    name,
    node: sketch.rectOf(nodeId(name)),
    agent: sketch.rectOf(agentId(name)),
  }));
}
