/** Models pkg/registry/core/persistentvolume/strategy.go. */
import { timeText } from '../../notation/time.ts';
import type { PersistentVolume } from '../../types/storage.ts';
import type { Clock, Strategy } from './kind-strategy.ts';

function phasedNow(volume: PersistentVolume, { nowUs, epochSeconds }: Clock): PersistentVolume {
  return {
    ...volume,
    status: { ...volume.status, lastPhaseTransitionTime: timeText(nowUs, epochSeconds) },
  };
}

/** A volume says since when it is in its phase, unless who changes the phase says so. */
export const persistentVolumeStrategy: Strategy = {
  prepareForCreate: (object, clock) => phasedNow(object as PersistentVolume, clock),
  prepareStatus: (object, before, clock) => {
    const [next, old] = [object as PersistentVolume, before as PersistentVolume];
    const [since, last] = [next.status?.lastPhaseTransitionTime, old.status?.lastPhaseTransitionTime];
    if (next.status?.phase !== old.status?.phase)
      return since === undefined || since === last ? phasedNow(next, clock) : next;
    return since === undefined && last !== undefined
      ? ({ ...next, status: { ...next.status, lastPhaseTransitionTime: last } } as PersistentVolume)
      : next;
  },
};
