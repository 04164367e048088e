/**
 * The way of a packet through one node: conntrack, the rules at netfilter's five hooks, the routing decision. Models the order of net/ipv4/ip_input.c,
 * ip_forward.c and ip_output.c.
 */
import type { PartId } from '../../../protocol/ids.ts';
import type { Endpoint, Packet, Translation } from '../../wires/packet.ts';
import { confirm, knownTrack, track, untrack, untrackLater } from './conntrack.ts';
import type { Hook, PacketAtHook, PacketHead, HookEnv } from './netfilter.ts';
import { endOfConnection, enforcesPolicies, traverseRules } from './rules.ts';
import { type NodeKernelConfig, type NodeKernelState, RECENT_MAX, type Tracked } from './types.ts';

/** What a node knows of the others: the kernel behind an address, if that machine is in the world. */
export interface NodeRoutes extends HookEnv {
  routeTo(address: string): PartId | undefined;
}

/** Where a packet came from: a Pod of this node, one of the node's own programs, or the network. */
export type Origin = 'pod' | 'host' | 'wire';

export type Forwarded =
  /** It is for an address of this node. */
  | { readonly to: 'here'; readonly packet: Packet }
  | { readonly to: 'wire'; readonly packet: Packet; readonly peer: PartId }
  /** It is gone: dropped, or nobody knows the way. */
  | { readonly to: 'nowhere' };

interface Walk {
  readonly config: NodeKernelConfig;
  state: NodeKernelState;
  readonly around: NodeRoutes;
  readonly original: Packet;
  source: Endpoint;
  destination: Endpoint;
  mark: number;
  isDestinationTranslated: boolean;
  readonly matched: string[];
  askedCount: number;
  readonly drawn: number[];
}

type Verdict = 'accept' | 'drop' | 'reject';

function askRules(walk: Walk, hook: Hook, from: string, to: string): Verdict {
  const { protocol } = walk.original;
  const packet: PacketAtHook = {
    hook,
    head: {
      protocol,
      source: walk.source.address,
      sourcePort: walk.source.port,
      destination: walk.destination.address,
      destinationPort: walk.destination.port,
    },
    mark: walk.mark,
    connection: 'NEW',
    isDestinationTranslated: walk.isDestinationTranslated,
    from,
    to,
  };
  const passage = traverseRules(walk.state.rules, packet, walk.around);
  if (passage.rules !== walk.state.rules) walk.state = { ...walk.state, rules: passage.rules };
  walk.mark = passage.mark;
  walk.askedCount += passage.asked.length;
  for (const rule of passage.asked) if (rule.matched) walk.matched.push(rule.text);
  if (passage.destination !== null) {
    walk.destination = passage.destination;
    walk.isDestinationTranslated = true;
  }
  if (passage.isMasqueraded) masquerade(walk);
  return passage.verdict;
}

/** The source becomes the address of the interface by which the packet leaves, with a port that no other connection has. */
function masquerade(walk: Walk): void {
  const { state, config, destination, original } = walk;
  const address = state.pods.has(destination.address) ? state.bridge : config.address;
  let port = 1024 + Math.floor(walk.around.chance() * 64_512);
  const isTaken = () =>
    state.tracked.has(`${original.protocol} ${destination.address}:${destination.port} ${address}:${port}`);
  while (isTaken()) port = port === 65_535 ? 1024 : port + 1;
  walk.source = { address, port };
}

const isHere = ({ state, config, destination }: Walk): 'host' | 'pod' | null => {
  if (state.pods.has(destination.address)) return 'pod';
  return isLocalAddress(state, config, destination.address) ? 'host' : null;
};

export function isLocalAddress(
  state: NodeKernelState,
  { address }: NodeKernelConfig,
  wanted: string,
): boolean {
  return (
    wanted === address || wanted === state.bridge || wanted.startsWith('127.') || state.bound.has(wanted)
  );
}

/** What the packet has become, with the reason where somebody may ask for it. */
function result(walk: Walk): Packet {
  const { original, source, destination } = walk;
  if (source === original.source && destination === original.destination) return original;
  return { ...original, source, destination, translation: translationOf(walk) };
}

function translationOf({ original: { source, destination }, matched, askedCount, drawn }: Walk): Translation {
  return { source, destination, matched, askedCount, drawn };
}

function deviceOf({ pods }: NodeKernelState, address: string, otherwise: string): string {
  return pods.get(address)?.device ?? otherwise;
}

/** The first packet of a connection meets all rules on its way. */
function firstPacket(walk: Walk, origin: Origin): Forwarded | 'rejected' {
  const { state, original } = walk;
  const from = origin === 'host' ? '' : deviceOf(state, original.source.address, 'eth0');
  const refused = (verdict: Verdict) => (verdict === 'reject' ? 'rejected' : { to: 'nowhere' as const });
  const entry = askRules(walk, origin === 'host' ? 'output' : 'prerouting', from, '');
  if (entry !== 'accept') return refused(entry);
  const here = isHere(walk);
  const { address } = walk.destination;
  if (here === 'host') {
    const verdict = askRules(walk, 'input', from, '');
    if (verdict !== 'accept') return refused(verdict);
    // IPVS takes a packet for a virtual server at this point, and sends it on.
    if (walk.destination.address === address) return { to: 'here', packet: result(walk) };
  }
  const isForPod = isHere(walk) === 'pod';
  // In Linux, IPVS bypasses the forward hook, so real agents also attach their policy rules to the output hook.
  if (origin !== 'host' && (here !== 'host' || enforcesPolicies(state.rules))) {
    const to = isForPod ? deviceOf(state, walk.destination.address, 'cni0') : 'eth0';
    const verdict = askRules(walk, 'forward', from, to);
    if (verdict !== 'accept') return refused(verdict);
  }
  return leave(walk, isForPod, refused);
}

function leave(
  walk: Walk,
  isForPod: boolean,
  refused: (verdict: Verdict) => 'rejected' | { readonly to: 'nowhere' },
): Forwarded | 'rejected' {
  const to = isForPod ? deviceOf(walk.state, walk.destination.address, 'cni0') : 'eth0';
  const exit = askRules(walk, 'postrouting', '', to);
  // Pods' addresses mean nothing outside: the network plugin has the node speak for them.
  const isLeaving = !isForPod && walk.around.routeTo(walk.destination.address) === undefined;
  if (isLeaving && walk.state.pods.has(walk.source.address)) masquerade(walk);
  return exit === 'accept' ? onwards(walk, result(walk), isForPod) : refused(exit);
}

function onwards(
  { config, around }: Pick<Walk, 'config' | 'around'>,
  packet: Packet,
  isForPod: boolean,
): Forwarded {
  if (isForPod) return { to: 'here', packet };
  const peer = around.routeTo(packet.destination.address) ?? config.outside;
  // An address of the node's own range that no Pod has: nobody answers on the bridge.
  return peer === undefined || peer === config.id ? { to: 'nowhere' } : { to: 'wire', packet, peer };
}

/** ICMP's answer to a packet that a rule refused, from the address that it was for. */
const refusal = (packet: Packet): Packet => ({
  protocol: packet.protocol,
  source: packet.destination,
  destination: packet.source,
  segment: 'unreachable',
  payload: null,
  endsStream: false,
  flow: packet.flow,
});

const endsConnection = ({ segment, endsStream }: Packet) =>
  segment === 'FIN' || segment === 'RST' || segment === 'unreachable' || (segment === 'data' && endsStream);

/** A connection that is over leaves nothing behind, unless its last segments might get lost. */
function forget(state: NodeKernelState, packet: Packet, known: Tracked, nowUs: number): NodeKernelState {
  const tracked =
    packet.numbered === undefined
      ? untrack(state.tracked, packet)
      : untrackLater(state.tracked, packet, nowUs);
  if (known.isOver === true) return { ...state, tracked };
  const [client, asked, server] = known.isReply
    ? [known.destination, known.source, packet.source]
    : [packet.source, packet.destination, known.destination];
  const head: PacketHead = {
    protocol: packet.protocol,
    source: client.address,
    sourcePort: client.port,
    destination: asked.address,
    destinationPort: asked.port,
  };
  return {
    ...state,
    tracked,
    rules: endOfConnection(state.rules, head, server),
  };
}

function accepted(state: NodeKernelState, packet: Packet, known: Tracked): NodeKernelState {
  const tracked = confirm(state.tracked, packet, known);
  return tracked === state.tracked ? state : { ...state, tracked };
}

const staysInPod = ({ isLoopback }: Packet, origin: Origin): boolean =>
  isLoopback === true && origin === 'pod';

/** A node lowers the TTL of what it routes. It does not route its own packets, or those between Pods on its bridge. */
export function withTtlAfterNode(
  state: NodeKernelState,
  config: NodeKernelConfig,
  packet: Packet,
  origin: Origin,
): Packet {
  const { ttl, destination } = packet;
  if (ttl === undefined || origin === 'host') return packet;
  const isBridged = origin === 'pod' && state.pods.has(destination.address);
  return isBridged || isLocalAddress(state, config, destination.address)
    ? packet
    : { ...packet, ttl: ttl - 1 };
}

export interface ForwardStep {
  readonly state: NodeKernelState;
  readonly forwarded: Forwarded;
}

/** Sends a packet on its way; it may end here, at another kernel, or nowhere. */
export function forwardPacket(
  state: NodeKernelState,
  config: NodeKernelConfig,
  packet: Packet,
  origin: Origin,
  around: NodeRoutes,
): ForwardStep {
  // A Pod's loopback traffic never reaches the node's rules, so no NetworkPolicy applies to it.
  if (staysInPod(packet, origin)) return { state, forwarded: { to: 'here', packet } };
  const known = knownTrack(state.tracked, packet, around.nowUs);
  if (known !== undefined) {
    const { source, destination, isTranslated, translation } = known;
    // A request says why it goes where it goes, also on a connection that was opened long ago.
    const why = translation === undefined || packet.payload === null ? {} : { translation };
    const sent = isTranslated ? { ...packet, source, destination, ...why } : packet;
    const now = endsConnection(packet)
      ? forget(state, packet, known, around.nowUs)
      : packet.segment === 'SYN-ACK'
        ? accepted(state, packet, known)
        : state;
    const isForPod = state.pods.has(destination.address);
    const forwarded: Forwarded = isLocalAddress(state, config, destination.address)
      ? { to: 'here', packet: sent }
      : onwards({ config, around }, sent, isForPod);
    return { state: now, forwarded };
  }
  // What belongs to no connection, and opens none, is let pass as it is.
  const opens = packet.segment === 'SYN' || packet.segment === 'datagram' || packet.segment === 'echo';
  const drawn: number[] = [];
  const walk: Walk = {
    config,
    state,
    around: {
      ...around,
      chance: () => {
        const chance = around.chance();
        drawn.push(chance);
        return chance;
      },
    },
    original: packet,
    source: packet.source,
    destination: packet.destination,
    mark: 0,
    isDestinationTranslated: false,
    matched: [],
    askedCount: 0,
    drawn,
  };
  if (!opens) {
    const isForPod = state.pods.has(packet.destination.address);
    return {
      state,
      forwarded: isLocalAddress(state, config, packet.destination.address)
        ? { to: 'here', packet }
        : onwards({ config, around }, packet, isForPod),
    };
  }
  const forwarded = firstPacket(walk, origin);
  if (forwarded === 'rejected') {
    const translation: Translation = { ...translationOf(walk), isRejected: true };
    return forwardPacket(walk.state, config, { ...refusal(packet), translation }, 'host', around);
  }
  if (forwarded.to === 'nowhere') return { state: walk.state, forwarded };
  const { packet: sent } = forwarded;
  return {
    state: {
      ...walk.state,
      tracked: track(walk.state.tracked, packet, sent, around.nowUs),
      translations: walk.state.translations + (sent === packet ? 0 : 1),
      recent: [
        {
          protocol: packet.protocol,
          asked: packet.destination,
          became: { source: sent.source, destination: sent.destination },
        },
        ...walk.state.recent.slice(0, RECENT_MAX - 1),
      ],
    },
    forwarded,
  };
}
