/** The picture of an answer: what kube-apiserver has on the right, joined to the lines of output that it becomes. */
import { groupBy } from '../../../base/collections/group-by.ts';
import { etcdMessageBehind } from '../command/call-evidence.ts';
import { type Evidence, observedAll } from '../../../protocol/evidence.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, type Child, column, row } from '../../diagram/box.ts';
import {
  bottomOf,
  boundsOf,
  centreOf,
  clamp,
  point,
  type Point,
  type Rect,
  rect,
  rightOf,
} from '../../diagram/geometry.ts';
import { LINE_HEIGHT_IN_EM } from '../../diagram/measure-text.ts';
import { apiserverPanel } from '../../forms/parts/panels.ts';
import { bold, clipped, INK, QUIET, type Scale } from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { spanOf } from '../../shapes/timing.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import { clientSizeOf } from './client-size.ts';
import { isHeader, type OutputLine } from './output.ts';
import { drawPipes, INPUT, type Pipeline, pipelineBox } from './pipeline.ts';
import { drawPlaces, foldedHeightOf, foldedNodesWidthOf, INSET, type Places } from './places.ts';
import {
  clientPanel,
  commandBox,
  lineId,
  OUTPUT_ID,
  outputBox,
  type Terminal,
  type TerminalRoom,
} from './terminal.ts';
import {
  absencePill,
  drawBand,
  drawExchange,
  type Message,
  passedGates,
  REQUEST_COLOUR,
  roomFor,
} from './trails.ts';

const RETURN = spanOf(1, 2);
const INSET_PADDING = 7;
/** A trail to etcd passes to the right of the title of kube-apiserver. */
const TITLE_WIDTH = 196;
/** The control plane's padding, on both sides. */
const FLOOR_PADDING = 12;
/** Of the width that the client shares with kube-apiserver. */
const PIPELINE_SHARE = 0.55;

/** The room for the contents of kube-apiserver. */
export interface Room {
  readonly width: number;
  readonly height: number;
  /** The font size of names, which follows that of the output. */
  readonly size: number;
  /** The lines that a row of the output takes. */
  readonly depth: number;
  readonly scale: Scale;
  readonly isNarrow: boolean;
}

/** Joins a box to the lines with these keys. Without keys, it gets the output above all other joined lines. */
export interface Link {
  readonly from: string;
  readonly keys: readonly string[];
  readonly colour: string;
  /** The response that carries the box's contents. */
  readonly evidence: Evidence;
}

export interface Contents {
  readonly box: Box;
  readonly links: readonly Link[];
  /** Each link joins one row to one line, and the two run level. */
  readonly rows?: Pick<TerminalRoom, 'rowHeight' | 'rowGap' | 'linesMax'>;
}

export interface Answer
  extends Pick<Places, 'etcdNote' | 'nodes' | 'outlet' | 'sheets' | 'subjects' | 'isUnasked'> {
  /** What the client's side does to the response, before the output appears. */
  readonly pipeline?: Pipeline | undefined;
  /** What the client looks for in the response. It comes before the output. */
  readonly lookup?: (room: Omit<Room, 'height' | 'depth'>) => Child;
  /** Names the request that the answer has prevented. */
  readonly unsent?: string;
  readonly cluster: Snapshot;
  readonly terminal: Terminal;
  readonly request: string;
  /** Of the request. */
  readonly evidence: Evidence;
  readonly response: Pick<Message, 'verb' | 'colour' | 'evidence'>;
  /** A read skips admission. */
  readonly gates: 2 | 3;
  /** No cache has the answer, so the request continues to etcd. */
  readonly isFromEtcd?: boolean;
  readonly title: string;
  readonly contents: (room: Room) => Contents;
}

/** The first contents that fit, from the most entries down to one. */
export function fullest(max: number, { height }: Room, build: (count: number) => Contents): Contents {
  for (let count = max; count > 1; count -= 1) {
    const contents = build(count);
    if (contents.box.height <= height + 0.01) return contents;
  }
  return build(1);
}

function lineRectOf({ items }: Sketch, keys: readonly string[]): Rect | undefined {
  const ids = new Set(keys.map(lineId));
  // Several lines with one key have a count after their ID.
  const rects = items.filter(({ id }) => ids.has(id.replace(/ \d+$/, ''))).map((item) => item.rect);
  return rects.length > 0 ? boundsOf(rects) : undefined;
}

/** The colour of things that all have the same one. */
export const commonColourOf = (colours: readonly string[]): string =>
  new Set(colours).size === 1 ? (colours[0] ?? QUIET) : QUIET;

/** Draws the ribbons, which begin below the trails' labels at `top`. Returns their ends. */
function drawLinks(
  sketch: Sketch,
  links: readonly Link[],
  top: number,
): readonly (readonly [Link, Rect, Rect])[] {
  const output = sketch.rectOf(OUTPUT_ID);
  const taken = Math.min(
    ...links.map(({ keys }) => (lineRectOf(sketch, keys)?.y ?? bottomOf(output) + 3) - 3),
  );
  // Boxes that lead to the same lines share one ribbon.
  return [...groupBy(links, ({ keys }) => keys.join()).values()].flatMap((same) => {
    const link = same[0] as Link;
    const left =
      link.keys.length > 0 ? lineRectOf(sketch, link.keys) : { ...output, height: taken - output.y };
    if (left === undefined || left.height <= 0) return [];
    const right = boundsOf(same.map(({ from }) => sketch.rectOf(from)));
    const edge = rightOf(sketch.rectOf('client')) - (link.keys.length > 0 ? sketch.scale.padding : 0);
    const y = clamp(top, left.y, bottomOf(left) - 8);
    const colour = commonColourOf(same.map((one) => one.colour));
    const end = rect(left.x, y, edge - left.x, bottomOf(left) - y);
    drawBand(sketch, link.from, end, right, colour, RETURN[0]);
    return [[{ ...link, colour }, end, right] as const];
  });
}

const laneOf = (sketch: Sketch): number => sketch.rectOf('lane').y + 14;

/** From the client to the height of a lane: out of its side, or out of its top if it lies lower. */
function exitOf({ x, y, width }: Rect, laneY: number, inset: number): readonly Point[] {
  const right = x + width;
  return laneY > y ? [point(right, laneY)] : [point(right - inset, y), point(right - inset, laneY)];
}

/** Each ribbon gets an arrow, if all have room for a level one. Otherwise, one arrow returns below the request. */
function drawResponse(sketch: Sketch, { response }: Answer, links: readonly Link[], laneY: number): void {
  const [client, server, { scale }] = [sketch.rectOf('client'), sketch.rectOf('apiserver'), sketch];
  const backY = laneY + scale.label + 18;
  const ends = drawLinks(sketch, links, backY + scale.label).map(([link, left, right]) => {
    const [top, bottom] = [Math.max(left.y, right.y), Math.min(bottomOf(left), bottomOf(right))];
    return { ...link, left, right, y: (top + bottom) / 2, isLevel: bottom - top >= 12 };
  });
  const x = (rightOf(client) + server.x) / 2;
  if (ends.length === 0 || ends.some(({ isLevel }) => !isLevel)) {
    const points = [point(server.x, backY), ...exitOf(client, backY, 30).toReversed()];
    sketch.trail('response', points, { ...response, at: point(x + 5, backY), index: 1, count: 2 });
    return;
  }
  const [only, other] = ends;
  if (only && !other) {
    const points = [point(only.right.x, only.y), point(rightOf(only.left) + 2, only.y)];
    sketch.trail('response', points, { ...response, at: point(x + 5, only.y), index: 1, count: 2 });
    return;
  }
  for (const { from, colour, evidence, left, right, y } of ends) {
    const look = { colour, width: 2.5, evidence, span: RETURN };
    sketch.wire(`row:${from}`, [point(right.x, y), point(rightOf(left) + 2, y)], look);
  }
  const top = Math.min(...ends.map(({ left, right }) => Math.min(left.y, (left.y + right.y) / 2)));
  const label = {
    ...trailLabel(1, response.verb, response.colour, scale, response.evidence),
    cue: RETURN[0],
  };
  sketch.label('response', label, point(x, Math.max(top - 5, backY + label.height / 2)), [0.5, 1]);
}

/** What etcd returned for the responses. */
function etcdAnswersOf({ response: { evidence }, cluster }: Answer): Evidence | undefined {
  const sources = evidence.kind === 'all' ? evidence.of : [evidence];
  const responses = sources.flatMap((one) => (one.kind === 'observed' ? one.events : []));
  return observedAll(responses.map((id) => etcdMessageBehind(cluster.trace, id)));
}

/** The request passes the gates, and turns down to the contents or up to etcd. */
function drawTrails(sketch: Sketch, answer: Answer, links: readonly Link[]): void {
  const request = {
    verb: answer.request,
    colour: REQUEST_COLOUR,
    evidence: answer.evidence,
    index: 0,
    count: 2,
  };
  if (sketch.isNarrow) {
    drawExchange(sketch, request, { ...answer.response, index: 1, count: 2 });
    return;
  }
  const [client, server, inset] = [
    sketch.rectOf('client'),
    sketch.rectOf('apiserver'),
    sketch.rectOf('cache'),
  ];
  const y = laneOf(sketch);
  const x = inset.x + Math.max(TITLE_WIDTH, inset.width * 0.58);
  const [stored, inside] = [bottomOf(sketch.rectOf('etcd')), inset.y + 6];
  const end = point(x, answer.isFromEtcd ? stored : inside);
  sketch.trail('request', [...exitOf(client, y, 64), point(x, y), end], {
    ...request,
    at: point((rightOf(client) + server.x) / 2, y),
  });
  const evidence = answer.isFromEtcd && etcdAnswersOf(answer);
  if (evidence) {
    const look = { colour: answer.response.colour, width: 3, evidence, span: RETURN };
    sketch.wire('stored', [point(x + 26, stored), point(x + 26, inside)], look);
  }
  sketch.label('gates', passedGates(answer.gates, sketch.scale), point(inset.x + 8, y), [0, 0.5]);
  drawResponse(sketch, answer, links, y);
}

function highlighted(lines: readonly OutputLine[], links: readonly Link[]): readonly OutputLine[] {
  const colours = new Map(links.flatMap(({ keys, colour }) => keys.map((key) => [key, colour] as const)));
  return lines.map((line) => {
    const colour = colours.get(line.key ?? '');
    return colour ? { colour, ...line } : line;
  });
}

/** The height at which the output runs level with what it comes from. */
function levelOf(sketch: Sketch, output: Box, { links, rows }: Omit<Contents, 'box'>): number {
  const [first] = links;
  const ids = new Set(links.flatMap(({ keys }) => keys.map(lineId)));
  const isLinked = ({ id = '' }: Box) => ids.has(id);
  const [start, end] = [output.children.findIndex(isLinked), output.children.findLastIndex(isLinked)];
  const heightOf = (count: number) =>
    output.children.slice(0, count).reduce((sum, box) => sum + box.height + (output.gap ?? 0), 0);
  const source = first ? boundsOf(links.map(({ from }) => sketch.rectOf(from))) : sketch.rectOf('cache');
  if (start < 0) return centreOf(source).y - output.height / 2;
  const top = rows ? source.y : centreOf(source).y - (heightOf(end + 1) - heightOf(start)) / 2;
  // The first ribbon begins below the trails' labels.
  return (rows ? top : Math.max(top, laneOf(sketch) + 50)) - heightOf(start);
}

/** The panel fits its contents. One whose top would be near the request's lane reaches above it. */
function clientSpanOf(sketch: Sketch, panel: Box, bottom: number): Pick<Rect, 'y' | 'height'> {
  const { area, scale } = sketch;
  const end = clamp(bottom + scale.gap, area.y + panel.height, bottomOf(area));
  const top = Math.max(area.y, end - panel.height - 3 * scale.gap);
  const [lane, margin] = [laneOf(sketch), scale.label * 1.5];
  const y = top < lane + margin ? Math.min(top, lane - margin) : top;
  return { y, height: end - y };
}

function serverBox({ gates, title }: Answer, { width, scale, isNarrow }: Room, box: Child): Box {
  return apiserverPanel(
    scale,
    { grow: 1, gap: 4, note: isNarrow && passedGates(gates, scale) },
    !isNarrow && row({ id: 'lane', height: scale.label + 14 }),
    column(
      { id: 'cache', grow: 1, gap: 4, padding: INSET_PADDING, paint: INSET },
      clipped(
        bold(title, scale.label).width > width ? title.replace(/ · .*/, '') : title,
        scale.label,
        width,
        INK,
        true,
      ),
      box,
    ),
  );
}

/** The width of the nodes, with the gap before them. */
const nodesWidthOf = ({ nodes, outlet = 0, cluster, subjects = [] }: Answer, sketch: Sketch): number =>
  nodes
    ? outlet + Math.max(...[...nodes.values()].map(({ width }) => width))
    : foldedNodesWidthOf(sketch, { cluster, subjects });

/** Its record has room for the largest font, however wide the table is. */
const isOneRow = (lines: readonly OutputLine[]): boolean => lines.length === 2 && lines.some(isHeader);

/** The output, below the pipeline that it has passed through, and the links that lead to it. */
function joinedOutput(
  terminal: Terminal,
  { links, rows }: Contents,
  pipeline: Box | undefined,
  { scale, isNarrow }: Sketch,
  room: TerminalRoom,
): Omit<Contents, 'box'> & { readonly output: Box } {
  const lines = highlighted(terminal.lines, links);
  const own = lines.length === 0 ? { ...scale, label: scale.subject } : scale;
  const printed = outputBox({ ...terminal, lines }, own, { ...room, ...(!isNarrow && !pipeline && rows) });
  if (!pipeline) return { output: printed, links, ...(rows && { rows }) };
  return { output: column({}, pipeline, printed), links: links.map((link) => ({ ...link, keys: [INPUT] })) };
}

const pipelineWidthOf = ({ pipeline }: Answer, free: number): number =>
  pipeline ? free * PIPELINE_SHARE : 0;

/** Below the output, and outside the response's ribbon. */
function footBox(
  { unsent, terminal }: Answer,
  lines: readonly OutputLine[],
  scale: Scale,
  width: number,
): Box | undefined {
  if (unsent === undefined && lines.length === 0) return undefined;
  const room = { width, height: scale.subject * 4, size: scale.label };
  return column(
    { padding: [scale.gap, 0], gap: 3, cue: RETURN[1] },
    unsent !== undefined && row({ justify: 'centre' }, absencePill(unsent, scale)),
    lines.length > 0 && clipped(terminal.t('replay.read.shell'), scale.label, width, 'var(--t2)'),
    lines.length > 0 && { ...outputBox({ ...terminal, lines }, scale, room), id: 'shell-errors' },
  );
}

/** What the response meets in the client, before it becomes output. */
function intakeBox(
  { lookup, pipeline, terminal, response }: Answer,
  { scale, isNarrow }: Sketch,
  width: number,
): Box | undefined {
  const found = lookup?.({ width, size: scale.subject, scale, isNarrow });
  if (found) return column({ id: lineId(INPUT), padding: [scale.gap, 0], cue: RETURN[1] }, found);
  const box = isNarrow ? undefined : pipelineBox(pipeline, terminal.t, scale, width, RETURN[0]);
  return box && { ...box, evidence: response.evidence };
}

export function drawAnswer(sketch: Sketch, answer: Answer): void {
  const { scale, area, isNarrow } = sketch;
  const errors = answer.terminal.lines.filter(({ isError, stderrOf }) => isError && stderrOf === 'stage');
  const terminal = {
    ...answer.terminal,
    lines: answer.terminal.lines.filter((line) => !errors.includes(line)),
  };
  const { request, response, subjects = [] } = answer;
  const inlet = roomFor(sketch, request, response.verb) - (isNarrow ? 6 : 14);
  const free = area.width - FLOOR_PADDING - (isNarrow ? 0 : inlet + nodesWidthOf(answer, sketch));
  const { size, depth, ...own } = clientSizeOf(terminal.lines, sketch, free);
  const width = Math.max(own.width, pipelineWidthOf(answer, free));
  const inner = width - 2 * scale.padding;
  const below = footBox(answer, errors, scale, inner);
  const clientOf = (height: number) =>
    clientPanel(
      terminal.name,
      scale,
      { width },
      commandBox(terminal, scale, inner, answer.pipeline && !isNarrow ? 4 : 2),
      row({ id: 'output-place', grow: 1, height }),
      below,
    );
  const pipeline = intakeBox(answer, sketch, inner);
  const chrome = clientOf(pipeline?.height ?? 0).height;
  const outputRoom = {
    width: inner,
    // The panel begins level with kube-apiserver, below the folded etcd.
    height: (isNarrow ? area.height * 0.42 : area.height - foldedHeightOf(sketch) / 2) - chrome,
    size,
    cue: RETURN[0] + 0.15,
  };
  const stacked = Math.max(
    outputBox(terminal, scale, outputRoom).height,
    scale.subject * LINE_HEIGHT_IN_EM + 4,
  );
  const room = {
    width: (isNarrow ? free : free - width) - 2 * (scale.padding + INSET_PADDING),
    height: area.height - foldedHeightOf(sketch) - (isNarrow ? chrome + stacked + inlet + 4 : 0),
    size: area.width < 1000 ? size : Math.max(size, isOneRow(terminal.lines) ? scale.subject : scale.label),
    depth,
    scale,
    isNarrow,
  };
  const contents = answer.contents({
    ...room,
    height: room.height - serverBox(answer, room, row({})).height,
  });
  const { output, ...joined } = joinedOutput(terminal, contents, pipeline, sketch, {
    ...outputRoom,
    ...(isNarrow && { height: stacked }),
  });
  const client = clientOf(output.height);
  const foot = scale.padding * 0.8 + (below ? below.height + scale.gap : 0);
  drawPlaces(sketch, {
    ...answer,
    subjects,
    isTight: own.isTight,
    t: terminal.t,
    client,
    clientAt: () => clientSpanOf(sketch, client, levelOf(sketch, output, joined) + output.height + foot),
    apiserver: serverBox(answer, room, { ...contents.box, grow: 1 }),
    inlet,
  });
  const place = sketch.rectOf('output-place');
  const y = clamp(levelOf(sketch, output, joined), place.y, bottomOf(place) - output.height);
  sketch.fill(output, rect(place.x, y, place.width, output.height));
  if (pipeline && answer.pipeline) drawPipes(sketch, answer.pipeline, RETURN);
  drawTrails(sketch, answer, joined.links);
}
