/** Turns the samples of one shape into SVG elements with SMIL animations. */
import { type Keyframe, keyframesOf } from './keyframes.ts';
import { type Attributes, isAnimation, node, type SvgNode } from './svg-node.ts';

export interface Timing {
  /** A SMIL time, such as `s1.begin`. */
  readonly begin: string;
  readonly seconds: number;
  /** The number of the last sample, which is the held frame. */
  readonly last: number;
}

const NUMBER = /-?\d+(?:\.\d+)?/g;
/** Colours depend on the theme, so SMIL cannot blend them. */
const UNBLENDED = /^(?:fill|stroke|color|font-weight)$/;
const POLYLINE = /^M[^A-Za-z]+(?:L[^A-Za-z]+)+$/;
/** Nobody sees this error while a shape moves. */
const TOLERANCE_IN_PX = 3;
const TOLERANCES: Readonly<Record<string, number>> = {
  opacity: 0.15,
  'stroke-dasharray': 0.01,
  'stroke-width': 0.1,
  'font-size': 0.5,
};

const skeletons = new WeakMap<SvgNode, string>();

/** Samples with the same skeleton differ only in numbers, so one element can play them. */
export function skeletonOf(one: SvgNode | string): string {
  if (typeof one === 'string') return one;
  let skeleton = skeletons.get(one);
  if (skeleton === undefined) {
    const attributes = Object.entries(one.attributes).map(([name, given]) => {
      const value = String(given);
      return `${name}=${UNBLENDED.test(name) ? value : POLYLINE.test(value) ? 'line' : value.replaceAll(NUMBER, '#')}`;
    });
    skeleton = `<${one.tag} ${attributes.join(' ')}>${one.children.map(skeletonOf).join('')}</>`;
    skeletons.set(one, skeleton);
  }
  return skeleton;
}

/** A line that grows gains points, and SMIL needs the same number throughout. */
function withEqualLengths(values: readonly string[]): readonly string[] {
  if (!POLYLINE.test(values[0] ?? '')) return values;
  const lines = values.map((value) => value.split('L'));
  const longest = lines.reduce((a, b) => (b.length < a.length ? a : b));
  const samples = longest.map((point, at) => ({ at, values: point.match(NUMBER)?.map(Number) ?? [] }));
  // A rounded corner has seven points. While the line moves, its two ends are enough.
  const kept = samples.filter(({ values: [x = 0, y = 0] }, i) =>
    [samples[i - 1], samples[i + 1]].some(
      (other) =>
        !other || Math.hypot(x - (other.values[0] ?? 0), y - (other.values[1] ?? 0)) > TOLERANCE_IN_PX + 1,
    ),
  );
  return lines.map((points) => kept.map(({ at }) => points[at] ?? points.at(-1)).join('L'));
}

type Key = readonly [at: number, value: string];

function keysOf(name: string, given: readonly string[], start: number): readonly Key[] {
  const values = withEqualLengths(given);
  const samples = values.map(
    (value, i): Keyframe => ({ at: start + i, values: value.match(NUMBER)?.map(Number) ?? [] }),
  );
  const short = (value: string) =>
    name in TOLERANCES ? value : value.replaceAll(NUMBER, (one) => String(Math.round(Number(one))));
  // An error is visible in a shape that waits, so the ends of the motion are exact.
  const from = values.findIndex((value) => value !== values[0]) - 1;
  const to = values.findLastIndex((value) => value !== values.at(-1)) + 2;
  const moving = from < 0 ? [] : keyframesOf(samples.slice(from, to), TOLERANCES[name] ?? TOLERANCE_IN_PX);
  return [start, ...moving.map(({ at }) => at), start + values.length - 1].map((at) => [
    at,
    short(values[at - start] ?? ''),
  ]);
}

const decimal = (value: number): string => String(Number(value.toFixed(2))).replace(/^0\./, '.');

/** It ends with its last key. From then on, the element has that value itself. */
function animation(tag: string, target: Attributes, given: readonly Key[], timing: Timing): SvgNode {
  const padded: readonly Key[] = [[0, given[0]?.[1] ?? ''], ...given];
  const keys = padded.filter((key, i) => String(key) !== String(padded[i - 1]));
  const end = Math.max(1, (keys.at(-1) as Key)[0]);
  return node(tag, {
    ...target,
    begin: timing.begin,
    dur: `${Number(((timing.seconds * end) / timing.last).toFixed(2))}s`,
    values: keys.map(([, value]) => value).join(';'),
    ...(keys.length > 2 && { keyTimes: keys.map(([at]) => decimal(at / end)).join(';') }),
  });
}

/** Without the keys that only repeat a value. */
const changesOf = (keys: readonly Key[]): readonly Key[] =>
  keys.filter(
    ([, value], i) => value !== (keys[i - 1]?.[1] ?? value) || value !== (keys[i + 1]?.[1] ?? value),
  );

/** SMIL animates one function of a transform at a time. Several add up, so they must end together. */
function transformAnimations(values: readonly string[], start: number, timing: Timing): readonly SvgNode[] {
  const functions = values.map((value) => [...value.matchAll(/(\w+)\(([^)]*)\)/g)]);
  return (functions[0] ?? []).flatMap(([, type = ''], i, { length }) => {
    const keys = keysOf(
      type,
      functions.map((all) => all[i]?.[2] ?? ''),
      start,
    );
    const target = { attributeName: 'transform', type, ...(i > 0 && { additive: 'sum' }) };
    const kept = length > 1 ? keys : changesOf(keys);
    return kept.length > 0 ? animation('animateTransform', target, kept, timing) : [];
  });
}

/** The element has the values of its last sample, so that nothing needs to run while a frame is held. */
function animated(samples: readonly SvgNode[], start: number, timing: Timing): SvgNode {
  const final = samples.at(-1) as SvgNode;
  if (samples.every((one) => one === final)) return final;
  const animations = Object.keys(final.attributes).flatMap((name) => {
    const values = samples.map(({ attributes }) => String(attributes[name]));
    if (values.every((value) => value === values[0])) return [];
    if (name === 'transform') return transformAnimations(values, start, timing);
    const keys = changesOf(keysOf(name, values, start));
    return keys.length > 0 ? animation('animate', { attributeName: name }, keys, timing) : [];
  });
  const children = final.children.map((child, i) =>
    typeof child === 'string'
      ? child
      : animated(
          samples.map((one) => one.children[i] as SvgNode),
          start,
          timing,
        ),
  );
  return { ...final, children: [...children, ...animations] };
}

export interface Sample {
  readonly node: SvgNode;
  readonly opacity: number;
}

/** `samples` have one skeleton, and follow each other from `start`. Before and after them it is invisible. */
export function playedNode(samples: readonly Sample[], start: number, timing: Timing): SvgNode {
  const end = start + samples.length;
  const opacities = samples.map(({ opacity }) => String(Number(opacity.toFixed(2))));
  const keys = [...keysOf('opacity', opacities, start)];
  if (start > 0) keys.unshift([start, '0']);
  if (end <= timing.last) keys.push([end, opacities.at(-1) ?? '0'], [end, '0']);
  const changes = changesOf(keys);
  const fade =
    changes.length > 0 ? [animation('animate', { attributeName: 'opacity' }, changes, timing)] : [];
  const body = animated(
    samples.map((sample) => sample.node),
    start,
    timing,
  );
  return node('g', { opacity: (keys.at(-1) as Key)[1] }, body, ...fade);
}

/** Neighbours that fade or move alike, such as a label and its box, share a group and its animations. */
export function merged(nodes: SvgNode['children']): SvgNode['children'] {
  const groups: {
    readonly first: SvgNode | string;
    readonly key: string;
    readonly content: (SvgNode | string)[];
  }[] = [];
  for (const one of nodes) {
    const children = typeof one !== 'string' && one.tag === 'g' ? one.children : undefined;
    const key = children ? JSON.stringify([(one as SvgNode).attributes, children.filter(isAnimation)]) : '';
    if (key === '' || key !== groups.at(-1)?.key) groups.push({ first: one, key, content: [] });
    groups.at(-1)?.content.push(...(children ?? []).filter((child) => !isAnimation(child)));
  }
  return groups.map(({ first, key, content }) =>
    typeof first === 'string' || key === ''
      ? first
      : { ...first, children: [...merged(content), ...first.children.filter(isAnimation)] },
  );
}
