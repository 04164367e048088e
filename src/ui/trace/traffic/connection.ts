/** Reads what the network did to one request: the addresses that were rewritten, and where it ended. */
import { isAboutAddOn } from '../../../kube/relations/app.ts';
import type { Pod } from '../../../kube/types/pod.ts';
import type { HopEvent } from '../../../protocol/trace.ts';
import type { NodeKernelDetail } from '../../../protocol/view-state.ts';
import { countUpTo } from '../sorted-index.ts';
import type { TraceWindow } from '../trace-window.ts';
import { CLIENTS, isHandshake } from './traffic-log.ts';

export type Outcome =
  | 'answered'
  /** The server has it, and has not responded. */
  | 'waiting'
  /** Nothing listens on the port. */
  | 'refused'
  /** A rule on the first node sent back an error. */
  | 'rejected'
  /** A kernel discarded it. */
  | 'dropped'
  /** A fault on a link lost it. */
  | 'lost'
  /** It reached a node where no Pod has its address. */
  | 'unclaimed'
  /** It left the cluster, and nothing came back. */
  | 'left';

export interface Connection {
  readonly first: HopEvent;
  /** The first packet that its first node sent on, and its delivery to the server, as far as they happened. */
  readonly onward: readonly HopEvent[];
  /** The client's Pod key; empty for a client outside the cluster. */
  readonly client: string;
  /** The node whose kernel saw it first. */
  readonly node: string;
  /** The client's IP address, and what it is after SNAT. */
  readonly source: string;
  readonly newSource: string;
  /** `10.96.0.20:80`, and what it is after DNAT. A ping has no port. */
  readonly destination: string;
  readonly newDestination: string;
  /** The last node that it was sent to; empty if it left the cluster. */
  readonly serverNode: string;
  /** The key of the Pod that has the new destination; empty if none has. */
  readonly server: string;
  /** It uses a connection that was already open, so no rule was evaluated. */
  readonly isTracked: boolean;
  readonly outcome: Outcome;
  readonly answer: HopEvent | undefined;
}

export const addressOf = (endpoint: string): string => endpoint.replace(/:\d+$/, '');
export const isDnsQuery = ({ verb }: HopEvent): boolean => verb.endsWith('?');

const nodeOf = (part: string): string => part.split('/')[1] ?? '';
const podOf = (part: string): string =>
  part.startsWith('process/') ? `pods/${part.split('/').slice(2, 4).join('/')}` : '';
const endsOf = (packet: HopEvent | undefined): readonly (string | undefined)[] =>
  packet?.label.split(' · ').at(-1)?.split(' → ') ?? [];

/** True for the first message of a request from outside, or from a Pod that is not an add-on. */
export function opensRequest(hop: HopEvent): boolean {
  if (hop.from === CLIENTS) return hop.exchange === hop.id;
  const [kind, , namespace, name] = hop.from.split('/');
  const isCall = kind === 'process' && hop.wire === 'syscall' && hop.exchange === 0;
  return isCall && !isHandshake(hop) && hop.verb !== 'RST' && !isAboutAddOn({ namespace, name });
}

const LOOK_BACK_MAX = 4_000;

/** The first messages of the latest requests, newest first. */
export function requestsUpTo(trace: TraceWindow, us: number): readonly HopEvent[] {
  const { hops } = trace.traffic;
  const end = countUpTo(hops, us, ({ atUs }) => atUs);
  return hops
    .slice(Math.max(0, end - LOOK_BACK_MAX), end)
    .filter(opensRequest)
    .reverse();
}

function kernelAt(trace: TraceWindow, kernel: string, us: number): NodeKernelDetail | undefined {
  const detail = trace.viewStateAt(kernel, us)?.detail;
  return detail?.kind === 'node-kernel' ? detail : undefined;
}

/** A new Pod may send before the kubelet has reported its address. */
function podAddressAt(trace: TraceWindow, key: string, us: number): string {
  const ipOf = (version: { readonly object: unknown } | undefined) =>
    (version?.object as Pod | undefined)?.status?.podIP;
  return (
    ipOf(trace.objectAt(key, us)) ??
    ipOf(trace.objectHistory(key).find((one) => one.atUs > us && ipOf(one))) ??
    ''
  );
}

function podWithAddress(trace: TraceWindow, address: string, us: number): string {
  const owner = trace.objectsAt(us, 'pods/').find(({ object }) => {
    const { spec, status } = object as Pod;
    return status?.podIP === address && status.phase === 'Running' && spec.hostNetwork !== true;
  });
  return owner?.key ?? '';
}

interface Hops {
  readonly first: HopEvent;
  /** The first packet that the first node sent on, and the delivery to the server's process. */
  readonly forwarded: HopEvent | undefined;
  readonly served: HopEvent | undefined;
}

/** The first node's conntrack entry. A packet that stays on its node is on no wire, so only this has its addresses. */
function entryOf(trace: TraceWindow, { first, forwarded, served }: Hops) {
  const [before = [], after = []] = [first.dueAtUs - 1, first.dueAtUs].map(
    (us) => kernelAt(trace, first.to, us)?.connections,
  );
  const isNew = ({ from }: { readonly from: string }) => !before.some((one) => one.from === from);
  const [from] = endsOf(forwarded);
  const server = served && podAddressAt(trace, podOf(served.to), first.atUs);
  const entry = after.find((one) =>
    forwarded ? one.from === from : served ? addressOf(one.became) === server : isNew(one),
  );
  return { entry, isNew: entry !== undefined && isNew(entry), server };
}

/** The destination of a packet that got no conntrack entry. */
function loggedDestinationOf(trace: TraceWindow, first: HopEvent): string | undefined {
  if (first.verb === 'ping') return first.label;
  const logged = kernelAt(trace, first.to, first.dueAtUs)
    ?.requests.filter(({ pod, lookup }) => pod === podOf(first.from) && !!lookup === isDnsQuery(first))
    .toSorted((a, b) => b.atUs - a.atUs)[0];
  return logged && `${logged.address}:${logged.port}`;
}

function addressesOf(trace: TraceWindow, hops: Hops) {
  const { first, forwarded } = hops;
  const isOutside = first.from === CLIENTS;
  const { entry, isNew, server } = entryOf(trace, hops);
  const [source = '', sent] = isOutside
    ? endsOf(first)
    : [podAddressAt(trace, podOf(first.from), first.atUs), entry?.asked ?? loggedDestinationOf(trace, first)];
  const [newSource = source, newDestination = server ?? sent ?? ''] = forwarded
    ? endsOf(forwarded)
    : [entry?.from, entry?.became];
  return {
    source: addressOf(source),
    newSource: addressOf(newSource),
    destination: (sent ?? newDestination).replace(/:0$/, ''),
    newDestination: newDestination.replace(/:0$/, ''),
    isTracked: isOutside ? first.verb !== 'SYN' : !isNew && (forwarded ?? hops.served) !== undefined,
    hasEntry: isNew,
  };
}

const isError = ({ verb }: HopEvent): boolean => /^(RST|unreachable|ECONN\w+)$/.test(verb);
const isLost = (trace: TraceWindow, { id }: HopEvent): boolean =>
  trace.effectsOf(id).some((event) => event.kind === 'note' && event.code === 'fault.lost');

function silenceOf({ forwarded, served }: Hops, server: string): Outcome {
  if (served !== undefined) return 'waiting';
  if (forwarded?.to === CLIENTS) return 'left';
  return forwarded !== undefined && server === '' ? 'unclaimed' : 'dropped';
}

/** `first` opens a request. Messages sent after `untilUs` are ignored. */
export function connectionOf(trace: TraceWindow, first: HopEvent, untilUs = Infinity): Connection {
  const later = trace.byExchange(first.id).filter((hop) => hop !== first && hop.atUs <= untilUs);
  const [next] = later;
  const hops: Hops = {
    first,
    forwarded: next?.wire === 'packet' && next.to !== first.from ? next : undefined,
    served: later.find(({ to }) => to.startsWith('process/') && to !== first.from),
  };
  const { forwarded, served } = hops;
  const { hasEntry, ...addresses } = addressesOf(trace, hops);
  const server = served
    ? podOf(served.to)
    : podWithAddress(trace, addressOf(addresses.newDestination), first.atUs);
  const answer = later.find((hop) => hop.to === first.from && !isHandshake(hop) && hop.verb !== 'ETIMEDOUT');
  const error = (forwarded ?? served ?? hasEntry) ? 'refused' : 'rejected';
  const silence = later.some((hop) => isLost(trace, hop)) ? 'lost' : silenceOf(hops, server);
  return {
    first,
    onward: [forwarded, served].filter((hop) => hop !== undefined),
    client: podOf(first.from),
    node: nodeOf(first.to),
    ...addresses,
    serverNode: nodeOf(forwarded?.to ?? first.to),
    server,
    outcome: answer === undefined ? silence : isError(answer) ? error : 'answered',
    answer,
  };
}

/** The address queries that a request's process sent before it, or up to it, oldest first. */
export function lookupBefore(trace: TraceWindow, first: HopEvent): readonly HopEvent[] {
  const earlier = requestsUpTo(trace, first.atUs).filter(
    ({ from, id }) => from === first.from && id <= first.id,
  );
  // A command that runs again has the same process id, so the lookup begins after the call that started it.
  const start = trace.causesOf(first.id).find((event) => event.kind === 'hop' && event.wire === 'cri');
  const previous = earlier.find((hop) => hop.id < first.id && !isDnsQuery(hop));
  const sinceUs = Math.max(start?.atUs ?? 0, previous?.atUs ?? 0);
  return earlier.filter(({ verb, atUs }) => verb === 'A?' && atUs >= sinceUs).reverse();
}
