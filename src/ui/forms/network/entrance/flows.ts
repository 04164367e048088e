/** Groups a step's requests by their path and outcome. */
import { groupBy } from '../../../../base/collections/group-by.ts';
import { type Entrance, readyEndpointsOf } from './entrance.ts';
import type { Stop, TracedRequest } from '../outcomes.ts';

export interface Flow extends TracedRequest {
  readonly requests: readonly TracedRequest[];
}

/** Chance alone leaves a gap of this many average gaps in less than 1% of cases. */
const GAPS_MAX = 5;

const keyOf = ({ entry, end, failedAt }: TracedRequest): string =>
  [entry.node, end.node, end.pod, failedAt?.node].join();

/** Later requests keep failing at a place that this one passed. */
function isBlocked({ entry, end }: TracedRequest, later: readonly TracedRequest[]): boolean {
  const isPassed = ({ node, pod }: Stop) =>
    [entry, end, { ...end, pod: '' }].some((stop) => stop.node === node && stop.pod === pod);
  return later.filter(({ failedAt }) => failedAt && isPassed(failedAt)).length > 1;
}

/** Only the paths that requests still take at the end of the step, each with its latest request. */
export function flowsOf(all: readonly TracedRequest[], entrance: Entrance): readonly Flow[] {
  const ready = new Set(readyEndpointsOf(entrance).map(({ pod }) => pod));
  return [...groupBy(all, keyOf).values()].flatMap((same) => {
    const [first, last] = [same[0], same.at(-1)] as [TracedRequest, TracedRequest];
    const [from, to] = [all.indexOf(first), all.indexOf(last)];
    const isClosed = last.failedAt
      ? all.length - to > (GAPS_MAX * (to - from + 1)) / same.length
      : !ready.has(last.end.pod) || isBlocked(last, all.slice(to + 1));
    return isClosed ? [] : { ...last, requests: same };
  });
}
