/** Draws the lines, their words, and what travels along them. */
import { allOf, type Evidence, stateOf } from '../../../protocol/evidence.ts';
import { type Box, carried, row } from '../../diagram/box.ts';
import type { Wire } from '../../diagram/frame.ts';
import { centreOf, lerpPoint, type Point, point, type Rect, rightOf } from '../../diagram/geometry.ts';
import { segmentsOf } from '../../diagram/wiring.ts';
import { bold, centred, failureMark, icon, surface, TONES } from '../../shapes/basics.ts';
import { recordPaint } from '../../shapes/things/record.ts';
import { BRANCH_ENDS, CLIENT_LINES, LINE_IDS, type LineId, LINES } from './lines.ts';
import { DIM_LINE, ON_FILL, PAPER, plain, PURPOSES } from './look.ts';
import type { LitLine, StationId } from './map-pose.ts';
import type { Painter } from './painter.ts';
import type { Word } from './plan.ts';

/** How much of a word's width lies left of its point. */
export const SHARES = { left: 1, right: 0, centre: 0.5, pill: 0.5 } as const;

function drawWord(
  id: string,
  { text, at, side }: Word,
  { colour, evidence }: Pick<Wire, 'colour' | 'evidence'>,
  painter: Painter,
  cue?: number,
): void {
  const word = bold(painter.say(text), 14, colour);
  const paint = surface(PAPER, { radius: 11, stroke: colour, strokeWidth: 1.25 });
  const box = side === 'pill' ? row({ padding: [1, 5], paint }, { ...word, id: `word of ${id}` }) : word;
  painter.label({ ...box, id, evidence, ...(cue !== undefined && { cue }) }, at, SHARES[side]);
}

function cargoBox(id: string, colour: string, isWatch: boolean, kind: 'record' | 'packet'): Box {
  if (kind === 'packet')
    return centred(
      { id, width: 30, height: 22, paint: surface(colour, { radius: 4 }) },
      icon('packet', 18, ON_FILL),
    );
  return row({ id, width: 30, height: 23, paint: recordPaint({ colour, isCopy: isWatch }) });
}

const wireOf = (
  id: string,
  points: readonly Point[],
  colour: string,
  isWatch: boolean,
  evidence: Evidence | undefined,
): Wire => ({
  id,
  points,
  colour,
  width: isWatch ? 3 : 2.5,
  evidence,
  isDotted: isWatch,
});

/** The load balancer adds no hop to the trace, so the lines at it also cite its state. */
function withBalancer(id: LineId, evidence: Evidence | undefined, { pose }: Painter): Evidence | undefined {
  const balancer = pose.stations['load-balancer'];
  const isAtBalancer = balancer !== undefined && (id === 'balance' || CLIENT_LINES.includes(id));
  return isAtBalancer && evidence?.kind === 'observed'
    ? allOf(evidence, stateOf(balancer.target.id))
    : evidence;
}

function drawLit(id: LineId, resting: Wire, lit: LitLine, painter: Painter): void {
  const { colour = resting.colour, span, subject } = lit;
  const { cargo } = painter.pose.light ?? {};
  painter.wires.push({
    ...resting,
    id: `line lit ${id}`,
    colour,
    evidence: withBalancer(id, lit.evidence, painter),
    width: 4,
    ...(span && { span }),
    ...(subject && { target: { kind: 'group', id: subject, label: '' } }),
  });
  if (cargo !== undefined && span !== undefined) {
    const box = cargoBox(`cargo ${id}`, colour, resting.isDotted === true, cargo);
    painter.cargo.push(...carried(box, { points: resting.points, span }));
  }
}

function drawResponse(id: LineId, { response }: LitLine, painter: Painter): void {
  const points = painter.plan.responses[id];
  if (response === undefined || points === undefined) return;
  const { colour = painter.colour, span, evidence } = response;
  const wire = {
    ...wireOf(`response ${id}`, points, colour, false, evidence),
    isDashed: true,
    ...(span && { span }),
  };
  painter.wires.push(wire);
  if (span)
    painter.cargo.push(...carried(cargoBox(`cargo ${wire.id}`, colour, false, 'packet'), { points, span }));
}

function restingWireOf(id: LineId, painter: Painter): Wire {
  const { plan, pose } = painter;
  const { purpose, flow } = LINES[id];
  const evidence = withBalancer(id, pose.lineEvidence[id], painter);
  return {
    ...wireOf(`line ${id}`, plan.paths[id], PURPOSES[purpose].colour, flow === 'watch', evidence),
    target: { kind: 'group', id: `${flow}-wires`, label: '' },
    ...(id === 'etcd' && { width: 4 }),
    ...(id === 'karmada' && pose.stations.karmada?.isDashed && { isDashed: true }),
    ...(id === 'call' && plan.rules && { isHeadless: true }),
  };
}

/** kube-apiserver has so many lines that its own mark says more. */
const isCut = (id: LineId, { pose }: Painter): boolean =>
  [LINES[id].from, LINES[id].to].some(
    (end) => end !== 'apiserver' && pose.stations[end]?.fault !== undefined,
  );

/** The trunk also serves other components, so only the end of a watch is red. */
function drawCut(id: LineId, wire: Wire, painter: Painter): void {
  const isWatch = LINES[id].flow === 'watch';
  const points = isWatch ? wire.points.slice(-3) : wire.points;
  painter.wires.push({
    ...wire,
    points,
    colour: TONES.bad,
    evidence: undefined,
    isDashed: true,
    isDotted: false,
  });
  const [from, to] = points.slice(-2);
  if (isWatch && from && to)
    painter.label(
      { ...failureMark(painter.plan.isCompact ? 13 : 20), id: `cut ${id}` },
      lerpPoint(from, to, 0.5),
    );
}

function drawWords(id: LineId, resting: Wire, lit: LitLine | undefined, painter: Painter): void {
  const { light } = painter.pose;
  if (painter.isFirstStep) return;
  // One pill on the trunk is enough.
  if (id === 'prometheusWatch' && (light?.lines.some((one) => one.id === 'kubeletWatch') ?? true)) return;
  const { words, litWords } = painter.plan;
  const { colour = resting.colour, evidence } = lit ?? resting;
  for (const word of (lit && litWords?.[id]) ?? words[id] ?? [])
    drawWord(
      `line${lit ? ' lit' : ''} ${id} ${word.text}`,
      word,
      { colour, evidence },
      painter,
      lit?.span?.[0],
    );
}

function drawUnlit(id: LineId, wire: Wire, painter: Painter): void {
  const { pose, wires } = painter;
  // The two lie on each other.
  if (id === 'run' && pose.light?.lines.some((one) => one.id === 'start')) return;
  if (isCut(id, painter)) return drawCut(id, wire, painter);
  if (pose.light) return void wires.push({ ...wire, colour: DIM_LINE });
  wires.push(wire);
  drawWords(id, wire, undefined, painter);
}

function drawLine(id: LineId, lit: LitLine | undefined, painter: Painter): void {
  const { pose } = painter;
  const { from, to, drawn } = LINES[id];
  const isResting = drawn === 'always' || (drawn === 'used' && pose.usedLines.includes(id));
  const isThere = (end: StationId) =>
    painter.isDrawn(end) || ([from, to].includes('apiserver') && pose.awaited?.includes(end));
  if (![from, to].every(isThere) || !(isResting || lit)) return;
  const wire = restingWireOf(id, painter);
  if (lit !== undefined) {
    // It stays in view while the light travels along it.
    if (isResting && lit.span) painter.wires.push({ ...wire, colour: DIM_LINE });
    drawLit(id, wire, lit, painter);
    drawResponse(id, lit, painter);
    // The response runs where the word would be, and has its own.
    const { responseWord } = painter.plan;
    if (id !== 'route' || lit.response === undefined) drawWords(id, wire, lit, painter);
    else if (responseWord)
      drawWord(
        'line lit response',
        responseWord,
        { colour: painter.colour, evidence: lit.response.evidence },
        painter,
        lit.response.span?.[0],
      );
  } else if (!segmentsOf(wire.points).some((part) => painter.isCovered(part))) drawUnlit(id, wire, painter);
}

/** From the height `y` down the left of a chip, and into it. */
function wayInto(chip: Rect, y: number): readonly Point[] {
  const [x, middle] = [chip.x - 19, centreOf(chip).y];
  return [point(x, y), point(x, middle), point(chip.x, middle)];
}

/** The tour also names the end of a branch among the open node's Pods. */
function openNodeChipOf(id: LineId, { pose, items }: Painter): Rect | undefined {
  const chip = pose.nodes[0]?.addOns.find(({ station }) => station === BRANCH_ENDS[id]);
  return items.find((item) => item.id === `chip ${chip?.target.id}`)?.rect;
}

/** Logstash and metrics-server have a line to every node, and not only to the open one. */
function drawBranches(
  id: LineId,
  { colour: own, span }: LitLine,
  foldedCount: number,
  painter: Painter,
): void {
  const [{ pose, plan }, colour] = [painter, own ?? PURPOSES[LINES[id].purpose].colour];
  const wires = plan.foldedNodes.slice(0, foldedCount).flatMap(({ branches }, i) => {
    const [{ agents = [], addOns = [] } = {}, trunk] = [pose.nodes[i + 1], branches?.[id]];
    const chip = [...agents, ...addOns].find(({ station, isDown }) => station === BRANCH_ENDS[id] && !isDown);
    const evidence = pose.nodes[i + 1]?.lineEvidence[id];
    if (trunk === undefined || chip === undefined || evidence === undefined) return [];
    const end = agents.includes(chip)
      ? painter.items.find((item) => item.id === `chip ${chip.target.id}`)
      : undefined;
    const points = end ? [...trunk, ...wayInto(end.rect, trunk.at(-1)?.y ?? 0)] : trunk;
    return {
      ...wireOf(`line lit branch ${id} ${i}`, points, colour, false, evidence),
      ...(span && { span }),
    };
  });
  const [word, [first]] = [plan.branchWords[id], wires];
  const chip = hasOnlyBranches(id, painter) ? openNodeChipOf(id, painter) : undefined;
  if (chip && first) {
    const [{ y }, [, corner, ...rest]] = [centreOf(chip), first.points];
    wires.push({
      ...first,
      id: `line lit branch ${id} open`,
      evidence: pose.nodes[0]?.lineEvidence[id],
      points: [point(rightOf(chip), y), point(corner?.x ?? 0, y), ...rest],
    });
  }
  painter.wires.push(...wires);
  const [evidence, ...others] = wires.flatMap((wire) => wire.evidence ?? []);
  if (word && evidence)
    drawWord(
      `line lit branch ${id}`,
      word,
      { colour, evidence: allOf(evidence, ...others) },
      painter,
      span?.[0],
    );
}

/** A client's request goes on from the load balancer, in the second half of its time. */
function litLinesOf(painter: Painter): readonly LitLine[] {
  const lines = painter.pose.light?.lines ?? [];
  if (!painter.isDrawn('load-balancer') || painter.plan.isCompact) return lines;
  return lines.flatMap((line) => {
    if (!CLIENT_LINES.includes(line.id)) return line;
    if (line.span === undefined) return [line, { ...line, id: 'balance' }];
    const [from, to] = line.span;
    return [
      { ...line, span: [from, (from + to) / 2] as const },
      { ...line, id: 'balance', span: [(from + to) / 2, to] as const },
    ];
  });
}

/** In the tour, the lines come from the Filebeats on the nodes, and not from their station too. */
const hasOnlyBranches = (id: LineId, { pose, plan }: Painter): boolean =>
  id === 'ship' && pose.built !== undefined && !plan.isCompact;

/** A folded node has one line for all its watches. It cites the one with this ID. */
function drawNodeWatches(id: LineId, colour: string, foldedCount: number, painter: Painter): void {
  const { pose, plan, wires } = painter;
  if (!painter.isDrawn('apiserver')) return;
  for (const [i, { watch }] of plan.foldedNodes.slice(0, foldedCount).entries())
    wires.push(wireOf(`line node ${i}`, watch, colour, true, pose.nodes[i + 1]?.lineEvidence[id]));
}

/** Cut and lit lines are drawn last, because they share their beginnings with others. */
export function drawLines(painter: Painter, foldedCount: number): void {
  const [{ pose, plan }, lines] = [painter, litLinesOf(painter)];
  const litOf = (id: string) => lines.find((line) => line.id === id);
  const trunk = pose.light ? DIM_LINE : PURPOSES.api.colour;
  const isWatched = litOf('proxyWatch') !== undefined || (pose.light?.hasBranches && litOf('kubeletWatch'));
  const watch = litOf('proxyWatch') ? 'proxyWatch' : 'kubeletWatch';
  drawNodeWatches(watch, isWatched ? PURPOSES.api.colour : trunk, foldedCount, painter);
  const rankOf = (id: LineId) => (litOf(id) ? 2 : Number(isCut(id, painter)));
  const ids = LINE_IDS.filter((id) => plan.paths[id].length > 0);
  for (const id of ids.toSorted((a, b) => rankOf(a) - rankOf(b))) {
    const lit = litOf(id);
    drawLine(id, hasOnlyBranches(id, painter) ? undefined : lit, painter);
    if (lit && pose.light?.hasBranches) drawBranches(id, lit, foldedCount, painter);
  }
  drawFork(trunk, painter);
  const { remark } = pose.light ?? {};
  if (remark && plan.remarkAt)
    painter.label({ ...plain(remark, 200, painter.colour), id: 'remark' }, plan.remarkAt, 0);
}

function drawFork(trunk: string, painter: Painter): void {
  const { pose, plan } = painter;
  if (plan.fork === undefined || !painter.isDrawn('kubelet') || !painter.isDrawn('apiserver')) return;
  const watches = ['kubeletWatch', 'prometheusWatch', 'proxyWatch', 'ingressWatch'];
  const lit = pose.light?.lines.find(({ id }) => watches.includes(id));
  const stroke = lit ? (lit.colour ?? PURPOSES.api.colour) : trunk;
  painter.label(
    row({ id: 'fork', width: 10, height: 10, paint: surface(PAPER, { stroke, strokeWidth: 2.5 }) }),
    plan.fork,
  );
}
