import type { RandomStream } from '../../base/hashing/random-stream.ts';
import type { Action } from '../../protocol/action.ts';
import type { Reason } from '../../protocol/reason.ts';
import type { ChartPicture, ViewState } from '../../protocol/view-state.ts';
import type { EventId, PartId, PartKind, Wire } from '../../protocol/ids.ts';
import type { LogFacts, LogStream } from '../../protocol/trace.ts';
import type { JournalLine, ServiceState } from './service-state.ts';

/** How long a machine is down when it reboots. */
export const REBOOT_IN_US = 15_000_000;

/**
 * Begins the names of timers of a keeper that are rung when a person pauses or slows a process that it keeps, or lets it go on as it was; data: `SupervisedFault`. A process that
 * stands still cannot tell it itself, and whoever would ask it again and again need not.
 */
export const SUPERVISED_FAULT_TIMER = 'kept-trouble/';

/** Name of a timer that is rung when the disk of its machine has become full, for a part that `watchesDisk`. */
export const DISK_FULL_TIMER = 'disk-filled';

export interface SupervisedFault {
  readonly process: PartId;
  readonly isPaused: boolean;
  /** How many times as long its work takes. */
  readonly slow: number;
}

/** What reaches a part. Bodies are immutable plain data in the vocabulary of their wire (engine/wires). */
export type Delivery =
  | {
      readonly kind: 'message';
      readonly from: PartId;
      readonly wire: Wire;
      readonly verb: string;
      readonly body: unknown;
      /** Id of the request hop this belongs to; pass it on in an answer. 0 for one-way messages. */
      readonly exchange: EventId;
      /** Id of the hop that brought it. */
      readonly hop: EventId;
    }
  | { readonly kind: 'timer'; readonly name: string; readonly data: unknown }
  /** A request could not be handed over: nobody listens at `to`. `body` is the request as it was sent. */
  | {
      readonly kind: 'refused';
      readonly to: PartId;
      readonly wire: Wire;
      readonly body: unknown;
      readonly exchange: EventId;
    }
  /**
   * The peer's process ended or the connection broke: every open exchange and stream with it is over. `silent` when it was given up because
   * nothing came any more.
   */
  | { readonly kind: 'reset'; readonly peer: PartId; readonly wire: Wire; readonly silent: boolean }
  /** A process that this part keeps (Part.keeper) has ended. */
  | {
      readonly kind: 'ended';
      readonly process: PartId;
      readonly exitCode: number;
      /** What it left for its keeper (Context.exit); undefined when it was ended. */
      readonly result: unknown;
    }
  /** A user's action that `SimulatorConfig.routeAction` routed to this part. */
  | { readonly kind: 'action'; readonly action: Action };

/** What a message is called on the page: a text, or what makes one of its body when somebody looks. Raft sends half of all messages, and few are looked at. */
export type Label = string | ((body: never) => string);

export function labelText(label: Label, body: unknown): string {
  return typeof label === 'string' ? label : label(body as never);
}

/** A message to be sent. It leaves after `afterInUs` of the part's own work (0 = now); the wire's latency comes on top. */
export interface Outgoing {
  readonly to: PartId;
  readonly wire: Wire;
  readonly verb: string;
  readonly label: Label;
  readonly body: unknown;
  readonly role: 'request' | 'answer' | 'event';
  /** For answers and stream events: the exchange of the request. */
  readonly exchange?: EventId;
  /** Key of the object it is about, `pods/default/web`. */
  readonly subject?: string;
  readonly afterInUs?: number;
  /** Its sender sees to it himself that it arrives, or can do without; otherwise the wire is a TCP connection that sends again what got lost. */
  readonly mayBeLost?: boolean;
  /** Overrides what the delivery at hand says (see TraceBase.background). */
  readonly background?: boolean;
  readonly cause?: EventId;
}

/** The same with every field written out, in the order of `Outgoing`: V8 reads objects of one shape several times as fast as those of many. */
export type NormalizedOutgoing = { readonly [F in keyof Required<Outgoing>]: Outgoing[F] };

export interface TimerRequest {
  /** Unique within the part; setting it again replaces the old one. */
  readonly name: string;
  readonly afterInUs: number;
  readonly data?: unknown;
  /** A timer that comes again and again is a root of causes; what it leads to is not blamed on whoever armed it. */
  readonly periodic?: boolean;
  readonly background?: boolean;
  /**
   * The release that added this timer. It is isolated: it waits for an idle moment, and what follows from it draws
   * from no other stream. A run of an earlier release does not set it at all.
   */
  readonly addedIn?: string;
}

export interface Silence {
  readonly kind: 'cut' | 'paused';
  readonly sinceUs: number;
}

/** A part that comes while the world runs, as plain data. */
export interface DynamicComponent {
  readonly id: PartId;
  readonly kind: PartKind;
  readonly config: unknown;
  readonly links: readonly { readonly peer: PartId; readonly wire: Wire }[];
}

export interface PhaseRequest {
  readonly chart: string;
  readonly subject: string;
  readonly from: string;
  readonly to: string;
  readonly untilUs?: number;
  readonly data?: unknown;
  readonly cause?: EventId;
}

/**
 * What a part may do besides returning its next state. Each call is an effect the kernel carries out, in order, and traces with its cause.
 * Calls that return an EventId give the id of the trace event, to be used as `cause` of what follows from it.
 */
export interface Context {
  readonly nowUs: number;
  readonly self: PartId;
  readonly random: RandomStream;
  /** Whether the event being handled follows from a timer with `addedIn`. */
  readonly isIsolated: boolean;
  /** Whether the run is replaying what a release before this one recorded. */
  isRunBefore(release: string): boolean;
  /** The event being handled: default cause of everything done now. */
  readonly cause: EventId;
  readonly background: boolean;
  /** Wall-clock second at which virtual time 0 was, for timestamps in objects: by the clock of this part's machine, as it is set now. */
  readonly epochSeconds: number;
  /** The same as it was set at an earlier instant, for what was stamped then. */
  epochSecondsAt(atUs: number): number;
  /** The same as `epochSeconds`, by another machine's clock. */
  epochSecondsOn(machine: string): number;
  /** Whether its machine's disk has no room left. */
  readonly isDiskFull: boolean;
  /**
   * What a part finds out about a peer by trying: nothing gets through to it, or its machine takes a connection and its process says nothing;
   * and since when. Null when all is well, as far as the wire can tell.
   */
  silenceOf(peer: PartId): Silence | null;
  /** Whether a part of this name is in the world now. */
  isThere(peer: PartId): boolean;
  /** The kind of a part that is there. */
  kindOf(peer: PartId): PartKind;
  /**
   * Whether packets between nodes, or from and to people outside, may get lost now. Who sends them need not number them, wait for their acknowledgement or send them again while it
   * is false: it would come to the same.
   */
  readonly losesPackets: boolean;
  /** How long work of `baseInUs` takes here and now: longer on a part that a fault slowed. Use it for every CPU, disk and pull time. */
  work(baseInUs: number): number;
  /**
   * From here to the end of this dispatch nothing is background any more: out of routine came something worth watching, such as a lease won or a
   * leader lost.
   */
  comeForward(): void;
  /** Runs `work` with another default cause: for queued work that an unrelated event has released. 0 changes nothing. */
  withCause<T>(cause: EventId, work: () => T): T;
  /** Returns the hop's id, or 0 when it leaves later. */
  send(message: Outgoing): EventId;
  /** The same for the few places that send most of all messages. */
  post(message: NormalizedOutgoing): EventId;
  /** A new process begins to talk with `peer`: through a balancer it gets a connection of its own. */
  reconnect(peer: PartId): void;
  /** Closes the connections that the balancer has made to this part, if it has a healthy server for them. */
  shedClients(): void;
  /** Takes back messages to `peer` that wait for a connection which never came about; `mine` says of a body whether it is meant. */
  withdraw(peer: PartId, mine: (body: unknown) => boolean): void;
  timer(request: TimerRequest): void;
  /**
   * Rings a timer of a peer that looks in every now and then: looks that find nothing leave no trace, so it is told when the next one will find something.
   * No message: what it then asks goes over the wire. A peer that is down does not hear of it, unless it `lasts`: then it is told as soon as it runs again, as of a file that changed.
   */
  stir(peer: PartId, timer: string, data: string, lasts?: boolean): void;
  cancel(name: string): void;
  /** Starts a process that this part keeps. `launch` is plain data that is passed to its `start`. */
  startProcess(process: PartId, launch?: unknown): void;
  /**
   * Begins a process that the world did not have: KernelConfig.newcomers makes a part of `config`, and this part keeps it. Under the id of one that has
   * ended it takes that one's place. What it is joined to is `links`.
   */
  launch(dynamicComponent: DynamicComponent): void;
  /** A process that was launched and has ended leaves the world; one that still runs is ended first. */
  dismiss(process: PartId): void;
  /** This part's own process is over, with a code and whatever its keeper is to have of it. */
  exit(exitCode: number, result?: unknown): void;
  /** Sends it a signal; `ended` follows. */
  signalProcess(process: PartId, signal: 'SIGTERM' | 'SIGKILL'): void;
  /** The code with which it ended last; null while it runs. */
  exitCodeOf(process: PartId): number | null;
  /** The `argv` of the process's last launch, if it had one. */
  argvOf(process: PartId): readonly string[] | undefined;
  /** Asks the service manager of a part's machine to stop, start or restart it. */
  manage(part: PartId, verb: 'stop' | 'start' | 'restart'): void;
  /** Undefined for a part that is not a service: it has a keeper, or no machine. */
  serviceOf(part: PartId): ServiceState | undefined;
  /** Makes these files the ones from which a service's unit is read, as `systemctl daemon-reload` does. */
  reloadService(part: PartId, files: unknown): void;
  /** Appends to this service's journal, which is not part of the trace. */
  writeJournal(line: JournalLine): void;
  /** Reboots this part's machine, after a moment in which the caller can end. */
  reboot(): void;
  /** Whether anybody would answer who dials a machine. */
  hasPower(machine: string): boolean;
  /** What a process that this part keeps has on its disk, or would leave there if it ended now. */
  diskOf(process: PartId): unknown;
  phase(request: PhaseRequest): EventId;
  /** Records the Reason of a decision that sends no API request. A request carries its own. */
  explain(reason: Reason): void;
  object(
    verb: 'ADDED' | 'MODIFIED' | 'DELETED',
    key: string,
    resourceVersion: number,
    manager: string,
    object: unknown,
  ): EventId;
  /** Gives what the world says to the client outside that asked request `request`; the host reads it from the trace. */
  handOut(request: number, message: unknown): EventId;
  log(source: string, stream: LogStream, text: string, facts?: LogFacts): EventId;
  note(
    code: string,
    params: Readonly<Record<string, string | number>>,
    data?: unknown,
    cause?: EventId,
  ): EventId;
}

/** What a balancer knows of its connections, as pure functions of its state. */
export interface Forwarding<S = unknown> {
  readonly servers: readonly PartId[];
  serverOf(state: S, client: PartId): PartId | undefined;
  /** A client opens a connection; the same state when none of the servers is up. */
  connect(state: S, client: PartId, isUp: (server: PartId) => boolean): S;
  disconnect(state: S, client: PartId): S;
  /** Clients, each with its server. */
  connections(state: S): readonly (readonly [PartId, PartId])[];
}

/**
 * A component as a state machine: `(state, delivery) → state + effects`. State is plain immutable data: a handler returns a new object
 * (or the same one when nothing changed) and never edits the old, because checkpoints hold on to it.
 */
export interface Part<S = unknown> {
  readonly id: PartId;
  readonly kind: PartKind;
  readonly title: string;
  /** The machine it runs on; empty for a client outside the cluster. */
  readonly machine: string;
  /**
   * The part that starts this one's process, is told when it ends, and decides whether there is to be another. Left out by what its machine starts: then the
   * process begins with the machine, and whoever ended it has to bring it back.
   */
  readonly keeper?: PartId;
  /** It looks at its machine's free room every now and then, and is told when the next look will find none (DISK_FILLED). */
  readonly watchesDisk?: true;
  /** It sends and receives IP packets, so a fault on its links can cause packet loss. */
  readonly sendsPackets?: true;
  /** First start (`disk` undefined) or a restart with what `survive` left. `launch` comes from its keeper. */
  start(disk: unknown, context: Context, launch?: unknown): S;
  handle(state: S, delivery: Delivery, context: Context): S;
  /**
   * The process is asked to end (SIGTERM) and does its last acts; it goes on until `hasRetired`, at most 30 s. Left out by a part that just ends.
   */
  retire?(state: S, context: Context): S;
  hasRetired?(state: S): boolean;
  /** Its answer to a balancer's health check; true when left out. */
  isHealthy?(state: S): boolean;
  /** What outlives the process: an etcd member's disk, a runtime's containers. Undefined when it keeps nothing. */
  survive(state: S): unknown;
  /** What is left of that disk when the whole machine loses its power. Left out by a part that runs nothing beside itself. */
  afterPowerCut?(disk: unknown): unknown;
  viewState(state: S, nowUs: number): ViewState;
  readonly charts?: readonly ChartPicture[];
  /** Only of a balancer: what is sent to it goes to a server of its choice (sim/balanced-connections.ts). A world has one at most. */
  readonly forwards?: Forwarding<S>;
  /** Whom a newcomer is joined to besides those that its keeper names: servers it finds by itself. */
  readonly joinedTo?: DynamicComponent['links'];
}
