/** Samples the requests that users and Pods send, so that Live can show some of them travelling. */
import type { PartId } from '../../../protocol/ids.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import { countUpTo } from '../../trace/sorted-index.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { CLIENTS } from '../../trace/traffic/traffic-log.ts';

export const REQUEST_IN_US = 900_000;
/** At most one request from users and one from Pods start in each slot. */
const SLOT_IN_US = 180_000;
const HOPS_PER_SLOT_MAX = 200;

export interface SampledRequest {
  readonly id: number;
  readonly atUs: number;
  /** The sender, the kernels on the way, and the process that got it, if any did. */
  readonly stops: readonly PartId[];
  readonly isDelivered: boolean;
}

const isProcess = (part: PartId): boolean => part.startsWith('process/');

function requestOf(trace: TraceWindow, { id, atUs, from }: HopEvent): SampledRequest {
  const hops = trace.byExchange(id);
  const last = hops.findIndex(({ to }) => isProcess(to) && to !== from);
  const stops = [from, ...(last < 0 ? hops : hops.slice(0, last + 1)).map(({ to }) => to)];
  return { id, atUs, stops: [...new Set(stops)], isDelivered: last >= 0 };
}

/** DNS lookups and other requests to and from the cluster's own Pods are left out. */
const isChatter = ({ stops }: SampledRequest): boolean =>
  stops.some((part) => part.split('/')[2] === 'kube-system');

function sampleOf(trace: TraceWindow, fromUs: number): readonly SampledRequest[] {
  const { hops } = trace.traffic;
  const upTo = (us: number) => countUpTo(hops, us - 1, ({ atUs }) => atUs);
  const first = upTo(fromUs);
  const end = Math.min(first + HOPS_PER_SLOT_MAX, upTo(fromUs + SLOT_IN_US));
  let fromUser: SampledRequest | undefined;
  let fromPod: SampledRequest | undefined;
  // This runs in every frame, so only a request that may still be sampled is followed.
  for (const hop of hops.slice(first, end)) {
    if (hop.id !== hop.exchange || hop.background) continue;
    const isUsers = hop.from === CLIENTS;
    const isWanted = isUsers ? fromUser === undefined : fromPod === undefined && isProcess(hop.from);
    if (!isWanted) continue;
    const request = requestOf(trace, hop);
    if (isChatter(request)) continue;
    if (isUsers) fromUser = request;
    else if (request.isDelivered) fromPod = request;
  }
  return [fromUser, fromPod].filter((request) => request !== undefined);
}

export function requestsAt(trace: TraceWindow, us: number): readonly SampledRequest[] {
  if (trace.traffic.hops.length === 0) return [];
  const slot = Math.floor(us / SLOT_IN_US);
  return Array.from({ length: REQUEST_IN_US / SLOT_IN_US + 1 }, (_, i) =>
    sampleOf(trace, (slot - i) * SLOT_IN_US),
  )
    .flat()
    .filter(({ atUs }) => atUs <= us && us < atUs + REQUEST_IN_US);
}
