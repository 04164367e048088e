/** Turns a picture into an outline. It has every property of a frame, except those listed as geometry. */
import { type Evidence, isInferred } from '../../src/protocol/evidence.ts';
import { type Frame, hasArrowhead, type Item, type Wire } from '../../src/ui/diagram/frame.ts';
import type { Line } from './outline.ts';
import type { OverlayShapes } from './overlay-shapes.ts';
import { addShapes, flattened, isLabelOf, type Shape } from './shape-tree.ts';
import { courseOf, type Surroundings } from './wire-ends.ts';

const GEOMETRY = new Set([
  'arrangement',
  'rect',
  'points',
  'size',
  'radius',
  'top',
  'bottom',
  'pitch',
  'columns',
]);
/** These are so frequent that only their values are printed. */
const BARE = new Set(['colour', 'fill', 'name']);

/** `color-mix(in srgb, var(--t1) 28%, var(--app-1))` becomes `(t1:28%,app-1)`. */
const shortColour = (text: string): string =>
  text
    .replaceAll(/var\(--([\w-]+)\)/g, '$1')
    .replaceAll('color-mix(in srgb, ', '(')
    .replaceAll(/ ([\d.]+%), /g, ':$1,');

/** The first of each run of equal neighbours, with a suffix such as `×3` if there are several. */
function runsOf<T>(values: readonly T[]): readonly (readonly [value: T, suffix: string])[] {
  const keys = values.map((value) => JSON.stringify(value));
  const starts = [...keys.keys()].filter((i) => keys[i] !== keys[i - 1]);
  return starts.map((start, i) => {
    const count = (starts[i + 1] ?? values.length) - start;
    return [values[start] as T, count > 1 ? `×${count}` : ''];
  });
}

function valueOf(value: unknown): string {
  if (typeof value === 'number') return String(Number(value.toFixed(2)));
  if (Array.isArray(value))
    return runsOf(value.map(valueOf))
      .map((run) => run.join(''))
      .join();
  if (typeof value === 'object' && value !== null) return `{${propertiesOf(value).join(' ')}}`;
  const text = String(value);
  if (/^(?:var|color-mix)\(/.test(text)) return shortColour(text);
  return /^\S+$/.test(text) ? text : JSON.stringify(text);
}

const isUnset = (value: unknown): boolean =>
  value === undefined || value === false || (Array.isArray(value) && value.length === 0);

/** `isDashed: true` becomes `dashed`. */
function propertiesOf(object: object): readonly string[] {
  return Object.entries(object)
    .filter(([key, value]) => !GEOMETRY.has(key) && key !== 'field' && !isUnset(value))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, value]) => {
      if (value === true) return key.replace(/^(?:is|has)([A-Z])/, (_, first: string) => first.toLowerCase());
      return BARE.has(key) ? valueOf(value) : `${key}=${valueOf(value)}`;
    });
}

const joined = (...words: readonly (string | undefined)[]): string => words.filter(Boolean).join(' ');

/** The target's ID is left out where the shape's ID ends with it. In the label, `$` is the last part of that ID. */
function targetText({ id: ownId, target }: Item | Wire): string {
  if (target === undefined) return '';
  const { kind, id, label, region, keys, ...rest } = target;
  const name = id.split('/').at(-1) ?? '';
  const short = (text: string) => (name === '' ? text : text.replaceAll(name, () => '$'));
  const own = {
    ...rest,
    keys: keys?.map((key) => (key === id ? '$' : key)),
    region: region === label || (region && short(region)),
  };
  return `<${joined(kind, ownId.endsWith(id) ? '' : id, label && `"${short(label)}"`, ...propertiesOf(own))}>`;
}

/** The words or the kind of a paint, and then its style. */
function paintText({ paint }: Item): readonly [content: string, style: string] {
  if (paint === undefined) return ['', ''];
  if (paint.kind === 'text') {
    const { kind: _kind, text, ...style } = paint;
    return [`"${text}"`, joined(...propertiesOf(style))];
  }
  const { kind, ...style } = paint;
  return [kind, joined(...propertiesOf(style)).replace(' strokeWidth=', '/')];
}

/** A shape ends its way on itself, and a wire may end under its own label. */
const without = ({ id }: Item | Wire, { shapes, wires }: Surroundings): Surroundings => ({
  shapes: shapes.filter(({ item }) => item.id !== id && !item.id.startsWith(`${id} `)),
  wires: wires.filter((wire) => wire.id !== id),
});

/** The audit checks the evidence. A pin only says what is inferred, because that changes the look. */
const inferenceOf = (evidence: Evidence | undefined): { readonly inferred: string | boolean } => ({
  inferred: evidence?.kind === 'inferred' ? evidence.rule : isInferred(evidence),
});

/** Children inherit the cue, the opacity and the way, so only a difference is printed. */
function stateText({ item, parent }: Shape, surroundings: Surroundings): string {
  const {
    id: _id,
    parent: _parent,
    paint: _paint,
    target: _target,
    evidence,
    cue,
    opacity = 1,
    way,
    ...rest
  } = item;
  const outer = parent?.item;
  const travels = way !== undefined && JSON.stringify(way) !== JSON.stringify(outer?.way);
  return joined(
    ...propertiesOf({
      ...rest,
      ...inferenceOf(evidence),
      cue: cue !== outer?.cue && (cue ?? 'none'),
      opacity: opacity !== (outer?.opacity ?? 1) && opacity,
    }),
    travels
      ? joined('travels', courseOf(way.points, ' ==> ', without(item, surroundings)), ...propertiesOf(way))
      : '',
  );
}

/** Neighbouring texts of one style become one, so that it does not matter where a sentence wraps. */
function shapeLines(shapes: readonly Shape[], surroundings: Surroundings): readonly Line[] {
  const lines: Line[] = [];
  let open: { readonly words: string; readonly style: string } | undefined;
  for (const shape of shapes) {
    const { item, name, children } = shape;
    const [content, paintStyle] = paintText(item);
    const style = joined(paintStyle, stateText(shape, surroundings));
    const isPlainText = item.paint?.kind === 'text' && name === '' && children.length === 0 && !item.target;
    const start = isPlainText && open?.style === style ? open.words : undefined;
    const words = start === undefined ? content : `${start.slice(0, -1)} ${content.slice(1)}`;
    if (start !== undefined) lines.pop();
    open = isPlainText ? { words, style } : undefined;
    lines.push({
      name: name && `#${name}`,
      content: words,
      style,
      target: targetText(item),
      children: shapeLines(children, surroundings),
    });
  }
  return runsOf(lines).map(([line, suffix]) => ({ ...line, style: joined(line.style, suffix) }));
}

function wireLine(wire: Wire, surroundings: Surroundings): Line {
  const { id, evidence, isHeadless: _isHeadless, target: _target, junction, opacity = 1, ...rest } = wire;
  const style = propertiesOf({
    ...rest,
    ...inferenceOf(evidence),
    junction: junction !== undefined,
    opacity: opacity < 1 && opacity,
  });
  return {
    name: `~${id}`,
    content: courseOf(wire.points, hasArrowhead(wire) ? ' ==> ' : ' --- ', without(wire, surroundings)),
    style: joined(...style),
    target: targetText(wire),
    children: [],
  };
}

/** `deployments.apps/default/web` becomes `deployments/web`. */
const withShortKeys = (text: string): string =>
  text.replaceAll(/\b([a-z]+s)(?:\.[a-z\d.]+)?\/default\//g, '$1/');

/** An ID may contain an event's number, which shifts with every message that the engine adds. A port is also drawn. */
function withShortIds(lines: readonly Line[], items: readonly Item[]): readonly Line[] {
  const words = items.map(({ paint, target }) => `${paint?.kind === 'text' && paint.text} ${target?.label}`);
  const drawn = new Set(words.join(' ').match(/\d+/g));
  const events: string[] = [];
  const renamed = (text: string) =>
    withShortKeys(text).replaceAll(/(?<=:)\d{4,6}\b/g, (number) => {
      if (drawn.has(number)) return number;
      if (!events.includes(number)) events.push(number);
      return `e${events.indexOf(number) + 1}`;
    });
  const renamedLine = ({ name, content, style, target, children }: Line): Line => ({
    name: renamed(name),
    content: content.startsWith('"') ? content : renamed(content),
    style: renamed(style),
    target: renamed(target),
    children: children.map(renamedLine),
  });
  return lines.map(renamedLine);
}

const NO_OVERLAYS: OverlayShapes = { items: [], wires: [] };

export function outlineOf(frame: Frame, overlays = NO_OVERLAYS): readonly Line[] {
  const { items, labels, wires, cargo = [], playedTo, zoom, ...rest } = frame;
  const [roots, floating]: [Shape[], Shape[]] = [[], []];
  const isOnWire = (item: Item) => wires.some((wire) => isLabelOf(wire, item));
  addShapes(roots, items, () => false);
  addShapes(roots, labels, isOnWire);
  addShapes(floating, [...cargo, ...overlays.items], () => true);
  const surroundings = { shapes: flattened(roots), wires };
  const others = propertiesOf({ ...rest, zoomLevel: zoom?.level, hasOwnMotion: playedTo !== undefined });
  const lines = [
    ...others.map((content) => ({ name: '', content, style: '', target: '', children: [] })),
    ...shapeLines(roots, surroundings),
    ...[...wires, ...overlays.wires].map((wire) => wireLine(wire, surroundings)),
    ...shapeLines(floating, surroundings),
  ];
  return withShortIds(lines, [...items, ...labels, ...cargo, ...overlays.items]);
}
