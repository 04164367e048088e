/** Paints one frame of the map: messages, edge states and labels at the playhead. */
import type { EventId } from '../../protocol/ids.ts';
import type { HopEvent } from '../../protocol/trace.ts';
import { isStream } from '../narration/hop-labels.ts';
import { countUpTo } from '../trace/sorted-index.ts';
import type { TraceWindow } from '../trace/trace-window.ts';
import type { EdgeStates } from './edges/edge-state.ts';
import type { Route } from './graph/lanes.ts';
import { TRUNK } from './graph/trunk.ts';
import type { Layout } from './graph/layout.ts';
import type { Rect } from './graph/rect.ts';
import type { EdgePattern } from './graph/graph-edge.ts';
import { type Depth, type Graph, laneOfHop } from './graph/model.ts';
import type { PillSize } from './graph/message-shape.ts';
import type { ReadLabels } from '../scene/cluster/model/message-labels.ts';
import { isBackgroundHop, layoutMessages, type RequestPosition, type MapMessage } from './graph/messages.ts';
import { drawMessages, type EdgeLabel, type Viewport } from './overlay/draw-messages.ts';
import { pendingRequestReader, lostMessageReader } from '../scene/cluster/model/open-requests.ts';
import type { Palette } from './overlay/palette.ts';
import { isVisibleInLive, type WireGlow, wireGlowsAt } from './overlay/wire-glow.ts';
import { makeRates } from './overlay/rates.ts';
import { dashboardReader } from './overlay/dashboard-requests.ts';
import { podRequestReader } from './overlay/pod-requests.ts';
import { requestPathReader } from './overlay/external-requests.ts';
import { makeSpriteCache, type SpriteCache } from './overlay/sprites.ts';
import { legibleAt, SMALLEST_TEXT, type TextSize } from './view/legible.ts';
import type { StepFocus } from './view/subjects.ts';

/** The picture that frames are drawn of; replaced when the topology, the depth or the language changes. */
export interface FrameScene {
  readonly graph: Graph;
  readonly layout: Layout;
  readonly routes: ReadonlyMap<string, Route>;
  readonly depth: Depth;
  readonly states: EdgeStates;
  readonly reducedMotion: boolean;
  readonly plateOf: (edge: Route, held: HopEvent, atUs: number) => string;
  readonly reads: ReadLabels;
  readonly textSize: TextSize;
}

/** What changes from frame to frame. */
export interface FrameMoment {
  readonly us: number;
  readonly playing: boolean;
  /** Time runs so fast that nobody could follow a message. */
  readonly hurries: boolean;
  /** The speed while Live is running, or else 0. */
  readonly liveSpeed: number;
  readonly ambient: boolean;
  readonly selected: EventId;
  /** The message that the caption speaks of, or 0. */
  readonly spokenOf: EventId;
  /** What the current lesson step is about; null shows every message. */
  readonly focus: StepFocus | null;
  readonly viewport: Viewport;
  readonly nowInMs: number;
  /** The machine cannot keep up: what goes on all the time is left out. */
  readonly thrifty: boolean;
}

export interface FramePainter {
  /** Paints the moment and returns the tokens that stand on the picture. */
  readonly paint: (context: CanvasRenderingContext2D, moment: FrameMoment) => readonly MapMessage[];
  readonly setPalette: (palette: Palette) => void;
  /** Messages that are drawn beside those of the trace: only benchmarks give any. */
  extra: readonly HopEvent[];
}

/** One instant in, one painted frame out. The only memory is of sprites and of what is known to be open. */
export function makeFramePainter(trace: TraceWindow, scene: FrameScene, palette: Palette): FramePainter {
  const isLost = lostMessageReader(trace);
  const heldAt = pendingRequestReader(trace, isLost);
  const ratesAt = makeRates(trace.hops, scene.graph);
  const road = requestPathReader(trace, scene.graph, scene.depth);
  const betweenPods = podRequestReader(trace, scene.graph, scene.depth);
  const dashboard = dashboardReader(trace, scene.graph);
  const surfaces = surfacesOf(scene.layout);
  const stamps = new SpriteCacheHolder(palette);
  const painter: FramePainter = {
    extra: [],
    setPalette: (next) => stamps.reset(next),
    paint: (context, moment) => {
      const isFaint = (hop: HopEvent): boolean => isBackgroundHop(hop, scene.depth, moment.ambient);
      const { liveSpeed } = moment;
      const visible = (hops: readonly HopEvent[]) =>
        liveSpeed === 0 ? hops : hops.filter((hop) => isVisibleInLive(hop, moment.us, liveSpeed));
      const isRelevant = (hop: HopEvent): boolean =>
        hop.id === moment.selected || (moment.focus?.isAbout(hop) ?? true);
      // On the way to the next step, messages in flight show how the cluster gets there.
      const isShownInFlight = (hop: HopEvent): boolean => moment.playing || isRelevant(hop);
      const all = visible(trace.hopsInFlight(moment.us)).filter(isShownInFlight);
      const told = moment.thrifty
        ? all.filter((hop) => !isFaint(hop) || hop.id === moment.selected || hop.id === moment.spokenOf)
        : all;
      const flying = painter.extra.length > 0 ? [...told, ...painter.extra] : told;
      const held = visible(heldAt(moment.us)).filter(isRelevant);
      const rates = ratesAt({ ...moment, playing: moment.playing && liveSpeed === 0, isFaint });
      const flows =
        moment.playing && moment.hurries
          ? joined(road.flowsAt(moment.us), betweenPods.flowsAt(moment.us))
          : NO_FLOWS;
      const stands =
        flows.size > 0
          ? NO_STANDS
          : [
              ...road.standsAt(moment.us),
              ...betweenPods.standsAt(moment.us, moment.focus),
              ...dashboard(moment.us).filter(({ hop }) => isShownInFlight(hop)),
            ];
      const tokens = layoutMessages({
        graph: scene.graph,
        routes: scene.routes,
        depth: scene.depth,
        atUs: moment.us,
        flying,
        held,
        ghost: ghostOf(trace, moment, flying, held),
        selected: followedOn(trace, scene.depth, moment.selected, stands),
        stands,
        flows,
        spokenOf: moment.spokenOf,
        reads: scene.reads,
        pill: pillAt(scene, moment.viewport.zoom),
        zoom: moment.viewport.zoom,
        paused: !moment.playing,
        reducedMotion: scene.reducedMotion,
        ambient: moment.ambient,
        isLost,
        ratePerEdge: rates.shown,
        faintRatePerEdge: rates.faint,
        stepOf: (hop) => stepOf(trace, hop),
        alone: painter.extra.length > 0,
      });
      scene.states.replace(statesOf(scene, tokens, held, stands));
      const sprites = stamps.at(moment.viewport.zoom * moment.viewport.deviceScale);
      drawMessages(context, {
        tokens,
        glows: glowsOf(trace, scene, moment),
        plates: platesOf(scene, held, moment).filter((plate) => !isUnder(plate, tokens)),
        routes: scene.routes,
        surfaces,
        palette: stamps.palette,
        sprites,
        viewport: moment.viewport,
        still: !moment.playing,
      });
      return tokens;
    },
  };
  return painter;
}

const NO_GLOWS: ReadonlyMap<string, WireGlow> = new Map();

function glowsOf(trace: TraceWindow, { graph, reducedMotion }: FrameScene, { us, liveSpeed }: FrameMoment) {
  return liveSpeed === 0
    ? NO_GLOWS
    : wireGlowsAt(trace.foreground, graph, us, { speed: liveSpeed, reducedMotion });
}

const NO_FLOWS: ReadonlyMap<string, number> = new Map();
const NO_STANDS: readonly RequestPosition[] = [];

const joined = (
  one: ReadonlyMap<string, number>,
  two: ReadonlyMap<string, number>,
): ReadonlyMap<string, number> => (two.size === 0 ? one : new Map([...one, ...two]));

/** Above Wire one token is a whole request: who has chosen it follows it from message to message. */
function followedOn(
  trace: TraceWindow,
  depth: Depth,
  selected: EventId,
  stands: readonly RequestPosition[],
): EventId {
  if (selected === 0 || depth === 'wire' || stands.length === 0) return selected;
  const exchange = trace.hopById(selected)?.exchange ?? 0;
  return stands.find(({ hop }) => exchange > 0 && hop.exchange === exchange)?.hop.id ?? selected;
}

function pillAt({ depth, textSize, graph }: FrameScene, zoom: number): PillSize {
  if (depth === 'story') return graph.portrait === null ? 'story' : 'portrait';
  return depth === 'components' && legibleAt(zoom, textSize) > SMALLEST_TEXT ? 'large' : 'plain';
}

/** The stamps in force: made anew when the theme or the scale changes. */
class SpriteCacheHolder {
  palette: Palette;
  private scale = 0;
  private book: SpriteCache | null = null;

  constructor(palette: Palette) {
    this.palette = palette;
  }

  reset(palette: Palette): void {
    this.palette = palette;
    this.book = null;
  }

  at(scale: number): SpriteCache {
    if (this.book === null || scale !== this.scale) this.book = makeSpriteCache(this.palette, scale);
    this.scale = scale;
    return this.book;
  }
}

/** Frames of groups and of machines have the panel's colour behind them. */
function surfacesOf(layout: Layout): readonly Rect[] {
  const machines = [...layout.cards].filter(([id]) => id.startsWith('machine/')).map(([, rect]) => rect);
  if (layout.nodesFrame)
    return layout.controlPlane ? [layout.controlPlane, layout.nodesFrame] : [layout.nodesFrame];
  return layout.controlPlane ? [layout.controlPlane, ...machines] : machines;
}

/** A chosen message that is neither on its way nor waiting stays where it arrived; one not yet sent is not drawn. */
function ghostOf(
  trace: TraceWindow,
  moment: FrameMoment,
  flying: readonly HopEvent[],
  held: readonly HopEvent[],
): HopEvent | null {
  if (moment.selected === 0) return null;
  const hop = trace.hopById(moment.selected);
  if (!hop || hop.dueAtUs > moment.us || flying.includes(hop) || held.includes(hop)) return null;
  return hop;
}

/** Place of a message among those that a person follows since the action that began it all, counted from 1. */
function stepOf(trace: TraceWindow, hop: HopEvent): number {
  const action = trace.notes.findLast((note) => note.code === 'root.action' && note.atUs <= hop.atUs);
  const fromUs = action?.atUs ?? 0;
  let step = 0;
  for (let index = countUpTo(trace.hops, hop.atUs, (other) => other.atUs) - 1; index >= 0; index -= 1) {
    const other = trace.hops[index];
    if (!other || other.atUs < fromUs) break;
    if (!other.background && (other.atUs < hop.atUs || other.id <= hop.id)) step += 1;
  }
  return Math.max(1, step);
}

function statesOf(
  scene: FrameScene,
  tokens: readonly MapMessage[],
  held: readonly HopEvent[],
  stands: readonly RequestPosition[],
): ReadonlyMap<string, EdgePattern> {
  const states = new Map<string, EdgePattern>(
    stands.flatMap(({ way }) => way.map((edge) => [edge, 'packet'] as const)),
  );
  for (const hop of held) {
    if (hop.background && scene.depth !== 'wire') continue;
    const lane = laneOfHop(scene.graph, hop.from, hop.to, hop.wire);
    if (lane) states.set(lane.edge.id, hop.wire);
  }
  for (const token of tokens) {
    const hop = token.hops[0];
    if (token.kind === 'band') states.set(token.edge, token.wire);
    if (token.edge === TRUNK) lightBranches(scene, token, states);
    // A request lights the edges that it lists itself.
    if (
      !hop ||
      token.state === 'ghost' ||
      stands.some((stand) => stand.hop === hop && stand.way.length === 0)
    )
      continue;
    const streams = hop.wire === 'http' && (hop.role === 'event' || isStream(hop));
    if (!streams || !states.has(token.edge)) states.set(token.edge, streams ? 'watch' : token.wire);
  }
  return states;
}

/** Messages on the trunk are on their own branches' way, too. */
function lightBranches(scene: FrameScene, token: MapMessage, states: Map<string, EdgePattern>): void {
  for (const hop of token.hops) {
    const lane = laneOfHop(scene.graph, hop.from, hop.to, hop.wire);
    if (lane) states.set(lane.edge.id, hop.role === 'event' || isStream(hop) ? 'watch' : hop.wire);
  }
}

/** Half of a plate's height, and a generous half of its width: it is measured only when it is painted. */
const PLATE_HALF_HEIGHT = 10;
const halfWidthOf = (plate: EdgeLabel): number => plate.text.length * 3 + 8;

/** True where a token passes over the plate: then the token's word is the one to read. */
const isUnder = (plate: EdgeLabel, tokens: readonly MapMessage[]): boolean =>
  tokens.some(
    (token) =>
      token.kind !== 'faint' &&
      Math.abs(token.x - plate.x) < token.width / 2 + halfWidthOf(plate) &&
      Math.abs(token.y - plate.y) < token.height / 2 + PLATE_HALF_HEIGHT,
  );

/** Words on a plate are set in this many px; where that cannot be read, the colour of the wire says enough. */
const PLATE_TEXT = 12;
const PLATE_RUN_MIN = 80;
/** A plate on the store's wire keeps clear of the token that waits at its end. */
const PLATE_SHIFT = 22;
const LONG_RUN_MIN = 150;

/** Words that rest on wires whose request is open. */
function platesOf(scene: FrameScene, held: readonly HopEvent[], moment: FrameMoment): readonly EdgeLabel[] {
  if (scene.graph.portrait !== null) return [];
  if (scene.depth === 'story' || legibleAt(moment.viewport.zoom, scene.textSize) > PLATE_TEXT) return [];
  const plates = new Map<string, EdgeLabel>();
  for (const hop of held) {
    if (hop.background && scene.depth !== 'wire') continue;
    const lane = laneOfHop(scene.graph, hop.from, hop.to, hop.wire);
    const route = lane && scene.routes.get(lane.edge.id);
    if (!route || route.runInPx < (hop.wire === 'etcd' ? LONG_RUN_MIN : PLATE_RUN_MIN)) continue;
    const text = scene.plateOf(route, hop, moment.us);
    if (text === '') continue;
    // On kubectl's short wire the token fills the lane: the word stands under it.
    const y = hop.wire === 'http' ? route.label.y + 26 : route.label.y;
    const end = (lane.forward ? route.points.at(-1) : route.points[0]) ?? route.label;
    const x =
      hop.wire === 'etcd' ? route.label.x + Math.sign(route.label.x - end.x) * PLATE_SHIFT : route.label.x;
    plates.set(route.edge.id, { x, y, text });
  }
  return [...plates.values()];
}
