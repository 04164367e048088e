/** Remembers how the latest request of each Pod to each destination ended, as evidence for the diagnosis. */
import { isAboutAddOn } from '../../../kube/relations/app.ts';
import type { PartId } from '../../../protocol/ids.ts';
import { PENDING, type PodRequest } from '../../../protocol/request-outcome.ts';
import { isAccepted } from '../../os/net/sockets.ts';
import type { SocketNotification } from '../../os/net/sockets-table.ts';
import type { Syscall } from '../../wires/syscall.ts';
import { isWebRequest } from '../../wires/web.ts';

export interface LoggedRequest {
  readonly id: string;
  /** The owner and name of the socket that waits for the outcome; empty once it is known. */
  readonly socket: string;
  readonly request: PodRequest;
}

const MAX_ENTRIES = 64;
/** Overlapping requests must not displace one that is about to be answered. */
const OVERLAP_IN_US = 1_000_000;
const ADDRESS_QUERY = 'A?';

type Connect = Extract<Syscall, { call: 'connect' }>;

/** What a connection asks for: a DNS name, or the host and path of an HTTP request. */
function subjectOf({ payload }: Connect): Pick<PodRequest, 'lookup' | 'host' | 'path'> {
  if (payload?.verb === ADDRESS_QUERY) return { lookup: payload.label };
  if (!isWebRequest(payload?.body)) return {};
  const { headers, host, path } = payload.body;
  return { host: headers.findLast(([header]) => header === 'Host')?.[1] ?? host, path };
}

/** Until a request ends, the outcome is that of the one before. */
function outcomeAfter(known: PodRequest | undefined, nowUs: number): Pick<PodRequest, 'outcome' | 'sinceUs'> {
  if (known === undefined) return { outcome: PENDING, sinceUs: nowUs };
  const hasTimedOut = known.isOpen && known.outcome !== PENDING;
  return hasTimedOut
    ? { outcome: PENDING, sinceUs: known.atUs }
    : { outcome: known.outcome, sinceUs: known.sinceUs };
}

/** Pings and DNS queries for anything but an IPv4 address are left out. */
const isLogged = ({ protocol, to, payload }: Connect): boolean =>
  protocol !== 'icmp' && (to.port !== 53 || payload === null || payload.verb === ADDRESS_QUERY);

/** A process, named `process/NODE/NAMESPACE/POD/CONTAINER`, opens a connection. */
export function withRequest(
  log: readonly LoggedRequest[],
  owner: PartId,
  call: Connect,
  nowUs: number,
): readonly LoggedRequest[] {
  const [, , namespace, name] = owner.split('/');
  if (name === undefined || !isLogged(call) || isAboutAddOn({ namespace, name })) return log;
  const subject = subjectOf(call);
  const { address, port } = call.to;
  const id = `${namespace}/${name} ${subject.lookup ?? `${call.protocol} ${address}:${port}`}`;
  const known = log.find((entry) => entry.id === id);
  if (known?.request.isOpen && nowUs - known.request.atUs < OVERLAP_IN_US) return log;
  const request: PodRequest = {
    pod: `pods/${namespace}/${name}`,
    protocol: call.protocol === 'tcp' ? 'TCP' : 'UDP',
    address,
    port,
    ...subject,
    atUs: nowUs,
    ...outcomeAfter(known?.request, nowUs),
    isOpen: true,
  };
  const entry = { id, socket: `${owner} ${call.socket}`, request };
  if (known === undefined && log.length < MAX_ENTRIES) return [...log, entry];
  const replaced = known ?? log.reduce((a, b) => (b.request.atUs < a.request.atUs ? b : a));
  return log.with(log.indexOf(replaced), entry);
}

/** A process hears the first response or error on a connection that it opened. */
export function withOutcome(
  log: readonly LoggedRequest[],
  { owner, event }: SocketNotification,
): readonly LoggedRequest[] {
  if (log.length === 0 || isAccepted(event.socket)) return log;
  const socket = `${owner} ${event.socket}`;
  const known = log.find((entry) => entry.socket === socket);
  if (known === undefined) return log;
  const outcome =
    event.event === 'data' ? event.payload.verb : event.event === 'failed' ? event.why : 'closed';
  const sinceUs = outcome === known.request.outcome ? known.request.sinceUs : known.request.atUs;
  const request = { ...known.request, outcome, sinceUs, isOpen: false };
  return log.with(log.indexOf(known), { id: known.id, socket: '', request });
}
