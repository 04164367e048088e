/** What the Job controller remembers between reconciles, beside its Pods. */
import { SortedMap } from '../../../../base/collections/sorted-map.ts';
import { emptyMemory, type OwnerMemory } from '../owned-pods.ts';
import type { FailureRecord } from './backoff.ts';

export interface JobMemory {
  readonly pods: OwnerMemory;
  /** By key of the Job: how often its Pods failed since one succeeded. */
  readonly failures: SortedMap<FailureRecord>;
  /** UIDs of Pods whose finalizer was removed, until the cache shows it. Models job/tracking_utils.go. */
  readonly released: SortedMap<true>;
}

export const EMPTY_JOB_MEMORY: JobMemory = {
  pods: emptyMemory('Job'),
  failures: SortedMap.empty(),
  released: SortedMap.empty(),
};
