/** The picture of an answer: what kube-apiserver has on the right, joined to the lines of output that it becomes. */
import { groupBy } from '../../../base/collections/group-by.ts';
import type { Snapshot } from '../../cluster-model/objects/snapshot.ts';
import { type Box, type Child, column, row } from '../../diagram/box.ts';
import {
  bottomOf,
  boundsOf,
  centreOf,
  clamp,
  point,
  type Rect,
  rect,
  rightOf,
} from '../../diagram/geometry.ts';
import { clipText, LINE_HEIGHT_IN_EM, measureText } from '../../diagram/measure-text.ts';
import { apiserverPanel } from '../../forms/parts/panels.ts';
import { clipped, code, GROUND, icon, INK, QUIET, type Scale, surface, word } from '../../shapes/basics.ts';
import type { Sketch } from '../../shapes/sketch.ts';
import { spanOf } from '../../shapes/timing.ts';
import { trailLabel } from '../../shapes/trail-label.ts';
import { isHeader, lettersOf, type OutputLine, wrapCode } from './output.ts';
import { drawPlaces, foldedHeightOf, foldedNodesWidthOf, INSET, type Places } from './places.ts';
import {
  clientPanel,
  commandBox,
  lineId,
  OUTPUT_ID,
  outputBox,
  outputWidthOf,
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
/** The control plane's padding, on both sides. */
const FLOOR_PADDING = 12;
/** The folded components below kube-apiserver need this much. */
const SERVER_WIDTH_MIN = 360;
const LETTERS_MIN = 36;
const LARGE_LINES_MAX = 10;
const TABLE_SIZE_MIN = 14;

/** The room for the contents of kube-apiserver. */
export interface Room {
  readonly width: number;
  readonly height: number;
  /** The font size of names, which follows that of the output. */
  readonly size: number;
  readonly scale: Scale;
  readonly isNarrow: boolean;
}

/** Joins a box to the lines with these keys. Without keys, it gets the output above all other joined lines. */
export interface Link {
  readonly from: string;
  readonly keys: readonly string[];
  readonly colour: string;
}

export interface Contents {
  readonly box: Box;
  readonly links: readonly Link[];
  /** Each link joins one row to one line, and the two run level. */
  readonly rows?: Pick<TerminalRoom, 'rowHeight' | 'rowGap' | 'linesMax'>;
}

export interface Answer extends Pick<Places, 'etcdNote' | 'nodes' | 'outlet' | 'sheets' | 'subjects'> {
  /** The rest of the pipeline, which the output has passed through. */
  readonly filter?: string;
  /** Names the request that the answer has prevented. */
  readonly unsent?: string;
  readonly cluster: Snapshot;
  readonly terminal: Terminal;
  readonly request: string;
  readonly response: Pick<Message, 'verb' | 'colour'>;
  /** A read skips admission. */
  readonly gates: 2 | 3;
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

/** The largest font in which the output fits, and the width of its panel. `free` is shared with kube-apiserver. */
export function clientSizeOf(
  lines: readonly OutputLine[],
  { scale, area, isNarrow }: Sketch,
  free: number,
  serverMin = SERVER_WIDTH_MIN,
): { readonly size: number; readonly width: number } {
  const { subject, label, padding } = scale;
  const isRoomy = area.width >= 1000;
  const max = isNarrow ? area.width : isRoomy ? free - serverMin : free * 0.52;
  const widthOf = (size: number, letters: number) =>
    outputWidthOf(Math.max(LETTERS_MIN, letters), size) + 2 * padding;
  const isLong = lines.length > LARGE_LINES_MAX && !lines.some(({ isRow }) => isRow);
  const sizes = isRoomy ? [subject, (subject + label) / 2, label].slice(Number(isLong)) : [label];
  const [whole, brief] = [lettersOf(lines, Number.POSITIVE_INFINITY), lettersOf(lines)];
  // A table gets a smaller font before it loses a column.
  const smallest = isRoomy && lines.some(isHeader) ? [TABLE_SIZE_MIN] : [];
  const [size, letters] = [
    ...[...sizes, ...smallest].map((one) => [one, whole] as const),
    ...[label, ...smallest].map((one) => [one, brief] as const),
  ].find((form) => widthOf(...form) <= max) ?? [Math.max(13, isRoomy ? label : label - 2), brief];
  return { size, width: isNarrow ? max : Math.min(max, widthOf(size, letters)) };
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
    drawBand(sketch, link.from, rect(left.x, y, edge - left.x, bottomOf(left) - y), right, colour, RETURN[0]);
    return [[link, left, right] as const];
  });
}

/** Level rows each get an arrow. Otherwise, one arrow returns below the request. */
function drawResponse(sketch: Sketch, { response }: Answer, { links, rows }: Contents, laneY: number): void {
  const [client, server, { scale }] = [sketch.rectOf('client'), sketch.rectOf('apiserver'), sketch];
  const backY = laneY + scale.label + 18;
  const ends = drawLinks(sketch, links, backY + scale.label);
  const x = (rightOf(client) + server.x) / 2;
  const isLevel = rows && ends.length > 0 && ends.every(([, left, right]) => Math.abs(left.y - right.y) < 2);
  if (!isLevel) {
    const points = [point(server.x, backY), point(rightOf(client), backY)];
    sketch.trail('response', points, { ...response, at: point(x + 5, backY), index: 1, count: 2 });
    return;
  }
  for (const [{ from, colour }, , right] of ends) {
    const { y } = centreOf(right);
    const look = { colour, width: 2.5, hasArrow: true, span: RETURN };
    sketch.wire(`row:${from}`, [point(right.x, y), point(rightOf(client) - scale.padding + 2, y)], look);
  }
  const top = Math.min(...ends.map(([, left]) => left.y));
  const label = { ...trailLabel(1, response.verb, response.colour, scale), cue: RETURN[0] };
  sketch.label('response', label, point(x, top - 5), [0.5, 1]);
}

/** The request passes the gates, and turns down to the contents. */
function drawTrails(sketch: Sketch, answer: Answer, contents: Contents): void {
  const request = { verb: answer.request, colour: REQUEST_COLOUR, index: 0, count: 2 };
  if (sketch.isNarrow) {
    drawExchange(sketch, request, { ...answer.response, index: 1, count: 2 });
    return;
  }
  const [client, server, inset] = [
    sketch.rectOf('client'),
    sketch.rectOf('apiserver'),
    sketch.rectOf('cache'),
  ];
  const y = sketch.rectOf('lane').y + 14;
  const x = inset.x + inset.width * 0.7;
  sketch.trail('request', [point(rightOf(client), y), point(x, y), point(x, inset.y + 6)], {
    ...request,
    at: point((rightOf(client) + server.x) / 2, y),
  });
  sketch.label('gates', passedGates(answer.gates, sketch.scale), point(inset.x + 8, y), [0, 0.5]);
  drawResponse(sketch, answer, contents, y);
}

function highlighted(lines: readonly OutputLine[], links: readonly Link[]): readonly OutputLine[] {
  const colours = new Map(links.flatMap(({ keys, colour }) => keys.map((key) => [key, colour] as const)));
  return lines.map((line) => {
    const colour = colours.get(line.key ?? '');
    return colour ? { colour, ...line } : line;
  });
}

/** The output runs level with what it comes from. */
function placeOutput(sketch: Sketch, output: Box, { links, rows }: Contents): void {
  const [first] = links;
  const place = sketch.rectOf('output-place');
  const index = output.children.findIndex(({ id }) => id === lineId(first?.keys[0] ?? ''));
  const above = output.children.slice(0, index).reduce((sum, box) => sum + box.height + (output.gap ?? 0), 0);
  const source = first && !sketch.isNarrow ? boundsOf(links.map(({ from }) => sketch.rectOf(from))) : place;
  const wanted =
    rows && first && index >= 0
      ? sketch.rectOf(first.from).y - above
      : centreOf(source).y - output.height / 2;
  const y = clamp(wanted, place.y, bottomOf(place) - output.height);
  sketch.fill(output, rect(place.x, y, place.width, output.height));
}

function serverBox({ gates, title }: Answer, { width, scale, isNarrow }: Room, box: Child): Box {
  return apiserverPanel(
    scale,
    { grow: 1, gap: 4, note: isNarrow && passedGates(gates, scale) },
    !isNarrow && row({ id: 'lane', height: scale.label + 14 }),
    column(
      { id: 'cache', grow: 1, gap: 4, padding: INSET_PADDING, paint: INSET },
      clipped(title, scale.label, width, INK, true),
      box,
    ),
  );
}

/** The width of the nodes, with the gap before them. */
const nodesWidthOf = ({ nodes, outlet = 0 }: Answer, sketch: Sketch): number =>
  nodes ? outlet + Math.max(...[...nodes.values()].map(({ width }) => width)) : foldedNodesWidthOf(sketch);

/** The way from the program's own output through the pipeline, to the lines below. */
function filterBox({ filter = '', terminal: { t } }: Answer, { label }: Scale, width: number): Child {
  const arrow = icon('plain', label, INK);
  const whole = row(
    { gap: 5, padding: [3, 8], paint: INSET },
    icon('file', label, 'var(--t2)'),
    word(t('replay.read.whole'), label, 'var(--t2)'),
  );
  const result = word(t('replay.read.result'), label, 'var(--t2)');
  const style = { size: label, isMono: true, isBold: true };
  const isAlone = measureText(filter, style) > width - whole.width - result.width - 2 * label - 50;
  const lines = wrapCode(isAlone ? `| ${filter}` : filter, style, width - 26, 2);
  const stage = column(
    { padding: [3, 8], paint: surface(GROUND, { stroke: INK, strokeWidth: 2 }) },
    ...lines.map((line) => code(clipText(line, style, width - 25), label)),
  );
  return (
    filter !== '' &&
    row({ gap: 6, padding: 4 }, ...(isAlone ? [stage] : [whole, arrow, stage, arrow, result]))
  );
}

/** Its record has room for the largest font, however wide the table is. */
const isOneRow = (lines: readonly OutputLine[]): boolean => lines.length === 2 && lines.some(isHeader);

export function drawAnswer(sketch: Sketch, answer: Answer): void {
  const { scale, area, isNarrow } = sketch;
  const { terminal, request, response } = answer;
  const inlet = roomFor(sketch, request, response.verb) - (isNarrow ? 6 : 14);
  const free = area.width - FLOOR_PADDING - (isNarrow ? 0 : inlet + nodesWidthOf(answer, sketch));
  const { size, width } = clientSizeOf(terminal.lines, sketch, free);
  const inner = width - 2 * scale.padding;
  const clientOf = (height: number) =>
    clientPanel(
      terminal.name,
      scale,
      { width },
      commandBox(terminal, scale, inner),
      row({ id: 'output-place', grow: 1, height }),
      answer.unsent !== undefined &&
        row({ justify: 'centre', cue: RETURN[1] }, absencePill(answer.unsent, scale)),
    );
  const filter = !isNarrow && filterBox(answer, scale, inner);
  const chrome = clientOf(0).height + (filter ? filter.height + 4 : 0);
  const outputRoom = {
    width: inner,
    // The panel begins level with kube-apiserver, below the folded etcd.
    height: (isNarrow ? area.height * 0.42 : area.height - foldedHeightOf(sketch) / 2) - chrome,
    size,
    cue: RETURN[0] + 0.15,
  };
  const stacked = isNarrow
    ? Math.max(outputBox(terminal, scale, outputRoom).height, size * LINE_HEIGHT_IN_EM)
    : 0;
  const room = {
    width: (isNarrow ? free : free - width) - 2 * (scale.padding + INSET_PADDING),
    height: area.height - foldedHeightOf(sketch) - (isNarrow ? chrome + stacked + inlet + 4 : 0),
    size: area.width < 1000 ? size : Math.max(size, isOneRow(terminal.lines) ? scale.subject : scale.label),
    scale,
    isNarrow,
  };
  const contents = answer.contents({
    ...room,
    height: room.height - serverBox(answer, room, row({})).height,
  });
  const printed = outputBox({ ...terminal, lines: highlighted(terminal.lines, contents.links) }, scale, {
    ...outputRoom,
    ...(isNarrow ? { height: stacked } : contents.rows),
  });
  const output = column({ ...printed, height: 0 }, filter, ...printed.children);
  drawPlaces(sketch, {
    subjects: [],
    ...answer,
    t: terminal.t,
    client: clientOf(output.height),
    apiserver: serverBox(answer, room, { ...contents.box, grow: 1 }),
    inlet,
  });
  placeOutput(sketch, output, contents);
  drawTrails(sketch, answer, contents);
}
