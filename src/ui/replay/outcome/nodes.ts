/** The nodes to the right of the control plane. They open if the path ends on them. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { appOf } from '../../../kube/relations/app.ts';
import { workersFirst } from '../../cluster-model/nodes/workers-first.ts';
import { isRemovedAt, isSilentAt } from '../../cluster-model/objects/machines.ts';
import { counted, observedAll, stored } from '../../../protocol/evidence.ts';
import { type Box, type Child, column, firstFitting, row, SPACER, text, wrapped } from '../../diagram/box.ts';
import { bottomOf, centreOf, point, type Rect, type Size } from '../../diagram/geometry.ts';
import { clipText, elide, MONO_ADVANCE_IN_EM } from '../../diagram/measure-text.ts';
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
  noteBox,
  QUIET,
  type Scale,
  SMALL,
  surface,
  tint,
  TONES,
  word,
} from '../../shapes/basics.ts';
import { dotsBesideName, nodeBox, type NodeForm } from '../../shapes/nodes/node.ts';
import type { PodView } from '../../shapes/poses/pose.ts';
import { ANCHORS, type Sketch } from '../../shapes/sketch.ts';
import { nodeShape, nodeTarget, nodeTitle } from '../../shapes/things/node.ts';
import { panelPaint, panelTitle } from '../../shapes/things/panel.ts';
import { closedPod, podInk } from '../../shapes/things/pod.ts';
import { faultNoteOf, foldedNodeView } from '../../story/poses/nodes.ts';
import { wrapCode } from '../parts/output.ts';
import { linesBox } from '../parts/lines-box.ts';
import { titleOf } from '../parts/title.ts';
import { backOffBox } from './back-off-box.ts';
import { isCordoned } from './facts.ts';
import { registryAnswerOf, workEventsOf } from './messages.ts';
import { type Hop, namedWork, type Rules, type Stage, workOf } from './path.ts';
import {
  blocksBox,
  drawLine,
  hopId,
  type NodePod,
  type Outcome,
  onNode,
  overflow,
  podOptions,
  podsOf,
  spanOfHop,
  stopMark,
  workLabel,
} from './pieces.ts';
import { isSame, nodeOf, pluralOf, releasedPodsOf, uidOf, unregisteredOf } from './result.ts';
import { lettersIn, moreCount } from './siblings.ts';

const NODES_MAX = 4;

/** How many nodes are drawn, and how many of them may open. */
interface Fold {
  readonly max: number;
  readonly openMax: number;
  /** The closed nodes are single lines. */
  readonly isLow?: boolean;
}

const FOLDS: readonly Fold[] = [
  { max: NODES_MAX, openMax: NODES_MAX },
  { max: NODES_MAX, openMax: 3 },
  { max: NODES_MAX, openMax: 3, isLow: true },
  { max: 3, openMax: 3 },
];
/** Every node has the same rules, so fewer nodes are better than smaller text. */
const RULES_FOLDS: readonly Fold[] = [...FOLDS, { max: 2, openMax: 2 }, { max: 1, openMax: 1 }];

const PADDING = 8;
const NODE_GAP = 8;
/** The room that the line to the registry takes beside the Pods. */
const PULL_WIDTH = 24;

/** The least width of an arrow with its label. */
const LANE_WIDTH = 84;
const [NAME_PADDING, NAME_LETTERS_MAX] = [5, 30];

/** The least widths of open nodes: with whole names, and without. */
export function nodeWidthsOf(stage: Stage, outcome: Outcome, { subject }: Scale): readonly number[] {
  const { isStop, rules, nodes = [] } = stage;
  if (rules) return [Math.max(210, (rules.from[0]?.length ?? 0) * 8 + 96)];
  const lanes = Math.max(...nodes.map((name) => lanesOf(name, stage, outcome).length));
  const least = Math.max(146, subject * (isStop ? 10 : 8.6), lanes * LANE_WIDTH + 2 * PADDING + 3);
  const letters = Math.max(...podsOf(stage, outcome).map(({ object }) => titleOf(object).length));
  const whole = Math.min(letters, NAME_LETTERS_MAX) * 13 * MONO_ADVANCE_IN_EM + 2 * (PADDING + NAME_PADDING);
  return [...new Set([Math.max(least, whole + (isStop ? 14 + PULL_WIDTH : 0)), least])];
}

const agentId = (node: string): string => `agent:${node}`;
const workId = (node: string, lane: number): string => `work:${node}:${lane}`;

/** The node whose report must be drawn: the one where the path stops, if it has sent one. */
function reporterOf({ hops }: Stage, { verdict: { trouble } }: Outcome): string | undefined {
  const writes = hops.find(({ kind }) => kind === 'write')?.writes ?? [];
  const own = writes.filter((one) => isSame(one, trouble));
  return (own.length > 0 ? own : writes).map(nodeOf).toSorted(compareNames)[0];
}

/** The node where the path stops gets a place first, and has it to itself if there is a cause to show. */
function openNodesOf(stage: Stage, outcome: Outcome): readonly string[] {
  const [{ nodes = [], hops, isStop }, { trouble, cause }] = [stage, outcome.verdict];
  const reporter = reporterOf(stage, outcome);
  const stop = isStop && trouble ? nodeOf(trouble) : undefined;
  const isAlone =
    cause &&
    !hops.some(({ isSeparateStop }) => isSeparateStop) &&
    hops.every(({ kind, writes }) => kind !== 'write' || writes.some((write) => nodeOf(write) === stop));
  return nodes
    .toSorted(
      (a, b) => Number(b === stop) - Number(a === stop) || Number(b === reporter) - Number(a === reporter),
    )
    .slice(0, isAlone ? 1 : NODES_MAX);
}

const BLOCK = { padding: [2, NAME_PADDING], grow: 1 } as const;

function podBox(pod: NodePod, size: number, width: number, ...lines: readonly Child[]): Box {
  const { key, object, state, app } = pod;
  const room = width - 2 * NAME_PADDING - (state === 'failing' ? 14 : 0);
  const name = elide(titleOf(object), Math.max(7, size > 13 ? Infinity : lettersIn(room, size)));
  return closedPod(
    key,
    pod,
    { ...podOptions(pod), ...BLOCK },
    row(
      { gap: 3 },
      state === 'failing' && failureMark(size - 2),
      app !== undefined && word(`${app} `, Math.max(13, size - 3), podInk(pod)),
      text(name, { size, colour: podInk(pod), isMono: true, isBold: true }),
    ),
    ...lines,
  );
}

/** With a status for the first if it is alone or at fault. The last names fold into a count if not all fit. */
function podsBox(named: readonly NodePod[], room: Size, size: number, finding?: string): Child {
  const pods = named.map(({ app: _app, ...pod }) => pod);
  const [first, ...rest] = pods;
  if (first === undefined) return false;
  const listOf = (some: readonly NodePod[], at: number, more = 0) =>
    wrapped(room.width, 3, [
      ...some.map((pod) => podBox(pod, at, room.width)),
      ...(more > 0 ? [centred({}, moreCount(pods.slice(-more), 13))] : []),
    ]);
  const style = (at: number) => ({ size: Math.min(at, 15), colour: podInk(first) });
  const detailed = (at: number) =>
    column(
      { gap: 3 },
      podBox(
        first,
        at,
        room.width,
        linesBox(first.status, room.width - 8, { ...style(at), isBold: true }),
        finding !== undefined && linesBox(finding, room.width - 8, { ...style(at), colour: INK }),
      ),
      rest.length > 0 && listOf(rest, 13),
    );
  const sizes = [size, 16, 13].filter((at) => at <= size);
  const isStuck = first.state === 'starting' || first.state === 'failing';
  const told =
    rest.length > 0 || first.isRoutine
      ? []
      : sizes.slice(0, isStuck ? 3 : Number(named[0]?.app === undefined));
  return firstFitting(
    [
      ...(finding === undefined ? told : sizes).map((at) => () => detailed(at)),
      ...[named, pods].flatMap((all) => sizes.map((at) => () => listOf(all, at))),
      ...[7, 6, 5, 4, 3, 2, 1].map((n) => () => listOf(pods.slice(0, n), 13, pods.length - n)),
    ],
    room,
    (build) => build(),
  );
}

/** Beside the Pods that have started, the stopped ones are only counted. */
function stoppedBox(pods: readonly NodePod[], { t }: Outcome): Child {
  const [first, second] = pods;
  if (!first || !second || pods.some(({ isGone, status }) => !isGone || status !== first.status))
    return false;
  const count = t('replay.outcome.counted', { n: pods.length, kind: 'Pod', kinds: pluralOf('Pod', t) });
  const lines = [count, first.status].map((line) => bold(line, 14, podInk(first)));
  return closedPod(first.key, first, { ...podOptions(first), ...BLOCK, evidence: counted(pods) }, ...lines);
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

/** Only its icon, if the words have no room. */
function faultMark(name: string, { cluster, t }: Outcome, width: number): Child {
  const note = faultNoteOf(name, cluster, t);
  if (note === undefined) return false;
  const whole = noteBox(note, 13);
  return whole.width <= width ? whole : icon('fault', 20, TONES.bad);
}

/** Beside the Pods of other apps, a generated name needs its app's. */
function podsOn(name: string, stage: Stage | undefined, outcome: Outcome): readonly NodePod[] {
  const all = podsOf(stage, outcome);
  const appNameOf = ({ object }: NodePod) =>
    object.metadata.ownerReferences?.length ? appOf(object).name : outcome.t('replay.outcome.noOwner');
  const isMixed = new Set(all.map(({ object }) => appOf(object).id)).size > 1;
  return all
    .filter((pod) => nodeOf(pod) === name)
    .map((pod) => (isMixed && pod.object.metadata.generateName ? { ...pod, app: appNameOf(pod) } : pod));
}

const agentBox = (name: string, agent: string, size: number, mark?: Child): Box =>
  row(
    { id: agentId(name), padding: [4, 8], paint: surface(tint(QUIET, 0.1), { stroke: LINE, radius: 16 }) },
    panelTitle(agent === 'kubelet' ? 'kubelet' : 'proxy', agent, size),
    SPACER,
    mark,
  );

/** The hop that ends on a Pod. */
const workOn = (pod: NodePod | undefined, { hops }: Stage): Hop | undefined =>
  hops.find(({ isSeparateStop, writes }) => isSeparateStop && writes.some((one) => isSame(one, pod))) ??
  hops.find(({ kind, isSeparateStop }) => kind === 'local' && !isSeparateStop);

/** An arrow ends on the first Pod of each lane: one that has started, and one that has stopped. A failure has the node to itself. */
function lanesOf(name: string, stage: Stage, outcome: Outcome): readonly (readonly NodePod[])[] {
  const [pods, { trouble, cause }] = [podsOn(name, stage, outcome), outcome.verdict];
  const acted = new Set(
    stage.hops.flatMap(({ kind, writes }) => (kind === 'local' ? writes.map(uidOf) : [])),
  );
  // A Pod may have been stuck since before the command.
  const isTried = stage.hops.some(({ isCause }) => isCause) || (trouble && acted.has(uidOf(trouble)));
  if (cause && trouble && isTried && isSame(trouble, pods[0])) return [pods];
  const groups = groupBy(
    pods,
    (pod) => acted.has(uidOf(pod)) && (workOn(pod, stage)?.isSeparateStop ? 'stop' : 'start'),
  );
  const [started = [], stopped = [], kept = []] = [
    groups.get('start'),
    groups.get('stop'),
    groups.get(false),
  ];
  return started.length > 0 && stopped.length > 0
    ? [[...started, ...kept], stopped]
    : [[...started, ...stopped, ...kept]];
}

/** The watch that follows the bind does not reach a node that has only stopped a Pod before that. */
function isWatching(name: string, stage: Stage): boolean {
  const [watch] = stage.hops;
  const stop = stage.hops.find(({ isSeparateStop }) => isSeparateStop);
  if (!watch || !stop || watch.index < stop.index) return true;
  return workOn(undefined, stage)?.writes.some((one) => nodeOf(one) === name) === true;
}

/** The node's other Pods, as the dots that a closed node has. */
function bystandersBox(name: string, drawn: readonly NodePod[], width: number, outcome: Outcome): Child {
  const view = foldedNodeView(outcome.cluster, name, () => false, outcome.t);
  const others = view.pods.filter(({ key }) => drawn.every((pod) => pod.key !== key));
  const box = row({ padding: [0, 5] }, dotsBesideName(others, width - 10, { scale: SMALL, cue: 0 }));
  return others.length > 0 && box.width <= width && box;
}

/** A Pod's failure is not its node's, so only the Pod and the kubelet's call are marked. */
function openNode(name: string, stage: Stage, room: Size, outcome: Outcome, scale: Scale): Box {
  const [{ rules, names, hops }, { trouble, cause }] = [stage, outcome.verdict];
  const [lanes, work] = [lanesOf(name, stage, outcome), hops.find(({ kind }) => kind === 'local')];
  const pods = lanes.flat();
  const isStop = stage.isStop === true && pods.some((one) => isSame(one, trouble));
  const { finding, registry } = (isStop && cause) || {};
  const [title, width] = [nodeTitle(name, scale.label + 1, { lettersMax: 12 }), room.width - 2 * PADDING];
  const mark = faultMark(name, outcome, width - title.width) || cordonMark(name, outcome, 20);
  const free = width - title.width - (mark ? mark.width : 0);
  const head = column(
    {},
    row(
      { padding: [2, 0] },
      title,
      !rules && bystandersBox(name, pods, free, outcome),
      SPACER,
      rules ? podsBox(pods, { width: width - title.width - 8, height: 24 }, 14) : mark,
    ),
    agentBox(name, names[0] ?? '', scale.label, isStop && !work && stopMark(stage, outcome, 18)),
  );
  const [indent, drop] = [registry ? PULL_WIDTH : 0, work ? scale.label + 19 : 6];
  const subjects = [trouble, ...releasedPodsOf(outcome)];
  const isQuiet = (lane: readonly NodePod[]) =>
    outcome.hasNamelessPods === true && !lane.some((one) => subjects.some((subject) => isSame(one, subject)));
  const laneBox = (lane: readonly NodePod[], i: number) => {
    const own = (width + 3) / lanes.length - 3;
    const size = { width: own - indent, height: room.height - head.height - drop - 10 };
    const content = rules
      ? { ...rulesBox(rules, width, scale.label), id: `rules:${name}`, evidence: rules.evidence.get(name) }
      : (isQuiet(lane) && blocksBox(lane, 26, size.width)) ||
        (i > 0 && stoppedBox(lane, outcome)) ||
        podsBox(lane, size, scale.subject, trouble && isSame(trouble, lane[0]) ? finding : undefined);
    const hop = workOn(lane[0], stage);
    return column(
      { width: own },
      row({ id: workId(name, i), height: drop }),
      content &&
        row(hop ? { cue: spanOfHop(hop, outcome)[1] } : {}, row({ width: indent }), {
          ...content,
          grow: 1,
        }),
    );
  };
  return column(
    { ...nodeShape(name), target: nodeTarget(name), padding: [5, PADDING] },
    head,
    row({ gap: 3, align: 'start' }, ...lanes.map(laneBox)),
  );
}

/** Deleting a Node leaves its machine as it is. */
function closedNode(
  name: string,
  stage: Stage | undefined,
  width: number,
  { isLow }: Fold,
  outcome: Outcome,
  scale: Scale,
): Box {
  const { cluster, verdict, hasNamelessPods, t } = outcome;
  const inner = width - 2 * PADDING;
  if (unregisteredOf(outcome).includes(name)) {
    const remains = !isRemovedAt(cluster.trace, cluster.us, name);
    const note = t(remains ? 'replay.outcome.machine' : 'replay.outcome.noMachine');
    const fault = remains && faultMark(name, outcome, inner);
    return column(
      { ...nodeShape(name), padding: PADDING, gap: 6 },
      nodeTitle(name, scale.label, { lettersMax: 10 }),
      fault && row({}, fault),
      !isSilentAt(cluster.trace, cluster.us, name) && agentBox(name, 'kubelet', 14),
      linesBox(note, inner, { size: scale.label, isBold: true }, { max: 3 }),
    );
  }
  const uids = new Set(podsOf(stage, outcome).map(uidOf));
  const view = foldedNodeView(cluster, name, (pod) => uids.has(uidOf(pod)), t);
  const released = releasedPodsOf(outcome);
  // The headline names a released Pod, so its former siblings must not take its place.
  const isSubject = ({ key, role }: PodView) =>
    released.length > 0 ? released.some((one) => one.key === key) : role === 'related';
  const pods = view.pods.map((pod): PodView => (isSubject(pod) ? { ...pod, role: 'subject' } : pod));
  // The Pods that keep running are the answer.
  const isAnswer = verdict.isRolloutStuck === true || released.length > 0;
  const isNamed =
    pods.some(({ role }) => role === 'subject') && (isAnswer || (!verdict.cause && !hasNamelessPods));
  // The other apps stay dots, because their names would be more words to read.
  const beside: readonly NodeForm[] = isNamed && !isLow ? ['card', 'line'] : ['line', 'card'];
  const style = { scale: SMALL, width, cellSize: 0, cue: 0, lineSize: isLow ? SMALL.label : 14 };
  const box = firstFitting<NodeForm>(stage ? beside : ['open', 'card', 'line'], { width }, (form) =>
    nodeBox({ ...view, pods }, form, style),
  );
  return stage ? { ...box, grow: 0 } : box;
}

function registryBox(outcome: Outcome, width: number, { label }: Scale): Box | undefined {
  const { verdict, t } = outcome;
  const { cause, trouble } = verdict;
  if (cause?.registry === undefined || trouble === undefined) return undefined;
  const { hops, text: answer } = registryAnswerOf(trouble, cause, outcome);
  const evidence = observedAll(hops) ?? verdict.evidence;
  const [{ image }, inner] = [cause.registry, width - 2 * PADDING];
  const font = { size: image.length > lettersIn(inner, label) ? 13 : label, isMono: true, isBold: true };
  return column(
    {
      id: 'registry',
      evidence,
      padding: [5, PADDING],
      align: 'start',
      paint: { ...panelPaint({}), isDashed: true },
    },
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
      { id: 'balancer', evidence: stored(trouble.key, trouble.object), padding: [14, 4], paint },
      linesBox(t('replay.outcome.noBalancer'), width - 8, style, { max: 3 }),
    )
  );
}

/** Beside the node with the failing call, the others do their usual work, which has no number. */
function hopOnNode(work: Hop, name: string, outcome: Outcome): Hop {
  const { trouble } = outcome.verdict;
  if (!work.isCause || !trouble || nodeOf(trouble) === name) return work;
  const writes = work.writes.filter((write) => nodeOf(write) === name);
  const messages = workEventsOf(writes, outcome);
  return { ...work, ...namedWork(workOf(writes), outcome.t), messages, isCause: false, isAside: true };
}

/** Each verb has one label, on the first node that does it. `labelled` collects them. */
function drawWork(sketch: Sketch, name: string, stage: Stage, labelled: Set<string>, outcome: Outcome): void {
  for (const [i, [pod]] of lanesOf(name, stage, outcome).entries()) {
    const work = workOn(pod, stage);
    const hop = work && hopOnNode(work, name, outcome);
    if (hop === undefined || onNode(hop, name).messages.length === 0) continue;
    const [place, branch] = [sketch.rectOf(workId(name, i)), `${name}:${i}`];
    const isPull = hop.isCause && outcome.verdict.cause?.registry;
    const [x, end] = [place.x + 10, isPull ? sketch.rectOf('registry').y : bottomOf(place)];
    const label = workLabel(hop, place.width - 19, outcome, sketch.scale);
    drawLine(sketch, onNode(hop, name), outcome, { points: [point(x, place.y), point(x, end)], branch });
    if (labelled.has(hop.verb)) continue;
    labelled.add(hop.verb);
    sketch.label(hopId(hop) + branch, label, point(x + 9, centreOf(place).y), ANCHORS.left);
  }
}

export interface OpenNode {
  /** Its kubelet or kube-proxy. */
  readonly agent: Rect;
  readonly name: string;
  readonly isWatching: boolean;
}

/** The nodes that a picture has room for. Those that take part come first, and the control plane's last. */
export function nodeNamesOf(
  { index }: Outcome['cluster'],
  involved: ReadonlySet<string>,
  max = 3,
): readonly string[] {
  const workers = workersFirst(index.list('nodes'));
  return [...new Set([...involved, ...workers])].slice(0, max).toSorted(compareNames);
}

function nodesColumn(at: Size, stage: Stage | undefined, fold: Fold, outcome: Outcome, scale: Scale) {
  const { trouble, cause } = outcome.verdict;
  const open = stage ? openNodesOf(stage, outcome).slice(0, fold.openMax) : [];
  const involved = new Set(
    [
      ...open,
      ...unregisteredOf(outcome),
      ...(stage?.nodes ?? []),
      ...podsOf(stage, outcome).map(nodeOf),
    ].filter(Boolean),
  );
  const names = nodeNamesOf(outcome.cluster, involved, fold.max);
  const closed = names.map(
    (name) => !open.includes(name) && closedNode(name, stage, at.width, fold, outcome, scale),
  );
  const loop = cause?.loop && backOffBox(cause.loop, at.width, scale, outcome.t);
  const detail = stage?.isStop && (loop ?? registryBox(outcome, at.width, scale));
  const hidden = nodeNamesOf(outcome.cluster, involved, Number.POSITIVE_INFINITY)
    .filter((name) => !names.includes(name))
    .map((name) => ({ evidence: outcome.cluster.evidenceOf(`nodes/${name}`) }));
  const rest =
    hidden.length > 0 &&
    centred(
      { evidence: counted(hidden) },
      word(outcome.t('replay.moreNodes', { n: hidden.length }), 13, 'var(--t2)'),
    );
  const balancer = balancerBox(outcome, at.width, scale);
  const used = [...closed, detail, balancer, rest].reduce(
    (sum, box) => sum + (box ? box.height + NODE_GAP : 0),
    0,
  );
  const room = { width: at.width, height: (at.height - used + NODE_GAP) / open.length - NODE_GAP };
  const boxes = names.flatMap((name, i) => [
    closed[i] || openNode(name, stage as Stage, room, outcome, scale),
    detail && trouble && nodeOf(trouble) === name && detail,
  ]);
  return {
    open: names.filter((name) => open.includes(name)),
    box: column({ id: 'nodes', gap: NODE_GAP, justify: 'centre' }, balancer, ...boxes, rest),
  };
}

function fittedColumn(at: Size, stage: Stage | undefined, outcome: Outcome, scale: Scale) {
  const folds = stage?.rules ? RULES_FOLDS : FOLDS;
  for (const fold of folds.slice(0, -1)) {
    const nodes = nodesColumn(at, stage, fold, outcome, scale);
    if (nodes.box.height <= at.height) return nodes;
  }
  return nodesColumn(at, stage, folds.at(-1) as Fold, outcome, scale);
}

export function drawNodes(
  sketch: Sketch,
  at: Rect,
  stage: Stage | undefined,
  outcome: Outcome,
): readonly OpenNode[] {
  const { box, open } = fittedColumn(at, stage, outcome, sketch.scale);
  if (sketch.fill(box, at).height > at.height + 0.5) overflow(sketch);
  const labelled = new Set<string>();
  if (stage) for (const name of open) drawWork(sketch, name, stage, labelled, outcome);
  return open.map((name) => ({
    name,
    agent: sketch.rectOf(agentId(name)),
    isWatching: !stage || isWatching(name, stage),
  }));
}
