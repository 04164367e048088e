/**
 * The discrete-event simulator: one clock and one queue. It pops the earliest entry (ties in insertion
 * order), passes it to its part, `(state, delivery) → state + effects`, and applies the effects, each traced
 * with its cause; a Checkpoint holds everything that determines the future, and is cheap because states are
 * immutable.
 */
import type { RecordedReason } from '../../protocol/reason.ts';
import { Timers } from './timers.ts';
import { LinkArrivals } from './link-arrivals.ts';
import { fail, must } from '../../base/assert.ts';
import { type Hash64, Hasher, hashData, hashToHex } from '../../base/hashing/hash.ts';
import { DueQueue } from '../../base/collections/heap.ts';
import { type RandomStream, STREAM_WORDS, streamSeed, WordStream } from '../../base/hashing/random-stream.ts';
import type { Action } from '../../protocol/action.ts';
import type { EventId, PartId, PartKind, Wire } from '../../protocol/ids.ts';
import type { LinkEntry } from '../../protocol/update.ts';
import type { SimulatorCore, SimulatorConfig, ProcessState } from './simulator-core.ts';
import { type FaultState, NO_FAULTS, withActiveFaults, withoutPart } from './fault-state.ts';
import {
  requestTermination,
  applyAction,
  endProcess,
  endRetiredProcesses,
  timeOutConnection,
  closeProcessConnections,
  EXIT_CODE_KILLED,
  handleStart,
  reboot,
} from './fault-action.ts';
import { apparentSenderOf } from './balanced-connections.ts';
import { busyUntilUs, isolated, isolatedStreamOf } from './isolation.ts';
import { deliver, transmitMessage, handleAtBalancer, SILENT_RESET } from './network.ts';
import type { Delivery, DynamicComponent, Part } from './part.ts';
import { PartContext } from './part-context.ts';
import type { DeliverItem, EndedItem, QueueItem, TimerItem } from './queue-item.ts';
import { type Members, type PartOrigin, Roster } from './roster.ts';
import { TraceLog } from './trace-log.ts';

export interface Checkpoint {
  readonly nowUs: number;
  readonly sequence: number;
  readonly members: Members;
  readonly queue: readonly QueueItem[];
  readonly states: readonly unknown[];
  readonly running: readonly ProcessState[];
  /** Sequence numbers of timers in the queue that were set anew or cancelled. */
  readonly dead: readonly number[];
  readonly words: Int32Array;
  readonly lastDue: Float64Array;
  readonly faults: FaultState;
  readonly release?: string | undefined;
  readonly traceLength: number;
  readonly traceHash: Hash64;
  readonly pendingReasons?: readonly RecordedReason[] | undefined;
}

const IN_ROSTER = 'every number of a part is in the roster';
const FRESH: ProcessState = { status: 'stopped', incarnation: 0, slow: 1, disk: undefined, held: [] };

export class Simulator implements SimulatorCore {
  readonly config: SimulatorConfig;
  readonly trace: TraceLog;
  nowUs = 0;
  faults: FaultState = NO_FAULTS;
  release: string | undefined;
  isolatedRandom: RandomStream | undefined;
  /** Indices of parts whose state may have changed since the host last looked. */
  readonly touched = new Set<number>();
  readonly states: unknown[];
  readonly running: ProcessState[];
  lanes = new LinkArrivals();
  private sequence = 0;
  private readonly queue = new DueQueue<QueueItem>(({ kind }) => kind === 'deliver' || kind === 'give-up');
  /** What is in the queue and not dead says the same. */
  private readonly timers: Timers[] = [];
  private dead = new Set<number>();
  /** Two random streams for each part, its own and its messages'; there may be room for more parts than there are. */
  private words: Int32Array;
  private readonly streams: WordStream[] = [];
  private readonly network: WordStream[] = [];
  private readonly context: PartContext;
  private readonly roster: Roster;
  readonly balancer: number;

  constructor(config: SimulatorConfig, trace = new TraceLog()) {
    this.config = config;
    this.trace = trace;
    this.roster = new Roster(config.parts, config.links);
    this.balancer = config.parts.findIndex(({ forwards }) => forwards !== undefined);
    this.words = new Int32Array(2 * config.parts.length * STREAM_WORDS);
    this.states = [];
    this.running = [];
    this.context = new PartContext(this, this.streams);
    config.parts.forEach((part, i) => this.seat(i, part.id));
  }

  /** Makes room for a part: it has no state yet and does not run. */
  private seat(number: number, id: PartId): void {
    const { seed } = this.config;
    if (2 * (number + 1) * STREAM_WORDS > this.words.length) this.widen(number + 1);
    this.words.set(streamSeed(seed, id), 2 * number * STREAM_WORDS);
    this.words.set(streamSeed(seed, `network/${id}`), (2 * number + 1) * STREAM_WORDS);
    this.states[number] = undefined;
    this.running[number] = FRESH;
    this.timers[number] ??= new Timers();
    this.aim(number);
  }

  /** A part's streams read the words where they are now. */
  private aim(number: number): void {
    this.streams[number] = new WordStream(this.words, 2 * number * STREAM_WORDS);
    this.network[number] = new WordStream(this.words, (2 * number + 1) * STREAM_WORDS);
  }

  private widen(parts: number): void {
    const wider = new Int32Array(Math.max(2 * parts * STREAM_WORDS, this.words.length * 2));
    wider.set(this.words);
    this.words = wider;
    for (let i = 0; i < this.streams.length; i += 1) this.aim(i);
  }

  indexOf(id: PartId): number {
    return this.roster.indexOf(id);
  }

  hasPart(id: PartId): boolean {
    return this.roster.has(id);
  }

  /** Everyone who is in the world now, with the number of each. */
  present(): readonly (readonly [number: number, part: Part])[] {
    return this.roster.parts.flatMap((part, i) => (this.roster.isIn(i) ? [[i, part] as const] : []));
  }

  kindOf = (id: PartId): PartKind | undefined =>
    this.roster.has(id) ? this.partAt(this.indexOf(id)).kind : undefined;

  sendsPackets = (id: PartId): boolean =>
    this.roster.has(id) && this.partAt(this.indexOf(id)).sendsPackets === true;

  linksOf(id: PartId): readonly LinkEntry[] {
    return this.roster.linksOf(id);
  }

  allLinks(): readonly LinkEntry[] {
    return this.roster.allLinks();
  }

  join(dynamicComponent: DynamicComponent, cause: EventId, background: boolean): void {
    const { id, kind } = dynamicComponent;
    const make = must(
      this.config.dynamicComponents?.[kind],
      'the world knows how to make every kind of newcomer',
    );
    const former = this.roster.formerNumber(id);
    if (former !== undefined && this.roster.isIn(former)) this.leave(former, cause, background);
    const part = make(dynamicComponent);
    // It may know of servers on machines that have not come.
    const found = (part.joinedTo ?? []).filter(({ peer }) => this.roster.formerNumber(peer) !== undefined);
    const links = [...dynamicComponent.links, ...found].map(({ peer, wire }) => ({
      a: id,
      b: peer,
      wire,
    }));
    const { title, machine, charts = [] } = part;
    const entry = { id, kind, title, machine, charts: charts.map((picture) => picture.id) };
    this.tell(id, 'part.joined', { entry, links }, cause, background);
    this.admit(part, links, cause, dynamicComponent);
  }

  admit(part: Part, links: readonly LinkEntry[], cause: EventId, origin: PartOrigin): void {
    const { id } = part;
    const isNew = this.roster.formerNumber(id) === undefined;
    const number = this.roster.join(part, links, origin);
    // Who comes again goes on with its dice: the second run of a program is not the first.
    if (isNew) this.seat(number, id);
    if ('machine' in origin && part.keeper !== undefined) return;
    this.push({ kind: 'start', dueUs: this.nowUs, sequence: this.nextSequence(), part: number, cause });
  }

  isDynamic(part: number): boolean {
    const origin = this.roster.members[part]?.origin;
    return origin !== undefined && !('machine' in origin);
  }

  leave(part: number, cause: EventId, background: boolean): void {
    if (!this.roster.isIn(part)) return;
    const { id } = this.partAt(part);
    if (this.runningOf(part).status !== 'stopped') closeProcessConnections(this, part, cause);
    this.roster.leave(part);
    const active = withoutPart(this.faults.active, id);
    if (active !== this.faults.active) this.faults = withActiveFaults(this.faults, active, this.sendsPackets);
    this.running[part] = { ...FRESH, incarnation: this.runningOf(part).incarnation };
    this.tell(id, 'part.left', undefined, cause, background);
  }

  private tell(part: PartId, code: string, data: unknown, cause: EventId, background: boolean): void {
    const id = this.trace.nextId();
    const event = {
      kind: 'note' as const,
      id,
      atUs: this.nowUs,
      cause,
      background,
      part,
      code,
      params: {},
      of: 0,
    };
    this.trace.add(data === undefined ? event : { ...event, data }, data);
  }

  /** What runs on a machine, in the order of the roster. */
  partsOn = (machine: string): readonly PartId[] =>
    this.present().flatMap(([, part]) => (part.machine === machine ? [part.id] : []));

  networkChance(from: number): number {
    return (this.isolatedRandom ?? this.network[from] ?? fail(IN_ROSTER)).next();
  }

  inOrder(from: number, to: number, wire: Wire, dueUs: number): number {
    return this.lanes.inOrder(from, to, wire, dueUs);
  }

  /** Starts every part that has no keeper at time 0, in the order of the roster. */
  boot(): void {
    const cause = this.note('', 'root.boot', {}, 0);
    this.config.parts.forEach(({ keeper }, part) => {
      if (keeper === undefined)
        this.push({ kind: 'start', dueUs: this.nowUs, sequence: this.nextSequence(), part, cause });
    });
  }

  /** Queues what a person does, for now. */
  inject(action: Action): void {
    this.release = action.release;
    this.push({ kind: 'action', dueUs: this.nowUs, sequence: this.nextSequence(), action });
  }

  /** Number for the next queue entry; entries of the same instant are carried out by it. */
  nextSequence(): number {
    this.sequence += 1;
    return this.sequence;
  }

  /** Puts an entry into the queue. Callers write the whole literal: copying one per message would cost as much as the heap itself. */
  push(item: QueueItem): void {
    this.pushAt(item.dueUs, item.sequence, item);
  }

  pushAt(dueUs: number, sequence: number, item: QueueItem): void {
    this.queue.push(this.isolatedRandom === undefined ? item : isolated(item), dueUs, sequence);
  }

  /** Everything that is still to come, in no order. */
  queued(): readonly QueueItem[] {
    return this.queue.save();
  }

  changeQueue(change: (item: QueueItem) => QueueItem): void {
    this.queue.replace(change);
  }

  setTimer(item: TimerItem): void {
    this.pushAt(item.dueUs, item.sequence, item);
    const before = this.timersOf(item.part).set(item.name, item.sequence);
    if (before !== 0) this.dead.add(before);
  }

  clearTimer(part: number, name: string): void {
    const sequence = this.timersOf(part).unset(name);
    if (sequence !== 0) this.dead.add(sequence);
  }

  clearTimers(part: number): void {
    const own = this.timersOf(part);
    for (const sequence of own.sequences()) this.dead.add(sequence);
    own.clear();
  }

  /** How much a checkpoint copies: it grows with the parts and with what is still to come. */
  get weight(): number {
    return this.states.length + this.queue.size;
  }

  /** Due time of the next entry, or infinity. */
  nextDueUs(): number {
    return this.queue.firstDueUs();
  }

  /** Carries out the next entry. False when the queue is empty. */
  step(): boolean {
    const item = this.queue.pop();
    if (!item) return false;
    // Changes no value. A whole number that V8 holds as a fraction would cost an object of its own in all that is made at this instant.
    this.nowUs = Math.floor(this.queue.nowUs);
    if (item.isIsolated) this.isolatedRandom = isolatedStreamOf(this.config.seed, item);
    switch (item.kind) {
      case 'deliver':
        deliver(this, item);
        break;
      case 'depart':
        if (this.runningOf(item.from).incarnation !== item.incarnation) break;
        if (!this.holdIfPaused(item.from, item)) transmitMessage(this, item);
        break;
      case 'timer':
        this.fire(item);
        break;
      case 'action':
        applyAction(this, item.action);
        break;
      case 'start':
        handleStart(this, item);
        break;
      case 'reboot':
        reboot(this, item);
        break;
      case 'give-up':
        timeOutConnection(this, item);
        break;
      case 'kill':
        if (this.runningOf(item.part).incarnation !== item.incarnation) break;
        if (item.isAsked) requestTermination(this, item.part, item.cause);
        else endProcess(this, item.part, item.cause, EXIT_CODE_KILLED);
        break;
      case 'exit':
        if (this.runningOf(item.part).incarnation === item.incarnation)
          endProcess(this, item.part, item.cause, item.exitCode, item.result);
        break;
      case 'ended':
        this.tellKeeper(item);
        break;
    }
    this.isolatedRandom = undefined;
    if (this.faults.retiring.size > 0) endRetiredProcesses(this);
    return true;
  }

  runningOf(part: number): ProcessState {
    return this.running[part] ?? fail(IN_ROSTER);
  }

  diskOf(part: number): unknown {
    const { status, disk } = this.runningOf(part);
    return status === 'stopped' ? disk : this.partAt(part).survive(this.states[part]);
  }

  holdIfPaused(part: number, item: QueueItem): boolean {
    const running = this.runningOf(part);
    if (running.status !== 'paused') return false;
    this.running[part] = { ...running, held: [...running.held, item] };
    return true;
  }

  startPart(part: number, cause: EventId, launch?: unknown): void {
    const running = this.runningOf(part);
    this.running[part] = { ...running, status: 'running', incarnation: running.incarnation + 1, held: [] };
    const argv = (launch as { readonly argv?: readonly string[] } | undefined)?.argv;
    if (argv !== undefined) this.running[part] = { ...this.runningOf(part), argv };
    this.context.enter(part, cause, false);
    this.states[part] = this.partAt(part).start(running.disk, this.context, launch);
    // What was left for it while it was down (Context.stir).
    for (const item of running.held)
      if (item.kind === 'timer') this.setTimer({ ...item, dueUs: this.nowUs, sequence: this.nextSequence() });
    this.touched.add(part);
  }

  /** Asks a part to end. False when it has nothing to do first. */
  retirePart(part: number, cause: EventId): boolean {
    const { retire, hasRetired } = this.partAt(part);
    if (retire === undefined) return false;
    this.context.enter(part, cause, false);
    const after = retire(this.states[part], this.context);
    this.states[part] = after;
    this.touched.add(part);
    return hasRetired?.(after) === false;
  }

  /** Ends a part's process: its memory and timers are gone, its disk stays. */
  stopPart(part: number): void {
    const running = this.runningOf(part);
    if (running.status === 'stopped') return;
    const disk = this.partAt(part).survive(this.states[part]);
    this.running[part] = {
      ...running,
      status: 'stopped',
      incarnation: running.incarnation + 1,
      disk,
      held: [],
    };
    this.states[part] = undefined;
    this.clearTimers(part);
    this.touched.add(part);
  }

  partAt(part: number): Part {
    return this.roster.parts[part] ?? fail(IN_ROSTER);
  }

  /** Hands something to a running part; returns nothing when the part is not running. */
  dispatch(part: number, delivery: Delivery, cause: EventId, background: boolean): void {
    this.context.enter(part, cause, background);
    const before = this.states[part];
    const after = this.partAt(part).handle(before, delivery, this.context);
    if (after !== before) {
      this.states[part] = after;
      this.touched.add(part);
    }
  }

  /** Hands over what waited while the part was paused. */
  handToPart(item: DeliverItem): void {
    const { what, wire, body, exchange, hop } = item;
    if (item.to === this.balancer && handleAtBalancer(this, item)) return;
    const from = apparentSenderOf(this, item);
    const delivery: Delivery =
      what === 'message'
        ? { kind: 'message', from, wire, verb: item.verb, body, exchange, hop }
        : what === 'refused'
          ? { kind: 'refused', to: from, wire, body, exchange }
          : { kind: 'reset', peer: from, wire, silent: body === SILENT_RESET };
    this.dispatch(item.to, delivery, hop, item.background);
  }

  note(
    part: PartId,
    code: string,
    params: Readonly<Record<string, string | number>>,
    cause: EventId,
    of: EventId = 0,
    data?: unknown,
  ): EventId {
    const id = this.trace.nextId();
    return this.trace.add(
      {
        kind: 'note',
        id,
        atUs: this.nowUs,
        cause,
        background: false,
        part,
        code,
        params,
        of,
        ...(data === undefined ? {} : { data }),
      },
      data,
    );
  }

  checkpoint(): Checkpoint {
    return {
      nowUs: this.nowUs,
      sequence: this.sequence,
      members: this.roster.members,
      queue: this.queue.save(),
      states: this.states.slice(),
      running: this.running.slice(),
      dead: [...this.dead],
      words: this.words.slice(0, 2 * this.states.length * STREAM_WORDS),
      lastDue: this.lanes.save(),
      faults: this.faults,
      release: this.release,
      traceLength: this.trace.length,
      traceHash: this.trace.hash(),
      pendingReasons: this.trace.pendingReasons,
    };
  }

  /** A kernel of its own that stands where this one stands. Lanes keep their numbers: a checkpoint names links by them. */
  fork(): Simulator {
    const copy = new Simulator(this.config, this.trace.fork());
    copy.lanes = this.lanes.fork();
    copy.restore(this.checkpoint());
    return copy;
  }

  restore(from: Checkpoint): void {
    this.nowUs = from.nowUs;
    this.sequence = from.sequence;
    this.queue.load(from.queue);
    this.dead = new Set(from.dead);
    for (const own of this.timers) own.clear();
    this.sitDown(from);
    for (const item of from.queue)
      if (item.kind === 'timer' && !this.dead.has(item.sequence))
        this.timersOf(item.part).set(item.name, item.sequence);
    from.states.forEach((state, i) => {
      this.states[i] = state;
      this.running[i] = from.running[i] as ProcessState;
      this.touched.add(i);
    });
    this.lanes.load(from.lastDue);
    this.faults = from.faults;
    this.release = from.release;
    this.isolatedRandom = undefined;
    this.trace.goTo(from.traceLength, from.traceHash);
    this.trace.pendingReasons = from.pendingReasons;
  }

  /** Whoever had come by then, and nobody else, has a seat. */
  private sitDown({ members, words }: Checkpoint): void {
    const count = members.length;
    this.roster.restore(members);
    this.states.length = count;
    this.running.length = count;
    if (words.length > this.words.length) this.widen(count);
    this.words.set(words);
    for (let i = this.streams.length; i < count; i += 1) this.aim(i);
    for (let i = this.timers.length; i < count; i += 1) this.timers.push(new Timers());
    for (const i of this.touched) if (i >= count) this.touched.delete(i);
  }

  /** Hash of everything that decides the future, as 16 hex digits. */
  stateHash(): string {
    const {
      traceLength: _length,
      traceHash: _hash,
      pendingReasons: _reasons,
      dead: _dead,
      release: _release,
      members,
      ...rest
    } = this.checkpoint();
    const hasher = new Hasher();
    const queue = rest.queue
      .filter((item) => !this.dead.has(item.sequence))
      .sort((a, b) => a.sequence - b.sequence);
    // Who came while the world ran, and whether they are still here.
    const dynamicComponents = members
      .slice(this.config.parts.length)
      .map(({ part, isIn }) => [part.id, isIn]);
    hashData(hasher, { ...rest, dynamicComponents, queue, lastDue: this.lanes.used() });
    return hashToHex(hasher.value());
  }

  private timersOf(part: number): Timers {
    return this.timers[part] ?? fail(IN_ROSTER);
  }

  /** A keeper that is down finds out by itself when it is back (Context.exitCodeOf). */
  private tellKeeper(item: EndedItem): void {
    const { part, process, exitCode, result } = item;
    if (this.holdIfPaused(part, item) || this.runningOf(part).status === 'stopped') return;
    this.dispatch(part, { kind: 'ended', process, exitCode, result }, item.cause, false);
  }

  private fire(item: TimerItem): void {
    if (this.dead.delete(item.sequence)) return;
    this.timersOf(item.part).unset(item.name);
    if (this.holdIfPaused(item.part, item)) return;
    const dueUs = item.waitsUntilUs === undefined ? undefined : busyUntilUs(item, this.queued());
    if (dueUs !== undefined) return this.setTimer({ ...item, dueUs, sequence: this.nextSequence() });
    this.context.enterTimer(item);
    const before = this.states[item.part];
    const after = this.partAt(item.part).handle(
      before,
      { kind: 'timer', name: item.name, data: item.data },
      this.context,
    );
    if (after !== before) {
      this.states[item.part] = after;
      this.touched.add(item.part);
    }
  }
}
