/** The nodes to the right of the control plane. They open if the path ends on them. */
import { type Box, type Child, column, firstFitting, row, SPACER, text, wrapped } from '../../diagram/box.ts';
import { bottomOf, centreOf, point, type Rect, type Size } from '../../diagram/geometry.ts';
import { clipText, elide } from '../../diagram/measure-text.ts';
import { compareNames } from '../../narration/decision/checks.ts';
import {
  bold,
  centred,
  code,
  failureMark,
  icon,
  INK,
  inkOf,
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
import { panelPaint, panelTitle } from '../../shapes/things/panel.ts';
import { closedPod, podInk, podTarget } from '../../shapes/things/pod.ts';
import { wrapCode } from '../parts/output.ts';
import { isCordoned } from './facts.ts';
import { type Hop, nodeOf, type Rules, type Stage, workOf } from './path.ts';
import {
  blocksBox,
  drawLine,
  hopId,
  linesBox,
  type NodePod,
  type Outcome,
  overflow,
  podsOf,
  spanOfHop,
  stopMark,
  workLabel,
} from './pieces.ts';
import { isCrowded, titleOf, unregisteredOf } from './result.ts';
import { lettersIn } from './siblings.ts';

const NODES_MAX = 3;
const PADDING = 8;
/** Between two nodes, where a line can pass. */
export const NODE_GAP = 12;
/** The room that the line to the registry takes beside the Pods. */
const PULL_WIDTH = 24;

/** The least width of open nodes. */
export const nodeWidthOf = ({ isStop, rules }: Stage, { subject }: Scale): number =>
  rules ? Math.max(210, (rules.from[0]?.length ?? 0) * 8 + 96) : Math.max(146, subject * (isStop ? 10 : 8));

const agentId = (node: string): string => `agent:${node}`;
const workId = (node: string): string => `work:${node}`;

/** The node where the path stops gets a place first, and has it to itself if there is a cause to show. */
export function openNodesOf(
  { nodes = [], hops, isStop }: Stage,
  { verdict: { trouble, cause } }: Outcome,
): readonly string[] {
  const stop = isStop && trouble ? nodeOf(trouble) : undefined;
  const isAlone =
    cause &&
    hops.every(({ kind, writes }) => kind !== 'write' || writes.some((write) => nodeOf(write) === stop));
  return nodes
    .toSorted((a, b) => Number(b === stop) - Number(a === stop))
    .slice(0, isAlone ? 1 : NODES_MAX)
    .toSorted(compareNames);
}

function podBox(pod: NodePod, size: number, width: number, ...lines: readonly Child[]): Box {
  const { key, object, state, status } = pod;
  const name = elide(titleOf(object), Math.max(7, size > 13 ? Infinity : lettersIn(width - 8, size)));
  return closedPod(
    key,
    pod,
    { padding: [2, 3], grow: 1, ...(state !== 'off' && { target: podTarget(key, status) }) },
    row(
      { gap: 3 },
      state === 'failing' && failureMark(size - 2),
      text(name, { size, colour: podInk(pod), isMono: true, isBold: true, isStruck: state === 'off' }),
    ),
    ...lines,
  );
}

/** With names if they fit, and a status for the first if it is alone or at fault. Deleted Pods are the first to go. */
function podsBox(pods: readonly NodePod[], room: Size, size: number, finding?: string): Child {
  const [first, ...rest] = pods;
  if (first === undefined) return false;
  const alive = pods.filter(({ state }) => state !== 'off');
  const listOf = (some: readonly NodePod[], at: number) =>
    wrapped(
      room.width,
      3,
      some.map((pod) => podBox(pod, at, room.width)),
    );
  const style = { size: Math.min(size, 15), colour: podInk(first) };
  const detailed = (at: number) =>
    column(
      { gap: 3 },
      podBox(
        first,
        at,
        room.width,
        linesBox(first.status, room.width - 8, { ...style, isBold: true }),
        finding !== undefined && linesBox(finding, room.width - 8, { ...style, colour: INK }),
      ),
      rest.length > 0 && listOf(rest, 13),
    );
  const sizes = [size, 16, 13].filter((at) => at <= size);
  return firstFitting(
    [
      ...(finding === undefined ? sizes.slice(0, Number(rest.length === 0)) : sizes).map(detailed),
      ...[pods, alive].flatMap((some) => (some.length > 0 ? sizes.map((at) => listOf(some, at)) : [])),
      blocksBox(pods, 18, room.width) as Box,
    ],
    room,
    (box) => box,
  );
}

function rulesBox({ from, to, colour, isRemoved }: Rules, width: number, size: number): Box {
  const ink = isRemoved ? 'var(--t2)' : inkOf(colour);
  const paint = surface(tint(isRemoved ? QUIET : colour), {
    stroke: isRemoved ? QUIET : colour,
    isDashed: isRemoved,
  });
  return firstFitting(from.length > 1 ? [14, 13] : [size, 14, 13], { width }, (at) => {
    const style = { size: at, colour: ink, isBold: true, isStruck: isRemoved };
    const rules = from.map((one) =>
      row({ gap: 4 }, text(one, { ...style, isMono: true }), icon('plain', at, ink), text(to, style)),
    );
    return row({ padding: [1, 4], height: 28, justify: 'centre', paint }, column({ align: 'end' }, ...rules));
  });
}

const cordonMark = (name: string, { cluster }: Outcome, size: number): Child =>
  isCordoned(cluster.get(`nodes/${name}`)) && icon('barrier', size, TONES.warning);

/** Among many objects, stopped Pods are named only on a node that has no others. */
function podsOn(name: string, stage: Stage | undefined, outcome: Outcome): readonly NodePod[] {
  const pods = podsOf(stage, outcome).filter((pod) => nodeOf(pod) === name);
  const alive = pods.filter(({ state }) => state !== 'off');
  return alive.length > 0 && isCrowded(outcome) ? alive : pods;
}

const agentBox = (name: string, agent: string, size: number, mark?: Child): Box =>
  row(
    { id: agentId(name), padding: [4, 8], paint: surface(tint(QUIET, 0.1), { stroke: LINE, radius: 16 }) },
    panelTitle(agent === 'kubelet' ? 'kubelet' : 'proxy', agent, size),
    SPACER,
    mark,
  );

/** The kubelet's arrow ends on the first Pod, which must not be one that it leaves alone. */
function withActedOnFirst(pods: readonly NodePod[], work: Hop | undefined): readonly NodePod[] {
  const keys = new Set(work?.writes.map(({ key }) => key));
  return [...pods.filter(({ key }) => keys.has(key)), ...pods.filter(({ key }) => !keys.has(key))];
}

/** A Pod's failure is not its node's, so only the Pod and the kubelet's call are marked. */
function openNode(name: string, stage: Stage, room: Size, outcome: Outcome, scale: Scale): Box {
  const [{ rules, names, hops }, { trouble, cause }] = [stage, outcome.verdict];
  const [all, work] = [podsOn(name, stage, outcome), hops.find(({ kind }) => kind === 'local')];
  const isStop = stage.isStop === true && all.some(({ key }) => key === trouble?.key);
  const pods = isStop ? all : withActedOnFirst(all, work);
  const { finding, registry } = (isStop && cause) || {};
  const [title, width] = [nodeTitle(name, scale.label + 1, { lettersMax: 12 }), room.width - 2 * PADDING];
  const head = column(
    {},
    row(
      { padding: [2, 0] },
      title,
      SPACER,
      rules
        ? podsBox(pods, { width: width - title.width - 8, height: 24 }, 14)
        : cordonMark(name, outcome, 20),
    ),
    agentBox(name, names[0] ?? '', scale.label, isStop && !work && stopMark(stage, outcome, 18)),
    row({ id: workId(name), height: work ? scale.label + 19 : 6 }),
  );
  const indent = registry ? PULL_WIDTH : 0;
  const content = rules
    ? { ...rulesBox(rules, width, scale.label), id: `rules:${name}` }
    : podsBox(
        pods,
        { width: width - indent, height: room.height - head.height - 10 },
        scale.subject,
        finding,
      );
  return column(
    { ...nodeShape(name), target: nodeTarget(name), padding: [5, PADDING] },
    head,
    content &&
      row(work ? { cue: spanOfHop(work, outcome)[1] } : {}, row({ width: indent }), { ...content, grow: 1 }),
  );
}

/** Deleting a Node leaves its machine as it is. */
function closedNode(
  name: string,
  stage: Stage | undefined,
  width: number,
  outcome: Outcome,
  scale: Scale,
): Box {
  const inner = width - 2 * PADDING;
  const pods = podsBox(podsOn(name, stage, outcome), { width: inner, height: stage ? 26 : 42 }, 16);
  if (unregisteredOf(outcome).includes(name))
    return column(
      { ...nodeShape(name), padding: PADDING, gap: 6 },
      nodeTitle(name, scale.label, { lettersMax: 10 }),
      agentBox(name, 'kubelet', 14),
      linesBox(outcome.t('replay.outcome.machine'), inner, { size: scale.label, isBold: true }, { max: 3 }),
    );
  return column(
    {
      ...nodeShape(name, { emphasis: 'muted' }),
      target: nodeTarget(name),
      padding: [stage || pods ? 6 : 20, PADDING],
      gap: 3,
    },
    row({}, nodeTitle(name, 14, { colour: QUIET, lettersMax: 10 }), SPACER, cordonMark(name, outcome, 15)),
    pods,
  );
}

function registryBox({ verdict: { cause }, t }: Outcome, width: number, { label }: Scale): Box | undefined {
  if (cause?.registry === undefined) return undefined;
  const [{ image, answer }, inner] = [cause.registry, width - 2 * PADDING];
  const font = { size: image.length > lettersIn(inner, label) ? 13 : label, isMono: true, isBold: true };
  return column(
    { id: 'registry', padding: [5, PADDING], align: 'start', paint: { ...panelPaint({}), isDashed: true } },
    panelTitle('registry', t('replay.outcome.registry'), label),
    ...wrapCode(image, font, inner, 2).map((line) => code(clipText(line, font, inner + 0.02), font.size)),
    row({ gap: 5 }, failureMark(label), bold(answer, label, inkOf(TONES.bad))),
  );
}

/** The load balancer that a Service waits for. */
function balancerBox({ verdict: { trouble }, t }: Outcome, width: number, { label }: Scale): Child {
  const [paint, style] = [
    { ...panelPaint({}), stroke: TONES.warning, isDashed: true },
    { size: label, colour: inkOf(TONES.warning), isBold: true },
  ];
  return (
    trouble?.name === 'external' &&
    centred(
      { id: 'balancer', padding: [14, 4], paint },
      linesBox(t('replay.outcome.noBalancer'), width - 8, style, { max: 3 }),
    )
  );
}

/** Each node's label says what its own kubelet does. */
function drawWork(sketch: Sketch, name: string, stage: Stage, work: Hop, outcome: Outcome): void {
  const { trouble, cause } = outcome.verdict;
  const isStop = stage.isStop && trouble && cause && nodeOf(trouble) === name;
  const writes = work.writes.filter((write) => nodeOf(write) === name);
  if (writes.length === 0 && work.writes.length > 0 && !isStop) return;
  const hop = writes.length > 0 && !isStop ? { ...work, verb: workOf(writes, outcome.t) } : work;
  const place = sketch.rectOf(workId(name));
  const [x, end] = [place.x + 12, isStop && cause.registry ? sketch.rectOf('registry').y : bottomOf(place)];
  const label = workLabel(hop, place.width - 22, outcome, sketch.scale);
  drawLine(sketch, hop, outcome, { points: [point(x, place.y), point(x, end)], branch: name });
  sketch.label(hopId(hop) + name, label, point(x + 11, centreOf(place).y), ANCHORS.left);
}

export interface OpenNode {
  readonly node: Rect;
  /** Its kubelet or kube-proxy. */
  readonly agent: Rect;
  readonly name: string;
}

/** The nodes that a picture has room for. Those that take part come first, and the control plane's last. */
export function nodeNamesOf(
  { index }: Outcome['cluster'],
  involved: ReadonlySet<string>,
  max = NODES_MAX,
): readonly string[] {
  const known = index.list('nodes').map(({ key }) => key.slice('nodes/'.length));
  const workers = known.toSorted(
    (a, b) => Number(a.startsWith('cp-')) - Number(b.startsWith('cp-')) || compareNames(a, b),
  );
  return [...new Set([...involved, ...workers])].slice(0, max).toSorted(compareNames);
}

function nodesColumn(at: Size, stage: Stage | undefined, max: number, outcome: Outcome, scale: Scale) {
  const { trouble } = outcome.verdict;
  const open = stage ? openNodesOf(stage, outcome).slice(0, max) : [];
  const involved = new Set(
    [
      ...open,
      ...unregisteredOf(outcome),
      ...(stage?.nodes ?? []),
      ...podsOf(stage, outcome).map(nodeOf),
    ].filter(Boolean),
  );
  const [names, more] = [nodeNamesOf(outcome.cluster, involved, max), involved.size - max];
  const closed = names.map(
    (name) => !open.includes(name) && closedNode(name, stage, at.width, outcome, scale),
  );
  const registry = stage?.isStop && registryBox(outcome, at.width, scale);
  const rest = more > 0 && centred({}, word(outcome.t('replay.moreNodes', { n: more }), 13, 'var(--t2)'));
  const balancer = balancerBox(outcome, at.width, scale);
  const used = [...closed, registry, balancer, rest].reduce(
    (sum, box) => sum + (box ? box.height + NODE_GAP : 0),
    0,
  );
  const room = { width: at.width, height: (at.height - used + NODE_GAP) / open.length - NODE_GAP };
  const boxes = names.flatMap((name, i) => [
    closed[i] || openNode(name, stage as Stage, room, outcome, scale),
    registry && trouble && nodeOf(trouble) === name && registry,
  ]);
  return { open, box: column({ id: 'nodes', gap: NODE_GAP, justify: 'centre' }, balancer, ...boxes, rest) };
}

export function drawNodes(
  sketch: Sketch,
  at: Rect,
  stage: Stage | undefined,
  outcome: Outcome,
): readonly OpenNode[] {
  // Every node has the same rules, so fewer nodes are better than smaller text.
  const columnOf = (n: number) => nodesColumn(at, stage, n, outcome, sketch.scale);
  const max = stage?.rules ? [NODES_MAX, 2].find((n) => columnOf(n).box.height <= at.height) : NODES_MAX;
  const { box, open } = columnOf(max ?? 1);
  if (sketch.fill(box, at).height > at.height + 0.5) overflow(sketch);
  const work = stage?.hops.find(({ kind }) => kind === 'local');
  if (stage && work) for (const name of open) drawWork(sketch, name, stage, work, outcome);
  return open.map((name) => ({
    name,
    node: sketch.rectOf(nodeId(name)),
    agent: sketch.rectOf(agentId(name)),
  }));
}
