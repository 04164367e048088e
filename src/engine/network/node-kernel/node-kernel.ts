/** The Linux kernel of one node, as far as the network goes: sockets of all programs on it, the rules that kube-proxy wrote, and the ways to other nodes. */
import { SortedMap } from '../../../base/collections/sorted-map.ts';
import type { Context, Delivery, Part } from '../../sim/part.ts';
import {
  callSocket,
  forgetOwner,
  NO_SOCKETS,
  nextWakeUs,
  receivePacket,
  wakeSockets,
} from '../../os/net/sockets.ts';
import type { SocketNotification, SocketStep } from '../../os/net/sockets-table.ts';
import type { IpvsRequest } from '../../wires/ipvs.ts';
import {
  type DumpRequest,
  LOCAL_PODS_TIMER,
  RULES_FLUSHED_TIMER,
  POD_LINK,
  type RuleRequest,
} from '../../wires/netlink.ts';
import { endpointText, mayBeLost, type Packet, type Translation } from '../../wires/packet.ts';
import type { Syscall } from '../../wires/syscall.ts';
import type { CriPortMapping } from '../../wires/cri.ts';
import type { HttpMessage } from '../../wires/http.ts';
import { apiserverOf, relayFromApi, relayToApi, withApiListener } from './api-endpoints.ts';
import { dumpOf } from './dump.ts';
import { withHostPortRules } from './host-ports.ts';
import { expireTracks } from './conntrack.ts';
import { nodeKernelViewState } from './view-state.ts';
import {
  forwardPacket,
  isLocalAddress,
  type Origin,
  type NodeRoutes,
  withTtlAfterNode,
} from './forwarding.ts';
import { answerRules, boundAddresses, createRules, enforcesPolicies, type Rules } from './rules.ts';
import type { NodeKernelConfig, NodeKernelState } from './types.ts';
import { withOutcome, withRequest } from './request-log.ts';

const SWEEP_IN_US = 30_000_000;

const labelOf = ({ payload, source, destination }: Packet): string =>
  `${payload === null ? '' : `${payload.label} · `}${endpointText(source)} → ${endpointText(destination)}`;

function sendOn(packet: Packet, peer: string, context: Context): void {
  const { segment, payload, flow, numbered } = packet;
  context.send({
    to: peer,
    wire: 'packet',
    verb: payload === null ? segment : payload.verb,
    label: labelOf as (body: never) => string,
    body: packet,
    role: 'event',
    mayBeLost: mayBeLost(packet),
    // It carries nothing of a request.
    ...(segment === 'ACK' ? { exchange: 0, background: true } : { exchange: flow }),
    // No clock is to blame for what is sent again, but the request.
    ...(numbered?.isAgain === true ? { cause: flow, background: false } : {}),
  });
}

/** Tells a program what has happened to one of its sockets. */
export function emitSocketEvent(
  { owner, event, flow, isAnswer }: SocketNotification,
  context: Context,
  translation?: Translation,
): void {
  const isData = event.event === 'data';
  context.send({
    to: owner,
    wire: 'syscall',
    verb: isData ? event.payload.verb : event.event === 'failed' ? event.why : 'closed',
    label: isData ? event.payload.label : event.socket,
    // What stays on this node is on no wire between kernels that could show why it came here.
    body: translation === undefined ? event : { ...event, translation },
    role: isAnswer ? 'answer' : 'event',
    exchange: flow,
  });
}

/** Carries packets from hand to hand until all have left the node or reached a program. */
function settle(
  state: NodeKernelState,
  config: NodeKernelConfig,
  first: readonly (readonly [Packet, Origin])[],
  context: Context,
): NodeKernelState {
  let now = state;
  const routeTo = (address: string) => {
    const peer = config.routeTo(address);
    return peer !== undefined && context.isThere(peer) ? peer : undefined;
  };
  const around: NodeRoutes = {
    routeTo,
    nowUs: context.nowUs,
    chance: () => context.random.next(),
    isLocal: (address) => isLocalAddress(now, config, address),
  };
  const waiting = [...first];
  for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
    const step = forwardPacket(now, config, next[0], next[1], around);
    now = step.state;
    const { forwarded } = step;
    if (forwarded.to === 'nowhere') continue;
    const sent = withTtlAfterNode(now, config, forwarded.packet, next[1]);
    const apiserver = apiserverOf(config, sent);
    if (apiserver === undefined && forwarded.to === 'wire') {
      sendOn(sent, forwarded.peer, context);
      continue;
    }
    const received = receive(now, sent, apiserver, context);
    now = received.state;
    for (const packet of received.packets) waiting.push([packet, originOf(now, packet)]);
  }
  return now;
}

/** Hands a packet to a socket on this node, or to one that stands for an API server's. */
function receive(
  state: NodeKernelState,
  packet: Packet,
  apiserver: string | undefined,
  context: Context,
): { readonly state: NodeKernelState; readonly packets: readonly Packet[] } {
  if (apiserver === undefined) {
    const step = receivePacket(state.sockets, packet, context);
    return { state: hearAll(state, step, context, packet.translation), packets: step.packets };
  }
  if (context.silenceOf(apiserver)?.kind === 'cut') return { state, packets: [] };
  const table = withApiListener(state.sockets, apiserver, packet, context);
  const { table: sockets, packets, heard } = receivePacket(table, packet, context);
  if (heard[0] === undefined) return { state: { ...state, sockets }, packets };
  const relayed = relayToApi({ ...state, sockets }, heard[0], context);
  return { state: relayed.state, packets: [...packets, ...relayed.packets] };
}

function onApiMessage(
  state: NodeKernelState,
  config: NodeKernelConfig,
  message: HttpMessage,
  context: Context,
): NodeKernelState {
  const { state: next, packets } = relayFromApi(state, message, context);
  return take(next, config, { table: next.sockets, packets, heard: [] }, context);
}

const originOf = ({ pods }: NodeKernelState, { source }: Packet): Origin =>
  pods.has(source.address) ? 'pod' : 'host';

function hearAll(
  state: NodeKernelState,
  { table, heard }: SocketStep,
  context: Context,
  translation?: Translation,
): NodeKernelState {
  for (const one of heard) emitSocketEvent(one, context, translation);
  const requests = heard.reduce(withOutcome, state.requests);
  return table === state.sockets && requests === state.requests
    ? state
    : { ...state, sockets: table, requests };
}

function take(
  state: NodeKernelState,
  config: NodeKernelConfig,
  step: SocketStep,
  context: Context,
): NodeKernelState {
  const now = hearAll(state, step, context);
  const sent = step.packets.map((packet) => [packet, originOf(now, packet)] as const);
  return settle(now, config, sent, context);
}

/** One timer wakes it for the connection that is given up next, and for what is sent again. */
function armWake(before: NodeKernelState, now: NodeKernelState, context: Context): void {
  const [had, has] = [before.sockets, now.sockets];
  if (had.deadlines === has.deadlines && had.resends === has.resends) return;
  const dueUs = nextWakeUs(has);
  if (dueUs === nextWakeUs(had)) return;
  if (Number.isFinite(dueUs))
    context.timer({ name: 'give-up', afterInUs: dueUs - context.nowUs, periodic: true, background: true });
  else context.cancel('give-up');
}

/** An empty chain that kube-proxy keeps to see whether somebody has flushed the rules. */
const CANARY = 'KUBE-PROXY-CANARY';

function notifyProxy(before: Rules, after: Rules, { proxy }: NodeKernelConfig, context: Context): void {
  if (proxy === undefined) return;
  for (const family of ['ipv4', 'ipv6'] as const) {
    const [had, has] = [before, after].map(({ iptables }) => iptables[family].tables.mangle.has(CANARY));
    if (had && !has) context.stir(proxy, `${RULES_FLUSHED_TIMER}${family}`, '');
  }
}

/** The agent is part of the network plugin, so it learns a Pod's address as soon as the Pod has one. */
function notifyPolicyAgent(
  before: NodeKernelState,
  after: NodeKernelState,
  { policyAgent }: NodeKernelConfig,
  context: Context,
): void {
  const hasSamePods = before.pods === after.pods;
  if (policyAgent === undefined || (hasSamePods && before.rules === after.rules)) return;
  if (!enforcesPolicies(after.rules) || (hasSamePods && enforcesPolicies(before.rules))) return;
  const addresses = [...after.pods].map(([address, { pod }]) => [pod, address]);
  context.stir(policyAgent, LOCAL_PODS_TIMER, JSON.stringify(addresses));
}

function answerNetlink(
  state: NodeKernelState,
  config: NodeKernelConfig,
  request: RuleRequest | IpvsRequest | DumpRequest,
  { from, exchange }: Extract<Delivery, { kind: 'message' }>,
  context: Context,
): NodeKernelState {
  const { rules, answer } =
    request.kind === 'dump'
      ? { rules: state.rules, answer: { ok: true, ...dumpOf(state, config.address) } }
      : answerRules(state.rules, request, context.nowUs);
  const verb = answer.ok ? 'ok' : 'error';
  context.send({
    to: from,
    wire: 'netlink',
    verb,
    label: request.kind,
    body: answer,
    role: 'answer',
    exchange,
  });
  if (rules === state.rules) return state;
  notifyProxy(state.rules, rules, config, context);
  const bound = rules.ipvs === state.rules.ipvs ? state.bound : new Set(boundAddresses(rules));
  return { ...state, rules, bound };
}

/** What the runtime's network plugin does when a Pod comes or goes; see `POD_LINK`. */
function changePods(state: NodeKernelState, data: string, nowUs: number): NodeKernelState {
  const [verb, pod = '', address = '', ports] = data.split(' ');
  const link = {
    pod,
    device: `veth${address.split('.').slice(2).join('x')}`,
    ...(ports !== undefined && { hostPorts: JSON.parse(ports) as readonly CriPortMapping[] }),
  };
  const bridge = state.bridge === '' ? address.replace(/\d+$/, '1') : state.bridge;
  const next =
    verb === 'DEL'
      ? { ...state, pods: state.pods.without(address) }
      : { ...state, pods: state.pods.with(address, link), bridge };
  return ports === undefined ? next : { ...next, rules: withHostPortRules(next, nowUs) };
}

function handle(
  state: NodeKernelState,
  delivery: Delivery,
  config: NodeKernelConfig,
  context: Context,
): NodeKernelState {
  if (delivery.kind === 'reset')
    return take(state, config, forgetOwner(state.sockets, delivery.peer), context);
  if (delivery.kind === 'timer') {
    if (delivery.name.startsWith(POD_LINK)) return changePods(state, delivery.data as string, context.nowUs);
    if (delivery.name === 'give-up') return take(state, config, wakeSockets(state.sockets, context), context);
    return { ...state, tracked: expireTracks(state.tracked, context.nowUs) };
  }
  if (delivery.kind === 'refused' && delivery.wire === 'http')
    return onApiMessage(state, config, delivery.body as HttpMessage, context);
  if (delivery.kind !== 'message') return state;
  const { wire, body, from, exchange, hop } = delivery;
  if (wire === 'http') return onApiMessage(state, config, body as HttpMessage, context);
  if (wire === 'netlink')
    return answerNetlink(state, config, body as RuleRequest | IpvsRequest | DumpRequest, delivery, context);
  if (wire === 'packet') {
    const packet = body as Packet;
    const numbered = packet.flow === 0 ? { ...packet, flow: exchange } : packet;
    return settle(state, config, [[numbered, 'wire']], context);
  }
  const flow = exchange === 0 ? hop : exchange;
  const call = body as Syscall;
  const requests =
    call.call === 'connect' ? withRequest(state.requests, from, call, context.nowUs) : state.requests;
  const logged = requests === state.requests ? state : { ...state, requests };
  return take(logged, config, callSocket(state.sockets, from, call, flow, context), context);
}

export function createNodeKernel(config: NodeKernelConfig): Part<NodeKernelState> {
  return {
    id: config.id,
    kind: 'node-kernel',
    sendsPackets: true,
    title: 'kernel',
    machine: config.machine,
    start: () => ({
      pods: SortedMap.empty(),
      bridge: '',
      sockets: NO_SOCKETS,
      tracked: SortedMap.empty(),
      rules: createRules(),
      bound: new Set(),
      translations: 0,
      recent: [],
      requests: [],
    }),
    handle: (state, delivery, context) => {
      const now = handle(state, delivery, config, context);
      armWake(state, now, context);
      notifyPolicyAgent(state, now, config, context);
      if (now.tracked.size > 0 && (state.tracked.size === 0 || isSweep(delivery)))
        context.timer({ name: 'sweep', afterInUs: SWEEP_IN_US, periodic: true, background: true });
      return now;
    },
    survive: () => undefined,
    viewState: (state) => nodeKernelViewState(config, state),
  };
}

const isSweep = (delivery: Delivery) => delivery.kind === 'timer' && delivery.name === 'sweep';
