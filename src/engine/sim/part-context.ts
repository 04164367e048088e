import type { RandomStream } from '../../base/hashing/random-stream.ts';
import { isReleaseBefore } from '../../protocol/earlier-release.ts';
import type { Fault, FaultKind } from '../../protocol/fault.ts';
import type { EventId, PartId, PartKind } from '../../protocol/ids.ts';
import type { Reason } from '../../protocol/reason.ts';
import type { LogFacts, LogStream } from '../../protocol/trace.ts';
import {
  balancedConnectionsOf,
  hasHealthyServer,
  possibleReceivers,
  closeBalancedConnection,
} from './balanced-connections.ts';
import { affectsLink } from './fault-state.ts';
import { IDLE_WAIT_MAX_IN_US } from './isolation.ts';
import type { SimulatorCore } from './simulator-core.ts';
import { hasFullDisk, skewInSeconds } from './machine-faults.ts';
import { sendReset, transmitMessage, withdrawHeldMessages } from './network.ts';
import {
  type Context,
  labelText,
  type DynamicComponent,
  type Outgoing,
  type PhaseRequest,
  type Silence,
  type TimerRequest,
  type NormalizedOutgoing,
} from './part.ts';
import type { DepartItem, TimerItem } from './queue-item.ts';
import type { JournalLine, ServiceState } from './service-state.ts';
import { changeService, manageService, writeJournal } from './services.ts';

const SHUTDOWN_IN_US = 200_000;

/** Faults under which nothing comes from the other end. */
const SILENCING: ReadonlySet<string> = new Set<FaultKind>(['cut', 'isolate', 'power-off']);

/** Code of the notes that carry an answer to a client outside the world; the answer is their payload. */
export const EXTERNAL_RESPONSE_CODE = 'outside.answer';

/** The one Context object, re-aimed at each dispatch so that a hop costs no allocation for it. */
export class PartContext implements Context {
  private readonly simulator: SimulatorCore;
  private readonly streams: readonly RandomStream[];
  private part = 0;
  private causeId: EventId = 0;
  private causeOverride: EventId = 0;
  private timerName = '';
  background = false;

  constructor(simulator: SimulatorCore, streams: readonly RandomStream[]) {
    this.simulator = simulator;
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
    return this.simulator.nowUs;
  }

  get self(): PartId {
    return this.simulator.partAt(this.part).id;
  }

  get random(): RandomStream {
    return this.simulator.isolatedRandom ?? (this.streams[this.part] as RandomStream);
  }

  get isIsolated(): boolean {
    return this.simulator.isolatedRandom !== undefined;
  }

  isRunBefore(release: string): boolean {
    return isReleaseBefore(this.simulator.release, release);
  }

  get epochSeconds(): number {
    const { config, faults } = this.simulator;
    return faults.clockSteps === undefined ? config.epochSeconds : this.epochSecondsAt(this.nowUs);
  }

  epochSecondsAt(atUs: number): number {
    const { config, faults } = this.simulator;
    if (faults.clockSteps === undefined) return config.epochSeconds;
    return config.epochSeconds + skewInSeconds(faults, this.simulator.partAt(this.part).machine, atUs);
  }

  epochSecondsOn(machine: string): number {
    const { config, faults } = this.simulator;
    return config.epochSeconds + skewInSeconds(faults, machine, this.nowUs);
  }

  get isDiskFull(): boolean {
    const { faults } = this.simulator;
    return faults.active.length > 0 && hasFullDisk(faults, this.simulator.partAt(this.part).machine);
  }

  get cause(): EventId {
    if (this.timerName !== '') {
      const id = this.simulator.trace.nextId();
      const params = { timer: this.timerName };
      this.causeId = this.simulator.trace.add(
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
    // The timer's note is recorded even when it is overridden, because saved actions refer to event ids.
    return this.causeOverride || this.causeId;
  }

  withCause<T>(cause: EventId, work: () => T): T {
    const outer = this.causeOverride;
    this.causeOverride = cause || outer;
    try {
      return work();
    } finally {
      this.causeOverride = outer;
    }
  }

  isThere(peer: PartId): boolean {
    return this.simulator.hasPart(peer);
  }

  kindOf(peer: PartId): PartKind {
    return this.simulator.partAt(this.simulator.indexOf(peer)).kind;
  }

  silenceOf(peer: PartId): Silence | null {
    const { active } = this.simulator.faults;
    if (active.length === 0) return null;
    const self = this.simulator.partAt(this.part);
    const ends = possibleReceivers(this.simulator, this.part, this.simulator.indexOf(peer)).map((end) =>
      this.simulator.partAt(end),
    );
    // Who tries to connect hears nothing either when only the answers get lost.
    const isSilenced = (fault: Fault) =>
      SILENCING.has(fault.kind) &&
      ends.some((end) => affectsLink(fault, self, end, 'http') || affectsLink(fault, end, self, 'http'));
    const trouble = active.find(
      ({ fault }) =>
        (fault.kind === 'pause' && ends.some(({ id }) => id === fault.part)) || isSilenced(fault),
    );
    if (trouble === undefined) return null;
    return { kind: trouble.fault.kind === 'pause' ? 'paused' : 'cut', sinceUs: trouble.sinceUs };
  }

  get losesPackets(): boolean {
    return this.simulator.faults.losesPackets;
  }

  work(baseInUs: number): number {
    return Math.round(baseInUs * this.simulator.runningOf(this.part).slow);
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

  post(message: NormalizedOutgoing): EventId {
    const { simulator, part } = this;
    const { wire, label, body, afterInUs = 0 } = message;
    const cause = message.cause ?? this.cause;
    const isLater = afterInUs > 0;
    const item: DepartItem = {
      kind: 'depart',
      dueUs: simulator.nowUs + Math.round(afterInUs),
      sequence: isLater ? simulator.nextSequence() : 0,
      from: part,
      incarnation: simulator.runningOf(part).incarnation,
      address: simulator.indexOf(message.to),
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
    if (!isLater) return transmitMessage(simulator, item);
    simulator.pushAt(item.dueUs, item.sequence, item);
    return 0;
  }

  reconnect(peer: PartId): void {
    if (this.simulator.indexOf(peer) === this.simulator.balancer)
      closeBalancedConnection(this.simulator, this.part);
  }

  shedClients(): void {
    const { simulator, cause } = this;
    if (!hasHealthyServer(simulator)) return;
    for (const [client, server] of balancedConnectionsOf(simulator, this.part)) {
      sendReset(simulator, server, client, 'http', cause);
      sendReset(simulator, client, server, 'http', cause);
    }
  }

  withdraw(peer: PartId, mine: (body: unknown) => boolean): void {
    withdrawHeldMessages(this.simulator, this.part, this.simulator.indexOf(peer), mine);
  }

  timer(request: TimerRequest): void {
    const { addedIn } = request;
    if (addedIn !== undefined && this.isRunBefore(addedIn)) return;
    const item: TimerItem = {
      kind: 'timer',
      dueUs: this.nowUs + Math.max(0, Math.round(request.afterInUs)),
      sequence: this.simulator.nextSequence(),
      part: this.part,
      name: request.name,
      data: request.data,
      cause: request.periodic ? 0 : this.cause,
      background: request.background ?? this.background,
      periodic: request.periodic ?? false,
    };
    if (addedIn === undefined) return this.simulator.setTimer(item);
    const waiting = { ...item, isIsolated: true, waitsUntilUs: item.dueUs + IDLE_WAIT_MAX_IN_US };
    this.simulator.setTimer(waiting);
  }

  stir(peer: PartId, timer: string, data: string, lasts = false): void {
    const part = this.simulator.indexOf(peer);
    const running = this.simulator.runningOf(part);
    if (running.status === 'stopped' && !lasts) return;
    const item: TimerItem = {
      kind: 'timer',
      dueUs: this.nowUs,
      sequence: this.simulator.nextSequence(),
      part,
      name: timer,
      data,
      cause: this.cause,
      background: this.background,
      periodic: false,
    };
    if (running.status === 'stopped')
      this.simulator.running[part] = { ...running, held: [...running.held, item] };
    else this.simulator.setTimer(item);
  }

  cancel(name: string): void {
    this.simulator.clearTimer(this.part, name);
  }

  startProcess(process: PartId, launch?: unknown): void {
    this.simulator.push({
      kind: 'start',
      dueUs: this.nowUs,
      sequence: this.simulator.nextSequence(),
      part: this.simulator.indexOf(process),
      cause: this.cause,
      launch,
    });
  }

  launch(dynamicComponent: DynamicComponent): void {
    this.simulator.join(dynamicComponent, this.cause, this.background);
  }

  dismiss(process: PartId): void {
    this.simulator.leave(this.simulator.indexOf(process), this.cause, this.background);
  }

  exit(exitCode: number, result?: unknown): void {
    this.simulator.push({
      kind: 'exit',
      dueUs: this.nowUs,
      sequence: this.simulator.nextSequence(),
      part: this.part,
      incarnation: this.simulator.runningOf(this.part).incarnation,
      exitCode,
      result,
      cause: this.cause,
    });
  }

  signalProcess(process: PartId, signal: 'SIGTERM' | 'SIGKILL'): void {
    const part = this.simulator.indexOf(process);
    const { incarnation } = this.simulator.runningOf(part);
    const { nowUs: dueUs, cause } = this;
    const item = {
      kind: 'kill',
      dueUs,
      sequence: this.simulator.nextSequence(),
      part,
      incarnation,
      cause,
    } as const;
    this.simulator.push(signal === 'SIGTERM' ? { ...item, isAsked: true } : item);
  }

  argvOf(process: PartId): readonly string[] | undefined {
    return this.simulator.runningOf(this.simulator.indexOf(process)).argv;
  }

  exitCodeOf(process: PartId): number | null {
    const { status, exitCode = 0 } = this.simulator.runningOf(this.simulator.indexOf(process));
    return status === 'stopped' ? exitCode : null;
  }

  manage(part: PartId, verb: 'stop' | 'start' | 'restart'): void {
    manageService(this.simulator, this.simulator.indexOf(part), verb, this.cause);
  }

  serviceOf(part: PartId): ServiceState | undefined {
    return this.simulator.runningOf(this.simulator.indexOf(part)).service;
  }

  reloadService(part: PartId, loadedFiles: unknown): void {
    changeService(this.simulator, this.simulator.indexOf(part), { loadedFiles });
  }

  writeJournal(line: JournalLine): void {
    writeJournal(this.simulator, this.part, line);
  }

  reboot(): void {
    const { simulator, cause } = this;
    const { machine } = simulator.partAt(this.part);
    const dueUs = this.nowUs + SHUTDOWN_IN_US;
    simulator.push({ kind: 'reboot', dueUs, sequence: simulator.nextSequence(), machine, cause });
  }

  hasPower(machine: string): boolean {
    const isOff = this.simulator.faults.active.some(
      ({ fault }) => fault.kind === 'power-off' && fault.machine === machine,
    );
    return !isOff && this.simulator.partsOn(machine).length > 0;
  }

  diskOf(process: PartId): unknown {
    return this.simulator.diskOf(this.simulator.indexOf(process));
  }

  explain(reason: Reason): void {
    this.simulator.trace.explain({ atUs: this.nowUs, reason });
  }

  phase(request: PhaseRequest): EventId {
    const cause = request.cause ?? this.cause;
    return this.simulator.trace.addPhase(request, this.self, this.simulator.nowUs, cause, this.background);
  }

  object(
    verb: 'ADDED' | 'MODIFIED' | 'DELETED',
    key: string,
    resourceVersion: number,
    manager: string,
    object: unknown,
  ): EventId {
    const { trace } = this.simulator;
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
    const { trace } = this.simulator;
    const { cause } = this;
    return trace.add(
      {
        kind: 'note',
        id: trace.nextId(),
        atUs: this.nowUs,
        cause,
        background: this.background,
        part: this.self,
        code: EXTERNAL_RESPONSE_CODE,
        params: { request },
        of: 0,
      },
      message,
    );
  }

  log(source: string, stream: LogStream, text: string, facts?: LogFacts): EventId {
    const { trace } = this.simulator;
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
        ...facts,
      },
      undefined,
    );
  }

  note(
    code: string,
    params: Readonly<Record<string, string | number>>,
    data?: unknown,
    cause = this.cause,
  ): EventId {
    const { trace } = this.simulator;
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
