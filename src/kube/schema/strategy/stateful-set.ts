/** Models pkg/registry/apps/statefulset/strategy.go. */
import { put } from '../defaults/fill.ts';
import type { StatefulSet } from '../../types/workload.ts';
import type { Strategy } from './kind-strategy.ts';

/** `maxUnavailable` is behind a gate that is off: only a set that has it already keeps it. */
function withoutGated(set: StatefulSet, old?: StatefulSet): StatefulSet {
  const { updateStrategy } = set.spec;
  const rolling = updateStrategy?.rollingUpdate;
  if (rolling?.maxUnavailable === undefined) return set;
  if (old?.spec.updateStrategy?.rollingUpdate?.maxUnavailable !== undefined) return set;
  const strategy = { ...updateStrategy, rollingUpdate: put(rolling, 'maxUnavailable', undefined) };
  return { ...set, spec: { ...set.spec, updateStrategy: strategy } };
}

export const statefulSetStrategy: Strategy = {
  prepareForCreate: (object) => withoutGated(object as StatefulSet),
  prepareForUpdate: (next, old) => withoutGated(next as StatefulSet, old as StatefulSet),
};
