/** The interface of one kind's registry strategy. */
import type { KubeObject } from '../../json/value.ts';

/** The server's clock, for the few kinds that write down when something became so. */
export interface Clock {
  readonly nowUs: number;
  readonly epochSeconds: number;
}

export interface Strategy {
  /** Before validation of a create. */
  readonly prepareForCreate?: (object: KubeObject, clock: Clock) => KubeObject;
  /** Before validation of an update of the object itself. */
  readonly prepareForUpdate?: (next: KubeObject, old: KubeObject) => KubeObject;
  /** Before validation of an update through `/status`. */
  readonly prepareStatus?: (next: KubeObject, old: KubeObject, clock: Clock) => KubeObject;
  /** Seconds that a deletion waits; 0 deletes at once. Undefined: the kind knows no graceful deletion. */
  readonly gracePeriodSeconds?: (object: KubeObject, wanted: number | undefined) => number;
}
