/** Samples one step's motion, and follows each shape through the samples by its ID. */
import type { Frame, Item } from '../diagram/frame.ts';
import { merged, playedNode, type Sample, skeletonOf, type Timing } from './smil.ts';
import { isWire, layersOf, node, type Shape, shapeNode, type SvgNode } from './svg-node.ts';

/** One entry for each sample. */
type Track = readonly (Shape | undefined)[];

/** In the order of the held frame. A shape that leaves is painted after the one that it followed. */
function tracksOf(samples: readonly (readonly Shape[])[]): readonly Track[] {
  const [order, tracks] = [[] as string[], new Map<string, (Shape | undefined)[]>()];
  for (const [i, shapes] of [...samples.entries()].toReversed()) {
    let previous = '';
    for (const shape of shapes.filter((one) => isWire(one) || one.paint)) {
      let key = `#${shape.id}`;
      // A wire that is redrawn exists twice for a moment.
      while (tracks.get(key)?.[i]) key = `#${key}`;
      const track = tracks.get(key) ?? samples.map((): Shape | undefined => undefined);
      if (!tracks.has(key)) order.splice(order.indexOf(previous) + 1, 0, key);
      tracks.set(key, track);
      track[i] = shape;
      previous = key;
    }
  }
  return order.map((key) => tracks.get(key) ?? []);
}

function colourOf(shape: Shape | undefined): string | undefined {
  const paint = shape && !isWire(shape) ? shape.paint : undefined;
  return paint && ('fill' in paint ? paint.fill : 'colour' in paint ? paint.colour : undefined);
}

/** Each colour needs an element of its own, so a blend jumps to its end. */
function withoutBlends(track: Track): Track {
  const [colours, result] = [track.map(colourOf), [...track]];
  for (let i = track.length - 2; i > 0; i -= 1) {
    const [shape, next] = [track[i], colourOf(result[i + 1])];
    const isPassing = colours[i] !== colours[i - 1] && colours[i] !== colours[i + 1];
    if (!isPassing || !next || !shape || isWire(shape) || !shape.paint || !colours[i]) continue;
    result[i] = { ...shape, paint: { ...shape.paint, ['fill' in shape.paint ? 'fill' : 'colour']: next } };
  }
  return result;
}

const lookOf = (shape: Shape): string =>
  JSON.stringify(isWire(shape) ? { ...shape, opacity: 1, target: undefined } : [shape.rect, shape.paint]);

/** A shape that moves is painted in its last place and shifted, so that all its parts share one animation. */
function samplesOf(track: Track): readonly (Sample | undefined)[] {
  const home = track.findLast((one): one is Item => one !== undefined && !isWire(one))?.rect;
  const known = new Map<string, SvgNode | undefined>();
  function painted(shape: Shape): SvgNode | undefined {
    const look = lookOf(shape);
    if (!known.has(look)) known.set(look, shapeNode({ ...shape, opacity: undefined }));
    return known.get(look);
  }
  function placed(shape: Shape): SvgNode | undefined {
    if (isWire(shape) || !home) return painted(shape);
    const [x, y] = [shape.rect.x - home.x, shape.rect.y - home.y].map((value) => Math.round(value));
    const { children = [] } = painted({ ...shape, rect: { ...shape.rect, x: home.x, y: home.y } }) ?? {};
    return node('g', { transform: `translate(${x} ${y})` }, ...children);
  }
  const samples: (Sample | undefined)[] = [];
  for (const [i, shape] of track.entries()) {
    const one = shape && (shape === track[i - 1] ? samples[i - 1]?.node : placed(shape));
    samples.push(one && { node: one, opacity: shape?.opacity ?? 1 });
  }
  return samples;
}

/** One element for each run of samples that differ only in numbers. */
function trackNodes(track: Track, timing: Timing): readonly SvgNode[] {
  const runs: { readonly start: number; readonly samples: Sample[] }[] = [];
  let skeleton: string | undefined;
  for (const [i, sample] of samplesOf(withoutBlends(track)).entries()) {
    const own = sample && skeletonOf(sample.node);
    if (sample && own !== skeleton) runs.push({ start: i, samples: [] });
    if (sample) runs.at(-1)?.samples.push(sample);
    skeleton = own;
  }
  return runs.map(({ start, samples }) => playedNode(samples, start, timing));
}

export function motionNodes(
  frameAt: (progress: number) => Frame,
  held: Frame,
  timing: Timing,
): SvgNode['children'] {
  const frames = [...Array.from({ length: timing.last }, (_, i) => frameAt(i / timing.last)), held].map(
    layersOf,
  );
  const nodes = layersOf(held).flatMap((_, layer) =>
    tracksOf(frames.map((layers) => layers[layer] ?? [])).flatMap((track) => trackNodes(track, timing)),
  );
  return merged(nodes);
}
