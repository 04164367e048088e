import type { HopEvent } from '../../../protocol/trace.ts';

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
