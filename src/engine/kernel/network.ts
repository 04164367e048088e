import type { EventId, Wire } from '../../protocol/ids.ts';
import { connectionsOf, endsFor, isApart, isBalanced, serverFor } from './balanced.ts';
import { countLost, type LinkTrouble, troubleOn, wayKey } from './fault-state.ts';
import type { Core } from './core.ts';
import type { Label } from './part.ts';
import type { DeliverItem, DepartItem, QueueItem } from './queue-item.ts';

/** Linux' smallest retransmission time-out: a segment lost on a TCP connection is sent again after this long. */
export const RETRANSMIT_IN_US = 200_000;
/** The same while there is no connection yet whose speed is known. */
const RETRANSMIT_SYN_IN_US = 1_000_000;

/** Puts a message on its wire: draws its latency, keeps the order of its connection, traces the hop. */
export function depart(kernel: Core, message: DepartItem): EventId {
  const { from, address, wire, verb, role, body, background, mayBeLost } = message;
  const to = address === kernel.balancer ? serverFor(kernel, from) : address;
  const id = kernel.trace.nextId();
  const item: DeliverItem = {
    kind: 'deliver',
    dueUs: arrivesAtUs(kernel, from, to, wire, mayBeLost),
    sequence: kernel.nextSequence(),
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
  putOnWire(kernel, item, message.cause, message.label, message.subject);
  return id;
}

function putOnWire(kernel: Core, item: DeliverItem, cause: EventId, label: Label, subject = ''): void {
  const sent = { atUs: kernel.nowUs, cause, label, subject };
  kernel.trace.addHop(item, kernel.partAt(item.from).id, kernel.partAt(item.to).id, sent);
  kernel.pushAt(item.dueUs, item.sequence, item);
}

/** When something sent now comes in: after its latency and what the link's faults add, and never before what is ahead of it on its connection. */
function arrivesAtUs(kernel: Core, from: number, to: number, wire: Wire, mayBeLost = false): number {
  const trouble = troubleBetween(kernel, from, to, wire);
  let latency =
    kernel.config.latency(kernel.partAt(from), kernel.partAt(to), wire, kernel.networkChance(from)) +
    (trouble?.delayInUs ?? 0);
  if (trouble && trouble.lossShare > 0 && !mayBeLost && kernel.networkChance(from) < trouble.lossShare)
    latency += RETRANSMIT_IN_US;
  return kernel.inOrder(from, to, wire, kernel.nowUs + Math.max(1, Math.round(latency)));
}

/** A process ends: what is on its way to it will find nobody who knows the connection, even if it is started again at once. */
export function strand(kernel: Core, part: number): void {
  const stray = <T extends QueueItem>(item: T): T =>
    item.kind === 'deliver' && item.to === part ? { ...item, what: 'stray' } : item;
  kernel.changeQueue(stray);
  const held = new Map([...kernel.faults.held].map(([key, items]) => [key, items.map(stray)] as const));
  kernel.faults = { ...kernel.faults, held };
}

/** What waits at a cut, or before a process that is paused, was never taken by anyone: its sender may think better of it. */
export function withdraw(kernel: Core, from: number, to: number, mine: (body: unknown) => boolean): void {
  const ends = endsFor(kernel, from, to);
  const meant = (item: QueueItem): item is DeliverItem =>
    item.kind === 'deliver' && item.from === from && ends.includes(item.to) && mine(item.body);
  const gone: DeliverItem[] = [];
  const without = <T extends QueueItem>(items: readonly T[]): readonly T[] => {
    const kept = items.filter((item) => !meant(item));
    if (kept.length === items.length) return items;
    for (const item of items) if (meant(item)) gone.push(item);
    return kept;
  };
  const held = new Map([...kernel.faults.held].map(([key, items]) => [key, without(items)] as const));
  for (const end of ends) {
    const running = kernel.runningOf(end);
    kernel.running[end] = { ...running, held: without(running.held) };
  }
  if (gone.length === 0) return;
  kernel.faults = { ...kernel.faults, held };
  const a = kernel.partAt(from).id;
  for (const { hop, verb, to: end } of gone)
    kernel.note(a, 'fault.withdrawn', { from: a, to: kernel.partAt(end).id, verb }, hop, hop);
}

/** The machine that a part is on is switched off: what arrives there meets nobody, not even a kernel that would refuse it. */
export function isWithoutPower(kernel: Core, part: number): boolean {
  const { active } = kernel.faults;
  if (active.length === 0) return false;
  const { machine } = kernel.partAt(part);
  return active.some(({ fault }) => fault.kind === 'power-off' && fault.machine === machine);
}

export function troubleBetween(kernel: Core, from: number, to: number, wire: Wire): LinkTrouble | undefined {
  const { links } = kernel.faults;
  return links.size === 0 ? undefined : troubleOn(links, kernel.partAt(from), kernel.partAt(to), wire);
}

/** Whether a message would not arrive now: its way is cut, there is no connection for it, or nobody is at the end. */
export function isBarred(kernel: Core, item: DeliverItem): boolean {
  const { from, to, wire, what, mayBeLost } = item;
  if (troubleBetween(kernel, from, to, wire)?.cut || isWithoutPower(kernel, to)) return true;
  if (isCutAtBalancer(kernel, item)) return true;
  const { unconnected } = kernel.faults;
  if (unconnected.size === 0 || mayBeLost || what === 'reset') return false;
  return unconnected.has(wayKey(kernel.partAt(from).id, kernel.partAt(to).id));
}

/** A message arrives: at its part, at a cut, at a part that is paused, or where nobody listens any more. */
export function deliver(kernel: Core, item: DeliverItem): void {
  if (item.what === 'stray') return;
  if (kernel.faults.messages.size > 0 && meetMessageFault(kernel, item)) return;
  if (isBarred(kernel, item)) return holdOrLose(kernel, item);
  const trouble = troubleBetween(kernel, item.from, item.to, item.wire);
  if (
    trouble &&
    trouble.lossShare > 0 &&
    item.mayBeLost &&
    kernel.networkChance(item.from) < trouble.lossShare
  ) {
    return lose(kernel, item);
  }
  if (isBalanced(kernel, item) && kernel.holdIfPaused(kernel.balancer, item)) return;
  if (kernel.holdIfPaused(item.to, item)) return;
  if (kernel.runningOf(item.to).status === 'stopped') return refuse(kernel, item);
  kernel.handToPart(item);
}

function lose(kernel: Core, item: DeliverItem): void {
  const [from, to] = [kernel.partAt(item.from), kernel.partAt(item.to)];
  kernel.faults = countLost(kernel.faults, from, to, item.wire);
  kernel.note(to.id, 'fault.lost', { from: from.id, to: to.id, verb: item.verb }, item.hop, item.hop);
}

/** TCP connections send again until the link heals. */
function holdOrLose(kernel: Core, item: DeliverItem): void {
  if (item.mayBeLost) return lose(kernel, item);
  const [sender, receiver] = [kernel.partAt(item.from), kernel.partAt(item.to)];
  const [from, to] = [sender.id, receiver.id];
  const key = wayKey(from, to);
  const held = new Map(kernel.faults.held);
  held.set(key, [...(held.get(key) ?? []), item]);
  kernel.faults = { ...countLost(kernel.faults, sender, receiver, item.wire), held };
  const code = isWithoutPower(kernel, item.to) ? 'fault.unheard' : 'fault.held';
  kernel.note(to, code, { from, to, verb: item.verb }, item.hop, item.hop);
}

/** A person singled this message out. Returns true when it is not delivered now. */
function meetMessageFault(kernel: Core, item: DeliverItem): boolean {
  const fault = kernel.faults.messages.get(item.hop);
  if (!fault) return false;
  const messages = new Map(kernel.faults.messages);
  messages.delete(item.hop);
  kernel.faults = { ...kernel.faults, messages };
  const params = { from: kernel.partAt(item.from).id, to: kernel.partAt(item.to).id, verb: item.verb };
  if (fault.kind === 'duplicate-message') {
    kernel.note(params.to, 'fault.duplicated', params, item.hop, item.hop);
    // TCP drops the second copy of a segment; only what is on no connection really arrives twice.
    if (item.mayBeLost) kernel.push({ ...item, dueUs: kernel.nowUs + 1, sequence: kernel.nextSequence() });
    return false;
  }
  if (fault.kind === 'delay-message' || !item.mayBeLost) {
    const againInUs = item.verb.startsWith('SYN') ? RETRANSMIT_SYN_IN_US : RETRANSMIT_IN_US;
    const delayInUs = fault.kind === 'delay-message' ? fault.delayInUs : againInUs;
    const code = fault.kind === 'delay-message' ? 'fault.delayed' : 'fault.retransmitted';
    kernel.note(params.to, code, { ...params, delayInUs }, item.hop, item.hop);
    kernel.push({ ...item, dueUs: kernel.nowUs + delayInUs, sequence: kernel.nextSequence() });
    return true;
  }
  kernel.note(params.to, 'fault.lost', params, item.hop, item.hop);
  return true;
}

/** Nobody listens at the address: TCP answers a request with a reset, everything else just ends. */
function refuse(kernel: Core, item: DeliverItem): void {
  if (item.what !== 'message' || item.role !== 'request') return;
  const answer: DeliverItem = {
    ...item,
    dueUs: arrivesAtUs(kernel, item.to, item.from, item.wire),
    sequence: kernel.nextSequence(),
    from: item.to,
    to: item.from,
    verb: 'RST',
    role: 'answer',
    hop: kernel.trace.nextId(),
    what: 'refused',
  };
  putOnWire(kernel, answer, item.hop, 'connection refused');
}

/** Whether one of the two parts of the way is cut, for a message that goes through the balancer. */
function isCutAtBalancer(kernel: Core, item: DeliverItem): boolean {
  const { balancer } = kernel;
  if (kernel.faults.links.size === 0 || !isBalanced(kernel, item)) return false;
  return (
    troubleBetween(kernel, item.from, balancer, item.wire)?.cut === true ||
    troubleBetween(kernel, balancer, item.to, item.wire)?.cut === true
  );
}

/** Something reached the balancer itself. True when that was all: a request is for one of its servers, and a way that it gave up takes the connections on it along. */
export function meetBalancer(kernel: Core, item: DeliverItem): boolean {
  if (item.what === 'reset' && item.body === SILENT) {
    for (const [client, server] of connectionsOf(kernel, item.from)) {
      noticeReset(kernel, client, server, item.wire, item.hop);
      noticeReset(kernel, server, client, item.wire, item.hop);
    }
    return false;
  }
  if (item.what !== 'message' || item.role !== 'request') return false;
  const to = serverFor(kernel, item.from);
  if (to === kernel.balancer) refuse(kernel, item);
  else kernel.push({ ...item, to, dueUs: kernel.nowUs + 1, sequence: kernel.nextSequence() });
  return true;
}

/** Tells `to` that its connections with `from` are gone: the last thing that comes on them. */
export function sendReset(kernel: Core, from: number, to: number, wire: Wire, cause: EventId): void {
  if (isApart(kernel, from, to, wire)) return noticeReset(kernel, from, to, wire, cause);
  const dueUs = arrivesAtUs(kernel, from, to, wire);
  const item = resetItem(kernel, from, to, wire, kernel.trace.nextId(), dueUs);
  putOnWire(kernel, item, cause, 'connection closed');
}

/** Body of a reset that no process sent. */
export const SILENT = 'silent';

function resetItem(
  kernel: Core,
  from: number,
  to: number,
  wire: Wire,
  hop: EventId,
  dueUs: number,
): DeliverItem {
  return {
    kind: 'deliver',
    dueUs,
    sequence: kernel.nextSequence(),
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
export function noticeReset(kernel: Core, far: number, near: number, wire: Wire, cause: EventId): void {
  const item = { ...resetItem(kernel, far, near, wire, cause, kernel.nowUs), body: SILENT };
  if (kernel.holdIfPaused(near, item) || kernel.runningOf(near).status === 'stopped') return;
  kernel.handToPart(item);
}
