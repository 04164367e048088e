import type { EventId, Wire } from '../../protocol/ids.ts';
import {
  balancedConnectionsOf,
  possibleReceivers,
  lacksBalancedConnection,
  isBalanced,
  serverFor,
} from './balanced-connections.ts';
import { countLost, type LinkImpairment, impairmentOn, directedLinkKey } from './fault-state.ts';
import type { SimulatorCore } from './simulator-core.ts';
import type { Label } from './part.ts';
import type { DeliverItem, DepartItem, QueueItem } from './queue-item.ts';

/** Linux' smallest retransmission time-out: a segment lost on a TCP connection is sent again after this long. */
export const RETRANSMIT_IN_US = 200_000;
/** The same while there is no connection yet whose speed is known. */
const RETRANSMIT_SYN_IN_US = 1_000_000;

/** Puts a message on its wire: draws its latency, keeps the order of its connection, traces the hop. */
export function transmitMessage(simulator: SimulatorCore, message: DepartItem): EventId {
  const { from, address, wire, verb, role, body, background, mayBeLost } = message;
  const to = address === simulator.balancer ? serverFor(simulator, from) : address;
  const id = simulator.trace.nextId();
  const item: DeliverItem = {
    kind: 'deliver',
    dueUs: arrivesAtUs(simulator, from, to, wire, mayBeLost),
    sequence: simulator.nextSequence(),
    from,
    to,
    wire,
    verb,
    body,
    role,
    exchange: role === 'request' ? id : message.exchange,
    hop: id,
    background,
    mayBeLost,
    what: 'message',
  };
  putOnWire(simulator, item, message.cause, message.label, message.subject);
  return id;
}

function putOnWire(
  simulator: SimulatorCore,
  item: DeliverItem,
  cause: EventId,
  label: Label,
  subject = '',
): void {
  const sent = { atUs: simulator.nowUs, cause, label, subject };
  simulator.trace.addHop(item, simulator.partAt(item.from).id, simulator.partAt(item.to).id, sent);
  simulator.pushAt(item.dueUs, item.sequence, item);
}

/** When something sent now comes in: after its latency and what the link's faults add, and never before what is ahead of it on its connection. */
function arrivesAtUs(
  simulator: SimulatorCore,
  from: number,
  to: number,
  wire: Wire,
  mayBeLost = false,
): number {
  const trouble = impairmentBetween(simulator, from, to, wire);
  let latency =
    simulator.config.latency(
      simulator.partAt(from),
      simulator.partAt(to),
      wire,
      simulator.networkChance(from),
    ) + (trouble?.delayInUs ?? 0);
  if (trouble && trouble.lossShare > 0 && !mayBeLost && simulator.networkChance(from) < trouble.lossShare)
    latency += RETRANSMIT_IN_US;
  return simulator.inOrder(from, to, wire, simulator.nowUs + Math.max(1, Math.round(latency)));
}

/** A process ends: what is on its way to it will find nobody who knows the connection, even if it is started again at once. */
export function orphanMessagesTo(simulator: SimulatorCore, part: number): void {
  const stray = <T extends QueueItem>(item: T): T =>
    item.kind === 'deliver' && item.to === part ? { ...item, what: 'stray' } : item;
  simulator.changeQueue(stray);
  const held = new Map([...simulator.faults.held].map(([key, items]) => [key, items.map(stray)] as const));
  simulator.faults = { ...simulator.faults, held };
}

/** What waits at a cut, or before a process that is paused, was never taken by anyone: its sender may think better of it. */
export function withdrawHeldMessages(
  simulator: SimulatorCore,
  from: number,
  to: number,
  mine: (body: unknown) => boolean,
): void {
  const ends = possibleReceivers(simulator, from, to);
  const meant = (item: QueueItem): item is DeliverItem =>
    item.kind === 'deliver' && item.from === from && ends.includes(item.to) && mine(item.body);
  const gone: DeliverItem[] = [];
  const without = <T extends QueueItem>(items: readonly T[]): readonly T[] => {
    const kept = items.filter((item) => !meant(item));
    if (kept.length === items.length) return items;
    for (const item of items) if (meant(item)) gone.push(item);
    return kept;
  };
  const held = new Map([...simulator.faults.held].map(([key, items]) => [key, without(items)] as const));
  for (const end of ends) {
    const running = simulator.runningOf(end);
    simulator.running[end] = { ...running, held: without(running.held) };
  }
  if (gone.length === 0) return;
  simulator.faults = { ...simulator.faults, held };
  const a = simulator.partAt(from).id;
  for (const { hop, verb, to: end } of gone)
    simulator.note(a, 'fault.withdrawn', { from: a, to: simulator.partAt(end).id, verb }, hop, hop);
}

/** The machine that a part is on is switched off: what arrives there meets nobody, not even a kernel that would refuse it. */
export function isWithoutPower(simulator: SimulatorCore, part: number): boolean {
  const { active } = simulator.faults;
  if (active.length === 0) return false;
  const { machine } = simulator.partAt(part);
  return active.some(({ fault }) => fault.kind === 'power-off' && fault.machine === machine);
}

export function impairmentBetween(
  simulator: SimulatorCore,
  from: number,
  to: number,
  wire: Wire,
): LinkImpairment | undefined {
  const { links } = simulator.faults;
  return links.size === 0
    ? undefined
    : impairmentOn(links, simulator.partAt(from), simulator.partAt(to), wire);
}

/** Whether a message would not arrive now: its way is cut, there is no connection for it, or nobody is at the end. */
export function isUndeliverable(simulator: SimulatorCore, item: DeliverItem): boolean {
  const { from, to, wire, what, mayBeLost } = item;
  if (impairmentBetween(simulator, from, to, wire)?.cut || isWithoutPower(simulator, to)) return true;
  if (isCutAtBalancer(simulator, item)) return true;
  const { unconnected } = simulator.faults;
  if (unconnected.size === 0 || mayBeLost || what === 'reset') return false;
  return unconnected.has(directedLinkKey(simulator.partAt(from).id, simulator.partAt(to).id));
}

/** A message arrives: at its part, at a cut, at a part that is paused, or where nobody listens any more. */
export function deliver(simulator: SimulatorCore, item: DeliverItem): void {
  if (item.what === 'stray') return;
  if (simulator.faults.messages.size > 0 && meetMessageFault(simulator, item)) return;
  if (isUndeliverable(simulator, item)) return holdOrLose(simulator, item);
  const trouble = impairmentBetween(simulator, item.from, item.to, item.wire);
  if (
    trouble &&
    trouble.lossShare > 0 &&
    item.mayBeLost &&
    simulator.networkChance(item.from) < trouble.lossShare
  ) {
    return lose(simulator, item);
  }
  if (isBalanced(simulator, item) && simulator.holdIfPaused(simulator.balancer, item)) return;
  if (simulator.holdIfPaused(item.to, item)) return;
  if (simulator.runningOf(item.to).status === 'stopped') return refuse(simulator, item);
  simulator.handToPart(item);
}

function lose(simulator: SimulatorCore, item: DeliverItem): void {
  const [from, to] = [simulator.partAt(item.from), simulator.partAt(item.to)];
  simulator.faults = countLost(simulator.faults, from, to, item.wire);
  simulator.note(to.id, 'fault.lost', { from: from.id, to: to.id, verb: item.verb }, item.hop, item.hop);
}

/** TCP connections send again until the link heals. */
function holdOrLose(simulator: SimulatorCore, item: DeliverItem): void {
  if (item.mayBeLost) return lose(simulator, item);
  const [sender, receiver] = [simulator.partAt(item.from), simulator.partAt(item.to)];
  const [from, to] = [sender.id, receiver.id];
  const key = directedLinkKey(from, to);
  const held = new Map(simulator.faults.held);
  held.set(key, [...(held.get(key) ?? []), item]);
  simulator.faults = { ...countLost(simulator.faults, sender, receiver, item.wire), held };
  const code = isWithoutPower(simulator, item.to) ? 'fault.unheard' : 'fault.held';
  simulator.note(to, code, { from, to, verb: item.verb }, item.hop, item.hop);
}

/** A person singled this message out. Returns true when it is not delivered now. */
function meetMessageFault(simulator: SimulatorCore, item: DeliverItem): boolean {
  const fault = simulator.faults.messages.get(item.hop);
  if (!fault) return false;
  const messages = new Map(simulator.faults.messages);
  messages.delete(item.hop);
  simulator.faults = { ...simulator.faults, messages };
  const params = { from: simulator.partAt(item.from).id, to: simulator.partAt(item.to).id, verb: item.verb };
  if (fault.kind === 'duplicate-message') {
    simulator.note(params.to, 'fault.duplicated', params, item.hop, item.hop);
    // TCP drops the second copy of a segment; only what is on no connection really arrives twice.
    if (item.mayBeLost)
      simulator.push({ ...item, dueUs: simulator.nowUs + 1, sequence: simulator.nextSequence() });
    return false;
  }
  if (fault.kind === 'delay-message' || !item.mayBeLost) {
    const againInUs = item.verb.startsWith('SYN') ? RETRANSMIT_SYN_IN_US : RETRANSMIT_IN_US;
    const delayInUs = fault.kind === 'delay-message' ? fault.delayInUs : againInUs;
    const code = fault.kind === 'delay-message' ? 'fault.delayed' : 'fault.retransmitted';
    simulator.note(params.to, code, { ...params, delayInUs }, item.hop, item.hop);
    simulator.push({ ...item, dueUs: simulator.nowUs + delayInUs, sequence: simulator.nextSequence() });
    return true;
  }
  simulator.note(params.to, 'fault.lost', params, item.hop, item.hop);
  return true;
}

/** Nobody listens at the address: TCP answers a request with a reset, everything else just ends. */
function refuse(simulator: SimulatorCore, item: DeliverItem): void {
  if (item.what !== 'message' || item.role !== 'request') return;
  const answer: DeliverItem = {
    ...item,
    dueUs: arrivesAtUs(simulator, item.to, item.from, item.wire),
    sequence: simulator.nextSequence(),
    from: item.to,
    to: item.from,
    verb: 'RST',
    role: 'answer',
    hop: simulator.trace.nextId(),
    what: 'refused',
  };
  putOnWire(simulator, answer, item.hop, 'connection refused');
}

/** Whether one of the two parts of the way is cut, for a message that goes through the balancer. */
function isCutAtBalancer(simulator: SimulatorCore, item: DeliverItem): boolean {
  const { balancer } = simulator;
  if (simulator.faults.links.size === 0 || !isBalanced(simulator, item)) return false;
  return (
    impairmentBetween(simulator, item.from, balancer, item.wire)?.cut === true ||
    impairmentBetween(simulator, balancer, item.to, item.wire)?.cut === true
  );
}

/** Something reached the balancer itself. True when that was all: a request is for one of its servers, and a way that it gave up takes the connections on it along. */
export function handleAtBalancer(simulator: SimulatorCore, item: DeliverItem): boolean {
  if (item.what === 'reset' && item.body === SILENT_RESET) {
    for (const [client, server] of balancedConnectionsOf(simulator, item.from)) {
      resetLocally(simulator, client, server, item.wire, item.hop);
      resetLocally(simulator, server, client, item.wire, item.hop);
    }
    return false;
  }
  if (item.what !== 'message' || item.role !== 'request') return false;
  const to = serverFor(simulator, item.from);
  if (to === simulator.balancer) refuse(simulator, item);
  else simulator.push({ ...item, to, dueUs: simulator.nowUs + 1, sequence: simulator.nextSequence() });
  return true;
}

/** Tells `to` that its connections with `from` are gone: the last thing that comes on them. */
export function sendReset(
  simulator: SimulatorCore,
  from: number,
  to: number,
  wire: Wire,
  cause: EventId,
): void {
  if (lacksBalancedConnection(simulator, from, to, wire))
    return resetLocally(simulator, from, to, wire, cause);
  const dueUs = arrivesAtUs(simulator, from, to, wire);
  const item = resetItem(simulator, from, to, wire, simulator.trace.nextId(), dueUs);
  putOnWire(simulator, item, cause, 'connection closed');
}

/** Body of a reset that no process sent. */
export const SILENT_RESET = 'silent';

function resetItem(
  simulator: SimulatorCore,
  from: number,
  to: number,
  wire: Wire,
  hop: EventId,
  dueUs: number,
): DeliverItem {
  return {
    kind: 'deliver',
    dueUs,
    sequence: simulator.nextSequence(),
    from,
    to,
    wire,
    verb: 'RST',
    body: null,
    role: 'event',
    exchange: 0,
    hop,
    background: false,
    mayBeLost: false,
    what: 'reset',
  };
}

/** `near` gives its connections with `far` up by itself: nothing goes over the wire. */
export function resetLocally(
  simulator: SimulatorCore,
  far: number,
  near: number,
  wire: Wire,
  cause: EventId,
): void {
  const item = { ...resetItem(simulator, far, near, wire, cause, simulator.nowUs), body: SILENT_RESET };
  if (simulator.holdIfPaused(near, item) || simulator.runningOf(near).status === 'stopped') return;
  simulator.handToPart(item);
}
