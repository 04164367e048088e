/** Counts requests by where they ended: one pile for each Pod, and one for each kind of failure on a node. */
import { groupBy } from '../../../../base/collections/group-by.ts';
import type { TraceWindow } from '../../../trace/trace-window.ts';
import { type PodView, podView } from '../model/pod-view.ts';
import { type Entrance, readyEndpointsOf } from './entrance.ts';
import { isServed, type TracedRequest } from './outcomes.ts';

export interface Pile {
  readonly node: string;
  /** The Pods that responded; empty for failures. */
  readonly pods: readonly PodView[];
  /** Empty for requests that succeeded. */
  readonly failure: string;
  readonly requests: readonly TracedRequest[];
}

/** With more piles than this on a node, the replicas of an app share one. */
const PILES_PER_NODE = 2;

function mergeReplicas(piles: readonly Pile[]): readonly Pile[] {
  return [...groupBy(piles, ({ pods, failure }) => failure || pods[0]?.app.id).values()].map((same) => ({
    ...(same[0] as Pile),
    pods: same.flatMap(({ pods }) => pods),
    requests: same.flatMap(({ requests }) => requests),
  }));
}

/** By node. A ready endpoint that got nothing has an empty pile, unless failures need the room. */
export function pilesOf(
  trace: TraceWindow,
  us: number,
  entrance: Entrance,
  all: readonly TracedRequest[],
): ReadonlyMap<string, readonly Pile[]> {
  const ready = readyEndpointsOf(entrance);
  const served = all.filter(isServed);
  const nodeOfPod = new Map([...ready, ...served.map(({ end }) => end)].map(({ pod, node }) => [pod, node]));
  const successes = [...nodeOfPod].map(([pod, node]): Pile => {
    const requests = served.filter(({ end }) => end.pod === pod);
    const { object } = trace.objectAt(pod, requests[0]?.atUs ?? us) ?? {};
    return { node, pods: [podView(pod, object, undefined, true)], failure: '', requests };
  });
  const failed = groupBy(
    all.filter(({ failedAt }) => failedAt !== undefined),
    ({ failedAt, outcome }) => `${failedAt?.node} ${outcome}`,
  );
  const failures = [...failed].map(([key, requests]): Pile => {
    const [node = '', failure = ''] = key.split(' ');
    return { node, pods: [], failure, requests };
  });
  const shown = successes.filter(
    ({ node, requests }) => requests.length > 0 || failures.every((one) => one.node !== node),
  );
  return new Map(
    [...groupBy([...shown, ...failures], ({ node }) => node)].map(([name, piles]) => [
      name,
      piles.length > PILES_PER_NODE ? mergeReplicas(piles) : piles,
    ]),
  );
}
