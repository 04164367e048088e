/** Finds the messages between two components without searching the whole trace. Each hop is indexed once. */
import type { HopEvent } from '../../protocol/trace.ts';
import { cardOfPart, deliveryOf } from './hop-search.ts';
import { countUpTo } from './sorted-index.ts';
import type { TraceWindow } from './trace-window.ts';

/** Its ends are parts or Pods. The replicas of a control plane component count as one. */
export interface Connection {
  readonly from: readonly string[];
  readonly to: readonly string[];
  readonly test: (hop: HopEvent) => boolean;
}

interface Index {
  readonly cuts: number;
  /** How many of the trace's hops it has. */
  count: number;
  /** By sender and receiver. A packet is listed as its last hop, which reaches the receiver. */
  readonly hops: Map<string, HopEvent[]>;
}

const REPLICA = /^((?:[^/]+:)?(?:kube|karmada)-(?:apiserver|scheduler|controller-manager))\/.*/;

const indexes = new WeakMap<TraceWindow, Index>();

const timeOf = ({ atUs }: HopEvent): number => atUs;
const endOf = (part: string): string => cardOfPart(part).replace(REPLICA, '$1');

function indexOf(trace: TraceWindow): Index {
  const known = indexes.get(trace);
  const index: Index = known?.cuts === trace.cuts ? known : { cuts: trace.cuts, count: 0, hops: new Map() };
  indexes.set(trace, index);
  // Hops may still be inserted at the frontier, but not before it.
  const settledCount = countUpTo(trace.hops, trace.frontierUs - 1, timeOf);
  for (; index.count < settledCount; index.count += 1) {
    const hop = trace.hops[index.count] as HopEvent;
    const delivery = deliveryOf(trace, hop);
    if (delivery === undefined) continue;
    const key = `${endOf(delivery.from)} ${endOf(delivery.to)}`;
    const list = index.hops.get(key);
    if (list) list.push(hop);
    else index.hops.set(key, [hop]);
  }
  return index;
}

function listsOf(trace: TraceWindow, { from, to }: Connection): readonly (readonly HopEvent[])[] {
  const { hops } = indexOf(trace);
  const receivers = [...new Set(to.map(endOf))];
  return [...new Set(from.map(endOf))].flatMap((sender) =>
    receivers.map((receiver) => hops.get(`${sender} ${receiver}`) ?? []),
  );
}

/** The latest message up to `us`. */
export function lastMessage(trace: TraceWindow, connection: Connection, us: number): HopEvent | undefined {
  const found = listsOf(trace, connection).flatMap((list) => {
    for (let i = countUpTo(list, us, timeOf) - 1; i >= 0; i -= 1)
      if (connection.test(list[i] as HopEvent)) return list[i] as HopEvent;
    return [];
  });
  return found.toSorted((a, b) => b.id - a.id)[0];
}

/** The first message from `sinceUs` on, up to `us`. */
export function firstMessage(
  trace: TraceWindow,
  connection: Connection,
  sinceUs: number,
  us: number,
): HopEvent | undefined {
  const found = listsOf(trace, connection).flatMap(
    (list) =>
      list.slice(countUpTo(list, sinceUs - 1, timeOf), countUpTo(list, us, timeOf)).find(connection.test) ??
      [],
  );
  return found.toSorted((a, b) => a.id - b.id)[0];
}
