import type { RandomStream } from '../../base/random-stream.ts';
import type { Action } from '../../protocol/action.ts';
import type { Fault, FaultKind } from '../../protocol/fault.ts';
import type { EventId, PartId } from '../../protocol/ids.ts';
import type { LogStream } from '../../protocol/trace.ts';
import { endsFor, leaveServer } from './balanced.ts';
import { liesOn } from './fault-state.ts';
import type { Core } from './core.ts';
import { hasFullDisk, skewInSeconds } from './machine-faults.ts';
import { depart, withdraw } from './network.ts';
import {
  type Context,
  labelText,
  type Newcomer,
  type Outgoing,
  type PhaseRequest,
  type Silence,
  type TimerRequest,
  type WholeOutgoing,
} from './part.ts';
import type { DepartItem, TimerItem } from './queue-item.ts';

/** Faults under which nothing comes from the other end. */
const SILENCING: ReadonlySet<string> = new Set<FaultKind>(['cut', 'isolate', 'power-off']);

/** Code of the notes that carry an answer to a client outside the world; the answer is their payload. */
export const HANDED_OUT = 'outside.answer';

/** The one Context object, re-aimed at each dispatch so that a hop costs no allocation for it. */
export class PartContext implements Context {
  private readonly kernel: Core;
  private readonly streams: readonly RandomStream[];
  private part = 0;
  private causeId: EventId = 0;
  private timerName = '';
  background = false;

  constructor(kernel: Core, streams: readonly RandomStream[]) {
    this.kernel = kernel;
    this.streams = streams;
  }

  enter(part: number, cause: EventId, background: boolean): void {
    this.part = part;
    this.causeId = cause;
    this.background = background;
    this.timerName = '';
  }

  /** A periodic timer is a root of causes; its note is made only when something comes of it. */
  enterTimer(item: TimerItem): void {
    this.enter(item.part, item.periodic ? 0 : item.cause, item.background);
    if (item.periodic) this.timerName = item.name;
  }

  get nowUs(): number {
    return this.kernel.nowUs;
  }

  get self(): PartId {
    return this.kernel.partAt(this.part).id;
  }

  get random(): RandomStream {
    return this.streams[this.part] as RandomStream;
  }

  get epochSeconds(): number {
    const { config, faults } = this.kernel;
    return faults.clockSteps === undefined ? config.epochSeconds : this.epochSecondsAt(this.nowUs);
  }

  epochSecondsAt(atUs: number): number {
    const { config, faults } = this.kernel;
    if (faults.clockSteps === undefined) return config.epochSeconds;
    return config.epochSeconds + skewInSeconds(faults, this.kernel.partAt(this.part).machine, atUs);
  }

  get isDiskFull(): boolean {
    const { faults } = this.kernel;
    return faults.active.length > 0 && hasFullDisk(faults, this.kernel.partAt(this.part).machine);
  }

  get cause(): EventId {
    if (this.timerName !== '') {
      const id = this.kernel.trace.nextId();
      const params = { timer: this.timerName };
      this.causeId = this.kernel.trace.add(
        {
          kind: 'note',
          id,
          atUs: this.nowUs,
          cause: 0,
          background: this.background,
          part: this.self,
          code: 'root.timer',
          params,
          of: 0,
        },
        undefined,
      );
      this.timerName = '';
    }
    return this.causeId;
  }

  isThere(peer: PartId): boolean {
    return this.kernel.hasPart(peer);
  }

  silenceOf(peer: PartId): Silence | null {
    const { active } = this.kernel.faults;
    if (active.length === 0) return null;
    const self = this.kernel.partAt(this.part);
    const ends = endsFor(this.kernel, this.part, this.kernel.indexOf(peer)).map((end) =>
      this.kernel.partAt(end),
    );
    // Who tries to connect hears nothing either when only the answers get lost.
    const isSilenced = (fault: Fault) =>
      SILENCING.has(fault.kind) &&
      ends.some((end) => liesOn(fault, self, end, 'http') || liesOn(fault, end, self, 'http'));
    const trouble = active.find(
      ({ fault }) =>
        (fault.kind === 'pause' && ends.some(({ id }) => id === fault.part)) || isSilenced(fault),
    );
    if (trouble === undefined) return null;
    return { kind: trouble.fault.kind === 'pause' ? 'paused' : 'cut', sinceUs: trouble.sinceUs };
  }

  get losesPackets(): boolean {
    return this.kernel.faults.losesPackets;
  }

  work(baseInUs: number): number {
    return Math.round(baseInUs * this.kernel.runningOf(this.part).slow);
  }

  comeForward(): void {
    this.background = false;
  }

  send(message: Outgoing): EventId {
    const { to, wire, verb, label, body, role, exchange, subject, afterInUs, mayBeLost, background, cause } =
      message;
    return this.post({
      to,
      wire,
      verb,
      label,
      body,
      role,
      exchange,
      subject,
      afterInUs,
      mayBeLost,
      background,
      cause,
    });
  }

  post(message: WholeOutgoing): EventId {
    const { kernel, part } = this;
    const { wire, label, body, afterInUs = 0 } = message;
    const cause = message.cause ?? this.cause;
    const isLater = afterInUs > 0;
    const item: DepartItem = {
      kind: 'depart',
      dueUs: kernel.nowUs + Math.round(afterInUs),
      sequence: isLater ? kernel.nextSequence() : 0,
      from: part,
      incarnation: kernel.runningOf(part).incarnation,
      address: kernel.indexOf(message.to),
      wire,
      verb: message.verb,
      label: isLater ? labelText(label, body) : label,
      body,
      role: message.role,
      exchange: message.exchange ?? 0,
      subject: message.subject ?? '',
      cause,
      background: message.background ?? this.background,
      // Raft tolerates loss, so etcd lets such messages go.
      mayBeLost: wire === 'raft' || message.mayBeLost === true,
    };
    if (!isLater) return depart(kernel, item);
    kernel.pushAt(item.dueUs, item.sequence, item);
    return 0;
  }

  reconnect(peer: PartId): void {
    if (this.kernel.indexOf(peer) === this.kernel.balancer) leaveServer(this.kernel, this.part);
  }

  withdraw(peer: PartId, mine: (body: unknown) => boolean): void {
    withdraw(this.kernel, this.part, this.kernel.indexOf(peer), mine);
  }

  timer(request: TimerRequest): void {
    this.kernel.setTimer({
      kind: 'timer',
      dueUs: this.nowUs + Math.max(0, Math.round(request.afterInUs)),
      sequence: this.kernel.nextSequence(),
      part: this.part,
      name: request.name,
      data: request.data,
      cause: request.periodic ? 0 : this.cause,
      background: request.background ?? this.background,
      periodic: request.periodic ?? false,
    });
  }

  stir(peer: PartId, timer: string, data: string, lasts = false): void {
    const part = this.kernel.indexOf(peer);
    const running = this.kernel.runningOf(part);
    if (running.status === 'stopped' && !lasts) return;
    const item: TimerItem = {
      kind: 'timer',
      dueUs: this.nowUs,
      sequence: this.kernel.nextSequence(),
      part,
      name: timer,
      data,
      cause: this.cause,
      background: this.background,
      periodic: false,
    };
    if (running.status === 'stopped')
      this.kernel.running[part] = { ...running, held: [...running.held, item] };
    else this.kernel.setTimer(item);
  }

  cancel(name: string): void {
    this.kernel.clearTimer(this.part, name);
  }

  startProcess(process: PartId): void {
    this.kernel.push({
      kind: 'start',
      dueUs: this.nowUs,
      sequence: this.kernel.nextSequence(),
      part: this.kernel.indexOf(process),
      cause: this.cause,
    });
  }

  launch(newcomer: Newcomer): void {
    this.kernel.join(newcomer, this.cause, this.background);
  }

  dismiss(process: PartId): void {
    this.kernel.leave(this.kernel.indexOf(process), this.cause, this.background);
  }

  exit(exitCode: number, result?: unknown): void {
    this.kernel.push({
      kind: 'exit',
      dueUs: this.nowUs,
      sequence: this.kernel.nextSequence(),
      part: this.part,
      incarnation: this.kernel.runningOf(this.part).incarnation,
      exitCode,
      result,
      cause: this.cause,
    });
  }

  signalProcess(process: PartId, signal: 'SIGTERM' | 'SIGKILL'): void {
    const part = this.kernel.indexOf(process);
    const { incarnation } = this.kernel.runningOf(part);
    const { nowUs: dueUs, cause } = this;
    const item = {
      kind: 'kill',
      dueUs,
      sequence: this.kernel.nextSequence(),
      part,
      incarnation,
      cause,
    } as const;
    this.kernel.push(signal === 'SIGTERM' ? { ...item, isAsked: true } : item);
  }

  exitCodeOf(process: PartId): number | null {
    const { status, exitCode = 0 } = this.kernel.runningOf(this.kernel.indexOf(process));
    return status === 'stopped' ? exitCode : null;
  }

  manage(part: PartId, verb: 'stop' | 'start' | 'restart'): void {
    const endedBy = this.kernel.faults.active.flatMap(({ id, fault }) =>
      (fault.kind === 'stop' || fault.kind === 'crash') && fault.part === part ? [id] : [],
    );
    const isDown = this.exitCodeOf(part) !== null;
    if (verb === 'stop' ? isDown : verb === 'start' && !isDown) return;
    const action: Action =
      verb === 'stop' || !isDown
        ? { kind: 'fault', fault: { kind: verb === 'stop' ? 'stop' : 'restart', part } }
        : { kind: 'faults', begin: [], heal: endedBy };
    const { nowUs: dueUs } = this;
    this.kernel.push({ kind: 'action', dueUs, sequence: this.kernel.nextSequence(), action });
  }

  hasPower(machine: string): boolean {
    const isOff = this.kernel.faults.active.some(
      ({ fault }) => fault.kind === 'power-off' && fault.machine === machine,
    );
    return !isOff && this.kernel.partsOn(machine).length > 0;
  }

  diskOf(process: PartId): unknown {
    const part = this.kernel.indexOf(process);
    const { status, disk } = this.kernel.runningOf(part);
    return status === 'stopped' ? disk : this.kernel.partAt(part).survive(this.kernel.states[part]);
  }

  phase(request: PhaseRequest): EventId {
    const cause = request.cause ?? this.cause;
    return this.kernel.trace.addPhase(request, this.self, this.kernel.nowUs, cause, this.background);
  }

  object(
    verb: 'ADDED' | 'MODIFIED' | 'DELETED',
    key: string,
    resourceVersion: number,
    manager: string,
    object: unknown,
  ): EventId {
    const { trace } = this.kernel;
    const { cause } = this;
    return trace.add(
      {
        kind: 'object',
        id: trace.nextId(),
        atUs: this.nowUs,
        cause,
        background: this.background,
        part: this.self,
        verb,
        key,
        resourceVersion,
        manager,
      },
      object,
    );
  }

  handOut(request: number, message: unknown): EventId {
    const { trace } = this.kernel;
    const { cause } = this;
    return trace.add(
      {
        kind: 'note',
        id: trace.nextId(),
        atUs: this.nowUs,
        cause,
        background: this.background,
        part: this.self,
        code: HANDED_OUT,
        params: { request },
        of: 0,
      },
      message,
    );
  }

  log(source: string, stream: LogStream, text: string): EventId {
    const { trace } = this.kernel;
    const { cause } = this;
    return trace.add(
      {
        kind: 'log',
        id: trace.nextId(),
        atUs: this.nowUs,
        cause,
        background: this.background,
        part: this.self,
        source,
        stream,
        text,
      },
      undefined,
    );
  }

  note(code: string, params: Readonly<Record<string, string | number>>, data?: unknown): EventId {
    const { trace } = this.kernel;
    const { cause } = this;
    const event = {
      kind: 'note' as const,
      id: trace.nextId(),
      atUs: this.nowUs,
      cause,
      background: this.background,
      part: this.self,
      code,
      params,
      of: 0,
    };
    return trace.add(data === undefined ? event : { ...event, data }, data);
  }
}
