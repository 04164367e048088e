/** Draws a controller's loop: its cards, the wires between them, and what travels on those. */
import { type Box, row } from '../../../diagram/box.ts';
import { mix } from '../../../diagram/frame.ts';
import {
  bottomOf,
  centreOf,
  clamp,
  lerpPoint,
  type Point,
  point,
  rect,
  rightOf,
} from '../../../diagram/geometry.ts';
import { spanOf } from '../../../shapes/timing.ts';
import { bold, inkOf, LARGE, QUIET, surface, TONES, word } from '../../../shapes/basics.ts';
import { trailLabel } from '../../../shapes/trail-label.ts';
import { REQUEST_COLOUR } from '../../parts/lanes.ts';
import { type Anchor, ANCHORS, type Drawing, type Sketch } from '../../../shapes/sketch.ts';
import { envelope, outcomeMark } from '../../parts/marks.ts';
import { keyChip, loopBox, type LoopView, OWN_COLOUR, STACKED_BELOW } from './controller-cards.ts';
import { type Loop, type LoopMove, ownedKindOf } from './controller-loop.ts';

const WIRES = ['watch', 'queue', 'take', 'read', 'request', 'backoff', 'retry'] as const;
type WireName = (typeof WIRES)[number];

/** The way of a key that needs no retry. */
const MAIN_WIRES = new Set<WireName>(['watch', 'queue', 'take', 'request']);
const IDLE_VERBS = {
  queue: 'key',
  take: 'next',
  read: 'read',
  request: 'write',
  backoff: 'error',
  retry: 'retry',
} as const;
const METHODS = {
  get: 'GET',
  list: 'GET',
  create: 'POST',
  update: 'PUT',
  updateStatus: 'PUT',
  patch: 'PATCH',
  delete: 'DELETE',
  event: 'POST',
} as const;
const ENVELOPE_PITCH_MIN = 18;

interface Route {
  readonly points: readonly Point[];
  /** Where its number is. The verb is beside that, or above it on a level wire. */
  readonly at: Point;
  readonly isLevel: boolean;
}

function straight(from: Point, to: Point): Route {
  return { points: [from, to], at: lerpPoint(from, to, 0.42), isLevel: from.y === to.y };
}

function routesOf(sketch: Sketch): Readonly<Record<WireName, Route>> {
  const [server, cache] = [sketch.rectOf('apiserver'), sketch.rectOf('informer-cache')];
  const [queue, backoff] = [sketch.rectOf('work-queue'), sketch.rectOf('back-off')];
  const [worker, { label }] = [sketch.rectOf('worker'), sketch.scale];
  const level = (from: number, to: number, y: number) => straight(point(from, y), point(to, y));
  const upright = (x: number, from: number, to: number) => straight(point(x, from), point(x, to));
  const isStacked = sketch.area.width < STACKED_BELOW;
  const [readY, middle] = [bottomOf(cache) - label, (rightOf(cache) + worker.x) / 2];
  const entryY = Math.max(readY, worker.y + label);
  const take = upright(
    isStacked ? queue.x + label : centreOf(sketch.rectOf('running')).x,
    bottomOf(queue),
    worker.y,
  );
  const read = level(rightOf(cache), worker.x, readY);
  const bend = [point(middle + label / 2, readY), point(middle + label / 2, entryY), point(worker.x, entryY)];
  return {
    watch: upright(server.x + label * 1.6, server.y, bottomOf(cache)),
    queue: level(rightOf(cache), queue.x, Math.max(cache.y + label, centreOf(sketch.rectOf('queued:0')).y)),
    take: { ...take, at: point(take.at.x, isStacked ? worker.y - label * 1.2 : take.at.y) },
    read: entryY > readY ? { ...read, points: [point(rightOf(cache), readY), ...bend] } : read,
    request: level(
      worker.x,
      rightOf(server),
      clamp(centreOf(server).y, entryY + label * 3.5, bottomOf(server) - 8),
    ),
    backoff: upright(rightOf(backoff) - label * (isStacked ? 3.8 : 7), worker.y, bottomOf(backoff)),
    retry: isStacked
      ? upright(rightOf(backoff) - label * 3.8, backoff.y, bottomOf(queue))
      : level(backoff.x, rightOf(queue), centreOf(sketch.rectOf('delayed')).y),
  };
}

function verbOf({ loop, t }: LoopView, name: WireName, move: LoopMove | undefined): string {
  const { call, label, kind } = move ?? {};
  if (name === 'watch') return label ?? 'watch';
  if (kind === 'response') return label ?? t('form.controller.error');
  if (call && name === 'request') return METHODS[call.verb];
  if (call && name === 'read') return call.verb;
  const isOwner = name === 'queue' && ownedKindOf(loop) !== undefined;
  return t(`form.controller.${isOwner ? 'owner' : IDLE_VERBS[name]}`);
}

function colourOf({ kind, call, isStale }: LoopMove): string {
  if (kind === 'backoff' || call?.error) return TONES.bad;
  if (isStale) return TONES.warning;
  return ['queue', 'take', 'retry'].includes(kind) ? OWN_COLOUR : REQUEST_COLOUR;
}

function drawVerb(
  sketch: Sketch,
  id: string,
  box: Box,
  { points, at, isLevel }: Route,
  clearance: number,
): void {
  const [x, y, anchor]: readonly [number, number, Anchor] = isLevel
    ? [((points[0]?.x ?? 0) + (points.at(-1)?.x ?? 0)) / 2, at.y - clearance, ANCHORS.bottom]
    : [at.x + clearance + 3, at.y, ANCHORS.left];
  sketch.label(id, box, point(x, y), anchor);
}

/** A key travels from slot to slot, and a message along its wire. */
function drawCargo(
  sketch: Sketch,
  loop: Loop,
  move: LoopMove,
  points: readonly Point[],
  index: number,
): void {
  const { kind, key = '' } = move;
  const queue = loop.detail?.queue ?? [];
  const own = `queued:${queue.includes(key) ? queue.indexOf(key) : queue.length}`;
  const slot = sketch.items.some(({ id }) => id === own) ? own : 'work-queue';
  const ends: Partial<Record<LoopMove['kind'], readonly [string, string]>> = {
    queue: ['informer-cache', slot],
    take: ['queued:0', 'running'],
    backoff: ['running', 'delayed'],
    retry: ['delayed', slot],
  };
  const [from, to] = ends[kind]?.map((id) => centreOf(sketch.rectOf(id))) ?? [];
  const [id, { label }] = [`cargo:${kind}:${loop.us}`, sketch.scale];
  const span = spanOf(index, loop.moves.length);
  if (from && to) sketch.send({ ...keyChip(key, label), id }, [from, ...points, to], span);
  else sketch.send(envelope(id, colourOf(move), label), points, span);
}

function drawMove(sketch: Sketch, view: LoopView, name: WireName, route: Route, index: number): void {
  const { loop } = view;
  const move = loop.moves[index] as LoopMove;
  const [id, colour, span] = [`${move.kind}:${loop.us}`, colourOf(move), spanOf(index, loop.moves.length)];
  const points = move.kind === 'response' ? route.points.toReversed() : route.points;
  const { evidence } = move;
  const isFailure = move.call?.error !== undefined;
  // Without a response, nothing travels.
  if (move.kind !== 'response' || move.label !== undefined) {
    sketch.wire(id, points, { colour, width: 4, evidence, span });
    drawCargo(sketch, loop, move, points, index);
  }
  const mark = isFailure
    ? outcomeMark(false, sketch.scale.label * 1.3)
    : loop.moves.length > 1 && trailLabel(index, '', colour, { ...sketch.scale, label: 13 }, evidence);
  if (mark) sketch.label(id, { ...mark, cue: span[0] }, route.at);
  const verb = bold(verbOf(view, name, move), sketch.scale.label, inkOf(colour));
  drawVerb(sketch, `verb:${id}`, { ...verb, evidence, cue: span[0] }, route, mark ? mark.height / 2 + 1 : 6);
}

/** The watch is closed, or its events are held up. */
function drawWatchFault(sketch: Sketch, { loop, t }: LoopView, { at }: Route): void {
  const { label } = sketch.scale;
  if (loop.detail === undefined) {
    sketch.label('watch:cut', outcomeMark(false, label * 1.4), at);
    const text = bold(t('form.controller.closed'), label, TONES.bad);
    return sketch.label('closed', text, point(at.x + label * 1.2, at.y), ANCHORS.left);
  }
  const width = sketch.rectOf('apiserver').width - label * 2.4;
  const count = Math.min(loop.delayedCount, Math.floor(width / ENVELOPE_PITCH_MIN));
  const size = Math.min(label, (width / count - 3) / 1.5);
  const envelopes = Array.from({ length: count }, (_, i) => envelope(`delayed:${i}`, TONES.warning, size));
  const text = bold(t('form.controller.delayed', { count: loop.delayedCount }), label, inkOf(TONES.warning));
  sketch.label('late', row({ gap: 3 }, ...envelopes), point(at.x + label * 0.7, at.y), [0, 1]);
  sketch.label('late:count', { ...text, evidence: loop.state }, point(at.x + label * 0.7, at.y + 1), [0, 0]);
}

function drawWire(sketch: Sketch, view: LoopView, name: WireName, route: Route): void {
  const { moves, detail, state, delayedCount } = view.loop;
  const index = moves.findIndex(({ kind }) => (kind === 'response' ? 'request' : kind) === name);
  const isFaulty = name === 'watch' && (detail === undefined || delayedCount > 0);
  const colour = isFaulty ? TONES[detail ? 'warning' : 'bad'] : QUIET;
  sketch.wire(name, route.points, {
    colour,
    // At rest, it shows how the parts of the running controller are connected.
    evidence: index < 0 ? state : undefined,
    width: MAIN_WIRES.has(name) ? 3 : 1.5,
    isDashed: name === 'watch',
  });
  if (index >= 0) return drawMove(sketch, view, name, route, index);
  if (isFaulty) return drawWatchFault(sketch, view, route);
  const isCrowded = name === 'take' && sketch.isNarrow;
  const verb = word(verbOf(view, name, undefined), sketch.scale.label, 'var(--t2)');
  if (!isCrowded) drawVerb(sketch, `verb:${name}`, verb, route, 6);
}

/** From a deleted object's row in the cache to its owner's. */
function drawOwnership(sketch: Sketch, loop: Loop): void {
  const ids = [`cached:${ownedKindOf(loop)}:none`, `copy:${loop.kinds[0]?.cache.resource}/${loop.key}`];
  const [from, to] = ids.map((id) => sketch.items.find((item) => item.id === id)?.rect);
  if (!from || !to) return;
  const [start, end, x] = [centreOf(from).y, centreOf(to).y, sketch.area.x + 2];
  const points = [point(from.x, start), point(x, start), point(x, end), point(to.x, end)];
  const evidence = loop.moves.find(({ kind }) => kind === 'queue')?.evidence;
  sketch.wire('ownership', points, { colour: OWN_COLOUR, width: 3, evidence, span: spanOf(1, 2) });
}

/** The controller's process surrounds everything but kube-apiserver and the Pods. */
function drawProcess(sketch: Sketch, { detail }: Loop): void {
  const { area, items } = sketch;
  const [cache, worker] = [sketch.rectOf('informer-cache'), sketch.rectOf('worker')];
  const margin = cache.x - area.x;
  const paint = surface(mix('var(--bg)', detail ? OWN_COLOUR : TONES.bad, 0.1), { radius: 16 });
  const [count, right] = [items.length, rightOf(worker) + margin];
  sketch.paint('process:top', paint, rect(area.x, area.y, right - area.x, bottomOf(cache) + margin - area.y));
  const x = worker.x - margin;
  sketch.paint('process:side', paint, rect(x, area.y, right - x, bottomOf(worker) + margin - area.y));
  items.unshift(...items.splice(count));
}

export const loopDrawing =
  (view: LoopView): Drawing =>
  (sketch) => {
    // Larger cards would leave too little width for the source.
    const scale = sketch.scale.subject > LARGE.subject ? LARGE : sketch.scale;
    sketch.fill(loopBox(view, { area: sketch.area, scale }));
    drawProcess(sketch, view.loop);
    drawOwnership(sketch, view.loop);
    const routes = routesOf(sketch);
    for (const name of WIRES) drawWire(sketch, view, name, routes[name]);
  };
