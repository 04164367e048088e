/** What a kernel remembers of connections, so that every packet of one gets the same addresses. Models net/netfilter/nf_conntrack_core.c. */
import type { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { Endpoint, Packet, TransportProtocol } from '../../wires/packet.ts';
import type { Tracked } from './types.ts';

/** nf_conntrack_udp_timeout; TCP entries go with their connection. */
const UDP_IN_US = 30_000_000;
/** nf_conntrack_tcp_timeout_syn_sent and _time_wait. */
const HANDSHAKE_IN_US = 120_000_000;
const TIME_WAIT_IN_US = 120_000_000;

export const trackKey = (protocol: TransportProtocol, source: Endpoint, destination: Endpoint): string =>
  `${protocol} ${source.address}:${source.port} ${destination.address}:${destination.port}`;

const keyOf = ({ protocol, source, destination }: Packet) => trackKey(protocol, source, destination);

/** What is known of the packet's connection; undefined for its first packet. */
export function knownTrack(tracked: SortedMap<Tracked>, packet: Packet, nowUs: number): Tracked | undefined {
  // A SYN opens a connection of its own, whatever its addresses were used for before; sent again it goes where the first one went.
  if (packet.segment === 'SYN' && packet.numbered?.isAgain !== true) return undefined;
  const found = tracked.get(keyOf(packet));
  return found !== undefined && found.expiresAtUs !== 0 && found.expiresAtUs < nowUs ? undefined : found;
}

/** Remembers both directions of a connection that began with `packet` and goes on as `sent`. */
export function track(
  tracked: SortedMap<Tracked>,
  packet: Packet,
  sent: Packet,
  nowUs: number,
): SortedMap<Tracked> {
  const { protocol, source, destination } = packet;
  const [there, back] = [keyOf(packet), trackKey(protocol, sent.destination, sent.source)];
  const isTranslated = sent.source !== source || sent.destination !== destination;
  // Where packets get lost, nobody may ever say that nothing came of a connection.
  const lastsInUs = protocol === 'tcp' ? HANDSHAKE_IN_US : UDP_IN_US;
  const expiresAtUs = protocol === 'tcp' && packet.numbered === undefined ? 0 : nowUs + lastsInUs;
  return tracked
    .with(there, {
      source: sent.source,
      destination: sent.destination,
      other: back,
      protocol,
      isReply: false,
      isTranslated,
      ...(sent.translation === undefined ? {} : { translation: sent.translation }),
      expiresAtUs,
    })
    .with(back, {
      source: destination,
      destination: source,
      other: there,
      protocol,
      isReply: true,
      isTranslated,
      expiresAtUs,
    });
}

/** A connection is over: both of its directions are forgotten. */
export function untrack(tracked: SortedMap<Tracked>, packet: Packet): SortedMap<Tracked> {
  const key = keyOf(packet);
  const known = tracked.get(key);
  return known === undefined ? tracked : tracked.without(key).without(known.other);
}

/** A connection is over, but its last segments may have to be sent again: both of its directions are kept for a while. */
export function untrackLater(tracked: SortedMap<Tracked>, packet: Packet, nowUs: number): SortedMap<Tracked> {
  const key = keyOf(packet);
  const known = tracked.get(key);
  const other = known === undefined ? undefined : tracked.get(known.other);
  if (known === undefined || other === undefined) return tracked;
  const end = { expiresAtUs: nowUs + TIME_WAIT_IN_US, isOver: true };
  return tracked.with(key, { ...known, ...end }).with(known.other, { ...other, ...end });
}

/** A connection is accepted: from now on it lives until it is closed. */
export function confirm(tracked: SortedMap<Tracked>, packet: Packet, known: Tracked): SortedMap<Tracked> {
  const other = tracked.get(known.other);
  if (known.expiresAtUs === 0 || known.isOver === true || other === undefined) return tracked;
  return tracked
    .with(keyOf(packet), { ...known, expiresAtUs: 0 })
    .with(known.other, { ...other, expiresAtUs: 0 });
}

/** Forgets what has said nothing for too long. */
export function expireTracks(tracked: SortedMap<Tracked>, nowUs: number): SortedMap<Tracked> {
  let now = tracked;
  for (const [key, { expiresAtUs }] of tracked)
    if (expiresAtUs !== 0 && expiresAtUs < nowUs) now = now.without(key);
  return now;
}
