/** Computes where each message is drawn on the map at a given time. Pure functions. */
import { spreadApart } from '../../../base/spread.ts';
import type { EventId, Wire } from '../../../protocol/ids.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { hopGroupLabel, isAnswer } from '../../narration/hop-labels.ts';
import type { Route } from './lanes.ts';
import { TRUNK } from './trunk.ts';
import { directionAt, pointAt } from './lut.ts';
import { type Depth, type Graph, laneOfHop } from './model.ts';
import {
  type Arrow,
  arrowOf,
  pillHeight,
  type PillSize,
  pillWidth,
  pillTravelRange,
} from './message-shape.ts';
import { NUMBERED_PORTS, labelThatFits } from './message-label-fit.ts';
import { carriesObject, type ReadLabels } from '../../scene/cluster/model/message-labels.ts';

/** A message as it is drawn at one instant, in the picture's px. */
export interface MapMessage {
  readonly kind: 'pill' | 'dot' | 'faint' | 'band';
  readonly edge: string;
  readonly wire: Wire;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly text: string;
  /** Filled = request or event, outlined = answer. */
  readonly filled: boolean;
  /** Way it goes, drawn only while paused. */
  readonly arrow: '' | Arrow;
  readonly state: 'flying' | 'held' | 'ghost';
  readonly selected: boolean;
  /** The caption speaks of it. */
  readonly spokenOf: boolean;
  /** The messages it stands for, oldest first. */
  readonly hops: readonly HopEvent[];
}

/** A request from outside on the road (request-path-layout.ts). */
export interface RequestPosition {
  readonly hop: HopEvent;
  readonly edge: string;
  readonly forward: boolean;
  /** Share of the way from the edge's `a` to its `b`. */
  readonly share: number;
  readonly state: 'flying' | 'held';
  /** The edges that its request has taken so far: it is open on all of them until the answer has come. */
  readonly way: readonly string[];
}

export interface MessageScene {
  readonly graph: Graph;
  readonly routes: ReadonlyMap<string, Route>;
  readonly depth: Depth;
  readonly atUs: number;
  /** Messages on their way at `atUs`. */
  readonly flying: readonly HopEvent[];
  /** Requests that arrived and wait for their answer. */
  readonly held: readonly HopEvent[];
  /** The chosen message when it is not on its way: stays at the end that it reached. */
  readonly ghost: HopEvent | null;
  readonly selected: EventId;
  /** The message that the caption speaks of, or 0. */
  readonly spokenOf: EventId;
  readonly reads: ReadLabels;
  readonly pill: PillSize;
  readonly zoom: number;
  readonly paused: boolean;
  readonly reducedMotion: boolean;
  /** Nothing else is told: what goes on all the time is shown as if it were the story. */
  readonly ambient: boolean;
  /** Messages that a fault takes: they get as far as the middle. */
  readonly isLost: (hop: HopEvent) => boolean;
  /** Requests from outside, each where it is. */
  readonly stands: readonly RequestPosition[];
  /** Edges on which requests pass faster than an eye can follow, with how many a second: these have a band. */
  readonly flows: ReadonlyMap<string, number>;
  /** Tokens a second on the reader's clock, per edge; only what is above BAND_RATE matters. */
  readonly ratePerEdge: ReadonlyMap<string, number>;
  /** The same of what is only shown faintly. */
  readonly faintRatePerEdge: ReadonlyMap<string, number>;
  /** Every token stands alone, however many there are: for measuring what drawing costs. */
  readonly alone?: boolean;
  /** Number of a step, for the badge that stands for travel under reduced motion. */
  readonly stepOf: (hop: HopEvent) => number;
}

export const BAND_RATE = 10;
/** The number on a band moves in steps, so that it does not flicker. */
const BAND_STEP = 5;
/** What only flickers is left out: more than three a second would flash. */
const FAINT_RATE = 3;
const STORY_TOKENS_MAX = 12;
const DOT_ZOOM = 0.6;
const COUNT_ZOOM = 0.35;
/** Where a lane has no room for words. */
const DOT_IN_LANE = 12;
const NO_HOPS: readonly HopEvent[] = [];

interface Placing {
  readonly hop: HopEvent;
  readonly hops: readonly HopEvent[];
  readonly forward: boolean;
  readonly state: MapMessage['state'];
  readonly text: string;
  readonly width: number;
  readonly height: number;
  readonly along: number;
  /** The lane has no room for a word. */
  readonly dot: boolean;
  /** No arrow, to save its room. */
  readonly bare?: boolean;
}

interface Bucket {
  readonly route: Route;
  readonly placings: Placing[];
  readonly faint: MapMessage[];
}

/** Where every token stands at `atUs`: a pure function, so that scrubbing, stepping back and a picture of any instant agree. */
export function layoutMessages(scene: MessageScene): MapMessage[] {
  const buckets = new Map<string, Bucket>();
  for (const hop of scene.flying) place(scene, buckets, hop, 'flying');
  for (const hop of scene.held) place(scene, buckets, hop, 'held');
  if (scene.ghost) place(scene, buckets, scene.ghost, 'ghost');
  for (const stand of scene.stands) placeRequest(scene, buckets, stand);
  for (const route of scene.routes.values())
    if (scene.flows.has(route.edge.id) || busyRate(scene, route) > 0) bucketOf(buckets, route);
  const tokens: MapMessage[] = [];
  for (const bucket of buckets.values()) tokens.push(...bucket.faint, ...messagesOf(scene, bucket));
  return scene.depth === 'story' ? newestOf(tokens) : tokens;
}

/** A Story never shows more than twelve; the newest are the story. */
function newestOf(tokens: MapMessage[]): MapMessage[] {
  if (tokens.length <= STORY_TOKENS_MAX) return tokens;
  const age = (token: MapMessage): number =>
    token.selected ? Number.POSITIVE_INFINITY : (token.hops[0]?.atUs ?? 0);
  return [...tokens].sort((one, two) => age(two) - age(one)).slice(0, STORY_TOKENS_MAX);
}

function place(
  scene: MessageScene,
  buckets: Map<string, Bucket>,
  hop: HopEvent,
  state: MapMessage['state'],
): void {
  const hidden = isHidden(scene, hop, state);
  if (hidden && (scene.depth === 'story' || state === 'held')) return;
  const lane = laneOfHop(scene.graph, hop.from, hop.to, hop.wire);
  const route = lane && scene.routes.get(lane.edge.id);
  if (!route) return;
  const travelled = shareTravelled(scene, hop, state);
  if (state === 'flying' && travelled > 0.5 && scene.isLost(hop)) return;
  const share = lane.forward ? travelled : 1 - travelled;
  const at = onTrunk(scene, route, share, lane.forward) ?? { route, share, forward: lane.forward };
  const bucket = bucketOf(buckets, at.route);
  if (!hidden) bucket.placings.push(placingOf(scene, at.route, { ...at, hop, state }));
  else if (isCalm(scene, route)) bucket.faint.push(faintMessage(at.route, hop, at.share));
}

function placeRequest(scene: MessageScene, buckets: Map<string, Bucket>, stand: RequestPosition): void {
  const route = scene.routes.get(stand.edge);
  if (!route || (stand.share > 0.5 === stand.forward && scene.isLost(stand.hop))) return;
  bucketOf(buckets, route).placings.push(placingOf(scene, route, stand));
}

/** Where many edges share their way out of the apiserver, their messages share the trunk: there they are spread and counted together. */
function onTrunk(
  scene: MessageScene,
  route: Route,
  share: number,
  forward: boolean,
): { readonly route: Route; readonly share: number; readonly forward: boolean } | null {
  const trunk = route.trunkInPx > 0 ? scene.routes.get(TRUNK) : undefined;
  if (!trunk) return null;
  const fromMachine = route.edge.b === trunk.edge.a;
  const along = route.lut.lengthInPx * (fromMachine ? 1 - share : share);
  // Far out, where edges carry only counts, there is one count for all nodes.
  if (along > route.trunkInPx && scene.zoom >= COUNT_ZOOM) return null;
  return {
    route: trunk,
    share: Math.min(1, along / route.trunkInPx),
    forward: fromMachine ? !forward : forward,
  };
}

function isHidden(scene: MessageScene, hop: HopEvent, state: MapMessage['state']): boolean {
  if (hop.id === scene.selected || state === 'ghost' || hop.id === scene.spokenOf) return false;
  // A Story is about things on their way: what only asks, acknowledges or waits is shown when it is spoken of.
  if (scene.depth === 'story' && (state === 'held' || !carriesObject(hop))) return true;
  return isBackgroundHop(hop, scene.depth, scene.ambient);
}

/** What goes on all the time stays behind the story, unless nothing else is told. */
export function isBackgroundHop(hop: HopEvent, depth: Depth, ambient: boolean): boolean {
  return hop.background && (depth === 'story' || (depth === 'components' && !ambient));
}

/** Faint dots must neither flicker nor, where motion is reduced, travel. */
const isCalm = (scene: MessageScene, route: Route): boolean =>
  !scene.reducedMotion && (scene.paused || (scene.faintRatePerEdge.get(route.edge.id) ?? 0) <= FAINT_RATE);

function bucketOf(buckets: Map<string, Bucket>, route: Route): Bucket {
  const known = buckets.get(route.edge.id);
  if (known) return known;
  const bucket: Bucket = { route, placings: [], faint: [] };
  buckets.set(route.edge.id, bucket);
  return bucket;
}

interface Travel {
  readonly hop: HopEvent;
  readonly state: MapMessage['state'];
  /** Share of the way from the edge's `a` to its `b`. */
  readonly share: number;
  readonly forward: boolean;
}

function placingOf(scene: MessageScene, route: Route, { hop, state, share, forward }: Travel): Placing {
  const word = labelThatFits(scene, route, hop);
  const dot = word === null;
  const text = word ?? '';
  const bare = !hasSpaceForArrow(scene, route, text);
  const width = dot ? DOT_IN_LANE : pillWidth(text, scene.pill, scene.paused && !bare);
  const height = dot ? DOT_IN_LANE : pillHeight(scene.pill);
  const [low, high] = pillTravelRange(route, width, height);
  const along = scene.reducedMotion ? route.lut.lengthInPx / 2 : low + (high - low) * share;
  return { hop, hops: [hop], forward, state, text, width, height, along, dot, bare };
}

/** A word is worth more than its arrow, which gives way to it on a short lane. */
function hasSpaceForArrow(scene: MessageScene, route: Route, text: string): boolean {
  if (route.points.length === 2 && Math.abs(directionAt(route.lut, 0).y) > 0.5) return true;
  const ports = route.edge.wire === 'packet' ? NUMBERED_PORTS : 6;
  const room = route.points.length > 2 ? route.pillRoomInPx : route.lut.lengthInPx - ports;
  return pillWidth(text, scene.pill, true) <= room;
}

function shareTravelled(scene: MessageScene, hop: HopEvent, state: MapMessage['state']): number {
  if (state === 'held') return 1;
  if (hop.dueAtUs <= hop.atUs) return 1;
  return Math.min(Math.max((scene.atUs - hop.atUs) / (hop.dueAtUs - hop.atUs), 0), 1);
}

function faintMessage(route: Route, hop: HopEvent, share: number): MapMessage {
  const at = pointAt(route.lut, route.lut.lengthInPx * share);
  return {
    kind: 'faint',
    edge: route.edge.id,
    wire: hop.wire,
    x: at.x,
    y: at.y,
    width: 6,
    height: 6,
    text: '',
    filled: !isAnswer(hop),
    arrow: '',
    state: 'flying',
    selected: false,
    spokenOf: false,
    hops: NO_HOPS,
  };
}

function messagesOf(scene: MessageScene, bucket: Bucket): MapMessage[] {
  const { route, placings } = bucket;
  const flow = scene.flows.get(route.edge.id) ?? 0;
  if (flow > 0) return [bandMessage(scene, bucket, `${rounded(flow)}/s`)];
  const rate = busyRate(scene, route);
  if (rate > 0) return [bandMessage(scene, bucket, `${Math.round(rate / BAND_STEP) * BAND_STEP}/s`)];
  if (placings.length === 0) return [];
  if (scene.alone) return placings.map((placing) => pillMessage(scene, route, placing, placing.along));
  if (scene.zoom < COUNT_ZOOM) return [bandMessage(scene, bucket, countOf(bucket))];
  if (scene.zoom < DOT_ZOOM) return placings.map((placing) => dotMessage(scene, route, placing));
  const sorted = [...placings].sort((one, two) => one.along - two.along || one.hop.id - two.hop.id);
  const grouped = groupSame(scene, sorted);
  return (
    fit(scene, route, sorted) ??
    fit(scene, route, withoutArrows(scene, sorted)) ??
    fit(scene, route, grouped) ??
    fit(scene, route, withoutArrows(scene, grouped)) ?? [bandMessage(scene, bucket, countOf(bucket))]
  );
}

/** Two figures are enough to tell whether it is much, and change seldom. */
function rounded(rate: number): number {
  const step = rate < 20 ? 1 : Math.max(BAND_STEP, 10 ** (Math.floor(Math.log10(rate)) - 1));
  return Math.round(rate / step) * step;
}

const withoutArrows = (scene: MessageScene, placings: readonly Placing[]): readonly Placing[] =>
  placings.map((placing) =>
    placing.dot ? placing : { ...placing, bare: true, width: pillWidth(placing.text, scene.pill, false) },
  );

/** Spreads tokens that are nearer than their width; null when the lane is too short for all of them. */
function fit(scene: MessageScene, route: Route, placings: readonly Placing[]): MapMessage[] | null {
  const near = spreadOut(scene, route, placings, (placing) =>
    Math.abs(directionAt(route.lut, placing.along).x) > 0.5 ? placing.width : placing.height,
  );
  if (!near || !overlapping(near)) return near;
  // Around a corner two pills meet sooner than along a line.
  return spreadOut(scene, route, placings, (placing) => placing.width + placing.height / 2);
}

function overlapping(tokens: readonly MapMessage[]): boolean {
  return tokens.some((token, index) => {
    const next = tokens[index + 1];
    return (
      next !== undefined &&
      Math.abs(next.x - token.x) < (next.width + token.width) / 2 + 3 &&
      Math.abs(next.y - token.y) < token.height + 3
    );
  });
}

function spreadOut(
  scene: MessageScene,
  route: Route,
  placings: readonly Placing[],
  lengthOf: (placing: Placing) => number,
): MapMessage[] | null {
  const wishes = placings.map((placing) => ({ at: placing.along, extent: lengthOf(placing) + 8 }));
  const first = placings[0];
  const last = placings.at(-1);
  const [low] = pillTravelRange(route, first?.width ?? 0, first?.height ?? 0);
  const [, high] = pillTravelRange(route, last?.width ?? 0, last?.height ?? 0);
  const places = spreadApart(wishes, low, high);
  return (
    places &&
    placings.map((placing, index) => pillMessage(scene, route, placing, places[index] ?? placing.along))
  );
}

function groupSame(scene: MessageScene, placings: readonly Placing[]): Placing[] {
  const groups = new Map<string, Placing[]>();
  for (const placing of placings) {
    const key = `${wordOf(scene, placing)} ${isAnswer(placing.hop)} ${placing.hop.id === scene.selected}`;
    const group = groups.get(key);
    if (group) group.push(placing);
    else groups.set(key, [placing]);
  }
  return [...groups.values()]
    .map((group) => {
      const first = group[0] as Placing;
      if (group.length === 1) return first;
      const along = group.reduce((sum, placing) => sum + placing.along, 0) / group.length;
      const hops = group.map((placing) => placing.hop);
      if (first.dot) return { ...first, along, hops };
      const text = `${wordOf(scene, first)} ×${group.length}`;
      return { ...first, text, along, hops, width: pillWidth(text, scene.pill, scene.paused) };
    })
    .sort((one, two) => one.along - two.along || one.hop.id - two.hop.id);
}

/** What several of one kind are called: a verb, or in a Story the thing. */
const wordOf = (scene: MessageScene, placing: Placing): string =>
  scene.depth === 'story' ? placing.text : hopGroupLabel(placing.hop);

function pillMessage(scene: MessageScene, route: Route, placing: Placing, along: number): MapMessage {
  const at = pointAt(route.lut, along);
  return {
    kind: placing.dot ? 'dot' : 'pill',
    edge: route.edge.id,
    wire: wireOf(placing.hop),
    x: at.x,
    y: at.y,
    width: placing.width,
    height: placing.height,
    text: placing.text,
    filled: !isAnswer(placing.hop),
    arrow: scene.paused && !placing.bare && !placing.dot ? arrowOf(route, along, placing.forward) : '',
    state: placing.state,
    selected: placing.hops.some((hop) => hop.id === scene.selected),
    spokenOf: placing.hops.some((hop) => hop.id === scene.spokenOf),
    hops: placing.hops,
  };
}

/** What a program says to its kernel is a piece of the same road. */
const wireOf = ({ wire }: HopEvent): Wire => (wire === 'syscall' ? 'packet' : wire);

function dotMessage(scene: MessageScene, route: Route, placing: Placing): MapMessage {
  const size = 10 / scene.zoom;
  return {
    ...pillMessage(scene, route, placing, placing.along),
    kind: 'dot',
    width: size,
    height: size,
    text: '',
    arrow: '',
  };
}

/** Messages a second on an edge that is too busy for tokens; 0 on all others. The band stands still between two messages. */
function busyRate(scene: MessageScene, route: Route): number {
  if (scene.paused) return 0;
  const rate = route.edge.id === TRUNK ? trunkRate(scene) : (scene.ratePerEdge.get(route.edge.id) ?? 0);
  return rate > BAND_RATE ? rate : 0;
}

function trunkRate(scene: MessageScene): number {
  let rate = 0;
  for (const [edge, n] of scene.ratePerEdge) if ((scene.routes.get(edge)?.trunkInPx ?? 0) > 0) rate += n;
  return rate;
}

const countOf = ({ placings }: Bucket): string =>
  `×${placings.reduce((sum, placing) => sum + placing.hops.length, 0)}`;

/** A steady band with a number: nothing on it moves or flashes. */
function bandMessage(scene: MessageScene, bucket: Bucket, text: string): MapMessage {
  const { route, placings } = bucket;
  const at = pointAt(route.lut, route.lut.lengthInPx / 2);
  return {
    kind: 'band',
    edge: route.edge.id,
    wire: route.edge.wire,
    x: at.x,
    y: at.y,
    width: pillWidth(text, scene.pill, false),
    height: pillHeight(scene.pill),
    text,
    filled: true,
    arrow: '',
    state: 'flying',
    selected: placings.some((placing) => placing.hop.id === scene.selected),
    spokenOf: placings.some((placing) => placing.hop.id === scene.spokenOf),
    hops: placings.map((placing) => placing.hop),
  };
}
