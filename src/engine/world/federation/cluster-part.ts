/**
 * A part of one cluster in a world of several. It goes on speaking as if its cluster were alone: what it calls `kubelet/node-1` the kernel and the trace know as `east:kubelet/node-1`. Only those who
 * talk to other clusters use such names themselves.
 */
import { must } from '../../../base/assert.ts';
import type { RandomStream } from '../../../base/hashing/random-stream.ts';
import { clusterOf, nameFor, nameIn } from '../../../protocol/cluster-id.ts';
import type { EventId, PartId, PartKind } from '../../../protocol/ids.ts';
import type { Reason } from '../../../protocol/reason.ts';
import type { LogStream } from '../../../protocol/trace.ts';
import type { JournalLine, ServiceState } from '../../sim/service-state.ts';
import type { SimulatorConfig } from '../../sim/simulator-core.ts';
import {
  type Context,
  type Delivery,
  SUPERVISED_FAULT_TIMER,
  type SupervisedFault,
  type DynamicComponent,
  type Outgoing,
  type Part,
  type PhaseRequest,
  type Silence,
  type TimerRequest,
} from '../../sim/part.ts';

/** What a part of a cluster sees of the kernel. Made for one dispatch. */
class ClusterContext implements Context {
  private readonly cluster: string;
  private readonly world: Context;

  constructor(cluster: string, world: Context) {
    this.cluster = cluster;
    this.world = world;
  }

  private known(name: string): string {
    return nameIn(this.cluster, name);
  }

  get nowUs(): number {
    return this.world.nowUs;
  }
  get self(): PartId {
    return nameFor(this.cluster, this.world.self);
  }
  get random(): RandomStream {
    return this.world.random;
  }
  get isIsolated(): boolean {
    return this.world.isIsolated;
  }
  isRunBefore(release: string): boolean {
    return this.world.isRunBefore(release);
  }
  get cause(): EventId {
    return this.world.cause;
  }
  get background(): boolean {
    return this.world.background;
  }
  get epochSeconds(): number {
    return this.world.epochSeconds;
  }
  epochSecondsAt(atUs: number): number {
    return this.world.epochSecondsAt(atUs);
  }
  get isDiskFull(): boolean {
    return this.world.isDiskFull;
  }
  get losesPackets(): boolean {
    return this.world.losesPackets;
  }

  manage(part: PartId, verb: 'stop' | 'start' | 'restart'): void {
    this.world.manage(this.known(part), verb);
  }
  serviceOf(part: PartId): ServiceState | undefined {
    return this.world.serviceOf(this.known(part));
  }
  reloadService(part: PartId, files: unknown): void {
    this.world.reloadService(this.known(part), files);
  }
  writeJournal(line: JournalLine): void {
    this.world.writeJournal(line);
  }
  reboot(): void {
    this.world.reboot();
  }
  diskOf(process: PartId): unknown {
    return this.world.diskOf(this.known(process));
  }
  epochSecondsOn(machine: string): number {
    return this.world.epochSecondsOn(this.known(machine));
  }

  hasPower(machine: string): boolean {
    return this.world.hasPower(this.known(machine));
  }
  isThere(peer: PartId): boolean {
    return this.world.isThere(this.known(peer));
  }
  kindOf(peer: PartId): PartKind {
    return this.world.kindOf(this.known(peer));
  }
  silenceOf(peer: PartId): Silence | null {
    return this.world.silenceOf(this.known(peer));
  }
  work(baseInUs: number): number {
    return this.world.work(baseInUs);
  }
  explain(reason: Reason): void {
    this.world.explain({ ...reason, subject: this.known(reason.subject) });
  }
  comeForward(): void {
    this.world.comeForward();
  }
  withCause<T>(cause: EventId, work: () => T): T {
    return this.world.withCause(cause, work);
  }

  /** What a request is about lies in the cluster that is asked; what an answer tells of, in the one that answers. */
  send(message: Outgoing): EventId {
    const to = this.known(message.to);
    const { subject = '', role } = message;
    if (subject === '') return this.world.send({ ...message, to });
    const server = role === 'request' ? clusterOf(to) : this.cluster;
    return this.world.send({ ...message, to, subject: nameIn(server, subject) });
  }

  post(message: Outgoing): EventId {
    return this.send(message);
  }

  shedClients(): void {
    this.world.shedClients();
  }

  reconnect(peer: PartId): void {
    this.world.reconnect(this.known(peer));
  }
  withdraw(peer: PartId, mine: (body: unknown) => boolean): void {
    this.world.withdraw(this.known(peer), mine);
  }
  timer(request: TimerRequest): void {
    this.world.timer(request);
  }
  stir(peer: PartId, timer: string, data: string, lasts?: boolean): void {
    this.world.stir(this.known(peer), timer, data, lasts);
  }
  cancel(name: string): void {
    this.world.cancel(name);
  }
  startProcess(process: PartId, launch?: unknown): void {
    this.world.startProcess(this.known(process), launch);
  }
  launch({ id, kind, config, links }: DynamicComponent): void {
    const joined = links.map(({ peer, wire }) => ({ peer: this.known(peer), wire }));
    this.world.launch({ id: this.known(id), kind, config, links: joined });
  }
  dismiss(process: PartId): void {
    this.world.dismiss(this.known(process));
  }
  exit(exitCode: number, result?: unknown): void {
    this.world.exit(exitCode, result);
  }
  signalProcess(process: PartId, signal: 'SIGTERM' | 'SIGKILL'): void {
    this.world.signalProcess(this.known(process), signal);
  }
  argvOf(process: PartId): readonly string[] | undefined {
    return this.world.argvOf(this.known(process));
  }

  exitCodeOf(process: PartId): number | null {
    return this.world.exitCodeOf(this.known(process));
  }
  phase(request: PhaseRequest): EventId {
    return this.world.phase(request);
  }

  object(
    verb: 'ADDED' | 'MODIFIED' | 'DELETED',
    key: string,
    resourceVersion: number,
    manager: string,
    object: unknown,
  ): EventId {
    return this.world.object(verb, this.known(key), resourceVersion, manager, object);
  }

  handOut(request: number, message: unknown): EventId {
    return this.world.handOut(request, message);
  }
  log(source: string, stream: LogStream, text: string): EventId {
    return this.world.log(this.known(source), stream, text);
  }
  note(
    code: string,
    params: Readonly<Record<string, string | number>>,
    data?: unknown,
    cause?: EventId,
  ): EventId {
    return this.world.note(code, params, data, cause);
  }
}

/** What the kernel hands over, in the words of the cluster. */
function localDelivery(cluster: string, delivery: Delivery): Delivery {
  const own = (name: string) => nameFor(cluster, name);
  switch (delivery.kind) {
    case 'message':
      return { ...delivery, from: own(delivery.from) };
    case 'refused':
      return { ...delivery, to: own(delivery.to) };
    case 'reset':
      return { ...delivery, peer: own(delivery.peer) };
    case 'ended':
      return { ...delivery, process: own(delivery.process) };
    case 'timer': {
      if (!delivery.name.startsWith(SUPERVISED_FAULT_TIMER)) return delivery;
      const trouble = delivery.data as SupervisedFault;
      const process = own(trouble.process);
      return { kind: 'timer', name: `${SUPERVISED_FAULT_TIMER}${process}`, data: { ...trouble, process } };
    }
    case 'action':
      return delivery;
  }
}

/** The part as the world has it. `cluster` is empty for who stands outside: of what they ask for the cluster is told, too. */
export function inCluster(cluster: string, part: Part): Part {
  const { keeper, joinedTo, retire, hasRetired, afterPowerCut } = part;
  const known = (name: string) => nameIn(cluster, name);
  const seen = (context: Context) => new ClusterContext(cluster, context);
  return {
    ...part,
    id: known(part.id),
    machine: known(part.machine),
    ...(keeper === undefined ? {} : { keeper: known(keeper) }),
    ...(joinedTo === undefined
      ? {}
      : { joinedTo: joinedTo.map(({ peer, wire }) => ({ peer: known(peer), wire })) }),
    start: (disk, context) => part.start(disk, seen(context)),
    handle: (state, delivery, context) => part.handle(state, localDelivery(cluster, delivery), seen(context)),
    ...(retire === undefined ? {} : { retire: (state, context) => retire(state, seen(context)) }),
    ...(hasRetired === undefined ? {} : { hasRetired }),
    ...(afterPowerCut === undefined ? {} : { afterPowerCut }),
  };
}

type Makers = SimulatorConfig['dynamicComponents'];

/** Makes the parts that come while the world runs: each cluster makes its own. */
export function dynamicComponentsIn(clusters: ReadonlyMap<string, Makers>): Makers {
  const make = (dynamicComponent: DynamicComponent): Part => {
    const cluster = clusterOf(dynamicComponent.id);
    const own = must(clusters.get(cluster)?.[dynamicComponent.kind], 'every cluster makes its own newcomers');
    const links = dynamicComponent.links.map(({ peer, wire }) => ({ peer: nameFor(cluster, peer), wire }));
    return inCluster(cluster, own({ ...dynamicComponent, id: nameFor(cluster, dynamicComponent.id), links }));
  };
  const kinds = new Set([...clusters.values()].flatMap((makers) => Object.keys(makers ?? {})));
  return Object.fromEntries([...kinds].map((kind) => [kind, make]));
}
