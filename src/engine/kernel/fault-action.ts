import { fail } from '../../base/assert.ts';
import type { Action } from '../../protocol/action.ts';
import { clickText } from '../../protocol/dashboard.ts';
import { type ActiveFault, ANYONE, endsOfFault, type Fault } from '../../protocol/fault.ts';
import type { EventId, PartId, Wire } from '../../protocol/ids.ts';
import { connectionsOf, leaveServer } from './balanced.ts';
import { liesOn, wayKey, withActive } from './fault-state.ts';
import type { Core } from './core.ts';
import { hasFullDisk, setClock, troubleMachine } from './machine-faults.ts';
import { cutPower, resetOldConnections } from './machine-power.ts';
import { addMachine, removeMachine } from './machines.ts';
import { isBarred, isWithoutPower, noticeReset, sendReset, strand, troubleBetween } from './network.ts';
import { KEPT_TROUBLE, type KeptTrouble } from './part.ts';
import type { GiveUpItem } from './queue-item.ts';

/** client-go's HTTP/2 health check gives a silent connection up after 30 s without a frame and 15 s without an answer to its ping. */
export const GIVE_UP_IN_US = 45_000_000;

/** The grace that Kubernetes gives a process between SIGTERM and SIGKILL. */
const GRACE_IN_US = 30_000_000;
/** What a container takes from being made to its process running. */
const START_IN_US = 500_000;

/** Exit codes of a process that did as it was asked, and of one that SIGKILL ended. */
const WELL = 0;
export const KILLED = 137;

/** Carries out what a person did. Faults are the kernel's own business; all else goes to the part it is for. */
export function carryOut(kernel: Core, action: Action): void {
  switch (action.kind) {
    case 'kubectl':
    case 'interrupt':
    case 'http':
    case 'http-cancel':
      return handOver(kernel, action, 'kubectl');
    case 'traffic':
      return handOver(kernel, action, 'clients');
    case 'dashboard':
      return handOver(kernel, action, 'browser');
    case 'fault':
      begin(kernel, action.fault);
      return;
    case 'heal':
      heal(kernel, action.fault);
      return;
    case 'heal-all':
      for (const { id } of kernel.faults.active) heal(kernel, id);
      return;
    case 'add-machine':
      return addMachine(kernel, action.machine);
    case 'remove-machine':
      return removeMachine(kernel, action.machine);
    case 'faults':
      return severalAtOnce(kernel, action);
  }
}

/** The act that a fault belongs to: of several at once, the first note is the cause of the others and says how many there are. */
interface Origin {
  readonly cause: EventId;
  readonly count: number;
}
const ALONE: Origin = { cause: 0, count: 1 };

function severalAtOnce(
  kernel: Core,
  { begin: faults, heal: ids }: Extract<Action, { readonly kind: 'faults' }>,
): void {
  const ended = kernel.faults.active.filter(({ id }) => ids.includes(id));
  const count = ended.length + faults.length;
  let first: EventId = 0;
  for (const { id } of ended) {
    const note = heal(kernel, id, { cause: first, count });
    first ||= note;
  }
  for (const fault of faults) {
    const note = begin(kernel, fault, { cause: first, count });
    first ||= note;
  }
}

function noteFault(
  kernel: Core,
  fault: Fault,
  { cause, count }: Origin,
  more: Readonly<Record<string, number>> = {},
): EventId {
  const several: Readonly<Record<string, number>> = cause === 0 && count > 1 ? { count } : {};
  const params = { ...namesOf(fault), ...more, ...several };
  return kernel.note('part' in fault ? fault.part : '', 'root.fault', params, cause);
}

type ClientAction = Extract<
  Action,
  { kind: 'kubectl' | 'interrupt' | 'http' | 'http-cancel' | 'traffic' | 'dashboard' }
>;

/** What was asked, in a line. kubectl says in its headers which of its commands asks, and marks all requests of one `run`. */
function wordsOf(action: ClientAction): Readonly<Record<string, string>> {
  if (action.kind === 'kubectl') return { line: action.line };
  if (action.kind === 'dashboard') return { line: clickText(action.click) };
  if (action.kind === 'traffic') {
    const { perSecond, url, keptConnections, headers } = action.traffic;
    return {
      line: `${perSecond}/s ${url}`,
      ...(keptConnections > 0 ? { connections: String(keptConnections) } : {}),
      ...(headers.length > 0
        ? { headers: headers.map(([name, value]) => `${name}: ${value}`).join(', ') }
        : {}),
    };
  }
  if (action.kind !== 'http') return { line: '^C' };
  const { id, method, uri, headers } = action.request;
  const header = (wanted: string) => headers.find(([name]) => name === wanted)?.[1];
  return {
    line: header('kubectl-command') ?? `${method} ${uri}`,
    run: header('kubectl-session') ?? String(id),
  };
}

/** A line typed, Ctrl-C, or a request from outside: for the part that stands for this person, as soon as it takes anything. */
function handOver(kernel: Core, action: ClientAction, to: PartId): void {
  const part = kernel.indexOf(to);
  const { nowUs } = kernel;
  if (kernel.holdIfPaused(part, { kind: 'action', dueUs: nowUs, sequence: kernel.nextSequence(), action }))
    return;
  const cause = kernel.note(to, 'root.action', wordsOf(action), 0);
  if (kernel.runningOf(part).status === 'running')
    kernel.dispatch(part, { kind: 'action', action }, cause, false);
}

function namesOf(fault: Fault): Readonly<Record<string, string | number>> {
  if ('part' in fault) return { fault: fault.kind, part: fault.part };
  if (fault.kind === 'clock-skew')
    return { fault: fault.kind, part: fault.machine, offset: fault.offsetInSeconds };
  if ('machine' in fault) return { fault: fault.kind, part: fault.machine };
  if ('hop' in fault) return { fault: fault.kind, hop: fault.hop };
  const { a = '', b = '', isOneWay = false } = endsOfFault(fault) ?? {};
  return { fault: fault.kind, a, b, isOneWay: isOneWay ? 1 : 0 };
}

function checkEnds(kernel: Core, ends: readonly PartId[]): void {
  const named = ends.filter((end) => end !== ANYONE);
  if (named.length === 0) fail('a fault on a link names one of its ends');
  for (const end of named) kernel.indexOf(end);
}

/** Answers the note that says so. */
function begin(kernel: Core, fault: Fault, origin = ALONE): EventId {
  if ('machine' in fault && (fault.machine === '' || kernel.partsOn(fault.machine).length === 0))
    fail(`a machine with the name ${fault.machine} is in the roster`);
  const ends = endsOfFault(fault);
  if (ends !== null) checkEnds(kernel, [ends.a, ends.b]);
  const cause = noteFault(kernel, fault, origin);
  if ('hop' in fault) {
    kernel.faults = { ...kernel.faults, messages: new Map(kernel.faults.messages).set(fault.hop, fault) };
    return cause;
  }
  if (fault.kind === 'restart') {
    restart(kernel, kernel.indexOf(fault.part), cause);
    return cause;
  }
  const id = kernel.faults.nextId;
  const active = [...kernel.faults.active, { id, fault, sinceUs: kernel.nowUs, lost: 0 }].filter(
    (known) => !endsPause(kernel, fault, known.fault),
  );
  kernel.faults = { ...withActive(kernel.faults, active, kernel.kindOf), nextId: id + 1 };
  if (fault.kind === 'crash') end(kernel, kernel.indexOf(fault.part), cause, KILLED);
  else if (fault.kind === 'stop') askToEnd(kernel, kernel.indexOf(fault.part), cause);
  else if ('part' in fault) setProcess(kernel, fault.part);
  else troubleMachine(kernel, fault, cause);
  const silent = fault.kind === 'power-off' ? cutPower(kernel, fault.machine, cause) : pairsOf(kernel, fault);
  for (const [a, b] of silent) {
    kernel.push({
      kind: 'give-up',
      dueUs: kernel.nowUs + GIVE_UP_IN_US,
      sequence: kernel.nextSequence(),
      a: kernel.indexOf(a),
      b: kernel.indexOf(b),
      fault: id,
      cause,
    });
  }
  return cause;
}

/** What is paused is a process: when it ends, its pause is over too. */
function endsPause(kernel: Core, fault: Fault, other: Fault): boolean {
  if (other.kind !== 'pause') return false;
  if (fault.kind === 'power-off') return kernel.partsOn(fault.machine).includes(other.part);
  return isDown(fault) && other.part === fault.part;
}

/** Whose connections fall silent because of a cut: with one direction gone nothing is acknowledged in the other. */
function pairsOf(kernel: Core, fault: Fault): readonly (readonly [PartId, PartId])[] {
  if (fault.kind !== 'cut' && fault.kind !== 'isolate') return [];
  const ends = endsOfFault(fault);
  const own = 'part' in fault ? fault.part : ends?.a === ANYONE ? ends.b : (ends?.a ?? '');
  const peers = kernel.linksOf(own).flatMap((link) => {
    const peer = link.a === own ? link.b : link.a;
    const [near, far] = [kernel.partAt(kernel.indexOf(own)), kernel.partAt(kernel.indexOf(peer))];
    const wire = link.wire as Wire;
    return liesOn(fault, near, far, wire) || liesOn(fault, far, near, wire) ? [peer] : [];
  });
  return [...new Set(peers)].map((peer) => (own < peer ? [own, peer] : [peer, own]));
}

/** SIGTERM: a part that has something to put in order does so first. */
export function askToEnd(kernel: Core, part: number, cause: EventId): void {
  const { status, incarnation } = kernel.runningOf(part);
  if (status !== 'running' || !kernel.retirePart(part, cause)) return end(kernel, part, cause, WELL);
  kernel.faults = { ...kernel.faults, retiring: new Map(kernel.faults.retiring).set(part, cause) };
  const dueUs = kernel.nowUs + GRACE_IN_US;
  kernel.push({ kind: 'kill', dueUs, sequence: kernel.nextSequence(), part, incarnation, cause });
}

/** Ends in good order and begins anew. A part that is down already stays down: only healing brings it back. */
function restart(kernel: Core, part: number, cause: EventId): void {
  if (kernel.runningOf(part).status === 'stopped' || kernel.faults.restarting.has(part)) return;
  const { id } = kernel.partAt(part);
  const active = kernel.faults.active.filter(({ fault }) => fault.kind !== 'pause' || fault.part !== id);
  const restarting = new Map(kernel.faults.restarting).set(part, cause);
  kernel.faults = { ...kernel.faults, active, restarting };
  if (!kernel.faults.retiring.has(part)) askToEnd(kernel, part, cause);
}

/** A process that was to be restarted has ended: the next one is made. */
function startAgain(kernel: Core, part: number): void {
  const cause = kernel.faults.restarting.get(part);
  if (cause === undefined) return;
  const restarting = new Map(kernel.faults.restarting);
  restarting.delete(part);
  kernel.faults = { ...kernel.faults, restarting };
  if (isKept(kernel, part)) return;
  const dueUs = kernel.nowUs + START_IN_US;
  kernel.push({ kind: 'start', dueUs, sequence: kernel.nextSequence(), part, cause });
}

/** Whether only another part may begin this one's process. */
const isKept = (kernel: Core, part: number) => kernel.partAt(part).keeper !== undefined;

/** A process begins, unless one has begun already, or somebody has stopped it for good in the meantime: a keeper does not ask who ended the one before. */
export function startDue(kernel: Core, part: number, cause: EventId): void {
  const { id } = kernel.partAt(part);
  if (kernel.runningOf(part).status !== 'stopped') return;
  const endsIt = ({ fault }: ActiveFault) => isDown(fault) && fault.part === id;
  if (kernel.faults.active.some(endsIt)) {
    if (!isKept(kernel, part)) return;
    const active = kernel.faults.active.filter((known) => !endsIt(known));
    kernel.faults = { ...kernel.faults, active };
  }
  if (isWithoutPower(kernel, part)) return;
  kernel.startPart(part, cause);
  if (kernel.faults.active.length > 0) setProcess(kernel, id);
}

function isDown(fault: Fault): fault is Extract<Fault, { kind: 'stop' | 'crash' }> {
  return fault.kind === 'stop' || fault.kind === 'crash';
}

/** Ends whoever has done its last things. */
export function endRetired(kernel: Core): void {
  for (const [part, cause] of kernel.faults.retiring) {
    const { hasRetired } = kernel.partAt(part);
    if (hasRetired?.(kernel.states[part]) ?? true) end(kernel, part, cause, WELL);
  }
}

/** A process is no more: its machine closes its connections. */
export function hangUp(kernel: Core, part: number, cause: EventId): void {
  const { id } = kernel.partAt(part);
  const through = connectionsOf(kernel, part);
  for (const [client, server] of through) {
    if (client !== part) sendReset(kernel, part, client, 'http', cause);
    if (server !== part) sendReset(kernel, client, server, 'http', cause);
  }
  const told = new Set(through.flat());
  leaveServer(kernel, part);
  kernel.stopPart(part);
  strand(kernel, part);
  for (const link of kernel.linksOf(id)) {
    const peer = kernel.indexOf(link.a === id ? link.b : link.a);
    if (!told.has(peer) || link.wire !== 'http') sendReset(kernel, part, peer, link.wire as Wire, cause);
    disconnect(kernel, part, peer, link.wire as Wire);
  }
}

const isCutBetween = (kernel: Core, a: number, b: number, wire: Wire): boolean =>
  troubleBetween(kernel, a, b, wire)?.cut === true || troubleBetween(kernel, b, a, wire)?.cut === true;

/** Two parts have no connection any more. If a cut lies between them, on one direction be it, they get no other before it is healed. */
function disconnect(kernel: Core, a: number, b: number, wire: Wire): void {
  if (kernel.faults.links.size === 0 || !isCutBetween(kernel, a, b, wire)) return;
  const [one, other] = [kernel.partAt(a).id, kernel.partAt(b).id];
  const unconnected = new Set(kernel.faults.unconnected).add(wayKey(one, other)).add(wayKey(other, one));
  kernel.faults = { ...kernel.faults, unconnected };
}

/** Who could not connect and has both directions again does so. */
function connectAgain(kernel: Core): void {
  const { unconnected } = kernel.faults;
  if (unconnected.size === 0) return;
  const isStillCut = (key: string) => {
    const [a = '', b = ''] = key.split('|');
    return (
      kernel.hasPart(a) &&
      kernel.hasPart(b) &&
      kernel
        .linksOf(a)
        .some((link) => isCutBetween(kernel, kernel.indexOf(a), kernel.indexOf(b), link.wire as Wire))
    );
  };
  kernel.faults = { ...kernel.faults, unconnected: new Set([...unconnected].filter(isStillCut)) };
}

/** A process ends: whoever is connected to it gets a reset, and its keeper learns of it. */
export function end(kernel: Core, part: number, cause: EventId, exitCode: number, result?: unknown): void {
  const { id, keeper } = kernel.partAt(part);
  if (kernel.faults.retiring.has(part)) {
    const retiring = new Map(kernel.faults.retiring);
    retiring.delete(part);
    kernel.faults = { ...kernel.faults, retiring };
  }
  if (kernel.runningOf(part).status === 'stopped') return;
  hangUp(kernel, part, cause);
  if (keeper !== undefined) {
    kernel.running[part] = { ...kernel.runningOf(part), exitCode };
    kernel.push({
      kind: 'ended',
      dueUs: kernel.nowUs,
      sequence: kernel.nextSequence(),
      part: kernel.indexOf(keeper),
      process: id,
      exitCode,
      result,
      cause,
    });
  }
  startAgain(kernel, part);
}

/** Pause and slowness of a part follow from the faults that are on. */
function setProcess(kernel: Core, id: PartId): void {
  const part = kernel.indexOf(id);
  const running = kernel.runningOf(part);
  let slow = 1;
  let paused = false;
  for (const { fault } of kernel.faults.active) {
    if (!('part' in fault) || fault.part !== id) continue;
    if (fault.kind === 'slow') slow *= fault.factor;
    if (fault.kind === 'pause') paused = true;
  }
  kernel.touched.add(part);
  if (running.status === 'stopped') kernel.running[part] = { ...running, slow };
  else if (paused) kernel.running[part] = { ...running, slow, status: 'paused' };
  else {
    kernel.running[part] = { ...running, slow, status: 'running', held: [] };
    for (const item of running.held) {
      if (item.kind === 'timer')
        kernel.setTimer({ ...item, dueUs: kernel.nowUs, sequence: kernel.nextSequence() });
      else kernel.push({ ...item, dueUs: kernel.nowUs, sequence: kernel.nextSequence() });
    }
  }
  if (running.status !== 'stopped' && (slow !== running.slow || paused !== (running.status === 'paused')))
    tellKeeper(kernel, part, { process: id, isPaused: paused, slow });
}

/** Whoever keeps a process finds out by looking that it stands still or is slow. */
function tellKeeper(kernel: Core, part: number, data: KeptTrouble): void {
  const { keeper } = kernel.partAt(part);
  if (keeper === undefined) return;
  kernel.setTimer({
    kind: 'timer',
    dueUs: kernel.nowUs,
    sequence: kernel.nextSequence(),
    part: kernel.indexOf(keeper),
    name: `${KEPT_TROUBLE}${data.process}`,
    data,
    cause: 0,
    background: false,
    periodic: false,
  });
}

/** Answers the note that says so; 0 if there is no such fault. */
function heal(kernel: Core, id: number, origin = ALONE): EventId {
  const healed = kernel.faults.active.find((a) => a.id === id);
  if (!healed) return 0;
  const { fault } = healed;
  const cause = noteFault(kernel, fault, origin, { healed: 1 });
  const active = kernel.faults.active.filter((a) => a.id !== id);
  kernel.faults = withActive(kernel.faults, active, kernel.kindOf);
  connectAgain(kernel);
  if (fault.kind === 'power-off') {
    const parts = kernel.partsOn(fault.machine).map((part) => kernel.indexOf(part));
    const other = active.find((a) => a.fault.kind === 'power-off' && a.fault.machine === fault.machine);
    if (other !== undefined) {
      // Switched off more than once: who waits for an answer from there waits on, and gives up as if nothing had been healed.
      kernel.changeQueue((item) =>
        item.kind === 'give-up' && item.fault === id ? { ...item, fault: other.id } : item,
      );
      return cause;
    }
    resetOldConnections(kernel, fault.machine, id, cause);
    for (const part of parts) if (!isKept(kernel, part)) startDue(kernel, part, cause);
  } else if (isDown(fault)) {
    const part = kernel.indexOf(fault.part);
    // Healed while it was still putting things in order: the new process follows the old one all the same.
    if (!active.some((a) => isDown(a.fault) && a.fault.part === fault.part)) end(kernel, part, cause, WELL);
    if (!isKept(kernel, part)) startDue(kernel, part, cause);
  } else if ('part' in fault) setProcess(kernel, fault.part);
  else mendMachine(kernel, fault, cause);
  releaseHeld(kernel);
  return cause;
}

/** A clock is set right. With room on the disk the service manager brings back what had ended for want of it. */
function mendMachine(kernel: Core, fault: Fault, cause: EventId): void {
  if (fault.kind === 'clock-skew') setClock(kernel, fault.machine, -fault.offsetInSeconds);
  if (fault.kind !== 'disk-full' || hasFullDisk(kernel.faults, fault.machine)) return;
  for (const part of kernel.partsOn(fault.machine).map((id) => kernel.indexOf(id)))
    if (!isKept(kernel, part)) startDue(kernel, part, cause);
}

/** TCP's next retransmission gets through: what waited at links that are whole again arrives, in order. */
function releaseHeld(kernel: Core): void {
  const held = new Map(kernel.faults.held);
  for (const [key, items] of kernel.faults.held) {
    if (items.some((item) => isBarred(kernel, item))) continue;
    held.delete(key);
    for (const item of items)
      kernel.push({ ...item, dueUs: kernel.nowUs + 1, sequence: kernel.nextSequence() });
  }
  kernel.faults = { ...kernel.faults, held };
}

/** The link has been silent too long: both ends close the connection and forget what was on it. */
export function giveUp(kernel: Core, item: GiveUpItem): void {
  if (!kernel.faults.active.some((a) => a.id === item.fault)) return;
  const a = kernel.partAt(item.a).id;
  const b = kernel.partAt(item.b).id;
  const held = new Map(kernel.faults.held);
  held.delete(wayKey(a, b));
  held.delete(wayKey(b, a));
  kernel.faults = { ...kernel.faults, held };
  const cause = kernel.note('', 'fault.gave-up', { a, b }, item.cause);
  for (const link of kernel.linksOf(a)) {
    if ((link.a !== a || link.b !== b) && (link.a !== b || link.b !== a)) continue;
    for (const [near, far] of [
      [item.a, item.b],
      [item.b, item.a],
    ] as const) {
      noticeReset(kernel, far, near, link.wire as Wire, cause);
    }
    disconnect(kernel, item.a, item.b, link.wire as Wire);
  }
}
