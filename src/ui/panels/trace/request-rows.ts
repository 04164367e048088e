import type { HopEvent, TraceEvent } from '../../../protocol/trace.ts';
import { countUpTo } from '../../trace/sorted-index.ts';

const EVENTS_BEFORE = 4000;
const EVENTS_AFTER = 400;
const PLAYED_MAX = 60;
const AHEAD = 3;

/** Which wire and which verb; empty is any. */
export interface RequestFilter {
  readonly wire: string;
  readonly verb: string;
}

/** Rows of the list of requests, newest first. `later` lie ahead of the playhead; the first of `played` is the current one. */
export function requestRows(
  sent: readonly HopEvent[],
  us: number,
  { wire, verb }: RequestFilter,
): { readonly later: readonly HopEvent[]; readonly played: readonly HopEvent[] } {
  const asked = sent.filter(
    (hop) => (wire === '' || hop.wire === wire) && (verb === '' || hop.verb === verb),
  );
  return {
    later: asked
      .filter((hop) => hop.atUs > us)
      .slice(0, AHEAD)
      .reverse(),
    played: asked
      .filter((hop) => hop.atUs <= us)
      .slice(-PLAYED_MAX)
      .reverse(),
  };
}

/** The requests and messages around a time. Only foreground events count, so heartbeats never push them out. */
export function requestsAround(foreground: readonly TraceEvent[], us: number): readonly HopEvent[] {
  const at = countUpTo(foreground, us, (event) => event.atUs);
  return foreground
    .slice(Math.max(0, at - EVENTS_BEFORE), at + EVENTS_AFTER)
    .filter((event): event is HopEvent => event.kind === 'hop' && event.role !== 'answer');
}

/** The time that the trace view follows: the playhead or, if nothing is going on there, the latest request. */
export function followedUs(foreground: readonly TraceEvent[], us: number, widthUs: number): number {
  const at = countUpTo(foreground, us, (event) => event.atUs);
  const isNear = (event?: TraceEvent) => event !== undefined && Math.abs(event.atUs - us) < widthUs;
  if (isNear(foreground[at - 1]) || isNear(foreground[at])) return us;
  return requestsAround(foreground, us).findLast((hop) => hop.atUs <= us)?.atUs ?? us;
}
