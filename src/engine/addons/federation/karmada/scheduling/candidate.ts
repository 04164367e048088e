import type { Cluster } from '../types.ts';

/** A cluster that may get replicas. Models spreadconstraint.ClusterDetailInfo. */
export interface Candidate {
  readonly name: string;
  readonly cluster: Cluster;
  /** 100 for a cluster that has the object already, else 0. */
  readonly score: number;
  /** Replicas that there is room for beside all that run there. */
  readonly room: number;
  /** That, and those of this object that run there already. */
  readonly available: number;
}

/** Why an object cannot be scheduled. `unschedulable`: it is tried again; `no-fit`: not before something changes. */
export interface Refusal {
  readonly reason: 'Unschedulable' | 'NoClusterFit' | 'SchedulerError';
  readonly message: string;
}

export const isRefusal = (result: object): result is Refusal => 'reason' in result;

/** The best first: by score, then by room, then by name. */
export const byScoreAndCapacity = (a: Candidate, b: Candidate): number =>
  b.score - a.score || b.available - a.available || (a.name < b.name ? -1 : 1);
