/** What a fault or a repair has changed, and how long its story is followed. */
import type { Pod } from '../../../kube/types/pod.ts';
import { fact, type Fact } from '../../../protocol/cited-text.ts';
import {
  type ActiveFault,
  ANYONE,
  endsOfFault,
  type Fault,
  type FaultEnds,
  type FaultKind,
  faultTargetOf,
} from '../../../protocol/fault.ts';
import type { PartId } from '../../../protocol/ids.ts';
import type { NoteEvent } from '../../../protocol/trace.ts';
import { workersFirst } from '../../cluster-model/nodes/workers-first.ts';
import { evidenceAt } from '../../trace/evidence-at.ts';
import { SECOND_IN_US } from '../../trace/hop-search.ts';
import { isMachineNote } from '../../trace/machines.ts';
import type { TraceWindow } from '../../trace/trace-window.ts';
import { isSilentAt, machineChangeOf } from '../../cluster-model/objects/machines.ts';
import { cardOf, machineOf, nodeOf, podKeyOf, type Role, roleOf, ROLES } from '../parts/roles.ts';
import { TIERS } from './view.ts';

/** What a picture of the cluster is about. */
export interface Focus {
  readonly trace: TraceWindow;
  readonly action: NoteEvent;
  readonly parts: readonly PartId[];
  readonly nodes: readonly string[];
  readonly link?: FaultEnds | undefined;
  readonly fault?: Fault;
}

export const NODES_MAX = 4;

/** The nodes that a picture has room for: its own, and then workers before the control plane's. */
export function shownNodesOf(
  { trace, nodes }: Pick<Focus, 'trace' | 'nodes'>,
  us: number,
): readonly string[] {
  const known = workersFirst(trace.objectsAt(us, 'nodes/'));
  return [...new Set([...nodes, ...known])].slice(0, NODES_MAX);
}

/** A node's name, as its record has it. */
export const citedNodeOf = (trace: TraceWindow, node: string, us: number): Fact<string> =>
  fact(node, evidenceAt(trace, `nodes/${node}`, us));

export interface Incident extends Focus {
  readonly fault: Fault;
  readonly isRepair: boolean;
  /** How many faults began or ended at this instant. */
  readonly count: number;
  readonly role: Role;
  /** The node whose kubelet it cuts off. */
  readonly lostNode: string | undefined;
  readonly endUs: number;
}

export const isInPlane = ({ parts }: Focus): boolean =>
  parts.length > 0 && parts.every((part) => TIERS.some((tier) => tier === cardOf(part)));

const HORIZONS_IN_SECONDS = {
  /** Nothing watches these roles. */
  unnoticed: 2,
  /** Every kubelet has sent a heartbeat by then. */
  heartbeat: 11,
  /** A Lease lasts 15 s, and a standby tries every few seconds. */
  lease: 25,
  /** A kubelet reports a dead runtime after 30 s. */
  node: 45,
  /** A silent connection is given up after 45 s, and a Lease may have to expire after that. */
  silence: 70,
  /** A liveness probe has failed several times, and the grace period of the hung process is over. */
  probes: 100,
  /** The node monitor's grace period, the default toleration, and the start of the replacements. */
  lostNode: 380,
} as const;

const HORIZONS: Readonly<Record<Role, keyof typeof HORIZONS_IN_SECONDS>> = {
  etcd: 'lease',
  controllers: 'lease',
  scheduler: 'lease',
  balancer: 'lease',
  apiserver: 'lease',
  runtime: 'node',
  kubelet: 'node',
  program: 'node',
  proxy: 'unnoticed',
  policy: 'unnoticed',
  client: 'unnoticed',
  network: 'heartbeat',
  users: 'unnoticed',
};

const SILENT: ReadonlySet<FaultKind> = new Set(['pause', 'isolate', 'cut', 'power-off']);

function changedFaults({ trace, action }: Pick<Focus, 'trace' | 'action'>): readonly Fault[] {
  const [before, now] = [trace.faultsAt(action.atUs - 1), trace.faultsAt(action.atUs)];
  const [some, others]: readonly (readonly ActiveFault[])[] =
    action.params['healed'] === undefined ? [now, before] : [before, now];
  return (some ?? []).filter(({ id }) => others?.every((other) => other.id !== id)).map(({ fault }) => fault);
}

/** A restart and the fault of a message are never active, so only their note has them. It has no amounts. */
function notedFault(action: NoteEvent): Fault {
  const { params } = action;
  // A machine that is removed is like one that loses power, and a new one like one that is powered on.
  if (machineChangeOf(action)) return { kind: 'power-off', machine: String(params['machine']) };
  const { fault: kind, part, hop, a, b, offset = 0 } = params;
  const isOfMachine = kind === 'power-off' || kind === 'disk-full' || kind === 'clock-skew';
  const target = isOfMachine ? { machine: part } : part ? { part } : hop ? { hop } : { a, b };
  return { kind, ...target, factor: 1, delayInUs: 0, share: 0, offsetInSeconds: offset } as Fault;
}

function linkOf(trace: TraceWindow, fault: Fault): FaultEnds | undefined {
  const hop = 'hop' in fault ? trace.hopById(fault.hop) : undefined;
  if (hop) return { a: hop.from, b: hop.to, isOneWay: true };
  const isOffNetwork = fault.kind === 'isolate' && /^(?:network|users)$/.test(roleOf(fault.part));
  return isOffNetwork ? { a: fault.part, b: ANYONE, isOneWay: false } : (endsOfFault(fault) ?? undefined);
}

function partsOf(trace: TraceWindow, us: number, fault: Fault): readonly PartId[] {
  if ('part' in fault) return [fault.part];
  // A full disk affects no component of the control plane but etcd.
  const minds = (part: PartId) =>
    fault.kind !== 'disk-full' || roleOf(part) === 'etcd' || nodeOf(part) !== '';
  if ('machine' in fault)
    return trace
      .parts()
      .filter(
        (part) => roleOf(part) !== 'program' && minds(part) && machineOf(trace, us, part) === fault.machine,
      );
  const link = linkOf(trace, fault);
  return link ? [link.a, link.b].filter((end) => end !== ANYONE) : [];
}

/** Its kubelet cannot be reached or its runtime does not answer, so its Pods will be evicted. */
export const isOutOfService = (trace: TraceWindow, us: number, node: string): boolean =>
  isSilentAt(trace, us, node) ||
  trace.faultsAt(us).some(({ fault }) => {
    const hit = fault.kind === 'stop' || fault.kind === 'crash' || fault.kind === 'pause' ? fault.part : '';
    return roleOf(hit) === 'runtime' && nodeOf(hit) === node;
  });

function isProbed({ trace, action, fault, isRepair }: Omit<Incident, 'endUs'>): boolean {
  const key = 'part' in fault && SILENT.has(fault.kind) && !isRepair ? podKeyOf(fault.part) : undefined;
  const pod = trace.objectAt(key ?? '', action.atUs)?.object as Pod | undefined;
  return pod?.spec.containers.some(({ livenessProbe }) => livenessProbe) === true;
}

function endOf(incident: Omit<Incident, 'endUs'>): number {
  const { trace, action, fault, isRepair, role, nodes } = incident;
  const after = (name: keyof typeof HORIZONS_IN_SECONDS) =>
    action.atUs + HORIZONS_IN_SECONDS[name] * SECOND_IN_US;
  const lost = nodes.find(
    (node) =>
      fault.kind !== 'restart' &&
      isOutOfService(trace, action.atUs, node) &&
      !isOutOfService(trace, action.atUs - 1, node),
  );
  const endsIt = ({ code, atUs, params }: NoteEvent) =>
    (code === 'root.fault' || (isMachineNote(code) && nodes.includes(String(params['machine'])))) &&
    atUs > action.atUs &&
    (lost === undefined || !isOutOfService(trace, atUs, lost));
  const isSilent = SILENT.has(fault.kind) && /^(?:etcd|apiserver|balancer)$/.test(role);
  const isLong = fault.kind === 'clock-skew' ? nodes.length > 0 || !isRepair : isSilent && !isRepair;
  const usual = isLong ? 'silence' : isProbed(incident) ? 'probes' : HORIZONS[role];
  return Math.min(
    after(lost === undefined ? usual : 'lostNode'),
    (trace.notes.find(endsIt)?.atUs ?? Number.POSITIVE_INFINITY) - 1,
  );
}

/** `action` is the note of a fault or a machine. The story ends at its horizon, or where the next fault or repair begins. */
export function incidentOf(trace: TraceWindow, action: NoteEvent): Incident {
  const { atUs, params } = action;
  const [changed, noted] = [changedFaults({ trace, action }), notedFault(action)];
  const fault =
    changed.findLast((one) => one.kind === noted.kind && faultTargetOf(one) === faultTargetOf(noted)) ??
    noted;
  const own = partsOf(trace, atUs, fault);
  const parts = [...new Set([...own, ...changed.flatMap((one) => partsOf(trace, atUs, one))])];
  const nodes = [...new Set(parts.map(nodeOf))].filter(Boolean);
  const isLost = (node: string, us: number) => isSilentAt(trace, us, node);
  const incident = {
    trace,
    action,
    fault,
    parts,
    nodes,
    link: linkOf(trace, fault),
    isRepair: params['healed'] !== undefined || machineChangeOf(action) === 'added',
    count: Math.max(1, changed.length),
    role: ROLES.find((role) => own.some((part) => roleOf(part) === role)) ?? 'apiserver',
    lostNode: nodes.find((node) => fault.kind !== 'restart' && isLost(node, atUs) && !isLost(node, atUs - 1)),
  };
  return { ...incident, endUs: endOf(incident) };
}
