/** The library of motions. Each kind shows one kind of trace event, and carries the facts that it draws. */
import type { Pod } from '../../../kube/types/pod.ts';
import type { ActiveFault } from '../../../protocol/fault.ts';
import type { EventId, PartId } from '../../../protocol/ids.ts';
import type { Decision, ProbeRow, Status } from '../../../protocol/view-state.ts';

/** The fields of a Pod's API object that its record shows. */
export interface PodRecord {
  /** Empty until the Pod is bound. */
  readonly node: string;
  /** The phase, or what kubectl prints instead if the Pod has a problem. */
  readonly status: string;
  readonly glyph: Status;
}

export interface Attempt {
  readonly scheduler: PartId;
  readonly decision: Decision;
}

/** A component that a Pod needs on its path. */
export type Dependency = 'scheduler' | 'kubelet' | 'runtime' | 'apiserver' | 'etcd';

/** A fault that takes out a component, or cuts it off from kube-apiserver. */
export interface Blocker {
  readonly fault: ActiveFault;
  readonly component: Dependency;
  readonly part: PartId;
}

/** `isLate`: a fault held up the watch event until the component had recovered. */
export interface Arrival {
  readonly isLate: boolean;
}

/** `line` is the command that led to the request, or empty. */
interface Deletion {
  readonly client: PartId;
  readonly verb: string;
  readonly line: string;
}

interface MotionFacts {
  /** The Pod at the client that is about to create it. `line` is the command that led to it, or empty. */
  readonly submit: { readonly client: PartId; readonly pod: Pod; readonly line: string };
  /** A controller has `found` Pods of the `desired` number. `owner` is a kind, such as ReplicaSet. */
  readonly reconcile: { readonly owner: string; readonly desired: number; readonly found: number };
  readonly request: { readonly client: PartId };
  readonly admission: object;
  readonly store: { readonly record: PodRecord };
  /** A watch event puts the Pod into the scheduler's queue. */
  readonly enqueue: Arrival;
  /** The scheduler takes an unschedulable Pod from its queue again. */
  readonly retry: object;
  readonly filter: Attempt;
  readonly score: Attempt;
  readonly choose: Attempt;
  readonly preempt: Attempt;
  readonly unschedulable: Attempt;
  readonly bind: { readonly record: PodRecord };
  /** A watch event reaches the kubelet. */
  readonly deliver: Arrival & { readonly node: string };
  readonly sandbox: { readonly runtime: string; readonly ip: string; readonly hasFailed: boolean };
  readonly pull: { readonly runtime: string; readonly image: string; readonly hasFailed: boolean };
  readonly start: { readonly runtime: string; readonly container: string; readonly hasFailed: boolean };
  readonly status: { readonly record: PodRecord };
  /** `failures` counts those in a row, and is 0 if the probe has passed. */
  readonly probe: {
    readonly container: string;
    readonly probe: ProbeRow['kind'];
    readonly failures: number;
    readonly failureThreshold: number;
  };
  /** `wasKilled`: the process outlasted its grace period. */
  readonly stop: {
    readonly runtime: string;
    readonly container: string;
    readonly hasFailed: boolean;
    readonly wasKilled: boolean;
  };
  /** A request sets the record's deletionTimestamp. */
  readonly delete: Deletion & { readonly record: PodRecord; readonly graceInSeconds: number };
  /** The kubelet learns of the deletionTimestamp. */
  readonly terminate: Arrival;
  /** A request removes the record from etcd. */
  readonly remove: Deletion;
  readonly fault: Blocker;
  readonly heal: Blocker;
  /** Nothing more has happened for a long time. */
  readonly stall: object;
  readonly summary: object;
  readonly whatIf: Attempt;
}

export type MotionKind = keyof MotionFacts;

/** The virtual time in which a motion plays, and the event that it shows. */
export interface MotionSpan {
  readonly fromUs: number;
  readonly untilUs: number;
  readonly event: EventId;
}

export type Motion<Kind extends MotionKind = MotionKind> = {
  [K in Kind]: { readonly kind: K } & MotionSpan & MotionFacts[K];
}[Kind];

export const hasProblem = ({ glyph }: PodRecord): boolean => glyph === 'warning' || glyph === 'failed';

/** After a preemption, the scheduler tries the nominated node first, and checks no other if it fits. */
export const wentToNominatedNode = (decision: Decision, motions: readonly Motion[]): boolean =>
  decision.nodes.length === 1 &&
  motions.some((one) => one.kind === 'preempt' && one.decision.preemption?.chosen?.node === decision.chosen);

/** A startup or liveness probe that reaches its threshold ends the container. */
export const isFatal = ({ probe, failures, failureThreshold }: Motion<'probe'>): boolean =>
  probe !== 'readiness' && failures >= failureThreshold;

/** Whether a motion of `kind` comes before this one. */
export const follows = (motion: Motion, kind: MotionKind, motions: readonly Motion[]): boolean =>
  motions.some((one) => one.kind === kind && one.fromUs < motion.fromUs);
