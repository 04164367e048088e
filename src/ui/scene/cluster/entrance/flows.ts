/** Groups a step's requests by their path and outcome, and finds the paths that open or close during the step. */
import { groupBy } from '../../../../base/collections/group-by.ts';
import { type Entrance, readyEndpointsOf } from './entrance.ts';
import { isSameStop } from './geometry.ts';
import type { TracedRequest } from './outcomes.ts';

export interface Flow {
  readonly requests: readonly [TracedRequest, ...TracedRequest[]];
  /** Set if other requests took other paths for a long time before its first one. */
  readonly opensAtUs: number | undefined;
  /** Set if requests no longer take this path at the end of the step. */
  readonly closesAtUs: number | undefined;
}

/** Chance alone leaves a gap of this many average gaps in less than 1% of cases. */
const GAPS_MAX = 5;

const keyOf = ({ entry, proxy, end, failedAt }: TracedRequest): string =>
  [entry.node, proxy?.pod, end.node, end.pod, failedAt?.node].join();

/** Later requests keep failing at a place that this one passed. */
function isBlocked({ entry, proxy, end }: TracedRequest, later: readonly TracedRequest[]): boolean {
  const stops = [entry, proxy, end, { ...end, pod: '' }];
  return (
    later.filter(({ failedAt }) => failedAt && stops.some((stop) => isSameStop(stop, failedAt))).length > 1
  );
}

export function flowsOf(all: readonly TracedRequest[], entrance: Entrance): readonly Flow[] {
  const ready = new Set(readyEndpointsOf(entrance).map(({ pod }) => pod));
  return [...groupBy(all, keyOf).values()].map((same) => {
    const requests = same as unknown as Flow['requests'];
    const [first, last] = [requests[0], requests.at(-1) as TracedRequest];
    const [from, to] = [all.indexOf(first), all.indexOf(last)];
    const gapMax = (GAPS_MAX * (to - from + 1)) / requests.length;
    const isClosed = first.failedAt
      ? all.length - to > gapMax
      : !ready.has(first.end.pod) || isBlocked(first, all.slice(to + 1));
    return {
      requests,
      opensAtUs: from > gapMax ? first.atUs : undefined,
      closesAtUs: isClosed ? last.atUs : undefined,
    };
  });
}
