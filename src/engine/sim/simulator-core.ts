/**
 * The interface that the network, faults and a part's context need from the simulator. They depend on this
 * file, and simulator.ts assembles them.
 */
import type { RandomStream } from '../../base/hashing/random-stream.ts';
import type { Action } from '../../protocol/action.ts';
import type { EventId, PartId, PartKind, Wire } from '../../protocol/ids.ts';
import type { LinkEntry } from '../../protocol/update.ts';
import type { FaultState } from './fault-state.ts';
import type { Delivery, DynamicComponent, Part } from './part.ts';
import type { DeliverItem, QueueItem, TimerItem } from './queue-item.ts';
import type { PartOrigin } from './roster.ts';
import type { Launch, LaunchRequest, ServiceState } from './service-state.ts';
import type { TraceLog } from './trace-log.ts';

/** How long a message takes from one part to another, microseconds; `chance` in [0, 1) spreads it. */
export type Latency = (from: Part, to: Part, wire: Wire, chance: number) => number;

/** How an action appears in the trace, if not as a `root.action` note. */
export interface ActionNote {
  readonly code: string;
  readonly params: Readonly<Record<string, string | number>>;
  readonly cause?: EventId;
  readonly background?: boolean;
}

export interface ActionRoute {
  /** The part that receives the action. */
  readonly part: PartId;
  /** Describes the action in the trace, as the parameters of its `root.action` note. */
  readonly params: Readonly<Record<string, string>>;
  /** Set if the part joins the world with its first action. */
  readonly joinsAs?: PartKind;
  /** Replaces the `root.action` note. `state` is the part's. */
  readonly noteOf?: (state: unknown, nowUs: number) => ActionNote;
}

/** Returns undefined for an action that it does not know. */
export type ActionRouter = (action: Action) => ActionRoute | undefined;

export interface SimulatorConfig {
  readonly seed: number;
  readonly parts: readonly Part[];
  readonly links: readonly LinkEntry[];
  readonly latency: Latency;
  /** Wall-clock second at virtual time 0. */
  readonly epochSeconds: number;
  /** Routes every action except faults and machine changes, which the simulator applies itself. */
  readonly routeAction?: ActionRouter;
  /** Makes the parts that come while the world runs, by their kind. */
  readonly dynamicComponents?: Readonly<
    Partial<Record<PartKind, (dynamicComponent: DynamicComponent) => Part>>
  >;
  /** What runs on a machine that is added while the world runs, in the order in which it starts; undefined where no machine of this name can be. */
  readonly machine?: (name: string) => Machine | undefined;
  /** Decides how a service starts again. Without a result, it just starts. */
  readonly launchService?: (part: Part, request: LaunchRequest) => Launch | undefined;
  /** Called every few hundred steps while a `Timeline` runs towards `untilUs`. */
  readonly onProgress?: (nowUs: number, untilUs: number) => void;
}

export interface Machine {
  readonly parts: readonly Part[];
  readonly links: readonly LinkEntry[];
}

/** How a part's process is. `disk` is what the last process left; `held` waits while it is paused, or down. */
export interface ProcessState {
  readonly status: 'running' | 'stopped' | 'paused';
  readonly incarnation: number;
  readonly slow: number;
  readonly disk: unknown;
  readonly held: readonly QueueItem[];
  /** How the last process ended; only of parts that have a keeper. */
  readonly exitCode?: number;
  /** The command line with which its keeper last started it. */
  readonly argv?: readonly string[];
  /** Only of parts that have a machine and no keeper. */
  readonly service?: ServiceState;
}

export interface SimulatorCore {
  readonly config: SimulatorConfig;
  readonly trace: TraceLog;
  nowUs: number;
  faults: FaultState;
  /** The earlier release that recorded the latest action, if any. */
  readonly release: string | undefined;
  /** Replaces all random streams while an isolated entry is handled. */
  readonly isolatedRandom: RandomStream | undefined;
  /** Indices of parts whose state may have changed since the host last looked. */
  readonly touched: Set<number>;
  readonly states: unknown[];
  readonly running: ProcessState[];

  /** Number of the part that gives connections to others (Part.forwards), or -1. */
  readonly balancer: number;

  indexOf(id: PartId): number;
  hasPart(id: PartId): boolean;
  partAt(part: number): Part;
  runningOf(part: number): ProcessState;
  /** What a part has on its disk, or would leave there if it ended now. */
  diskOf(part: number): unknown;
  /** Undefined for a part that is not in the world. */
  readonly kindOf: (id: PartId) => PartKind | undefined;
  /** `Part.sendsPackets`; false for a part that is not in the world. */
  readonly sendsPackets: (id: PartId) => boolean;
  linksOf(id: PartId): readonly LinkEntry[];
  allLinks(): readonly LinkEntry[];
  /** A part comes into the world while it runs; its process begins at once. */
  join(dynamicComponent: DynamicComponent, cause: EventId, background: boolean): void;
  /** The same for a part that its machine starts; whoever calls this tells of it. */
  admit(part: Part, links: readonly LinkEntry[], cause: EventId, origin: PartOrigin): void;
  /** Whether another part launched it while the world ran. */
  isDynamic(part: number): boolean;
  /** A part is gone for good, process and disk, and what a person did to it with it. */
  leave(part: number, cause: EventId, background: boolean): void;
  /** What runs on a machine, in the order of the roster. */
  readonly partsOn: (machine: string) => readonly PartId[];

  /** The next draw in [0, 1) of the stream for a part's messages. */
  networkChance(from: number): number;
  /** The instant at which a message on a directed link arrives that would take until `dueUs` alone: never before the one ahead of it. */
  inOrder(from: number, to: number, wire: Wire, dueUs: number): number;

  /** Number for the next queue entry; entries of the same instant are carried out by it. */
  nextSequence(): number;
  /** Puts an entry into the queue. */
  push(item: QueueItem): void;
  /** The same for messages and timers: their instant and number are cheap to read only where the kind of the entry is known. */
  pushAt(dueUs: number, sequence: number, item: QueueItem): void;
  /** Everything that is still to come, in no order. */
  queued(): readonly QueueItem[];
  /** Replaces `deliver` and `give-up` entries; it visits no others. Their due times and order stay. */
  changeQueue(change: (item: QueueItem) => QueueItem): void;
  setTimer(item: TimerItem): void;
  clearTimer(part: number, name: string): void;

  startPart(part: number, cause: EventId, launch?: unknown): void;
  /** Asks a part to end. False when it has nothing to do first. */
  retirePart(part: number, cause: EventId): boolean;
  /** Ends a part's process: its memory and timers are gone, its disk stays. */
  stopPart(part: number): void;
  /** Keeps an entry back for a part that is paused. False when it is not. */
  holdIfPaused(part: number, item: QueueItem): boolean;
  /** Hands something to a running part. */
  dispatch(part: number, delivery: Delivery, cause: EventId, background: boolean): void;
  /** Hands over what waited while the part was paused. */
  handToPart(item: DeliverItem): void;

  note(
    part: PartId,
    code: string,
    params: Readonly<Record<string, string | number>>,
    cause: EventId,
    of?: EventId,
    data?: unknown,
  ): EventId;
}
