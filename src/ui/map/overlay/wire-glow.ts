/** In Live, messages are too fast to see. The wires that carried one glow instead. */
import type { Wire } from '../../../protocol/ids.ts';
import type { HopEvent, TraceEvent } from '../../../protocol/trace.ts';
import { GLOW_IN_US } from '../../playback/live-clock.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import { type Graph, laneOfHop } from '../graph/model.ts';

/** Bounds the work per frame under heavy traffic. */
const EVENTS_MAX = 2_000;
/** A message that takes less time than this would only flash for a frame or two. */
const VISIBLE_IN_US = 150_000;

export interface WireGlow {
  readonly wire: Wire;
  /** From 1 when the message is sent, down to 0. */
  readonly strength: number;
}

export interface GlowOptions {
  readonly speed: number;
  /** With reduced motion, a wire lights up steadily and does not fade. */
  readonly reducedMotion: boolean;
}

/** The glow of each edge at `us`. `foreground` has no heartbeats, so an idle cluster stays dark. */
export function wireGlowsAt(
  foreground: readonly TraceEvent[],
  graph: Graph,
  us: number,
  { speed, reducedMotion }: GlowOptions,
): ReadonlyMap<string, WireGlow> {
  const glows = new Map<string, WireGlow>();
  const end = countUpTo(foreground, us, ({ atUs }) => atUs);
  for (let i = end - 1; i >= Math.max(0, end - EVENTS_MAX); i -= 1) {
    const event = foreground[i] as TraceEvent;
    const age = (us - event.atUs) / (GLOW_IN_US * speed);
    if (age >= 1) break;
    if (event.kind !== 'hop') continue;
    const edge = laneOfHop(graph, event.from, event.to, event.wire)?.edge;
    if (edge !== undefined && !glows.has(edge.id))
      glows.set(edge.id, { wire: edge.wire, strength: reducedMotion ? 1 : 1 - age * age });
  }
  return glows;
}

/** Whether a message has been on its way, or waiting for its response, long enough to be drawn in Live. */
export const isVisibleInLive = (hop: HopEvent, us: number, speed: number): boolean =>
  us - hop.atUs >= VISIBLE_IN_US * speed;
