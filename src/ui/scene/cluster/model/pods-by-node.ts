import type { ObjectNow, TraceWindow } from '../../../trace/trace-window.ts';
import { nodeOf } from './pod-view.ts';

interface Known {
  readonly epoch: number;
  readonly cuts: number;
  readonly byNode: ReadonlyMap<string, readonly ObjectNow[]>;
}

const known = new WeakMap<TraceWindow, Known>();

/**
 * Stored Pods by the node that they are bound to. Computed once for an instant, however many cards ask, and a node's list stays the same
 * object while none of its Pods changed: with fifty nodes a change renders one card.
 */
export const podsByNode = (trace: TraceWindow, us: number): ReadonlyMap<string, readonly ObjectNow[]> =>
  podsAt(trace, us).byNode;

function podsAt(trace: TraceWindow, us: number): Known {
  const epoch = trace.objectEpoch(us);
  const last = known.get(trace);
  if (last && last.epoch === epoch && last.cuts === trace.cuts) return last;
  const fresh = new Map<string, ObjectNow[]>();
  for (const pod of trace.objectsAt(us, 'pods/')) {
    const node = nodeOf(pod.object);
    const list = fresh.get(node);
    if (list) list.push(pod);
    else fresh.set(node, [pod]);
  }
  const byNode = new Map<string, readonly ObjectNow[]>();
  for (const [node, list] of fresh) byNode.set(node, unchanged(last?.byNode.get(node), list) ?? list);
  const now = { epoch, cuts: trace.cuts, byNode };
  known.set(trace, now);
  return now;
}

function unchanged(
  before: readonly ObjectNow[] | undefined,
  now: readonly ObjectNow[],
): readonly ObjectNow[] | undefined {
  return before?.length === now.length && before.every((pod, index) => pod === now[index])
    ? before
    : undefined;
}
