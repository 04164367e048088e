/** A question to the scheduler about one of its past decisions. Answering it changes nothing in the run. */
import type { PartId } from './ids.ts';

export interface SchedulingChanges {
  /** Replaces the Pod's CPU request. */
  readonly milliCpu: number;
  /** Nodes that get a taint which the Pod does not tolerate, unless it tolerates all. */
  readonly tainted: readonly string[];
  readonly cordoned: readonly string[];
}

export interface WhatIfRequest extends SchedulingChanges {
  readonly scheduler: PartId;
  /** When the decision started. */
  readonly atUs: number;
}
